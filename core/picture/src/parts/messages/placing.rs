//! A queue with its token: the largest form that its line can carry, and its place in flight.

use alloc::vec::Vec;

use raft_sim_scenario::MessageKind;

use super::queue::Queue;
use super::resting;
use super::token::{Form, Token};
use super::way::{Way, wall_ahead};
use crate::geometry::{Point, Rect, bounded, point};
use crate::parts::Sheet;
use crate::view::Arrangement;

/// The width of a ring without logs from which its tokens have the name of their exchange.
const NAMED_RING: f64 = 420.0;

/// The length that the line of a lost message needs for a moving token with words.
const SHORTEST_LINE: f64 = 90.0;

/// A queue with its token.
pub struct Placed<'m> {
    pub queue: Queue<'m>,
    pub way: Way,
    pub token: Token,
    /// The token's share of the way.
    pub share: f64,
    /// The token's size, from 0 for a dot to 1.
    pub growth: f64,
    pub area: Rect,
}

/// Returns the tokens of queues in their places.
pub fn all<'m>(sheet: &Sheet<'_>, queues: Vec<Queue<'m>>) -> Vec<Placed<'m>> {
    let mut all: Vec<Placed<'m>> = queues.into_iter().filter_map(|queue| Placed::new(sheet, queue)).collect();
    all.retain(|placed| placed.way.opacity > 0.0);
    for placed in &mut all {
        if !placed.rests(sheet) {
            placed.fly(sheet, placed.way.time);
        }
    }
    resting::place(sheet, &mut all);
    all
}

impl<'m> Placed<'m> {
    /// Returns a queue with the largest token that its line can carry, which is not placed yet.
    pub fn new(sheet: &Sheet<'_>, queue: Queue<'m>) -> Option<Placed<'m>> {
        let way = Way::of(sheet, queue.first(), queue.track)?;
        let mut token = Token::of(sheet, &queue, largest_form(sheet, &queue, &way));
        while token.form != Form::Dot && token.size.x > widest_token(sheet, token.form) {
            token = Token::of(sheet, &queue, token.form.smaller());
        }
        Some(Placed { queue, way, token, share: 0.0, growth: 1.0, area: Rect::default() })
    }

    /// Puts the token where it is at a time of its flight.
    pub fn fly(&mut self, sheet: &Sheet<'_>, time: f64) {
        if self.token.form == Form::Dot {
            self.share = time;
        } else {
            let state = self.way.state_at(time, self.token.size);
            self.share = state.share;
            self.growth = state.growth;
        }
        self.area = inside(sheet, self.way.curve.at(self.share), self.token.size_at(self.growth));
    }

    pub fn rests(&self, sheet: &Sheet<'_>) -> bool {
        let message = self.queue.first();
        !sheet.view.is_moving || message.is_held || message.has_ended
    }

    /// Returns true for a lost message that has reached its cross, or that rests without room for its words.
    pub fn is_only_a_cross(&self, sheet: &Sheet<'_>) -> bool {
        if !self.way.ends_at_cross() {
            false
        } else if self.rests(sheet) {
            self.token.form == Form::Dot && self.queue.first().has_words()
        } else {
            self.way.time >= 1.0
        }
    }
}

fn largest_form(sheet: &Sheet<'_>, queue: &Queue<'_>, way: &Way) -> Form {
    let seating = sheet.seating;
    let message = queue.first();
    if !message.has_words() || ends_among_other_lines(sheet, queue, way) {
        return Form::Dot;
    }
    // In a split vote, most replies say no, and must leave room for the votes that count.
    let refuses_vote = message.kind == MessageKind::VoteReply && message.agrees == Some(false);
    if refuses_vote && sheet.view.is_moving && seating.has_ring_beside_logs() {
        return Form::Brief;
    }
    let is_roomy =
        seating.arrangement == Arrangement::Ring && seating.oval.width() >= NAMED_RING && seating.servers.len() <= 5;
    if is_roomy && !sheet.is_busy() { Form::Named } else { Form::Short }
}

/// Returns true if a message is lost before its line has left the others, so that words would not say whose they are.
fn ends_among_other_lines(sheet: &Sheet<'_>, queue: &Queue<'_>, way: &Way) -> bool {
    let is_near_sender = sheet.view.is_moving && way.curve.length() < SHORTEST_LINE;
    let is_on_trunk = || !sheet.seating.is_spread && wall_ahead(sheet, queue.first()).is_some();
    way.ends_at_cross() && (is_near_sender || is_on_trunk())
}

fn widest_token(sheet: &Sheet<'_>, form: Form) -> f64 {
    let seating = sheet.seating;
    let room = if seating.is_spread { (seating.oval.width() * 0.6).max(116.0) } else { seating.lane - 14.0 };
    // Hiding the arrowhead is better than having no words.
    if form == Form::Brief { room + 10.0 } else { room }
}

/// Returns the area of a token around a point, moved sideways into the room for messages.
pub fn inside(sheet: &Sheet<'_>, at: Point, size: Point) -> Rect {
    let room = sheet.seating.message_area();
    let x = bounded(at.x, room.left + size.x / 2.0, room.right - size.x / 2.0);
    Rect::around(point(x, at.y), size.x, size.y)
}
