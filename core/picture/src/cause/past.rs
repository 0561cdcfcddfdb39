//! The past messages that a stop can show. Their number depends on the links, and not on the length of the run.

use alloc::sync::Arc;
use alloc::vec::Vec;

use raft_core::{Note, ServerId, Time};
use raft_sim_engine::world::World;
use raft_sim_engine::world::event_log::{Record, Trip, What};
use raft_sim_engine::world::network::{Flight, Place};
use raft_sim_scenario::MessageKind;

use super::EndedMessage;
use crate::moment::{MessageState, request_of};

/// The part of a story in which a message travelled.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum Period {
    BeforeStop,
    SinceStop,
    /// Since the previous stop, and since the latest fault or new request, which changes the subject.
    Latest,
}

/// The start of a server's latest election or pre-vote.
#[derive(Clone, Copy, Debug)]
struct Round {
    candidate: ServerId,
    is_pre_vote: bool,
    first_message: u64,
}

/// The messages of a story so far. Those with the same link, kind and outcome are of one *sort*, of which it keeps the
/// latest message and the first since the previous stop.
#[derive(Clone, Debug, Default)]
pub struct PastMessages {
    pub(super) ended: Vec<(EndedMessage, Period)>,
    rounds: Vec<Round>,
    /// The ID of the first message after the previous stop. IDs count from 1, in the order of sending.
    first_since_stop: u64,
    /// The ID of the first message of [`Period::Latest`].
    first_of_latest: u64,
    /// The winner of an election in the latest period.
    pub(super) winner: Option<ServerId>,
    /// The leader that has committed an entry in the latest period.
    pub(super) committer: Option<ServerId>,
    /// The latest message that has arrived, with the time of its arrival.
    last_arrival: Option<(Trip, Time)>,
}

impl PastMessages {
    /// Adds a move that has led to this world. `first_sent` is the number of its first new message, `flights` has the
    /// messages that its records name, and `recent` the latest records of the story.
    pub fn add(
        &mut self,
        world: &World,
        records: &[Record],
        flights: &[Arc<Flight>],
        first_sent: u64,
        recent: &[Record],
    ) {
        for Record { what, at, .. } in records {
            if let What::Arrived(trip) = what {
                self.last_arrival = Some((*trip, *at));
            }

            match what {
                What::Arrived(trip) | What::Waits(trip) | What::Lost(trip, _) => {
                    let Some(flight) = flights.iter().find(|flight| flight.id == trip.id) else { continue };
                    let is_lost = matches!(what, What::Lost(..));
                    self.keep(EndedMessage::new(world, flight, is_lost, records, recent));
                }
                What::Decided(id, note @ (Note::Campaigns { .. } | Note::AsksFirst { .. })) => {
                    let is_pre_vote = matches!(note, Note::AsksFirst { .. });
                    self.rounds.retain(|round| round.candidate != *id || round.is_pre_vote != is_pre_vote);
                    self.rounds.push(Round { candidate: *id, is_pre_vote, first_message: first_sent });
                }
                What::Decided(id, Note::Leads { .. }) => self.winner = Some(*id),
                What::Decided(id, Note::Commits { .. }) => self.committer = Some(*id),
                What::Asks { tries: 1, .. }
                | What::Wants(..)
                | What::Crashed(..)
                | What::Restarted(_)
                | What::Paused(_)
                | What::Cut(_)
                | What::Partitioned(_)
                | What::Healed(_) => self.start_period(Period::SinceStop, first_sent),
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
    fn start_period(&mut self, at_most: Period, next_message: u64) {
        for (_, period) in &mut self.ended {
            *period = at_most.min(*period);
        }
        self.first_of_latest = next_message;
        self.winner = None;
        self.committer = None;
    }

    /// Adds a message, and forgets the others of its sort except the first one since the previous stop.
    fn keep(&mut self, new: EndedMessage) {
        let mut has_first = false;
        self.ended.retain(|(old, period)| {
            // A message that has waited at a paused server ends a second time.
            if old.flight.id == new.flight.id {
                return false;
            }
            if !is_same_sort(old, &new) {
                return true;
            }

            let is_first = !has_first && *period > Period::BeforeStop;
            has_first |= is_first;
            is_first
        });
        self.ended.push((new, Period::Latest));
    }

    /// Returns true for the message whose arrival has led to a stop at this time, and for the reply to it. That arrival
    /// has ended the stop's `when`, or was delivered by its step.
    pub(super) fn is_trigger(&self, message: &MessageState<'_>, now: Time) -> bool {
        let Some((trip, _)) = self.last_arrival.filter(|(_, at)| *at == now) else { return false };
        let is_on_way_back = (message.from, message.to) == (trip.to, trip.from) && !message.has_ended;
        let is_its_reply = is_on_way_back && message.is_reply() && request_of(message.kind) == trip.kind;
        message.id == trip.id || is_its_reply
    }

    /// Returns true if a message on its way only repeats entries that have just arrived.
    pub(super) fn is_repetition(&self, flight: &Flight) -> bool {
        if flight.kind() != MessageKind::Append || flight.held.is_some() {
            return false;
        }

        let arrived = self.ended.iter().filter(|(message, period)| *period == Period::Latest && !message.is_lost);
        let mut trips = arrived.map(|(message, _)| message.flight.trip());
        trips.any(|trip| trip.from == flight.from && trip.to == flight.to && trip.gist == flight.trip().gist)
    }

    /// Returns the period of a message in flight. Only a held one can belong to an earlier period.
    pub(super) fn period_of(&self, flight: &Flight) -> Period {
        if flight.held.is_none() || flight.id >= self.first_of_latest {
            Period::Latest
        } else if flight.id >= self.first_since_stop {
            Period::SinceStop
        } else {
            Period::BeforeStop
        }
    }

    /// Returns true if the server that asks has begun another election since this message was sent.
    pub(super) fn is_outdated(&self, message: &MessageState<'_>) -> bool {
        let asker = message.asker();
        let is_pre_vote = request_of(message.kind) == MessageKind::PreVote;
        let mut rounds = self.rounds.iter().filter(|round| round.is_pre_vote == is_pre_vote);
        rounds.any(|round| Place::Server(round.candidate) == asker && message.id < round.first_message)
    }
}

fn is_same_sort(one: &EndedMessage, other: &EndedMessage) -> bool {
    (one.flight.from, one.flight.to) == (other.flight.from, other.flight.to)
        && one.flight.kind() == other.flight.kind()
        && one.is_lost == other.is_lost
        && one.is_refusal == other.is_refusal
        && one.is_routine == other.is_routine
        && one.is_news == other.is_news
}
