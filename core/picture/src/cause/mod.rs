//! The messages that a stop shows: those that caused it, although most of them have arrived.
//!
//! - `ended` describes a message whose flight is over, and says which messages are news.
//! - `past` remembers the latest messages of each link while a story runs.
//! - `choice` selects among them as the author's `point messages` says.
//! - `guess` selects for a stop without such a line.

mod ended;
mod past;
mod choice;
mod guess;

use alloc::vec::Vec;

use raft_core::{Position, ServerId};
use raft_sim_engine::world::World;
use raft_sim_engine::world::network::{Flight, Place};
use raft_sim_scenario::MessageKind;
use raft_sim_scenario::text::Text;

use crate::moment::{MessageState, Moment, Pointed, message_state, request_of};
pub use choice::Candidates;
use ended::EndedMessage;
pub use past::PastMessages;

/// The messages that a stop is about. The default has none.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Cause {
    ended: Vec<EndedMessage>,
    /// In ascending order, because a load can have thousands.
    in_flight: Vec<u64>,
    /// The last entry of each candidate, from its vote request. The reply does not contain it.
    last_entries: Vec<(Place, Position)>,
    /// True if the author has chosen whatever was in flight. These messages keep their look from the sandbox.
    has_all_flights: bool,
}

impl Cause {
    /// Adds a message that is in flight.
    pub fn add_flight(&mut self, id: u64) {
        if let Err(index) = self.in_flight.binary_search(&id) {
            self.in_flight.insert(index, id);
        }
    }

    /// Returns true if a message belongs to it.
    pub fn has(&self, id: u64) -> bool {
        self.in_flight.binary_search(&id).is_ok() || self.ended_flight(id).is_some()
    }

    /// Returns one of its messages that has arrived or was lost.
    pub fn ended_flight(&self, id: u64) -> Option<&Flight> {
        self.ended.iter().map(|message| &*message.flight).find(|flight| flight.id == id)
    }

    fn last_entry_of(&self, candidate: Place) -> Option<Position> {
        let (_, position) = self.last_entries.iter().rfind(|(other, _)| *other == candidate)?;
        Some(*position)
    }
}

impl<'a> Moment<'a> {
    /// Shows the cause of a stop, and tucks the other messages away.
    pub fn show_cause(&mut self, world: &World, cause: &'a Cause) {
        self.tuck_away(&|message| !cause.has(message.id));
        // A message that has waited at a paused server is in flight again when that resumes.
        self.messages.retain(|message| cause.ended_flight(message.id).is_none());
        for message in &cause.ended {
            self.insert_message(message.state(world));
        }
        self.mark_cause(cause);

        // The heading and the checks must not speak of messages that the stop hides.
        let is_as_in_sandbox = cause.has_all_flights && cause.ended.is_empty() && self.tucked_away.is_empty();
        if !is_as_in_sandbox {
            self.latest_request = None;
            self.checks.retain(|check| self.messages.iter().any(|message| checker_of(message) == Some(check.server)));
        }
    }

    /// Gives the visible messages, which all belong to the cause, their look.
    fn mark_cause(&mut self, cause: &Cause) {
        let are_all_routine = self.messages.iter().all(|message| message.is_routine);
        for message in &mut self.messages {
            if cause.has_all_flights && !message.has_ended {
                message.is_as_in_sandbox = true;
                message.is_named = are_all_routine || !message.is_routine;
                continue;
            }

            message.is_cause = true;
            // A repetition for a crashed server is routine only until a stop is about it.
            message.is_routine &= !message.is_repeat;
            if matches!(message.kind, MessageKind::VoteReply | MessageKind::PreVoteReply) {
                message.position = cause.last_entry_of(message.to);
            }
        }
    }

    /// Adds a message that has just reached its receiver.
    pub fn show_arrived(&mut self, world: &World, flight: &'a Flight) {
        let state = message_state(world, flight);
        self.messages.retain(|message| message.id != flight.id);
        self.insert_message(MessageState { share: 1.0, has_ended: true, is_held: false, cut_at: None, ..state });
    }

