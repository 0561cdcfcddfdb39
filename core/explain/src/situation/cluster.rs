//! The facts of a moment that several captions need. The rules of the run define a majority, and each server counts
//! it in its own configuration.

use alloc::vec::Vec;

use raft_core::{Index, Membership, ServerId};
use raft_sim_engine::world::World;
use raft_sim_engine::world::node_host::{Condition, Server};
use raft_sim_picture::moment::first_conflict;
use raft_sim_scenario::Protocol;

use crate::facts::links::{Link, round_trip};
use crate::facts::tally;

/// A cluster at a moment.
pub struct Cluster<'w> {
    pub(super) world: &'w World,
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
            down: world.servers().iter().find(|server| !server.is_up()).map(|server| server.id),
            has_cuts: !world.network().cuts.is_empty(),
        }
    }

    pub(super) fn is_up(&self, id: ServerId) -> bool {
        self.world.server(id).is_some_and(Server::is_up)
    }

    pub(super) fn servers_that_are(&self, condition: Condition) -> Vec<ServerId> {
        self.world.servers().iter().filter(|server| server.condition() == condition).map(|server| server.id).collect()
    }

    /// Returns the best state in which a server has connections to a majority.
    pub(super) fn link_to_majority(&self, server: &Server) -> Link {
        if !server.runs() {
            return Link::Dead;
        }

        let Some(members) = configuration(server) else { return Link::Dead };
        let suffices = |state: &Link| {
            tally(self.world, members, &|voter| round_trip(self.world, server.id, voter) >= *state).agreed
        };
        [Link::Clear, Link::Lossy, Link::Held].into_iter().find(suffices).unwrap_or(Link::Dead)
    }

    pub(super) fn is_cut_off(&self, server: &Server) -> bool {
        self.link_to_majority(server) == Link::Dead
    }

    /// Returns the first index at which the logs of two servers conflict.
    pub(super) fn conflict(&self, one: &Server, other: &Server) -> Option<Index> {
        // A leader of Multi-Paxos gives old entries its own term, which is no conflict.
        if self.world.protocol() == Protocol::Raft { first_conflict(one.log(), other.log()) } else { None }
    }

    /// Returns true if no server can commit without the majority that it needs now. A broken rule or somebody's
    /// program may commit anyway, and a membership change may bring another majority.
    pub(super) fn is_predictable(&self) -> bool {
        let world = self.world;
        let mut views = world.servers().iter().filter_map(Server::view);
        let is_changing = world.waiting_newcomers().next().is_some()
            || views.any(|view| view.members.is_joint() || view.joining.is_some());

        world.bugs().is_empty() && world.edited_rules().is_empty() && !world.has_programs() && !is_changing
    }
}

/// Returns `None` for a server that is down, or that waits to be added.
pub(super) fn configuration(server: &Server) -> Option<&Membership> {
    server.view().map(|view| view.members).filter(|members| !members.voters.is_empty())
}
