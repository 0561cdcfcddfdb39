//! Plays scenarios with a reader's program as their servers, and runs the tests of `raftlab test` one at a time.
//!
//! The tests are grouped into *stages*, each of which builds on the earlier ones. A stage has fixed scenarios, and one
//! *search*, which plays random faults with several seeds. A *recording* is a scenario with the program's answers.

use std::collections::VecDeque;
use std::ops::Range;

use raft_core::{ServerId, Time};
use raft_sim_engine::programs::checks::Problem;
use raft_sim_scenario::programs::extensions::InputContext;
use raft_sim_scenario::{Scenario, parse};
use raft_sim_suite::expected::expected;
use raft_sim_suite::failure::Answered;
use raft_sim_suite::run::{Director, Until, play_on};
use raft_sim_suite::runner::{CHOOSING_A_LEADER, Test, Verdict, reason_to_skip};
use raft_sim_suite::stages::STAGES;
use raft_sim_suite::{Fault, Input, Programs, Reply, protocol, refused};

/// The seeds of each search. `raftlab test` tries more.
const SEEDS: Range<u64> = 1..11;

/// The connection to the programs of a cluster: lines of JSON.
pub trait Connection {
    /// Sends a line to the program of a server, and returns its answer. With `starts`, the program restarts first.
    fn ask(&self, server: ServerId, line: &str, starts: bool) -> Result<String, Fault>;
    /// Ends the program of a server.
    fn end(&self, server: ServerId);
}

/// The programs of one run, with the lines of their answers.
struct Cluster<'a> {
    connection: &'a dyn Connection,
    answers: Vec<String>,
}

impl Programs for Cluster<'_> {
    fn step(&mut self, server: ServerId, input: &Input, context: InputContext) -> Reply {
        let line = protocol::line(input, context);
        let starts = matches!(input, Input::Start(_));
        let text = self.connection.ask(server, &line, starts).map_err(|fault| Fault {
            text: format!("{}\n    input:  {}", fault.text, protocol::shown_input(input, context)),
            ..fault
        })?;

        let answer = protocol::answer_to(input, context, &text);
        self.answers.push(text);
        answer
    }

    fn stop(&mut self, server: ServerId) {
        self.connection.end(server);
    }
}

fn run(scenario: &Scenario, director: &mut dyn Director, connection: &dyn Connection) -> Answered {
    let mut cluster = Cluster { connection, answers: Vec::new() };
    let played = play_on(scenario, director, &mut cluster);
    Answered { played, answers: cluster.answers }
}

/// Plays a scenario up to a time and returns the recording.
pub fn play(text: &str, until: Time, connection: &dyn Connection) -> Result<String, String> {
    let scenario = parse(text).map_err(|mistake| mistake.to_string())?.scenario;
    if let Some(refusal) = refused(&scenario) {
        return Err(refusal.reason);
    }

    let run = run(&scenario, &mut Until(until), connection);
    match &run.played.problem {
        // The program never answered, so there is no run to show.
        Some(problem) if run.is_silent() => Err(problem.to_string()),
        _ => Ok(run.recording()),
    }
}

/// A test that is over, as `worker.js` reads it.
#[cfg_attr(target_arch = "wasm32", wasm_bindgen::prelude::wasm_bindgen(getter_with_clone))]
pub struct Tested {
    /// The name of its stage.
    pub stage: String,
    /// True if no test of this stage follows.
    pub last: bool,
    /// The title. It is empty if the whole stage is skipped.
    pub title: String,
    /// True if the program passed; `None` if the test was skipped.
    pub passed: Option<bool>,
    /// The problem and what Raft does instead, or the reason why the test was skipped.
    pub says: String,
    /// The shortest run that shows the problem, unless the program never answered.
    pub recording: Option<String>,
}

struct PendingTest {
    /// The index in `STAGES`.
    stage_index: usize,
    /// The test, or the reason to skip the whole stage.
    test: Result<Test, String>,
}

