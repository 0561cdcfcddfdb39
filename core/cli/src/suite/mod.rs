//! `raftlab test`: tests an implementation of Raft in any language, which runs as one process for each server.

#[cfg(test)]
mod both_ways;
#[cfg(test)]
mod second_paxos;
#[cfg(test)]
mod bugs;
mod pipes;
mod process;
mod program;
mod recording;
#[cfg(test)]
mod reference;
mod report;
mod standard_error;
mod story;

use std::cell::Cell;
use std::collections::BTreeMap;
use std::io::{IsTerminal, Write, stderr};
use std::ops::Range;
use std::path::PathBuf;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::mpsc::{Sender, channel};
use std::sync::{Mutex, PoisonError};
use std::time::{Duration, Instant};
use std::{fs, io};

use clap::builder::{PossibleValuesParser, TypedValueParser};
use clap::{Args, ValueHint};
use raft_core::Time;
use raft_sim_engine::programs::checks::Problem;
use raft_sim_scenario::{Scenario, format};
use raft_sim_suite::expected::expected;
use raft_sim_suite::failure::{Answered, difference};
use raft_sim_suite::run::{Director, Until};
use raft_sim_suite::runner::{Test, Verdict, reason_to_skip};
use raft_sim_suite::stages::{STAGES, Stage};
use raft_sim_suite::{Feature, Played, refused};

use crate::arguments::{count, seeds, threads};
use crate::input::load;
use crate::lab::LabParts;
use crate::outcome::{Outcome, verdict};
use crate::output::files::{refuse_foreign, write_file};
use crate::output::{Output, note};
use process::Pool;
pub use program::Program;
use report::{Failure, Report, TestResult};

/// The longest real time to shorten a failure.
const SHORTENING: Duration = Duration::from_secs(20);

/// The most answers to shorten a failure of a lab. Its speed is known, and a count gives the same run on each machine.
const LAB_SHORTENING: usize = 20_000;

/// The seeds of each search without `--seeds`.
const SEEDS: Range<u64> = 1..31;

/// Test your own Raft, written in any language
///
/// The program runs once for each server and talks to raftlab in lines of JSON: see PROTOCOL.md in the folder that `raftlab new` writes. The Raft of a lab in Go needs no such program: name its folder with --lab.
#[derive(Args)]
pub struct TestSuite {
    /// Run only this stage; repeat the option for more stages
    #[arg(long = "stage", value_name = "NAME", value_parser = stages())]
    stages: Vec<&'static Stage>,
    /// Search with the seeds from A up to B, without B [default: 1..31]
    #[arg(long, value_name = "A..B", value_parser = seeds)]
    seeds: Option<Range<u64>>,
    /// Run only the searches with random faults, and no fixed scenarios
    #[arg(long)]
    random: bool,
    /// Run this scenario instead of the stages
    #[arg(long, value_name = "FILE", allow_hyphen_values = true, value_hint = ValueHint::FilePath)]
    replay: Option<String>,
    /// Set the number of clusters that run at the same time [default: one for each core]
    #[arg(long, value_name = "N", value_parser = count)]
    jobs: Option<u64>,
    /// Print every message of a failed run
    #[arg(long)]
    all: bool,
    /// Write the results to this file as JUnit XML
    #[arg(long, value_name = "FILE", value_hint = ValueHint::FilePath)]
    junit: Option<PathBuf>,
    /// Write the scenario of each failure to this folder
    #[arg(long, value_name = "FOLDER", value_hint = ValueHint::DirPath, default_value = "raftlab-failures")]
    failures: PathBuf,
    /// Print the result as JSON
    #[arg(long)]
    json: bool,
    #[command(flatten)]
    program: Program,
}

/// Plays a scenario with a program and returns the recording. A director can add steps.
pub fn play_until(program: &Program, scenario: &Scenario, director: &mut dyn Director) -> Result<String, String> {
    process::end_with_signals();
    let run = program.play(scenario, director, None);
    check_start(&run)?;
    Ok(run.recording())
}

