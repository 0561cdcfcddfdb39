//! The compared runs, each of which is a *side*.
//!
//! The sides first go to their end, where a copy of each world is kept. This *measurement* gives the result and the
//! charts. Then they follow the *common clock*, which the pictures show. Meanwhile, separate copies of the first two
//! runs search for their first difference. [`Comparison::advance`] does all this in small pieces.

use std::ops::Range;
use std::sync::Arc;

use raft_core::Time;
use raft_library::throughput::tenths_per_second;
use raft_sim_engine::metrics::WriteFigures;
use raft_sim_engine::share_link::route::Workload;
use raft_sim_engine::timeline::compare::{Contrast, Knob, Pair};
use raft_sim_engine::timeline::{Branch, Timeline};
use raft_sim_engine::world::World;
use raft_sim_explain::storyboard::Walk;
use raft_sim_scenario::labels::Labels;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Action, Change, Scenario, Set, Trigger, text};

use super::modes::Setup;
use super::text as texts;
use super::text::Name;
use super::with_raft::{ServerSearch, for_raft};
use crate::state::playback::{Playback, for_program};
use crate::state::run::branch_name::all_differences;
use crate::state::run::comparison::GivenRuns;

/// The number of events of each run in one piece of work.
const EVENTS_PER_CALL: usize = 200;

/// The shortest time for which the runs are measured.
const MIN_MEASURED: Time = Time::seconds(5);

/// The time after which runs that play beyond their end are measured again.
const REMEASURE_INTERVAL: Time = Time::millis(200);

/// The choice of runs.
#[derive(Clone, PartialEq)]
pub enum Pairing {
    /// The open run and another branch of it, such as the fix of a story.
    Branch(usize),
    /// Two clusters that differ in one setting, or in their protocol.
    Contrast(Contrast),
    /// The user's program, and the Raft of this project.
    Raft,
    /// The open run, and the same steps with the correct rules.
    Rules,
    /// The three replication modes.
    Modes(Workload),
    /// Two runs from another part of the page.
    Given(Arc<GivenRuns>),
}

impl Pairing {
    /// Returns the setting in which two clusters differ.
    pub fn contrast(&self) -> Option<Contrast> {
        if let Pairing::Contrast(contrast) = self { Some(*contrast) } else { None }
    }

    /// Returns true if the runs differ in this setting.
    pub fn varies(&self, knob: Knob) -> bool {
        match self {
            Pairing::Modes(_) => knob == Knob::REPLICATION,
            _ => self.contrast().is_some_and(|contrast| contrast.knob == knob),
        }
    }
}

/// One of the runs.
pub struct Side {
    /// Its name.
    pub name: Name,
    /// Its run, at the common clock once it is measured.
    pub timeline: Timeline,
    /// The conditions and actions of the scenario that are impossible with its protocol.
    pub impossible: Vec<String>,
    /// Its world at the last measurement.
    measured: Option<World>,
}

impl Side {
    fn new(name: Name, scenario: Scenario) -> Side {
        Side { name, timeline: Timeline::new(scenario), impossible: Vec::new(), measured: None }
    }

    /// Returns its world at the common clock.
    pub fn world(&self) -> &World {
        self.timeline.run().world()
    }

    /// Returns its world at the end, or as far as it has come.
    pub fn last_world(&self) -> &World {
        self.measured.as_ref().unwrap_or(self.world())
    }

    /// Returns its commits per second in the time of its measured writes.
    pub fn throughput(&self, measured: &WriteFigures) -> u64 {
        let Some(writes) = self.last_world().metrics().writes() else { return 0 };

        let offered_tenths = measured.per_second(measured.offered * 10);
        let committed_tenths = tenths_per_second(writes, &(measured.from..measured.to), offered_tenths);
        // Rounded to the nearest whole number.
        (committed_tenths + 5) / 10
    }
}

/// Two or three runs. Their differences are those of the first two.
pub struct Comparison {
    /// The choice that has led to them.
    pub pairing: Pairing,
    /// The warning about runs that differ from the open one in more than their names say.
    pub further_changes: Option<Text>,
    /// The runs.
    pub sides: Vec<Side>,
    /// The names and the look, which the runs share.
    pub labels: Labels,
    /// The common clock.
    pub at: Time,
    /// The time up to which the runs are to be measured. `play` extends it, unless a run has a program.
    pub end: Time,
    /// The time up to which the runs are measured; `None` until they first reach their end.
    pub measured: Option<Time>,
    /// The search for the first event that differs.
    pub pair: Pair,
    /// The search for servers that differ. Only [`Pairing::Raft`] has it, in place of the search for an event.
    pub server_search: Option<ServerSearch>,
    /// The earliest time at which writes count.
    start: Time,
    /// True if all runs are at the common clock. Each `advance` sets it anew, and `play` waits for it.
    has_arrived: bool,
}

