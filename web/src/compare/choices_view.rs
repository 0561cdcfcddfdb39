//! The `<select>` elements that choose the runs. The first one chooses the [`Kind`] of comparison, and the others its
//! details: the two values of a setting, and the load.

use leptos::prelude::*;
use raft_sim_engine::share_link::route::Workload;
use raft_sim_engine::timeline::compare::{Contrast, Knob};
use raft_sim_scenario::text::Text;

use super::choice::{Chosen, show};
use super::comparison::Pairing;
use super::modes::{Setup, WORKLOADS};
use super::text as texts;
use crate::dom::events::on_number;
use crate::dom::fields::Choice;
use crate::dom::flow::Anew;
use crate::state::page::{Page, use_page};
use crate::text::language::t;

/// The loads to choose from, in writes per second.
const LOADS: [u32; 5] = [5, 20, 100, 1_000, 3_000];

/// A [`Pairing`] without its details.
#[derive(Clone, PartialEq)]
enum Kind {
    /// Two clusters that differ in this setting.
    Setting(Knob),
    /// Any other pairing. The replication modes always have their first workload here.
    Other(Pairing),
}

impl Kind {
    fn of(pairing: Pairing) -> Kind {
        match pairing {
            Pairing::Contrast(contrast) => Kind::Setting(contrast.knob),
            Pairing::Modes(_) => Kind::Other(Pairing::Modes(Workload::SingleWrites)),
            other => Kind::Other(other),
        }
    }
}

/// The choice of the kind, followed by the choices of its details.
#[component]
pub fn Choices() -> impl IntoView {
    let page = use_page();
    let chosen = page.state::<Chosen>().0;
    // The details are built again only for another kind, so choosing a value keeps the focus.
    let kind = Memo::new(move |_| chosen.get().map(Kind::of));

    let choose = move |kind| match kind {
        Kind::Setting(knob) => {
            let default = Contrast::default_for(knob, &page.scenario());
            let load = page.contrast.get_untracked().unwrap_or(default).load;
            show(page, Pairing::Contrast(Contrast { load, ..default }));
        }
        Kind::Other(pairing) => show(page, pairing),
    };

    let details = move || {
        // Subscribe to the kind, but not to its details.
        kind.get();
        match chosen.get_untracked()? {
            Pairing::Contrast(contrast) => Some(view! { <ContrastChoices contrast /> }.into_any()),
            Pairing::Modes(workload) => {
                let workloads = WORKLOADS.map(|workload| (workload, Setup::of(workload).name.into())).into();
                Some(select(texts::LOAD, workloads, &workload, move |workload| show(page, Pairing::Modes(workload))))
            }
            _ => None,
        }
    };
    let kind_select = kind.get_untracked().map(|kind| select(texts::WHAT, kinds(page, &kind), &kind, choose));

    view! { <div class="compare-choices">{kind_select} <Anew view=details /></div> }
}

/// Returns the kinds that the open run allows, with their names. The chosen kind is always among them.
fn kinds(page: Page, chosen: &Kind) -> Vec<(Kind, Text)> {
    // The user's own runs come first.
    let mut kinds = Vec::new();
    if page.scenario().programs.are_needed() {
        kinds.push((Kind::Other(Pairing::Raft), texts::RAFT.into()));
    }
    kinds.extend(texts::rules_choice(&page.scenario()).map(|name| (Kind::Other(Pairing::Rules), name)));
    page.read(|playback| {
        for (index, branch) in playback.branches().iter().enumerate() {
            kinds.push((Kind::Other(Pairing::Branch(index)), texts::branch(playback.scenario(), branch).title));
        }
    });

    let setting = |knob| (Kind::Setting(knob), texts::knob(knob).into());
    let main_knobs = [Knob::PROTOCOL, Knob::REPLICATION];
    kinds.extend(main_knobs.map(setting));
    kinds.push((Kind::Other(Pairing::Modes(Workload::SingleWrites)), texts::MODES.into()));
    kinds.extend(Knob::all().filter(|knob| !main_knobs.contains(knob)).map(setting));

    if let Kind::Other(Pairing::Given(given)) = chosen {
        kinds.insert(0, (chosen.clone(), Text::list(&given.names)));
    } else if kinds.iter().all(|(kind, _)| kind != chosen) {
        // A link can name a branch or a program that this tab does not have.
        kinds.insert(0, (chosen.clone(), Text::verbatim("–")));
    }
    kinds
}

/// The two values of the setting, and the load.
#[component]
fn ContrastChoices(contrast: Contrast) -> impl IntoView {
    let page = use_page();
    let current = move || page.contrast.get_untracked().unwrap_or(contrast);
    let knob = contrast.knob;

    let set_value = move |side: usize, value: usize| {
        let mut changed = current();
        changed.sides[side] = value;
        show(page, Pairing::Contrast(changed));
    };
    let set_load = move |load| show(page, Pairing::Contrast(Contrast { load, ..current() }));

    let value_select = move |side: usize| {
        let values = (0..knob.values().len()).map(|value| (value, texts::value(knob, value).capital()));
        select(texts::SIDES[side], values.collect(), &contrast.sides[side], move |value| set_value(side, value))
    };
    // The protocols need no such choice, because the name of their kind already lists both.
    let value_selects = (knob != Knob::PROTOCOL).then(|| [value_select(0), value_select(1)]);

    (value_selects, select(texts::LOAD, loads(contrast.load), &contrast.load, set_load))
}

/// Returns the loads to choose from, with their names. `None` keeps the writes of the open run.
fn loads(chosen: Option<u32>) -> Vec<(Option<u32>, Text)> {
    let mut rates = vec![None];
    // A link can name any load.
    if chosen.is_some_and(|rate| !LOADS.contains(&rate)) {
        rates.push(chosen);
    }
    rates.extend(LOADS.map(Some));

    rates.into_iter().map(|rate| (rate, texts::load(rate))).collect()
}

/// Returns a `<select>` of named values.
fn select<T: Clone + PartialEq + 'static>(
    label: &'static str,
    values: Vec<(T, Text)>,
    chosen: &T,
    choose: impl Fn(T) + 'static,
) -> AnyView {
    let option = |(index, (value, name)): (usize, &(T, Text))| {
        view! { <Choice value=index.to_string() name=name.clone() is_chosen=value == chosen /> }.into_any()
    };
    let options: Vec<_> = values.iter().enumerate().map(option).collect();
    let pick = on_number(move |index| choose(values[index as usize].0.clone()));

    view! {
        <select aria-label=t(label) on:change=pick>
            {options}
        </select>
    }
    .into_any()
}
