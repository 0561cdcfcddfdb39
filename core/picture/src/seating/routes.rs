//! The curves between servers and clients.

use raft_sim_engine::world::network::Place;

use super::{Seat, Seating};
use crate::geometry::{Curve, Point, Rect, bounded, point};

/// The distance between the end of a curve and the rim of its server.
const CLEAR: f64 = 5.0;

/// The distance by which a curve in the ring bends to its right, so that a request and its reply do not meet.
const BEND: f64 = 16.0;

/// The width from which the curves are spread evenly over the lane.
const SPREAD_LANE: f64 = 280.0;

impl Seating {
    /// Returns the curve of a message; `None` if one of its ends is not in the picture.
    pub fn route(&self, from: Place, to: Place, is_reply: bool) -> Option<Curve> {
        let card = |id| self.clients.iter().find(|(client, _)| *client == id).map(|(_, card)| *card);
        match (from, to) {
            (Place::Server(from), Place::Server(to)) => Some(self.between(self.seat(from)?, self.seat(to)?, is_reply)),
            (Place::Client(client), Place::Server(server)) => Some(self.to_server(card(client)?, self.seat(server)?)),
            (Place::Server(_), Place::Client(_)) => {
                let mut curve = self.route(to, from, is_reply)?;
                curve.0.reverse();
                Some(curve)
            }
            (Place::Client(_), Place::Client(_)) => None,
        }
    }

    /// Returns the left and right edge of the room for messages in rows.
    pub(crate) fn lane_edges(&self) -> (f64, f64) {
        let left = self.clients.first().filter(|_| self.has_client_column).map_or(0.0, |(_, card)| card.right);
        (left + 3.0, self.servers.first().map_or(self.width, |seat| self.body(seat).left) - 2.0)
    }

    fn between(&self, from: &Seat, to: &Seat, is_reply: bool) -> Curve {
        let (lane, ring) = (|| self.through_lane(from, to, is_reply), || self.across_ring(from.at, to.at));
        match self.ring {
            0.0 => lane(),
            1.0 => ring(),
            share => {
                let (lane, ring) = (lane().0, ring().0);
                Curve([0, 1, 2, 3].map(|n| lane[n].towards(ring[n], share)))
            }
        }
    }

    /// Returns a curve through the lane, which is wider for a longer way.
    fn through_lane(&self, from: &Seat, to: &Seat, is_reply: bool) -> Curve {
        let far = from.row.abs_diff(to.row) as f64 / (self.servers.len().max(3) - 1) as f64;
        // A cubic curve reaches three quarters of the way to its handles.
        let reach = (self.lane - 18.0) / 0.75;
        let depth = match self.lane >= SPREAD_LANE {
            // Two candidates ask each other at the same time, so each direction needs a curve of its own.
            true => (0.12 + 0.88 * far) * if to.row < from.row { 0.84 } else { 1.0 },
            false => 0.12 + 0.88 * libm::sqrt(far),
        };
        let inside = if self.lane >= SPREAD_LANE { 0.92 } else { 0.72 };
        let out = (reach * depth).max(16.0) * if is_reply { inside } else { 1.0 };
        let down = (to.at.y - from.at.y).signum() * self.half.y * 0.14;
        let (start, end) = (from.at.plus(-self.half.x - CLEAR, down), to.at.plus(-self.half.x - CLEAR, -down));
        let lean = (end.y - start.y) * 0.1;
        Curve([start, start.plus(-out, lean), end.plus(-out, -lean), end])
    }

    fn across_ring(&self, from: Point, to: Point) -> Curve {
        let (heading, inwards) =
            (from.heading(to), if self.servers.len() > 5 { self.inwards(from, to) } else { Point::default() });
        let handle = |start: Point, end, share, bend: f64| {
            start.towards(end, share).plus(inwards.x - heading.y * bend, inwards.y + heading.x * bend)
        };
        let (start, end) = (self.rim(from, handle(from, to, 0.33, BEND)), self.rim(to, handle(from, to, 0.67, BEND)));
        let bend = (start.distance(end) / 20.0).min(BEND / 2.0);
        Curve([start, handle(start, end, 0.33, bend), handle(start, end, 0.67, bend), end])
    }

    /// Returns how far a curve bends to the inside of the ring, so that it passes the servers between its ends.
    fn inwards(&self, from: Point, to: Point) -> Point {
        let (middle, centre) = (from.towards(to, 0.5), self.oval.centre());
        let centre = if self.islands.len() > 1 { point(centre.x, middle.y) } else { centre };
        let distance = middle.distance(centre).max(1.0);
        // A narrow ring is free only along its middle.
        let bend = if self.is_round { 0.2 } else { 0.35 };
        let share = (bend * from.distance(to) / distance).min(bounded(1.2 * self.half.x / distance, 0.3, 1.2));
        point((centre.x - middle.x) * share, (centre.y - middle.y) * share)
    }

    /// Returns the point just outside a server in the direction of another point.
    fn rim(&self, centre: Point, towards: Point) -> Point {
        let heading = centre.heading(towards);
        let reach = match self.is_round {
            true => self.half.y + CLEAR,
            false => ((self.half.x + CLEAR) / heading.x.abs()).min((self.half.y + CLEAR) / heading.y.abs()),
        };
        centre.plus(heading.x * reach, heading.y * reach)
    }

    fn to_server(&self, card: Rect, seat: &Seat) -> Curve {
        let is_above = !self.has_client_column;
        if let Some(island) = self.islands.get(seat.island).filter(|island| is_above && island.top > 0.0) {
            // A partition does not stop a client, but a curve across a wall would look as if the wall were open.
            let start = point(12.0, island.rows_top + 10.0);
            let end = if self.ring > 0.5 { self.rim(seat.at, start) } else { seat.at.plus(-self.half.x - CLEAR, 0.0) };
            return Curve([start, point(start.x, end.y).towards(start, 0.5), point(start.x, end.y), end]);
        }
        let start = match is_above {
            // The curves of cards above each other start apart.
            true => point((card.left + 2.0 + 2.0 * card.top).min(card.right - 16.0), card.bottom),
            false => point(card.right, card.centre().y),
        };
        if self.ring > 0.5 && seat.side < 0.0 && !is_above {
            // The words of the server are in the way, so the curve passes over them.
            let over = seat.at.plus(-self.half.x, -self.half.y - 44.0);
            return Curve([start, point(start.x + 20.0, over.y), over, self.rim(seat.at, over)]);
        }
        if self.ring > 0.5 {
            let end = self.rim(seat.at, start);
            return Curve([start, start.towards(end, 0.33), start.towards(end, 0.67), end]);
        }
        let end = seat.at.plus(-self.half.x - CLEAR, 0.0);
        if is_above {
            // The curve starts under all cards and above the lane, so that it crosses no card and no log.
            let top = self.clients.last().map_or(start.y, |(_, card)| card.bottom) + 10.0;
            let (start, x) = (point(start.x.min(end.x - 8.0), top), start.x.min(end.x - self.lane * 0.7));
            return Curve([start, point(x, top + 12.0), point(x, end.y), end]);
        }
        let middle = start.x + (end.x - start.x) * 0.3;
        Curve([start, point(middle, start.y), point(middle, end.y), end])
    }
}
