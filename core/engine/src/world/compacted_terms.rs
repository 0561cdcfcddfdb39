//! The terms of the entries that a snapshot has replaced. No server needs them, but a condition such as
//! `S1 log = 1 1 2` counts from index 1, and must not change when the server takes a snapshot.

use alloc::sync::Arc;
use alloc::vec::Vec;

use raft_core::{Index, Position, ServerId, Term};
use raft_sim_scenario::Protocol;

use super::node_host::Server;
use crate::world::World;

/// The terms of the entries in the snapshot of one server.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub(crate) struct CompactedTerms {
    /// The entries whose terms differ from those of their predecessors, in order.
    changes: Arc<Vec<Position>>,
}

impl CompactedTerms {
    fn at(&self, index: Index) -> Option<Term> {
        self.changes.iter().rfind(|change| change.index <= index).map(|change| change.term)
    }

    /// Notes an entry. Another term at its index replaces all terms from there on.
    fn add(&mut self, entry: Position) {
        if self.at(entry.index) != Some(entry.term) {
            let changes = Arc::make_mut(&mut self.changes);
            changes.retain(|change| change.index < entry.index);
            changes.push(entry);
        }
    }
}

impl World {
    /// Returns the term of a server's entry, also if its snapshot has replaced it; `None` after the end of its log.
    pub fn term_of_entry(&self, server: &Server, index: Index) -> Option<Term> {
        let log = server.log();
        if index >= log.base().index {
            return log.term(index);
        }

        // A user's program takes its snapshots itself, so only the checker has seen these entries.
        server.compacted_terms.at(index).or_else(|| self.checker.committed_term(index)).or(Some(log.base().term))
    }

    /// Notes the terms of a server's entries up to `last`, before a snapshot replaces them.
    pub(super) fn note_terms_up_to(&mut self, id: ServerId, last: Index) {
        let protocol = self.protocol();
        let Some(server) = self.server_mut(id) else { return };
        let Some(snapshot) = server.view().map(|view| view.snapshot.index) else { return };

        // Multi-Paxos can give new terms to the entries that the previous snapshot has left in the log.
        let first = if protocol == Protocol::Raft { snapshot } else { server.log().base().index };
        for index in Index::all(first..=last) {
            if let Some(entry) = server.log().position(index) {
                server.compacted_terms.add(entry);
            }
        }
    }

    /// Gives a server the terms of a snapshot that ends with `last`, from a server that has noted this entry.
    pub(super) fn adopt_compacted_terms(&mut self, id: ServerId, last: Position) {
        let own_first = self.server(id).into_iter().chain(&self.servers);
        let known =
            own_first.map(|server| &server.compacted_terms).find(|terms| terms.at(last.index) == Some(last.term));

        let terms = known.cloned().unwrap_or_default();
        if let Some(server) = self.server_mut(id) {
            server.compacted_terms = terms;
        }
    }
}
