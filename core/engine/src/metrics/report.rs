//! The metrics as plain numbers for programs: the output of `raftlab run --metrics`. All times are in microseconds.
//! `docs/formats.md` explains each number.

use alloc::string::{String, ToString};
use alloc::vec::Vec;

#[cfg(feature = "serde")]
use serde::Serialize;

use raft_core::{Index, Time};
use raft_sim_scenario::MessageKind;

use super::{Column, Counted, Histogram, Metrics};
use crate::world::World;

/// The metrics of a run between two moments.
#[derive(Clone, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(Serialize), serde(rename_all = "camelCase"))]
pub struct Report {
    /// The start of the count.
    pub from: u64,
    /// The end of the count.
    pub to: u64,
    /// The number of elections that were started.
    pub campaigns: u64,
    /// The duration of elections.
    pub elections: Shape,
    /// The total time without a leader.
    pub leaderless: u64,
    /// The spans without a leader, at most the first 256.
    pub leaderless_spans: Vec<(u64, u64)>,
    /// The time to commit an entry.
    pub commits: Shape,
    /// Writes of the load that a leader accepted.
    pub load_taken: u64,
    /// Writes of the load that no leader accepted.
    pub load_refused: u64,
    /// The time that clients waited for the result of an operation.
    pub answers: Shape,
    /// The travel time of heartbeats.
    pub heartbeat_ways: Shape,
    /// The time between two messages that a follower received from its leader.
    pub silences: Shape,
    /// The number of missed heartbeats.
    pub missed_heartbeats: u64,
    /// The servers, in ascending order.
    pub servers: Vec<ServerReport>,
    /// The kinds of messages that were sent.
    pub messages: Vec<MessageReport>,
    /// The length of each part of `series`.
    pub width: u64,
    /// The changes over time.
    pub series: Vec<ColumnReport>,
    /// The time from the offer of a write to its commit; `None` in a run without load.
    #[cfg_attr(feature = "serde", serde(skip_serializing_if = "Option::is_none"))]
    pub write_latency: Option<Shape>,
}

/// The summary of a histogram.
#[derive(Clone, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(Serialize), serde(rename_all = "camelCase"))]
pub struct Shape {
    /// The number of values.
    pub count: u64,
    /// The shortest time.
    pub min: u64,
    /// The mean.
    pub mean: u64,
    /// The median.
    pub p50: u64,
    /// The 90th percentile.
    pub p90: u64,
    /// The 99th percentile.
    pub p99: u64,
    /// The longest time.
    pub max: u64,
    /// The start, the end (exclusive) and the count of each interval that is not empty.
    pub histogram: Vec<(u64, u64, u32)>,
}

/// The metrics of one server.
#[derive(Clone, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(Serialize), serde(rename_all = "camelCase"))]
pub struct ServerReport {
    /// Its name: `S1`.
    pub id: String,
    /// The number of entries that it wrote to its disk.
    pub entries: u64,
    /// The bytes of their commands.
    pub bytes: u64,
    /// Entries per second, rounded down.
    pub entries_per_second: u64,
    /// Bytes per second, rounded down.
    pub bytes_per_second: u64,
    /// The number of committed entries that its log lacks at the end.
    pub lag: u32,
    /// The highest such number at the end of any part of `series`.
    pub most_lag: u32,
    /// The number of heartbeats that it missed.
    pub missed_heartbeats: u64,
}

/// The metrics of one kind of message.
#[derive(Clone, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(Serialize), serde(rename_all = "camelCase"))]
pub struct MessageReport {
    /// Its word in the scenario language.
    pub kind: String,
    /// The number of messages sent.
    pub sent: u64,
    /// Their size in bytes.
    pub bytes: u64,
    /// The number of messages lost.
    pub lost: u64,
}

/// One part of the series.
#[derive(Clone, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(Serialize), serde(rename_all = "camelCase"))]
pub struct ColumnReport {
    /// The start of the part.
    pub at: u64,
    /// Entries that were committed for the first time.
    pub committed: u32,
    /// Messages that were sent.
    pub messages: u32,
    /// The bytes of those messages.
    pub traffic: u64,
    /// Messages in flight at its end.
    pub in_flight: u32,
    /// The length of the longest queue in front of a link at its end, as a time.
    pub queue: u64,
    /// Unanswered operations of clients at its end.
    pub wishes: u32,
    /// For each server, the number of entries that it wrote to its disk.
    pub entries: Vec<u32>,
    /// For each server, the bytes of their commands.
    pub bytes: Vec<u64>,
    /// For each server, the number of committed entries that its log lacks at the end.
    pub lag: Vec<u32>,
    /// For each server, the number of incomplete disk writes at the end.
    pub writes: Vec<u32>,
    /// For each server, the number of events that wait while it is paused, at the end.
    pub inbox: Vec<u32>,
}

