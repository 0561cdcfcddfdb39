//! `raftlab run`: the events of a scenario, its state, or its metrics, with one seed or with many.

mod lesson;
mod protocols;
mod seeds;
mod table;

use std::io::{BufWriter, Write};
use std::ops::Range;
use std::sync::Arc;

use clap::Args;
use raft_core::Time;
use raft_sim_engine::metrics::FullReport;
use raft_sim_engine::metrics::seeds::ExtraMetrics;
use raft_sim_engine::timeline::go_to::{Goal, Progress, Search};
use raft_sim_engine::timeline::{LONGEST, Timeline};
use raft_sim_engine::world::event_log::{Trace, What};
use raft_sim_engine::world::run::{PATIENCE, Run as Simulation};
use raft_sim_explain::export;
use raft_sim_explain::export::{millis, transcript_line_at};
use raft_sim_explain::narration::{stalls, violations};
use raft_sim_explain::state::State;
use raft_sim_scenario::{ParseError, Scenario, read_condition};

use crate::arguments::{self, count, time};
use crate::check::{MOST_EVENTS, Warning, warnings_of_text};
use crate::input::Input;
use crate::load_notes::{note_limits, note_missing_settings};
use crate::outcome::{Outcome, verdict};
use crate::output::{Output, note, note_late_start};

/// The events between two looks at the limit of a search.
const SLICE: usize = 10_000;

/// Run a scenario and print its events, its state or its metrics
#[derive(Args)]
pub struct Run {
    #[command(flatten)]
    input: Input,
    /// Stop at this simulated time [default: the last step]
    #[arg(long, aliases = ["to", "at"], value_name = "TIME", value_parser = time)]
    until: Option<Time>,
    /// Stop when this predicate holds; wait up to 60s, or until --until, or as long as `within TIME` says
    #[arg(long, value_name = "PREDICATE")]
    until_true: Option<String>,
    /// Start the output at this simulated time [default: the start]
    #[arg(long, value_name = "TIME", value_parser = time)]
    from: Option<Time>,
    /// Print every event, heartbeats included
    #[arg(long)]
    all: bool,
    /// Print the final state as JSON
    #[arg(long)]
    state: bool,
    /// Print the metrics as JSON
    #[arg(long)]
    metrics: bool,
    /// Print the load's writes and their latency over time, as CSV
    #[arg(long, conflicts_with_all = ["metrics", "seeds", "state", "json", "all"])]
    writes: bool,
    /// Run with each seed from A to B (exclusive), and print a table of the metrics
    #[arg(
        long,
        value_name = "A..B",
        value_parser = arguments::seeds,
        allow_hyphen_values = true,
        conflicts_with = "until_true"
    )]
    seeds: Option<Range<u64>>,
    /// Compare Raft with Multi-Paxos under the same faults, with --seeds
    #[arg(long, requires = "seeds", conflicts_with_all = ["csv", "url"])]
    protocols: bool,
    /// Set the number of threads, with --seeds [default: one for each core]
    #[arg(long, value_name = "N", value_parser = count)]
    jobs: Option<u64>,
    /// Add the URL of your playground to the links, with --seeds [default: $PLAYGROUND_URL, else that of
    /// `cargo xtask serve`]
    #[arg(long, value_name = "URL", num_args = 0..=1, require_equals = true, default_missing_value = "")]
    url: Option<String>,
    /// Print the events and the final state as JSON; with --seeds, the metrics of all runs
    #[arg(long)]
    json: bool,
    /// Print the metrics as CSV, with --metrics or --seeds
    #[arg(long)]
    csv: bool,
    #[command(flatten)]
    of_lesson: lesson::RunOfLesson,
}

impl Run {
    /// Runs the scenario and prints what the options ask for.
    pub fn run(self, out: &mut Output) -> Outcome {
        let open = self.input.open()?;
        let loaded = self.of_lesson.load(&open)?;
        for Warning { line, text } in warnings_of_text(&open, &loaded) {
            match line {
                Some(line) => note(format!("line {line}: {text}")),
                None => note(text),
            }
        }
        note_missing_settings(&loaded.labelled.scenario);
        if let Some(seeds) = self.seeds.clone() {
            return self.run_seeds(loaded, seeds, out);
        }
        let mut until = self.until;
        if let Some(predicate) = &self.until_true {
            let mut timeline = Timeline::new(loaded.scenario());
            if !run_until(&mut timeline, predicate, until).map_err(|error| format!("--until-true: {error}"))? {
                return Ok(verdict(false));
            }
            until = Some(timeline.now());
        }
        let from = self.from.unwrap_or_default();
        if self.metrics {
            let to = loaded.time(until);
            return print_metrics(loaded.scenario(), from, to, self.csv, out);
        }
        if self.writes {
            let to = loaded.time(until);
            let run = measure(loaded.scenario(), Time::ZERO, to);
            let no_load =
                || format!("{}: --writes needs a load: add a line such as \"set load 1000/s\"", self.input.file);
            let writes = run.world().metrics().writes().ok_or_else(no_load)?;
            let now = run.world().now();
            if to.map_or(!run.is_over(), |to| now < to.min(LONGEST)) {
                note(format!("the series ends at {now}: the run is longer than {MOST_EVENTS} events"));
            }
            note_late_start(from, now);
            if writes.recent().to <= from && from <= now {
                note(format!("the run ends at {now}, before its first row is complete: use --until for a longer run"));
            }
            out.write_all(writes.csv(from).as_bytes())?;
            return Ok(verdict(run.failures().is_empty()));
        }
        if self.json {
            let to = loaded.time(until);
            let excerpt = export::Excerpt::of(loaded.labelled.scenario, from, to, MOST_EVENTS)
                .ok_or_else(|| format!("{}: the run is longer than {MOST_EVENTS} events", self.input.file))?;
            note_late_start(from, excerpt.to);
            out.write_all(export::json(&excerpt).as_bytes())?;
            return Ok(verdict(excerpt.failures().is_empty()));
        }
        let timeline = loaded.timeline(until);
        if self.state {
            let state = State::of(timeline.run().world(), false);
            writeln!(out, "{}", serde_json::to_string(&state)?)?;
        } else {
            note_late_start(from, timeline.now());
            print_transcript(&timeline, from, self.all, out)?;
        }
        Ok(verdict(timeline.run().failures().is_empty()))
    }
}

