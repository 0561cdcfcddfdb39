//! The dialog that plays two runs on one clock: this run and another branch of it, or two clusters that differ in one
//! setting.

use raft_sim_scenario::text::Text;
use std::cell::{Cell, RefCell};
use std::sync::Arc;

use leptos::prelude::*;
use leptos::web_sys::Event;
use raft_core::Time;
use raft_sim_engine::share_link::{View, encode};
use raft_sim_engine::timeline::Timeline;
use raft_sim_engine::timeline::compare::{Contrast, Knob, Pair};
use raft_sim_engine::world::World;
use raft_sim_scenario::Scenario;

use super::side_by_side::BothClusters;
use super::text as says;
use super::with_raft::{States, for_raft};
use crate::dom::element::{El, html};
use crate::dom::signal::{Memo, RwSignal};
use crate::dom::widgets::{field, option, text_button};
use crate::dom::{browser, scheduler};
use crate::state::app_state::{Dialog, Page};
use crate::state::playback::Pace;
use crate::text::common;

/// The number of events of each run between two frames.
const SLICE: usize = 1_500;

/// The simulated time for which two clusters run at first.
const FIRST_LOOK: Time = Time::seconds(5);

/// The shortest time between two updates of the view while time runs, in microseconds.
const REDRAWN: u64 = 100_000;
/// The same with reduced motion.
const REDRAWN_CALMLY: u64 = 500_000;

/// The longest time between two frames that counts. After a longer one, the tab was inactive.
const LONGEST_FRAME: u64 = 100_000;

/// The value of the choice with the Raft of this project.
const RAFT: &str = "raft";

/// The choice of additional writes per second.
const LOADS: [u32; 4] = [5, 20, 100, 1_000];

/// The two runs to compare.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Choice {
    /// This run and another branch of it.
    Branch(usize),
    /// Two clusters that differ in one setting.
    Contrast(Contrast),
    /// The reader's program, and the Raft of this project.
    Raft,
}

/// Two runs with the current moment of the reader.
pub(crate) struct Compared {
    pub(crate) names: [Text; 2],
    pub(crate) sides: [Timeline; 2],
    /// The two runs at a later moment, for the search for their first difference.
    pub(crate) pair: Pair,
    pub(crate) at: Time,
    pub(crate) end: Time,
    /// The remainder of the last frame in fractions of a microsecond.
    pub(crate) carry: u64,
    /// The first moment at which the servers differ, if this counts and not the first event. Two implementations never
    /// have the same events.
    pub(crate) states: Option<States>,
}

thread_local! {
    static COMPARED: RefCell<Option<Compared>> = const { RefCell::new(None) };
    /// The comparison that another part of the page has requested.
    static ASKED: Cell<Option<Choice>> = const { Cell::new(None) };
    /// The number of started comparisons. Only the last one continues.
    static ROUND: Cell<u32> = const { Cell::new(0) };
}

/// Opens the dialog, with another branch if there is one.
pub fn open(page: Page, branch: Option<usize>) {
    show(page, branch.map(Choice::Branch));
}

/// Opens the dialog with two clusters that differ in one setting.
pub fn protocols(page: Page, contrast: Option<Contrast>) {
    let contrast = contrast.unwrap_or_else(|| default_for(page, Knob::REPLICATION));
    show(page, Some(Choice::Contrast(contrast)));
}

/// Opens the dialog with Raft and Multi-Paxos.
pub fn with_paxos(page: Page) {
    protocols(page, Some(default_for(page, Knob::PROTOCOL)));
}

/// Opens the dialog with the reader's program and the Raft of this project.
pub fn with_raft(page: Page) {
    show(page, Some(Choice::Raft));
}

fn default_for(page: Page, knob: Knob) -> Contrast {
    Contrast::default_for(knob, &page.scenario())
}

fn show(page: Page, choice: Option<Choice>) {
    ASKED.set(choice);
    page.pause();
    page.popover.set(None);
    page.dialog.set(Some(Dialog::Compare));
}

/// The state and the signals of the dialog.
#[derive(Clone, Copy)]
pub(crate) struct Desk {
    pub(super) page: Page,
    choice: RwSignal<Choice>,
    /// Changes when the view must be updated.
    changed: RwSignal<u32>,
    playing: RwSignal<bool>,
    pace: RwSignal<Pace>,
    /// The reason why there is no comparison.
    wrong: RwSignal<Text>,
}

