//! The data of the two charts of a load: writes per second, and write latency.
//!
//! A *column* holds the figures of one interval of time, and gives each line one point. Positions are percentages of a
//! chart's width and height, so the stylesheet alone decides the size. A `y` of 0 is at the top.

use raft_core::Time;
use raft_sim_engine::metrics::{WriteFigures, Writes};
use raft_sim_engine::world::World;
use raft_sim_engine::world::load::HEAVY_RATE;
use raft_sim_picture::text::grouped;
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

use super::geometry::{Point, draw};

/// The greatest number of points in a line.
const MAX_POINTS: u64 = 128;

/// The height of the highest offered rate. A draining backlog commits many times faster, and is cut off at the top.
const OFFERED_HEIGHT: f64 = 75.0;

/// The least height of a bar, so that a single refusal among thousands of writes stays visible.
const MIN_BAR_HEIGHT: f64 = 3.0;

// Beyond these positions, a label is to the left of its point.
const LATE_PEAK_X: f64 = 80.0;
const LATE_BAR_X: f64 = 65.0;

/// The room between a bar and its name, where the line of the commits falls or rises.
const BAR_GAP: f64 = 2.5;

/// The width that the name of the bars can take.
const NAME_WIDTH: f64 = 30.0;

// The two heights for that name. It takes the one that is further from the line of the commits.
const UPPER_NAME: f64 = 46.0;
const LOWER_NAME: f64 = 78.0;

/// The lowest level of a chart without latencies: 10⁴ µs.
const DEFAULT_EXPONENT: u32 = 4;

/// The room above the highest level of the latencies. It fits one and a half times that level.
const SPARE_DECADES: f64 = 0.2;

/// One chart.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Plot {
    /// The path of the commits, or of the median.
    pub line: String,
    /// The path of the offered writes, or of the 99th percentile.
    pub dashed: String,
    /// The bars of the writes that were refused or lost.
    pub bars: String,
    /// The horizontal lines.
    pub grid: String,
    /// The numbers of the axis, and the names of the lines.
    pub labels: Vec<Label>,
}

/// A text in a chart.
#[derive(Clone, PartialEq, Debug)]
pub struct Label {
    /// The point that it names.
    pub at: Point,
    /// The classes that place it beside that point.
    pub class: &'static str,
    /// Its words.
    pub text: Text,
}

/// The numbers beside the charts.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Readings {
    /// The writes per second that are offered.
    pub offered: u64,
    /// The writes per second that commit.
    pub committed: u64,
    /// The median time from offer to commit.
    pub median: Option<Time>,
    /// Its 99th percentile.
    pub p99: Option<Time>,
}

impl Readings {
    /// Returns the figures of the last second of a series.
    pub fn of_last_second(writes: &Writes) -> Readings {
        let recent = writes.recent();
        let WriteFigures { median, p99, .. } = recent;
        Readings { offered: recent.offered_per_second(), committed: recent.committed_per_second(), median, p99 }
    }

    /// Returns the figures of the present moment. Without load, a run plays so slowly that its last second would
    /// linger.
    pub fn of(world: &World) -> Readings {
        let offered = world.settings().all().load.into();
        match world.metrics().writes() {
            Some(writes) if offered > 0 || writes.waiting() > 0 => {
                Readings { offered, ..Readings::of_last_second(writes) }
            }
            _ => Readings::default(),
        }
    }
}

/// Returns the columns to draw: few enough for a line, and wide enough that single batches do not make it jump.
pub fn columns(writes: &Writes) -> Vec<WriteFigures> {
    let narrow = merged_columns(writes, Time::millis(200));
    let is_heavy = narrow.iter().any(|column| column.offered_per_second() >= HEAVY_RATE.into());
    let mut columns = if is_heavy { narrow } else { merged_columns(writes, Time::seconds(1)) };

    // Every cluster refuses writes until it has elected its first leader. That is no fault, so it gets no red bar.
    let mut harmless = refused_at_start(writes);
    for column in &mut columns {
        let hidden = harmless.min(column.refused);
        column.refused -= hidden;
        harmless -= hidden;
    }
    columns
}

