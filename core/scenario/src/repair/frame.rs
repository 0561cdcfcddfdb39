//! Finds the lines of a scenario in copied text. Removes Markdown fences, quotation marks, line numbers and invisible
//! characters.
//!
//! The search starts at the *opening*, the line `raft 1`. The characters before these words show which prefix the other
//! lines have.

use alloc::vec::Vec;
use core::ops::{Range, RangeInclusive};

use super::super::characters::shown;
use super::super::error::{ParseError, Problem};
use super::super::lex::Result;
use super::line::TrackedLine;

/// The lines of a scenario, and their width.
pub(super) struct PastedScenario {
    pub(super) lines: Vec<TrackedLine>,
    /// The width at which a mail program broke the lines of a quoted scenario.
    pub(super) wrap_width: Option<usize>,
}

/// The mark before each line of the scenario.
enum LinePrefix {
    /// At least this number of `>` from a mail program.
    Quote(usize),
    /// The number of the line.
    Number,
    /// The same sign before each line: `+`, `-`, `*`, `•`.
    Sign(char),
    /// The quotation mark before a cell of a spreadsheet.
    Cell,
    None,
}

impl PastedScenario {
    /// Finds the scenario in a text. A second scenario in the text is an error.
    pub(super) fn find(text: &str) -> Result<PastedScenario> {
        let mut lines = split(text);
        let Some(opening) = find_opening(&lines, 0) else { return Ok(PastedScenario { lines, wrap_width: None }) };

        // The range of a quotation must be found while the lines still have their `>`.
        let prefix = LinePrefix::of(&lines[opening.line].plain()[..opening.start]);
        let candidates = match prefix {
            LinePrefix::Quote(depth) => quoted_lines(&lines, opening.line, depth),
            _ => 0..lines.len(),
        };

        for line in &mut lines {
            prefix.remove(line);
        }
        if let LinePrefix::Cell = prefix {
            remove_cell_quotes(&mut lines[opening.line..]);
        }

        let kept = between_fences(&lines, opening.line, candidates);
        if let Some(second) = find_opening(&lines, kept.end) {
            return Err(second_scenario(&lines[second.line], second.start));
        }
        lines.truncate(kept.end);
        lines.drain(..kept.start);

        let width = lines.iter().map(TrackedLine::length).max().unwrap_or_default();
        let is_wrapped = matches!(prefix, LinePrefix::Quote(_)) && WRAP_WIDTHS.contains(&width);

        remove_common_semicolons(&mut lines);
        Ok(PastedScenario { lines, wrap_width: is_wrapped.then_some(width) })
    }
}

/// The widths at which mail programs break lines.
const WRAP_WIDTHS: RangeInclusive<usize> = 60..=80;

/// Returns the lines of a mail from the start of the opening's quotation to the last quoted line.
fn quoted_lines(lines: &[TrackedLine], opening: usize, depth: usize) -> Range<usize> {
    let is_quoted = |line: &TrackedLine| quote_depth(&line.plain()) >= depth;
    let start = lines[..opening].iter().rposition(|line| !is_quoted(line)).map_or(0, |unquoted| unquoted + 1);
    let end = lines.iter().rposition(is_quoted).map_or(lines.len(), |last| last + 1);
    start..end
}

/// Narrows a range of lines to the Markdown fences around the opening. Either fence can be missing.
fn between_fences(lines: &[TrackedLine], opening: usize, mut range: Range<usize>) -> Range<usize> {
    // Only blank lines and comments may separate the first fence from the opening.
    let above = &lines[range.start..opening];
    if let Some(nearest) = above.iter().rposition(|line| !line.statement().is_empty() || is_fence(line))
        && is_fence(&above[nearest])
    {
        range.start += nearest + 1;
    }

    if let Some(fence) = lines[opening..range.end].iter().position(is_fence) {
        range.end = opening + fence;
    }
    range
}

/// Removes the semicolon at the end of each line, if there are several statements and all of them have one.
fn remove_common_semicolons(lines: &mut [TrackedLine]) {
    let statements = || lines.iter().filter(|line| !line.statement().is_empty());
    if statements().count() > 1 && statements().all(|line| line.ends_with(';')) {
        for line in lines {
            line.cut_end(';');
        }
    }
}

/// Removes the marks that a spreadsheet adds to a cell with several lines: one at each end, and a second one beside
/// each mark inside.
fn remove_cell_quotes(lines: &mut [TrackedLine]) {
    lines[0].cut_sign('"');
    if let Some(last) = lines.iter_mut().rfind(|line| !line.text().trim().is_empty()) {
        last.cut_end('"');
    }
    for line in lines {
        line.halve('"');
    }
}

fn second_scenario(line: &TrackedLine, start: usize) -> ParseError {
    let (number, column) = line.origin(start);
    let found = shown(&line.text().chars().skip(start).collect::<alloc::string::String>());
    ParseError { line: number, column, found, problem: Problem::Second, nearest: None }
}

