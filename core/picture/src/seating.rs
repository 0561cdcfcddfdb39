//! The places in a picture: of the servers, the clients, the messages and the logs.
//!
//! Each server has a row. Where there is room, the servers move out of their rows' heads onto a ring, so that each
//! pair has its own line.

mod heights;
mod widths;
mod board;
mod clients;
mod routes;
pub(crate) mod reserved;

use alloc::vec::Vec;

use raft_core::ServerId;
use raft_sim_engine::world::kv_store::ClientId;

use crate::geometry::{Point, Rect, mix, point};
use crate::moment::Moment;
use crate::view::{Arrangement, View};
pub use board::BoardRow;
use reserved::Reserved;
pub(crate) use routes::{CLIENT_TRUNK, Track};

/// The size of a picture, and the places in it.
#[derive(Clone, PartialEq, Debug, Default)]
#[non_exhaustive]
pub struct Seating {
    /// The width.
    pub width: f64,
    /// The height.
    pub height: f64,
    /// The arrangement.
    pub arrangement: Arrangement,
    /// The servers, in the order of their names.
    pub servers: Vec<Seat>,
    /// The visible clients, each with the area of its card.
    pub clients: Vec<(ClientId, Rect)>,
    /// True if the clients stand left of the servers, and false if they stand above them.
    pub(crate) has_client_column: bool,
    /// The groups of a partition from the top, or one group of all servers.
    pub(crate) islands: Vec<Island>,
    /// True if the servers stand on a ring, with or without logs, and false if they stand above each other.
    pub(crate) is_spread: bool,
    /// 1 for a ring without logs, 0 for rows, and a number between them during a slide.
    pub(crate) ring: f64,
    /// 0 at rest, and up to 1 in the middle of a slide in which rows pass each other.
    pub(crate) crossing: f64,
    /// The area inside the ring.
    pub(crate) oval: Rect,
    /// Half the width and half the height of a server.
    pub(crate) half: Point,
    /// True if the servers are discs with two lines of text, and false if they are pills.
    pub(crate) is_round: bool,
    /// The distance between two rows.
    pub(crate) pitch: f64,
    /// The free height under each row of a board.
    pub(crate) under: f64,
    /// The width of the buttons of a board, right of the rows.
    pub(crate) buttons: f64,
    /// The width for messages, right of the clients.
    pub(crate) lane: f64,
    /// The middle of the heading's left edge.
    pub(crate) heading: Point,
    /// The width for a server's name before its words; 0 if only the server itself has the name.
    pub(crate) name_width: f64,
    /// The width and height for the words beside a server.
    pub(crate) words: Point,
    /// The size of these words.
    pub(crate) word_size: f64,
    /// The left and right edge of the logs.
    pub(crate) logs: (f64, f64),
    /// True if the terms have a line above the indexes.
    pub(crate) has_term_line: bool,
    /// The room for mechanisms beside the logs.
    pub(crate) reserved: Reserved,
    /// The height of the line that explains the signs, if there is one.
    pub(crate) key: Option<f64>,
}

/// The place of a server.
#[derive(Clone, Copy, PartialEq, Debug)]
#[non_exhaustive]
pub struct Seat {
    /// The server.
    pub id: ServerId,
    /// Its centre.
    pub at: Point,
    /// Its row, from the top.
    pub(crate) row: usize,
    /// The number of its island.
    pub(crate) island: usize,
    /// 1 if its words are on its right, and -1 on its left.
    pub(crate) side: f64,
    /// The distance from its centre to its words.
    pub(crate) to_words: f64,
}

/// The area of servers that can reach each other.
#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Island {
    pub servers: Vec<ServerId>,
    pub top: f64,
    /// The upper edge of its first row.
    pub rows_top: f64,
    /// The lower edge of its last row. The facts of the cluster stand below it.
    pub rows_bottom: f64,
    /// The height for these facts.
    pub foot: f64,
    pub bottom: f64,
}

impl Island {
    /// Returns true if it has room for a line of text under its rows.
    pub fn has_foot(&self) -> bool {
        self.foot > NO_FOOT
    }
}

/// The space under the rows of an island without a foot.
const NO_FOOT: f64 = 4.0;

/// The height of a wall.
pub(crate) const WALL: f64 = 18.0;

/// The width for a term that has the role beside it.
pub(crate) const TERM_COLUMN: f64 = 64.0;

/// The width from which the picture has room for large servers.
const WIDE: f64 = 900.0;

/// The width below which everything moves closer together.
const TIGHT: f64 = 480.0;

impl Seating {
    /// Returns the places for a moment.
    pub fn of(moment: &Moment<'_>, view: &View<'_>) -> Seating {
        let mut seating = Seating::of_servers(moment, view);
        seating.seat_clients(moment, view);
        seating
    }

    fn of_servers(moment: &Moment<'_>, view: &View<'_>) -> Seating {
        let mut blank = Seating {
            width: view.width.max(View::NARROWEST),
            arrangement: view.arrangement,
            has_client_column: clients::has_column(moment, view),
            ..Seating::default()
        };
        let rows = blank.divide_height(moment, view);
        let sized = |is_spread| {
            let mut seating = Seating { is_spread, ..blank.clone() };
            let overhang = seating.size_discs(moment, view, &rows);
            seating.size_servers(moment, view);
            (seating, overhang)
        };
        if view.arrangement == Arrangement::Ring {
            let (mut seating, overhang) = sized(true);
            seating.ring = 1.0;
            seating.stack(moment, rows, overhang);
            seating.spread_ring();
            return seating;
        }
        let seats = seat_count(moment, view);
        if blank.shows_messages_in_rows(view) && view.width >= TIGHT && (3..=7).contains(&seats) {
            let (mut seating, overhang) = sized(true);
            if let Some(room) = seating.reserve_ring(moment, view) {
                seating.stack(moment, rows, overhang);
                seating.spread_beside_logs(room, seats);
                return seating;
            }
        }
        let (mut seating, overhang) = sized(false);
        seating.stack(moment, rows, overhang);
        seating.line_up(moment, view);
        seating
    }

