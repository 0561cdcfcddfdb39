//! The search: random walks from the start, and from earlier moments that showed something new.

use alloc::sync::Arc;
use alloc::vec::Vec;

use raft_sim_engine::checks::safety::SafetyProperty;
use raft_sim_engine::world::World;
use raft_sim_engine::world::broken_rules::Bug;
use raft_sim_engine::world::event_log::Trace;
use raft_sim_engine::world::rng::Chance;
use raft_sim_scenario::budget::{Budget, Fault};
use raft_sim_scenario::rule::EditedRule;
use raft_sim_scenario::{Action, Protocol, Scenario};

use super::Minimiser;
use super::coverage::{Coverage, Novelty};
use super::play::{Goal, Op, Play};
use super::setup::{Start, anywhere};
use super::walk::Walk;

/// The number of events after which the search starts again, with a new world or with the same start.
pub const PHASE: u64 = 60_000;

/// The maximum number of stored moments.
const MOST_MOMENTS: usize = 256;

/// The search stores one in this number of new states, because there are many and copies are expensive.
const ONE_STATE_IN: u64 = 12;

/// The minimum number of further operations that the budget must allow at a stored moment.
const ROOM: u16 = 20;

/// The maximum number of operations in a walk.
const MOST_DRAWN: u64 = 60;

/// The maximum number of operations in a walk of a blind search, which always begins at the start.
const MOST_DRAWN_BLIND: u64 = 120;

/// A search for a schedule that reaches a goal.
pub struct Explorer {
    start: Start,
    /// The edited rules of each cluster that is drawn.
    rules: Vec<EditedRule>,
    /// The protocol of any small cluster.
    protocol: Protocol,
    budget: Budget,
    goal: Goal,
    blind: bool,
    chance: Chance,
    trace: Trace,
    phase: Option<SearchPhase>,
    /// The world of the previous walk. The next walk uses its memory.
    spare: Option<World>,
    progress: Progress,
    found: Option<Found>,
}

/// The progress of a search.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Progress {
    /// Schedules tried.
    pub runs: u64,
    /// Events in all of them.
    pub events: u64,
    /// The number of starting worlds.
    pub worlds: u64,
    /// The highest number of transitions in one world.
    pub ways: u64,
    /// The highest number of abstract states in one world.
    pub states: u64,
    /// True if the goal is reached. The search is then finished.
    pub found: bool,
}

/// A schedule that reaches the goal.
#[derive(Clone, Debug)]
pub struct Found {
    /// The scenario in which the schedule starts.
    pub scenario: Arc<Scenario>,
    /// The world in which the schedule starts, if it is not the start of the scenario.
    pub(crate) from: Option<World>,
    /// The operations.
    pub ops: Vec<Op>,
    /// The goal.
    pub goal: Goal,
    /// The violated safety property, if that was the goal.
    pub promise: Option<SafetyProperty>,
}

/// One starting world, with everything seen from it.
struct SearchPhase {
    scenario: Arc<Scenario>,
    moments: Vec<StoredMoment>,
    coverage: Coverage,
    until: u64,
}

/// A stored moment.
struct StoredMoment {
    world: World,
    budget: Budget,
    /// The operations since the start.
    trail: Option<Arc<Trail>>,
    /// The number of times that a search continued from it.
    taken: u32,
}

/// Operations, with those before them.
struct Trail {
    before: Option<Arc<Trail>>,
    ops: Vec<Op>,
}

impl Trail {
    /// Returns all operations from the start on.
    fn all(mut trail: Option<&Arc<Trail>>, last: Vec<Op>) -> Vec<Op> {
        let mut parts = alloc::vec![last];
        while let Some(part) = trail {
            parts.push(part.ops.clone());
            trail = part.before.as_ref();
        }
        parts.into_iter().rev().flatten().collect()
    }
}

impl Explorer {
    /// Creates a search for a violated safety property.
    pub fn new(start: Start, budget: Budget, seed: u64) -> Explorer {
        let protocol = match &start {
            Start::Anywhere(bugs) => bugs.first().copied().map(Protocol::of_bug).unwrap_or_default(),
            Start::Moment(scenario, _) => scenario.protocol,
        };
        Explorer {
            start,
            protocol,
            rules: Vec::new(),
            budget,
            goal: Goal::Broken,
            blind: false,
            chance: Chance::new(seed),
            trace: Trace::marking(),
            phase: None,
            spare: None,
            progress: Progress::default(),
            found: None,
        }
    }

    /// The same with a protocol, from any small cluster. The default is the protocol of the bugs, or Raft.
    #[must_use]
    pub fn with_protocol(self, protocol: Protocol) -> Explorer {
        Explorer { protocol, ..self }
    }

    /// Sets another goal.
    #[must_use]
    pub fn toward(self, goal: Goal) -> Explorer {
        Explorer { goal, ..self }
    }

    /// The same with edited rules, from any small cluster. The start at a moment has the rules of its scenario.
    #[must_use]
    pub fn under(self, rules: Vec<EditedRule>) -> Explorer {
        Explorer { rules, ..self }
    }

    /// Searches at random, without guidance: each walk begins at the start, is longer, and follows no plan. It is the
    /// baseline for comparisons.
    #[must_use]
    pub fn blind(self, blind: bool) -> Explorer {
        Explorer { blind, ..self }
    }

    /// Continues for about this number of events.
    pub fn run(&mut self, events: u64) -> Progress {
        let until = self.progress.events + events;
        while self.found.is_none() && self.progress.events < until {
            if self.phase.as_ref().is_none_or(|phase| self.progress.events >= phase.until) {
                self.phase = Some(self.begin());
            }
            self.walk();
        }
        self.progress
    }

    /// Returns the progress.
    pub fn progress(&self) -> Progress {
        self.progress
    }

