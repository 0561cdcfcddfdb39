//! `raftlab test`: tests an implementation of Raft in any language, which runs as one process for each server.

#[cfg(test)]
mod both_ways;
#[cfg(test)]
mod second_paxos;
#[cfg(test)]
mod bugs;
mod pipes;
mod process;
mod recording;
#[cfg(test)]
mod reference;
mod report;
mod story;

use std::collections::BTreeMap;
use std::ffi::OsString;
use std::io::{IsTerminal, Write, stderr};
use std::ops::Range;
use std::path::PathBuf;
use std::sync::atomic::{AtomicU64, AtomicUsize, Ordering};
use std::sync::mpsc::{Sender, channel};
use std::sync::{Mutex, PoisonError};
use std::time::{Duration, Instant};
use std::{fs, io};

use clap::builder::{PossibleValuesParser, TypedValueParser};
use clap::{Args, ValueHint};
use raft_core::Time;
use raft_sim::programs::checks::Problem;
use raft_sim::programs::expected::expected;
use raft_sim::programs::failure::{Answered, difference};
use raft_sim::programs::run::{Director, Until, play_on};
use raft_sim::programs::schedule::Schedule;
use raft_sim::programs::stages::{STAGES, Stage};
use raft_sim::programs::{Feature, Played, refused};
use raft_sim::scenario::{Scenario, format};

use crate::arguments::{count, duration, seeds, threads};
use crate::input::load;
use crate::outcome::{Outcome, verdict};
use crate::output::Output;
use process::{Cluster, Limits, Pool};
use report::{Failure, Report, Test, Verdict};

/// The longest real time to shorten a failure.
const SHORTENING: Duration = Duration::from_secs(20);

/// The seeds of each search without `--seeds`.
const SEEDS: Range<u64> = 1..31;

/// Test your own Raft, written in any language
///
/// The program runs once for each server and talks to raftlab in lines of JSON: see PROTOCOL.md in the folder that `raftlab new` writes.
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

/// A program with the limits of its processes.
#[derive(Args)]
pub struct Program {
    /// Limit the real time for one answer of the program
    #[arg(long, value_name = "TIME", value_parser = duration, default_value = "5s")]
    answer_time: Duration,
    /// Limit the memory of each process, in MiB
    #[arg(long, value_name = "MIB", value_parser = count, default_value = "1024")]
    memory: u64,
    /// The program and its arguments
    #[arg(last = true, required = true, value_name = "PROGRAM", value_hint = ValueHint::CommandWithArguments)]
    pub command: Vec<OsString>,
}

impl Program {
    /// Returns the command line as a person types it.
    pub fn name(&self) -> String {
        process::name(&self.command)
    }

    /// Plays a scenario, and then the steps of a director. Without a pool, each start has a new process.
    fn play(&self, scenario: &Scenario, director: &mut dyn Director, pool: Option<&Pool>) -> Answered {
        let limits = Limits { answer: self.answer_time, memory: self.memory.saturating_mul(1024 * 1024) };
        let mut cluster = Cluster::new(&self.command, limits, pool);
        let played = play_on(scenario, director, &mut cluster);
        Answered { played, answers: cluster.answers }
    }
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
struct Done {
    task: Task,
    run: Answered,
    time: Range<Instant>,
}

/// One run of a stage.
enum Task {
    /// A fixed scenario, by its place.
    Fixed(usize, Box<Scenario>),
    /// Random faults.
    Search(u64),
}

impl TestSuite {
    /// Runs the stages, or one scenario, and prints the results.
    pub fn run(self, out: &mut Output) -> Outcome {
        process::end_with_signals();
        let report = match &self.replay {
            Some(file) => self.replay(file, out)?,
            None => self.suite(out)?,
        };
        if let Some(file) = &self.junit {
            fs::write(file, report.junit()).map_err(|error| format!("{}: {error}", file.display()))?;
        }
        if self.json {
            writeln!(out, "{}", serde_json::to_string(&report)?)?;
        } else {
            writeln!(out, "{} passed, {} failed, {} skipped", report.passed, report.failed, report.skipped)?;
        }
        Ok(verdict(report.failed == 0))
    }

    fn play(&self, scenario: &Scenario) -> Answered {
        self.program.play(scenario, &mut Until(Time::ZERO), None)
    }

