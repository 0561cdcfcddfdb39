//! A violation: frames around its conflicting facts, a tie with a warning sign, and the name of the property.

use alloc::string::String;
use alloc::vec::Vec;

use super::columns::Grid;
use super::{Layer, Sheet, glyphs, remarks};
use crate::geometry::{Point, Rect, draw as add_steps, path, point};
use crate::lettering::Font;
use crate::marks::{Anchor, Colour, Group, Label, Mark, Pen, Shape};
use crate::seating::Seat;

const PEN: Pen = Pen { colour: Colour::Fault, width: 2.0, dashes: None, is_pale: false };

pub fn frame(area: Rect) -> Mark {
    Shape::plate(area, (area.width() / 4.0).min(10.0)).named("conflict").lined(PEN).into()
}

/// Returns the area of a server with its words. Beside a ring, its words stand for it.
fn around_server(sheet: &Sheet<'_>, seat: &Seat) -> Rect {
    let seating = sheet.seating;
    if seat.lift != 0.0 {
        return seating.with_words_and_log(seat).grown(3.0);
    }
    let start = if seating.has_ring_beside_logs() { seat.to_words - seating.name_width } else { -seating.half.x } - 5.0;
    let end = seat.to_words + seating.words.x + 1.0;
    let lowest = if seating.has_ring_beside_logs() { 0.0 } else { 2.0 * seating.half.y };
    let high = (2.0 * seating.half.y + 9.0).max(seating.word_size * 4.6).min(seating.words.y.max(lowest));
    Rect::around(seat.at.plus(seat.side * (start + end) / 2.0, 0.0), end - start, high)
}

pub fn draw_in_rows(sheet: &mut Sheet<'_>, grid: &Grid) {
    let Some(clash) = &sheet.moment.mechanisms.violation else { return };
    let seating = sheet.seating;
    let mut framed = Vec::new();
    for (seat, index) in clash.facts.iter().filter_map(|(id, index)| Some((seating.seat(*id)?, index))) {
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
        let rows = one.row.min(other.row)..=one.row.max(other.row);
        let between = || seating.servers.iter().filter(|seat| rows.contains(&seat.row));
        let end = between().map(|seat| remarks::row_end(sheet, grid, seat.id)).fold(0.0, f64::max);
        let right = seating.width - seating.buttons;
        // Beside a row, the sign cannot lie on a wall.
        let inner = between().find(|seat| seat.row == rows.start() + 1 && seat.row < *rows.end());
        let middle =
            point((end + 13.0).min(right - 3.0), inner.map_or((one.at.y + other.at.y) / 2.0, |seat| seat.at.y));
        let mut tie = String::new();
        for (seat, area) in &framed {
            let inwards = (middle.y - seat.at.y).signum();
            // The tie passes above or under the entries that follow its frame.
            let is_last = remarks::row_end(sheet, grid, seat.id) <= area.right + 14.0;
            let aside = if is_last { 0.0 } else { (grid.height / 2.0 + 8.0).min(seating.pitch / 2.0) };
            let start = seat.at.y + inwards * aside.min(area.height() / 2.0 - 6.0);
            let y = seat.at.y + inwards * aside;
            add_steps(&mut tie, &[("M", area.right), (" ", start), ("V", y), ("H", middle.x), ("V", middle.y)], "");
        }
        marks.push(Shape::path(tie).named("tie").lined(PEN).into());
        if middle.x + 11.0 <= right {
            glyphs::add_warning(&mut marks, middle);
        }
        sheet.taken.push(Rect::new(
            middle.x - 11.0,
            one.at.y.min(other.at.y),
            middle.x + 11.0,
            one.at.y.max(other.at.y),
        ));
        sheet.row_ends.extend(between().map(|seat| (seat.id, middle.x + 8.0)));
    }
    sheet.add(Layer::Facts, Group::part("conflicting-facts", marks).into());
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
        let mut places = [0.5, 0.3, 0.7].into_iter().map(|share| from.towards(to, share));
        if let Some(at) = places.find(|at| sheet.claim(Rect::around(*at, 22.0, 22.0))) {
            glyphs::add_warning(&mut marks, at);
        }
    }
    sheet.add(Layer::Links, Group::part("conflicting-facts", marks).into());
}

/// Returns the point at which the line from a point inside a frame to another one leaves the frame.
fn exit_from(frame: Rect, inside: Point, target: Point) -> Point {
    let share =
        |start: f64, end: f64, low: f64, high: f64| (end.min(high).max(low) - start + 0.001) / (end - start + 0.001);
    let across = share(inside.x, target.x, frame.left, frame.right);
    inside.towards(target, across.min(share(inside.y, target.y, frame.top, frame.bottom)))
}

/// Writes the name of the violated property under an island, or else into the upper right corner.
pub fn draw_verdict(sheet: &mut Sheet<'_>, layer: Layer) {
    let Some(clash) = &sheet.moment.mechanisms.violation else { return };
    if !sheet.view.names_violation {
        return;
    }
    let seating = sheet.seating;
    let (words, font) = (sheet.view.say(clash.verdict()), Font::bold(seating.word_size));
    let mut heights = Vec::new();
    for island in seating.islands.iter().rev().filter(|island| island.has_foot()) {
        heights.extend([island.foot - 13.0, 13.0].map(|down| island.rows_bottom + down));
    }
    // The counts of rails stand under the last island.
    if sheet.moment.mechanisms.quorum.is_some() && heights.len() > 2 {
        heights.rotate_left(2);
    }
    let (width, right) = (font.width(&words), seating.width - seating.buttons - 12.0);
    let ends = [right, right - 44.0, width + 34.0];
    let places = heights.into_iter().chain([seating.height - 13.0, 13.0]).flat_map(|y| ends.map(|x| point(x, y)));
    let area = |end: &Point| Rect::new(end.x - width - 26.0, end.y - 9.0, end.x, end.y + 9.0);
    // In the place of a rail's count, the warning sign would say that this majority has failed.
    let counts = super::rails::room_of_counts(sheet);
    let framed = clash.facts.iter().filter_map(|(id, _)| seating.seat(*id));
    let avoided: Vec<Rect> = framed.map(|seat| around_server(sheet, seat)).chain(counts).collect();
    let clear = places.clone().filter(|end| !avoided.iter().any(|other| other.overlaps(area(end))));
    let Some(end) = clear.chain(places).find(|end| sheet.claim(area(end))) else { return };
    let label = Label::new("violated", end.plus(-width, 0.0), words, font, Colour::Fault).anchored(Anchor::Start);
    let mut marks = Vec::from([label.into()]);
    glyphs::add_warning(&mut marks, end.plus(-width - 15.0, 0.0));
    sheet.add(layer, Group::part("", marks).into());
}
