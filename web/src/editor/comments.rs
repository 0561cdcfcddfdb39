//! Links and formatting that keep the comments of a text, which a parsed scenario no longer has.

use raft_sim_engine::share_link::{MAX_LINK, View, encode_text};
use raft_sim_scenario::document::Document;
use raft_sim_scenario::{Class, tokens};

/// Returns true if any line has a comment.
pub fn has_comments(text: &str) -> bool {
    text.lines().any(|line| tokens(line).iter().any(|token| token.class == Class::Comment))
}

/// Returns the URL fragment for a text with its comments; `None` if it has none, or too many for a link.
pub fn fragment_with_comments(text: &str, view: &View) -> Option<String> {
    let text = Document::repaired(text).ok()?;
    if !has_comments(&text) {
        return None;
    }

    let fragment = encode_text(&text, view);
    (fragment.len() < MAX_LINK).then_some(fragment)
}

/// Returns the text in canonical form; `None` if it has errors. A text with comments is only repaired and indented.
pub fn formatted(text: &str) -> Option<String> {
    let text = Document::repaired(text).ok()?;
    let document = Document::parse(&text).ok()?;
    Some(if has_comments(&text) { indented(&text, &document) } else { document.format() })
}

/// Indents the lines under each trigger, such as `at 5ms`, and collapses repeated blank lines.
fn indented(text: &str, document: &Document) -> String {
    let mut trigger_lines = Vec::new();
    for run in document.runs() {
        trigger_lines.extend((0..run.scenario.steps.len()).map(|step| run.lines.trigger(step)));
    }
    let first_trigger_line = trigger_lines.iter().copied().min().unwrap_or(u32::MAX);

    let mut out = String::new();
    let mut follows_blank_line = false;
    for (line, number) in text.lines().zip(1..) {
        let line = line.trim();
        if line.is_empty() && follows_blank_line {
            continue;
        }
        follows_blank_line = line.is_empty();

        let is_under_trigger = number > first_trigger_line && !trigger_lines.contains(&number);
        if is_under_trigger && !line.is_empty() {
            out.push_str("  ");
        }
        out.push_str(line);
        out.push('\n');
    }
    out
}
