//! Finds everything that is related to a fact: in the present world, in the messages in flight, and in the records.
//!
//! An event leaves several records with the same number: first that of its message, if it has one, and then those of
//! its effects. A *call* is a request of a client, and a [`Trip`] is the summary of a message.

use raft_core::compact::{self, SortedMap};
use raft_core::{Index, Position, ServerId, Time};
use raft_sim_engine::timeline::is_routine;
use raft_sim_engine::world::World;
use raft_sim_engine::world::event_log::{Record, Trip, What};
use raft_sim_engine::world::kv_store::{ClientId, Operation, Request};
use raft_sim_engine::world::network::{Flight, Parcel, Place};

use super::span::{Span, shares_log};
use super::{Emphasis, EndedMessage, Fact};

// The number of records that are searched before and after the present moment.
const RECORDS_BEFORE: usize = 20_000;
const RECORDS_AFTER: usize = 4_000;

/// The number of entries that are searched for a call, from the end of each log.
const SEARCHED_ENTRIES: u64 = 1_000;

/// The limit for each kind of result that can be numerous, such as marks, or the entries of one message.
const MAX_RESULTS: usize = 300;

impl Emphasis {
    /// Finds everything that is related to a fact. The first `past_count` records are before the present moment.
    pub fn of(fact: Fact, world: &World, records: &[Record], past_count: usize) -> Emphasis {
        let end = (past_count + RECORDS_AFTER).min(records.len());
        let start = past_count.saturating_sub(RECORDS_BEFORE).min(end);
        let mut search = Search {
            fact,
            world,
            records: &records[start..end],
            next_event: records.get(past_count).map(|record| record.event),
            request: None,
            waits: Vec::new(),
            own_trip: None,
            found: Emphasis { fact: Some(fact), ..Emphasis::default() },
        };

        match fact {
            Fact::Server(id) => search.add_server(id),
            Fact::Client(id) => search.found.clients.push(id),
            Fact::Entry(at) => search.add_entry(at),
            Fact::Call(client, serial) => search.add_call(client, serial),
            Fact::Message(_) | Fact::Event(_) => {}
        }

        // The order matters: the scans use `request` and `waits` from above, and set `own_trip` for the last step.
        if !matches!(fact, Fact::Server(_)) {
            search.scan_flights();
            search.scan_records();
            search.add_events_of_sender();
        }
        search.finish()
    }
}

struct Search<'run> {
    fact: Fact,
    world: &'run World,
    /// The records around the present moment.
    records: &'run [Record],
    /// The first event after the present moment, if the run has been there.
    next_event: Option<u64>,
    /// For an entry or a call: the request behind it.
    request: Option<ClientRequest>,
    /// For a call: the start and the end of each wait for its answer.
    waits: Vec<(Time, Time)>,
    /// For a message: its trip, once a scan has met it.
    own_trip: Option<Trip>,
    found: Emphasis,
}

struct ClientRequest {
    client: ClientId,
    serial: u64,
    operation: Operation,
}

