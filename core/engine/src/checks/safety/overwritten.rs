//! The entries that a server has overwritten. The old end of its log is enough to find them, because the checker knows
//! the predecessor of each entry.

use raft_core::{Index, Payload, Position, ServerId};

use super::Checker;

/// The present and the former end of a server's log.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(super) struct LogEnds {
    server: ServerId,
    present: Position,
    before_overwrite: Position,
}

impl Checker {
    /// Records that a server has written its log from `first` to `last`.
    pub(crate) fn wrote_log(&mut self, server: ServerId, first: Index, last: Position) {
        let Some(ends) = self.log_ends.iter_mut().find(|ends| ends.server == server) else {
            self.log_ends.push(LogEnds { server, present: last, before_overwrite: Position::default() });
            return;
        };

        if first <= ends.present.index {
            ends.before_overwrite = ends.present;
        }
        ends.present = last;
    }

    /// Returns the log that a server had before it last overwrote entries, from the end backwards.
    pub fn overwritten_log(&self, server: ServerId) -> impl Iterator<Item = (Position, &Payload)> {
        let ends = self.log_ends.iter().find(|ends| ends.server == server);
        let mut next = ends.map(|ends| ends.before_overwrite).unwrap_or_default();

        core::iter::from_fn(move || {
            let at = next;
            let created = self.created_at(at)?;
            next = Position { term: created.previous, index: at.index.previous() };
            Some((at, &created.payload))
        })
    }
}
