//! The card with the protocol settings: a control for each row of the table of settings that has a title.

use leptos::prelude::*;
use raft_core::compact;
use raft_sim_scenario::Change;
use raft_sim_scenario::settings::{Setting, TABLE, Takes};
use raft_sim_scenario::text::Text;

use super::text as texts;
use crate::components::popover::PopoverCard;
use crate::dom::signal::WithSome as _;
use crate::state::app_state::{Page, use_page};
use crate::state::popover::Popover;
use crate::state::tasks::Task;
use crate::text::common;
use crate::text::language::t;

/// The card with the protocol settings.
#[component]
pub fn ProtocolCard() -> impl IntoView {
    let page = use_page();
    let is_shown = |setting: &&Setting| !setting.title.is_empty() && is_possible(page, setting, 1);
    let mut settings: Vec<&'static Setting> = TABLE.iter().filter(is_shown).collect();
    // First the choices, then the switches, then the fields.
    compact::sort_by_key(&mut settings, |setting| match setting.takes {
        Takes::OneOf(_) => 0,
        Takes::Switch(_) => 1,
        _ => 2,
    });
    let controls = settings.into_iter().enumerate().filter_map(move |(place, setting)| {
        let now = page.setting(|settings| settings.all().current(setting.name));
        now.get_untracked()?;
        let class = if place == 0 { "first" } else { "" };
        Some(match setting.takes {
            Takes::OneOf(_) => view! { <SettingChoice setting now class /> }.into_any(),
            Takes::Switch(_) => view! { <SettingSwitch setting now class /> }.into_any(),
            _ => view! { <SettingField setting now class /> }.into_any(),
        })
    });
    view! {
        <PopoverCard popover=Popover::Protocol title="Protocol settings (apply from now on)">
            <div class="row">
                <button aria-haspopup="dialog" on:click=move |_| page.popover.set(Some(Popover::Timing))>
                    {t(texts::OPEN)}
                </button>
            </div>
            {controls.collect_view()}
            <div class="row">
                <button on:click=move |_| _ = page.dispatch(Task::CompareProtocols)>{t(texts::OPEN_PROTOCOLS)}</button>
                <button on:click=move |_| {
                    _ = page.dispatch(Task::CompareWithPaxos);
                }>{t("Raft beside Paxos …")}</button>
            </div>
        </PopoverCard>
    }
}

/// Returns false if the protocol of the run does not have the word of a setting at this place.
fn is_possible(page: Page, setting: &Setting, place: usize) -> bool {
    let protocol = page.cluster.with_untracked(|cluster| cluster.protocol);
    setting.choice(place).is_none_or(|change| protocol.refuses_setting(&change).is_none())
}

/// The control for a choice of words.
#[component]
fn SettingChoice(setting: &'static Setting, now: Memo<Option<Change>>, class: &'static str) -> impl IntoView {
    let page = use_page();
    let pick = move |event| {
        let word = event_target_value(&event);
        let place = setting.words.iter().position(|other| *other == word);
        if let Some(change) = place.and_then(|place| setting.choice(place)) {
            page.set(change);
        }
    };
    let possible = setting.words.iter().enumerate().filter(|(place, _)| is_possible(page, setting, *place));
    let options = possible.map(|(place, word)| {
        view! {
            <option value=*word prop:selected=move || setting.choice(place) == now.get()>
                {t(setting.label(place))}
            </option>
        }
    });
    view! {
        <div class="row">
            <label>
                {t(setting.title)} " " <select class=class on:change=pick>
                    {options.collect_view()}
                </select>
            </label>
        </div>
    }
}

/// The control for a switch.
#[component]
fn SettingSwitch(setting: &'static Setting, now: Memo<Option<Change>>, class: &'static str) -> impl IntoView {
    let page = use_page();
    let set = move |event| _ = setting.choice(usize::from(event_target_checked(&event))).map(|change| page.set(change));
    view! {
        <div class="row unbroken">
            <label class="with-box">
                <input type="checkbox" class=class prop:checked=move || setting.choice(1) == now.get() on:change=set />
                {t(texts::switch(setting))}
            </label>
            {(!setting.section.is_empty())
                .then(|| view! { <span class="ref">{t(common::section(setting.section))}</span> })}
        </div>
    }
}

/// The field for a value in the scenario language: `5ms`, `100`, `64KiB`.
#[component]
fn SettingField(setting: &'static Setting, now: Memo<Option<Change>>, class: &'static str) -> impl IntoView {
    let page = use_page();
    let wrong = RwSignal::new(Text::default());
    let set = move |event| match setting.read(&event_target_value(&event)) {
        Ok(change) => {
            wrong.set(Text::default());
            page.set(change);
        }
        Err(error) => wrong.set(common::mistake(&error)),
    };
    view! {
        <div class="row">
            <label>
                {t(setting.title)} " "
                <input
                    class=class
                    type="text"
                    size="12"
                    prop:value=move || now.with_some(Change::to_string)
                    aria-invalid=move || wrong.with(|wrong| !wrong.is_empty()).to_string()
                    on:change=set
                />
            </label>
            <p class="warm" role="alert">
                {move || t(wrong.get())}
            </p>
        </div>
    }
}
