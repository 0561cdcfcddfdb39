//! Repairs *amounts*: numbers with a unit, such as `1,5 Sec`, and ranges of them.
//!
//! `line` has plain signs in place of typographic ones, and all positions are indexes into it. A repair is only a
//! proposal, which the caller keeps if the parser then gets further.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use super::scan::{is_digit_at, letters, skip_punctuation, skip_spaces};
use super::word::{Ambiguity, Replacement};
use crate::units::{Bytes, misspelt_bytes};

/// Units as people write them, each with the unit of the language and a factor.
const UNITS: &[(&str, &str, u64)] = &[
    ("us", "us", 1),
    ("usec", "us", 1),
    ("microseconds", "us", 1),
    ("ms", "ms", 1),
    ("msec", "ms", 1),
    ("millisecond", "ms", 1),
    ("milliseconds", "ms", 1),
    ("s", "s", 1),
    ("sec", "s", 1),
    ("secs", "s", 1),
    ("second", "s", 1),
    ("seconds", "s", 1),
    ("min", "s", 60),
    ("minute", "s", 60),
    ("minutes", "s", 60),
    ("%", "%", 1),
    ("percent", "%", 1),
    ("b", "B", 1),
    ("bytes", "B", 1),
    ("kb", "KB", 1),
    ("kib", "KiB", 1),
    ("mb", "MB", 1),
    ("mib", "MiB", 1),
];

/// The signs that people write between digits, for thousands or as the decimal point.
const SEPARATORS: [char; 4] = [',', '.', '\'', '’'];

/// Repairs the amount that begins here: `10 ms`, `1,5s`, `20MS`, `10–20 ms`, `1,000`, `1.5x`.
pub(super) fn repair(line: &[char], at: usize) -> Option<Replacement> {
    // The pace of a clock has its unit in front: `x1,5`.
    if line[at] == 'x' {
        let pace = Amount::read(line, at + 1)?;
        return Some((at..skip_punctuation(line, pace.end)?, format!("x{}", decimal(&pace.number)?)));
    }

    let low = Amount::read(line, at)?;
    if let Some(high) = Amount::read_upper_bound(line, low.end) {
        // One unit is enough for both bounds.
        let unit = [&high.unit, &low.unit].into_iter().find(|unit| !unit.is_empty())?;
        return Some((at..skip_punctuation(line, high.end)?, format!("{}..{}", low.text(unit)?, high.text(unit)?)));
    }

    // Zero is the same time in every unit.
    let default_unit = if low.number == "0" { "ms" } else { "" };
    Some((at..skip_punctuation(line, low.end)?, low.text(default_unit)?))
}

/// Returns the choices for an ambiguous size or time. `wanted` is the parser's description of the expected value.
pub(super) fn ambiguity(line: &[char], at: usize, wanted: &str) -> Option<Ambiguity> {
    let low = Amount::read(line, at)?;
    let high = Amount::read_upper_bound(line, low.end);
    let end = high.as_ref().map_or(low.end, |high| high.end);

    let with_unit = |unit: &str| match &high {
        Some(high) => format!("{}{unit}..{}{unit}", low.number, high.number),
        None => format!("{}{unit}", low.number),
    };
    let wants_size = wanted.contains("bytes");
    let wants_time = !wants_size && wanted.contains("time");

    let choices = match (low.unit.as_str(), &high) {
        (unit, None) if wants_size && low.may_count_bits => {
            let (unit, _) = unit_and_factor(unit)?;
            let Bytes(bytes) = misspelt_bytes(&format!("{}{unit}", decimal(&low.number)?))?;
            let rates = [bytes / 8, bytes].into_iter().filter(|rate| *rate > 0);
            rates.map(|rate| format!("{}/s", Bytes(rate))).collect()
        }
        ("k", _) if wants_size => Vec::from([with_unit("KB"), with_unit("KiB")]),
        ("m", _) if wants_size => Vec::from([with_unit("MB"), with_unit("MiB")]),
        // `5m` can be milliseconds or minutes.
        ("m", None) if wants_time => {
            let seconds = low.number.parse::<u64>().ok()?.checked_mul(60)?;
            Vec::from([with_unit("ms"), format!("{seconds}s")])
        }
        // `10-20` lacks its unit.
        ("", Some(high)) if wants_time && high.unit.is_empty() => Vec::from([with_unit("ms")]),
        // `1,500ms` can be 1500ms or 1.5ms.
        (written_unit, None) if wants_time => {
            let whole = without_thousands_separators(&low.number)?;
            let (unit, _) = unit_and_factor(written_unit)?;
            let fraction = low.number.replace(',', ".");
            let fraction = fraction.trim_end_matches('0').trim_end_matches('.');
            Vec::from([format!("{whole}{unit}"), format!("{fraction}{unit}")])
        }
        _ => return None,
    };
    (!choices.is_empty()).then_some(Ambiguity { range: at..end, choices })
}

/// A number with its unit, as the user wrote it.
struct Amount {
    number: String,
    /// The letters after the number in lower case. They may not be a valid unit.
    unit: String,
    /// True if it is a rate: `/s`.
    per_second: bool,
    /// True for a rate with a small `b`, such as `100Mb/s`. It means bits, but people also write it for bytes.
    may_count_bits: bool,
    /// The position after it in the line.
    end: usize,
}

