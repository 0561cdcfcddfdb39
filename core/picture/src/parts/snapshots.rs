//! A snapshot with its content. It ends at its last index, and is smaller than the entries that it replaces.

use alloc::vec::Vec;

use raft_sim_scenario::text::Text;

use super::columns::Grid;
use super::{Sheet, entries};
use crate::geometry::{Rect, path};
use crate::lettering::Font;
use crate::marks::{Colour, EntryState, Label, Mark, Pen, Shape};
use crate::mechanisms::remark::joined;
use crate::mechanisms::storage::SnapshotContent;
use crate::text;

/// The width that a snapshot does not exceed.
const WIDEST: f64 = 170.0;

/// Returns the marks of a snapshot that replaces the entries in an area.
pub fn marks(sheet: &Sheet<'_>, grid: &Grid, snapshot: &SnapshotContent, replaced: Rect) -> Vec<Mark> {
    let SnapshotContent { last, values, sessions, .. } = snapshot;
    let (font, room) = (Font::regular(sheet.view.smallest()), replaced.width().min(WIDEST) - entries::PADDING);
    let names = [text::snapshot(last.index), text::SNAPSHOT.into(), Text::verbatim(text::range(1, last.index.0))];
    let content = joined(values.clone(), sessions.clone());
    let details = [
        joined(text::term(last.term), content.clone()),
        joined(text::short_term(last.term), content.clone()),
        content,
        sessions.clone(),
        values.clone(),
        text::term(last.term),
    ];
    let name = sheet.fitting(&names, font, room);
    // Folded entries have no headings that tell where it ends.
    let lacks_end = !grid.shows(last.index.0) && name == Some(sheet.view.say(text::SNAPSHOT));
    let details = if lacks_end { &names[2..] } else { &details[..] };
    let detail = sheet.fitting(details, font, room).filter(|_| grid.height >= 34.0 && name.is_some());
    let needed = name.iter().chain(&detail).map(|words| font.width(words) + 14.0).fold(30.0, f64::max);
    let area =
        Rect::new(replaced.left.max(replaced.right - needed), -grid.height / 2.0, replaced.right, grid.height / 2.0);
    let freed = Shape::path(path(&[("M", replaced.left), (" 0H", area.left)], ""));
    let mut marks = Vec::from([
        freed.lined(Pen::new(Colour::Line, 1.5).dashed(0.1, 6.0)).into(),
        entries::plate(area, 0, EntryState::InSnapshot, false).into(),
    ]);
    let apart = if detail.is_some() { 8.4 } else { 0.0 };
    for (kind, words, down) in [("snapshot-end", name, -apart), ("snapshot-content", detail, apart)] {
        marks.extend(
            words.map(|words| Label::new(kind, area.centre().plus(0.0, down), words, font, Colour::Ink).into()),
        );
    }
    marks
}
