//! A search for a violation, in small slices of work. The caller decides when to stop.
//!
//! A *schedule* is a sequence of steps, such as crashes and deliveries. The `Explorer` tries random schedules, with one
//! seed after another, until one violates a safety property. The `Minimiser` then shortens that schedule.

use raft_core::Time;
use raft_sim_engine::world::broken_rules::Bug;
use raft_sim_engine::world::built_in::BuiltIn;
use raft_sim_explain::narration::title;
use raft_sim_explore::{Budget, Explorer, Minimiser, PHASE, Start};
use raft_sim_scenario::rule::EditedRule;
use raft_sim_scenario::{self as scenario, Protocol, Scenario};

/// The number of events per seed, in one world. The next seed uses a new world.
const EVENTS_PER_SEED: u64 = PHASE;

/// The maximum number of events before the moment at which the search starts.
const MAX_EVENTS_BEFORE: usize = 5_000_000;

/// The number of events between two checks of `max_runs`. A search exceeds that limit by only a few schedules.
const EVENTS_PER_CHECK: u64 = 2_000;

/// The `max_runs` of a search that goes on until it finds a violation.
const UNLIMITED: u64 = u64::MAX;

/// The start of all schedules.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Origin {
    /// This moment of a run.
    Moment(Time),
    /// The start of any small cluster, with the same rules off.
    Anywhere,
}

/// The progress of a job.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Stage {
    /// The explorer has found no violation yet.
    Searching,
    /// The minimiser removes steps from the found schedule.
    Shortening,
    /// It is done: see [`Job::finding`].
    Done,
}

/// The amount of work so far.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Tally {
    /// The number of tried schedules.
    pub runs: u64,
    /// The number of events in these schedules.
    pub events: u64,
}

/// A found schedule.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Finding {
    /// Its text.
    pub scenario: String,
    /// The violated safety property.
    pub property: &'static str,
    /// The start of the schedule. Earlier steps belong to the given run.
    pub begins: Time,
    /// The number of steps before shortening.
    pub steps_found: usize,
    /// The number of steps after shortening.
    pub steps_left: usize,
    /// The number of servers.
    pub servers: usize,
}

/// A search that can be continued.
pub struct Job {
    start: Start,
    /// The edited rules for `Start::Anywhere`. A start at a moment has those of its scenario.
    rules: Vec<EditedRule>,
    protocol: Protocol,
    budget: Budget,
    begins: Time,
    seed: u64,
    explorer: Explorer,
    earlier_seeds: Tally,
    minimiser: Option<Minimiser>,
    steps_found: usize,
    /// The number of schedules after which the search ends.
    max_runs: u64,
    stage: Stage,
}

impl Job {
    /// Starts a search with the bugs and rules of a scenario. `budget` limits the faults, as in "2 crashes, 3 drops".
    pub fn find(text: &str, origin: &Origin, budget: &str, seed: u64) -> Result<Job, String> {
        let scenario = scenario::parse(text).map_err(|error| error.to_string())?.scenario;
        let budget = Budget::parse(budget)?;
        let rules = scenario.rules.clone();
        let protocol = scenario.protocol;

        let (start, begins) = match origin {
            Origin::Anywhere => (Start::Anywhere(scenario.bugs), Time::ZERO),
            Origin::Moment(at) => {
                let scenario = BuiltIn::of(scenario).map_err(|why| why.to_string())?;
                (Start::moment(scenario, *at, MAX_EVENTS_BEFORE)?, *at)
            }
        };
        start.must_be_whole()?;

        let job = Job::new(start, begins, budget, seed, UNLIMITED);
        // `start_next_seed` must set its explorers up in the same way.
        let explorer = job.explorer.under(rules.clone()).with_protocol(protocol);
        Ok(Job { rules, protocol, explorer, ..job })
    }

    /// A search through this many random runs of any small cluster with all rules on. It must find nothing.
    pub fn histories(count: u64, seed: u64) -> Job {
        Job::new(Start::Anywhere(Vec::<Bug>::new()), Time::ZERO, Budget::default(), seed, count)
    }

    fn new(start: Start, begins: Time, budget: Budget, seed: u64, max_runs: u64) -> Job {
        Job {
            explorer: Explorer::new(start.clone(), budget, seed),
            protocol: Protocol::Raft,
            start,
            rules: Vec::new(),
            budget,
            begins,
            seed,
            earlier_seeds: Tally::default(),
            minimiser: None,
            steps_found: 0,
            max_runs,
            stage: Stage::Searching,
        }
    }

    /// Continues for about this many events.
    pub fn run(&mut self, events: u64) -> Stage {
        match self.stage {
            Stage::Searching => self.search(events),
            Stage::Shortening => {
                let is_done = self.minimiser.as_mut().is_none_or(|minimiser| minimiser.run(events));
                if is_done {
                    self.stage = Stage::Done;
                }
            }
            Stage::Done => {}
        }
        self.stage
    }

    fn search(&mut self, events: u64) {
        let max_slice = if self.max_runs == UNLIMITED { events } else { events.min(EVENTS_PER_CHECK) };

        let mut events_left = events;
        while events_left > 0 && self.stage == Stage::Searching {
            // A slice ends with its seed's events. Otherwise the explorer would begin another world with the same seed.
            let left_for_seed = EVENTS_PER_SEED.saturating_sub(self.explorer.progress().events).max(1);
            let slice = max_slice.min(events_left).min(left_for_seed);
            let progress = self.explorer.run(slice);
            events_left -= slice;

            if progress.found {
                self.minimiser = self.explorer.minimiser();
                self.steps_found = self.minimiser.as_ref().map_or(0, |minimiser| minimiser.ops().len());
                self.stage = Stage::Shortening;
            } else if self.tally().runs >= self.max_runs {
                self.stage = Stage::Done;
            } else if progress.events >= EVENTS_PER_SEED {
                self.start_next_seed();
            }
        }
    }

    fn start_next_seed(&mut self) {
        self.earlier_seeds = self.tally();
        self.seed += 1;
        let explorer = Explorer::new(self.start.clone(), self.budget, self.seed);
        self.explorer = explorer.under(self.rules.clone()).with_protocol(self.protocol);
    }

    /// Returns the amount of work so far.
    pub fn tally(&self) -> Tally {
        let current = self.explorer.progress();
        Tally { runs: self.earlier_seeds.runs + current.runs, events: self.earlier_seeds.events + current.events }
    }

    /// Returns the found schedule, as short as it is now.
    pub fn finding(&self) -> Option<Finding> {
        let minimiser = self.minimiser.as_ref()?;
        let scenario: Scenario = minimiser.scenario();
        Some(Finding {
            property: minimiser.property().map_or("", title),
            begins: self.begins,
            steps_found: self.steps_found,
            steps_left: minimiser.ops().len(),
            servers: scenario.servers.len() + scenario.learners.len() + scenario.spares.len(),
            scenario: scenario::format(&scenario),
        })
    }
}

#[cfg(test)]
mod tests;
