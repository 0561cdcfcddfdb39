//! The kinds of lines in a plain table and around it: indexes, logs, captions and sentences.

use alloc::vec::Vec;

use raft_core::Index;
use raft_sim_scenario::units;

use super::pairs::tuples_as_entries;
use super::row::{PrintedRow, is_keyword, is_numbered, label_and_cells, words};
use super::vocabulary::Keyword;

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
const FIGURES: [&str; 9] =
    ["term", "currentterm", "commit", "commitindex", "servers", "majority", "quorum", "任期", "当前任期"];

pub(super) fn names_indexes(label: &str) -> bool {
    Keyword::of(&label.replace(' ', "")) == Some(Keyword::Index) || label.eq_ignore_ascii_case("server")
}

/// Splits a line as [`label_and_cells`] does, but leaves out the word "log" before a label such as "index".
pub(super) fn label_and_indexes(line: &str) -> (&str, Vec<&str>) {
    let rest = line.trim_start().split_once(' ').filter(|(first, _)| first.eq_ignore_ascii_case("log"));
    let short = rest.map(|(_, rest)| label_and_cells(rest)).filter(|(label, _)| names_indexes(label));
    short.unwrap_or_else(|| label_and_cells(line))
}

/// Returns true for a line with only numbers after a label such as "index".
pub(super) fn is_head(line: &str) -> bool {
    let (label, cells) = label_and_indexes(line);
    let indexes: Vec<&str> = cells.iter().flat_map(|cell| words(cell)).collect();
    names_indexes(label) && !indexes.is_empty() && indexes.iter().all(|word| units::number(word).is_some())
}

pub(super) fn is_named_log(line: &str) -> bool {
    !label_and_cells(line).0.is_empty() && !is_head(line) && !is_prose(line)
}

pub(super) fn counts_up(cells: &[&str]) -> bool {
    let numbers: Option<Vec<u64>> = cells.iter().map(|cell| units::number(cell)).collect();
    numbers.is_some_and(|all| all.len() > 1 && all.windows(2).all(|pair| pair[0].checked_add(1) == Some(pair[1])))
}

/// Reads a line without its table, which would decide whether `[1,x]` is one entry.
pub(super) fn read_alone(line: &str) -> Option<PrintedRow> {
    let read = |line: &str| PrintedRow::read(line, Index(1)).ok();
    // `(a) [4 points]` starts a question.
    let has_points = ["point", "pts", "mark"].iter().any(|word| line.contains(word));
    read(line).or_else(|| read(&tuples_as_entries(line)).filter(|_| !has_points))
}

/// Returns true for the indexes and for a valid row that is unlike `Week 3`. A broken row counts if it starts with two
/// entries, or with one after a name such as `S1`.
pub(super) fn starts_as_row(line: &str) -> bool {
    let (name, cells) = label_and_cells(line);
    let cells: Vec<&str> = cells.iter().flat_map(|cell| words(cell)).collect();
    let is_entry = |(word, index): &(&&str, u64)| PrintedRow::default().read_entry(word, *index).is_ok();
    match cells.iter().zip(1..).take_while(is_entry).count() {
        _ if is_head(line)
            || read_alone(line).is_some_and(|row| {
                row.log.len() > 1 || row.has_log && (row.name.split(' ').any(is_numbered) || line.contains(['[', '|']))
            }) =>
        {
            true
        }
        0 => false,
        1 if name.ends_with(|c: char| c.is_ascii_digit()) => PrintedRow::default().read_label(name).is_ok(),
        1 => cells.len() == 1 && name.trim_matches(['(', ')']).len() == 1,
        _ => true,
    }
}

/// Returns true for a caption, a sentence, or a part of a sentence.
pub(super) fn is_prose(line: &str) -> bool {
    let parts = || line.split(|c: char| !c.is_alphanumeric()).filter(|part| !part.is_empty());
    let is_word = |part: &&str| part.len() > 1 && part.chars().all(char::is_alphabetic);
    let ends_sentence = line.trim_end().ends_with(['.', '?', ':', '。']) && parts().any(|it| is_word(&it));
    // The first part can be the name of a server.
    let has_words = parts().skip(1).filter(|part| is_word(part) && !is_keyword(part)).count() > 1;
    let is_log = match read_alone(line) {
        // A sentence can end with a line such as `as follows:`.
        Some(row) => !(row.log.is_empty() && ends_sentence && parts().all(|it| is_word(&it) && !is_keyword(it))),
        None => starts_as_row(line),
    };
    is_caption(line) || !is_log && (ends_sentence || has_words)
}

/// Returns true for a line such as `Question 3`, `## Logs`, `Current term: 3` or `(3 rows)`.
pub(super) fn is_caption(line: &str) -> bool {
    let line = line.trim();
    let first = line.split(|c: char| !c.is_alphanumeric()).find(|part| !part.is_empty());
    let is_title = line.starts_with('#') && line.trim_start_matches('#').starts_with(' ') && !is_head(line);
    let (label, cells) = label_and_cells(line);
    let label = label.to_ascii_lowercase();
    // `S1 term: 1` is a log.
    let is_single_value = cells.iter().flat_map(|cell| words(cell)).count() == 1;
    let is_figure = is_single_value && FIGURES.contains(&&*label.replace([' ', '_'], ""));
    first.is_some_and(|first| CAPTIONS.contains(&first.to_ascii_lowercase().as_str()))
        || is_title
        || is_figure
        || line.starts_with('(') && line.ends_with(" rows)")
}
