//! The keyboard focus and the scroll position, by the id or the selector of an element.

use crate::dom::browser;
use crate::host::scheduler;

/// Moves the keyboard focus to the element with an id.
pub fn focus(id: &str) {
    if let Some(element) = browser::document().get_element_by_id(id) {
        browser::focus_on(&element);
    }
}

/// Moves it to the first element that matches a selector.
pub fn focus_found(selector: &str) {
    if let Some(element) = browser::find(selector) {
        browser::focus_on(&element);
    }
}

/// Does the same, and does not scroll to the element.
pub fn focus_in_place(selector: &str) {
    if let Some(element) = browser::find(selector) {
        browser::focus_in_place(&element);
    }
}

/// Moves the focus into an element that has just been opened, to its part with the class `first`.
pub fn focus_first_in(selector: &'static str) {
    scheduler::soon(move || focus_found(&[selector, " .first"].concat()));
}

/// Returns true if an element matches a selector, such as `#pane:focus-within`.
pub fn has_element(selector: &str) -> bool {
    browser::find(selector).is_some()
}

/// Scrolls to the element with an id.
pub fn scroll_into_view(id: &str) {
    if let Some(element) = browser::by_id(id) {
        element.scroll_into_view();
    }
}

/// Scrolls the element with an id to its top.
pub fn scroll_to_top(id: &str) {
    if let Some(element) = browser::by_id(id) {
        element.set_scroll_top(0);
    }
}
