//! The controls of the logs: the way to any entry of a long log.

use leptos::prelude::*;

use super::log_keys;
use crate::dom::flow::When;
use crate::state::activity::Layout;
use crate::state::app_state::use_page;
use crate::text::common;
use crate::text::language::t;

/// The length up to which a folded log has controls only beside the tools. In a story they would cover the legend.
const SHORT_LOG: u64 = 12;

/// The controls that the logs need now.
#[component]
pub fn LogTools() -> impl IntoView {
    let page = use_page();
    let is_long = move || {
        // The author of an embed has folded these entries on purpose, and the controls would cover its legend.
        let folded = if page.is_embed { page.labels().first_index() - 1 } else { 0 };
        let columns = page.columns.get();
        let has_tools = page.layout.get() == Layout::Tools && !page.is_embed;
        let hides_entries = columns.count > 0 && folded + columns.count < columns.last;
        hides_entries && (has_tools || columns.last > SHORT_LOG)
    };
    view! {
        <div class="log-tools">
            <When holds=is_long>
                <LogPaging />
            </When>
        </div>
    }
}

/// The field for the index of an entry, and the buttons for the earlier and the later entries.
#[component]
fn LogPaging() -> impl IntoView {
    let page = use_page();
    let go = move |event| {
        let Ok(index) = event_target_value(&event).trim().parse::<u64>() else { return };
        let there = log_keys::go_to(page, index.max(1));
        page.point(None);
        if page.focus.with_untracked(|focus| focus.pinned != there) {
            page.pin(there);
        }
    };
    let turned = move |step: i64| {
        let columns = page.columns.get();
        let latest = (columns.last + 1).saturating_sub(columns.count).max(1);
        let to = columns.first.saturating_add_signed(step * (columns.count as i64 - 1).max(1)).clamp(1, latest);
        (to != columns.first).then_some(to)
    };
    let turn = move |name: &'static str, sign: &'static str, step| {
        view! {
            <button
                class="quiet turn"
                aria-label=t(name)
                disabled=move || turned(step).is_none()
                on:click=move |_| turned(step).into_iter().for_each(|to| log_keys::show_logs_from(page, to))
            >
                {sign}
            </button>
        }
    };
    // With each new limit, the browser lays out and paints the field again. So it has none while time runs.
    let last = move || (!page.playing.get()).then(|| page.columns.get().last.to_string());
    view! {
        <label class="go-to">
            <span>{t(common::GO_TO_ENTRY)}</span>
            <input type="number" min="1" step="1" inputmode="numeric" max=last on:change=go />
        </label>
        {turn(common::EARLIER_ENTRIES, "‹", -1)}
        {turn(common::LATER_ENTRIES, "›", 1)}
    }
}
