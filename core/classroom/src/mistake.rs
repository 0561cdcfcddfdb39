//! The mistakes of lessons and levels.

use alloc::string::String;
use alloc::vec::Vec;
use core::fmt;

use raft_sim_scenario::ParseError;
use raft_sim_scenario::text::Text;

const MAX_QUOTED_CHARS: usize = 60;

/// A mistake in a lesson or a level, or a claim that is false.
#[derive(Clone, PartialEq, Debug)]
pub struct LineMistake {
    /// Its line, from 1.
    pub line: u32,
    /// The offending text.
    pub found: String,
    /// The mistake and its correction.
    pub text: Text,
}

impl LineMistake {
    pub(crate) fn new(line: u32, found: &str, text: Text) -> LineMistake {
        let found = found.trim().chars().filter(|c| !c.is_control()).take(MAX_QUOTED_CHARS).collect();
        LineMistake { line, found, text }
    }

    /// Returns the first mistake of a text that the parser refuses.
    pub(crate) fn first(mut mistakes: Vec<ParseError>) -> LineMistake {
        mistakes.swap_remove(0).into()
    }

    /// Returns the mistake in a line of a text.
    pub(crate) fn in_text(whole: &str, line: u32, text: Text) -> LineMistake {
        LineMistake::new(line, whole.lines().nth(line.saturating_sub(1) as usize).unwrap_or_default(), text)
    }
}

impl From<ParseError> for LineMistake {
    fn from(error: ParseError) -> LineMistake {
        LineMistake::new(error.line, &error.found, error.text())
    }
}

impl fmt::Display for LineMistake {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "{}: {}", self.line, self.text.as_str())
    }
}
