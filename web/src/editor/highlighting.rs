//! Syntax highlighting: the coloured pieces of a line, and the lines that an edit leaves as they are.

use std::ops::Range;

use raft_sim_scenario::{Class, ParseError, tokens};

use super::offsets::error_range;

/// A part of a line with one style.
pub struct Piece {
    /// Its bytes in the line.
    pub range: Range<usize>,
    /// The class of its token; `None` between tokens.
    pub class: Option<Class>,
    /// True if it is marked as wrong.
    pub is_error: bool,
}

/// Splits a line into pieces without gaps.
pub fn pieces(line: &str, error: Option<&ParseError>) -> Vec<Piece> {
    let error = error.map(|error| error_range(line, error));

    let mut pieces = Vec::new();
    let mut previous_end = 0;
    for token in tokens(line) {
        if token.at.start > previous_end {
            push_pieces(&mut pieces, previous_end..token.at.start, None, error.as_ref());
        }
        previous_end = token.at.end;
        push_pieces(&mut pieces, token.at, Some(token.class), error.as_ref());
    }

    if previous_end < line.len() {
        push_pieces(&mut pieces, previous_end..line.len(), None, error.as_ref());
    }
    pieces
}

/// Adds a range as up to three pieces: before, inside and after the error.
fn push_pieces(pieces: &mut Vec<Piece>, range: Range<usize>, class: Option<Class>, error: Option<&Range<usize>>) {
    let Some(error) = error else { return pieces.push(Piece { range, class, is_error: false }) };

    let start = error.start.clamp(range.start, range.end);
    let end = error.end.clamp(start, range.end);
    for (part, is_error) in [(range.start..start, false), (start..end, true), (end..range.end, false)] {
        if !part.is_empty() {
            pieces.push(Piece { range: part, class, is_error });
        }
    }
}

/// Returns the numbers of equal lines at the start and at the end. No line counts twice.
pub fn unchanged_lines(old: &[String], new: &[&str]) -> (usize, usize) {
    let prefix = old.iter().zip(new).take_while(|(old, new)| old == *new).count();

    let rest_from_end = old[prefix..].iter().rev().zip(new[prefix..].iter().rev());
    let suffix = rest_from_end.take_while(|(old, new)| old == *new).count();
    (prefix, suffix)
}
