//! The window and its device: the size, the events, the date, and the attributes of the element `html`.

use crate::dom::events::on_window;
use crate::dom::{browser, js};
use crate::host::Event;

/// Returns the width of the window.
pub fn width() -> f64 {
    browser::window().inner_width().ok().and_then(|width| width.as_f64()).unwrap_or_default()
}

/// Returns the height of the window.
pub fn height() -> f64 {
    browser::window().inner_height().ok().and_then(|height| height.as_f64()).unwrap_or_default()
}

/// Returns true if the home page or the viewer has a column for cards. That depends on the size and the zoom of their
/// box, so `www/styles/card-place.css` decides it.
pub fn has_card_column() -> bool {
    browser::find(".stage").is_some_and(|stage| browser::computed_style(&stage, "--has-card-column").is_truthy())
}

/// Returns true if the reader's system asks for less motion.
pub fn reduced_motion() -> bool {
    browser::matches_media("(prefers-reduced-motion: reduce)")
}

/// Returns false in an iframe.
pub fn is_top() -> bool {
    js_sys::Object::is(&js::get(&browser::window(), "parent"), &browser::window())
}

/// Calls a function for each event while the current owner exists. It subscribes to no signal that it reads.
pub fn listen(event: Event, handler: impl Fn() + Clone + 'static) {
    let names: &[&'static str] = match event {
        Event::FragmentChanged => &["hashchange"],
        Event::EntryChanged => &["popstate"],
        // A tab that is frozen or in the back/forward cache misses `storage`. It comes back with one of the others.
        Event::StorageChanged => &["storage", "pageshow", "visibilitychange", "focus"],
        // On a phone, closing the browser only hides the page.
        Event::Hidden => &["pagehide", "visibilitychange"],
        Event::Resized => &["resize"],
    };
    for name in names {
        let handler = handler.clone();
        on_window(name, move |_| handler());
    }
}

/// Sets an attribute of the element `html` for the styles and scripts, or removes it for `None`.
pub fn mark(name: &str, value: Option<&str>) {
    browser::set_or_remove(&browser::root(), name, value);
}

/// Returns an attribute of the element `html`, which `boot.js` may have set.
pub fn marked(name: &str) -> Option<String> {
    browser::root().get_attribute(name)
}

/// Writes a warning to the console.
pub fn warn(warning: &str) {
    js::call(&js::get(&browser::window(), "console"), "warn", &[warning.into()]);
}

/// Returns the milliseconds since 1970.
pub fn unix_millis() -> u64 {
    js_sys::Date::now() as u64
}

/// Returns a random number.
pub fn random() -> u64 {
    getrandom::u64().unwrap_or_default()
}
