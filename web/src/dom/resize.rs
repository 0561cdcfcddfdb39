//! The size of an element and its changes.

use leptos::prelude::StoredValue;
use leptos::wasm_bindgen::closure::Closure;
use leptos::wasm_bindgen::{JsCast, JsValue};
use leptos::web_sys::{HtmlElement, ResizeObserver};

use super::{browser, js};
use crate::host;

/// Calls a function with each new size of an element while the element is visible.
pub fn watch_size(element: &HtmlElement, mut on_resize: impl FnMut(f64, f64) + 'static) {
    watch_box(element, move |width, height| {
        if width > 0.0 && height > 0.0 {
            on_resize(width, height);
        }
    });
}

/// Calls a function with each new size of an element while the current owner exists. A hidden element has the size 0.
pub fn watch_box(element: &HtmlElement, mut on_resize: impl FnMut(f64, f64) + 'static) {
    let measured = element.clone();
    let report_size: Closure<dyn FnMut()> =
        Closure::new(move || on_resize(f64::from(measured.client_width()), f64::from(measured.client_height())));

    let Ok(observer) = ResizeObserver::new(report_size.as_ref().unchecked_ref()) else { return };
    observer.observe(element);

    // Report once by a timer, too: an iframe out of view gets no resize events, but its page can be printed.
    let timer = if host::is_top() {
        JsValue::UNDEFINED
    } else {
        js::call(&browser::window(), "setTimeout", &[report_size.as_ref().clone()])
    };
    StoredValue::new_local(Watcher { observer, timer, _report_size: report_size });
}

/// An observer that ends with its owner. Its function holds the element, which could otherwise never be freed.
struct Watcher {
    observer: ResizeObserver,
    timer: JsValue,
    _report_size: Closure<dyn FnMut()>,
}

impl Drop for Watcher {
    fn drop(&mut self) {
        self.observer.disconnect();
        js::call(&browser::window(), "clearTimeout", std::slice::from_ref(&self.timer));
    }
}
