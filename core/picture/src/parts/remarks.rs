//! The remark after a server's log. One without room there moves under the logs, or is left out.
//!
//! A remark has a *head* and a *detail*, in two lines or joined into one. Its marks together are a *block*.

use alloc::vec::Vec;

use raft_core::ServerId;

use super::columns::Grid;
use super::glyphs::NO;
use super::{FOOT_INSET, Layer, Sheet, Solid, removed};
use crate::entry_size::TWO_LINES;
use crate::geometry::{Point, Rect, bounded, point};
use crate::lettering::Font;
use crate::marks::{Anchor, Colour, Group, Label, Mark, Shape, Subject};
use crate::mechanisms::remark::{Remark, Topic};
use crate::seating::{Seat, Seating};
use crate::wording::Length::{Long, Short};

/// The width for the words that replace a missing log.
const NO_LOG_WIDTH: f64 = 130.0;

/// The width for the words after a log that ends in a fold.
const FOLDED_END_WIDTH: f64 = 110.0;

/// The width of the cross before a refusal, with its gap.
const CROSS_WIDTH: f64 = 14.0;

/// The width from which a refusal has its cross.
const MIN_WIDTH_FOR_CROSS: f64 = 90.0;

/// The height from which a progress bar fits between the two lines.
const MIN_HEIGHT_FOR_BAR: f64 = 44.0;

/// Returns the first remark of each server, in the order of their importance.
fn first_remarks<'s>(sheet: &Sheet<'s>) -> Vec<(&'s Remark, &'s Seat)> {
    let mut all: Vec<(&Remark, &Seat)> = Vec::new();
    let is_busy = sheet.is_busy();
    for remark in &sheet.moment.mechanisms.remarks {
        let would_flicker = is_busy && matches!(remark.topic, Topic::Write | Topic::Window);
        let is_redundant = remark.topic == Topic::Retry && sheet.labelled_copies.contains(&remark.server);
        let is_outdated = remark.topic == Topic::Redirect && is_redirect_over(sheet, remark.server);
        if !would_flicker && !is_redundant && !is_outdated && all.iter().all(|(known, _)| known.server != remark.server)
        {
            all.extend(sheet.seating.seat(remark.server).map(|seat| (remark, seat)));
        }
    }
    all
}

/// Returns true in a sandbox once the client has a server's redirect. Without a caption about it, the remark would then
/// pass for a rejection of the entries that the leader sends.
fn is_redirect_over(sheet: &Sheet<'_>, server: ServerId) -> bool {
    let mut answers = sheet.moment.messages.iter().filter(|message| message.to.server().is_none());
    sheet.view.is_sandbox && !answers.any(|answer| answer.from.server() == Some(server))
}

/// Returns the right edge of everything in a row so far.
pub fn row_end(sheet: &Sheet<'_>, grid: &Grid, id: ServerId) -> f64 {
    let Some(server) = sheet.moment.server(id) else { return grid.right };
    let last = server.last().index.0;
    let mut end = grid.edge(last);
    if server.log.is_none() {
        end += NO_LOG_WIDTH;
    } else if last > grid.last_shown() {
        // The log goes on beyond the picture, so nothing fits after it.
        end += grid.right;
    } else if server.replaced.is_some() {
        end = removed::right_edge(sheet, grid, server);
    } else if grid.is_inside_fold(last) {
        end += FOLDED_END_WIDTH;
    }

    let shows_next_index = sheet.subjects.shows_progress(id) || sheet.moment.mechanisms.next_index(id).is_some();
    let pointer_end = match server.progress {
        Some((next, _)) if shows_next_index => grid.edge(next.0.saturating_sub(1)) + 8.0,
        _ => 0.0,
    };
    let other_ends = sheet.row_ends.iter().filter(|(other, _)| *other == id).map(|(_, end)| *end);
    other_ends.fold(pointer_end.max(end), f64::max)
}

/// Draws the remarks that fit after their logs, and returns the others. The other marks after the logs must be in
/// `row_ends` already, and the retries must be drawn.
pub fn draw<'s>(sheet: &mut Sheet<'s>, grid: &Grid) -> Vec<(&'s Remark, &'s Seat)> {
    let mut remarks = first_remarks(sheet);
    remarks.retain(|(remark, seat)| !try_draw_after_log(sheet, grid, remark, seat));
    remarks
}

