//! The entry that ties the card of a message to the picture.

use raft_core::{Index, ServerId};

/// A place in a log that decided about a message. The log can end before it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct DecidingEntry {
    /// The owner of the log.
    pub server: ServerId,
    /// The index.
    pub index: Index,
    /// False if the message was rejected because of it.
    pub passes: bool,
}

impl DecidingEntry {
    /// Returns the place; `None` for index 0, which has no entry.
    pub fn at(server: ServerId, index: Index, passes: bool) -> Option<DecidingEntry> {
        (index > Index(0)).then_some(DecidingEntry { server, index, passes })
    }
}
