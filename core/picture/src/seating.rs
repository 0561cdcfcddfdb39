//! The layout of a picture: the positions of the servers, the clients, the messages and the logs.
//!
//! Each server has a row. Where there is room, the servers move out of their rows' heads onto a ring, so that each
//! pair has its own line. This gives three layouts:
//!
//! ```text
//! straight rows           ring beside logs          ring without logs
//! ┌─ (S1) words  log           (S1) words  log               (S1) words
//! ├─ (S2) words  log      (S2)      words  log
//! └─ (S3) words  log           (S3) words  log      words (S2)  (S3) words
//! ```
//!
//! A server is a *disc*, or a flat *pill* in a low row. Its *words* are its role, its term and a note. Messages travel
//! as *tokens* in the *lane*. A partition divides the servers into *islands* with *walls* between them, and the *foot*
//! under an island's rows has the facts of the cluster. The *key* is the legend. In a ring beside logs, a disc can be
//! higher than its row, and its *overhang* is the part that sticks out at each end.

mod heights;
mod widths;
mod board;
mod round;
mod clients;
mod story_clients;
mod routes;
mod client_lines;
mod sliding;
pub(crate) mod reserved;

use alloc::vec::Vec;

use raft_core::ServerId;
use raft_sim_engine::world::kv_store::ClientId;

use crate::geometry::{Point, Rect};
use crate::moment::Moment;
use crate::view::{Arrangement, View};
pub use board::BoardRow;
pub(crate) use clients::ClientPlace;
use heights::Rows;
pub(crate) use heights::groups;
use reserved::Reserved;
use widths::LogRoom;

/// The size of a picture, and the positions in it.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Seating {
    /// The width in pixels: that of the view, but at least [`View::NARROWEST`].
    pub width: f64,
    /// The height in pixels: that of the view, or more if the rows need it.
    pub height: f64,
    /// The arrangement that the view has asked for.
    pub arrangement: Arrangement,
    /// The servers, in the order of their names.
    pub servers: Vec<Seat>,
    /// The visible clients, each with the area of its card.
    pub clients: Vec<(ClientId, Rect)>,
    /// The clients that share a card, each with the owner of this card.
    pub(crate) shared_cards: Vec<(ClientId, ClientId)>,
    /// The place of each card in the corners or above the servers, from the top left.
    pub(crate) card_slots: Vec<usize>,
    /// The part of the picture that has the clients.
    pub(crate) client_place: ClientPlace,
    /// The right edge of the cards, if they are beside the servers.
    pub(crate) right_of_cards: f64,
    /// True if nobody knows the run's future, so that no row waits for a server that joins.
    pub(crate) is_sandbox: bool,
    /// The groups of a partition from the top, or one group of all servers.
    pub(crate) islands: Vec<Island>,
    /// True if the servers stand on a ring, with or without logs, and false if they stand above each other.
    pub(crate) is_on_ring: bool,
    /// The progress of the animation from a layout with logs (0) to the ring without logs (1).
    pub(crate) ring_only_progress: f64,
    /// 0 at rest, and up to 1 in the middle of an animation in which rows pass each other.
    pub(crate) crossing: f64,
    /// The area inside the ring.
    pub(crate) oval: Rect,
    /// Half the width and half the height of a server.
    pub(crate) half: Point,
    /// True if the servers are discs with two lines of text, and false if they are pills.
    pub(crate) has_discs: bool,
    /// True if the servers are small discs without words, because long logs need the width of a phone.
    pub(crate) is_compact: bool,
    /// True if the rows have narrow servers and no column of names, because named entries need the width.
    pub(crate) is_narrow: bool,
    /// True if such rows are on a phone, where a server then has only its crown and a short term beside it.
    pub(crate) has_brief_words: bool,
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
    /// True if the heading shares its line with neither clients nor indexes.
    pub(crate) has_own_heading: bool,
    /// The width for a server's name before its words; 0 if only the server itself has the name.
    pub(crate) name_width: f64,
    /// The width and height for the words beside a server.
    pub(crate) words: Point,
    /// The size of these words.
    pub(crate) word_size: f64,
    /// The left and right edge of the logs.
    pub(crate) logs: (f64, f64),
    /// True if those of a sandbox may be too long for their width, so that their columns depend on it.
    pub(crate) may_fold: bool,
    /// True if the terms have a line above the indexes.
    pub(crate) has_term_line: bool,
    /// The room for mechanisms beside the logs.
    pub(crate) reserved: Reserved,
    /// The rows at the moments with the most walls.
    pub(crate) outer_rows: story_clients::OuterRows,
    /// The y of the line that explains the signs, if there is one.
    pub(crate) legend_y: Option<f64>,
}

