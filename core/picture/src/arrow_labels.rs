//! The heads and names of the arrows in a space-time diagram, for a figure and for the export.
//!
//! Both appear only where arrows are few. The messages that a server sends at once share one name.

use alloc::string::String;
use alloc::vec::Vec;

use raft_sim_engine::world::event_log::Trip;
use raft_sim_scenario::MessageKind;

use crate::geometry::{Curve, Point, Rect};
use crate::lettering::Font;

/// The font of a name.
pub const FONT: Font = Font::regular(12.0);

/// The number of arrows above which none is labelled.
const MAX_ARROWS: usize = 250;

/// The least distance between two heads.
const HEAD_DISTANCE: f64 = 5.0;

/// The least width of an arrow with a name. Narrower ones are too close for a name to tell them apart.
const MIN_NAMED_WIDTH: f64 = 12.0;

/// The distance between an arrow and a name beside it.
const GAP: f64 = 4.0;

/// The most arrows above and under a name. Among more, nobody could tell which one it means.
const MAX_NEIGHBOURS: usize = 20;

/// The length below which a name would hide its arrow, and so stands after its tip.
const MIN_COVERED_LENGTH: f64 = 36.0;

/// The places that a name tries, as shares of its arrow.
const SHARES: [f64; 7] = [0.5, 0.38, 0.62, 0.25, 0.75, 0.15, 0.85];

/// The arrow of a message.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct Arrow {
    /// The message.
    pub trip: Trip,
    /// The start of the arrow.
    pub tail: Point,
    /// Its end.
    pub tip: Point,
}

impl Arrow {
    /// Creates an arrow.
    pub fn new(trip: Trip, tail: Point, tip: Point) -> Arrow {
        Arrow { trip, tail, tip }
    }

    /// Returns the path of its head, unless that would run into the head of another one of all arrows.
    pub fn head(&self, all: &[Arrow]) -> Option<String> {
        let is_close = |other: &Arrow| other.trip.id != self.trip.id && other.tip.distance(self.tip) < HEAD_DISTANCE;
        // Replies from two sides can arrive together, and still have room.
        let is_parallel = |other: &Arrow| other.tail.heading(other.tip).distance(self.tail.heading(self.tip)) < 0.1;
        let is_crowded = all.len() > MAX_ARROWS || all.iter().any(|other| is_close(other) && is_parallel(other));
        if is_crowded || self.tail.distance(self.tip) < 2.0 * HEAD_DISTANCE {
            return None;
        }

        let mut path = String::new();
        Curve::through(&[self.tail, self.tip]).trace_tip(&mut path);
        Some(path)
    }

    /// Returns true for the same request to several servers, and for replies of one kind that travel together.
    fn shares_name_with(&self, other: &Arrow) -> bool {
        let is_broadcast = self.trip.from == other.trip.from && self.tail.x == other.tail.x;
        let overlaps = self.tail.x <= other.tip.x && other.tail.x <= self.tip.x;
        self.trip.kind == other.trip.kind && (is_broadcast || (self.trip.to == other.trip.to && overlaps))
    }

    /// Returns the places for its name, the best first: on the arrow, and then on either side of it.
    fn areas_for_name(&self, width: f64) -> impl Iterator<Item = Rect> {
        let Arrow { tail, tip, .. } = *self;
        let is_short = tail.distance(tip) < MIN_COVERED_LENGTH;
        let beside = width / 2.0 + GAP;

        let places = [0.0, beside, -beside].into_iter().flat_map(|shift| SHARES.map(|share| (shift, share)));
        places.map(move |(shift, share)| {
            let middle = if is_short { tip.plus(beside + GAP, 0.0) } else { tail.towards(tip, share).plus(shift, 0.0) };
            Rect::around(middle, width, FONT.size + 1.0)
        })
    }

    /// Returns true if the arrow runs through the middle line of an area.
    pub fn crosses(&self, area: Rect) -> bool {
        let (top, bottom) = (self.tail.y.min(self.tip.y), self.tail.y.max(self.tip.y));
        let y = area.centre().y;
        let x = self.tail.towards(self.tip, (y - self.tail.y) / (self.tip.y - self.tail.y)).x;
        top < y && y < bottom && area.left < x && x < area.right
    }
}

/// Returns the middle and the words of each name that finds room. Earlier arrows choose first, and heartbeats
/// last.
///
/// A name stays inside `bounds`, and clear of the arrows of other kinds and of the areas in `taken`, which include the
/// lines of the servers.
pub fn names(
    arrows: &[Arrow],
    bounds: Rect,
    mut taken: Vec<Rect>,
    say: &dyn Fn(&'static str) -> String,
) -> Vec<(Point, String)> {
    let mut names = Vec::new();
    if arrows.len() > MAX_ARROWS {
        return names;
    }

    let mut named: Vec<&Arrow> = Vec::new();
    let is_heartbeat = |arrow: &&Arrow| arrow.trip.kind == MessageKind::Heartbeat;
    for arrow in arrows.iter().filter(|arrow| !is_heartbeat(arrow)).chain(arrows.iter().filter(is_heartbeat)) {
        let is_steep = arrow.tip.x - arrow.tail.x < MIN_NAMED_WIDTH;
        let is_named = named.iter().any(|earlier| earlier.shares_name_with(arrow));
        if is_steep || is_named || arrow.trip.kind == MessageKind::HeartbeatReply {
            continue;
        }

        let words = say(message_name(arrow.trip.kind));
        let is_free = |area: &Rect| {
            let covers_other_kind =
                arrows.iter().any(|other| other.trip.kind != arrow.trip.kind && other.crosses(*area));
            bounds.contains(*area) && !covers_other_kind && !taken.iter().any(|other| other.overlaps(*area))
        };
        let neighbours =
            |area: &Rect| arrows.iter().filter(|other| other.tail.x < area.right && area.left < other.tip.x).count();

        let best = arrow.areas_for_name(FONT.width(&words)).find(is_free);
        if let Some(area) = best.filter(|area| neighbours(area) <= MAX_NEIGHBOURS) {
            named.push(arrow);
            let is_said = |(at, other): &(Point, String)| *other == words && at.distance(area.centre()) < area.width();
            if !names.iter().any(is_said) {
                taken.push(area.grown(3.0));
                names.push((area.centre(), words));
            }
        }
    }
    names
}

/// Returns the name of a kind of message.
pub fn message_name(kind: MessageKind) -> &'static str {
    match kind {
        MessageKind::PreVote => "RequestPreVote",
        MessageKind::PreVoteReply => "pre-vote reply",
        MessageKind::TimeoutNow => "TimeoutNow",
        MessageKind::Vote => "RequestVote",
        MessageKind::VoteReply => "vote reply",
        MessageKind::Append => "AppendEntries",
        MessageKind::AppendReply => "append reply",
        MessageKind::Heartbeat => "heartbeat",
        MessageKind::Snapshot => "InstallSnapshot",
        MessageKind::SnapshotReply => "snapshot reply",
        MessageKind::ReadIndex => "ReadIndex",
        MessageKind::ReadIndexReply => "ReadIndex reply",
        MessageKind::HeartbeatReply => "heartbeat reply",
        MessageKind::StreamOpen => "stream handshake",
        MessageKind::Stream => "stream entries",
        MessageKind::StreamAck => "stream acknowledgement",
        MessageKind::Request => "request",
        MessageKind::Answer => "answer",
    }
}
