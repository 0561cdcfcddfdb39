//! The time stamps of servers, log collectors and containers.
//!
//! A time stamp without a date is placed on 1970-01-02, and one without a year in 1972. No real log is that old, so the
//! value of a [`Moment`] shows which part of its date is known.

use core::fmt;

use time::{Date, Month, OffsetDateTime, PrimitiveDateTime, Time, UtcOffset};

/// A moment of real time in microseconds since 1970.
///
/// Some logs have no year, or no date at all. Their times count from a day before all such logs, which is not shown.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default, Debug)]
pub struct Moment(pub i64);

/// The known part of a time stamp.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
enum KnownPart {
    Time,
    DayOfYear,
    Date,
}

pub(crate) const SECOND: i64 = 1_000_000;
/// Lines of several threads or pipes change places by at most so many microseconds.
pub(crate) const JITTER: i64 = 200_000;
const DAY: i64 = 86_400 * SECOND;
/// The days that stand for no date and for no year, and the first real date: 1970-01-02, 1972-01-01 and 1980-01-01.
const NO_DATE: i64 = DAY;
const NO_YEAR: i64 = 730 * DAY;
const DATED: i64 = 3_652 * DAY;

impl fmt::Display for Moment {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let at = match self.utc() {
            Some(at) if *self != Moment::UNKNOWN => at,
            _ => return f.write_str("?"),
        };
        let (date, time) = (at.date(), at.time());
        let millis = self.0.rem_euclid(SECOND) / 1_000;

        match self.known() {
            KnownPart::Date => write!(f, "{:04}-{:02}-{:02} ", date.year(), u8::from(date.month()), date.day())?,
            KnownPart::DayOfYear => write!(f, "{:02}-{:02} ", u8::from(date.month()), date.day())?,
            KnownPart::Time => match (self.0 - NO_DATE).div_euclid(DAY) {
                0 => {}
                days => write!(f, "day {} ", days + 1)?,
            },
        }
        write!(f, "{:02}:{:02}:{:02}.{millis:03}", time.hour(), time.minute(), time.second())
    }
}

impl Moment {
    /// The time of the lines before the first time stamp of a file, and any other unknown time. It is the default value.
    pub(crate) const UNKNOWN: Moment = Moment(0);

    /// Returns its date and time in whole seconds.
    fn utc(self) -> Option<OffsetDateTime> {
        OffsetDateTime::from_unix_timestamp(self.0.div_euclid(SECOND)).ok()
    }

    fn known(self) -> KnownPart {
        match self.0 {
            ..NO_YEAR => KnownPart::Time,
            NO_YEAR..DATED => KnownPart::DayOfYear,
            _ => KnownPart::Date,
        }
    }

    /// Takes the missing part of a time stamp from the previous one in the same file.
    pub(crate) fn after(self, before: Moment) -> Moment {
        if before == Moment::UNKNOWN {
            return self;
        }

        // The nearest day or year counts, and not the next one, because the lines of several threads can change places.
        match self.known() {
            KnownPart::Time => self.on_day_nearest_to(before),
            KnownPart::DayOfYear if before.known() != KnownPart::Time => self.in_year_nearest_to(before),
            KnownPart::DayOfYear | KnownPart::Date => self,
        }
    }

    fn on_day_nearest_to(self, other: Moment) -> Moment {
        let on_same_day = other.0.div_euclid(DAY) * DAY + self.0.rem_euclid(DAY);
        let rounded_days_apart = (other.0 - on_same_day + DAY / 2).div_euclid(DAY);
        Moment(on_same_day + rounded_days_apart * DAY)
    }

    fn in_year_nearest_to(self, other: Moment) -> Moment {
        let in_year = |year: i32| {
            let at = self.utc()?.replace_year(year).ok()?;
            Some(Moment(at.unix_timestamp() * SECOND + self.0.rem_euclid(SECOND)))
        };
        let year = other.utc().map_or(1_970, OffsetDateTime::year);
        (year - 1..=year + 1).filter_map(in_year).min_by_key(|moment| (moment.0 - other.0).abs()).unwrap_or(self)
    }
}

