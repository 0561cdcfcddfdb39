//! Reads a typed value, either as its field shows it (`10 to 20 ms`, `3,000`) or as a scenario writes it.

use raft_sim_scenario::settings::{Setting, Takes};
use raft_sim_scenario::{Change, ParseError};

/// The signs between the ends of a range, in each language of the page.
const RANGE_SIGNS: [&str; 5] = ["..", "to", "到", "–", "-"];

/// Parses a value. A number without a unit has that of its field.
pub fn read(setting: &Setting, typed: &str) -> Result<Change, ParseError> {
    let typed = without_separators(typed.trim()).replace('µ', "u").replace("kB", "KB");
    let written = match setting.takes {
        Takes::Span(..) => range(&typed),
        Takes::Length(..) => with_unit(&typed, "ms"),
        Takes::Percent(_) => with_unit(&typed, "%"),
        Takes::Load(change) | Takes::Rate(change) if typed == "0" => return Ok(change(0)),
        Takes::Load(_) => with_unit(&typed, "/s"),
        Takes::Bytes(..) => with_unit(&typed, "B"),
        _ => with_unit(&typed, ""),
    };
    setting.read(&written)
}

/// Removes the commas between thousands. Any other comma stays and is refused, so that `1,5` never becomes 15.
fn without_separators(typed: &str) -> String {
    let is_thousands = |group: &str| group.bytes().take_while(u8::is_ascii_digit).count() == 3;
    let has_only_separators = !typed.starts_with("0,") && typed.split(',').skip(1).all(is_thousands);
    if has_only_separators { typed.replace(',', "") } else { typed.to_owned() }
}

fn range(typed: &str) -> String {
    match RANGE_SIGNS.iter().find_map(|sign| typed.split_once(sign)) {
        Some((low, high)) if !low.is_empty() => {
            let high = with_unit(high.trim(), "ms");
            format!("{}..{high}", with_unit(low.trim(), unit_of(&high)))
        }
        _ => with_unit(typed, "ms"),
    }
}

fn with_unit(typed: &str, default_unit: &str) -> String {
    let rest = unit_of(typed);
    let number = &typed[..typed.len() - rest.len()];
    let unit = rest.trim_start();
    let has_second_number = unit_of(unit) != unit;
    if number.is_empty() || has_second_number {
        return typed.to_owned();
    }
    [number, if unit.is_empty() { default_unit } else { unit }].concat()
}

fn unit_of(typed: &str) -> &str {
    typed.trim_start_matches(|letter: char| letter.is_ascii_digit() || letter == '.')
}
