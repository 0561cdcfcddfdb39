//! The causes and the consequences of an event: happened-before, after Lamport. The events of one server happen in
//! order, and a message is sent before it arrives.

use alloc::collections::BTreeMap;
use alloc::vec::Vec;

use raft_core::Time;
use raft_core::compact;
use raft_sim_engine::world::event_log::{Record, What};
use raft_sim_engine::world::network::Place;

/// The maximum number of records to read in each direction.
const MAX_RECORDS: usize = 50_000;

/// The past and the future of an event, according to the records.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Cone {
    /// The events that can have influenced it, in order.
    pub past: Vec<u64>,
    /// The events that it can have influenced, in order.
    pub future: Vec<u64>,
    /// The messages that carried this influence, in order.
    pub messages: Vec<u64>,
}

/// For each server or client that the cone has reached, the time at which the past ends or the future starts there.
type Frontier = BTreeMap<Place, Time>;

impl Cone {
    /// Returns the past and the future of an event. They contain only events of servers and clients, and not, for
    /// example, a cut of the network.
    pub fn of(event: u64, records: &[Record]) -> Cone {
        let start = records.partition_point(|record| record.event < event);
        let end = records.partition_point(|record| record.event <= event);
        let own = &records[start..end];
        let Some(first) = own.first() else { return Cone::default() };
        let origins: Frontier = own.iter().filter_map(|record| Some((place(&record.what)?, first.at))).collect();

        let mut cone = Cone::default();
        cone.add_past(origins.clone(), own, &records[..start]);
        cone.add_future(origins, &records[end..]);

        for numbers in [&mut cone.past, &mut cone.future, &mut cone.messages] {
            compact::sort(numbers);
            numbers.dedup();
        }
        cone
    }

    /// Walks backwards from the event's `own` records. A message that arrives in the past adds all that its sender did
    /// until it sent the message.
    fn add_past(&mut self, mut past_until: Frontier, own: &[Record], earlier: &[Record]) {
        for record in own {
            if let What::Arrived(trip) = &record.what {
                past_until.insert(trip.from, trip.sent);
                self.messages.push(trip.id);
            }
        }

        for record in earlier.iter().rev().take(MAX_RECORDS) {
            let Some(endpoint) = place(&record.what) else { continue };
            let is_in_past = past_until.get(&endpoint).is_some_and(|until| record.at <= *until);
            if !is_in_past {
                continue;
            }

            self.past.push(record.event);
            if let What::Arrived(trip) = &record.what {
                let until = past_until.entry(trip.from).or_insert(trip.sent);
                *until = trip.sent.max(*until);
                self.messages.push(trip.id);
            }
        }
    }

    /// Walks forwards. A message that is sent in the future adds all that its receiver does from its arrival on.
    fn add_future(&mut self, mut future_from: Frontier, later: &[Record]) {
        for record in later.iter().take(MAX_RECORDS) {
            let Some(endpoint) = place(&record.what) else { continue };
            if let What::Arrived(trip) = &record.what
                && future_from.get(&trip.from).is_some_and(|from| trip.sent >= *from)
            {
                future_from.entry(trip.to).or_insert(record.at);
                self.messages.push(trip.id);
            }

            if future_from.contains_key(&endpoint) {
                self.future.push(record.event);
            }
        }
    }
}

/// Returns the server or client at which an event happened. A message that only the network changed is at none.
pub(crate) fn place(what: &What) -> Option<Place> {
    let is_in_network = matches!(what, What::Lost(..) | What::Held(_) | What::Released(_) | What::Duplicated(_));
    if is_in_network { None } else { what.subject() }
}
