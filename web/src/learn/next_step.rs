//! The suggestion below the ring. It depends on what the reader has tried, and disappears when nothing is left to
//! suggest.

use raft_core::{RoleName, ServerId, Term};
use raft_sim_engine::world::node_host::Condition;
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

use crate::scene::{Ask, ClusterState};
use crate::state::progress::Tried;
use crate::text::common;

/// The effect of the button in the suggestion.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Try {
    /// Crash the leader.
    CrashLeader,
    /// Write a value.
    Write,
    /// Go back a little, and play again.
    WatchAgain,
    /// Restart a server.
    Restart(ServerId),
    /// Heal the network.
    Heal,
    /// Explain why there is no leader.
    Why,
    /// Start the course.
    Course,
    /// Open the share dialog.
    Share,
}

/// A suggestion: the current situation, and an action to try.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Hint {
    /// The current situation.
    pub says: Text,
    /// The suggested action.
    pub offer: Option<Try>,
    /// True if the situation is an election. The text is wrong as soon as the election is over.
    pub passes: bool,
}

/// Returns the suggestion for a picture. Each sentence has at most 15 words.
pub fn hint(cluster: &ClusterState, tried: Tried) -> Hint {
    let up = cluster.servers.iter().filter(|s| s.condition == Condition::Up).count();
    let down = cluster.servers.iter().find(|s| s.condition == Condition::Down);
    let line = |says: Text, offer: Option<Try>| Hint { says, offer, passes: cluster.leader.is_none() };
    if 2 * up <= cluster.servers.len() {
        let all = cluster.servers.len();
        let offer = down.map(|server| Try::Restart(server.id));
        return line(text!("Only {up} of {all} servers are up: too few to elect a leader.", up, all), offer);
    }
    let candidate = cluster.servers.iter().find(|s| s.role == RoleName::Candidate && s.condition == Condition::Up);
    let Some(leader) = cluster.leader else {
        return match candidate {
            Some(server) => {
                line(text!("{server} wants to lead and asks the others for their votes.", server = server.id), None)
            }
            None if tried.crash => {
                line("The leader is gone. The server whose arc runs out first asks for votes.".into(), Some(Try::Why))
            }
            None => line("No server leads yet. The one whose arc runs out first asks for votes.".into(), None),
        };
    };
    if cluster.servers.iter().any(|server| server.id == leader && server.condition == Condition::Paused) {
        return line(
            text!("{leader} is paused. Without its heartbeats, the others will elect a new leader.", leader),
            None,
        );
    }
    if !reaches_majority(cluster, leader) {
        return line(text!("{leader} reaches no majority, so it cannot commit anything.", leader), Some(Try::Heal));
    }
    // A candidate of the leader's own term has lost, and hears of it in a moment.
    let term = cluster.servers.iter().find(|server| server.id == leader).map(|server| server.term);
    if let Some(rival) = candidate.filter(|rival| Some(rival.term) > term) {
        let says = text!("{rival} does not hear {leader} and asks for votes in a new term.", rival = rival.id, leader);
        return Hint { says, offer: None, passes: true };
    }
    if let Some((old, new)) = &cluster.joint {
        let says = text!(
            "Joint consensus: a decision needs a majority of the old servers ({old}) and a majority of the new servers ({new}).",
            old = common::list(old),
            new = common::list(new)
        );
        return line(says, None);
    }
    let waiting = cluster.clients.iter().any(|client| client.state == Ask::Waiting);
    let leads = || text!("{leader} is the leader. The others wait for its heartbeats.", leader);
    match tried {
        Tried { crash: false, .. } => line(leads(), Some(Try::CrashLeader)),
        // The reader has crashed the leader of another run.
        Tried { write: false, .. } if term == Some(Term(1)) => line(leads(), Some(Try::Write)),
        Tried { write: false, .. } => {
            line(text!("{leader} is the new leader. Clients can write again.", leader), Some(Try::Write))
        }
        _ if waiting => line(text!("{leader} sends the write to the others. It needs a majority.", leader), None),
        Tried { back: false, .. } => {
            line("The write is committed. You can go back in time at any moment.".into(), Some(Try::WatchAgain))
        }
        _ if !cluster.cuts.is_empty() => line("Some links are cut.".into(), Some(Try::Heal)),
        _ => match down {
            Some(server) => line(
                text!(
                    "{server} is down. After a restart, the leader sends it the entries that it missed.",
                    server = server.id
                ),
                Some(Try::Restart(server.id)),
            ),
            None if !tried.course => line(super::library_text::OFFER.into(), Some(Try::Course)),
            None => line("Click any server or message for details.".into(), Some(Try::Share)),
        },
    }
}

/// Returns true if the leader and the servers that are up and exchange messages with it are a majority.
fn reaches_majority(cluster: &ClusterState, leader: ServerId) -> bool {
    let is_cut = |id: ServerId| {
        cluster.cuts.iter().any(|cut| (cut.from, cut.to) == (leader, id) || (cut.from, cut.to) == (id, leader))
    };
    let near = cluster.servers.iter().filter(|server| server.condition == Condition::Up && !is_cut(server.id));
    2 * near.count() > cluster.servers.len()
}

#[cfg(test)]
mod tests {
    use raft_core::Time;
    use raft_sim_scenario::{Action, Who};

    use super::*;
    use crate::state::playback::Playback;
    use crate::state::scenarios;

    #[test]
    fn only_a_text_about_an_election_passes() {
        let mut playback = Playback::new(scenarios::first());
        let mut seen = Vec::new();
        while playback.now() < Time::seconds(1) && playback.step(1) > 0 {
            let cluster = ClusterState::of(playback.world());
            let hint = hint(&cluster, Tried::default());
            assert_eq!(hint.passes, cluster.leader.is_none(), "{}", hint.says);
            seen.push(hint.passes);
        }
        assert!(seen.contains(&true) && seen.contains(&false));
    }

    #[test]
    fn a_leader_that_nobody_hears_is_not_praised() {
        let says = |fault: Option<Action>| {
            let mut playback = Playback::new(scenarios::first());
            playback.seek(Time::seconds(1));
            let leader = playback.world().leader().expect("a leader");
            if let Some(fault) = fault {
                playback.act(fault).expect("an action");
            }
            hint(&ClusterState::of(playback.world()), Tried::default()).says.replace(&leader.to_string(), "S*")
        };
        assert_eq!(says(None), "S* is the leader. The others wait for its heartbeats.");
        let paused = "S* is paused. Without its heartbeats, the others will elect a new leader.";
        assert_eq!(says(Some(Action::Pause(Who::Leader))), paused);
        let isolated = "S* reaches no majority, so it cannot commit anything.";
        assert_eq!(says(Some(Action::Isolate(Who::Leader))), isolated);
        let rival = says(Some(Action::Timeout(Who::Server(ServerId(1)))));
        assert_eq!(rival, "S1 does not hear S* and asks for votes in a new term.");
    }

    #[test]
    fn after_all_suggestions_come_the_course_and_sharing() {
        let mut playback = Playback::new(scenarios::first());
        playback.seek(Time::seconds(1));
        let cluster = ClusterState::of(playback.world());
        let offer = |tried: Tried| hint(&cluster, tried).offer;
        let tried = Tried { crash: true, write: true, back: true, course: false };
        assert_eq!(offer(Tried::default()), Some(Try::CrashLeader));
        assert_eq!(offer(tried), Some(Try::Course));
        assert_eq!(offer(Tried { course: true, ..tried }), Some(Try::Share));
    }
}