impl Search<'_> {
    /// Adds a server and its events.
    fn add_server(&mut self, id: ServerId) {
        self.found.servers.push(id);
        for record in self.records {
            if record.what.subject() == Some(Place::Server(id)) && !is_routine(&record.what) {
                self.found.events.push(record.event);
            }
        }
    }

    /// Adds an entry, the servers that have it, and the call that created it.
    fn add_entry(&mut self, at: Position) {
        self.found.entries.push(at);
        let holders = self.world.servers().iter().filter(|server| server.log().holds(at));
        self.found.servers.extend(holders.map(|server| server.id));

        self.request = request_of_entry(self.world, at);
        if let Some(request) = &self.request {
            self.found.clients.push(request.client);
            self.found.calls.push((request.client, request.serial));
        }
    }

    /// Adds a call, its client and its entries.
    fn add_call(&mut self, id: ClientId, serial: u64) {
        self.found.clients.push(id);
        self.found.calls.push((id, serial));
        self.found.entries = entries_of_call(self.world, id, serial);

        let Some(client) = self.world.client(id) else { return };
        if let Some(first) = client.calls(serial).next() {
            self.request = Some(ClientRequest { client: id, serial, operation: first.operation.clone() });
        }
        for attempt in client.calls(serial).take(MAX_RESULTS) {
            // A wait without a result has no end yet.
            let end = attempt.result.as_ref().map_or(Time(u64::MAX), |(at, _)| *at);
            self.waits.push((attempt.invoked, end));
        }
    }

    /// Adds the related messages in flight.
    fn scan_flights(&mut self) {
        for flight in self.world.flights() {
            let trip = flight.trip();
            let call = call_of_flight(flight);
            if self.fact == Fact::Message(trip.id) {
                self.own_trip = Some(trip);
                self.found.calls.extend(call);
            }

            let is_of_request = self.request.as_ref().is_some_and(|own| call == Some((own.client, own.serial)));
            if is_of_request || self.is_related_message(&trip) {
                self.found.messages.push(trip.id);
                self.add_message_details(&trip);
            }
        }
    }

    /// Adds the related events, and the related messages that have ended.
    fn scan_records(&mut self) {
        let mut commit_indexes = SortedMap::new();
        // The latest message that has ended, with its event.
        let mut latest_message: Option<(u64, Trip)> = None;

        for record in self.records {
            if let What::Arrived(trip) | What::Lost(trip, _) | What::Waits(trip) | What::WaitsForDisk(trip) =
                &record.what
            {
                self.scan_ended_message(record, trip);
                latest_message = Some((record.event, *trip));
                // Of these records, only a loss can get a mark of its own.
                if !matches!(record.what, What::Lost(..)) {
                    continue;
                }
            }

            let cause = latest_message.filter(|(event, _)| *event == record.event).map(|(_, trip)| trip);
            let span = Span::of(record, cause, &mut commit_indexes);
            if self.is_related_record(record, cause, span) && !is_routine(&record.what) {
                self.add_record(record, span);
            }
        }
    }

    fn scan_ended_message(&mut self, record: &Record, trip: &Trip) {
        let is_related = match self.fact {
            Fact::Event(event) => event == record.event,
            // A trip has no serial number, so all messages of the client during a wait count.
            Fact::Call(client, _) => {
                self.is_within_wait(trip.sent, record.at) && client_among(trip.from, trip.to) == Some(client)
            }
            Fact::Message(_) | Fact::Entry(_) | Fact::Client(_) | Fact::Server(_) => self.is_related_message(trip),
        };
        // A message that has waited at its receiver ends a second time, but has one arrow.
        let is_found = || self.found.ended_messages.iter().rev().take(MAX_RESULTS).any(|it| it.trip.id == trip.id);
        if is_related && self.has_happened(record) && !is_found() {
            let lost = matches!(record.what, What::Lost(..));
            self.found.ended_messages.push(EndedMessage { trip: *trip, at: record.at, lost });
            self.add_message_details(trip);
        }

        if self.fact == Fact::Message(trip.id) {
            self.own_trip = Some(*trip);
            self.found.events.push(record.event);
        }
    }

    /// Returns true if the trip alone shows that a message is related.
    fn is_related_message(&self, trip: &Trip) -> bool {
        match self.fact {
            Fact::Message(id) => trip.id == id,
            Fact::Entry(at) => trip.gist.carries(at.index) && shares_log(self.world, trip.gist.last(), at),
            Fact::Client(id) => [trip.from, trip.to].contains(&Place::Client(id)),
            Fact::Server(_) | Fact::Event(_) | Fact::Call(..) => false,
        }
    }

    /// Returns true if a record is related, given the message that caused it and the entries that it is about.
    fn is_related_record(&self, record: &Record, cause: Option<Trip>, span: Option<Span>) -> bool {
        let is_about = |entry: &Position| span.is_some_and(|span| span.contains(self.world, *entry));
        match self.fact {
            Fact::Event(event) => event == record.event,
            Fact::Message(id) => cause.is_some_and(|trip| trip.id == id),
            Fact::Entry(at) => is_about(&at) || self.starts_or_ends_request(record),
            Fact::Client(id) => record.what.subject() == Some(Place::Client(id)),
            Fact::Call(..) => {
                let is_own = self.is_within_wait(record.at, record.at) && self.starts_or_ends_request(record);
                is_own || self.found.entries.iter().any(is_about)
            }
            Fact::Server(_) => false,
        }
    }

    fn starts_or_ends_request(&self, record: &Record) -> bool {
        let Some(request) = &self.request else { return false };
        match &record.what {
            What::Asks { client, operation, .. } | What::Ended { client, operation, .. } => {
                request.client == *client && request.operation == *operation
            }
            _ => false,
        }
    }

    fn is_within_wait(&self, from: Time, to: Time) -> bool {
        self.waits.iter().any(|(start, end)| *start <= from && to <= *end)
    }

    fn has_happened(&self, record: &Record) -> bool {
        self.next_event.is_none_or(|next| record.event < next)
    }

    /// Adds the event of a related record, and its mark in the diagram.
    fn add_record(&mut self, record: &Record, span: Option<Span>) {
        let subject = record.what.subject();
        self.found.events.push(record.event);
        if self.has_happened(record) {
            self.found.marks.extend(subject.map(|subject| (record.at, subject)));
        }

        // An event also emphasizes everything that its own records are about.
        if matches!(self.fact, Fact::Event(_)) {
            self.found.calls.extend(call_of_record(self.world, record));
            if let Some(subject) = subject {
                self.add_endpoint(subject);
            }
            if let Some(span) = span {
                self.found.entries.extend(span.entries(self.world).take(MAX_RESULTS));
            }
        }
    }

    /// Adds the sender, the receiver and the entries of a related message, if the fact is a message or an event.
    fn add_message_details(&mut self, trip: &Trip) {
        if !matches!(self.fact, Fact::Message(_) | Fact::Event(_)) {
            return;
        }
        self.add_endpoint(trip.from);
        self.add_endpoint(trip.to);

        // A trip has the term of only its last entry. Any log with that entry has the terms of the others.
        let Some(first) = trip.gist.first() else { return };
        let last = trip.gist.last();
        match self.world.servers().iter().find(|server| server.log().holds(last)) {
            Some(holder) => {
                let first = first.max(Index(last.index.0.saturating_sub(MAX_RESULTS as u64)));
                let indexes = Index::all(first..=last.index);
                self.found.entries.extend(indexes.filter_map(|index| holder.log().position(index)));
            }
            None => self.found.entries.push(last),
        }
    }

    fn add_endpoint(&mut self, endpoint: Place) {
        match endpoint {
            Place::Server(id) => self.found.servers.push(id),
            Place::Client(id) => self.found.clients.push(id),
        }
    }

    /// Adds what the sender did at the time of sending, if the fact is a message.
    fn add_events_of_sender(&mut self) {
        let Some(trip) = self.own_trip else { return };
        for record in self.records {
            if record.at == trip.sent && record.what.subject() == Some(trip.from) && !is_routine(&record.what) {
                self.found.events.push(record.event);
            }
        }
    }

    /// Removes duplicates, and keeps only the latest marks and ended messages.
    fn finish(self) -> Emphasis {
        let mut found = self.found;
        sort_and_dedup(&mut found.servers);
        sort_and_dedup(&mut found.clients);
        sort_and_dedup(&mut found.messages);
        sort_and_dedup(&mut found.entries);
        sort_and_dedup(&mut found.events);
        sort_and_dedup(&mut found.calls);

        found.marks.dedup();
        found.marks.drain(..found.marks.len().saturating_sub(MAX_RESULTS));
        found.ended_messages.drain(..found.ended_messages.len().saturating_sub(MAX_RESULTS));
        found
    }
}