/// The size of a server with its words, in straight rows.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Head {
    Full,
    /// See [`Seating::is_narrow`].
    Narrow,
    /// See [`Seating::is_compact`].
    Compact,
}

/// The position of a server.
#[derive(Clone, Copy, PartialEq, Debug)]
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
    /// 0 if its words are level with it, -1 if they are above it, and 1 if they are under it.
    pub(crate) lift: f64,
}

impl Seat {
    /// Creates the seat of a server that has no position yet.
    fn of(id: ServerId) -> Seat {
        Seat { id, at: Point::default(), row: 0, island: 0, side: 1.0, to_words: 0.0, lift: 0.0 }
    }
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
    /// The opacity of the wall under it, which is less than 1 while the rows part.
    pub wall_opacity: f64,
}

impl Island {
    /// Creates an island that has a wall above and under it.
    fn around(servers: Vec<ServerId>, rows_top: f64, rows_bottom: f64, foot: f64) -> Island {
        let top = rows_top - UNDER_WALL;
        let bottom = rows_bottom + foot;
        Island { servers, top, rows_top, rows_bottom, foot, bottom, wall_opacity: 1.0 }
    }

    /// Returns true if it has room for a line of text under its rows.
    pub fn has_foot(&self) -> bool {
        self.foot > NO_FOOT
    }
}

/// The space under the rows of an island without a foot.
const NO_FOOT: f64 = 4.0;

/// The space between a wall and the first row below it.
const UNDER_WALL: f64 = 4.0;

/// The height of a wall.
pub(crate) const WALL: f64 = 18.0;

/// The width for a term that has the role beside it.
pub(crate) const TERM_COLUMN: f64 = 64.0;

/// The width from which the picture has room for large servers.
const WIDE: f64 = 900.0;

/// The width below which everything moves closer together.
const TIGHT: f64 = 480.0;

/// The width from which a figure has its clients in a column.
const FIGURE_WITH_COLUMN: f64 = 760.0;

/// The most servers whose lines stay apart in a ring beside logs.
const MAX_RING_BESIDE_LOGS: usize = 7;

/// The same for an author who has asked for the ring, and accepts closer lines.
const MAX_REQUESTED_RING: usize = 9;

/// The height of two lines of text.
const TWO_LINES: f64 = 32.0;

/// The size of the words beside a large server.
const LARGE_WORDS: f64 = 15.0;

// A layout with logs starts as a `blank` seating. These steps fill it in, and each reads the fields of earlier ones:
//
// | Step                              | Sets                                                                     |
// |-----------------------------------|--------------------------------------------------------------------------|
// | `size_rows`                       | the sizes: `height`, `pitch`, `has_discs`, `half`, `words`, `name_width` |
// | `reserve_ring`, only for a ring   | `reserved`; it fails if the ring and the logs do not both fit            |
// | `stack_rows`                      | `servers` with their y, and `islands`                                    |
// | `spread_beside_logs` or `line_up` | the servers' x, `lane`, `logs` and `oval`; `line_up` also `reserved`     |
// | `insert_rails`                    | `reserved` and `logs`, while the voters of a sandbox change              |
// | `seat_clients`                    | `clients` and `heading`                                                  |
impl Seating {
    /// Lays out a moment.
    pub fn of(moment: &Moment<'_>, view: &View<'_>) -> Seating {
        Seating::after(&Seating::default(), moment, view)
    }

