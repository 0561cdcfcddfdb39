//! The board of the game and of the whiteboard: each row leaves room for the messages that wait for its server, and for buttons.

use alloc::vec::Vec;

use raft_core::ServerId;

use super::{Seating, TIGHT};
use crate::geometry::{Point, Rect, bounded};
use crate::view::View;

/// The height of a row above its messages, in a narrow picture.
const SERVER_ROW: f64 = 62.0;

/// The width from which a whiteboard has room for buttons beside its rows, and for a client who has yet to ask.
pub(super) const ROOMY_WHITEBOARD: f64 = 640.0;

/// The width from which its logs can spare a wide inbox.
const WIDE_WHITEBOARD: f64 = 1_100.0;

/// The free areas of a server's row.
#[derive(Clone, Copy, PartialEq, Debug)]
#[non_exhaustive]
pub struct BoardRow {
    /// The server.
    pub id: ServerId,
    /// Its centre.
    pub server: Point,
    /// The area for its messages.
    pub inbox: Rect,
    /// The area for its buttons.
    pub buttons: Rect,
    /// True if the messages stand left of the server, and false if they stand under it.
    pub is_beside: bool,
}

/// Returns the height for the messages under each row, if the rows have this height together.
pub(super) fn under_rows(view: &View<'_>, height: f64, rows: f64) -> f64 {
    if view.is_board && !view.is_whiteboard && view.width < View::WIDE_BOARD {
        bounded(height / rows - SERVER_ROW, 60.0, 92.0)
    } else {
        0.0
    }
}

impl Seating {
    /// Returns the width for the messages left of the rows.
    pub(super) fn inbox_width(&self, view: &View<'_>, column: f64) -> f64 {
        if view.is_whiteboard {
            return bounded(self.width * 0.2, 72.0, if self.width < WIDE_WHITEBOARD { 156.0 } else { 190.0 });
        }
        if self.width < View::WIDE_BOARD { 0.0 } else { bounded(self.width - column - 610.0, 270.0, 440.0) }
    }

    /// Returns the width for the buttons right of the rows.
    pub(super) fn buttons_width(&self, view: &View<'_>) -> f64 {
        match (view.is_board, view.is_whiteboard) {
            (false, _) => 0.0,
            // A narrow whiteboard has all moves in the menu of a server.
            (_, true) if self.width < ROOMY_WHITEBOARD => 0.0,
            (_, true) => 124.0,
            _ if self.width < TIGHT => 96.0,
            _ => 150.0,
        }
    }

    /// Returns the free areas of a picture with [`View::is_board`].
    pub fn board_rows(&self) -> Vec<BoardRow> {
        let (right, is_beside) = (self.logs.1, self.under == 0.0);
        let row = |seat: &super::Seat| {
            let (left, top, bottom) =
                (seat.at.x - self.half.x, seat.at.y - self.pitch / 2.0, seat.at.y + self.pitch / 2.0);
            let inbox = match is_beside {
                true => Rect::new(left - self.lane, top, left, bottom),
                false => Rect::new(left, bottom, right, bottom + self.under),
            };
            let buttons = Rect::new(right + 4.0, top, right + self.buttons, bottom + self.under);
            BoardRow { id: seat.id, server: seat.at, inbox, buttons, is_beside }
        };
        self.servers.iter().map(row).collect()
    }
}
