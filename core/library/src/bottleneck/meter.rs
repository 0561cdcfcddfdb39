//! The measurement of one period.
//!
//! It takes differences of the run's totals. The series behind the charts would be too coarse: in a long run, one of
//! its columns is wider than a short period.

use std::ops::Range;

use raft_core::Time;
use raft_sim_engine::metrics::{Histogram, WriteFigures, Writes};
use raft_sim_engine::world::run::Run;

use super::figures::Figures;

/// A measurement that reads a run's counters at the start, in the middle and at the end of a period.
pub(super) struct Meter {
    pub(super) period: Range<Time>,
    readings: Vec<Reading>,
}

struct Reading {
    time: Time,
    /// The counts since the start of the run.
    total: WriteFigures,
    /// The latencies since the start of the period.
    latencies: Histogram,
}

impl Meter {
    pub(super) fn new(period: Range<Time>) -> Meter {
        Meter { period, readings: Vec::new() }
    }

    /// Returns the time before whose events the next reading is due.
    pub(super) fn due(&self) -> Time {
        match self.readings.len() {
            0 => self.period.start,
            1 => Time(self.period.start.0.midpoint(self.period.end.0)),
            _ => self.period.end,
        }
    }

    /// Takes a reading of a run that has stopped just before [`Meter::due`]. Returns the figures after the last one.
    pub(super) fn read(&mut self, run: &mut Run) -> Option<Figures> {
        if self.readings.is_empty() {
            // This clears the histogram of latencies, but not the totals of the writes.
            run.measure_anew();
        }

        let metrics = run.world().metrics();
        self.readings.push(Reading {
            time: self.due(),
            total: metrics.writes().map(Writes::total).unwrap_or_default(),
            latencies: metrics.write_latencies().cloned().unwrap_or_default(),
        });

        let [start, middle, end] = &self.readings[..] else { return None };
        Some(Figures::new(run.world(), end.since(start), &middle.since(start), &end.since(middle)))
    }
}

impl Reading {
    /// Returns the figures of the span between two readings.
    fn since(&self, earlier: &Reading) -> WriteFigures {
        let mut span = self.total;
        span.from = earlier.time;
        span.to = self.time;

        span.offered -= earlier.total.offered;
        span.refused -= earlier.total.refused;
        span.over_limit -= earlier.total.over_limit;
        span.elections -= earlier.total.elections;

        // After a violation, the totals also correct writes from before the span, which say nothing about its speed.
        let never_committed = |total: &WriteFigures| total.lost - total.overwritten;
        span.committed = self.total.commits() - earlier.total.commits();
        span.lost = never_committed(&self.total).saturating_sub(never_committed(&earlier.total));
        span.overwritten = 0;

        span.previous_commit = earlier.total.last_commit;
        span.median = self.quantile_since(earlier, 500);
        span.p99 = self.quantile_since(earlier, 990);
        span
    }

    /// Returns a quantile of the latencies between two readings, by subtracting their histograms bucket by bucket.
    fn quantile_since(&self, earlier: &Reading, thousandths: u64) -> Option<Time> {
        let new_samples = self.latencies.count() - earlier.latencies.count();
        let rank = (new_samples * thousandths).div_ceil(1_000).max(1);

        // The buckets ascend, and the earlier histogram may lack some of them.
        let mut earlier_buckets = earlier.latencies.steps().peekable();
        let mut seen = 0;
        for (bucket, count) in self.latencies.steps() {
            let earlier_count = earlier_buckets.next_if(|(other, _)| *other == bucket).map_or(0, |(_, count)| count);
            seen += u64::from(count - earlier_count);
            if seen >= rank {
                let highest_in_bucket = bucket.end.since(Time(1));
                return Some(highest_in_bucket.min(self.latencies.most()));
            }
        }
        None
    }
}
