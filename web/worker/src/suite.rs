//! A reader's program as the servers of a run, and the stages of the test suite, one test after another. They are the
//! same as those of `raftlab test`.

use std::collections::VecDeque;
use std::ops::Range;

use raft_core::{ServerId, Time};
use raft_sim_engine::programs::checks::Problem;
use raft_sim_scenario::programs::extensions::{ExtendedReply, InputContext};
use raft_sim_scenario::{Scenario, parse};
use raft_sim_suite::expected::expected;
use raft_sim_suite::failure::Answered;
use raft_sim_suite::run::{Director, Until, play_on};
use raft_sim_suite::runner::{Test, Verdict, reason_to_skip};
use raft_sim_suite::stages::STAGES;
use raft_sim_suite::{Answer, Fault, Feature, Input, Programs, protocol, refused};

/// The seeds of each search. `raftlab test` tries more.
const SEEDS: Range<u64> = 1..11;

/// The connection to the programs of a cluster: lines of JSON.
pub trait Lines {
    /// Gives a line to the program of a server, and returns its answer. A start ends the program before.
    fn ask(&self, server: ServerId, line: &str, starts: bool) -> Result<String, Fault>;
    /// Ends the program of a server.
    fn end(&self, server: ServerId);
}

/// The programs of one run, with the lines of their answers.
struct Cluster<'a> {
    lines: &'a dyn Lines,
    answers: Vec<String>,
}

impl Programs for Cluster<'_> {
    fn step(&mut self, server: ServerId, input: &Input) -> Result<Answer, Fault> {
        self.extended_step(server, input, InputContext::default()).map(|extended| extended.answer)
    }

    fn extended_step(&mut self, server: ServerId, input: &Input, context: InputContext) -> ExtendedReply {
        let line = protocol::extended_line(input, context);
        let text = self.lines.ask(server, &line, matches!(input, Input::Start(_))).map_err(|fault| Fault {
            text: format!("{}\n    input:  {}", fault.text, protocol::shown_input(input, context)),
            ..fault
        })?;
        let answer = protocol::extended_answer_to(input, context, &text);
        self.answers.push(text);
        answer
    }

    fn stop(&mut self, server: ServerId) {
        self.lines.end(server);
    }
}

fn run(scenario: &Scenario, director: &mut dyn Director, lines: &dyn Lines) -> Answered {
    let mut cluster = Cluster { lines, answers: Vec::new() };
    let played = play_on(scenario, director, &mut cluster);
    Answered { played, answers: cluster.answers }
}

/// Plays a scenario up to a time and returns the recording.
pub fn play(text: &str, until: Time, lines: &dyn Lines) -> Result<String, String> {
    let scenario = parse(text).map_err(|mistake| mistake.to_string())?.scenario;
    if let Some(refusal) = refused(&scenario) {
        return Err(refusal.reason);
    }
    let run = run(&scenario, &mut Until(until), lines);
    match &run.played.problem {
        // There is nothing to show.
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
    /// True if the program passed; nothing if the test was skipped.
    pub passed: Option<bool>,
    /// The problem and what Raft does instead, or the reason why the test was skipped.
    pub says: String,
    /// The shortest run that shows the problem, unless the program never answered.
    pub recording: Option<String>,
}

/// A test that waits, or the reason to skip its stage.
type PendingTest = Result<Test, String>;

/// The test suite.
///
/// The fixed scenarios of all stages come before the searches: together they take about as long as one search, and they
/// find most mistakes. A failure ends its stage and the later ones, which need it. The earlier stages go on.
#[derive(Default)]
pub struct Suite {
    /// Each test with the place of its stage. The first run shows which ones the program can take.
    tasks: Option<VecDeque<(usize, PendingTest)>>,
}

impl Suite {
    /// Runs the next test. `has_time` ends the search for a shorter run, and is first called when this search begins.
    pub fn next(&mut self, lines: &dyn Lines, has_time: &dyn Fn() -> bool) -> Option<Tested> {
        let first = || tasks(&run(&Scenario::default(), &mut Until(Time::ZERO), lines).played.supports);
        let tasks = self.tasks.get_or_insert_with(first);
        let (place, task) = tasks.pop_front()?;
        let (title, verdict) = match task {
            Ok(test) => {
                let play = |number| test.play(number, |scenario, director| run(scenario, director, lines));
                test.judge(test.runs().map(play), |run, problem, _| failure(&test, run, problem, lines, has_time))
            }
            Err(reason) => (String::new(), Verdict::Skipped { reason }),
        };
        let (passed, says, recording) = match verdict {
            Verdict::Failed((problem, recording)) => (Some(false), problem, recording),
            Verdict::Skipped { reason } => (None, reason, None),
            _ => (Some(true), String::new(), None),
        };
        if passed == Some(false) {
            tasks.retain(|(of, _)| *of < place);
        }
        let last = tasks.iter().all(|(of, _)| *of != place);
        Some(Tested { stage: STAGES[place].name.to_owned(), last, title, passed, says, recording })
    }
}

/// Returns the tests of a program with these optional inputs, in their order.
fn tasks(supports: &[Feature]) -> VecDeque<(usize, PendingTest)> {
    let (mut fixed, mut searches) = (VecDeque::new(), Vec::new());
    for (place, stage) in STAGES.iter().enumerate() {
        match reason_to_skip(stage, supports) {
            Some(reason) => fixed.push_back((place, Err(reason))),
            None => {
                fixed.extend(Test::fixed(stage).map(|test| (place, Ok(test))));
                searches.push((place, Ok(Test::search(stage, SEEDS))));
            }
        }
    }
    fixed.extend(searches);
    fixed
}

/// Shortens a failed run. Returns its problem and its recording.
fn failure(
    test: &Test,
    first: &Answered,
    problem: &Problem,
    lines: &dyn Lines,
    has_time: &dyn Fn() -> bool,
) -> (String, Option<String>) {
    if first.is_silent() {
        return (problem.to_string(), None);
    }
    let mut play = |scenario: &Scenario| run(scenario, &mut Until(Time::ZERO), lines);
    let found = first.shortened(problem, test.is_search(), &mut play, has_time);
    let raft = expected(&found.problem).map(|raft| format!("\nRaft does this instead: {}", String::from(raft)));
    let problem = found.difference.unwrap_or_else(|| format!("{}{}", found.problem, raft.unwrap_or_default()));
    (problem, Some(found.run.recording()))
}
