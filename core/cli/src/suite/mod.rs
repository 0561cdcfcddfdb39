//! `raftlab test`: tests an implementation of Raft in any language, which runs as one process for each server.

#[cfg(test)]
mod both_ways;
#[cfg(test)]
mod second_paxos;
#[cfg(test)]
mod bugs;
mod lab;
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
use std::collections::{BTreeMap, BTreeSet};
use std::io::{IsTerminal, Write, stderr};
use std::ops::Range;
use std::path::PathBuf;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::mpsc::{Sender, channel};
use std::sync::{Mutex, PoisonError};
use std::time::{Duration, Instant};
use std::{fs, io};

use clap::builder::PossibleValuesParser;
use clap::{Args, ValueHint};
use raft_core::Time;
use raft_sim_engine::programs::checks::Problem;
use raft_sim_scenario::{Change, Scenario, format};
use raft_sim_suite::expected::expected;
use raft_sim_suite::failure::{Answered, difference};
use raft_sim_suite::recording::diagnosis_line;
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
use lab::contract::{self, Rule};
use lab::diagnosis::Diagnosis;
use lab::summary;
use process::Pool;
pub use program::Program;
use report::{Failure, Report, StageResult, TestResult};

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
    stages: Vec<String>,
    /// Search with the seeds from A to B (exclusive) [default: 1..31]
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
    /// Print every message of a failed run, and for a lab every test and every failure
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
    /// The kinds of problems that have been shortened.
    #[arg(skip)]
    shortened: Mutex<BTreeSet<&'static str>>,
}

/// Plays a scenario with a program, for the page. A director can add steps.
pub fn play_until(program: &Program, scenario: &Scenario, director: &mut dyn Director) -> Result<Answered, String> {
    process::end_with_signals();
    let run = program.inspect(scenario, director);
    check_start(&run)?;
    Ok(run)
}

/// Returns the recording of a run for the page. That of a failed lab ends with the diagnosis.
pub fn recording_for_page(program: &Program, run: &Answered) -> String {
    let failed = program.lab.as_ref().zip(run.played.problem.as_ref()).filter(|_| run.fails());
    let Some((lab, problem)) = failed else { return run.recording() };
    let diagnosis = Diagnosis::of(lab, run, problem);
    // The picture needs the room, so the page gets only the most likely line.
    let places = diagnosis.places().take(1).collect();
    let failure = Failure { problem: diagnosis.text, places, ..Failure::default() };
    format!("{}\n{}", run.recording(), diagnosis_line(failure.explanation().trim_end()))
}

/// Reads the name of a stage.
fn stages() -> PossibleValuesParser {
    PossibleValuesParser::new(STAGES.iter().map(|stage| stage.name).chain([contract::STAGE]))
}

/// A run of a stage that is over, with its real time.
type TimedRun = (Answered, Range<Instant>);

/// The receiver of the results of a stage.
type AddTest<'a> = dyn FnMut(TestResult) -> io::Result<()> + 'a;

