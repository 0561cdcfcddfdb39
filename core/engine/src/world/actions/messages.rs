//! Actions on messages in flight: hold, release, deliver, drop and duplicate.
//!
//! A message is either in the event queue, where it arrives by itself, or *held* in a list of the network.

use alloc::sync::Arc;

use raft_core::Time;
use raft_sim_scenario::{self as scenario, Select, Which};

use super::ActError;
use crate::world::World;
use crate::world::event_log::{Trace, What};
use crate::world::event_queue::Event;
use crate::world::network::{Flight, Loss, Parcel, Place};

impl World {
    /// Holds one numbered message. Any other selection adds a rule that holds future messages.
    pub(super) fn hold(&mut self, select: &Select, trace: &mut Trace) -> Result<(), ActError> {
        if let Which::Nth(_) = select.which {
            return self.hold_one(self.one_selected(select)?, trace);
        }

        let rule = self.filter_of(select)?;
        if !self.network.holds.contains(&rule) {
            self.network.holds.push(rule);
        }
        self.record(&mut trace.recorder, || What::StartsHolding(select.clone()));
        Ok(())
    }

    fn hold_one(&mut self, id: u64, trace: &mut Trace) -> Result<(), ActError> {
        if self.is_flight_held(id) {
            return Err(ActError::IsHeld);
        }

        if let Some(mut flight) = self.take_flight(id) {
            Arc::make_mut(&mut flight).held = Some(self.now);
            self.record(&mut trace.recorder, || What::Held(flight.trip()));

            // The held messages stay sorted by ID.
            let index = self.network.held.partition_point(|other| other.id < flight.id);
            self.network.held.insert(index, flight);
        }
        Ok(())
    }

    /// Releases one numbered message. Any other selection releases all that match, and removes the rules that it
    /// covers.
    pub(super) fn release(&mut self, select: &Select, trace: &mut Trace) -> Result<(), ActError> {
        if let Which::Nth(_) = select.which {
            let id = self.one_selected(select)?;
            if !self.is_flight_held(id) {
                return Err(ActError::NotHeld);
            }
            self.release_held(|flight| flight.id == id, trace);
            return Ok(());
        }

        let filter = self.filter_of(select)?;
        self.network.holds.retain(|rule| !filter.covers(rule));
        self.record(&mut trace.recorder, || What::StopsHolding(select.clone()));
        self.release_held(|flight| filter.matches(flight), trace);
        Ok(())
    }

    /// Releases held messages. They continue from their current position.
    pub(super) fn release_held(&mut self, is_selected: impl Fn(&Flight) -> bool, trace: &mut Trace) {
        let held = core::mem::take(&mut self.network.held);
        for mut flight in held {
            if !is_selected(&flight) {
                self.network.held.push(flight);
                continue;
            }
            let released = Arc::make_mut(&mut flight);
            let held_for = self.now.since(released.held.take().unwrap_or(self.now));
            // Shifting both times keeps the fraction of the way that the message has covered.
            released.sent = released.sent + held_for;
            released.due = (released.due + held_for).max(self.now);

            self.record(&mut trace.recorder, || What::Released(flight.trip()));
            self.schedule(flight.ends(), Event::Arrival(flight));
        }
    }

    /// Delivers a message that the user chose. A server makes no decision about entries that it already has, so
    /// the record of the arrival says why nothing happens.
    pub(super) fn deliver_by_hand(&mut self, id: u64, trace: &mut Trace) {
        let Some(flight) = self.take_flight(id) else { return };
        let summary = flight.trip().gist;
        let receiver = flight.to.server();

        // The end of the receiver's log, if the message carries entries and the log has the last of them.
        let log_end_if_stored = |world: &World| {
            let log = world.server(receiver?)?.log();
            let is_stored = summary.first().is_some() && log.holds(summary.last());
            is_stored.then(|| log.last())
        };
        // Only in Raft does the last entry imply that the log has the earlier ones (Log Matching).
        let end_before = if self.protocol() == scenario::Protocol::Raft { log_end_if_stored(self) } else { None };

        trace.delivered += 1;
        self.arrive(flight, trace);

        // The arrival is still the last record if nothing that the receiver did was recorded.
        if let Some(What::Arrived(trip)) = trace.recorder.last_mut()
            && trip.id == id
        {
            trip.gist.is_redundant = end_before.is_some() && end_before == log_end_if_stored(self);
        }
    }

    pub(super) fn deliver_now(&mut self, id: u64, trace: &mut Trace) {
        if let Some(flight) = self.take_flight(id) {
            trace.delivered += 1;
            self.arrive(flight, trace);
        }
    }

    pub(super) fn drop_flights(&mut self, select: &Select, trace: &mut Trace) -> Result<(), ActError> {
        for id in self.selected(select)? {
            if let Some(flight) = self.take_flight(id) {
                trace.end_flight(&flight);
                self.metrics.lost(flight.kind());
                self.record(&mut trace.recorder, || What::Lost(flight.trip(), Loss::Dropped));
            }
        }
        Ok(())
    }

    /// Duplicates a message. The copy arrives an eighth of the travel time later, so that both can be seen.
    pub(super) fn duplicate(&mut self, select: &Select, trace: &mut Trace) -> Result<(), ActError> {
        for id in self.selected(select)? {
            let Some(original) = self.flights().into_iter().find(|flight| flight.id == id).cloned() else { continue };

            let delay = Time((original.due.since(original.sent).0 / 8).max(1));
            let mut copy = Flight { id: self.next_flight_id(), ..original };
            if let (Place::Client(client), Parcel::Request { serial, .. }) = (copy.from, &copy.parcel) {
                self.may_arrive_later(client, *serial);
            }
            if self.metrics.counts() {
                self.metrics.sent(copy.kind(), copy.size());
            }
            self.record(&mut trace.recorder, || What::Duplicated(copy.trip()));

            if copy.held.is_some() {
                // The copy has the highest ID, so the list stays sorted for `take_flight`.
                self.network.held.push(Arc::new(copy));
            } else {
                copy.sent = copy.sent + delay;
                copy.due = copy.due + delay;
                self.schedule(copy.ends(), Event::Arrival(Arc::new(copy)));
            }
        }
        Ok(())
    }

    fn is_flight_held(&self, id: u64) -> bool {
        self.network.held.iter().any(|flight| flight.id == id)
    }

    /// Removes a message from the queue or from the held messages.
    fn take_flight(&mut self, id: u64) -> Option<Arc<Flight>> {
        match self.network.held.binary_search_by_key(&id, |flight| flight.id) {
            Ok(index) => Some(self.network.held.remove(index)),
            Err(_) => self.queue.take_arrival(id),
        }
    }
}
