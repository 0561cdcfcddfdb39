//! A *queue* is messages of one kind that are close together on one link. They share a token, which has their count.
//!
//! Each queue also gets its [`Track`], which keeps its line apart from the others. On a ring (`is_on_ring`), the two
//! directions of a link part like the lanes of a road. In straight rows, the sender of the requests, the *asker*, has a
//! vertical *trunk*, and the horizontal *branches* from there to each row move apart.

use alloc::vec::Vec;

use raft_core::RoleName;
use raft_sim_engine::world::network::Place;
use raft_sim_scenario::MessageKind;

use super::way::{has_passed_cut, is_link_cut};
use crate::marks::{Colour, hue};
use crate::moment::{MessageState, request_of};
use crate::motion::Track;
use crate::parts::Sheet;

/// The distance that two messages on one line need for tokens of their own, if they flew at a steady speed.
const TOKEN_DISTANCE: f64 = 90.0;

/// The least distance between the two directions of a line in a ring. Larger servers have room for more.
const DIRECTION_GAP: f64 = 14.0;

/// The width of the *lane* (the room for messages) from which a token fits on a branch. In a narrower lane, it stays on
/// the trunk, and a branch that moves aside would drag it up or down.
const LANE_WITH_BRANCHES: f64 = 80.0;

/// The share of a message's flight in which the line of the other direction makes way for it, or returns.
const PARTING: f64 = 0.1;

/// The messages of one token.
pub struct Queue<'m> {
    /// The messages, in the order of sending. There is at least one.
    pub messages: Vec<&'m MessageState<'m>>,
    pub track: Track,
    /// The distance to the line of the other direction, if the ring has one.
    pub direction_gap: Option<DirectionGap>,
    /// True if it is grey and has a thin arrow: it plays no part in the story, or its link has been cut since.
    pub is_faded: bool,
    /// The number of its term's colour.
    hue: u8,
}

/// The distance between the two lines of a link.
#[derive(Clone, Copy)]
pub struct DirectionGap {
    pub width: f64,
    /// The share of this width by which the lines have parted.
    pub opening: f64,
}

impl<'m> Queue<'m> {
    pub fn of_one(sheet: &Sheet<'_>, message: &'m MessageState<'m>) -> Queue<'m> {
        let is_faded = message.is_aside || has_passed_cut(sheet, message);
        let hue = hue(message.term);
        Queue { messages: Vec::from([message]), track: track(sheet, message), direction_gap: None, is_faded, hue }
    }

    pub fn first(&self) -> &'m MessageState<'m> {
        self.messages[0]
    }

    pub fn colour(&self) -> Colour {
        if self.is_faded { Colour::Soft } else { Colour::Term(self.hue) }
    }

    /// Returns true if both queues travel on the same line, in the same direction.
    pub fn shares_line_with(&self, other: &Queue<'_>) -> bool {
        (self.first().from, self.first().to, self.track) == (other.first().from, other.first().to, other.track)
    }

    /// Moves its line aside if some of these messages travel in the other direction.
    pub fn keep_right(&mut self, sheet: &Sheet<'_>, messages: &[&MessageState<'_>]) {
        let own = self.first();
        let opening = opening(sheet, own, messages);
        if opening <= 0.0 {
            return;
        }

        // A line points away from its asker, so the right of a reply is the left of its line.
        let side = if own.asker() == own.from { 1.0 } else { -1.0 };
        if sheet.seating.is_on_ring {
            let width = DIRECTION_GAP.max(0.7 * sheet.seating.half.y);
            self.track.aside += side * opening * width / 2.0;
            self.direction_gap = Some(DirectionGap { width, opening });
        } else if sheet.askers.len() <= 1 && sheet.seating.lane >= LANE_WITH_BRANCHES {
            // The branch splits into two, one for each direction. With several askers, a row has no room for that.
            self.track.aside += side * opening * sheet.branch_offset(1, 2);
        }
    }

    /// Returns true if a message can share this queue's token.
    fn accepts(&self, sheet: &Sheet<'_>, message: &MessageState<'_>) -> bool {
        let first = self.first();
        let state =
            |message: &MessageState<'_>| (message.from, message.to, message.agrees, message.is_held, message.has_ended);
        if state(first) != state(message) || !is_same_broadcast(first, message) {
            return false;
        }

        let motion = sheet.view.motion;
        if sheet.view.is_moving
            && let Some(own) = motion.earlier(message)
        {
            // A message that is under way stays with its token. Otherwise, it would jump to another one.
            let shared_token = motion.earlier(first).is_some_and(|ahead| ahead.first_of_token == own.first_of_token);
            return shared_token && first.has_words();
        }

        let is_resting = first.is_held || first.has_ended;
        is_resting || (first.has_words() && are_close(sheet, first, message))
    }
}

