//! Scripts that are loaded on demand. Each one defines one function of the window.

use std::cell::Cell;

use js_sys::Function;
use leptos::wasm_bindgen::JsCast;
use leptos::wasm_bindgen::closure::Closure;
use leptos::web_sys::Event;

use super::element::html;
use super::{browser, js};

thread_local! {
    /// The number of scripts that failed to load. A browser remembers a failure by its address, so the next attempt has
    /// this number in its query.
    static FAILURES: Cell<u32> = const { Cell::new(0) };
}

/// Passes the function of a script to `then` after loading; `None` if loading fails. The next call then tries again.
pub fn with(address: &'static str, name: &'static str, then: impl FnOnce(Option<Function>) + 'static) {
    if let Some(there) = js::function(&browser::window(), name) {
        return then(Some(there));
    }
    let element = html("script").attr("type", "module").attr("crossorigin", "anonymous");
    let arrived = Closure::once_into_js(move |_: Event| {
        let function = js::function(&browser::window(), name);
        FAILURES.set(FAILURES.get() + u32::from(function.is_none()));
        then(function);
    });
    for event in ["load", "error"] {
        let _ = element.node().add_event_listener_with_callback(event, arrived.unchecked_ref());
    }
    let element = match FAILURES.get() {
        0 => element.attr("src", address),
        failures => element.attr("src", format!("{address}?again={failures}")),
    };
    if let Some(head) = browser::document().head() {
        let _ = head.append_child(element.node());
    }
}
