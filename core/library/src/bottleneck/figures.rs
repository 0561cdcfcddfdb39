//! The throughput and the latency of one experiment, and their comparison.

use std::cmp::Reverse;
use std::ops::Range;

use raft_core::Time;
use raft_sim_engine::world::World;
use raft_sim_picture::text::grouped;
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::units::length;

use super::timing::{everywhere, times};
use crate::throughput::{self, backlog_grows, exceeds};

/// The share in percent by which a change must lower the latency if it adds no throughput.
const LATENCY_GAIN_PERCENT: u64 = 10;

/// The performance of a cluster.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Figures {
    /// The committed writes per second, in tenths, so that a light load has a rate too.
    pub tenths_per_second: u64,
    /// The write latency.
    pub latency: Latency,
    /// True if a disk gets more writes than it can do. The other servers can still commit without delay.
    pub(super) has_disk_backlog: bool,
}

/// The write latency of a cluster. The order is from the best to the worst.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Latency {
    /// The median of a steady run.
    Median(Time),
    /// The backlog grows, so any figure would only tell how long the run was.
    KeepsGrowing,
    /// No write was committed.
    NoCommits,
}

impl Figures {
    /// Measures a period that has just ended. Returns `None` if it is too short to have two halves.
    pub(super) fn measure(world: &World, period: &Range<Time>) -> Option<Figures> {
        let writes = world.metrics().writes()?;
        let keeps_growing = backlog_grows(writes, period)?;
        let latency = match writes.between(period.start, period.end).median {
            None => Latency::NoCommits,
            Some(_) if keeps_growing => Latency::KeepsGrowing,
            Some(median) => Latency::Median(median),
        };
        let load = u64::from(world.settings().all().load) * 10;
        let tenths_per_second = throughput::tenths_per_second(writes, period, load);
        // A single slow write is no backlog.
        let slowest_write = everywhere(world).map(|it| it.fsync + it.fsync_jitter + it.fsync_slow).max()?;
        let long_queue = times(4, slowest_write).max(Time(period.end.since(period.start).0 / 4));
        Some(Figures { tenths_per_second, latency, has_disk_backlog: world.longest_disk_queue() > long_queue })
    }

    /// Returns the worst of runs with different seeds. A mean would promise too much: a backlog that grows with one
    /// seed grows with every seed in the end.
    pub(super) fn worst(runs: &[Figures]) -> Option<Figures> {
        runs.iter().copied().min_by_key(|run| (run.tenths_per_second, Reverse(run.latency)))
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

    /// Returns true for more throughput, or for the same with a clearly lower latency or with disks that keep up.
    pub(super) fn improves_on(self, unchanged: Figures) -> bool {
        if self.commits_more_than(unchanged) || unchanged.commits_more_than(self) {
            return self.commits_more_than(unchanged);
        }
        match (self.latency, unchanged.latency) {
            (Latency::Median(_), _) if unchanged.has_disk_backlog && !self.has_disk_backlog => true,
            (Latency::Median(new), Latency::Median(old)) => new.0 * 100 < old.0 * (100 - LATENCY_GAIN_PERCENT),
            (Latency::Median(_), Latency::KeepsGrowing) => self.tenths_per_second > unchanged.tenths_per_second,
            _ => false,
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

    /// Returns its text in a table.
    pub fn text(self) -> Text {
        match self {
            Latency::Median(median) => Text::verbatim(length(median)),
            Latency::KeepsGrowing => text!("keeps growing"),
            Latency::NoCommits => Text::verbatim("–"),
        }
    }
}
