//! The decision of a server that receives a request (Figure 2).
//!
//! A `belief` is the misconception of the student who predicts the decision, or `None` for the rules of Raft.

use alloc::vec::Vec;

use raft_core::{Position, Term};

use super::super::{common, end, has};
use super::Misconception::{self, *};
use super::election::is_up_to_date;

/// The misconceptions about RequestVote.
pub const OF_VOTES: &[Misconception] =
    &[VotesTwice, VoteStays, OldTermCounts, LongerLogWins, LastTermOnly, EqualLogLoses];
/// The misconceptions about AppendEntries.
pub const OF_ENTRIES: &[Misconception] =
    &[OldTermCounts, IndexOnly, HeartbeatUnchecked, AlwaysTruncates, KeepsTail, NeverDeletes];

/// A RequestVote, and the state of its receiver.
pub struct VoteCase {
    pub candidate_term: Term,
    pub candidate_end: Position,
    pub voter_term: Term,
    pub voter_end: Position,
    /// True if the voter has voted for another server in `voter_term`.
    pub has_voted: bool,
}

impl VoteCase {
    pub fn is_granted(&self, belief: Option<Misconception>) -> bool {
        let accepts_term = self.candidate_term >= self.voter_term || belief == Some(OldTermCounts);
        let resets_vote = self.candidate_term > self.voter_term && belief != Some(VoteStays);
        let can_vote = !self.has_voted || resets_vote || belief == Some(VotesTwice);
        accepts_term && can_vote && is_up_to_date(self.candidate_end, self.voter_end, belief)
    }
}

/// An AppendEntries with all of the leader's entries after `prev_index`, and the state of its receiver.
pub struct AppendCase<'a> {
    pub leader_log: &'a [Term],
    pub prev_index: usize,
    pub follower_log: &'a [Term],
    /// True if the follower has a newer term than the request.
    pub is_stale: bool,
}

impl AppendCase<'_> {
    pub fn entries(&self) -> &[Term] {
        &self.leader_log[self.prev_index..]
    }

    pub fn previous(&self) -> Position {
        end(&self.leader_log[..self.prev_index])
    }

    /// Returns true if the request has entries, and the two logs have different entries at some index.
    pub fn has_conflict(&self) -> bool {
        let overlap = self.leader_log.len().min(self.follower_log.len());
        !self.entries().is_empty() && common(self.leader_log, self.follower_log) < overlap
    }

    pub fn is_accepted(&self, belief: Option<Misconception>) -> bool {
        if self.is_stale && belief != Some(OldTermCounts) {
            return false;
        }
        match belief {
            Some(IndexOnly) => self.prev_index <= self.follower_log.len(),
            Some(HeartbeatUnchecked) if self.entries().is_empty() => true,
            Some(NeverDeletes) if self.has_conflict() => false,
            _ => has(self.follower_log, self.previous()),
        }
    }

    /// Returns the follower's log after the request.
    pub fn log_after(&self, belief: Option<Misconception>) -> Vec<Term> {
        let log = self.follower_log;
        if !self.is_accepted(belief) {
            return log.to_vec();
        }

        let truncates = match belief {
            Some(AlwaysTruncates) => true,
            Some(KeepsTail) => false,
            _ => self.has_conflict(),
        };
        let head = &log[..self.prev_index.min(log.len())];
        let tail: &[Term] = if truncates { &[] } else { log.get(self.leader_log.len()..).unwrap_or_default() };
        [head, self.entries(), tail].concat()
    }
}
