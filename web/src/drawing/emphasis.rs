//! Facts and their emphasis. Plain data.
//!
//! A [`Fact`] is a part of the run that the reader can point at, such as an entry. Its [`Emphasis`] lists everything
//! that is then marked in the picture, the space-time diagram and the event list, such as the messages with that entry.

mod search;
mod span;
mod hit_test;

use std::fmt;

use raft_core::{Index, Position, ServerId, Term, Time};
use raft_sim_engine::world::event_log::Trip;
use raft_sim_engine::world::kv_store::ClientId;
use raft_sim_engine::world::network::Place;
use raft_sim_explain::inspect::Subject;

pub use hit_test::at;

/// A part of the run that can be emphasized.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Fact {
    /// A server.
    Server(ServerId),
    /// A client.
    Client(ClientId),
    /// A message, by its number. It can be in flight or have ended.
    Message(u64),
    /// An entry, on any server.
    Entry(Position),
    /// An event of the run, by its number.
    Event(u64),
    /// A request of a client, by its serial number. A retry is the same request.
    Call(ClientId, u64),
}

/// The form of the `data-fact` attribute: `s1`, `c1`, `m17`, `e4.2` (index and term), `v812`, `a1.3` (client and serial
/// number).
impl fmt::Display for Fact {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (sign, number) = match self {
            Fact::Server(id) => ('s', id.0.into()),
            Fact::Client(id) => ('c', id.0.into()),
            Fact::Message(id) => ('m', *id),
            Fact::Entry(at) => return write!(f, "e{}.{}", at.index.0, at.term.0),
            Fact::Event(event) => ('v', *event),
            Fact::Call(client, serial) => return write!(f, "a{}.{serial}", client.0),
        };
        write!(f, "{sign}{number}")
    }
}

impl Fact {
    /// Returns the fact of a server or a client.
    pub(crate) fn of_endpoint(endpoint: Place) -> Fact {
        match endpoint {
            Place::Server(id) => Fact::Server(id),
            Place::Client(id) => Fact::Client(id),
        }
    }

    /// Parses the `data-fact` attribute of an element.
    pub fn read(text: &str) -> Option<Fact> {
        let rest = text.get(1..)?;
        Some(match text.as_bytes()[0] {
            b's' => Fact::Server(ServerId(rest.parse().ok()?)),
            b'c' => Fact::Client(ClientId(rest.parse().ok()?)),
            b'm' => Fact::Message(rest.parse().ok()?),
            b'e' => {
                let (index, term) = rest.split_once('.')?;
                Fact::Entry(Position { term: Term(term.parse().ok()?), index: Index(index.parse().ok()?) })
            }
            b'v' => Fact::Event(rest.parse().ok()?),
            b'a' => {
                let (client, serial) = rest.split_once('.')?;
                Fact::Call(ClientId(client.parse().ok()?), serial.parse().ok()?)
            }
            _ => return None,
        })
    }

    /// Returns the subject whose card explains it.
    pub fn subject(self) -> Option<Subject> {
        match self {
            Fact::Server(id) => Some(Subject::Server(id)),
            Fact::Client(id) | Fact::Call(id, _) => Some(Subject::Client(id)),
            Fact::Entry(at) => Some(Subject::Entry(at)),
            Fact::Message(_) | Fact::Event(_) => None,
        }
    }

    /// Returns its kind, as the stylesheet names it.
    pub fn kind(self) -> &'static str {
        match self {
            Fact::Server(_) => "server",
            Fact::Client(_) => "client",
            Fact::Message(_) => "message",
            Fact::Entry(_) => "entry",
            Fact::Event(_) => "event",
            Fact::Call(..) => "call",
        }
    }
}

/// The emphasized facts.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Focus {
    /// The fact under the pointer or the keyboard focus.
    pub pointed: Option<Fact>,
    /// The fact that a click keeps emphasized.
    pub pinned: Option<Fact>,
}

impl Focus {
    /// Returns the emphasized fact: the one under the pointer, otherwise the one that a click keeps.
    pub fn shown(self) -> Option<Fact> {
        self.pointed.or(self.pinned)
    }

    /// Returns the emphasized fact if it is an entry.
    pub fn entry(self) -> Option<Position> {
        if let Fact::Entry(at) = self.shown()? { Some(at) } else { None }
    }
}

/// A message that has ended.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct EndedMessage {
    /// The message.
    pub trip: Trip,
    /// The time of its end.
    pub at: Time,
    /// True if the message was lost.
    pub lost: bool,
}

/// Everything that is emphasized together with a fact.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Emphasis {
    /// The fact; `None` if nothing is emphasized.
    pub fact: Option<Fact>,
    /// Servers: nodes, rows and lines.
    pub servers: Vec<ServerId>,
    /// Clients: boxes and lines.
    pub clients: Vec<ClientId>,
    /// Messages in flight.
    pub messages: Vec<u64>,
    /// Messages that have ended.
    pub ended_messages: Vec<EndedMessage>,
    /// Cells of the logs, on any server.
    pub entries: Vec<Position>,
    /// Lines of the event list, by their events, in order.
    pub events: Vec<u64>,
    /// Requests of clients: bars in the space-time diagram, and lines of the client's history.
    pub calls: Vec<(ClientId, u64)>,
    /// Marks in the space-time diagram.
    pub marks: Vec<(Time, Place)>,
}

impl Emphasis {
    /// Returns true if an element with this fact is emphasized.
    pub fn has(&self, fact: Fact) -> bool {
        match fact {
            Fact::Server(id) => self.servers.contains(&id),
            Fact::Client(id) => self.clients.contains(&id),
            Fact::Message(id) => self.messages.contains(&id),
            Fact::Entry(at) => self.entries.contains(&at),
            Fact::Event(event) => self.events.binary_search(&event).is_ok(),
            Fact::Call(client, serial) => self.calls.contains(&(client, serial)),
        }
    }
}

#[cfg(test)]
mod tests;
