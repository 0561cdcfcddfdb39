//! Splits a line of a plain table into its label, cells and words, and classifies the words.
//!
//! The *label* is everything before the log: the name of the server, perhaps with a role and facts. *Cells* are the
//! parts between bars or tabs, and a line without these is one cell.
//!
//! ```text
//! S1 (leader): 1 1 2     label "S1 (leader)", one cell with three words
//! | P1 | (1,x) | 2 |     label "P1", then one cell for each entry
//! ```

use alloc::string::String;
use alloc::vec::Vec;

use raft_sim_scenario::units;

use super::MOST_TERMS;
use super::entry::{PrintedEntry, is_term_and_command, prefixed_term};
use super::vocabulary::Keyword;

/// Splits a line into its label, which can be empty, and the cells after it.
pub(super) fn label_and_cells(line: &str) -> (&str, Vec<&str>) {
    let mut cells = split_cells(line);
    let first_word = words(cells[0]).first().copied().unwrap_or_default();
    let (label, rest) =
        label_with_colon(cells[0], first_word).unwrap_or_else(|| label_without_colon(&cells, first_word));
    cells[0] = rest;

    // A blank cell means a missing entry, except for the cell of the label and for tabs that align the log.
    let leading_blanks = cells.iter().take_while(|cell| cell.trim().is_empty()).count();
    let skipped = if line.contains('|') { leading_blanks.min(1) } else { leading_blanks };
    cells.drain(..skipped);
    (label.trim(), cells)
}

/// Returns at least one cell. Tabs separate cells only if at most one word follows each tab.
fn split_cells(line: &str) -> Vec<&str> {
    if line.contains('|') {
        line.trim().strip_prefix('|').unwrap_or(line).split('|').map(str::trim).collect()
    } else if line.contains('\t') && line.split('\t').skip(1).all(|cell| words(cell).len() < 2) {
        line.split('\t').map(str::trim).collect()
    } else {
        [line.trim()].into()
    }
}

/// Splits the first cell into the label before a `:` or `=`, and the rest. Returns `None` if no such sign ends a label.
/// [`label_without_colon`] then gets the whole cell, and can still find a name, such as `S1` in `S1 [1:x]`.
fn label_with_colon<'a>(cell: &'a str, first_word: &'a str) -> Option<(&'a str, &'a str)> {
    // The end of the first word is tried first, because an address has a colon of its own: `db:8300: 1 2`.
    let after_first_word = first_word.strip_suffix(':').zip(cell.strip_prefix(first_word));
    // Otherwise the first sign counts, as in `S1:1 2` and `S1 (leader): 1 2`.
    let (label, rest) = after_first_word.or(split_before_entries(cell))?;

    // In `1 1 term=2`, the log starts at once. But `(a): 1 2` and `3 : 1 2` start with the name of a server.
    let starts_like_entry = first_word.starts_with('(') || units::number(first_word).is_some();
    let is_server_number = small_number(label.trim()).is_some();
    if starts_like_entry && !starts_like_name(cell) && !is_server_number {
        return None;
    }

    // The sign comes after the start of the log in `S1 [x=1]`, `S1 1, 2 term=3` and `S1 (1 x=1)`.
    let has_open_bracket = label.matches('(').count() > label.matches(')').count();
    let reaches_into_log = label.contains(['[', ',']) || has_open_bracket;
    (!label.is_empty() && !reaches_into_log).then_some((label, rest))
}

/// Splits the first cell into the label and the rest. The label is the whole cell, its first word, or empty.
fn label_without_colon<'a>(cells: &[&'a str], first_word: &str) -> (&'a str, &'a str) {
    let cell = cells[0];

    // `none` and `term 3` belong to an empty log, whereas `Term 1 1 2` below the indexes is a log with a name.
    let is_empty_log = Keyword::of(first_word).is_some_and(|keyword| {
        keyword == Keyword::Gap || keyword.is_fact() && first_word.starts_with(char::is_lowercase)
    });
    let has_name = starts_like_name(cell) && !first_word.contains(',') && !is_empty_log;
    if !has_name || starts_with_prefixed_entry(cells) {
        return ("", cell);
    }

    let has_own_cell = cells.len() > 1 && !cell.contains(['[', ':']);
    if has_own_cell { (cell, "") } else { cell.split_at(first_word.len()) }
}

