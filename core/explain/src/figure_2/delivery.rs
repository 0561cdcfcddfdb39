//! The end of a message's flight, as the worlds before and after it show it.

use alloc::sync::Arc;
use alloc::vec::Vec;

use raft_sim_engine::world::World;
use raft_sim_engine::world::event_log::{Record, Trace, What};
use raft_sim_engine::world::network::{Flight, Parcel, Place, Reply};
use raft_sim_picture::card::MessageFacts;
use raft_sim_scenario::text::Text;

use super::Arrival;
use crate::narration::{Line, line, line_at};

/// The most lines of the event list in the verdict of a message that has no checks.
const MAX_LINES: usize = 2;

/// The traces of one move: an event, an action, or one of its deliveries.
#[derive(Clone, Default)]
pub(crate) struct MoveLog {
    pub records: Vec<Record>,
    /// The messages that have reached their receivers, or were lost.
    pub ended: Vec<Arc<Flight>>,
}

impl MoveLog {
    /// Records a move; `None` if `make_move` returns false.
    pub fn of(make_move: impl FnOnce(&mut Trace) -> bool) -> Option<MoveLog> {
        let mut trace = Trace::new();
        trace.ended_flights = Some(Vec::new());
        if !make_move(&mut trace) {
            return None;
        }

        let records = trace.drain().collect();
        Some(MoveLog { records, ended: trace.ended_flights.unwrap_or_default() })
    }

    /// For a flight that has ended in this move, returns the event that says that the message is lost or has to wait.
    /// `None` means that the receiver has handled it.
    pub fn obstacle(&self, flight: &Flight, after: &World) -> Option<What> {
        let mut events = self.records.iter().map(|record| &record.what);
        let recorded =
            events.find(|what| matches!(what, What::Lost(trip, _) | What::Waits(trip) if trip.id == flight.id));

        // Under load, the wait for a disk leaves no record.
        let is_queued_again = after.arrivals().any(|other| other.id == flight.id);
        recorded.cloned().or(is_queued_again.then(|| What::WaitsForDisk(flight.trip())))
    }
}

/// The move in which a flight ends.
pub(crate) struct Delivery<'a> {
    pub flight: &'a Flight,
    pub before: &'a World,
    pub after: &'a World,
    pub log: &'a MoveLog,
}

impl Delivery<'_> {
    /// Adds the receiver's checks, if Figure 2 has any for this message, and the verdict.
    pub fn explain(&self, card: &mut MessageFacts) {
        if let Some(obstacle) = self.log.obstacle(self.flight, self.after) {
            card.verdict = self.sentence(obstacle);
            return;
        }

        if let Some(arrival) = Arrival::of(self.before, self.flight) {
            arrival.explain(card, self);
        }
        if card.verdict.is_empty() {
            card.verdict = self.main_lines().unwrap_or_else(|| self.sentence(What::Arrived(self.flight.trip())));
        }
    }

    /// Returns the clients that the receiver has answered in this move.
    pub(super) fn answered_clients(&self) -> Vec<Place> {
        let mut clients = Vec::new();
        // On a manual network, an answer arrives at once, so it is among the ended flights.
        for sent in self.after.flights().into_iter().chain(self.log.ended.iter().map(|flight| &**flight)) {
            let is_new = sent.id > self.before.flights_sent() && sent.from == self.flight.to;
            let is_answer = matches!(sent.parcel, Parcel::Answer { reply: Reply::Outcome(_), .. });
            if is_new && is_answer && !clients.contains(&sent.to) {
                clients.push(sent.to);
            }
        }
        clients
    }

    /// Returns the most important lines that the event list has about the receiver.
    fn main_lines(&self) -> Option<Text> {
        let is_effect = |what: &What| what.subject() == Some(self.flight.to) && what.ended_trip().is_none();
        let records: Vec<&Record> = self.log.records.iter().filter(|record| is_effect(&record.what)).collect();
        let lines: Vec<Line> = (0..records.len()).filter_map(|index| line_at(&records, index)).collect();

        let top_weight = lines.iter().map(|line| line.weight).max()?;
        let main = lines.into_iter().filter(|line| line.weight == top_weight).take(MAX_LINES);
        Some(Text::sentences(main.map(|line| line.text)))
    }

    fn sentence(&self, what: What) -> Text {
        line(&Record { at: self.after.now(), event: self.after.events(), what }).text
    }
}
