//! The places where a fact appears: a fact that is selected in one picture is emphasized in the others and in the
//! event list. Plain data.

use std::fmt;

use raft_core::compact::{self, SortedMap};
use raft_core::{Index, Note, Position, ServerId, Term, Time};
use raft_paxos::Note::{Promises, Replaces, TakesOver};
use raft_sim_engine::timeline::is_routine;
use raft_sim_engine::world::World;
use raft_sim_engine::world::client::Call;
use raft_sim_engine::world::event_log::{Record, Trip, What};
use raft_sim_engine::world::kv_store::{ClientId, Operation, Request};
use raft_sim_engine::world::network::{Parcel, Place};
use raft_sim_explain::inspect::Subject;

use super::geometry::Point;
use super::history::ListedRecord;
use super::spacetime::Frame;

/// A part of the run that can be emphasized.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Fact {
    /// A server.
    Server(ServerId),
    /// A client.
    Client(ClientId),
    /// A message, by its number. It can be in flight or have ended.
    Message(u64),
    /// An entry, on any server.
    Entry(Position),
    /// An event of the run, by its number.
    Event(u64),
    /// A request of a client, by its serial number. A retry is the same request.
    Call(ClientId, u64),
}

/// The form of the `data-fact` attribute: `s1`, `c1`, `m17`, `e4.2` (index and term), `v812`, `a1.3` (client and serial
/// number).
impl fmt::Display for Fact {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (sign, number) = match self {
            Fact::Server(id) => ('s', id.0.into()),
            Fact::Client(id) => ('c', id.0.into()),
            Fact::Message(id) => ('m', *id),
            Fact::Entry(at) => return write!(f, "e{}.{}", at.index.0, at.term.0),
            Fact::Event(event) => ('v', *event),
            Fact::Call(client, serial) => return write!(f, "a{}.{serial}", client.0),
        };
        write!(f, "{sign}{number}")
    }
}

impl Fact {
    /// Parses the `data-fact` attribute of an element.
    pub fn read(text: &str) -> Option<Fact> {
        let rest = text.get(1..)?;
        Some(match text.as_bytes()[0] {
            b's' => Fact::Server(ServerId(rest.parse().ok()?)),
            b'c' => Fact::Client(ClientId(rest.parse().ok()?)),
            b'm' => Fact::Message(rest.parse().ok()?),
            b'e' => {
                let (index, term) = rest.split_once('.')?;
                Fact::Entry(Position { term: Term(term.parse().ok()?), index: Index(index.parse().ok()?) })
            }
            b'v' => Fact::Event(rest.parse().ok()?),
            b'a' => {
                let (client, serial) = rest.split_once('.')?;
                Fact::Call(ClientId(client.parse().ok()?), serial.parse().ok()?)
            }
            _ => return None,
        })
    }

    /// Returns the subject whose card explains it.
    pub fn subject(self) -> Option<Subject> {
        match self {
            Fact::Server(id) => Some(Subject::Server(id)),
            Fact::Client(id) | Fact::Call(id, _) => Some(Subject::Client(id)),
            Fact::Entry(at) => Some(Subject::Entry(at)),
            Fact::Message(_) | Fact::Event(_) => None,
        }
    }

    /// Returns its kind, as the stylesheet names it.
    pub fn kind(self) -> &'static str {
        match self {
            Fact::Server(_) => "server",
            Fact::Client(_) => "client",
            Fact::Message(_) => "message",
            Fact::Entry(_) => "entry",
            Fact::Event(_) => "event",
            Fact::Call(..) => "call",
        }
    }
}

/// The emphasized facts.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Focus {
    /// The fact under the pointer or the keyboard focus.
    pub pointed: Option<Fact>,
    /// The fact that a click keeps emphasized.
    pub pinned: Option<Fact>,
}

impl Focus {
    /// Returns the emphasized fact: the one under the pointer, otherwise the one that a click keeps.
    pub fn shown(self) -> Option<Fact> {
        self.pointed.or(self.pinned)
    }

    /// Returns the emphasized fact if it is an entry.
    pub fn entry(self) -> Option<Position> {
        if let Fact::Entry(at) = self.shown()? { Some(at) } else { None }
    }
}

/// A message that has ended.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct EndedMessage {
    /// The message.
    pub trip: Trip,
    /// The time of its end.
    pub at: Time,
    /// True if the message was lost.
    pub lost: bool,
}

