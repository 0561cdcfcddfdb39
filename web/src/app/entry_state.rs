//! The things that the browser stores with an entry of its history, because the URL cannot hold them: the text of a
//! run that is too large, and the other branches. They survive a reload, and the browser deletes them with the entry.
//!
//! Without branches, the state is the text, which may be empty. With them, it is an object:
//!
//! ```text
//! {text: "", name: "the open branch", branches: [{name: "", from: 900000, end: 2000000, text: "raft 1\n…"}]}
//! ```

use std::sync::Arc;

use js_sys::Array;
use leptos::prelude::*;
use leptos::wasm_bindgen::{JsCast, JsValue};
use raft_core::Time;
use raft_sim_engine::timeline::Branch;
use raft_sim_scenario::hasher::Digest;

use crate::dom::{browser, js};
use crate::state::activity::Layout;
use crate::state::app_state::Page;
use crate::state::playback::Playback;

fn state() -> JsValue {
    js::get(&js::get(&browser::window(), "history"), "state")
}

/// Returns true if this tab has written the current entry, also before a reload. A typed or clicked URL has no state.
pub fn is_own_entry() -> bool {
    text_in(&state()).is_some()
}

/// Returns the text that was too large for the URL.
pub fn stored_text() -> Option<String> {
    text_in(&state()).filter(|text| !text.is_empty())
}

fn text_in(state: &JsValue) -> Option<String> {
    if state.is_object() { js::get(state, "text").as_string() } else { state.as_string() }
}

/// Returns true if the open run has branches or a name, and they belong into the entry.
fn has_branches(page: Page, playback: &Playback) -> bool {
    // The run behind these layouts does not belong to their URL, and pasted logs are never stored.
    let is_stored = !matches!(page.layout.get_untracked(), Layout::Missing | Layout::Library) && !playback.is_recording;
    is_stored && (!playback.branches().is_empty() || !playback.name().is_empty())
}

/// Returns a number that changes with the branches of the open run, and is quick to compute.
pub fn branches_digest(page: Page) -> u64 {
    page.read(|playback| {
        let others: Vec<_> = playback.branches().iter().map(|branch| (&branch.name, branch.from, branch.end)).collect();
        Digest::of(&(playback.name(), others))
    })
}

/// Returns the state for the open run. `text` is the part that its URL leaves out.
pub fn of(page: Page, text: String) -> JsValue {
    let stored = |branch: &Branch| {
        js::object(&[
            ("name", branch.name.as_str().into()),
            ("from", (branch.from.0 as f64).into()),
            ("end", (branch.end.0 as f64).into()),
            ("text", raft_sim_scenario::format(&branch.scenario).into()),
        ])
    };

    page.read(|playback| {
        if !has_branches(page, playback) {
            return text.into();
        }
        let branches: Array = playback.branches().iter().map(stored).collect();
        js::object(&[("text", text.into()), ("name", playback.name().into()), ("branches", branches.into())])
    })
}

/// Gives the run that has just been opened the branches of the current entry.
pub fn restore_branches(page: Page) {
    let state = state();
    if state.is_object()
        && let Ok(branches) = js::get(&state, "branches").dyn_into::<Array>()
    {
        let name = js::get(&state, "name").as_string().unwrap_or_default();
        page.restore_branches(&name, branches.iter().filter_map(|stored| read_branch(&stored)));
    }
}

fn read_branch(stored: &JsValue) -> Option<Branch> {
    let scenario = raft_sim_scenario::parse(&js::get(stored, "text").as_string()?).ok()?.scenario;
    let time = |name| Time(js::number(stored, name) as u64);
    let name = js::get(stored, "name").as_string()?;
    Some(Branch { scenario: Arc::new(scenario), from: time("from"), end: time("end"), name })
}
