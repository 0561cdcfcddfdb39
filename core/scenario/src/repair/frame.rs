//! Finds the lines of a scenario in copied text. Removes Markdown fences, quotation marks, line numbers and invisible
//! characters.

use alloc::vec::Vec;

use super::super::characters::shown;
use super::super::error::{ParseError, Problem};
use super::super::lex::Result;
use super::line::TrackedLine;

/// The lines of a scenario, and their width.
pub(super) struct PastedScenario {
    pub(super) lines: Vec<TrackedLine>,
    /// The width at which a mail program broke the lines of a quoted scenario.
    pub(super) wrap: Option<usize>,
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
        let Some((first, start)) = opening(&lines, 0) else { return Ok(PastedScenario { lines, wrap: None }) };
        let mark = LinePrefix::of(&lines[first].plain()[..start]);
        let (mut from, mut until) = (0, lines.len());
        if let LinePrefix::Quote(depth) = mark {
            // A mail can have additional lines around the quoted ones.
            let is_quoted = |line: &TrackedLine| quote(&line.plain()).0 >= depth;
            from = lines[..first].iter().rposition(|line| !is_quoted(line)).map_or(0, |line| line + 1);
            until = lines.iter().rposition(is_quoted).map_or(until, |line| line + 1);
        }
        lines.iter_mut().for_each(|line| mark.remove(line));
        if let LinePrefix::Cell = mark {
            uncell(&mut lines[first..]);
        }
        let is_filler = |line: &TrackedLine| line.statement().is_empty() && !is_fence(line);
        if let Some(fence) = lines[from..first].iter().rposition(|line| !is_filler(line)).map(|line| from + line)
            && is_fence(&lines[fence])
        {
            from = fence + 1;
        }
        until = lines[first..until].iter().position(is_fence).map_or(until, |fence| first + fence);
        if let Some((second, start)) = opening(&lines, until) {
            return Err(second_scenario(&lines[second], start));
        }
        lines.truncate(until);
        lines.drain(..from);
        let width = lines.iter().map(TrackedLine::length).max().unwrap_or_default();
        let wrap = Some(width).filter(|width| matches!(mark, LinePrefix::Quote(_)) && WRAPS.contains(width));
        let statements = || lines.iter().filter(|line| !line.statement().is_empty());
        if statements().count() > 1 && statements().all(|line| line.ends_with(';')) {
            lines.iter_mut().for_each(|line| line.cut_end(';'));
        }
        Ok(PastedScenario { lines, wrap })
    }
}

/// The widths at which mail programs break lines.
const WRAPS: core::ops::RangeInclusive<usize> = 60..=80;

/// Removes the marks that a spreadsheet adds to a cell with several lines: one at each end, and a second one beside
/// each mark inside.
fn uncell(lines: &mut [TrackedLine]) {
    lines[0].cut_sign('"');
    if let Some(last) = lines.iter_mut().rfind(|line| !line.text().trim().is_empty()) {
        last.cut_end('"');
    }
    lines.iter_mut().for_each(|line| line.halve('"'));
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
        column += 1;
        let line = lines.last_mut().expect("there is a line from the start");
        match c {
            '\r' if chars.peek() == Some(&'\n') => {}
            '\n' | '\r' => {
                (number, column) = (number + 1, 1);
                lines.push(TrackedLine::at((number, column)));
            }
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
    opening(&split(text), 0).is_some()
}

/// Returns the first line from `from` on that contains only `raft 1`, and the position of these words.
fn opening(lines: &[TrackedLine], from: usize) -> Option<(usize, usize)> {
    (from..lines.len()).find_map(|line| Some((line, opening_of(&lines[line].plain())?)))
}

fn opening_of(line: &[char]) -> Option<usize> {
    let start = line.iter().position(|c| c.is_alphabetic() || *c == '#')?;
    let mut words =
        line[start..].split(|c| !c.is_alphanumeric() && !matches!(c, '#' | '.')).filter(|word| !word.is_empty());
    let is_raft = words.next()?.iter().map(char::to_ascii_lowercase).eq("raft".chars());
    let has_version = words.next()?.first()?.is_ascii_digit();
    let is_over = words.next().is_none_or(|word| word[0] == '#');
    (is_raft && has_version && is_over).then_some(start)
}

fn is_fence(line: &TrackedLine) -> bool {
    let plain = line.plain();
    let text = plain.iter().skip_while(|c| c.is_whitespace());
    let sign = text.clone().next().copied().filter(|c| matches!(c, '`' | '~'));
    sign.is_some_and(|sign| text.take_while(|c| **c == sign).count() >= 3)
}

/// Returns the number of `>` at the start of a line, and the length of this mark with its spaces.
fn quote(line: &[char]) -> (usize, usize) {
    let length = line.iter().take_while(|c| **c == '>' || c.is_whitespace()).count();
    (line[..length].iter().filter(|c| **c == '>').count(), length)
}

impl LinePrefix {
    /// Returns the mark from the characters before `raft 1`.
    fn of(before: &[char]) -> LinePrefix {
        let (depth, _) = quote(before);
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
            LinePrefix::Quote(_) if quote(&plain).0 > 0 => line.cut_start(quote(&plain).1),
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
