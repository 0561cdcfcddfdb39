//! The dialog that plays runs on one clock: this run and another branch of it, two clusters that differ in one setting,
//! or the three replication modes.

use std::cell::Cell;

use leptos::prelude::*;
use leptos::web_sys::Event;
use raft_core::Time;
use raft_sim_engine::share_link::View;
use raft_sim_engine::share_link::route::{Overlay, Place, Route, Workload};
use raft_sim_engine::timeline::compare::{Contrast, Knob};
use raft_sim_scenario::text::Text;

use super::desk::{Desk, Given, Pairing, branch_name};
use super::modes_view::{ModePanes, WorkloadChoice};
use super::protocols_view::ProtocolNumbers;
use super::side_by_side::{BothClusters, BothMetrics, Differences, FirstDivergence};
use super::text as texts;
use crate::components::link_notice::LinkNotice;
use crate::components::modal::Modal;
use crate::components::one_file::OneFile;
use crate::dom::events::{on_number, undo_on_scroll};
use crate::dom::fields::Choice;
use crate::dom::flow::{Anew, When};
use crate::dom::take_away::CopyField;
use crate::state::app_state::{Dialog, Page, use_page};
use crate::state::comparison::GivenRuns;
use crate::state::link_base;
use crate::state::playback::Pace;
use crate::text::common;
use crate::text::language::{t, verbatim};

/// The value of the choice with the Raft of this project.
const RAFT: &str = "raft";

/// The choice of additional writes per second.
const LOADS: [u32; 4] = [5, 20, 100, 1_000];

/// The comparison that another part of the page has requested.
#[derive(Default)]
struct AskedPairing(Cell<Option<Pairing>>);

/// Opens the dialog, with another branch if there is one.
pub fn open(page: Page, branch: Option<usize>) {
    match branch.or((page.branches.get_untracked() > 0).then_some(0)) {
        Some(branch) => show(page, Pairing::Branch(branch)),
        None => protocols(page, None),
    }
}

/// Opens the dialog with two given runs.
pub fn given(page: Page, runs: GivenRuns) {
    page.state::<Given>().0.replace(Some(runs));
    show(page, Pairing::Given);
}

/// Opens the dialog with the three replication modes.
pub fn modes(page: Page) {
    show(page, Pairing::Modes(Workload::SingleWrites));
}

/// Opens the dialog that a URL names.
pub fn reopen(page: Page, overlay: &Overlay) {
    match (overlay, page.state::<AskedPairing>().0.get()) {
        (Overlay::CompareModes(workload), _) => show(page, Pairing::Modes(*workload)),
        (Overlay::CompareProgram, _) => with_raft(page),
        (Overlay::CompareBranch, Some(Pairing::Branch(branch))) => open(page, Some(branch)),
        (Overlay::CompareBranch, _) => open(page, Some(0)),
        // The view of the URL has asked for its setting.
        (_, asked) => protocols(page, asked.and_then(Pairing::contrast)),
    }
}

/// Opens the dialog with two clusters that differ in one setting.
pub fn protocols(page: Page, contrast: Option<Contrast>) {
    let contrast = contrast.unwrap_or_else(|| default_for(page, Knob::REPLICATION));
    show(page, Pairing::Contrast(contrast));
}

/// Opens the dialog with Raft and Multi-Paxos.
pub fn with_paxos(page: Page) {
    protocols(page, Some(default_for(page, Knob::PROTOCOL)));
}

/// Opens the dialog with the reader's program and the Raft of this project.
pub fn with_raft(page: Page) {
    show(page, Pairing::Raft);
}

fn default_for(page: Page, knob: Knob) -> Contrast {
    Contrast::default_for(knob, &page.scenario())
}

fn show(page: Page, choice: Pairing) {
    page.state::<AskedPairing>().0.set(Some(choice));
    choice.publish(page);
    page.pause();
    page.popover.set(None);
    page.dialog.set(Some(Dialog::Compare));
}

