//! The line from a client to a server. It is straight where nothing is in its way, and never follows the edge of the
//! picture, where it would pass for a frame.
//!
//! A line leaves the client's card at an *exit*. In a ring, the first line that crosses nothing wins: a straight one
//! from each exit, and then one over each point of a grid of *bends*.

use super::clients::{ABOVE_COLUMN, ClientPlace, ROOM_FOR_TOKEN, UNDER_COLUMN};
use super::{Seat, Seating};
use crate::geometry::{Curve, Point, Rect, bounded, mix, point};
use crate::motion::Track;
use crate::view::Arrangement;

/// The distance between the corner of a card and a line that leaves through its upper or lower edge.
const INSET: f64 = 14.0;

/// The gap between a card and its line.
const EXIT_GAP: f64 = 2.0;

/// The distance from a server to a bend that leaves room for an arrowhead.
const ARROW_ROOM: f64 = 24.0;

/// The grid of bends inside the ring, as shares of its width and height.
const BEND_SHARES: [f64; 5] = [0.3, 0.42, 0.5, 0.58, 0.7];

/// Returns the y at which a line leaves a card through the edge that faces its target.
fn edge_towards(card: Rect, target: Point) -> f64 {
    if target.y < card.top { card.top - EXIT_GAP } else { card.bottom + EXIT_GAP }
}

impl Seating {
    /// Returns the line from a client's card to a server.
    pub(super) fn client_line(&self, card: Rect, seat: &Seat, track: Track) -> Curve {
        if !self.is_on_ring {
            return self.along_lane(card, seat, track);
        }

        let straight = self.exits(card, seat.at).map(|exit| self.straight_line(exit, seat));
        // A token lies across a line from a foot, and a detour from there would pass the messages of other servers.
        let is_in_foot = self.client_place == ClientPlace::Above && card.top > self.rows_top();
        let min_length = if is_in_foot { ARROW_ROOM } else { ROOM_FOR_TOKEN - 8.0 };
        let mut roomy = straight.filter(|line| line.length() >= min_length);
        roomy.find(|line| self.is_clear(*line)).unwrap_or_else(|| self.around_servers(card, seat))
    }

    fn straight_line(&self, exit: Point, seat: &Seat) -> Curve {
        Curve::through(&[exit, self.rim(seat, exit)])
    }

    /// Returns the y in the clients' column from which a straight line reaches a server.
    pub(super) fn card_y_for(&self, seat: &Seat) -> f64 {
        // Beside logs, each server has a row of its own.
        if self.arrangement != Arrangement::Ring {
            return seat.at.y;
        }

        let island = &self.islands[seat.island];
        let half_card = 24.0;
        let min_y = island.top.max(ABOVE_COLUMN) + half_card;
        let max_y = island.bottom.min(self.height - UNDER_COLUMN) - half_card;

        // Search outwards from the server, in steps of 20 px.
        for step in 0..=16 {
            for direction in [-1.0, 1.0] {
                let y = seat.at.y + direction * 20.0 * f64::from(step);
                let exit = point(self.client_column(), y);
                if (min_y..max_y).contains(&y) && self.is_clear(self.straight_line(exit, seat)) {
                    return y;
                }
            }
        }
        seat.at.y
    }

    /// Returns the line in straight rows, whose last part is level.
    fn along_lane(&self, card: Rect, seat: &Seat, track: Track) -> Curve {
        let end = self.left_of(seat, track.aside);
        if self.client_place == ClientPlace::Column {
            let exit = point(card.right + EXIT_GAP, bounded(end.y, card.top + INSET, card.bottom - INSET));
            let x = if exit.y == end.y { exit.x } else { exit.x + 8.0 };
            return Curve::through(&[exit, point(x, exit.y), point(x, end.y), end]);
        }

        // From a card above or in a foot, the line runs along the lane, right of the vertical lines between servers.
        let x = (self.lane - 72.0).max(38.0);
        let exit = point(bounded(x, card.left + INSET, card.right - INSET), edge_towards(card, end));
        Curve::through(&[exit, point(x, self.rows_top().max(exit.y)), point(x, end.y), end])
    }

