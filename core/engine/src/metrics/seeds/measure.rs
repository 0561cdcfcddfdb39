//! The table of metrics that runs are compared by.

use alloc::vec::Vec;

use super::{Ranked, Sample};

/// A metric of a run. A higher value is worse.
#[derive(Debug)]
pub struct Measure {
    /// Its name in JSON and CSV.
    pub name: &'static str,
    /// Its name for a reader.
    pub title: &'static str,
    /// Its unit.
    pub unit: Unit,
    /// Reads the value; `None` if the run has none.
    pub of: fn(&Sample) -> Option<u64>,
}

/// The unit of a value.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Unit {
    /// Microseconds of simulated time.
    Time,
    /// A number.
    Count,
}

/// The metrics of every run, in the order of the tables.
pub const MEASURES: [Measure; 8] = [
    LEADERLESS,
    time("longestLeaderless", "Longest time without a leader", |run| Some(run.longest_leaderless)),
    count("leaderChanges", "Leader changes", |run| Some(run.leader_changes)),
    time("commitP50", "Commit latency (p50)", |run| run.commit_p50),
    time("commitP99", "Commit latency (p99)", |run| run.commit_p99),
    time("answerP99", "Client latency (p99)", |run| run.answer_p99),
    count("failedWrites", "Failed writes", |run| Some(run.failed_writes)),
    count("openWrites", "Unanswered writes", |run| Some(run.open_writes)),
];

/// The metrics by which Raft and Multi-Paxos are compared.
pub const OF_PROTOCOLS: [Measure; 7] = [
    LEADERLESS,
    count("electionMessages", "Election messages", |run| Some(run.elections.election_messages)),
    count("entriesInVotes", "Entries sent to candidates", |run| Some(run.elections.entries_in_votes)),
    count("entriesSentAgain", "Old entries sent by new leaders", |run| Some(run.elections.entries_sent_again)),
    time("steadyCommitP50", "Commit latency with a steady leader", |run| run.elections.steady_commit_p50),
    count("failedElections", "Failed elections", |run| Some(run.elections.failed_elections)),
    time("longestUntilCommit", "Longest time until the next commit", |run| Some(run.longest_until_commit)),
];

/// The metrics of a load. A reader sees them first, because the commit latency starts only at the leader's append, and
/// so misses a stalled leader. In JSON and CSV they come last, so that the others have the same place in every run.
pub const WRITE_LATENCIES: [Measure; 2] = [
    time("writeP50", "Write latency (p50)", |run| run.write_p50),
    time("writeP99", "Write latency (p99)", |run| run.write_p99),
];

impl Measure {
    /// Returns [`WRITE_LATENCIES`] if a run has a load, and otherwise nothing.
    pub fn of_load(runs: &[Sample]) -> &'static [Measure] {
        if runs.iter().any(|run| run.has_load) { &WRITE_LATENCIES } else { &[] }
    }

    /// Returns the value of each run that has one.
    pub fn values(&self, runs: &[Sample]) -> Vec<Ranked> {
        runs.iter().filter_map(|run| Some(Ranked { value: (self.of)(run)?, seed: run.seed })).collect()
    }
}

const LEADERLESS: Measure = time("leaderless", "Time without a leader", |run| Some(run.leaderless));

const fn time(name: &'static str, title: &'static str, of: fn(&Sample) -> Option<u64>) -> Measure {
    Measure { name, title, unit: Unit::Time, of }
}

const fn count(name: &'static str, title: &'static str, of: fn(&Sample) -> Option<u64>) -> Measure {
    Measure { name, title, unit: Unit::Count, of }
}
