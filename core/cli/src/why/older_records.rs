//! The records of a long run that its timeline no longer stores. The page has them in its event list.

use std::collections::VecDeque;

use raft_core::Note;
use raft_sim_engine::timeline::{Timeline, is_routine};
use raft_sim_engine::world::event_log::{Record, Trace, What};
use raft_sim_engine::world::network::Loss;
use raft_sim_engine::world::run::Run;

/// The maximum number of records. The oldest ones are dropped.
const MAX_RECORDS: usize = 100_000;

/// Replays the run up to its first stored record, and returns the records that a history may need, in order.
pub fn replay(timeline: &Timeline) -> VecDeque<Record> {
    let last_event = timeline.records().first().map_or(timeline.events(), |first| first.event.saturating_sub(1));
    let mut trace = Trace::new();
    let mut run = Run::new(timeline.scenario().clone(), &mut trace);

    let mut records = VecDeque::new();
    while run.world().events() < last_event && run.step(&mut trace) {
        records.extend(trace.drain().filter(|record| !is_frequent(&record.what)));
        records.drain(..records.len().saturating_sub(MAX_RECORDS));
    }
    records
}

/// Returns true for events that can repeat with each message, and would push the others out.
fn is_frequent(what: &What) -> bool {
    match what {
        What::Lost(trip, loss) => *loss != Loss::Dropped && trip.from.server().is_some() && trip.to.server().is_some(),
        What::Decided(_, Note::RefusesAppend { .. } | Note::Backtracks { .. }) => true,
        _ => is_routine(what),
    }
}
