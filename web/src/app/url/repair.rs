//! Repairs a file or a pasted text. Opening a link never needs this code, so it loads on demand: see `app/chunks.rs`.

use raft_sim_scenario::document::{Document, DocumentKind};

use crate::state::page::Page;
use crate::text::common;

/// Repairs a text that the parser refuses, if its meaning is clear. Otherwise shows its first error.
pub fn repair(page: Page, text: &str) -> Option<String> {
    let heading = match DocumentKind::of(text) {
        DocumentKind::Lesson => crate::state::learning::lesson_text::UNREADABLE,
        DocumentKind::Level => crate::game::text::UNREADABLE,
        _ => "This scenario cannot be read.",
    };

    match Document::repaired(text) {
        Ok(repaired) => Some(repaired),
        Err(mistakes) => {
            let first = &mistakes[0];
            page.show_error(heading, common::parse_error_with_position(first), first.found.clone());
            None
        }
    }
}
