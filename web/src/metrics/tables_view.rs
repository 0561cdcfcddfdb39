//! The metrics of one run as tables, and as files.

use leptos::prelude::*;
use raft_core::Time;
use raft_sim_engine::metrics::{ColumnReport, Report, Shape, WriteFigures};
use raft_sim_explain::export::to_json;

use super::text as texts;
use super::view::sum;
use crate::dom::charts::GridTable;
use crate::dom::flow::When;
use crate::dom::take_away::save_file;
use crate::drawing::load_charts::columns;
use crate::state::app_state::use_page;
use crate::text::common::{length, short_number};
use crate::text::language::t;

/// A column of the table over time: its name, and the value of an interval.
type Gauge = (&'static str, fn(&ColumnReport) -> String);

/// A row of the table of distributions.
type Distribution = (&'static str, fn(&Report) -> &Shape);

/// The columns of the table over time.
const GAUGES: [Gauge; 8] = [
    ("Commits", |part| part.committed.to_string()),
    ("Messages", |part| part.messages.to_string()),
    ("Bytes", |part| part.traffic.to_string()),
    ("Messages in flight", |part| part.in_flight.to_string()),
    ("Longest queue on a link", |part| length(Time(part.queue))),
    ("Pending disk writes", |part| sum(&part.writes).to_string()),
    ("Messages waiting at paused servers", |part| sum(&part.inbox).to_string()),
    ("Pending client operations", |part| part.wishes.to_string()),
];

/// The buttons that save all metrics.
#[component]
pub fn SaveButtons(report: Memo<Report>) -> impl IntoView {
    let page = use_page();
    let button = |words: &'static str, ending: &'static str, text: fn(&Report) -> String| {
        let save = move |_| save_file(&page.file_name(ending), &report.with_untracked(text));
        view! {
            <button class="small" on:click=save>
                {t(words)}
            </button>
        }
    };
    (button(texts::SAVE_JSON, "-metrics.json", to_json), button(texts::SAVE_CSV, "-metrics.csv", Report::csv))
}

/// The tables with the numbers of the charts.
#[component]
pub fn MetricsTables(report: Memo<Report>) -> impl IntoView {
    // The keyboard scrolls what has the focus.
    view! {
        <div class="tables">
            <WritesTable />
            <div class="wide" role="group" aria-label=t(texts::DISTRIBUTIONS) tabindex="0">
                <DistributionTable report />
            </div>
            <div class="wide" role="group" aria-label=t(texts::SERIES) tabindex="0">
                <SeriesTable report />
            </div>
        </div>
    }
}

/// The numbers of the two charts of a load.
#[component]
fn WritesTable() -> impl IntoView {
    const CELLS: [fn(&WriteFigures) -> String; 7] = [
        |column| column.offered.to_string(),
        |column| column.committed.to_string(),
        |column| column.refused.to_string(),
        |column| column.lost.to_string(),
        |column| column.waiting.to_string(),
        |column| column.median.map_or_else(|| "–".into(), length),
        |column| column.p99.map_or_else(|| "–".into(), length),
    ];
    let page = use_page();
    let series =
        Memo::new(move |_| page.watch(|playback| playback.world().metrics().writes().map_or_else(Vec::new, columns)));
    let row = move |n: usize| {
        let cell = move |read: fn(&WriteFigures) -> String| move || series.with(|series| series.get(n).map(read));
        view! {
            <tr>
                <th scope="row">{cell(|column| length(column.from))}</th>
                {CELLS.map(|read| view! { <td>{cell(read)}</td> }).collect_view()}
            </tr>
        }
    };
    let heads = ["Start", "Offered", "Committed", "Refused", "Lost", "Waiting", "p50", "p99"];
    view! {
        <When holds=move || !series.with(Vec::is_empty)>
            <div class="wide" role="group" aria-label=t("Writes over time") tabindex="0">
                <GridTable name="Writes over time" heads rows=move || series.with(Vec::len) children=row />
            </div>
        </When>
    }
}

/// The table of the measured durations.
#[component]
fn DistributionTable(report: Memo<Report>) -> impl IntoView {
    const ROWS: [Distribution; 5] = [
        ("Commit latency", |report| &report.commits),
        ("Election time", |report| &report.elections),
        ("Client latency", |report| &report.answers),
        ("Heartbeat latency", |report| &report.heartbeat_ways),
        ("Time between messages from the leader", |report| &report.silences),
    ];
    const VALUES: [fn(&Shape) -> u64; 6] = [
        |shape| shape.min,
        |shape| shape.mean,
        |shape| shape.p50,
        |shape| shape.p90,
        |shape| shape.p99,
        |shape| shape.max,
    ];
    let row = move |n: usize| {
        let (name, shape) = ROWS[n];
        let count = move || report.with(|report| short_number(shape(report).count));
        let cell = |value: fn(&Shape) -> u64| {
            let shown = move |shape: &Shape| if shape.count == 0 { "–".into() } else { length(Time(value(shape))) };
            view! { <td>{move || report.with(|report| shown(shape(report)))}</td> }
        };
        view! {
            <tr>
                <th scope="row">{t(name)}</th>
                <td>{count}</td>
                {VALUES.map(cell).collect_view()}
            </tr>
        }
    };
    let heads = ["", "Count", "Minimum", "Mean", "p50", "p90", "p99", "Maximum"];
    view! { <GridTable name=texts::DISTRIBUTIONS heads rows=|| ROWS.len() children=row /> }
}

/// The table with a row for each interval of the run.
#[component]
fn SeriesTable(report: Memo<Report>) -> impl IntoView {
    let row = move |n: usize| {
        let at =
            move || report.with(|report| report.series.get(n).map(|part| length(Time(part.at)))).unwrap_or_default();
        let cell = |(_, value): Gauge| {
            view! { <td>{move || report.with(|report| report.series.get(n).map(value)).unwrap_or_default()}</td> }
        };
        view! {
            <tr>
                <th scope="row">{at}</th>
                {GAUGES.map(cell).collect_view()}
            </tr>
        }
    };
    let heads: Vec<&str> = std::iter::once("Start").chain(GAUGES.map(|(name, _)| name)).collect();
    let rows = move || report.with(|report| report.series.len());
    view! { <GridTable name=texts::SERIES heads rows children=row /> }
}
