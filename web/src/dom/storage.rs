//! The reader's work in the storage of the browser, which all tabs of the page share.
//!
//! A tab never stores its own copy of a value, because the copy can be old. It applies its change to the value that is
//! stored at this moment, so a tab that has missed an event loses nothing either. A change that the browser refuses
//! stays *pending*, and each later read tries to store it again.
//!
//! Two edits of a text cannot be merged, so `versions` keeps both. Where the last choice counts, work uses
//! [`replace`], so that a backup has it even if the browser refuses, and a setting uses `browser::store`.
//!
//! `stored_values` lists all values.
//!
//! All releases on a site share the storage. A value that this one cannot read stays where it is, for the release that
//! wrote it, and this one uses a spare name instead: see [`usable_name`]. A release that changes the form of a
//! value must also migrate its spare names.

use std::cell::{Cell, RefCell};

use js_sys::Promise;
use leptos::prelude::{ArcTrigger, Notify, Track};
use leptos::reactive::graph::Observer;
use leptos::web_sys::{Event, Storage};
use wasm_bindgen_futures::JsFuture;

use super::events::on_window;
use super::{browser, js};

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

thread_local! {
    static PENDING: RefCell<Vec<PendingChange>> = const { RefCell::new(Vec::new()) };
    static HAS_ASKED_TO_PERSIST: Cell<bool> = const { Cell::new(false) };
    /// The views that read the storage directly, without a signal.
    static READERS: ArcTrigger = ArcTrigger::new();
}

/// Returns a value. Its pending changes are applied to it, and stored if there is room now.
pub fn read(name: &str) -> Value {
    let mut text = browser::stored(name).unwrap_or_default();

    PENDING.with_borrow_mut(|pending| {
        if pending.iter().all(|change| change.name != name) {
            return Value { text, refusal: storage().err() };
        }

        for change in pending.iter().filter(|change| change.name == name) {
            text = (change.apply)(&text);
        }

        let refusal = set(name, Some(&text)).err();
        if refusal.is_none() {
            pending.retain(|change| change.name != name);
        }
        Value { text, refusal }
    })
}

/// Changes a value, and returns the result. While the browser refuses it, `change` runs again for each [`read`].
/// The closure must not call this function or [`read`], because the pending changes are borrowed while it runs.
pub fn change(name: &str, change: impl Fn(&str) -> String + 'static) -> Value {
    PENDING.with_borrow_mut(|pending| pending.push(PendingChange { name: name.to_owned(), apply: Box::new(change) }));
    read(name)
}

/// Replaces a value whose last choice counts, or removes it for `None`. A refused text stays pending, until this tab or
/// another one chooses again.
pub fn replace(name: &str, text: Option<&str>) -> Option<Refusal> {
    PENDING.with_borrow_mut(|pending| pending.retain(|change| change.name != name));
    let refusal = set(name, text).err()?;

    if let Some(new) = text.map(String::from) {
        let old = browser::stored(name).unwrap_or_default();
        change(name, move |stored| if stored == old { new.clone() } else { stored.to_owned() });
    }
    Some(refusal)
}

/// Overwrites a value, or removes it for `None`. Unlike [`change`], it does not try again after a refusal, and the
/// caller must have just read any value that the text is based on.
pub fn set(name: &str, text: Option<&str>) -> Result<(), Refusal> {
    let storage = storage()?;
    let key = browser::storage_key(name);

    let result = match text {
        Some(text) => storage.set_item(&key, text),
        None => storage.remove_item(&key),
    };
    result.map_err(|_| Refusal::Full)
}

/// Returns the name under which this version reads and writes a value: the first one whose text it can read, or else
/// the first free one.
pub fn usable_name(name: &str, can_read: fn(&str) -> bool) -> String {
    let mut names = names_of(name);
    let is_readable = |name: &String| browser::stored(name).is_some_and(|text| can_read(&text));
    let is_free = |name: &String| browser::stored(name).is_none();

    let readable = names.iter().position(is_readable);
    let index = readable.or_else(|| names.iter().position(is_free)).unwrap_or_default();
    names.swap_remove(index)
}

/// Returns the name of a value and its spare names, up to the first spare one that is free.
pub fn names_of(name: &str) -> Vec<String> {
    let mut names = vec![name.to_owned()];
    loop {
        let spare = format!("spare{}.{name}", names.len());
        let is_free = browser::stored(&spare).is_none();
        names.push(spare);
        if is_free {
            return names;
        }
    }
}

/// Calls a function whenever another tab may have changed a value, while the current owner exists.
pub fn watch(on_change: impl Fn() + Copy + 'static) {
    // A tab that is frozen or in the back/forward cache misses `storage`. It comes back with one of the other events.
    for event in ["storage", "pageshow", "visibilitychange", "focus"] {
        on_window(event, move |_| on_change());
    }
}

/// Tells the callers of [`watch`] that this tab has changed their values behind their backs.
pub fn announce_change() {
    if let Ok(event) = Event::new("storage") {
        _ = browser::window().dispatch_event(&event);
    }
}

/// Returns the names of the values that are stored, or wait for that.
pub fn names() -> Vec<String> {
    let mut names = browser::stored_names();
    PENDING.with_borrow(|pending| names.extend(pending.iter().map(|change| change.name.clone())));
    names
}

/// Subscribes the current view, if there is one, to [`notify`].
pub fn track() {
    // Outside a view, a debug build would warn.
    if Observer::get().is_some() {
        READERS.with(Track::track);
    }
}

/// Lets the subscribed views read their values again.
pub fn notify() {
    READERS.with(Notify::notify);
}

/// Asks the browser not to evict the storage. It may ask the user in turn, so call this only for a deliberate save.
pub fn ask_to_persist() {
    if storage().is_err() || HAS_ASKED_TO_PERSIST.replace(true) {
        return;
    }

    let manager = js::get(&js::get(&browser::window(), "navigator"), "storage");
    let answer = JsFuture::from(Promise::resolve(&js::call(&manager, "persist", &[])));
    // The list of saved runs advises an export whatever the answer is, but a rejection must be handled.
    leptos::task::spawn_local(async move { _ = answer.await });
}

fn storage() -> Result<Storage, Refusal> {
    browser::storage().ok_or(Refusal::Forbidden)
}
