//! Shortens a failed run, describes it for the report, and saves it in the folder of `--failures`.

use std::cell::Cell;
use std::path::Path;
use std::sync::PoisonError;
use std::time::{Duration, Instant};
use std::{fs, io};

use raft_core::Time;
use raft_sim_engine::programs::checks::Problem;
use raft_sim_scenario::{Scenario, format};
use raft_sim_suite::Fault;
use raft_sim_suite::expected::expected;
use raft_sim_suite::failure::{Answered, Failure as ShortenedRun};
use raft_sim_suite::run::Until;
use raft_sim_suite::runner::Test;
use serde_json::Value;

use super::TestSuite;
use super::events::events;
use super::lab::diagnosis::Diagnosis;
use super::recording::recording;
use super::report::Failure;
use super::story::story;
use crate::output::files::write_file;
use crate::output::note;

const MAX_SHORTENING_TIME: Duration = Duration::from_secs(20);

/// The budget for a lab, which counts answers and not time, so that each machine finds the same shortened run.
const MAX_SHORTENING_ANSWERS: usize = 20_000;

impl TestSuite {
    pub(super) fn shorten(&self, test: &Test, run: &Answered, problem: &Problem) -> ShortenedRun {
        // The brief output of a lab shows one run for each problem, so later runs of the same kind stay long.
        let is_first_of_kind = self.shortened.lock().unwrap_or_else(PoisonError::into_inner).insert(problem.kind());
        let is_worthwhile = is_first_of_kind || !self.is_brief() || self.junit.is_some();

        let began = Instant::now();
        let answers = Cell::new(0);
        let has_budget = || match self.program.lab {
            Some(_) => is_worthwhile && answers.get() < MAX_SHORTENING_ANSWERS,
            None => began.elapsed() < MAX_SHORTENING_TIME,
        };
        let mut play = |scenario: &Scenario| {
            let run = self.play(scenario);
            answers.update(|count| count + run.answers.len());
            run
        };
        run.shortened(problem, test.is_search(), &mut play, &has_budget)
    }

    /// Describes a failed run, and saves it if `save_as` names it. `difference` describes an answer that changed when
    /// the run was repeated.
    pub(super) fn failure(
        &self,
        run: &Answered,
        problem: &Problem,
        difference: Option<String>,
        save_as: Option<&str>,
    ) -> Failure {
        let inspected = self.inspected(run, problem);
        let run = inspected.as_ref().unwrap_or(run);
        let mut failure = Failure {
            raft: expected(problem).map(String::from),
            difference,
            scenario: format(&run.played.scenario),
            ..Failure::default()
        };

        if let Some(name) = save_as {
            match save(&self.failures, name, &failure.scenario, &recording(run, problem)) {
                Ok((scenario_file, recording_file)) => {
                    failure.replay = Some(self.program.replay_command(&scenario_file));
                    failure.play = self.program.play_command(&scenario_file);
                    failure.recording = Some(recording_file);
                }
                Err(error) => note(format!("the failure is not saved in {}: {error}", self.failures.display())),
            }
        }

        let Some(lab) = &self.program.lab else {
            return Failure { problem: problem.to_string(), story: story(events(run), self.all), ..failure };
        };
        let diagnosis = Diagnosis::of(lab, run, problem);
        Failure {
            problem: diagnosis.text.clone(),
            story: story(diagnosis.events.clone(), self.all),
            places: diagnosis.places().collect(),
            diagnosis: Some(diagnosis),
            ..failure
        }
    }

    /// Repeats the failed run of a lab, and records the fields of its Raft. Returns `None` if the problem changes, and
    /// for a hang, whose repetition would wait for the time limit again.
    fn inspected(&self, run: &Answered, problem: &Problem) -> Option<Answered> {
        if self.program.lab.is_none() || problem.kind() == Fault::LATE {
            return None;
        }

        let again = self.program.inspect(&run.played.scenario, &mut Until(Time::ZERO));
        (again.played.problem.as_ref() == Some(problem)).then_some(again)
    }
}

/// Writes the scenario and the recording of a failure, and returns their paths. If the user has edited the files of
/// this name, the new ones are `NAME.2.raft` and `NAME.2.jsonl`, and so on.
fn save(folder: &Path, name: &str, scenario: &str, recording: &str) -> io::Result<(String, String)> {
    let words: Vec<&str> = name.split(|c: char| !c.is_ascii_alphanumeric()).filter(|word| !word.is_empty()).collect();
    let name = words.join("-");
    let stems = [name.clone()].into_iter().chain((2..).map(|number| format!("{name}.{number}")));
    let mut pairs = stems.map(|stem| ["raft", "jsonl"].map(|ending| folder.join(format!("{stem}.{ending}"))));
    let [scenario_file, recording_file] =
        pairs.find(|[scenario, recording]| may_replace(scenario, recording)).expect("a folder has finitely many files");

    fs::create_dir_all(folder)?;
    write_file(&recording_file, recording)?;
    write_file(&scenario_file, scenario)?;
    Ok((scenario_file.display().to_string(), recording_file.display().to_string()))
}

/// Returns true if each file is missing, or is still as an earlier failure has left it.
fn may_replace(scenario_file: &Path, recording_file: &Path) -> bool {
    if !recording_file.exists() {
        return !scenario_file.exists();
    }

    let Some(recorded) = recorded_scenario(recording_file) else { return false };
    !scenario_file.exists() || fs::read_to_string(scenario_file).is_ok_and(|text| text == recorded)
}

/// Returns the scenario in the recording of a failure, which is the text that was saved beside it.
fn recorded_scenario(recording_file: &Path) -> Option<String> {
    let recording = fs::read_to_string(recording_file).ok()?;
    let first_line: Value = serde_json::from_str(recording.lines().next()?).ok()?;
    let scenario = first_line["scenario"].as_str()?;
    recording.contains(r#""event":"problem""#).then(|| scenario.to_owned())
}
