//! The messages of a story, and the choice of those that its sequence diagram shows.
//!
//! A message is shown if it brings news, or if a stop is about it. A request and its reply are shown together. The
//! others are *idle*: heartbeats and repetitions that change nothing, and their replies.

use alloc::vec::Vec;

use raft_core::{AppendRefusal, Note, Time, VoteRefusal, compact};
use raft_sim_engine::world::World;
use raft_sim_engine::world::event_log::{Record, Trip, What};
use raft_sim_engine::world::network::{Flight, Parcel, Reply};
use raft_sim_picture::cause::Cause;
use raft_sim_picture::stroke::Stroke;
use raft_sim_scenario::MessageKind;
use raft_sim_scenario::text::Text;

use crate::message::{outcome, value_of};
use crate::storyboard::Move;

/// The number of earlier messages among which one looks for an equal message.
const MAX_LOOK_BACK: usize = 200;

/// A message of the story.
pub(in crate::export) struct Sent {
    pub trip: Trip,
    /// `None` if it is still in flight when the story ends.
    pub end: Option<SentEnd>,
    /// The index of its request among all messages, and the same for its first reply.
    pub request: Option<usize>,
    pub reply: Option<usize>,
    pub is_shown: bool,
}

/// The arrival or the loss of a message.
#[derive(Clone, Copy)]
pub(in crate::export) struct SentEnd {
    /// The index of its move.
    pub step: usize,
    pub at: Time,
    pub is_lost: bool,
}

/// Returns the messages in the order of their ends, and then those that stay in flight.
pub(in crate::export) fn of(moves: &[Move], in_flight: Vec<Trip>, causes: &[&Cause]) -> Vec<Sent> {
    let mut all: Vec<Sent> = Vec::new();
    for (index, step) in moves.iter().enumerate() {
        for (&trip, is_lost) in step.records.iter().filter_map(|record| record.what.ended_trip()) {
            let is_shown = if is_lost { is_worth_losing(&trip, &all) } else { brings_news(&trip, &step.records) };
            all.push(Sent {
                trip,
                end: Some(SentEnd { step: index, at: step.at, is_lost }),
                request: None,
                reply: None,
                is_shown,
            });
        }
    }
    for trip in in_flight {
        let is_shown = !is_periodic(trip.kind) || has_new_entries(&trip, &all);
        all.push(Sent { trip, end: None, request: None, reply: None, is_shown });
    }

    for message in &mut all {
        message.is_shown |= causes.iter().any(|cause| cause.has(message.trip.id));
    }
    join_replies(&mut all);

    // A story that has only heartbeats is about them.
    if !all.iter().any(|message| message.is_shown) {
        all.iter_mut().for_each(|message| message.is_shown = true);
    }
    all
}

/// Joins each reply with its request, and shows all messages of a request if it shows one.
fn join_replies(all: &mut [Sent]) {
    let mut in_sending_order: Vec<(u64, usize)> = all.iter().map(|message| message.trip.id).zip(0..).collect();
    compact::sort_by_key(&mut in_sending_order, |(id, _)| *id);
    // A request is missing if it has arrived before the first move, or if a load hides it.
    let index_of = |id| Some(in_sending_order[in_sending_order.binary_search_by_key(&id, |(id, _)| *id).ok()?].1);

    for &(_, index) in &in_sending_order {
        let Some(request) = all[index].trip.request.and_then(index_of) else { continue };
        all[index].request = Some(request);
        all[request].reply.get_or_insert(index);
        all[request].is_shown |= all[index].is_shown;
    }

    for index in 0..all.len() {
        all[index].is_shown |= all[index].request.is_some_and(|request| all[request].is_shown);
    }
}

/// Returns true for the kinds of messages that a leader and its followers exchange for ever.
fn is_periodic(kind: MessageKind) -> bool {
    use MessageKind::*;
    matches!(kind, Heartbeat | HeartbeatReply | Append | AppendReply | Stream | StreamAck)
}

/// Returns true if the loss of a message is news.
fn is_worth_losing(trip: &Trip, earlier: &[Sent]) -> bool {
    if is_periodic(trip.kind) {
        return has_new_entries(trip, earlier);
    }
    matches!(Stroke::of(trip.kind), Stroke::Vote | Stroke::Client) || !repeats_loss(trip, earlier)
}

