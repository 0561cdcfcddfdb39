//! The choice of a client for a user who makes a request without naming one.

use raft_sim_scenario::{MAX_CLIENTS, Scenario};

use super::World;
use super::client::Client;
use super::kv_store::ClientId;

/// Returns the client for a new request: an idle one, or else a new one. `None` means the default client C1, at which
/// the request waits in line if necessary.
pub fn free_client(scenario: &Scenario, world: &World) -> Option<ClientId> {
    // A solution must keep its exercise's number of clients, and a program knows the clients from its start.
    let can_add_client = !scenario.is_exercise() && !scenario.programs.are_needed() && scenario.clients < MAX_CLIENTS;

    let client = match idle_client(world) {
        Some(idle) => idle.id,
        None if can_add_client => ClientId(scenario.clients + 1),
        None => return None,
    };
    if client == ClientId(1) { None } else { Some(client) }
}

/// Returns a running client with no open or queued request. It prefers one that knows the leader, because any other
/// would first ask a follower, or wait for a server that is down.
fn idle_client(world: &World) -> Option<&Client> {
    let leader = world.leader();
    let mut first_idle = None;
    for client in world.clients() {
        let is_idle = client.waits_for().is_none() && client.wishes.is_empty() && !client.is_paused();
        if !is_idle {
            continue;
        }
        if leader.is_some() && client.presumed_leader() == leader {
            return Some(client);
        }
        first_idle = first_idle.or(Some(client));
    }
    first_idle
}
