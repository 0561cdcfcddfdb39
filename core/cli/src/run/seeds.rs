//! `raftlab run --seeds`: the metrics of a scenario over many seeds, on all cores.
//!
//! Each seed is one run. The runs are sorted by seed before anything is counted, so the output does not depend on the
//! number of threads.
//!
//! A `Sample` has the metrics of one run, and a `Spread` is the distribution of one metric over all runs.

use std::collections::{BTreeMap, BTreeSet};
use std::io::{IsTerminal, Write, stderr};
use std::ops::Range;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Mutex, PoisonError};
use std::time::{Duration, Instant};

use raft_core::Time;
use raft_library::variant::ignore_story_expectations;
use raft_sim_engine::metrics::seeds::{MEASURES, Measure, Plan, Sample, Spread, Summary, WRITE_LATENCIES, csv};
use raft_sim_engine::share_link::route::{Place, Route};
use raft_sim_engine::share_link::{View, decode};
use raft_sim_engine::world::built_in::BuiltIn;
use raft_sim_scenario::Scenario;
use raft_sim_scenario::labels::Labels;
use raft_sim_scenario::units::length;
use serde::Serialize;

use super::Run;
use super::table::{aligned, with_unit};
use crate::arguments::threads;
use crate::convert;
use crate::input::Loaded;
use crate::load_notes::note_limits;
use crate::outcome::{Outcome, verdict};
use crate::output::{Output, note};

/// The most runs of one command. All of them stay in memory.
const MAX_RUNS: u64 = 100_000;

/// The real time between two lines about the progress.
const PROGRESS_INTERVAL: Duration = Duration::from_millis(200);

impl Run {
    /// Runs the scenario with each seed and prints the distribution of the metrics.
    pub(super) fn run_seeds(self, loaded: Loaded, seeds: Range<u64>, out: &mut Output) -> Outcome {
        let Range { start, end } = seeds;
        let run_count = end - start;
        if run_count > MAX_RUNS {
            let max_end = start + MAX_RUNS;
            return Err(
                format!("--seeds {start}..{end}: at most {MAX_RUNS} runs at once: write {start}..{max_end}").into()
            );
        }

        let links = Links::new(&loaded.story, self.url.map(convert::base_url).transpose()?);
        let until = loaded.time(self.until);
        let plan = Plan::new(BuiltIn::of(loaded.scenario())?, self.from.unwrap_or_default(), until)
            .with_lines(loaded.lines.clone());
        let threads = threads(self.jobs).min(run_count as usize);
        let run_all = |plan: &Plan| Vec::from_iter(run_in_parallel(plan, seeds.clone(), threads).into_values());
        if self.protocols {
            return super::protocols::compare(&plan, run_all, self.json, out);
        }

        let mut samples = run_all(&plan);
        if ignore_story_expectations(plan.scenario(), &mut samples) {
            note("the expectations of a library story are not checked: they are written for its own seed");
        }
        let summary = plan.summary(&samples);
        note_limits(&samples);
        note_what_is_missing(&plan, &samples, until);

        if self.csv {
            let link = |seed| links.of(seed).unwrap_or_default();
            out.write_all(csv(&samples, &summary, link).as_bytes())?;
        } else if self.json {
            writeln!(out, "{}", serde_json::to_string(&SeedResults::new(&samples, &summary, &links))?)?;
        } else {
            out.write_all(as_text(&samples, &summary, &links, &loaded.story.labels).as_bytes())?;
        }
        Ok(verdict(summary.is_well()))
    }
}

/// Runs a plan with each seed, and shows the progress in a terminal. Returns the metrics by seed.
fn run_in_parallel(plan: &Plan, seeds: Range<u64>, threads: usize) -> BTreeMap<u64, Sample> {
    let next_seed = AtomicU64::new(seeds.start);
    let results = Mutex::new(BTreeMap::new());
    let shows_progress = stderr().is_terminal();

    let work = || {
        let mut last_progress = Instant::now();
        loop {
            let seed = next_seed.fetch_add(1, Ordering::Relaxed);
            if !seeds.contains(&seed) {
                break;
            }
            let metrics = plan.sample(seed);

            let mut results = results.lock().unwrap_or_else(PoisonError::into_inner);
            results.insert(seed, metrics);
            if shows_progress && last_progress.elapsed() > PROGRESS_INTERVAL {
                last_progress = Instant::now();
                let _ = write!(stderr(), "\r{} of {} runs", results.len(), seeds.end - seeds.start);
            }
        }
    };
    std::thread::scope(|scope| {
        for _ in 0..threads {
            scope.spawn(work);
        }
    });

    if shows_progress {
        // Erases the line about the progress.
        let _ = write!(stderr(), "\r\x1b[K");
    }
    results.into_inner().unwrap_or_else(PoisonError::into_inner)
}

/// Explains numbers that the user may not expect.
fn note_what_is_missing(plan: &Plan, samples: &[Sample], until: Option<Time>) {
    if !plan.scenario().goals.is_empty() {
        note("the goals of the exercise are not checked: the runs have no steps of a solution");
    }
    if until.is_none() && samples.iter().all(|run| run.commit_p50.is_none()) {
        let end = samples.iter().map(|run| Time(run.to)).max().unwrap_or_default();
        note(format!("no entry was committed before the last step, at {end}: add --until 10s for longer runs"));
    }
}

/// The share links of the runs.
struct Links {
    /// The link without a seed; `None` if the scenario is too long for a link.
    base: Option<String>,
}

