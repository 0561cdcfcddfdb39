//! The state machine, and the decision to take a snapshot of it (§7).

use std::collections::HashMap;
use std::io;

use raft_core::{Entry, Image, Index, Payload, Snapshot};

/// The size of the log, as a multiple of the last snapshot, from which a new snapshot replaces it (thesis §5.1.2).
/// Snapshots of a state that does not grow are then a fifth of the bytes written.
const EXPANSION_FACTOR: usize = 4;

/// The size below which a log is not worth a snapshot.
const MIN_LOG_BYTES: usize = 1 << 20;

/// The keys and values after the entries up to `applied`.
#[derive(Default)]
pub struct State {
    /// The value of each key.
    pub values: HashMap<String, String>,
    /// The last entry that `values` includes.
    pub applied: Index,
    /// The size of the entries that were applied since the last snapshot.
    log_bytes: usize,
}

impl State {
    /// Returns the state that a snapshot contains.
    pub fn restore(snapshot: &Snapshot) -> io::Result<State> {
        let values = postcard::from_bytes(&snapshot.image).map_err(io::Error::other)?;
        Ok(State { values, applied: snapshot.last.index, log_bytes: 0 })
    }

    /// Applies the entry after `applied`.
    pub fn apply(&mut self, entry: &Entry) -> io::Result<()> {
        if let Payload::Command(command) = &entry.payload {
            let (key, value) = serde_json::from_slice(command.bytes())?;
            self.values.insert(key, value);
        }
        self.applied = self.applied.next();
        self.log_bytes += size_of::<Entry>() + entry.payload.len();
        Ok(())
    }

    /// Returns true if the applied entries have outgrown the last snapshot.
    pub fn has_outgrown(&self, last: &Snapshot) -> bool {
        self.log_bytes > MIN_LOG_BYTES.max(last.image.len().saturating_mul(EXPANSION_FACTOR))
    }

    /// Returns the image for a new snapshot. The event loop waits for this copy, which limits the size of the state.
    pub fn take_image(&mut self) -> io::Result<Image> {
        self.log_bytes = 0;
        let bytes = postcard::to_vec(&self.values).map_err(io::Error::other)?;
        Ok(Image::from(&bytes[..]))
    }
}
