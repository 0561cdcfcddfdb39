//! The band that ties a server to its log, and a name that is too long for its server.

use alloc::vec::Vec;

use super::{Layer, Sheet, names};
use crate::geometry::Rect;
use crate::lettering::Font;
use crate::marks::{Anchor, Colour, Group, Label, Shape};

/// The height of a band around four lines of words.
const MAX_BAND_HEIGHT: f64 = 80.0;

/// Draws a band from each server in the ring to the end of its row.
pub fn draw_bands(sheet: &mut Sheet<'_>) {
    let seating = sheet.seating;
    let half_height = (seating.pitch * 0.9).min(MAX_BAND_HEIGHT.max(2.0 * seating.half.y)) / 2.0;
    let mut bands = Vec::new();
    for seat in &seating.servers {
        let band = Rect::new(seat.at.x, seat.at.y - half_height, seating.width - 6.0, seat.at.y + half_height);
        bands.push(Shape::plate(band, 10.0).filled(Colour::Faint).into());
    }

    // They fade in with the logs.
    let opacity = 1.0 - seating.ring_only_progress;
    sheet.add(Layer::Ground, Group { opacity, ..Group::part("row-bands", bands) }.into());
}

/// Writes the name of each server at the head of its row.
pub fn draw_names(sheet: &mut Sheet<'_>) {
    let seating = sheet.seating;
    let font = Font::bold(seating.word_size);
    for (server, seat) in sheet.moment.servers.iter().zip(&seating.servers) {
        let name = names::within(sheet, server, font, seating.name_width - 7.0);
        let colour = if sheet.subjects.stresses_server(server) { Colour::Ink } else { Colour::Soft };
        let start = seat.at.plus(seat.to_words - seating.name_width, 0.0);
        let label = Label::new("row-name", start, name, font, colour).anchored(Anchor::Start);
        sheet.taken.push(label.area());
        sheet.add(Layer::Ground, label.into());
    }
}
