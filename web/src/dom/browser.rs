//! Small functions for the browser. In a sandboxed frame, a refused operation has no effect.

use leptos::wasm_bindgen::{JsCast, JsValue};
use leptos::web_sys::{Blob, Document, Element, Event, HtmlElement, KeyboardEvent, Response, Storage, Window};
use wasm_bindgen_futures::JsFuture;

use super::{js, scheduler, stored_values};

/// The window.
pub fn window() -> Window {
    leptos::prelude::window()
}

/// The document.
pub fn document() -> Document {
    leptos::prelude::document()
}

/// The element `html`.
pub fn root() -> Element {
    document().document_element().expect("a page has a root")
}

/// All elements that match a selector.
pub fn all(selector: &str) -> Vec<Element> {
    let Ok(nodes) = document().query_selector_all(selector) else { return Vec::new() };
    (0..nodes.length()).filter_map(|index| nodes.get(index)?.dyn_into().ok()).collect()
}

/// The first element that matches a selector.
pub fn find(selector: &str) -> Option<Element> {
    document().query_selector(selector).ok().flatten()
}

/// The element itself or its nearest ancestor that matches a selector.
pub fn closest(element: &Element, selector: &str) -> Option<Element> {
    element.closest(selector).ok().flatten()
}

/// The element on which an event happens.
pub fn target(event: &Event) -> Option<Element> {
    event.target()?.dyn_into().ok()
}

/// The name of the key of an event.
pub fn key(event: &Event) -> String {
    event.unchecked_ref::<KeyboardEvent>().key()
}

/// An element by its id.
pub fn by_id(id: &str) -> Option<HtmlElement> {
    document().get_element_by_id(id)?.dyn_into().ok()
}

/// Moves the keyboard focus to an element.
pub fn focus(id: &str) {
    if let Some(element) = document().get_element_by_id(id) {
        focus_on(&element);
    }
}

/// Moves the keyboard focus to an element that is about to appear.
pub fn focus_soon(id: &'static str) {
    scheduler::soon(move || focus(id));
}

/// Scrolls to an element that is about to appear.
pub fn reveal(selector: &'static str) {
    scheduler::soon(move || {
        if let Some(element) = find(selector) {
            element.scroll_into_view();
        }
    });
}

/// Moves the focus into an element that has just been opened, to its part with the class `first`.
pub fn enter(selector: &'static str) {
    scheduler::soon(move || {
        if let Some(first) = find(&[selector, " .first"].concat()) {
            focus_on(&first);
        }
    });
}

/// Scrolls to an element, as little as necessary.
pub fn scroll_to(element: &Element) {
    js::call(element, "scrollIntoView", &[js::object(&[("block", "nearest".into())])]);
}

/// Focuses an element. SVG elements can have the focus, too, but are not `HtmlElement`s.
pub fn focus_on(element: &Element) {
    if let Some(html) = element.dyn_ref::<HtmlElement>() {
        let _ = html.focus();
    } else {
        js::call(element, "focus", &[]);
    }
}

/// Focuses an element, and does not scroll to it.
pub fn focus_in_place(element: &Element) {
    js::call(element, "focus", &[js::object(&[("preventScroll", true.into())])]);
}

/// Reads the bytes of a file.
pub async fn read_bytes(file: &Blob) -> Option<Vec<u8>> {
    let buffer = JsFuture::from(file.array_buffer()).await.ok()?;
    Some(js_sys::Uint8Array::new(&buffer).to_vec())
}

/// Returns the URL of a file that must match this version of the code. A release keeps such files in a hashed folder,
/// so a new one also needs its name in `xtask/split/main.mjs`.
pub fn versioned(name: &str) -> String {
    find("script[data-folder]").and_then(|script| script.get_attribute("data-folder")).unwrap_or_default() + name
}

/// Loads a text file of the page.
pub async fn fetch(name: &str) -> Option<String> {
    text_of(&request(name).await?).await
}

/// Requests a file beside the page. Returns `None` if the server does not answer.
pub async fn request(name: &str) -> Option<Response> {
    JsFuture::from(window().fetch_with_str(name)).await.ok()?.dyn_into().ok()
}

/// Returns the text of a response that has no error status.
pub async fn text_of(response: &Response) -> Option<String> {
    if !response.ok() {
        return None;
    }
    JsFuture::from(response.text().ok()?).await.ok()?.as_string()
}

/// Returns a parameter of the query.
pub fn query(name: &str) -> Option<String> {
    let search = window().location().search().ok()?;
    leptos::web_sys::UrlSearchParams::new_with_str(&search).ok()?.get(name)
}

/// Returns the URL of this page without query and fragment.
pub fn here() -> String {
    let location = window().location();
    let href = location.href().unwrap_or_default();
    href.split(['?', '#']).next().unwrap_or_default().to_owned()
}

/// Returns true for the single-file page, whose module has a `blob:` URL.
pub fn is_one_file() -> bool {
    find("script[data-wasm^='blob:']").is_some()
}

