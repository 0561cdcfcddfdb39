//! The copies of an entry: those that exist, and those that a leader knows of (§5.3).

use alloc::vec::Vec;

use raft_core::{Index, Position, ServerId, View};
use raft_sim_engine::world::World;
use raft_sim_engine::world::node_host::Server;

/// Returns true if a server has an entry in its log or its snapshot.
pub fn holds(world: &World, server: &Server, entry: Position) -> bool {
    let is_committed = world.checker().committed_term(entry.index) == Some(entry.term);
    let is_in_snapshot = is_committed && entry.index < server.log().base().index;
    server.log().term(entry.index) == Some(entry.term) || is_in_snapshot
}

/// Returns the servers that have an entry in their logs or snapshots.
pub fn holders(world: &World, entry: Position) -> Vec<ServerId> {
    world.servers().iter().filter(|server| holds(world, server, entry)).map(|server| server.id).collect()
}

/// Returns true if the log on a server's disk has an entry, so that the copy survives a crash.
pub fn is_on_disk(world: &World, id: ServerId, entry: Position) -> bool {
    world.server(id).is_some_and(|server| server.disk().log.holds(entry))
}

/// Returns the last index that a leader knows a server to store.
pub fn stored(leader: &View<'_>, id: ServerId) -> Index {
    if id == leader.id {
        return leader.durable;
    }
    leader.followers.iter().find(|progress| progress.server == id).map_or(Index(0), |progress| progress.matched)
}
