//! The direction of an author's text, which can differ from that of the page.

use leptos::prelude::*;
use raft_sim_scenario::characters::reads_right_to_left;

/// Returns the attribute `dir` for an element with this text.
pub fn direction(text: &str) -> Option<&'static str> {
    reads_right_to_left(text).then_some("rtl")
}

/// Shows a text in its own direction.
pub fn directed(text: String) -> AnyView {
    match direction(&text) {
        Some(dir) => view! { <bdi dir=dir>{text}</bdi> }.into_any(),
        None => text.into_any(),
    }
}
