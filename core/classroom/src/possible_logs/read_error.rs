//! The error for a text that is no table of logs.

use alloc::format;
use alloc::string::String;
use core::fmt;

use raft_sim_scenario::characters::is_forbidden;

/// A mistake in the text of a log.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ReadError {
    /// The number of the log, from 0.
    pub place: usize,
    /// The wrong word. Empty if there is none.
    pub word: String,
    /// The problem and the right form.
    pub text: String,
}

impl fmt::Display for ReadError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "log {}: {}", self.place + 1, self.text)
    }
}

impl core::error::Error for ReadError {}

/// A mistake in a single row, whose number only the caller knows.
pub(super) struct RowError {
    word: String,
    text: String,
}

impl RowError {
    pub fn new(word: &str, text: String) -> RowError {
        RowError { word: word.into(), text }
    }

    pub fn in_row(self, row: usize) -> ReadError {
        error(row, &self.word, self.text)
    }
}

/// Creates the error for a word in a row. Forbidden characters in the text appear as code points.
pub(super) fn error(row: usize, word: &str, text: String) -> ReadError {
    let visible = |c: char| if is_forbidden(c) { format!("U+{:04X}", u32::from(c)) } else { c.into() };
    ReadError { place: row, word: word.into(), text: text.chars().map(visible).collect() }
}

/// The error for a text without a table.
pub(super) const NO_LOG: &str = "the text has no log: write \"S1: 1 1 2\"";
