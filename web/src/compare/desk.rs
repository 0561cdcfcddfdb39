//! The state of the comparison: runs on one clock, which continue between the frames.

use std::sync::Arc;

use leptos::prelude::*;
use raft_core::Time;
use raft_sim_engine::share_link::route::{Overlay, Workload};
use raft_sim_engine::timeline::Timeline;
use raft_sim_engine::timeline::compare::{Contrast, Pair};
use raft_sim_engine::world::World;
use raft_sim_scenario::Scenario;
use raft_sim_scenario::labels::Labels;
use raft_sim_scenario::text::Text;

use super::modes::Setup;
use super::text as texts;
use super::with_raft::{States, for_raft};
use crate::dom::signal::SetIfNew as _;
use crate::dom::{browser, scheduler};
use crate::state::app_state::Page;
use crate::state::comparison::GivenRuns;
use crate::state::playback::Pace;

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

/// The runs to compare.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Pairing {
    /// This run and another branch of it.
    Branch(usize),
    /// Two clusters that differ in one setting.
    Contrast(Contrast),
    /// The reader's program, and the Raft of this project.
    Raft,
    /// The three replication modes.
    Modes(Workload),
    /// The runs in [`Given`].
    Given,
}

/// The runs that another part of the page has given.
#[derive(Default)]
pub struct Given(pub std::cell::RefCell<Option<GivenRuns>>);

impl Pairing {
    /// Returns its part of the URL.
    fn overlay(self) -> Option<Overlay> {
        Some(match self {
            Pairing::Given => return None,
            Pairing::Branch(_) => Overlay::CompareBranch,
            Pairing::Contrast(_) => Overlay::CompareSettings,
            Pairing::Raft => Overlay::CompareProgram,
            Pairing::Modes(workload) => Overlay::CompareModes(workload),
        })
    }

    /// Returns the setting in which two clusters differ.
    pub fn contrast(self) -> Option<Contrast> {
        if let Pairing::Contrast(contrast) = self { Some(contrast) } else { None }
    }

    /// Lets the URL name it.
    pub fn publish(self, page: Page) {
        page.contrast.set_if_new(self.contrast());
        page.dialog_content.set_if_new(self.overlay());
    }
}