/// The time stamp of a line.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct TimeStamp {
    /// The time. Without a zone, it is read as UTC.
    pub at: Moment,
    /// The unit of its last digit in microseconds.
    pub precision: i64,
    /// The offset of its zone from UTC in microseconds, if it has a zone.
    pub offset: Option<i64>,
}

const MAX_SCANNED_BYTES: usize = 400;
/// The year for time stamps without a year. It is a leap year.
const ANY_YEAR: i32 = 1_972;

/// Returns the time stamp of a line, or the [`better`] one if a log collector added another.
pub(crate) fn stamp(line: &str) -> Option<TimeStamp> {
    search(line, |bytes| usable_stamps(bytes).fold(None, |best, stamp| better(best, Some(stamp))))
}

/// Returns the time at which a line was written. Later time stamps in it can be about anything.
pub(crate) fn first_stamp(line: &str) -> Option<TimeStamp> {
    if line.starts_with('{')
        && let Some((_, rest)) = line.split_once("\"__REALTIME_TIMESTAMP\"")
    {
        return of_journal(rest.split('"').nth(1)?);
    }
    search(line, |bytes| usable_stamps(bytes).next())
}

fn search(line: &str, find: impl Fn(&[u8]) -> Option<TimeStamp>) -> Option<TimeStamp> {
    let all = line.as_bytes();
    // An object can have its time at the end, after a long message.
    let end = &all[all.len().saturating_sub(MAX_SCANNED_BYTES)..];
    let found = find(&all[..all.len().min(MAX_SCANNED_BYTES)]);
    found.or_else(|| if line.starts_with('{') { find(end) } else { None })
}

/// Returns the time stamp with the fuller date, or else the more precise one.
pub(crate) fn better(first: Option<TimeStamp>, second: Option<TimeStamp>) -> Option<TimeStamp> {
    let rank = |stamp: &TimeStamp| (stamp.at.known(), -stamp.precision);
    // `max_by_key` returns the last of equal items, so `first` wins a tie.
    second.into_iter().chain(first).max_by_key(rank)
}

/// Returns true if a time of day follows a date in an unknown form, such as `mai 06` or `06.05.2025`.
pub(crate) fn has_unread_date(line: &str) -> bool {
    let bytes = &line.as_bytes()[..line.len().min(MAX_SCANNED_BYTES)];
    stamps(bytes).any(|(start, stamp)| lacks_its_date(stamp, &bytes[..start]))
}

/// Leaves out the times whose date is not understood. The nearest day would only be a guess.
fn usable_stamps(bytes: &[u8]) -> impl Iterator<Item = TimeStamp> {
    stamps(bytes).filter(|(start, stamp)| !lacks_its_date(*stamp, &bytes[..*start])).map(|(_, stamp)| stamp)
}

fn lacks_its_date(stamp: TimeStamp, before: &[u8]) -> bool {
    let mut words = before.rsplit(|byte| *byte == b' ').filter(|word| !word.is_empty());
    let Some(word) = words.next() else { return false };

    let is_day_or_year = matches!(word.len(), 2 | 4) && word.iter().all(u8::is_ascii_digit) && words.next().is_some();
    let fields = word.split(|byte| b"./-".contains(byte));
    let has_digits = |field: &&[u8]| field.iter().any(u8::is_ascii_digit);
    let is_whole_date = fields.clone().count() == 3 && fields.filter(has_digits).count() >= 2;
    stamp.at.known() == KnownPart::Time && (is_day_or_year || is_whole_date)
}

