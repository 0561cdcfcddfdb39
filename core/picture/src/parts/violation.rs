//! A violation: a frame around each of its conflicting facts, and the name of the property.
//!
//! A *fact* is a server or one of its entries. The *tie* is a line with a warning sign that joins two frames.

use alloc::string::String;
use alloc::vec::Vec;

use super::columns::Grid;
use super::{FOOT_INSET, Layer, Sheet, glyphs, remarks};
use crate::geometry::{Point, Rect, draw as add_steps, path, point};
use crate::lettering::Font;
use crate::marks::{Anchor, Colour, Group, Label, Mark, Pen, Shape};
use crate::seating::Seat;

const PEN: Pen = Pen { colour: Colour::Fault, width: 2.0, dashes: None, is_pale: false };

/// Half the width of the warning sign.
const SIGN_RADIUS: f64 = 11.0;

pub fn frame(area: Rect) -> Mark {
    Shape::plate(area, (area.width() / 4.0).min(10.0)).named("conflict").lined(PEN).into()
}

/// Returns the area of a server with its words. On a ring beside the logs, it is the area of the words alone.
fn around_server(sheet: &Sheet<'_>, seat: &Seat) -> Rect {
    let seating = sheet.seating;
    let has_words_above_or_under = seat.lift != 0.0;
    if has_words_above_or_under {
        return seating.with_words_and_log(seat).grown(3.0);
    }

    // `start` and `end` count from the server's centre towards its words.
    let is_beside_ring = seating.has_ring_beside_logs();
    let start = if is_beside_ring { seat.to_words - seating.name_width } else { -seating.half.x } - 5.0;
    let end = seat.to_words + seating.words.x + 1.0;
    let body_height = 2.0 * seating.half.y;
    let max_height = seating.words.y.max(if is_beside_ring { 0.0 } else { body_height });
    let height = (body_height + 9.0).max(seating.word_size * 4.6).min(max_height);
    Rect::around(seat.at.plus(seat.side * (start + end) / 2.0, 0.0), end - start, height)
}

/// Draws the frames and their tie, and records their right edges for the remarks, which must be drawn later.
pub fn draw_in_rows(sheet: &mut Sheet<'_>, grid: &Grid) {
    let Some(clash) = &sheet.moment.mechanisms.violation else { return };

    let mut framed = Vec::new();
    for (id, index) in &clash.facts {
        let Some(seat) = sheet.seating.seat(*id) else { continue };
        let area = match index.filter(|index| grid.shows(index.0)) {
            Some(index) => grid.cell(index.0, seat.at.y).grown(((grid.step - grid.width) / 2.0 + 0.5).min(3.5)),
            // The frame of a server includes its log, so that the tie crosses nothing.
            None => Rect {
                right: remarks::row_end(sheet, grid, seat.id).min(grid.right) + 3.0,
                ..around_server(sheet, seat)
            },
        };
        sheet.row_ends.push((seat.id, area.right));
        framed.push((seat, area));
    }

    let mut marks: Vec<Mark> = framed.iter().map(|(_, area)| frame(*area)).collect();
    if let [(one, _), (other, _)] = framed[..]
        && one.id != other.id
    {
        add_tie_between_rows(&mut marks, sheet, grid, [framed[0], framed[1]]);
    }
    sheet.add(Layer::Facts, Group::part("conflicting-facts", marks).into());
}

/// Joins two frames with a tie in the shape of `]`, which passes right of all logs between them.
fn add_tie_between_rows(marks: &mut Vec<Mark>, sheet: &mut Sheet<'_>, grid: &Grid, frames: [(&Seat, Rect); 2]) {
    let seating = sheet.seating;
    let [(one, _), (other, _)] = frames;
    let rows = one.row.min(other.row)..=one.row.max(other.row);
    let spanned_seats = || seating.servers.iter().filter(|seat| rows.contains(&seat.row));

    let longest_row = spanned_seats().map(|seat| remarks::row_end(sheet, grid, seat.id)).fold(0.0, f64::max);
    let right = seating.width - seating.buttons;
    // The sign prefers a row between the two frames, because their middle can be on the wall of a partition.
    let inner_seat = spanned_seats().find(|seat| seat.row == rows.start() + 1 && seat.row < *rows.end());
    let sign_y = inner_seat.map_or((one.at.y + other.at.y) / 2.0, |seat| seat.at.y);
    let sign = point((longest_row + 13.0).min(right - 3.0), sign_y);

    // Each half runs from a frame to the sign, above or under the entries that follow this frame.
    let mut tie = String::new();
    for (seat, area) in frames {
        let towards_sign = (sign.y - seat.at.y).signum();
        let ends_row = remarks::row_end(sheet, grid, seat.id) <= area.right + 14.0;
        let detour = if ends_row { 0.0 } else { (grid.height / 2.0 + 8.0).min(seating.pitch / 2.0) };
        let start_y = seat.at.y + towards_sign * detour.min(area.height() / 2.0 - 6.0);
        let y = seat.at.y + towards_sign * detour;
        add_steps(&mut tie, &[("M", area.right), (" ", start_y), ("V", y), ("H", sign.x), ("V", sign.y)], "");
    }
    marks.push(Shape::path(tie).named("tie").lined(PEN).into());
    if sign.x + SIGN_RADIUS <= right {
        glyphs::add_warning(marks, sign);
    }

    let (top, bottom) = (one.at.y.min(other.at.y), one.at.y.max(other.at.y));
    sheet.taken.push(Rect::new(sign.x - SIGN_RADIUS, top, sign.x + SIGN_RADIUS, bottom));
    sheet.row_ends.extend(spanned_seats().map(|seat| (seat.id, sign.x + 8.0)));
}