impl Compared {
    /// Creates the comparison of the selected runs, or returns the reason why it is impossible.
    fn new(page: Page, choice: Choice) -> Result<Compared, Text> {
        page.read(|playback| {
            let here = playback.scenario();
            let (names, scenarios, end) = match choice {
                Choice::Branch(n) => {
                    let other = playback.branches().get(n).ok_or(says::GONE)?;
                    let names = [says::THIS.into(), branch_name(page, n)];
                    (names, [here.clone(), other.scenario.clone()], other.end.max(playback.end()))
                }
                Choice::Raft if !here.programs.are_needed() => return Err(says::NO_PROGRAM.into()),
                Choice::Raft => {
                    let raft = for_raft(here, playback.end());
                    (says::PROGRAM.map(Text::from), [here.clone(), Arc::new(raft)], playback.end())
                }
                Choice::Contrast(contrast) => {
                    let both = contrast.scenarios(here).map_err(|error| says::no_sense(error.text()))?;
                    let names = [0, 1].map(|side| says::side(contrast, side));
                    (names, both.map(Arc::new), playback.end().max(FIRST_LOOK))
                }
            };
            let [first, second] = scenarios.each_ref().map(|scenario| Timeline::new(Scenario::clone(scenario)));
            let at = playback.now().min(end);
            let states = (choice == Choice::Raft).then(States::default);
            Ok(Compared { names, sides: [first, second], pair: Pair::new(scenarios), at, end, carry: 0, states })
        })
    }

    /// Continues for a short time. Returns true if nothing is left to do.
    fn go_on(&mut self) -> bool {
        let there = self.catch_up();
        if let Some(states) = &mut self.states {
            return states.go_on(&mut self.pair, self.end, SLICE) && there;
        }
        let parted = self.pair.divergence().is_some() || self.pair.approach(self.end, SLICE);
        there && parted
    }

    /// Returns true if both runs have reached the reader's moment.
    fn catch_up(&mut self) -> bool {
        let [first, second] = self.sides.each_mut().map(|side| side.approach(self.at, SLICE));
        first && second
    }

    /// Advances the common time after both runs have reached it.
    fn play(&mut self, real: u64, pace: Pace) {
        if !self.catch_up() {
            return;
        }
        self.carry += real.min(LONGEST_FRAME) * pace.of;
        self.at = self.at + Time(self.carry / pace.in_);
        self.carry %= pace.in_;
        self.end = self.end.max(self.at);
    }

    pub(crate) fn worlds(&self) -> [&World; 2] {
        self.sides.each_ref().map(|side| side.run().world())
    }
}

fn branch_name(page: Page, n: usize) -> Text {
    page.read(|playback| {
        let Some(branch) = playback.branches().get(n) else { return Text::default() };
        let name = if branch.name.is_empty() { playback.first_difference(branch) } else { branch.name.clone() };
        says::branch(&name)
    })
}

impl Desk {
    fn new(page: Page) -> Desk {
        let default = || match page.branches.get_untracked() {
            0 => Choice::Contrast(default_for(page, Knob::REPLICATION)),
            _ => Choice::Branch(0),
        };
        Desk {
            page,
            choice: RwSignal::new(ASKED.take().unwrap_or_else(default)),
            changed: RwSignal::new(0),
            playing: RwSignal::new(false),
            pace: RwSignal::new(Pace::from_number(0.5).unwrap_or(Pace::DEFAULT)),
            wrong: RwSignal::new(Text::default()),
        }
    }

    /// Selects other runs and keeps the current time.
    fn choose(self, choice: Choice) {
        let before = COMPARED.with_borrow(|compared| compared.as_ref().map(|before| (before.at, before.end)));
        self.choice.set(choice);
        match Compared::new(self.page, choice) {
            Ok(mut new) => {
                if let Some((at, end)) = before {
                    (new.at, new.end) = (at, end.max(new.end));
                }
                COMPARED.set(Some(new));
                self.wrong.set(Text::default());
            }
            Err(why) => {
                COMPARED.set(None);
                self.wrong.set(why);
            }
        }
        self.go();
    }

    /// Moves both runs to a time.
    fn seek(self, to: Time) {
        COMPARED.with_borrow_mut(|compared| compared.iter_mut().for_each(|compared| compared.at = to));
        self.go();
    }

    fn toggle(self) {
        self.playing.update(|playing| *playing = !*playing);
        self.go();
    }

    pub(crate) fn read<T>(self, of: impl FnOnce(&Compared) -> T) -> Option<T> {
        self.changed.track();
        self.peek(of)
    }

