//! The kinds of lines in a plain table and around it: indexes, logs, captions and sentences.
//!
//! ```text
//! Question 3            a caption: it may have the form of a log, but is none
//! Look at these logs.   a sentence; captions and sentences are both *prose*
//! index 1 2 3           the index line
//! S1    1 1 2           a log with the label "S1"
//! ```

use alloc::format;
use alloc::vec::Vec;

use raft_core::Index;
use raft_sim_scenario::units;

use super::pairs::tuples_as_entries;
use super::row::PrintedRow;
use super::vocabulary::Keyword;
use super::words::{is_keyword, is_numbered, label_and_cells, words};

/// The first words of lines such as `Question 3`, which have the form of a log.
const CAPTIONS: [&str; 12] = [
    "question",
    "problem",
    "exercise",
    "task",
    "part",
    "page",
    "figure",
    "table",
    "answer",
    "logs",
    "nextindex",
    "matchindex",
];
/// The labels of a number that describes the whole cluster.
const CLUSTER_VALUES: [&str; 9] =
    ["term", "currentterm", "commit", "commitindex", "servers", "majority", "quorum", "任期", "当前任期"];

/// Returns true for the label of an index line.
pub(super) fn names_indexes(label: &str) -> bool {
    Keyword::of(&label.replace(' ', "")) == Some(Keyword::Index) || label.eq_ignore_ascii_case("server")
}

/// Splits a line as [`label_and_cells`] does, but leaves out the word "log" before a label such as "index".
pub(super) fn label_and_indexes(line: &str) -> (&str, Vec<&str>) {
    if let Some((first_word, rest)) = line.trim_start().split_once(' ')
        && first_word.eq_ignore_ascii_case("log")
    {
        let (label, cells) = label_and_cells(rest);
        if names_indexes(label) {
            return (label, cells);
        }
    }
    label_and_cells(line)
}

/// Returns true for a line with only numbers after a label such as "index".
pub(super) fn is_index_line(line: &str) -> bool {
    let (label, cells) = label_and_indexes(line);
    let indexes: Vec<&str> = cells.iter().flat_map(|cell| words(cell)).collect();
    names_indexes(label) && !indexes.is_empty() && indexes.iter().all(|word| units::number(word).is_some())
}

pub(super) fn is_named_log(line: &str) -> bool {
    !label_and_cells(line).0.is_empty() && !is_index_line(line) && !is_prose(line)
}

/// Returns true for two or more consecutive numbers.
pub(super) fn counts_up(cells: &[&str]) -> bool {
    let numbers: Option<Vec<u64>> = cells.iter().map(|cell| units::number(cell)).collect();
    numbers.is_some_and(|all| all.len() > 1 && all.windows(2).all(|pair| pair[0].checked_add(1) == Some(pair[1])))
}

/// Reads a line without its table. If the line is no row as it is, `[1,x]` is tried as one entry.
pub(super) fn read_alone(line: &str) -> Option<PrintedRow> {
    if let Ok(row) = PrintedRow::read(line, Index(1)) {
        return Some(row);
    }

    // `(a) [4 points]` starts a question.
    if ["point", "pts", "mark"].iter().any(|word| line.contains(word)) {
        return None;
    }
    PrintedRow::read(&tuples_as_entries(line), Index(1)).ok()
}

/// Returns true for the index line and for a line that is meant as a log, even if it has a mistake.
pub(super) fn starts_as_row(line: &str) -> bool {
    if is_index_line(line) || is_unmistakable_log(line) || is_filled_row(line) || has_log_after_name(line) {
        return true;
    }

    let (label, cells) = label_and_cells(line);
    let log_words: Vec<&str> = cells.iter().flat_map(|cell| words(cell)).collect();
    let is_entry = |(word, index): &(&&str, u64)| PrintedRow::default().read_entry(word, *index).is_ok();
    let leading_entries = log_words.iter().zip(1..).take_while(is_entry).count();
    match leading_entries {
        0 => false,
        // `S7 1 x`
        1 if label.ends_with(|c: char| c.is_ascii_digit()) => PrintedRow::default().read_label(label).is_ok(),
        // `(a) 1`
        1 => log_words.len() == 1 && label.trim_matches(['(', ')']).len() == 1,
        _ => true,
    }
}

