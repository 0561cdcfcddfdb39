//! The times at which students hand in their work, as forms, spreadsheets and mail programs write them.
//!
//! `1/2/2026` has two *readings*: the month comes first, or the day. One time is before another only if this is true in
//! both readings. A value such as `13/2/2026` rules one of them out for its whole column.

use alloc::string::String;
use alloc::vec::Vec;
use core::ops::Range;

use time::{Date, Month};

const DAY: i64 = 24 * 60 * 60;

/// Spreadsheets count days from the end of 1899. This is their number for 1 January 1970.
const SPREADSHEET_EPOCH: i64 = 25_569;
/// Their numbers for the years 2000 to 2099.
const SPREADSHEET_DAYS: Range<i64> = 36_526..73_051;

/// The beginnings of each month's names in English, German, French, Spanish and Italian.
const MONTHS: [&str; 12] = [
    "jan ene gen",
    "feb fév",
    "mar mär",
    "apr avr abr",
    "may mai mag",
    "jun juin giu",
    "jul juil lug",
    "aug aoû ago",
    "sep set",
    "oct okt ott",
    "nov",
    "dec dez déc dic",
];

/// The words around a clock that leave its hours as they are.
const NEUTRAL_WORDS: &str = "t z utc gmt at um uhr à 日";

/// A time in seconds since 1970, for each reading. It is `None` in a reading that gives no date.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Timestamp([Option<i64>; 2]);

impl Timestamp {
    /// The time of a submission without a date.
    pub const UNKNOWN: Timestamp = Timestamp([None; 2]);

    pub fn of_seconds(seconds: i64) -> Timestamp {
        Timestamp([Some(seconds); 2])
    }

    /// Reads a date, which can have a time of day and a time zone after it.
    pub fn read(text: &str) -> Timestamp {
        let text = text.trim().to_lowercase();
        if let Some(seconds) = spreadsheet_time(&text) {
            return Timestamp::of_seconds(seconds);
        }

        // The hour is the number before the first colon.
        let (date, time_of_day) = match text.split_once(':') {
            Some((before, _)) => {
                let date = before.trim_end_matches(|c: char| c.is_ascii_digit());
                (date, time_of_day(date, &text[date.len()..]))
            }
            None => (&*text, Some(0)),
        };
        Timestamp(readings(date).map(|days| Some(days? * DAY + time_of_day?)))
    }

    /// Reads the cells of a column, which all have the same form.
    pub fn read_column<'a>(cells: impl Iterator<Item = &'a str>) -> Vec<Timestamp> {
        let mut times: Vec<Timestamp> = cells.map(Timestamp::read).collect();
        let fits = |reading: usize| times.iter().all(|time| !time.is_known() || time.0[reading].is_some());
        if fits(0) != fits(1) {
            let reading = usize::from(fits(1));
            for time in &mut times {
                time.0 = [time.0[reading]; 2];
            }
        }
        times
    }

    pub fn is_known(self) -> bool {
        self != Timestamp::UNKNOWN
    }

    /// Returns true if both times are known, and this one is certainly the earlier one.
    pub fn is_before(self, other: Timestamp) -> bool {
        let mut pairs = self.0.into_iter().zip(other.0).filter_map(|(own, theirs)| own.zip(theirs)).peekable();
        pairs.peek().is_some() && pairs.all(|(own, theirs)| own < theirs)
    }
}

/// Returns true if a text has a time of day, such as `9:05`.
pub(super) fn has_clock(text: &str) -> bool {
    text.as_bytes().windows(4).any(|part| matches!(part, [b'0'..=b'9', b':', b'0'..=b'5', b'0'..=b'9']))
}

/// Returns true if a text has a number that can be a year.
pub(super) fn has_year(text: &str) -> bool {
    text.split(|c: char| !c.is_ascii_digit()).any(|digits| digits.len() == 4 && digits.starts_with("20"))
}

/// Reads a number of days such as `46357.4166`.
fn spreadsheet_time(text: &str) -> Option<i64> {
    const DIGITS: usize = 6;
    let (days, fraction) = text.split_once(['.', ',']).unwrap_or((text, ""));
    let days = days.parse().ok().filter(|days| SPREADSHEET_DAYS.contains(days))?;

    let digits: String = fraction.chars().chain(core::iter::repeat('0')).take(DIGITS).collect();
    let millionths = i64::from(digits.parse::<u32>().ok()?);
    Some((days - SPREADSHEET_EPOCH) * DAY + millionths * DAY / 1_000_000)
}

/// Returns the days since 1970 with the month first, and with the day first.
fn readings(date: &str) -> [Option<i64>; 2] {
    let is_year = |number: i64| number > 31;
    match (month_by_name(date), &numbers(date)[..]) {
        (Some(month), &[year, day]) if is_year(year) => [days_since_1970(year, month, day); 2],
        (Some(month), &[day, year]) => [days_since_1970(year, month, day); 2],
        (None, &[year, month, day]) if is_year(year) => [days_since_1970(year, month, day); 2],
        // Only countries that write the day first write dots.
        (None, &[day, month, year]) if date.contains('.') => [days_since_1970(year, month, day); 2],
        (None, &[first, second, year]) => [days_since_1970(year, first, second), days_since_1970(year, second, first)],
        _ => [None; 2],
    }
}