/// The places where a fact appears.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Emphasis {
    /// The fact; `None` if nothing is emphasized.
    pub fact: Option<Fact>,
    /// Servers: nodes, rows and lines.
    pub servers: Vec<ServerId>,
    /// Clients: boxes and lines.
    pub clients: Vec<ClientId>,
    /// Messages in flight.
    pub messages: Vec<u64>,
    /// Messages that have ended.
    pub ended_messages: Vec<EndedMessage>,
    /// Cells of the logs, on any server.
    pub entries: Vec<Position>,
    /// Lines of the event list, by their events, in order.
    pub events: Vec<u64>,
    /// Requests of clients: bars in the space-time diagram, and lines of the client's history.
    pub calls: Vec<(ClientId, u64)>,
    /// Marks in the space-time diagram.
    pub marks: Vec<(Time, Place)>,
}

/// The number of records before and after the current moment that are searched.
const BACK: usize = 20_000;
const FORWARD: usize = 4_000;

/// The maximum number of emphasized places of each kind.
const MAX_PLACES: usize = 300;

impl Emphasis {
    /// Finds the places where a fact appears. `records` can continue after the present moment; the first `place`
    /// records are before it.
    pub fn of(fact: Fact, world: &World, records: &[Record], place: usize) -> Emphasis {
        let mut emphasis = Emphasis { fact: Some(fact), ..Emphasis::default() };
        let asked = match fact {
            Fact::Server(id) => return emphasis.server(id, records, place),
            Fact::Client(id) => {
                emphasis.clients.push(id);
                None
            }
            Fact::Entry(at) => {
                emphasis.entries.push(at);
                let holds = world.servers().iter().filter(|server| server.log().holds(at));
                emphasis.servers.extend(holds.map(|server| server.id));
                let asked = asked(world, at);
                emphasis.clients.extend(asked.as_ref().map(|(client, ..)| *client));
                emphasis.calls.extend(asked.as_ref().map(|(client, serial, _)| (*client, *serial)));
                asked
            }
            Fact::Call(client, serial) => {
                emphasis.clients.push(client);
                emphasis.calls.push((client, serial));
                emphasis.entries = entries_of(world, client, serial);
                let called = world.clients().iter().find(|other| other.id == client);
                let operation = called.and_then(|called| Some(called.calls(serial).next()?.operation.clone()));
                operation.map(|operation| (client, serial, operation))
            }
            Fact::Message(_) | Fact::Event(_) => None,
        };
        for flight in world.flights() {
            let trip = flight.trip();
            if let Parcel::Request { serial, .. } | Parcel::Answer { serial, .. } = &flight.parcel
                && fact == Fact::Message(trip.id)
            {
                let client = [flight.from, flight.to].into_iter().find_map(client_at);
                emphasis.calls.extend(client.map(|client| (client, *serial)));
            }
            let asks = match &flight.parcel {
                Parcel::Request { serial, .. } | Parcel::Answer { serial, .. } => {
                    asked.as_ref().is_some_and(|(client, number, _)| {
                        number == serial && [flight.from, flight.to].contains(&Place::Client(*client))
                    })
                }
                Parcel::Raft(_) => false,
            };
            if asks || is_related_to(fact, world, &trip) {
                emphasis.messages.push(trip.id);
                emphasis.message(fact, world, &trip);
            }
        }
        emphasis.records(fact, world, &asked, records, place);
        emphasis.tidy();
        emphasis
    }

    /// Returns true if an element with this fact is emphasized.
    pub fn has(&self, fact: Fact) -> bool {
        match fact {
            Fact::Server(id) => self.servers.contains(&id),
            Fact::Client(id) => self.clients.contains(&id),
            Fact::Message(id) => self.messages.contains(&id),
            Fact::Entry(at) => self.entries.contains(&at),
            Fact::Event(event) => self.events.binary_search(&event).is_ok(),
            Fact::Call(client, serial) => self.calls.contains(&(client, serial)),
        }
    }

    fn server(mut self, id: ServerId, records: &[Record], place: usize) -> Emphasis {
        self.servers.push(id);
        let of = around(records, place).filter(|record| record.what.subject() == Some(Place::Server(id)));
        self.events.extend(of.filter(|record| !is_routine(&record.what)).map(|record| record.event));
        self.tidy();
        self
    }

