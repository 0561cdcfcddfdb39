//! The items of `localStorage` and `sessionStorage`.

use js_sys::Promise;
use leptos::web_sys::{Event, Storage};
use wasm_bindgen_futures::JsFuture;

use crate::dom::{browser, js};
use crate::host::storage::{Area, Refusal};

fn storage(area: Area) -> Option<Storage> {
    let window = browser::window();
    if area == Area::Shared { window.local_storage() } else { window.session_storage() }.ok().flatten()
}

/// Returns false if the browser forbids the page to store anything.
pub fn is_available() -> bool {
    storage(Area::Shared).is_some()
}

/// Returns an item.
pub fn get(area: Area, key: &str) -> Option<String> {
    storage(area)?.get_item(key).ok().flatten()
}

/// Writes an item, or removes it for `None`.
pub fn set(area: Area, key: &str, text: Option<&str>) -> Result<(), Refusal> {
    let storage = storage(area).ok_or(Refusal::Forbidden)?;
    let result = match text {
        Some(text) => storage.set_item(key, text),
        None => storage.remove_item(key),
    };
    result.map_err(|_| Refusal::Full)
}

/// Returns the keys of all shared items.
pub fn keys() -> Vec<String> {
    let Some(storage) = storage(Area::Shared) else { return Vec::new() };
    (0..storage.length().unwrap_or_default()).filter_map(|index| storage.key(index).ok().flatten()).collect()
}

/// Sends `Event::StorageChanged` to this tab.
pub fn announce_change() {
    if let Ok(event) = Event::new("storage") {
        _ = browser::window().dispatch_event(&event);
    }
}

/// Asks the browser not to evict the items.
pub fn persist() {
    let manager = js::get(&js::get(&browser::window(), "navigator"), "storage");
    let answer = JsFuture::from(Promise::resolve(&js::call(&manager, "persist", &[])));
    // The list of saved runs advises an export whatever the answer is, but a rejection must be handled.
    leptos::task::spawn_local(async move { _ = answer.await });
}

/// Reports a mistake of the page's own code. The error in the console fails a browser test.
pub fn report_mistake(error: &str) {
    js::call(&js::get(&browser::window(), "console"), "error", &[error.into()]);
}
