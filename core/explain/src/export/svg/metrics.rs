//! The metrics until the end of an excerpt: a table of the times that elections, commits and answers take, and below it
//! bar charts over time.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use raft_core::Time;
use raft_sim_engine::metrics::{ColumnReport, Report, Shape};
use raft_sim_scenario::text::Text;

use super::super::Excerpt;
use super::canvas::{self, Canvas, INK, LINE, SOFT, TEXT_LEFT};

/// The left edge of the table's numbers and of the charts.
const LEFT: i64 = 150;

const TABLE_HEADER_Y: i64 = 50;
const FIRST_ROW_Y: i64 = 66;
const ROW_HEIGHT: i64 = 22;
const CELL_WIDTH: i64 = 150;
const GAP_BELOW_TABLE: i64 = 34;

const CHART_WIDTH: i64 = 620;
const CHART_HEIGHT: i64 = 44;
const CHART_SPACING: i64 = CHART_HEIGHT + 16;
const MAX_BAR_SPACING: i64 = 12;
/// Keeps every value above zero visible.
const MIN_BAR_HEIGHT: u128 = 2;

const RIGHT_MARGIN: i64 = 90;
const FOOTER_HEIGHT: i64 = 24;

/// The name of a chart, and the function that returns the value of each column.
type Chart = (Text, fn(&ColumnReport) -> u64);

fn charts(has_programs: bool) -> [Chart; 5] {
    // A program reports only which entries it applies.
    let entries = if has_programs { text!("entries applied") } else { text!("entries committed") };
    [
        (entries, |column| column.committed.into()),
        (text!("messages sent"), |column| column.messages.into()),
        (text!("bytes sent"), |column| column.traffic),
        (text!("messages in flight"), |column| column.in_flight.into()),
        (text!("largest lag in entries"), |column| column.lag.iter().copied().max().unwrap_or(0).into()),
    ]
}

/// Returns the picture with the numbers and the charts.
pub fn metrics(excerpt: &Excerpt) -> String {
    let report = Report::of(excerpt.world());
    let mut rows = Vec::from_iter(report.write_latency.as_ref().map(|shape| (text!("write latency"), shape)));
    rows.extend([
        (text!("commit latency"), &report.commits),
        (text!("client latency"), &report.answers),
        (text!("elections"), &report.elections),
        (text!("heartbeat gaps"), &report.silences),
    ]);

    let charts = charts(excerpt.world().has_programs());
    let charts_top = FIRST_ROW_Y + ROW_HEIGHT * rows.len() as i64 + GAP_BELOW_TABLE;
    let height = charts_top + CHART_SPACING * charts.len() as i64 + FOOTER_HEIGHT;
    let subject = text!(
        "metrics from {from} to {to}",
        from = canvas::clock(Time(report.from)),
        to = canvas::clock(Time(report.to))
    );
    let mut canvas = Canvas::new(LEFT + CHART_WIDTH + RIGHT_MARGIN, height, subject.clone(), excerpt);
    canvas.heading(excerpt, subject);

    draw_table(&mut canvas, excerpt, &rows);
    for ((name, value_of), index) in charts.into_iter().zip(0..) {
        let values: Vec<u64> = report.series.iter().map(value_of).collect();
        draw_chart(&mut canvas, charts_top + CHART_SPACING * index, &excerpt.say(name), &values);
    }

    let summary = text!(
        "Each column covers {width}. Elections started: {n}. Time without a leader: {time}.",
        width = canvas::clock(Time(report.width)),
        n = report.campaigns,
        time = canvas::clock(Time(report.leaderless))
    );
    canvas.footnote(height, &excerpt.say(summary));
    canvas.finish()
}

fn draw_table(canvas: &mut Canvas, excerpt: &Excerpt, rows: &[(Text, &Shape)]) {
    let headings = [text!("count"), text!("median"), text!("90th percentile"), text!("maximum")];
    for (name, column) in headings.into_iter().zip(0..) {
        canvas.text((LEFT + CELL_WIDTH * column, TABLE_HEADER_Y), SOFT, "", &excerpt.say(name));
    }

    for ((name, times), row) in rows.iter().zip(0..) {
        let y = FIRST_ROW_Y + ROW_HEIGHT * row;
        canvas.text((TEXT_LEFT, y), INK, "", &excerpt.say(name));

        let cell = |micros: u64| if times.count == 0 { Text::verbatim("–") } else { canvas::clock(Time(micros)) };
        let cells = [Text::verbatim(times.count), cell(times.p50), cell(times.p90), cell(times.max)];
        for (text, column) in cells.iter().zip(0..) {
            canvas.text((LEFT + CELL_WIDTH * column, y), INK, "", text);
        }
    }
}

/// Draws a chart with its name on the left and its maximum on the right.
fn draw_chart(canvas: &mut Canvas, top: i64, name: &str, values: &[u64]) {
    let bottom = top + CHART_HEIGHT;
    let max = values.iter().copied().max().unwrap_or(0);
    canvas.text((TEXT_LEFT, bottom - 4), INK, "", name);
    canvas.line((LEFT, bottom), (LEFT + CHART_WIDTH, bottom), LINE, "");
    canvas.text((LEFT + CHART_WIDTH + 8, top + 12), SOFT, "", &format!("{max}"));

    let spacing = (CHART_WIDTH / values.len().max(1) as i64).clamp(1, MAX_BAR_SPACING);
    let width = (spacing - 1).max(1);
    let mut path = String::new();
    for (value, index) in values.iter().zip(0..).filter(|(value, _)| **value > 0) {
        let left = LEFT + spacing * index;
        let height = (u128::from(*value) * CHART_HEIGHT as u128 / u128::from(max)).max(MIN_BAR_HEIGHT);
        path.push_str(&format!("M{left} {bottom}v-{height}h{width}v{height}z"));
    }
    canvas.put(format_args!("<path d=\"{path}\" fill=\"{SOFT}\"/>\n"));
}
