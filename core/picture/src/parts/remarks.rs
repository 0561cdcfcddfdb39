//! The remark after a server's log. One without room there moves under the logs, or is left out.

use alloc::vec::Vec;

use raft_core::ServerId;

use super::columns::Grid;
use super::glyphs::NO;
use super::{Layer, Sheet, Solid, removed};
use crate::geometry::{Point, Rect, bounded, point};
use crate::lettering::Font;
use crate::marks::{Anchor, Colour, Group, Label, Mark, Shape, Subject};
use crate::mechanisms::remark::{Remark, Topic};
use crate::seating::Seat;
use crate::wording::Length::{Long, Short};

/// Returns the first remark of each server, in the order of their importance.
fn chosen<'s>(sheet: &Sheet<'s>) -> Vec<(&'s Remark, &'s Seat)> {
    let mut all: Vec<(&Remark, &Seat)> = Vec::new();
    let is_busy = sheet.is_busy();
    for remark in &sheet.moment.mechanisms.remarks {
        let is_restless = is_busy && matches!(remark.topic, Topic::Write | Topic::Window);
        let is_told = remark.topic == Topic::Retry && sheet.labelled_copies.contains(&remark.server);
        if !is_restless && !is_told && all.iter().all(|(known, _)| known.server != remark.server) {
            all.extend(sheet.seating.seat(remark.server).map(|seat| (remark, seat)));
        }
    }
    all
}

/// Returns the right edge of everything in a row so far.
pub fn row_end(sheet: &Sheet<'_>, grid: &Grid, id: ServerId) -> f64 {
    let Some(server) = sheet.moment.server(id) else { return grid.right };
    let last = server.last().index.0;
    let mut end = grid.edge(last);
    if server.log.is_none() {
        end += 130.0;
    } else if last > grid.last_shown() {
        end += grid.right;
    } else if server.replaced.is_some() {
        end = removed::right_edge(sheet, grid, server);
    } else if last > 0 && last + 1 < grid.columns.first {
        end += 110.0;
    }
    let has_pointer = sheet.view.has_progress || sheet.moment.mechanisms.next_index(id).is_some();
    let pointer = server.progress.filter(|_| has_pointer).map_or(0.0, |(next, _)| grid.edge(next.0.max(1) - 1) + 8.0);
    let others = sheet.row_ends.iter().filter(|(other, _)| *other == id).map(|(_, end)| *end);
    others.fold(pointer.max(end), f64::max)
}

/// Draws the remarks that fit after their logs, and returns the others.
pub fn draw<'s>(sheet: &mut Sheet<'s>, grid: &Grid) -> Vec<(&'s Remark, &'s Seat)> {
    let right = sheet.seating.width - sheet.seating.buttons - 3.0;
    let mut left_over = chosen(sheet);
    left_over.retain(|(remark, seat)| {
        let left = row_end(sheet, grid, seat.id) + if right - grid.left < 260.0 { 4.0 } else { 9.0 };
        let Some((marks, width)) = block(sheet, remark, point(right - left, sheet.seating.pitch)) else { return true };
        sheet.row_ends.push((seat.id, right));
        note_area(sheet, remark, Rect::around(point(left + width / 2.0, seat.at.y), width, sheet.seating.pitch * 0.8));
        sheet.add(Layer::Facts, Group::new(Subject::Part("remark"), point(left, seat.at.y), marks).into());
        false
    });
    left_over
}