    fn search(&self, stage: &Stage, seed: u64, pool: Option<&Pool>) -> Answered {
        let title = format!("{} with random faults, seed {seed}", stage.name);
        let (scenario, mut schedule) = Schedule::new(&title, seed, stage.faults);
        self.program.play(&scenario, &mut schedule, pool)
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
        let result = match &run.played.problem {
            None => Verdict::Passed,
            Some(problem) if problem.is_of_scenario() => Verdict::Skipped { reason: problem.to_string() },
            Some(problem) => {
                let difference = difference(&run, &self.play(&parsed.scenario));
                Verdict::Failed(self.failure(&run, problem, difference, None))
            }
        };
        let test = Test { title, ms: began.elapsed().as_millis(), result };
        if !self.json {
            test.print(out)?;
        }
        let ms = test.ms;
        Ok(Report::new(vec![report::Stage { name: "replay", about: "a scenario of a file", ms, tests: vec![test] }]))
    }

    /// Runs the stages in their order.
    fn suite(&self, out: &mut Output) -> Result<Report, Box<dyn std::error::Error>> {
        let is_chosen =
            |stage: &&Stage| self.stages.is_empty() || self.stages.iter().any(|chosen| chosen.name == stage.name);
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
            let missing = stage.needs.iter().find(|feature| !first.supports.contains(feature));
            let mut tests = Vec::new();
            let mut add = |test: Test| {
                if !self.json {
                    test.print(out)?;
                    out.flush()?;
                }
                tests.push(test);
                Ok(())
            };
            match missing {
                Some(feature) => skipped(stage, *feature).into_iter().try_for_each(add)?,
                None => self.stage(stage, &pools, &mut add)?,
            }
            let ms = began.elapsed().as_millis();
            stages.push(report::Stage { name: stage.name, about: stage.about, ms, tests });
        }
        Ok(Report::new(stages))
    }

    /// Returns true if a process that ran before answers like a new one.
    fn restarts(&self, first: &Played) -> bool {
        let Some(scenario) = STAGES.iter().find_map(|stage| stage.scenarios().last()) else { return false };
        let pool = Pool::default();
        let run = |pool| self.program.play(&scenario, &mut Until(Time::ZERO), pool).answers;
        first.supports.contains(&Feature::Restart) && run(None) == run(Some(&pool)) && run(None) == run(Some(&pool))
    }

    /// Runs the fixed scenarios and the search of a stage. `add` gets each test as soon as its result is known.
    ///
    /// A fixed scenario has new processes for each start, so that a program cannot hide state in its memory.
    /// There is one job for each place in `pools`.
    fn stage(
        &self,
        stage: &Stage,
        pools: &[Option<Pool>],
        add: &mut dyn FnMut(Test) -> io::Result<()>,
    ) -> io::Result<()> {
        let seeds = self.seeds.clone().unwrap_or(SEEDS);
        let fixed = stage.scenarios().map(Box::new).enumerate().map(|(place, scenario)| Task::Fixed(place, scenario));
        let fixed = fixed.filter(|_| !self.random);
        let tasks = Mutex::new(fixed.chain(seeds.clone().map(Task::Search)));
        let (lowest, finished) = (AtomicU64::new(u64::MAX), AtomicUsize::new(0));
        let shows_progress = stderr().is_terminal();
        let work = |job: usize, results: Sender<Done>| {
            process::stay_on_a_core(job, pools.len());
            process::relax_timers();
            loop {
                let next = tasks.lock().unwrap_or_else(PoisonError::into_inner).next();
                let Some(task) = next else { return };
                let began = Instant::now();
                let run = match &task {
                    Task::Fixed(_, scenario) => self.play(scenario),
                    // The lowest seed that fails counts, so the result does not depend on the number of jobs.
                    Task::Search(seed) if *seed > lowest.load(Ordering::Relaxed) => return,
                    Task::Search(seed) => self.search(stage, *seed, pools[job].as_ref()),
                };
                if let (Task::Search(seed), true) = (&task, run.fails()) {
                    lowest.fetch_min(*seed, Ordering::Relaxed);
                }
                let count = finished.fetch_add(1, Ordering::Relaxed) + 1;
                if shows_progress {
                    let _ = write!(stderr(), "\r  {count} runs \r");
                }
                let run = if run.played.problem.is_none() { without_records(run) } else { run };
                if results.send(Done { task, run, time: began..Instant::now() }).is_err() {
                    return;
                }
            }
        };
        let (sender, results) = channel();
        std::thread::scope(|scope| {
            for job in 0..pools.len() {
                let sender = sender.clone();
                scope.spawn(move || work(job, sender));
            }
            drop(sender);
            // The tests keep their order.
            let (mut early, mut searches, mut next) = (BTreeMap::new(), Vec::new(), 0);
            for done in results {
                let Task::Fixed(place, _) = done.task else {
                    searches.push(done);
                    continue;
                };
                early.insert(place, done);
                while let Some(Done { task: Task::Fixed(_, scenario), run, time }) = early.remove(&next) {
                    next += 1;
                    add(self.test(stage, scenario.title.clone(), &run, time.end - time.start, None))?;
                }
            }
            add(self.judge(stage, &seeds, searches))
        })
    }

