//! Raft beside Multi-Paxos with many seeds. Plain data; `seeds_view` shows it.

use raft_core::Time;
use raft_sim_engine::metrics::seeds::{ExtraMeasure, NEXT_COMMIT, OF_PROTOCOLS, Plan, Samples, Spread};
use raft_sim_engine::timeline::compare::Unit;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Scenario, format, parse};

use super::run_difference::{row, unit_of};
use super::text as texts;

/// The number of runs on each side.
const SEEDS: u64 = 1_000;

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

    /// Returns two rows for each metric: its median and its p99 on each side.
    pub fn rows(&self) -> Vec<Vec<Text>> {
        let mut rows = Vec::new();
        let mut add = |title, unit, spreads: [Option<Spread>; 2]| {
            rows.push(row(texts::median(title), unit, &spreads.each_ref().map(|it| Some(it.as_ref()?.p50.value))));
            rows.push(row("p99", unit, &spreads.each_ref().map(|it| Some(it.as_ref()?.p99.value))));
        };
        let spreads = |measure: &ExtraMeasure| self.0.each_ref().map(|side| measure.spread(side.extras()));
        for measure in ExtraMeasure::of_load(self.0[0].extras()) {
            add(measure.title, Unit::Time, spreads(measure));
        }
        for measure in OF_PROTOCOLS.iter() {
            add(measure.title, unit_of(measure.unit), self.0.each_ref().map(|side| Spread::of(measure, side.found())));
        }
        add(NEXT_COMMIT.title, Unit::Time, spreads(&NEXT_COMMIT));
        rows
    }

    /// Returns the number of runs on each side with a step that was impossible or late, or with a violation.
    pub fn troubled(&self) -> [usize; 2] {
        self.0.each_ref().map(|side| {
            side.found().iter().filter(|run| !run.problems.is_empty() || !run.violations.is_empty()).count()
        })
    }
}

#[cfg(test)]
mod tests {
    use raft_sim_scenario::Protocol;

    use super::*;

    #[test]
    fn raft_beside_raft_shows_no_difference_and_beside_paxos_it_does() {
        let raft = parse("raft 1\nservers 2\nat 0ms timeout S1\ntimeout S2").expect("a scenario").scenario;
        let differs = |protocol| {
            let mut many = Many::new([&raft, &raft.with_protocol(protocol)], Time::millis(100)).expect("two plans");
            while !many.go(100) {}
            many.rows().iter().any(|row| row[1] != row[2])
        };
        assert_eq!(Protocol::ALL.map(differs), [false, true]);
    }
}
