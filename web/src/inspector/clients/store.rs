//! The clients' writes on one server: those in its key-value store, and those that still wait in its log.

use raft_core::{Index, Position};
use raft_sim_engine::world::kv_store::Request;
use raft_sim_engine::world::node_host::Server;
use raft_sim_scenario::operation::FILLER;

/// The maximum number of listed keys, and of log entries that are searched for pending writes.
const MAX_ROWS: usize = 100;

/// The progress of a write that a server has not applied.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Stage {
    /// The server knows that the entry is committed, and will apply it.
    Committed,
    /// The entry is on this disk. It may be committed, or be overwritten.
    Stored,
    /// The entry is not on this disk yet.
    Written,
}

/// A write in a server's log that the server has not applied.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Pending {
    /// Its entry.
    pub at: Position,
    /// The operation, as text.
    pub operation: String,
    /// Its progress.
    pub stage: Stage,
}

/// The contents of a server's store, and the writes that it has not applied yet.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Contents {
    /// The applied keys and values.
    pub values: Vec<String>,
    /// The writes that are not applied, in the order of the log.
    pub pending: Vec<Pending>,
    /// The number of keys and entries that are not listed.
    pub more: usize,
}

/// Returns the contents of a server that is up.
pub fn contents(server: &Server) -> Option<Contents> {
    let (values, omitted_keys) = applied_values(server)?;
    let (pending, omitted_entries) = pending_writes(server)?;
    Some(Contents { values, pending, more: omitted_keys + omitted_entries })
}

/// Returns the first keys with their values, and the number of other keys.
fn applied_values(server: &Server) -> Option<(Vec<String>, usize)> {
    let store = server.store()?;
    let mut pairs = store.iter().filter(|(key, _)| *key != FILLER);

    let mut values = Vec::new();
    for (key, value) in pairs.by_ref().take(MAX_ROWS) {
        values.push(match store.limits().find(|(limited_key, _)| ***limited_key == *key) {
            Some((_, limit)) => format!("{key}={value} ttl {ttl}", ttl = limit.ttl),
            None => format!("{key}={value}"),
        });
    }
    Some((values, pairs.count()))
}

/// Returns the writes among the first entries that are not applied, and the number of later entries.
fn pending_writes(server: &Server) -> Option<(Vec<Pending>, usize)> {
    let view = server.view()?;
    let log = server.log();
    let last_applied = view.applied.max(log.base().index);
    let last_listed = log.last_index().min(Index(last_applied.0 + MAX_ROWS as u64));

    let mut writes = Vec::new();
    for index in Index::all(last_applied.next()..=last_listed) {
        let Some(entry) = log.entry(index) else { continue };
        let Some(Request { operation, .. }) = Request::of_entry(entry) else { continue };
        if operation.is_read() {
            continue;
        }

        let stage = if index <= view.commit {
            Stage::Committed
        } else if index <= view.durable {
            Stage::Stored
        } else {
            Stage::Written
        };
        writes.push(Pending { at: Position { term: entry.term, index }, operation: operation.to_string(), stage });
    }

    let omitted = log.last_index().0 - last_listed.0;
    Some((writes, omitted as usize))
}