    /// Turns the runs of a search into a test.
    fn judge(&self, stage: &Stage, seeds: &Range<u64>, results: Vec<Done>) -> Test {
        // Several clusters run at the same time.
        let start = results.iter().map(|done| done.time.start).min();
        let end = results.iter().map(|done| done.time.end).max();
        let time = start.zip(end).map_or(Duration::ZERO, |(start, end)| end - start);
        let seed = |task: &Task| if let Task::Search(seed) = task { *seed } else { u64::MAX };
        let failed = results.into_iter().filter(|done| done.run.fails());
        match failed.min_by_key(|done| seed(&done.task)) {
            None => {
                let title = format!("random faults, seeds {} to {}", seeds.start, seeds.end - 1);
                Test { title, ms: time.as_millis(), result: Verdict::Passed }
            }
            Some(Done { task, run, .. }) => {
                let seed = seed(&task);
                self.test(stage, format!("random faults, seed {seed}"), &run, time, Some(seed))
            }
        }
    }

    fn test(&self, stage: &Stage, title: String, run: &Answered, time: Duration, seed: Option<u64>) -> Test {
        let began = Instant::now();
        let played = &run.played;
        let problem = match &played.problem {
            None => return Test { title, ms: time.as_millis(), result: Verdict::Passed },
            Some(problem) if problem.is_of_scenario() => {
                return Test { title, ms: time.as_millis(), result: Verdict::Skipped { reason: problem.to_string() } };
            }
            Some(problem) => problem,
        };
        let has_time = || began.elapsed() < SHORTENING;
        let found = run.shortened(problem, seed.is_some(), &mut |scenario| self.play(scenario), &has_time);
        let name = seed.map_or_else(|| title.clone(), |seed| format!("seed {seed}"));
        let name = format!("{} {name}", stage.name);
        let failure = self.failure(&found.run, &found.problem, found.difference, Some(&name));
        Test { title, ms: (time + began.elapsed()).as_millis(), result: Verdict::Failed(failure) }
    }

    fn failure(&self, run: &Answered, problem: &Problem, difference: Option<String>, name: Option<&str>) -> Failure {
        let played = &run.played;
        let scenario = format(&played.scenario);
        let files = name.and_then(|name| self.save(name, &scenario, &recording::recording(run, problem)));
        let program = self.program.name();
        Failure {
            problem: problem.to_string(),
            raft: expected(problem).map(String::from),
            difference,
            story: story::story(&played.records, self.all),
            scenario,
            replay: files.as_ref().map(|(file, _)| format!("raftlab test --replay {file} -- {program}")),
            recording: files.map(|(_, recording)| recording),
        }
    }

    /// Writes the scenario and the recording of a failure to files and returns their paths.
    fn save(&self, name: &str, scenario: &str, recording: &str) -> Option<(String, String)> {
        let words: Vec<&str> =
            name.split(|c: char| !c.is_ascii_alphanumeric()).filter(|word| !word.is_empty()).collect();
        let write = |ending: &str, text: &str| {
            let path = self.failures.join(format!("{}.{ending}", words.join("-")));
            let written = fs::create_dir_all(&self.failures).and_then(|()| fs::write(&path, text));
            written.map(|()| path.display().to_string()).map_err(|error| format!("{}: {error}", path.display()))
        };
        match write("raft", scenario).and_then(|file| Ok((file, write("jsonl", recording)?))) {
            Ok(files) => Some(files),
            Err(error) => {
                crate::output::note(error);
                None
            }
        }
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

fn skipped(stage: &Stage, feature: Feature) -> Vec<Test> {
    let reason = format!("the program does not support \"{}\"", feature.name());
    let result = |_| Verdict::Skipped { reason: reason.clone() };
    stage.scenarios().map(|scenario| Test { title: scenario.title, ms: 0, result: result(()) }).collect()
}

/// Frees the memory of a run that passed.
fn without_records(run: Answered) -> Answered {
    Answered { played: Played { records: Vec::new(), ..run.played }, answers: Vec::new() }
}
