//! Messages of one kind that are close together on one link. They share a token, which has their count.

use alloc::vec::Vec;

use raft_sim_scenario::MessageKind;

use super::way::is_link_cut;
use crate::marks::Colour;
use crate::moment::{MessageState, request_of};
use crate::parts::Sheet;
use crate::seating::Track;

/// The distance that two messages on one line need for tokens of their own, if they flew at a steady speed.
const TOKEN_DISTANCE: f64 = 90.0;

/// The distance between the two directions of a line in a ring, if a still shows both.
const DIRECTION_GAP: f64 = 14.0;

/// The messages of one token.
pub struct Queue<'m> {
    /// The messages, in the order of sending. There is at least one.
    pub messages: Vec<&'m MessageState<'m>>,
    pub track: Track,
}

impl<'m> Queue<'m> {
    pub fn of_one(sheet: &Sheet<'_>, message: &'m MessageState<'m>) -> Queue<'m> {
        Queue { messages: Vec::from([message]), track: track(sheet, message) }
    }

    pub fn first(&self) -> &'m MessageState<'m> {
        self.messages[0]
    }

    pub fn colour(&self) -> Colour {
        if self.first().is_aside { Colour::Soft } else { Colour::of(self.first().term) }
    }

    /// Returns true if both queues travel on the same line, in the same direction.
    pub fn shares_line_with(&self, other: &Queue<'_>) -> bool {
        (self.first().from, self.first().to, self.track) == (other.first().from, other.first().to, other.track)
    }

    fn takes(&self, sheet: &Sheet<'_>, message: &MessageState<'_>) -> bool {
        let first = self.first();
        let state = |it: &MessageState<'_>| (it.from, it.to, it.agrees, it.is_held, it.has_ended);
        if state(first) != state(message) || !is_same_broadcast(first, message) {
            return false;
        }
        first.is_held || first.has_ended || first.has_words() && are_close(sheet, first, message)
    }
}

/// Returns true if the tokens of two messages on one line would touch.
fn are_close(sheet: &Sheet<'_>, one: &MessageState<'_>, other: &MessageState<'_>) -> bool {
    // A branch has room for only one token.
    if !sheet.seating.is_spread {
        return true;
    }
    let length = sheet.seating.route(one.from, one.to, false).map_or(0.0, |line| line.length());
    (one.share - other.share).abs() * length < TOKEN_DISTANCE
}

/// Returns true if two messages must have the same form.
pub fn is_same_broadcast(one: &MessageState<'_>, other: &MessageState<'_>) -> bool {
    let key = |it: &MessageState<'_>| (it.asker(), it.kind, it.term, it.has_words(), it.is_aside, it.never_arrives());
    key(one) == key(other) && one.program_kind() == other.program_kind()
}

pub fn track(sheet: &Sheet<'_>, message: &MessageState<'_>) -> Track {
    let is_cut_one_way = is_link_cut(sheet, message.from, message.to) && !is_link_cut(sheet, message.to, message.from);
    if is_cut_one_way && sheet.view.is_moving {
        let mut track = sheet.track_of_cut();
        // A reply runs against the direction of its line, so its right is the line's left.
        if sheet.seating.is_spread && message.asker() != message.from {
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
        match queues.iter_mut().find(|queue| queue.takes(sheet, message)) {
            Some(queue) => queue.messages.push(message),
            None => queues.push(Queue::of_one(sheet, message)),
        }
    }
    // Without motion, only its own arrow tells where a token goes. A stream's entries stay in their pipe.
    if !sheet.view.is_moving && sheet.moment.streams.is_empty() {
        if sheet.seating.is_spread {
            separate_directions(&mut queues);
        } else {
            separate_branches(sheet, &mut queues);
        }
    }
    queues
}

/// Moves both directions of a line in the ring to their right.
fn separate_directions(queues: &mut [Queue<'_>]) {
    for n in 0..queues.len() {
        let own = queues[n].first();
        if queues.iter().any(|other| (other.first().from, other.first().to) == (own.to, own.from)) {
            let direction = if own.asker() == own.from { 1.0 } else { -1.0 };
            queues[n].track.aside += direction * DIRECTION_GAP / 2.0;
        }
    }
}

/// Gives each queue a branch of its own in the row of the server that is asked, under the start of that row's trunk.
fn separate_branches(sheet: &Sheet<'_>, queues: &mut [Queue<'_>]) {
    for seat in &sheet.seating.servers {
        let is_asker = |queue: &Queue<'_>| queue.first().asker().server() == Some(seat.id);
        let is_asked = |queue: &Queue<'_>| queue.first().asked().server() == Some(seat.id);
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