/// Returns the time stamps in some bytes, each with the offset of its start.
fn stamps(bytes: &[u8]) -> impl Iterator<Item = (usize, TimeStamp)> {
    let mut at = 0;
    core::iter::from_fn(move || {
        while at < bytes.len() {
            let scan = StampScanner { bytes, at };
            let found = match at.checked_sub(1).map(|before| bytes[before]) {
                // etcd 3.4 writes `raft2020/06/22 00:09:59`.
                Some(b'a'..=b'z') => scan.dated(),
                Some(before) if before.is_ascii_alphanumeric() => None,
                _ => scan.any(),
            };

            if let Some((stamp, end)) = found {
                at = end;
                return Some((scan.at, stamp));
            }
            at += 1;
        }
        None
    })
}

/// Returns the rest of a line after the time stamp at its start.
pub(crate) fn after_stamp(line: &str) -> Option<&str> {
    let bytes = &line.as_bytes()[..line.len().min(MAX_SCANNED_BYTES)];
    let (_, end) = StampScanner { bytes, at: 0 }.any()?;
    Some(line.get(end..)?.trim_start())
}

/// Returns the time that journald writes as microseconds since 1970.
pub(crate) fn of_journal(micros: &str) -> Option<TimeStamp> {
    const MAX_MICROS: i64 = 100_000 * DAY;

    let micros = micros.parse().ok().filter(|micros| (0..MAX_MICROS).contains(micros))?;
    Some(TimeStamp { at: Moment(micros), precision: 1, offset: Some(0) })
}

/// A cursor in a line. The parser of each format takes a copy, so a failure consumes nothing. It returns the time stamp
/// and the offset of its end.
#[derive(Clone, Copy)]
struct StampScanner<'a> {
    bytes: &'a [u8],
    at: usize,
}

