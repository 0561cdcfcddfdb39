//! The controls of the logs: the way to any entry of a long log.
//!
//! `Page::columns` shows `count` indexes from `first` on, and its `last` is the end of the longest log. An entry
//! before these columns is *folded*.

use leptos::prelude::*;

use super::log_keys;
use crate::dom::flow::When;
use crate::state::page::use_page;
use crate::state::place::activity::Layout;
use crate::text::common;
use crate::text::language::t;

/// A log up to this length has controls only in the layout `Tools`, and never in an embed. In a story they would cover
/// the legend.
const SHORT_LOG: u64 = 12;

/// The controls that the logs need now.
#[component]
pub fn LogTools() -> impl IntoView {
    let page = use_page();
    let needs_paging = move || {
        // Entries that an embed's author has folded do not count as hidden: the controls would cover the legend.
        let folded = if page.is_embed { page.labels().first_index() - 1 } else { 0 };
        let columns = page.columns.get();
        let hides_entries = columns.count > 0 && folded + columns.count < columns.last;
        let has_tools = page.layout.get() == Layout::Tools && !page.is_embed;
        hides_entries && (has_tools || columns.last > SHORT_LOG)
    };

    view! {
        <div class="log-tools">
            <When holds=needs_paging>
                <LogPaging />
            </When>
        </div>
    }
}

/// The field for the index of an entry, and the buttons for the earlier and the later entries.
#[component]
fn LogPaging() -> impl IntoView {
    let page = use_page();

    let pin_typed_entry = move |event| {
        let Ok(index) = event_target_value(&event).trim().parse::<u64>() else { return };
        let entry = log_keys::go_to(page, index.max(1));
        page.point(None);
        if page.focus.with_untracked(|focus| focus.pinned != entry) {
            page.pin(entry);
        }
    };

    // Returns the first index of the previous page (-1) or the next one (1), if it exists. Pages overlap by a column.
    let page_start = move |direction: i64| {
        let columns = page.columns.get();
        let last_page_start = (columns.last + 1).saturating_sub(columns.count).max(1);
        let stride = (columns.count as i64 - 1).max(1);
        let start = columns.first.saturating_add_signed(direction * stride).clamp(1, last_page_start);
        (start != columns.first).then_some(start)
    };
    let page_button = move |name: &'static str, sign: &'static str, direction| {
        let is_at_end = move || page_start(direction).is_none();
        let turn = move |_| {
            if let Some(start) = page_start(direction) {
                log_keys::show_logs_from(page, start);
            }
        };
        view! {
            <button class="quiet turn" aria-label=t(name) disabled=is_at_end on:click=turn>
                {sign}
            </button>
        }
    };

    // With each new limit, the browser lays out and paints the field again. So it has none while time runs.
    let max_index = move || (!page.playing.get()).then(|| page.columns.get().last.to_string());

    view! {
        <label class="go-to">
            <span>{t(common::GO_TO_ENTRY)}</span>
            <input type="number" min="1" step="1" inputmode="numeric" max=max_index on:change=pin_typed_entry />
        </label>
        {page_button(common::EARLIER_ENTRIES, "‹", -1)}
        {page_button(common::LATER_ENTRIES, "›", 1)}
    }
}
