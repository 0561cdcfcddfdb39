//! The entries in flight, which hold their places in the follower's row until the leader has its acknowledgement.

use alloc::vec::Vec;

use super::columns::Grid;
use super::glyphs::{MORE, WAIT};
use super::{Layer, Sheet};
use crate::geometry::{Rect, point};
use crate::lettering::Font;
use crate::marks::{Colour, Group, Label, Mark, Pen, Shape};

pub fn outline(area: Rect, radius: f64) -> Mark {
    Shape::plate(area, radius).named("unacknowledged").lined(Pen::new(Colour::Ink, 1.4)).into()
}

pub fn draw(sheet: &mut Sheet<'_>, grid: &Grid) {
    let moment = sheet.moment;
    let Some(leader) = moment.leader() else { return };
    if sheet.is_busy() {
        return;
    }
    let font = Font::regular(sheet.view.smallest());
    for window in &moment.mechanisms.windows {
        let Some((server, seat)) = moment.server(window.server).zip(sheet.seating.seat(window.server)) else {
            continue;
        };
        let first = window.first.0.max(grid.columns.first);
        let last = window.last.0.min(grid.last_shown());
        if first > last {
            continue;
        }
        let stored = server.last().index.0;
        let ends_before_view = stored > 0 && stored + 1 < grid.columns.first;
        // A falling entry, or the words for the end of a folded log, already occupy this space.
        if server.replaced.is_some() || ends_before_view {
            continue;
        }
        // After a gap, the places would look like a log with a hole, which only a story can explain.
        if sheet.view.is_sandbox && window.first.0 > stored + 1 {
            continue;
        }
        let y = seat.at.y;
        let half = grid.height / 2.0 + 2.0;
        let area = Rect::new(grid.edge(first) - grid.step + 0.5, y - half, grid.edge(last) - 0.5, y + half);
        let mut marks = Vec::from([outline(area, (grid.step / 4.0).min(10.0))]);
        let sent = sheet.fitting(&[text!("sent")], font, grid.width - 10.0);
        for index in first.max(stored + 1)..=last {
            let pill = Rect::around(point(grid.middle(index), y), (grid.width - 4.0).min(60.0), grid.height.min(20.0));
            marks.push(
                Shape::plate(pill, pill.width().min(20.0) / 2.0).filled(sheet.view.colour_of(leader.term)).into(),
            );
            marks.push(match &sent {
                Some(words) => Label::new("", pill.centre(), words.clone(), font, Colour::On).into(),
                None => MORE.lined(pill.centre(), Colour::On, 1.6),
            });
        }
        let waits = window.has_backlog && stored <= last && grid.shows(last + 1) && grid.step > 20.0;
        if waits {
            marks.push(WAIT.lined(point(area.right + 17.0, y), Colour::Soft, 1.4));
        }
        sheet.row_ends.push((server.id, area.right + if waits { 22.0 } else { 0.0 }));
        sheet.add(Layer::Facts, Group::part("in-window", marks).into());
    }
}
