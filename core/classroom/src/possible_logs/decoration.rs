//! The one place that turns a table as people paste it into the plain rows that [`super::row`] reads.
//!
//! 1. Characters: colours, borders, Markdown's emphasis and the wide signs of Chinese keyboards.
//! 2. Lines: fences, prompts, rules, bullets and time stamps.
//! 3. [`fields`]: the lists, records and `key=value` of a program's output.
//! 4. [`spreadsheet`]: separators, quotes and margins.
//! 5. [`heading`]: the row that names the columns.
//!
//! A step removes only what cannot be a part of a log. Anything else stays, so the reader of rows refuses it.

mod fields;
mod heading;
mod spreadsheet;

use alloc::string::String;
use alloc::vec::Vec;

use raft_sim_scenario::characters::without_escape_codes;
use raft_sim_scenario::units;

use super::read_error::{NO_LOG, ReadError, error};
use super::words::{is_keyword, label_and_cells};

/// The distance from an ASCII character to its full-width form, such as `：`.
const FULL_WIDTH_OFFSET: u32 = 0xFEE0;
/// Ctrl-Z, with which DOS programs end a file.
const END_OF_FILE: char = '\u{1a}';
/// The maximum number of marks, such as `>` or `1.`, that are removed before one row.
const MAX_MARKS: usize = 6;

/// Returns the plain form of a whole table, or of one text for each server. Sentences stay sentences.
pub(super) fn normalise(texts: &[&str]) -> Result<Vec<String>, ReadError> {
    let plain = |(position, text): (usize, &&str)| {
        let mut lines = content_lines(text);
        // Only a blank text is an empty log.
        if lines.is_empty() && !text.trim().is_empty() {
            return Err(error(position, "", NO_LOG.into()));
        }

        // A single text is a whole table, so a list in it can hold all logs.
        if texts.len() == 1 {
            fields::split_collection(&mut lines)?;
        }
        let lines: Vec<String> = lines.iter().map(|line| fields::plain(line)).collect();
        Ok(heading::apply(spreadsheet::rows(&lines)?)?.join("\n"))
    };
    texts.iter().enumerate().map(plain).collect()
}

/// Returns the lines that do not only draw the table, with plain characters and without their marks.
fn content_lines(text: &str) -> Vec<String> {
    let mut lines = Vec::new();
    let mut lines_with_bars = 0;
    for line in text.trim_end_matches(END_OF_FILE).split(['\n', '\r']).filter(|line| !is_fence(line)) {
        let line = plain_characters(line);
        let line = without_marks(&line);

        let has_bars = line.contains('|');
        lines_with_bars += usize::from(has_bars);
        let is_below_heading = has_bars && lines_with_bars == 2;

        let is_prompt = line.split_whitespace().next() == Some("$");
        if !line.trim_matches(' ').is_empty() && !is_prompt && !is_rule(line, is_below_heading) {
            lines.push(String::from(line));
        }
    }
    lines
}

/// Returns true for a line that opens or closes a code block in Markdown.
fn is_fence(line: &str) -> bool {
    let line = line.trim_start_matches(['>', ' ']).trim_end();
    let language = line.trim_start_matches(['`', '~']);
    let fence_length = line.len() - language.len();
    fence_length >= 3 && language.trim().chars().all(char::is_alphabetic)
}

fn plain_characters(line: &str) -> String {
    let plain = |c: char| match c {
        '\u{FF01}'..='\u{FF5E}' => char::from_u32(u32::from(c) - FULL_WIDTH_OFFSET),
        '₀'..='₉' => char::from_digit(u32::from(c) - u32::from('₀'), 10),
        '、' => Some(','),
        '【' | '⟨' | '〈' => Some('['),
        '】' | '⟩' | '〉' => Some(']'),
        '“' | '”' => Some('"'),
        '│' | '┃' | '║' | '┆' => Some('|'),
        // All other box-drawing characters.
        '\u{2500}'..='\u{257F}' => Some('-'),
        '`' | '\u{200B}' | '\u{FEFF}' => None,
        c if c.is_whitespace() && c != '\t' => Some(' '),
        c => Some(c),
    };
    let line: String = line.chars().filter_map(plain).collect();

    // Only a line with terminal codes is cleaned. Elsewhere, a control character stays, so that an error can name it.
    let line = if line.contains("\u{1b}[") { without_escape_codes(&line) } else { line };
    let markdown = [("**", ""), ("\\[", "["), ("\\]", "]"), ("\\_", "_"), ("&nbsp;", " ")];
    markdown.into_iter().fold(line, |line, (written, meant)| line.replace(written, meant))
}

/// Removes the marks of quotations, comments and lists, and the time stamp of a logger.
fn without_marks(mut line: &str) -> &str {
    for _ in 0..MAX_MARKS {
        let indented = line.trim_start_matches(' ');
        let (word, rest) = indented.split_once(' ').unwrap_or((indented, ""));
        if !is_mark(word, rest) {
            break;
        }
        line = rest;
    }
    line
}

/// Returns true if the first word of a line only decorates the rest.
fn is_mark(word: &str, rest: &str) -> bool {
    let is_numbering = word.strip_suffix(['.', ')']).and_then(units::number).is_some();
    let has_log = rest.contains(|c: char| c.is_ascii_digit() || ":[".contains(c)) || rest.split(' ').any(is_keyword);
    match word {
        ">" | ">>" | "//" => true,
        "*" | "+" | "•" => has_log,
        // Before a term, a dash is a missing entry, and a number with a dot can be a mistyped term.
        _ if word == "-" || is_numbering => has_log && (rest.starts_with('[') || has_name(rest)),
        _ => is_time_stamp(word) && has_log,
    }
}

fn has_name(row: &str) -> bool {
    let (label, cells) = label_and_cells(row);
    // `- down` is an empty log with its role.
    !(label.is_empty() || is_keyword(label) && cells.is_empty())
}

/// Returns true for a word such as `2025/03/01` or `12:00:01.250`.
fn is_time_stamp(word: &str) -> bool {
    word.len() >= "12:00:01".len()
        && word.chars().all(|c| c.is_ascii_digit() || "/-:.TZ".contains(c))
        && !word.ends_with(':')
        && ['/', '-', ':'].into_iter().any(|sign| word.matches(sign).count() == 2)
}

/// Returns true for a line that only draws the table. Single dashes are an empty log, except in the second line of a
/// Markdown table.
fn is_rule(line: &str, is_below_heading: bool) -> bool {
    let is_empty_log = line.split(['|', ' ', '\t']).all(|cell| matches!(cell, "" | "-"));
    let has_only_borders = line.chars().all(|c| "-=+|: \t".contains(c));
    let has_stroke = line.matches(['-', '=']).count() > 2 || line.contains(":-") || line.contains("|-|");
    has_only_borders && has_stroke && (!is_empty_log || is_below_heading)
}
