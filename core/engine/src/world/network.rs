//! The network between servers and clients: messages in flight, cut links and held messages.
//!
//! The page draws the deliveries of the world's event queue. There is no second list of messages.

use alloc::collections::BTreeSet;
use alloc::sync::Arc;
use alloc::vec::Vec;

use raft_core::compact::SortedMap;
use raft_core::{Envelope, Message, ServerId, Time, clone_by_field};
use raft_paxos::Vote;
use raft_sim_scenario::MessageKind;

use super::flood_guard::FloodGuard;
use super::kv_store::{ClientId, Operation, Outcome};
use super::lane_queue::LaneQueue;

/// The assumed size of a client's request, and of its answer.
const CLIENT_MESSAGE_BYTES: usize = 64;

/// An end of a link.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Place {
    /// A server.
    Server(ServerId),
    /// A client.
    Client(ClientId),
}

/// The content of a message.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Parcel {
    /// A message of Raft. Multi-Paxos has the same ones: see [`Flight::vote`].
    Raft(Envelope),
    /// A client's request.
    Request {
        /// The client's serial number.
        serial: u64,
        /// The number of attempts of the client for this request, from 1.
        tries: u32,
        /// The operation.
        operation: Operation,
    },
    /// A server's answer.
    Answer {
        /// The serial number of the request.
        serial: u64,
        /// The number of the attempt that is answered.
        tries: u32,
        /// The answer.
        reply: Reply,
    },
    /// A message between two programs.
    Program {
        /// The kind of Raft's message that it resembles.
        kind: MessageKind,
        /// The message, as the program wrote it.
        body: Arc<str>,
    },
}

/// A queue of messages on a link. A link transmits the messages of one lane one after another.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Lane {
    /// Requests and their replies.
    Messages,
    /// The entries of a stream. They are sent in small frames, so other messages do not wait for them.
    Stream,
}

impl Parcel {
    /// Returns its kind.
    #[inline]
    pub fn kind(&self) -> MessageKind {
        match self {
            Parcel::Raft(envelope) => envelope.message.kind().into(),
            Parcel::Request { .. } => MessageKind::Request,
            Parcel::Answer { .. } => MessageKind::Answer,
            Parcel::Program { kind, .. } => *kind,
        }
    }

    /// Returns the approximate size on the wire in bytes.
    pub fn size(&self) -> usize {
        match self {
            Parcel::Raft(envelope) => envelope.message.size(),
            Parcel::Request { .. } | Parcel::Answer { .. } => CLIENT_MESSAGE_BYTES,
            Parcel::Program { body, .. } => body.len(),
        }
    }

    /// Returns true for a reply that says yes, and false for one that says no.
    pub fn agrees(&self) -> Option<bool> {
        let message = match self {
            Parcel::Raft(envelope) => &envelope.message,
            Parcel::Request { .. } | Parcel::Program { .. } => return None,
            Parcel::Answer { reply: Reply::NotLeader(_), .. } => return Some(false),
            Parcel::Answer { reply: Reply::Outcome(outcome), .. } => {
                return Some(!matches!(outcome, Outcome::Mismatch(_) | Outcome::OldToken | Outcome::Expired));
            }
        };

        match message {
            Message::RequestVoteReply { refused } | Message::PreVoteReply { refused, .. } => Some(refused.is_none()),
            Message::AppendAccepted { .. } | Message::StreamAck { .. } => Some(true),
            // A follower that lacks earlier chunks, for example after a restart, has not taken this one.
            Message::PieceAccepted { offset, received, .. } => Some(received > offset),
            Message::AppendRefused { .. } | Message::StreamReset { .. } => Some(false),
            Message::ReadIndexReply { index, .. } => Some(index.is_some()),
            _ => None,
        }
    }

    /// Returns the number of its entries.
    pub(crate) fn entries(&self) -> usize {
        match self {
            Parcel::Raft(Envelope {
                message: Message::AppendEntries { entries, .. } | Message::StreamEntries { entries, .. },
                ..
            }) => entries.len(),
            _ => 0,
        }
    }

    /// Returns the lane that carries it.
    pub fn lane(&self) -> Lane {
        match self {
            Parcel::Raft(Envelope { message: Message::StreamEntries { .. }, .. }) => Lane::Stream,
            _ => Lane::Messages,
        }
    }
}

/// The answer of a server to a client.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Reply {
    /// The command was applied, with this outcome.
    Outcome(Outcome),
    /// This server is not the leader. It may know the leader.
    NotLeader(Option<ServerId>),
}

/// The reason why a message is lost.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Loss {
    /// Random loss.
    Chance,
    /// The link is cut.
    Cut,
    /// The receiver is down.
    Down,
    /// Dropped manually.
    Dropped,
}

/// A message in flight.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Flight {
    /// The number of the message, unique in the run.
    pub id: u64,
    /// The sender.
    pub from: Place,
    /// The receiver.
    pub to: Place,
    /// The time at which it was sent.
    pub sent: Time,
    /// The time at which it arrives, unless it is lost or held.
    pub due: Time,
    /// The time at which the message was stopped, if it is held. It gives the position of the message.
    pub held: Option<Time>,
    /// The reason for its loss, if it will be lost. The message disappears before it arrives.
    pub lost: Option<Loss>,
    /// True if the message has reached a receiver that was paused or blocked by a disk write, and waits there.
    pub waited: bool,
    /// The content.
    pub parcel: Parcel,
    /// The entries that a granted vote carries in Multi-Paxos.
    pub vote: Option<Arc<Vote>>,
    /// The ID of the request that it answers, if it is a reply.
    pub request: Option<u64>,
    /// True for a heartbeat without entries, and for the reply that accepts one.
    pub is_routine: bool,
}

