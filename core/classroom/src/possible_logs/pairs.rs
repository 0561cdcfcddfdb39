//! Entries that are written as a *pair* of index and term: `(1,1) (2,1)` or `[1,1] [1,2]`.
//!
//! Only the whole table shows which number is the term. It is read in both orders, and the right one is that in which
//! the indexes count up. A *tuple* is several values in square brackets, which can be one entry or a whole log.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use raft_core::{Index, Term};

use super::read_error::{ReadError, error};
use super::row::{Pair, PrintedRow};
use super::words::words;
use super::{MOST_ENTRIES, MOST_TERMS};

/// Gives square brackets the round form of an entry, if some row shows that they do not enclose a whole log.
pub(super) fn with_round_brackets(lines: &[&str]) -> Vec<String> {
    // A single tuple is a whole log, unless it is inside a list: `[[1,1]]`.
    let has_tuples = |line: &&str| match line.split('[').skip(1).filter_map(tuple).count() {
        1 => line.replace(' ', "").contains("[["),
        count => count > 1,
    };
    let are_entries = lines.iter().any(has_tuples);
    lines.iter().map(|line| if are_entries { tuples_as_entries(line) } else { String::from(*line) }).collect()
}

/// Rewrites `[1,1] [2 x]` as `(1,1) (2,x)`.
pub(super) fn tuples_as_entries(line: &str) -> String {
    let mut pieces = line.split('[');
    let mut rewritten = String::from(pieces.next().unwrap_or_default());
    for piece in pieces {
        rewritten += &match tuple(piece) {
            Some((content, rest)) if content.contains(',') => format!(" ({content}){rest}"),
            Some((content, rest)) => format!(" ({}){rest}", words(content).join(",")),
            None => format!("[{piece}"),
        };
    }
    rewritten
}

/// Splits the text after a `[` at its `]`, if they enclose several values.
fn tuple(piece: &str) -> Option<(&str, &str)> {
    piece.split_once(']').filter(|(content, _)| !content.contains('(') && words(content).len() > 1)
}

#[derive(Clone, Copy)]
enum Order {
    IndexFirst,
    TermFirst,
}

impl Order {
    fn index_and_term(self, pair: &Pair) -> (u64, u64) {
        let [first, second] = pair.numbers;
        match self {
            Order::TermFirst if !pair.is_ordered => (second, first),
            _ => (first, second),
        }
    }
}

/// The table in one [`Order`].
#[derive(PartialEq)]
struct Reading {
    first: Index,
    logs: Vec<Vec<Term>>,
}

/// Takes the terms of the rows from their pairs, and returns the first index. A heading may have given this index.
pub(super) fn resolve(rows: &mut [PrintedRow], given: Option<Index>) -> Result<Index, ReadError> {
    let Some(sample_row) = rows.iter().position(|row| !row.pairs.is_empty()) else {
        return Ok(given.unwrap_or(Index(1)));
    };
    let sample = &rows[sample_row].pairs[0];
    if let Some(mixed_row) = rows.iter().position(|row| row.pairs.len() != row.log.len()) {
        let text = format!("only some entries have an index, such as \"{}\": write all in one form", sample.word);
        return Err(error(mixed_row, &sample.word, text));
    }

    let read = |order: Order| {
        let (sample_index, _) = order.index_and_term(sample);
        read_pairs(rows, given.unwrap_or(Index(sample_index)), order)
    };
    let reading = match [read(Order::IndexFirst), read(Order::TermFirst)] {
        [Ok(one), Ok(other)] if one != other => {
            let text = format!(
                "either number of \"{}\" can be the index: write \"index {}\" or \"index {}\" above the logs",
                sample.word, one.first, other.first
            );
            return Err(error(sample_row, &sample.word, text));
        }
        [Ok(reading), _] | [_, Ok(reading)] => reading,
        // The reading that gets further is the intended one.
        [Err(one), Err(other)] => {
            let (row, offset) = one.max(other);
            let word = &rows[row].pairs[offset].word;
            let text = format!(
                "\"{word}\" is not the next index from 1 to {MOST_ENTRIES} with a term from 1 to {MOST_TERMS}: write \
                 \"S1: (1,1) (2,1)\", or only the terms"
            );
            return Err(error(row, word, text));
        }
    };

    for (row, log) in rows.iter_mut().zip(reading.logs) {
        row.log = log;
    }
    Ok(reading.first)
}

/// Reads all pairs in one order. The error is the row and the offset of the first pair that does not fit.
fn read_pairs(rows: &[PrintedRow], first: Index, order: Order) -> Result<Reading, (usize, usize)> {
    let mut logs = Vec::new();
    for (position, row) in rows.iter().enumerate() {
        let mut log = Vec::new();
        for (offset, pair) in row.pairs.iter().enumerate() {
            let (index, term) = order.index_and_term(pair);
            let is_next = index.checked_sub(first.0) == Some(offset as u64);
            let is_in_range = (1..=MOST_ENTRIES as u64).contains(&index) && (1..=MOST_TERMS).contains(&term);
            if !is_next || !is_in_range {
                return Err((position, offset));
            }
            log.push(Term(term));
        }
        logs.push(log);
    }
    Ok(Reading { first, logs })
}
