//! Many runs as CSV: a row for each run, then a row for each quantile.

use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

use super::{MEASURES, Measure, Problem, Sample, Spread, Summary};

/// Writes the runs and their summary as one table. `link` returns the link of a seed.
pub fn csv(samples: &[Sample], summary: &Summary, link: impl Fn(u64) -> String) -> String {
    let table = Table { summary, load_measures: Measure::of_load(samples) };
    let mut out = table.header();

    for run in samples {
        out += &table.run_row(run, &link(run.seed));
    }

    let blank = RunCounts::default();
    out += &table.summary_row("p50", |spread| spread.p50.value, &blank);
    out += &table.summary_row("p90", |spread| spread.p90.value, &blank);
    out += &table.summary_row("p99", |spread| spread.p99.value, &blank);
    out += &table.summary_row("max", |spread| spread.max.value, &blank);
    out += &table.summary_row("seed of max", |spread| spread.max.seed, &blank);

    let counts = RunCounts {
        with_violations: samples.iter().filter(|run| !run.violations.is_empty()).count(),
        with_problems: samples.iter().filter(|run| !run.problems.is_empty()).count(),
    };
    out += &table.summary_row("runs above 0", |spread| spread.above_zero as u64, &counts);
    out
}

/// The columns `violations` and `problems` of a summary row. A 0 leaves its cell blank.
#[derive(Default)]
struct RunCounts {
    with_violations: usize,
    with_problems: usize,
}

struct Table<'a> {
    summary: &'a Summary,
    /// The last columns; empty if no run has a load.
    load_measures: &'a [Measure],
}

impl Table<'_> {
    fn header(&self) -> String {
        let names = cells(MEASURES.iter().map(|measure| Some(measure.name)));
        let load_names = cells(self.load_measures.iter().map(|measure| Some(measure.name)));
        format!("row,seed,from,to{names},violations,problems,link{load_names}\n")
    }

    fn run_row(&self, run: &Sample, link: &str) -> String {
        let values = cells(MEASURES.iter().map(|measure| (measure.of)(run)));
        let load_values = cells(self.load_measures.iter().map(|measure| (measure.of)(run)));

        let Sample { seed, from, to, violations, problems, .. } = run;
        let problems = problems.iter().map(problem_label).collect::<Vec<_>>().join(" ");
        let violations = violations.iter().map(|property| property.name()).collect::<Vec<_>>().join(" ");
        let link = escaped(link);
        format!("run,{seed},{from},{to}{values},{violations},{problems},{link}{load_values}\n")
    }

    /// Returns a row with one statistic of each metric. It has no seed, times or link.
    fn summary_row(&self, row: &str, statistic: fn(&Spread) -> u64, counts: &RunCounts) -> String {
        let spread_of = |name| self.summary.metrics.iter().find(|spread| spread.metric == name);
        let values = cells(MEASURES.iter().map(|measure| spread_of(measure.name).map(statistic)));
        let load_values = cells(self.load_measures.iter().map(|measure| spread_of(measure.name).map(statistic)));

        let cell = |count: usize| if count == 0 { String::new() } else { count.to_string() };
        format!("{row},,,{values},{},{},{load_values}\n", cell(counts.with_violations), cell(counts.with_problems))
    }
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
fn problem_label(problem: &Problem) -> String {
    let line = problem.line.map(|line| format!(":{line}")).unwrap_or_default();
    format!("{}{line}", problem.kind.name())
}

/// Returns a text as one cell.
fn escaped(text: &str) -> String {
    if text.contains([',', '"', '\n', '\r']) { format!("\"{}\"", text.replace('"', "\"\"")) } else { text.to_string() }
}
