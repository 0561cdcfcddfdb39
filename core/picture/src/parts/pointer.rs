//! The ring around the thing that the author of a stop points at.

use super::columns::Grid;
use super::{Layer, Sheet};
use crate::geometry::{Rect, point};
use crate::marks::{Colour, Pen, Shape};
use crate::moment::Pointed;

/// Draws the rings. `messages` are the areas of the drawn messages.
pub fn draw(sheet: &mut Sheet<'_>, grid: Option<&Grid>, messages: &[(u64, Rect)]) {
    let Sheet { moment, seating, .. } = *sheet;
    let mut add = |layer, area: Rect, corner: f64| sheet.add(layer, ring(area.grown(4.0), corner + 4.0).into());

    match (moment.pointed, grid) {
        (Some(Pointed::Server(id)), _) => {
            if let Some(body) = seating.seat(id).map(|seat| seating.body(seat)) {
                add(Layer::Servers, body, body.height() / 2.0);
            }
        }
        (Some(Pointed::Entry(at)), Some(grid)) if grid.shows(at.index.0) => {
            for (server, seat) in moment.servers.iter().zip(&seating.servers) {
                if server.entry(at.index.0).is_some_and(|entry| entry.term == at.term) {
                    let centre = point(grid.middle(at.index.0), seat.at.y);
                    add(Layer::Logs, Rect::around(centre, grid.width - 2.0, grid.height - 2.0), 7.0);
                }
            }
        }
        (Some(Pointed::Message(id)), _) => {
            if let Some((_, area)) = messages.iter().find(|(own, _)| *own == id) {
                add(Layer::Messages, *area, 12.0);
            }
        }
        _ => {}
    }
}

/// Returns the ring on the edge of an area.
pub fn ring(area: Rect, corner: f64) -> Shape {
    Shape::plate(area, corner).named("pointer").lined(Pen::new(Colour::Ink, 3.0))
}
