//! The comparison of a reader's program with the Raft of this project. Two correct implementations differ in many small
//! ways, so only a difference that lasts counts.

use std::sync::Arc;

use raft_core::{Note, Time};
use raft_sim_engine::timeline::compare::{Aspect, Difference, Pair};
use raft_sim_engine::world::event_log::{Trace, What};
use raft_sim_engine::world::run::Run;
use raft_sim_scenario::programs::answers::Answers;
use raft_sim_scenario::{Change, Scenario, Scope, Set};

/// The time between two looks at the servers, and the number of looks in a part of a frame.
const MOMENT: Time = Time::millis(5);
const MOMENTS: usize = 50;

/// The time for which a difference must last. A program can send with its next heartbeat what another one sends at
/// once.
const LASTING: Time = Time::millis(150);

/// The events at the start of a run that show what a new leader does.
const FIRST_EVENTS: usize = 2_000;

/// Returns the scenario of a program's run for the Raft of this project. Its leaders append an empty entry (§8) only if
/// those of the program do.
pub fn for_raft(scenario: &Arc<Scenario>, end: Time) -> Scenario {
    let mut raft = Scenario { programs: Answers::default(), ..Scenario::clone(scenario) };
    let mut trace = Trace::new();
    Run::new(scenario.clone(), &mut trace).advance(end, FIRST_EVENTS, &mut trace);
    if !trace.drain().any(|record| matches!(record.what, What::Decided(_, Note::AppendsNoop { .. }))) {
        raft.settings.push(Set { change: Change::NoOp(false), on: Scope::All });
    }
    raft
}

/// Returns false for the commit index, which a program does not report.
pub fn is_reported(difference: &Difference) -> bool {
    difference.aspect != Aspect::Commit
}

/// The search for the first difference between the servers that lasts, or is still there at the end.
#[derive(Clone, PartialEq, Default)]
pub struct States {
    /// The time of the differences, or up to which there are none.
    pub until: Time,
    /// The differences.
    pub found: Vec<Difference>,
    /// The time of the last look.
    seen: Time,
}

impl States {
    /// Continues until a time, with at most `budget` events for each look. Returns true if nothing is left to do.
    pub fn go_on(&mut self, pair: &mut Pair, end: Time, budget: usize) -> bool {
        for _ in 0..MOMENTS {
            if self.seen >= end.min(self.until + LASTING) {
                return true;
            }
            let next = (self.seen + MOMENT).min(end);
            if !pair.approach(next, budget) {
                return false;
            }
            self.seen = next;
            let mut now = pair.differences();
            now.retain(is_reported);
            self.found.retain(|old| now.iter().any(|new| (new.of, new.aspect) == (old.of, old.aspect)));
            if self.found.is_empty() {
                (self.until, self.found) = (next, now);
            }
        }
        false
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
        let (mut pair, mut states) = (Pair::new(["", steps].map(scenario).map(Arc::new)), States::default());
        while !states.go_on(&mut pair, Time::seconds(1), usize::MAX) {}
        (!states.found.is_empty()).then_some(states.until)
    }

    #[test]
    fn a_difference_counts_if_it_lasts_or_ends_the_run() {
        assert_eq!(first("at 200ms pause S2\nat 230ms resume S2"), None);
        assert_eq!(first("at 200ms pause S2\nat 230ms resume S2\nat 500ms crash S3"), Some(Time::millis(500)));
        assert_eq!(first("at 990ms crash S3"), Some(Time::millis(990)));
    }
}
