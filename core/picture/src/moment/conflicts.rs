//! The index at which logs fork.

use raft_core::{Index, Log, Position};
use raft_sim_scenario::Protocol;

use super::Moment;

/// Returns the first index at which two logs have entries of different terms. By Log Matching, they then differ up to
/// the end of the shorter one. Without that property, the result is some conflict, or none.
pub fn first_conflict(one: &Log, other: &Log) -> Option<Index> {
    let differs = |index| one.term(Index(index)) != other.term(Index(index));
    let mut first = one.base().index.max(other.base().index).0 + 1;
    let mut last = one.last_index().min(other.last_index()).0;
    if first > last || !differs(last) {
        return None;
    }

    // A binary search, in which the logs always differ at `last`.
    while first < last {
        let middle = first + (last - first) / 2;
        if differs(middle) { last = middle } else { first = middle + 1 }
    }
    Some(Index(last))
}

impl Moment<'_> {
    /// Returns true if the committed log excludes an entry: it has another term at this index, or it ends before this
    /// index with a higher term, and terms never decrease.
    pub(crate) fn conflicts_with_commit(&self, at: Position) -> bool {
        let Some(history) = self.history else { return false };
        let index = at.index.min(history.committed());
        let excludes = |term| if index == at.index { term != at.term } else { term > at.term };
        self.protocol == Protocol::Raft && history.committed_entry(index).is_some_and(|entry| excludes(entry.term))
    }

    /// Returns the first index at which two logs conflict, or did so a moment ago.
    pub(crate) fn fork(&self) -> Option<u64> {
        // A leader of Multi-Paxos gives old entries its own term, which is no conflict.
        if self.protocol != Protocol::Raft {
            return None;
        }

        let logs = || self.servers.iter().filter_map(|server| server.log);
        let pairs = logs().enumerate().flat_map(|(n, one)| logs().take(n).map(move |other| (one, other)));
        let conflict = pairs.filter_map(|(one, other)| first_conflict(one, other)).min();
        let replaced = self.servers.iter().filter_map(|server| Some(server.replaced?.at.index)).min();
        conflict.or(replaced).map(|index| index.0)
    }
}
