//! The thing that a stop points at, looked up in its world.

use raft_core::{Position, ServerId};
use raft_sim_engine::world::World;
use raft_sim_scenario::pointer::Pointer;

/// A part of a moment that its author points at.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Pointed {
    /// A server.
    Server(ServerId),
    /// An entry, in each log that has it.
    Entry(Position),
    /// A message, by its number.
    Message(u64),
}

impl Pointed {
    /// Returns the target of a pointer; `None` if the world does not have it.
    pub fn of(world: &World, pointer: &Pointer) -> Option<Pointed> {
        match pointer {
            Pointer::Server(id) => world.server(*id).map(|_| Pointed::Server(*id)),
            Pointer::Entry(at) => {
                world.servers().iter().any(|server| server.log().holds(*at)).then_some(Pointed::Entry(*at))
            }
            Pointer::Message(select) => world.one_selected(select).ok().map(Pointed::Message),
        }
    }

    /// Returns the position, if it is an entry.
    pub fn entry(self) -> Option<Position> {
        if let Pointed::Entry(at) = self { Some(at) } else { None }
    }

    /// Returns the number, if it is a message.
    pub fn message(self) -> Option<u64> {
        if let Pointed::Message(id) = self { Some(id) } else { None }
    }
}