    /// Lays out a moment that follows an earlier picture. In a sandbox, the cards of the clients stay where they were.
    pub fn after(earlier: &Seating, moment: &Moment<'_>, view: &View<'_>) -> Seating {
        let mut seating = match view.arrangement {
            Arrangement::Ring => Seating::round(moment, view),
            Arrangement::Rows | Arrangement::Logs => {
                Seating::ring_beside_logs(moment, view).unwrap_or_else(|| Seating::straight_rows(moment, view))
            }
        };
        if moment.mechanisms.has_voter_change {
            seating.insert_rails();
        }
        let whole_logs = moment.last_index() as f64 * widths::READABLE_ENTRY;
        seating.may_fold = view.is_sandbox && whole_logs > seating.logs.1 - seating.logs.0;
        seating.seat_clients(earlier, moment, view);
        seating
    }

    fn blank(view: &View<'_>, client_place: ClientPlace) -> Seating {
        Seating {
            width: view.width.max(View::NARROWEST),
            arrangement: view.arrangement,
            client_place,
            right_of_cards: clients::right_of_cards(view),
            is_sandbox: view.is_sandbox,
            ..Seating::default()
        }
    }

    /// Puts the servers on a ring beside their logs, if both have room.
    fn ring_beside_logs(moment: &Moment<'_>, view: &View<'_>) -> Option<Seating> {
        let seats = seat_count(moment, view);
        let can_fit = if view.insists_on_ring {
            seats <= MAX_REQUESTED_RING
        } else {
            // A drawn story keeps the straight rows in which its author has drawn it. Only messages need a ring.
            let wants_ring = !view.is_whiteboard && !view.is_figure(moment) && !view.extent.is_silent;
            wants_ring && seats <= MAX_RING_BESIDE_LOGS && view.width >= TIGHT
        };
        if view.arrangement != Arrangement::Rows || view.is_board || seats < 3 || !can_fit {
            return None;
        }

        // The first choice that fits wins. As the width shrinks, the clients give up their column and the logs hide
        // older entries. Only a ring that the author has asked for may squeeze the logs down to their latest entry.
        let choices = [
            (ClientPlace::Column, LogRoom::Whole),
            (ClientPlace::Corners, LogRoom::Readable),
            (ClientPlace::Column, LogRoom::Readable),
            (ClientPlace::Above, LogRoom::Readable),
            (ClientPlace::Above, LogRoom::Folded),
        ];
        for (client_place, log_room) in choices {
            let accepts_logs = log_room != LogRoom::Folded || view.insists_on_ring;
            if !clients::allows(client_place, moment, view) || !accepts_logs {
                continue;
            }

            let mut seating = Seating { is_on_ring: true, ..Seating::blank(view, client_place) };
            let rows = seating.size_rows(moment, view);
            if let Some(ring_room) = seating.reserve_ring(moment, view, log_room) {
                seating.stack_rows(moment, rows);
                seating.spread_beside_logs(ring_room, seats);
                return Some(seating);
            }
        }
        None
    }

    /// Puts the servers above each other, with a column of clients if the logs can spare its width.
    fn straight_rows(moment: &Moment<'_>, view: &View<'_>) -> Seating {
        let min_width = if view.is_figure(moment) { FIGURE_WITH_COLUMN } else { TIGHT };
        if view.width >= min_width && clients::allows(ClientPlace::Column, moment, view) {
            let seating = Seating::straight_rows_with(ClientPlace::Column, Head::Full, moment, view);
            if view.is_board || view.is_figure(moment) || seating.has_room_for_logs(moment, view) {
                return seating;
            }
        }

        // A smaller head says less about its server, so it must make more named entries or mechanisms readable.
        let mut best = Seating::straight_rows_with(ClientPlace::Above, Head::Full, moment, view);
        for head in [Head::Narrow, Head::Compact] {
            let unmet = best.unmet_demands(moment, view);
            if unmet == 0 {
                break;
            }
            let smaller = Seating::straight_rows_with(ClientPlace::Above, head, moment, view);
            if smaller.unmet_demands(moment, view) < unmet {
                best = smaller;
            }
        }
        best
    }

