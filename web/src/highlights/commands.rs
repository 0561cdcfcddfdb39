//! Opens and closes the highlights, and says what they show.

use raft_core::Index;
use raft_core::RoleName;
use raft_sim_engine::world::World;
use raft_sim_engine::world::outside::Reportable;
use raft_sim_picture::marks::Columns;
use raft_sim_scenario::text::Text;

use super::{Known, Quorum, Safety, safety, text as texts};
use crate::signal::*;
use crate::state::keymap::Command;
use crate::state::page::Page;
use crate::state::selection::Selection;
use crate::state::selection::highlight::Highlight;

/// The maximum number of entries that the highlight *Commit* describes.
const MAX_ENTRY_LINES: usize = 8;

/// Opens the highlight of a key. The same key closes it.
pub fn command(page: Page, command: Command) {
    let current = page.highlight.get_untracked();
    let selected = page.selection.get_untracked().and_then(Selection::server);

    let highlight = match (command, current) {
        (Command::Quorum, Some(Highlight::Quorum(_)))
        | (Command::Knowledge, Some(Highlight::Knowledge(_)))
        | (Command::Commit, Some(Highlight::Commit)) => None,
        (Command::Highlight, Some(_)) => None,
        (Command::Quorum, _) => Some(Highlight::Quorum(Vec::new())),
        (Command::Knowledge, _) => {
            let leader = || page.cluster.with_untracked(|cluster| cluster.leader);
            let first = || page.roster.with_untracked(|roster| roster.servers.first().copied());
            selected.or_else(leader).or_else(first).map(Highlight::Knowledge)
        }
        _ => Some(Highlight::Commit),
    };
    page.set_highlight(highlight);
}

/// Announces the first line of the highlight to screen readers.
pub fn say(page: Page) {
    let first_line = page.highlight.with_untracked(|highlight| lines(page, highlight.as_ref()?).into_iter().next());
    page.announcement.set(first_line.unwrap_or_else(|| texts::CLOSE.into()));
}

/// Returns the text of a highlight.
pub(super) fn lines(page: Page, highlight: &Highlight) -> Vec<Text> {
    let emphasized_entry = page.focus.get_untracked().entry();
    page.read(|playback| {
        let world = playback.world();
        match highlight {
            Highlight::Quorum(chosen) => texts::quorum(&Quorum::of(world, chosen, emphasized_entry)),
            Highlight::Knowledge(id) => {
                let state = world.server(*id).and_then(|server| server.view());
                let is_leader = state.is_some_and(|state| state.role == RoleName::Leader);
                let known = Known::of(world, *id, playback.records());
                known.map(|known| texts::knowledge(&known, playback.now(), is_leader)).unwrap_or_default()
            }
            Highlight::Commit if world.omits(Reportable::Log) => vec![texts::NO_LOG.into()],
            Highlight::Commit => {
                let mut entries = safety_in(world, page.columns.get_untracked());
                if let Some(at) = emphasized_entry {
                    entries.retain(|entry| entry.at == at);
                }
                if entries.is_empty() {
                    return vec![texts::NO_ENTRY.into()];
                }
                entries.iter().rev().take(MAX_ENTRY_LINES).map(texts::safety).collect()
            }
        }
    })
}

/// Returns the indexes that have a column, and the one that gets a column next.
pub(super) fn indexes_in(columns: Columns) -> impl Iterator<Item = u64> {
    columns.indexes().chain([columns.first + columns.count])
}

/// Returns the durability of the entries in these columns.
pub fn safety_in(world: &World, columns: Columns) -> Vec<Safety> {
    indexes_in(columns).flat_map(|index| safety(world, Index(index))).collect()
}
