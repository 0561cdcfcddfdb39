//! The *window* of a follower: the entries that the leader has sent to it, and that are not acknowledged yet.
//!
//! An outline surrounds their columns in the follower's row, and a pill stands for each entry that has not arrived.

use alloc::vec::Vec;

use super::columns::Grid;
use super::glyphs::{MORE, WAIT};
use super::{Layer, Sheet};
use crate::geometry::{Rect, point};
use crate::lettering::Font;
use crate::marks::{Colour, Group, Label, Mark, Pen, Shape};
use crate::mechanisms::replication::InFlight;

pub fn outline(area: Rect, radius: f64) -> Mark {
    Shape::plate(area, radius).named("unacknowledged").lined(Pen::new(Colour::Ink, 1.4)).into()
}

/// Draws the windows, except under a running load. The remarks start after them, and so must be drawn later.
pub fn draw(sheet: &mut Sheet<'_>, grid: &Grid) {
    let moment = sheet.moment;
    let Some(leader) = moment.leader() else { return };
    if sheet.is_busy() {
        return;
    }
    for window in &moment.mechanisms.windows {
        if sheet.subjects.shows_replication(window.server) {
            draw_window(sheet, grid, window, Colour::of_term(leader.term));
        }
    }
}

fn draw_window(sheet: &mut Sheet<'_>, grid: &Grid, window: &InFlight, colour: Colour) {
    let Some((server, seat)) = sheet.moment.server(window.server).zip(sheet.seating.seat(window.server)) else {
        return;
    };
    let first = window.first.0.max(grid.columns.first);
    let last = window.last.0.min(grid.last_shown());
    if first > last {
        return;
    }

    // A removed entry, or the words for the end of a folded log, already occupy this space.
    let last_stored = server.last().index.0;
    if server.replaced.is_some() || grid.is_inside_fold(last_stored) {
        return;
    }
    // After a gap, the window would look like a log with a hole, which only a story can explain.
    if sheet.view.is_sandbox && window.first.0 > last_stored + 1 {
        return;
    }

    let y = seat.at.y;
    let half_height = grid.height / 2.0 + 2.0;
    let area = Rect::new(grid.edge(first) - grid.step + 0.5, y - half_height, grid.edge(last) - 0.5, y + half_height);
    let mut marks = Vec::from([outline(area, (grid.step / 4.0).min(10.0))]);

    let font = Font::regular(sheet.view.smallest());
    let sent = sheet.fitting(&[text!("sent")], font, grid.width - 10.0);
    for index in first.max(last_stored + 1)..=last {
        let pill = Rect::around(point(grid.middle(index), y), (grid.width - 4.0).min(60.0), grid.height.min(20.0));
        marks.push(Shape::plate(pill, pill.width().min(20.0) / 2.0).filled(colour).into());
        marks.push(match &sent {
            Some(words) => Label::new("", pill.centre(), words.clone(), font, Colour::On).into(),
            None => MORE.lined(pill.centre(), Colour::On, 1.6),
        });
    }

    // An hourglass in the next column stands for the entries that wait at the leader.
    let mut row_end = area.right;
    if window.has_backlog && last_stored <= last && grid.shows(last + 1) && grid.step > 20.0 {
        marks.push(WAIT.lined(point(area.right + 17.0, y), Colour::Soft, 1.4));
        row_end += 22.0;
    }
    sheet.row_ends.push((server.id, row_end));
    sheet.add(Layer::Facts, Group::part("in-window", marks).into());
}
