//! The values of options that several commands have.

use std::ops::Range;
use std::time::Duration;

use clap::builder::{PossibleValuesParser, TypedValueParser};
use raft_core::Time;
use raft_sim_engine::world::broken_rules::Bug;
use raft_sim_scenario::parse_time;

const MAX_THREADS: usize = 1_024;

/// Reads a simulated time: `20ms`.
pub fn time(text: &str) -> Result<Time, &'static str> {
    parse_time(text).ok_or("write 250us, 20ms or 1.5s")
}

/// Reads a real time: `60s`.
pub fn duration(text: &str) -> Result<Duration, &'static str> {
    time(text).map(|time| Duration::from_micros(time.0))
}

/// Reads a number: `500`, `500k` or `100M`.
pub fn count(text: &str) -> Result<u64, &'static str> {
    let units = [('k', 1_000), ('M', 1_000_000), ('G', 1_000_000_000)];
    let unit = units.into_iter().find_map(|(unit, factor)| Some((text.strip_suffix(unit)?, factor)));
    let (digits, factor) = unit.unwrap_or((text, 1));
    digits.parse::<u64>().ok().and_then(|count| count.checked_mul(factor)).ok_or("write 500, 500k or 100M")
}

/// Reads a range of seeds: `3..7`.
pub fn seeds(text: &str) -> Result<Range<u64>, &'static str> {
    let range = text.split_once("..").and_then(|(from, to)| Some(from.parse().ok()?..to.parse().ok()?));
    range.filter(|seeds: &Range<u64>| !seeds.is_empty()).ok_or("write 0..100 for the seeds from 0 to 99")
}

/// Returns the number of threads for the value of `--jobs`: by default one for each core.
pub fn threads(jobs: Option<u64>) -> usize {
    let wanted = match jobs {
        Some(jobs) => usize::try_from(jobs).unwrap_or(usize::MAX),
        None => std::thread::available_parallelism().map_or(1, usize::from),
    };
    wanted.clamp(1, MAX_THREADS)
}

/// Reads the name of a bug.
pub fn bugs() -> impl TypedValueParser<Value = Bug> {
    PossibleValuesParser::new(Bug::of_both_protocols().map(Bug::name))
        .map(|name| Bug::find(&name).expect("the parser accepts only names of bugs"))
}