/// Returns true for a valid row, unless it is just any word and a number, such as `Week 3`.
fn is_unmistakable_log(line: &str) -> bool {
    let Some(row) = read_alone(line) else { return false };
    let has_table_syntax = row.name.split(' ').any(is_numbered) || line.contains(['[', '|']);
    row.log.len() > 1 || row.has_log && has_table_syntax
}

/// Returns true for a line between bars with a number and several cells, which no sentence has.
fn is_filled_row(line: &str) -> bool {
    let filled_cells = line.split('|').filter(|cell| !cell.trim().is_empty()).count();
    line.trim_start().starts_with('|') && filled_cells > 1 && line.contains(|c: char| c.is_ascii_digit())
}

/// Returns true for a row whose only mistake can be its name, such as `raft-node-eu-central-1a: term 2 1 1 2`.
fn has_log_after_name(line: &str) -> bool {
    let (label, cells) = label_and_cells(line);
    let is_name = !label.is_empty() && (line.contains('|') || !label.contains(' '));
    let Some(row) = read_alone(&format!("S1: {}", cells.join(" "))) else { return false };

    // `Note: leader` may be a part of a sentence.
    let is_unlike_word = line.contains('|') || !label.chars().all(char::is_alphabetic);
    is_name && row.has_log && (row.log.len() > 1 || row.term.is_some() || row.log.is_empty() && is_unlike_word)
}

/// Returns true for a caption, a sentence, or a part of a sentence.
pub(super) fn is_prose(line: &str) -> bool {
    if is_caption(line) {
        return true;
    }

    let is_word = |token: &str| token.len() > 1 && token.chars().all(char::is_alphabetic);
    let is_prose_word = |token: &str| is_word(token) && !is_keyword(token);
    let ends_sentence = line.trim_end().ends_with(['.', '?', ':', '。']) && tokens(line).any(is_word);
    if let Some(row) = read_alone(line) {
        // The end of a sentence, such as `as follows:`, is also a valid row with an empty log.
        return row.log.is_empty() && ends_sentence && tokens(line).all(is_prose_word);
    }

    // The first token can be the name of a server.
    let has_several_words = tokens(line).skip(1).filter(|token| is_prose_word(token)).count() > 1;
    !starts_as_row(line) && (ends_sentence || has_several_words)
}

/// Returns true for a line such as `Question 3`, `## Logs`, `Current term: 3` or `(3 rows)`.
pub(super) fn is_caption(line: &str) -> bool {
    let line = line.trim();
    let (label, cells) = label_and_cells(line);

    // `task-1: 1 1 2` is the log of a server.
    let is_joined_name = label.contains(['-', '_']) && !label.contains(' ') && !cells.is_empty();
    let first_word = tokens(line).next().unwrap_or_default().to_ascii_lowercase();
    let has_caption_word = CAPTIONS.contains(&&*first_word) && !(is_joined_name && read_alone(line).is_some());
    let is_title = line.starts_with('#') && line.trim_start_matches('#').starts_with(' ') && !is_index_line(line);
    let is_row_count = line.starts_with('(') && line.ends_with(" rows)");

    // The whole label must match, because `S1 term: 1` is a log.
    let has_one_value = cells.iter().flat_map(|cell| words(cell)).count() == 1;
    let is_cluster_value =
        has_one_value && CLUSTER_VALUES.contains(&&*label.to_ascii_lowercase().replace([' ', '_'], ""));

    has_caption_word || is_title || is_cluster_value || is_row_count
}

/// Returns the sequences of letters and digits.
fn tokens(line: &str) -> impl Iterator<Item = &str> {
    line.split(|c: char| !c.is_alphanumeric()).filter(|token| !token.is_empty())
}