impl Flight {
    /// Returns the approximate size on the wire in bytes.
    pub fn size(&self) -> usize {
        self.vote.as_ref().map_or_else(|| self.parcel.size(), |vote| vote.size())
    }

    /// Returns its kind.
    pub fn kind(&self) -> MessageKind {
        self.parcel.kind()
    }

    /// Returns its progress at a time, in thousandths of the distance.
    pub fn progress(&self, now: Time) -> u64 {
        let elapsed = self.held.unwrap_or(now).since(self.sent).0;
        let travel_time = self.due.since(self.sent).0;
        // A message without travel time is shown halfway.
        elapsed.saturating_mul(1_000).checked_div(travel_time).map_or(500, |part| part.min(1_000))
    }

    /// Returns the time of its next event: it arrives, or it is lost.
    pub fn ends(&self) -> Time {
        match self.lost {
            // A lost message disappears after 60% of its way.
            Some(_) => self.sent + Time(self.due.since(self.sent).0 * 6 / 10),
            None => self.due,
        }
    }
}

/// A rule that holds messages from now on.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Hold {
    /// The link, or `None` for all links.
    pub link: Option<(Place, Place)>,
    /// The kind of message, or `None` for all kinds.
    pub kind: Option<MessageKind>,
}

impl Hold {
    /// Returns true if the rule applies to a message.
    pub fn matches(&self, flight: &Flight) -> bool {
        self.link.is_none_or(|link| link == (flight.from, flight.to))
            && self.kind.is_none_or(|kind| kind == flight.kind())
    }

    /// Returns true if the rule applies to every message to which `other` applies.
    pub(super) fn covers(&self, other: &Hold) -> bool {
        self.link.is_none_or(|link| other.link == Some(link)) && self.kind.is_none_or(|kind| other.kind == Some(kind))
    }
}

/// The state of the network without the messages in flight.
#[derive(PartialEq, Eq, Hash, Debug, Default)]
pub struct Network {
    /// The cut links, by direction.
    pub cuts: BTreeSet<(ServerId, ServerId)>,
    /// The rules that hold new messages.
    pub holds: Vec<Hold>,
    /// The held messages in sending order.
    pub held: Vec<Arc<Flight>>,
    /// The lanes that have had a limited bandwidth or ordered messages.
    pub(super) lanes: SortedMap<(Place, Place, Lane), LaneQueue>,
    /// The time of the last messages, with the number of messages on each link at that time. It gives several messages
    /// on one link at one time different random numbers.
    sent_at: Time,
    sent_now: Vec<((Place, Place), u64)>,
    pub(super) flood_guard: FloodGuard,
    /// The first message that was dropped because there were too many.
    pub(crate) full: Option<Full>,
}

/// The time at which the network had too many messages.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(crate) struct Full {
    pub(crate) since: Time,
    /// True if the event log contains it.
    pub(crate) is_reported: bool,
}

clone_by_field!(Network { cuts, holds, held, lanes, sent_at, sent_now, flood_guard, full });

impl Network {
    /// Returns true if a link is cut in this direction.
    pub fn is_cut(&self, from: Place, to: Place) -> bool {
        match (from, to) {
            (Place::Server(from), Place::Server(to)) => self.cuts.contains(&(from, to)),
            _ => false,
        }
    }

    /// Returns true if the network holds a message, or will hold new ones.
    pub(crate) fn is_held_up(&self) -> bool {
        !self.holds.is_empty() || !self.held.is_empty()
    }

    /// Returns the remaining time of the longest queue in front of a link.
    pub(crate) fn longest_queue(&self, now: Time) -> Time {
        self.lanes.values().map(|lane| lane.backlog(now)).max().unwrap_or(Time::ZERO)
    }

    /// Counts the messages of one link at one instant, from 0.
    pub(crate) fn ordinal(&mut self, from: Place, to: Place, now: Time) -> u64 {
        if self.sent_at != now {
            self.sent_at = now;
            self.sent_now.clear();
        }

        match self.sent_now.iter_mut().find(|(link, _)| *link == (from, to)) {
            Some((_, count)) => {
                *count += 1;
                *count - 1
            }
            None => {
                self.sent_now.push(((from, to), 1));
                0
            }
        }
    }
}

/// Returns the links that a partition into `groups` cuts.
pub fn links_between(groups: &[Vec<ServerId>]) -> BTreeSet<(ServerId, ServerId)> {
    let group_of = |id: &ServerId| groups.iter().position(|group| group.contains(id));
    let all = || groups.iter().flatten().copied();
    let links = all().flat_map(|from| all().map(move |to| (from, to)));

    // `collect` sorts its items first, which would add a sort to the WebAssembly download.
    let mut cut = BTreeSet::new();
    cut.extend(links.filter(|(from, to)| group_of(from) != group_of(to)));
    cut
}

impl Place {
    /// Returns the server, or `None` for a client.
    pub fn server(self) -> Option<ServerId> {
        match self {
            Place::Server(id) => Some(id),
            Place::Client(_) => None,
        }
    }

    /// Returns the number that identifies it in random numbers and digests, so it is frozen. The offset keeps clients
    /// apart from servers.
    pub(crate) fn number(self) -> u64 {
        match self {
            Place::Server(id) => u64::from(id.0),
            Place::Client(id) => 1_000 + u64::from(id.0),
        }
    }
}

verbatim!(Place);

impl core::fmt::Display for Place {
    fn fmt(&self, f: &mut core::fmt::Formatter<'_>) -> core::fmt::Result {
        match self {
            Place::Server(id) => id.fmt(f),
            Place::Client(id) => id.fmt(f),
        }
    }
}
