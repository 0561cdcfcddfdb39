//! The safety properties of Figure 3, as in `core/engine/src/checks/safety.rs`, and the history that they need.

use raft_core::{Entry, Index, ServerId, Term};
use raft_sim::checks::safety::SafetyProperty;

use crate::server::{Outcome, Server, entries};

/// The part of the past that the safety properties need and no server stores.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct History {
    /// The leader of each term and its log at the election, in the order of the terms.
    pub elections: Vec<(Term, ServerId, Vec<Entry>)>,
    /// By index: what was first applied there, on whichever server, and in which term that server was.
    pub committed: Vec<(Entry, Term)>,
    /// The number of client writes.
    pub writes: u8,
    /// The number of crashes.
    pub crashes: u8,
}

impl History {
    /// Returns the history after an event on a server, or the violated safety property.
    pub fn after(&self, server: &Server, outcome: &Outcome) -> Result<History, SafetyProperty> {
        let mut history = self.clone();
        let term = server.term();
        if outcome.rewrote {
            return Err(SafetyProperty::LeaderAppendOnly);
        }
        if outcome.elected {
            history.elected(server)?;
        }
        for (index, entry) in &outcome.applied {
            history.applied(*index, entry, term)?;
        }
        Ok(history)
    }

    fn elected(&mut self, leader: &Server) -> Result<(), SafetyProperty> {
        let (term, id, log) = (leader.term(), leader.id(), entries(leader.node.log()));
        if self.elections.iter().any(|(other, who, _)| *other == term && *who != id) {
            return Err(SafetyProperty::ElectionSafety);
        }
        let lacks = |(place, (entry, committed_in)): (usize, &(Entry, Term))| {
            *committed_in < term && log.get(place) != Some(entry)
        };
        if self.committed.iter().enumerate().any(lacks) {
            return Err(SafetyProperty::LeaderCompleteness);
        }
        self.elections.push((term, id, log));
        self.elections.sort_by_key(|(term, ..)| *term);
        Ok(())
    }

    fn applied(&mut self, index: Index, entry: &Entry, term: Term) -> Result<(), SafetyProperty> {
        let place = index.0 as usize - 1;
        if let Some((known, _)) = self.committed.get(place) {
            return if known == entry { Ok(()) } else { Err(SafetyProperty::StateMachineSafety) };
        }
        self.committed.push((entry.clone(), term));
        // An old leader may commit when a newer one is elected already: that one must have it too.
        match self.elections.iter().any(|(later, _, log)| *later > term && log.get(place) != Some(entry)) {
            true => Err(SafetyProperty::LeaderCompleteness),
            false => Ok(()),
        }
    }
}

/// Log Matching: entries with the same index and term stand in logs that agree up to there (§5.3).
pub fn logs_match(one: &[Entry], other: &[Entry]) -> bool {
    let same = one.iter().zip(other).rposition(|(one, other)| one.term == other.term);
    same.is_none_or(|place| one[..=place] == other[..=place])
}