/// Returns the lines of a text. Line ends of old programs are recognised, too.
fn split(text: &str) -> Vec<TrackedLine> {
    let (mut number, mut column) = (1, 1);
    let mut lines = Vec::from([TrackedLine::at((1, 1))]);

    let mut chars = text.chars().peekable();
    while let Some(c) = chars.next() {
        // From here on, `column` is that of the next character, which `push` and `skip` expect.
        column += 1;
        let line = lines.last_mut().expect("there is a line from the start");
        match c {
            '\r' if chars.peek() == Some(&'\n') => {}
            '\n' | '\r' => {
                (number, column) = (number + 1, 1);
                lines.push(TrackedLine::at((number, column)));
            }
            // These end a statement, but do not count for the line number of an error.
            '\u{B}' | '\u{C}' | '\u{85}' | '\u{2028}' | '\u{2029}' => lines.push(TrackedLine::at((number, column))),
            c if is_invisible(c) => line.skip((number, column)),
            c => line.push(c, (number, column)),
        }
    }

    // A line end at the end of the text starts no new line.
    if lines.len() > 1 && lines.last().is_some_and(|line| line.text().is_empty()) {
        lines.pop();
    }
    lines
}

/// Returns true for characters without width that web pages and editors leave in a text. They neither hide nor reorder
/// other characters.
fn is_invisible(c: char) -> bool {
    matches!(c, '\u{180E}' | '\u{200B}' | '\u{2060}'..='\u{2064}' | '\u{FEFF}')
}

/// Returns the line with this number.
pub(super) fn line_of(text: &str, number: u32) -> &str {
    let mut rest = text;
    for _ in 1..number {
        let Some(end) = rest.find(['\n', '\r']) else { return "" };
        let length = if rest[end..].starts_with("\r\n") { 2 } else { 1 };
        rest = &rest[end + length..];
    }
    &rest[..rest.find(['\n', '\r']).unwrap_or(rest.len())]
}

/// Returns true if a text contains the first line of a scenario, also after other lines.
pub fn has_opening(text: &str) -> bool {
    find_opening(&split(text), 0).is_some()
}

/// The position of the words `raft 1`, as indexes.
struct Opening {
    line: usize,
    start: usize,
}

fn find_opening(lines: &[TrackedLine], from: usize) -> Option<Opening> {
    (from..lines.len()).find_map(|line| Some(Opening { line, start: opening_start(&lines[line].plain())? }))
}

/// Returns the position of `raft` if no letter precedes it, and only a version and a comment follow it.
fn opening_start(line: &[char]) -> Option<usize> {
    let start = line.iter().position(|c| c.is_alphabetic() || *c == '#')?;
    let mut words =
        line[start..].split(|c| !c.is_alphanumeric() && !matches!(c, '#' | '.')).filter(|word| !word.is_empty());

    let is_raft = words.next()?.iter().map(char::to_ascii_lowercase).eq("raft".chars());
    let has_version = words.next()?.first()?.is_ascii_digit();
    let ends_line = words.next().is_none_or(|word| word[0] == '#');
    (is_raft && has_version && ends_line).then_some(start)
}

fn is_fence(line: &TrackedLine) -> bool {
    let plain = line.plain();
    let indent = plain.iter().take_while(|c| c.is_whitespace()).count();
    matches!(plain[indent..], ['`', '`', '`', ..] | ['~', '~', '~', ..])
}

/// Returns the number of `>` at the start of a line.
fn quote_depth(line: &[char]) -> usize {
    line[..quote_length(line)].iter().filter(|c| **c == '>').count()
}

/// Returns the length of these marks with their spaces.
fn quote_length(line: &[char]) -> usize {
    line.iter().take_while(|c| **c == '>' || c.is_whitespace()).count()
}

impl LinePrefix {
    /// Returns the mark from the characters before `raft 1`.
    fn of(before: &[char]) -> LinePrefix {
        let depth = quote_depth(before);
        let sign = before.iter().copied().find(|c| !c.is_whitespace());
        match sign {
            _ if depth > 0 => LinePrefix::Quote(depth),
            Some(c) if c.is_ascii_digit() => LinePrefix::Number,
            Some('"') => LinePrefix::Cell,
            Some(c) if c != '`' => LinePrefix::Sign(c),
            _ => LinePrefix::None,
        }
    }

    fn remove(&self, line: &mut TrackedLine) {
        let plain = line.plain();
        let indent = plain.iter().take_while(|c| c.is_whitespace()).count();
        let rest = &plain[indent..];

        match self {
            LinePrefix::Quote(_) if quote_depth(&plain) > 0 => line.cut_start(quote_length(&plain)),
            LinePrefix::Number if rest.first().is_some_and(char::is_ascii_digit) => {
                let digits = rest.iter().take_while(|c| c.is_ascii_digit()).count();
                let is_sign = |c: &&char| c.is_whitespace() || matches!(c, '.' | ':' | ')' | '|');
                line.cut_start(indent + digits + rest[digits..].iter().take_while(is_sign).count());
            }
            LinePrefix::Sign(sign) if rest.first() == Some(sign) => line.cut_start(indent + 1),
            _ => {}
        }
    }
}
