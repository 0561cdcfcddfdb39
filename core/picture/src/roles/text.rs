//! The words of the diagram of the roles. The words on an arrow continue the name of a server.

use raft_core::ServerId;
use raft_sim_engine::world::node_host::Condition;
use raft_sim_scenario::text::Text;

use super::{Cause, Role, Transition};
use crate::moment::ServerState;

pub const NOT_RAFT: &str = "This diagram shows the roles of Raft, but these servers run Multi-Paxos.";

pub const NO_CAUSES: &str = "A program does not report why its role changes.";

pub const TIMER: &str = "A server times out when its ring is empty.";

pub fn old_leader(old: &ServerState<'_>, newest: ServerId) -> Text {
    text!("{server} still leads term {term}: it is cut off from {newest}.", server = old.id, term = old.term, newest)
}

pub fn title(role: Role) -> &'static str {
    match role {
        Role::Follower => "Follower",
        Role::PreCandidate => "Pre-vote",
        Role::Candidate => "Candidate",
        Role::Leader => "Leader",
        Role::NonVoter => "Non-voter",
        Role::Crashed => "Crashed",
    }
}

/// Returns the words on an arrow that is not lit: its usual causes.
pub fn usual_causes(from: Role, to: Role, has_check_quorum: bool) -> &'static str {
    match (from, to) {
        (Role::Leader, _) if has_check_quorum => "sees a higher term, or hears from no majority",
        (Role::Leader, _) => cause(from, Cause::HigherTerm),
        (_, Role::Follower) => "hears from a leader, or sees a higher term",
        (_, Role::Leader) => cause(from, Cause::Votes),
        (Role::PreCandidate, Role::Candidate) => cause(from, Cause::PreVotes),
        _ => cause(from, Cause::Timeout),
    }
}

/// Returns the words for the cause for which a server leaves a role.
pub fn cause(from: Role, cause: Cause) -> &'static str {
    match cause {
        Cause::Timeout if from == Role::Follower => "times out before it hears from a leader",
        Cause::Timeout => "times out again",
        Cause::TimeoutNow => "gets TimeoutNow from the leader",
        Cause::PreVotes => "wins the pre-vote",
        Cause::Votes => "gets votes from a majority",
        Cause::Leader => "hears from a leader",
        Cause::HigherTerm => "sees a higher term",
        Cause::LostQuorum => "hears from no majority (CheckQuorum)",
        Cause::Removed => "is no longer a voter",
        Cause::NeverLeads => "may not lead",
        Cause::Crash => "crashes",
        Cause::Restart => "restarts",
    }
}

/// Returns the cause of a transition with the name of its server.
pub fn event(transition: Transition) -> Text {
    text!("{server} {does}", server = transition.server, does = cause(transition.from, transition.cause))
}

pub fn transition(transition: Transition, names_cause: bool) -> Text {
    let (from, to) = (title(transition.from), title(transition.to));
    if names_cause {
        text!("Latest change, from {from} to {to}: {event}.", from, to, event = event(transition))
    } else {
        text!("Latest change, from {from} to {to}: {event}.", from, to, event = transition.server)
    }
}

pub fn occupants<'a>(role: Role, servers: impl Iterator<Item = &'a ServerState<'a>>) -> Text {
    let with_term = |state: &ServerState<'_>| match state.condition {
        Condition::Paused => text!("{server} (term {term}, paused)", server = state.id, term = state.term),
        _ => text!("{server} (term {term})", server = state.id, term = state.term),
    };
    text!("{role}: {servers}.", role = title(role), servers = Text::list(servers.map(with_term)))
}
