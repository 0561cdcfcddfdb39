//! `raftlab test`: tests an implementation of Raft in any language, which runs as one process for each server.
//!
//! This file chooses the stages and prints their results. `jobs` plays their runs, each on a `cluster` of processes,
//! and `failures` shortens and describes those that fail.
//!
//! A *lab* is a student's Raft in Go (`--lab`). It gets one more stage, the *contract*, with the rules that the
//! course's own tests add to Raft.

#[cfg(test)]
mod both_ways;
#[cfg(test)]
mod explanations;
#[cfg(test)]
mod second_paxos;
#[cfg(test)]
mod bugs;
mod cluster;
mod events;
mod failures;
mod jobs;
mod lab;
mod memory;
mod pipes;
mod process;
pub mod process_tree;
mod program;
#[cfg(any(test, not(unix)))]
mod read_ahead;
mod recording;
#[cfg(test)]
mod reference;
mod report;
mod standard_error;
mod story;

use std::collections::BTreeSet;
use std::io::{self, Write};
use std::ops::Range;
use std::path::PathBuf;
use std::sync::Mutex;
use std::time::Instant;

use clap::builder::PossibleValuesParser;
use clap::{Args, ValueHint};
use raft_core::Time;
use raft_sim_engine::programs::checks::Problem;
use raft_sim_explain::warnings::{LineWarning, hidden_expectations};
use raft_sim_scenario::{Scenario, parse};
use raft_sim_suite::failure::{Answered, difference};
use raft_sim_suite::recording::diagnosis_line;
use raft_sim_suite::run::{Director, Until};
use raft_sim_suite::runner::{CHOOSING_A_LEADER, Verdict, reason_to_skip};
use raft_sim_suite::stages::{STAGES, Stage};
use raft_sim_suite::watch::with_implied_check;
use raft_sim_suite::{Feature, refused};

use crate::arguments::{count, seeds, threads};
use crate::input::load_for_program;
use crate::lab::LabParts;
use crate::outcome::{Outcome, verdict};
use crate::output::{self, Output, note};
use cluster::Pool;
use lab::contract::{self, Rule};
use lab::diagnosis::Diagnosis;
use lab::summary;
pub use program::{Program, shell_word};
use report::{Counts, Failure, Report, StageResult, TestResult};

const DEFAULT_SEEDS: Range<u64> = 1..31;
const MAX_JOBS: usize = 256;

/// The run that shows whether processes can be reused. Two leaders and a write touch most of a server's state.
const TRIAL_OF_REUSE: &str = "raft 1
    servers 3
    at 0ms timeout S1
    at 100ms write x=1 to S1
    at 200ms timeout S2
    at 300ms expect safe";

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
    crate::signals::clean_up_at_end();
    let run = program.inspect(scenario, director);
    check_start(&run)?;
    Ok(run)
}

/// Returns the recording of a run for the page. That of a failed lab ends with the diagnosis.
pub fn recording_for_page(program: &Program, run: &Answered) -> String {
    let diagnosis = match (&program.lab, &run.played.problem) {
        (Some(lab), Some(problem)) if run.fails() => Diagnosis::of(lab, run, problem),
        _ => return run.recording(),
    };

    // The picture needs the room, so the page gets only the most likely line.
    let places = diagnosis.places().take(1).collect();
    let failure = Failure { problem: diagnosis.text, places, ..Failure::default() };
    format!("{}\n{}", run.recording(), diagnosis_line(failure.explanation().trim_end()))
}

/// Reads the name of a stage.
fn stages() -> PossibleValuesParser {
    PossibleValuesParser::new(STAGES.iter().map(|stage| stage.name).chain([contract::STAGE]))
}

/// The receiver of the results of a stage.
type AddTest<'a> = dyn FnMut(TestResult) -> io::Result<()> + 'a;