/// Reads the name of a stage.
fn stages() -> impl TypedValueParser<Value = &'static Stage> {
    PossibleValuesParser::new(STAGES.iter().map(|stage| stage.name))
        .map(|name| STAGES.iter().find(|stage| stage.name == name).expect("the parser accepts only names of stages"))
}

/// A run of a stage that is over, with its real time.
type TimedRun = (Answered, Range<Instant>);

impl TestSuite {
    /// Runs the stages, or one scenario, and prints the results.
    pub fn run(mut self, out: &mut Output) -> Outcome {
        self.program.build()?;
        process::end_with_signals();
        let report = match &self.replay {
            Some(file) => self.replay(file, out)?,
            None => self.suite(out)?,
        };
        if let Some(file) = &self.junit {
            let mut junit = Output::new(Some(file.clone()));
            junit.write_all(report.junit().as_bytes())?;
            junit.finish()?;
        }
        if self.json {
            writeln!(out, "{}", serde_json::to_string(&report)?)?;
        } else {
            writeln!(out, "{}", report.summary())?;
        }
        Ok(verdict(report.failed == 0))
    }

    fn lab_parts(&self) -> Option<&LabParts> {
        self.program.lab.as_ref().map(|lab| &lab.parts)
    }

    fn play(&self, scenario: &Scenario) -> Answered {
        self.program.play(scenario, &mut Until(Time::ZERO), None)
    }

    /// Runs one scenario of a file.
    fn replay(&self, file: &str, out: &mut Output) -> Result<Report, Box<dyn std::error::Error>> {
        let parsed = load(file)?.parsed;
        if let Some(refusal) = refused(&parsed.scenario) {
            let line = match refusal.place {
                None => String::new(),
                Some((step, None)) => format!(":{}", parsed.lines.trigger(step)),
                Some((step, Some(action))) => format!(":{}", parsed.lines.action(step, action)),
            };
            return Err(format!("{file}{line}: {}", refusal.reason).into());
        }
        let began = Instant::now();
        let run = self.play(&parsed.scenario);
        check_start(&run)?;
        let title = match &*parsed.scenario.title {
            "" => file.to_owned(),
            title => title.to_owned(),
        };
        let result = Verdict::of(&run, |problem| {
            self.failure(&run, problem, difference(&run, &self.play(&parsed.scenario)), None)
        });
        let test = TestResult { title, ms: began.elapsed().as_millis(), result };
        if !self.json {
            test.print(out)?;
        }
        let ms = test.ms;
        Ok(Report::new(vec![report::StageResult {
            name: "replay",
            about: "a scenario of a file",
            ms,
            tests: vec![test],
        }]))
    }

    /// Runs the stages in their order.
    fn suite(&self, out: &mut Output) -> Result<Report, Box<dyn std::error::Error>> {
        let is_chosen = |stage: &&Stage| match self.stages.is_empty() {
            true => self.lab_parts().is_none_or(|parts| parts.covers(stage)),
            false => self.stages.iter().any(|chosen| chosen.name == stage.name),
        };
        // The shortest possible run shows which optional inputs the program handles.
        let first = self.play(&Scenario::default());
        check_start(&first)?;
        let first = first.played;
        let restarts = self.restarts(&first);
        let pools: Vec<Option<Pool>> = (0..threads(self.jobs).min(256)).map(|_| restarts.then(Pool::default)).collect();
        let mut stages = Vec::new();
        for stage in STAGES.iter().filter(is_chosen) {
            if !self.json {
                writeln!(out, "{}: {} ({})", stage.name, stage.about, stage.section)?;
            }
            let began = Instant::now();
            let mut tests = Vec::new();
            let mut add = |test: TestResult| {
                if !self.json {
                    test.print(out)?;
                    out.flush()?;
                }
                tests.push(test);
                Ok(())
            };
            let reason = match self.lab_parts() {
                Some(parts) => parts.reason_to_skip_stage(stage),
                None => reason_to_skip(stage, &first.supports),
            };
            match reason {
                Some(reason) if self.random => add(skipped("random faults".into(), &reason))?,
                Some(reason) => stage.scenarios().map(|scenario| skipped(scenario.title, &reason)).try_for_each(add)?,
                None => self.stage(stage, &pools, &mut add)?,
            }
            let ms = began.elapsed().as_millis();
            stages.push(report::StageResult { name: stage.name, about: stage.about, ms, tests });
        }
        if let Some(next) = self.lab_parts().and_then(LabParts::next).filter(|_| !self.json) {
            writeln!(out, "{next}")?;
        }
        Ok(Report::new(stages))
    }

