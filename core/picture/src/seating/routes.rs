//! The curves between servers and clients.

use raft_sim_engine::world::network::Place;

use super::{Seat, Seating};
use crate::geometry::{Curve, Point, Rect, point};

/// The distance between the end of a curve and the rim of its server.
const CLEAR: f64 = 5.0;

/// The distance by which a curve in the ring bends to its right, so that a request and its reply do not meet.
const BEND: f64 = 16.0;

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
        let out = (reach * (0.12 + 0.88 * libm::sqrt(far))).max(16.0) * if is_reply { 0.72 } else { 1.0 };
        let down = (to.at.y - from.at.y).signum() * self.half.y * 0.14;
        let (start, end) = (from.at.plus(-self.half.x - CLEAR, down), to.at.plus(-self.half.x - CLEAR, -down));
        let lean = (end.y - start.y) * 0.1;
        Curve([start, start.plus(-out, lean), end.plus(-out, -lean), end])
    }

    fn across_ring(&self, from: Point, to: Point) -> Curve {
        let heading = from.heading(to);
        let handle = |share| from.towards(to, share).plus(-heading.y * BEND, heading.x * BEND);
        let (start, end) = (self.rim(from, handle(0.33)), self.rim(to, handle(0.67)));
        let bend = (start.distance(end) / 20.0).min(BEND / 2.0);
        let handle = |share| start.towards(end, share).plus(-heading.y * bend, heading.x * bend);
        Curve([start, handle(0.33), handle(0.67), end])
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
        let start = match is_above {
            true => point(card.left + 16.0, card.bottom),
            false => point(card.right, card.centre().y),
        };
        if self.ring > 0.5 {
            let end = self.rim(seat.at, start);
            return Curve([start, start.towards(end, 0.33), start.towards(end, 0.67), end]);
        }
        let end = seat.at.plus(-self.half.x - CLEAR, 0.0);
        if is_above {
            let corner = point(start.x.min(end.x - self.lane * 0.7), end.y);
            return Curve([start, point(corner.x, start.y + 12.0), corner, end]);
        }
        let middle = start.x + (end.x - start.x) * 0.3;
        Curve([start, point(middle, start.y), point(middle, end.y), end])
    }
}
