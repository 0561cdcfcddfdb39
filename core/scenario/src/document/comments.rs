//! Formatting that keeps the comments of a text, which a parsed document no longer has.

use alloc::string::String;

use super::Document;
use super::parse::{after_only, first_word};
use crate::lex::{Line, Roster};
use crate::parse::is_trigger;
use crate::{Class, MAX_BYTES, tokens};

/// Returns true if any line has a comment.
pub fn has_comments(text: &str) -> bool {
    text.lines().any(|line| tokens(line).iter().any(|token| token.class == Class::Comment))
}

/// Returns the text in canonical form; `None` if it has errors. A text with comments is only repaired and indented.
///
/// The result can always be read again: a text that would grow beyond [`MAX_BYTES`] is only repaired.
pub fn formatted(text: &str) -> Option<String> {
    let text = Document::repaired(text).ok()?;
    let text = text.strip_prefix('\u{FEFF}').unwrap_or(&text);
    let tidy = if has_comments(text) { indented(text) } else { Document::parse(text).ok()?.format() };
    Some(if tidy.len() <= MAX_BYTES { tidy } else { text.into() })
}

/// Indents the lines under each trigger, such as `at 5ms`, and collapses repeated blank lines.
fn indented(text: &str) -> String {
    let empty_roster = Roster::default();
    let mut out = String::new();
    let mut follows_blank_line = false;
    let mut is_in_step = false;
    for line in text.lines().map(str::trim) {
        if line.is_empty() && follows_blank_line {
            continue;
        }
        follows_blank_line = line.is_empty();

        match first_word(&after_only(Line::new(line, 1, &empty_roster))) {
            word if is_trigger(word) => is_in_step = true,
            // A detour has a header of its own.
            "detour" => is_in_step = false,
            _ if is_in_step && !line.is_empty() => out.push_str("  "),
            _ => {}
        }
        out.extend([line, "\n"]);
    }
    out
}