impl Comparison {
    /// Prepares the runs of a choice, or returns the reason why that is impossible. The open run is at the time `at`,
    /// and has been played up to `played`.
    pub fn new(playback: &Playback, pairing: Pairing, at: Time, played: Time) -> Result<Comparison, Text> {
        let sides = sides(playback, &pairing)?;
        let Range { start, end } = measured_period(playback, &pairing, &sides, played);

        let at = match pairing {
            Pairing::Modes(_) => start,
            Pairing::Given(_) => end,
            _ => at,
        };
        let labels = match pairing {
            // The modes have clusters of their own.
            Pairing::Modes(_) => Labels::default(),
            _ => playback.labels().clone(),
        };

        Ok(Comparison {
            further_changes: further_changes(playback, &pairing, &sides),
            pair: pair_of(&sides),
            server_search: (pairing == Pairing::Raft).then(ServerSearch::default),
            measured: None,
            has_arrived: false,
            pairing,
            sides,
            labels,
            at,
            start,
            end,
        })
    }

    /// Replaces the scenario of a side by the same one with other answers of a program, before the first `advance`.
    pub fn take_answers(&mut self, side: usize, answered: Scenario) {
        self.sides[side].timeline = Timeline::new(answered);
        self.pair = pair_of(&self.sides);
    }

    /// Continues for a short time. Returns true if nothing is left to do.
    pub fn advance(&mut self) -> bool {
        self.has_arrived = false;

        let needs_measurement = self.measured.is_none_or(|measured| self.end.since(measured) >= REMEASURE_INTERVAL);
        if needs_measurement {
            if !self.approach(self.end) {
                return false;
            }
            for side in &mut self.sides {
                side.measured = Some(side.world().clone());
            }
            self.measured = Some(self.end);
        }

        self.has_arrived = self.approach(self.at);
        let is_search_over = match &mut self.server_search {
            Some(search) => search.advance(&mut self.pair, self.end, EVENTS_PER_CALL),
            None => self.pair.divergence().is_some() || self.pair.approach(self.end, EVENTS_PER_CALL),
        };
        self.has_arrived && is_search_over
    }

    /// Moves each run towards a time. Returns true if all have reached it.
    fn approach(&mut self, time: Time) -> bool {
        let mut have_arrived = true;
        for side in &mut self.sides {
            have_arrived &= side.timeline.approach(time, EVENTS_PER_CALL);
        }
        have_arrived
    }

    /// Advances the common clock, unless a run is still behind it.
    pub fn play(&mut self, step: Time) {
        if self.has_arrived {
            self.at = self.at + step;
            if has_program(&self.sides) {
                self.at = self.at.min(self.end);
            }
            self.end = self.end.max(self.at);
        }
    }

    /// Returns true if the common clock cannot advance any more.
    pub fn is_over(&self) -> bool {
        has_program(&self.sides) && self.at >= self.end
    }

    /// Returns the time of the first difference, as far as it is known.
    pub fn first_difference(&self) -> Option<Time> {
        match &self.server_search {
            Some(search) => (search.is_over(self.end) && !search.found.is_empty()).then_some(search.same_until),
            None => self.pair.divergence().map(|divergence| divergence.at),
        }
    }

    /// Returns true if a run has a load.
    pub fn has_load(&self) -> bool {
        self.sides.iter().any(|side| side.last_world().metrics().writes().is_some())
    }

    /// Returns the time from which writes count. The wait for the first leader would lower every throughput.
    pub fn writes_from(&self) -> Time {
        let first_commit = |side: &Side| {
            let columns = side.last_world().metrics().writes()?.columns(Time::ZERO);
            columns.iter().find(|column| column.committed > 0).map(|column| column.to)
        };
        self.sides.iter().filter_map(first_commit).min().unwrap_or_default().max(self.start)
    }

    /// Returns the measured writes of each run.
    pub fn writes(&self) -> Vec<WriteFigures> {
        let from = self.writes_from();
        let measured_writes = |side: &Side| Some(side.last_world().metrics().writes()?.between(from, self.measured?));
        self.sides.iter().map(|side| measured_writes(side).unwrap_or_default()).collect()
    }
}

fn pair_of(sides: &[Side]) -> Pair {
    Pair::new([0, 1].map(|side| sides[side].timeline.scenario().clone()))
}

/// Returns true for the branch that a story of the library brings along: a whole other scenario, with its own title.
pub fn is_fix(here: &Scenario, other: &Branch) -> bool {
    other.from == Time::ZERO && other.scenario.title != here.title
}

