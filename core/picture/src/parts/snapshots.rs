//! A snapshot with its content. It ends at its last index, and is smaller than the entries that it replaces.

use alloc::string::String;
use alloc::vec::Vec;

use raft_sim_scenario::text::Text;

use super::columns::Grid;
use super::{GREY, Sheet, entries};
use crate::entry_size::{PADDING, TWO_LINES};
use crate::geometry::{Rect, path};
use crate::lettering::Font;
use crate::marks::{Colour, EntryState, Label, Mark, Pen, Shape};
use crate::mechanisms::remark::joined;
use crate::mechanisms::storage::SnapshotContent;
use crate::text;

const MAX_WIDTH: f64 = 170.0;

/// Returns the marks of a snapshot that replaces the entries in an area.
pub fn marks(sheet: &Sheet<'_>, grid: &Grid, snapshot: &SnapshotContent, replaced: Rect) -> Vec<Mark> {
    let font = Font::regular(sheet.view.smallest());
    let (name, detail) = name_and_detail(sheet, grid, snapshot, font, replaced.width().min(MAX_WIDTH) - PADDING);

    // The block is as wide as its words, and a dotted line before it shows the freed room.
    let width = name.iter().chain(&detail).map(|words| font.width(words) + 14.0).fold(30.0, f64::max);
    let area =
        Rect::new(replaced.left.max(replaced.right - width), -grid.height / 2.0, replaced.right, grid.height / 2.0);
    let freed = Shape::path(path(&[("M", replaced.left), (" 0H", area.left)], ""));
    let mut marks = Vec::from([
        freed.lined(Pen::new(Colour::Line, 1.5).dashed(0.1, 6.0)).into(),
        entries::plate(area, GREY, EntryState::InSnapshot, false).into(),
    ]);

    let half_line = if detail.is_some() { 8.4 } else { 0.0 };
    let label = |kind, y, words| Mark::from(Label::new(kind, area.centre().plus(0.0, y), words, font, Colour::Ink));
    marks.extend(name.map(|words| label("snapshot-end", -half_line, words)));
    marks.extend(detail.map(|words| label("snapshot-content", half_line, words)));
    marks
}

/// Returns the two lines of a snapshot, each in the first form that fits into a width.
fn name_and_detail(
    sheet: &Sheet<'_>,
    grid: &Grid,
    snapshot: &SnapshotContent,
    font: Font,
    room: f64,
) -> (Option<String>, Option<String>) {
    let SnapshotContent { last, shown_term, values, sessions, .. } = snapshot;
    let range = || Text::verbatim(text::range(1, last.index.0));
    let name = sheet.fitting(&[text::snapshot(last.index), text::SNAPSHOT.into(), range()], font, room);
    if name.is_none() || grid.height < TWO_LINES {
        return (name, None);
    }

    // If neither the name nor the heading of a column has the last index, the second line gives it.
    let lacks_end = !grid.shows(last.index.0) && name == Some(sheet.view.say(text::SNAPSHOT));
    if lacks_end {
        return (name, sheet.fitting(&[range()], font, room));
    }

    let content = joined(values.clone(), sessions.clone());
    let long_term = shown_term.map(text::term).unwrap_or_default();
    let details = [
        joined(long_term.clone(), content.clone()),
        joined(shown_term.map(text::short_term).unwrap_or_default(), content.clone()),
        content,
        sessions.clone(),
        values.clone(),
        long_term,
    ];
    (name, sheet.fitting(&details, font, room))
}
