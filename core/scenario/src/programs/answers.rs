//! The answers of the programs in a run. With them, a run is a function of its scenario, although programs run outside.
//!
//! Equal inputs give equal answers, so everything that a program has got since its start determines its next answer.
//! Copies of a run share the answers. A copy that goes another way asks for new ones.

use alloc::collections::BTreeMap;
use alloc::sync::Arc;
use core::fmt;
use core::hash::{Hash, Hasher};

use raft_core::ServerId;

use super::contract::{Input, Reply};
use super::extensions::InputContext;
use crate::hasher::Digest;

/// The inputs of a program since its start, as one number.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub struct History(u64);

impl History {
    /// Returns the history of a program before its first input. `starts` counts the programs that started before.
    pub fn new(starts: u64) -> History {
        History(starts)
    }

    /// Returns the history after one more input.
    pub fn after(self, input: &Input, context: InputContext) -> History {
        History(Digest::of(&(self, input, context)))
    }
}

/// The servers of a scenario: the Raft of this project, or programs with these answers.
///
/// A scenario's text does not contain them. The stored replies are only a cache, so comparisons ignore them.
#[derive(Clone, Default)]
pub struct Answers {
    /// `None` for the Raft of this project.
    replies: Option<Arc<BTreeMap<History, Arc<Reply>>>>,
    has_looping_clients: bool,
}

impl Answers {
    /// Returns programs that have not answered yet.
    pub fn none() -> Answers {
        Answers { replies: Some(Arc::default()), has_looping_clients: false }
    }

    /// Returns programs that have not answered yet, and whose clients keep following redirects to an outdated leader.
    /// The recordings of versions up to 0.1.9 have such clients.
    pub fn with_looping_clients() -> Answers {
        Answers { has_looping_clients: true, ..Answers::none() }
    }

    /// Returns true for the programs of [`Answers::with_looping_clients`].
    pub fn has_looping_clients(&self) -> bool {
        self.has_looping_clients
    }

    /// Returns true if the servers are programs.
    pub fn are_needed(&self) -> bool {
        self.replies.is_some()
    }

    /// Returns the answer of a program after these inputs.
    pub fn after(&self, inputs: History) -> Option<Arc<Reply>> {
        self.replies.as_ref()?.get(&inputs).cloned()
    }

    /// Adds an answer.
    pub fn add(&mut self, inputs: History, reply: Reply) {
        Arc::make_mut(self.replies.get_or_insert_default()).insert(inputs, Arc::new(reply));
    }
}

impl PartialEq for Answers {
    fn eq(&self, other: &Answers) -> bool {
        self.are_needed() == other.are_needed() && self.has_looping_clients == other.has_looping_clients
    }
}

impl Eq for Answers {}

impl Hash for Answers {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}

impl fmt::Debug for Answers {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} answers", self.replies.as_ref().map_or(0, |answers| answers.len()))
    }
}

/// An input that waits for the answer of its program.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Question {
    /// The server.
    pub server: ServerId,
    /// The input.
    pub input: Input,
    /// All inputs, with this one.
    pub inputs: History,
}
