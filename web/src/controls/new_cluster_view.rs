//! The menu that starts another run: a new cluster, or the same one with another seed.

use leptos::prelude::*;
use raft_sim_scenario::MAX_SERVERS;
use raft_sim_scenario::labels::Labelled;
use raft_sim_scenario::presets::PRESETS;
use raft_sim_scenario::text::Text;

use super::groups::Group;
use super::new_cluster::{self, Location};
use super::settings_view::unfold;
use super::text as texts;
use crate::dom::dropdown::Dropdown;
use crate::dom::events::on_number;
use crate::dom::fields::Choice;
use crate::state::app_state::{Page, use_page};
use crate::state::first_run;
use crate::text::common;
use crate::text::language::t;

/// The positions in the menu's lists, which stay for the next cluster.
#[derive(Clone, Copy, Default)]
struct Chosen {
    location: RwSignal<usize>,
    /// 0 is no preset.
    preset: RwSignal<usize>,
}

/// The button *New cluster* with its menu.
#[component]
pub fn NewClusterMenu() -> impl IntoView {
    let open = RwSignal::new(false);
    view! {
        <Dropdown name="New cluster" open>
            <NewClusterForm open />
        </Dropdown>
    }
}

#[component]
fn NewClusterForm(open: RwSignal<bool>) -> impl IntoView {
    let page = use_page();
    let chosen = *page.state::<Chosen>();
    let location = move || Location::ALL[chosen.location.get()];
    let preset = move || PRESETS.get(chosen.preset.get().checked_sub(1)?);
    let load = page.setting(|settings| settings.all().load);
    let size = |count: usize| {
        let start = move |_| {
            let scenario = new_cluster::scenario(count, location(), preset(), load.get());
            let at = first_run::opening_time(&scenario);
            if location() == Location::Regions {
                unfold(page, Group::Placement);
            }
            open.set(false);
            page.load(Labelled::plain(scenario), at, true);
        };
        view! {
            <button aria-label=t(common::servers(count)) disabled=move || !location().takes(count) on:click=start>
                {count}
            </button>
        }
    };
    let reseed = move |_| {
        open.set(false);
        run_with_new_seed(page);
    };
    let locations = Location::ALL.map(|location| texts::location(location).into()).to_vec();
    let mut presets = vec![Text::from(texts::NO_PRESET)];
    presets.extend(PRESETS.iter().map(|preset| Text::verbatim(preset.name)));
    view! {
        <ListField name="Place" options=locations chosen=chosen.location />
        <p class="setting-meaning">{move || t(texts::about_location(location(), preset().is_some()))}</p>
        <ListField name="Preset" options=presets chosen=chosen.preset />
        <fieldset class="setting">
            <legend class="setting-head">{t("Start with this many servers")}</legend>
            <div class="sizes">{(1..=MAX_SERVERS).map(size).collect_view()}</div>
        </fieldset>
        <p class="setting-meaning" hidden=move || load.get() == 0>
            {t("The new cluster gets the same load.")}
        </p>
        <button class="new-seed" on:click=reseed>
            {t("Run again with another random seed")}
        </button>
    }
}

#[component]
fn ListField(name: &'static str, options: Vec<Text>, chosen: RwSignal<usize>) -> impl IntoView {
    let option = |(index, name): (usize, Text)| {
        view! { <Choice value=index.to_string() name is_chosen=index == chosen.get_untracked() /> }
    };
    view! {
        <label class="setting-head">
            <span>{t(name)}</span>
            <select on:change=on_number(move |index| {
                chosen.set(index as usize)
            })>{options.into_iter().enumerate().map(option).collect_view()}</select>
        </label>
    }
}

/// Restarts the scenario with a new seed. Real random numbers are used only here and for the random runs of a visitor.
fn run_with_new_seed(page: Page) {
    let Ok(seed) = getrandom::u32() else {
        return page.show_error(
            "No new random seed.",
            "The browser does not provide random numbers for this page.",
            "",
        );
    };
    page.load_with_seed(page.scenario_for_seeds(), seed.into(), None);
}