impl TestSuite {
    /// Runs the stages, or one scenario, and prints the results.
    pub fn run(mut self, out: &mut Output) -> Outcome {
        self.program.build()?;
        if self.program.lab.is_none() && self.stages.iter().any(|name| name == contract::STAGE) {
            return Err("--stage lab checks the rules of a Go lab: name its folder with --lab".into());
        }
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
            self.print_end(&report, out)?;
        }
        Ok(verdict(report.failed == 0))
    }

    fn print_end(&self, report: &Report, out: &mut Output) -> io::Result<()> {
        let Some(parts) = self.lab_parts() else { return writeln!(out, "{}", report.summary()) };
        if self.is_brief() {
            summary::print_problems(report, out)?;
        }
        writeln!(out, "{}", report.summary())?;
        if self.replay.is_none() {
            parts.next().iter().try_for_each(|next| writeln!(out, "{next}"))?;
        }
        summary::print_end(report, out)
    }

    /// Returns true if the output has one run for each problem.
    fn is_brief(&self) -> bool {
        self.program.lab.is_some() && !self.all && !self.json
    }

    /// Returns true if the output has each test.
    fn lists_tests(&self) -> bool {
        !self.json && !self.is_brief()
    }

    fn is_chosen(&self, stage: &str, by_default: bool) -> bool {
        if self.stages.is_empty() { by_default } else { self.stages.iter().any(|name| name == stage) }
    }

    fn lab_parts(&self) -> Option<&LabParts> {
        self.program.lab.as_ref().map(|lab| &lab.parts)
    }

    fn play(&self, scenario: &Scenario) -> Answered {
        self.program.play(scenario, &mut Until(Time::ZERO), None)
    }

    /// Runs one scenario of a file.
    fn replay(&self, file: &str, out: &mut Output) -> Result<Report, Box<dyn std::error::Error>> {
        let parsed = load(file)?.parsed();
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
        let result = Verdict::of(&run, |problem| Failure {
            play: self.program.play_command(file).filter(|_| file != "-"),
            ..self.failure(&run, problem, difference(&run, &self.play(&parsed.scenario)), None)
        });
        let test = TestResult { title, ms: began.elapsed().as_millis(), result };
        if self.lists_tests() {
            test.print(out)?;
        }
        let stage = StageResult { name: "replay", about: "a scenario of a file", ms: test.ms, tests: vec![test] };
        if self.is_brief() {
            summary::print_stage(&stage, out)?;
        }
        Ok(Report::new(vec![stage]))
    }

    /// Runs the stages in their order.
    fn suite(&self, out: &mut Output) -> Result<Report, Box<dyn std::error::Error>> {
        let is_chosen =
            |stage: &&Stage| self.is_chosen(stage.name, self.lab_parts().is_none_or(|parts| parts.covers(stage)));
        // The shortest possible run shows which optional inputs the program handles.
        let first = self.play(&Scenario::default());
        check_start(&first)?;
        let first = first.played;
        let restarts = self.restarts(&first);
        let pools: Vec<Option<Pool>> = (0..threads(self.jobs).min(256)).map(|_| restarts.then(Pool::default)).collect();
        let mut stages = Vec::new();
        for stage in STAGES.iter().filter(is_chosen) {
            let reason = match self.lab_parts() {
                Some(parts) => parts.reason_to_skip_stage(stage),
                None => reason_to_skip(stage, &first.supports),
            };
            stages.push(self.report_stage(stage.name, stage.about, stage.section, out, |add| match reason {
                Some(reason) if self.random => add(skipped("random faults".into(), &reason)),
                Some(reason) => stage.scenarios().map(|scenario| skipped(scenario.title, &reason)).try_for_each(add),
                None => self.stage(stage, &pools, add),
            })?);
        }
        if let Some(parts) = self.lab_parts().filter(|_| !self.random && self.is_chosen(contract::STAGE, true)) {
            let rules = Rule::ALL.into_iter().filter(|rule| parts.asks_for(rule.part()));
            let run = |add: &mut AddTest| rules.map(|rule| self.contract_test(rule, parts)).try_for_each(add);
            stages.push(self.report_stage(contract::STAGE, contract::ABOUT, "not in the paper", out, run)?);
        }
        Ok(Report::new(stages))
    }

    /// Collects and prints the tests of a stage, which `run` passes on as soon as their results are known.
    fn report_stage(
        &self,
        name: &'static str,
        about: &'static str,
        section: &str,
        out: &mut Output,
        run: impl FnOnce(&mut AddTest) -> io::Result<()>,
    ) -> io::Result<StageResult> {
        if self.lists_tests() {
            writeln!(out, "{name}: {about} ({section})")?;
        }
        let (began, mut tests) = (Instant::now(), Vec::new());
        run(&mut |test: TestResult| {
            if self.lists_tests() {
                test.print(out)?;
                out.flush()?;
            }
            tests.push(test);
            Ok(())
        })?;
        let stage = StageResult { name, about, ms: began.elapsed().as_millis(), tests };
        if self.is_brief() {
            summary::print_stage(&stage, out)?;
            out.flush()?;
        }
        Ok(stage)
    }

    /// Runs the scenario of a rule of the lab's contract. Each of its steps is needed, so a failure is not shortened.
    fn contract_test(&self, rule: Rule, parts: &LabParts) -> TestResult {
        let title = rule.title().to_owned();
        if let Some(reason) = parts.lacks(|part| part <= rule.part()) {
            return skipped(title, &reason);
        }
        let (began, name) = (Instant::now(), format!("{} {title}", contract::STAGE));
        let run = self.play(&rule.scenario());
        let result = Verdict::of(&run, |problem| self.failure(&run, problem, None, Some(&name)));
        TestResult { title, ms: began.elapsed().as_millis(), result }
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
    fn stage(&self, stage: &'static Stage, pools: &[Option<Pool>], add: &mut AddTest) -> io::Result<()> {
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
                let run = self.retry_with_fast_disk(&run).unwrap_or(run);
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

    /// Repeats the run of a lab that made no progress on slow disks. The lab's Persister takes no time, so a lab may
    /// give up on a reply sooner than such a disk allows.
    fn retry_with_fast_disk(&self, run: &Answered) -> Option<Answered> {
        let Some(Problem::Expected { condition, .. }) = &run.played.problem else { return None };
        let mut scenario = run.played.scenario.clone();
        scenario.settings.retain(|set| !matches!(set.change, Change::Fsync(_)));
        let is_too_slow = scenario != run.played.scenario && !condition.starts_with("not ");
        (self.program.lab.is_some() && is_too_slow).then(|| self.play(&scenario))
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
            // A brief output shows only one run of a problem.
            let is_first = self.shortened.lock().unwrap_or_else(PoisonError::into_inner).insert(problem.kind());
            let has_time = || match self.program.lab {
                Some(_) if self.is_brief() && self.junit.is_none() && !is_first => false,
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
        let inspected = self.inspected(run, problem);
        let run = inspected.as_ref().unwrap_or(run);
        let scenario = format(&run.played.scenario);
        let files = name.and_then(|name| self.save(name, &scenario, &recording::recording(run, problem)));
        let failure = Failure {
            raft: expected(problem).map(String::from),
            difference,
            scenario,
            replay: files.as_ref().map(|(file, _)| self.program.replay_command(file)),
            play: files.as_ref().and_then(|(file, _)| self.program.play_command(file)),
            recording: files.map(|(_, recording)| recording),
            ..Failure::default()
        };
        let Some(lab) = &self.program.lab else {
            return Failure { problem: problem.to_string(), story: story::story(run, self.all), ..failure };
        };
        let diagnosis = Diagnosis::of(lab, run, problem);
        Failure {
            problem: diagnosis.text.clone(),
            story: story::story_of(diagnosis.events.clone(), self.all),
            places: diagnosis.places().collect(),
            diagnosis: Some(diagnosis),
            ..failure
        }
    }

    /// Repeats the failed run of a lab with the fields of its Raft. A hang would only cost its time again.
    fn inspected(&self, run: &Answered, problem: &Problem) -> Option<Answered> {
        let is_quick = self.program.lab.is_some() && problem.kind() != process::LATE;
        let again = is_quick.then(|| self.program.inspect(&run.played.scenario, &mut Until(Time::ZERO)))?;
        (again.played.problem.as_ref() == Some(problem)).then_some(again)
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
