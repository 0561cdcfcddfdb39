//! The size of an element and its changes.

use leptos::wasm_bindgen::JsCast;
use leptos::wasm_bindgen::closure::Closure;
use leptos::web_sys::{HtmlElement, ResizeObserver};

/// Calls a function with each new size of an element while the element is visible.
pub fn watch_size(element: &HtmlElement, mut call: impl FnMut(f64, f64) + 'static) {
    watch_box(element, move |width, height| {
        if width > 0.0 && height > 0.0 {
            call(width, height);
        }
    });
}

/// Calls a function with each new size of an element. A hidden element has the size 0.
pub fn watch_box(element: &HtmlElement, mut call: impl FnMut(f64, f64) + 'static) {
    let seen = element.clone();
    let look: Closure<dyn FnMut()> =
        Closure::new(move || call(f64::from(seen.client_width()), f64::from(seen.client_height())));
    if let Ok(observer) = ResizeObserver::new(look.as_ref().unchecked_ref()) {
        observer.observe(element);
        if !super::browser::is_top() {
            // The observers of an iframe rest while it is out of view, but its page can be printed.
            super::js::call(&super::browser::window(), "setTimeout", &[look.as_ref().clone()]);
        }
        // Both must live as long as the page.
        std::mem::forget(observer);
        look.forget();
    }
}
