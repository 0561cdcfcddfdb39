//! A message at a moment.

use alloc::string::String;

use raft_core::{Entry, Index, Position, ServerId, Term, Time};
use raft_sim_engine::world::kv_store::Operation;
use raft_sim_engine::world::network::Place;
use raft_sim_scenario::MessageKind;
use raft_sim_scenario::programs::contract;

use super::share;

/// A message in flight, or one that a stop looks back on.
#[derive(Clone, Copy, Debug)]
pub struct MessageState<'a> {
    /// Its number.
    pub id: u64,
    /// Its kind.
    pub kind: MessageKind,
    /// Its JSON, if a program has sent it. The picture calls it by the type in this text.
    pub body: Option<&'a str>,
    /// The sender.
    pub from: Place,
    /// The receiver.
    pub to: Place,
    /// The sender's term; 0 for a client's messages.
    pub term: Term,
    /// The share of its flight that has passed.
    pub share: f64,
    /// Its content.
    pub load: Load<'a>,
    /// For a reply, true if it says yes; `None` for a message that says neither yes nor no.
    pub agrees: Option<bool>,
    /// True for an answer that says no because the state machine has refused the operation.
    pub(crate) refuses_operation: bool,
    /// The result in the answer to a read.
    pub(crate) read: Option<ReadResult<'a>>,
    /// The number of the request that it answers.
    pub(crate) request: Option<u64>,
    /// True if its flight is [routine](raft_sim_engine::world::network::Flight::is_routine). A heartbeat that repeats
    /// entries for a server that is down has the same look.
    pub is_routine: bool,
    /// True for a heartbeat that repeats unacknowledged entries.
    pub(crate) is_repeat: bool,
    /// True if it is held.
    pub is_held: bool,
    /// True if it will be lost, or has been.
    pub is_lost: bool,
    /// True if its link is cut now.
    pub(crate) is_on_cut_link: bool,
    /// True if it plays no part in the story, so that it is only a sign without words.
    pub is_aside: bool,
    /// True if the reader follows it, so that it rests at its receiver once it has arrived.
    pub(crate) is_followed: bool,
    /// True if the reader follows another message, so that this one is only a dot.
    pub(crate) is_muted: bool,
    /// True if the stop is about it, so that it has words even if it is routine.
    pub is_cause: bool,
    /// True if a stop shows it as its author saw it in the sandbox.
    pub(crate) is_as_in_sandbox: bool,
    /// True if the stop is about it although it `is_as_in_sandbox`. `Moment::show_cause` sets both.
    pub(crate) is_named: bool,
    /// True if its flight is over, and it comes from the records.
    pub has_ended: bool,
    /// The entry before those that it carries, or the last entry of a candidate.
    pub position: Option<Position>,
    /// The index that an accepting reply confirms.
    pub acknowledged: Option<Index>,
    /// The share of its flight at which its link was cut, so that it will not arrive.
    pub cut_at: Option<f64>,
}

