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
    // A server that waits for its turn to join is as good as a member.
    let is_member = |id| {
        members(world).is_none_or(|members| members.contains(id)) || world.waiting_newcomers().any(|other| other == id)
    };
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

/// Returns the first member that is down, or else the first other server that is down.
pub fn server_to_restart(world: &World) -> Option<ServerId> {
    let members = world.latest_members();
    let down = world.servers().iter().filter(|server| !server.is_up()).map(|server| server.id);
    down.min_by_key(|id| !members.contains(*id))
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

#[cfg(test)]
mod tests {
    use raft_core::Time;
    use raft_sim_scenario::{Reconfiguration, Who, parse};

    use super::*;
    use crate::state::playback::Playback;

    fn after_three_seconds(lines: &str) -> Playback {
        let mut playback = Playback::new(parse(&format!("raft 1\nservers 5\n{lines}")).expect("a scenario").scenario);
        while !playback.seek(Time::seconds(3)) {}
        playback
    }

    #[test]
    fn a_crashed_member_restarts_before_a_removed_server() {
        let removed = "at 0ms timeout S3\nat 500ms remove S1\nat 1s crash S1\n";
        assert_eq!(server_to_restart(after_three_seconds(removed).world()), Some(ServerId(1)));

        let with_member = after_three_seconds(&[removed, "at 2s crash S4\n"].concat());
        assert_eq!(server_to_restart(with_member.world()), Some(ServerId(4)));
    }

    #[test]
    fn no_server_is_added_twice_at_the_limit() {
        let mut playback = after_three_seconds("");
        for _ in 5..MAX_SERVERS {
            let server = next_server(playback.scenario(), playback.world()).expect("a free name");
            let change = Reconfiguration::Add(Who::Server(server));
            playback.act(Action::Reconfigure { change, via: None }).expect("the server waits for its turn");
        }
        assert_eq!(next_server(playback.scenario(), playback.world()), None);
    }
}