/// Returns columns whose width is `min_width`, doubled until they are few enough, without a narrower one at the end.
fn merged_columns(writes: &Writes, min_width: Time) -> Vec<WriteFigures> {
    let end = writes.recent().to;
    let factor = end.0.div_ceil(min_width.0 * MAX_POINTS).next_power_of_two();
    let mut columns = writes.columns(Time(min_width.0 * factor));
    columns.pop_if(|last| last.to.since(last.from) < min_width);
    columns
}

/// Returns the number of refused writes up to the first accepted one, without those over the simulator's limit of
/// uncommitted entries.
fn refused_at_start(writes: &Writes) -> u64 {
    let mut refused = 0;
    for column in writes.columns(Time::ZERO) {
        refused += column.refused - column.over_limit;
        if column.refused < column.offered {
            break;
        }
    }
    refused
}

/// Returns the horizontal position of a time.
pub fn percent(at: Time, span: Time) -> f64 {
    100.0 * at.0 as f64 / span.0.max(1) as f64
}

impl Plot {
    /// Returns the chart of the writes per second.
    pub fn of_rates(columns: &[WriteFigures], span: Time) -> Plot {
        Plot::of_rates_among(columns, columns, span)
    }

    /// Returns the same on an axis that fits the columns of several runs.
    pub fn of_rates_among(columns: &[WriteFigures], all: &[WriteFigures], span: Time) -> Plot {
        let axis = RateAxis { max_offered: all.iter().map(WriteFigures::offered_per_second).max().unwrap_or(0) };
        let mut plot = Plot {
            line: line(columns, span, &|column| Some(axis.y(column.committed_per_second()))),
            dashed: line(columns, span, &|column| Some(axis.y(column.offered_per_second()))),
            bars: failure_bars(columns, span, axis),
            ..Plot::default()
        };

        plot.add_level(axis.y(0), "0".into());
        if axis.max_offered > 0 {
            plot.add_level(axis.y(axis.max_offered), grouped(axis.max_offered));
        }

        plot.labels.extend(peak_label(columns, span, axis));
        plot.labels.extend(failure_label(columns, span, axis));
        plot
    }

    /// Returns the chart of the time from offer to commit, on a logarithmic axis. A time without commits is a gap.
    pub fn of_latencies(columns: &[WriteFigures], span: Time) -> Plot {
        Plot::of_latencies_among(columns, columns, span)
    }

    /// Returns the same on an axis that fits the columns of several runs.
    pub fn of_latencies_among(columns: &[WriteFigures], all: &[WriteFigures], span: Time) -> Plot {
        let shortest = all.iter().filter_map(|column| column.median).min();
        let longest = all.iter().filter_map(|column| column.p99).max();

        // The axis goes from 10^lowest to 10^highest microseconds. A line may rise above that by half, which saves a
        // nearly empty decade.
        let lowest = shortest.map_or(DEFAULT_EXPONENT, |time| time.0.max(1).ilog10());
        let highest = longest.map_or(0, |time| (time.0 * 2 / 3).max(1).ilog10()).max(lowest) + 1;
        let decades = f64::from(highest - lowest) + SPARE_DECADES;
        let y = |time: Time| 100.0 - 100.0 * ((time.0.max(1) as f64).log10() - f64::from(lowest)) / decades;

        let mut plot = Plot {
            line: line(columns, span, &|column| column.median.map(y)),
            dashed: line(columns, span, &|column| column.p99.map(y)),
            ..Plot::default()
        };

        // At most three levels have a line.
        let step = (highest - lowest).div_ceil(2);
        for exponent in (lowest..=highest).rev().step_by(step as usize) {
            plot.add_level(y(Time(10u64.pow(exponent))), decade_name(exponent));
        }
        plot
    }

