//! Links that keep the comments of a text, which a parsed scenario no longer has.

use raft_sim_engine::share_link::{MAX_LINK, View, encode_text};
use raft_sim_scenario::document::{Document, has_comments};

/// Returns the URL fragment for a text with its comments; `None` if it has none, or too many for a link.
pub fn fragment_with_comments(text: &str, view: &View) -> Option<String> {
    let text = Document::repaired(text).ok()?;
    if !has_comments(&text) {
        return None;
    }

    let fragment = encode_text(&text, view);
    (fragment.len() < MAX_LINK).then_some(fragment)
}
