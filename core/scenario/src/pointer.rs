//! The statement `point`: the thing that the author of a stop points at.

use core::fmt;

use raft_core::{Position, ServerId};

use crate::ast::{Action, End, Scenario, Select, Step, Who};

/// The target of a `point` line.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Pointer {
    /// A server.
    Server(ServerId),
    /// An entry, in each log that has it.
    Entry(Position),
    /// A message that has not arrived yet.
    Message(Select),
}

impl fmt::Display for Pointer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Pointer::Server(server) => write!(f, "point {server}"),
            Pointer::Entry(at) => write!(f, "point entry {} term {}", at.index, at.term),
            Pointer::Message(select) => write!(f, "point {select}"),
        }
    }
}

impl Pointer {
    /// Returns true if it names no server but these.
    fn is_among(&self, servers: &[ServerId]) -> bool {
        let is_gone = |end: End| matches!(end, End::Server(Who::Server(id)) if !servers.contains(&id));
        match self {
            Pointer::Server(id) => servers.contains(id),
            Pointer::Entry(_) => true,
            Pointer::Message(select) => select.link.is_none_or(|(from, to)| !is_gone(from) && !is_gone(to)),
        }
    }
}

impl Step {
    /// Returns the pointer of its stop.
    pub fn pointer(&self) -> Option<&Pointer> {
        self.actions.iter().find_map(|action| match action {
            Action::Stop { pointer, .. } => pointer.as_ref(),
            _ => None,
        })
    }

    /// Sets or removes the pointer of its stop. A step without a `stop` takes none.
    pub fn set_pointer(&mut self, mut new: Option<Pointer>) {
        for action in &mut self.actions {
            if let Action::Stop { pointer, .. } = action {
                *pointer = new.take();
            }
        }
    }
}

impl Scenario {
    /// Removes each pointer at a server that is gone, which the parser would refuse.
    pub fn drop_stale_pointers(&mut self) {
        let servers = [&self.servers[..], &self.learners, &self.spares, &self.newcomers()].concat();
        for step in &mut self.steps {
            if step.pointer().is_some_and(|pointer| !pointer.is_among(&servers)) {
                step.set_pointer(None);
            }
        }
    }
}

/// Returns the text of a step's first `stop`.
pub fn caption_of(step: &Step) -> Option<&str> {
    step.actions.iter().find(|action| matches!(action, Action::Stop { .. }))?.caption()
}
