//! The delivery of messages: departure, arrival and loss.
//!
//! Latency and random loss are decided at departure. A message that will be lost still travels part of its way, so that
//! the page can show it. Cuts are checked again on arrival, along with the state of the receiver.
//!
//! A [`Parcel`] is the content of a message, and a [`Flight`] is one copy of it on its way. A *held* flight has no
//! event in the queue, and waits for an action that delivers or releases it.

use alloc::sync::Arc;
use alloc::vec::Vec;

use raft_core::{Input, ServerId, Time};
use raft_paxos::Vote;
use raft_sim_scenario::network_limits::MOST_IN_FLIGHT;
use raft_sim_scenario::programs::contract::Input::Message;
use raft_sim_scenario::{self as scenario, MessageKind, Settings};

use super::event_log::{MessageSummary, Trace, Trip, What};
use super::event_queue::Event;
use super::kv_store::Request;
use super::lane_queue::Transmission;
use super::network::{Flight, Full, Lane, Loss, Parcel, Place};
use super::node_host::{Host, Server};
use super::open_requests::{OpenRequest, is_routine};
use super::rng::Purpose;
use crate::world::World;

impl World {
    /// Returns the time at which the network first dropped a message because too many were in flight.
    pub fn full_since(&self) -> Option<Time> {
        self.network.full.map(|full| full.since)
    }

    /// Reports once that the network drops messages.
    pub(crate) fn report_full_network(&mut self, trace: &mut Trace) {
        if let Some(full) = self.network.full.as_mut().filter(|full| !full.is_reported) {
            full.is_reported = true;
            self.record(&mut trace.recorder, || What::DropsSurplus);
        }
    }

    #[inline(always)]
    pub(crate) fn send(&mut self, from: Place, to: Place, parcel: Parcel) {
        self.send_with(from, to, parcel, None);
    }

    /// Sends a message, which the network may duplicate. Only Multi-Paxos attaches a `vote`.
    pub(super) fn send_with(&mut self, from: Place, to: Place, parcel: Parcel, vote: Option<Arc<Vote>>) {
        let nth = self.network.ordinal(from, to, self.now);
        let random_key = [from.number(), to.number()];
        let between_servers = from.server().is_some() && to.server().is_some();
        let percent = if between_servers { self.settings_between(from, to).duplicate_percent } else { 0 };
        let is_duplicated = self.setup.random.happens(percent, Purpose::Duplicate, random_key, self.now, nth);
        let copy = is_duplicated.then(|| parcel.clone());
        let request = self.close_request(from, to, &parcel);

        // Originals get even numbers and copies odd ones, so that each has its own latency and loss.
        self.dispatch(from, to, parcel, vote.clone(), request, 2 * nth);
        if let Some(copy) = copy {
            self.dispatch(from, to, copy, vote, request, 2 * nth + 1);
        }
    }

    pub(crate) fn next_flight_id(&mut self) -> u64 {
        self.flights += 1;
        self.flights
    }

    /// Puts one message in flight. `nth` selects its random numbers among the messages of this link and instant.
    fn dispatch(
        &mut self,
        from: Place,
        to: Place,
        parcel: Parcel,
        vote: Option<Arc<Vote>>,
        request: Option<OpenRequest>,
        nth: u64,
    ) {
        if self.is_full(&parcel) {
            self.network.full.get_or_insert(Full { since: self.now, is_reported: false });
            return;
        }

        let id = self.next_flight_id();
        let between_servers = matches!((from, to), (Place::Server(_), Place::Server(_)));
        let is_manual = self.settings.network() == scenario::Network::Manual;

        // With a manual network only the messages between servers wait. Clients' messages arrive at once.
        let travel_time = if is_manual && !between_servers { Time::ZERO } else { self.travel_time(from, to, nth) };
        let lost = self.loss_at_departure(from, to, nth);
        let due = self.transmit(id, from, to, &parcel, vote.as_deref(), travel_time);
        let is_routine = is_routine(&parcel, request);
        let request = request.map(|request| request.id);
        let mut flight = Flight {
            id,
            from,
            to,
            sent: self.now,
            due,
            held: None,
            lost,
            waited: false,
            parcel,
            vote,
            request,
            is_routine,
        };
        if self.metrics.counts() {
            self.metrics.sent(flight.kind(), flight.size());
        }

        let is_by_hand = is_manual && between_servers;
        let is_held = lost.is_none() && (is_by_hand || self.network.holds.iter().any(|hold| hold.matches(&flight)));
        if is_held {
            // A held message stops halfway along its link.
            flight.held = Some(self.now + Time(due.since(self.now).0 / 2));
            self.network.held.push(Arc::new(flight));
        } else {
            self.schedule(flight.ends(), Event::Arrival(Arc::new(flight)));
        }
    }

