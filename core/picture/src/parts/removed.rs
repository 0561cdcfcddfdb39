//! The entries that a server has removed a moment ago. Each is struck out in its column, under its successor if it has
//! one. In a row that is too low for both, they fall out after the end of the log, and a line leads back to
//! their column.

use alloc::vec::Vec;

use raft_core::{Entry, Index, Position, Term};
use raft_sim_scenario::text::Text;

use super::Sheet;
use super::columns::Grid;
use super::entries::{self, CONTENT_SIZE_PER_HEIGHT};
use crate::caption::Caption;
use crate::entry_size::{PADDING, STRIP, TWO_LINES, has_room_for_strip};
use crate::geometry::{Point, Rect, bounded, path, point};
use crate::lettering::Font;
use crate::marks::{Colour, Group, Label, Mark, Pen, Shape, Subject};
use crate::moment::{RaftPart, Replaced, ServerState};
use crate::text;

/// The width of an entry that falls out of a log with narrow columns.
const FALLING_WIDTH: f64 = 84.0;

/// Returns the removed entries of a server if they stay in their columns. The result is empty if the row is too low,
/// or if one of them is unknown. They then fall out after the log.
pub fn in_columns(sheet: &Sheet<'_>, server: &ServerState<'_>) -> Vec<(Index, Entry)> {
    // The successor gives up its second line if necessary, and is then as low as the removed entry.
    if has_room_for_strip(sheet.seating.pitch, STRIP) { sheet.moment.removed_entries(server) } else { Vec::new() }
}

/// Returns the last column that a log needs with its removed entries.
pub fn last_column(sheet: &Sheet<'_>, server: &ServerState<'_>) -> u64 {
    let last = server.last().index.0;
    match in_columns(sheet, server).last() {
        Some((index, _)) => last.max(index.0),
        None => last + u64::from(server.replaced.is_some()),
    }
}

/// Returns the right edge of a log that has removed entries.
pub fn right_edge(sheet: &Sheet<'_>, grid: &Grid, server: &ServerState<'_>) -> f64 {
    let end = grid.edge(server.last().index.0);
    match in_columns(sheet, server).last() {
        Some((index, _)) => end.max(grid.edge(index.0)),
        None => end + grid.width.max(FALLING_WIDTH) + 6.0,
    }
}

/// Divides a column of a row between an entry and the removed one under it.
pub fn split_cell(sheet: &Sheet<'_>, grid: &Grid, index: u64) -> (Rect, Rect) {
    let cell = grid.cell(index, 0.0);
    let half_row = (sheet.seating.pitch - 3.0) / 2.0;

    // The strip hangs under the cell. In a low row, it pushes the entry up, which keeps two lines if it can.
    let bottom = (cell.bottom + STRIP).min(half_row);
    let border = bottom - STRIP;
    let top = cell.top.min(border - grid.height.min(TWO_LINES + 1.0)).max(-half_row);
    (Rect { top, bottom: border, ..cell }, Rect { top: border, bottom, ..cell })
}

/// Returns true if the strips of the removed entries up to an index leave a height free in the middle of their row.
pub fn leave_room(sheet: &Sheet<'_>, grid: &Grid, server: &ServerState<'_>, up_to: Index, height: f64) -> bool {
    let is_low = |index: u64| split_cell(sheet, grid, index).1.top >= height / 2.0;
    in_columns(sheet, server).iter().all(|(index, _)| *index > up_to || !grid.shows(index.0) || is_low(index.0))
}

/// Returns the removed entries of a row.
pub fn marks(sheet: &Sheet<'_>, grid: &Grid, server: &ServerState<'_>) -> Vec<Mark> {
    let Some(replaced) = &server.replaced else { return Vec::new() };
    let last = server.last().index;
    let removed = in_columns(sheet, server);

    let mut marks = Vec::new();
    if removed.is_empty() && last.0 <= grid.last_shown() {
        let fallen = falling(sheet, grid, replaced, grid.edge(last.0));
        if fallen.is_some() && replaced.at.index <= last && grid.shows(replaced.at.index.0) {
            marks.push(trail(grid, replaced.at.index, last));
        }
        marks.extend(fallen);
    }

    for (index, entry) in removed.iter().filter(|(index, _)| grid.shows(index.0)) {
        let area = if *index <= last { split_cell(sheet, grid, index.0).1 } else { grid.cell(index.0, 0.0) };
        let face = Rect::around(Point::default(), grid.width, area.height());
        let has_content = grid.shows_content() || !sheet.moment.parts.has(RaftPart::EntryTerms);
        let content = has_content.then_some(entry);
        let label = label(sheet, entry.term, content, face, 0.0);
        let subject = Subject::Replaced(Position { term: entry.term, index: *index });
        marks.push(Group::new(subject, area.centre(), struck_out(face, label)).into());
    }
    marks
}

