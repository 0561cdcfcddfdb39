//! The part of a history whose records the timeline no longer stores.
//!
//! The event list reaches further back, but has no arrivals of messages. So its lines open no message, and leave out
//! what only an arrival shows, such as the cause of a retry.

use alloc::borrow::Cow;
use alloc::vec::Vec;

use raft_core::Position;
use raft_sim_engine::timeline::is_routine;
use raft_sim_engine::world::event_log::{Record, What};

use super::entry_history::appended;
use super::history::MAX_LINES;
use super::{Explanation, Inspector, Subject};

impl Inspector<'_> {
    fn with_records<'r>(&'r self, records: &'r [Record]) -> Inspector<'r> {
        Inspector { records, starts: Cow::Borrowed(&*self.starts), flights: Vec::new(), ..*self }
    }

    /// Fills a history up from older records, which come the latest first.
    pub(super) fn add_older(
        &self,
        explanation: &mut Explanation,
        subject: Subject,
        older: &mut dyn Iterator<Item = &Record>,
    ) {
        if let Subject::Entry(entry) = subject {
            // An entry is followed from log to log, so its history is built again from the start.
            if let Some(records) = self.joined_records(entry, older) {
                let longer = self.with_records(&records);
                (explanation.history, explanation.gap) = longer.history(subject);
            }
            return;
        }

        while explanation.history.len() < MAX_LINES
            && let Some(record) = older.next()
        {
            let alone = self.with_records(core::slice::from_ref(record));
            if alone.concerns(0, subject) {
                explanation.history.insert(0, alone.line(&[0], subject, None));
            }
        }
    }

    /// Joins the older records with the stored ones; `None` if the older ones do not have the start of an entry.
    fn joined_records(&self, entry: Position, older: &mut dyn Iterator<Item = &Record>) -> Option<Vec<Record>> {
        if self.creation_of(entry).is_some() {
            return None;
        }

        // Without the arrivals, each retry would look like one after a timeout.
        let older = Vec::from_iter(older.filter(|record| !matches!(record.what, What::Asks { .. })));
        let has_creation = older.iter().any(|record| appended(&record.what).is_some_and(|(_, at)| at == entry));
        if !has_creation && self.initial_holders(entry).is_empty() {
            return None;
        }

        // Most stored events are heartbeats, which are not worth copying. An answer to a client explains its retry.
        let events = self.records.chunk_by(|one, other| one.event == other.event);
        let is_notable = |record: &Record| {
            !is_routine(&record.what) || matches!(record.what, What::Arrived(trip) if trip.to.server().is_none())
        };
        let stored = events.filter(|event| event.iter().any(is_notable)).flatten();
        Some(older.into_iter().rev().chain(stored).cloned().collect())
    }
}