    /// Returns true if the servers stand on a ring, and their logs beside it.
    #[doc(hidden)]
    pub fn has_ring_beside_logs(&self) -> bool {
        self.is_spread && self.arrangement == Arrangement::Rows
    }

    fn shows_messages_in_rows(&self, view: &View<'_>) -> bool {
        self.arrangement == Arrangement::Rows && !view.is_board
    }

    /// Returns the upper edge of the first row.
    pub(crate) fn rows_top(&self) -> f64 {
        self.islands.first().map_or(0.0, |island| island.rows_top)
    }

    /// Returns the lower edge of the last row.
    pub(crate) fn rows_bottom(&self) -> f64 {
        self.islands.last().map_or(0.0, |island| island.rows_bottom)
    }

    /// Returns the right edge of the room for the heading. In a low picture, it shares its line with the indexes.
    pub(crate) fn heading_end(&self) -> f64 {
        let terms = if self.has_term_line { heights::TERM_LINE } else { 0.0 };
        let has_own_line = self.arrangement == Arrangement::Ring || self.rows_top() - terms - self.heading.y >= 32.0;
        if has_own_line { self.width - 8.0 } else { self.logs.0 - self.reserved.before_logs() - 4.0 }
    }

    /// Returns true if the term and the role of a server stand side by side.
    pub(crate) fn has_one_line(&self) -> bool {
        self.words.y < 32.0
    }

    /// Returns the distance between a server and its words.
    pub(crate) fn word_gap(&self) -> f64 {
        if self.word_size < 15.0 { 6.0 } else { 12.0 }
    }

    /// Returns the place of a server.
    pub fn seat(&self, id: ServerId) -> Option<&Seat> {
        self.servers.iter().find(|seat| seat.id == id)
    }

    /// Returns the height of the middle of the wall right above a server, if there is one.
    pub fn wall_above(&self, id: ServerId) -> Option<f64> {
        let island = self.islands.iter().skip(1).find(|island| island.servers.first() == Some(&id))?;
        Some(island.top - WALL / 2.0)
    }

    /// Returns the area of the server at a place.
    pub fn body(&self, seat: &Seat) -> Rect {
        Rect::around(seat.at, 2.0 * self.half.x, 2.0 * self.half.y)
    }

    /// Returns the area of a server with the words beside it, and in rows with its log.
    pub fn with_words_and_log(&self, seat: &Seat) -> Rect {
        let (body, words) = (self.body(seat), self.word_gap() + self.words.x);
        match self.arrangement {
            Arrangement::Ring if seat.side < 0.0 => Rect { left: body.left - words, ..body },
            Arrangement::Ring => Rect { right: body.right + words, ..body },
            _ => Rect { right: self.logs.1, ..body },
        }
    }

    /// Returns true if a picture with these places can slide to the others: it has the same size and the same servers,
    /// and they are somewhere else.
    pub fn slides_to(&self, other: &Seating) -> bool {
        let pairs = || self.servers.iter().zip(&other.servers);
        (self.width, self.servers.len()) == (other.width, other.servers.len())
            && pairs().all(|(here, there)| here.id == there.id)
            && pairs().any(|(here, there)| here.at.distance(there.at) > 1.0)
    }

    /// Returns the places at a share of the slide from earlier places to these.
    #[must_use]
    pub fn slid_from(mut self, earlier: &Seating, share: f64) -> Seating {
        let midway = 4.0 * share * (1.0 - share);
        for (seat, before) in self.servers.iter_mut().zip(&earlier.servers) {
            // Words on the left end at their distance, so they start about their width further out.
            let turned = if before.side == seat.side { before.to_words } else { -before.to_words - 0.7 * self.words.x };
            seat.to_words = mix(turned, seat.to_words, share);
            // A server that moves up takes the inside of the ring, so that it passes one that moves down.
            let rises = self.is_spread && seat.row < before.row;
            let inwards = (self.oval.centre().x - mix(before.at.x, seat.at.x, 0.5)).signum();
            let swerve = if rises { inwards * midway * 2.6 * self.half.x } else { 0.0 };
            if seat.row != before.row {
                self.crossing = midway;
            }
            seat.at = before.at.towards(seat.at, share).plus(swerve, 0.0);
            if self.arrangement != Arrangement::Ring {
                seat.to_words -= swerve;
            }
        }
        let (from, to) = (earlier.oval, self.oval);
        let size = point(from.width(), from.height()).towards(point(to.width(), to.height()), share);
        self.oval = Rect::around(from.centre().towards(to.centre(), share), size.x, size.y);
        self.ring = mix(earlier.ring, self.ring, share);
        self.lane = mix(earlier.lane, self.lane, share);
        if self.arrangement == earlier.arrangement {
            self.logs.0 = mix(earlier.logs.0, self.logs.0, share);
        }
        if self.is_round == earlier.is_round {
            self.half = earlier.half.towards(self.half, share);
        }
        self
    }
}

/// Returns the number of rows, with those of the servers that join later.
fn seat_count(moment: &Moment<'_>, view: &View<'_>) -> usize {
    moment.servers.len().max(view.extent.servers).max(1)
}
