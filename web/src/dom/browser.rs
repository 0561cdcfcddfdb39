//! Small functions for the views. In a sandboxed frame, a refused operation has no effect.

use leptos::wasm_bindgen::{JsCast, JsValue};
use leptos::web_sys::{Blob, Document, Element, Event, HtmlElement, KeyboardEvent, Response, Window};
use wasm_bindgen_futures::JsFuture;

use super::js;
use crate::host::{self, scheduler};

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

/// Scrolls to an element that is about to appear.
pub fn reveal(selector: &'static str) {
    scheduler::soon(move || {
        if let Some(element) = find(selector) {
            element.scroll_into_view();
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

/// Returns true for the single-file page, whose module has a `blob:` URL.
pub fn is_one_file() -> bool {
    find("script[data-wasm^='blob:']").is_some()
}

/// Returns true if the reader's main pointer is a finger and not a mouse.
pub fn has_coarse_pointer() -> bool {
    matches_media("(pointer: coarse)")
}

/// Returns true if the reader can use a finger, perhaps beside a mouse.
pub fn has_touchscreen() -> bool {
    matches_media("(any-pointer: coarse)")
}

/// Returns true if a media query matches.
pub fn matches_media(query: &str) -> bool {
    window().match_media(query).ok().flatten().is_some_and(|list| list.matches())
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

/// Returns false in an embed or iframe that lacks the focus, because taking it would scroll the outer page.
pub fn may_take_focus(is_embed: bool) -> bool {
    let is_standalone = host::is_top() && !is_embed;
    is_standalone || document().has_focus().unwrap_or(false)
}
