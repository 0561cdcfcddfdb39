//! The consistency check of AppendEntries: a frame around the receiver's entry at `prevLogIndex`, and a tick or cross.
//!
//! A passed check is routine, so it is thin and hollow beside the entry that arrives. A failed one is solid.

use alloc::vec::Vec;

use super::columns::Grid;
use super::glyphs::{NO, SMALL_YES};
use super::{Layer, Sheet};
use crate::geometry::{Point, Rect, bounded, point};
use crate::marks::{Colour, Group, Mark, Pen, Shape, visit};

/// The radius of a sign.
const RADIUS: f64 = 7.5;

/// The part of a line's height above and under its letters.
const LEADING: f64 = 2.0;

/// Draws the checks. The texts in and around the logs must be there already.
pub fn draw(sheet: &mut Sheet<'_>, grid: &Grid) {
    let checks: Vec<_> = sheet.moment.checks.iter().filter(|it| sheet.subjects.shows_replication(it.server)).collect();
    // While the reader inspects a message, a ring already marks the entry that decided about it.
    if checks.is_empty() || sheet.view.deciding.is_some() {
        return;
    }

    let letters = letters(sheet);
    let is_free = |at: &Point| {
        at.x + RADIUS < sheet.seating.width && letters.iter().all(|area| nearest(*area, *at).distance(*at) >= RADIUS)
    };

    let mut marks = Vec::new();
    for check in checks.into_iter().filter(|check| grid.shows(check.index.0)) {
        let Some(server) = sheet.moment.server(check.server) else { continue };
        let Some(seat) = sheet.seating.seat(check.server) else { continue };
        let cell = grid.cell(check.index.0, seat.at.y);
        let is_missing = server.entry(check.index.0).is_none();

        // The sign takes the place of a missing entry, or else the first point on the edge where it covers no text.
        let centre = is_missing.then(|| cell.centre());
        let Some(at) = centre.into_iter().chain(points_around(cell)).find(is_free) else { continue };

        // The frame of a missing entry is left out if it would cross the words of a remark.
        if !is_missing || !letters.iter().any(|area| area.overlaps(cell)) {
            let frame = Shape::plate(cell.grown(1.0), (cell.width() / 5.0).min(9.0)).named("checked");
            let pen = if check.passes { Pen::new(Colour::Edge, 1.0) } else { Pen::new(Colour::Ink, 2.0) };
            marks.push(frame.lined(pen).into());
        }
        add_sign(&mut marks, at, check.passes);
    }
    sheet.add(Layer::Logs, Group::part("consistency-checks", marks).into());
}

/// Adds the tick or the cross. A refusal is no fault, so it is not red.
///
/// `key.rs` looks for the names of these discs to decide which signs it explains.
pub fn add_sign(marks: &mut Vec<Mark>, at: Point, passes: bool) {
    let disc = |radius: f64| Shape::plate(Rect::around(at, 2.0 * radius, 2.0 * radius), radius);
    if passes {
        let pen = Pen::new(Colour::Edge, 1.0);
        marks.push(disc(RADIUS - 0.5).named("check-passes").filled(Colour::Card).lined(pen).into());
        marks.push(SMALL_YES.lined(at, Colour::Soft, 1.3));
    } else {
        marks.push(disc(RADIUS).named("check-fails").filled(Colour::Ink).into());
        marks.push(NO.lined(at, Colour::On, 1.7));
    }
}

/// Returns the areas of the letters that are drawn so far.
fn letters(sheet: &Sheet<'_>) -> Vec<Rect> {
    let mut areas = Vec::new();
    for layer in &sheet.layers {
        visit(layer, Point::default(), &mut Vec::new(), &mut |mark, origin, _| {
            if let Mark::Label(label) = mark
                && !label.words.is_empty()
            {
                let line = label.area().moved(origin);
                areas.push(Rect { top: line.top + LEADING, bottom: line.bottom - LEADING, ..line });
            }
        });
    }
    areas
}

/// Returns the places for a sign on the edge of an entry, the best one first.
fn points_around(cell: Rect) -> impl Iterator<Item = Point> {
    let heights = [cell.top, cell.top - 2.5, cell.top - 5.0, cell.bottom, cell.bottom + 2.5, cell.bottom + 5.0];
    heights.into_iter().flat_map(move |y| [point(cell.left - 1.0, y), point(cell.right + 1.0, y)])
}

/// Returns the point of an area that is nearest to another point.
fn nearest(area: Rect, to: Point) -> Point {
    point(bounded(to.x, area.left, area.right), bounded(to.y, area.top, area.bottom))
}
