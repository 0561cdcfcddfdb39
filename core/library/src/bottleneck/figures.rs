//! The throughput and the latency of one experiment, and their comparison.
//!
//! Two figures within a few percent of each other are a *tie*: see [`exceeds`].

use raft_core::Time;
use raft_sim_engine::metrics::WriteFigures;
use raft_sim_engine::world::World;
use raft_sim_picture::text::grouped;
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::units::length;

use super::cluster::{everywhere, times};
use crate::throughput::{exceeds, has_outage, lasting_tenths, latency_grows};

/// The share in percent by which a change must lower the latency if it adds no throughput.
const LATENCY_GAIN_PERCENT: u64 = 10;

/// The share of the writes that can be missing in a healthy cluster.
const TOLERATED_PERCENT: u64 = 2;

/// The factor by which a long tail exceeds the median latency.
const TAIL_FACTOR: u64 = 5;

/// The performance of a cluster.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Figures {
    /// The committed writes per second, in tenths, so that a light load has a rate too.
    pub tenths_per_second: u64,
    /// The write latency.
    pub latency: Latency,
    /// The counts and quantiles of the measured period, as the charts have them.
    pub writes: WriteFigures,
    /// True if a disk gets more writes than it can do. The other servers can still commit without delay.
    pub(super) has_disk_backlog: bool,
}

/// The write latency of a cluster. The order is from the best to the worst.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Latency {
    /// The median of a steady run.
    Median(Time),
    /// A backlog drains, so the latency will be lower than it was.
    Falls,
    /// The backlog grows, so any figure would only tell how long the run was.
    KeepsGrowing,
    /// No write was committed.
    NoCommits,
}

impl Figures {
    /// Sums up a period that has just ended, given its two halves.
    pub(super) fn new(world: &World, writes: WriteFigures, early: &WriteFigures, late: &WriteFigures) -> Figures {
        let keeps_growing = latency_grows(early, late);
        let latency = match writes.median {
            None => Latency::NoCommits,
            Some(_) if backlog_drains(&writes, early, late) => Latency::Falls,
            Some(_) if keeps_growing => Latency::KeepsGrowing,
            Some(median) => Latency::Median(median),
        };
        let load_tenths = u64::from(world.settings().all().load) * 10;
        let tenths_per_second = lasting_tenths(&writes, keeps_growing, load_tenths);

        // A single slow write is no backlog: the queue must outlast four of them, and a quarter of the period.
        let slowest_write = everywhere(world).map(|disk| disk.fsync + disk.fsync_jitter + disk.fsync_slow).max();
        let period = writes.to.since(writes.from);
        let long_queue = times(4, slowest_write.unwrap_or_default()).max(Time(period.0 / 4));
        let has_disk_backlog = world.longest_disk_queue() > long_queue;

        Figures { tenths_per_second, latency, writes, has_disk_backlog }
    }

    /// Returns the tenths of writes per second by which the commits fall short of a load.
    pub(super) fn shortfall(self, load: u64) -> u64 {
        (load * 10).saturating_sub(self.tenths_per_second)
    }

    /// Returns true if that shortfall is worth an explanation.
    pub(super) fn misses_writes(self, load: u64) -> bool {
        // Both sides are in hundredths of writes per second.
        self.shortfall(load) * 10 > load * TOLERATED_PERCENT
    }

    /// Returns true if the period had an election, or a time without a leader.
    pub(super) fn is_unstable(self) -> bool {
        self.writes.elections > 0 || has_outage(&self.writes)
    }

    /// Returns the p99 latency if it is far above the median.
    pub(super) fn long_tail(self) -> Option<Time> {
        let median = self.latency.median()?;
        self.writes.p99.filter(|p99| *p99 > times(TAIL_FACTOR, median))
    }

    /// Returns true if the throughput is higher by more than a tie.
    pub(super) fn commits_more_than(self, other: Figures) -> bool {
        exceeds(self.tenths_per_second, other.tenths_per_second)
    }

    /// Returns true if the latency is higher by more than a tie.
    pub(super) fn is_slower_than(self, other: Figures) -> bool {
        match (self.latency, other.latency) {
            (Latency::Median(own), Latency::Median(other)) => exceeds(own.0, other.0),
            (own, other) => own > other,
        }
    }

    /// Returns true for more throughput, or for the same with a stable leader, a clearly lower latency or disks that
    /// keep up.
    pub(super) fn improves_on(self, unchanged: Figures) -> bool {
        if self.commits_more_than(unchanged) {
            return true;
        }
        if unchanged.commits_more_than(self) {
            return false;
        }

        // The throughput is a tie.
        let commits_slightly_more = self.tenths_per_second > unchanged.tenths_per_second;
        let ends_outage = has_outage(&unchanged.writes) && !self.is_unstable();
        if ends_outage && commits_slightly_more {
            return true;
        }

        let cuts_tail_by_a_third =
            unchanged.long_tail().zip(self.writes.p99).is_some_and(|(old, new)| times(3, new) < times(2, old));
        match (self.latency, unchanged.latency) {
            (Latency::Median(_), _) if cuts_tail_by_a_third && !self.is_slower_than(unchanged) => true,
            (Latency::Median(_), _) if unchanged.has_disk_backlog && !self.has_disk_backlog => true,
            (Latency::Median(new), Latency::Median(old)) => new.0 * 100 < old.0 * (100 - LATENCY_GAIN_PERCENT),
            (Latency::Median(_) | Latency::Falls, Latency::KeepsGrowing) => {
                self.writes.refused == 0 && commits_slightly_more
            }
            // The latency falls anyway, so the change must more than halve it.
            (Latency::Median(new), Latency::Falls) => Some(times(2, new)) < unchanged.writes.median,
            _ => false,
        }
    }

    /// Returns the latency as a table shows it, with its p99 if that is far higher.
    pub fn latency_text(self) -> Text {
        match (self.latency, self.long_tail()) {
            (Latency::Median(median), Some(p99)) => {
                // A narrow column breaks only between the two figures.
                let tail = format!("p99 {}", length(p99)).replace(' ', "\u{a0}");
                Text::verbatim(format!("{}, {tail}", length(median)))
            }
            (Latency::Median(median), None) => Text::verbatim(length(median)),
            (Latency::Falls, _) => text!("still falling"),
            (Latency::KeepsGrowing, _) => text!("keeps growing"),
            (Latency::NoCommits, _) => Text::verbatim("–"),
        }
    }

    /// Returns the writes per second: `2,112`, or `1.5` below 10.
    pub fn throughput(self) -> Text {
        Text::verbatim(match self.tenths_per_second {
            tenths @ ..100 if !tenths.is_multiple_of(10) => format!("{}.{}", tenths / 10, tenths % 10),
            tenths => grouped((tenths + 5) / 10),
        })
    }
}

impl Latency {
    /// Returns the median of a steady run.
    pub fn median(self) -> Option<Time> {
        if let Latency::Median(median) = self { Some(median) } else { None }
    }
}

/// Returns true if more writes were committed than offered, and not just because a period ends right after a batch.
fn backlog_drains(whole: &WriteFigures, early: &WriteFigures, late: &WriteFigures) -> bool {
    // The commits beyond the offered writes, with a tolerance of 2 % and one write.
    let surplus = |span: &WriteFigures| span.committed.saturating_sub(span.offered + span.offered / 50 + 1);
    let falls_throughout = surplus(early) > 0 && surplus(late) > 0 && late.median < early.median;
    falls_throughout || surplus(whole) > whole.waiting
}
