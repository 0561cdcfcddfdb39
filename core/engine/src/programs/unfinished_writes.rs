//! The writes of a program that are not on disk yet. They explain an answer that comes too early.

use raft_core::ServerId;

use crate::world::World;

impl World {
    /// Returns the index of a program's oldest unfinished write among all writes since its start, from 0.
    pub fn first_unfinished_write(&self, id: ServerId) -> Option<usize> {
        let oldest = self.program(id)?.writes.front()?;
        // Tokens count from 1.
        usize::try_from(oldest.token.0 - 1).ok()
    }
}