/// Returns the line under a log, from the column of a removed entry to the place where it has fallen out.
fn trail(grid: &Grid, from: Index, last: Index) -> Mark {
    let cell = grid.cell(from.0, 0.0);
    let end = grid.edge(last.0) + 8.0;
    let line = path(&[("M", cell.left + 3.0), (" ", cell.bottom - 3.0), ("v", 5.0), ("H", end)], "v-3");
    Shape::path(line).named("trail").lined(Pen::new(Colour::Fault, 1.6)).into()
}

/// Returns the first removed entry with the number of the others. `left` is the end of the log.
fn falling(sheet: &Sheet<'_>, grid: &Grid, replaced: &Replaced<'_>, left: f64) -> Option<Mark> {
    let small = Font::regular(sheet.view.smallest());
    let gap = if grid.shows_content() { (grid.step - grid.width).min(4.0) } else { 4.0 };
    let width = (grid.right - left - gap).min(grid.width.max(FALLING_WIDTH));
    if width < small.width(&Text::from(replaced.at.term)) + 4.0 {
        return None;
    }

    // With room for two lines, the entry's text moves up, and the number of removed entries is under it.
    let face = Rect::around(Point::default(), width, grid.height);
    let count_words = sheet.view.say(text::replaced(replaced.count));
    let has_count = grid.height >= TWO_LINES && small.width(&count_words) <= width - PADDING;
    let lift = if has_count { entries::line_offset(grid.height) } else { 0.0 };
    let entry = replaced.payload.map(|payload| Entry { term: replaced.at.term, payload: payload.clone() });
    let fills_column = grid.shows_content() && width > grid.width - 0.5;
    let content = if width >= 36.0 || fills_column { entry.as_ref() } else { None };
    let mut marks = struck_out(face, label(sheet, replaced.at.term, content, face, -lift));
    if has_count {
        marks.push(Label::new("", point(0.0, lift + 0.5), count_words, small, Colour::Fault).into());
    }

    // It sinks and tilts as far as the next row allows, while `fallen` grows from 0 to 1. `turn` is in degrees.
    let depth = bounded((sheet.seating.pitch - grid.height) / 2.0 - 4.0, 0.0, 14.0);
    let turn = bounded(sheet.seating.pitch / 8.0 - 2.0, 0.0, 9.0);
    let at = point(left + 3.0 + width / 2.0, depth * replaced.fallen);
    let group = Group::new(Subject::Replaced(replaced.at), at, marks);
    Some(Group { turn: turn * (0.4 + 0.6 * replaced.fallen), ..group }.into())
}

/// Returns the content of a removed entry, or else its term.
fn label(sheet: &Sheet<'_>, term: Term, entry: Option<&Entry>, face: Rect, y: f64) -> Label {
    let size = bounded(face.height() * CONTENT_SIZE_PER_HEIGHT, sheet.view.smallest(), 19.0);
    let font = Font { size, is_bold: face.width() > 20.0 };
    let caption = entry.map(|entry| Caption::of_entry(sheet.moment, entry)).filter(|caption| !caption.text.is_empty());
    let room = if caption.is_some() { face.width() - PADDING } else { face.width() };
    let has_terms = sheet.moment.parts.has(RaftPart::EntryTerms);
    let caption = caption.unwrap_or(Caption::plain(if has_terms { term.into() } else { Text::default() }));
    entries::content(sheet, caption, point(0.0, y), font, room, Colour::Fault)
}

/// Returns a red entry whose text is struck out. The stroke slants, so that a single digit stays legible.
pub fn struck_out(area: Rect, label: Label) -> Vec<Mark> {
    let pen = Pen::new(Colour::Fault, 1.2);
    let corner = (area.height().min(area.width()) / 5.0).min(8.0);
    let plate = Shape::plate(area.grown(-0.75), corner).named("face").filled(Colour::FaultTint).lined(pen);

    let width = (label.area().width() + 12.0).min(area.width() - 4.0);
    let struck = Rect::around(label.at, width, label.font.size * 0.5);
    let stroke =
        Shape::path(path(&[("M", struck.left), (" ", struck.bottom), ("L", struck.right), (" ", struck.top)], ""));
    Vec::from([plate.into(), label.into(), stroke.lined(pen).into()])
}
