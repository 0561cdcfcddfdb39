//! The focus, which a document without elements does not have.

pub fn focus(_id: &str) {}

pub fn focus_found(_selector: &str) {}

pub fn focus_in_place(_selector: &str) {}

pub fn focus_first_in(_selector: &'static str) {}

pub fn has_element(_selector: &str) -> bool {
    false
}

pub fn scroll_into_view(_id: &str) {}

pub fn scroll_to_top(_id: &str) {}
