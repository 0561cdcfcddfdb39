//! The clock of diagrams and animations.
//!
//! A move by hand takes no simulated time, so a diagram would draw all such moves on one spot. This clock therefore
//! inserts a *beat*, a pause of fixed length, before each action and after each stop. The time on this clock is the
//! *real* time, which is that of the run, plus all earlier beats.

use alloc::vec::Vec;
use core::ops::Range;

use raft_core::Time;
use raft_sim_engine::world::World;
use raft_sim_engine::world::event_log::{Record, Trip, What};
use raft_sim_scenario::Network;

use crate::storyboard::Move;

/// The least length of a beat: half a second in an animation at the default speed.
const SHORTEST_BEAT: Time = Time::millis(25);

/// A beat lasts at least the excerpt's real time divided by this number, so that it stays visible in a long excerpt.
const BEATS_IN_SPAN: u64 = 50;

/// The beats of a part. It has none if all its messages travel in real time.
#[derive(Clone, Debug, Default)]
pub(super) struct Pace {
    pub beats: Vec<Beat>,
    /// The beats of the stops in a part without `beats`. Only an animation pauses there.
    pub rests: Vec<Beat>,
    beat_length: Time,
    has_delivery_by_hand: bool,
}

/// A pause of the real time. Many beats can have the same time, so each also has the numbers of the first move, record
/// and message after it.
#[derive(Clone, Copy, Debug)]
pub(super) struct Beat {
    pub at: Time,
    pub next_move: usize,
    next_record: usize,
    pub next_message: u64,
    pub cause: Cause,
}

/// The reason for a beat.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Cause {
    /// The message with this number travels to its receiver.
    Delivery(u64),
    /// Another action follows.
    Action,
    /// The story rests at the stop with this index.
    Stop(usize),
    /// The result of the last move stays in view.
    End,
}

impl Pace {
    /// Adds the beats of a move. The indexes count from the excerpt's start, and `world` is the world after the move.
    pub fn add(&mut self, step: &Move, move_index: usize, first_record: usize, world: &World) {
        let arrival = |record: &Record| if let What::Arrived(trip) = record.what { Some(trip) } else { None };
        let is_action = step.line.is_some() && !step.is_remark && !step.records.is_empty();
        if is_action {
            let delivered = step.records.iter().find_map(arrival);
            let is_manual = world.settings().network() == Network::Manual;
            // On an automatic network, a delivery counts as by hand only if the message has had no time to travel.
            self.has_delivery_by_hand |= delivered.is_some_and(|trip| is_manual || trip.sent == step.at);

            self.beats.push(Beat {
                at: step.at,
                next_move: move_index,
                next_record: first_record,
                next_message: step.sent.start,
                cause: delivered.map_or(Cause::Action, |trip| Cause::Delivery(trip.id)),
            });
        }

        if let Some(stop) = step.stop {
            self.beats.push(Beat {
                at: step.at,
                next_move: move_index + 1,
                next_record: first_record + step.records.len(),
                next_message: step.sent.end,
                cause: Cause::Stop(stop),
            });
        }
    }

    /// Completes the beats of a part with these real times and this number of moves. Call it after the last `add`:
    /// until then, a beat has no length.
    pub fn finish(&mut self, times: Range<Time>, moves: usize) {
        let needs_beats = self.has_delivery_by_hand || times.is_empty();
        if !needs_beats {
            self.rests = core::mem::take(&mut self.beats);
            self.rests.retain(|beat| matches!(beat.cause, Cause::Stop(_)));
        }

        if self.beats.last().is_some_and(|last| !matches!(last.cause, Cause::Stop(_))) {
            self.beats.push(Beat {
                at: times.end,
                next_move: moves,
                // No record or message follows this beat, so it delays none.
                next_record: usize::MAX,
                next_message: u64::MAX,
                cause: Cause::End,
            });
        }

        self.beat_length = SHORTEST_BEAT.max(Time(times.end.since(times.start).0 / BEATS_IN_SPAN));
    }

    pub fn is_real_time(&self) -> bool {
        self.beats.is_empty()
    }

    /// Returns the time of all beats.
    pub fn added(&self) -> Time {
        self.time_of(self.beats.len())
    }

    /// Returns the time of a number of beats.
    pub fn time_of(&self, beats: usize) -> Time {
        Time(self.beat_length.0 * beats as u64)
    }

    /// Returns the time on this clock at which a real time begins.
    pub fn shown(&self, real: Time) -> Time {
        real + self.time_of(self.beats.partition_point(|beat| beat.at < real))
    }

    /// Returns the time on this clock at which a message is sent.
    pub fn departure(&self, trip: &Trip) -> Time {
        trip.sent + self.time_of(self.beats.partition_point(|beat| beat.next_message <= trip.id))
    }

    /// Returns the record with this index, with the times of this clock.
    pub fn retimed(&self, index: usize, record: &Record) -> Record {
        let mut record = record.clone();
        record.at = record.at + self.time_of(self.beats.partition_point(|beat| beat.next_record <= index));
        if let What::Arrived(trip) | What::Lost(trip, _) = &mut record.what {
            trip.sent = self.departure(trip);
        }
        record
    }
}
