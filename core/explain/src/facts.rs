//! The facts about links, votes and copies on which captions, reasons and the answers of `why` must agree.
//!
//! Captions use them in each frame and in the page's first download. So a fact reads only the present world, never the
//! records, and has no text.

pub mod links;
pub mod votes;
pub mod copies;
pub mod reports;

use raft_core::{Membership, ServerId, Tally};
use raft_sim_engine::world::World;
use raft_sim_engine::world::node_host::Server;

/// Counts the voters that agree, by the rules of the run. Joint consensus needs two majorities.
pub fn tally(world: &World, members: &Membership, agrees: &dyn Fn(ServerId) -> bool) -> Tally {
    members.tally(&world.in_force().rules, agrees)
}

/// Returns true if a server is up and not paused.
pub fn runs(world: &World, id: ServerId) -> bool {
    world.server(id).is_some_and(Server::runs)
}
