//! The minimiser: removes the unnecessary parts of a schedule.
//!
//! It replays one smaller candidate at a time, and keeps the candidate if it still reaches the goal. A *round* goes
//! through all stages: servers, operations, simpler actions, waits, and the header. Rounds repeat until one changes
//! nothing. The position in a round is a value, [`Stage`], so that the caller can pause after any candidate.
//!
//! A violation can have another cause than the scenario's bugs and edited rules, such as a lost disk. The *control* is
//! the same schedule with correct servers: if it is safe for the found schedule, it must be so for each shorter one.

use alloc::boxed::Box;
use alloc::sync::Arc;
use alloc::vec::Vec;

use raft_core::{ServerId, Time};
use raft_sim_engine::checks::safety::SafetyProperty;
use raft_sim_engine::world::World;
use raft_sim_engine::world::event_log::Trace;
use raft_sim_engine::world::run::Run;
use raft_sim_scenario::Scenario;
use raft_sim_scenario::budget::Fault;

use super::fewer_servers::fewer_servers;
use super::play::{Goal, Op, Play};
use super::report::{self, MAX_EVENTS};
use super::search::Found;
use super::simpler::{HeaderPart, simpler_actions};

/// The additional time that a shorter schedule may take until the violation.
const GRACE: Time = Time::millis(100);

/// The waits that are tried in place of longer ones.
const SHORT_WAITS: [Time; 5] = [Time::ZERO, Time::millis(1), Time::millis(10), Time::millis(50), Time::millis(100)];

/// Clusters of up to this size count as equally small, because three servers are easy to follow.
const FEW_SERVERS: usize = 3;

/// A schedule that is being minimised.
pub struct Minimiser {
    /// The world in which the schedule starts, if it is not the start of the scenario. It fixes servers and header.
    from: Option<Box<World>>,
    goal: Goal,
    /// The property that each candidate must violate; `None` if the goal is a condition.
    property: Option<SafetyProperty>,
    /// The world in which the control starts, if it is not the start of the scenario.
    control_from: Option<Box<World>>,
    /// True if the control of each candidate must be safe.
    needs_bugs: bool,
    current: Schedule,
    /// The original schedule. If servers were removed first, a second attempt starts from it, because it can lead to a
    /// shorter result.
    original: Option<Schedule>,
    /// The result of the first attempt.
    first_result: Option<Schedule>,
    stage: Stage,
    /// True if this round has changed the schedule. `try_schedule` sets it, and `next_round` clears it.
    changed: bool,
    tests: u64,
    events: u64,
    trace: Trace,
}

/// The operations and the cluster.
#[derive(Clone, PartialEq, Eq, Debug)]
struct Schedule {
    scenario: Arc<Scenario>,
    ops: Vec<Op>,
    /// The time from the last operation to the goal.
    tail: Time,
}

impl Schedule {
    fn servers(&self) -> usize {
        self.scenario.servers.len() + self.scenario.learners.len() + self.scenario.spares.len()
    }

    fn weight(&self) -> Weight {
        Weight {
            extra_servers: self.servers().saturating_sub(FEW_SERVERS),
            ops: self.ops.len(),
            time: self.ops.iter().fold(self.tail, |sum, op| sum + op.wait),
            servers: self.servers(),
        }
    }
}

/// The size of a schedule; lower is better. The derived order compares the fields from top to bottom.
#[derive(PartialEq, PartialOrd)]
struct Weight {
    extra_servers: usize,
    ops: usize,
    time: Time,
    servers: usize,
}

/// The next candidate. `at` is the index of an operation, and `nth` counts the alternatives.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Stage {
    /// Use fewer servers.
    Servers { nth: usize },
    /// Remove this number of operations from this position on.
    Ops { size: usize, at: usize },
    /// Replace this operation by a simpler one.
    Actions { at: usize, nth: usize },
    /// Shorten the wait before this operation.
    Waits { at: usize, nth: usize },
    /// Remove this part of the scenario's header.
    Header { nth: usize },
    /// No part can be removed.
    Done,
}

impl Minimiser {
    /// Creates a minimiser for a schedule that was found.
    pub fn new(found: Found) -> Minimiser {
        let current = Schedule { scenario: found.scenario, ops: found.ops, tail: Time::ZERO };
        let has_control = found.promise.is_some() && has_bugs(&current.scenario);
        let from = found.from.map(Box::new);
        let control_from = match &from {
            Some(world) if has_control => Some(control_at(&current.scenario, world.now())),
            _ => None,
        };
        let mut minimiser = Minimiser {
            from,
            control_from,
            needs_bugs: false,
            goal: found.goal,
            property: found.promise,
            current: current.clone(),
            original: None,
            first_result: None,
            stage: Stage::Servers { nth: 0 },
            changed: false,
            tests: 0,
            events: 0,
            trace: Trace::silent(),
        };

        // Impossible operations are removed at once.
        minimiser.try_schedule(current);
        let found = minimiser.current.clone();
        minimiser.needs_bugs = has_control && minimiser.has_safe_control(&found);
        minimiser.original = Some(found);
        minimiser
    }