    /// Lets one message stand out, if the moment has it. The others become grey dots.
    pub fn single_out(&mut self, id: u64) {
        let Some(followed) = self.messages.iter().find(|message| message.id == id) else { return };
        self.checks.retain(|check| checker_of(followed) == Some(check.server));

        for message in &mut self.messages {
            message.is_followed = message.id == id;
            message.is_cause = message.is_followed;
            message.is_routine &= !(message.is_followed && message.is_repeat);
            message.is_named = false;
            message.is_aside = !message.is_followed;
            message.is_muted = !message.is_followed;
        }
        self.latest_request = None;
    }

    /// Hides some messages until the reader asks for them.
    pub fn tuck_away(&mut self, is_other: &dyn Fn(&MessageState<'_>) -> bool) {
        self.tucked_away.extend(self.messages.iter().filter(|message| is_other(message)));
        self.messages.retain(|message| !is_other(message));
        self.other_messages = self.tucked_away.len();
    }

    /// Shows the messages that are tucked away, in the background.
    pub fn show_other_messages(&mut self) {
        for message in core::mem::take(&mut self.tucked_away) {
            self.insert_message(MessageState { is_aside: true, ..message });
        }
    }

    /// Returns the messages that the small panel of a figure draws as arrows on one line: the one that the stop points
    /// at, or else the largest group in its cause that has the same name and the same asker.
    pub(crate) fn figure_arrows(&self) -> Vec<&MessageState<'a>> {
        let mut arrows: Vec<_> = self.messages.iter().collect();
        if let Some(Pointed::Message(id)) = self.pointed {
            arrows.retain(|message| message.id == id);
            return arrows;
        }

        arrows.retain(|message| {
            message.is_subject() && !message.is_stopped() && request_of(message.kind) != MessageKind::Request
        });

        let group_of = |message: &MessageState<'_>| (message.kind, message.agrees, message.asker());
        let group_size =
            |member: &&MessageState<'_>| arrows.iter().filter(|other| group_of(other) == group_of(member)).count();
        let largest_group = arrows.iter().copied().max_by_key(group_size).map(group_of);
        arrows.retain(|message| Some(group_of(message)) == largest_group);
        arrows
    }

    /// Returns the name of the arrows in the panel of a figure.
    pub fn name_of_arrows(&self) -> Option<Text> {
        let message = *self.figure_arrows().first()?;
        let request = crate::text::request(message.kind);
        let name = match (message.is_reply(), message.agrees) {
            _ if !self.parts.has(crate::moment::RaftPart::Names) => crate::parts::name_of_message(message, self.parts),
            (false, _) => crate::parts::name_of_message(message, self.parts),
            (true, Some(true)) => text!("{request} replies that say yes", request),
            (true, Some(false)) => text!("{request} replies that say no", request),
            (true, None) => text!("{request} reply", request),
        };

        // The arrows of some refusals would hide that another server has said yes.
        let dissents = |other: &&MessageState<'_>| {
            other.is_subject() && (other.kind, other.to) == (message.kind, message.to) && other.agrees != message.agrees
        };
        let servers = Text::list(self.messages.iter().filter(dissents).map(|other| other.from));
        Some(if servers.is_empty() {
            name
        } else {
            text!("{arrows}; not drawn: the opposite reply of {servers}", arrows = name, servers)
        })
    }

    pub(crate) fn insert_message(&mut self, message: MessageState<'a>) {
        let index = self.messages.partition_point(|earlier| earlier.id < message.id);
        self.messages.insert(index, message);
    }
}

/// Returns the follower that has made the consistency check of this message's exchange.
fn checker_of(message: &MessageState<'_>) -> Option<ServerId> {
    if !matches!(request_of(message.kind), MessageKind::Append | MessageKind::Heartbeat | MessageKind::Stream) {
        return None;
    }
    if message.is_reply() {
        return message.from.server();
    }
    let has_arrived = message.has_ended && !message.is_lost;
    if has_arrived { message.to.server() } else { None }
}