pub fn draw_without_logs(sheet: &mut Sheet<'_>) {
    let Some(clash) = &sheet.moment.mechanisms.violation else { return };
    let seats: Vec<_> = clash.facts.iter().filter_map(|(id, _)| sheet.seating.seat(*id)).collect();
    let mut marks: Vec<Mark> = seats.iter().map(|seat| frame(around_server(sheet, seat))).collect();

    if let [one, other] = seats[..]
        && one.id != other.id
    {
        let from = exit_from(around_server(sheet, one), one.at, other.at);
        let to = exit_from(around_server(sheet, other), other.at, one.at);
        let tie = path(&[("M", from.x), (" ", from.y), ("L", to.x), (" ", to.y)], "");
        marks.push(Shape::path(tie).named("tie").lined(PEN).into());

        for share in [0.5, 0.3, 0.7] {
            let at = from.towards(to, share);
            if sheet.claim(Rect::around(at, 2.0 * SIGN_RADIUS, 2.0 * SIGN_RADIUS)) {
                glyphs::add_warning(&mut marks, at);
                break;
            }
        }
    }
    sheet.add(Layer::Links, Group::part("conflicting-facts", marks).into());
}

/// Returns the point at which the line from a point inside a frame to another one leaves the frame.
fn exit_from(frame: Rect, inside: Point, target: Point) -> Point {
    // The share of the line that is inside the frame on one axis. The 0.001 makes it 1 where `start` equals `end`.
    let share =
        |start: f64, end: f64, low: f64, high: f64| (end.min(high).max(low) - start + 0.001) / (end - start + 0.001);
    let across = share(inside.x, target.x, frame.left, frame.right);
    inside.towards(target, across.min(share(inside.y, target.y, frame.top, frame.bottom)))
}

/// Writes the name of the violated property under an island, or else into a corner of the picture.
pub fn draw_verdict(sheet: &mut Sheet<'_>, layer: Layer) {
    let Some(clash) = &sheet.moment.mechanisms.violation else { return };
    if !sheet.view.names_violation {
        return;
    }

    let seating = sheet.seating;
    let words = sheet.view.say(clash.verdict());
    let font = Font::bold(seating.word_size);
    let width = font.width(&words);

    // A candidate is the right end of the words. Its area includes the sign before them.
    let right = seating.width - seating.buttons - 12.0;
    let ends = [right, right - 44.0, width + 34.0];
    let corner_heights = [seating.height - 13.0, 13.0];
    let candidates = foot_lines(sheet).into_iter().chain(corner_heights).flat_map(|y| ends.map(|x| point(x, y)));
    let area = |end: &Point| Rect::new(end.x - width - 26.0, end.y - 9.0, end.x, end.y + 9.0);

    // Where the count of a quorum belongs, the warning sign would seem to say that this quorum has failed.
    let counts = super::rails::room_of_counts(sheet);
    let framed = clash.facts.iter().filter_map(|(id, _)| seating.seat(*id));
    let avoided: Vec<Rect> = framed.map(|seat| around_server(sheet, seat)).chain(counts).collect();
    let preferred = candidates.clone().filter(|end| !avoided.iter().any(|other| other.overlaps(area(end))));

    for end in preferred.chain(candidates) {
        if sheet.claim(area(&end)) {
            let label = Label::new("violated", end.plus(-width, 0.0), words, font, Colour::Fault);
            let mut marks = Vec::from([label.anchored(Anchor::Start).into()]);
            glyphs::add_warning(&mut marks, end.plus(-width - 15.0, 0.0));
            sheet.add(layer, Group::part("", marks).into());
            return;
        }
    }
}

/// Returns the y coordinates of the two lines under each island, from the bottom.
fn foot_lines(sheet: &Sheet<'_>) -> Vec<f64> {
    let mut heights = Vec::new();
    for island in sheet.seating.islands.iter().rev().filter(|island| island.has_foot()) {
        heights.extend([island.foot - FOOT_INSET, FOOT_INSET].map(|down| island.rows_bottom + down));
    }

    // The counts of rails need the lines of the lowest island, so these come last.
    if sheet.moment.mechanisms.quorum.is_some() && heights.len() > 2 {
        heights.rotate_left(2);
    }
    heights
}
