//! The measurement of one period. It has its own counters, because a long run's columns are wider than a short period.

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

    /// Takes the reading that is due. Returns the figures after the last one.
    pub(super) fn read(&mut self, run: &mut Run) -> Option<Figures> {
        if self.readings.is_empty() {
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
    fn since(&self, earlier: &Reading) -> WriteFigures {
        let mut span = self.total;
        span.from = earlier.time;
        span.to = self.time;
        span.offered -= earlier.total.offered;
        span.committed -= earlier.total.committed;
        span.refused -= earlier.total.refused;
        span.over_limit -= earlier.total.over_limit;
        span.lost -= earlier.total.lost;
        span.elections -= earlier.total.elections;
        span.previous_commit = earlier.total.last_commit;
        span.median = self.quantile_since(earlier, 500);
        span.p99 = self.quantile_since(earlier, 990);
        span
    }

    fn quantile_since(&self, earlier: &Reading, thousandths: u64) -> Option<Time> {
        let rank = ((self.latencies.count() - earlier.latencies.count()) * thousandths).div_ceil(1_000).max(1);
        let mut known = earlier.latencies.steps().peekable();
        let mut seen = 0;
        for (interval, count) in self.latencies.steps() {
            let old = known.next_if(|(other, _)| *other == interval).map_or(0, |(_, count)| count);
            seen += u64::from(count - old);
            if seen >= rank {
                return Some(interval.end.since(Time(1)).min(self.latencies.most()));
            }
        }
        None
    }
}
