//! The index at which logs fork.

use raft_core::{Index, Log, Position};
use raft_sim_scenario::Protocol;

use super::{Moment, ServerState};

/// Returns the first index after both snapshots at which two logs have entries of different terms.
pub fn first_conflict(one: &Log, other: &Log) -> Option<Index> {
    let first = one.base().index.max(other.base().index).next();
    let last = one.last_index().min(other.last_index());
    first_difference(first, last, &|index| one.term(index) != other.term(index))
}

/// Returns the first of some indexes at which two logs differ. By Log Matching, they then differ up to the last one.
/// Without that property, the result is some conflict, or none.
fn first_difference(Index(mut first): Index, Index(mut last): Index, differs: &dyn Fn(Index) -> bool) -> Option<Index> {
    if first > last || !differs(Index(last)) {
        return None;
    }

    // A binary search, in which the logs always differ at `last`.
    while first < last {
        let middle = first + (last - first) / 2;
        if differs(Index(middle)) { last = middle } else { first = middle + 1 }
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

    /// Returns the first index at which two servers have entries of different terms, in their logs or in their
    /// snapshots. An unknown term counts as agreement.
    pub(super) fn conflict_between(&self, one: &ServerState<'_>, other: &ServerState<'_>) -> Option<Index> {
        // A leader of Multi-Paxos gives old entries its own term, which is no conflict.
        if self.protocol != Protocol::Raft {
            return None;
        }

        let differs = |index| {
            let terms = self.term_at(one, index).zip(self.term_at(other, index));
            terms.is_some_and(|(own, theirs)| own != theirs)
        };
        first_difference(Index(1), one.last().index.min(other.last().index), &differs)
    }

    /// Returns the first index at which two logs conflict, or did so a moment ago.
    pub(crate) fn fork(&self) -> Option<u64> {
        if self.protocol != Protocol::Raft {
            return None;
        }

        let servers = &self.servers;
        let pairs = servers.iter().enumerate().flat_map(|(n, one)| servers[..n].iter().map(move |other| (one, other)));
        let conflict = pairs.filter_map(|(one, other)| self.conflict_between(one, other)).min();
        let replaced = servers.iter().filter_map(|server| Some(server.replaced?.at.index)).min();
        conflict.or(replaced).map(|index| index.0)
    }
}
