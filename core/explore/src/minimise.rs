//! The minimiser: removes the unnecessary parts of a schedule. It tries servers, then operations, then simpler actions,
//! then times, then settings, and repeats this until no single part can be removed.

use alloc::boxed::Box;
use alloc::sync::Arc;
use alloc::vec::Vec;

use raft_core::{ServerId, Time};
use raft_sim_engine::checks::safety::SafetyProperty;
use raft_sim_engine::world::World;
use raft_sim_engine::world::event_log::Trace;
use raft_sim_scenario::Scenario;

use super::play::{Goal, Op, Play};
use super::search::Found;
use super::simpler::{fewer_servers, simpler, without};

/// The additional time that a shorter schedule may take until the violation.
const GRACE: Time = Time::millis(100);

/// The waits that are tried in place of longer ones.
const SHORT: [Time; 5] = [Time::ZERO, Time::millis(1), Time::millis(10), Time::millis(50), Time::millis(100)];

/// Clusters of up to this size count as equally small, because three servers are easy to follow.
const FEW_SERVERS: usize = 3;

/// A schedule that is being minimised.
pub struct Minimiser {
    from: Option<Box<World>>,
    goal: Goal,
    promise: Option<SafetyProperty>,
    /// The current schedule.
    now: Schedule,
    /// The original schedule. If servers were removed first, a second attempt starts from it, because it can lead to a
    /// shorter result.
    found: Option<Schedule>,
    /// The result of the first attempt.
    first: Option<Schedule>,
    stage: MinimiserStage,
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
    /// The time until the end of the schedule.
    tail: Time,
}

impl Schedule {
    fn servers(&self) -> usize {
        self.scenario.servers.len() + self.scenario.learners.len() + self.scenario.spares.len()
    }

    /// Returns the weight of a schedule: number of operations, time, number of servers. More than a few servers count
    /// first. A lower weight is better.
    fn weight(&self) -> (usize, usize, Time, usize) {
        let time = self.ops.iter().fold(self.tail, |sum, op| sum + op.wait);
        (self.servers().max(FEW_SERVERS), self.ops.len(), time, self.servers())
    }
}

/// The next part to remove.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum MinimiserStage {
    /// Use fewer servers.
    Servers { nth: usize },
    /// Remove this number of operations from this position on.
    Ops { size: usize, at: usize },
    /// Replace this operation by a simpler one.
    Words { at: usize, nth: usize },
    /// Shorten this wait. The wait after the last operation is the end of the schedule.
    Times { at: usize, nth: usize },
    /// Remove this part of the scenario's header.
    Setup { nth: usize },
    /// No part can be removed.
    Done,
}

impl Minimiser {
    /// Creates a minimiser for a schedule that was found.
    pub fn new(found: Found) -> Minimiser {
        let now = Schedule { scenario: found.scenario, ops: found.ops, tail: Time::ZERO };
        let mut minimiser = Minimiser {
            from: found.from.map(Box::new),
            goal: found.goal,
            promise: found.promise,
            now: now.clone(),
            found: None,
            first: None,
            stage: MinimiserStage::Servers { nth: 0 },
            changed: false,
            tests: 0,
            events: 0,
            trace: Trace::silent(),
        };
        // Impossible operations are removed at once.
        minimiser.accept(now);
        minimiser.found = Some(minimiser.now.clone());
        minimiser
    }

    /// Continues for about this number of events. Returns true if the schedule is minimal.
    pub fn run(&mut self, events: u64) -> bool {
        let until = self.events + events;
        while self.stage != MinimiserStage::Done && self.events < until {
            self.stage = self.next(self.stage);
        }
        self.stage == MinimiserStage::Done
    }

    /// Returns the remaining operations.
    pub fn ops(&self) -> &[Op] {
        &self.best().ops
    }

    fn best(&self) -> &Schedule {
        self.first.as_ref().filter(|first| first.weight() <= self.now.weight()).unwrap_or(&self.now)
    }

    /// Returns the number of schedules that were tried, and the number of their events.
    pub fn effort(&self) -> (u64, u64) {
        (self.tests, self.events)
    }

    /// The old name of `property`.
    #[deprecated(note = "`property` is its name")]
    pub fn promise(&self) -> Option<SafetyProperty> {
        self.promise
    }

    /// Returns the violated safety property.
    pub fn property(&self) -> Option<SafetyProperty> {
        self.promise
    }

    /// Returns the current schedule as a scenario.
    pub fn scenario(&self) -> Scenario {
        let Schedule { scenario, ops, tail } = self.best();
        super::report::scenario(scenario, &self.start(scenario), ops, *tail, &self.goal)
    }

    fn start(&self, scenario: &Scenario) -> World {
        match &self.from {
            Some(world) => World::clone(world),
            None => World::new(scenario, &mut Trace::silent()),
        }
    }

    fn next(&mut self, stage: MinimiserStage) -> MinimiserStage {
        match stage {
            MinimiserStage::Servers { nth } => self.fewer_servers(nth),
            MinimiserStage::Ops { size, at } => self.fewer_ops(size, at),
            MinimiserStage::Words { at, nth } => self.simpler_words(at, nth),
            MinimiserStage::Times { at, nth } => self.shorter_times(at, nth),
            MinimiserStage::Setup { nth } => self.smaller_setup(nth),
            MinimiserStage::Done => MinimiserStage::Done,
        }
    }

