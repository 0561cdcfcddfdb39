//! The list of recent work, which keeps all that the user makes without a press of Save.
//!
//! A run that its user has changed has a *record*, under the *document* from which it began. The screen *continues* at
//! most one record: the one that it has stored last, or from which it was opened. A change stores a new record, and
//! deletes only that one. So a link begins a second record, and so does a tab whose record another tab has moved on.
//!
//! - `record`: the stored form, and the limit of the list
//! - `shown`: the record of the screen
//! - `offer`: the record that the page offers to continue
//! - `earlier`: the single run that releases up to 0.3.0 stored

pub mod record;
mod shown;
pub mod offer;
pub mod earlier;

use std::cell::{Cell, RefCell};

use raft_sim_scenario::text;

use crate::host::storage::{self, Refusal};
use crate::host::{self, Event, scheduler};
use crate::signal::*;
use crate::state::page::Page;
use crate::state::place::activity::Layout;

/// The milliseconds for which a change waits for further ones, because packing a long run takes a frame. The page also
/// stores at once when the user leaves the place or the tab.
const DELAY_MILLIS: u64 = 1_000;

#[derive(Default)]
struct Recent {
    /// The key of the record that the screen continues.
    continued: RefCell<Option<String>>,
    /// True from a change by the user until it is stored.
    has_changes: Cell<bool>,
    /// True if the user knows that the storage is full.
    has_warned: Cell<bool>,
}

fn recent(page: Page) -> &'static Recent {
    page.state()
}

/// Takes over the work of an earlier release, and stores the last moment of this visit.
pub fn begin(page: Page) {
    earlier::take_over();
    host::listen(Event::Hidden, move || store(page));
}

/// Takes note of a change by the user.
pub fn note_edit(page: Page, is_typed: bool) {
    // The page would move up under the field in which the user is typing.
    if !is_typed {
        offer::withdraw(page);
    }
    if !page.is_embed && !recent(page).has_changes.replace(true) {
        scheduler::later(DELAY_MILLIS, move || store(page));
    }
}

/// Stores the user's changes. Without any, it brings the moment of the continued record up to date.
pub fn store(page: Page) {
    let Recent { continued, has_changes, .. } = recent(page);
    let has_changes = has_changes.take();
    let earlier = continued.borrow().clone();
    if (!has_changes && earlier.is_none()) || host::has_stopped() {
        return;
    }
    let Some(key) = shown::key(page) else { return };

    if earlier.as_ref() == Some(&key) {
        // The user may have deleted the record since.
        if has_changes || record::exists(&key) {
            _ = shown::record(page, key).store();
        }
    } else if has_changes {
        continued.replace(store_in_place_of(page, key, earlier));
    }
}

/// Stores changed work, and deletes its earlier record. Returns the key of the record that the screen now continues.
fn store_in_place_of(page: Page, key: String, earlier: Option<String>) -> Option<String> {
    // Undo can lead from one document back to another.
    let prefix = record::prefix_of(shown::document(page)?);
    let earlier = earlier.filter(|earlier| earlier.starts_with(&prefix));

    // An equal record belongs to another visit, and must outlast the next change of this one.
    let needs_record = !shown::is_blank(page) && !record::exists(&key);
    let is_stored = !needs_record || store_new(page, &key);

    match earlier {
        Some(earlier) if is_stored || storage::stored(&earlier).is_none() => record::delete(&earlier),
        Some(_) => {}
        None => record::trim(),
    }
    needs_record.then_some(key)
}

/// Returns false if the browser refuses.
fn store_new(page: Page, key: &str) -> bool {
    let record = shown::record(page, key.into());
    let result = record.store();

    let is_at_risk = result == Err(Refusal::Full) && record.life == record::Life::Lasting;
    if is_at_risk && !recent(page).has_warned.replace(true) {
        page.inform(
            text!("The storage of this browser is full."),
            text!(
                "Your latest work is lost when you close the page. Export it under “Saved work”, or delete some there."
            ),
        );
    }
    result.is_ok()
}

/// Leaves the record of the screen as it is. The next change begins another one.
pub fn set_aside(page: Page) {
    store(page);
    recent(page).continued.take();
}

/// Follows a change of the screen that the user has not made. A record with other work is no longer continued.
pub fn follow_page(page: Page) {
    let Recent { continued, has_changes, .. } = recent(page);
    has_changes.set(false);
    // The run waits behind the library as it is.
    let is_hidden = page.layout.get_untracked() == Layout::Library;
    let key = continued.take().filter(|key| is_hidden || shown::key(page).as_ref() == Some(key));
    continued.replace(key);
    offer::follow_page(page);
}

/// Follows the opening of a run. `is_own` is false for a link, which continues no record even if it has the same work.
pub fn follow_opening(page: Page, is_own: bool) {
    let key = shown::key(page).filter(|key| record::exists(key));
    if key.is_none() {
        offer::make(page);
    } else {
        offer::withdraw(page);
    }
    recent(page).continued.replace(if is_own { key } else { None });
}
