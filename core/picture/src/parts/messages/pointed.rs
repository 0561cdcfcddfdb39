//! The lines around the messages that the reader points at, and the notes beside them.

use alloc::string::String;
use alloc::vec::Vec;

use crate::geometry::{Rect, bounded, point};
use crate::lettering::Font;
use crate::marks::{Colour, Group, Label, Pen, Shape};
use crate::parts::{Layer, Sheet};

const NOTE_HEIGHT: f64 = 22.0;

/// The space between a message and its note.
const GAP: f64 = 7.0;

/// Draws the lines and the notes, given the area of each message.
pub fn draw(sheet: &mut Sheet<'_>, areas: &[(u64, Rect)]) {
    let view = sheet.view;
    for (_, area) in areas.iter().filter(|(id, _)| view.circled.contains(id)) {
        let line = Shape::plate(area.grown(3.5), area.height() / 2.0 + 3.5).named("lit-flight");
        sheet.add(Layer::Messages, line.lined(Pen::new(Colour::Ink, 2.2)).into());
    }

    for (id, words) in view.message_notes {
        if let Some((_, area)) = areas.iter().find(|(other, _)| other == id) {
            draw_note(sheet, *area, words.clone());
        }
    }
}

fn draw_note(sheet: &mut Sheet<'_>, message: Rect, words: String) {
    let font = Font::regular(sheet.view.smallest());
    let words = font.fit(words, sheet.seating.width - 24.0);
    let note = area_of_note(sheet, message, font.width(&words) + 16.0);
    sheet.taken.push(note);

    let plate = Shape::plate(note, 7.0).filled(Colour::Card).lined(Pen::new(Colour::Edge, 1.0));
    let marks = Vec::from([plate.into(), Label::new("", note.centre(), words, font, Colour::Ink).into()]);
    sheet.add(Layer::Messages, Group::part("tag", marks).into());
}

/// Returns the first free place above, below, left or right of a message, or else the one above it.
fn area_of_note(sheet: &Sheet<'_>, message: Rect, width: f64) -> Rect {
    let centre = message.centre();
    let across = (message.width() + width) / 2.0 + GAP;
    let down = (message.height() + NOTE_HEIGHT) / 2.0 + GAP;

    let candidates = [(0.0, -down), (0.0, down), (-across, 0.0), (across, 0.0)].map(|(x, y)| {
        let x = bounded(centre.x + x, width / 2.0 + 3.0, sheet.seating.width - width / 2.0 - 3.0);
        let y = bounded(centre.y + y, 13.0, sheet.seating.height - 13.0);
        Rect::around(point(x, y), width, NOTE_HEIGHT)
    });
    candidates.into_iter().find(|note| sheet.is_free(*note) && !note.overlaps(message)).unwrap_or(candidates[0])
}
