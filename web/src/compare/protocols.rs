//! Raft beside Multi-Paxos with many seeds. Plain data; `seeds_view` shows it.

use raft_core::Time;
use raft_sim_engine::metrics::seeds::{Measure, OF_PROTOCOLS, Plan, Samples, Spread};
use raft_sim_engine::timeline::compare::Unit;
use raft_sim_engine::world::built_in::BuiltIn;
use raft_sim_scenario::Scenario;
use raft_sim_scenario::text::Text;

use super::run_difference::{row, unit_of};
use super::text as texts;

/// The number of runs on each side.
const SEEDS: u64 = 1_000;

/// The runs of both sides so far.
#[derive(Debug)]
pub struct SeedRuns {
    sides: [Samples; 2],
}

impl SeedRuns {
    /// Prepares the runs of two scenarios until a time.
    pub fn new(scenarios: [&Scenario; 2], until: Time) -> Option<SeedRuns> {
        let [first, second] = scenarios.map(|scenario| {
            let plan = Plan::new(BuiltIn::of(scenario.clone()).ok()?, Time::ZERO, Some(until));
            Some(Samples::new(plan.with_protocol(scenario.protocol).ok()?, 0..SEEDS))
        });
        Some(SeedRuns { sides: [first?, second?] })
    }

    /// Continues the side that is behind for about this many events. Returns true after the last run.
    pub fn advance(&mut self, events: usize) -> bool {
        let [first, second] = &mut self.sides;
        let behind = if second.found().len() < first.found().len() { second } else { first };
        behind.go(events);

        self.seeds_done() as u64 == SEEDS
    }

    /// Returns the number of seeds that both sides have run. The second side is never ahead.
    pub fn seeds_done(&self) -> usize {
        self.sides[1].found().len()
    }

    /// Returns two rows for each metric: its median and its p99 on each side.
    pub fn rows(&self) -> Vec<Vec<Text>> {
        let sides = self.sides.each_ref();

        let mut rows = Vec::new();
        for measure in Measure::of_load(sides[0].found()).iter().chain(&OF_PROTOCOLS) {
            let spreads = sides.map(|side| Spread::of(measure, side.found()));
            push_percentile_rows(&mut rows, measure.title, unit_of(measure.unit), spreads);
        }
        rows
    }

    /// Returns the number of runs on each side with a step that was impossible or late, or with a violation.
    pub fn runs_with_problems(&self) -> [usize; 2] {
        self.sides.each_ref().map(|side| {
            side.found().iter().filter(|run| !run.problems.is_empty() || !run.violations.is_empty()).count()
        })
    }
}

fn push_percentile_rows(rows: &mut Vec<Vec<Text>>, title: &'static str, unit: Unit, spreads: [Option<Spread>; 2]) {
    let medians = spreads.each_ref().map(|spread| Some(spread.as_ref()?.p50.value));
    let p99s = spreads.each_ref().map(|spread| Some(spread.as_ref()?.p99.value));
    rows.push(row(texts::median(title), unit, &medians));
    rows.push(row("p99", unit, &p99s));
}

#[cfg(test)]
mod tests {
    use raft_sim_scenario::{Protocol, parse};

    use super::*;

    #[test]
    fn raft_beside_raft_shows_no_difference_and_beside_paxos_it_does() {
        let raft = parse("raft 1\nservers 2\nat 0ms timeout S1\ntimeout S2").expect("a scenario").scenario;
        let differs = |protocol| {
            let mut runs = SeedRuns::new([&raft, &raft.with_protocol(protocol)], Time::millis(100)).expect("two plans");
            while !runs.advance(100) {}
            runs.rows().iter().any(|row| row[1] != row[2])
        };
        assert_eq!(Protocol::ALL.map(differs), [false, true]);
    }
}
