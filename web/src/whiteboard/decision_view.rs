//! The line from the check that decided about a message to its entry in the picture.

use leptos::prelude::*;
use raft_sim_picture::geometry::{Rect, path};

use crate::components::board::BoardState;
use crate::dom::browser;
use crate::dom::zoom::layout_rect;
use crate::host::scheduler;
use crate::signal::react;
use crate::state::page::use_page;

const CARD: &str = ".message-card";
const CHECK: &str = ".check.decides";

/// The distance above the bottom of the entry at which a straight line begins.
const ENTRY_OVERLAP: f64 = 8.0;
/// The distances at which a bent line passes the card and the entry.
const CARD_GAP: f64 = 7.0;
const ENTRY_GAP: f64 = 6.0;

fn bounds(selector: &str) -> Option<Rect> {
    browser::find(selector).map(|element| layout_rect(&element))
}

/// The line from the deciding check to its entry. The card and the picture are separate boxes, so it measures both.
#[component]
pub(super) fn LineToEntry() -> impl IntoView {
    let page = use_page();
    let line = RwSignal::new(String::new());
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

/// Returns the SVG path of the line, relative to the whiteboard.
fn measured_line() -> Option<String> {
    let board = bounds(".whiteboard")?;
    let card = bounds(CARD)?;
    let check = bounds(CHECK)?;
    let entry = bounds(".picture .deciding")?;
    let entry_bottom = entry.bottom - board.top;

    // To a card below the entry, the line runs straight down between two columns, so it crosses no term.
    if card.top > entry.bottom {
        let x = entry.right - board.left;
        return Some(path(&[("M", x), (" ", entry_bottom - ENTRY_OVERLAP), ("V", card.top - board.top)], ""));
    }

    // From a card beside the picture, the line bends and reaches the entry from below:
    //
    //   check ──┐   entry
    //           └─────┘
    let check_middle = (check.top + check.height() / 2.0).min(card.bottom).max(card.top);
    let entry_centre = entry.left + entry.width() / 2.0;
    let commands = [
        ("M", check.right - board.left),
        (" ", check_middle - board.top),
        ("H", card.right + CARD_GAP - board.left),
        ("V", entry_bottom + ENTRY_GAP),
        ("H", entry_centre - board.left),
    ];
    // The last segment closes `ENTRY_GAP`.
    Some(path(&commands, "v-6"))
}
