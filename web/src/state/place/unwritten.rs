//! The last change of an entry that the user has left by Back, a typed URL or a reload. The page learns of these too
//! late to write the entry, so the tab notes the change, and writes it when the browser returns there.

use super::entry_state::{EntryId, EntryState};
use crate::host::storage;
use crate::host::{self, WriteMode};

fn name_of(EntryId(id): EntryId) -> String {
    format!("entry.{id}")
}

/// Notes the fragment and the state that an entry should have. Returns false if the browser refuses.
pub(super) fn keep(id: EntryId, fragment: &str, state: &str) -> bool {
    storage::set_in_tab(&name_of(id), Some(&[fragment, state].join("\n"))).is_ok()
}

/// Removes the note about an entry.
pub(super) fn forget(id: EntryId) {
    _ = storage::set_in_tab(&name_of(id), None);
}

/// Writes the noted change of the current entry, if it has one.
pub(super) fn write() {
    let Some(id) = EntryState::current().and_then(|state| state.id) else { return };
    let note = storage::stored_in_tab(&name_of(id)).unwrap_or_default();
    if let Some((fragment, state)) = note.split_once('\n')
        && host::write_entry(WriteMode::Replace, &(host::url_without_fragment() + fragment), state)
    {
        forget(id);
    }
}
