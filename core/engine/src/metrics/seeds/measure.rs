//! The table of metrics that runs are compared by.

use super::Sample;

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

/// All metrics, in the order of the tables.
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
pub const OF_PROTOCOLS: [Measure; 6] = [
    LEADERLESS,
    count("electionMessages", "Election messages", |run| Some(run.elections.election_messages)),
    count("entriesInVotes", "Entries sent to candidates", |run| Some(run.elections.entries_in_votes)),
    count("entriesSentAgain", "Old entries sent by new leaders", |run| Some(run.elections.entries_sent_again)),
    time("steadyCommitP50", "Commit latency with a steady leader", |run| run.elections.steady_commit_p50),
    count("failedElections", "Failed elections", |run| Some(run.elections.failed_elections)),
];

const LEADERLESS: Measure = time("leaderless", "Time without a leader", |run| Some(run.leaderless));

const fn time(name: &'static str, title: &'static str, of: fn(&Sample) -> Option<u64>) -> Measure {
    Measure { name, title, unit: Unit::Time, of }
}

const fn count(name: &'static str, title: &'static str, of: fn(&Sample) -> Option<u64>) -> Measure {
    Measure { name, title, unit: Unit::Count, of }
}
