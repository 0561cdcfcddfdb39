//! The logs: the headings of the columns, and a row for each server with what this server has and knows.
//!
//! From the left, a row has its *folds*, which are bars for the entries without a column, a *cell* for each other
//! entry, and signs such as the leader's `nextIndex`.

use alloc::string::{String, ToString};
use alloc::vec::Vec;

use raft_core::{Index, Position};
use raft_sim_scenario::text::Text;

use super::columns::{Fold, Grid};
use super::glyphs::{BARRED, MORE, NEXT, YES};
use super::{Layer, Sheet, entries, folds, rails, removed, terms};
use crate::caption::Caption;
use crate::geometry::{Point, Rect, draw as add_steps, path, point};
use crate::lettering::Font;
use crate::marks::{Anchor, Colour, Group, Label, Mark, Pen, Shape, Subject};
use crate::moment::ServerState;
use crate::subjects::LoudEntries;
use crate::text;

/// The width from which the heading of a column has room for an index and a note.
const WIDE_COLUMN: f64 = 88.0;

/// Draws the logs, and takes their whole area. Every other text in the rows must be drawn already.
pub fn draw(sheet: &mut Sheet<'_>, grid: &Grid) {
    let Sheet { moment, seating, .. } = *sheet;
    let left = grid.left - seating.reserved.before_logs();
    for island in &seating.islands {
        sheet.taken.push(Rect::new(left, island.rows_top + 1.0, grid.right, island.rows_bottom - 1.0));
    }

    terms::draw(sheet, grid);
    draw_headings(sheet, grid);

    let loud = sheet.subjects.loud_entries();
    for (server, seat) in moment.servers.iter().zip(&seating.servers) {
        let row = Group::new(Subject::Log(server.id), point(0.0, seat.at.y), row(sheet, grid, server, &loud));
        sheet.add(Layer::Logs, row.into());
    }
}

/// Writes the notes and indexes above the columns, as far as they have room.
fn draw_headings(sheet: &mut Sheet<'_>, grid: &Grid) {
    let Sheet { moment, view, seating, .. } = *sheet;
    let y = sheet.heading_y();
    let taken_before = sheet.taken.len();

    let mut headings = Headings { sheet, y, font: Font::regular(view.smallest()), marks: Vec::new(), left: grid.left };
    if grid.columns.last == 0 && moment.servers.iter().any(|server| server.log.is_some()) {
        headings.try_add("", grid.left, Anchor::Start, view.say(text::EMPTY_LOG));
    }
    headings.add_columns(grid);
    for fold in grid.folds().filter(|fold| fold.width > 0.0) {
        headings.add_fold(fold);
    }
    let Headings { marks, left, .. } = headings;

    // The whole line replaces the areas of the single headings, so that no later text gets between them.
    sheet.taken.truncate(taken_before);
    sheet.taken.push(Rect::new(left - 4.0, y - 8.0, seating.width, y + 8.0));
    sheet.add(Layer::Facts, Group::part("headings", marks).into());
}

/// The line of headings so far.
struct Headings<'h, 's> {
    sheet: &'h mut Sheet<'s>,
    y: f64,
    font: Font,
    marks: Vec<Mark>,
    /// The left edge of the logs, or of a heading that reaches further.
    left: f64,
}

impl Headings<'_, '_> {
    /// Adds the notes, and then the indexes for which these leave room.
    fn add_columns(&mut self, grid: &Grid) {
        let view = self.sheet.view;
        let first = grid.columns.first;
        let last = grid.columns.last.min(grid.last_shown());
        for (index, note) in view.column_notes.iter().filter(|(index, _)| grid.shows(*index) && *index <= last) {
            let words = if grid.step >= WIDE_COLUMN { alloc::format!("{index}: {note}") } else { note.clone() };
            self.try_add("col", grid.middle(*index), Anchor::Middle, self.font.fit(words, (grid.step - 4.0).max(60.0)));
        }

        // Long numbers appear above every second or third column.
        let stride = ((self.font.width(&last.to_string()) + 3.0) / grid.step) as u64 + 1;
        // A quorum left of the logs has a title such as "new". Close to it, "entry 1" would read as "new entry 1".
        let step_for_word = if rails::shown(self.sheet).is_some() { WIDE_COLUMN } else { 52.0 };
        for index in (first..=last).filter(|index| (index - first).is_multiple_of(stride)) {
            let has_word = index == 1 && grid.step >= step_for_word;
            let words = if has_word { view.say(text::entry(1)) } else { index.to_string() };
            self.try_add("col", grid.middle(index), Anchor::Middle, words);
        }
        if let Some(index) = grid.columns.kept {
            self.try_add("col", grid.middle(index), Anchor::Middle, index.to_string());
        }
    }

    /// Adds the range of a fold with the word "entries", or else without it, or else an ellipsis.
    fn add_fold(&mut self, Fold { after, last, left, width }: Fold) {
        let words = self.sheet.view.say(text::entries(after + 1, last));
        let middle = left + width / 2.0;
        if self.font.width(&words) <= width && self.try_add("", middle, Anchor::Middle, words) {
            return;
        }
        if !self.try_add("", middle, Anchor::Middle, text::range(after + 1, last)) {
            self.try_add("", left + width, Anchor::End, "…".into());
        }
    }

