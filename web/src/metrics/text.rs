//! The sentences of the metrics panel.

use raft_core::Time;
use raft_sim_engine::metrics::Report;
use raft_sim_engine::metrics::seeds::{Ranked, Unit};
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

use super::seeds::{Bar, Comparison, Metric};
use super::table::Section;
use crate::text::common::length;

/// Saves the metrics.
pub const SAVE_JSON: &str = "Save as JSON";
/// The same for spreadsheets.
pub const SAVE_CSV: &str = "Save as CSV";

/// The heading of the runs with other seeds.
pub const SEEDS: &str = "Many seeds";
/// The explanation before the first run.
pub const ABOUT: &str =
    "Run this scenario up to the visible moment with many random seeds, and compare the metrics of the runs.";
/// The explanation at the start of a run.
pub const TOO_EARLY: &str = "Let some time pass first: the runs end at the visible moment.";
/// The choice of the number of runs.
pub const COUNT: &str = "Number of seeds";
/// The name of the table.
pub const DISTRIBUTION: &str = "Distribution over all runs";
/// Ends the runs.
pub const STOP: &str = "Stop";
/// The field for the metric of the histogram.
pub const METRIC: &str = "Metric";
/// The runs belong to an earlier version of the scenario.
pub const OUTDATED: &str = "The scenario has changed since these runs.";
/// The heads of the table.
pub const HEADS: [&str; 5] = ["", "Median", "p90", "p99", "Worst"];
/// No property is violated.
pub const SAFE: &str = "No safety property is violated.";

/// Returns the caption of the table.
pub fn until(report: &Report) -> Text {
    text!("Until {time} of simulated time.", time = length(Time(report.to)))
}

/// Returns the heading of a section of the table.
pub fn section(section: Section) -> &'static str {
    match section {
        Section::Elections => "Elections",
        Section::Load => "Writes of the load",
        Section::Writes => "All writes",
        Section::Network => "Network",
        Section::Lag => "Committed entries that each follower lacks",
    }
}

/// Returns the text of the button that starts this many runs.
pub fn run(n: u64) -> Text {
    text!("Run {n} seeds", n)
}

/// Returns the progress, or the number of runs at the end.
pub fn progress(comparison: &Comparison) -> Text {
    let n = comparison.samples.len();
    if comparison.is_running {
        text!("{n} of {all} runs counted", n, all = comparison.wanted)
    } else {
        text!("{n} runs until {time} of simulated time.", n, time = length(comparison.until))
    }
}

/// Returns a value with its unit.
pub fn value(metric: &Metric, value: u64) -> String {
    match metric.unit {
        Unit::Time => length(Time(value)),
        Unit::Count => value.to_string(),
    }
}

/// Returns the name of a cell for screen readers: `Leader changes, p90: 2. Opens the run with seed 17`.
pub fn cell(metric: &Metric, head: &'static str, ranked: Ranked) -> Text {
    let value = value(metric, ranked.value);
    text!(
        "{metric}, {head}: {value}. Opens the run with seed {seed}",
        metric = metric.title,
        head,
        value = Text::verbatim(value),
        seed = ranked.seed
    )
}

/// Returns the name of the histogram.
pub fn histogram(metric: &Metric) -> Text {
    text!("Runs by metric: {metric}", metric = metric.title)
}

/// Returns the name of a bar.
pub fn bar(metric: &Metric, bar: &Bar, open_seed: u64) -> Text {
    let span = match metric.unit {
        Unit::Count if bar.from == bar.to => Text::verbatim(bar.from),
        Unit::Count => text!("{from} to {to}", from = bar.from, to = bar.to),
        Unit::Time => {
            text!("{from} to {to}", from = length(Time(bar.from)), to = length(Time(bar.to.saturating_add(1))))
        }
    };

    let runs = bar.seeds.len();
    match bar.next(open_seed) {
        Some(seed) => text!("{span}: {runs} runs. Opens the run with seed {seed}", span, runs, seed),
        None => text!("{span}: {runs} runs", span, runs),
    }
}

/// Returns the text of the button below a violation or a problem.
pub fn open(seed: u64) -> Text {
    text!("Open the run with seed {seed}", seed)
}
