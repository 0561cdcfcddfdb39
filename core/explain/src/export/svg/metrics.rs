//! The metrics until the end of a stretch: the times of elections, commits and answers as numbers, and the changes over
//! time as columns.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use raft_core::Time;
use raft_sim_engine::metrics::{ColumnReport, FullReport, Shape};
use raft_sim_scenario::characters::in_direction_of;

use super::super::Excerpt;
use super::canvas::{self, Canvas, INK, LINE, SOFT};

const WIDE: i64 = 620;
const LEFT: i64 = 150;
const TALL: i64 = 44;
const TOP: i64 = 66;
const ROW: i64 = 22;

/// The name of a chart, and the function that returns the value of each column.
type Chart = (&'static str, fn(&ColumnReport) -> u64);

/// Returns the picture with the numbers and the charts.
pub fn metrics(excerpt: &Excerpt) -> String {
    let FullReport { report, write_latency, .. } = FullReport::of(excerpt.world());
    let charts: [Chart; 5] = [
        ("entries committed", |column| column.committed.into()),
        ("messages sent", |column| column.messages.into()),
        ("bytes sent", |column| column.traffic),
        ("messages in flight", |column| column.in_flight.into()),
        ("largest lag in entries", |column| column.lag.iter().copied().max().unwrap_or(0).into()),
    ];
    let mut shapes = Vec::from_iter(write_latency.as_ref().map(|shape| ("write latency", shape)));
    shapes.extend([
        ("commit latency", &report.commits),
        ("client latency", &report.answers),
        ("elections", &report.elections),
        ("heartbeat gaps", &report.silences),
    ]);
    let below = TOP + ROW * shapes.len() as i64 + 34;
    let height = below + (TALL + 16) * charts.len() as i64 + 24;
    let (from, to) = (Time(report.from), Time(report.to));
    let what = format!("metrics from {} to {}", canvas::clock(from), canvas::clock(to));
    let mut canvas = Canvas::new(LEFT + WIDE + 90, height, &what, excerpt);
    let title = in_direction_of(excerpt.title(), excerpt.title());
    canvas.bold((12, 22), &format!("{title}: {what}"));
    for (name, x) in ["count", "median", "90th percentile", "maximum"].into_iter().zip(0..) {
        canvas.text((LEFT + 150 * x, TOP - 16), SOFT, "", name);
    }
    for ((name, shape), row) in shapes.into_iter().zip(0..) {
        numbers(&mut canvas, TOP + ROW * row, name, shape);
    }
    for ((name, read), place) in charts.into_iter().zip(0..) {
        let values: Vec<u64> = report.series.iter().map(read).collect();
        chart(&mut canvas, below + (TALL + 16) * place, name, &values);
    }
    let line = format!(
        "Each column covers {}. Elections started: {}. Time without a leader: {}.",
        canvas::clock(Time(report.width)),
        report.campaigns,
        canvas::clock(Time(report.leaderless))
    );
    canvas.text((12, height - 12), SOFT, " font-size=\"11\"", &line);
    canvas.done()
}

fn numbers(canvas: &mut Canvas, y: i64, name: &str, shape: &Shape) {
    canvas.text((12, y), INK, "", name);
    let none = || String::from("–");
    let time = |time: u64| if shape.count == 0 { none() } else { canvas::clock(Time(time)) };
    let all = [format!("{}", shape.count), time(shape.p50), time(shape.p90), time(shape.max)];
    for (text, x) in all.iter().zip(0..) {
        canvas.text((LEFT + 150 * x, y), INK, "", text);
    }
}

fn chart(canvas: &mut Canvas, y: i64, name: &str, values: &[u64]) {
    let most = values.iter().copied().max().unwrap_or(0);
    canvas.text((12, y + TALL - 4), INK, "", name);
    canvas.line((LEFT, y + TALL), (LEFT + WIDE, y + TALL), LINE, "");
    canvas.text((LEFT + WIDE + 8, y + 12), SOFT, "", &format!("{most}"));
    let mut path = String::new();
    let step = (WIDE / values.len().max(1) as i64).clamp(1, 12);
    for (value, place) in values.iter().zip(0..).filter(|(value, _)| **value > 0) {
        // Every value above zero is visible.
        let tall = (u128::from(*value) * TALL as u128 / u128::from(most)).max(2);
        let wide = (step - 1).max(1);
        path.push_str(&format!("M{} {}v-{tall}h{wide}v{tall}z", LEFT + step * place, y + TALL));
    }
    canvas.put(format_args!("<path d=\"{path}\" fill=\"{SOFT}\"/>\n"));
}