/// The parts of [`Tested`] that describe a failure.
struct Failure {
    explanation: String,
    recording: Option<String>,
}

/// The test suite.
///
/// The fixed scenarios of all stages come before the searches: together they take about as long as one search, and they
/// find most mistakes. A failure ends its stage and the later ones, which need it. The earlier stages go on.
#[derive(Default)]
pub struct Suite {
    /// `None` before the first test.
    queue: Option<VecDeque<PendingTest>>,
}

impl Suite {
    /// Runs the next test; `None` after the last one. `has_time` limits the shortening of a failed run, and is first
    /// called when the shortening begins.
    pub fn next(&mut self, connection: &dyn Connection, has_time: &dyn Fn() -> bool) -> Option<Tested> {
        let queue = self.queue.get_or_insert_with(|| plan_tests(connection));
        let PendingTest { stage_index, test } = queue.pop_front()?;

        let (title, verdict) = match test {
            Ok(test) => run_test(&test, connection, has_time),
            Err(reason) => (String::new(), Verdict::Skipped { reason }),
        };
        if matches!(verdict, Verdict::Failed(_) | Verdict::NoChosenLeader { .. }) {
            queue.retain(|pending| pending.stage_index < stage_index);
        }

        let stage = STAGES[stage_index].name.to_owned();
        let last = queue.iter().all(|pending| pending.stage_index != stage_index);
        let tested = |passed, says, recording| Tested { stage, last, title, passed, says, recording };
        Some(match verdict {
            Verdict::Failed(failure) => tested(Some(false), failure.explanation, failure.recording),
            Verdict::Skipped { reason } => tested(None, reason, None),
            Verdict::NoChosenLeader { reason } => {
                tested(Some(false), format!("The test cannot choose its leader. {reason}\n{CHOOSING_A_LEADER}"), None)
            }
            Verdict::Passed => tested(Some(true), String::new(), None),
        })
    }
}

/// Returns the tests of a program, in their order.
fn plan_tests(connection: &dyn Connection) -> VecDeque<PendingTest> {
    // Starting the program shows which optional features it supports.
    let features = run(&Scenario::default(), &mut Until(Time::ZERO), connection).played.supports;

    let mut queue = VecDeque::new();
    let mut searches = Vec::new();
    for (stage_index, stage) in STAGES.iter().enumerate() {
        match reason_to_skip(stage, &features) {
            Some(reason) => queue.push_back(PendingTest { stage_index, test: Err(reason) }),
            None => {
                queue.extend(Test::fixed(stage).map(|test| PendingTest { stage_index, test: Ok(test) }));
                searches.push(PendingTest { stage_index, test: Ok(Test::search(stage, SEEDS)) });
            }
        }
    }

    queue.extend(searches);
    queue
}

/// Plays the runs of a test up to the first failure. Returns its title and its verdict.
fn run_test(test: &Test, connection: &dyn Connection, has_time: &dyn Fn() -> bool) -> (String, Verdict<Failure>) {
    let play = |number| test.play(number, |scenario, director| run(scenario, director, connection));
    test.judge(test.runs().map(play), |failed, problem, _| explain_failure(test, failed, problem, connection, has_time))
}

/// Shortens a failed run, and explains the problem of the shortest one.
fn explain_failure(
    test: &Test,
    failed: &Answered,
    problem: &Problem,
    connection: &dyn Connection,
    has_time: &dyn Fn() -> bool,
) -> Failure {
    if failed.is_silent() {
        return Failure { explanation: problem.to_string(), recording: None };
    }

    let mut play = |scenario: &Scenario| run(scenario, &mut Until(Time::ZERO), connection);
    let shortest = failed.shortened(problem, test.is_search(), &mut play, has_time);

    let advice = expected(&shortest.problem).map(|raft| format!("\nRaft does this instead: {}", String::from(raft)));
    let explanation =
        shortest.difference.unwrap_or_else(|| format!("{}{}", shortest.problem, advice.unwrap_or_default()));
    Failure { explanation, recording: Some(shortest.run.recording()) }
}