impl From<&Histogram> for Shape {
    fn from(histogram: &Histogram) -> Shape {
        Shape {
            count: histogram.count(),
            min: histogram.least().0,
            mean: histogram.mean().0,
            p50: histogram.quantile(500).0,
            p90: histogram.quantile(900).0,
            p99: histogram.quantile(990).0,
            max: histogram.most().0,
            histogram: histogram.steps().map(|(span, count)| (span.start.0, span.end.0, count)).collect(),
        }
    }
}

fn per_second(count: u64, elapsed: Time) -> u64 {
    u64::try_from(u128::from(count) * 1_000_000 / u128::from(elapsed.0.max(1))).unwrap_or(u64::MAX)
}

impl Report {
    /// Returns the metrics of a world until now.
    pub fn of(world: &World) -> Report {
        let metrics = &world.metrics;
        let now = world.now();
        let tally = &metrics.tally;
        let gauges = world.gauges(now);
        let servers = server_reports(metrics, &gauges, now);
        let kinds = metrics.messages().filter(|(_, counted)| counted.sent > 0);

        Report {
            from: metrics.since.0,
            to: now.0,
            campaigns: tally.campaigns,
            elections: Shape::from(&tally.elections),
            leaderless: metrics.leaderless(now).0,
            leaderless_spans: metrics.spans(now).map(|(from, to)| (from.0, to.0)).collect(),
            commits: Shape::from(&tally.commits),
            load_taken: tally.load_taken,
            load_refused: tally.load_refused,
            answers: Shape::from(&tally.answers),
            heartbeat_ways: Shape::from(&tally.heartbeat_delays),
            silences: Shape::from(&tally.silences),
            missed_heartbeats: servers.iter().map(|server| server.missed_heartbeats).sum(),
            servers,
            messages: kinds.map(|(kind, counted)| message_report(kind, counted)).collect(),
            width: metrics.series.width().0,
            series: column_reports(metrics, gauges, world.committed()),
            write_latency: metrics.write_latencies().map(Shape::from),
        }
    }
}

fn message_report(kind: MessageKind, Counted { sent, bytes, lost }: Counted) -> MessageReport {
    MessageReport { kind: kind.to_string(), sent, bytes, lost }
}

fn server_reports(metrics: &Metrics, gauges: &Column, now: Time) -> Vec<ServerReport> {
    let elapsed = now.since(metrics.since);
    let servers = metrics.servers.iter().zip(&gauges.servers);
    let report = servers.map(|(server, gauges)| ServerReport {
        id: server.id.to_string(),
        entries: server.entries,
        bytes: server.bytes,
        entries_per_second: per_second(server.entries, elapsed),
        bytes_per_second: per_second(server.bytes, elapsed),
        lag: gauges.lag,
        most_lag: server.max_lag.max(gauges.lag),
        missed_heartbeats: server.missed_heartbeats(now),
    });
    report.collect()
}

fn column_reports(metrics: &Metrics, gauges: Column, committed: Index) -> Vec<ColumnReport> {
    let series = &metrics.series;

    // The last column is still open, so a copy of it gets the present values.
    let mut open = series.open.clone();
    open.committed += (committed.0 - metrics.committed.0) as u32;
    open.set_gauges(&gauges);

    let last = series.columns().count() - 1;
    let report = series.columns().enumerate().map(|(index, column)| {
        let column = if index == last { &open } else { column };
        ColumnReport {
            at: series.since().0 + series.width().0 * index as u64,
            committed: column.committed,
            messages: column.messages,
            traffic: column.traffic,
            in_flight: column.in_flight,
            queue: column.queue.0,
            wishes: column.wishes,
            entries: column.servers.iter().map(|server| server.entries).collect(),
            bytes: column.servers.iter().map(|server| server.bytes).collect(),
            lag: column.servers.iter().map(|server| server.lag).collect(),
            writes: column.servers.iter().map(|server| server.writes).collect(),
            inbox: column.servers.iter().map(|server| server.inbox).collect(),
        }
    });
    report.collect()
}
