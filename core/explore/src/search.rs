//! The search: random walks from the start, and from earlier moments that showed something new.
//!
//! A *walk* continues from a stored moment with a few dozen random operations. If one of them reaches new coverage, the
//! search stores that moment, too, so later walks get deeper. A *phase* is a series of walks with the same starting
//! world, and the next phase forgets its moments and its coverage.
//!
//! *Coverage* is the set of abstract states, and of transitions between decisions, that a phase has seen. The trace
//! collects the decisions as *marks*, and recording a moment clears them.

use alloc::sync::Arc;
use alloc::vec::Vec;

use raft_sim_engine::checks::safety::SafetyProperty;
use raft_sim_engine::world::World;
use raft_sim_engine::world::broken_rules::Bug;
use raft_sim_engine::world::event_log::{Marks, Trace};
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
const MAX_MOMENTS: usize = 256;

/// The search stores one in this number of new states, because there are many and copies are expensive.
const ONE_STATE_IN: u64 = 12;

/// A moment is stored only if its budget allows more than this number of further operations.
const MIN_STEPS_LEFT: u16 = 20;

/// The number of random moments that are compared to choose one.
const TOURNAMENT_SIZE: usize = 3;

/// The number of operations that a walk draws, with an exclusive maximum. A planned sequence can go on after them.
const MIN_WALK_LENGTH: u64 = 10;
const MAX_WALK_LENGTH: u64 = 60;

/// The same maximum for a blind search, whose walks always begin at the start.
const MAX_BLIND_WALK_LENGTH: u64 = 120;

/// The initial capacity for the operations between two stored moments.
const OPS_CAPACITY: usize = 16;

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
    /// The value of `Progress::events` at which the phase ends.
    until: u64,
}

struct StoredMoment {
    world: World,
    budget: Budget,
    /// The operations since the start.
    trail: Option<Arc<Trail>>,
    /// The number of times that a search continued from it.
    uses: u32,
}