    /// Reads the runs once, and not again after a change.
    pub(super) fn peek<T>(self, of: impl FnOnce(&Compared) -> T) -> Option<T> {
        COMPARED.with_borrow(|compared| compared.as_ref().map(of))
    }

    /// Continues in each frame while there is work and the dialog is open.
    fn go(self) {
        let round = ROUND.get().wrapping_add(1);
        ROUND.set(round);
        self.turn(round, scheduler::clock(), 0);
    }

    fn turn(self, round: u32, before: u64, shown: u64) {
        let (now, playing) = (scheduler::clock(), self.playing.get_untracked());
        let done = COMPARED.with_borrow_mut(|compared| {
            compared.as_mut().is_none_or(|compared| {
                if playing {
                    compared.play(now.saturating_sub(before), self.pace.get_untracked());
                }
                compared.go_on()
            })
        });
        let often = if browser::reduced_motion() { REDRAWN_CALMLY } else { REDRAWN };
        let due = now.saturating_sub(shown) >= often || (done && !playing);
        if due {
            self.changed.update(|n| *n = n.wrapping_add(1));
        }
        if done && !playing {
            return;
        }
        scheduler::later(16, move || {
            if ROUND.get() == round && browser::by_id("compare-clock").is_some() {
                self.turn(round, now, if due { now } else { shown });
            }
        });
    }
}

/// Returns the content of the dialog.
pub fn compare(page: Page) -> El {
    on_cleanup(|| COMPARED.set(None));
    let desk = Desk::new(page);
    desk.choose(desk.choice.get_untracked());
    let is_contrast = move || matches!(desk.choice.get(), Choice::Contrast(_));
    html("div")
        .class("compare")
        .child(what(desk))
        .when(is_contrast, move || setting(desk))
        .child(html("p").class("warm").attr("role", "alert").say(move || desk.wrong.get()))
        .when(move || desk.wrong.with(|wrong| wrong.is_empty()), move || both(desk))
}

/// Returns both runs with their controls.
fn both(desk: Desk) -> El {
    html("div")
        .class("compare-both")
        .child(clock(desk))
        .slot(move || {
            Some(match desk.choice.get() {
                // Two protocols differ in their first election.
                Choice::Contrast(Contrast { knob: Knob::PROTOCOL, .. }) => super::protocols_view::numbers(desk),
                _ => html("div")
                    .class("compare-both")
                    .child(super::side_by_side::divergence(desk))
                    .child(super::side_by_side::numbers(desk)),
            })
        })
        .child(El::of(view! { <BothClusters desk /> }))
        .child(link(desk))
}

/// Returns the controls that select the runs.
fn what(desk: Desk) -> El {
    let branches = (0..desk.page.branches.get_untracked()).map(|n| (format!("{n}"), branch_name(desk.page, n)));
    let knobs = Knob::all().map(|knob| (knob.word().to_owned(), says::knob(knob).into())).collect();
    let here = match desk.choice.get_untracked() {
        Choice::Branch(n) => n.to_string(),
        Choice::Raft => RAFT.to_owned(),
        Choice::Contrast(contrast) => contrast.knob.word().to_owned(),
    };
    let group = |label: &str, options: Vec<(String, Text)>| {
        html("optgroup")
            .attr("label", label)
            .children(options.iter().map(|(value, name)| option(value, name, *value == here)))
    };
    let branches: Vec<_> = branches.collect();
    let branches = (!branches.is_empty()).then(|| group(says::BRANCHES, branches));
    let pick = move |event: Event| {
        let value = event_target_value(&event);
        let choice = match (Knob::find(&value), value.parse()) {
            (Some(knob), _) => {
                let here = default_for(desk.page, knob);
                // Keeps the load of the previous comparison, if it had one.
                let load = match desk.choice.get_untracked() {
                    Choice::Contrast(before) => before.load,
                    Choice::Branch(_) | Choice::Raft => here.load,
                };
                Choice::Contrast(Contrast { load, ..here })
            }
            (None, Ok(n)) => Choice::Branch(n),
            (None, Err(_)) if value == RAFT => Choice::Raft,
            (None, Err(_)) => return,
        };
        desk.choose(choice);
    };
    let has_program = desk.page.scenario().programs.are_needed();
    let raft = has_program.then(|| group(says::OWN, vec![(RAFT.to_owned(), says::RAFT.into())]));
    let select = html("select").attr("id", "compare-what").on("change", pick).maybe(raft).maybe(branches);
    html("label").text(says::WHAT).text(" ").child(select.child(group(says::PROTOCOLS, knobs)))
}

