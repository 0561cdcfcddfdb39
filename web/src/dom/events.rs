//! Event handlers that several views share, and listeners that no `view!` declares.

use leptos::prelude::*;
use leptos::wasm_bindgen::JsCast;
use leptos::wasm_bindgen::prelude::Closure;
use leptos::web_sys::{Element, Event, EventTarget, HtmlInputElement, KeyboardEvent};

use super::browser;

/// Returns a handler for `on:keydown` that calls a function when Enter is pressed.
pub fn on_enter(mut handler: impl FnMut() + 'static) -> impl FnMut(KeyboardEvent) + 'static {
    move |event| {
        if event.key() == "Enter" {
            // The key would also press a button to which the handler moves the focus.
            event.prevent_default();
            handler();
        }
    }
}

/// Returns a handler that calls a function with the value of a field, if the value is a whole number.
pub fn on_number(handler: impl Fn(u64) + 'static) -> impl FnMut(Event) + 'static {
    move |event| {
        if let Ok(number) = event_target_value(&event).trim().parse() {
            handler(number);
        }
    }
}

/// Calls a function for each event of the window while the current owner exists.
pub fn on_window(event: &'static str, handler: impl FnMut(Event) + 'static) {
    listen(&browser::window(), event, Box::new(handler));
}

/// Calls a function for each event of the page before its target gets it, for as long as the page exists.
pub fn intercept(event: &'static str, handler: Box<dyn Fn(Event)>) {
    let handler: Closure<dyn FnMut(Event)> = Closure::new(move |event| untrack(|| handler(event)));
    let _ = browser::window().add_event_listener_with_callback_and_bool(event, handler.as_ref().unchecked_ref(), true);
    handler.forget();
}

/// Keeps an intercepted event from its target, and from the browser.
pub fn swallow(event: &Event) {
    event.prevent_default();
    event.stop_propagation();
}

/// Calls a function for each event of a target while the current owner exists.
pub fn listen(target: &EventTarget, event: &'static str, mut handler: Box<dyn FnMut(Event)>) {
    // The function does not subscribe to the signals that it reads.
    let handler: Closure<dyn FnMut(Event)> = Closure::new(move |event| untrack(|| handler(event)));
    let _ = target.add_event_listener_with_callback(event, handler.as_ref().unchecked_ref());
    StoredValue::new_local(Listener { target: target.clone(), event, handler });
}

/// A listener that ends with its owner.
struct Listener {
    target: EventTarget,
    event: &'static str,
    handler: Closure<dyn FnMut(Event)>,
}

impl Drop for Listener {
    fn drop(&mut self) {
        let _ = self.target.remove_event_listener_with_callback(self.event, self.handler.as_ref().unchecked_ref());
    }
}

/// Selects the text of a field that gets the focus, so that typing replaces it.
pub fn select_all(event: leptos::web_sys::FocusEvent) {
    event_target::<HtmlInputElement>(&event).select();
}

/// Returns a slider to its value if the finger that touched it scrolls: `<input type="range" use:undo_on_scroll />`.
pub fn undo_on_scroll(slider: Element) {
    let before = StoredValue::new(String::new());
    listen(&slider, "pointerdown", Box::new(move |event| before.set_value(event_target_value(&event))));

    let undo = move |event: Event| {
        let slider: HtmlInputElement = event_target(&event);
        slider.set_value(&before.get_value());
        if let Ok(input) = Event::new("input") {
            let _ = slider.dispatch_event(&input);
        }
    };
    listen(&slider, "pointercancel", Box::new(undo));
}
