//! The facts of a moment that several captions need.

use raft_core::{Membership, ServerId};
use raft_sim_engine::world::World;
use raft_sim_engine::world::node_host::{Condition, Server};
use raft_sim_picture::moment::members;

/// A cluster at a moment.
pub struct Cluster<'w> {
    pub(super) world: &'w World,
    pub(super) members: Membership,
    /// The first server that is down.
    pub down: Option<ServerId>,
    /// True if a link is cut.
    pub has_cuts: bool,
}

impl Cluster<'_> {
    /// Reads the facts from a world.
    pub fn of(world: &World) -> Cluster<'_> {
        Cluster {
            world,
            members: members(world).cloned().unwrap_or_else(|| Membership::of(world.ids())),
            down: world.servers().iter().find(|server| server.condition() == Condition::Down).map(|server| server.id),
            has_cuts: !world.network().cuts.is_empty(),
        }
    }

    pub(super) fn is_up(&self, id: ServerId) -> bool {
        self.world.server(id).is_some_and(Server::is_up)
    }

    /// Returns true if a server exchanges messages with another one that is up.
    pub(super) fn reaches(&self, id: ServerId, other: ServerId) -> bool {
        self.is_up(other) && !self.world.is_cut(id, other) && !self.world.is_cut(other, id)
    }

    /// Returns true if a server is up, and exchanges messages with a majority of servers that are up.
    pub(super) fn reaches_majority(&self, id: ServerId) -> bool {
        self.is_up(id) && self.is_majority(|other| self.reaches(id, other))
    }

    pub(super) fn is_majority(&self, counts: impl Fn(ServerId) -> bool) -> bool {
        let has = |voters: &[ServerId]| 2 * voters.iter().filter(|id| counts(**id)).count() > voters.len();
        has(&self.members.voters) && (!self.members.is_joint() || has(&self.members.outgoing))
    }
}
