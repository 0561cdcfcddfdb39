//! The card with the protocol settings: a control for each row of the table of settings that has a title.

use leptos::prelude::*;
use leptos::web_sys::Event;
use raft_sim_scenario::Change;
use raft_sim_scenario::settings::{Setting, TABLE, Takes};
use raft_sim_scenario::text::Text;

use super::text as say;
use crate::dom::element::{El, html};
use crate::dom::signal::{Memo, RwSignal};
use crate::dom::widgets::{checkbox, option, row, text_button};
use crate::state::app_state::Page;
use crate::state::popover;
use crate::state::popover::Popover;
use crate::state::tasks::Task;
use crate::text::common;

/// The card with the controls.
pub fn protocol_card(page: Page) -> El {
    let is_shown = |setting: &&Setting| !setting.title.is_empty() && is_possible(page, setting, 1);
    let mut settings: Vec<&'static Setting> = TABLE.iter().filter(is_shown).collect();
    // First the choices, then the switches, then the fields.
    settings.sort_by_key(|setting| match setting.takes {
        Takes::OneOf(_) => 0,
        Takes::Switch(_) => 1,
        _ => 2,
    });
    let controls = settings.into_iter().enumerate().filter_map(|(place, setting)| {
        let now = page.setting(|settings| settings.all().current(setting.name));
        now.get_untracked()?;
        let class = if place == 0 { "first" } else { "" };
        Some(match setting.takes {
            Takes::OneOf(_) => choice(page, setting, now, class),
            Takes::Switch(_) => switch(page, setting, now, class),
            _ => value(page, setting, now, class),
        })
    });
    let timing =
        text_button(say::OPEN, move || page.popover.set(Some(Popover::Timing))).attr("aria-haspopup", "dialog");
    let compare = text_button(say::OPEN_PROTOCOLS, move || _ = page.dispatch(Task::CompareProtocols));
    let paxos = text_button("Raft beside Paxos …", move || _ = page.dispatch(Task::CompareWithPaxos));
    popover::card(page, "Protocol settings (apply from now on)", Popover::Protocol)
        .child(row().child(timing))
        .children(controls)
        .child(row().child(compare).child(paxos))
}

/// Returns false if the protocol of the run does not have the word of a setting at this place.
fn is_possible(page: Page, setting: &Setting, place: usize) -> bool {
    let protocol = page.cluster.with_untracked(|cluster| cluster.protocol);
    setting.choice(place).is_none_or(|change| protocol.refuses_setting(&change).is_none())
}

/// Returns the control for a choice of words.
fn choice(page: Page, setting: &'static Setting, now: Memo<Option<Change>>, class: &str) -> El {
    let pick = move |event: Event| {
        let word = event_target_value(&event);
        let place = setting.words.iter().position(|other| *other == word);
        if let Some(change) = place.and_then(|place| setting.choice(place)) {
            page.set(change);
        }
    };
    let possible = setting.words.iter().enumerate().filter(|(place, _)| is_possible(page, setting, *place));
    let options = possible.map(|(place, word)| {
        option(word, setting.label(place), false).prop("selected", move || (setting.choice(place) == now.get()).into())
    });
    let field = html("select").class(class).on("change", pick).children(options);
    row().child(html("label").text(setting.title).text(" ").child(field))
}

/// Returns the control for a switch.
fn switch(page: Page, setting: &'static Setting, now: Memo<Option<Change>>, class: &str) -> El {
    let on = Memo::new(move || setting.choice(1) == now.get());
    let field = checkbox(on, move |on| _ = setting.choice(usize::from(on)).map(|change| page.set(change))).class(class);
    let section = html("span").class("ref").text(common::section(setting.section));
    row().class("row line").child(html("label").child(field).text(say::switch(setting))).child(section)
}

/// Returns the field for a value in the scenario language: `5ms`, `100`, `64KiB`.
fn value(page: Page, setting: &'static Setting, now: Memo<Option<Change>>, class: &str) -> El {
    let wrong = RwSignal::new(Text::default());
    let set = move |event: Event| match setting.read(&event_target_value(&event)) {
        Ok(change) => {
            wrong.set(Text::default());
            page.set(change);
        }
        Err(error) => wrong.set(common::mistake(&error)),
    };
    let field = html("input")
        .class(class)
        .attr("type", "text")
        .attr("size", "6")
        .prop("value", move || now.with_some(Change::to_string).into())
        .truth("aria-invalid", move || wrong.with(|wrong| !wrong.is_empty()))
        .on("change", set);
    row()
        .child(html("label").text(setting.title).text(" ").child(field))
        .child(html("p").class("warm").attr("role", "alert").say(move || wrong.get()))
}
