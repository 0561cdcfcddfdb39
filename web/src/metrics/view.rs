//! The metrics of the run up to the visible moment: the numbers of `raftlab run --metrics` as small charts. Each
//! chart has a description in words. `docs/formats.md` defines the numbers.

use leptos::prelude::*;
use raft_core::Time;
use raft_sim_engine::metrics::{ColumnReport, MessageReport, Report, ServerReport, Shape};
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

use super::chart::{BINS, STEP, TALL};
use super::seeds_view::SeedsSection;
use super::tables_view::{MetricsTables, SaveButtons};
use super::{chart, text as texts};
use crate::components::load_charts::LoadCharts;
use crate::dom::charts::{GridTable, Spark};
use crate::dom::flow::When;
use crate::state::app_state::use_page;
use crate::state::side_panel::{Panel, PanelId, scroll_to_top};
use crate::text::common;
use crate::text::language::t;

/// The function that returns a value for each part of the run.
type Gauge = fn(&ColumnReport) -> u64;

/// The panel, as `app/side_panel.rs` lists it.
pub const PANEL: Panel = Panel {
    id: PanelId("metrics"),
    title: "Metrics",
    view: || view! { <MetricsPanel /> }.into_any(),
    open: |_| (),
    needs: None,
};

/// The metrics of this run, and of many seeds.
#[component]
fn MetricsPanel() -> impl IntoView {
    let page = use_page();
    let report = Memo::new(move |_| page.watch(|playback| Report::of(playback.world())));
    scroll_to_top();
    let until = move || report.with(|report| text!("Until {time} of simulated time.", time = time(report.to)));
    let as_tables = RwSignal::new(false);
    view! {
        <div class="measures">
            <p class="until">{move || t(until())}</p>
            <div class="row">
                <button
                    class="small"
                    aria-pressed=move || as_tables.get().to_string()
                    on:click=move |_| as_tables.update(|on| *on = !*on)
                >
                    {t(texts::AS_TABLE)}
                </button>
                <SaveButtons report />
            </div>
            <When holds=move || as_tables.get() fallback=move || view! { <MetricsCharts report /> }>
                <MetricsTables report />
            </When>
            <ServerTable report />
            <MessageTable report />
            <SeedsSection />
        </div>
    }
}

/// The charts of a run that have data.
#[component]
fn MetricsCharts(report: Memo<Report>) -> impl IntoView {
    let gauge = |name, of: Gauge, reading| {
        view! {
            <When holds=move || report.with(|report| report.series.iter().any(|part| of(part) > 0))>
                <GaugeChart report name of reading />
            </When>
        }
    };
    let latency = |name, what, shape: fn(&Report) -> &Shape| {
        view! {
            <When holds=move || report.with(|report| shape(report).count > 0)>
                <LatencyChart report name what shape />
            </When>
        }
    };
    view! {
        <LoadCharts />
        <div class="charts">
            {latency("Commit latency", "entries committed by their own leader, with no-ops", |report| &report.commits)}
            {latency("Election time", "elections", |report| &report.elections)} <LeaderlessChart report />
            {gauge("Entries committed per second", |part| part.committed.into(), Reading::Rate)}
            {gauge("Messages per second", |part| part.messages.into(), Reading::Rate)}
            {gauge("Bytes per second", |part| part.traffic, Reading::Bytes)}
            {gauge("Messages in flight", |part| part.in_flight.into(), Reading::Now)}
            {gauge("Longest queue on a link", |part| part.queue, Reading::Time)}
            {gauge("Pending disk writes", |part| sum(&part.writes), Reading::Now)}
            {gauge("Messages waiting at paused servers", |part| sum(&part.inbox), Reading::Now)}
            {gauge("Pending client operations", |part| part.wishes.into(), Reading::Now)}
        </div>
    }
}

pub(super) fn sum(of: &[u32]) -> u64 {
    of.iter().copied().map(u64::from).sum()
}

fn time(micros: u64) -> String {
    common::length(Time(micros))
}

fn view_box(width: u64) -> String {
    format!("0 0 {width} {TALL}")
}

/// A chart with its name, its description, and the ends of its axis. Its children are its paths.
#[component]
fn ChartFigure(
    name: &'static str,
    says: Memo<Text>,
    /// Returns the width of the drawing.
    width: impl Fn() -> u64 + Send + 'static,
    /// Returns the ends of the axis, in microseconds.
    ends: impl Fn() -> (u64, u64) + Copy + Send + 'static,
    children: Children,
) -> impl IntoView {
    let label = move || t(text!("{name}: {says}", name, says = says.get()));
    let start = move || match ends() {
        (0, _) => "0".into(),
        (from, _) => time(from),
    };
    view! {
        <figure class="chart">
            <figcaption>
                <b>{t(name)}</b>
                <span>{move || t(says.get())}</span>
            </figcaption>
            <svg viewBox=move || view_box(width()) role="img" aria-label=label preserveAspectRatio="none">
                {children()}
            </svg>
            <div class="ends" aria-hidden="true">
                <span>{start}</span>
                <span>{move || time(ends().1)}</span>
            </div>
        </figure>
    }
}