    fn loss_at_departure(&self, from: Place, to: Place, nth: u64) -> Option<Loss> {
        if self.network.is_cut(from, to) {
            return Some(Loss::Cut);
        }

        let percent = self.settings_between(from, to).loss_percent;
        let random_key = [from.number(), to.number()];
        self.setup.random.happens(percent, Purpose::Loss, random_key, self.now, nth).then_some(Loss::Chance)
    }

    /// Counts a message, and returns true if the network drops it because the servers send too many.
    #[inline]
    fn is_full(&mut self, parcel: &Parcel) -> bool {
        if self.queue.arriving() + self.network.held.len() >= MOST_IN_FLIGHT {
            return true;
        }
        self.network.flood_guard.drops(self.now, parcel.entries(), self.settings.all().load, self.servers.len())
    }

    fn travel_time(&self, from: Place, to: Place, nth: u64) -> Time {
        let settings = self.settings_between(from, to);
        let random = self.setup.random;
        let random_key = [from.number(), to.number()];

        if settings.latency_slow > Time::ZERO
            && random.happens(settings.slow_share, Purpose::SlowMessage, random_key, self.now, nth)
        {
            return settings.latency_slow;
        }

        random.time(&settings.latency, Purpose::Latency, random_key, self.now, nth)
    }

    /// Puts a message on its link, and returns the time of its arrival.
    fn transmit(
        &mut self,
        flight: u64,
        from: Place,
        to: Place,
        parcel: &Parcel,
        vote: Option<&Vote>,
        latency: Time,
    ) -> Time {
        let rate = self.bandwidth(from, to);
        let lane = parcel.lane();
        let is_ordered = self.is_ordered(from, to, lane);

        // With unlimited bandwidth and no order to keep, a message does not depend on the others.
        if rate == 0 && !is_ordered {
            return self.now + latency;
        }

        let duration = if rate == 0 {
            Time::ZERO
        } else {
            // This cannot overflow: every message is far smaller than a terabyte.
            let bytes = vote.map_or_else(|| parcel.size(), Vote::size) as u64;
            Time(bytes * Time::seconds(1).0 / u64::from(rate))
        };

        let transmission = Transmission { flight, rate, duration, latency, is_ordered };
        self.network.lanes.get_or_default((from, to, lane)).send(self.now, transmission)
    }

    fn is_ordered(&self, from: Place, to: Place, lane: Lane) -> bool {
        lane == Lane::Stream || self.settings_between(from, to).ordered_links
    }

    /// Returns the bytes per second of a link; 0 means unlimited.
    fn bandwidth(&self, from: Place, to: Place) -> u32 {
        match (from, to) {
            (Place::Server(from), Place::Server(to)) => self.settings.bandwidth(from, to),
            _ => 0,
        }
    }

    /// Applies a higher bandwidth to the messages that have not left yet. Held messages stay as they are.
    pub(super) fn speed_up_links(&mut self) {
        let lanes: Vec<_> = self.network.lanes.iter().map(|(key, _)| *key).collect();
        for (from, to, lane) in lanes {
            let rate = self.bandwidth(from, to);
            for (id, due) in self.network.lanes.get_or_default((from, to, lane)).speed_up(self.now, rate) {
                let Some(mut flight) = self.queue.take_arrival(id) else { continue };
                Arc::make_mut(&mut flight).due = due;
                // A lost message may now be past the point at which it disappears.
                self.schedule(flight.ends().max(self.now), Event::Arrival(flight));
            }
        }
    }

    /// Ends a flight: the message is lost, waits for a paused or blocked receiver, or is received.
    pub(crate) fn arrive(&mut self, flight: Arc<Flight>, trace: &mut Trace) {
        trace.end_flight(&flight);
        let kind = flight.kind();

        if let Some(loss) = self.loss_at_arrival(&flight) {
            self.metrics.lost(kind);
            return self.record(&mut trace.recorder, || What::Lost(flight.trip(), loss));
        }
        // The time for which a heartbeat then waits at its receiver is no delay of the network.
        if kind == MessageKind::Heartbeat && !flight.waited {
            self.metrics.heartbeat(self.now.since(flight.sent));
        }
        let Some(flight) = self.wait_for_receiver(flight, trace) else { return };

        if kind != MessageKind::Heartbeat && self.metrics.counts() {
            self.metrics.arrived(&flight);
        }

        self.record(&mut trace.recorder, || What::Arrived(flight.trip()));
        self.receive(flight, trace);
    }

