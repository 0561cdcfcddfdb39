//! The cost of leader changes, in which Raft and Multi-Paxos differ.

use raft_sim_scenario::MessageKind;
#[cfg(feature = "serde")]
use serde::Serialize;

use super::Metrics;

/// The cost of the elections of a run.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
#[cfg_attr(feature = "serde", derive(Serialize), serde(rename_all = "camelCase"))]
pub struct ElectionCost {
    /// The requests for votes and pre-votes, and their replies.
    pub election_messages: u64,
    /// The entries that votes carried.
    pub entries_in_votes: u64,
    /// The entries of earlier leaders that a new leader sent. Each copy that arrives counts.
    pub entries_sent_again: u64,
    /// The median time to commit an entry, in microseconds, for a leader that has committed all entries that it had at
    /// its election.
    pub steady_commit_p50: Option<u64>,
    /// The elections whose candidate became a follower or started the next election.
    pub failed_elections: u64,
}

impl Metrics {
    /// Returns the cost of the elections so far.
    pub fn election_cost(&self) -> ElectionCost {
        use MessageKind::{PreVote, PreVoteReply, Vote, VoteReply};
        let tally = &self.tally;
        let sent = [PreVote, PreVoteReply, Vote, VoteReply].map(|kind| tally.kinds[kind as usize].sent);
        ElectionCost {
            election_messages: sent.iter().sum(),
            entries_in_votes: tally.entries_in_votes,
            entries_sent_again: tally.entries_sent_again,
            steady_commit_p50: tally.steady_commits.quantile_if_any(500),
            failed_elections: tally.failed_elections,
        }
    }
}
