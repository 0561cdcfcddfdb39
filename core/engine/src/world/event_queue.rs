//! The future events, ordered by *(due, sequence)*.
//!
//! The queue is a sorted ring buffer whose last item is the next event. A new event is usually due before or after
//! nearly all others, so an insertion moves few items. A world is copied often, and such a buffer is cheap to copy.

use alloc::boxed::Box;
use alloc::collections::VecDeque;
use alloc::sync::Arc;
use alloc::vec::Vec;

use raft_core::{Index, Input, ServerId, Term, Time, Token, clone_by_field};

use super::kv_store::ClientId;
use super::network::{Flight, Place};
use super::node_host::Alarm;

/// A future event.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(crate) enum Event {
    /// A message arrives or is lost. Copies of a world share the message.
    Arrival(Arc<Flight>),
    /// A server's timer fires.
    Timer(ServerId, Alarm),
    /// A server's disk write is complete.
    Synced(ServerId, Token),
    /// An input that waited for a server's disk.
    Input(ServerId, Box<Input>),
    /// A client's timeout for an answer.
    ClientTimeout(ClientId),
    /// The operator of a cluster of programs stops waiting for an answer.
    Operator,
    /// The next write of the load.
    Load,
    /// A leader finds that the time to live of a key is over.
    Expiry(ServerId, Box<Expiry>),
}

/// The end of a key's time to live, as a leader measures it.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(crate) struct Expiry {
    pub(crate) key: Arc<str>,
    /// The index of the write that started the time to live.
    pub(crate) written: Index,
    /// The term of the leader.
    pub(crate) term: Term,
    /// True if an earlier leader had started this time.
    pub(crate) is_restarted: bool,
}

/// The time of an event, and its sequence number.
pub(crate) type Key = (Time, u64);

/// The future events.
#[derive(PartialEq, Eq, Hash, Debug, Default)]
pub(crate) struct Queue {
    /// The events in descending order.
    events: VecDeque<(Key, Event)>,
    /// The number of arriving messages among them.
    arrivals: usize,
}

clone_by_field!(Queue { events, arrivals });

impl Queue {
    /// Returns the number of waiting events.
    pub(crate) fn len(&self) -> usize {
        self.events.len()
    }

    /// Returns the number of messages that will arrive.
    pub(crate) fn arriving(&self) -> usize {
        self.arrivals
    }

    /// Returns the next event and its time.
    pub(crate) fn first(&self) -> Option<(Time, &Event)> {
        self.events.back().map(|((due, _), event)| (*due, event))
    }

    /// Removes and returns the next event.
    pub(crate) fn pop_first(&mut self) -> Option<Event> {
        let (_, event) = self.events.pop_back()?;
        self.arrivals -= usize::from(matches!(event, Event::Arrival(_)));
        Some(event)
    }

    pub(crate) fn insert(&mut self, key: Key, event: Event) {
        self.arrivals += usize::from(matches!(event, Event::Arrival(_)));
        let index = self.events.partition_point(|(other, _)| *other > key);
        self.events.insert(index, (key, event));
    }

    pub(crate) fn remove(&mut self, key: &Key) -> Option<Event> {
        let index = self.events.binary_search_by(|(other, _)| key.cmp(other)).ok()?;
        let (_, event) = self.events.remove(index)?;
        self.arrivals -= usize::from(matches!(event, Event::Arrival(_)));
        Some(event)
    }

    /// Removes everything that waits for the disk of a server.
    pub(crate) fn forget_waiting(&mut self, id: ServerId) {
        let waits = |event: &Event| match event {
            Event::Arrival(flight) => flight.waited && flight.to == Place::Server(id),
            Event::Input(server, _) => *server == id,
            _ => false,
        };
        self.events.retain(|(_, event)| !waits(event));
        self.arrivals = self.events.iter().filter(|(_, event)| matches!(event, Event::Arrival(_))).count();
    }

    /// Removes the ends of a server's disk writes.
    pub(crate) fn forget_tokens(&mut self, id: ServerId) {
        self.events.retain(|(_, event)| !matches!(event, Event::Synced(server, _) if *server == id));
    }

    /// Returns the time of the last message up to `until` that was sent before a flight on its lane, and waits at
    /// its receiver.
    pub(crate) fn last_waiting_before(&self, flight: &Flight, until: Time) -> Option<Time> {
        let lane = |flight: &Flight| (flight.from, flight.to, flight.parcel.lane());
        let first = self.events.partition_point(|((due, _), _)| *due > until);
        self.events.range(first..).find_map(|((due, _), event)| match event {
            Event::Arrival(other) if other.waited && other.id < flight.id && lane(other) == lane(flight) => Some(*due),
            _ => None,
        })
    }

    /// Returns the queue keys of a server's [`Event::Expiry`] events.
    pub(crate) fn expiries(&self, id: ServerId) -> Vec<Key> {
        let is_own_expiry = |event: &Event| matches!(event, Event::Expiry(server, _) if *server == id);
        self.events.iter().filter(|(_, event)| is_own_expiry(event)).map(|(key, _)| *key).collect()
    }

    /// Returns the messages in flight, the next arrival first.
    pub(crate) fn arrivals(&self) -> impl Iterator<Item = &Arc<Flight>> {
        // This function is called often, so it skips the scan if there is no arrival, as with manual delivery.
        let searched = if self.arrivals == 0 { 0 } else { self.events.len() };
        self.events.range(..searched).rev().filter_map(|(_, event)| match event {
            Event::Arrival(flight) => Some(flight),
            _ => None,
        })
    }

    /// Removes and returns a message in flight.
    pub(crate) fn take_arrival(&mut self, id: u64) -> Option<Arc<Flight>> {
        let is_wanted = |event: &Event| matches!(event, Event::Arrival(flight) if flight.id == id);
        let index = self.events.iter().rposition(|(_, event)| is_wanted(event))?;
        self.arrivals -= 1;
        match self.events.remove(index)? {
            (_, Event::Arrival(flight)) => Some(flight),
            _ => None,
        }
    }
}
