//! The differences between two runs: those of their metrics as rows of a table, and those of their servers.

use raft_core::Time;
use raft_sim_engine::metrics::seeds;
use raft_sim_engine::timeline::compare::{Aspect, Difference, Unit, differences};
use raft_sim_engine::world::kv_store::Operation;
use raft_sim_scenario::text::Text;

use super::comparison::Comparison;
use crate::text::common;

/// The ratio from which a difference is a factor, and not a percentage.
const MIN_FACTOR: u128 = 10;

/// Returns the cells of a metric: its title, its value in each run, and for two runs their difference.
pub fn row(title: impl Into<Text>, unit: Unit, values: &[Option<u64>]) -> Vec<Text> {
    let mut cells = vec![title.into()];
    cells.extend(values.iter().map(|value| Text::verbatim(with_unit(unit, *value))));
    if let [first, second] = values {
        cells.push(Text::verbatim(difference(unit, [*first, *second])));
    }
    cells
}

/// Converts the unit of a metric of many seeds.
pub fn unit_of(unit: seeds::Unit) -> Unit {
    if unit == seeds::Unit::Time { Unit::Time } else { Unit::Count }
}

/// Returns a value with its unit.
pub fn with_unit(unit: Unit, value: Option<u64>) -> String {
    let Some(value) = value else { return "–".into() };
    match unit {
        Unit::Count | Unit::Rate => common::short_number(value),
        Unit::Time => common::length(Time(value)),
        Unit::Bytes => common::bytes(value),
    }
}

/// Returns the difference between the two values: `+50 %`, `−3 %`, `×12`.
fn difference(unit: Unit, values: [Option<u64>; 2]) -> String {
    let [Some(first), Some(second)] = values else { return "–".into() };
    if first == second {
        return "=".into();
    }
    if first == 0 {
        return format!("+{}", with_unit(unit, Some(second)));
    }

    // The products below could overflow 64 bits.
    let (first, second) = (u128::from(first), u128::from(second));
    if second >= MIN_FACTOR * first {
        return format!("×{}", second / first);
    }

    // Round to the nearest percent, but not to 0, because the values differ.
    let half_percents = first.abs_diff(second) * 200 / first;
    let percent = half_percents.div_ceil(2).max(1);
    let sign = if second > first { '+' } else { '−' };
    format!("{sign}{percent} %")
}

/// Returns the present differences between the servers of two runs. Returns `None` for three runs, and for two
/// protocols, whose terms differ from the first election on.
pub fn of_servers(comparison: &Comparison) -> Option<Vec<Difference>> {
    let [first, second] = &comparison.sides[..] else { return None };
    let (first, second) = (first.world(), second.world());
    if first.protocol() != second.protocol() {
        return None;
    }

    let mut found = differences(first, second);

    // Values that differ only in their fillers count as equal, except in a log.
    for Difference { aspect, values, .. } in &mut found {
        *values = values.each_ref().map(|value| without_fillers(*aspect, value));
    }
    found.retain(|Difference { aspect, values, .. }| *aspect == Aspect::Log || values[0] != values[1]);
    Some(found)
}

/// Returns a value without its fillers. A filler is the write `_=_` in an entry whose author has given only its term.
fn without_fillers(aspect: Aspect, value: &str) -> String {
    let filler = Operation::filler().to_string();
    let shown = match aspect {
        Aspect::Log => value.replace(&format!(" {filler}"), ""),
        Aspect::Store => value.split(' ').filter(|pair| *pair != filler).collect::<Vec<_>>().join(" "),
        Aspect::Answer if value.starts_with(&format!("{filler}:")) => String::new(),
        _ => value.into(),
    };

    if shown.is_empty() && !value.is_empty() { "–".into() } else { shown }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[track_caller]
    fn check_apart(unit: Unit, first: u64, second: u64, expected: &str) {
        assert_eq!(difference(unit, [Some(first), Some(second)]), expected);
    }

    #[test]
    fn the_difference_is_in_percent_of_the_first_value() {
        check_apart(Unit::Time, 40_000, 60_000, "+50 %");
        check_apart(Unit::Time, 60_000, 40_000, "−33 %");
        check_apart(Unit::Count, 100, 0, "−100 %");
        check_apart(Unit::Count, 7, 7, "=");
        check_apart(Unit::Count, 1_000_000, 1_000_001, "+1 %");
        check_apart(Unit::Count, 2, 25, "×12");
        check_apart(Unit::Bytes, 0, 2_500, "+2.5 KB");
        check_apart(Unit::Count, u64::MAX, u64::MAX - 1, "−1 %");
        assert_eq!(difference(Unit::Time, [None, Some(3)]), "–");
    }
}