/// Returns the URL for links to this page. A single-file page can name its copy on the web, which friends can open.
pub fn published() -> String {
    root().get_attribute("data-address").unwrap_or_else(here)
}

/// Returns true if the reader's system asks for less motion.
pub fn reduced_motion() -> bool {
    matches_media("(prefers-reduced-motion: reduce)")
}

/// Returns true if the reader's main pointer is a finger and not a mouse.
pub fn has_coarse_pointer() -> bool {
    matches_media("(pointer: coarse)")
}

/// Returns true if the reader can use a finger, perhaps beside a mouse.
pub fn has_touchscreen() -> bool {
    matches_media("(any-pointer: coarse)")
}

fn matches_media(query: &str) -> bool {
    window().match_media(query).ok().flatten().is_some_and(|list| list.matches())
}

/// Returns true if the URL asks for an embed.
pub fn is_embed() -> bool {
    query("embed").as_deref() == Some("1")
}

/// Returns the storage, to which no other function has access. An embed has none, whatever its iframe permits, because
/// another site controls it. `boot.js` has the same guard.
pub(super) fn storage() -> Option<Storage> {
    if is_embed() { None } else { window().local_storage().ok().flatten() }
}

/// Stores a setting of the reader for the next visit; `boot.js` reads it. If the browser refuses, the setting is lost
/// after this visit.
pub fn store(name: &str, value: &str) {
    if let Some(storage) = storage() {
        let _ = storage.set_item(&storage_key(name), value);
    }
}

/// Returns a value that an earlier visit stored.
pub fn stored(name: &str) -> Option<String> {
    storage()?.get_item(&storage_key(name)).ok().flatten()
}

/// Notes a value for this tab alone. It survives a reload, and the browser deletes it with the tab.
pub fn store_in_tab(name: &str, value: &str) {
    if let Some(storage) = tab_storage() {
        let _ = storage.set_item(&storage_key(name), value);
    }
}

/// Returns a value that this tab has noted.
pub fn stored_in_tab(name: &str) -> Option<String> {
    tab_storage()?.get_item(&storage_key(name)).ok().flatten()
}

fn tab_storage() -> Option<Storage> {
    if is_embed() { None } else { window().session_storage().ok().flatten() }
}

/// Returns the key of a value in the storage, which other pages of the same site share.
pub(super) fn storage_key(name: &str) -> String {
    if stored_values::find(name).is_none() {
        let error = ["dom/stored_values.rs does not list the stored value ", name].concat();
        js::call(&js::get(&window(), "console"), "error", &[error.into()]);
    }
    [STORAGE_PREFIX, name].concat()
}

const STORAGE_PREFIX: &str = "raft-playground.";

/// Returns the names of all stored values, including those of other releases.
pub fn stored_names() -> Vec<String> {
    let Some(storage) = storage() else { return Vec::new() };
    let keys = (0..storage.length().unwrap_or_default()).filter_map(|index| storage.key(index).ok().flatten());
    keys.filter_map(|key| key.strip_prefix(STORAGE_PREFIX).map(String::from)).collect()
}

/// Returns the computed value of a CSS property or variable, which is an empty string if it is not set.
pub fn computed_style(element: &Element, property: &str) -> JsValue {
    let style = js::call(&window(), "getComputedStyle", &[element.into()]);
    js::call(&style, "getPropertyValue", &[property.into()])
}

/// Sets an attribute.
pub fn set(element: &Element, name: &str, value: &str) {
    let _ = element.set_attribute(name, value);
}

/// Sets an attribute, or removes it for `None`.
pub fn set_or_remove(element: &Element, name: &str, value: Option<&str>) {
    let _ = match value {
        Some(value) => element.set_attribute(name, value),
        None => element.remove_attribute(name),
    };
}

/// Sets or removes an attribute of the element with all parts of the page, if its value differs.
pub fn mark_app(name: &str, value: Option<&str>) {
    if let Some(app) = find(".app").filter(|app| app.get_attribute(name).as_deref() != value) {
        set_or_remove(&app, name, value);
    }
}

/// Returns the width of the window.
pub fn width() -> f64 {
    window().inner_width().ok().and_then(|width| width.as_f64()).unwrap_or_default()
}

/// Returns the height of the window.
pub fn height() -> f64 {
    window().inner_height().ok().and_then(|height| height.as_f64()).unwrap_or_default()
}

/// Returns the fragment of the URL with its `#`, or an empty text.
pub fn fragment() -> String {
    window().location().hash().unwrap_or_default()
}

/// Returns true after a panic.
pub fn has_stopped() -> bool {
    root().get_attribute("data-boot").as_deref() == Some("stopped")
}

/// Returns false in an iframe.
pub fn is_top() -> bool {
    js_sys::Object::is(&js::get(&window(), "parent"), &window())
}

/// Returns false in an embed or iframe that lacks the focus, because taking it would scroll the outer page.
pub fn may_take_focus(is_embed: bool) -> bool {
    let is_standalone = is_top() && !is_embed;
    is_standalone || document().has_focus().unwrap_or(false)
}
