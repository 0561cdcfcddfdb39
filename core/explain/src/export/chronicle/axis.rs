//! The positions of a story's moves on the axis of its sequence diagram.
//!
//! On an even axis, the flights that a story is about would be slivers between long waits, and moves by hand would
//! fall on one spot. So the axis counts in *flights*, the usual travel time of a message that the diagram shows:
//!
//! - Time runs evenly while such a message travels.
//! - A longer *wait* shrinks to one flight. If it was longer than two, the axis has a *break* there.
//! - A stop and a move by hand add half a flight.

use alloc::vec::Vec;

use raft_core::{Time, compact};
use raft_sim_engine::world::World;
use raft_sim_picture::sequence::AxisPosition;
use raft_sim_scenario::Network;

use super::traffic::Sent;
use crate::storyboard::Move;

/// The length of a flight in a story without one.
const DEFAULT_FLIGHT: Time = Time::millis(20);

/// The number of flights after which a message that is still on its way counts as a wait.
const MAX_BUSY_FLIGHTS: u64 = 2;

/// The moves on the axis.
#[derive(Clone, Debug)]
pub(super) struct Axis {
    /// The beginning, and then each move.
    pub steps: Vec<Step>,
    /// The middle of each wait that was longer than [`MAX_BUSY_FLIGHTS`].
    pub breaks: Vec<AxisPosition>,
    pub flight: AxisPosition,
}

/// A move on the axis.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Step {
    pub at: Time,
    pub position: AxisPosition,
    /// The position at which the story rests after the move.
    pub rest: AxisPosition,
    /// The number of events up to and including the move, and the same for the records and the sent messages.
    pub events: u64,
    pub records: usize,
    pub messages: u64,
    /// The index of the stop that the move reaches.
    pub stop: Option<usize>,
}

impl Axis {
    /// Gives each move its position. `first` is the world before them, and `last` the one after them.
    pub fn of(moves: &[Move], traffic: &[Sent], first: &World, last: &World) -> Axis {
        let is_manual = last.settings().network() == Network::Manual;
        let flights = shown_flights(traffic);
        let flight = usual_flight(&flights);
        let max_busy = Time(flight.0 * MAX_BUSY_FLIGHTS);
        let pause = AxisPosition(flight.0 / 2 + 1);

        // A story can open at a stop, so it rests at its beginning.
        let mut before = Step {
            at: first.now(),
            rest: pause,
            events: first.events(),
            messages: first.flights_sent(),
            ..Step::default()
        };
        let mut axis = Axis { steps: Vec::from([before]), breaks: Vec::new(), flight: AxisPosition::to_scale(flight) };
        let mut busy_until = before.at;
        let mut wait = before.at..before.at;

        for (index, step) in moves.iter().enumerate() {
            let mut elapsed = AxisPosition::to_scale(step.at.since(before.at));
            if step.at > busy_until {
                if step.at > wait.end {
                    wait = before.at..end_of_wait(&moves[index..], &flights);
                    if wait.end.since(wait.start) > max_busy {
                        axis.breaks.push(before.rest + pause);
                    }
                }
                elapsed = elapsed.min(share_of(step.at.since(before.at), wait.end.since(wait.start), axis.flight));
            }

            let is_action = step.line.is_some() && !step.is_remark && !step.records.is_empty();
            let ends_message = step.records.iter().any(|record| record.what.ended_trip().is_some());
            let is_by_hand = is_action && (is_manual || ends_message);
            // Each move has a position of its own, so that a position tells which moves are past.
            let position = before.rest + elapsed + if is_by_hand { pause } else { AxisPosition(1) };

            before = Step {
                at: step.at,
                position,
                rest: if step.stop.is_some() { position + pause } else { position },
                events: step.records.last().map_or(before.events, |record| record.event),
                records: before.records + step.records.len(),
                messages: step.sent.end - 1,
                stop: step.stop,
            };
            axis.steps.push(before);
            for (_, flight) in sent_by(step, &flights) {
                busy_until = busy_until.max(step.at + max_busy.min(*flight));
            }
        }
        axis
    }

    pub fn length(&self) -> AxisPosition {
        self.steps.last().map_or_else(AxisPosition::default, |last| last.rest)
    }

    /// Returns the position at which the message with this number is sent.
    pub fn departure(&self, id: u64) -> AxisPosition {
        let sender = self.steps.partition_point(|step| step.messages < id);
        self.steps.get(sender).map_or(self.length(), |step| step.position)
    }
}

/// Returns the number and the travel time of each shown message that ends, sorted by the number.
fn shown_flights(traffic: &[Sent]) -> Vec<(u64, Time)> {
    let shown = traffic.iter().filter(|message| message.is_shown);
    let mut flights: Vec<_> = shown.filter_map(|it| Some((it.trip.id, it.end?.at.since(it.trip.sent)))).collect();
    compact::sort_by_key(&mut flights, |(id, _)| *id);
    flights
}

/// Returns the median of the travel times that are not zero.
fn usual_flight(flights: &[(u64, Time)]) -> Time {
    let mut times: Vec<u64> = flights.iter().map(|(_, flight)| flight.0).filter(|flight| *flight > 0).collect();
    compact::sort_by_key(&mut times, |time| *time);
    times.get(times.len() / 2).map_or(DEFAULT_FLIGHT, |median| Time(*median))
}

fn sent_by<'f>(step: &Move, flights: &'f [(u64, Time)]) -> &'f [(u64, Time)] {
    let index_of = |id: u64| flights.partition_point(|(other, _)| *other < id);
    &flights[index_of(step.sent.start)..index_of(step.sent.end)]
}

/// Returns the time of the first of these moves that ends a wait: an action, a stop, or the sending of a shown message.
fn end_of_wait(moves: &[Move], flights: &[(u64, Time)]) -> Time {
    let is_notable = |step: &&Move| {
        step.stop.is_some() || (step.line.is_some() && !step.is_remark) || !sent_by(step, flights).is_empty()
    };
    moves.iter().find(is_notable).or(moves.last()).map_or(Time::ZERO, |step| step.at)
}

/// Returns `length × part / whole`, and 0 for an empty whole.
pub(super) fn share_of(part: Time, whole: Time, length: AxisPosition) -> AxisPosition {
    AxisPosition((u128::from(length.0) * u128::from(part.0) / u128::from(whole.0.max(1))) as u64)
}
