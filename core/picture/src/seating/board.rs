//! The board of the game and of the whiteboard. Each row leaves room for buttons, and for an *inbox* with the messages
//! that wait for its server.

use alloc::vec::Vec;

use raft_core::ServerId;

use super::{Seat, Seating, TIGHT};
use crate::geometry::{Point, Rect, bounded};
use crate::view::View;

/// The height of a row above its messages, in a narrow picture.
const SERVER_ROW: f64 = 62.0;

/// The width from which a whiteboard has room for buttons beside its rows, and for a client who has yet to ask.
pub(super) const ROOMY_WHITEBOARD: f64 = 640.0;

/// The width from which its logs can spare a wide inbox.
const WIDE_WHITEBOARD: f64 = 1_100.0;

/// The width that the servers, logs and buttons of the game get before its inboxes grow.
const GAME_ROW_WIDTH: f64 = 610.0;

/// The free areas of a server's row.
#[derive(Clone, Copy, PartialEq, Debug)]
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
    pub(super) fn inbox_width(&self, view: &View<'_>) -> f64 {
        if view.is_whiteboard {
            let max_width = if self.width < WIDE_WHITEBOARD { 156.0 } else { 190.0 };
            bounded(self.width * 0.2, 72.0, max_width)
        } else if self.width < View::WIDE_BOARD {
            0.0
        } else {
            bounded(self.width - self.client_column() - GAME_ROW_WIDTH, 270.0, 440.0)
        }
    }

    /// Returns the width for the buttons right of the rows.
    pub(super) fn buttons_width(&self, view: &View<'_>) -> f64 {
        if !view.is_board {
            0.0
        } else if view.is_whiteboard {
            // A narrow whiteboard has all moves in the menu of a server.
            if self.width < ROOMY_WHITEBOARD { 0.0 } else { 124.0 }
        } else if self.width < TIGHT {
            96.0
        } else {
            150.0
        }
    }

    /// Returns the free areas of a picture with [`View::is_board`].
    pub fn board_rows(&self) -> Vec<BoardRow> {
        self.servers.iter().map(|seat| self.board_row(seat)).collect()
    }

    fn board_row(&self, seat: &Seat) -> BoardRow {
        let left = seat.at.x - self.half.x;
        let right = self.logs.1;
        let top = seat.at.y - self.pitch / 2.0;
        let bottom = seat.at.y + self.pitch / 2.0;

        let is_beside = self.under == 0.0;
        let inbox = if is_beside {
            Rect::new(left - self.lane, top, left, bottom)
        } else {
            Rect::new(left, bottom, right, bottom + self.under)
        };
        let buttons = Rect::new(right + 4.0, top, right + self.buttons, bottom + self.under);
        BoardRow { id: seat.id, server: seat.at, inbox, buttons, is_beside }
    }
}
