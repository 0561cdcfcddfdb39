//! The metrics of the run up to the visible moment: the numbers of `raftlab run --metrics` as small charts. Each
//! chart has a description in words. `docs/raftlab.md` defines the numbers.

use raft_core::Time;
use raft_sim_engine::metrics::{ColumnReport, Report, Shape};
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

use super::chart::{BINS, STEP, TALL};
use super::tables_view::{save_buttons, tables};
use super::{chart, seeds_view, text as says};
use crate::dom::element::{El, html, svg};
use crate::dom::signal::{Memo, RwSignal};
use crate::dom::widgets::{row, spark, table, text_button};
use crate::state::app_state::Page;
use crate::state::side_panel::{Panel, PanelId, from_the_top};
use crate::text::common;

/// The function that returns a value for each part of the run.
type Gauge = fn(&ColumnReport) -> u64;

/// The function that returns the values of all parts.
type Values = Box<dyn Fn(&Report) -> Vec<u64>>;

/// The panel, as `app/side_panel.rs` lists it.
pub const PANEL: Panel = Panel { id: PanelId("metrics"), title: "Metrics", view: measures, open: |_| (), needs: None };

fn measures(page: Page) -> El {
    let report = Memo::new(move || page.watch(|playback| Report::of(playback.world())));
    from_the_top();
    let until = move || report.with(|report| text!("Until {time} of simulated time.", time = time(report.to)));
    let as_tables = RwSignal::new(false);
    let switch = text_button(says::AS_TABLE, move || as_tables.update(|on| *on = !*on))
        .class("small")
        .truth("aria-pressed", move || as_tables.get());
    html("div")
        .class("measures")
        .child(html("p").class("until").say(until))
        .child(row().child(switch).children(save_buttons(report)))
        .when(move || !as_tables.get(), move || charts(report))
        .when(move || as_tables.get(), move || tables(report))
        .child(followers(report))
        .child(messages(report))
        .child(seeds_view::seeds(page))
}

fn charts(report: Memo<Report>) -> El {
    html("div")
        .class("charts")
        .child(latency(report, "Commit latency", "writes", |report| &report.commits))
        .child(latency(report, "Election time", "elections", |report| &report.elections))
        .child(leaderless(report))
        .child(gauge(report, "Commits per second", |part| part.committed.into(), Reading::Rate))
        .child(gauge(report, "Messages per second", |part| part.messages.into(), Reading::Rate))
        .child(gauge(report, "Bytes per second", |part| part.traffic, Reading::Bytes))
        .child(gauge(report, "Messages in transit", |part| part.in_flight.into(), Reading::Now))
        .child(gauge(report, "Longest queue on a link", |part| part.queue, Reading::Time))
        .child(gauge(report, "Pending disk writes", |part| sum(&part.writes), Reading::Now))
        .child(gauge(report, "Messages waiting at paused servers", |part| sum(&part.inbox), Reading::Now))
        .child(gauge(report, "Pending client operations", |part| part.wishes.into(), Reading::Now))
}

pub(super) fn sum(of: &[u32]) -> u64 {
    of.iter().copied().map(u64::from).sum()
}

fn time(micros: u64) -> String {
    common::length(Time(micros))
}

/// Returns a chart with its name, its description, and the ends of its axis.
fn figure(
    name: &'static str,
    says: impl Fn() -> Text + 'static,
    picture: El,
    ends: [Box<dyn Fn() -> String>; 2],
) -> El {
    let says = Memo::new(says);
    let label = move || says.with(|says| text!("{name}: {says}", name, says = says.clone()));
    let end = |text: Box<dyn Fn() -> String>| html("span").say(text);
    html("figure")
        .class("chart")
        .child(html("figcaption").child(html("b").text(name)).child(html("span").say(move || says.get())))
        .child(picture.attr("role", "img").follow("aria-label", label).attr("preserveAspectRatio", "none"))
        .child(html("div").class("ends").attr("aria-hidden", "true").children(ends.map(end)))
}

fn drawing(width: impl Fn() -> u64 + 'static) -> El {
    svg("svg").follow("viewBox", move || format!("0 0 {} {TALL}", width()))
}

/// Returns a histogram with lines at the median and the 99th percentile.
fn latency(report: Memo<Report>, name: &'static str, what: &'static str, shape: fn(&Report) -> &Shape) -> El {
    let says = move || {
        report.with(|report| {
            let shape = shape(report);
            if shape.count == 0 {
                return "none yet".into();
            }
            let (p50, p99, most) = (time(shape.p50), time(shape.p99), time(shape.max));
            let n = common::short_number(shape.count);
            text!("p50 {p50}, p99 {p99}, maximum {most}, {what}: {n}", p50, p99, most, what, n)
        })
    };
    let bars = move || report.with(|report| chart::columns(&chart::bins(shape(report))));
    let line = move |of: fn(&Shape) -> u64| {
        report.with(|report| {
            let shape = shape(report);
            if shape.count == 0 { String::new() } else { chart::line(of(shape), chart::reach(shape)) }
        })
    };
    let picture = drawing(|| BINS as u64 * STEP)
        .child(svg("path").class("bars commits").follow("d", bars))
        .child(svg("path").class("half").follow("d", move || line(|shape| shape.p50)))
        .child(svg("path").class("most").follow("d", move || line(|shape| shape.p99)));
    let reach = move || report.with(|report| time(chart::reach(shape(report))));
    figure(name, says, picture, [Box::new(|| "0".into()), Box::new(reach)])
}