/// Returns true if the previous message of this kind on this link was equal, and was lost too. A leader repeats a
/// snapshot for as long as its follower is away.
fn repeats_loss(trip: &Trip, earlier: &[Sent]) -> bool {
    let is_alike =
        |Sent { trip: other, .. }: &&Sent| (other.from, other.to, other.kind) == (trip.from, trip.to, trip.kind);
    let previous = earlier.iter().rev().take(MAX_LOOK_BACK).find(is_alike);
    previous.is_some_and(|sent| sent.trip.gist == trip.gist && sent.end.is_some_and(|end| end.is_lost))
}

/// Returns true if a message has entries, and is not a repetition of an earlier one.
fn has_new_entries(trip: &Trip, earlier: &[Sent]) -> bool {
    let is_equal =
        |Sent { trip: other, .. }: &Sent| other.from == trip.from && other.to == trip.to && other.gist == trip.gist;
    trip.gist.first().is_some() && !earlier.iter().rev().take(MAX_LOOK_BACK).any(is_equal)
}

/// Returns false for a periodic message that changes nothing. `records` are those of the move in which it arrives.
pub(in crate::export) fn brings_news(trip: &Trip, records: &[Record]) -> bool {
    let changes_receiver = |record: &Record| {
        use Note::*;
        let What::Decided(_, note) = &record.what else { return false };
        let changes_role = matches!(note, StepsDown { .. } | Follows { .. } | AdoptsTerm { .. });
        let changes_log = matches!(note, Stores { .. } | RefusesAppend { .. });
        changes_role || changes_log || matches!(note, Matches { .. } | Backtracks { .. } | AnswersRead { .. })
    };
    !is_periodic(trip.kind) || records.iter().any(changes_receiver)
}

/// Returns the reason why a reply refuses an AppendEntries. Only the follower's record has it.
pub(super) fn reason_for_refusing(reply: &Sent, request: &Sent, moves: &[Move]) -> Option<Text> {
    if reply.trip.kind != MessageKind::AppendReply || reply.request.is_none() || reply.trip.gist.agrees() != Some(false)
    {
        return None;
    }
    moves[request.end?.step].records.iter().find_map(|record| match &record.what {
        What::Decided(_, Note::RefusesAppend { reason: AppendRefusal::StaleTerm { .. }, .. }) => {
            Some(text!("stale term"))
        }
        What::Decided(_, Note::RefusesAppend { .. }) => Some(text!("log mismatch")),
        _ => None,
    })
}

/// Returns the words for what a message carries: its only entry, an operation, a result, or the reason for refusing a
/// vote or a chunk. They can be empty.
pub(super) fn load(world: &World, flight: &Flight) -> Text {
    use raft_core::Message::{AppendEntries, PieceAccepted, PreVoteReply, RequestVoteReply, StreamEntries};
    match &flight.parcel {
        Parcel::Raft(envelope) => match &envelope.message {
            AppendEntries { entries, .. } | StreamEntries { entries, .. } if entries.len() == 1 => {
                value_of(world, &entries[0])
            }
            RequestVoteReply { refused: Some(reason) } | PreVoteReply { refused: Some(reason), .. } => match reason {
                VoteRefusal::StaleTerm { .. } => text!("stale term"),
                VoteRefusal::AlreadyVoted { .. } => text!("already voted"),
                VoteRefusal::LogBehind { .. } => text!("log is behind"),
                VoteRefusal::HearsLeader { .. } | VoteRefusal::Removed { .. } => Text::default(),
            },
            PieceAccepted { received, .. } if flight.parcel.agrees() == Some(false) => {
                text!("has {n} bytes", n = *received)
            }
            _ => Text::default(),
        },
        Parcel::Request { operation, .. } => Text::verbatim(operation),
        Parcel::Answer { reply: Reply::Outcome(result), .. } => outcome(result),
        Parcel::Answer { reply: Reply::NotLeader(_), .. } => text!("not the leader"),
        Parcel::Program { .. } => Text::default(),
    }
}