impl StampScanner<'_> {
    fn any(self) -> Option<(TimeStamp, usize)> {
        match self.peek()? {
            // A time without a date gets the day of `NO_DATE`.
            b'0'..=b'9' => self.dated().or_else(|| self.epoch()).or_else(|| self.time_of_day(1_970, 1, 2)),
            b'A'..=b'Z' => self.syslog().or_else(|| self.klog()),
            _ => None,
        }
    }

    fn peek(&self) -> Option<u8> {
        self.bytes.get(self.at).copied()
    }

    fn next_if(&mut self, signs: &[u8]) -> Option<u8> {
        let sign = self.peek().filter(|sign| signs.contains(sign))?;
        self.at += 1;
        Some(sign)
    }

    /// Parses a number with this number of digits.
    fn number(&mut self, digits: usize) -> Option<i64> {
        let part = self.bytes.get(self.at..self.at + digits).filter(|part| part.iter().all(u8::is_ascii_digit))?;
        self.at += digits;
        Some(part.iter().fold(0, |number, digit| number * 10 + i64::from(digit - b'0')))
    }

    /// Parses `2024-03-01T09:54:33.212-0300` and `2024/03/01 09:54:33.212345`.
    fn dated(mut self) -> Option<(TimeStamp, usize)> {
        let year = self.number(4)?;
        let sign = self.next_if(b"-/")?;
        let month = self.number(2)?;
        self.next_if(&[sign])?;
        let day = self.number(2)?;
        self.next_if(b"T ,")?;
        while self.next_if(b" ").is_some() {}
        self.time_of_day(i32::try_from(year).ok()?, month, day)
    }

    /// Parses `Apr 29 14:15:09`.
    fn syslog(mut self) -> Option<(TimeStamp, usize)> {
        const MONTHS: &[u8] = b"JanFebMarAprMayJunJulAugSepOctNovDec";
        let name = self.bytes.get(self.at..self.at + 3)?;
        let month = MONTHS.chunks(3).position(|month| month == name)? as i64 + 1;
        self.at += 3;

        self.next_if(b" ")?;
        let day =
            if self.next_if(b" ").is_some() { self.number(1)? } else { self.number(2).or_else(|| self.number(1))? };
        self.next_if(b" ")?;
        self.time_of_day(ANY_YEAR, month, day)
    }

    /// Parses `I0829 12:12:12.123456` and `I210101 12:00:00.000000`.
    fn klog(mut self) -> Option<(TimeStamp, usize)> {
        self.next_if(b"IWEFD")?;
        let has_year = self.bytes.get(self.at + 4)?.is_ascii_digit();
        let year = if has_year { 2_000 + self.number(2)? } else { i64::from(ANY_YEAR) };
        let (month, day) = (self.number(2)?, self.number(2)?);
        self.next_if(b" ")?;
        self.time_of_day(i32::try_from(year).ok()?, month, day)
    }

    /// Parses the time of day with its fraction and its time zone.
    fn time_of_day(mut self, year: i32, month: i64, day: i64) -> Option<(TimeStamp, usize)> {
        let hour = self.number(2)?;
        self.next_if(b":")?;
        let minute = self.number(2)?;
        self.next_if(b":")?;
        let second = self.number(2)?;
        let (micros, precision) = self.fraction();

        let to_u8 = |number: i64| u8::try_from(number).ok();
        let date = Date::from_calendar_date(year, Month::try_from(to_u8(month)?).ok()?, to_u8(day)?).ok()?;
        let time = Time::from_hms(to_u8(hour)?, to_u8(minute)?, to_u8(second)?).ok()?;

        let zone = self.zone();
        let local = PrimitiveDateTime::new(date, time).assume_offset(zone.unwrap_or(UtcOffset::UTC));
        let at = Moment(local.unix_timestamp() * SECOND + micros);
        let offset = zone.map(|zone| i64::from(zone.whole_seconds()) * SECOND);
        Some((TimeStamp { at, precision, offset }, self.at))
    }

    /// Parses `.212345`. Returns its microseconds, and the value of its last digit.
    fn fraction(&mut self) -> (i64, i64) {
        let (mut micros, mut unit) = (0, SECOND);
        if !matches!(self.peek(), Some(b'.' | b',')) || !self.bytes.get(self.at + 1).is_some_and(u8::is_ascii_digit) {
            return (micros, unit);
        }

        self.at += 1;
        while let Some(digit) = self.number(1) {
            if unit > 1 {
                unit /= 10;
                micros += digit * unit;
            }
        }
        (micros, unit)
    }

    /// Parses `Z`, ` UTC`, `+08:00` and ` +0800`.
    fn zone(&mut self) -> Option<UtcOffset> {
        if self.next_if(b"Z").is_some() {
            return Some(UtcOffset::UTC);
        }

        if self.bytes[self.at..].starts_with(b" UTC") && !matches!(self.bytes.get(self.at + 4), Some(b'+' | b'-')) {
            self.at += " UTC".len();
            return Some(UtcOffset::UTC);
        }

        // The cursor moves only if a whole zone follows.
        let mut zone = *self;
        zone.next_if(b" ");
        let sign = if zone.next_if(b"+-")? == b'-' { -1 } else { 1 };
        let hours = zone.number(2)?;
        zone.next_if(b":");
        let seconds = sign * (hours * 3_600 + zone.number(2)? * 60);

        let offset = UtcOffset::from_whole_seconds(i32::try_from(seconds).ok()?).ok()?;
        self.at = zone.at;
        Some(offset)
    }

    /// Parses `1526587299.0737681`: seconds since 1970 in the format of etcd.
    fn epoch(mut self) -> Option<(TimeStamp, usize)> {
        let seconds = self.number(10)?;
        if self.peek() != Some(b'.') {
            return None;
        }
        let (micros, precision) = self.fraction();
        Some((TimeStamp { at: Moment(seconds * SECOND + micros), precision, offset: Some(0) }, self.at))
    }
}

#[cfg(test)]
mod tests {
    use alloc::format;
    use alloc::string::ToString;

    use super::*;