/// Returns the chart of the times without a leader.
fn leaderless(report: Memo<Report>) -> El {
    const WIDE: u64 = 400;
    let says = move || {
        report.with(|report| {
            let (all, spans) = (report.to.saturating_sub(report.from).max(1), report.leaderless_spans.len());
            let share = report.leaderless * 100 / all;
            match spans {
                0 => "never".into(),
                n => text!(
                    "total {time}, {share} % of the time, number of times: {n}",
                    time = time(report.leaderless),
                    share,
                    n
                ),
            }
        })
    };
    let gaps = move || report.with(|report| chart::spans(&report.leaderless_spans, report.from, report.to, WIDE));
    let picture = drawing(|| WIDE)
        .child(svg("path").class("ground").attr("d", chart::spans(&[(0, 1)], 0, 1, WIDE)))
        .child(svg("path").class("gaps").follow("d", gaps));
    figure("Time without a leader", says, picture, axis(report))
}

/// The unit of a chart over time, for its description.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Reading {
    /// A number per second.
    Rate,
    /// Bytes per second.
    Bytes,
    /// The current number.
    Now,
    /// The current duration.
    Time,
}

impl Reading {
    fn of(self, n: u64) -> String {
        match self {
            Reading::Rate | Reading::Now => common::short_number(n),
            Reading::Bytes => common::bytes(n),
            Reading::Time if n == 0 => "0".into(),
            Reading::Time => time(n),
        }
    }

    fn says(self, values: &[u64], report: &Report) -> Text {
        let now = values.last().copied().unwrap_or_default();
        let most = values.iter().copied().max().unwrap_or_default();
        match self {
            Reading::Now | Reading::Time => {
                text!("now {now}, maximum {most}", now = self.of(now), most = self.of(most))
            }
            Reading::Rate | Reading::Bytes => {
                let sum: u128 = values.iter().copied().map(u128::from).sum();
                let all = u128::from(report.to.saturating_sub(report.from).max(1));
                let mean = u64::try_from(sum * 1_000_000 / all).unwrap_or(u64::MAX);
                let most = u64::try_from(u128::from(most) * 1_000_000 / u128::from(report.width.max(1)));
                text!("mean {mean}, maximum {most}", mean = self.of(mean), most = self.of(most.unwrap_or(u64::MAX)))
            }
        }
    }
}

/// Returns a chart over time.
fn gauge(report: Memo<Report>, name: &'static str, of: Gauge, reading: Reading) -> El {
    let values = move |report: &Report| report.series.iter().map(of).collect::<Vec<u64>>();
    let says = move || report.with(|report| reading.says(&values(report), report));
    figure(name, says, over_time(report, Box::new(values)), axis(report))
}

fn over_time(report: Memo<Report>, values: Values) -> El {
    let bars = move || report.with(|report| chart::columns(&values(report)));
    let wide = move || report.with(|report| chart::wide(report.series.len()));
    drawing(wide).child(svg("path").class("bars").follow("d", bars))
}

/// Returns the ends of a chart over time: the start of the run and the current time.
fn axis(report: Memo<Report>) -> [Box<dyn Fn() -> String>; 2] {
    let end = move || report.with(|report| time(report.to));
    [
        Box::new(move || report.with(|report| if report.from == 0 { "0".into() } else { time(report.from) })),
        Box::new(end),
    ]
}

fn followers(report: Memo<Report>) -> El {
    let row = move |n: usize| {
        let server = move |read: fn(&raft_sim_engine::metrics::ServerReport) -> Text| {
            move || report.with(|report| report.servers.get(n).map(read).unwrap_or_default())
        };
        let cell = move |read| html("td").say(server(read));
        let entries = move |report: &Report| {
            report.series.iter().map(|part| part.entries.get(n).copied().unwrap_or_default().into()).collect()
        };
        let lag = move |report: &Report| {
            report.series.iter().map(|part| part.lag.get(n).copied().unwrap_or_default().into()).collect()
        };
        let spark = move |values: Values| {
            over_time(report, values).class("spark").attr("preserveAspectRatio", "none").attr("aria-hidden", "true")
        };
        html("tr")
            .child(html("th").attr("scope", "row").say(server(|server| Text::verbatim(&server.id))))
            .child(
                cell(|server| Text::verbatim(common::short_number(server.entries_per_second)))
                    .child(spark(Box::new(entries))),
            )
            .child(cell(|server| Text::verbatim(common::bytes(server.bytes_per_second))))
            .child(
                cell(|server| text!("{n}, maximum {most}", n = server.lag, most = server.most_lag))
                    .child(spark(Box::new(lag))),
            )
            .child(cell(|server| Text::verbatim(server.missed_heartbeats)))
    };
    let heads = ["", "Entries/s", "Bytes/s", "Lag", "Missed heartbeats"];
    table("Messages received by each server", &heads, move || report.with(|report| report.servers.len() as u64), row)
}

fn messages(report: Memo<Report>) -> El {
    let row = move |n: usize| {
        let kind = move |read: fn(&raft_sim_engine::metrics::MessageReport) -> String| {
            move || report.with(|report| report.messages.get(n).map(read).unwrap_or_default())
        };
        let cell = move |read| html("td").say(kind(read));
        let share = move || {
            report.with(|report| {
                let most = report.messages.iter().map(|kind| kind.bytes).max().unwrap_or_default().max(1);
                let bytes = report.messages.get(n).map_or(0, |kind| kind.bytes);
                format!("M0 0h{}v8H0z", bytes * 100 / most)
            })
        };
        html("tr")
            .child(html("th").attr("scope", "row").say(kind(|kind| kind.kind.clone())))
            .child(cell(|kind| common::short_number(kind.sent)))
            .child(cell(|kind| common::bytes(kind.bytes)).child(spark(share)))
            .child(cell(|kind| kind.lost.to_string()))
    };
    let heads = ["", "Sent", "Bytes", "Loss"];
    table("Messages by kind", &heads, move || report.with(|report| report.messages.len() as u64), row)
}
