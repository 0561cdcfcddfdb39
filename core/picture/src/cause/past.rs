//! The past messages that a stop can show. Their number depends on the links, and not on the length of the run.
//!
//! The story so far has three [`Period`]s. A fault or a new request changes the subject, and so begins the latest one:
//!
//! ```text
//! … BeforeStop … | previous stop | … SinceStop … | crash S1 | … Latest … | now
//! ```

use alloc::sync::Arc;
use alloc::vec::Vec;

use raft_core::{Note, ServerId, Time};
use raft_sim_engine::world::World;
use raft_sim_engine::world::event_log::{Record, What};
use raft_sim_engine::world::network::{Flight, Place};
use raft_sim_scenario::MessageKind;

use super::ended::EndedMessage;
use crate::moment::{MessageState, request_of};

/// The messages of a story so far. Of those that are [alike](EndedMessage::is_like), it keeps the latest, and the first
/// since the previous stop.
#[derive(Clone, Debug, Default)]
pub struct PastMessages {
    /// In the order of their ends.
    pub(super) messages: Vec<PastMessage>,
    /// The ID of the first message after the previous stop. IDs count from 1, in the order of sending.
    first_since_stop: u64,
    pub(super) latest: LatestPeriod,
    /// The latest election and the latest pre-vote of each server.
    rounds: Vec<Round>,
    last_arrival: Option<Arrival>,
}

#[derive(Clone, Debug)]
pub(super) struct PastMessage {
    pub ended: EndedMessage,
    pub period: Period,
}

/// The part of a story in which a message travelled.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum Period {
    BeforeStop,
    SinceStop,
    Latest,
}

/// The start of [`Period::Latest`], and its results.
#[derive(Clone, Debug, Default)]
pub(super) struct LatestPeriod {
    first_message: u64,
    /// The server that has won an election.
    pub winner: Option<ServerId>,
    /// The leader that has committed an entry.
    pub committer: Option<ServerId>,
}

/// The start of an election or a pre-vote.
#[derive(Clone, Copy, Debug)]
struct Round {
    candidate: ServerId,
    /// The kind of its requests.
    kind: MessageKind,
    first_message: u64,
}

#[derive(Clone, Copy, Debug)]
struct Arrival {
    message: u64,
    at: Time,
}

impl PastMessages {
    /// Adds a move that has led to this world. `flights` has the messages that its records name, and `first_message`
    /// is the ID of the first one that it sends.
    pub fn add(&mut self, world: &World, records: &[Record], flights: &[Arc<Flight>], first_message: u64) {
        for record in records {
            if let What::Arrived(trip) | What::Waits(trip) | What::Lost(trip, _) = &record.what
                && let Some(flight) = flights.iter().find(|flight| flight.id == trip.id)
            {
                let is_lost = matches!(record.what, What::Lost(..));
                self.keep(EndedMessage::new(world, flight, is_lost, records));
            }

            match record.what {
                What::Arrived(trip) => self.last_arrival = Some(Arrival { message: trip.id, at: record.at }),
                What::Decided(id, Note::Campaigns { .. }) => self.start_round(id, MessageKind::Vote, first_message),
                What::Decided(id, Note::AsksFirst { .. }) => self.start_round(id, MessageKind::PreVote, first_message),
                What::Decided(id, Note::Leads { .. }) => self.latest.winner = Some(id),
                What::Decided(id, Note::Commits { .. }) => self.latest.committer = Some(id),
                ref what if changes_subject(what) => self.start_period(Period::SinceStop, first_message),
                _ => {}
            }
        }
    }

    /// Keeps the latest arrival from counting as the trigger of a stop.
    pub fn forget_trigger(&mut self) {
        self.last_arrival = None;
    }

    /// Records that the story has passed a stop. All messages that have ended move to the period before it.
    pub fn pass_stop(&mut self, world: &World) {
        self.first_since_stop = world.flights_sent() + 1;
        self.start_period(Period::BeforeStop, self.first_since_stop);
    }

    /// Begins a new latest period. The messages that have ended move back to `at_most`, unless they are older.
    fn start_period(&mut self, at_most: Period, first_message: u64) {
        for message in &mut self.messages {
            message.period = message.period.min(at_most);
        }
        self.latest = LatestPeriod { first_message, winner: None, committer: None };
    }

    fn start_round(&mut self, candidate: ServerId, kind: MessageKind, first_message: u64) {
        self.rounds.retain(|round| round.candidate != candidate || round.kind != kind);
        self.rounds.push(Round { candidate, kind, first_message });
    }

    /// Adds a message, and forgets those like it except the first one since the previous stop.
    fn keep(&mut self, new: EndedMessage) {
        // A message that has waited at a paused server ends a second time.
        self.messages.retain(|old| old.ended.flight.id != new.flight.id);

        let first = self.messages.iter().find(|old| old.ended.is_like(&new) && old.period > Period::BeforeStop);
        let first = first.map(|old| old.ended.flight.id);
        self.messages.retain(|old| !old.ended.is_like(&new) || Some(old.ended.flight.id) == first);
        self.messages.push(PastMessage { ended: new, period: Period::Latest });
    }

    /// Returns true for the message whose arrival has led to a stop at this time, and for the reply to it. That arrival
    /// has ended the stop's `when`, or was delivered by its step.
    pub(super) fn is_trigger(&self, message: &MessageState<'_>, now: Time) -> bool {
        let Some(Arrival { message: trigger, at }) = self.last_arrival else { return false };
        at == now && (message.id == trigger || message.request == Some(trigger))
    }

    /// Returns true if a message on its way only repeats entries that have just arrived.
    pub(super) fn is_repetition(&self, flight: &Flight) -> bool {
        if flight.kind() != MessageKind::Append || flight.held.is_some() {
            return false;
        }

        let content = |flight: &Flight| (flight.from, flight.to, flight.trip().gist);
        let mut arrived = self.messages.iter().filter(|old| old.period == Period::Latest && !old.ended.is_lost);
        arrived.any(|old| content(&old.ended.flight) == content(flight))
    }

    /// Returns the period of a message in flight. Only a held one can belong to an earlier period.
    pub(super) fn period_of(&self, flight: &Flight) -> Period {
        if flight.held.is_none() || flight.id >= self.latest.first_message {
            Period::Latest
        } else if flight.id >= self.first_since_stop {
            Period::SinceStop
        } else {
            Period::BeforeStop
        }
    }

    /// Returns true if the server that asks has begun another election since this message was sent. Only another
    /// pre-vote outdates the messages of a pre-vote.
    pub(super) fn is_outdated(&self, message: &MessageState<'_>) -> bool {
        let is_pre_vote = request_of(message.kind) == MessageKind::PreVote;
        let kind = if is_pre_vote { MessageKind::PreVote } else { MessageKind::Vote };
        let is_of_asker = |round: &&Round| round.kind == kind && Place::Server(round.candidate) == message.asker();
        self.rounds.iter().find(is_of_asker).is_some_and(|round| message.id < round.first_message)
    }
}

/// Returns true for a fault, a repair or a new request.
fn changes_subject(what: &What) -> bool {
    let is_request = matches!(what, What::Asks { tries: 1, .. } | What::Wants(..));
    let is_of_server = matches!(what, What::Crashed(..) | What::Restarted(_) | What::Paused(_));
    let is_of_network = matches!(what, What::Cut(_) | What::Partitioned(_) | What::Healed(_));
    is_request || is_of_server || is_of_network
}