/// Draws a remark in its server's row. Returns false if it does not fit there.
fn try_draw_after_log(sheet: &mut Sheet<'_>, grid: &Grid, remark: &Remark, seat: &Seat) -> bool {
    let seating = sheet.seating;
    let right = seating.width - seating.buttons - 3.0;
    let is_narrow = right - grid.left < 260.0;
    let left = row_end(sheet, grid, seat.id) + if is_narrow { 4.0 } else { 9.0 };
    let Some((marks, width)) = block(sheet, remark, point(right - left, seating.pitch)) else { return false };

    sheet.row_ends.push((seat.id, right));
    note_area(sheet, remark, Rect::around(point(left + width / 2.0, seat.at.y), width, seating.pitch * 0.8));
    sheet.add(Layer::Facts, Group::new(Subject::Part("remark"), point(left, seat.at.y), marks).into());
    true
}

/// Writes the most important remark without room under its island.
pub fn draw_below(sheet: &mut Sheet<'_>, left_over: &[(&Remark, &Seat)]) {
    let needs_its_row = |topic| matches!(topic, Topic::Request | Topic::Redirect | Topic::MatchIndex);
    let Some((remark, seat)) = left_over.iter().find(|(remark, _)| !needs_its_row(remark.topic)) else { return };
    let Some(island) = sheet.seating.islands.get(seat.island).filter(|island| island.has_foot()) else { return };

    let font = Font::regular(sheet.view.smallest());
    for y in [island.foot - FOOT_INSET, FOOT_INSET] {
        // The words can move left, because the line between the frames of a violation can be in their way.
        for (length, margin) in [(Long, 0.0), (Short, 0.0), (Short, 50.0), (Short, 100.0)] {
            let at = point(sheet.seating.logs.1 - margin, island.rows_bottom + y);
            let label = Label::new("remark-below", at, sheet.view.say(remark.in_words(length)), font, ink(remark));
            let label = label.anchored(Anchor::End);
            let area = label.area();
            if sheet.offer(Layer::Facts, label) {
                return note_area(sheet, remark, area);
            }
        }
    }
}

/// Draws the remarks about elections and violations in a picture without logs.
pub fn draw_without_logs(sheet: &mut Sheet<'_>) {
    for (remark, seat) in first_remarks(sheet) {
        if matches!(remark.topic, Topic::Harm | Topic::Refusal | Topic::Leadership) {
            draw_near_server(sheet, remark, seat);
        }
    }
}

fn draw_near_server(sheet: &mut Sheet<'_>, remark: &Remark, seat: &Seat) {
    let seating = sheet.seating;
    for offset in offsets_from_server(seating, seat) {
        let start = seat.at.plus(seat.side * offset.x, offset.y);
        let room = if seat.side > 0.0 { seating.width - start.x } else { start.x } - 3.0;
        let Some((marks, width)) = block(sheet, remark, point(room, TWO_LINES)) else { continue };
        let area = Rect::around(start.plus(seat.side * width / 2.0, 0.0), width, TWO_LINES);

        // Above or under its server, the remark must not seem to belong to another one, or to the heading.
        let is_level = offset.y == 0.0;
        let is_in_heading = area.top < seating.heading.y + 11.0;
        let is_nearer = |other: &Seat| other.at.distance(start) < seat.at.distance(start);
        let is_misleading = !is_level && (is_in_heading || seating.servers.iter().any(is_nearer));
        if is_misleading || !sheet.claim(area) {
            continue;
        }

        // A solid area hides the dots of messages behind it. In motion, only a remark about harm does that.
        if remark.topic == Topic::Harm || !sheet.view.is_moving {
            sheet.solid.push(Solid { area, corner: 0.0 });
        }
        sheet.add(Layer::Links, Group::new(Subject::Part("remark"), point(area.left, start.y), marks).into());
        note_area(sheet, remark, area);
        return;
    }
}

