//! The causes and the consequences of an event: happened-before, after Lamport. The events of one server happen in
//! order, and a message is sent before it arrives.

use alloc::collections::BTreeMap;
use alloc::vec::Vec;

use raft_core::Time;
use raft_core::compact;
use raft_sim_engine::world::event_log::{Record, What};
use raft_sim_engine::world::network::Place;

/// The maximum number of records to read in each direction.
const MOST: usize = 50_000;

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

impl Cone {
    /// Returns the past and the future of an event. They contain only events of servers and clients, and not, for
    /// example, a cut of the network.
    pub fn of(event: u64, records: &[Record]) -> Cone {
        let first = records.partition_point(|record| record.event < event);
        let after = records.partition_point(|record| record.event <= event);
        let mut cone = Cone::default();
        let own = &records[first..after];
        let Some(at) = own.first().map(|record| record.at) else { return cone };
        let mut until: BTreeMap<Place, Time> =
            own.iter().filter_map(|record| Some((place(&record.what)?, at))).collect();
        let mut from = until.clone();
        for record in own {
            if let What::Arrived(trip) = &record.what {
                until.insert(trip.from, trip.sent);
                cone.messages.push(trip.id);
            }
        }
        for record in records[..first].iter().rev().take(MOST) {
            let Some(place) = place(&record.what) else { continue };
            if until.get(&place).is_some_and(|until| record.at <= *until) {
                cone.past.push(record.event);
                if let What::Arrived(trip) = &record.what {
                    let sent = until.entry(trip.from).or_insert(trip.sent);
                    *sent = trip.sent.max(*sent);
                    cone.messages.push(trip.id);
                }
            }
        }
        for record in records[after..].iter().take(MOST) {
            let Some(place) = place(&record.what) else { continue };
            if let What::Arrived(trip) = &record.what
                && from.get(&trip.from).is_some_and(|from| trip.sent >= *from)
            {
                from.entry(trip.to).or_insert(record.at);
                cone.messages.push(trip.id);
            }
            if from.contains_key(&place) {
                cone.future.push(record.event);
            }
        }
        for all in [&mut cone.past, &mut cone.future, &mut cone.messages] {
            compact::sort(all);
            all.dedup();
        }
        cone
    }
}

/// Returns the server or client at which an event happened. A message that only the network changed is at none.
pub(crate) fn place(what: &What) -> Option<Place> {
    let is_in_network = matches!(what, What::Lost(..) | What::Held(_) | What::Released(_) | What::Duplicated(_));
    what.subject().filter(|_| !is_in_network)
}
