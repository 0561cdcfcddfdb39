//! Finds share links in a text, including links that a mail program broke over several lines.

use alloc::borrow::Cow;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

use super::exam::{SHEET_LINK, read_sheet};
use super::{SOLVED_END, SOLVED_LINK};

/// A share link in a text.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Found {
    /// Its first byte.
    pub start: usize,
    /// The byte after its last one.
    pub end: usize,
    /// The link on one line.
    pub link: String,
}

/// The forms of a link, without `#`.
const FORMS: [&str; 10] =
    ["s2.", "s1.", "demo=", "src=", "text=", "sheet=", "sheet%3D", "solved=", "solved%3D", "level="];
/// The maximum number of lines for one link.
const MOST_PIECES: usize = 400;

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
        let word = &text[start..end];
        let place = match unwrapped(word) {
            Cow::Borrowed(word) => start_in(word),
            Cow::Owned(address) => start_in(&address).and_then(|_| word.find("http")),
        };
        match place {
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
            !solutions.ends_with(SOLVED_END) && solutions != &SOLVED_END[1..]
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

/// Returns the original address of a link that a mail filter or a learning platform has wrapped. A `#` that is only
/// percent-encoded needs no change here.
fn unwrapped(link: &str) -> Cow<'_, str> {
    if let Some((_, address)) = link.split_once("urldefense.com/v3/__") {
        return Cow::Owned(address.replacen('*', "#", 1));
    }
    if let Some((_, address)) = link.split_once("urldefense.proofpoint.com/v2/url?u=") {
        let address = address.split('&').next().unwrap_or_default();
        return Cow::Owned(address.replace('-', "%").replace('_', "/"));
    }
    if link.contains("%2523") { Cow::Owned(link.replace("%25", "%")) } else { Cow::Borrowed(link) }
}

/// Returns the start of the link in a word: the start of its address, or the `#` after other letters.
fn start_in(word: &str) -> Option<usize> {
    let fragment = |mark: &str| {
        let is_form = |at: &usize| FORMS.iter().any(|form| word[at + mark.len()..].starts_with(form));
        word.match_indices(mark).map(|(at, _)| at).find(is_form)
    };
    if let Some(at) = fragment("#").or_else(|| fragment("%23")) {
        let address = &word[..at];
        return address.find("http").or(if address.contains('/') { Some(0) } else { Some(at) });
    }
    let bare = FORMS[..2].iter().any(|form| word.starts_with(form)) && word.len() > 12;
    // The line can end in the middle of `#s2.`.
    let address = word.find("http").filter(|at| word.contains('#') && is_cut(&word[*at..]));
    if bare { Some(0) } else { address }
}

/// Adds the next lines to a link until it is complete. If it stays incomplete, returns only its first line.
fn joined_link(text: &str, start: usize, end: usize) -> Found {
    let (mut joined, mut last) = (text[start..end].to_string(), end);
    for _ in 0..MOST_PIECES {
        let link = unwrapped(&joined);
        if !is_cut(&link) {
            return Found { start, end: last, link: link.into_owned() };
        }
        let Some((from, to)) = next_piece(text, last) else { break };
        // A mail has a `=` at the end of a broken line.
        if joined.ends_with('=') && !joined.ends_with(SHEET_LINK) && !joined.ends_with(SOLVED_LINK) {
            joined.pop();
        }
        joined.push_str(&text[from..to]);
        last = to;
    }
    Found { start, end, link: unwrapped(&text[start..end]).into_owned() }
}

/// Returns the next word if it can continue a link. Quotation marks can be before it.
fn next_piece(text: &str, end: usize) -> Option<(usize, usize)> {
    let from = end + text[end..].find(|c: char| !c.is_whitespace() && c != '>')?;
    let to = end_of_word(text, from);
    let word = &text[from..to];
    let fits = |c: char| c.is_ascii_alphanumeric() || "-_%.=&+/~".contains(c);
    (from > end && !word.is_empty() && word.chars().all(fits) && start_in(word).is_none()).then_some((from, to))
}
