//! The commits of a user's program, which reports no commit index. It applies each committed command, but no empty
//! entry, so a later entry than the last applied one can be committed too.

use raft_core::{Payload, Position, ServerId, Term};
use raft_sim_engine::world::World;
use raft_sim_engine::world::node_host::Server;
use raft_sim_engine::world::outside::Reportable;

use super::tally;

/// Returns whether an entry is committed, or `None` if the reports of the programs leave that open. Term 0 stands for
/// any entry at the index.
pub fn is_committed(world: &World, entry: Position) -> Option<bool> {
    if entry.index <= world.committed() {
        let applier = world.servers().iter().find(|server| server.applied() >= entry.index);
        let applied_term = applier.and_then(|server| server.log().term(entry.index)).filter(|term| term.0 > 0);
        return Some(entry.term.0 == 0 || applied_term.is_none_or(|term| term == entry.term));
    }
    if !can_count_copies(world) {
        return None;
    }

    let has_majority = |counts: &dyn Fn(&Server) -> bool| {
        tally(world, world.latest_members(), &|id: ServerId| world.server(id).is_some_and(counts)).agreed
    };
    let mut terms = world.servers().iter().map(Server::term);
    if terms.any(|term| has_majority(&|server| has_stored_in_term(server, entry, term))) {
        return Some(true);
    }

    // A leader of an earlier term may have committed the entry, and would then have applied it only as a command.
    let has_command = |server: &Server| {
        let stored = server.log().entry(entry.index);
        stored.is_some_and(|stored| stored.term == entry.term && matches!(stored.payload, Payload::Command(_)))
    };
    let may_be_committed =
        has_majority(&|server| server.log().holds(entry)) && !world.servers().iter().any(has_command);
    if may_be_committed { None } else { Some(false) }
}

/// Returns true if the logs and the voters are known. Only the programs know when a change of the voters takes effect.
pub fn can_count_copies(world: &World) -> bool {
    !world.omits(Reportable::Log) && world.planned().is_none()
}

/// Returns true if a server's disk has an entry, and ends with one of `term` that it stored during that term (§5.4.2).
/// This is certain only while the server is still in that term.
pub fn has_stored_in_term(server: &Server, entry: Position, term: Term) -> bool {
    let log = &server.disk().log;
    log.holds(entry) && server.term() == term && log.last().index >= entry.index && log.last().term == term
}
