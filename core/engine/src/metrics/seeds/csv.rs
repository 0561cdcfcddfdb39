//! Many runs as CSV: a row for each run, then a row for each quantile.

use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

use super::{ExtraMeasure, ExtraMetrics, MEASURES, Problem, Sample, Spread, Summary};

/// Writes the runs and their summary as one table. `link` returns the link of a seed.
pub fn csv(samples: &[Sample], summary: &Summary, link: impl Fn(u64) -> String) -> String {
    csv_with_extras(samples, &[], summary, link)
}

/// Writes the table of [`csv`]. The write latencies of a load come last, so that the other columns keep their place.
pub fn csv_with_extras(
    samples: &[Sample],
    extras: &[ExtraMetrics],
    summary: &Summary,
    link: impl Fn(u64) -> String,
) -> String {
    let of_load = ExtraMeasure::of_load(extras);
    let names = cells(MEASURES.iter().map(|measure| Some(measure.name)));
    let load_names = cells(of_load.iter().map(|measure| Some(measure.name)));
    let mut out = format!("row,seed,from,to{names},violations,problems,link{load_names}\n");
    for (place, run) in samples.iter().enumerate() {
        let values = cells(MEASURES.iter().map(|measure| (measure.of)(run)));
        let load_values = cells(of_load.iter().map(|measure| extras.get(place).and_then(measure.of)));
        let Sample { seed, from, to, violations, problems, .. } = run;
        let problems = problems.iter().map(word).collect::<Vec<_>>().join(" ");
        let violations = violations.iter().map(|property| property.name()).collect::<Vec<_>>().join(" ");
        let link = cell(&link(*seed));
        out.push_str(&format!("run,{seed},{from},{to}{values},{violations},{problems},{link}{load_values}\n"));
    }
    let mut total = |row: &str, value: fn(&Spread) -> u64, violations: usize, problems: usize| {
        let spread = |name| summary.metrics.iter().find(|spread| spread.metric == name);
        let values = cells(MEASURES.iter().map(|measure| spread(measure.name).map(value)));
        let load_values = cells(of_load.iter().map(|measure| measure.spread(extras).as_ref().map(value)));
        let count = |n: usize| if n == 0 { String::new() } else { n.to_string() };
        out.push_str(&format!("{row},,,{values},{},{},{load_values}\n", count(violations), count(problems)));
    };
    let runs = |has: fn(&Sample) -> bool| samples.iter().filter(|run| has(run)).count();
    let (violated, different) = (runs(|run| !run.violations.is_empty()), runs(|run| !run.problems.is_empty()));
    total("p50", |spread| spread.p50.value, 0, 0);
    total("p90", |spread| spread.p90.value, 0, 0);
    total("p99", |spread| spread.p99.value, 0, 0);
    total("max", |spread| spread.max.value, 0, 0);
    total("seed of max", |spread| spread.max.seed, 0, 0);
    total("runs above 0", |spread| spread.above_zero as u64, violated, different);
    out
}

/// Returns a cell for each value, with the comma before it.
fn cells(values: impl Iterator<Item = Option<impl ToString>>) -> String {
    let mut out = String::new();
    for value in values {
        out.push(',');
        out.extend(value.map(|value| value.to_string()));
    }
    out
}

/// Returns the kind and the line of a problem: `step:14`.
fn word(problem: &Problem) -> String {
    let line = problem.line.map(|line| format!(":{line}")).unwrap_or_default();
    format!("{}{line}", problem.kind.name())
}

/// Returns a text as one cell.
fn cell(text: &str) -> String {
    if text.contains([',', '"', '\n', '\r']) { format!("\"{}\"", text.replace('"', "\"\"")) } else { text.to_string() }
}