/// Returns true if the tokens of two messages on one line would touch.
fn are_close(sheet: &Sheet<'_>, one: &MessageState<'_>, other: &MessageState<'_>) -> bool {
    let apart = (one.share - other.share).abs();
    if !sheet.seating.is_on_ring {
        // A branch has room for only one resting token, and a trunk for few moving ones. In a narrow lane, their count
        // would leave no room for their words.
        let has_room_for_count = sheet.seating.lane >= LANE_WITH_BRANCHES || sheet.is_busy();
        return !sheet.view.is_moving || (apart < 0.5 && has_room_for_count);
    }

    let line_length = sheet.seating.route(one.from, one.to, false).map_or(0.0, |line| line.length());
    apart * line_length < TOKEN_DISTANCE
}

/// Returns the share by which the two directions of a message's link have parted. They do so gradually in motion.
fn opening(sheet: &Sheet<'_>, own: &MessageState<'_>, messages: &[&MessageState<'_>]) -> f64 {
    let opposite = messages.iter().filter(|other| (other.from, other.to) == (own.to, own.from));
    if !sheet.view.is_moving {
        return if opposite.count() > 0 { 1.0 } else { 0.0 };
    }
    // A cut direction has a line of its own, and if both are cut, their messages never meet.
    if is_link_cut(sheet, own.from, own.to) || is_link_cut(sheet, own.to, own.from) {
        return 0.0;
    }

    let campaigns = |endpoint: Place| {
        let server = endpoint.server().and_then(|id| sheet.moment.server(id));
        server.is_some_and(|server| matches!(server.role, RoleName::Candidate | RoleName::PreCandidate))
    };
    // Between two candidates, and on a ring under load, the lines stay apart, or they would part and join all the time.
    let are_rivals = campaigns(own.from) && campaigns(own.to);
    if are_rivals || (sheet.is_busy() && sheet.seating.is_on_ring) {
        return 1.0;
    }

    // The gap opens at the start of an oncoming message's flight, and closes at its end.
    opposite.map(|other| other.share.min(1.0 - other.share) / PARTING).fold(0.0, f64::max).min(1.0)
}

/// Returns true if two messages must have the same form.
pub fn is_same_broadcast(one: &MessageState<'_>, other: &MessageState<'_>) -> bool {
    let key = |message: &MessageState<'_>| {
        (message.asker(), message.kind, message.term, message.has_words(), message.is_aside, message.never_arrives())
    };
    key(one) == key(other) && one.program_kind() == other.program_kind()
}

/// Returns the track of a message before it makes way for others.
pub fn track(sheet: &Sheet<'_>, message: &MessageState<'_>) -> Track {
    let is_cut_one_way = is_link_cut(sheet, message.from, message.to) && !is_link_cut(sheet, message.to, message.from);
    if is_cut_one_way && sheet.view.is_moving {
        let mut track = sheet.track_of_cut();
        // A reply runs against the direction of its line, so its right is the line's left.
        if sheet.seating.is_on_ring && message.asker() != message.from {
            track.aside = -track.aside;
        }
        track
    } else if is_beside_stream(sheet, message) {
        sheet.track_beside_stream(message.asker())
    } else {
        sheet.track_of(message.asker())
    }
}

fn is_beside_stream(sheet: &Sheet<'_>, message: &MessageState<'_>) -> bool {
    sheet.moment.is_streaming && request_of(message.kind) == MessageKind::Heartbeat
}

/// Groups messages into queues.
pub fn all<'m>(sheet: &Sheet<'_>, messages: &[&'m MessageState<'m>]) -> Vec<Queue<'m>> {
    let mut queues: Vec<Queue<'m>> = Vec::new();
    for message in messages {
        match queues.iter_mut().find(|queue| queue.accepts(sheet, message)) {
            Some(queue) => queue.messages.push(message),
            None => queues.push(Queue::of_one(sheet, message)),
        }
    }

    // A stream is drawn as a pipe, which its messages must not leave, so no line moves aside.
    if !sheet.moment.streams.is_empty() {
        return queues;
    }
    if sheet.seating.is_on_ring || sheet.view.is_moving {
        for queue in &mut queues {
            queue.keep_right(sheet, messages);
        }
    } else {
        separate_branches(sheet, &mut queues);
    }
    queues
}

/// Gives each queue a branch of its own in the row of the server that is asked. The branches count from the top.
fn separate_branches(sheet: &Sheet<'_>, queues: &mut [Queue<'_>]) {
    for seat in &sheet.seating.servers {
        let is_asker = |queue: &Queue<'_>| queue.first().asker().server() == Some(seat.id);
        let is_asked = |queue: &Queue<'_>| queue.first().asked().server() == Some(seat.id);

        // The server's own requests share branch 0.
        let mut next = usize::from(queues.iter().any(is_asker));
        let count = next + queues.iter().filter(|queue| is_asked(queue)).count();
        for queue in queues.iter_mut() {
            if is_asker(queue) {
                queue.track.at_asker = sheet.branch_offset(0, count);
            } else if is_asked(queue) {
                queue.track.aside = sheet.branch_offset(next, count);
                next += 1;
            }
        }
    }
}
