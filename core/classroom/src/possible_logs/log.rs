//! Logs as lists of terms.
//!
//! An entry determines all entries before it (§5.3), so the position of its last entry, its *end*, identifies a whole
//! log. The greater end belongs to the more up-to-date log (§5.4.1).

use alloc::vec::Vec;

use raft_core::compact;
use raft_core::{Index, Position, Term};

/// The end of an empty log.
pub(super) const EMPTY: Position = Position { term: Term(0), index: Index(0) };

pub(super) fn end(log: &[Term]) -> Position {
    Position { term: log.last().copied().unwrap_or_default(), index: Index(log.len() as u64) }
}

/// Returns the last entry of a log before those of a term.
pub(super) fn end_before(log: &[Term], term: Term) -> Position {
    end(&log[..log.iter().take_while(|other| **other < term).count()])
}

/// Returns true if a log has this entry. Each log has [`EMPTY`].
pub(super) fn has(log: &[Term], entry: Position) -> bool {
    entry == EMPTY || entry.index.0.checked_sub(1).and_then(|offset| log.get(offset as usize)) == Some(&entry.term)
}

/// Returns the number of entries with which both logs start.
pub(super) fn common(one: &[Term], other: &[Term]) -> usize {
    one.iter().zip(other).take_while(|(one, other)| one == other).count()
}

/// The entries of one term, across all logs.
#[derive(Clone, Copy, Debug)]
pub(super) struct Chain {
    pub term: Term,
    /// The entry before the first one. The leader of the term won with a log that ended here.
    pub start: Position,
    /// The last entry.
    pub end: Position,
}

impl Chain {
    pub fn first_entry(&self) -> Position {
        Position { term: self.term, index: self.start.index.next() }
    }
}

/// Returns a chain for each term with entries, in ascending order.
pub(super) fn chains(logs: &[Vec<Term>]) -> Vec<Chain> {
    let mut chains: Vec<Chain> = Vec::new();
    for log in logs {
        for (offset, term) in log.iter().enumerate() {
            let entry = end(&log[..=offset]);
            match chains.iter_mut().find(|chain| chain.term == *term) {
                Some(chain) => chain.end = chain.end.max(entry),
                None => chains.push(Chain { term: *term, start: end(&log[..offset]), end: entry }),
            }
        }
    }
    compact::sort_by_key(&mut chains, |chain| chain.term);
    chains
}