impl Links {
    fn new(run: &Arc<Scenario>, base_url: Option<String>) -> Links {
        let link = Route::from(Place::Scenario(run.clone())).to_string();
        if let Err(error) = decode(&link) {
            note(format!("the runs have no links: {error}"));
            return Links { base: None };
        }
        Links { base: Some(base_url.unwrap_or_default() + &link) }
    }

    fn of(&self, seed: u64) -> Option<String> {
        self.base.as_ref().map(|base| format!("{base}{}", View { seed: Some(seed), ..View::default() }))
    }
}

/// The output of `--json`.
#[derive(Serialize)]
struct SeedResults<'a> {
    total: Total<'a>,
    runs: Vec<RunResult<'a>>,
}

#[derive(Serialize)]
struct RunResult<'a> {
    #[serde(flatten)]
    run: Linked<&'a Sample>,
    /// The write latencies of a load, by name.
    #[serde(flatten)]
    of_load: BTreeMap<&'static str, Option<u64>>,
}

#[derive(Serialize)]
struct Total<'a> {
    #[serde(flatten)]
    summary: &'a Summary,
    /// The link of the worst run of each metric.
    worst: Vec<Linked<Worst>>,
}

#[derive(Serialize)]
struct Worst {
    metric: &'static str,
    seed: u64,
}

#[derive(Serialize)]
struct Linked<T> {
    #[serde(flatten)]
    of: T,
    link: Option<String>,
}

impl<'a> SeedResults<'a> {
    fn new(samples: &'a [Sample], summary: &'a Summary, links: &Links) -> SeedResults<'a> {
        let worst = summary.metrics.iter().filter_map(|spread| {
            let seed = spread.worst()?.seed;
            Some(Linked { of: Worst { metric: spread.metric, seed }, link: links.of(seed) })
        });

        let of_load = Measure::of_load(samples);
        let runs = samples.iter().map(|run| RunResult {
            run: Linked { of: run, link: links.of(run.seed) },
            of_load: of_load.iter().map(|measure| (measure.name, (measure.of)(run))).collect(),
        });
        SeedResults { total: Total { summary, worst: worst.collect() }, runs: runs.collect() }
    }
}

fn as_text(samples: &[Sample], summary: &Summary, links: &Links, labels: &Labels) -> String {
    let total = summary.runs;
    let mut lines = vec![heading(samples), String::new()];
    lines.extend(table(summary));
    for (Measure { title, .. }, spread) in metrics(summary).filter(|(_, spread)| spread.runs < total) {
        lines.push(format!("{title}: {} of {total} runs have no value.", total - spread.runs));
    }

    lines.push(String::new());
    if summary.violations.is_empty() {
        lines.push("No safety property is violated.".to_owned());
    }
    lines.extend(summary.violations.iter().map(|violation| labels.named(violation.sentence(total)).into()));
    lines.extend(summary.problems.iter().map(|problem| labels.named(problem.sentence(total)).into()));

    lines.push(String::new());
    for seed in notable_seeds(summary) {
        lines.extend(links.of(seed).map(|link| format!("seed {seed}: {link}")));
    }
    lines.join("\n").trim_end().to_owned() + "\n"
}

/// Returns the worst seed of each metric, and the seed that the summary gives for each violation and problem.
fn notable_seeds(summary: &Summary) -> BTreeSet<u64> {
    let worst = summary.metrics.iter().filter_map(|spread| Some(spread.worst()?.seed));
    let violations = summary.violations.iter().map(|violation| violation.seed);
    let problems = summary.problems.iter().map(|problem| problem.seed);
    worst.chain(violations).chain(problems).collect()
}

/// Returns a line with the seeds and the times of the runs.
fn heading(samples: &[Sample]) -> String {
    let (Some(first), Some(last)) = (samples.first(), samples.last()) else { return String::new() };
    let runs = match samples.len() {
        1 => format!("1 run with seed {}", first.seed),
        n => format!("{n} runs with the seeds {} to {}", first.seed, last.seed),
    };

    let ends = samples.iter().map(|run| Time(run.to));
    let earliest = ends.clone().min().unwrap_or_default();
    let latest = ends.max().unwrap_or_default();
    let to = if earliest == latest { length(latest) } else { format!("{} to {}", length(earliest), length(latest)) };
    match first.from {
        0 => format!("{runs}. End: {to}."),
        from => format!("{runs}. Start: {}. End: {to}.", length(Time(from))),
    }
}

/// Returns the metrics that have values, in the order for a reader.
fn metrics(summary: &Summary) -> impl Iterator<Item = (&'static Measure, &Spread)> {
    let rows = WRITE_LATENCIES.iter().chain(&MEASURES);
    rows.filter_map(|row| summary.metrics.iter().find(|spread| spread.metric == row.name).map(|spread| (row, spread)))
}

/// Returns the table of the metrics, with aligned columns.
fn table(summary: &Summary) -> Vec<String> {
    let headings = ["", "median", "p90", "p99", "worst", "worst seed", "runs above 0"].map(str::to_owned);
    let mut rows = vec![headings];
    for (metric, spread) in metrics(summary) {
        let [p50, p90, p99, max] = spread.quantiles().map(|ranked| with_unit(metric.unit, ranked.value));
        let seed = spread.worst().map_or_else(|| "-".to_owned(), |worst| worst.seed.to_string());
        rows.push([metric.title.to_owned(), p50, p90, p99, max, seed, spread.above_zero.to_string()]);
    }
    aligned(&rows)
}
