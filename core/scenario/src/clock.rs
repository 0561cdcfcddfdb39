//! The clock of a server, which may run fast or slow.

use core::fmt;

use raft_core::Time;

use crate::units::number;

/// The speed of a clock, in percent of true time: at 150 it measures 300 ms in 200 ms.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Pace(u32);

impl Pace {
    /// A clock with the correct speed.
    pub const TRUE: Pace = Pace(100);

    /// Returns a pace between 1% and 10,000%.
    pub fn percent(percent: u32) -> Option<Pace> {
        (1..=10_000).contains(&percent).then_some(Pace(percent))
    }

    /// Returns the pace in percent of true time.
    pub fn as_percent(self) -> u32 {
        self.0
    }

    /// Parses `x1.5`, with at most two decimals.
    pub fn parse(text: &str) -> Option<Pace> {
        let factor = text.strip_prefix('x')?;
        let (whole, fraction) = factor.split_once('.').unwrap_or((factor, "0"));

        let digits = |text: &str| number(text).and_then(|n| u32::try_from(n).ok());
        let hundredths = match fraction.len() {
            1 => digits(fraction)? * 10,
            2 => digits(fraction)?,
            _ => return None,
        };
        Pace::percent(digits(whole)?.checked_mul(100)?.checked_add(hundredths)?)
    }

    /// Returns the true time in which this clock measures a length of time.
    pub fn lasts(self, measured: Time) -> Time {
        Pace::TRUE.instead_of(self, measured)
    }

    /// Returns the time that a clock with the speed `other` needs for what this clock measures in `length`.
    pub fn instead_of(self, other: Pace, length: Time) -> Time {
        Time(length.0.saturating_mul(self.0.into()) / u64::from(other.0))
    }
}

/// `x1.5`
impl fmt::Display for Pace {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match (self.0 / 100, self.0 % 100) {
            (whole, 0) => write!(f, "x{whole}"),
            (whole, fraction) if fraction % 10 == 0 => write!(f, "x{whole}.{}", fraction / 10),
            (whole, fraction) => write!(f, "x{whole}.{fraction:02}"),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use alloc::string::ToString;

    #[test]
    fn a_pace_reads_back_and_stays_in_its_bounds() {
        for text in ["x1", "x1.5", "x0.01", "x100", "x0.25", "x2.05"] {
            assert_eq!(Pace::parse(text).expect("a pace").to_string(), text);
        }
        assert_eq!(Pace::parse("x1.50"), Pace::percent(150));
        for text in ["1.5", "x", "x0", "x0.001", "x100.01", "x-1", "x1.", "x.5", "x1.5.5", "x99999999999"] {
            assert_eq!(Pace::parse(text), None, "{text}");
        }
    }

    #[test]
    fn a_fast_clock_measures_a_length_in_less_true_time() {
        let (fast, slow) = (Pace(150), Pace(50));
        assert_eq!(fast.lasts(Time::millis(300)), Time::millis(200));
        assert_eq!(slow.lasts(Time::millis(300)), Time::millis(600));
        // At full speed the timer has 100 ms left. At half speed it needs 200 ms.
        assert_eq!(Pace::TRUE.instead_of(slow, Time::millis(100)), Time::millis(200));
        assert_eq!(slow.instead_of(fast, Time::millis(300)), Time::millis(100));
    }
}
