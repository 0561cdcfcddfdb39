//! The bar chart that a row of the metrics opens.

use core::fmt::Write;
use core::ops::Range;

use raft_core::Time;
use raft_sim_engine::metrics::Shape;
use raft_sim_picture::text::grouped;

use crate::text::common::length;

/// The height of a chart in its own units.
const HEIGHT: u64 = 100;
/// The least height of a bar that is not 0.
const MIN_BAR_HEIGHT: u64 = 2;
/// The width of a bar, with the gap to the next one.
const BAR_PITCH: usize = 6;
/// The number of bars of a histogram.
const BINS: usize = 48;

/// Bars of equal width.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Chart {
    /// The value of each bar.
    pub bars: Vec<u64>,
    /// The value of the highest bar, with its unit.
    pub top: String,
    /// The times at the ends of the horizontal axis.
    pub axis: Range<Time>,
}

impl Chart {
    /// Returns the chart of values at equal intervals.
    pub fn over_time(bars: Vec<u64>, axis: Range<Time>, unit: fn(u64) -> String) -> Chart {
        Chart { top: unit(bars.iter().copied().max().unwrap_or(0)), bars, axis }
    }

    /// Returns the chart of a distribution, from 0 to a round number above all its values.
    pub fn histogram(shape: &Shape) -> Chart {
        let end = round_above(shape.max);
        let mut bars = vec![0; BINS];
        for (from, to, count) in &shape.histogram {
            // All values of a bucket go to the bar that contains its middle.
            let middle = (from + (to - from) / 2).min(shape.max);
            let index = u128::from(middle) * BINS as u128 / u128::from(end);
            bars[index as usize] += u64::from(*count);
        }
        Chart::over_time(bars, Time::ZERO..Time(end), grouped)
    }

    /// Returns the labels at the start, the middle and the end of the horizontal axis.
    pub fn ticks(&self) -> [String; 3] {
        let Range { start, end } = self.axis;
        [start, Time(start.0.midpoint(end.0)), end].map(|at| if at == Time::ZERO { "0".into() } else { length(at) })
    }

    /// Returns the `viewBox` of its drawing.
    pub fn view_box(&self) -> String {
        format!("0 0 {} {HEIGHT}", self.bars.len().max(1) * BAR_PITCH)
    }

    /// Returns the bars as path data.
    pub fn path(&self) -> String {
        let highest = self.bars.iter().copied().max().unwrap_or(0);
        let mut path = String::new();
        for (index, value) in self.bars.iter().enumerate().filter(|(_, value)| **value > 0) {
            let height = (value.saturating_mul(HEIGHT) / highest).max(MIN_BAR_HEIGHT);
            _ = write!(path, "M{} {HEIGHT}v-{height}h{}v{height}z", index * BAR_PITCH, BAR_PITCH - 1);
        }
        path
    }
}

/// Returns the first of 10, 20, 30, 40, 50, 60, 80, 100, 200, … that is greater than a value.
fn round_above(value: u64) -> u64 {
    let mut power = 10;
    loop {
        for factor in [1, 2, 3, 4, 5, 6, 8] {
            if power * factor > value {
                return power * factor;
            }
        }
        power *= 10;
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::text::common::{bytes, short_number};

    #[test]
    fn bars_are_proportional_and_always_visible() {
        let path = |bars: &[u64]| Chart::over_time(bars.to_vec(), Time::ZERO..Time(1), grouped).path();
        assert_eq!(path(&[0, 1_000, 1]), "M6 100v-100h5v100zM12 100v-2h5v2z");
        assert_eq!(path(&[0, 0]), "");
        assert_eq!(path(&[]), "");
    }

    #[test]
    fn a_histogram_keeps_every_count_below_a_round_end() {
        let histogram = vec![(20_000, 20_500, 7), (39_000, 40_000, 2)];
        let shape = Shape { count: 9, min: 0, mean: 0, p50: 0, p90: 0, p99: 0, max: 39_999, histogram };
        let chart = Chart::histogram(&shape);
        assert_eq!(chart.ticks(), ["0", "20 ms", "40 ms"]);
        assert_eq!((chart.bars[24], chart.bars[47], chart.bars.iter().sum()), (7, 2, 9));
    }

    #[test]
    fn numbers_have_few_digits() {
        assert_eq!([short_number(9_999), short_number(15_400), short_number(12_000_000)], ["9999", "15 k", "12 M"]);
        assert_eq!([bytes(999), bytes(1_250), bytes(15_000), bytes(2_500_000)], ["999 B", "1.2 KB", "15 KB", "2.5 MB"]);
    }
}
