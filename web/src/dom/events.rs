//! Handlers for events that several views have, and listeners that stand in no view.

use leptos::prelude::*;
use leptos::wasm_bindgen::JsCast;
use leptos::wasm_bindgen::prelude::Closure;
use leptos::web_sys::{Element, Event, EventTarget, HtmlInputElement, KeyboardEvent};

use super::browser;

/// Returns a handler for `on:keydown` that calls a function when Enter is pressed.
pub fn on_enter(mut act: impl FnMut() + 'static) -> impl FnMut(KeyboardEvent) + 'static {
    move |event| {
        if event.key() == "Enter" {
            event.prevent_default();
            act();
        }
    }
}

/// Returns a handler that calls a function with the value of a field, if the value is a whole number.
pub fn on_number(act: impl Fn(u64) + 'static) -> impl FnMut(Event) + 'static {
    move |event| event_target_value(&event).trim().parse().into_iter().for_each(&act)
}

/// Calls a function for each event of the window while the current owner exists.
pub fn on_window(event: &'static str, act: impl FnMut(Event) + 'static) {
    listen(&browser::window(), event, Box::new(act));
}

/// Calls a function for each event of a target while the current owner exists.
pub fn listen(target: &EventTarget, event: &'static str, mut act: Box<dyn FnMut(Event)>) {
    // The function does not subscribe to the signals that it reads.
    let act: Closure<dyn FnMut(Event)> = Closure::new(move |event| untrack(|| act(event)));
    let _ = target.add_event_listener_with_callback(event, act.as_ref().unchecked_ref());
    StoredValue::new_local(Listener { target: target.clone(), event, act });
}

/// A listener that ends with its owner.
struct Listener {
    target: EventTarget,
    event: &'static str,
    act: Closure<dyn FnMut(Event)>,
}

impl Drop for Listener {
    fn drop(&mut self) {
        let _ = self.target.remove_event_listener_with_callback(self.event, self.act.as_ref().unchecked_ref());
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
