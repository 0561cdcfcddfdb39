//! The focus. A document has no elements, so it only notes where the page wants it.

use super::document;

pub fn focus(id: &str) {
    document().focus.replace(Some(id.into()));
}

pub fn focus_found(selector: &str) {
    focus(selector);
}

pub fn focus_in_place(selector: &str) {
    focus(selector);
}

pub fn focus_first_in(selector: &'static str) {
    focus(selector);
}

pub fn has_element(_selector: &str) -> bool {
    false
}

pub fn scroll_into_view(_id: &str) {}

pub fn scroll_to_top(_id: &str) {}
