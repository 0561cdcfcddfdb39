//! Reads a typed value: as its field shows it (`10 to 20 ms`, `3,000`), as a scenario writes it, or in other common
//! units (`3k`, `2 sec`, `1 Gbps`).
//!
//! The text is first rewritten into the scenario language, whose parser then checks it. [`Takes`] is the type of a
//! setting's value: a `Length` is a duration, and a `Span` is a range of durations.

use raft_sim_picture::text::grouped;
use raft_sim_scenario::settings::{Setting, Takes};
use raft_sim_scenario::text::Text;
use raft_sim_scenario::units::{prefix_factor, scaled};
use raft_sim_scenario::{Change, text};

/// The signs between the ends of a range, in each language of the page.
const RANGE_SIGNS: [&str; 5] = ["..", "to", "到", "–", "-"];

/// The spellings of each unit of time, with its microseconds.
const TIME_UNITS: [(&[&str], u64); 5] = [
    (&["us", "µs", "μs", "usec"], 1),
    (&["ms", "msec", "millisecond", "milliseconds"], 1_000),
    (&["s", "sec", "secs", "second", "seconds"], 1_000_000),
    (&["min", "mins", "minute", "minutes"], 60_000_000),
    (&["h", "hour", "hours"], 3_600_000_000),
];

/// The units of a rate, with their number per byte. `b/s` is missing, because people write it for both.
const RATE_UNITS: [(&str, u64); 4] = [("B/s", 1), ("Bps", 1), ("bit/s", 8), ("bps", 8)];

/// Parses a value, or says what the field accepts. A number without a unit has that of its field.
pub fn read(setting: &Setting, typed: &str) -> Result<Change, Text> {
    let typed = without_separators(typed.trim());
    let written = as_in_scenario(setting.takes, &typed).unwrap_or(typed);
    setting.read(&written).map_err(|_| advice(setting.takes))
}

/// Returns a number with its unit in the scenario language; `None` for any other text, such as `unlimited`.
fn as_in_scenario(takes: Takes, typed: &str) -> Option<String> {
    let (amount, unit) = split_unit(typed);
    // For the amount `1.5`, the prefix `k` gives 1500.
    let with_prefix = |prefix: &str| scaled(amount, prefix_factor(prefix.trim_end())?);

    Some(match takes {
        Takes::Span(..) => range(typed)?,
        Takes::Length(..) => time(typed, "ms")?,
        Takes::Percent(_) if ["", "%"].contains(&unit) => format!("{}%", scaled(amount, 1)?),
        Takes::Count(..) => with_prefix(unit)?.to_string(),
        Takes::Load(_) => match with_prefix(unit.strip_suffix("/s").unwrap_or(unit))? {
            0 => "off".into(),
            writes => format!("{writes}/s"),
        },
        Takes::Bytes(..) => format!("{}B", with_prefix(unit.strip_suffix(['B', 'b']).unwrap_or(unit))?),
        Takes::Rate(_) if typed == "0" => "unlimited".into(),
        Takes::Rate(_) => {
            let (prefix, per_byte) =
                RATE_UNITS.iter().find_map(|(name, per_byte)| Some((unit.strip_suffix(name)?, per_byte)))?;
            format!("{}B/s", with_prefix(prefix)? / per_byte)
        }
        _ => return None,
    })
}

fn advice(takes: Takes) -> Text {
    let whole = |least: u32, most: u32| {
        text!(
            "Enter a whole number from {least} to {most}.",
            least = grouped(least.into()),
            most = grouped(most.into())
        )
    };

    match takes {
        Takes::Percent(_) => whole(0, 100),
        Takes::Load(_) => whole(0, 100_000),
        Takes::Count(least, most, _) => whole(least, most),
        Takes::Length(least, _) => {
            text!("Enter a time from {least} ms to one day, such as 20 ms or 2 s.", least = least.0 / 1_000)
        }
        Takes::Span(least, _) => text!(
            "Enter a time from {least} ms to one day, or a range from low to high, such as 10 to 20 ms.",
            least = least.0 / 1_000
        ),
        Takes::Bytes(least, _) => text!("Enter a size from {least} B to 1 GiB, such as 500 B or 64 KiB.", least),
        Takes::Rate(_) => text!("Enter a rate up to 1 GiB/s, such as 12.5 MB/s or 100 Mbps, or 0 for no limit."),
        // These have no field.
        Takes::Switch(_) | Takes::OneOf(_) | Takes::Speed(_) => Text::default(),
    }
}

/// Removes the commas between thousands. Any other comma stays and is refused, so that `1,5` never becomes 15.
fn without_separators(typed: &str) -> String {
    let is_thousands = |group: &str| group.bytes().take_while(u8::is_ascii_digit).count() == 3;
    let has_only_separators = !typed.starts_with("0,") && typed.split(',').skip(1).all(is_thousands);
    if has_only_separators { typed.replace(',', "") } else { typed.to_owned() }
}

/// Rewrites `1 to 2 s` as `1000000us..2000000us`. A lower end without a unit has that of the upper end.
fn range(typed: &str) -> Option<String> {
    let Some((low, high)) = RANGE_SIGNS.iter().find_map(|sign| typed.split_once(sign)) else {
        return time(typed, "ms");
    };

    let (_, unit) = split_unit(high);
    let unit = if unit.is_empty() { "ms" } else { unit };
    Some(format!("{}..{}", time(low, unit)?, time(high, unit)?))
}

/// Rewrites `2 sec` as `2000000us`.
fn time(typed: &str, default_unit: &str) -> Option<String> {
    let (amount, unit) = split_unit(typed);
    let unit = if unit.is_empty() { default_unit } else { unit };
    let (_, micros) = TIME_UNITS.iter().find(|(names, _)| names.iter().any(|name| name.eq_ignore_ascii_case(unit)))?;
    Some(format!("{}us", scaled(amount, *micros)?))
}

/// Returns the number at the start of a text, and the rest.
fn split_unit(typed: &str) -> (&str, &str) {
    let typed = typed.trim();
    let unit = typed.trim_start_matches(|letter: char| letter.is_ascii_digit() || letter == '.');
    (&typed[..typed.len() - unit.len()], unit.trim_start())
}
