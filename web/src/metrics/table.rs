//! The rows of the table of metrics, each with two figures and a chart. `docs/formats.md` defines the numbers.
//!
//! A [`Report`] divides the run into *columns* of equal time, and a chart over time has a bar for each. Its times are
//! in microseconds. Most rows are a `distribution`, a `rate` or a `gauge`.

use raft_core::Time;
use raft_sim_engine::metrics::{ColumnReport, MessageReport, Report, Shape, WriteFigures, Writes};
use raft_sim_engine::world::World;
use raft_sim_engine::world::outside::Reportable;
use raft_sim_picture::text::grouped;
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

use super::chart::Chart;
use crate::text::common::{bytes, length};

/// A part of the table.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Section {
    /// The elections, and the time without a leader.
    Elections,
    /// The writes of `set load`, without those of the clients.
    Load,
    /// The commits, the clients and the disks.
    Writes,
    /// The messages.
    Network,
    /// One row for each server but the leader.
    Lag,
}

impl Section {
    /// All sections in their order.
    pub const ALL: [Section; 5] = [Section::Elections, Section::Load, Section::Writes, Section::Network, Section::Lag];

    /// Returns its rows. A metric of something that the run has never had is left out.
    pub fn rows(self, world: &World, report: &Report) -> Vec<Row> {
        match self {
            Section::Elections if world.omits(Reportable::Role) => Vec::new(),
            Section::Elections => election_rows(report),
            Section::Load => world.metrics().writes().map(|writes| load_rows(report, writes)).unwrap_or_default(),
            Section::Writes => write_rows(report, world),
            Section::Network => network_rows(report),
            Section::Lag if world.omits(Reportable::Log) => Vec::new(),
            Section::Lag => lag_rows(report, world),
        }
    }
}

/// One metric.
#[derive(Clone, PartialEq, Debug)]
pub struct Row {
    /// Its name, which no other row of the section has.
    pub name: Text,
    /// Two values, each with the word that follows it, such as "median".
    pub figures: [(String, Text); 2],
    /// Its meaning, and the figures that the row has no room for.
    pub about: Text,
    /// Its distribution, or its values over time.
    pub chart: Chart,
}

fn election_rows(report: &Report) -> Vec<Row> {
    let share = report.leaderless * 100 / report.to.saturating_sub(report.from).max(1);
    let mut rows = vec![Row {
        name: text!("Time without a leader"),
        figures: [(time(report.leaderless), text!("total")), (percent(share), text!("of the run"))],
        about: text!("The share of the time in which no leader could reach a majority."),
        chart: over_time(report, &|column| percent_without_leader(report, column), percent),
    }];

    let about = text!(
        "From the start of an election to the win, in {won} of {started} started elections.",
        won = report.elections.count,
        started = report.campaigns
    );
    rows.extend(distribution(text!("Election time"), about, &report.elections));
    rows
}

/// Returns the share of a column without a leader. It rounds up, so that a short gap still has a bar.
fn percent_without_leader(report: &Report, column: &ColumnReport) -> u64 {
    let start = column.at;
    let end = report.to.min(start + report.width);
    let overlaps = report.leaderless_spans.iter().map(|(from, to)| end.min(*to).saturating_sub(start.max(*from)));
    (overlaps.sum::<u64>() * 100).div_ceil(end.saturating_sub(start).max(1))
}

fn write_rows(report: &Report, world: &World) -> Vec<Row> {
    // A program shows a commit only by applying a command.
    let (name, about) = if world.has_programs() {
        (text!("Applied entries"), text!("From the leader's append of a command until it applies it."))
    } else {
        (text!("Committed entries"), text!("From the leader's append of an entry to its commit, including no-ops."))
    };

    let mut rows = vec![rate(report, name, |column| column.committed.into(), grouped)];
    rows.extend(distribution(text!("Commit latency"), about, &report.commits));
    let about = text!("From a client's request to its answer, including retries.");
    rows.extend(distribution(text!("Client latency"), about, &report.answers));

    rows.extend(gauge(report, text!("Pending client operations"), |column| column.wishes.into(), grouped));
    rows.extend(gauge(report, text!("Pending disk writes"), |column| sum(&column.writes), grouped));
    rows
}

