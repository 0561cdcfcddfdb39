//! The reader's work in the storage of the browser, which all tabs of the page share.
//!
//! A tab never stores its own copy of a value, because the copy can be old. It applies its change to the value that is
//! stored at this moment, so a tab that has missed an event loses nothing either. A change that the browser refuses
//! stays *pending*, and each later read tries to store it again.
//!
//! Two edits of a text cannot be merged, so `versions` keeps both. Where the last choice counts, work uses
//! [`replace`], so that a backup has it even if the browser refuses, and a setting uses [`store`].
//!
//! `stored_values` lists all values.
//!
//! All releases on a site share the storage. A value that this one cannot read stays where it is, for the release that
//! wrote it, and this one uses a spare name instead: see [`usable_name`]. A release that changes the form of a
//! value must also migrate its spare names.

use std::cell::{Cell, RefCell};

use super::current::items;
use super::{Event, is_embed, listen, of_document, stored_values};
use crate::signal::*;

/// The start of each key in the storage, which other pages of the same site share.
const KEY_PREFIX: &str = "raft-playground.";

/// One of the two storages of a browser.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Area {
    /// That of all tabs, which lasts.
    Shared,
    /// That of one tab. It survives a reload, and the browser deletes it with the tab.
    Tab,
}

/// The reason why the browser does not store a value.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Refusal {
    /// The page may not store anything, for example in an embed.
    Forbidden,
    /// The storage has no room.
    Full,
}

/// A value with all changes of this tab.
pub struct Value {
    /// The text; empty if nothing is stored.
    pub text: String,
    /// The reason why the changes last only as long as the page.
    pub refusal: Option<Refusal>,
}

/// A change that the browser has not stored yet.
struct PendingChange {
    /// The name of the value.
    name: String,
    /// Returns the new text for the old one.
    apply: Box<dyn Fn(&str) -> String>,
}

/// All that this tab knows beside the stored values.
#[derive(Default)]
struct Unstored {
    pending: RefCell<Vec<PendingChange>>,
    has_asked_to_persist: Cell<bool>,
    /// The views that read the storage directly, without a signal.
    readers: ArcTrigger,
}

fn unstored() -> &'static Unstored {
    of_document()
}

/// Returns the key of a value. An embed has no storage, whatever its iframe permits, because another site controls it.
/// `boot.js` has the same guard.
fn key_of(name: &str) -> Result<String, Refusal> {
    if is_embed() {
        return Err(Refusal::Forbidden);
    }
    if stored_values::find(name).is_none() {
        items::report_mistake(&["host/stored_values.rs does not list the stored value ", name].concat());
    }
    Ok([KEY_PREFIX, name].concat())
}

fn may_store() -> bool {
    !is_embed() && items::is_available()
}

/// Returns a value as it is stored, without the pending changes.
pub fn stored(name: &str) -> Option<String> {
    items::get(Area::Shared, &key_of(name).ok()?)
}

/// Stores a preference for the next visit. If the browser refuses, it is lost after this one.
pub fn store(name: &str, value: &str) {
    _ = set(name, Some(value));
}

/// Returns a value that this tab has noted.
pub fn stored_in_tab(name: &str) -> Option<String> {
    items::get(Area::Tab, &key_of(name).ok()?)
}

/// Notes a value for this tab alone.
pub fn store_in_tab(name: &str, value: &str) {
    _ = set_in_tab(name, Some(value));
}

/// Overwrites a value of this tab, or removes it for `None`.
pub fn set_in_tab(name: &str, text: Option<&str>) -> Result<(), Refusal> {
    items::set(Area::Tab, &key_of(name)?, text)
}

/// Returns a value. Its pending changes are applied to it, and stored if there is room now.
pub fn read(name: &str) -> Value {
    let mut text = stored(name).unwrap_or_default();
    let mut pending = unstored().pending.borrow_mut();
    if pending.iter().all(|change| change.name != name) {
        return Value { text, refusal: (!may_store()).then_some(Refusal::Forbidden) };
    }

    for change in pending.iter().filter(|change| change.name == name) {
        text = (change.apply)(&text);
    }

    let refusal = set(name, Some(&text)).err();
    if refusal.is_none() {
        pending.retain(|change| change.name != name);
    }
    Value { text, refusal }
}

/// Changes a value, and returns the result. While the browser refuses it, `change` runs again for each [`read`].
/// The closure must not call this function or [`read`], because the pending changes are borrowed while it runs.
pub fn change(name: &str, change: impl Fn(&str) -> String + 'static) -> Value {
    unstored().pending.borrow_mut().push(PendingChange { name: name.to_owned(), apply: Box::new(change) });
    read(name)
}

/// Replaces a value whose last choice counts, or removes it for `None`. A refused text stays pending, until this tab or
/// another one chooses again.
pub fn replace(name: &str, text: Option<&str>) -> Option<Refusal> {
    unstored().pending.borrow_mut().retain(|change| change.name != name);
    let refusal = set(name, text).err()?;

    if let Some(new) = text.map(String::from) {
        let old = stored(name).unwrap_or_default();
        change(name, move |stored| if stored == old { new.clone() } else { stored.to_owned() });
    }
    Some(refusal)
}

/// Overwrites a value, or removes it for `None`. Unlike [`change`], it does not try again after a refusal, and the
/// caller must have just read any value that the text is based on.
pub fn set(name: &str, text: Option<&str>) -> Result<(), Refusal> {
    items::set(Area::Shared, &key_of(name)?, text)
}

/// Returns the name under which this version reads and writes a value: the first one whose text it can read, or else
/// the first free one.
pub fn usable_name(name: &str, can_read: fn(&str) -> bool) -> String {
    let mut names = names_of(name);
    let is_readable = |name: &String| stored(name).is_some_and(|text| can_read(&text));
    let is_free = |name: &String| stored(name).is_none();

    let readable = names.iter().position(is_readable);
    let index = readable.or_else(|| names.iter().position(is_free)).unwrap_or_default();
    names.swap_remove(index)
}

/// Returns the name of a value and its spare names, up to the first spare one that is free.
pub fn names_of(name: &str) -> Vec<String> {
    let mut names = vec![name.to_owned()];
    loop {
        let spare = format!("spare{}.{name}", names.len());
        let is_free = stored(&spare).is_none();
        names.push(spare);
        if is_free {
            return names;
        }
    }
}

/// Calls a function whenever another tab may have changed a value, while the current owner exists.
pub fn watch(on_change: impl Fn() + Copy + 'static) {
    listen(Event::StorageChanged, on_change);
}

/// Tells the callers of [`watch`] that this tab has changed their values behind their backs.
pub fn announce_change() {
    items::announce_change();
}

/// Returns the names of the values that are stored, also by other releases, or that wait for it.
pub fn names() -> Vec<String> {
    let keys = if may_store() { items::keys() } else { Vec::new() };
    let mut names: Vec<String> = keys.iter().filter_map(|key| key.strip_prefix(KEY_PREFIX).map(String::from)).collect();
    names.extend(unstored().pending.borrow().iter().map(|change| change.name.clone()));
    names
}

/// Subscribes the current view, if there is one, to [`notify`].
pub fn track() {
    // Outside a view, a debug build would warn.
    if is_observed() {
        unstored().readers.track();
    }
}

/// Lets the subscribed views read their values again.
pub fn notify() {
    unstored().readers.notify();
}

/// Asks the browser not to evict the storage. It may ask the user in turn, so call this only for a deliberate save.
pub fn ask_to_persist() {
    if may_store() && !unstored().has_asked_to_persist.replace(true) {
        items::persist();
    }
}
