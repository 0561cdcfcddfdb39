//! Raft beside Multi-Paxos with many seeds. Plain data; `protocols_view` shows it.

use raft_core::Time;
use raft_sim_engine::metrics::seeds::{Measure, Plan, Samples, Spread};
use raft_sim_scenario::{Scenario, format, parse};

/// The number of runs on each side.
pub const SEEDS: u64 = 1_000;

/// The runs of both sides so far.
#[derive(Debug)]
pub struct Many([Samples; 2]);

impl Many {
    /// Prepares the runs of two scenarios until a time.
    pub fn new(scenarios: [&Scenario; 2], until: Time) -> Option<Many> {
        let [first, second] = scenarios.map(|scenario| {
            let plan = Plan::new(parse(&format(scenario)).ok()?, Time::ZERO, Some(until));
            Some(Samples::new(plan.with_protocol(scenario.protocol).ok()?, 0..SEEDS))
        });
        Some(Many([first?, second?]))
    }

    /// Continues the side that is behind for about this many events. Returns true after the last run.
    pub fn go(&mut self, events: usize) -> bool {
        let side = usize::from(self.0[1].found().len() < self.0[0].found().len());
        self.0[side].go(events);
        self.done() as u64 == SEEDS
    }

    /// Returns the number of seeds that both sides have run.
    pub fn done(&self) -> usize {
        self.0[1].found().len()
    }

    /// Returns the median and the p99 of a metric on each side.
    pub fn spread(&self, measure: &Measure) -> [Option<[u64; 2]>; 2] {
        self.0.each_ref().map(|side| Spread::of(measure, side.found()).map(median_and_p99))
    }

    /// Returns the same for the longest time until the next commit.
    pub fn next_commit(&self) -> [Option<[u64; 2]>; 2] {
        self.0.each_ref().map(|side| side.next_commit().map(median_and_p99))
    }

    /// Returns the number of runs on each side with a step that was impossible or late, or with a violation.
    pub fn troubled(&self) -> [usize; 2] {
        self.0.each_ref().map(|side| {
            side.found().iter().filter(|run| !run.problems.is_empty() || !run.violations.is_empty()).count()
        })
    }
}

fn median_and_p99(spread: Spread) -> [u64; 2] {
    [spread.p50.value, spread.p99.value]
}

#[cfg(test)]
mod tests {
    use raft_sim_engine::metrics::seeds::OF_PROTOCOLS;
    use raft_sim_scenario::Protocol;

    use super::*;

    #[test]
    fn raft_beside_raft_shows_no_difference_and_beside_paxos_it_does() {
        let raft = parse("raft 1\nservers 2\nat 0ms timeout S1\ntimeout S2").expect("a scenario").scenario;
        let differs = |protocol| {
            let mut many = Many::new([&raft, &raft.with_protocol(protocol)], Time::millis(100)).expect("two plans");
            while !many.go(100) {}
            OF_PROTOCOLS.iter().map(|measure| many.spread(measure)).any(|[first, second]| first != second)
        };
        assert_eq!(Protocol::ALL.map(differs), [false, true]);
    }
}
