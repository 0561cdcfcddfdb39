//! The run as a log with vector clocks in the format of ShiViz. The clock of an event has, for each server and client,
//! the number of its events that can have influenced this one (happened-before, after Lamport, Fidge and Mattern).

use alloc::collections::{BTreeMap, VecDeque};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use raft_core::Time;
use raft_core::compact;
use raft_sim_engine::world::event_log::{Record, Trip, What};
use raft_sim_engine::world::network::Place;

use super::{Excerpt, label};
use crate::narration::line;
use crate::why::causes;

/// The regular expression with which ShiViz parses the events of [`shiviz`].
pub const PATTERN: &str = r"(?<host>\S+) (?<clock>{.*})\n(?<event>.*)";

type VectorClock = BTreeMap<Place, u64>;

/// Returns two lines for each event: the server or client with its clock, and the text.
pub fn shiviz(excerpt: &Excerpt) -> String {
    let mut log = ShivizLog::of(&excerpt.records, excerpt.undelivered());
    // The format has no comments, so a remark is an event of the first server.
    if let Some(server) = excerpt.places().next() {
        for omission in excerpt.omissions() {
            log.tick(server, None, &omission);
        }
    }

    for record in &excerpt.records {
        log.read(record);
    }
    log.send_before(Time(u64::MAX));
    log.out
}

/// The output, and the clocks so far.
struct ShivizLog {
    out: String,
    clocks: BTreeMap<Place, VectorClock>,
    /// The messages that are not sent yet, ordered by their times and numbers.
    unsent: VecDeque<Trip>,
    /// The clock of the sender of each message, at the time of sending.
    sender_clocks: BTreeMap<u64, VectorClock>,
}

impl ShivizLog {
    fn of(records: &[Record], undelivered: Vec<Trip>) -> ShivizLog {
        // Sending leaves no record, so the messages come from the records of their arrivals and losses.
        let mut unsent: Vec<Trip> = records.iter().filter_map(|record| Some(*record.what.ended_trip()?.0)).collect();
        unsent.extend(undelivered);
        let start = records.first().map_or(Time::ZERO, |record| record.at);
        unsent.retain(|trip| trip.sent >= start);
        compact::sort_by_key(&mut unsent, |trip| (trip.sent, trip.id));
        unsent.dedup_by_key(|trip| trip.id);

        ShivizLog { out: String::new(), clocks: BTreeMap::new(), unsent: unsent.into(), sender_clocks: BTreeMap::new() }
    }

    /// Adds the sending of all messages before a time, after the earlier events of their senders.
    fn send_before(&mut self, at: Time) {
        while let Some(trip) = self.unsent.pop_front_if(|trip| trip.sent < at) {
            self.send(&trip);
        }
    }

    fn send(&mut self, trip: &Trip) {
        self.tick(trip.from, None, &format!("sends {} to {}", label(trip, None), trip.to));
        self.sender_clocks.insert(trip.id, self.clocks.get(&trip.from).cloned().unwrap_or_default());
    }

    fn read(&mut self, record: &Record) {
        self.send_before(record.at);

        let arrived = match &record.what {
            What::Arrived(trip) => Some(*trip),
            _ => None,
        };
        if let Some(trip) = arrived
            && let Ok(index) = self.unsent.binary_search_by_key(&(trip.sent, trip.id), |other| (other.sent, other.id))
        {
            // The message took no time, so `send_before` has not sent it.
            self.unsent.remove(index);
            self.send(&trip);
        }

        let Some(endpoint) = causes::place(&record.what) else { return };
        let sender_clock = arrived.and_then(|trip| self.sender_clocks.get(&trip.id).cloned());
        self.tick(endpoint, sender_clock.as_ref(), &line(record).text);
    }

    /// Writes an event of a server or client. An arrival first merges the sender's clock into the receiver's.
    fn tick(&mut self, endpoint: Place, sender_clock: Option<&VectorClock>, text: &str) {
        let clock = self.clocks.entry(endpoint).or_default();
        for (other, count) in sender_clock.into_iter().flatten() {
            let known = clock.entry(*other).or_default();
            *known = (*known).max(*count);
        }
        *clock.entry(endpoint).or_default() += 1;

        // The first line looks like `S2 {"S1":3, "S2":1}`.
        let counts: Vec<String> = clock.iter().map(|(other, count)| format!("\"{other}\":{count}")).collect();
        let text: String = text.chars().map(|c| if c.is_control() { ' ' } else { c }).collect();
        self.out.push_str(&format!("{endpoint} {{{}}}\n{text}\n", counts.join(", ")));
    }
}
