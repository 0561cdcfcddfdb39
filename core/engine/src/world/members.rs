//! The voters of the cluster as a whole, when its servers have different configurations.
//!
//! [`World::latest_members`] is the answer for explanations, controls and measurements. The others serve one purpose
//! each:
//!
//! - [`World::cluster`] decides the conditions and actions of scenarios, such as `on majority`. Released scenarios rely
//!   on it, so it cannot change.
//! - [`World::voters`] is what the operator of external programs knows, because a program need not report its members.
//! - [`World::members_at_start`] is the header of the scenario.
//! - A server's own `View::members` decides the majorities that this server needs, even if it is outdated.
//! - Whether a server is removed for good is another question, which only the *committed* configuration answers. The
//!   explanations find that one in the records.

use raft_core::{Index, Membership, Payload, Position, RoleName, View};

use super::World;
use super::node_host::Server;

impl World {
    /// Returns the configuration of the most up-to-date log among the servers that are up (§5.4.1), unless a crashed
    /// server has a later one that is committed.
    ///
    /// The leader's own would not do: a deposed leader may have missed a change, and may have a configuration at a
    /// higher index that will never commit.
    pub fn latest_members(&self) -> &Membership {
        // A server that waits to join has no configuration.
        let views = self.servers.iter().filter_map(Server::view).filter(|view| !view.members.voters.is_empty());
        let (mut position, mut members) = match views.max_by_key(rank) {
            Some(view) => (rank(&view), view.members),
            None => (Position::default(), self.members_at_start()),
        };

        for crashed in self.servers.iter().filter(|server| !server.is_up()) {
            if let Some(later) = committed_after(self, crashed, position) {
                (position, members) = later;
            }
        }
        members
    }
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
