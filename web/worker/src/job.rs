//! A search in small slices: it tries one seed after another until it finds a schedule, then it shortens the
//! schedule. The caller decides when to stop.

use raft_core::Time;
use raft_sim_engine::world::broken_rules::Bug;
use raft_sim_explain::narration::title;
use raft_sim_explore::{Budget, Explorer, Minimiser, PHASE, Start};
use raft_sim_scenario::rule::EditedRule;
use raft_sim_scenario::{self as scenario, Protocol, Scenario};

/// The number of events per seed, in one world. The next seed uses a new world.
const EACH: u64 = PHASE;

/// The maximum number of events before the moment at which the search starts.
const MAX_EVENTS_BEFORE: usize = 5_000_000;

/// The start of all schedules.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum From {
    /// This moment of a run.
    Moment(Time),
    /// The start of any small cluster, with the same rules off.
    Anywhere,
}

/// The progress of a job.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Stage {
    /// It looks for something.
    Looks,
    /// It has found something, and makes it short.
    Shortens,
    /// It is done: see [`Job::finding`].
    Done,
}

/// The amount of work so far.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Tally {
    /// Schedules.
    pub runs: u64,
    /// Events in them.
    pub events: u64,
}

/// A found schedule.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Finding {
    /// Its text.
    pub scenario: String,
    /// The violated safety property.
    pub promise: &'static str,
    /// The start of the schedule. Earlier steps belong to the given run.
    pub begins: Time,
    /// The number of steps before shortening.
    pub steps_found: usize,
    /// The number of steps after shortening.
    pub steps_left: usize,
    /// The number of servers.
    pub servers: usize,
}

/// A search.
pub struct Job {
    start: Start,
    /// The edited rules of any small cluster.
    rules: Vec<EditedRule>,
    protocol: Protocol,
    budget: Budget,
    begins: Time,
    seed: u64,
    explorer: Explorer,
    /// Of the seeds before.
    before: Tally,
    minimiser: Option<Minimiser>,
    steps_found: usize,
    /// The number of schedules after which the search ends.
    most_runs: u64,
    stage: Stage,
}

impl Job {
    /// A search from somewhere in a run, with the rules that are off in it.
    pub fn find(text: &str, from: &From, budget: &str, seed: u64) -> Result<Job, String> {
        let scenario = scenario::parse(text).map_err(|error| error.to_string())?.scenario;
        let budget = Budget::parse(budget)?;
        let (rules, protocol) = (scenario.rules.clone(), scenario.protocol);
        let (start, begins) = match from {
            From::Anywhere => (Start::Anywhere(scenario.bugs), Time::ZERO),
            From::Moment(at) => (Start::moment(scenario, *at, MAX_EVENTS_BEFORE)?, *at),
        };
        start.must_be_whole()?;
        let job = Job::new(start, begins, budget, seed, u64::MAX);
        let explorer = job.explorer.under(rules.clone()).with_protocol(protocol);
        Ok(Job { rules, protocol, explorer, ..job })
    }

    /// A search through this many random runs of any small cluster with all rules on. It must find nothing.
    pub fn histories(count: u64, seed: u64) -> Job {
        Job::new(Start::Anywhere(Vec::<Bug>::new()), Time::ZERO, Budget::default(), seed, count)
    }

    fn new(start: Start, begins: Time, budget: Budget, seed: u64, most_runs: u64) -> Job {
        Job {
            explorer: Explorer::new(start.clone(), budget, seed),
            protocol: Protocol::Raft,
            start,
            rules: Vec::new(),
            budget,
            begins,
            seed,
            before: Tally::default(),
            minimiser: None,
            steps_found: 0,
            most_runs,
            stage: Stage::Looks,
        }
    }

    /// Continues for about this many events.
    pub fn run(&mut self, events: u64) -> Stage {
        match self.stage {
            Stage::Looks => self.look(events),
            Stage::Shortens => {
                if self.minimiser.as_mut().is_none_or(|minimiser| minimiser.run(events)) {
                    self.stage = Stage::Done;
                }
            }
            Stage::Done => {}
        }
        self.stage
    }

    fn look(&mut self, events: u64) {
        // Where a number of schedules is asked for, it is met to within a few of them.
        let few = if self.most_runs == u64::MAX { events } else { events.min(2_000) };
        let mut left = events;
        while left > 0 && self.stage == Stage::Looks {
            // A seed ends with its world, or it would go on in another one for as long as the slice is.
            let of_seed = EACH.saturating_sub(self.explorer.progress().events).max(1);
            let slice = few.min(left).min(of_seed);
            let progress = self.explorer.run(slice);
            left -= slice;
            if progress.found {
                self.minimiser = self.explorer.minimiser();
                self.steps_found = self.minimiser.as_ref().map_or(0, |minimiser| minimiser.ops().len());
                self.stage = Stage::Shortens;
            } else if self.tally().runs >= self.most_runs {
                self.stage = Stage::Done;
            } else if progress.events >= EACH {
                self.before = self.tally();
                self.seed += 1;
                let explorer = Explorer::new(self.start.clone(), self.budget, self.seed);
                self.explorer = explorer.under(self.rules.clone()).with_protocol(self.protocol);
            }
        }
    }

    /// Returns the amount of work so far.
    pub fn tally(&self) -> Tally {
        let now = self.explorer.progress();
        Tally { runs: self.before.runs + now.runs, events: self.before.events + now.events }
    }

    /// Returns the found schedule, as short as it is now.
    pub fn finding(&self) -> Option<Finding> {
        let minimiser = self.minimiser.as_ref()?;
        let scenario: Scenario = minimiser.scenario();
        Some(Finding {
            promise: minimiser.property().map_or("", title),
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
