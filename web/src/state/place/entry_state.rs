//! The things that the browser stores with an entry of its history, because the URL cannot hold them. They survive a
//! reload, and the browser deletes them with the entry.
//!
//! ```text
//! {"id": 4711, "text": "", "link": "#s2.…", "section": "elections", …the fields of `run/stored_extras.rs`}
//! ```
//!
//! Earlier releases wrote only the text, or an object without an id, which has `name` and `branches` for the branches.

use std::cell::RefCell;
use std::sync::Arc;

use raft_sim_engine::timeline::Branch;
use raft_sim_scenario::hasher::Digest;
use raft_sim_scenario::value::Value;

use super::activity::Layout;
use crate::host;
use crate::signal::*;
use crate::state::page::Page;
use crate::state::raw_json::{read_string, write_string};
use crate::state::run::open_run::{Extras, Servers};
use crate::state::run::stored_branch::SavedBranch;
use crate::state::run::stored_extras::StoredExtras;

/// The number by which the page knows an entry that it has written. Two entries can have the same URL.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct EntryId(pub u64);

impl EntryId {
    /// Draws an id, of as many bits as a number of JavaScript keeps.
    pub(super) fn random() -> EntryId {
        EntryId(host::random() >> 12)
    }
}

/// The state of an entry that this tab has written, also before a reload. A typed or clicked URL has none.
pub struct EntryState {
    /// `None` if an earlier release has written it.
    pub id: Option<EntryId>,
    /// The link to the screen, if the URL only stands in for it.
    pub link: Option<String>,
    /// The text of the run, if the link does not have it.
    pub text: Option<String>,
    /// The section of the library from which the user has come.
    pub section: Option<String>,
    json: String,
}

impl EntryState {
    /// Reads the state of the current entry.
    pub fn current() -> Option<EntryState> {
        let json = host::entry_state()?;
        let state = Value::read(&json).ok()?;
        let text = read_string(state.field("text").unwrap_or(&state))?;

        let id = state.field("id").and_then(Value::count).map(EntryId);
        let text = (!text.is_empty()).then(|| text.to_owned());
        let section = state.field("section").and_then(read_string).map(String::from);
        let link = state.field("link").and_then(read_string).map(String::from);
        Some(EntryState { id, link, text, section, json })
    }

    /// Returns the extras of the run. This unpacks each branch.
    pub fn extras(&self) -> Extras {
        let stored = match self.id {
            Some(_) => StoredExtras::read(&self.json),
            None if self.json.starts_with('{') => StoredExtras::read_as(&self.json, "name", "branches"),
            None => Ok(StoredExtras::default()),
        };
        stored.unwrap_or_default().extras()
    }
}

/// Returns the JSON of the state for the open run. `link` and `text` are the parts that its URL leaves out.
pub(super) fn of(page: Page, EntryId(id): EntryId, link: Option<&str>, text: &str) -> String {
    let mut json = format!("{{\"id\": {id}, \"text\": ");
    write_string(&mut json, text);
    for (field, value) in [("link", link), ("section", page.last_section().as_deref())] {
        if let Some(value) = value {
            json.extend([", \"", field, "\": "]);
            write_string(&mut json, value);
        }
    }

    extras(page).write(&mut json);
    json + "}"
}

/// Returns the stored form of the open run's extras.
pub(in crate::state) fn extras(page: Page) -> StoredExtras {
    let mut extras = extras_to_store(page);
    let branches = stored_branches(page, std::mem::take(&mut extras.branches));
    StoredExtras { branches, ..StoredExtras::of(&extras) }
}

/// Returns the extras of the open run, as far as they belong into the entry.
fn extras_to_store(page: Page) -> Extras {
    let extras = page.read(|playback| playback.open_run().extras);
    // The run behind these layouts does not belong to their URL, and pasted logs are never stored.
    let is_hidden = matches!(page.layout.get_untracked(), Layout::Missing | Layout::Library);
    if is_hidden || extras.servers == Servers::Recording { Extras::default() } else { extras }
}

/// Returns a number that changes with the extras of the open run, and is quick to compute.
pub(super) fn extras_digest(page: Page) -> u64 {
    let Extras { name, branches, servers, role, work } = extras_to_store(page);
    let others: Vec<_> = branches.iter().map(|branch| (&branch.name, branch.from, branch.end)).collect();
    Digest::of(&(name, others, servers.stored_name(), role.stored_name(), work.drafts))
}

/// The branches of the last state. Packing a long one takes a frame, and most of them stay from one write to the next.
#[derive(Default)]
struct LastBranches(RefCell<Vec<(Branch, SavedBranch)>>);

fn stored_branches(page: Page, branches: Vec<Branch>) -> Vec<SavedBranch> {
    let LastBranches(last) = page.state();
    let known = last.take();
    let with_stored_form = |branch: Branch| {
        let is_same = |other: &Branch| {
            Arc::ptr_eq(&other.scenario, &branch.scenario)
                && (&other.name, other.from, other.end) == (&branch.name, branch.from, branch.end)
        };
        let stored = known.iter().find(|(other, _)| is_same(other)).map(|(_, stored)| stored.clone());
        let stored = stored.unwrap_or_else(|| SavedBranch::of(&branch));
        (branch, stored)
    };

    last.replace(branches.into_iter().map(with_stored_form).collect());
    last.borrow().iter().map(|(_, stored)| stored.clone()).collect()
}