    /// Returns the points at which a line can leave a card for a target, the best one first.
    fn exits(&self, card: Rect, target: Point) -> impl Iterator<Item = Point> {
        let faces_right = self.client_place != ClientPlace::Above && target.x > card.right;
        let on_right = faces_right.then(|| point(card.right + EXIT_GAP, card.centre().y));

        // A card in a column has no exit through its upper or lower edge, where the other cards are.
        let faces_edge = self.client_place != ClientPlace::Column && !(card.top..card.bottom).contains(&target.y);
        let y = edge_towards(card, target);
        let (min_x, max_x) = (card.left + INSET, card.right - INSET);
        let xs = [bounded(target.x, min_x, max_x), min_x, max_x];
        let on_edge = faces_edge.then_some(xs.map(|x| point(x, y)));

        on_right.into_iter().chain(on_edge.into_iter().flatten())
    }

    /// Returns a line that bends in the ring. If each one crosses something, it takes one that crosses no server, and
    /// as a last resort the straight line.
    fn around_servers(&self, card: Rect, seat: &Seat) -> Curve {
        let mut lines = self.bends(card, seat).filter_map(|bend| self.line_through(card, bend, seat));
        if let Some(line) = lines.clone().find(|line| self.is_clear(*line)) {
            return line;
        }
        if let Some(line) = lines.find(|line| self.servers.iter().all(|other| self.passes(*line, other))) {
            return line;
        }

        let exit = self.exits(card, seat.at).next().unwrap_or(card.centre());
        self.straight_line(exit, seat)
    }

    /// Returns the grid of bends row by row, starting level with the server.
    fn bends(&self, card: Rect, seat: &Seat) -> impl Iterator<Item = Point> + Clone {
        let beside_column = (self.client_place == ClientPlace::Column).then_some(card.right + INSET);
        let xs_in_ring = BEND_SHARES.map(|share| mix(self.oval.left, self.oval.right, share));
        let xs = beside_column.into_iter().chain(xs_in_ring).chain([seat.at.x]);

        let past_server = self.half.y + 30.0;
        let ys_in_ring = BEND_SHARES.map(|share| mix(self.oval.top, self.oval.bottom, share));
        let ys = [seat.at.y, seat.at.y - past_server, seat.at.y + past_server].into_iter().chain(ys_in_ring);

        ys.flat_map(move |y| xs.clone().map(move |x| point(x, y)))
    }

    /// Returns the line over a bend; `None` if the bend is outside the rows, or leaves no room for an arrowhead.
    fn line_through(&self, card: Rect, bend: Point, seat: &Seat) -> Option<Curve> {
        let exit = self.exits(card, bend).next()?;
        // A line from above first moves sideways above the rows, so that it does not cross the logs.
        let is_above = self.client_place == ClientPlace::Above && card.top < self.rows_top();
        let entrance = if is_above { point(bend.x, (self.rows_top() - 6.0).max(exit.y)) } else { exit };

        let is_in_rows = (self.rows_top()..self.rows_bottom()).contains(&bend.y);
        let has_room = bend.distance(seat.at) >= self.half.x + ARROW_ROOM;
        (is_in_rows && has_room).then(|| Curve::through(&[exit, entrance, bend, self.rim(seat, bend)]))
    }

    /// Returns true if a line crosses no server, none of their words and no log.
    fn is_clear(&self, line: Curve) -> bool {
        line.last_corner().x < self.message_area().right
            && self.servers.iter().all(|seat| self.passes(line, seat) && self.passes_words(line, seat))
    }

    /// Returns true if a line does not cross the words beside a server, which only a ring without logs has in its way.
    fn passes_words(&self, line: Curve, seat: &Seat) -> bool {
        if self.arrangement != Arrangement::Ring {
            return true;
        }

        // Three circles in a row approximate the words.
        let words = self.words_area(seat);
        let radius = (words.height() / 2.0).min(self.word_size * 1.7);
        let centres = [words.left + radius * 0.6, words.centre().x, words.right - radius * 0.6];
        centres.into_iter().all(|x| line.distance(point(x, words.centre().y)) > radius)
    }
}