/// The runs with the current moment of the reader. Names and differences are those of the first two.
pub(crate) struct Compared {
    pub(crate) names: [Text; 2],
    pub(crate) sides: Vec<Timeline>,
    /// The names and the look, which the runs share.
    pub(crate) labels: Arc<Labels>,
    /// The earliest time in the view.
    pub(crate) start: Time,
    /// The commit index of each run at that time.
    pub(crate) committed_at_start: Vec<u64>,
    /// The conditions and actions of the scenario that are impossible with the protocol of each side.
    pub(crate) impossible: [Vec<String>; 2],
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

impl Compared {
    /// Creates the comparison of the selected runs, or returns the reason why it is impossible.
    fn new(page: Page, choice: Pairing) -> Result<Compared, Text> {
        page.read(|playback| {
            let here = playback.scenario();
            let mut impossible = [Vec::new(), Vec::new()];
            let (mut start, mut third) = (Time::ZERO, None);
            let (names, scenarios, end) = match choice {
                Pairing::Modes(workload) => {
                    let setup = Setup::of(workload);
                    let all: Vec<_> = setup.scenarios().into_iter().map(Arc::new).collect();
                    (start, third) = (setup.start, Some(all[2].clone()));
                    ([0, 1].map(texts::mode), [all[0].clone(), all[1].clone()], start + FIRST_LOOK)
                }
                Pairing::Given => {
                    let given = page.state::<Given>().0.borrow().clone().ok_or(texts::GONE)?;
                    (given.names, given.scenarios.map(Arc::new), given.end)
                }
                Pairing::Branch(n) => {
                    let other = playback.branches().get(n).ok_or(texts::GONE)?;
                    let names = [texts::THIS.into(), branch_name(page, n)];
                    (names, [here.clone(), other.scenario.clone()], other.end.max(playback.end()))
                }
                Pairing::Raft if !here.programs.are_needed() => return Err(texts::NO_PROGRAM.into()),
                Pairing::Raft => {
                    let raft = for_raft(here, playback.end());
                    (texts::PROGRAM.map(Text::from), [here.clone(), Arc::new(raft)], playback.end())
                }
                Pairing::Contrast(contrast) => {
                    let mut both = contrast.adapted(here).map_err(|error| texts::no_sense(error.text()))?;
                    impossible = both.each_mut().map(|(_, words)| std::mem::take(words));
                    let names = [0, 1].map(|side| texts::side(contrast, side));
                    (names, both.map(|(scenario, _)| Arc::new(scenario)), playback.end().max(FIRST_LOOK))
                }
            };
            let mut sides: Vec<_> =
                scenarios.iter().chain(&third).map(|it| Timeline::new(Scenario::clone(it))).collect();
            sides.iter_mut().for_each(|side| side.seek(start));
            let committed_at_start = sides.iter().map(|side| side.run().world().checker().committed().0).collect();
            let at = if third.is_some() { start } else { playback.now().min(end) };
            let states = (choice == Pairing::Raft).then(States::default);
            let pair = Pair::new(scenarios);
            // The modes have clusters of their own.
            let labels = if third.is_some() { Arc::default() } else { playback.labelled().labels };
            Ok(Compared {
                names,
                sides,
                labels,
                start,
                committed_at_start,
                impossible,
                pair,
                at,
                end,
                carry: 0,
                states,
            })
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

    /// Returns true if all runs have reached the reader's moment.
    fn catch_up(&mut self) -> bool {
        self.sides.iter_mut().map(|side| side.approach(self.at, SLICE)).filter(|is_there| !is_there).count() == 0
    }

    /// Advances the common time after all runs have reached it.
    fn play(&mut self, real: u64, pace: Pace) {
        if !self.catch_up() {
            return;
        }
        self.carry += real.min(LONGEST_FRAME) * pace.simulated;
        self.at = self.at + Time(self.carry / pace.real);
        self.carry %= pace.real;
        self.end = self.end.max(self.at);
    }

    pub(crate) fn worlds(&self) -> [&World; 2] {
        [0, 1].map(|side| self.sides[side].run().world())
    }
}

/// Returns the name of another branch of the run.
pub fn branch_name(page: Page, n: usize) -> Text {
    page.read(|playback| {
        let Some(branch) = playback.branches().get(n) else { return Text::default() };
        let name = if branch.name.is_empty() {
            crate::state::branch_name::first_difference(playback.scenario(), &branch.scenario).to_string()
        } else {
            branch.name.clone()
        };
        texts::branch(&name)
    })
}

/// The state and the signals of the dialog.
#[derive(Clone, Copy)]
pub struct Desk {
    page: Page,
    compared: StoredValue<Option<Compared>, LocalStorage>,
    /// The number of started comparisons. Only the last one continues.
    round: StoredValue<u32>,
    pub(super) choice: RwSignal<Pairing>,
    /// Changes when the view must be updated.
    changed: RwSignal<u32>,
    /// Changes when the messages have moved.
    pub(super) frame: RwSignal<u32>,
    pub(super) playing: RwSignal<bool>,
    pub(super) pace: RwSignal<Pace>,
    /// The reason why there is no comparison.
    pub(super) wrong: RwSignal<Text>,
}

impl Desk {
    /// Starts a comparison, which ends with the current owner.
    pub fn new(page: Page, choice: Pairing) -> Desk {
        let desk = Desk {
            page,
            compared: StoredValue::new_local(None),
            round: StoredValue::new(0),
            choice: RwSignal::new(choice),
            changed: RwSignal::new(0),
            frame: RwSignal::new(0),
            playing: RwSignal::new(false),
            pace: RwSignal::new(Pace::DEFAULT),
            wrong: RwSignal::new(Text::default()),
        };
        desk.choose(choice);
        desk
    }

    /// Selects other runs. Two runs keep the current time, and the modes play from their start.
    pub fn choose(self, choice: Pairing) {
        let mut before = self.peek(|before| (before.at, before.end));
        if let Pairing::Modes(workload) = choice {
            before = None;
            self.pace.set(Setup::of(workload).pace);
            self.playing.set(!browser::reduced_motion());
        }
        self.choice.set(choice);
        choice.publish(self.page);
        match Compared::new(self.page, choice) {
            Ok(mut new) => {
                if let Some((at, end)) = before {
                    (new.at, new.end) = (at, end.max(new.end));
                }
                self.compared.set_value(Some(new));
                self.wrong.set(Text::default());
            }
            Err(why) => {
                self.compared.set_value(None);
                self.wrong.set(why);
            }
        }
        self.go();
    }

    /// Moves both runs to a time.
    pub fn seek(self, to: Time) {
        self.compared
            .update_value(|compared| compared.iter_mut().for_each(|compared| compared.at = to.max(compared.start)));
        self.go();
    }

    /// Starts the common time, or stops it.
    pub fn toggle(self) {
        self.playing.update(|playing| *playing = !*playing);
        self.go();
    }

    /// Reads the runs, and subscribes to them.
    pub fn read<T>(self, of: impl FnOnce(&Compared) -> T) -> Option<T> {
        self.changed.track();
        self.peek(of)
    }

    /// Reads the runs once, and not again after a change.
    pub fn peek<T>(self, of: impl FnOnce(&Compared) -> T) -> Option<T> {
        self.compared.try_with_value(|compared| compared.as_ref().map(of)).flatten()
    }

    /// Continues in each frame while there is work and the dialog is open.
    fn go(self) {
        let round = self.round.get_value().wrapping_add(1);
        self.round.set_value(round);
        self.turn(round, scheduler::clock(), 0);
    }

    fn turn(self, round: u32, before: u64, shown: u64) {
        let (now, playing) = (scheduler::clock(), self.playing.get_untracked());
        let done = self.compared.write_value().as_mut().is_none_or(|compared| {
            if playing {
                compared.play(now.saturating_sub(before), self.pace.get_untracked());
            }
            compared.go_on()
        });
        let often = if browser::reduced_motion() { REDRAWN_CALMLY } else { REDRAWN };
        let due = now.saturating_sub(shown) >= often || (done && !playing);
        if due {
            self.changed.update(|n| *n = n.wrapping_add(1));
        }
        if due || playing && !browser::reduced_motion() {
            self.frame.update(|n| *n = n.wrapping_add(1));
        }
        if done && !playing {
            return;
        }
        scheduler::later(16, move || {
            if self.round.try_get_value() == Some(round) && browser::by_id("compare-clock").is_some() {
                self.turn(round, now, if due { now } else { shown });
            }
        });
    }
}
