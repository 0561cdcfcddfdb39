//! The disks, which stand in the place of the logs for a reader who does not know logs yet.

use alloc::string::String;
use alloc::vec::Vec;

use super::{Layer, Sheet};
use crate::geometry::{Rect, point};
use crate::lettering::Font;
use crate::marks::{Colour, Group, Label, Mark, Pen, Shape, Subject};
use crate::moment::ServerState;
use crate::text;

/// The width and height of a disk beside a server of the usual size. It grows with a larger one.
const SIZE: (f64, f64) = (132.0, 54.0);

pub fn draw(sheet: &mut Sheet<'_>) {
    let (moment, seating) = (sheet.moment, sheet.seating);
    let (left, right) = seating.logs;
    let scale = (seating.half.y / 39.0).max(1.0);
    let (width, height) = ((right - left).min(SIZE.0 * scale), (seating.pitch - 4.0).min(SIZE.1 * scale));
    for (server, seat) in moment.servers.iter().zip(&seating.servers) {
        let area = Rect::around(point(left + width / 2.0, seat.at.y), width, height);
        sheet.taken.push(area);
        let disk = Group::new(Subject::Part("disk"), area.centre(), disk(sheet, server, width, height));
        sheet.add(Layer::Logs, disk.into());
    }
}

/// Returns the marks of a disk around the origin.
fn disk(sheet: &Sheet<'_>, server: &ServerState<'_>, width: f64, height: f64) -> Vec<Mark> {
    let (view, values) = (sheet.view, values(server));
    let is_writing = server.durable < server.last().index;
    let (pen, fill) = match server.is_destroyed {
        true => (Pen::new(Colour::Fault, 1.5).dashed(0.1, 7.0), Colour::Card),
        false => (Pen::new(Colour::Edge, 1.5), Colour::Faint),
    };
    let plate = Shape::plate(Rect::around(point(0.0, 0.0), width, height), 8.0).filled(fill);
    let small = Font::regular(view.smallest());
    let (words, font, ink) = match () {
        () if server.is_destroyed => (view.say(text::DESTROYED), Font::bold(17.0), Colour::Fault),
        () if is_writing => (view.say(text::WRITING), small, Colour::Ink),
        () if values.is_empty() => (view.say(text::EMPTY_DISK), small, Colour::Soft),
        () => (values, Font::bold(if height > SIZE.1 { 24.0 } else { 17.0 }), Colour::Ink),
    };
    let font = font.shrunk(&words, width - 8.0, view.smallest());
    let (has_name, mut marks) = (height >= 44.0, Vec::new());
    marks.push(plate.lined(if is_writing { pen.dashed(4.0, 5.0) } else { pen }).into());
    if has_name {
        marks.push(Label::new("", point(0.0, -height * 0.22), view.say(text::DISK), small, Colour::Soft).into());
    }
    let at = point(0.0, if has_name { height * 0.19 } else { 0.0 });
    marks.push(Label::new("on-disk", at, font.fit(words, width - 8.0), font, ink).into());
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
