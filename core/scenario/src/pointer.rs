//! The statement `point`: the thing that the author of a stop points at.

use alloc::string::String;
use alloc::vec::Vec;
use core::fmt;

use raft_core::{Position, ServerId};

use crate::ast::{Action, Scenario, Select, Step};

/// The target of a `point` line.
#[derive(Clone, PartialEq, Eq, Debug)]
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

/// The pointers of a story, sorted by their keys.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Pointers(Vec<(StopKey, Pointer)>);

/// A stop's caption, and the number of equal captions before it. Unlike the index of its step, this stays the same in
/// all variants and branches of the run.
type StopKey = (String, usize);

impl Pointers {
    /// The pointers of a story without any.
    pub const NONE: Pointers = Pointers(Vec::new());

    /// Returns the pointer of the stop in a step.
    pub fn get(&self, scenario: &Scenario, step: usize) -> Option<&Pointer> {
        if self.0.is_empty() {
            return None;
        }

        let key = key_of(scenario, step)?;
        self.0.iter().find(|(stored, _)| *stored == key).map(|(_, pointer)| pointer)
    }

    /// Sets or removes the pointer of a step. A step without a stop takes none.
    pub fn set(&mut self, scenario: &Scenario, step: usize, pointer: Option<Pointer>) {
        let Some(key) = key_of(scenario, step) else { return };

        self.0.retain(|(stored, _)| *stored != key);
        if let Some(pointer) = pointer {
            self.0.insert(self.0.partition_point(|(stored, _)| *stored < key), (key, pointer));
        }
    }
}

fn key_of(scenario: &Scenario, step: usize) -> Option<StopKey> {
    let caption = caption_of(scenario.steps.get(step)?)?;
    let repeats = scenario.steps[..step].iter().filter(|earlier| caption_of(earlier) == Some(caption)).count();
    Some((caption.into(), repeats))
}

/// Returns the text of a step's first `stop`.
pub fn caption_of(step: &Step) -> Option<&str> {
    step.actions.iter().find_map(|action| if let Action::Stop(caption) = action { Some(&**caption) } else { None })
}
