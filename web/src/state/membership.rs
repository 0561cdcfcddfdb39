//! The choices that the page makes for the user who changes the cluster. Plain data.

use raft_core::{Index, NoChange, Note, ServerId};
use raft_sim_engine::world::World;
use raft_sim_engine::world::event_log::{Trace, What};
use raft_sim_explain::narration::line;
use raft_sim_picture::moment::members;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Action, MAX_SERVER_NUMBER, MAX_SERVERS, Scenario};

/// Returns the names of the servers that the run can still start.
pub fn unused_names(scenario: &Scenario, world: &World) -> Vec<ServerId> {
    // A run of the user's program cannot start further servers.
    let free_slots = if scenario.programs.are_needed() { 0 } else { MAX_SERVERS.saturating_sub(world.servers().len()) };

    let unused = (1..=MAX_SERVER_NUMBER).map(ServerId).filter(|id| world.server(*id).is_none());
    unused.take(free_slots).collect()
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

    // A leader must first commit an entry of its own term. Without a no-op, only a write provides one.
    let is_early = matches!(rejected.what, What::Decided(_, Note::RefusesChange { why: NoChange::TooEarly { .. } }));
    let advice = (is_early && !world.settings().no_op()).then(|| "Commit a write first.".into());
    Some(Text::sentences([line(&rejected).text].into_iter().chain(advice)))
}