/// The dialog.
#[component]
pub fn CompareDialog() -> impl IntoView {
    let page = use_page();
    let choice = page.state::<AskedPairing>().0.get().unwrap_or(Pairing::Branch(0));
    let desk = Desk::new(page, choice);
    if let Pairing::Modes(_) = choice {
        return view! {
            <Modal title=texts::MODES>
                <div class="compare">
                    <WorkloadChoice desk />
                    <CommonClock desk />
                    <ModePanes desk />
                </div>
            </Modal>
        }
        .into_any();
    }
    view! {
        <Modal title=texts::TITLE>
            <div class="compare">
                <div class="compare-sides">
                    <PairingChoice desk />
                    <When holds=move || desk.choice.get().contrast().is_some()>
                        <ContrastChoices desk />
                    </When>
                </div>
                <p class="warm" role="alert">
                    {move || t(desk.wrong.get())}
                </p>
                <When holds=move || desk.wrong.with(|wrong| wrong.is_empty())>
                    <BothRuns desk />
                </When>
            </div>
        </Modal>
    }
    .into_any()
}

/// Both runs with their controls.
#[component]
fn BothRuns(desk: Desk) -> impl IntoView {
    let numbers = move || match desk.choice.get() {
        // Two protocols differ in their first election.
        Pairing::Contrast(Contrast { knob: Knob::PROTOCOL, .. }) => view! { <ProtocolNumbers desk /> }.into_any(),
        _ => view! {
            <div class="compare-both">
                <FirstDivergence desk />
                <BothMetrics desk />
            </div>
        }
        .into_any(),
    };
    view! {
        <div class="compare-both">
            <CommonClock desk />
            <BothClusters desk />
            <Anew view=numbers />
            <Differences desk />
            <ComparisonLink desk />
        </div>
    }
}

/// The control that selects the runs.
#[component]
fn PairingChoice(desk: Desk) -> impl IntoView {
    let page = use_page();
    let branches = (0..page.branches.get_untracked()).map(|n| (n.to_string(), branch_name(page, n))).collect();
    let knobs = Knob::all().map(|knob| (knob.word().to_owned(), texts::knob(knob).into())).collect();
    let raft = page.scenario().programs.are_needed().then(|| (RAFT.to_owned(), texts::RAFT.into()));
    let here = match desk.choice.get_untracked() {
        Pairing::Branch(n) => n.to_string(),
        Pairing::Raft | Pairing::Modes(_) | Pairing::Given => RAFT.to_owned(),
        Pairing::Contrast(contrast) => contrast.knob.word().to_owned(),
    };
    let choice = |(value, name): (String, Text)| {
        let is_chosen = value == here;
        view! { <Choice value name is_chosen /> }
    };
    let group = |name: &'static str, all: Vec<(String, Text)>| {
        (!all.is_empty())
            .then(|| view! { <optgroup label=t(name)>{all.into_iter().map(choice).collect_view()}</optgroup> })
    };
    let pick = move |event: Event| {
        let value = event_target_value(&event);
        let choice = match (Knob::find(&value), value.parse()) {
            (Some(knob), _) => {
                let here = default_for(page, knob);
                // Keeps the load of the previous comparison, if it had one.
                let load = desk.choice.get_untracked().contrast().unwrap_or(here).load;
                Pairing::Contrast(Contrast { load, ..here })
            }
            (None, Ok(n)) => Pairing::Branch(n),
            (None, Err(_)) if value == RAFT => Pairing::Raft,
            (None, Err(_)) => return,
        };
        desk.choose(choice);
    };
    view! {
        <label>
            {t(texts::WHAT)} " " <select id="compare-what" on:change=pick>
                {group(texts::OWN, raft.into_iter().collect())}
                {group(texts::BRANCHES, branches)}
                {group(texts::PROTOCOLS, knobs)}
            </select>
        </label>
    }
}

