//! The line from the check that decided about a message to its entry in the picture.

use leptos::prelude::*;
use raft_sim_picture::geometry::path;
use web_sys::DomRect;

use crate::components::board::BoardState;
use crate::dom::signal::react;
use crate::dom::{browser, scheduler};
use crate::state::app_state::use_page;

const CARD: &str = ".message-card";
const CHECK: &str = ".check.decides";

fn area(selector: &str) -> Option<DomRect> {
    browser::find(selector).map(|element| element.get_bounding_client_rect())
}

/// The line from the deciding check to its entry. The card and the picture are separate boxes, so it measures both.
#[component]
pub(super) fn LineToEntry() -> impl IntoView {
    let (page, line) = (use_page(), RwSignal::new(String::new()));
    let BoardState { rows, deciding } = page.state();
    react(move || {
        rows.track();
        deciding.track();
        page.moment.track();
        line.set(String::new());
        // The picture marks the entry in the next frame.
        scheduler::soon(move || scheduler::soon(move || _ = line.try_set(measured_line().unwrap_or_default())));
    });
    view! {
        <svg class="line-to-entry" aria-hidden="true">
            <path d=move || line.get() />
        </svg>
    }
}

fn measured_line() -> Option<String> {
    let (frame, card) = (area(".whiteboard")?, area(CARD)?);
    let (check, entry) = (area(CHECK)?, area(".picture .deciding")?);
    let (x, y) = (entry.left() + entry.width() / 2.0 - frame.left(), entry.bottom() - frame.top());
    Some(if card.top() > entry.bottom() {
        // The line runs between two columns, so it crosses no term in the rows below.
        path(&[("M", entry.right() - frame.left()), (" ", y - 8.0), ("V", card.top() - frame.top())], "")
    } else {
        let middle = (check.top() + check.height() / 2.0).min(card.bottom()).max(card.top());
        let start = (check.right() - frame.left(), middle - frame.top());
        path(
            &[("M", start.0), (" ", start.1), ("H", card.right() + 7.0 - frame.left()), ("V", y + 6.0), ("H", x)],
            "v-6",
        )
    })
}
