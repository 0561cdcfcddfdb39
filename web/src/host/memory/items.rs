//! The stored items. Each change reaches the other tabs as an event.

use std::rc::{Rc, Weak};

use super::document;
use crate::host::Event;
use crate::host::storage::{Area, Refusal};

/// The writes that the storage accepts.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Room {
    /// All of them.
    Plenty,
    /// Only those that need no more room.
    Full,
    /// None, and nothing can be read.
    Forbidden,
}

pub(crate) fn is_available() -> bool {
    document().browser.room.get() != Room::Forbidden
}

pub(crate) fn get(area: Area, key: &str) -> Option<String> {
    let document = document();
    let items = if area == Area::Shared { &document.browser.items } else { &document.session.items };
    if is_available() { items.borrow().get(key).cloned() } else { None }
}

pub(crate) fn set(area: Area, key: &str, text: Option<&str>) -> Result<(), Refusal> {
    let document = document();
    let old = get(area, key);
    let grows = text.map(str::len) > old.as_deref().map(str::len);
    match document.browser.room.get() {
        Room::Forbidden => return Err(Refusal::Forbidden),
        Room::Full if grows && area == Area::Shared => return Err(Refusal::Full),
        Room::Full | Room::Plenty => {}
    }

    let items = if area == Area::Shared { &document.browser.items } else { &document.session.items };
    match text {
        Some(text) => items.borrow_mut().insert(key.into(), text.into()),
        None => items.borrow_mut().remove(key),
    };

    if area == Area::Shared && old.as_deref() != text {
        let documents = document.browser.documents.borrow();
        for other in documents.iter().filter_map(Weak::upgrade).filter(|other| !Rc::ptr_eq(other, &document)) {
            other.window.queue(Event::StorageChanged);
        }
    }
    Ok(())
}

pub(crate) fn keys() -> Vec<String> {
    if is_available() { document().browser.items.borrow().keys().cloned().collect() } else { Vec::new() }
}

pub(crate) fn announce_change() {
    document().window.fire(Event::StorageChanged);
}

/// Nothing evicts these items.
pub(crate) fn persist() {}

pub(crate) fn report_mistake(error: &str) {
    panic!("{error}");
}