impl MessageState<'_> {
    /// Creates an empty message that is halfway.
    pub fn new(id: u64, kind: MessageKind, from: Place, to: Place) -> MessageState<'static> {
        MessageState {
            id,
            kind,
            body: None,
            from,
            to,
            term: Term(0),
            share: 0.5,
            load: Load::Nothing,
            agrees: None,
            refuses_operation: false,
            read: None,
            request: None,
            is_routine: matches!(kind, MessageKind::Heartbeat | MessageKind::HeartbeatReply),
            is_repeat: false,
            is_held: false,
            is_lost: false,
            is_on_cut_link: false,
            is_aside: false,
            is_followed: false,
            is_muted: false,
            is_cause: false,
            is_as_in_sandbox: false,
            is_named: false,
            has_ended: false,
            position: None,
            acknowledged: None,
            cut_at: None,
        }
    }

    /// Puts it on its way between two shares of its flight, after a part of the time for that.
    pub fn travel(&mut self, shares: core::ops::Range<f64>, passed: Time, whole: Time) {
        self.share = crate::geometry::mix(shares.start, shares.end, share(passed, whole));
        self.is_held = false;
    }

    /// Returns the end that began its exchange: the sender of a request, or the receiver of a reply.
    pub(crate) fn asker(&self) -> Place {
        if returns_to_asker(self.from, self.to, self.is_reply()) { self.to } else { self.from }
    }

    /// Returns the other end.
    pub(crate) fn asked(&self) -> Place {
        if self.asker() == self.from { self.to } else { self.from }
    }

    /// Returns true if its loss is on record.
    pub(crate) fn was_lost(&self) -> bool {
        self.is_lost && self.has_ended
    }

    /// Returns true if it flies on a link that is cut now. It can still arrive if the link heals in time.
    pub(crate) fn meets_cut(&self) -> bool {
        !self.has_ended && (self.cut_at.is_some() || (self.is_lost && self.is_on_cut_link))
    }

    /// Returns true if it ends at a cross in a still, which does not look ahead.
    pub(crate) fn is_stopped(&self) -> bool {
        self.was_lost() || self.meets_cut()
    }

    /// Returns true if it is lost or will be, unless its link heals.
    pub(crate) fn never_arrives(&self) -> bool {
        self.is_lost || self.cut_at.is_some()
    }

    /// Returns true if a paused picture draws its cross instead of its cut link. That is false for a message that only
    /// happened to be in flight, because a link that the user has just cut must show at once, with its direction.
    pub(crate) fn replaces_cut(&self) -> bool {
        self.is_lost || self.is_cause && self.never_arrives()
    }

    /// Returns true if the description and the figure of a stop name it.
    pub(crate) fn is_subject(&self) -> bool {
        self.is_cause || self.is_named
    }

    /// Returns false for a message that is only a dot.
    pub(crate) fn has_words(&self) -> bool {
        !(self.is_routine || self.is_muted) || self.is_cause
    }

    /// Returns the type in its JSON, if a program has sent it.
    pub(crate) fn program_kind(&self) -> Option<String> {
        self.body.map(contract::kind)
    }

    /// Returns true for a reply, which is hollow.
    pub(crate) fn is_reply(&self) -> bool {
        self.agrees.is_some() || request_of(self.kind) != self.kind
    }
}

/// Returns true if a message goes to the end that began its exchange. With a client, that is always the client.
pub(crate) fn returns_to_asker(from: Place, to: Place, is_reply: bool) -> bool {
    to.server().is_none() || is_reply && from.server().is_some()
}

/// Returns the kind of request that a kind of reply answers, and any other kind itself.
pub fn request_of(kind: MessageKind) -> MessageKind {
    match kind {
        MessageKind::PreVoteReply => MessageKind::PreVote,
        MessageKind::VoteReply => MessageKind::Vote,
        MessageKind::AppendReply => MessageKind::Append,
        MessageKind::HeartbeatReply => MessageKind::Heartbeat,
        MessageKind::SnapshotReply => MessageKind::Snapshot,
        MessageKind::ReadIndexReply => MessageKind::ReadIndex,
        MessageKind::StreamAck => MessageKind::Stream,
        MessageKind::Answer => MessageKind::Request,
        request => request,
    }
}

/// The result of a read, on its way to the client.
#[derive(Clone, Copy, Debug)]
pub(crate) struct ReadResult<'a> {
    pub value: Option<&'a str>,
    pub is_stale: bool,
}

/// The content of a message.
#[derive(Clone, Copy, Debug)]
pub enum Load<'a> {
    /// Nothing that the picture shows.
    Nothing,
    /// Entries, and the index of the first one.
    Entries(Index, &'a [Entry]),
    /// A snapshot, and its last index.
    Snapshot(Index),
    /// A client's operation.
    Operation(&'a Operation),
    /// The first and the last index of entries whose content is no longer known.
    Range(Index, Index),
}

/// The result of comparing the `prevLogIndex` and `prevLogTerm` of a request with its receiver's log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ConsistencyCheck {
    /// The receiver.
    pub server: ServerId,
    /// The `prevLogIndex`.
    pub index: Index,
    /// True if the receiver has that entry.
    pub passes: bool,
}
