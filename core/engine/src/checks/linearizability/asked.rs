//! An operation in the history of the clients.

use raft_core::{Index, Time};

use crate::world::kv_store::{ClientId, Operation, Outcome};

/// A client's request and its answer.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Asked {
    /// The client; `None` for an entry of a `start` line, a write of the load, and the removal of an expired key.
    pub client: Option<ClientId>,
    /// The operation.
    pub operation: Operation,
    /// The time of the first request.
    pub invoked: Time,
    /// The time of the answer, and the answer. Without an answer the operation may take effect at any later time, or
    /// never.
    pub told: Option<(Time, Outcome)>,
    /// The commit of its entry, if it has taken effect through the log. The check itself uses only what clients see.
    pub commit: Option<Commit>,
}

/// The commit of an entry.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Commit {
    /// The index of the entry.
    pub index: Index,
    /// The time at which the first server applied it.
    pub at: Time,
}
