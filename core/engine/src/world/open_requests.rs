//! The request that each reply answers. Raft's messages do not say it, so the host of a server keeps track.
//!
//! A reply leaves in one of three ways:
//!
//! - At once, in the step that handles its request.
//! - From the node's queue of messages that wait for the disk. The host keeps a queue of their requests beside it.
//! - At any later time, with a [`Tag`] that its request had too, such as a client's serial number.
//!
//! The queue of a program is not visible, so its reply counts as one to the latest request.

use alloc::collections::VecDeque;

use raft_core::{Message, ReadId, Term, clone_by_field};
use raft_sim_scenario::{MessageKind, Protocol};

use super::network::{Flight, Parcel, Place};
use super::node_host::Server;
use crate::world::World;

/// The most tagged requests that a server remembers. Some never get a reply, so the oldest is forgotten.
const MAX_TAGGED: usize = 64;

/// A request that a server has received.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(super) struct OpenRequest {
    /// The ID of its flight.
    pub(super) id: u64,
    from: Place,
    is_routine: bool,
}

/// The field that a reply repeats from its request.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
enum Tag {
    /// The attempt of a client.
    Attempt { serial: u64, tries: u32 },
    /// The read that a follower has forwarded.
    Read(ReadId),
    /// The term of a vote in Multi-Paxos.
    Ballot(Term),
}

/// The requests that a running server may still answer.
#[derive(PartialEq, Eq, Hash, Debug, Default)]
pub(crate) struct OpenRequests {
    /// The latest request, until the node's next step with another input.
    latest: Option<OpenRequest>,
    /// For each message that waits for the disk, the request during which it was queued.
    withheld: VecDeque<Option<OpenRequest>>,
    /// The number of the first of these that the node has released, and that are not sent yet.
    released: usize,
    /// The requests with a tag, oldest first.
    tagged: VecDeque<(Tag, OpenRequest)>,
}

clone_by_field!(OpenRequests { latest, withheld, released, tagged });

impl OpenRequests {
    /// Follows a step of the node, after which `withheld` messages wait for the disk.
    #[inline]
    pub(super) fn follow_step(&mut self, is_of_message: bool, withheld: usize) {
        if !is_of_message {
            self.latest = None;
        }

        self.released = self.withheld.len().saturating_sub(withheld);
        while self.withheld.len() < withheld {
            self.withheld.push_back(self.latest);
        }
    }

    /// Removes the request with this tag. Of several copies, that is the one being handled, or else the oldest.
    fn take_tagged(&mut self, tag: Tag, from: Place) -> Option<OpenRequest> {
        let fits = |(other, request): &(Tag, OpenRequest)| *other == tag && request.from == from;
        let is_latest = self.tagged.back().is_some_and(|last| fits(last) && Some(last.1) == self.latest);
        let index = if is_latest { self.tagged.len() - 1 } else { self.tagged.iter().position(fits)? };
        self.tagged.remove(index).map(|(_, request)| request)
    }
}

impl World {
    /// Notes a message that a server is about to handle.
    #[inline]
    pub(super) fn open_request(&mut self, flight: &Flight) {
        let is_paxos = self.protocol() == Protocol::MultiPaxos;
        let Some(process) = flight.to.server().and_then(|id| self.process_mut(id)) else { return };
        let requests = &mut process.requests;
        if is_reply(flight.kind()) {
            requests.latest = None;
            return;
        }

        let request = OpenRequest { id: flight.id, from: flight.from, is_routine: flight.is_routine };
        requests.latest = Some(request);
        if let Some(tag) = tag_of(&flight.parcel, is_paxos) {
            if requests.tagged.len() == MAX_TAGGED {
                requests.tagged.pop_front();
            }
            requests.tagged.push_back((tag, request));
        }
    }

    /// Returns the request that a message answers. Call it once for each message that is sent, in their order.
    #[inline]
    pub(super) fn close_request(&mut self, from: Place, to: Place, parcel: &Parcel) -> Option<OpenRequest> {
        let is_paxos = self.protocol() == Protocol::MultiPaxos;
        let requests = &mut self.process_mut(from.server()?)?.requests;

        let mut cause = requests.latest;
        if requests.released > 0 && to.server().is_some() {
            requests.released -= 1;
            cause = requests.withheld.pop_front().flatten();
        }
        if !is_reply(parcel.kind()) {
            return None;
        }

        match tag_of(parcel, is_paxos) {
            Some(tag) => requests.take_tagged(tag, to),
            None => cause.filter(|request| request.from == to),
        }
    }
}

impl Server {
    /// Returns true if the reply to the message with this ID waits for the server's disk.
    pub fn withholds_reply_to(&self, request: u64) -> bool {
        let withheld = self.process().into_iter().flat_map(|process| &process.requests.withheld);
        withheld.flatten().any(|open| open.id == request)
    }
}

/// Returns true for a heartbeat without entries, and for the reply that accepts one. `request` is the one that the
/// message answers.
#[inline]
pub(super) fn is_routine(parcel: &Parcel, request: Option<OpenRequest>) -> bool {
    match parcel.kind() {
        MessageKind::Heartbeat | MessageKind::HeartbeatReply => true,
        MessageKind::Stream => matches!(parcel, Parcel::Raft(_)) && parcel.entries() == 0,
        _ => request.is_some_and(|request| request.is_routine) && parcel.agrees() == Some(true),
    }
}

fn is_reply(kind: MessageKind) -> bool {
    use MessageKind::*;
    let is_of_replication = matches!(kind, AppendReply | HeartbeatReply | SnapshotReply | StreamAck);
    is_of_replication || matches!(kind, PreVoteReply | VoteReply | ReadIndexReply | Answer)
}

#[inline]
fn tag_of(parcel: &Parcel, is_paxos: bool) -> Option<Tag> {
    match parcel {
        Parcel::Request { serial, tries, .. } | Parcel::Answer { serial, tries, .. } => {
            Some(Tag::Attempt { serial: *serial, tries: *tries })
        }
        Parcel::Raft(envelope) => match envelope.message {
            Message::ReadIndex { id } | Message::ReadIndexReply { id, .. } => Some(Tag::Read(id)),
            // A refusal leaves at once, and has another term.
            Message::RequestVote { .. } | Message::RequestVoteReply { refused: None } if is_paxos => {
                Some(Tag::Ballot(envelope.term))
            }
            _ => None,
        },
        Parcel::Program { .. } => None,
    }
}