    /// Continues for about this number of events. Returns true if the schedule is minimal.
    pub fn run(&mut self, events: u64) -> bool {
        let until = self.events + events;
        while self.stage != Stage::Done && self.events < until {
            self.stage = self.next(self.stage);
        }
        self.stage == Stage::Done
    }

    /// Returns the remaining operations.
    pub fn ops(&self) -> &[Op] {
        &self.best().ops
    }

    fn best(&self) -> &Schedule {
        match &self.first_result {
            Some(first) if first.weight() <= self.current.weight() => first,
            _ => &self.current,
        }
    }

    /// Returns the number of schedules that were tried, and the number of their events.
    pub fn effort(&self) -> (u64, u64) {
        (self.tests, self.events)
    }

    /// Returns the violated safety property.
    pub fn property(&self) -> Option<SafetyProperty> {
        self.property
    }

    /// Returns the current schedule as a scenario.
    pub fn scenario(&self) -> Scenario {
        let Schedule { scenario, ops, tail } = self.best();
        let mut found = report::scenario(scenario, &self.start(scenario), ops, *tail, &self.goal);
        if scenario.steps.is_empty() {
            (found.title, found.about) = report::title_and_about(&self.blamed(), self.property);
        }
        found
    }

    /// Returns the header of the current schedule with only the bugs and rules that are a cause of its result.
    fn blamed(&self) -> Scenario {
        let Schedule { scenario, ops, .. } = self.best();
        if self.property.is_some() && !self.needs_bugs {
            return without_bugs(scenario);
        }

        // A bug that only stops progress can change the course of a run in which a lost disk does the damage.
        let loses_data = ops.iter().any(|op| Fault::of(&op.action) == Some(Fault::Loss));
        let mut blamed = Scenario::clone(scenario);
        blamed.bugs.retain(|bug| !loses_data || bug.row().breaks.is_some());
        blamed
    }

    fn start(&self, scenario: &Scenario) -> World {
        match &self.from {
            Some(world) => World::clone(world),
            None => World::new(scenario, &mut Trace::silent()),
        }
    }

    fn next(&mut self, stage: Stage) -> Stage {
        match stage {
            Stage::Servers { nth } => self.fewer_servers(nth),
            Stage::Ops { size, at } => self.fewer_ops(size, at),
            Stage::Actions { at, nth } => self.simpler_action(at, nth),
            Stage::Waits { at, nth } => self.shorter_wait(at, nth),
            Stage::Header { nth } => self.smaller_header(nth),
            Stage::Done => Stage::Done,
        }
    }

    /// Lets one server take over the actions of another. This needs the operations of both, so it comes first.
    fn fewer_servers(&mut self, nth: usize) -> Stage {
        let Schedule { scenario, ops, tail } = &self.current;
        let way = if self.from.is_some() { None } else { fewer_servers(scenario, ops, nth) };
        let Some(candidate) = way else {
            // If no server was removed, drop `original`: a second attempt would have the same result.
            let servers = self.current.servers();
            self.original.take_if(|original| original.servers() == servers);
            return self.first_ops_stage();
        };

        if let Some((scenario, ops)) = candidate {
            let smaller = Schedule { scenario: Arc::new(scenario), ops, tail: *tail };
            if self.try_schedule(smaller) {
                return Stage::Servers { nth: 0 };
            }
        }
        Stage::Servers { nth: nth + 1 }
    }

    fn first_ops_stage(&self) -> Stage {
        Stage::Ops { size: self.current.ops.len().max(1), at: 0 }
    }

    /// Removes operations by delta debugging: halves, quarters, and so on, down to single operations.
    fn fewer_ops(&mut self, size: usize, at: usize) -> Stage {
        let Schedule { scenario, ops, tail } = self.current.clone();
        if at >= ops.len() {
            return match size {
                0 | 1 => Stage::Actions { at: 0, nth: 0 },
                _ => Stage::Ops { size: size / 2, at: 0 },
            };
        }

        let end = (at + size).min(ops.len());
        let waited = ops[at..end].iter().fold(Time::ZERO, |sum, op| sum + op.wait);
        let rest = [&ops[..at], &ops[end..]].concat();
        let mut shorter = Schedule { scenario, ops: rest, tail };
        let mut is_removed = self.try_schedule(shorter.clone());

        // Try again with the waits of the removed operations, because that time may still have to pass.
        if !is_removed && waited > Time::ZERO {
            match shorter.ops.get_mut(at) {
                Some(op) => op.wait = op.wait + waited,
                None => shorter.tail = shorter.tail + waited,
            }
            is_removed = self.try_schedule(shorter);
        }

        match is_removed {
            // Step back, because the previous operation may have been needed only for the removed one.
            true if size == 1 => Stage::Ops { size, at: at.saturating_sub(1) },
            true => Stage::Ops { size, at },
            false => Stage::Ops { size, at: end },
        }
    }

