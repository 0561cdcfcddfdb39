//! The move through time that is still under way. There is at most one, so each new move replaces the last.

use super::program::Retry;
use super::search::OpenSearch;
use super::{Playback, Seek};

/// A move that needs more frames, or more answers of the user's program.
pub(super) enum Move {
    /// A seek to a far moment.
    Seek(Seek),
    /// A seek in a run whose program has not begun to answer. Nothing moves yet that the user could pause, so only
    /// another move or an action cancels it.
    Start(Seek),
    /// A search for a moment of the run.
    Search(Box<OpenSearch>),
    /// A move that looks ahead, and is tried again with the next answers.
    Retry(Retry),
}

impl Playback {
    /// Returns true if a seek waits for the first answers of the user's program.
    pub fn is_starting(&self) -> bool {
        matches!(self.unfinished, Some(Move::Start(_)))
    }

    /// Leaves the run at the moment that its unfinished move has reached.
    pub fn cancel_move(&mut self) {
        if !self.is_starting() {
            self.unfinished = None;
        }
    }

    /// Cancels an unfinished move, unless it is a seek. Only that leads to a moment that the page already names.
    pub fn cancel_move_but_seek(&mut self) {
        if !self.is_seeking() {
            self.cancel_move();
        }
    }
}
