//! Access to single entries in long logs: the field for an index, and the announcement of an entry.

use raft_core::{Index, Payload, Position};
use raft_sim_explain::narration::members;

use crate::dom::element::{El, html};
use crate::scene;
use crate::scene::highlight::Fact;
use crate::state::app_state::Page;
use crate::text::common;

/// Announces an entry to a screen reader. For a configuration it adds the servers.
pub fn say(page: Page, at: Position) {
    let said = page.logs.with_untracked(|logs| {
        let shown = |row: &crate::scene::Row| row.cells.iter().find(|cell| cell.position() == at).cloned();
        let holders: Vec<_> = logs.rows.iter().filter(|row| shown(row).is_some()).map(|row| row.id).collect();
        let cell = logs.rows.iter().find_map(|row| shown(row))?;
        Some((scene::text::entry_on(&cell, &holders), holders.first().copied()?))
    });
    let Some((mut text, holder)) = said else { return };
    let names = page.world(|world| {
        let log = world.server(holder)?.log();
        match &log.entry(Index(at.index.0))?.payload {
            Payload::Membership(membership) => Some(members(membership)),
            _ => None,
        }
    });
    if let Some(names) = names {
        text = common::that_names(text, names);
    }
    page.live.set(text);
}

/// Scrolls the logs to an index and returns the entry there: the nearest visible one, with the newest term if servers
/// differ.
pub fn at(page: Page, index: u64) -> Option<Fact> {
    let half = page.logs.with_untracked(|logs| logs.columns as u64 / 2);
    page.show_logs_from(index.saturating_sub(half));
    let found = page.logs.with_untracked(|logs| {
        let all = logs.rows.iter().flat_map(|row| &row.cells).map(|cell| cell.position());
        all.min_by_key(|at| (at.index.0.abs_diff(index), std::cmp::Reverse(at.term)))
    })?;
    say(page, found);
    Some(Fact::Entry(found))
}

/// Returns the last index of the longest log.
pub fn last(page: Page) -> u64 {
    page.logs.with_untracked(|logs| logs.last)
}

/// Returns the field for the index of an entry.
pub fn go_to(page: Page) -> El {
    let go = move |index: u64| {
        let there = at(page, index.clamp(1, last(page).max(1)));
        page.point(None);
        if page.focus.with_untracked(|focus| focus.pinned != there) {
            page.pin(there);
        }
    };
    let field = html("input").attr("type", "number").attr("min", "1").attr("step", "1").attr("inputmode", "numeric");
    // With each new limit, the browser lays out and paints the field again. So it has none while time runs.
    let field = field.bind("max", move || (!page.playing.get()).then(|| page.logs.with(|logs| logs.last.to_string())));
    html("label").class("go-to").child(html("span").text(common::GO_TO_ENTRY)).child(field.on_number("change", go))
}