fn load_rows(report: &Report, writes: &Writes) -> Vec<Row> {
    let total = writes.total();
    let columns = writes.columns(Time(report.width));
    let chart = |value: fn(&WriteFigures) -> u64, unit: fn(u64) -> String| {
        Chart::over_time(columns.iter().map(value).collect(), Time::ZERO..writes.recent().to, unit)
    };
    let latency = |time: Option<Time>| time.map_or_else(|| "–".into(), length);
    let committed_share = total.committed * 100 / total.offered.max(1);
    let overwritten = match total.overwritten {
        0 => Text::default(),
        count => text!("Lost writes that a leader had already committed: {count}.", count = grouped(count)),
    };

    vec![
        Row {
            name: text!("Write latency"),
            figures: [(latency(total.median), text!("median")), (latency(total.p99), Text::verbatim("p99"))],
            about: text!(
                "From the offer of a write to its commit, including a wait for the leader's disk. The chart shows the median."
            ),
            chart: chart(|column| column.median.map_or(0, |median| median.0), time),
        },
        Row {
            name: text!("Committed writes"),
            figures: [(grouped(total.committed), text!("total")), (percent(committed_share), text!("of all"))],
            about: text!(
                "Of {offered} offered writes, {waiting} are still waiting. The chart shows the commits per second.",
                offered = grouped(total.offered),
                waiting = grouped(total.waiting)
            ),
            chart: chart(WriteFigures::committed_per_second, grouped),
        },
        Row {
            name: text!("Failed writes"),
            figures: [(grouped(total.refused), text!("refused")), (grouped(total.lost), text!("lost"))],
            about: Text::sentences([
                text!(
                    "A write is refused if no leader accepts it, as during an election, and lost if it can no longer commit. The chart shows both per second."
                ),
                overwritten,
            ]),
            chart: chart(|column| column.per_second(column.refused + column.lost), grouped),
        },
    ]
}

fn network_rows(report: &Report) -> Vec<Row> {
    let mut messages = rate(report, text!("Messages"), |column| column.messages.into(), grouped);
    let mut traffic = rate(report, text!("Bytes"), |column| column.traffic, bytes);
    if !report.messages.is_empty() {
        let lost = grouped(report.messages.iter().map(|kind| kind.lost).sum());
        let kinds = by_kind(report, |kind| grouped(kind.sent));
        messages.about = Text::sentences([kinds, text!("Lost: {lost}.", lost), messages.about]);
        traffic.about = Text::sentences([by_kind(report, |kind| bytes(kind.bytes)), traffic.about]);
    }

    let mut rows = vec![messages, traffic];
    let about = text!("The time that a heartbeat needs from the leader to a follower.");
    rows.extend(distribution(text!("Heartbeat latency"), about, &report.heartbeat_ways));
    let about = text!("The time between two messages that a follower gets from its leader.");
    rows.extend(distribution(text!("Silence of the leader"), about, &report.silences));

    rows.extend(gauge(report, text!("Messages under way"), |column| column.in_flight.into(), grouped));
    rows.extend(gauge(report, text!("Longest queue on a link"), |column| column.queue, time));
    rows.extend(gauge(report, text!("Messages waiting at paused servers"), |column| sum(&column.inbox), grouped));
    rows
}

fn by_kind(report: &Report, value: fn(&MessageReport) -> String) -> Text {
    let kind = |kind: &MessageReport| text!("{kind} {value}", kind = Text::from(&kind.kind), value = value(kind));
    text!("By kind: {kinds}.", kinds = Text::list(report.messages.iter().map(kind)))
}

fn lag_rows(report: &Report, world: &World) -> Vec<Row> {
    let leader = world.leader().map(|id| id.to_string());
    let mut rows = Vec::new();
    for (index, server) in report.servers.iter().enumerate() {
        if leader.as_ref() == Some(&server.id) {
            continue;
        }

        let name = Text::verbatim(&server.id);
        let entries = grouped(server.entries);
        // A program chooses the interval of its heartbeats itself.
        let about = if world.has_programs() {
            text!("{server} has stored {entries} entries.", server = &name, entries)
        } else {
            text!(
                "The picture’s “behind” also counts uncommitted entries. {server} has stored {entries} entries, and missed {missed} heartbeats.",
                server = &name,
                entries,
                missed = grouped(server.missed_heartbeats)
            )
        };

        rows.push(Row {
            figures: now_and_peak(grouped(server.lag.into()), grouped(server.most_lag.into())),
            about,
            chart: over_time(report, &|column| column.lag.get(index).map_or(0, |lag| (*lag).into()), grouped),
            name,
        });
    }
    rows
}

/// Returns the row of a measured duration, unless nothing was measured.
fn distribution(name: Text, about: Text, shape: &Shape) -> Option<Row> {
    if shape.count == 0 {
        return None;
    }

    let [least, mean, most] = [shape.min, shape.mean, shape.max].map(time);
    let range = text!(
        "Minimum {least}, mean {mean}, maximum {most}. The chart shows how often each time occurs.",
        least,
        mean,
        most
    );

    Some(Row {
        name,
        figures: [(time(shape.p50), text!("median")), (time(shape.p99), Text::verbatim("p99"))],
        about: Text::sentences([about, range]),
        chart: Chart::histogram(shape),
    })
}

