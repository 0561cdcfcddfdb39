//! The *scout* is a copy of the run that replays it in the background, while the present moment stays where it is.
//!
//! It serves a caller that keeps a summary of all records up to the end, such as an event list. The caller lacks
//! records after a change of text in the past, which leaves the end where it was, and after a jump so long that the
//! timeline has not stored them all.

use alloc::boxed::Box;
use alloc::vec::Vec;

use raft_core::Time;

use super::{LONGEST, Timeline};
use crate::world::event_log::{Record, Trace};
use crate::world::run::Run;

#[derive(Clone, Debug)]
pub(super) struct Scout {
    run: Box<Run>,
    /// The number of records up to its event.
    records: usize,
}

impl Timeline {
    /// Makes a time the end if it is later, because an earlier version of the run has been shown up to there.
    pub fn extend_end(&mut self, end: Time) {
        self.end = self.end.max(end.min(LONGEST));
        self.is_end_ahead = true;
    }

    /// Returns true if a caller that has read the first `known` records needs [`Timeline::scout`] for the others.
    pub fn needs_scout(&self, known: usize) -> bool {
        self.is_end_ahead || known < self.recent.first()
    }

    /// Replays at most `budget` events. Returns their records, which leave no gap after the first `known` ones, and the
    /// number of the first of them.
    pub fn scout(&mut self, known: usize, budget: usize) -> (usize, Vec<Record>) {
        let mut scout = self.nearest_scout(known);
        let is_at_start = scout.run.world().events() == 0;
        let (first, mut records) = if is_at_start { (0, self.opening.to_vec()) } else { (scout.records, Vec::new()) };

        let mut trace = Trace::new();
        for _ in 0..budget {
            let is_within_end = scout.run.next_due().is_some_and(|due| due <= self.end);
            if !is_within_end || !scout.run.step(&mut trace) {
                self.is_end_ahead = false;
                return (first, records);
            }

            let earlier_records = records.len();
            records.extend(trace.drain());
            scout.records = first + records.len();

            // The pictures show the near future from the stored records, and a seek gets there by the keyframes.
            self.recent.add_ahead(scout.run.world().events(), &records[earlier_records..]);
            self.keyframes.add_regular_if_due(&scout.run, &|| scout.records);
        }

        self.scout = Some(scout);
        (first, records)
    }

    /// Returns the latest stored state with at most `known` records.
    fn nearest_scout(&mut self, known: usize) -> Scout {
        let keyframe = self.keyframes.last_within_records(known);
        match self.scout.take() {
            Some(scout) if scout.records <= known && scout.run.world().events() >= keyframe.events() => scout,
            _ => Scout { run: keyframe.run.clone(), records: keyframe.records },
        }
    }
}
