//! The messages of an excerpt: those that matter, those that are not delivered, and those without a record.
//!
//! The viewer's diagram decides which messages are *idle* (`chronicle/traffic.rs`).

use alloc::collections::{BTreeMap, BTreeSet};
use alloc::sync::Arc;
use alloc::vec::Vec;
use core::ops::Range;

use raft_core::{Note, Time, compact};
use raft_sim_engine::world::event_log::{Record, Trip, What};
use raft_sim_engine::world::network::{Flight, Place};
use raft_sim_scenario::text::Text;

use super::Excerpt;
use super::chronicle::traffic::{self, brings_news};
use crate::narration::{Weight, line};
use crate::storyboard::Move;

/// The facts about messages that the records of an excerpt do not have.
#[derive(Clone, Debug, Default)]
pub(super) struct MessageLog {
    /// The moves that have records.
    moves: Vec<MoveOutline>,
    /// The messages that wait at a paused receiver, by their numbers. The world does not count them as flights.
    waiting: BTreeMap<u64, Trip>,
}

/// A move, with the indexes of its records in the excerpt.
#[derive(Clone, Debug)]
struct MoveOutline {
    at: Time,
    sent: Range<u64>,
    records: Range<usize>,
}

impl MessageLog {
    /// Adds a move whose records start at an index, with the flights that it ends.
    pub fn add(&mut self, step: &Move, first_record: usize, ended: &[Arc<Flight>]) {
        for flight in ended {
            self.waiting.remove(&flight.id);
        }
        for record in &step.records {
            match record.what {
                What::Waits(trip) => _ = self.waiting.insert(trip.id, trip),
                // A crash loses the waiting messages without a record.
                What::Crashed(id, _) => self.waiting.retain(|_, trip| trip.to != Place::Server(id)),
                _ => {}
            }
        }

        if !step.records.is_empty() {
            let records = first_record..first_record + step.records.len();
            self.moves.push(MoveOutline { at: step.at, sent: step.sent.clone(), records });
        }
    }

    /// Returns the number of the first message that is not yet sent when the move of a record begins.
    pub fn next_message_at(&self, record: usize) -> u64 {
        let index = self.moves.partition_point(|step| step.records.end <= record);
        self.moves.get(index).map_or(0, |step| step.sent.start)
    }
}

impl Excerpt {
    /// Returns the messages that are in flight, held or waiting at the end, in the order of their departures.
    pub(super) fn undelivered(&self) -> Vec<Trip> {
        // The end lies among the events that are left out.
        if self.left_out > 0 {
            return Vec::new();
        }

        let flights = self.world().flights().into_iter().map(Flight::trip);
        let mut trips: Vec<Trip> = flights.chain(self.messages.waiting.values().copied()).collect();
        let hidden = self.hidden_clients();
        trips.retain(|trip| !hidden.contains(&trip.from) && !hidden.contains(&trip.to));
        compact::sort_by_key(&mut trips, |trip| trip.id);
        // A waiting message is in flight again when its receiver resumes.
        trips.dedup_by_key(|trip| trip.id);
        trips
    }

    /// Returns the numbers of the messages that change nothing, and that no stop is about.
    pub(super) fn idle_messages(&self) -> BTreeSet<u64> {
        let with_records = |MoveOutline { at, sent, records }: &MoveOutline| {
            let records = self.records.iter().take(records.end).skip(records.start).cloned().collect();
            Move { at: *at, line: None, records, sent: sent.clone(), is_remark: false, stop: None }
        };
        let moves: Vec<Move> = self.messages.moves.iter().map(with_records).collect();
        let all = traffic::of(&moves, self.undelivered(), &Vec::from_iter(&self.causes));

        let matters = |index: usize| {
            let message = &all[index];
            let arrival = message.end.filter(|end| !end.is_lost);
            let records = arrival.map_or(&[][..], |end| &moves[end.step].records);
            message.is_shown || brings_news(&message.trip, records) || records.iter().any(needs_its_arrow)
        };
        let is_idle = |index: &usize| {
            let exchange = [Some(*index), all[*index].request, all[*index].reply];
            !exchange.into_iter().flatten().any(matters)
        };
        (0..all.len()).filter(is_idle).map(|index| all[index].trip.id).collect()
    }

    /// Returns the number of records that a load has hidden.
    pub fn hidden_by_load(&self) -> usize {
        self.end.skipped_since(&self.start)
    }

    /// Returns a sentence for each kind of event that the run has, and the records lack.
    pub fn omissions(&self) -> Vec<Text> {
        let mut sentences = Vec::new();
        if self.hidden_by_load() > 0 {
            sentences.push(text!("Under a load, the delivered entries, their replies and their commits are left out."));
        }
        if self.left_out > 0 {
            sentences.push(text!("The last {n} events are left out.", n = self.left_out));
        }
        sentences
    }
}

/// Returns true for a reaction that the viewer shows in its picture of the cluster. An export has no such picture, so
/// it needs the message that causes it, such as a heartbeat with a new commit index.
fn needs_its_arrow(record: &Record) -> bool {
    matches!(record.what, What::Decided(_, Note::LearnsCommit { .. })) || line(record).weight == Weight::Story
}
