//! A failed run of a program: its recording, the shortest scenario that still fails, and answers that differ between
//! two runs.

use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

use raft_core::Time;
use raft_sim_engine::programs::checks::Problem;
use raft_sim_scenario::programs::contract::{Answer, Fault};
use raft_sim_scenario::{Action, Predicate, Scenario, Step, Trigger};
use serde_json::json;

use super::protocol;
use super::recording;
use super::records::{Record, What};
use super::run::Played;
use super::shorten::shorten;

/// The most runs to shorten a failure.
const MAX_RUNS: usize = 400;

/// The most characters that are shown of each of two answers that differ.
const MAX_SHOWN_ANSWER: usize = 600;

/// A run that is over, with the lines of all answers.
#[derive(Clone, Debug)]
pub struct Answered {
    /// The run.
    pub played: Played,
    /// The line that each [`What::Step`] got as its answer, in their order. A failed step may have none.
    pub answers: Vec<String>,
}

/// A failed run, as short as it was found.
#[derive(Clone, Debug)]
pub struct Failure {
    /// The run.
    pub run: Answered,
    /// Its problem.
    pub problem: Problem,
    /// The first answer that differs when the same run is repeated.
    pub difference: Option<String>,
}

impl Answered {
    /// Returns true if the program made a mistake.
    pub fn fails(&self) -> bool {
        self.played.problem.as_ref().is_some_and(|problem| !problem.is_of_scenario())
    }

    /// Returns true if no program has answered.
    pub fn is_silent(&self) -> bool {
        !self.played.records.iter().any(|record| matches!(&record.what, What::Step { answer: Some(_), .. }))
    }

    /// Returns the scenario and the answers as a recording, with the problem at its end.
    pub fn recording(&self) -> String {
        let mut answers = self.answers.iter();
        let mut lines = Vec::from([recording::first_line(&self.played.scenario)]);
        for Record { at, what } in &self.played.records {
            if let What::Step { server, input, answer } = what {
                let line = answer.as_ref().and_then(|_| answers.next());
                lines.push(recording::step_line(*at, *server, input, line.map(String::as_str)));
            }
        }

        if let Some(problem) = &self.played.problem {
            lines.push(json!({"event": "problem", "text": problem.to_string()}).to_string());
        }
        lines.join("\n")
    }

    /// Makes a failed run shorter: plays the program again and again with fewer faults, while `goes_on` returns true.
    /// `is_search` says that the faults were random.
    pub fn shortened(
        &self,
        problem: &Problem,
        is_search: bool,
        play: &mut dyn FnMut(&Scenario) -> Answered,
        goes_on: &dyn Fn() -> bool,
    ) -> Failure {
        // A missed expectation keeps its scenario to the end. Any other run is cut right after its failure.
        let misses_expectation = matches!(problem, Problem::Expected { .. });
        let scenario = if misses_expectation { self.played.scenario.clone() } else { until_failure(&self.played) };
        let played = Played { scenario: scenario.clone(), ..self.played.clone() };
        let run = Answered { played, answers: self.answers.clone() };
        let mut best = Failure { run, problem: problem.clone(), difference: None };
        if is_slow(problem) {
            return best;
        }

        // A nondeterministic program cannot be shortened, and the expectation of a fixed scenario needs all its steps.
        best.difference = difference(self, &play(&scenario));
        let needs_all_steps = misses_expectation && !is_search;
        if best.difference.is_some() || needs_all_steps {
            return best;
        }

        shorten(&scenario, problem, MAX_RUNS, |candidate| {
            if !goes_on() {
                return false;
            }
            let Some(shorter) = similar_failure(play(candidate), problem) else { return false };
            best = shorter;
            true
        });
        if misses_expectation {
            return best;
        }

        // The shorter run may fail earlier, so it is cut again.
        let cut = play(&until_failure(&best.run.played));
        similar_failure(cut, problem).unwrap_or(best)
    }
}

/// Returns true if the runs with this problem take long, and show nothing new when they are repeated.
fn is_slow(problem: &Problem) -> bool {
    match problem {
        Problem::Program { fault, .. } => {
            matches!(fault.kind, Fault::LATE | Fault::TOO_MUCH_MEMORY | Fault::TOO_MUCH_OUTPUT)
        }
        _ => matches!(problem, Problem::Storm(_) | Problem::Endless { .. }),
    }
}

/// Returns the failure of a run, if its problem is of the same kind as the original one.
fn similar_failure(run: Answered, original: &Problem) -> Option<Failure> {
    let problem = run.played.problem.clone().filter(|found| found.kind() == original.kind())?;
    Some(Failure { run, problem, difference: None })
}

/// Returns the scenario of a failed run with one last step, right after the failure, in place of the steps that did not
/// happen.
fn until_failure(played: &Played) -> Scenario {
    let mut scenario = played.scenario.clone();
    scenario.steps.truncate(played.steps);

    let next_millisecond = Time::millis(played.end.0 / 1_000 + 1);
    let actions = Vec::from([Action::Expect { predicate: Predicate::Safe, within: None }]);
    scenario.steps.push(Step { trigger: Trigger::At(next_millisecond), actions });
    scenario
}

/// Describes the first answer that differs between two runs of the same scenario.
pub fn difference(first: &Answered, second: &Answered) -> Option<String> {
    let steps = |run: &Answered| -> Vec<Record> { run.played.records.iter().filter_map(deterministic_step).collect() };
    let (first_steps, second_steps) = (steps(first), steps(second));
    let index = first_steps.iter().zip(&second_steps).position(|(one, other)| one != other)?;

    let What::Step { server, input, .. } = &first_steps[index].what else { return None };
    let What::Step { input: second_input, .. } = &second_steps[index].what else { return None };
    if input != second_input {
        return None;
    }

    Some(format!(
        "The program is not deterministic: {server} answered the same input in two ways. Possible causes are random \
         numbers, the clock, threads, and the order of a map.\n    input:  {}\n    first:  {}\n    second: {}",
        protocol::shown(&protocol::line_without_context(input), protocol::MAX_SHOWN_LINE),
        protocol::shown(first.answers.get(index)?, MAX_SHOWN_ANSWER),
        protocol::shown(second.answers.get(index)?, MAX_SHOWN_ANSWER)
    ))
}

/// Returns the record of a step without what a program only shows to a person, which may differ between two runs.
fn deterministic_step(record: &Record) -> Option<Record> {
    let What::Step { server, input, answer } = record.what.clone() else { return None };
    let answer = answer.map(|answer| Answer { printed: Vec::new(), fields: Vec::new(), sources: Vec::new(), ..answer });
    Some(Record { at: record.at, what: What::Step { server, input, answer } })
}
