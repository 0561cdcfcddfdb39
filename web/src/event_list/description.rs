//! The description of a moment in a few sentences, for readers who do not see the picture.

use raft_core::{Index, RoleName};
use raft_sim_engine::world::World;
use raft_sim_engine::world::node_host::Condition;
use raft_sim_engine::world::outside::Reportable;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{MessageKind, text};

use crate::drawing::partition::network;
use crate::drawing::{ClusterState, ServerState};
use crate::text::common;

/// Describes the picture: time, leader, unavailable servers, commit index, messages in flight. Each sentence is
/// separate, because each is translated separately.
pub fn summary(cluster: &ClusterState, world: &World) -> Vec<Text> {
    let mut sentences = vec![text!("Time: {moment}.", moment = common::moment(world.now())), leadership(cluster)];

    let is_candidate = |server: &ServerState| server.condition == Condition::Up && server.role == RoleName::Candidate;
    sentences.extend(servers_in_state(cluster, "Candidates", is_candidate));
    sentences.extend(servers_in_state(cluster, "Crashed", |server| server.condition == Condition::Down));
    sentences.extend(servers_in_state(cluster, "Paused", |server| server.condition == Condition::Paused));
    sentences.extend(network(cluster));
    sentences.push(commit_progress(world));

    let flights = world.flights();
    sentences.extend(in_transit(flights.iter().filter(|flight| flight.lost.is_none()).map(|flight| flight.kind())));
    sentences
}

fn leadership(cluster: &ClusterState) -> Text {
    if let Some(leader) = cluster.leader.and_then(|id| cluster.server(id)) {
        return text!("{server} is the leader of term {term}.", server = leader.id, term = leader.term);
    }

    let term = cluster.servers.iter().map(|server| server.term.0).max().unwrap_or_default();
    text!("There is no leader. The highest term is {term}.", term)
}

/// Returns a sentence such as `Crashed: S1 and S3.`, if any server is in this state.
fn servers_in_state(cluster: &ClusterState, state: &'static str, matches: fn(&ServerState) -> bool) -> Option<Text> {
    let ids: Vec<_> = cluster.servers.iter().filter(|server| matches(server)).map(|server| server.id).collect();
    (!ids.is_empty()).then(|| text!("{state}: {who}.", state, who = common::list(&ids)))
}

fn commit_progress(world: &World) -> Text {
    match world.servers().iter().map(|server| server.log().last_index()).max().unwrap_or_default() {
        _ if world.omits(Reportable::Log) => text!("The program has reported no log."),
        Index(0) => "The logs are empty.".into(),
        last if world.has_programs() => {
            text!("Applied up to entry {index} of {last}.", index = world.committed(), last)
        }
        last => text!("Committed up to entry {index} of {last}.", index = world.committed(), last),
    }
}

/// Returns a sentence with the number of all messages, and one for each kind.
fn in_transit(flights: impl Iterator<Item = MessageKind>) -> Vec<Text> {
    let mut counts: Vec<(&'static str, usize)> = Vec::new();
    for name in flights.map(common::kind) {
        match counts.iter_mut().find(|(known, _)| *known == name) {
            Some((_, count)) => *count += 1,
            None => counts.push((name, 1)),
        }
    }

    let total: usize = counts.iter().map(|(_, count)| count).sum();
    let head = match total {
        0 => "No message is in flight.".into(),
        1 => "One message is in flight.".into(),
        n => text!("{n} messages are in flight.", n),
    };
    let by_kind = counts.iter().map(|(kind, n)| text!("{n} × {kind}.", n, kind = *kind));
    std::iter::once(head).chain(by_kind).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::state::playback::Playback;
    use raft_core::Time;
    use raft_sim_scenario as scenario;

    fn at(text: &str, to: Time) -> String {
        let mut playback = Playback::new(scenario::parse(text).expect("a scenario").scenario);
        playback.seek(to);
        let world = playback.world();
        summary(&ClusterState::of(world), world).iter().map(|text| text.as_str()).collect::<Vec<_>>().join(" ")
    }

    #[test]
    fn the_description_has_the_leader_missing_servers_and_messages() {
        let text = "raft 1\nservers 5\nseed 3\nat 1ms timeout S2\nat 300ms crash S1\nat 300ms pause S3\n";
        assert_eq!(
            at(text, Time::millis(1)),
            "Time: 1.0 ms. There is no leader. The highest term is 1. Candidates: S2. The logs are empty. 4 messages are in flight. 4 × RequestVote."
        );
        let later = at(text, Time::millis(300));
        assert!(later.starts_with(
            "Time: 300.0 ms. S2 is the leader of term 1. Crashed: S1. Paused: S3. Committed up to entry 1 of 1."
        ));
    }

    #[test]
    fn the_description_has_the_groups_of_connected_servers() {
        let text = "raft 1\nservers 5\nseed 3\nat 1ms partition S1 S2 | S3 S4 | S5\n";
        let says = at(text, Time::millis(1));
        assert!(says.contains("S1 and S2 are connected. S3 and S4 are connected. S5 is isolated."), "{says}");
        assert!(at("raft 1\nservers 3\nat 1ms cut S1-S2\n", Time::millis(1)).contains("One link is cut."));
    }

    #[test]
    fn messages_are_counted_by_kind() {
        use MessageKind::{Append, Vote};
        assert_eq!(in_transit([Vote].into_iter()), ["One message is in flight.", "1 × RequestVote."]);
        assert_eq!(
            in_transit([Vote, Append, Vote].into_iter()),
            ["3 messages are in flight.", "2 × RequestVote.", "1 × AppendEntries."]
        );
    }
}
