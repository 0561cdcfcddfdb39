//! The records of one part of the run. The records of the whole run would need more memory than its keyframes, and a
//! replay produces them again.

use alloc::vec::Vec;

use crate::world::event_log::Record;

/// The maximum number of stored records. When it is exceeded, the older half is removed.
const MAX_RECORDS: usize = 40_000;

/// The records of the events in a range.
#[derive(Clone, Debug, Default)]
pub(super) struct Recent {
    records: Vec<Record>,
    /// The number of records of the run before the first stored one.
    first: usize,
    /// The number of events before the first record.
    from: u64,
    /// The last covered event, which need not have a record.
    to: u64,
}

impl Recent {
    /// Creates an empty part after this number of events and records. At the start of the run it has the opening
    /// records.
    pub(super) fn after(events: u64, records: usize, opening: &[Record]) -> Recent {
        if events == 0 {
            return Recent { records: opening.to_vec(), ..Recent::default() };
        }
        Recent { records: Vec::new(), first: records, from: events, to: events }
    }

    pub(super) fn all(&self) -> &[Record] {
        &self.records
    }

    pub(super) fn first(&self) -> usize {
        self.first
    }

    /// Returns true if the records up to an event are stored.
    pub(super) fn covers(&self, event: u64) -> bool {
        (self.from..=self.to).contains(&event)
    }

    /// Returns true if this event is the last one whose records are stored.
    pub(super) fn ends_with(&self, event: u64) -> bool {
        self.to == event
    }

    /// Returns the number of events before the first record.
    pub(super) fn from(&self) -> u64 {
        self.from
    }

    /// Returns the number of stored records up to an event.
    pub(super) fn until(&self, event: u64) -> usize {
        self.records.partition_point(|record| record.event <= event)
    }

    /// Adds the next event with its records.
    pub(super) fn add(&mut self, event: u64, records: impl Iterator<Item = Record>) {
        self.records.extend(records);
        self.to = event;
        if self.records.len() <= MAX_RECORDS {
            return;
        }

        // The cut must lie between two events.
        let middle = self.records[self.records.len() / 2].event;
        let dropped = self.records.partition_point(|record| record.event < middle);
        self.records.drain(..dropped);
        self.first += dropped;
        self.from = middle - 1;
    }

    /// Adds a later event if it is the next one, and no record of the present has to make room for it.
    pub(super) fn add_ahead(&mut self, event: u64, records: &[Record]) {
        if self.to + 1 == event && self.records.len() + records.len() <= MAX_RECORDS {
            self.records.extend_from_slice(records);
            self.to = event;
        }
    }

    /// Removes the records after an event, because the run changes there.
    pub(super) fn cut(&mut self, event: u64) {
        self.records.truncate(self.until(event));
        self.to = self.to.min(event);
    }
}