    /// Returns true if a process that ran before answers like a new one.
    fn restarts(&self, first: &Played) -> bool {
        let Some(scenario) = STAGES.iter().find_map(|stage| stage.scenarios().last()) else { return false };
        let pool = Pool::default();
        let run = |pool| self.program.play(&scenario, &mut Until(Time::ZERO), pool).played.records;
        first.supports.contains(&Feature::Restart) && run(None) == run(Some(&pool)) && run(None) == run(Some(&pool))
    }

    /// Runs the fixed scenarios and the search of a stage. `add` gets each test as soon as its result is known.
    ///
    /// A fixed scenario has new processes for each start, so that a program cannot hide state in its memory.
    /// There is one job for each place in `pools`.
    fn stage(
        &self,
        stage: &'static Stage,
        pools: &[Option<Pool>],
        add: &mut dyn FnMut(TestResult) -> io::Result<()>,
    ) -> io::Result<()> {
        let search = Test::search(stage, self.seeds.clone().unwrap_or(SEEDS));
        let fixed = Test::fixed(stage).zip(stage.scenarios()).filter(|_| !self.random).map(|(test, scenario)| {
            let reason = self.lab_parts().and_then(|parts| parts.reason_to_skip(&scenario));
            reason.map_or(Ok(test), |reason| Err((scenario.title, reason)))
        });
        let tests: Vec<_> = fixed.chain([Ok(search)]).collect();
        let runs = Mutex::new(
            tests.iter().flatten().flat_map(|test| test.runs().map(move |number| (test, number))).enumerate(),
        );
        let (last_needed, finished) = (AtomicUsize::new(usize::MAX), AtomicUsize::new(0));
        let shows_progress = stderr().is_terminal();
        let work = |job: usize, results: Sender<(usize, TimedRun)>| {
            process::stay_on_a_core(job, pools.len());
            process::relax_timers();
            loop {
                let next = runs.lock().unwrap_or_else(PoisonError::into_inner).next();
                let next = next.filter(|(place, _)| *place <= last_needed.load(Ordering::Relaxed));
                let Some((place, (test, number))) = next else { return };
                let (began, pool) = (Instant::now(), pools[job].as_ref().filter(|_| test.is_search()));
                let run = test.play(number, |scenario, director| self.program.play(scenario, director, pool));
                // The lowest seed that fails counts, so the result does not depend on the number of jobs.
                if test.is_search() && run.fails() {
                    last_needed.fetch_min(place, Ordering::Relaxed);
                }
                let count = finished.fetch_add(1, Ordering::Relaxed) + 1;
                if shows_progress {
                    let _ = write!(stderr(), "\r  {count} runs \r");
                }
                let run = if run.played.problem.is_none() { without_records(run) } else { run };
                if results.send((place, (run, began..Instant::now()))).is_err() {
                    return;
                }
            }
        };
        std::thread::scope(|scope| {
            let (sender, results) = channel();
            for job in 0..pools.len() {
                let sender = sender.clone();
                scope.spawn(move || work(job, sender));
            }
            drop(sender);
            let mut done = in_order(results.into_iter());
            tests.iter().try_for_each(|test| match test {
                Ok(test) => add(self.judge(stage, test, &mut done)),
                Err((title, reason)) => add(skipped(title.clone(), reason)),
            })
        })
    }