    /// Adds a heading if its area is free, and returns true then.
    fn try_add(&mut self, name: &'static str, x: f64, anchor: Anchor, words: String) -> bool {
        let label = Label::new(name, point(x, self.y), words, self.font, Colour::Soft).anchored(anchor);
        let area = label.area();
        let is_free = self.sheet.is_free(area);
        if is_free {
            self.sheet.taken.push(Rect { left: area.left - 3.0, right: area.right + 3.0, ..area });
            self.left = self.left.min(area.left);
            self.marks.push(label.into());
        }
        is_free
    }
}

/// The distance from the pole of a `nextIndex` to the tip of its flag, less the margin of words.
const FLAG_WIDTH: f64 = 4.0;

/// Returns the marks of a log, whose middle line is at y = 0.
fn row(sheet: &Sheet<'_>, grid: &Grid, server: &ServerState<'_>, loud: &LoudEntries<'_>) -> Vec<Mark> {
    let half = sheet.seating.pitch / 2.0 - 1.0;
    // The page's stylesheet makes this invisible shape a target for the pointer, by its name.
    let hit = Shape::plate(Rect::new(grid.left - 2.0, -half, grid.right + 2.0, half), 8.0).named("hit");

    let mut signs = signs_after_log(sheet, grid, server);
    if let Some(next) = sheet.moment.mechanisms.next_index(server.id) {
        signs.extend(next_pointer(grid, next).into_iter().flatten());
    }
    if sheet.subjects.shows_progress(server.id) {
        signs.extend(progress(sheet, grid, server));
    }
    signs.extend(deciding_ring(sheet, grid, server).into_iter().flatten());
    signs.extend(removed::marks(sheet, grid, server));

    Vec::from([
        hit.into(),
        Group::part("", folds::marks(sheet, grid, server)).into(),
        Group::part("cells", cells(sheet, grid, server, loud)).into(),
        Group::part("signs-of-log", signs).into(),
    ])
}

/// Returns words for a log that is missing or ends in a fold, and an arrow to further entries or else a dotted guide.
fn signs_after_log(sheet: &Sheet<'_>, grid: &Grid, server: &ServerState<'_>) -> Vec<Mark> {
    let last = server.last().index.0;
    let font = Font::regular(sheet.view.smallest());
    let mut signs = Vec::new();
    let mut end = grid.edge(last);

    let words = match server.log {
        None => Some(sheet.view.say(text::NO_LOG)),
        Some(_) => ends_in_fold(sheet, grid, server).then(|| sheet.view.say(text::ends_at(last))),
    };
    // The words start behind the flag of a `nextIndex` that would stand on them.
    let flag = sheet.moment.mechanisms.next_index(server.id).and_then(|next| edge_before(grid, next));
    let width = words.as_ref().map_or(0.0, |words| font.width(words));
    let start =
        flag.filter(|x| (end - FLAG_WIDTH..end + 8.0 + width).contains(x)).map_or(end, |x| x + FLAG_WIDTH) + 8.0;
    if let Some(words) = words.filter(|_| start + width <= grid.right) {
        let label = Label::new("end", point(start, 0.0), words, font, Colour::Soft).anchored(Anchor::Start);
        end = label.area().right;
        signs.push(label.into());
    }

    if last > grid.last_shown() {
        signs.push(MORE.lined(point((end + 5.0).min(sheet.seating.width - 4.0), 0.0), Colour::Soft, 1.8));
    } else if needs_guide(sheet, server) {
        let guide = Shape::path(path(&[("M", (end + 6.0).min(grid.right)), (" 0H", grid.right)], ""));
        signs.push(guide.lined(Pen::new(Colour::Line, 1.5).dashed(0.1, 6.0)).into());
    }
    signs
}

/// Returns true if words say where a log ends, because its last entry has no column.
fn ends_in_fold(sheet: &Sheet<'_>, grid: &Grid, server: &ServerState<'_>) -> bool {
    let last = server.last().index.0;
    (grid.is_inside_fold(last) || looks_empty(sheet, grid, server)) && !grid.shows(last) && server.replaced.is_none()
}

/// Returns true if a row of a still has nothing but a fold that is thinner than one entry.
fn looks_empty(sheet: &Sheet<'_>, grid: &Grid, server: &ServerState<'_>) -> bool {
    let is_all_folded = (1..grid.columns.first).contains(&server.last().index.0);
    let has_check = sheet.moment.checks.iter().any(|check| check.server == server.id);
    is_all_folded && grid.fold < grid.step && !sheet.view.is_moving && !has_check && needs_guide(sheet, server)
}

