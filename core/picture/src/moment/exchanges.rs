//! The facts about messages that only the latest records know: whether a heartbeat repeats entries, when a link was
//! cut, and what has just arrived.
//!
//! The records are sorted by time. A *share* is the part of its way that a message has covered, from 0 to 1.

use alloc::vec::Vec;

use raft_core::{AppendRefusal, Index, Note, Time};
use raft_sim_engine::world::World;
use raft_sim_engine::world::event_log::{Record, Trip, What};
use raft_sim_engine::world::network::{Flight, Place};
use raft_sim_scenario::{MessageKind, Protocol};

use super::{ConsistencyCheck, Load, MessageState, Moment, request_of, share};
use crate::geometry::mix;

/// The number of records that a search looks at. It covers a write to nine servers.
pub const EXCHANGE_RECORDS: usize = 128;

/// The share of its way at which a message waits if it is held from the start: near its receiver.
const WAITING_SHARE: f64 = 0.8;

/// The number of flight times after its arrival for which a request is the latest one.
const REQUEST_STAYS: u64 = 2;

/// The number of flight times for which a rejection is recent: its own, the next request's, and that of its reply.
const REJECTION_STAYS: u64 = 3;

impl Moment<'_> {
    /// Adds what the records say about the messages, which are those of `flights` in the same order.
    pub(super) fn add_exchanges(&mut self, world: &World, flights: &[&Flight], records: &[Record]) {
        // In a crowd, no single message can be followed, and a search for each would slow the frames down.
        let searched = if flights.len() > EXCHANGE_RECORDS { &[] } else { records };
        for (message, flight) in self.messages.iter_mut().zip(flights) {
            add_recorded_facts(message, world, flight, searched);
        }

        let flight_time = world.settings().all().latency.end;
        self.latest_request = latest_request(world, records, Time(flight_time.0 * REQUEST_STAYS));
        if !self.has_load && self.protocol == Protocol::Raft {
            self.checks = unanswered_checks(recent_records(world, records, flight_time));
        }

        for record in recent_records(world, records, Time(flight_time.0 * REJECTION_STAYS)) {
            if let What::Decided(follower, Note::RefusesAppend { .. }) = record.what {
                self.rejecting_followers.push(follower);
            }
        }
    }
}

fn add_recorded_facts(message: &mut MessageState<'_>, world: &World, flight: &Flight, records: &[Record]) {
    let since_sent = records_since(records, flight.sent);

    if message.is_on_cut_link && !message.is_lost && !message.is_held {
        message.cut_at = Some(share_at_cut(flight, since_sent));
    }
    if was_held_halfway(flight, since_sent) {
        message.share = after_waiting(message.share);
        message.cut_at = message.cut_at.map(after_waiting);
    }

    message.is_repeat = is_repeat(world, &flight.trip(), since_sent);
    // A crashed server never acknowledges, so every heartbeat repeats the same entries for as long as it is down.
    let receiver = flight.to.server().and_then(|id| world.server(id));
    message.is_routine |= message.is_repeat && receiver.is_some_and(|server| !server.is_up());
}

fn records_since(records: &[Record], time: Time) -> &[Record] {
    &records[records.partition_point(|record| record.at < time)..]
}

fn releases(record: &Record, message: u64) -> bool {
    matches!(record.what, What::Released(trip) if trip.id == message)
}

impl ConsistencyCheck {
    /// Returns the check of the request whose arrival is the first record, if it was refused or has added entries.
    pub fn of(records: &[Record]) -> Option<ConsistencyCheck> {
        let (arrival, later) = records.split_first()?;
        let What::Arrived(trip) = &arrival.what else { return None };
        let server = trip.to.server()?;

        let is_effect = |record: &&Record| record.event == arrival.event && record.what.ended_trip().is_none();
        for record in later.iter().take_while(is_effect) {
            let What::Decided(_, note) = &record.what else { continue };
            let (index, passes) = match note {
                Note::Stores { .. } => (Index(trip.gist.first()?.0 - 1), true),
                Note::RefusesAppend {
                    reason: AppendRefusal::Missing { previous, .. } | AppendRefusal::Conflict { previous, .. },
                    ..
                } => (previous.index, false),
                _ => continue,
            };
            // No entry comes before the first one.
            return (index > Index(0)).then_some(ConsistencyCheck { server, index, passes });
        }
        None
    }
}