/// A linked list of operations, so that stored moments share the beginning of their schedules.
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

    /// Continues for about this number of events. With a budget of no steps, nothing happens.
    pub fn run(&mut self, events: u64) -> Progress {
        if self.budget.left(Fault::Step) == 0 {
            return self.progress;
        }

        let until = self.progress.events + events;
        while self.found.is_none() && self.progress.events < until {
            if self.phase.as_ref().is_none_or(|phase| self.progress.events >= phase.until) {
                self.phase = Some(self.new_phase());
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

    fn new_phase(&mut self) -> SearchPhase {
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
        let moments = alloc::vec![StoredMoment { world, budget: self.budget, trail: None, uses: 0 }];
        SearchPhase { scenario, moments, coverage: Coverage::new(), until }
    }

    fn walk(&mut self) {
        let Some(phase) = &mut self.phase else { return };
        let mut attempt = Attempt::new(phase.choose(&mut self.chance), self.spare.take());
        let events_before = attempt.play.events(&self.trace);

        let max_length = if self.blind { MAX_BLIND_WALK_LENGTH } else { MAX_WALK_LENGTH };
        let mut draws_left = MIN_WALK_LENGTH + self.chance.below(max_length - MIN_WALK_LENGTH);
        let mut walk = Walk::new(&mut self.chance, !self.blind);
        while draws_left > 0 || walk.has_plan() {
            draws_left = draws_left.saturating_sub(1);
            let Some(op) = walk.next(&attempt.play.world, &attempt.budget) else { continue };
            let happened = attempt.execute(op, &self.goal, &mut self.trace);
            if attempt.play.is_over() {
                break;
            }
            if happened && !self.blind {
                phase.store_if_new(&mut attempt, &mut self.trace.marks, walk.chance);
            }
        }
        // Marks that were not recorded must not count for the next walk.
        self.trace.marks.made.clear();

        let (transitions, states) = phase.coverage.counts();
        self.progress.runs += 1;
        self.progress.ways = self.progress.ways.max(transitions);
        self.progress.states = self.progress.states.max(states);
        self.progress.events += attempt.play.events(&self.trace) - events_before + attempt.other_actions;

        if attempt.play.has_reached_goal {
            self.progress.found = true;
            self.found = Some(Found {
                scenario: phase.scenario.clone(),
                from: match &self.start {
                    Start::Anywhere(_) => None,
                    Start::Moment(_, world) => Some(World::clone(world)),
                },
                ops: Trail::all(attempt.trail.as_ref(), attempt.ops),
                goal: self.goal.clone(),
                promise: attempt.play.violated,
            });
        }
        self.spare = Some(attempt.play.world);
    }
}

/// The schedule that a walk is building, and the world that it has led to.
struct Attempt {
    play: Play,
    budget: Budget,
    /// The operations up to the last stored moment.
    trail: Option<Arc<Trail>>,
    /// The operations since then.
    ops: Vec<Op>,
    /// The number of executed actions apart from deliveries, which the trace counts.
    other_actions: u64,
}

impl Attempt {
    fn new(from: &StoredMoment, spare: Option<World>) -> Attempt {
        Attempt {
            play: Play::new(copy_of(&from.world, spare)),
            budget: from.budget,
            trail: from.trail.clone(),
            ops: Vec::with_capacity(OPS_CAPACITY),
            other_actions: 0,
        }
    }

    /// Executes an operation if the budget allows it. Returns true if its action has happened.
    fn execute(&mut self, op: Op, goal: &Goal, trace: &mut Trace) -> bool {
        let mut budget_after = self.budget;
        if !budget_after.spend(&op.action) {
            return false;
        }

        let happened = self.play.execute(&op, goal, trace);
        if happened && !matches!(op.action, Action::Deliver(_) | Action::Settle(_)) {
            self.other_actions += 1;
        }

        // The wait before an impossible action has changed the world, so a replay needs it.
        if happened || op.wait.0 > 0 {
            self.budget = budget_after;
            self.ops.push(op);
        }
        happened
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
        let index = self.tournament(chance, |one, other| one.uses < other.uses);
        let moment = &mut self.moments[index];
        moment.uses += 1;
        moment
    }

    /// Adds the present moment of a walk to the coverage, and stores it if it is worth continuing from.
    fn store_if_new(&mut self, attempt: &mut Attempt, marks: &mut Marks, chance: &mut Chance) {
        let is_wanted = match self.coverage.record(&attempt.play.world, marks) {
            Novelty::Transition => true,
            Novelty::State => chance.once_in(ONE_STATE_IN),
            Novelty::None => false,
        };
        if is_wanted && attempt.budget.left(Fault::Step) > MIN_STEPS_LEFT {
            let ops = core::mem::replace(&mut attempt.ops, Vec::with_capacity(OPS_CAPACITY));
            attempt.trail = Some(Arc::new(Trail { before: attempt.trail.take(), ops }));
            self.store(&attempt.play.world, attempt.budget, attempt.trail.clone(), chance);
        }
    }

    /// Stores a moment. If there are too many, it replaces one that was used often. The start is never replaced.
    fn store(&mut self, world: &World, budget: Budget, trail: Option<Arc<Trail>>, chance: &mut Chance) {
        if self.moments.len() < MAX_MOMENTS {
            self.moments.push(StoredMoment { world: world.clone(), budget, trail, uses: 0 });
            return;
        }

        let index = self.tournament(chance, |one, other| one.uses > other.uses);
        if index > 0 {
            let moment = &mut self.moments[index];
            moment.world.clone_from(world);
            moment.budget = budget;
            moment.trail = trail;
            moment.uses = 0;
        }
    }

    /// Returns the index of the winner among a few random moments.
    fn tournament(&self, chance: &mut Chance, beats: fn(&StoredMoment, &StoredMoment) -> bool) -> usize {
        let count = self.moments.len() as u64;
        let mut winner = chance.below(count) as usize;
        for _ in 1..TOURNAMENT_SIZE {
            let rival = chance.below(count) as usize;
            if beats(&self.moments[rival], &self.moments[winner]) {
                winner = rival;
            }
        }
        winner
    }
}
