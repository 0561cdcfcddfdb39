//! Finds and decodes the links in a text, including those that a mail program has wrapped or broken over several lines.
//!
//! The search goes word by word. If a word starts an incomplete link, the next words are appended as its *pieces*.

use alloc::string::{String, ToString};
use alloc::vec::Vec;
use core::ops::Range;

use super::exam::{SHEET_LINK, read_sheet};
use super::wrapped::{find_fragment, plain_link};
use super::{SOLVED_END, SOLVED_LINK};

/// A share link in a text.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Found {
    /// Its first byte.
    pub start: usize,
    /// The byte after its last one.
    pub end: usize,
    /// The link on one line, and without the URL around it.
    pub link: String,
}

/// The forms that are also found without a `#`, in a word of at least [`MIN_BARE_LINK`] bytes.
const BARE_FORMS: [&str; 2] = ["s2.", "s1."];
const MIN_BARE_LINK: usize = 13;
/// The maximum number of lines for one link.
const MAX_PIECES: usize = 400;

/// Returns the link in a text that contains nothing else.
pub fn only_link(text: &str) -> Option<String> {
    let text = text.trim();
    find_link(text).filter(|found| found.start == 0 && found.end == text.len()).map(|found| found.link)
}

/// Returns all links, without repetitions.
pub fn all_links(mut text: &str) -> Vec<String> {
    let mut links = Vec::new();
    while let Some(found) = find_link(text) {
        text = &text[found.end..];
        if !links.contains(&found.link) {
            links.push(found.link);
        }
    }
    links
}

/// Finds the first link.
pub fn find_link(text: &str) -> Option<Found> {
    let mut from = 0;
    loop {
        let start = from + text[from..].find(|c| !ends_word(c))?;
        let end = end_of_word(text, start);
        match start_in(&text[start..end]) {
            Some(at) => return Some(joined_link(text, start + at, end)),
            None => from = end,
        }
    }
}

/// Returns true if the next line may have the rest of a link.
fn is_cut(link: &str) -> bool {
    match link.split_once(SOLVED_LINK) {
        Some((_, solutions)) => {
            let solutions = solutions.trim_end_matches(|c: char| !c.is_ascii_alphanumeric());
            // Without a solution, the end marker has no dot: `#solved=end`.
            let is_empty_list = solutions == &SOLVED_END[1..];
            !solutions.ends_with(SOLVED_END) && !is_empty_list
        }
        None if link.contains(SHEET_LINK) => read_sheet(link).is_err(),
        None => super::is_cut(link),
    }
}

/// Returns true for characters that surround links and never occur in them.
fn ends_word(c: char) -> bool {
    c.is_whitespace() || "<>\"'|()[]{}`,;".contains(c)
}

fn end_of_word(text: &str, start: usize) -> usize {
    text[start..].find(ends_word).map_or(text.len(), |length| start + length)
}

/// Returns the link in a word. A bare link has no `#`, and one that is cut may lack its form, so these stay as they
/// are.
fn unwrapped(word: &str) -> String {
    plain_link(word).unwrap_or_else(|| word.into())
}

/// Returns the start of the link in a word: the start of its URL, or the `#` after other letters.
fn start_in(word: &str) -> Option<usize> {
    if plain_link(word).is_some() {
        let fragment = find_fragment(word, "#").or_else(|| word.find(['#', '%'])).unwrap_or(word.len());
        let before = &word[..fragment];
        return Some(match before.find("http") {
            Some(scheme) => scheme,
            None if before.contains('/') => 0,
            None => fragment,
        });
    }

    if BARE_FORMS.iter().any(|form| word.starts_with(form)) && word.len() >= MIN_BARE_LINK {
        return Some(0);
    }

    // The line can end in the middle of `#s2.`.
    let scheme = word.find("http")?;
    (word.contains('#') && is_cut(&word[scheme..])).then_some(scheme)
}

/// Adds the next lines to a link until it is complete. If it stays incomplete, returns only its first line.
fn joined_link(text: &str, start: usize, end: usize) -> Found {
    let mut joined = text[start..end].to_string();
    let mut joined_end = end;
    for _ in 0..MAX_PIECES {
        let link = unwrapped(&joined);
        if !is_cut(&link) {
            return Found { start, end: joined_end, link };
        }

        let Some(piece) = next_piece(text, joined_end) else { break };
        // A mail in quoted-printable has a `=` at the end of a broken line.
        if joined.ends_with('=') && !joined.ends_with(SHEET_LINK) && !joined.ends_with(SOLVED_LINK) {
            joined.pop();
        }
        joined_end = piece.end;
        joined.push_str(&text[piece]);
    }

    Found { start, end, link: unwrapped(&text[start..end]) }
}

/// Returns the next word if it can continue a link. The `>` of a quoted mail can be before it.
fn next_piece(text: &str, end: usize) -> Option<Range<usize>> {
    let from = end + text[end..].find(|c: char| !c.is_whitespace() && c != '>')?;
    let to = end_of_word(text, from);
    let word = &text[from..to];
    if from == end || word.is_empty() {
        return None;
    }

    let is_link_char = |c: char| c.is_ascii_alphanumeric() || "-_%.=&+/~".contains(c);
    let continues_link = word.chars().all(is_link_char) && start_in(word).is_none();
    continues_link.then_some(from..to)
}