    #[test]
    fn the_time_of_a_line_is_read_in_many_forms() {
        for (line, expected) in [
            ("2024-03-01T09:54:33.212-0300 [ERROR] raft-net: failed", "2024-03-01 12:54:33.212"),
            ("[raft] 2024/03/01 09:54:31 [INFO]  election won", "2024-03-01 09:54:31.000"),
            ("[18895] 2022/09/09 01:40:09.873898 [DBG] RAFT", "2022-09-09 01:40:09.873"),
            ("{\"level\":\"info\",\"ts\":\"2021-09-16T05:38:02.983Z\",\"msg\":\"x\"}", "2021-09-16 05:38:02.983"),
            ("{\"level\":\"info\",\"ts\":1526587299.0737681,\"caller\":\"raft\"}", "2018-05-17 20:01:39.073"),
            ("2021-07-01 12:00:00.000001 I | raft: 1 became leader at term 2", "2021-07-01 12:00:00.000"),
            ("[2024/07/23 14:56:04.610 +08:00] [INFO]", "2024-07-23 06:56:04.610"),
            ("2019-10-22 20:44:45.624 UTC [orderer] x", "2019-10-22 20:44:45.624"),
            ("raft2020/06/22 00:09:59 INFO: 8e9e became leader at term 3", "2020-06-22 00:09:59.000"),
            ("Jun 22 00:09:59 host etcd[7]: 2020/06/22 00:09:59 x", "2020-06-22 00:09:59.000"),
            ("Apr 29 14:15:09 master etcd[1224]: 134a became follower", "04-29 14:15:09.000"),
            ("May  7 17:58:36 master etcd[2]: 2019-05-07 17:58:36.123456 I | x", "2019-05-07 17:58:36.123"),
            ("21:43:26.018 [INF] JetStream cluster", "21:43:26.018"),
            ("I210101 12:00:00.000123 123 raft.go:720", "2021-01-01 12:00:00.000"),
            ("W0229 23:59:59.999999 1 x.go:1] slow", "02-29 23:59:59.999"),
        ] {
            assert_eq!(stamp(line).map(|stamp| stamp.at.to_string()).as_deref(), Some(expected), "{line}");
        }
        for line in ["", "S1 votes for S2 in term 3", "000104 VOTE S1", "2024-13-45 99:99:99", "1526587299", "May 2024"]
        {
            assert_eq!(stamp(line), None, "{line}");
        }
    }

    #[test]
    fn a_time_after_an_unread_date_is_no_time() {
        for date in ["5月 06", "mai 06", "06.05.2025", "05/06/2025", "06-May-2025", "06 May 2025"] {
            let line = format!("{date} 17:00:00 m1 etcd[9]: a1 became leader at term 5");
            assert!(stamp(&line).is_none() && has_unread_date(&line), "{line}");
            assert!(stamp(&format!("{line} 2025-05-06T17:00:00Z")).is_some(), "{line}");
        }
        for start in ["", "[12] ", "node 1 ", "kv-1 | ", "kv-raft-1 ", "10.0.0.1 ", "May 06 "] {
            assert!(stamp(&format!("{start}17:00:00 ready")).is_some(), "{start}");
        }
    }

    #[test]
    fn a_missing_date_comes_from_the_line_before_and_from_nowhere_else() {
        let read = |lines: &[&str]| {
            let mut now = Moment::default();
            for line in lines {
                now = stamp(line).expect("a time").at.after(now);
            }
            now.to_string()
        };
        for (lines, expected) in [
            (&["23:59:59", "00:00:01"][..], "day 2 00:00:01.000"),
            (&["2024-02-28 23:59:59", "00:00:01"], "2024-02-29 00:00:01.000"),
            (&["2024-02-28 00:00:01", "23:59:59"], "2024-02-27 23:59:59.000"),
            (&["2024-12-31 23:59:59", "Jan  1 00:00:01"], "2025-01-01 00:00:01.000"),
            (&["Dec 31 23:59:59", "Jan  1 00:00:01", "00:00:02"], "01-01 00:00:02.000"),
            (&["10:00:00", "2024-12-31 23:59:59"], "2024-12-31 23:59:59.000"),
        ] {
            assert_eq!(read(lines), expected, "{lines:?}");
        }
    }
}
