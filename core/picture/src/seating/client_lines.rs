//! The line from a client to a server. It is straight where nothing is in its way, and never follows the edge of the
//! picture, where it would pass for a frame.

use super::clients::{ClientPlace, ROOM_FOR_TOKEN};
use super::{Seat, Seating};
use crate::geometry::{Curve, Point, Rect, bounded, mix, point};
use crate::motion::Track;
use crate::view::Arrangement;

/// The distance between the corner of a card and a line that leaves through its upper or lower edge.
const INSET: f64 = 14.0;

impl Seating {
    /// Returns the line from a client's card to a server.
    pub(super) fn client_line(&self, card: Rect, seat: &Seat, track: Track) -> Curve {
        if !self.is_spread {
            return self.along_lane(card, seat, track);
        }
        let straight = self.exits(card, seat.at).map(|exit| Curve::through(&[exit, self.rim(seat, exit)]));
        let mut roomy = straight.filter(|line| line.length() >= ROOM_FOR_TOKEN - 8.0);
        roomy.find(|line| self.is_clear(*line)).unwrap_or_else(|| self.around_servers(card, seat))
    }

    /// Returns the height in the clients' column from which a straight line reaches a server.
    pub(super) fn height_of_card_for(&self, seat: &Seat) -> f64 {
        // Beside logs, each server has a row of its own.
        if self.arrangement != Arrangement::Ring {
            return seat.at.y;
        }
        let heights = (0..=16).flat_map(|step| [-1.0, 1.0].map(|side| seat.at.y + side * 20.0 * f64::from(step)));
        let is_clear = |y: &f64| {
            let exit = point(self.client_column(), *y);
            self.is_clear(Curve::through(&[exit, self.rim(seat, exit)]))
        };
        let island = &self.islands[seat.island];
        let (highest, lowest) = (island.top.max(32.0) + 24.0, island.bottom.min(self.height - 26.0) - 24.0);
        heights.filter(|y| (highest..lowest).contains(y)).find(is_clear).unwrap_or(seat.at.y)
    }

    /// Returns the line in straight rows, whose last part is level.
    fn along_lane(&self, card: Rect, seat: &Seat, track: Track) -> Curve {
        let end = self.left_of(seat, track.aside);
        if self.client_place == ClientPlace::Column {
            let exit = point(card.right + 2.0, bounded(end.y, card.top + INSET, card.bottom - INSET));
            let x = if exit.y == end.y { exit.x } else { exit.x + 8.0 };
            return Curve::through(&[exit, point(x, exit.y), point(x, end.y), end]);
        }
        // It comes down right of the servers' trunks.
        let x = (self.lane - 72.0).max(38.0);
        let exit = point(bounded(x, card.left + INSET, card.right - INSET), card.bottom + 2.0);
        Curve::through(&[exit, point(x, self.rows_top().max(exit.y)), point(x, end.y), end])
    }

    /// Returns the points at which a line can leave a card for a target, the best one first.
    fn exits(&self, card: Rect, target: Point) -> impl Iterator<Item = Point> {
        let faces_right = self.client_place != ClientPlace::Above && target.x > card.right;
        let right = faces_right.then(|| point(card.right + 2.0, card.centre().y));
        // In a column, other cards are above and below.
        let faces_edge = self.client_place != ClientPlace::Column && !(card.top..card.bottom).contains(&target.y);
        let y = if target.y < card.top { card.top - 2.0 } else { card.bottom + 2.0 };
        let (first, last) = (card.left + INSET, card.right - INSET);
        let on_edge = [bounded(target.x, first, last), first, last].map(|x| point(x, y));
        right.into_iter().chain(on_edge.into_iter().filter(move |_| faces_edge))
    }

    /// Returns a line that bends in the ring. If each one crosses something, it takes one that crosses only words.
    fn around_servers(&self, card: Rect, seat: &Seat) -> Curve {
        let shares = [0.3, 0.42, 0.5, 0.58, 0.7];
        let beside_column = (self.client_place == ClientPlace::Column).then_some(card.right + INSET);
        let across = beside_column.into_iter().chain(shares.map(|share| mix(self.oval.left, self.oval.right, share)));
        let across = across.chain([seat.at.x]);
        let step = self.half.y + 30.0;
        let down = [seat.at.y, seat.at.y - step, seat.at.y + step].into_iter();
        let down = down.chain(shares.map(|share| mix(self.oval.top, self.oval.bottom, share)));
        let bends = down.flat_map(|y| across.clone().map(move |x| point(x, y)));
        let mut lines = bends.filter_map(|bend| self.line_through(card, bend, seat));
        let passes_servers = |line: &Curve| self.servers.iter().all(|other| self.passes(*line, other));
        let best = lines.clone().find(|line| self.is_clear(*line)).or_else(|| lines.find(passes_servers));
        best.unwrap_or_else(|| {
            let exit = self.exits(card, seat.at).next().unwrap_or(card.centre());
            Curve::through(&[exit, self.rim(seat, exit)])
        })
    }

    /// Returns the line over a bend; `None` if the bend is outside the rows, or leaves no room for an arrowhead.
    fn line_through(&self, card: Rect, bend: Point, seat: &Seat) -> Option<Curve> {
        let exit = self.exits(card, bend).next()?;
        // From above, it first passes the logs.
        let is_above = self.client_place == ClientPlace::Above;
        let entrance = if is_above { point(bend.x, (self.rows_top() - 6.0).max(exit.y)) } else { exit };
        let is_in_rows = (self.rows_top()..self.rows_bottom()).contains(&bend.y);
        let has_room = bend.distance(seat.at) >= self.half.x + 24.0;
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
        let words = self.words_area(seat);
        let radius = (words.height() / 2.0).min(self.word_size * 1.7);
        let along = [words.left + radius * 0.6, words.centre().x, words.right - radius * 0.6];
        along.into_iter().all(|x| line.distance(point(x, words.centre().y)) > radius)
    }
}
