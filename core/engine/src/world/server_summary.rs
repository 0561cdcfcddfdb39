//! The state of a server that metrics and checks compare before and after each of its steps.

use raft_core::{Brief, Index, Input, Kind, RoleName, ServerId, Term};

use super::participant::Participant;

/// A summary of a server's state. A *step* is the handling of one input.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) struct ServerSummary {
    pub(crate) role: RoleName,
    pub(crate) term: Term,
    pub(crate) leader: Option<ServerId>,
    /// The index of its last log entry.
    pub(crate) last: Index,
    pub(crate) commit: Index,
    /// The index of the entry with its current configuration.
    pub(crate) members_index: Index,
}

impl ServerSummary {
    pub(crate) fn of(node: &Participant) -> ServerSummary {
        let Brief { role, term, leader, last, commit, members_index } = node.brief();
        ServerSummary { role, term, leader, last: last.index, commit, members_index }
    }

    /// Returns the term if the server is the leader.
    pub(crate) fn leads(&self) -> Option<Term> {
        (self.role == RoleName::Leader).then_some(self.term)
    }
}

/// Returns the sender of an input that shows a follower that its leader is alive.
#[inline]
pub(crate) fn heartbeat_sender(input: &Input) -> Option<ServerId> {
    let Input::Message(envelope) = input else { return None };
    match envelope.message.kind() {
        Kind::Append | Kind::Heartbeat | Kind::Snapshot | Kind::Stream => Some(envelope.from),
        _ => None,
    }
}