    /// Returns the schedule that was found, before it is minimised.
    pub fn found(&self) -> Option<&Found> {
        self.found.as_ref()
    }

    /// Returns the minimiser of the schedule that was found.
    pub fn minimiser(&self) -> Option<Minimiser> {
        self.found.clone().map(Minimiser::new)
    }

    /// Returns the active bugs.
    pub fn bugs(&self) -> &[Bug] {
        match &self.start {
            Start::Anywhere(bugs) => bugs,
            Start::Moment(scenario, _) => &scenario.bugs,
        }
    }

    fn begin(&mut self) -> SearchPhase {
        self.progress.worlds += 1;
        let (scenario, world) = match &self.start {
            Start::Anywhere(bugs) => {
                let scenario =
                    Scenario { rules: self.rules.clone(), ..anywhere(self.protocol, bugs, &mut self.chance) };
                let scenario = Arc::new(scenario);
                let mut world = World::new(&scenario, &mut self.trace);
                world.measure_no_more();
                (scenario, world)
            }
            Start::Moment(scenario, world) => {
                let mut world = World::clone(world);
                world.measure_no_more();
                (scenario.clone(), world)
            }
        };
        let until = self.progress.events + PHASE;
        let moments = alloc::vec![StoredMoment { world, budget: self.budget, trail: None, taken: 0 }];
        SearchPhase { scenario, moments, coverage: Coverage::new(), until }
    }

    /// Executes one walk.
    fn walk(&mut self) {
        let Explorer { chance, trace, goal, progress, phase, spare, .. } = self;
        let Some(phase) = phase else { return };
        let from = phase.choose(chance);
        let mut budget = from.budget;
        let mut play = Play::new(copy_of(&from.world, spare.take()));
        let mut trail = from.trail.clone();
        let blind = self.blind;
        let drawn = 10 + chance.below(if blind { MOST_DRAWN_BLIND } else { MOST_DRAWN } - 10);
        let mut ops = Vec::with_capacity(16);
        progress.runs += 1;
        let (events, delivered) = (play.world.events(), trace.delivered);
        let mut walk = Walk::new(chance, !blind);
        let mut done = 0u64;
        let mut left = drawn;
        while left > 0 || walk.is_aiming() {
            left = left.saturating_sub(1);
            let Some(op) = walk.next(&play.world, &budget) else { continue };
            let mut spent = budget;
            if !spent.spend(&op.action) {
                continue;
            }
            let happened = play.op(&op, goal, trace);
            // Delivered messages are counted separately.
            done += u64::from(happened && !matches!(op.action, Action::Deliver(_) | Action::Settle(_)));
            if happened || op.wait.0 > 0 {
                budget = spent;
                ops.push(op);
            }
            if play.reached || play.lost {
                break;
            }
            if !happened || blind {
                continue;
            }
            let keep = match phase.coverage.look(&play.world, &mut trace.marks) {
                Novelty::Way => true,
                Novelty::State => walk.chance.once_in(ONE_STATE_IN),
                Novelty::None => false,
            };
            if keep && budget.left(Fault::Step) > ROOM {
                let since = core::mem::replace(&mut ops, Vec::with_capacity(16));
                trail = Some(Arc::new(Trail { before: trail.take(), ops: since }));
                phase.keep(&play.world, budget, trail.clone(), walk.chance);
            }
        }
        trace.marks.made.clear();
        let (ways, states) = phase.coverage.counts();
        (progress.ways, progress.states) = (progress.ways.max(ways), progress.states.max(states));
        progress.events += play.world.events() - events + trace.delivered - delivered + done;
        if play.reached {
            progress.found = true;
            let promise = play.broken;
            let ops = Trail::all(trail.as_ref(), ops);
            let from = match &self.start {
                Start::Anywhere(_) => None,
                Start::Moment(_, world) => Some(World::clone(world)),
            };
            self.found = Some(Found { scenario: phase.scenario.clone(), from, ops, goal: goal.clone(), promise });
        }
        *spare = Some(play.world);
    }
}

/// Copies a world into the memory of another one that is no longer needed.
fn copy_of(world: &World, spare: Option<World>) -> World {
    match spare {
        Some(mut spare) => {
            spare.clone_from(world);
            spare
        }
        None => world.clone(),
    }
}

impl SearchPhase {
    /// Returns a stored moment: of a few random ones, the one that was used least.
    fn choose(&mut self, chance: &mut Chance) -> &StoredMoment {
        let place = self.one_of(3, chance, |moments, one, other| moments[one].taken < moments[other].taken);
        let moment = &mut self.moments[place];
        moment.taken += 1;
        moment
    }

    /// Stores a moment. If there are too many, it replaces one that was used often. The start is never replaced.
    fn keep(&mut self, world: &World, budget: Budget, trail: Option<Arc<Trail>>, chance: &mut Chance) {
        if self.moments.len() < MOST_MOMENTS {
            return self.moments.push(StoredMoment { world: world.clone(), budget, trail, taken: 0 });
        }
        let place = self.one_of(3, chance, |moments, one, other| moments[one].taken > moments[other].taken);
        if place > 0 {
            let moment = &mut self.moments[place];
            moment.world.clone_from(world);
            (moment.budget, moment.trail, moment.taken) = (budget, trail, 0);
        }
    }

    /// Returns the best of a few random moments.
    fn one_of(&self, tries: usize, chance: &mut Chance, better: fn(&[StoredMoment], usize, usize) -> bool) -> usize {
        let count = self.moments.len() as u64;
        let first = chance.below(count) as usize;
        (1..tries).fold(first, |best, _| {
            let other = chance.below(count) as usize;
            if better(&self.moments, other, best) { other } else { best }
        })
    }
}