    fn straight_rows_with(client_place: ClientPlace, head: Head, moment: &Moment<'_>, view: &View<'_>) -> Seating {
        let mut seating = Seating::blank(view, client_place);
        seating.is_narrow = head == Head::Narrow;
        if widths::can_give_up_words(view) {
            seating.is_compact = head == Head::Compact || widths::has_long_logs(moment, view);
            seating.has_brief_words = seating.is_narrow && !seating.is_compact;
        }

        let rows = seating.size_rows(moment, view);
        seating.stack_rows(moment, rows);
        seating.line_up(moment, view);
        seating
    }

    /// Sets the sizes, but no position. The height of a row decides that of a server, which decides the widths.
    /// `is_on_ring` and `is_compact` must be set already.
    fn size_rows(&mut self, moment: &Moment<'_>, view: &View<'_>) -> Rows {
        let mut rows = self.divide_height(moment, view);
        self.set_server_height(moment, view, &rows);
        rows.overhang = self.make_room_for_overhang(&rows);
        self.set_server_width_and_words(moment, view);
        rows
    }

    /// Adds the next island. The first one reaches the top of the picture, and the last one its bottom.
    fn add_island(&mut self, mut island: Island, is_last: bool) {
        if self.islands.is_empty() {
            island.top = 0.0;
        }
        if is_last {
            island.bottom = self.height;
        }
        self.islands.push(island);
    }

    /// Returns true if the servers stand on a ring, and their logs beside it.
    pub fn has_ring_beside_logs(&self) -> bool {
        self.is_on_ring && self.arrangement == Arrangement::Rows
    }

    /// Returns true if the servers have their roles in words beside them, which they give up for lack of room.
    pub fn has_role_words(&self) -> bool {
        !self.is_compact && !self.has_brief_words
    }

    fn shows_messages_in_rows(&self, view: &View<'_>) -> bool {
        self.arrangement == Arrangement::Rows && !view.is_board && !view.extent.is_silent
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
        let has_own_line =
            self.arrangement == Arrangement::Ring || self.rows_top() - terms - self.heading.y >= TWO_LINES;
        if has_own_line { self.width - 8.0 } else { self.logs.0 - self.reserved.before_logs() - 4.0 }
    }

    /// Returns true if the term and the role of a server stand side by side.
    pub(crate) fn has_one_line(&self) -> bool {
        self.words.y < TWO_LINES
    }

    /// Returns the distance between a server and its words.
    pub(crate) fn word_gap(&self) -> f64 {
        if self.word_size < LARGE_WORDS { 6.0 } else { 12.0 }
    }

    /// Returns the seat of a server.
    pub fn seat(&self, id: ServerId) -> Option<&Seat> {
        self.servers.iter().find(|seat| seat.id == id)
    }

    /// Returns the y of the middle of the wall right above a server, if there is one.
    pub fn wall_above(&self, id: ServerId) -> Option<f64> {
        let island = self.islands.iter().skip(1).find(|island| island.servers.first() == Some(&id))?;
        Some(island.top - WALL / 2.0)
    }

    /// Returns the area of a server's disc or pill.
    pub fn body(&self, seat: &Seat) -> Rect {
        Rect::around(seat.at, 2.0 * self.half.x, 2.0 * self.half.y)
    }

    /// Returns the room for the words of a server.
    pub(crate) fn words_area(&self, seat: &Seat) -> Rect {
        let dx = seat.side * (seat.to_words + self.words.x / 2.0);
        let dy = seat.lift * (self.half.y + self.words.y / 2.0);
        Rect::around(seat.at.plus(dx, dy), self.words.x, self.words.y)
    }

    /// Returns the area of a server with its words, and in rows with its log.
    pub fn with_words_and_log(&self, seat: &Seat) -> Rect {
        let body = self.body(seat);
        if self.arrangement != Arrangement::Ring {
            return Rect { right: self.logs.1, ..body };
        }

        let words = self.words_area(seat);
        Rect {
            left: body.left.min(words.left),
            top: if seat.lift < 0.0 { words.top } else { body.top },
            right: body.right.max(words.right),
            bottom: if seat.lift > 0.0 { words.bottom } else { body.bottom },
        }
    }
}

/// Returns the number of rows, with those of the servers that join later.
fn seat_count(moment: &Moment<'_>, view: &View<'_>) -> usize {
    moment.servers.len().max(view.extent.servers).max(1)
}