/// The controls for the two values of the setting, and for the load.
#[component]
fn ContrastChoices(desk: Desk) -> impl IntoView {
    let contrast = move || desk.choice.get().contrast();
    let changed = move |change: &dyn Fn(&mut Contrast)| {
        if let Some(mut contrast) = untrack(contrast) {
            change(&mut contrast);
            desk.choose(Pairing::Contrast(contrast));
        }
    };
    let side = move |side: usize| {
        let pick = move |value| changed(&|contrast| contrast.sides[side] = value as usize);
        // These elements are built again only for another setting. Choosing a value keeps the focus.
        let knob = Memo::new(move |_| contrast().map(|contrast| contrast.knob));
        let values = move || {
            let (now, knob) = (untrack(contrast)?.sides[side], knob.get()?);
            let choice =
                |n: usize| view! { <Choice value=n.to_string() name=texts::value(knob, n) is_chosen=n == now /> };
            Some(
                view! { <select on:change=on_number(pick)>{(0..knob.values().len()).map(choice).collect_view()}</select> },
            )
        };
        view! { <label>{t(texts::SIDES[side])} " " <Anew view=values /></label> }
    };
    let load = move |rate: Option<u32>| {
        let is_chosen = untrack(contrast).is_some_and(|contrast| contrast.load == rate);
        view! { <Choice value=rate.map_or(String::new(), |rate| rate.to_string()) name=texts::load(rate) is_chosen /> }
    };
    let pick = move |event: Event| {
        let rate = event_target_value(&event).parse().ok();
        changed(&|contrast| contrast.load = rate);
    };
    // The load in a link may be missing in the list.
    let odd = untrack(contrast).and_then(|contrast| contrast.load).filter(|rate| !LOADS.contains(rate));
    let loads = [None].into_iter().chain(odd.into_iter().chain(LOADS).map(Some));
    view! {
        <div class="compare-sides">
            {side(0)} {side(1)}
            <label>{t(texts::LOAD)} " " <select on:change=pick>{loads.map(load).collect_view()}</select></label>
        </div>
    }
}

/// The controls for the common time.
#[component]
fn CommonClock(desk: Desk) -> impl IntoView {
    let at = move || desk.read(|compared| compared.at).unwrap_or(Time::ZERO);
    let end = move || desk.read(|compared| compared.end).unwrap_or(Time::ZERO);
    let millis = |time: Time| (time.0 / 1_000).to_string();
    let divergence = move |_| {
        let divergence = desk.peek(|compared| match &compared.states {
            Some(states) => states.until,
            None => compared.pair.divergence().map_or(compared.end, |divergence| divergence.at),
        });
        desk.seek(divergence.unwrap_or(Time::ZERO));
    };
    let pace = |pace: Pace| {
        view! {
            <option value=pace.name() prop:selected=move || pace == desk.pace.get()>
                {pace.name()}
            </option>
        }
    };
    let pick = move |event: Event| {
        let name = event_target_value(&event);
        if let Some(pace) = Pace::ALL.into_iter().find(|pace| pace.name() == name) {
            desk.pace.set(pace);
        }
    };
    view! {
        <div class="compare-time">
            <button class="primary" on:click=move |_| desk.toggle()>
                {move || t(if desk.playing.get() { texts::PAUSE } else { texts::PLAY })}
            </button>
            <label>
                <span class="unseen">{t(texts::PACE)}</span>
                <select on:change=pick>{Pace::ALL.map(pace).collect_view()}</select>
            </label>
            <input
                id="compare-clock"
                type="range"
                use:undo_on_scroll
                min=move || millis(desk.read(|compared| compared.start).unwrap_or_default())
                step="5"
                aria-label=t(texts::CLOCK)
                max=move || millis(end())
                aria-valuetext=move || verbatim(common::moment(at()))
                prop:value=move || millis(at())
                on:input=on_number(move |millis| desk.seek(Time::millis(millis)))
            />
            <span class="mono">{move || verbatim(common::moment(at()))}</span>
            <button hidden=matches!(desk.choice.get_untracked(), Pairing::Modes(_)) on:click=divergence>
                {t(texts::TO_DIFFERENCE)}
            </button>
            <button on:click=move |_| desk.seek(untrack(end))>{t(texts::TO_END)}</button>
        </div>
    }
}

/// A field with the link that opens this comparison at this moment.
#[component]
fn ComparisonLink(desk: Desk) -> impl IntoView {
    let page = use_page();
    let link = Memo::new(move |_| {
        let Pairing::Contrast(contrast) = desk.choice.get() else { return None };
        if desk.playing.get() {
            return None;
        }
        let view = View { at: Some(desk.read(|compared| compared.at)?), compare: Some(contrast), ..View::default() };
        let fragment = Route { view, ..Place::Scenario(page.labelled()).into() }.to_string();
        Some([link_base::get(), fragment].concat())
    });
    let file = move || OneFile { title: page.shared_title(""), link: link.get().unwrap_or_default() };
    let field = |link: String| view! { <CopyField id="compare-link" name=texts::LINK text=move || link.clone() /> };
    view! {
        <div>
            <Anew view=move || link.get().map(field) />
            <When holds=move || link.with(Option::is_some)>
                <LinkNotice file />
            </When>
        </div>
    }
}