/// Returns the row of something that is counted.
fn rate(report: &Report, name: Text, count: fn(&ColumnReport) -> u64, unit: fn(u64) -> String) -> Row {
    let per_second = |count: u64, micros: u64| count.saturating_mul(1_000_000) / micros.max(1);
    let total: u64 = report.series.iter().map(count).sum();
    let mean = per_second(total, report.to.saturating_sub(report.from));
    Row {
        name,
        figures: [(unit(total), text!("total")), (unit(mean), text!("per s"))],
        about: text!("The chart shows the rate per second."),
        chart: over_time(report, &|column| per_second(count(column), report.width), unit),
    }
}

/// Returns the row of something that rises and falls, unless it has always been 0.
fn gauge(report: &Report, name: Text, value: fn(&ColumnReport) -> u64, unit: fn(u64) -> String) -> Option<Row> {
    let peak = report.series.iter().map(value).max().filter(|peak| *peak > 0)?;
    Some(Row {
        name,
        figures: now_and_peak(unit(report.series.last().map_or(0, value)), unit(peak)),
        about: Text::default(),
        chart: over_time(report, &value, unit),
    })
}

fn now_and_peak(now: String, peak: String) -> [(String, Text); 2] {
    [(now, text!("now")), (peak, text!("peak"))]
}

fn over_time(report: &Report, value: &dyn Fn(&ColumnReport) -> u64, unit: fn(u64) -> String) -> Chart {
    Chart::over_time(report.series.iter().map(value).collect(), Time(report.from)..Time(report.to), unit)
}

fn sum(of_servers: &[u32]) -> u64 {
    of_servers.iter().copied().map(u64::from).sum()
}

fn time(micros: u64) -> String {
    if micros == 0 { "0 ms".into() } else { length(Time(micros)) }
}

fn percent(share: u64) -> String {
    format!("{share} %")
}

#[cfg(test)]
mod tests {
    use raft_sim_engine::timeline::Timeline;
    use raft_sim_scenario::parse;

    use super::*;

    fn rows(section: Section, steps: &str) -> Vec<Row> {
        let text = format!("raft 1\nservers 3\nset latency 1ms\n{steps}");
        let mut timeline = Timeline::new(parse(&text).expect("a scenario").scenario);
        timeline.seek(Time::seconds(2));
        let world = timeline.run().world();
        section.rows(world, &Report::of(world))
    }

    fn names(rows: &[Row]) -> Vec<String> {
        rows.iter().map(|row| row.name.to_string()).collect()
    }

    #[test]
    fn a_load_shows_the_time_from_the_offer_first_and_it_includes_a_stalled_disk() {
        let stall = "set load 200/s\nset disk-blocks on\nset election-timeout 5s..6s\nat 0ms timeout S1\n\
            at 500ms set fsync 800ms on S1\nat 506ms set fsync 0ms on S1";
        let rows = [rows(Section::Load, stall), rows(Section::Writes, stall)].concat();
        assert_eq!(
            names(&rows)[..5],
            ["Write latency", "Committed writes", "Failed writes", "Committed entries", "Commit latency"]
        );
        let p99_millis = |row: &Row| row.figures[1].0.trim_end_matches(" ms").parse::<f64>().expect("milliseconds");
        assert!(p99_millis(&rows[0]) > 700.0 && p99_millis(&rows[4]) < 10.0, "{rows:?}");
    }

    #[test]
    fn a_run_without_load_has_only_the_rows_that_apply() {
        assert!(rows(Section::Load, "at 0ms timeout S1").is_empty());
        assert_eq!(names(&rows(Section::Writes, "at 0ms timeout S1")), ["Committed entries", "Commit latency"]);
    }

    #[test]
    fn each_follower_has_its_lag() {
        let rows = rows(Section::Lag, "at 0ms timeout S2\nat 100ms crash S3\nwrite x=1\nat 200ms write x=2");
        let lags: Vec<_> = rows.iter().map(|row| format!("{} {}", row.name, row.figures[0].0)).collect();
        assert_eq!(lags, ["S1 0", "S3 2"]);
    }

    #[test]
    fn the_time_without_a_leader_is_where_it_happened() {
        let rows = rows(Section::Elections, "at 0ms timeout S1\nat 1s crash S1\ncrash S2");
        assert_eq!(rows[0].figures[1].0, "50 %");
        let bars = &rows[0].chart.bars;
        assert_eq!([bars[bars.len() / 4], bars[bars.len() * 3 / 4]], [0, 100]);
    }
}