/// Returns true if nothing else leads the eye along a row: no band, and no mark after the log.
fn needs_guide(sheet: &Sheet<'_>, server: &ServerState<'_>) -> bool {
    let has_mark = server.replaced.is_some() || sheet.row_ends.iter().any(|(id, _)| *id == server.id);
    !has_mark && !sheet.seating.has_ring_beside_logs()
}

fn cells(sheet: &Sheet<'_>, grid: &Grid, server: &ServerState<'_>, loud: &LoudEntries<'_>) -> Vec<Mark> {
    let needs_caption = grid.shows_content() || sheet.subjects.has_sentence();
    let removed = removed::in_columns(sheet, server);

    let mut marks = Vec::new();
    for index in grid.columns.indexes() {
        let Some(entry) = server.entry(index) else { continue };
        let at = Position { term: entry.term, index: Index(index) };
        let caption =
            if needs_caption { Caption::in_log(sheet.moment, entry) } else { Caption::plain(Text::default()) };

        // An entry that has just replaced another one shares its cell with the removed one.
        let is_successor = removed.iter().any(|(other, _)| *other == at.index);
        let area = if is_successor { removed::split_cell(sheet, grid, index).0 } else { grid.cell(index, 0.0) };
        let is_lit = loud.contains(server, at, &caption.text);
        let cell = entries::Cell { sheet, grid, area, at, state: entries::state_at(server, index), is_lit };
        marks.push(cell.draw(caption).into());
    }
    marks
}

/// Returns the ring around the entry that decided about a message, with the sign of the decision.
fn deciding_ring(sheet: &Sheet<'_>, grid: &Grid, server: &ServerState<'_>) -> Option<[Mark; 3]> {
    let entry = sheet.view.deciding.filter(|entry| entry.server == server.id && grid.shows(entry.index.0))?;
    // The ring would hide the frame of a violation.
    let clash = sheet.moment.mechanisms.violation.as_ref();
    if !sheet.view.is_whiteboard && clash.is_some_and(|clash| clash.facts.contains(&(server.id, Some(entry.index)))) {
        return None;
    }

    let area = Rect::around(point(grid.middle(entry.index.0), 0.0), grid.width, grid.height).grown(2.5);
    let corner = point(area.left, area.top);
    Some([
        Shape::plate(area, 10.0).named("deciding").lined(Pen::new(Colour::Ink, 2.5)).into(),
        Shape::plate(Rect::around(corner, 16.0, 16.0), 8.0).filled(Colour::Card).into(),
        // A cross at a corner would look like a button that removes the entry.
        if entry.passes { YES } else { BARRED }.lined(corner, Colour::Ink, 1.8),
    ])
}

/// Returns what the leader believes about a log, in the leader's colour: a bracket after `matchIndex`, and an arrowhead
/// before `nextIndex`.
fn progress(sheet: &Sheet<'_>, grid: &Grid, server: &ServerState<'_>) -> Option<Mark> {
    let (next, matched) = server.progress?;
    let mut path = String::new();
    if grid.shows(matched.0) {
        trace_match(&mut path, point(grid.edge(matched.0), 0.0), grid.height / 2.0);
    }

    let has_pointer = sheet.moment.mechanisms.next_index(server.id).is_some();
    if !has_pointer && let Some(x) = edge_before(grid, next) {
        let is_free = next > server.last().index && server.replaced.is_none() && !ends_in_fold(sheet, grid, server);
        trace_next(&mut path, point(x, if is_free { 0.0 } else { -grid.height / 2.0 }));
    }

    let colour = Colour::of_term(sheet.moment.leader()?.term);
    Some(Shape::path(path).named("next").lined(Pen::new(colour, 1.6)).into())
}

/// Returns the flag before the column of a `nextIndex` whose value is written beside its server.
fn next_pointer(grid: &Grid, next: Index) -> Option<[Mark; 2]> {
    let x = edge_before(grid, next)?;
    let top = -grid.height / 2.0;
    // `key.rs` looks for this name to decide whether it explains the flag.
    let pole = Shape::path(path(&[("M", x), (" ", top - 5.0), ("V", -top)], "")).named("next-index");
    Some([pole.lined(Pen::new(Colour::Ink, 2.0)).into(), NEXT.filled(point(x + 4.0, top), Colour::Ink)])
}

/// Returns the border between an index and the previous one, if either has a column.
fn edge_before(grid: &Grid, index: Index) -> Option<f64> {
    if grid.shows(index.0) {
        return Some(grid.edge(index.0) - grid.step);
    }
    let previous = index.0.saturating_sub(1);
    grid.shows(previous).then(|| grid.edge(previous))
}

/// Adds the sign for `matchIndex` to a path.
pub fn trace_match(path: &mut String, at: Point, half: f64) {
    add_steps(path, &[("M", at.x - 3.0), (" ", at.y - half - 1.0), ("h3v", 2.0 * half + 2.0)], "h-3");
}

/// Adds the sign for `nextIndex` to a path.
pub fn trace_next(path: &mut String, at: Point) {
    add_steps(path, &[("M", at.x + 4.0), (" ", at.y - 3.5)], "l5 3.5l-5 3.5z");
}
