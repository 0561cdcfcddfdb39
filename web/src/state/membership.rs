//! The choices that the page makes for the user who changes the cluster or sends a request. Plain data.

use raft_core::{Index, NoChange, Note, ServerId};
use raft_sim_engine::world::World;
use raft_sim_engine::world::client::Client;
use raft_sim_engine::world::event_log::{Trace, What};
use raft_sim_engine::world::kv_store::ClientId;
use raft_sim_explain::narration::line;
use raft_sim_picture::moment::members;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Action, MAX_CLIENTS, MAX_SERVER_NUMBER, MAX_SERVERS, Scenario};

/// Returns the names of the servers that the run can still start.
pub fn unused_names(scenario: &Scenario, world: &World) -> Vec<ServerId> {
    let room = if scenario.programs.are_needed() { 0 } else { MAX_SERVERS.saturating_sub(world.servers().len()) };
    (1..=MAX_SERVER_NUMBER).map(ServerId).filter(|id| world.server(*id).is_none()).take(room).collect()
}

/// Returns the server to add: a spare that has never been a member, a new one, or else one that was removed.
pub fn next_server(scenario: &Scenario, world: &World) -> Option<ServerId> {
    let is_member = |id| members(world).is_none_or(|members| members.contains(id));
    let mut non_members = world.servers().iter().filter(|server| server.is_up() && !is_member(server.id));
    for server in non_members.clone() {
        let has_empty_log = server.log().last_index() == Index(0);
        if scenario.spares.contains(&server.id) && has_empty_log {
            return Some(server.id);
        }
    }
    if let Some(id) = unused_names(scenario, world).first() {
        return Some(*id);
    }
    non_members.next().map(|server| server.id)
}

/// Returns the sentence with which the leader would reject a membership change now.
pub fn rejection(world: &World, action: &Action) -> Option<Text> {
    let mut trace = Trace::new();
    // Try the change on a copy, so that a rejected one adds no step to the run.
    world.clone().act(action, &mut trace).ok()?;
    let rejected = trace.drain().find(|record| matches!(record.what, What::Decided(_, Note::RefusesChange { .. })))?;
    let is_early = matches!(rejected.what, What::Decided(_, Note::RefusesChange { why: NoChange::TooEarly { .. } }));
    // A leader must first commit an entry of its own term. Without a no-op, only a write provides one.
    let advice = (is_early && !world.settings().no_op()).then(|| "Commit a write first.".into());
    Some(Text::sentences([line(&rejected).text].into_iter().chain(advice)))
}

/// Returns the client for a new request: an idle one, or else a new one. `None` means the default client C1, at which
/// the request waits in line if necessary.
pub fn free_client(scenario: &Scenario, world: &World) -> Option<ClientId> {
    let is_idle = |client: &&Client| client.waits_for().is_none() && client.wishes.is_empty() && !client.is_paused();
    // A solution must have the header of its exercise, and a program knows the clients from its start.
    let can_grow = scenario.goals.is_empty() && !scenario.programs.are_needed() && scenario.clients < MAX_CLIENTS;
    // Any other client would first ask a follower, or wait for a server that is down.
    let knows_leader = |client: &Client| world.leader().is_some() && client.presumed_leader() == world.leader();
    let client = match world.clients().iter().filter(is_idle).min_by_key(|client| !knows_leader(client)) {
        Some(idle) => idle.id,
        None if can_grow => ClientId(scenario.clients + 1),
        None => return None,
    };
    if client == ClientId(1) { None } else { Some(client) }
}
