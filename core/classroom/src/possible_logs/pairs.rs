//! Entries that are written with their index: `(1,1) (2,1)` or `[1,1] [1,2]`. Only the whole table shows which number is
//! the term.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use raft_core::{Index, Term};

use super::read_error::{ReadError, error};
use super::row::{Pair, PrintedRow, words};
use super::{MOST_ENTRIES, MOST_TERMS};

/// Gives square brackets the round form of an entry, if some row shows that they do not enclose a whole log.
pub(super) fn with_round_brackets(lines: &[&str]) -> Vec<String> {
    let has_tuples = |line: &&str| match line.split('[').skip(1).filter_map(tuple).count() {
        1 => line.replace(' ', "").contains("[["),
        count => count > 1,
    };
    let are_entries = lines.iter().any(has_tuples);
    lines.iter().map(|line| if are_entries { tuples_as_entries(line) } else { String::from(*line) }).collect()
}

/// Rewrites `[1,1] [2 x]` as `(1,1) (2,x)`.
pub(super) fn tuples_as_entries(line: &str) -> String {
    let rewrite = |(place, piece): (usize, &str)| match tuple(piece) {
        _ if place == 0 => piece.into(),
        Some((content, rest)) if content.contains(',') => format!(" ({content}){rest}"),
        Some((content, rest)) => format!(" ({}){rest}", words(content).join(",")),
        None => format!("[{piece}"),
    };
    line.split('[').enumerate().map(rewrite).collect()
}

/// Splits the text after a `[` at its `]`, if they enclose several values.
fn tuple(piece: &str) -> Option<(&str, &str)> {
    piece.split_once(']').filter(|(content, _)| !content.contains('(') && words(content).len() > 1)
}

/// The first index of a table, and the terms of each row.
type Reading = (Index, Vec<Vec<Term>>);

/// Takes the terms of the rows from their pairs, and returns the first index. A heading may have given this index.
pub(super) fn resolve(rows: &mut [PrintedRow], given: Option<Index>) -> Result<Index, ReadError> {
    let Some(place) = rows.iter().position(|row| !row.pairs.is_empty()) else { return Ok(given.unwrap_or(Index(1))) };
    let sample = &rows[place].pairs[0];
    if let Some(place) = rows.iter().position(|row| row.pairs.len() != row.log.len()) {
        let text = format!("only some entries have an index, such as \"{}\": write all in one form", sample.word);
        return Err(error(place, &sample.word, text));
    }
    let read = |is_swapped| reading(rows, given.unwrap_or(Index(sample.index_and_term(is_swapped).0)), is_swapped);
    let (first, logs) = match [read(false), read(true)] {
        [Ok(one), Ok(other)] if one != other => {
            let text = format!(
                "either number of \"{}\" can be the index: write \"index {}\" or \"index {}\" above the logs",
                sample.word, one.0, other.0
            );
            return Err(error(place, &sample.word, text));
        }
        [Ok(reading), _] | [_, Ok(reading)] => reading,
        // The reading that gets further is the intended one.
        [Err(one), Err(other)] => {
            let (place, entry) = one.max(other);
            let word = &rows[place].pairs[entry].word;
            let text = format!(
                "\"{word}\" is not the next index from 1 to {MOST_ENTRIES} with a term from 1 to {MOST_TERMS}: write \
                 \"S1: (1,1) (2,1)\", or only the terms"
            );
            return Err(error(place, word, text));
        }
    };
    rows.iter_mut().zip(logs).for_each(|(row, log)| row.log = log);
    Ok(first)
}

/// Reads all pairs in one order. The error is the row and the entry at which the indexes stop counting up.
fn reading(rows: &[PrintedRow], first: Index, is_swapped: bool) -> Result<Reading, (usize, usize)> {
    let log = |(place, row): (usize, &PrintedRow)| {
        let term = |(entry, pair): (usize, &Pair)| {
            let (index, term) = pair.index_and_term(is_swapped);
            let is_next =
                (1..=MOST_ENTRIES as u64).contains(&index) && index.checked_sub(first.0) == Some(entry as u64);
            if is_next && (1..=MOST_TERMS).contains(&term) { Ok(Term(term)) } else { Err((place, entry)) }
        };
        row.pairs.iter().enumerate().map(term).collect()
    };
    Ok((first, rows.iter().enumerate().map(log).collect::<Result<_, _>>()?))
}
