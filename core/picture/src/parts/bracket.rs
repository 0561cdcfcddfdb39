//! The bracket under the entries that are committed in the cluster.
//!
//! A row shows only what its server knows. The bracket appears where a server has a committed entry without knowing
//! it, and no count of copies says so. It is drawn under one *island*, which is a side of a partition.

use alloc::vec::Vec;

use raft_core::{Entry, Index};

use super::columns::Grid;
use super::facts::servers_in;
use super::{Layer, Sheet};
use crate::geometry::{Point, Rect, path, point};
use crate::lettering::Font;
use crate::marks::{Colour, Group, Label, Pen, Shape, Subject};
use crate::moment::{Moment, RaftPart, ServerState};
use crate::seating::Island;
use crate::text;

/// The free width after the label. Right before the count of a later entry, it would read as "committed x=2".
const AFTER_LABEL: f64 = 24.0;

/// Draws the bracket. The counts of copies must be drawn already.
pub fn draw(sheet: &mut Sheet<'_>, grid: &Grid) {
    let moment = sheet.moment;
    let Some(history) = moment.history else { return };
    let shows_commits = sheet.view.has_facts && moment.parts.has(RaftPart::Commits);
    if !shows_commits || sheet.counts.iter().any(|count| count.is_committed) {
        return;
    }

    // The bracket ends before the first committed entry that no server has any more.
    let last = moment.lost().next().map_or(history.committed(), |(lost, _)| lost.index.previous());
    let Some(entry) = history.committed_entry(last) else { return };
    if has_framed_conflict_up_to(moment, last) {
        return;
    }
    let Some(island) = island_for_bracket(sheet, grid, last, entry) else { return };

    let y = island.rows_bottom + 5.0;
    let is_folded = last.0 < grid.columns.first && !grid.shows(last.0);
    let margin = if is_folded { 1.0 } else { (grid.step - grid.width) / 2.0 };
    let left = grid.left + margin;
    let right = grid.edge(last.0) - margin;
    if right <= left || !sheet.is_free(Rect::new(left, y - 1.0, right, y - 0.5)) {
        return;
    }

    let Some(label) = claim_label(sheet, last, left, right, y + 11.0) else { return };
    let bracket = Shape::path(path(&[("M", left), (" ", y - 4.0), ("v4H", right)], "v-4"));
    let marks = Vec::from([bracket.lined(Pen::new(Colour::Soft, 1.2)).into(), label.into()]);
    sheet.add(Layer::Facts, Group::new(Subject::Committed(last), Point::default(), marks).into());
}

/// Returns true if a violation frames an entry that differs from the committed one. The bracket would not tell which
/// of the two is committed.
fn has_framed_conflict_up_to(moment: &Moment<'_>, last: Index) -> bool {
    let (Some(clash), Some(history)) = (&moment.mechanisms.violation, moment.history) else { return false };
    clash.facts.iter().any(|&(id, index)| {
        let (Some(server), Some(index)) = (moment.server(id), index) else { return false };
        let entries = server.entry(index.0).zip(history.committed_entry(index));
        index <= last && entries.is_some_and(|(own, committed)| own != committed)
    })
}

/// Returns the island with the most copies of the last entry, if the bracket is true there and says something new.
fn island_for_bracket<'s>(sheet: &Sheet<'s>, grid: &Grid, last: Index, entry: &Entry) -> Option<&'s Island> {
    let moment = sheet.moment;
    let holders = |island| servers_in(moment, island).filter(|server| moment.has(server, last, entry));
    let island = sheet.seating.islands.iter().max_by_key(|island| holders(island).count())?;

    let is_news = holders(island).any(|holder| holder.commit < last);
    if !is_news || servers_in(moment, island).any(|server| has_uncommitted_up_to(moment, grid, server, last)) {
        return None;
    }
    Some(island)
}

/// Returns true if a row has an entry up to an index that is not the committed one.
fn has_uncommitted_up_to(moment: &Moment<'_>, grid: &Grid, server: &ServerState<'_>, last: Index) -> bool {
    let end = last.min(server.last().index).0;
    let mut indexes = (grid.columns.first..=end.min(grid.last_shown())).chain([end]);
    indexes.any(|index| server.entry(index).is_some_and(|entry| !moment.is_committed(Index(index), entry)))
}

/// Takes the room for the long or else the short label, under the middle of the bracket or else under its left end.
fn claim_label(sheet: &mut Sheet<'_>, last: Index, left: f64, right: f64, y: f64) -> Option<Label> {
    let font = Font::regular(sheet.view.smallest());
    // The long words explain the dashed entries above them. They may start left of the bracket, unless the key is there.
    let room = if sheet.seating.legend_y.is_some() { right } else { right - left };
    let long = sheet.fitting(&[text::NOT_KNOWN_TO_ALL.into()], font, room);
    let has_later_entries = last.0 != sheet.moment.last_index();

    for words in long.into_iter().chain([sheet.view.say(text::COMMITTED)]) {
        let half_width = font.width(&words) / 2.0;
        for x in [(left + right) / 2.0, left + half_width] {
            // The words never reach under a later column.
            let label = Label::new("", point(x.min(right - half_width), y), words.clone(), font, Colour::Soft);
            let area = label.area();
            let gap = Rect { left: area.right, right: area.right + AFTER_LABEL, ..area };
            let is_too_close = has_later_entries && sheet.taken.iter().any(|other| other.overlaps(gap));
            if !is_too_close && sheet.claim(area) {
                return Some(label);
            }
        }
    }
    None
}
