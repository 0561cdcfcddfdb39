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
use crate::why::causes::place as place_of;

/// The regular expression with which ShiViz parses the events of [`shiviz`].
pub const PATTERN: &str = r"(?<host>\S+) (?<clock>{.*})\n(?<event>.*)";

type VectorClock = BTreeMap<Place, u64>;

/// Returns two lines for each event: the server or client with its clock, and the text.
pub fn shiviz(excerpt: &Excerpt) -> String {
    let mut log = ShivizLog::of(&excerpt.records);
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
    /// The messages that are not sent yet, in order.
    sends: VecDeque<Trip>,
    /// The clock of the sender of each message, at the time of sending.
    carried: BTreeMap<u64, VectorClock>,
}

impl ShivizLog {
    fn of(records: &[Record]) -> ShivizLog {
        let mut sends: Vec<Trip> = records.iter().filter_map(|record| Some(*record.what.ended_trip()?.0)).collect();
        let first = records.first().map_or(Time::ZERO, |record| record.at);
        sends.retain(|trip| trip.sent >= first);
        compact::sort_by_key(&mut sends, |trip| (trip.sent, trip.id));
        sends.dedup_by_key(|trip| trip.id);
        ShivizLog { out: String::new(), clocks: BTreeMap::new(), sends: sends.into(), carried: BTreeMap::new() }
    }

    /// Adds the sending of all messages before a time, after the earlier events of their senders.
    fn send_before(&mut self, at: Time) {
        while let Some(trip) = self.sends.pop_front_if(|trip| trip.sent < at) {
            self.send(&trip);
        }
    }

    fn send(&mut self, trip: &Trip) {
        self.tick(trip.from, None, &format!("sends {} to {}", label(trip, None), trip.to));
        self.carried.insert(trip.id, self.clocks.get(&trip.from).cloned().unwrap_or_default());
    }

    fn read(&mut self, record: &Record) {
        self.send_before(record.at);
        let arrived = match &record.what {
            What::Arrived(trip) => Some(*trip),
            _ => None,
        };
        if let Some(trip) = arrived
            && let Some(place) = self.sends.iter().position(|send| send.id == trip.id)
        {
            // It took no time.
            self.sends.remove(place);
            self.send(&trip);
        }
        let Some(place) = place_of(&record.what) else { return };
        let carried = arrived.and_then(|trip| self.carried.get(&trip.id).cloned());
        self.tick(place, carried.as_ref(), &line(record).text);
    }

    /// An event at a place, which hears of what a message carried.
    fn tick(&mut self, place: Place, carried: Option<&VectorClock>, text: &str) {
        let clock = self.clocks.entry(place).or_default();
        for (of, count) in carried.into_iter().flatten() {
            let known = clock.entry(*of).or_default();
            *known = (*known).max(*count);
        }
        *clock.entry(place).or_default() += 1;
        let parts: Vec<String> = clock.iter().map(|(of, count)| format!("\"{of}\":{count}")).collect();
        let text: String = text.chars().map(|c| if c.is_control() { ' ' } else { c }).collect();
        self.out.push_str(&format!("{place} {{{}}}\n{text}\n", parts.join(", ")));
    }
}