fn sort_and_dedup<T: Ord + Copy>(items: &mut Vec<T>) {
    compact::sort(items);
    items.dedup();
}

fn request_of_entry(world: &World, at: Position) -> Option<ClientRequest> {
    let holder = world.servers().iter().find(|server| server.log().holds(at))?;
    let request = Request::of_entry(holder.log().entry(at.index)?)?;
    Some(ClientRequest { client: request.client?, serial: request.serial, operation: request.operation })
}

/// Returns the entries of a call in all logs. After a retry, a log can contain the call twice.
fn entries_of_call(world: &World, client: ClientId, serial: u64) -> Vec<Position> {
    let mut positions = Vec::new();
    for log in world.servers().iter().map(|server| server.log()) {
        let last = log.last_index();
        let first = Index(last.0.saturating_sub(SEARCHED_ENTRIES)).max(log.base().index).next();
        for index in Index::all(first..=last) {
            let Some(entry) = log.entry(index) else { continue };
            let Some(request) = Request::of_entry(entry) else { continue };
            if request.client == Some(client) && request.serial == serial {
                positions.push(Position { term: entry.term, index });
            }
        }
    }
    positions
}

fn call_of_flight(flight: &Flight) -> Option<(ClientId, u64)> {
    match &flight.parcel {
        Parcel::Request { serial, .. } | Parcel::Answer { serial, .. } => {
            Some((client_among(flight.from, flight.to)?, *serial))
        }
        Parcel::Raft(_) | Parcel::Program { .. } => None,
    }
}

fn call_of_record(world: &World, record: &Record) -> Option<(ClientId, u64)> {
    let Some(Place::Client(id)) = record.what.subject() else { return None };
    Some((id, world.client(id)?.call_at(record.at)?.serial))
}

fn client_among(sender: Place, receiver: Place) -> Option<ClientId> {
    match (sender, receiver) {
        (Place::Client(id), _) | (_, Place::Client(id)) => Some(id),
        _ => None,
    }
}
