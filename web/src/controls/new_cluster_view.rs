//! The menu that starts another run: a new cluster, or the same one with another seed.

use leptos::prelude::*;
use raft_sim_scenario::presets::{PRESETS, Preset};
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{MAX_SERVERS, text};

use super::groups::Group;
use super::new_cluster::{self, Location};
use super::settings_view::unfold;
use super::text as texts;
use crate::dom::dropdown::Dropdown;
use crate::dom::events::on_number;
use crate::dom::fields::Choice;
use crate::state::page::{Page, use_page};
use crate::state::run::first_run;
use crate::state::run::open_run::OpenRun;
use crate::text::language::t;

/// The chosen index in each list of the menu. They stay for the next cluster.
#[derive(Clone, Copy)]
struct Chosen {
    /// 0 is one server.
    size: RwSignal<usize>,
    location: RwSignal<usize>,
    /// 0 is no preset.
    preset: RwSignal<usize>,
}

impl Default for Chosen {
    fn default() -> Chosen {
        const FIVE_SERVERS: usize = 4;
        Chosen { size: RwSignal::new(FIVE_SERVERS), location: RwSignal::new(0), preset: RwSignal::new(0) }
    }
}

impl Chosen {
    fn servers(self) -> usize {
        self.size.get() + 1
    }

    fn location(self) -> Location {
        Location::ALL[self.location.get()]
    }

    fn preset(self) -> Option<&'static Preset> {
        PRESETS.get(self.preset.get().checked_sub(1)?)
    }

    fn is_possible(self) -> bool {
        self.location().takes(self.servers())
    }

    /// Describes the new cluster, or says why it is impossible.
    fn summary(self, load: Memo<u32>) -> Text {
        if !self.is_possible() {
            return texts::TOO_FEW_FOR_REGIONS.into();
        }

        let about_location = texts::about_location(self.location(), self.preset().is_some());
        let about_load = (load.get() > 0).then(|| text!("The new cluster gets the same load."));
        Text::sentences([about_location].into_iter().chain(about_load))
    }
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
    let load = page.setting(|settings| settings.all().load);

    let start = move |_| {
        let scenario = new_cluster::scenario(chosen.servers(), chosen.location(), chosen.preset(), load.get());
        let at = first_run::opening_time(&scenario);

        // This group has the latencies between the regions.
        if chosen.location() == Location::Regions {
            unfold(page, Group::Network);
        }
        open.set(false);
        let is_playing = true;
        page.enter_run(OpenRun::new(scenario), at, is_playing);
    };
    let reseed = move |_| {
        open.set(false);
        run_with_new_seed(page);
    };

    let sizes = (1..=MAX_SERVERS).map(Text::verbatim).collect();
    let locations = Location::ALL.map(|location| texts::location(location).into()).to_vec();
    let mut presets = vec![Text::from(texts::NO_PRESET)];
    presets.extend(PRESETS.iter().map(|preset| Text::verbatim(preset.name)));

    view! {
        <ListField name="Servers" options=sizes chosen=chosen.size />
        <ListField name="Place" options=locations chosen=chosen.location />
        <ListField name="Preset" options=presets chosen=chosen.preset />
        <button class="primary" disabled=move || !chosen.is_possible() on:click=start>
            {t("Start")}
        </button>
        <p class="setting-meaning" role="status">
            {move || t(chosen.summary(load))}
        </p>
        <button class="new-seed small quiet" on:click=reseed>
            {t("Repeat this run with another seed")}
        </button>
    }
}

#[component]
fn ListField(name: &'static str, options: Vec<Text>, chosen: RwSignal<usize>) -> impl IntoView {
    let choose = on_number(move |index| chosen.set(index as usize));
    let option = |(index, name): (usize, Text)| {
        view! { <Choice value=index.to_string() name is_chosen=index == chosen.get_untracked() /> }
    };

    view! {
        <label class="setting-head">
            <span>{t(name)}</span>
            <select on:change=choose>{options.into_iter().enumerate().map(option).collect_view()}</select>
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

    page.enter_with_seed(page.scenario_for_seeds(), seed.into(), None);
}