    fn simpler_action(&mut self, at: usize, nth: usize) -> Stage {
        let Some(op) = self.current.ops.get(at) else { return Stage::Waits { at: 0, nth: 0 } };
        let scenario = &self.current.scenario;
        let ids: Vec<ServerId> = scenario.servers.iter().chain(&scenario.spares).copied().collect();
        let Some(action) = simpler_actions(&op.action, &ids).into_iter().nth(nth) else {
            return Stage::Actions { at: at + 1, nth: 0 };
        };

        let mut simpler = self.current.clone();
        simpler.ops[at].action = action;
        let before = simpler.ops.len();
        if self.try_schedule(simpler) {
            // If operations have dropped out, the indexes have moved.
            let at = if self.current.ops.len() < before { 0 } else { at };
            return Stage::Actions { at, nth: 0 };
        }
        Stage::Actions { at, nth: nth + 1 }
    }

    fn shorter_wait(&mut self, at: usize, nth: usize) -> Stage {
        let Some(wait) = self.current.ops.get(at).map(|op| op.wait) else { return Stage::Header { nth: 0 } };
        let Some(short) = SHORT_WAITS.get(nth).filter(|short| **short < wait) else {
            return Stage::Waits { at: at + 1, nth: 0 };
        };

        let mut shorter = self.current.clone();
        shorter.ops[at].wait = *short;
        match self.try_schedule(shorter) {
            true => Stage::Waits { at: at + 1, nth: 0 },
            false => Stage::Waits { at, nth: nth + 1 },
        }
    }

    fn smaller_header(&mut self, nth: usize) -> Stage {
        let Schedule { scenario, ops, tail } = &self.current;
        let part = if self.from.is_some() { None } else { HeaderPart::all(scenario).nth(nth) };
        let Some(part) = part else { return self.next_round() };

        if let Some(scenario) = part.removed_from(scenario, ops) {
            let smaller = Schedule { scenario: Arc::new(scenario), ops: ops.clone(), tail: *tail };
            if self.try_schedule(smaller) {
                // The same position now has the next setting or bug, or the next client to remove.
                return Stage::Header { nth };
            }
        }
        Stage::Header { nth: nth + 1 }
    }

    /// Starts another round if a part was removed. Otherwise starts the second attempt if servers were removed, or
    /// keeps the better of both results.
    fn next_round(&mut self) -> Stage {
        if core::mem::take(&mut self.changed) {
            return Stage::Servers { nth: 0 };
        }

        if let Some(original) = self.original.take() {
            self.first_result = Some(core::mem::replace(&mut self.current, original));
            return self.first_ops_stage();
        }

        self.current = self.best().clone();
        Stage::Done
    }

    /// Plays a candidate. If it reaches the goal with the same violated property, it becomes the current schedule,
    /// without the operations that did not happen, and the result is true.
    fn try_schedule(&mut self, candidate: Schedule) -> bool {
        let (play, played) = self.play(self.start(&candidate.scenario), &candidate);
        self.tests += 1;

        let has_same_result = play.has_reached_goal && play.violated == self.property;
        if !has_same_result || (self.needs_bugs && !self.has_safe_control(&played)) {
            return false;
        }

        self.changed |= played != self.current;
        self.current = played;
        true
    }

    fn has_safe_control(&mut self, schedule: &Schedule) -> bool {
        let start = match &self.control_from {
            Some(world) => World::clone(world),
            None => World::new(&without_bugs(&schedule.scenario), &mut Trace::silent()),
        };
        let (play, _) = self.play(start, schedule);
        play.violated.is_none()
    }

    /// Plays a schedule up to the goal. Returns its end, and the part of the schedule that has happened.
    fn play(&mut self, start: World, schedule: &Schedule) -> (Play, Schedule) {
        let mut play = Play::new(start);
        let events_before = play.events(&self.trace);

        let mut ops = Vec::new();
        let mut last_action_at = play.world.now();
        for op in &schedule.ops {
            if play.execute(op, &self.goal, &mut self.trace) {
                let now = play.world.now();
                ops.push(Op { wait: now.since(last_action_at), action: op.action.clone() });
                last_action_at = now;
            }
            if play.is_over() {
                break;
            }
        }
        if !play.is_over() {
            play.wait(schedule.tail + GRACE, &self.goal, &mut self.trace);
        }

        self.events += 1 + play.events(&self.trace) - events_before;
        let tail = play.world.now().since(last_action_at);
        (play, Schedule { scenario: schedule.scenario.clone(), ops, tail })
    }
}

fn has_bugs(scenario: &Scenario) -> bool {
    !scenario.bugs.is_empty() || !scenario.rules.is_empty()
}

fn without_bugs(scenario: &Scenario) -> Scenario {
    Scenario { bugs: Vec::new(), rules: Vec::new(), ..scenario.clone() }
}

/// Returns the world to which a scenario leads with correct servers.
fn control_at(scenario: &Scenario, time: Time) -> Box<World> {
    let mut trace = Trace::silent();
    let mut run = Run::new(Arc::new(without_bugs(scenario)), &mut trace);
    run.advance(time, MAX_EVENTS, &mut trace);
    Box::new(run.world().clone())
}