/// Returns the controls for the setting, its two values and the load.
fn setting(desk: Desk) -> El {
    let contrast = move || match desk.choice.get() {
        Choice::Contrast(contrast) => Some(contrast),
        Choice::Branch(_) | Choice::Raft => None,
    };
    let changed = move |change: &dyn Fn(&mut Contrast)| {
        if let Some(mut contrast) = untrack(contrast) {
            change(&mut contrast);
            desk.choose(Choice::Contrast(contrast));
        }
    };
    let side = move |side: usize| {
        let pick = move |value| changed(&|contrast| contrast.sides[side] = value as usize);
        // These elements are built again only for another setting. Choosing a value keeps the focus.
        let knob = Memo::new(move || contrast().map(|contrast| contrast.knob));
        html("label").text(says::SIDES[side]).text(" ").slot(move || {
            let (now, knob) = (untrack(contrast)?.sides[side], knob.get()?);
            let options = (0..knob.values().len()).map(|value| option(value, says::value(knob, value), value == now));
            Some(html("select").on_number("change", pick).children(options))
        })
    };
    let load = move |rate: Option<u32>| {
        let here = untrack(contrast).is_some_and(|contrast| contrast.load == rate);
        option(rate.map_or(String::new(), |rate| rate.to_string()), says::load(rate), here)
    };
    let pick = move |event: Event| {
        let rate = event_target_value(&event).parse().ok();
        changed(&|contrast| contrast.load = rate);
    };
    // The load in a link may be missing in the list.
    let odd = untrack(contrast).and_then(|contrast| contrast.load).filter(|rate| !LOADS.contains(rate));
    let loads = [None].into_iter().chain(odd.into_iter().chain(LOADS).map(Some));
    let loads = html("select").on("change", pick).children(loads.map(load));
    html("div")
        .class("compare-sides")
        .child(side(0))
        .child(side(1))
        .child(html("label").text(says::LOAD).text(" ").child(loads))
}

/// Returns the controls for the common time.
fn clock(desk: Desk) -> El {
    let at = move || desk.read(|compared| compared.at).unwrap_or(Time::ZERO);
    let end = move || desk.read(|compared| compared.end).unwrap_or(Time::ZERO);
    let millis = |time: Time| (time.0 / 1_000).to_string();
    let slider = html("input")
        .attr("id", "compare-clock")
        .attr("type", "range")
        .attr("min", "0")
        .attr("step", "5")
        .attr("aria-label", says::CLOCK)
        .follow("max", move || millis(end()))
        .follow("aria-valuetext", move || common::moment(at()))
        .prop("value", move || millis(at()).into())
        .on_number("input", move |millis| desk.seek(Time::millis(millis)));
    let divergence = move || {
        let divergence = desk.peek(|compared| match &compared.states {
            Some(states) => states.until,
            None => compared.pair.divergence().map_or(compared.end, |divergence| divergence.at),
        });
        desk.seek(divergence.unwrap_or(Time::ZERO));
    };
    let paces = Pace::ALL.map(|pace| option(pace.name(), pace.name(), pace == desk.pace.get_untracked()));
    let pick = move |event: Event| {
        let name = event_target_value(&event);
        if let Some(pace) = Pace::ALL.into_iter().find(|pace| pace.name() == name) {
            desk.pace.set(pace);
        }
    };
    html("div")
        .class("compare-time")
        .child(
            html("button")
                .class("primary")
                .click(move || desk.toggle())
                .say(move || if desk.playing.get() { says::PAUSE } else { says::PLAY }),
        )
        .child(
            html("label")
                .child(html("span").class("unseen").text(says::PACE))
                .child(html("select").on("change", pick).children(paces)),
        )
        .child(slider)
        .child(html("span").class("mono").say(move || common::moment(at())))
        .child(text_button(says::TO_DIFFERENCE, divergence))
        .child(text_button(says::TO_END, move || desk.seek(untrack(end))))
}

/// Returns a field with the link that opens this comparison at this moment.
fn link(desk: Desk) -> El {
    let link = Memo::new(move || {
        let Choice::Contrast(contrast) = desk.choice.get() else { return None };
        if desk.playing.get() {
            return None;
        }
        let view = View { at: Some(desk.read(|compared| compared.at)?), compare: Some(contrast), ..View::default() };
        let fragment = desk.page.read(|playback| encode(playback.scenario(), &view));
        Some([browser::published(), fragment].concat())
    });
    html("div").slot(move || link.get().map(|link| field("compare-link", says::LINK, link, 0)))
}
