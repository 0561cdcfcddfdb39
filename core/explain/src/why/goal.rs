//! The goal of a search for steps: when it is reached, and which steps can contribute to it.

use alloc::boxed::Box;

use raft_core::{Index, Position, ServerId};
use raft_sim_engine::world::World;
use raft_sim_engine::world::client::Verdict;
use raft_sim_engine::world::kv_store::ClientId;
use raft_sim_engine::world::network::{Flight, Parcel, Place};
use raft_sim_engine::world::node_host::Server;
use raft_sim_scenario::{Predicate, Protocol};

use super::Question;
use super::distance::is_behind;
use crate::facts::reports;

/// A condition to achieve.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Goal {
    /// This server is the leader.
    Leads(ServerId),
    /// Any server is the leader.
    SomeLeader,
    /// A server knows that this entry is committed. With term 0, any entry at the index counts.
    Committed(Position),
    /// This server knows that the entry is committed.
    Known(ServerId, Position),
    /// The client has the answer to the operation with this number; `None` for all its operations.
    Answered(ClientId, Option<u64>),
    /// The condition holds.
    Holds(Box<Predicate>),
}

impl Goal {
    /// Returns the goal of a question.
    pub fn of(question: Question, world: &World) -> Goal {
        match question {
            Question::NotLeader(id) => Goal::Leads(id),
            Question::NoLeader => Goal::SomeLeader,
            Question::NotCommitted(index) => Goal::Committed(entry_at_index(world, index)),
            Question::NotKnown(id, index) => Goal::Known(id, entry_at_index(world, index)),
            Question::Waits(client, serial) => Goal::Answered(client, serial),
        }
    }

    /// Returns true if the goal is reached.
    pub fn is_reached(&self, world: &World) -> bool {
        match self {
            Goal::Leads(id) => world.server(*id).is_some_and(Server::leads),
            Goal::SomeLeader => world.leader().is_some(),
            Goal::Committed(at) if world.has_programs() => reports::is_committed(world, *at) == Some(true),
            Goal::Committed(at) => {
                let committed = world.checker().committed_term(at.index);
                is_known(world, *at) || committed.is_some_and(|term| at.term.0 == 0 || term == at.term)
            }
            Goal::Known(id, at) => world.server(*id).is_some_and(|server| knows(world, server, *at)),
            Goal::Answered(id, None) => world.client(*id).is_some_and(|client| client.current.is_none()),
            Goal::Answered(id, Some(serial)) => {
                let Some(client) = world.client(*id) else { return false };
                let result = client.calls(*serial).last().and_then(|call| call.result.as_ref());
                result.is_some_and(|(_, verdict)| !matches!(verdict, Verdict::Unknown))
            }
            Goal::Holds(predicate) => world.holds(predicate),
        }
    }

    /// Returns true if a message can contribute to the goal. A message of an older term cannot (§5.1).
    pub(super) fn concerns(&self, world: &World, flight: &Flight) -> bool {
        if let (Parcel::Raft(envelope), Place::Server(to)) = (&flight.parcel, flight.to)
            && world.server(to).is_some_and(|server| envelope.term < server.term())
        {
            return false;
        }

        match self {
            // A server that can win a vacant leadership needs only its own messages.
            Goal::Leads(id) if world.leader().is_none() && !is_behind(world, *id) => {
                [flight.from, flight.to].contains(&Place::Server(*id))
            }
            Goal::Answered(..) | Goal::Holds(_) => true,
            _ => flight.from.server().is_some() && flight.to.server().is_some(),
        }
    }

    /// Returns true if an election of this server can contribute to the goal.
    pub(super) fn wants_to_stand(&self, world: &World, id: ServerId) -> bool {
        match self {
            // A server whose log is too old to win must first get entries from another leader.
            Goal::Leads(server) => *server == id || is_behind(world, *server),
            Goal::SomeLeader | Goal::Holds(_) => true,
            // A leader steps down when it hears of a higher term, so a server with such a term needs another leader.
            _ => world.leading().is_none_or(|leader| world.servers().iter().any(|other| other.term() > leader.term())),
        }
    }
}

/// Returns the entry that a question about an index means: the committed one, otherwise the leader's, otherwise the
/// newest. If there is none, the result has term 0, which matches any entry at the index.
pub(crate) fn entry_at_index(world: &World, index: Index) -> Position {
    // The next leader of Multi-Paxos gives the entry another term.
    if world.protocol() == Protocol::MultiPaxos {
        return Position { index, ..Position::default() };
    }

    let entry_of = |server: &Server| server.log().position(index);
    let known_committed = world.servers().iter().filter(|server| server.commit() >= index).find_map(entry_of);
    let committed = world.checker().committed_term(index).map(|term| Position { term, index });
    let of_leader = world.leading().and_then(entry_of);
    let entries = || world.servers().iter().filter_map(entry_of);
    // No program applies an empty entry, so one can be committed while a cut-off leader has another in its place.
    let may_be_committed = |entry: &Position| reports::is_committed(world, *entry) != Some(false);
    let unreported = if world.has_programs() { entries().filter(may_be_committed).max() } else { None };

    let entry = known_committed.or(committed).or(unreported).or(of_leader).or(entries().max());
    entry.unwrap_or(Position { index, ..Position::default() })
}

/// Returns true if any server that is up knows that an entry is committed.
pub(super) fn is_known(world: &World, at: Position) -> bool {
    world.servers().iter().any(|server| knows(world, server, at))
}

/// Returns true if a server knows that an entry is committed. Its snapshot contains the committed entries.
fn knows(world: &World, server: &Server, at: Position) -> bool {
    let term = || world.term_of_entry(server, at.index).or_else(|| world.checker().committed_term(at.index));
    server.commit() >= at.index && term().is_none_or(|term| at.term.0 == 0 || term == at.term)
}
