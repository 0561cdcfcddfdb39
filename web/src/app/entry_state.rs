//! The things that the browser stores with an entry of its history, because the URL cannot hold them: the text of a
//! run that is too large, and the run's [`Extras`]. They survive a reload, and the browser deletes them with the entry.
//!
//! The state is an object, of which earlier releases wrote only the text, or the first three fields:
//!
//! ```text
//! {text: "", name: "the open branch", branches: [{name: "", from: 900000, end: 2000000, text: "raft 1\n…"}],
//!  servers: "program", role: "student", exercise: "raft 1\n…"}
//! ```

use std::sync::Arc;

use js_sys::Array;
use leptos::prelude::*;
use leptos::wasm_bindgen::{JsCast, JsValue};
use raft_core::Time;
use raft_sim_engine::timeline::Branch;
use raft_sim_scenario::hasher::Digest;
use raft_sim_scenario::{Scenario, format, parse};

use crate::dom::{browser, js};
use crate::state::page::Page;
use crate::state::place::activity::Layout;
use crate::state::run::open_run::{Extras, Role, Servers};

fn state() -> JsValue {
    js::get(&js::get(&browser::window(), "history"), "state")
}

/// Returns true if this tab has written the current entry, also before a reload. A typed or clicked URL has no state.
fn is_own_entry() -> bool {
    text_in(&state()).is_some()
}

/// Returns the text that was too large for the URL.
pub fn stored_text() -> Option<String> {
    text_in(&state()).filter(|text| !text.is_empty())
}

fn text_in(state: &JsValue) -> Option<String> {
    if state.is_object() { js::get(state, "text").as_string() } else { state.as_string() }
}

/// Returns the extras of the open run, as far as they belong into the entry.
fn extras_to_store(page: Page) -> Extras {
    let extras = page.read(|playback| playback.open_run().extras);
    // The run behind these layouts does not belong to their URL, and pasted logs are never stored.
    let is_hidden = matches!(page.layout.get_untracked(), Layout::Missing | Layout::Library);
    if is_hidden || extras.servers == Servers::Recording { Extras::default() } else { extras }
}

/// Returns the [`digest`] of the open run's extras.
pub fn extras_digest(page: Page) -> u64 {
    digest(&extras_to_store(page))
}

/// Returns a number that changes with the extras, and is quick to compute.
pub fn digest(Extras { name, branches, servers, role }: &Extras) -> u64 {
    let others: Vec<_> = branches.iter().map(|branch| (&branch.name, branch.from, branch.end)).collect();
    Digest::of(&(name, others, servers.stored_name(), role.stored_name()))
}

/// Returns the state for the open run. `text` is the part that its URL leaves out.
pub fn of(page: Page, text: String) -> JsValue {
    let stored = |branch: &Branch| {
        js::object(&[
            ("name", branch.name.as_str().into()),
            ("from", (branch.from.0 as f64).into()),
            ("end", (branch.end.0 as f64).into()),
            ("text", format(&branch.scenario).into()),
        ])
    };

    let Extras { name, branches, servers, role } = extras_to_store(page);
    js::object(&[
        ("text", text.into()),
        ("name", name.into()),
        ("branches", branches.iter().map(stored).collect::<Array>().into()),
        ("servers", servers.stored_name().into()),
        ("role", role.stored_name().into()),
        ("exercise", role.exercise().map(|exercise| format(exercise)).into()),
    ])
}

/// Returns the extras in the current entry; `None` if this tab has not written it.
pub fn stored_extras() -> Option<Extras> {
    let state = state();
    if !state.is_object() {
        return is_own_entry().then(Extras::default);
    }

    let text = |name| js::get(&state, name).as_string().unwrap_or_default();
    let branches = js::get(&state, "branches").dyn_into::<Array>().ok()?;
    Some(Extras {
        name: text("name"),
        branches: branches.iter().filter_map(|stored| read_branch(&stored)).collect(),
        servers: Servers::of_stored(&text("servers")),
        role: Role::of_stored(&text("role"), read_scenario(&state, "exercise")),
    })
}

fn read_branch(stored: &JsValue) -> Option<Branch> {
    let time = |name| Time(js::number(stored, name) as u64);
    let name = js::get(stored, "name").as_string()?;
    Some(Branch { scenario: read_scenario(stored, "text")?, from: time("from"), end: time("end"), name })
}

fn read_scenario(stored: &JsValue, field: &str) -> Option<Arc<Scenario>> {
    Some(parse(&js::get(stored, field).as_string()?).ok()?.scenario.into())
}