fn starts_like_name(cell: &str) -> bool {
    cell.trim_start_matches('(').starts_with(|c: char| c.is_alphabetic() || c == '#')
}

/// Splits a text at its first `:` or `=`, unless this sign is inside an entry such as `2:x=1`.
fn split_before_entries(text: &str) -> Option<(&str, &str)> {
    let (before, after) = text.split_once([':', '='])?;
    let term = before.rsplit(ends_word).next()?;
    let command = after.split(ends_word).next()?;

    // `5:1 2` is the log of server 5, but `1:5 1:7` has two entries.
    let has_number_as_command = |word: &str| PrintedEntry::with_number_as_command(word).is_some();
    let is_like_later =
        has_number_as_command(&[term, command].join(":")) && after.split(ends_word).any(has_number_as_command);
    (!is_term_and_command(term, command) && !is_like_later).then_some((before, after))
}

/// Returns true for `t1 t2` and `t1:x`. In `t1 1 2`, `t1 none` and `T1 t1`, the first word names a server.
pub(super) fn starts_with_prefixed_entry(cells: &[&str]) -> bool {
    let mut rest = cells.iter().flat_map(|cell| words(cell)).filter(|word| !is_role(word));
    let Some(first) = rest.next() else { return false };
    if prefixed_term(first.trim_matches(['(', ')'])).is_none() {
        return PrintedEntry::of(first).has_prefix;
    }

    // A bare `t1` can be a name or an entry, so the next word decides. Without one it is an entry, except in
    // `t1 []`, where it names a server with an empty log. `words` drops those brackets.
    let Some(next) = rest.next() else { return !cells[0].contains("[]") };
    let is_alike = PrintedEntry::of(next).has_prefix && next.chars().next() == first.chars().next();
    is_alike || Keyword::of(next).is_some_and(Keyword::is_fact)
}

fn ends_word(c: char) -> bool {
    c.is_whitespace() || ",[]".contains(c)
}

/// Splits a text at spaces, commas and square brackets. A part in round brackets is one word.
pub(super) fn words(text: &str) -> Vec<&str> {
    let mut all = Vec::new();
    let mut rest = text.trim_start_matches(ends_word);
    while !rest.is_empty() {
        let end = if rest.starts_with('(') { rest.find(')').map(|at| at + 1) } else { rest.find(ends_word) };
        let (word, after) = rest.split_at(end.unwrap_or(rest.len()));
        all.push(word);
        rest = after.trim_start_matches(ends_word);
    }
    all
}

/// Returns a word without its round brackets, in lower case.
pub(super) fn bare(word: &str) -> String {
    word.trim_matches(['(', ')']).to_ascii_lowercase()
}

/// Returns true if a word is the role of a server, or says that it is down.
pub(super) fn is_role(word: &str) -> bool {
    Keyword::of(word).is_some_and(Keyword::is_role)
}

/// Returns true if a word has a meaning in a row.
pub(super) fn is_keyword(word: &str) -> bool {
    Keyword::of(word).is_some_and(|keyword| keyword.is_role() || keyword.is_fact() || keyword == Keyword::Gap)
}

/// Returns true for a name such as `S1`, `Node b` or `(a)`, which is unlike a sentence and needs no escapes in a link.
pub(super) fn is_plain_name(name: &str) -> bool {
    name.trim_start_matches('(').starts_with(|c: char| c.is_ascii_alphabetic())
        && name.chars().all(|c| c.is_ascii_alphanumeric() || " -()".contains(c))
        && name.split(' ').count() <= 2
}

/// Returns true for a word such as `S1` or `节点1`.
pub(super) fn is_numbered(word: &str) -> bool {
    word.starts_with(char::is_alphabetic) && word.ends_with(|c: char| c.is_ascii_digit()) && !word.contains(' ')
}

/// Parses a number up to [`MOST_TERMS`].
pub(super) fn small_number(word: &str) -> Option<u64> {
    units::number(word).filter(|number| *number <= MOST_TERMS)
}
