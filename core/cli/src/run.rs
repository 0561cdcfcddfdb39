//! `raftlab run`: the events of a scenario, its state, or its metrics, with one seed or with many.

mod lesson;
mod protocols;
mod seeds;
mod table;
mod transcript;

use std::io::Write;
use std::ops::Range;
use std::sync::Arc;

use clap::Args;
use raft_core::Time;
use raft_sim_engine::metrics::Report;
use raft_sim_engine::metrics::seeds::Sample;
use raft_sim_engine::timeline::go_to::{Goal, Progress, Search};
use raft_sim_engine::timeline::{LONGEST, Timeline};
use raft_sim_engine::world::event_log::Trace;
use raft_sim_engine::world::run::by_move::RunByMove;
use raft_sim_engine::world::run::{PATIENCE, Run as Simulation};
use raft_sim_explain::export;
use raft_sim_explain::state::State;
use raft_sim_scenario::{ParseError, Scenario, read_condition};

use crate::arguments::{self, count, time};
use crate::check::{MAX_EVENTS, Warning, warnings_of_text};
use crate::input::{Input, Loaded};
use crate::load_notes::{note_limits, note_missing_settings};
use crate::outcome::{Outcome, verdict};
use crate::output::{Output, note, note_late_start};

/// The number of events by which the search of `--until-true` advances at a time.
const EVENTS_PER_SLICE: usize = 10_000;

/// Run a scenario and print its events, its state or its metrics
#[derive(Args)]
pub struct Run {
    #[command(flatten)]
    input: Input,
    /// Stop at this simulated time [default: the last step]
    #[arg(long, value_name = "TIME", value_parser = time)]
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
            let text = loaded.story.labels.named(text);
            match line {
                Some(line) => note(format!("line {line}: {text}")),
                None => note(text),
            }
        }
        note_missing_settings(&loaded.story);

        if let Some(seeds) = self.seeds.clone() {
            return self.run_seeds(loaded, seeds, out);
        }

        // `--until-true` only finds the time at which to stop. The output comes from a second run.
        let mut until = self.until;
        if let Some(predicate) = &self.until_true {
            let mut timeline = Timeline::new(loaded.scenario());
            let holds = run_until(&mut timeline, predicate, until).map_err(|error| format!("--until-true: {error}"))?;
            if !holds {
                return Ok(verdict(false));
            }
            until = Some(timeline.now());
        }

        let from = self.from.unwrap_or_default();
        // `has_effect` in command_line.rs repeats this precedence, to name the options that are ignored.
        if self.metrics {
            self.print_metrics(&loaded, from, until, out)
        } else if self.writes {
            self.print_writes(&loaded, from, until, out)
        } else if self.json {
            self.print_json(loaded, from, until, out)
        } else if self.state {
            print_state(&loaded.timeline(until), out)
        } else {
            self.print_events(&loaded.timeline(until), from, out)
        }
    }

    fn print_metrics(&self, loaded: &Loaded, from: Time, until: Option<Time>, out: &mut Output) -> Outcome {
        let run = measure(loaded.scenario(), from, loaded.time(until));
        let report = Report::of(run.world());
        if self.csv {
            out.write_all(report.csv().as_bytes())?;
        } else {
            writeln!(out, "{}", serde_json::to_string(&report)?)?;
        }
        Ok(verdict(run.failures().is_empty()))
    }

    fn print_writes(&self, loaded: &Loaded, from: Time, until: Option<Time>, out: &mut Output) -> Outcome {
        let to = loaded.time(until);
        let run = measure(loaded.scenario(), Time::ZERO, to);
        let no_load = || format!("{}: --writes needs a load: add a line such as \"set load 1000/s\"", self.input.file);
        let writes = run.world().metrics().writes().ok_or_else(no_load)?;

        let now = run.world().now();
        let is_cut_short = to.map_or(!run.is_over(), |to| now < to.min(LONGEST));
        if is_cut_short {
            note(format!("the series ends at {now}: the run is longer than {MAX_EVENTS} events"));
        }
        note_late_start(from, now);
        let has_no_row = writes.recent().to <= from;
        if has_no_row && from <= now {
            note(format!("the run ends at {now}, before its first row is complete: use --until for a longer run"));
        }

        out.write_all(writes.csv(from).as_bytes())?;
        Ok(verdict(run.failures().is_empty()))
    }

    fn print_json(&self, loaded: Loaded, from: Time, until: Option<Time>, out: &mut Output) -> Outcome {
        let until = loaded.until(until).unwrap_or(export::Until::LastStep);
        let excerpt = export::Excerpt::for_programs(&loaded.story, from, until, MAX_EVENTS)
            .ok_or_else(|| format!("{}: the run is longer than {MAX_EVENTS} events", self.input.file))?;
        note_late_start(from, excerpt.to);

        out.write_all(export::json(&excerpt).as_bytes())?;
        Ok(verdict(excerpt.failures().is_empty()))
    }

    fn print_events(&self, timeline: &Timeline, from: Time, out: &mut Output) -> Outcome {
        note_late_start(from, timeline.now());
        transcript::print(timeline, from, self.all, out)?;
        Ok(verdict(has_no_failure(timeline)))
    }
}

fn print_state(timeline: &Timeline, out: &mut Output) -> Outcome {
    let is_playing = false;
    let state = State::of(timeline.world(), is_playing);
    writeln!(out, "{}", serde_json::to_string(&state)?)?;
    Ok(verdict(has_no_failure(timeline)))
}

/// Returns true if nothing has failed up to the present moment. At a stop, the rest of its step does not count.
fn has_no_failure(timeline: &Timeline) -> bool {
    timeline.open_step().map_or(timeline.run(), RunByMove::run).failures().is_empty()
}

/// Plays a scenario without records. Its metrics count from `from`, and a note says if a limit distorts them.
fn measure(scenario: Scenario, from: Time, to: Option<Time>) -> Simulation {
    let mut trace = Trace::silent();
    let mut run = Simulation::new(Arc::new(scenario), &mut trace);
    if from > Time::ZERO {
        run.advance(from, MAX_EVENTS, &mut trace);
        run.measure_anew();
    }

    match to {
        Some(to) => run.advance(to.min(LONGEST), MAX_EVENTS, &mut trace),
        None => run.finish(MAX_EVENTS, &mut trace),
    };
    note_limits(&[Sample::of(run.world())]);
    run
}

/// Runs until a predicate holds. Returns `false` if it does not hold in time.
fn run_until(timeline: &mut Timeline, text: &str, until: Option<Time>) -> Result<bool, ParseError> {
    let (predicate, within) = read_condition(text, timeline.scenario())?;
    if timeline.world().holds(&predicate) {
        return Ok(true);
    }

    let time_limit = within.or(until).unwrap_or(PATIENCE);
    let mut search = Search::new(timeline, Goal::Holds(predicate), time_limit);
    for _ in 0..MAX_EVENTS / EVENTS_PER_SLICE {
        match search.go_on(timeline, EVENTS_PER_SLICE) {
            Progress::Found => return Ok(true),
            Progress::Nowhere => break,
            Progress::Open => {}
        }
    }

    note(format!("{} did not hold until {}", search.words(), timeline.now()));
    Ok(false)
}