    /// Adds a message that is related to the fact.
    fn message(&mut self, fact: Fact, world: &World, trip: &Trip) {
        if !matches!(fact, Fact::Message(_) | Fact::Event(_)) {
            return;
        }
        self.ends([trip.from, trip.to]);
        let gist = trip.gist;
        let first = gist.first().map_or(u64::MAX, |first| first.0);
        let sender = world.servers().iter().find(|server| server.log().holds(gist.last()));
        let carried =
            Index::all(Index(first.max(gist.last().index.0.saturating_sub(MAX_PLACES as u64)))..=gist.last().index);
        self.entries.extend(carried.filter_map(|index| sender?.log().position(index)));
        if gist.first().is_some() && sender.is_none() {
            self.entries.push(gist.last());
        }
    }

    fn ends(&mut self, places: impl IntoIterator<Item = Place>) {
        for place in places {
            match place {
                Place::Server(id) => self.servers.push(id),
                Place::Client(id) => self.clients.push(id),
            }
        }
    }

    fn records(&mut self, fact: Fact, world: &World, asked: &Asked, records: &[Record], place: usize) {
        let mut commits = SortedMap::new();
        // The message that caused the current event, and the selected message.
        let mut came: Option<(u64, Trip)> = None;
        let mut sent: Option<Trip> = match fact {
            Fact::Message(id) => world.flights().iter().find(|flight| flight.id == id).map(|flight| flight.trip()),
            _ => None,
        };
        let times = times(fact, world);
        let of_call = self.entries.clone();
        for record in around(records, place) {
            let happened = records.get(place).is_none_or(|next| record.event < next.event);
            if let What::Arrived(trip) | What::Lost(trip, _) | What::Waits(trip) | What::WaitsForDisk(trip) =
                &record.what
            {
                let lost = matches!(record.what, What::Lost(..));
                let of_times = times.iter().any(|(from, to)| *from <= trip.sent && record.at <= *to);
                let concerns = is_related_to(fact, world, trip)
                    || fact == Fact::Event(record.event)
                    || (of_times && [trip.from, trip.to].into_iter().find_map(client_at) == of_client(fact));
                if concerns && happened {
                    self.ended_messages.push(EndedMessage { trip: *trip, at: record.at, lost });
                    self.message(fact, world, trip);
                }
                if fact == Fact::Message(trip.id) {
                    sent = Some(*trip);
                    self.events.push(record.event);
                }
                came = Some((record.event, *trip));
                if !lost {
                    continue;
                }
            }
            let trip = came.filter(|(event, _)| *event == record.event).map(|(_, trip)| trip);
            let span = Span::of(record, trip, &mut commits);
            let concerns = match fact {
                Fact::Event(event) => event == record.event,
                Fact::Message(id) => trip.is_some_and(|trip| trip.id == id),
                Fact::Entry(at) => span.is_some_and(|span| span.has(world, at)) || is_asked(record, asked),
                Fact::Client(id) => record.what.subject() == Some(Place::Client(id)),
                Fact::Call(..) => {
                    let now = times.iter().any(|(from, to)| *from <= record.at && record.at <= *to);
                    (now && is_asked(record, asked))
                        || span.is_some_and(|span| of_call.iter().any(|at| span.has(world, *at)))
                }
                Fact::Server(_) => false,
            };
            if !concerns || is_routine(&record.what) {
                continue;
            }
            self.events.push(record.event);
            if matches!(fact, Fact::Event(_)) {
                self.calls.extend(call_of(world, record));
                self.ends(record.what.subject());
                self.entries.extend(span.iter().flat_map(|span| span.entries(world)).take(MAX_PLACES));
            }
            if happened {
                self.marks.extend(record.what.subject().map(|place| (record.at, place)));
            }
        }
        // The sender's events at the time of sending.
        if let Some(trip) = sent {
            let there = |record: &&Record| record.at == trip.sent && record.what.subject() == Some(trip.from);
            let listed = around(records, place).filter(there).filter(|record| !is_routine(&record.what));
            self.events.extend(listed.map(|record| record.event));
        }
    }

    fn tidy(&mut self) {
        fn one_each<T: Ord + Copy>(all: &mut Vec<T>) {
            compact::sort(all);
            all.dedup();
        }
        one_each(&mut self.servers);
        one_each(&mut self.clients);
        one_each(&mut self.messages);
        one_each(&mut self.entries);
        one_each(&mut self.events);
        one_each(&mut self.calls);
        self.marks.dedup();
        self.marks.drain(..self.marks.len().saturating_sub(MAX_PLACES));
        self.ended_messages.drain(..self.ended_messages.len().saturating_sub(MAX_PLACES));
    }
}

/// The client that requested an entry, the serial number, and the operation.
type Asked = Option<(ClientId, u64, Operation)>;

