//! The lines between servers. In a ring, each pair of servers has a straight line. In straight rows, the server that
//! asks has a *trunk*: a vertical line in the lane, with a branch to each row. A *split* trunk has a vertical line for
//! each row.

use raft_core::ServerId;
use raft_sim_engine::world::network::Place;

use super::{Seat, Seating};
use crate::geometry::{Curve, Point, Rect, mix, point};
use crate::moment::returns_to_asker;
use crate::motion::Track;

/// The distance between the end of a line and the rim of its server.
const CLEAR: f64 = 4.0;

/// The room under a line that a dot on it needs.
const DOT_ROOM: f64 = 6.0;

/// The distance of the first trunk from the left edge.
const FIRST_TRUNK: f64 = 12.0;

/// The distance between two trunks.
const TRUNK_GAP: f64 = 8.0;

/// The x of the outermost and of the innermost line of a split trunk.
const SPLIT_TRUNK: (f64, f64) = (7.0, 31.0);

/// Half the height of a server's role and term.
const HALF_WORDS: f64 = 16.0;

/// The distance up to which a mark seems to belong to the words on its right.
const NEAR_WORDS: f64 = 100.0;

impl Seating {
    /// Returns the curve of a message; `None` if one of its ends is not in the picture.
    pub fn route(&self, from: Place, to: Place, is_reply: bool) -> Option<Curve> {
        if returns_to_asker(from, to, is_reply) {
            self.line(to, from, Track::default()).map(Curve::reversed)
        } else {
            self.line(from, to, Track::default())
        }
    }

    /// Returns the line from a server or client that asks to a server. Replies return on it.
    pub(crate) fn line(&self, asker: Place, asked: Place, track: Track) -> Option<Curve> {
        let asked = self.seat(asked.server()?)?;
        Some(match asker {
            Place::Client(id) => {
                let (_, card) = self.clients.iter().find(|(client, _)| *client == self.owner_of_card(id))?;
                self.client_line(*card, asked, track)
            }
            Place::Server(id) if self.is_on_ring => {
                self.moved_aside(self.across_ring(self.seat(id)?, asked), track.aside)
            }
            Place::Server(id) => self.over_trunk(self.seat(id)?, asked, track),
        })
    }

    /// Returns the area in which tokens can be.
    pub(crate) fn message_area(&self) -> Rect {
        let left = self.client_column();
        Rect::new(left + 2.0, self.heading.y, left + self.lane - 2.0, self.height - 2.0)
    }

    /// Returns the server whose words stand right beside an area in a ring, far from the server itself. A token or a
    /// cross there would seem to be about this server.
    pub(crate) fn words_beside(&self, area: Rect) -> Option<ServerId> {
        if !self.has_ring_beside_logs() {
            return None;
        }

        let centre = area.centre();
        let is_in_row = |seat: &&Seat| (centre.y - seat.at.y).abs() < area.height() / 2.0 + HALF_WORDS;
        let is_near = |seat: &&Seat| seat.at.x < centre.x && seat.at.x + seat.to_words - area.right < NEAR_WORDS;
        self.servers.iter().filter(is_in_row).find(is_near).map(|seat| seat.id)
    }

    fn over_trunk(&self, asker: &Seat, asked: &Seat, track: Track) -> Curve {
        let in_lane = if track.is_split {
            self.separate_line(asker, asked)
        } else {
            // Beside a column of clients, the trunks start further right, to leave room for the clients' lines.
            let first = FIRST_TRUNK + if self.client_column() > 0.0 { TRUNK_GAP } else { 0.0 };
            first + TRUNK_GAP * track.trunk as f64
        };
        let x = self.client_column() + in_lane.min(self.lane - 20.0);

        let start = self.left_of(asker, track.at_asker);
        let end = self.left_of(asked, track.aside);
        Curve::through(&[start, point(x, start.y), point(x, end.y), end])
    }

    /// Returns the x of the vertical line between two rows. A longer line is further left, so that none crosses another.
    fn separate_line(&self, asker: &Seat, asked: &Seat) -> f64 {
        let longest = asker.row.max(self.servers.len() - 1 - asker.row);
        let shorter_by = longest - asker.row.abs_diff(asked.row);
        let (outermost, innermost) = SPLIT_TRUNK;
        mix(outermost, innermost, shorter_by as f64 / (longest.max(2) - 1) as f64)
    }

    pub(super) fn left_of(&self, seat: &Seat, down: f64) -> Point {
        seat.at.plus(-self.half.x - CLEAR, down)
    }

    /// Returns the direct line. In a crowded ring, it bends inwards until it passes the servers between its ends.
    fn across_ring(&self, from: &Seat, to: &Seat) -> Curve {
        let mut line = Curve::through(&[self.rim(from, to.at), self.rim(to, from.at)]);
        let middle = from.at.towards(to.at, 0.5);

        // Each attempt pulls the bend further towards the ring's axis.
        for pull in [0.3, 0.6, 1.0] {
            if self.servers.iter().all(|seat| seat.id == from.id || seat.id == to.id || self.passes(line, seat)) {
                break;
            }
            let bend = middle.towards(point(self.oval.centre().x, middle.y), pull);
            line = Curve::through(&[self.rim(from, bend), bend, self.rim(to, bend)]);
        }
        line
    }

    /// Moves a line of the ring to its right. Between the lowest servers, it stops above the picture's edge.
    fn moved_aside(&self, line: Curve, distance: f64) -> Curve {
        let moved = line.beside(distance);
        let below_edge = moved.at(0.0).y.max(moved.end().y) + DOT_ROOM - self.height;
        if below_edge > 0.0 {
            let excess = below_edge.min(distance.abs()).copysign(distance);
            return line.beside(distance - excess);
        }
        moved
    }

    /// Returns true if a line does not touch a server.
    pub(super) fn passes(&self, line: Curve, seat: &Seat) -> bool {
        let is_clear = |x| line.distance(seat.at.plus(x, 0.0)) > self.half.y + 3.0;
        // A pill is covered by a disc in its middle and one at each end.
        let straight = self.half.x - self.half.y;
        is_clear(0.0) && (self.has_discs || is_clear(-straight) && is_clear(straight))
    }

    /// Returns the point just outside a server in the direction of another point.
    pub(super) fn rim(&self, seat: &Seat, towards: Point) -> Point {
        let direction = seat.at.heading(towards);
        let reach = if self.has_discs {
            self.half.y + CLEAR
        } else {
            ((self.half.x + CLEAR) / direction.x.abs()).min((self.half.y + CLEAR) / direction.y.abs())
        };
        seat.at.plus(direction.x * reach, direction.y * reach)
    }
}
