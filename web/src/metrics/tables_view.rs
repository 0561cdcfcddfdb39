//! The metrics of one run as tables, and as files.

use raft_core::Time;
use raft_sim_engine::metrics::{ColumnReport, Report, Shape};
use raft_sim_explain::export::to_json;

use super::text as says;
use super::view::sum;
use crate::dom::element::{El, html};
use crate::dom::signal::Memo;
use crate::dom::widgets::{save_file, table, text_button};
use crate::text::common::{length, short_number};

/// A column of the table over time: its name, and the value of an interval.
type Gauge = (&'static str, fn(&ColumnReport) -> String);

/// A row of the table of distributions.
type Distribution = (&'static str, fn(&Report) -> &Shape);

/// The columns of the table over time.
const GAUGES: [Gauge; 8] = [
    ("Commits", |part| part.committed.to_string()),
    ("Messages", |part| part.messages.to_string()),
    ("Bytes", |part| part.traffic.to_string()),
    ("Messages in transit", |part| part.in_flight.to_string()),
    ("Longest queue on a link", |part| length(Time(part.queue))),
    ("Pending disk writes", |part| sum(&part.writes).to_string()),
    ("Messages waiting at paused servers", |part| sum(&part.inbox).to_string()),
    ("Pending client operations", |part| part.wishes.to_string()),
];

/// Returns the buttons that save all metrics.
pub fn save_buttons(report: Memo<Report>) -> [El; 2] {
    let button = |label: &'static str, name: &'static str, text: fn(&Report) -> String| {
        let save = move || save_file(name, &report.with_untracked(text));
        text_button(label, save).class("small")
    };
    [button(says::SAVE_JSON, "metrics.json", to_json), button(says::SAVE_CSV, "metrics.csv", Report::csv)]
}

/// Returns tables with the numbers of the charts.
pub fn tables(report: Memo<Report>) -> El {
    let wide = |name: &'static str, table: El| {
        // The keyboard scrolls what has the focus.
        html("div").class("wide").attr("role", "group").attr("aria-label", name).attr("tabindex", "0").child(table)
    };
    html("div")
        .class("tables")
        .child(wide(says::DISTRIBUTIONS, distributions(report)))
        .child(wide(says::SERIES, series(report)))
}

fn distributions(report: Memo<Report>) -> El {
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
            html("td").say(move || report.with(|report| shown(shape(report))))
        };
        let head = html("th").attr("scope", "row").text(name);
        html("tr").child(head).child(html("td").say(count)).children(VALUES.map(cell))
    };
    let heads = ["", "Count", "Minimum", "Mean", "p50", "p90", "p99", "Maximum"];
    table(says::DISTRIBUTIONS, &heads, || ROWS.len() as u64, row)
}

fn series(report: Memo<Report>) -> El {
    let row = move |n: usize| {
        let at =
            move || report.with(|report| report.series.get(n).map(|part| length(Time(part.at)))).unwrap_or_default();
        let cell = |(_, value): Gauge| {
            html("td").say(move || report.with(|report| report.series.get(n).map(value)).unwrap_or_default())
        };
        html("tr").child(html("th").attr("scope", "row").say(at)).children(GAUGES.map(cell))
    };
    let heads: Vec<&str> = std::iter::once("Start").chain(GAUGES.map(|(name, _)| name)).collect();
    table(says::SERIES, &heads, move || report.with(|report| report.series.len() as u64), row)
}
