//! A histogram of times. Its intervals grow with the times, so it is small and cheap to update, and its counts are
//! exact.

use alloc::sync::Arc;
use alloc::vec::Vec;

use raft_core::Time;

/// The number of intervals in each doubling. The width of an interval is at most 1/32 of its values.
const STEPS: usize = 32;

/// A count of times by interval. Rows that did not change are shared between clones.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Histogram {
    /// The counts. Row 0 counts 0 to 31 µs in steps of 1 µs. Row n counts the doubling from 32·2ⁿ⁻¹ µs on.
    rows: Vec<Arc<[u32; STEPS]>>,
    count: u64,
    sum: u64,
    least: Time,
    most: Time,
}

impl Histogram {
    /// Adds a time.
    pub(crate) fn add(&mut self, time: Time) {
        let (row, step) = row_and_step(time.0);
        if self.rows.len() <= row {
            self.rows.resize(row + 1, Arc::new([0; STEPS]));
        }
        let count = &mut Arc::make_mut(&mut self.rows[row])[step];
        *count = count.saturating_add(1);

        self.least = if self.count == 0 { time } else { self.least.min(time) };
        self.most = self.most.max(time);
        self.count += 1;
        self.sum = self.sum.saturating_add(time.0);
    }

    /// Adds all times of another histogram.
    pub(super) fn merge(&mut self, other: &Histogram) {
        if other.count == 0 {
            return;
        }

        // The other's rows below its shortest time are empty. Skipping them keeps our rows shared with clones.
        let (first_row, _) = row_and_step(other.least.0);
        for (own, added) in self.rows.iter_mut().zip(&other.rows).skip(first_row) {
            for (count, more) in Arc::make_mut(own).iter_mut().zip(added.iter()) {
                *count = count.saturating_add(*more);
            }
        }
        self.rows.extend_from_slice(other.rows.get(self.rows.len()..).unwrap_or_default());

        self.least = if self.count == 0 { other.least } else { self.least.min(other.least) };
        self.most = self.most.max(other.most);
        self.count += other.count;
        self.sum = self.sum.saturating_add(other.sum);
    }

    /// Returns the number of times.
    pub fn count(&self) -> u64 {
        self.count
    }

    /// Returns their sum.
    pub fn sum(&self) -> Time {
        Time(self.sum)
    }

    /// Returns their mean, rounded down.
    pub fn mean(&self) -> Time {
        Time(self.sum.checked_div(self.count).unwrap_or(0))
    }

    /// Returns the shortest time.
    pub fn least(&self) -> Time {
        self.least
    }

    /// Returns the longest time.
    pub fn most(&self) -> Time {
        self.most
    }

    /// Returns a quantile, given in thousandths. The result is never too short, and too long by at most 1/32.
    pub fn quantile(&self, thousandths: u64) -> Time {
        let rank = (self.count * thousandths).div_ceil(1_000).max(1);
        let mut seen = 0;
        for (interval, count) in self.steps() {
            seen += u64::from(count);
            if seen >= rank {
                return Time(interval.end.0 - 1).min(self.most);
            }
        }
        self.most
    }

    /// Returns the quantile in microseconds, or `None` if no time was counted.
    pub(crate) fn quantile_if_any(&self, thousandths: u64) -> Option<u64> {
        (self.count > 0).then(|| self.quantile(thousandths).0)
    }

    /// Returns the intervals that are not empty, in order, with their counts.
    pub fn steps(&self) -> impl Iterator<Item = (core::ops::Range<Time>, u32)> {
        let all = self.rows.iter().enumerate().flat_map(|(row, counts)| {
            counts.iter().enumerate().map(move |(step, count)| (interval(row, step), *count))
        });
        all.filter(|(_, count)| *count > 0)
    }
}

/// Returns the cell that counts a time. For example, 101 µs is step 18 of row 2, which counts from 64 µs in steps of 2.
fn row_and_step(micros: u64) -> (usize, usize) {
    if micros < STEPS as u64 {
        return (0, micros as usize);
    }

    let doublings = micros.ilog2() - STEPS.ilog2();
    (doublings as usize + 1, (micros >> doublings) as usize - STEPS)
}

/// Returns the times that a cell counts.
fn interval(row: usize, step: usize) -> core::ops::Range<Time> {
    let (doublings, start) = match row {
        0 => (0, step as u64),
        row => (row - 1, (STEPS + step) as u64),
    };
    Time(start << doublings)..Time((start + 1) << doublings)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_time_is_in_its_interval_and_no_interval_is_wider_than_a_32nd() {
        for micros in (0..5_000).chain((0..36).map(|n| 1u64 << n)).chain((1..36).map(|n| (1u64 << n) - 1)) {
            let (row, step) = row_and_step(micros);
            let span = interval(row, step);
            assert!(span.contains(&Time(micros)), "{micros} is not in {span:?}");
            assert!((span.end.0 - span.start.0 - 1) * 32 <= micros, "{span:?} is too wide for {micros}");
        }
    }

    #[test]
    fn quantiles_are_never_too_short_and_never_beyond_the_longest() {
        let mut histogram = Histogram::default();
        assert_eq!(histogram.quantile(990), Time::ZERO);
        (1..=1_000).for_each(|n| histogram.add(Time(n * 10)));
        for (thousandths, exact) in [(1, 10), (500, 5_000), (990, 9_900), (1_000, 10_000)] {
            let found = histogram.quantile(thousandths).0;
            assert!((exact..=exact + exact / 32).contains(&found), "{thousandths}: {found} for {exact}");
        }
        assert_eq!((histogram.least(), histogram.most(), histogram.mean()), (Time(10), Time(10_000), Time(5_005)));
        assert_eq!(histogram.steps().map(|(_, count)| u64::from(count)).sum::<u64>(), histogram.count());
    }
}
