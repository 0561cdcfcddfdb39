//! The comparison of a reader's program with the Raft of this project. Two correct implementations differ in many small
//! ways, so only a difference that lasts counts.

use std::sync::Arc;

use raft_core::{Note, Time};
use raft_sim_engine::timeline::compare::{Difference, Pair};
use raft_sim_engine::world::event_log::{Trace, What};
use raft_sim_engine::world::run::Run;
use raft_sim_scenario::programs::answers::Answers;
use raft_sim_scenario::{Change, Scenario, Scope, Set};

/// The simulated time between two samples of the servers.
const SAMPLE_INTERVAL: Time = Time::millis(5);

/// The maximum number of samples in one call of [`ServerSearch::advance`].
const SAMPLES_PER_CALL: usize = 50;

/// The time for which a difference must last. A program can send with its next heartbeat what another one sends at
/// once.
const MIN_DURATION: Time = Time::millis(150);

/// The events at the start of a run that show what a new leader does.
const FIRST_EVENTS: usize = 2_000;

/// Returns the scenario of a program's run for the Raft of this project. Its leaders append an empty entry (§8) only if
/// those of the program do.
pub fn for_raft(scenario: &Arc<Scenario>, end: Time) -> Scenario {
    let mut trace = Trace::new();
    Run::new(scenario.clone(), &mut trace).advance(end, FIRST_EVENTS, &mut trace);
    let appends_no_op = trace.drain().any(|record| matches!(record.what, What::Decided(_, Note::AppendsNoop { .. })));

    let mut raft = Scenario { programs: Answers::default(), ..Scenario::clone(scenario) };
    if !appends_no_op {
        raft.settings.push(Set { change: Change::NoOp(false), on: Scope::All });
    }
    raft
}

/// The search for the first difference between the servers that lasts, or is still there at the end.
#[derive(Clone, PartialEq, Default)]
pub struct ServerSearch {
    /// The time of the sample from which `found` was taken. While `found` is empty, that is the latest sample.
    pub same_until: Time,
    /// The differences that each sample since then has had.
    pub found: Vec<Difference>,
    last_sample: Time,
}

impl ServerSearch {
    /// Continues towards `end`, with at most `budget` events for each sample. Returns true if nothing is left to do.
    pub fn advance(&mut self, pair: &mut Pair, end: Time, budget: usize) -> bool {
        for _ in 0..SAMPLES_PER_CALL {
            if self.is_over(end) {
                return true;
            }

            let next = (self.last_sample + SAMPLE_INTERVAL).min(end);
            if !pair.approach(next, budget) {
                return false;
            }
            self.add_sample(next, pair.differences());
        }
        false
    }

    /// Returns true if a difference has lasted, or the search has reached `end`. Before, `found` may be a short delay.
    pub fn is_over(&self, end: Time) -> bool {
        self.last_sample >= end.min(self.same_until + MIN_DURATION)
    }

    /// Drops the differences that have ended. If none is left, starts over with the current ones.
    fn add_sample(&mut self, at: Time, current: Vec<Difference>) {
        self.last_sample = at;
        self.found.retain(|old| current.iter().any(|new| (new.of, new.aspect) == (old.of, old.aspect)));
        if self.found.is_empty() {
            self.same_until = at;
            self.found = current;
        }
    }
}

#[cfg(test)]
mod tests {
    use raft_sim_scenario::parse;

    use super::*;

    /// Returns the time of the first difference between a run with these steps and a run without them.
    fn first(steps: &str) -> Option<Time> {
        let scenario =
            |steps| parse(&format!("raft 1\nservers 3\nat 0ms timeout S1\n{steps}\n")).expect("valid").scenario;
        let (mut pair, mut search) = (Pair::new(["", steps].map(scenario).map(Arc::new)), ServerSearch::default());
        while !search.advance(&mut pair, Time::seconds(1), usize::MAX) {}
        (!search.found.is_empty()).then_some(search.same_until)
    }

    #[test]
    fn a_difference_counts_if_it_lasts_or_ends_the_run() {
        assert_eq!(first("at 200ms pause S2\nat 230ms resume S2"), None);
        assert_eq!(first("at 200ms pause S2\nat 230ms resume S2\nat 500ms crash S3"), Some(Time::millis(500)));
        assert_eq!(first("at 990ms crash S3"), Some(Time::millis(990)));
    }
}
