//! The metrics for the comparison of two runs. `docs/formats.md` explains each number.

use raft_core::Time;

use crate::metrics::Report;
use crate::world::World;

/// A number of a run.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Measure {
    /// The median time to commit an entry.
    CommitHalf,
    /// The time in which 99 of 100 entries are committed.
    CommitMost,
    /// Entries committed in a second.
    Rate,
    /// Entries committed.
    Committed,
    /// The time in which 99 of 100 heartbeats arrive.
    HeartbeatMost,
    /// Heartbeats that followers missed.
    Missed,
    /// The number of elections that were started.
    Campaigns,
    /// The time without a leader.
    Leaderless,
    /// Messages that were sent.
    Messages,
    /// Their bytes.
    Bytes,
}

/// The unit of a number.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Unit {
    /// A number of events.
    Count,
    /// A number of events per second.
    Rate,
    /// Microseconds.
    Time,
    /// Bytes.
    Bytes,
}

impl Measure {
    /// All metrics in the order in which they are shown.
    pub const ALL: [Measure; 10] = [
        Measure::CommitHalf,
        Measure::CommitMost,
        Measure::Rate,
        Measure::Committed,
        Measure::HeartbeatMost,
        Measure::Missed,
        Measure::Campaigns,
        Measure::Leaderless,
        Measure::Messages,
        Measure::Bytes,
    ];

    /// Returns its unit.
    pub fn unit(self) -> Unit {
        match self {
            Measure::CommitHalf | Measure::CommitMost | Measure::HeartbeatMost | Measure::Leaderless => Unit::Time,
            Measure::Rate => Unit::Rate,
            Measure::Bytes => Unit::Bytes,
            Measure::Committed | Measure::Missed | Measure::Campaigns | Measure::Messages => Unit::Count,
        }
    }

    /// Returns the value for a world; `None` if there is nothing to measure yet.
    pub fn of(self, world: &World) -> Option<u64> {
        let metrics = world.metrics();
        let now = world.now();
        let commits = metrics.commits();
        // A program shows the commit of an empty entry only with the next command, so that entry has no latency.
        let applied = || Report::of(world).series.iter().map(|column| u64::from(column.committed)).sum();
        let entries = || if world.has_programs() { applied() } else { commits.count() };

        match self {
            Measure::CommitHalf => commits.quantile_if_any(500),
            Measure::CommitMost => commits.quantile_if_any(990),
            Measure::Rate => Some(entries() * Time::seconds(1).0 / now.since(metrics.since()).0.max(1)),
            Measure::Committed => Some(entries()),
            Measure::HeartbeatMost => metrics.heartbeat_ways().quantile_if_any(990),
            Measure::Missed => Some(metrics.missed_heartbeats(now)),
            Measure::Campaigns => Some(metrics.campaigns()),
            Measure::Leaderless => Some(metrics.leaderless(now).0),
            Measure::Messages => Some(metrics.messages().map(|(_, counted)| counted.sent).sum()),
            Measure::Bytes => Some(metrics.messages().map(|(_, counted)| counted.bytes).sum()),
        }
    }
}