fn numbers(text: &str) -> Vec<i64> {
    text.split(|c: char| !c.is_ascii_digit()).filter_map(|digits| digits.parse::<u32>().ok()).map(i64::from).collect()
}

/// Returns the number of the last month that a text names. A weekday such as `mardi` can come before it.
fn month_by_name(date: &str) -> Option<i64> {
    let month_of = |word: &str| MONTHS.iter().position(|names| names.split(' ').any(|name| word.starts_with(name)));
    date.rsplit(|c: char| !c.is_alphabetic()).find_map(month_of).map(|index| index as i64 + 1)
}

fn days_since_1970(year: i64, month: i64, day: i64) -> Option<i64> {
    let year = if year < 100 { 2000 + year } else { year };
    if !(1970..2100).contains(&year) {
        return None;
    }

    let month = Month::try_from(u8::try_from(month).ok()?).ok()?;
    let date = Date::from_calendar_date(year as i32, month, u8::try_from(day).ok()?).ok()?;
    Some(date.midnight().assume_utc().unix_timestamp() / DAY)
}

/// Returns the seconds of a `time` such as `3:04:05 pm +01:00`, without its zone. The Chinese words for "am" and "pm"
/// end the `date` before it. Returns `None` if an unknown word beside the clock could mean "am" or "pm".
fn time_of_day(date: &str, time: &str) -> Option<i64> {
    let (clock, rest) = time.split_at(time.find(|c: char| !c.is_ascii_digit() && c != ':').unwrap_or(time.len()));
    let (hour, minute, second) = match numbers(clock)[..] {
        [hour, minute] => (hour, minute, 0),
        [hour, minute, second] => (hour, minute, second),
        _ => return None,
    };

    let prefix = date.rsplit(|c: char| c.is_ascii_digit()).next().unwrap_or_default();
    let suffix: String = rest.chars().filter(|c| *c != '.' && !c.is_whitespace()).collect();
    let is_neutral = |word: &str| word.is_empty() || NEUTRAL_WORDS.split(' ').any(|known| known == word);
    let are_neutral = |words: &str| words.split(|c: char| !c.is_alphabetic()).all(is_neutral);

    let hour = if suffix.starts_with("pm") || prefix.contains("下午") || prefix.contains("晚上") {
        hour % 12 + 12
    } else if suffix.starts_with("am") || prefix.contains("上午") {
        hour % 12
    } else if !(1..=12).contains(&hour) || are_neutral(prefix) && are_neutral(rest) {
        hour
    } else {
        return None;
    };
    Some((hour * 60 + minute - zone_minutes(rest)) * 60 + second)
}

/// Returns the offset of a zone such as `+0100`, `-05:00` or `GMT+1`; 0 without one.
fn zone_minutes(text: &str) -> i64 {
    let Some(sign) = text.find(['+', '-']) else { return 0 };
    let minutes = match numbers(&text[sign..])[..] {
        [packed, ..] if packed >= 100 => packed / 100 * 60 + packed % 100,
        [hours, minutes, ..] => hours * 60 + minutes,
        [hours] => hours * 60,
        [] => 0,
    };
    if text[sign..].starts_with('-') { -minutes } else { minutes }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_usual_form_gives_the_same_time() {
        for text in [
            "2026-12-02 15:00",
            "2026-12-02T16:00:00.000+01:00",
            "2026/12/02 4:00:00 PM GMT+1",
            "02.12.2026 15:00",
            "Wednesday, 2 December 2026, 3:00 PM",
            "Wed, 2 Dec 2026 10:00:00 -0500",
            "December 2, 2026 at 3:00\u{202f}p.m.",
            "Mittwoch, 2. Dezember 2026 15:00",
            "2026年12月2日 下午3:00",
            "46358.625",
            "2 dic 2026, 3:00\u{a0}p.\u{a0}m.",
            "2026-12-02 kl. 15:00",
        ] {
            assert_eq!(Timestamp::read(text), Timestamp::of_seconds(1_796_223_600), "{text}");
        }
    }

    #[test]
    fn other_values_are_no_time() {
        for text in ["", "-", "today", "10:00", "17", "20261001", "2026-13-40", "1.2", "99999999999:1", "é:é"] {
            assert!(!Timestamp::read(text).is_known(), "{text}");
        }
    }

    #[test]
    fn an_unknown_word_beside_a_clock_of_twelve_hours_hides_the_time() {
        for text in ["2026. 12. 2 오후 3:00", "2026/12/02 午後3:00", "2026年12月2日 凌晨12:30", "2026-12-02 3:00 μ.μ."]
        {
            assert!(!Timestamp::read(text).is_known(), "{text}");
        }
    }

    #[test]
    fn a_date_with_two_readings_is_earlier_only_in_both() {
        for (cells, is_before) in [
            (&["1/2/2026", "1/3/2026"][..], true),
            (&["1/2/2026 12:30 AM", "1/2/2026 1:00 AM"], true),
            (&["1/2/2026", "2/1/2026"], false),
            (&["2/1/2026", "1/2/2026"], false),
            (&["2/1/2026", "1/2/2026", "13/2/2026"], true),
            (&["1/2/2026", "2/1/2026", "2/13/2026"], true),
            (&["", "1/2/2026"], false),
        ] {
            let times = Timestamp::read_column(cells.iter().copied());
            assert_eq!(times[0].is_before(times[1]), is_before, "{cells:?}");
        }
    }
}