    /// Adds a horizontal line with its number.
    fn add_level(&mut self, y: f64, name: String) {
        draw(&mut self.grid, &[("M0 ", y)], "H100");
        self.labels.push(Label { at: Point { x: 0.0, y }, class: "before", text: Text::verbatim(name) });
    }
}

/// The vertical axis of the writes per second.
#[derive(Clone, Copy)]
struct RateAxis {
    max_offered: u64,
}

impl RateAxis {
    fn y(self, rate: u64) -> f64 {
        (100.0 - OFFERED_HEIGHT * rate as f64 / self.max_offered.max(1) as f64).max(0.0)
    }
}

fn failures(column: &WriteFigures) -> u64 {
    column.refused + column.lost
}

fn failure_bars(columns: &[WriteFigures], span: Time, axis: RateAxis) -> String {
    let mut path = String::new();
    for column in columns.iter().filter(|column| failures(column) > 0) {
        let top = axis.y(column.per_second(failures(column))).min(100.0 - MIN_BAR_HEIGHT);
        let left = percent(column.from, span);
        let right = percent(column.to, span);
        draw(&mut path, &[("M", left), (" 100V", top), ("H", right)], "V100z");
    }
    path
}

/// Returns the highest rate of commits as a label, if the top of the chart cuts it off.
fn peak_label(columns: &[WriteFigures], span: Time, axis: RateAxis) -> Option<Label> {
    let peak = columns.iter().max_by_key(|column| column.committed_per_second())?;
    let rate = peak.committed_per_second();
    if axis.y(rate) > 0.0 {
        return None;
    }

    let at = Point { x: percent(peak.to, span), y: 0.0 };
    let class = if at.x > LATE_PEAK_X { "peak before" } else { "peak" };
    Some(Label { at, class, text: Text::verbatim(format!("▲ {}", grouped(rate))) })
}

/// Returns the name of the bars, beside the one with the most failures.
fn failure_label(columns: &[WriteFigures], span: Time, axis: RateAxis) -> Option<Label> {
    // This compares counts, because in the wide columns of a long run, every rate of failures can round to zero.
    // The loss of committed writes matters more than any other failure.
    let worst = columns.iter().max_by_key(|column| (column.overwritten, failures(column)))?;
    if failures(worst) == 0 {
        return None;
    }
    let has_lost = columns.iter().any(|column| column.lost > 0);
    let text = if worst.overwritten > 0 {
        text!("saved, then lost")
    } else if has_lost {
        text!("refused or lost")
    } else {
        text!("refused")
    };

    let is_before_bar = percent(worst.from + worst.to, span) / 2.0 > LATE_BAR_X;
    let class = if is_before_bar { "failed before" } else { "failed" };
    let x = if is_before_bar { percent(worst.from, span) - BAR_GAP } else { percent(worst.to, span) + BAR_GAP };
    let extent = if is_before_bar { x - NAME_WIDTH..x } else { x..x + NAME_WIDTH };

    // The name moves up if the line of the commits is low along most of its extent.
    let beside = columns.iter().filter(|column| extent.contains(&percent(column.to, span)));
    let line_ys: Vec<f64> = beside.map(|column| axis.y(column.committed_per_second())).collect();
    let low_points = line_ys.iter().filter(|y| **y > (UPPER_NAME + LOWER_NAME) / 2.0).count();
    let y = if 2 * low_points > line_ys.len() { UPPER_NAME } else { LOWER_NAME };

    Some(Label { at: Point { x, y }, class, text })
}

/// Formats 10^exponent microseconds: 4 gives `10 ms`.
fn decade_name(exponent: u32) -> String {
    let (unit, unit_exponent) = match exponent {
        0..3 => ("µs", 0),
        3..6 => ("ms", 3),
        _ => ("s", 6),
    };
    format!("{} {}", 10u64.pow(exponent - unit_exponent), unit)
}

