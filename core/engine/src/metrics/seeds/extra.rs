//! The metrics of a run for which the released [`Sample`](super::Sample) has no field.

use alloc::vec::Vec;

use raft_sim_scenario::text::Text;

use super::{Ranked, Spread};
use crate::checks::linearizability::Verdict;
use crate::world::World;

/// The further metrics of one run. All times are in microseconds.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ExtraMetrics {
    /// The seed.
    pub seed: u64,
    /// The longest time from the loss of a leader until the next commit.
    pub longest_until_commit: u64,
    /// True if the run has had a load.
    pub has_load: bool,
    /// The median time from the offer of a write of the load to its commit; `None` if none was committed.
    pub write_p50: Option<u64>,
    /// The 99th percentile of that time.
    pub write_p99: Option<u64>,
    /// True if the load has met the simulator's limit of uncommitted entries.
    pub met_backlog_limit: bool,
    /// True if the load has met the simulator's limit of memory.
    pub met_memory_limit: bool,
    /// True if the check of linearizability has given up.
    pub is_unchecked: bool,
}

impl ExtraMetrics {
    /// Returns the metrics of a world that runs with this seed.
    pub fn of(world: &World, seed: u64) -> ExtraMetrics {
        let metrics = world.metrics();
        let write_latency = |thousandths| metrics.write_latencies()?.quantile_if_any(thousandths);
        ExtraMetrics {
            seed,
            longest_until_commit: metrics.longest_until_commit(world.now()).0,
            has_load: metrics.writes().is_some(),
            write_p50: write_latency(500),
            write_p99: write_latency(990),
            met_backlog_limit: metrics.writes().is_some_and(|writes| writes.total().over_limit > 0),
            met_memory_limit: world.refused_load().is_some(),
            is_unchecked: false,
        }
    }

    /// Returns a sentence and the first such seed, if the check of linearizability has given up in some runs.
    pub fn unchecked(runs: &[ExtraMetrics]) -> Option<(Text, u64)> {
        let mut unchecked = runs.iter().filter(|run| run.is_unchecked);
        let count = unchecked.clone().count();
        let seed = unchecked.next()?.seed;
        let all = runs.len();
        let verdict = Verdict::GaveUp.text();
        Some((text!("In {count} of {all} runs, {verdict}. First seed: {seed}.", count, all, verdict, seed), seed))
    }
}

/// A time in [`ExtraMetrics`]. A higher value is worse.
#[derive(Debug)]
pub struct ExtraMeasure {
    /// Its name in JSON and CSV.
    pub name: &'static str,
    /// Its name for a reader.
    pub title: &'static str,
    /// Reads the value; `None` if the run has none.
    pub of: fn(&ExtraMetrics) -> Option<u64>,
}

/// The last metric by which Raft and Multi-Paxos are compared.
pub const NEXT_COMMIT: ExtraMeasure =
    time("longestUntilCommit", "Longest time until the next commit", |run| Some(run.longest_until_commit));

/// The metrics of a load. A reader sees them first, because the commit latency starts only at the leader's append, and
/// so misses a stalled leader.
pub const WRITE_LATENCIES: [ExtraMeasure; 2] = [
    time("writeP50", "Write latency (p50)", |run| run.write_p50),
    time("writeP99", "Write latency (p99)", |run| run.write_p99),
];

impl ExtraMeasure {
    /// Returns [`WRITE_LATENCIES`] if a run has a load, and otherwise nothing.
    pub fn of_load(runs: &[ExtraMetrics]) -> &'static [ExtraMeasure] {
        if runs.iter().any(|run| run.has_load) { &WRITE_LATENCIES } else { &[] }
    }

    /// Returns the value of each run that has one.
    pub fn values(&self, runs: &[ExtraMetrics]) -> Vec<Ranked> {
        runs.iter().filter_map(|run| Some(Ranked { value: (self.of)(run)?, seed: run.seed })).collect()
    }

    /// Returns the distribution of these values; `None` if there are none.
    pub fn spread(&self, runs: &[ExtraMetrics]) -> Option<Spread> {
        Spread::of_values(self.name, self.values(runs))
    }
}

const fn time(name: &'static str, title: &'static str, of: fn(&ExtraMetrics) -> Option<u64>) -> ExtraMeasure {
    ExtraMeasure { name, title, of }
}