/// Returns the possible starts of a remark: beyond the words of its server, under them, or above them. x counts from
/// the server's centre towards its words.
fn offsets_from_server(seating: &Seating, seat: &Seat) -> impl Iterator<Item = Point> {
    let near = seat.to_words;
    let down = seating.half.y.max(seating.word_size * 1.9) + 22.0;
    let offsets = [point(near + seating.words.x + 10.0, 0.0), point(near - 20.0, down), point(near - 20.0, -down)];

    // Where the words are above or under their server (`lift` is -1 or 1), the best start is further in that direction,
    // because the lines of messages run on the other side.
    let to_edge = if seat.side > 0.0 { seating.width - seat.at.x } else { seat.at.x };
    let beyond_lifted_words = point(near.min(to_edge - 100.0), seat.lift * (seating.half.y + seating.words.y + 19.0));
    (seat.lift != 0.0).then_some(beyond_lifted_words).into_iter().chain(offsets)
}

/// Keeps the area of a refusal, in which a click opens the refused request.
fn note_area(sheet: &mut Sheet<'_>, remark: &Remark, area: Rect) {
    if remark.topic == Topic::Refusal {
        sheet.refusals.push((remark.server, area));
    }
}

fn ink(remark: &Remark) -> Colour {
    if remark.topic == Topic::Harm { Colour::Fault } else { Colour::Ink }
}

/// Returns the marks of a remark from its left edge, and their width; `None` if it does not fit into the width and
/// height of `room`.
fn block(sheet: &Sheet<'_>, remark: &Remark, room: Point) -> Option<(Vec<Mark>, f64)> {
    let size = sheet.view.smallest();
    let regular = Font::regular(size);
    let colour = ink(remark);
    let has_cross = remark.topic == Topic::Refusal && room.x >= MIN_WIDTH_FOR_CROSS;
    let indent = if has_cross { CROSS_WIDTH } else { 0.0 };

    let mut marks = Vec::new();
    let mut labels = Vec::new();
    let mut head_y = 0.0;
    if room.y < TWO_LINES || remark.detail.long.is_empty() {
        let words = sheet.fitting(&[remark.line(Long), remark.line(Short)], regular, room.x - indent)?;
        labels.push(Label::new("remark-head", point(indent, head_y), words, regular, colour));
    } else {
        let long_head = core::slice::from_ref(&remark.head.long);
        let is_bold = remark.topic != Topic::CommitIndex
            && sheet.fitting(long_head, Font::bold(size), room.x - CROSS_WIDTH).is_some();
        let head_font = Font { size, is_bold };
        let head = sheet.fitting_wording(&remark.head, head_font, room.x - indent)?;
        let detail = sheet.fitting_wording(&remark.detail, regular, room.x)?;

        // The texts are half a line above and under the middle, and move apart for a progress bar.
        head_y = -size * 0.63;
        if room.y >= MIN_HEIGHT_FOR_BAR
            && let Some(share) = remark.progress
        {
            marks.extend(bar(Point::default(), room.x.min(104.0) - 4.0, share));
            head_y -= 4.0;
        }
        let detail_colour =
            if matches!(remark.topic, Topic::Harm | Topic::CommitIndex) { colour } else { Colour::Soft };
        labels.push(Label::new("remark-head", point(indent, head_y), head, head_font, colour));
        labels.push(Label::new("remark-detail", point(0.0, -head_y), detail, regular, detail_colour));
    }

    if has_cross {
        marks.push(NO.lined(point(5.0, head_y), colour, 1.8));
    }
    let width = labels.iter().map(|label| label.at.x + label.font.width(&label.words)).fold(0.0, f64::max);
    marks.extend(labels.into_iter().map(|label| Mark::from(label.anchored(Anchor::Start))));
    Some((marks, width))
}

/// Returns a bar of progress that starts at a point.
pub fn bar(start: Point, width: f64, share: f64) -> [Mark; 2] {
    let part = |width, colour| Shape::plate(Rect::new(0.0, -2.0, width, 2.0).moved(start), 2.0).filled(colour).into();
    [part(width, Colour::Line), part(bounded(width * share, 4.0, width), Colour::Ink)]
}
