//! The facts about links, votes and copies on which captions, reasons and the answers of `why` must agree.
//!
//! Captions use them in each frame and in the page's first download. So a fact reads only the present world, never the
//! records, and has no text.

pub mod links;
pub mod votes;
pub mod copies;

use raft_core::{Membership, RoleName, ServerId, Tally};
use raft_sim_engine::world::World;
use raft_sim_engine::world::node_host::Server;

/// Counts the voters that agree, by the rules of the run. Joint consensus needs two majorities.
pub fn tally(world: &World, members: &Membership, agrees: &dyn Fn(ServerId) -> bool) -> Tally {
    members.tally(&world.in_force().rules, agrees)
}

/// Returns the configuration of the most up-to-date log among the servers that are up (§5.4.1). A deposed leader may
/// have missed a change, and may have a configuration at a higher index that will never commit.
pub fn latest_members(world: &World) -> &Membership {
    // A server that waits to join has no configuration.
    let views = world.servers().iter().filter_map(Server::view).filter(|view| !view.members.voters.is_empty());
    let latest = views.max_by_key(|view| {
        // A leader's log replaces those of earlier terms, even if it has no entry of its own term yet.
        let is_leader = view.role == RoleName::Leader;
        let term = if is_leader { view.term } else { view.last.term };
        (term, is_leader, view.last.index)
    });
    latest.map_or(world.members_at_start(), |view| view.members)
}

/// Returns true if a server is up and not paused.
pub fn runs(world: &World, id: ServerId) -> bool {
    world.server(id).is_some_and(Server::runs)
}