impl Amount {
    /// Parses `1,5 Sec` or `64 KB / s`.
    fn read(line: &[char], at: usize) -> Option<Amount> {
        let number_end = skip_number(line, at)?;
        let (unit, unit_end) = read_unit(line, number_end).unwrap_or((String::new(), number_end));
        let rate_end = skip_per_second(line, unit_end);

        let number = line[at..number_end].iter().collect();
        let per_second = rate_end.is_some();
        let may_count_bits = per_second && line[..unit_end].ends_with(&['b']);
        Some(Amount { number, unit, per_second, may_count_bits, end: rate_end.unwrap_or(unit_end) })
    }

    /// Parses the second half of a range: `..20ms`.
    fn read_upper_bound(line: &[char], at: usize) -> Option<Amount> {
        Amount::read(line, skip_range_sign(line, at)?)
    }

    /// Returns the amount as the language writes it.
    fn text(&self, default_unit: &str) -> Option<String> {
        if self.may_count_bits {
            return None;
        }

        let written_unit = if self.unit.is_empty() { default_unit } else { &self.unit };
        let rate = if self.per_second { "/s" } else { "" };

        if written_unit == "x" {
            return Some(format!("x{}", decimal(&self.number)?));
        }
        if written_unit.is_empty() {
            let number = without_thousands_separators(&self.number).or_else(|| decimal(&self.number))?;
            return Some(format!("{number}{rate}"));
        }

        let (unit, factor) = unit_and_factor(written_unit)?;
        let number = match factor {
            1 => decimal(&self.number)?,
            _ => format!("{}", self.number.parse::<u64>().ok()?.checked_mul(factor)?),
        };
        Some(format!("{number}{unit}{rate}"))
    }
}

/// Returns the position after digits and the separators between them.
fn skip_number(line: &[char], at: usize) -> Option<usize> {
    if !is_digit_at(line, at) {
        return None;
    }

    let is_inner_separator = |index: usize| is_digit_at(line, index + 1) && SEPARATORS.contains(&line[index]);
    let mut end = at;
    while is_digit_at(line, end) || is_inner_separator(end) {
        end += 1;
    }
    Some(end)
}

/// Returns the unit after a number, and its end. After a space, only a known unit counts.
fn read_unit(line: &[char], number_end: usize) -> Option<(String, usize)> {
    let start = skip_spaces(line, number_end);
    if line.get(start) == Some(&'%') {
        return Some((String::from("%"), start + 1));
    }

    let unit = letters(line, start);
    let end = start + unit.chars().count();
    // These letters start a name such as `S1`, or are the sign of a range.
    if is_digit_at(line, end) || unit == "to" {
        return None;
    }

    let touches_number = start == number_end;
    (touches_number || unit_and_factor(&unit).is_some()).then_some((unit, end))
}

/// Returns the position after a spelling of `/s`.
fn skip_per_second(line: &[char], at: usize) -> Option<usize> {
    let start = skip_spaces(line, at);
    ["/ s", "/s", "/sec", "/second", "per second"].iter().find_map(|spelling| {
        let end = start + spelling.len();
        let is_here = line.get(start..end)?.iter().copied().eq(spelling.chars());
        let ends_word = line.get(end).is_none_or(|c| !c.is_alphanumeric());
        (is_here && ends_word).then_some(end)
    })
}

/// Returns the position after the sign of a range: `..`, `-`, `~` or `to`.
pub(super) fn skip_range_sign(line: &[char], at: usize) -> Option<usize> {
    let start = skip_spaces(line, at);
    let rest = &line[start..];
    let length = match rest {
        ['.', '.', ..] | ['…', ..] => rest.iter().take_while(|c| matches!(c, '.' | '…' | '=' | '<')).count(),
        ['-' | '~', ..] => rest.iter().take_while(|c| matches!(c, '-' | '~')).count(),
        ['t', 'o', ' ', ..] => 2,
        _ => return None,
    };
    Some(skip_spaces(line, start + length))
}

fn unit_and_factor(name: &str) -> Option<(&'static str, u64)> {
    UNITS.iter().find(|(written, ..)| *written == name).map(|(_, unit, factor)| (*unit, *factor))
}

/// Returns `1500` for `1,500`; `None` unless the number has separators, and they form groups of three digits.
fn without_thousands_separators(number: &str) -> Option<String> {
    let mut groups = number.split(SEPARATORS);
    let first = groups.next().filter(|first| first.len() <= 3 && *first != "0")?;
    let rest: Vec<&str> = groups.collect();

    let has_groups_of_three = !rest.is_empty() && rest.iter().all(|group| group.len() == 3);
    has_groups_of_three.then(|| [first, &rest.concat()].concat())
}

/// Returns the number with a decimal point; `None` if a comma can separate thousands.
fn decimal(number: &str) -> Option<String> {
    let signs: Vec<char> = number.chars().filter(|c| !c.is_ascii_digit()).collect();
    match signs.as_slice() {
        [] | ['.'] => Some(number.into()),
        [','] if without_thousands_separators(number).is_none() => Some(number.replace(',', ".")),
        // If there are two kinds of separators, the last one is the decimal point.
        [thousand, .., point] if thousand != point => {
            let (whole, part) = number.rsplit_once(*point)?;
            Some(format!("{}.{part}", without_thousands_separators(whole)?))
        }
        _ => None,
    }
}
