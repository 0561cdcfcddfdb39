//! The disk of a server as a tray: the term, the vote and the entries on it survive a crash.

use alloc::vec::Vec;

use super::columns::Grid;
use super::glyphs::DISK;
use super::{Layer, Sheet};
use crate::geometry::{Rect, point};
use crate::lettering::Font;
use crate::marks::{Anchor, Colour, Group, Label, Mark, Pen, Shape};
use crate::seating::reserved::BARE_TRAY;

pub fn tray(area: Rect) -> Mark {
    Shape::plate(area, 9.0).named("tray").filled(Colour::Faint).lined(Pen::new(Colour::Edge, 1.2)).into()
}

/// Draws a tray in each row, from the reserved room left of the logs to the last entry that is on the disk.
pub fn draw(sheet: &mut Sheet<'_>, grid: &Grid) {
    let seating = sheet.seating;
    let width = seating.reserved.trays;
    if width == 0.0 {
        return;
    }
    let left = grid.left - width;
    if width > BARE_TRAY {
        draw_heading(sheet, left, width);
    } else {
        draw_bare_heading(sheet, grid.left - 6.0);
    }

    let size = sheet.view.smallest();
    let half_height = (grid.height / 2.0 + 5.0).min(seating.pitch / 2.0 - 1.0);
    let inset = if width > 72.0 { 7.0 } else { 4.0 };
    // A low tray has room for only the first of its two lines.
    let line_offsets: &[f64] = if half_height >= 16.0 { &[-8.2, 8.2] } else { &[0.0] };

    for (disk, seat) in sheet.moment.mechanisms.disks.iter().zip(&seating.servers) {
        let area = Rect::new(left, seat.at.y - half_height, grid.edge(disk.last.0), seat.at.y + half_height);
        let mut marks = Vec::from([tray(area)]);

        // The words stand out while the term or the vote in memory differs from them.
        let ink = if disk.is_behind { Colour::Ink } else { Colour::Soft };
        let lines = disk.lines().filter(|_| width > BARE_TRAY);
        if lines.is_none() {
            marks.push(DISK.lined(point(left + width / 2.0 + 0.5, seat.at.y), Colour::Soft, 1.3));
        }
        for (line, down) in lines.into_iter().flatten().zip(line_offsets) {
            let Some(words) = sheet.fitting(&[line], Font::regular(size), width - inset) else { continue };
            let font = Font { size, is_bold: disk.is_behind && Font::bold(size).width(&words) <= width - inset };
            let label = Label::new("durable", point(left + inset, seat.at.y + down), words, font, ink);
            marks.push(label.anchored(Anchor::Start).into());
        }
        sheet.add(Layer::Facts, Group::part("disk-tray", marks).into());
    }
}

/// Names the trays that have their own signs. The words end where the indexes begin.
fn draw_bare_heading(sheet: &mut Sheet<'_>, right: f64) {
    let font = Font::regular(sheet.view.smallest());
    let at = point(right, sheet.heading_y());
    let label = Label::new("", at, sheet.view.say(text!("on disk")), font, Colour::Soft);
    sheet.offer(Layer::Facts, label.anchored(Anchor::End));
}

fn draw_heading(sheet: &mut Sheet<'_>, left: f64, width: f64) {
    let font = Font::bold(sheet.view.smallest());
    let Some(words) = sheet.fitting(&[text!("on disk"), text!("disk")], font, width - 20.0) else { return };

    let y = sheet.heading_y();
    let label = Label::new("", point(left + 18.0, y), words, font, Colour::Ink).anchored(Anchor::Start);
    if sheet.is_free(label.area()) {
        sheet.taken.push(Rect { left, ..label.area() });
        let marks = [DISK.lined(point(left + 8.0, y), Colour::Ink, 1.3), label.into()];
        sheet.add(Layer::Facts, Group::part("", marks.into()).into());
    }
}
