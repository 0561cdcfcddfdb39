//! Finds share links in a text, including links that a mail program broke over several lines.
//!
//! The search goes word by word. If a word starts an incomplete link, the next words are appended as its *pieces*.

use alloc::borrow::Cow;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use core::ops::Range;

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
        let word = &text[start..end];

        let link_start = match unwrapped(word) {
            Cow::Borrowed(word) => start_in(word),
            // Positions in the unwrapped URL differ from those in the text, so the link starts with its wrapper.
            Cow::Owned(url) => start_in(&url).and_then(|_| word.find("http")),
        };
        match link_start {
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

/// Returns the original URL of a link that a mail filter or a learning platform has wrapped. A `#` that is only
/// percent-encoded needs no change here.
fn unwrapped(link: &str) -> Cow<'_, str> {
    // A second filter has percent-encoded the URL of Proofpoint, whose own data follows a `;`.
    if link.contains("%2Furldefense") {
        let mut url = link.split('&').next().unwrap_or_default().to_string();
        for (code, sign) in [("%2F", "/"), ("%3F", "?"), ("%3D", "="), ("%26", "&"), ("%2A", "*")] {
            url = url.replace(code, sign);
        }
        return Cow::Owned(unwrapped(url.split("%3B").next().unwrap_or_default()).into_owned());
    }
    if let Some((_, url)) = link.split_once("urldefense.com/v3/__") {
        // A `*` stands for the `#`, or for each `%` in the URL of another filter.
        return Cow::Owned(if url.contains("*23") { url.replace('*', "%") } else { url.replacen('*', "#", 1) });
    }
    if let Some((_, url)) = link.split_once("urldefense.proofpoint.com/v2/url?u=") {
        let url = url.split('&').next().unwrap_or_default();
        return Cow::Owned(url.replace('-', "%").replace('_', "/"));
    }
    // `%2523` is a `#` that was encoded twice.
    if link.contains("%2523") { Cow::Owned(link.replace("%25", "%")) } else { Cow::Borrowed(link) }
}

/// Returns the start of the link in a word: the start of its URL, or the `#` after other letters.
fn start_in(word: &str) -> Option<usize> {
    if let Some(fragment) = find_fragment(word, "#").or_else(|| find_fragment(word, "%23")) {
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

/// Returns the position of the first `hash_sign` that one of the [`FORMS`] follows.
fn find_fragment(word: &str, hash_sign: &str) -> Option<usize> {
    let precedes_form = |at: &usize| FORMS.iter().any(|form| word[at + hash_sign.len()..].starts_with(form));
    word.match_indices(hash_sign).map(|(at, _)| at).find(precedes_form)
}

/// Adds the next lines to a link until it is complete. If it stays incomplete, returns only its first line.
fn joined_link(text: &str, start: usize, end: usize) -> Found {
    let mut joined = text[start..end].to_string();
    let mut joined_end = end;
    for _ in 0..MAX_PIECES {
        let link = unwrapped(&joined);
        if !is_cut(&link) {
            return Found { start, end: joined_end, link: link.into_owned() };
        }

        let Some(piece) = next_piece(text, joined_end) else { break };
        // A mail in quoted-printable has a `=` at the end of a broken line.
        if joined.ends_with('=') && !joined.ends_with(SHEET_LINK) && !joined.ends_with(SOLVED_LINK) {
            joined.pop();
        }
        joined_end = piece.end;
        joined.push_str(&text[piece]);
    }

    Found { start, end, link: unwrapped(&text[start..end]).into_owned() }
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
