//! Keyboard access to the entries of the logs.
//!
//! The cursor is the emphasized entry of `Page::focus`. `Page::columns` describes the visible part of the logs: `count`
//! columns start at the index `first`, and `last` is the end of the longest log.

use leptos::prelude::*;
use leptos::web_sys::KeyboardEvent;
use raft_core::{Index, Position};
use raft_sim_engine::world::World;
use raft_sim_scenario::text;

use super::text as texts;
use crate::drawing::emphasis::Fact;
use crate::state::page::Page;
use crate::state::selection::Selection;

/// An index beyond every log, which stands for the latest entries.
const LOG_END: u64 = u64::MAX;

/// Handles a key: the arrow keys go from entry to entry, Home and End to the first and the last, and Enter opens the
/// entry's card.
pub fn walk(page: Page, event: &KeyboardEvent) {
    let entry = match event.key().as_str() {
        "Home" => go_to(page, 1),
        "End" => go_to(page, LOG_END),
        "ArrowLeft" => entry_at(page, -1, 0),
        "ArrowRight" => entry_at(page, 1, 0),
        "ArrowUp" => entry_at(page, 0, -1),
        "ArrowDown" => entry_at(page, 0, 1),
        "Enter" => {
            event.prevent_default();
            if let Some(at) = page.focus.get_untracked().entry() {
                page.press_entry(at);
                page.card_wants_focus.set(untrack(|| page.card()) == Some(Selection::Entry(at)));
            }
            return;
        }
        _ => return,
    };

    event.prevent_default();
    page.point(entry);
}

/// Returns the different entries at an index, in the order of the servers.
fn distinct_entries(world: &World, index: u64) -> Vec<Position> {
    let mut positions = Vec::new();
    for server in world.servers() {
        let Some(entry) = server.log().entry(Index(index)) else { continue };
        let position = Position { term: entry.term, index: Index(index) };
        if !positions.contains(&position) {
            positions.push(position);
        }
    }
    positions
}

/// Returns the entry beside the emphasized one; without one, the last entry of a log. Left and right move along a
/// log, and up and down to another entry at this index.
pub fn entry_at(page: Page, right: i64, down: i64) -> Option<Fact> {
    let Some(current) = page.focus.get_untracked().entry() else { return go_to(page, LOG_END) };
    let index = current.index.0.saturating_add_signed(right);

    let neighbour = page.world(|world| {
        let candidates = distinct_entries(world, index);

        // Where the logs differ, a move sideways stays in a log that has the current entry.
        let current_log = world.servers().iter().map(|server| server.log()).find(|log| log.holds(current));
        let in_same_log = current_log.and_then(|log| log.position(Index(index)));
        let row = candidates.iter().position(|at| Some(*at) == in_same_log).unwrap_or(0);

        let wrapped_row = (row as i64 + down).rem_euclid(candidates.len().max(1) as i64);
        candidates.get(wrapped_row as usize).copied()
    });
    Some(show(page, neighbour.unwrap_or(current)))
}

/// Returns the entry that is nearest to an index, with the newest term if servers differ, and shows it.
pub fn go_to(page: Page, index: u64) -> Option<Fact> {
    let nearest = page.world(|world| {
        let logs = world.servers().iter().map(|server| server.log()).filter(|log| !log.indexes().is_empty());
        let nearest_per_log =
            logs.filter_map(|log| log.position(Index(index).clamp(log.base().index.next(), log.last_index())));
        nearest_per_log.min_by_key(|at| (at.index.0.abs_diff(index), std::cmp::Reverse(at.term)))
    })?;
    Some(show(page, nearest))
}

/// Scrolls an entry into view, and announces it to a screen reader.
fn show(page: Page, at: Position) -> Fact {
    let columns = page.columns.get_untracked();
    let index = at.index.0;
    if !columns.indexes().any(|shown| shown == index) {
        show_logs_from(page, index.saturating_sub(columns.count / 2));
    }

    if page.has_lesson() {
        // The reader may not have met terms yet.
        page.announcement.set(text!("Entry {index}", index));
    } else if let Some(text) = page.world(|world| texts::entry_on(world, at)) {
        page.announcement.set(text);
    }
    Fact::Entry(at)
}

/// Scrolls the logs to an index. At the end they follow the latest entries again.
pub(super) fn show_logs_from(page: Page, first: u64) {
    let last_page_start = page.columns.with_untracked(|columns| (columns.last + 1).saturating_sub(columns.count));
    let first = first.max(1);
    let shows_latest = first >= last_page_start;

    // The end needs `LOG_END`, because with `None` the picture would scroll to the entries that the caption names.
    page.logs_from.set(Some(if shows_latest { LOG_END } else { first }));
    page.refresh();
}
