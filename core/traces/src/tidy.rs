//! Restores the original line of a log. Docker, terminals, mail programs, word processors, browsers and spreadsheets
//! change lines.

use alloc::borrow::Cow;
use alloc::string::String;
use alloc::vec::Vec;

use raft_core::Term;

use super::docker;

/// The byte that starts a colour code of a terminal.
const ESCAPE: u8 = 0x1b;

/// Returns the original line.
pub(crate) fn tidy(line: &str) -> Cow<'_, str> {
    match docker::unwrapped(line.trim_start_matches('\u{feff}')) {
        Some(inner) => Cow::Owned(tidy_characters(&inner).into_owned()),
        None => tidy_characters(line),
    }
}

fn tidy_characters(line: &str) -> Cow<'_, str> {
    let line = line.trim_matches(|c: char| c.is_whitespace() || c == '\u{feff}' || c == '\0');
    let is_plain = line.bytes().all(|byte| byte.is_ascii() && byte != ESCAPE);
    let mut line = if is_plain { Cow::Borrowed(line) } else { Cow::Owned(plain(line)) };

    if line.contains("&quot;") {
        line = Cow::Owned(line.replace("&quot;", "\"").replace("&lt;", "<").replace("&gt;", ">").replace("&amp;", "&"));
    }
    // A spreadsheet cuts JSON at the commas and doubles the quotes.
    if line.starts_with("\"{\"\"") {
        let cells = split_row(&line, separator(&line));
        line = Cow::Owned(cells.join(","));
    }
    line
}

/// Removes colours, typographic quotes and spaces, and invisible characters.
fn plain(line: &str) -> String {
    let mut out = String::with_capacity(line.len());
    let mut chars = line.chars().peekable();
    while let Some(c) = chars.next() {
        match c {
            // `ESC [ 3 1 m`
            '\u{1b}' => {
                if chars.next_if_eq(&'[').is_some() {
                    while chars.next().is_some_and(|c| !c.is_ascii_alphabetic()) {}
                }
            }
            '“' | '”' | '„' | '‟' | '«' | '»' => out.push('"'),
            '‘' | '’' | '‚' => out.push('\''),
            '‐' | '‑' | '–' | '—' | '−' => out.push('-'),
            '…' => out.push_str("..."),
            '\u{a0}' | '\u{202f}' | '\u{2007}' | '\u{3000}' => out.push(' '),
            // Full-width letters, digits and signs have the order of ASCII, at a fixed distance from it.
            '\u{ff01}'..='\u{ff5e}' => out.extend(char::from_u32(u32::from(c) - 0xfee0)),
            '\u{200b}' | '\u{feff}' | '\u{2060}' => {}
            c => out.push(c),
        }
    }
    out
}

/// Returns the delimiter of a row: the first comma, semicolon or tab outside quotes.
pub(crate) fn separator(row: &str) -> char {
    let mut quoted = false;
    for c in row.chars() {
        match c {
            '"' => quoted = !quoted,
            ',' | ';' | '\t' if !quoted => return c,
            _ => {}
        }
    }
    ','
}

/// Splits a row of a spreadsheet into cells. Quotes in a quoted cell are doubled.
pub(crate) fn split_row(row: &str, separator: char) -> Vec<String> {
    let mut cells = Vec::new();
    let mut cell = String::new();
    let mut quoted = false;

    let mut chars = row.chars().peekable();
    while let Some(c) = chars.next() {
        match c {
            '"' if quoted && chars.next_if_eq(&'"').is_some() => cell.push('"'),
            '"' if quoted || cell.is_empty() => quoted = !quoted,
            c if c == separator && !quoted => cells.push(core::mem::take(&mut cell)),
            c => cell.push(c),
        }
    }
    cells.push(cell);
    cells
}

/// Returns the digits at the start of `text`.
pub(crate) fn leading_digits(text: &str) -> &str {
    &text[..text.bytes().take_while(u8::is_ascii_digit).count()]
}

/// Returns true if `text` consists of one or more digits.
pub(crate) fn is_number(text: &str) -> bool {
    !text.is_empty() && leading_digits(text) == text
}

/// Returns the term right after `label`.
pub(crate) fn term_after(line: &str, label: &str) -> Option<Term> {
    leading_digits(line.split_once(label)?.1).parse().ok().map(Term)
}