/// Returns true if the records prove that a request with entries is a heartbeat. A leader sends new entries as soon as
/// it can, so a heartbeat has entries only if they are still unacknowledged.
pub fn is_repeat(world: &World, trip: &Trip, records: &[Record]) -> bool {
    // The writes of a load leave no records.
    let is_recorded = world.settings().all().load == 0 && world.protocol() == Protocol::Raft && !world.has_programs();
    if trip.kind != MessageKind::Append || !is_recorded {
        return false;
    }

    let since_sent = records_since(records, trip.sent);
    let when_sent = since_sent.iter().take_while(|record| record.at == trip.sent);
    let mut of_sender = when_sent.filter(|record| record.what.subject() == Some(trip.from)).peekable();
    let sent_only_heartbeats =
        of_sender.peek().is_some() && of_sender.all(|record| matches!(record.what, What::Heartbeats(_)));

    // Releasing a held message shifts its `sent`, which can then equal the time of a heartbeat by chance.
    sent_only_heartbeats && !since_sent.iter().any(|record| releases(record, trip.id))
}

/// Returns the share of its flight that a message had covered when its link was cut.
fn share_at_cut(flight: &Flight, since_sent: &[Record]) -> f64 {
    let Some((from, to)) = flight.from.server().zip(flight.to.server()) else { return 0.0 };
    let cut = since_sent.iter().find(|record| match &record.what {
        What::Cut(links) => links.contains(&(from, to)),
        What::Partitioned(groups) => groups.iter().any(|group| group.contains(&from) != group.contains(&to)),
        _ => false,
    });
    cut.map_or(0.0, |record| share(record.at.since(flight.sent), flight.due.since(flight.sent)))
}

/// Returns true if a message waits, or has waited, where the network stops those that it holds from the start. One that
/// the user holds in flight stays where it is.
fn was_held_halfway(flight: &Flight, since_sent: &[Record]) -> bool {
    let halfway = flight.sent + Time(flight.due.since(flight.sent).0 / 2);
    let mut at_halfway = records_since(since_sent, halfway).iter().take_while(|record| record.at == halfway);
    flight.held == Some(halfway) || at_halfway.any(|record| releases(record, flight.id))
}

/// Maps the second half of a flight to the way from the waiting place to the receiver.
fn after_waiting(share: f64) -> f64 {
    mix(WAITING_SHARE, 1.0, (2.0 * share - 1.0).max(0.0))
}

/// Returns the records of the last `span` of time. Many steps of a scenario can have the same time, so the result also
/// starts after the latest crash or start of an election.
pub(super) fn recent_records<'r>(world: &World, records: &'r [Record], span: Time) -> &'r [Record] {
    let is_current = |record: &&Record| {
        let changes_subject = matches!(record.what, What::Crashed(..) | What::Decided(_, Note::Campaigns { .. }));
        world.now().since(record.at) <= span && !changes_subject
    };
    let count = records.iter().rev().take(EXCHANGE_RECORDS).take_while(is_current).count();
    &records[records.len() - count..]
}

/// Rebuilds the latest request between servers that has arrived within `span` and is no heartbeat.
fn latest_request(world: &World, records: &[Record], span: Time) -> Option<MessageState<'static>> {
    let trip = recent_records(world, records, span).iter().rev().find_map(|record| {
        let What::Arrived(trip) = &record.what else { return None };
        // The messages of clients and of programs have no term.
        let is_of_raft = trip.gist.term().0 > 0;
        (is_of_raft && request_of(trip.kind) == trip.kind && !trip.is_routine).then_some(trip)
    })?;

    Some(MessageState { is_repeat: is_repeat(world, trip, records), ..ended_message(world, trip) })
}

/// Rebuilds a message whose flight is over, as far as its record tells.
pub(super) fn ended_message(world: &World, trip: &Trip) -> MessageState<'static> {
    let last = trip.gist.last();
    let mut message = MessageState::new(trip.id, trip.kind, trip.from, trip.to);
    message.term = trip.gist.term();
    message.has_ended = true;

    if let Some(first) = trip.gist.first() {
        message.load = Load::Range(first, last.index);
        if let Some(sender) = trip.from.server().and_then(|id| world.server(id))
            && sender.log().holds(last)
        {
            message.position = sender.log().position(Index(first.0 - 1));
        }
    } else if trip.kind == MessageKind::Snapshot {
        message.load = Load::Snapshot(last.index);
    } else if matches!(trip.kind, MessageKind::Vote | MessageKind::PreVote) {
        message.position = Some(last);
    }
    message
}

/// Returns the latest check of each server, unless its reply has reached the leader.
fn unanswered_checks(records: &[Record]) -> Vec<ConsistencyCheck> {
    let mut open: Vec<(ConsistencyCheck, Time)> = Vec::new();
    for (index, record) in records.iter().enumerate() {
        let What::Arrived(trip) = &record.what else { continue };
        if matches!(trip.kind, MessageKind::AppendReply | MessageKind::StreamAck) {
            open.retain(|(check, checked_at)| Place::Server(check.server) != trip.from || trip.sent < *checked_at);
        } else if let Some(check) = ConsistencyCheck::of(&records[index..]) {
            open.retain(|(earlier, _)| earlier.server != check.server);
            open.push((check, record.at));
        }
    }
    open.into_iter().map(|(check, _)| check).collect()
}
