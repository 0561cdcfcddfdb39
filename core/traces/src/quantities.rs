//! Times, dates, durations and addresses in a line of text. None of their digits are a term or the name of a server:
//! `2026-03-24T17:42:28Z` contains no term 17, and `10.0.1.2` is not the server 10.

/// Times and dates, the longer ones first. Each digit is the highest one at its place.
const TIMES: [&str; 14] = [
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
const WORDS: [&str; 8] = ["ms", "msec", "milliseconds", "microseconds", "secs", "seconds", "minutes", "ticks"];
const MONTHS: [&str; 12] = ["Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"];
/// The levels of logrus, which writes the seconds since its start after them: `INFO[0001]`.
const LEVELS: [&str; 7] = ["TRAC[", "DEBU[", "INFO[", "WARN[", "ERRO[", "FATA[", "PANI["];
/// The fewest digits of the seconds since 1970.
const SINCE_1970: usize = 10;
/// The fewest digits of a counter that is filled with zeros, such as the time `008256` in the labs of MIT 6.5840.
const FILLED: usize = 6;

/// Returns the length of the quantity that starts at a position of a line; 0 if the number there stands for itself.
pub(crate) fn length(line: &str, at: usize) -> usize {
    let (before, text) = line.split_at(at);
    let whole = digits(text);
    // `S2s vote` is a vote of the server S2.
    let owns = before.ends_with(|c: char| c.is_alphabetic()) && text[whole..].starts_with("s ");
    let time = TIMES.iter().find(|time| is_time(text.as_bytes(), time.as_bytes())).map_or(0, |time| time.len());
    // The hour after a date: `2026-03-24T17`. A fraction of a second: `17:42:28,123`.
    let more = text[time..].strip_prefix(['T', '.', ',']).map_or(0, digits);
    match () {
        () if time > 0 => time + if more > 0 { more + 1 } else { 0 },
        () if LEVELS.iter().any(|level| before.ends_with(level)) => whole,
        () if whole >= SINCE_1970 || whole >= FILLED && text.starts_with('0') => whole,
        () if is_duration(text) && !owns || is_day(&text[whole..]) => whole,
        () => decimal(text),
    }
}

fn digits(text: &str) -> usize {
    super::tidy::leading_digits(text).len()
}

fn is_time(text: &[u8], time: &[u8]) -> bool {
    let fits =
        |(byte, most): (&u8, &u8)| if most.is_ascii_digit() { (b'0'..=*most).contains(byte) } else { byte == most };
    let ends = !text.get(time.len()).is_some_and(u8::is_ascii_digit);
    text.len() >= time.len() && ends && text.iter().zip(time).all(fits)
}

/// Recognises `150ms`, `1.5s`, `1m30s` and `150 ms`.
fn is_duration(text: &str) -> bool {
    let rest = text.trim_start_matches(|c: char| c.is_ascii_digit() || c == '.');
    if let Some(rest) = rest.strip_prefix(' ') {
        return WORDS.contains(&rest.split(|c: char| !c.is_ascii_alphabetic()).next().unwrap_or_default());
    }
    UNITS.iter().any(|unit| match rest.strip_prefix(unit).map(|rest| rest.chars().next()) {
        // `5s3` can be term 5 of the server s3.
        Some(Some('0'..='9')) => !unit.ends_with('s'),
        Some(Some(next)) => !next.is_ascii_alphabetic(),
        Some(None) => true,
        None => false,
    })
}

/// Recognises `/Mar/2026` after the number of a day.
fn is_day(text: &str) -> bool {
    let separators = [' ', '-', '/'];
    let month = text.strip_prefix(separators).unwrap_or_default();
    let year = month.get(3..).and_then(|rest| rest.strip_prefix(separators)).unwrap_or_default();
    digits(year) > 0 && MONTHS.iter().any(|name| month.starts_with(name))
}

/// Returns the length of `1.5`, `10.0.1.2` or `10.0.1.2:8300`.
fn decimal(text: &str) -> usize {
    let mut end = digits(text);
    let mut parts = 1;
    while let more @ 1.. = text[end..].strip_prefix('.').map_or(0, digits) {
        (end, parts) = (end + 1 + more, parts + 1);
    }
    let port = text[end..].strip_prefix(':').map_or(0, digits);
    match parts {
        1 => 0,
        4 if port > 0 => end + 1 + port,
        _ => end,
    }
}

/// Returns the duration at the start of a text in microseconds, as Go writes it: `112.5ms`, `1m2.5s`.
pub(crate) fn micros(mut text: &str) -> Option<i64> {
    const MICROS: [(&str, i64); 5] =
        [("µs", 1), ("ms", 1_000), ("s", 1_000_000), ("m", 60_000_000), ("h", 3_600_000_000)];
    let mut sum = None;
    // Nine digits before and after the point cannot overflow.
    while let (whole @ 1..=9, sum_before @ ..1_000_000_000_000) = (digits(text), sum.unwrap_or(0)) {
        let fraction = text[whole..].strip_prefix('.').map_or("", super::tidy::leading_digits);
        let rest = &text[whole + fraction.len() + usize::from(!fraction.is_empty())..];
        let (name, unit) = MICROS.iter().find(|(name, _)| rest.starts_with(name))?;
        let fraction = &fraction[..fraction.len().min(9)];
        let part = fraction.parse::<i64>().unwrap_or(0) * unit / 10_i64.pow(fraction.len() as u32);
        sum = Some(sum_before + text[..whole].parse::<i64>().ok()? * unit + part);
        text = &rest[name.len()..];
    }
    sum
}

/// Returns the duration after the first of some labels that has one, in microseconds.
pub(crate) fn micros_after(line: &str, labels: &[&str]) -> Option<i64> {
    labels.iter().find_map(|label| micros(line.split_once(label)?.1))
}
