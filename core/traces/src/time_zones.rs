//! Files in which one logger writes its time zone and another does not.
//!
//! A time without a zone is either UTC or the local time of the other logger. The two lines of different loggers that
//! are closest in time decide which. All times of a file are then given on the clock of its first line.

use super::time_stamps::{Moment, TimeStamp};

/// The time zones that the lines of a file have shown so far.
#[derive(Debug, Default)]
pub(crate) struct Zones {
    /// True if the first time stamp has a zone.
    first_has_zone: Option<bool>,
    /// The offset of the latest zone in microseconds.
    offset: i64,
    /// The latest time of the logger that wrote the first line.
    anchor: Moment,
    /// The smallest distance between lines of the two loggers.
    closest: Option<u64>,
    /// True if the times without a zone are local.
    are_local: bool,
}

impl Zones {
    /// Returns the time of the next stamp on the file's clock. `before` is the time of the previous line.
    pub(crate) fn align(&mut self, stamp: TimeStamp, before: Moment) -> Moment {
        let has_zone = stamp.offset.is_some();
        self.offset = stamp.offset.unwrap_or(self.offset);

        // The logger of the first line defines the clock.
        if *self.first_has_zone.get_or_insert(has_zone) == has_zone {
            self.anchor = stamp.at.after(before);
            return self.anchor;
        }

        // If the times without a zone are local, the clocks of the two loggers differ by the offset.
        let if_utc = stamp.at.after(before);
        let shift = if has_zone { self.offset } else { -self.offset };
        let if_local = Moment(stamp.at.after(Moment(before.0 - shift)).0 + shift);

        let [utc_gap, local_gap] = [if_utc, if_local].map(|at| at.0.abs_diff(self.anchor.0));
        let gap = utc_gap.min(local_gap);
        if self.closest.is_none_or(|closest| gap < closest) {
            self.closest = Some(gap);
            self.are_local = local_gap < utc_gap;
        }
        if self.are_local { if_local } else { if_utc }
    }
}

#[cfg(test)]
mod tests {
    use alloc::format;

    use super::*;
    use crate::time_stamps::stamp;

    #[test]
    fn a_zone_on_some_lines_does_not_move_the_others() {
        for (times, seconds) in [
            (["09:00:00", "09:00:05-0300", "09:00:07"], [5, 7]),
            (["09:00:00", "09:00:05+0800", "09:00:07"], [5, 7]),
            (["09:00:00+0530", "09:00:05", "09:00:07+0530"], [5, 7]),
            // The logger without a zone writes UTC.
            (["12:00:00", "09:00:05-0300", "12:00:07"], [5, 7]),
            // A long silence does not change the decision.
            (["09:00:00-0300", "09:00:05", "12:00:10"], [5, 10_810]),
            (["09:00:00Z", "09:00:00-0100", "10:00:07Z"], [3_600, 3_607]),
        ] {
            let mut zones = Zones::default();
            let mut now = Moment::default();
            let [first, later @ ..] = times.map(|time| {
                now = zones.align(stamp(&format!("2024-03-01 {time}")).expect("a time"), now);
                now.0 / 1_000_000
            });
            assert_eq!(later.map(|at| at - first), seconds, "{times:?}");
        }
    }
}
