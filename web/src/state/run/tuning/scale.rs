//! The round steps of a slider. Values are numbers in the smallest unit of their setting, such as microseconds.
//!
//! A [`Change`] is a setting with a value. [`Takes`] is the type of that value, with its limits and the constructor of
//! the change: a `Length` is a duration, and a `Span` is a range of durations.

use raft_core::Time;
use raft_sim_scenario::Change;
use raft_sim_scenario::settings::{Setting, Takes};

const MILLISECOND: u64 = 1_000;
const SECOND: u64 = 1_000_000;
const MEBIBYTE: u64 = 1 << 20;

/// A bandwidth without a limit belongs at the upper end, although its setting stores 0.
const UNLIMITED: u64 = u64::MAX;

/// Returns the values at which a setting's slider stops, in ascending order. A choice of words has none.
pub fn steps(setting: &Setting) -> Vec<u64> {
    let from_zero = |steps: Vec<u64>| [vec![0], steps].concat();
    match (setting.name, setting.takes) {
        ("batch", _) => powers_of_two(1, 4_096),
        ("window", _) => powers_of_two(1, 512),
        ("latency" | "fsync" | "fsync-jitter", _) => {
            [vec![0, 100, 200, 500], round_numbers(MILLISECOND, SECOND)].concat()
        }
        ("heartbeat", _) => round_numbers(5 * MILLISECOND, 5 * SECOND),
        (_, Takes::Length(Time::ZERO, _)) => from_zero(round_numbers(10 * MILLISECOND, 10 * SECOND)),
        (_, Takes::Span(..) | Takes::Length(..)) => round_numbers(10 * MILLISECOND, 20 * SECOND),
        (_, Takes::Load(_)) => from_zero(round_numbers(10, 20_000)),
        (_, Takes::Percent(_)) => vec![0, 1, 2, 3, 5, 10, 15, 20, 30, 40, 50, 60, 70, 80, 90, 100],
        (_, Takes::Count(0, max, _)) => from_zero(round_numbers(1, max.min(100_000).into())),
        (_, Takes::Count(min, max, _)) => round_numbers(min.into(), max.into()),
        (_, Takes::Bytes(0, _)) => from_zero(powers_of_two(16, MEBIBYTE)),
        (_, Takes::Bytes(..)) => powers_of_two(64, 16 * MEBIBYTE),
        (_, Takes::Rate(_)) => [round_numbers(10_000, 1_000_000_000), vec![UNLIMITED]].concat(),
        (_, Takes::Switch(_) | Takes::OneOf(_) | Takes::Speed(_)) => Vec::new(),
    }
}

/// Returns the numbers 1, 2, 3, 5, 7, 10, 15, 20, 30, … between two limits.
fn round_numbers(min: u64, max: u64) -> Vec<u64> {
    let mut numbers = vec![1, 2, 3, 5, 7];
    for exponent in 0..max.ilog10() {
        numbers.extend([10, 15, 20, 30, 50, 70].map(|digits| digits * 10_u64.pow(exponent)));
    }
    numbers.retain(|number| (min..=max).contains(number));
    numbers
}

fn powers_of_two(min: u64, max: u64) -> Vec<u64> {
    (min.ilog2()..=max.ilog2()).map(|exponent| 1 << exponent).collect()
}

/// Returns the index of the step that is nearest to a value.
pub fn nearest(steps: &[u64], value: u64) -> usize {
    (0..steps.len()).min_by_key(|index| steps[*index].abs_diff(value)).unwrap_or(0)
}

/// Returns the lower and the upper end of a value, which are equal unless it is a range.
pub fn ends(change: &Change) -> [u64; 2] {
    use Change::*;

    let number = match change {
        // Ranges are half-open, so one with a length of a microsecond is a single value.
        ElectionTimeout(range) | Latency(range) if range.end > range.start + Time(1) => {
            return [range.start.0, range.end.0];
        }
        ElectionTimeout(range) | Latency(range) => range.start.0,
        Heartbeat(time) | Fsync(time) | FsyncJitter(time) | FsyncSlow(time) | LatencySlow(time)
        | ClientTimeout(time) => time.0,
        Bandwidth(0) => UNLIMITED,
        Loss(n) | Duplicate(n) | Bandwidth(n) | Load(n) | EntrySize(n) | SlowShare(n) | Batch(n) | BatchBytes(n)
        | Window(n) | WindowBytes(n) | SessionsKept(n) | SnapshotEvery(n) | SnapshotMargin(n) | SnapshotPiece(n)
        | ClockDrift(n) => u64::from(*n),
        _ => 0,
    };
    [number; 2]
}

/// The thumb of a slider.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Thumb {
    /// The minimum of a range.
    Lower,
    /// The maximum of a range.
    Upper,
    /// The only thumb, which sets one value.
    Single,
}

/// Returns a value after one of its thumbs has moved. The other end stays exact, unless the thumb pushes it.
pub fn moved(before: &Change, thumb: Thumb, to: u64) -> Change {
    let [low, high] = ends(before);
    match before.setting().takes {
        Takes::Span(_, new_change) => {
            let [low, high] = match thumb {
                Thumb::Lower => [to, high],
                Thumb::Upper => [low.min(to), to],
                Thumb::Single => [to, to],
            };
            new_change(Time(low)..Time(high.max(low + 1)))
        }
        Takes::Length(_, new_change) => new_change(Time(to)),
        Takes::Rate(new_change) if to == UNLIMITED => new_change(0),
        Takes::Percent(new_change)
        | Takes::Load(new_change)
        | Takes::Count(_, _, new_change)
        | Takes::Bytes(_, new_change)
        | Takes::Rate(new_change) => new_change(to as u32),
        Takes::Switch(_) | Takes::OneOf(_) | Takes::Speed(_) => before.clone(),
    }
}
