//! Times, dates, durations and addresses in a line of text. None of their digits are a term or the name of a server:
//! `2026-03-24T17:42:28Z` contains no term 17, and `10.0.1.2` is not the server 10.

use super::tidy::leading_digits;

/// The patterns of times and dates, the longer ones first. A digit in a pattern matches any digit up to itself.
const TIME_PATTERNS: [&str; 14] = [
    "99991939T295959",
    "99991939T2959",
    "9999-19-39",
    "9999/19/39",
    "9999.19.39",
    "39.19.9999",
    "39/19/9999",
    "39-19-9999",
    "39/19/99",
    "9999-W59",
    "29:59:59",
    "29-59-59",
    "9:59:59",
    "29:59",
];
/// Units that follow their number without a space, and those that can follow a space.
const UNITS: [&str; 13] = ["ns", "us", "µs", "μs", "ms", "s", "m", "h", "d", "毫秒", "微秒", "秒", "分钟"];
const SPACED_UNITS: [&str; 8] = ["ms", "msec", "milliseconds", "microseconds", "secs", "seconds", "minutes", "ticks"];
const MONTHS: [&str; 12] = ["Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"];
/// The levels of logrus, which writes the seconds since its start after them: `INFO[0001]`.
const LEVELS: [&str; 7] = ["TRAC[", "DEBU[", "INFO[", "WARN[", "ERRO[", "FATA[", "PANI["];
const MIN_UNIX_TIME_DIGITS: usize = 10;
/// The fewest digits of a counter that is filled with zeros, such as the time `008256` in the labs of MIT 6.5840.
const MIN_PADDED_DIGITS: usize = 6;

/// Returns the length in bytes of the quantity whose first digit is at `offset`; 0 if that is a plain number.
pub(crate) fn length(line: &str, offset: usize) -> usize {
    let (before, text) = line.split_at(offset);
    if let Some(pattern) = TIME_PATTERNS.iter().find(|pattern| starts_with_time(text.as_bytes(), pattern.as_bytes())) {
        // The hour after a date: `2026-03-24T17`. A fraction of a second: `17:42:28,123`.
        return pattern.len() + suffix_length(&text[pattern.len()..], &['T', '.', ',']);
    }

    let digits = count_digits(text);
    let after = &text[digits..];
    let is_clock = LEVELS.iter().any(|level| before.ends_with(level))
        || digits >= MIN_UNIX_TIME_DIGITS
        || (digits >= MIN_PADDED_DIGITS && text.starts_with('0'));
    // `S2s vote` is a vote of the server S2.
    let is_possessive = before.ends_with(char::is_alphabetic) && after.starts_with("s ");

    if is_clock || (is_duration(text) && !is_possessive) || is_day(after) { digits } else { dotted_length(text) }
}

fn count_digits(text: &str) -> usize {
    leading_digits(text).len()
}

/// Returns the length of a separator with digits after it at the start of `text`, or 0.
fn suffix_length(text: &str, separators: &[char]) -> usize {
    match text.strip_prefix(separators).map_or(0, count_digits) {
        0 => 0,
        digits => 1 + digits,
    }
}

fn starts_with_time(text: &[u8], pattern: &[u8]) -> bool {
    let matches =
        |(byte, max): (&u8, &u8)| if max.is_ascii_digit() { (b'0'..=*max).contains(byte) } else { byte == max };
    let has_more_digits = text.get(pattern.len()).is_some_and(u8::is_ascii_digit);
    text.len() >= pattern.len() && !has_more_digits && text.iter().zip(pattern).all(matches)
}

/// Recognises `150ms`, `1.5s`, `1m30s` and `150 ms`.
fn is_duration(text: &str) -> bool {
    let rest = text.trim_start_matches(|c: char| c.is_ascii_digit() || c == '.');
    if let Some(rest) = rest.strip_prefix(' ') {
        return SPACED_UNITS.contains(&rest.split(|c: char| !c.is_ascii_alphabetic()).next().unwrap_or_default());
    }

    UNITS.iter().any(|unit| {
        let Some(after_unit) = rest.strip_prefix(unit) else { return false };
        match after_unit.chars().next() {
            // `5s3` can be term 5 of the server s3.
            Some('0'..='9') => !unit.ends_with('s'),
            Some(next) => !next.is_ascii_alphabetic(),
            None => true,
        }
    })
}

/// Recognises `/Mar/2026` after the number of a day.
fn is_day(text: &str) -> bool {
    let separators = [' ', '-', '/'];
    let month = text.strip_prefix(separators).unwrap_or_default();
    let year = month.get(3..).and_then(|rest| rest.strip_prefix(separators)).unwrap_or_default();
    count_digits(year) > 0 && MONTHS.iter().any(|name| month.starts_with(name))
}

/// Returns the length of `1.5`, `10.0.1.2` or `10.0.1.2:8300`.
fn dotted_length(text: &str) -> usize {
    let mut end = count_digits(text);
    let mut parts = 1;
    while let length @ 1.. = suffix_length(&text[end..], &['.']) {
        end += length;
        parts += 1;
    }

    match parts {
        1 => 0,
        // An IPv4 address can have a port.
        4 => end + suffix_length(&text[end..], &[':']),
        _ => end,
    }
}

/// Returns the duration at the start of a text in microseconds, as Go writes it: `112.5ms`, `1m2.5s`.
pub(crate) fn micros(mut text: &str) -> Option<i64> {
    const MICROS: [(&str, i64); 5] =
        [("µs", 1), ("ms", 1_000), ("s", 1_000_000), ("m", 60_000_000), ("h", 3_600_000_000)];
    // These limits keep the arithmetic from overflowing.
    const MAX_DIGITS: usize = 9;
    const MAX_SUM: i64 = 1_000_000_000_000;

    let mut sum = None;
    while (1..=MAX_DIGITS).contains(&count_digits(text)) && sum.unwrap_or(0) < MAX_SUM {
        let (whole, rest) = text.split_at(count_digits(text));
        let (fraction, rest) = rest.split_at(suffix_length(rest, &['.']));
        let (name, unit) = MICROS.iter().find(|(name, _)| rest.starts_with(name))?;
        text = &rest[name.len()..];

        let decimals = fraction.trim_start_matches('.');
        let decimals = &decimals[..decimals.len().min(MAX_DIGITS)];
        let fraction_micros = decimals.parse::<i64>().unwrap_or(0) * unit / 10_i64.pow(decimals.len() as u32);
        sum = Some(sum.unwrap_or(0) + whole.parse::<i64>().ok()? * unit + fraction_micros);
    }
    sum
}

/// Returns the duration after the first of some labels that has one, in microseconds.
pub(crate) fn micros_after(line: &str, labels: &[&str]) -> Option<i64> {
    labels.iter().find_map(|label| micros(line.split_once(label)?.1))
}