/// Writes the most important remark without room under its island.
pub fn draw_below(sheet: &mut Sheet<'_>, left_over: &[(&Remark, &Seat)]) {
    let Some((remark, seat)) = left_over.iter().find(|(it, _)| !matches!(it.topic, Topic::Request | Topic::MatchIndex))
    else {
        return;
    };
    let Some(island) = sheet.seating.islands.get(seat.island).filter(|island| island.has_foot()) else { return };
    let font = Font::regular(sheet.view.smallest());
    for y in [island.foot - 13.0, 13.0] {
        // The tie of a violation can cross the right end of the line.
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

/// Draws the remarks about elections and violations in a picture without logs: beyond the words of their server, or
/// under or above them.
pub fn draw_without_logs(sheet: &mut Sheet<'_>) {
    let seating = sheet.seating;
    let needs_no_log = |topic| matches!(topic, Topic::Harm | Topic::Refusal | Topic::Leadership);
    for (remark, seat) in chosen(sheet).into_iter().filter(|(it, _)| needs_no_log(it.topic)) {
        let near = seat.to_words;
        let down = seating.half.y.max(seating.word_size * 1.9) + 22.0;
        let places = [(near + seating.words.x + 10.0, 0.0), (near - 20.0, down), (near - 20.0, -down)];
        // Where the words are above or under their server, lines run on its other side.
        let to_edge = if seat.side > 0.0 { seating.width - seat.at.x } else { seat.at.x };
        let beyond_words = (near.min(to_edge - 100.0), seat.lift * (seating.half.y + seating.words.y + 19.0));
        for (across, down) in (seat.lift != 0.0).then_some(beyond_words).into_iter().chain(places) {
            let start = seat.at.plus(seat.side * across, down);
            let room = if seat.side > 0.0 { seating.width - start.x } else { start.x } - 3.0;
            let Some((marks, width)) = block(sheet, remark, point(room, 34.0)) else { continue };
            let area = Rect::around(start.plus(seat.side * width / 2.0, 0.0), width, 34.0);
            let is_nearest = |other: &Seat| other.at.distance(start) >= seat.at.distance(start);
            let is_under_heading = area.top >= seating.heading.y + 11.0;
            if (down == 0.0 || is_under_heading && seating.servers.iter().all(is_nearest)) && sheet.claim(area) {
                // Refusals come and go, and would make the passing messages jump.
                if remark.topic == Topic::Harm || !sheet.view.is_moving {
                    sheet.solid.push(Solid { area, corner: 0.0 });
                }
                sheet.add(Layer::Links, Group::new(Subject::Part("remark"), point(area.left, start.y), marks).into());
                note_area(sheet, remark, area);
                break;
            }
        }
    }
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

/// Returns the marks of a remark from its left edge, and their width; `None` if it does not fit.
fn block(sheet: &Sheet<'_>, remark: &Remark, room: Point) -> Option<(Vec<Mark>, f64)> {
    let size = sheet.view.smallest();
    let (regular, colour) = (Font::regular(size), ink(remark));
    let is_bold = remark.topic != Topic::CommitIndex
        && sheet.fitting(core::slice::from_ref(&remark.head.long), Font::bold(size), room.x - 14.0).is_some();
    let strong = Font { size, is_bold };
    let indent = if remark.topic == Topic::Refusal && room.x >= 90.0 { 14.0 } else { 0.0 };
    let mut marks = Vec::new();
    let mut labels = Vec::new();
    let mut top = 0.0;
    if room.y < 34.0 || remark.detail.long.is_empty() {
        let words = sheet.fitting(&[remark.line(Long), remark.line(Short)], regular, room.x - indent)?;
        labels.push(Label::new("remark-head", point(indent, 0.0), words, regular, colour));
    } else {
        let progress = remark.progress.filter(|_| room.y >= 44.0);
        top = -size * 0.63 - if progress.is_some() { 4.0 } else { 0.0 };
        let head = sheet.fitting_wording(&remark.head, strong, room.x - indent)?;
        let detail = sheet.fitting_wording(&remark.detail, regular, room.x)?;
        let soft = if matches!(remark.topic, Topic::Harm | Topic::CommitIndex) { colour } else { Colour::Soft };
        labels.push(Label::new("remark-head", point(indent, top), head, strong, colour));
        labels.push(Label::new("remark-detail", point(0.0, -top), detail, regular, soft));
        marks.extend(progress.into_iter().flat_map(|share| bar(Point::default(), room.x.min(104.0) - 4.0, share)));
    }
    if indent > 0.0 {
        marks.push(NO.lined(point(5.0, top), colour, 1.8));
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
