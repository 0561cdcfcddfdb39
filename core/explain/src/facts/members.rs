//! The configuration that counts for the cluster as a whole, when its servers have different ones.

use raft_core::{Index, Membership, Payload, Position, RoleName, View};
use raft_sim_engine::world::World;
use raft_sim_engine::world::node_host::Server;

/// Returns the configuration of the most up-to-date log among the servers that are up (§5.4.1), unless a crashed server
/// has a later one that is committed.
///
/// The leader's own would not do: a deposed leader may have missed a change, and may have a configuration at a higher
/// index that will never commit.
pub fn latest_members(world: &World) -> &Membership {
    // A server that waits to join has no configuration.
    let views = world.servers().iter().filter_map(Server::view).filter(|view| !view.members.voters.is_empty());
    let (mut position, mut members) = match views.max_by_key(rank) {
        Some(view) => (rank(&view), view.members),
        None => (Position::default(), world.members_at_start()),
    };

    for crashed in world.servers().iter().filter(|server| !server.is_up()) {
        if let Some(later) = committed_after(world, crashed, position) {
            (position, members) = later;
        }
    }
    members
}

/// Returns the position by which a server's log compares with the others.
fn rank(view: &View<'_>) -> Position {
    // A leader's log replaces those of earlier terms, even if it has no entry of its own term yet.
    if view.role == RoleName::Leader { Position { term: view.term, index: Index(u64::MAX) } } else { view.last }
}

/// Returns the last committed configuration on a server's disk, if it comes after a known position.
fn committed_after<'a>(world: &World, server: &'a Server, known: Position) -> Option<(Position, &'a Membership)> {
    let disk = server.disk();
    let indexes = disk.log.base().index.0 + 1..=disk.log.last_index().0;
    let newest_first = indexes.rev().filter_map(|index| disk.log.position(Index(index)));

    for at in newest_first.take_while(|at| *at > known) {
        // The position is not enough: after `force-new-cluster`, two logs can have different entries there.
        let entry = disk.log.entry(at.index)?;
        if let Payload::Membership(members) = &entry.payload
            && world.checker().committed_entry(at.index) == Some(entry)
        {
            return Some((at, members));
        }
    }

    let snapshot = &disk.snapshot;
    (snapshot.last > known).then_some((snapshot.last, &snapshot.membership))
}
