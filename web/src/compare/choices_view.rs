//! The lists that choose the runs: their kind, and then the values of a setting and the load.

use leptos::prelude::*;
use raft_sim_engine::share_link::route::Workload;
use raft_sim_engine::timeline::compare::{Contrast, Knob};
use raft_sim_scenario::text::Text;

use super::comparison::Pairing;
use super::modes::{Setup, WORKLOADS};
use super::text as texts;
use super::view::{Chosen, show};
use crate::dom::events::on_number;
use crate::dom::fields::Choice;
use crate::dom::flow::Anew;
use crate::state::app_state::{Page, use_page};
use crate::text::language::t;

/// The loads to choose from, in writes per second.
const LOADS: [u32; 5] = [5, 20, 100, 1_000, 3_000];

/// A kind of comparison, whose details the other lists choose.
#[derive(Clone, PartialEq)]
enum Kind {
    Setting(Knob),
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

/// All lists.
#[component]
pub fn Choices() -> impl IntoView {
    let page = use_page();
    let chosen = page.state::<Chosen>().0;
    // The other lists are built again only for another kind, so choosing a value keeps the focus.
    let kind = Memo::new(move |_| chosen.get().map(Kind::of));
    let choose = move |kind| match kind {
        Kind::Setting(knob) => {
            let usual = Contrast::default_for(knob, &page.scenario());
            let load = page.contrast.get_untracked().unwrap_or(usual).load;
            show(page, Pairing::Contrast(Contrast { load, ..usual }));
        }
        Kind::Other(pairing) => show(page, pairing),
    };
    let details = move || {
        kind.get();
        match chosen.get_untracked()? {
            Pairing::Contrast(contrast) => Some(view! { <ContrastChoices contrast /> }.into_any()),
            Pairing::Modes(workload) => {
                let all = WORKLOADS.map(|workload| (workload, Setup::of(workload).name.into())).into();
                Some(list(texts::LOAD, all, &workload, move |workload| show(page, Pairing::Modes(workload))))
            }
            _ => None,
        }
    };
    let first = kind.get_untracked().map(|kind| list(texts::WHAT, kinds(page, &kind), &kind, choose));
    view! { <div class="compare-choices">{first} <Anew view=details /></div> }
}

/// Returns the kinds that the open run allows, with their names.
fn kinds(page: Page, chosen: &Kind) -> Vec<(Kind, Text)> {
    let mut runs = Vec::new();
    if page.scenario().programs.are_needed() {
        runs.push((Pairing::Raft, texts::RAFT.into()));
    }
    page.read(|playback| {
        for (index, branch) in playback.branches().iter().enumerate() {
            runs.push((Pairing::Branch(index), texts::branch(playback.scenario(), branch).title));
        }
    });
    let mut kinds: Vec<_> = runs.into_iter().map(|(pairing, name)| (Kind::Other(pairing), name)).collect();
    let setting = |knob| (Kind::Setting(knob), texts::knob(knob).into());
    let first = [Knob::PROTOCOL, Knob::REPLICATION];
    kinds.extend(first.map(setting));
    kinds.push((Kind::Other(Pairing::Modes(Workload::SingleWrites)), texts::MODES.into()));
    kinds.extend(Knob::all().filter(|knob| !first.contains(knob)).map(setting));
    match chosen {
        Kind::Other(Pairing::Given(given)) => kinds.insert(0, (chosen.clone(), Text::list(&given.names))),
        // A link can name a branch or a program that this tab does not have.
        _ if kinds.iter().all(|(kind, _)| kind != chosen) => kinds.insert(0, (chosen.clone(), Text::verbatim("–"))),
        _ => {}
    }
    kinds
}

/// The two values of the setting, and the load.
#[component]
fn ContrastChoices(contrast: Contrast) -> impl IntoView {
    let page = use_page();
    let present = move || page.contrast.get_untracked().unwrap_or(contrast);
    let values = move |side: usize| {
        let all = (0..contrast.knob.values().len()).map(|value| (value, texts::value(contrast.knob, value).capital()));
        list(texts::SIDES[side], all.collect(), &contrast.sides[side], move |value| {
            let mut changed = present();
            changed.sides[side] = value;
            show(page, Pairing::Contrast(changed));
        })
    };
    // The load in a link may be missing in the list.
    let linked = contrast.load.filter(|rate| !LOADS.contains(rate));
    let loads = [None].into_iter().chain(linked.into_iter().chain(LOADS).map(Some));
    let loads = loads.map(|rate| (rate, texts::load(rate))).collect();
    let set_load = move |load| show(page, Pairing::Contrast(Contrast { load, ..present() }));
    // The name of the protocols' kind already has both values.
    let sides = (contrast.knob != Knob::PROTOCOL).then(|| [values(0), values(1)]);
    (sides, list(texts::LOAD, loads, &contrast.load, set_load))
}

/// Returns a list of named values.
fn list<T: Clone + PartialEq + 'static>(
    label: &'static str,
    all: Vec<(T, Text)>,
    chosen: &T,
    choose: impl Fn(T) + 'static,
) -> AnyView {
    let option = |(index, (value, name)): (usize, &(T, Text))| {
        view! { <Choice value=index.to_string() name=name.clone() is_chosen=value == chosen /> }.into_any()
    };
    let options: Vec<_> = all.iter().enumerate().map(option).collect();
    let pick = on_number(move |index| choose(all[index as usize].0.clone()));
    view! {
        <select aria-label=t(label) on:change=pick>
            {options}
        </select>
    }
    .into_any()
}