impl TestSuite {
    /// Runs the stages, or one scenario, and prints the results.
    pub fn run(mut self, out: &mut Output) -> Outcome {
        self.program.build()?;
        if self.program.lab.is_none() && self.stages.iter().any(|name| name == contract::STAGE) {
            return Err("--stage lab checks the rules of a Go lab: name its folder with --lab".into());
        }

        crate::signals::clean_up_at_end();
        let report = match &self.replay {
            Some(file) => self.replay(file, out)?,
            None => self.run_stages(out)?,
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

        let gap = self.gap_in(&report);
        if let Some(gap) = &gap {
            note(gap);
        }
        Ok(verdict(report.failed == 0 && gap.is_none()))
    }

    /// Says what was asked for and has not been tested. Other skipped tests are harmless.
    fn gap_in(&self, report: &Report) -> Option<String> {
        // A program that fails tests may just not have its elections yet.
        let Counts { without_leader, .. } = Counts::of(report.stages.iter().flat_map(|stage| &stage.tests));
        if without_leader > 0 && report.failed == 0 {
            let tests = output::count(without_leader as u64, "test");
            return Some(format!(
                "the program has not passed, because {tests} could not choose a leader. {CHOOSING_A_LEADER}"
            ));
        }

        let is_tested = |name: &str| {
            let tests = report.stages.iter().filter(|stage| stage.name == name).flat_map(|stage| &stage.tests);
            let Counts { passed, failed, .. } = Counts::of(tests);
            passed + failed > 0
        };
        // `--replay` runs its scenario instead of the stages.
        let named = if self.replay.is_some() { &[][..] } else { &self.stages };

        if let Some(name) = named.iter().find(|name| !is_tested(name)) {
            return Some(format!("the stage {name} has not passed, because all its tests were skipped"));
        }
        (report.passed + report.failed == 0).then(|| "nothing has passed, because all tests were skipped".into())
    }

    fn print_end(&self, report: &Report, out: &mut Output) -> io::Result<()> {
        let Some(parts) = self.lab_parts() else { return writeln!(out, "{}", report.summary()) };
        if self.is_brief() {
            summary::print_problems(report, out)?;
        }

        writeln!(out, "{}", report.summary())?;
        if self.replay.is_none()
            && let Some(next) = parts.next()
        {
            writeln!(out, "{next}")?;
        }
        summary::print_end(report, out)
    }

    /// Returns true for the default output of a lab: a line for each stage, and one run for each problem.
    fn is_brief(&self) -> bool {
        self.program.lab.is_some() && !self.all && !self.json
    }

    /// Returns true if the output has each test.
    fn lists_tests(&self) -> bool {
        !self.json && !self.is_brief()
    }

    /// Returns true if `--stage` names a stage, or is not given.
    fn is_chosen(&self, stage: &str) -> bool {
        self.stages.is_empty() || self.stages.iter().any(|name| name == stage)
    }

    fn lab_parts(&self) -> Option<&LabParts> {
        self.program.lab.as_ref().map(|lab| &lab.parts)
    }

    /// Plays a scenario on new processes. `Until(Time::ZERO)` adds no steps to it.
    fn play(&self, scenario: &Scenario) -> Answered {
        self.program.play(scenario, &mut Until(Time::ZERO), None)
    }

    /// Runs one scenario of a file.
    fn replay(&self, file: &str, out: &mut Output) -> Result<Report, Box<dyn std::error::Error>> {
        let mut parsed = load_for_program(file)?;
        parsed.scenario = with_implied_check(parsed.scenario);
        if let Some(refusal) = refused(&parsed.scenario) {
            let line = match refusal.place {
                None => String::new(),
                Some((step, None)) => format!(":{}", parsed.lines.trigger(step)),
                Some((step, Some(action))) => format!(":{}", parsed.lines.action(step, action)),
            };
            return Err(format!("{file}{line}: {}", refusal.reason).into());
        }
        if let Some(LineWarning { line, text }) = hidden_expectations(&parsed.scenario, &parsed.lines).first() {
            return Err(format!("{file}:{line}: {text}").into());
        }

        let began = Instant::now();
        let run = self.play(&parsed.scenario);
        check_start(&run)?;

        let title = match &*parsed.scenario.title {
            "" => file.to_owned(),
            title => title.to_owned(),
        };
        let result = Verdict::of(&run, |problem| {
            let difference = difference(&run, &self.play(&parsed.scenario));
            let is_stdin = file == "-";
            let play = if is_stdin { None } else { self.program.play_command(file) };
            Failure { play, ..self.failure(&run, problem, difference, None) }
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

    fn run_stages(&self, out: &mut Output) -> Result<Report, Box<dyn std::error::Error>> {
        // The shortest possible run shows which optional inputs the program handles.
        let probe = self.play(&Scenario::default());
        check_start(&probe)?;
        let supports = probe.played.supports;

        let reuses_processes = supports.contains(&Feature::Restart) && self.restarts_cleanly();
        let jobs = threads(self.jobs).min(MAX_JOBS);
        let pools: Vec<Option<Pool>> = (0..jobs).map(|_| reuses_processes.then(Pool::default)).collect();

        let mut results = Vec::new();
        for stage in STAGES.iter().filter(|stage| self.is_listed(stage)) {
            let reason = match self.lab_parts() {
                Some(parts) => parts.reason_to_skip_stage(stage),
                None => reason_to_skip(stage, &supports),
            };
            results.push(self.report_stage(stage.name, stage.about, stage.section, out, |add| match reason {
                Some(reason) => self.skip_stage(stage, &reason, add),
                None => self.run_stage(stage, &pools, add),
            })?);
        }

        if let Some(parts) = self.lab_parts()
            && !self.random
            && self.is_chosen(contract::STAGE)
        {
            results.push(self.contract_stage(parts, out)?);
        }
        Ok(Report::new(results))
    }

    /// Returns true if the report has a stage. One that the lab does not ask for appears only if `--stage` names it.
    fn is_listed(&self, stage: &Stage) -> bool {
        match self.lab_parts() {
            Some(parts) if self.stages.is_empty() => parts.covers(stage),
            _ => self.is_chosen(stage.name),
        }
    }

    fn skip_stage(&self, stage: &Stage, reason: &str, add: &mut AddTest) -> io::Result<()> {
        if self.random {
            return add(TestResult::skipped("random faults".into(), reason));
        }
        for scenario in stage.scenarios() {
            add(TestResult::skipped(scenario.title, reason))?;
        }
        Ok(())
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

        let began = Instant::now();
        let mut tests = Vec::new();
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

    fn contract_stage(&self, parts: &LabParts, out: &mut Output) -> io::Result<StageResult> {
        self.report_stage(contract::STAGE, contract::ABOUT, "not in the paper", out, |add| {
            for rule in Rule::ALL.into_iter().filter(|rule| parts.asks_for(rule.part())) {
                add(self.contract_test(rule, parts))?;
            }
            Ok(())
        })
    }

    /// Runs the scenario of a rule of the lab's contract. Each of its steps is needed, so a failure is not shortened.
    fn contract_test(&self, rule: Rule, parts: &LabParts) -> TestResult {
        let title = rule.title().to_owned();
        if let Some(reason) = parts.lacks(|part| part <= rule.part()) {
            return TestResult::skipped(title, &reason);
        }

        let began = Instant::now();
        let name = format!("{} {title}", contract::STAGE);
        let run = self.play(&rule.scenario());
        let result = Verdict::of(&run, |problem| self.failure(&run, problem, None, Some(&name)));
        TestResult { title, ms: began.elapsed().as_millis(), result }
    }

    /// Returns true if a process that ran before answers like a new one.
    fn restarts_cleanly(&self) -> bool {
        let scenario = parse(TRIAL_OF_REUSE).expect("the scenario is valid").scenario;
        let pool = Pool::default();
        let run = |pool| self.program.play(&scenario, &mut Until(Time::ZERO), pool).played.records;

        // The first comparison fills the pool, and the second one reuses its processes.
        run(None) == run(Some(&pool)) && run(None) == run(Some(&pool))
    }
}

/// Fails if the program cannot be started at all.
fn check_start(run: &Answered) -> Result<(), String> {
    match &run.played.problem {
        Some(Problem::Program { fault, .. }) if fault.kind == process::DOES_NOT_START => Err(fault.text.clone()),
        // Every other test would end in the same way.
        Some(Problem::Program { fault, .. }) if run.is_silent() => Err(fault.text.clone()),
        _ => Ok(()),
    }
}