/// Returns a path with a point at the end of each column, and a gap at each column without a value. An earlier point
/// would show the effect of a change before that change.
fn line(columns: &[WriteFigures], span: Time, y_of: &dyn Fn(&WriteFigures) -> Option<f64>) -> String {
    let mut path = String::new();
    let mut continues = false;
    for column in columns {
        let y = y_of(column);
        if let Some(y) = y {
            // With its round ends, a line of no length shows a lone value as a dot.
            let (command, end) = if continues { ("L", "") } else { ("M", "h0") };
            draw(&mut path, &[(command, percent(column.to, span)), (" ", y)], end);
        }
        continues = y.is_some();
    }
    path
}

#[cfg(test)]
mod tests {
    use raft_sim_engine::timeline::Timeline;
    use raft_sim_scenario::parse;

    use super::*;

    const SPAN: Time = Time::seconds(4);

    fn world(steps: &str) -> World {
        let text = format!("raft 1\nservers 3\nset load 200/s\n{steps}");
        let mut timeline = Timeline::new(parse(&text).expect("a scenario").scenario);
        timeline.seek(SPAN);
        timeline.run().world().clone()
    }

    fn plots(steps: &str) -> (Plot, Plot) {
        let columns = columns(world(steps).metrics().writes().expect("a load"));
        (Plot::of_rates(&columns, SPAN), Plot::of_latencies(&columns, SPAN))
    }

    #[test]
    fn the_first_election_has_no_bar() {
        let slow_election = "set election-timeout 1s..2s";
        assert!(world(slow_election).metrics().writes().expect("a load").total().refused > 200);
        assert_eq!(plots(slow_election).0.bars, "");
    }

    #[test]
    fn the_readings_follow_a_change_of_the_load_at_once() {
        assert_eq!(Readings::of(&world("at 3900ms set load 500/s")).offered, 500);
        assert_eq!(Readings::of(&world("at 3800ms set load off")), Readings::default());
        let draining = Readings::of(&world("set batch 1\nat 3800ms set load off"));
        assert!(draining.offered == 0 && draining.committed > 0, "{draining:?}");
    }

    #[test]
    fn a_spike_is_cut_off_and_named_and_leaves_the_axis_alone() {
        let (rates, _) = plots("set batch 1\nat 0ms timeout S1\nat 2s set batch 64");
        assert_eq!(rates.labels[1].text, "200");
        assert!(rates.labels[2].text.starts_with("▲ 1,"), "{:?}", rates.labels);
        assert!(!rates.line.contains('-'), "{}", rates.line);
    }

    #[test]
    fn a_single_refusal_in_a_long_run_is_named_beside_its_bar() {
        let mut columns = vec![WriteFigures::default(); 10];
        for (minute, column) in (0..).zip(&mut columns) {
            column.from = Time::seconds(60 * minute);
            column.to = column.from + Time::seconds(60);
        }
        columns[1].refused = 1;
        let plot = Plot::of_rates(&columns, Time::seconds(600));
        let label = plot.labels.iter().find(|label| label.text == "refused").expect("a label");
        assert_eq!(label.at.x, 20.0 + BAR_GAP);
    }

    #[test]
    fn the_name_of_the_bars_avoids_the_line_of_the_commits() {
        let height = |batch: u32| {
            let (rates, _) = plots(&format!("set batch {batch}\nat 0ms timeout S1\nat 1s crash S1"));
            rates.labels.iter().find(|label| label.class == "failed").expect("a name").at.y
        };
        assert_eq!(height(64), LOWER_NAME);
        assert_eq!(height(1), UPPER_NAME);
    }

    #[test]
    fn an_outage_is_a_gap_in_the_latency_and_has_bars() {
        let (rates, latencies) = plots("at 0ms timeout S1\nat 1s crash S1\ncrash S2\nat 2s restart S2");
        assert_eq!(latencies.line.matches('M').count(), 2);
        assert!(rates.bars.matches('M').count() > 5, "{}", rates.bars);
    }
}
