//! The geometry of small charts: columns of whole numbers, drawn in whole numbers.

use core::fmt::Write;

use raft_sim_engine::metrics::Shape;

/// The height of a chart in its own units. Its width depends on the number of columns.
pub const TALL: u64 = 40;
/// The number of columns of a histogram.
pub const BINS: usize = 48;
/// The width of a column, with the gap to the next one.
pub const STEP: u64 = 4;
/// The smallest number of columns in a chart.
const MIN_COLUMNS: usize = 16;

/// Returns the width of a chart with this many columns.
pub fn wide(columns: usize) -> u64 {
    columns.max(MIN_COLUMNS) as u64 * STEP
}

/// Returns the columns for values as path data. Every value above zero is visible.
pub fn columns(values: &[u64]) -> String {
    let most = values.iter().copied().max().unwrap_or_default().max(1);
    let mut path = String::new();
    for (place, value) in values.iter().enumerate().filter(|(_, value)| **value > 0) {
        let tall = (u128::from(*value) * u128::from(TALL) / u128::from(most)).max(2);
        let _ = write!(path, "M{} {TALL}v-{tall}h{}v{tall}z", place as u64 * STEP, STEP - 1);
    }
    path
}

/// Returns the intervals as path data from 0 to `width`. Short intervals are visible.
pub fn spans(spans: &[(u64, u64)], from: u64, to: u64, width: u64) -> String {
    let at = |time: u64| time.saturating_sub(from) * width / (to - from).max(1);
    let mut path = String::new();
    for (start, end) in spans {
        let (x, wide) = (at(*start), at(*end).saturating_sub(at(*start)).max(1));
        let _ = write!(path, "M{x} 0h{wide}v{TALL}h-{wide}z");
    }
    path
}

/// Returns the end of a histogram's axis: a round number above all values.
pub fn reach(shape: &Shape) -> u64 {
    let mut power = 10;
    loop {
        for factor in [1, 2, 3, 4, 5, 6, 8] {
            if power * factor > shape.max {
                return power * factor;
            }
        }
        power *= 10;
    }
}

/// Returns a histogram in columns of equal width.
pub fn bins(shape: &Shape) -> Vec<u64> {
    let mut bins = vec![0; BINS];
    for (from, to, count) in &shape.histogram {
        let middle = (from + (to - from) / 2).min(shape.max);
        bins[(u128::from(middle) * BINS as u128 / u128::from(reach(shape))) as usize] += u64::from(*count);
    }
    bins
}

/// Returns a vertical line at a value of a histogram.
pub fn line(value: u64, reach: u64) -> String {
    let x = u128::from(value) * BINS as u128 * u128::from(STEP) / u128::from(reach.max(1));
    format!("M{x} 0V{TALL}")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::text::common::{bytes, short_number};

    fn shape(histogram: Vec<(u64, u64, u32)>, max: u64) -> Shape {
        Shape { count: 0, min: 0, mean: 0, p50: 0, p90: 0, p99: 0, max, histogram }
    }

    #[test]
    fn columns_are_proportional_and_always_visible() {
        assert_eq!(columns(&[0, 1_000, 1]), "M4 40v-40h3v40zM8 40v-2h3v2z");
        assert_eq!(columns(&[0, 0]), "");
        assert_eq!(columns(&[]), "");
    }

    #[test]
    fn a_histogram_keeps_every_count_below_a_round_end() {
        let shape = shape(vec![(20_000, 20_500, 7), (39_000, 40_000, 2)], 39_999);
        assert_eq!(reach(&shape), 40_000);
        let bins = bins(&shape);
        assert_eq!(bins.iter().sum::<u64>(), 9);
        assert_eq!((bins[24], bins[47]), (7, 2));
        assert_eq!(line(20_000, 40_000), "M96 0V40");
    }

    #[test]
    fn a_span_has_its_place_in_time() {
        assert_eq!(spans(&[(0, 25), (100, 100)], 0, 100, 200), "M0 0h50v40h-50zM200 0h1v40h-1z");
        assert_eq!(spans(&[(0, 0)], 0, 0, 200), "M0 0h1v40h-1z");
    }

    #[test]
    fn numbers_have_few_digits() {
        assert_eq!([short_number(9_999), short_number(15_400), short_number(12_000_000)], ["9999", "15 k", "12 M"]);
        assert_eq!([bytes(999), bytes(1_250), bytes(15_000), bytes(2_500_000)], ["999 B", "1.2 kB", "15 kB", "2.5 MB"]);
    }
}
