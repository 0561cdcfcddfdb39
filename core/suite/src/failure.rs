//! A failed run of a program: its recording, the shortest scenario that still fails, and answers that differ between two
//! runs.

use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

use raft_core::Time;
use raft_sim_engine::programs::checks::Problem;
use raft_sim_scenario::{Action, Predicate, Scenario, Step, Trigger};
use serde_json::json;

use super::protocol;
use super::recording;
use super::records::{Record, What};
use super::run::Played;
use super::shorten::shorten;

/// The most runs to shorten a failure.
const MOST_RUNS: usize = 400;

/// The kinds of problems whose runs take long. To repeat such a run again and again shows nothing new.
const SLOW: [&str; 5] = ["no answer", "too much memory", "too much output", "no rest", "too many inputs"];

/// A run that is over, with the lines of all answers.
#[derive(Clone, Debug)]
pub struct Answered {
    /// The run.
    pub played: Played,
    /// The answers of the programs, in their order.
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
                let said = answer.as_ref().and_then(|_| answers.next());
                lines.push(recording::step_line(*at, *server, input, said.map(String::as_str)));
            }
        }
        let problem = self.played.problem.as_ref();
        lines.extend(problem.map(|problem| json!({"event": "problem", "text": problem.to_string()}).to_string()));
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
        let is_expected = matches!(problem, Problem::Expected { .. });
        let is_slow = SLOW.contains(&problem.kind());
        let scenario = if is_expected { self.played.scenario.clone() } else { until_failure(&self.played) };
        let difference = if is_slow { None } else { difference(self, &play(&scenario)) };
        let played = Played { scenario: scenario.clone(), ..self.played.clone() };
        let run = Answered { played, answers: self.answers.clone() };
        let mut best = Failure { run, problem: problem.clone(), difference };
        // A program with other answers in each run cannot be shortened. And each step of a fixed scenario belongs to the
        // condition that it expects.
        if is_slow || best.difference.is_some() || !is_search && is_expected {
            return best;
        }
        let mut fails_alike = |scenario: &Scenario| {
            let run = play(scenario);
            let problem = run.played.problem.clone().filter(|found| found.kind() == problem.kind())?;
            Some(Failure { run, problem, difference: None })
        };
        let attempt = |scenario: &Scenario| goes_on() && fails_alike(scenario).map(|shorter| best = shorter).is_some();
        shorten(&scenario, problem, MOST_RUNS, attempt);
        if is_expected { best } else { fails_alike(&until_failure(&best.run.played)).unwrap_or(best) }
    }
}

/// Returns the scenario of a failed run with one last step, right after the failure, in place of the steps that did not
/// happen.
fn until_failure(played: &Played) -> Scenario {
    let mut scenario = played.scenario.clone();
    scenario.steps.truncate(played.steps);
    let actions = Vec::from([Action::Expect { predicate: Predicate::Safe, within: None }]);
    scenario.steps.push(Step { trigger: Trigger::At(Time::millis(played.end.0 / 1_000 + 1)), actions });
    scenario
}

/// Describes the first answer that differs between two runs of the same scenario.
pub fn difference(first: &Answered, second: &Answered) -> Option<String> {
    let steps = |run: &Answered| -> Vec<Record> {
        run.played.records.iter().filter(|record| matches!(record.what, What::Step { .. })).cloned().collect()
    };
    let (first_steps, second_steps) = (steps(first), steps(second));
    let place = first_steps.iter().zip(&second_steps).position(|(one, other)| one != other)?;
    let (What::Step { server, input, .. }, What::Step { input: same, .. }) =
        (&first_steps[place].what, &second_steps[place].what)
    else {
        return None;
    };
    let (one, other) = (first.answers.get(place)?, second.answers.get(place)?);
    (input == same).then(|| {
        format!(
            "The program is not deterministic: {server} answered the same input in two ways. Possible causes are random \
             numbers, the clock, threads, and the order of a map.\n    input:  {}\n    first:  {}\n    second: {}",
            protocol::shown(&protocol::line(input), 300),
            protocol::shown(one, 600),
            protocol::shown(other, 600)
        )
    })
}