    #[inline(always)]
    fn loss_at_arrival(&self, flight: &Flight) -> Option<Loss> {
        if flight.lost.is_some() {
            return flight.lost;
        }

        // A message that waits at its receiver has already crossed the network. A later cut does not affect it.
        if !flight.waited && self.network.is_cut(flight.from, flight.to) {
            return Some(Loss::Cut);
        }

        match flight.to {
            Place::Server(id) if !self.server(id).is_some_and(Server::is_up) => Some(Loss::Down),
            _ => None,
        }
    }

    /// Keeps a message for later if its receiver is paused, or blocked by a disk write. Returns the message if the
    /// receiver can handle it now.
    #[inline(always)]
    fn wait_for_receiver(&mut self, flight: Arc<Flight>, trace: &mut Trace) -> Option<Arc<Flight>> {
        match flight.to {
            Place::Server(id) => {
                let turn = self.turn_on_ordered_link(id, &flight);
                if turn.is_none()
                    && let Some(Server { host: Host::Paused(_, inbox), .. }) = self.server_mut(id)
                {
                    let trip = flight.trip();
                    inbox.push(delayed_arrival(flight));
                    self.record(&mut trace.recorder, || What::Waits(trip));
                    return None;
                }

                let blocked = self.blocked_until(id);
                if let Some(until) = turn.or(blocked) {
                    if blocked.is_some() && !flight.waited {
                        self.record(&mut trace.recorder, || What::WaitsForDisk(flight.trip()));
                    }
                    if let Some(process) = self.process_mut(id) {
                        process.messages_wait_until = process.messages_wait_until.max(until);
                    }
                    self.schedule(until, delayed_arrival(flight));
                    return None;
                }
            }
            Place::Client(id) => {
                if self.client(id).is_some_and(|client| client.is_paused()) {
                    let trip = flight.trip();
                    self.defer_if_paused(id, delayed_arrival(flight));
                    self.record(&mut trace.recorder, || What::Waits(trip));
                    return None;
                }
            }
        }
        Some(flight)
    }

    /// Returns the time until which a message that has just crossed an ordered link stays behind an earlier one, which
    /// still waits for the receiver. A delivery by hand keeps no order.
    #[inline(always)]
    fn turn_on_ordered_link(&self, receiver: ServerId, flight: &Flight) -> Option<Time> {
        let until = self.server(receiver)?.process()?.messages_wait_until;
        if until < self.now || flight.waited || flight.held.is_some() || flight.due != self.now {
            return None;
        }
        if !self.is_ordered(flight.from, flight.to, flight.parcel.lane()) {
            return None;
        }
        self.queue.last_waiting_before(flight, until)
    }

    /// Passes the content of a message to its receiver.
    #[inline(always)]
    fn receive(&mut self, flight: Arc<Flight>, trace: &mut Trace) {
        self.open_request(&flight);
        let Flight { from, to, parcel, vote, .. } = Arc::unwrap_or_clone(flight);
        if let Some(vote) = vote {
            return self.drive_paxos(vote.to, Some(raft_paxos::Input::Vote(vote)), trace);
        }

        match (to, parcel) {
            (Place::Server(id), Parcel::Raft(envelope)) => self.feed(id, Input::Message(envelope), trace),
            (Place::Server(id), Parcel::Request { serial, tries, operation }) => {
                let Place::Client(client) = from else { return };
                // A deliberate bug can replace this hook (`broken_rules.rs`).
                let sessions = self.setup.in_force.habits.sessions(self.settings.sessions());
                let request = Request { client: Some(client), serial, operation, sessions };
                self.request(id, client, tries, request, trace);
            }
            (Place::Server(id), Parcel::Program { body, .. }) => {
                let Place::Server(from) = from else { return };
                self.feed_program(id, Message { from, body }, trace);
            }
            (Place::Client(id), Parcel::Answer { serial, tries, reply }) => {
                self.receive_reply(id, serial, tries, reply, trace);
            }
            _ => {}
        }
    }

    /// Returns the settings for a message between two endpoints. Messages of clients have the global ones.
    fn settings_between(&self, from: Place, to: Place) -> &Settings {
        match (from, to) {
            (Place::Server(from), Place::Server(to)) => self.settings.of_link(from, to),
            _ => self.settings.all(),
        }
    }
}

/// Returns the second arrival of a message that waits at its receiver.
fn delayed_arrival(mut flight: Arc<Flight>) -> Event {
    let waiting = Arc::make_mut(&mut flight);
    waiting.waited = true;
    waiting.held = None;
    Event::Arrival(flight)
}

impl Flight {
    /// Returns the data of the message that its line in the event list needs.
    pub fn trip(&self) -> Trip {
        let gist = self.vote.as_deref().map_or_else(|| MessageSummary::of(&self.parcel), MessageSummary::of_vote);
        let Flight { id, from, to, sent, request, is_routine, .. } = *self;
        Trip { id, from, to, kind: self.kind(), sent, gist, request, is_routine }
    }
}
