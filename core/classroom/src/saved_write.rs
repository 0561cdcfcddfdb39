//! The writes for which a client has heard "saved", and the servers that have them.
//!
//! A server has a write if it is in its log, or among the entries that its snapshot has replaced. So a snapshot decides
//! no level and no exercise.

use alloc::vec::Vec;

use raft_core::{Entry, Index, Position, Term};
use raft_sim_engine::world::World;
use raft_sim_engine::world::client::{Call, Verdict};
use raft_sim_engine::world::kv_store::{ClientId, Operation, Outcome, Request};
use raft_sim_engine::world::node_host::Server;

/// A write that its client knows to be successful.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct SavedWrite {
    /// The client.
    pub client: ClientId,
    /// The number of its request.
    pub serial: u64,
    /// The operation.
    pub operation: Operation,
    /// The index at which it took effect.
    index: Index,
    origin: Origin,
}

/// The knowledge about the entry with which a write took effect.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Origin {
    /// The entry has this term.
    Term(Term),
    /// A broken rule has replaced the entry on all servers.
    Replaced,
    /// All servers have compacted its index, so the checker has forgotten it.
    Forgotten,
}

impl SavedWrite {
    /// Returns all saved writes so far.
    pub fn all(world: &World) -> Vec<SavedWrite> {
        let mut all = Vec::new();
        for client in world.clients() {
            for Call { operation, serial, result, .. } in client.history() {
                if let Some((_, Verdict::Ok(Outcome::Done | Outcome::Token(_)))) = result {
                    let index = world.checker().first_applied(client.id, *serial).unwrap_or_default();
                    let origin = Origin::of(world, client.id, *serial, index);
                    all.push(SavedWrite {
                        client: client.id,
                        serial: *serial,
                        operation: operation.clone(),
                        index,
                        origin,
                    });
                }
            }
        }
        all
    }

    /// Returns true if a server has the write, in its log or in its snapshot.
    pub fn is_on(&self, world: &World, server: &Server) -> bool {
        let log = server.log();
        let is_in_snapshot = self.index <= log.base().index
            && match self.origin {
                Origin::Term(term) => world.term_of_entry(server, self.index) == Some(term),
                Origin::Replaced => false,
                Origin::Forgotten => true,
            };

        // Its usual place comes first, which mostly saves the search. A retry can be at any other index.
        let mut entries = log.entry(self.index).into_iter().chain(log.iter());
        is_in_snapshot || entries.any(|entry| Request::is_in(entry, self.client, self.serial))
    }

    /// Returns true if the write comes from this term or a later one. An old leader may lack such a write.
    pub(crate) fn is_at_least_from(&self, term: Term) -> bool {
        matches!(self.origin, Origin::Term(own) if own >= term)
    }
}

impl Origin {
    fn of(world: &World, client: ClientId, serial: u64, index: Index) -> Origin {
        let checker = world.checker();
        let Some(committed) = checker.committed_term(index) else { return Origin::Forgotten };
        let is_the_write = |term: &Term| {
            let payload = checker.created_payload(Position { term: *term, index });
            payload
                .is_some_and(|payload| Request::is_in(&Entry { term: *term, payload: payload.clone() }, client, serial))
        };

        // With a broken rule, several entries can be committed at one index, and the checker names only the first.
        let of_servers = world.servers().iter().filter_map(|server| world.term_of_entry(server, index));
        [committed].into_iter().chain(of_servers).find(is_the_write).map_or(Origin::Replaced, Origin::Term)
    }
}