/// Plays a scenario without records. Its metrics count from `from`, and a note says if a limit distorts them.
fn measure(scenario: Scenario, from: Time, to: Option<Time>) -> Simulation {
    let mut trace = Trace::silent();
    let mut run = Simulation::new(Arc::new(scenario), &mut trace);
    if from > Time::ZERO {
        run.advance(from, MOST_EVENTS, &mut trace);
        run.measure_anew();
    }
    match to {
        Some(to) => run.advance(to.min(LONGEST), MOST_EVENTS, &mut trace),
        None => run.finish(MOST_EVENTS, &mut trace),
    };
    note_limits(&[ExtraMetrics::of(run.world(), run.scenario().seed)]);
    run
}

fn print_metrics(scenario: Scenario, from: Time, to: Option<Time>, csv: bool, out: &mut Output) -> Outcome {
    let run = measure(scenario, from, to);
    let report = FullReport::of(run.world());
    if csv {
        out.write_all(report.csv().as_bytes())?;
    } else {
        writeln!(out, "{}", serde_json::to_string(&report)?)?;
    }
    Ok(verdict(run.failures().is_empty()))
}

/// Runs until a predicate holds. Returns `false` if it does not hold in time.
fn run_until(timeline: &mut Timeline, text: &str, until: Option<Time>) -> Result<bool, ParseError> {
    let (predicate, within) = read_condition(text, timeline.scenario())?;
    if timeline.run().world().holds(&predicate) {
        return Ok(true);
    }
    let patience = within.or(until).unwrap_or(PATIENCE);
    let mut search = Search::new(timeline, Goal::Holds(predicate), patience);
    for _ in 0..MOST_EVENTS / SLICE {
        match search.go_on(timeline, SLICE) {
            Progress::Found => return Ok(true),
            Progress::Nowhere => break,
            Progress::Open => {}
        }
    }
    note(format!("{} did not hold until {}", search.words(), timeline.now()));
    Ok(false)
}

fn print_transcript(timeline: &Timeline, from: Time, all: bool, out: &mut Output) -> std::io::Result<()> {
    let mut out = BufWriter::new(out);
    // A timeline keeps only the latest records, so the run starts again.
    let mut trace = Trace::new();
    let mut run = Simulation::new(timeline.scenario().clone(), &mut trace);
    let (mut known, mut warned, mut unstable) = (0, None, None);
    loop {
        let records: Vec<_> = trace.drain().collect();
        for (place, record) in records.iter().enumerate() {
            if let Some(line) = transcript_line_at(&records, place, all).filter(|_| record.at >= from) {
                out.write_all(line.as_bytes())?;
                if let What::Poses(quiz) = &record.what
                    && let Some(reason) = timeline.scenario().reason(quiz)
                {
                    let right = quiz.answers.listed().iter().filter(|answer| answer.right);
                    let right: Vec<&str> = right.map(|answer| answer.text.as_str()).collect();
                    let right = if right.is_empty() { String::new() } else { format!("{}. ", right.join(", ")) };
                    writeln!(out, "{:>12}  {right}{reason}", "")?;
                }
            }
        }
        for lemma in run.world().checker().broken_lemmas().iter().skip(known).filter(|lemma| lemma.at >= from) {
            let (says, section) = (violations::lemma(&lemma.what), violations::lemma_section(&lemma.what));
            writeln!(out, "{:>12}  rule violated: {says} {section}", millis(lemma.at))?;
        }
        known = run.world().checker().broken_lemmas().len();
        let warning = run.world().stall();
        if run.world().now() >= from && warning != warned {
            if let Some(warning) = &warning {
                let now = run.world().now();
                writeln!(out, "{:>12}  warning: {}", millis(now), stalls::warning(warning, now))?;
            }
            warned = warning;
        }
        let cause = run.world().unstable();
        if run.world().now() >= from && cause != unstable {
            if let Some(cause) = &cause {
                writeln!(out, "{:>12}  warning: {}", millis(run.world().now()), stalls::unstable(cause))?;
            }
            unstable = cause;
        }
        if run.world().events() >= timeline.events() || out.get_ref().is_closed() || !run.step(&mut trace) {
            return out.flush();
        }
    }
}