fn asked(world: &World, at: Position) -> Asked {
    let server = world.servers().iter().find(|server| server.log().holds(at))?;
    let request = Request::of_entry(server.log().entry(at.index)?)?;
    Some((request.client?, request.serial, request.operation))
}

fn is_asked(record: &Record, asked: &Asked) -> bool {
    match &record.what {
        What::Asks { client, operation, .. } | What::Ended { client, operation, .. } => {
            asked.as_ref().is_some_and(|(who, _, what)| who == client && what == operation)
        }
        _ => false,
    }
}

/// Returns the records around the current moment.
fn around(records: &[Record], place: usize) -> impl Iterator<Item = &Record> {
    let (from, to) = (place.saturating_sub(BACK), (place + FORWARD).min(records.len()));
    records[from.min(to)..to].iter()
}

/// Returns true if a message is related to a fact.
fn is_related_to(fact: Fact, world: &World, trip: &Trip) -> bool {
    match fact {
        Fact::Message(id) => trip.id == id,
        Fact::Entry(at) => trip.gist.carries(at.index) && agrees(world, trip.gist.last(), at),
        Fact::Client(id) => [trip.from, trip.to].contains(&Place::Client(id)),
        Fact::Server(_) | Fact::Event(_) | Fact::Call(..) => false,
    }
}

fn client_at(place: Place) -> Option<ClientId> {
    match place {
        Place::Client(id) => Some(id),
        Place::Server(_) => None,
    }
}

fn of_client(fact: Fact) -> Option<ClientId> {
    match fact {
        Fact::Call(client, _) => Some(client),
        _ => None,
    }
}

/// Returns the times at which a client waited for an answer.
fn times(fact: Fact, world: &World) -> Vec<(Time, Time)> {
    let Fact::Call(id, serial) = fact else { return Vec::new() };
    let client = world.clients().iter().find(|client| client.id == id);
    let calls = client.into_iter().flat_map(|client| client.calls(serial)).take(MAX_PLACES);
    calls.map(|call| (call.invoked, call.result.as_ref().map_or(Time(u64::MAX), |(at, _)| *at))).collect()
}

/// Returns the request that a client's record is about.
fn call_of(world: &World, record: &Record) -> Option<(ClientId, u64)> {
    let Some(Place::Client(id)) = record.what.subject() else { return None };
    let client = world.clients().iter().find(|client| client.id == id)?;
    Some((id, client.call_at(record.at)?.serial))
}

/// Returns the entries of one request. After a retry, a log can contain the request twice.
fn entries_of(world: &World, client: ClientId, serial: u64) -> Vec<Position> {
    /// The number of entries to search, from the end of the log.
    const DEEP: u64 = 1_000;
    let mut found = Vec::new();
    for log in world.servers().iter().map(|server| server.log()) {
        let last = log.last_index();
        let first = Index(last.0.saturating_sub(DEEP)).max(log.base().index).next();
        found.extend(Index::all(first..=last).filter_map(|index| {
            let entry = log.entry(index)?;
            let request = Request::of_entry(entry)?;
            let its = request.client == Some(client) && request.serial == serial;
            its.then_some(Position { term: entry.term, index })
        }));
    }
    found
}

/// Returns true if the log that contains `last` also contains the earlier entry `at`. By Log Matching, every log with
/// `last` gives the same answer (§5.3).
fn agrees(world: &World, last: Position, at: Position) -> bool {
    if at.index == last.index {
        return at.term == last.term;
    }
    let log = world.servers().iter().map(|server| server.log()).find(|log| log.holds(last));
    at.term <= last.term && log.and_then(|log| log.term(at.index)).is_none_or(|term| term == at.term)
}

/// The entries that a record is about: a range of indexes in one server's log.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
struct Span {
    whose: ServerId,
    first: Index,
    last: Index,
    /// The term of the last entry at that time; `None` if the log still has it.
    term: Option<Term>,
}