    /// Replaces one server by another. This needs the operations of both, so it comes first.
    fn fewer_servers(&mut self, nth: usize) -> MinimiserStage {
        let Schedule { scenario, ops, tail } = &self.now;
        let (fewer, tail) = (if self.from.is_some() { None } else { fewer_servers(scenario, ops, nth) }, *tail);
        let Some(fewer) = fewer else {
            // If no server was removed, a second attempt has the same result.
            let servers = self.now.servers();
            self.found.take_if(|found| found.servers() == servers);
            return self.all_ops();
        };
        let fewer = fewer.map(|(scenario, ops)| Schedule { scenario: Arc::new(scenario), ops, tail });
        match fewer.is_some_and(|fewer| self.accept(fewer)) {
            true => MinimiserStage::Servers { nth: 0 },
            false => MinimiserStage::Servers { nth: nth + 1 },
        }
    }

    fn all_ops(&self) -> MinimiserStage {
        MinimiserStage::Ops { size: self.now.ops.len().max(1), at: 0 }
    }

    /// Removes operations by delta debugging: halves, quarters, and so on, down to single operations.
    fn fewer_ops(&mut self, size: usize, at: usize) -> MinimiserStage {
        let Schedule { scenario, ops, tail } = self.now.clone();
        if at >= ops.len() {
            return match size {
                0 | 1 => MinimiserStage::Words { at: 0, nth: 0 },
                _ => MinimiserStage::Ops { size: size / 2, at: 0 },
            };
        }
        let end = (at + size).min(ops.len());
        let waited = ops[at..end].iter().fold(Time::ZERO, |sum, op| sum + op.wait);
        let rest = [&ops[..at], &ops[end..]].concat();
        let mut later = Schedule { scenario, ops: rest, tail };
        let mut gone = self.accept(later.clone());
        // The time of the removed operation may still be necessary.
        if !gone && waited > Time::ZERO {
            match later.ops.get_mut(at) {
                Some(op) => op.wait = op.wait + waited,
                None => later.tail = later.tail + waited,
            }
            gone = self.accept(later);
        }
        match gone {
            // An operation that this one needed may be removable now.
            true if size == 1 => MinimiserStage::Ops { size, at: at.saturating_sub(1) },
            true => MinimiserStage::Ops { size, at },
            false => MinimiserStage::Ops { size, at: end },
        }
    }

    fn simpler_words(&mut self, at: usize, nth: usize) -> MinimiserStage {
        let Some(op) = self.now.ops.get(at) else { return MinimiserStage::Times { at: 0, nth: 0 } };
        let scenario = &self.now.scenario;
        let ids: Vec<ServerId> = scenario.servers.iter().chain(&scenario.spares).copied().collect();
        let Some(action) = simpler(&op.action, &ids).into_iter().nth(nth) else {
            return MinimiserStage::Words { at: at + 1, nth: 0 };
        };
        let mut simpler = self.now.clone();
        simpler.ops[at].action = action;
        let before = simpler.ops.len();
        if self.accept(simpler) {
            let at = if self.now.ops.len() < before { 0 } else { at };
            return MinimiserStage::Words { at, nth: 0 };
        }
        MinimiserStage::Words { at, nth: nth + 1 }
    }

    fn shorter_times(&mut self, at: usize, nth: usize) -> MinimiserStage {
        let Some(wait) = self.now.ops.get(at).map(|op| op.wait) else { return MinimiserStage::Setup { nth: 0 } };
        let Some(short) = SHORT.get(nth).filter(|short| **short < wait) else {
            return MinimiserStage::Times { at: at + 1, nth: 0 };
        };
        let mut shorter = self.now.clone();
        shorter.ops[at].wait = *short;
        match self.accept(shorter) {
            true => MinimiserStage::Times { at: at + 1, nth: 0 },
            false => MinimiserStage::Times { at, nth: nth + 1 },
        }
    }

    fn smaller_setup(&mut self, nth: usize) -> MinimiserStage {
        let Schedule { scenario, ops, tail } = &self.now;
        let (smaller, tail) = (if self.from.is_some() { None } else { without(scenario, ops, nth) }, *tail);
        let Some(smaller) = smaller else { return self.next_round() };
        let smaller = smaller.map(|scenario| Schedule { scenario: Arc::new(scenario), ops: ops.clone(), tail });
        match smaller.is_some_and(|smaller| self.accept(smaller)) {
            true => MinimiserStage::Setup { nth },
            false => MinimiserStage::Setup { nth: nth + 1 },
        }
    }

    /// Starts another round if a part was removed. Otherwise starts the second attempt if servers were removed, or
    /// keeps the better of both results.
    fn next_round(&mut self) -> MinimiserStage {
        if core::mem::take(&mut self.changed) {
            return MinimiserStage::Servers { nth: 0 };
        }
        if let Some(found) = self.found.take() {
            self.first = Some(core::mem::replace(&mut self.now, found));
            return self.all_ops();
        }
        self.now = self.best().clone();
        MinimiserStage::Done
    }

    /// Accepts a schedule if it violates the same safety property. Removes its impossible operations.
    fn accept(&mut self, schedule: Schedule) -> bool {
        let Schedule { scenario, ops, tail } = schedule;
        self.tests += 1;
        let mut play = Play::new(self.start(&scenario));
        let (events, delivered) = (play.world.events(), self.trace.delivered);
        let begin = play.world.now();
        let mut done: Vec<Op> = Vec::new();
        let mut last = begin;
        for op in ops {
            let happened = play.op(&op, &self.goal, &mut self.trace);
            if happened {
                let now = play.world.now();
                done.push(Op { wait: now.since(last), action: op.action });
                last = now;
            }
            if play.reached || play.lost {
                break;
            }
        }
        if !play.reached && !play.lost {
            play.wait(tail + GRACE, &self.goal, &mut self.trace);
        }
        self.events += 1 + play.world.events() - events + self.trace.delivered - delivered;
        if !play.reached || play.broken != self.promise {
            return false;
        }
        let tail = play.world.now().since(last);
        let now = Schedule { scenario, ops: done, tail };
        self.changed |= now != self.now;
        self.now = now;
        true
    }
}
