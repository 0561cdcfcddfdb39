//! Opens and closes the tab with the rules of Raft.

use crate::host::{self, scheduler};
use crate::state::page::Page;
use crate::state::workspace::RULES;
use crate::state::workspace::side_panel::scroll_to_top;

/// Opens the list. The same key closes it.
pub fn toggle(page: Page) {
    if page.shows_panel(RULES) {
        return page.show_first_tab();
    }

    open(page);
}

/// Opens the list.
pub fn open(page: Page) {
    page.show_panel(RULES);
    scroll_to_top();
    host::focus_soon("rule-search");
    // In a narrow embed, the list is further down.
    if page.is_embed {
        scheduler::soon(|| host::scroll_into_view("tab-rules"));
    }
}