impl Span {
    /// Returns the entries of a record. `trip` is the message that caused the event, and `commits` has the commit index
    /// of each server.
    fn of(record: &Record, trip: Option<Trip>, commits: &mut SortedMap<ServerId, Index>) -> Option<Span> {
        let (whose, first, last, term) = match &record.what {
            What::Decided(id, note) => match note {
                Note::AppendsCommand { at }
                | Note::AppendsNoop { at }
                | Note::ChangesMembers { at, .. }
                | Note::NotCommitted { at, .. } => (*id, at.index, at.index, Some(at.term)),
                Note::Stores { first, last } => {
                    let sent = trip.map(|trip| trip.gist.last()).filter(|sent| sent.index == *last);
                    (*id, *first, *last, sent.map(|sent| sent.term))
                }
                Note::Truncates { from, last, .. } if from.index == *last => (*id, *last, *last, Some(from.term)),
                Note::Truncates { from, last, .. } => (*id, from.index, *last, None),
                Note::Commits { index, .. } | Note::LearnsCommit { index } => {
                    let before = commits.insert(*id, *index).unwrap_or(index.previous());
                    (*id, before.next(), *index, None)
                }
                Note::Matches { matched, .. } => (*id, *matched, *matched, None),
                _ => return None,
            },
            What::Paxos(
                server,
                Promises { first, last, .. } | TakesOver { first, last, .. } | Replaces { first, last, .. },
            )
            | What::Applied { server, first, last }
            | What::LostEntries { server, first, last } => (*server, *first, *last, None),
            What::Restarted(id) => {
                commits.insert(*id, Index(0));
                return None;
            }
            _ => return None,
        };
        Some(Span { whose, first, last, term })
    }

    fn has(self, world: &World, at: Position) -> bool {
        if at.index < self.first || at.index > self.last {
            return false;
        }
        match self.term {
            Some(term) => agrees(world, Position { term, index: self.last }, at),
            // The entry no longer exists, so it can have had any term.
            None => self.log_term(world, at.index).is_none_or(|term| term == at.term),
        }
    }

    fn log_term(self, world: &World, index: Index) -> Option<Term> {
        world.server(self.whose)?.log().term(index)
    }

    fn entries(self, world: &World) -> impl Iterator<Item = Position> {
        let last = self.term.map(|term| Position { term, index: self.last });
        let rest = Index::all(self.first..=self.last).filter(move |index| last.is_none() || *index != self.last);
        let rest = rest.filter_map(move |index| Some(Position { term: self.log_term(world, index)?, index }));
        rest.chain(last)
    }
}

/// The greatest distance between the pointer and its arrow, mark or line in the space-time diagram.
const REACH: f64 = 7.0;

/// The same for a bar: half of its height.
const BAR: f64 = 4.0;

/// Returns the fact at a point of the space-time diagram. Bars come first, then marks, arrows and lines.
pub fn at(point: Point, frame: &Frame, world: &World, records: &[Record], listed: &[ListedRecord]) -> Option<Fact> {
    if let Some((Place::Client(id), _)) = frame.lines.iter().find(|(_, y)| (y - point.y).abs() <= BAR)
        && frame.time(point.x) <= world.now()
        && let Some(call) = call_near(world, *id, frame, point.x)
    {
        return Some(Fact::Call(*id, call.serial));
    }
    let near = |place: Place, at: Time| {
        let mark = Point { x: frame.x(at), y: frame.place(place)? };
        Some(mark.distance(point)).filter(|distance| *distance <= REACH)
    };
    let shown = |at: Time| frame.window.start <= at && at <= world.now();
    let marks = listed.iter().rev().take_while(|item| item.record.at >= frame.window.start);
    let marks = marks.filter(|item| shown(item.record.at) && item.weight == raft_sim_explain::narration::Weight::Story);
    let marks = marks.filter_map(|item| Some((near(item.record.what.subject()?, item.record.at)?, item.record.event)));
    if let Some((_, event)) = marks.min_by(|a, b| a.0.total_cmp(&b.0)) {
        return Some(Fact::Event(event));
    }
    let arrows = frame.drawn_messages(world, records).0.into_iter().filter_map(|(trip, at, share)| {
        let (from, to) = frame.arrow(&trip, at, share)?;
        Some((point.off(from, to), trip.id)).filter(|(distance, _)| *distance <= REACH)
    });
    if let Some((_, id)) = arrows.min_by(|a, b| a.0.total_cmp(&b.0)) {
        return Some(Fact::Message(id));
    }
    let line = frame.lines.iter().find(|(_, y)| (y - point.y).abs() <= REACH)?;
    Some(match line.0 {
        Place::Server(id) => Fact::Server(id),
        Place::Client(id) => Fact::Client(id),
    })
}

/// Returns the request that the client waits for at this point, or close to it.
fn call_near<'w>(world: &'w World, id: ClientId, frame: &Frame, x: f64) -> Option<&'w Call> {
    let client = world.clients().iter().find(|client| client.id == id)?;
    let at = |x: f64| client.call_at(frame.time(x));
    at(x).or_else(|| at(x - BAR)).or_else(|| at(x + BAR))
}

#[cfg(test)]
mod tests;
