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

use raft_core::Time;
use raft_sim_engine::timeline::Branch;
use raft_sim_scenario::hasher::Digest;
use raft_sim_scenario::value::Value;
use raft_sim_scenario::{Scenario, format, parse};

use crate::host;
use crate::signal::*;
use crate::state::page::Page;
use crate::state::place::activity::Layout;
use crate::state::run::open_run::{Extras, Role, Servers};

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
pub fn of(page: Page, text: String) -> String {
    let stored = |branch: &Branch| {
        let (name, text) = (json_string(&branch.name), json_string(&format(&branch.scenario)));
        format!(r#"{{"name": {name}, "from": {}, "end": {}, "text": {text}}}"#, branch.from.0, branch.end.0)
    };

    let Extras { name, branches, servers, role } = extras_to_store(page);
    let branches = branches.iter().map(stored).collect::<Vec<_>>().join(", ");
    let exercise = role.exercise().map(|exercise| format(exercise)).unwrap_or_default();
    let [text, name, servers, role, exercise] =
        [&text, &name, servers.stored_name(), role.stored_name(), &exercise].map(json_string);
    format!(
        r#"{{"text": {text}, "name": {name}, "branches": [{branches}], "servers": {servers}, "role": {role}, "exercise": {exercise}}}"#
    )
}

fn json_string(text: &str) -> String {
    let mut json = String::from('"');
    for c in text.chars() {
        match c {
            '"' | '\\' => json.extend(['\\', c]),
            '\0'..' ' => json += &format!("\\u{:04x}", u32::from(c)),
            _ => json.push(c),
        }
    }
    json + "\""
}

/// Returns the text that was too large for the URL.
pub fn stored_text() -> Option<String> {
    let json = host::entry_state()?;
    let state = Value::read(&json).ok()?;
    text_of(state.field("text").unwrap_or(&state)).filter(|text| !text.is_empty()).map(String::from)
}

/// Returns the extras in the current entry; `None` if this tab has not written it.
pub fn stored_extras() -> Option<Extras> {
    let json = host::entry_state()?;
    let state = Value::read(&json).ok()?;
    if text_of(&state).is_some() {
        return Some(Extras::default());
    }

    let text = |name| state.field(name).and_then(text_of).unwrap_or_default();
    let Value::List(branches) = state.field("branches")? else { return None };
    Some(Extras {
        name: text("name").into(),
        branches: branches.iter().filter_map(read_branch).collect(),
        servers: Servers::of_stored(text("servers")),
        role: Role::of_stored(text("role"), read_scenario(&state, "exercise")),
    })
}

fn read_branch(stored: &Value<'_>) -> Option<Branch> {
    let time = |name| stored.field(name).and_then(Value::count).map(Time);
    let name = text_of(stored.field("name")?)?.into();
    Some(Branch { scenario: read_scenario(stored, "text")?, from: time("from")?, end: time("end")?, name })
}

fn read_scenario(stored: &Value<'_>, field: &str) -> Option<Arc<Scenario>> {
    Some(parse(text_of(stored.field(field)?)?).ok()?.scenario.into())
}

fn text_of<'a>(value: &'a Value<'_>) -> Option<&'a str> {
    if let Value::Text(text) = value { Some(text) } else { None }
}
