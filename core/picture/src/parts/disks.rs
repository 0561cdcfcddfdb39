//! The disks, which stand in the place of the logs for a reader who does not know logs yet.

use alloc::string::String;
use alloc::vec::Vec;

use super::{Layer, Sheet};
use crate::geometry::{Point, Rect, point};
use crate::lettering::Font;
use crate::marks::{Colour, Group, Label, Mark, Pen, Shape, Subject};
use crate::moment::ServerState;
use crate::text;

/// The width and height of a disk beside a server of the usual size. It grows with a larger one.
const SIZE: Point = point(132.0, 54.0);

/// The radius of a server of the usual size.
const USUAL_RADIUS: f64 = 39.0;

pub fn draw(sheet: &mut Sheet<'_>) {
    let Sheet { moment, seating, .. } = *sheet;
    let (left, right) = seating.logs;
    let scale = (seating.half.y / USUAL_RADIUS).max(1.0);
    let width = (right - left).min(SIZE.x * scale);
    let height = (seating.pitch - 4.0).min(SIZE.y * scale);

    for (server, seat) in moment.servers.iter().zip(&seating.servers) {
        let area = Rect::around(point(left + width / 2.0, seat.at.y), width, height);
        sheet.taken.push(area);
        let disk = Group::new(Subject::Part("disk"), area.centre(), disk(sheet, server, width, height));
        sheet.add(Layer::Logs, disk.into());
    }
}

/// Returns the marks of a disk around the origin.
fn disk(sheet: &Sheet<'_>, server: &ServerState<'_>, width: f64, height: f64) -> Vec<Mark> {
    let view = sheet.view;
    let is_writing = server.durable < server.last().index;
    let (pen, fill) = match server.is_destroyed {
        true => (Pen::new(Colour::Fault, 1.5).dashed(0.1, 7.0), Colour::Card),
        false => (Pen::new(Colour::Edge, 1.5), Colour::Faint),
    };
    let plate = Shape::plate(Rect::around(point(0.0, 0.0), width, height), 8.0).filled(fill);
    let mut marks = Vec::from([plate.lined(if is_writing { pen.dashed(4.0, 5.0) } else { pen }).into()]);

    let small = Font::regular(view.smallest());
    let has_name = height >= 44.0;
    if has_name {
        marks.push(Label::new("", point(0.0, -height * 0.22), view.say(text::DISK), small, Colour::Soft).into());
    }

    let at = point(0.0, if has_name { height * 0.19 } else { 0.0 });
    let content = |words: String, font: Font, ink| {
        let font = font.shrunk(&words, width - 8.0, view.smallest());
        Mark::from(Label::new("on-disk", at, font.fit(words, width - 8.0), font, ink))
    };
    let values = values(server);
    marks.push(if server.is_destroyed {
        content(view.say(text::DESTROYED), Font::bold(17.0), Colour::Fault)
    } else if is_writing {
        content(view.say(text::WRITING), small, Colour::Ink)
    } else if values.is_empty() {
        content(view.say(text::EMPTY_DISK), small, Colour::Soft)
    } else {
        content(values, Font::bold(if height > SIZE.y { 24.0 } else { 17.0 }), Colour::Ink)
    });
    marks
}

/// Returns the last write of each key on a disk.
fn values(server: &ServerState<'_>) -> String {
    let mut values: Vec<String> = Vec::new();
    for entry in server.log.into_iter().flat_map(|log| log.iter()) {
        let write = String::from(text::caption(entry));
        if let Some(end) = write.find('=') {
            values.retain(|other| !other.starts_with(&write[..=end]));
            values.push(write);
        }
    }
    values.join(" ")
}