    /// Judges a test by the next runs, and shortens its failure.
    fn judge(&self, stage: &Stage, test: &Test, done: impl Iterator<Item = TimedRun>) -> TestResult {
        let (mut span, mut shortening) = (None::<Range<Instant>>, Duration::ZERO);
        let runs = done.map(|(run, time)| {
            // Several clusters run at the same time.
            let before = span.take().unwrap_or(time.clone());
            span = Some(before.start.min(time.start)..before.end.max(time.end));
            run
        });
        let (title, result) = test.judge(runs, |run, problem, name| {
            let began = Instant::now();
            let answers = Cell::new(0);
            let has_time = || match self.program.lab {
                Some(_) => answers.get() < LAB_SHORTENING,
                None => began.elapsed() < SHORTENING,
            };
            let mut play = |scenario: &Scenario| {
                let run = self.play(scenario);
                answers.update(|count| count + run.answers.len());
                run
            };
            let found = run.shortened(problem, test.is_search(), &mut play, &has_time);
            shortening = began.elapsed();
            self.failure(&found.run, &found.problem, found.difference, Some(&format!("{} {name}", stage.name)))
        });
        let time = span.map_or(Duration::ZERO, |span| span.end - span.start) + shortening;
        TestResult { title, ms: time.as_millis(), result }
    }

    fn failure(&self, run: &Answered, problem: &Problem, difference: Option<String>, name: Option<&str>) -> Failure {
        let played = &run.played;
        let scenario = format(&played.scenario);
        let files = name.and_then(|name| self.save(name, &scenario, &recording::recording(run, problem)));
        Failure {
            problem: problem.to_string(),
            raft: expected(problem).map(String::from),
            difference,
            story: story::story(run, self.all),
            scenario,
            replay: files.as_ref().map(|(file, _)| self.program.replay_command(file)),
            recording: files.map(|(_, recording)| recording),
        }
    }

    /// Writes the scenario and the recording of a failure to files and returns their paths.
    fn save(&self, name: &str, scenario: &str, recording: &str) -> Option<(String, String)> {
        let words: Vec<&str> =
            name.split(|c: char| !c.is_ascii_alphanumeric()).filter(|word| !word.is_empty()).collect();
        let paths = ["raft", "jsonl"].map(|extension| self.failures.join(words.join("-")).with_extension(extension));
        let [scenario_file, recording_file] = &paths;
        // A scenario does not show who wrote it, but the recording beside it does.
        let are_ours = fs::read_to_string(recording_file).is_ok_and(|old| old.contains(r#""event":"problem""#));
        let write = || {
            paths.iter().try_for_each(|path| refuse_foreign(path, are_ours))?;
            fs::create_dir_all(&self.failures)?;
            write_file(recording_file, recording)?;
            write_file(scenario_file, scenario)
        };
        write()
            .map_err(|error| note(format!("the failure is not saved in {}: {error}", self.failures.display())))
            .ok()?;
        Some((scenario_file.display().to_string(), recording_file.display().to_string()))
    }
}

/// Fails if the program cannot be started at all.
fn check_start(run: &Answered) -> Result<(), String> {
    match &run.played.problem {
        Some(Problem::Program { fault, .. }) if fault.kind == "does not start" => Err(fault.text.clone()),
        // Every other test would end in the same way.
        Some(Problem::Program { fault, .. }) if run.is_silent() => Err(fault.text.clone()),
        _ => Ok(()),
    }
}

fn skipped(title: String, reason: &str) -> TestResult {
    TestResult { title, ms: 0, result: Verdict::Skipped { reason: reason.to_owned() } }
}

/// Returns the runs in the order of their places, each as soon as it is there.
fn in_order(mut arriving: impl Iterator<Item = (usize, TimedRun)>) -> impl Iterator<Item = TimedRun> {
    let mut early = BTreeMap::new();
    (0..).map_while(move |place| {
        while !early.contains_key(&place) {
            early.extend([arriving.next()?]);
        }
        early.remove(&place)
    })
}

/// Frees the memory of a run that passed.
fn without_records(run: Answered) -> Answered {
    Answered { played: Played { records: Vec::new(), ..run.played }, answers: Vec::new() }
}