/// A histogram with lines at the median and the 99th percentile.
#[component]
fn LatencyChart(
    report: Memo<Report>,
    name: &'static str,
    what: &'static str,
    shape: fn(&Report) -> &Shape,
) -> impl IntoView {
    let says = Memo::new(move |_| {
        report.with(|report| {
            let shape = shape(report);
            let (p50, p99, most) = (time(shape.p50), time(shape.p99), time(shape.max));
            let n = common::short_number(shape.count);
            text!("p50 {p50}, p99 {p99}, maximum {most}, {what}: {n}", p50, p99, most, what, n)
        })
    });
    let bars = move || report.with(|report| chart::columns(&chart::bins(shape(report))));
    let line = move |of: fn(&Shape) -> u64| {
        report.with(|report| {
            let shape = shape(report);
            chart::line(of(shape), chart::reach(shape))
        })
    };
    let ends = move || (0, report.with(|report| chart::reach(shape(report))));
    view! {
        <ChartFigure name says width=|| BINS as u64 * STEP ends>
            <path class="bars commits" d=bars />
            <path class="half" d=move || line(|shape| shape.p50) />
            <path class="most" d=move || line(|shape| shape.p99) />
        </ChartFigure>
    }
}

/// The chart of the times without a leader.
#[component]
fn LeaderlessChart(report: Memo<Report>) -> impl IntoView {
    const WIDE: u64 = 400;
    let says = Memo::new(move |_| {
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
    });
    let gaps = move || report.with(|report| chart::spans(&report.leaderless_spans, report.from, report.to, WIDE));
    view! {
        <ChartFigure name="Time without a leader" says width=|| WIDE ends=move || report.with(axis)>
            <path class="ground" d=chart::spans(&[(0, 1)], 0, 1, WIDE) />
            <path class="gaps" d=gaps />
        </ChartFigure>
    }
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

/// A chart over time.
#[component]
fn GaugeChart(report: Memo<Report>, name: &'static str, of: Gauge, reading: Reading) -> impl IntoView {
    let values = move |report: &Report| report.series.iter().map(of).collect::<Vec<u64>>();
    let says = Memo::new(move |_| report.with(|report| reading.says(&values(report), report)));
    view! {
        <ChartFigure name says width=move || report.with(width_over_time) ends=move || report.with(axis)>
            <path class="bars" d=move || chart::columns(&report.with(values)) />
        </ChartFigure>
    }
}

fn width_over_time(report: &Report) -> u64 {
    chart::wide(report.series.len())
}

/// Returns the ends of a chart over time: the start of the run and the current time.
fn axis(report: &Report) -> (u64, u64) {
    (report.from, report.to)
}

/// The table of the messages that each server has received.
#[component]
fn ServerTable(report: Memo<Report>) -> impl IntoView {
    let row = move |n: usize| {
        let server = move |read: fn(&ServerReport) -> Text| {
            move || t(report.with(|report| report.servers.get(n).map(read).unwrap_or_default()))
        };
        view! {
            <tr>
                <th scope="row">{server(|server| Text::verbatim(&server.id))}</th>
                <td>
                    {server(|server| Text::verbatim(common::short_number(server.entries_per_second)))}
                    <ServerSpark report n of=|part| &part.entries />
                </td>
                <td>{server(|server| Text::verbatim(common::bytes(server.bytes_per_second)))}</td>
                <td>
                    {server(|server| text!("{n}, maximum {most}", n = server.lag, most = server.most_lag))}
                    <ServerSpark report n of=|part| &part.lag />
                </td>
                <td>{server(|server| Text::verbatim(server.missed_heartbeats))}</td>
            </tr>
        }
    };
    let heads = ["", "Entries/s", "Bytes/s", "Behind the commit", "Missed heartbeats"];
    let rows = move || report.with(|report| report.servers.len());
    view! { <GridTable name="Messages received by each server" heads rows children=row /> }
}

/// A small chart over time for the server at the place `n`.
#[component]
fn ServerSpark(report: Memo<Report>, n: usize, of: fn(&ColumnReport) -> &[u32]) -> impl IntoView {
    let value = move |part: &ColumnReport| u64::from(of(part).get(n).copied().unwrap_or_default());
    let bars = move || report.with(|report| chart::columns(&report.series.iter().map(value).collect::<Vec<_>>()));
    view! {
        <svg
            class="spark"
            viewBox=move || view_box(report.with(width_over_time))
            preserveAspectRatio="none"
            aria-hidden="true"
        >
            <path class="bars" d=bars />
        </svg>
    }
}

/// The table of the messages of each kind.
#[component]
fn MessageTable(report: Memo<Report>) -> impl IntoView {
    let row = move |n: usize| {
        let kind = move |read: fn(&MessageReport) -> String| {
            move || report.with(|report| report.messages.get(n).map(read).unwrap_or_default())
        };
        let share = move || {
            report.with(|report| {
                let most = report.messages.iter().map(|kind| kind.bytes).max().unwrap_or_default().max(1);
                let bytes = report.messages.get(n).map_or(0, |kind| kind.bytes);
                format!("M0 0h{}v8H0z", bytes * 100 / most)
            })
        };
        view! {
            <tr>
                <th scope="row">{move || t(Text::from(kind(|kind| kind.kind.clone())()))}</th>
                <td>{kind(|kind| common::short_number(kind.sent))}</td>
                <td>{kind(|kind| common::bytes(kind.bytes))} <Spark d=share /></td>
                <td>{kind(|kind| kind.lost.to_string())}</td>
            </tr>
        }
    };
    let heads = ["", "Sent", "Bytes", "Loss"];
    let rows = move || report.with(|report| report.messages.len());
    view! { <GridTable name="Messages by kind" heads rows children=row /> }
}