/// Creates the runs of a choice, or returns the reason why that is impossible.
fn sides(playback: &Playback, pairing: &Pairing) -> Result<Vec<Side>, Text> {
    let here = playback.scenario();
    let open_run_as = |name| Side::new(name, Scenario::clone(here));

    Ok(match pairing {
        Pairing::Branch(index) => {
            let other = playback.branches().get(*index).ok_or(texts::GONE)?;
            let this = Name::of(text!("this run"));
            vec![open_run_as(this), Side::new(texts::branch(here, other), Scenario::clone(&other.scenario))]
        }
        Pairing::Contrast(contrast) => {
            let mut adapted = contrast.adapted(here).map_err(|error| texts::cannot_repeat(error.text()))?;
            if playback.has_live_program()
                && let [Ok(first), Ok(second)] = adapted.each_ref().map(|(scenario, _)| for_program(scenario))
            {
                adapted = [(first, Vec::new()), (second, Vec::new())];
            }

            let mut sides = Vec::new();
            for ((scenario, impossible), value) in adapted.into_iter().zip(contrast.sides) {
                sides.push(Side { impossible, ..Side::new(texts::cluster(contrast.knob, value), scenario) });
            }
            sides
        }
        Pairing::Raft if !here.programs.are_needed() => return Err(texts::NO_PROGRAM.into()),
        Pairing::Raft => {
            let [program, raft] = texts::PROGRAM.map(|name| Name::of(name.into()));
            vec![open_run_as(program), Side::new(raft, for_raft(here, playback.end()))]
        }
        Pairing::Rules => {
            let [broken, correct] = texts::rule_sides(here).ok_or(texts::NO_BROKEN_RULE)?.map(Name::of);
            vec![open_run_as(broken), Side::new(correct, with_correct_rules(here))]
        }
        Pairing::Modes(workload) => {
            let side = |(mode, scenario)| Side::new(texts::cluster(Knob::REPLICATION, mode), scenario);
            Setup::of(*workload).scenarios().into_iter().enumerate().map(side).collect()
        }
        Pairing::Given(given) => {
            let side = |side: usize| Side::new(Name::quoted(given.names[side].clone()), given.scenarios[side].clone());
            vec![side(0), side(1)]
        }
    })
}

/// Returns a scenario without its bugs and edited rules, and without the claims and texts that were about them.
fn with_correct_rules(broken: &Scenario) -> Scenario {
    let mut correct = Scenario { bugs: Vec::new(), rules: Vec::new(), ..broken.clone() };
    for step in &mut correct.steps {
        // Multi-Paxos has some actions only with a bug.
        step.actions.retain(|action| correct.protocol.refuses(action, &[]).is_none());
        step.actions.retain(|action| !matches!(action, Action::Expect { .. }));
    }
    correct.hide_outdated_texts();
    correct
}

/// Returns the period from the earliest write that counts to the end of the runs.
fn measured_period(playback: &Playback, pairing: &Pairing, sides: &[Side], played: Time) -> Range<Time> {
    let load_change = sides.iter().map(|side| last_load_change(side.timeline.scenario())).max().unwrap_or_default();
    let (start, end) = match pairing {
        Pairing::Given(given) => return given.start..given.end,
        Pairing::Branch(index) => {
            let other = &playback.branches()[*index];
            (other.from.max(load_change), other.end.max(played))
        }
        Pairing::Rules => (load_change, played.max(Walk::at_stop(playback.scenario(), usize::MAX).world().now())),
        Pairing::Contrast(_) | Pairing::Raft => (load_change, played),
        Pairing::Modes(workload) => {
            let start = Setup::of(*workload).start;
            (start, start)
        }
    };

    if has_program(sides) { start..end } else { start..end.max(start + MIN_MEASURED) }
}

/// A program has answered only up to the end of its run, so that run cannot be made longer.
pub(super) fn has_program(sides: &[Side]) -> bool {
    sides.iter().any(|side| side.timeline.scenario().programs.are_needed())
}

fn further_changes(playback: &Playback, pairing: &Pairing, sides: &[Side]) -> Option<Text> {
    // The choice names a protocol or a setting that only the built-in servers have, or the open run is a recording.
    let is_of_settings = matches!(pairing, Pairing::Contrast(_) | Pairing::Modes(_));
    if is_of_settings && playback.scenario().programs.are_needed() && !has_program(sides) {
        return Some(texts::WITHOUT_PROGRAM.into());
    }

    let Pairing::Branch(index) = pairing else { return None };
    let other = &playback.branches()[*index];

    // The scenario of a library story's fix differs all over, on purpose.
    if is_fix(playback.scenario(), other) {
        return None;
    }
    all_differences(playback.scenario(), &other.scenario)
}

/// Returns the time of the last step that starts or changes a load. An average over two loads would describe neither.
fn last_load_change(scenario: &Scenario) -> Time {
    let sets_load = |action: &Action| matches!(action, Action::Set(Set { change: Change::Load(1..), .. }));
    match scenario.steps.iter().rfind(|step| step.actions.iter().any(sets_load)).map(|step| &step.trigger) {
        Some(Trigger::At(time)) => *time,
        _ => Time::ZERO,
    }
}
