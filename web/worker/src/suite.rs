//! A reader's program as the servers of a run, and the stages of the test suite, one test after another. They are the
//! same as those of `raftlab test`.

use std::collections::VecDeque;

use raft_core::{ServerId, Time};
use raft_sim::programs::expected::expected;
use raft_sim::programs::failure::Answered;
use raft_sim::programs::run::{Director, Until, play_on};
use raft_sim::programs::schedule::Schedule;
use raft_sim::programs::stages::{STAGES, Stage};
use raft_sim::programs::{Answer, Fault, Feature, Input, Programs, protocol, refused};
use raft_sim::scenario::{Scenario, parse};

/// The seeds of each search. `raftlab test` tries more.
const SEEDS: u64 = 10;

/// The connection to the programs of a cluster: lines of JSON.
pub trait Lines {
    /// Gives a line to the program of a server, and returns its answer. A start ends the program before.
    fn ask(&mut self, server: ServerId, line: &str, starts: bool) -> Result<String, Fault>;
    /// Ends the program of a server.
    fn end(&mut self, server: ServerId);
}

/// The programs of one run, with the lines of their answers.
struct Cluster<'a> {
    lines: &'a mut dyn Lines,
    answers: Vec<String>,
}

impl Programs for Cluster<'_> {
    fn step(&mut self, server: ServerId, input: &Input) -> Result<Answer, Fault> {
        let line = protocol::line(input);
        let text = self.lines.ask(server, &line, matches!(input, Input::Start(_))).map_err(|fault| Fault {
            text: format!("{}\n    input:  {}", fault.text, protocol::shown(&line, 300)),
            ..fault
        })?;
        let answer = protocol::answer_to(input, &text);
        self.answers.push(text);
        answer
    }

    fn stop(&mut self, server: ServerId) {
        self.lines.end(server);
    }
}

fn run(scenario: &Scenario, director: &mut dyn Director, lines: &mut dyn Lines) -> Answered {
    let mut cluster = Cluster { lines, answers: Vec::new() };
    let played = play_on(scenario, director, &mut cluster);
    Answered { played, answers: cluster.answers }
}

/// Plays a scenario up to a time and returns the recording.
pub fn play(text: &str, until: Time, lines: &mut dyn Lines) -> Result<String, String> {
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

/// The result of a test.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Verdict {
    /// The program passed.
    Passed,
    /// The test was not possible, for this reason.
    Skipped(String),
    /// The program made a mistake.
    Failed {
        /// The problem, and what Raft does instead.
        problem: String,
        /// The shortest run that shows it. It is empty if the program never answered.
        recording: String,
    },
}

/// A test that is over.
pub struct Test {
    /// The stage.
    pub stage: &'static Stage,
    /// The title. It is empty if the whole stage is skipped.
    pub title: String,
    /// The result.
    pub verdict: Verdict,
    /// True if no test of this stage follows.
    pub is_last: bool,
}

/// A test that waits.
enum Task {
    Fixed(Box<Scenario>),
    Search,
    /// The stage needs this optional input.
    Skip(Feature),
}

/// The test suite.
///
/// The fixed scenarios of all stages come before the searches: together they take about as long as one search, and they
/// find most mistakes. A failure ends its stage and the later ones, which need it. The earlier stages go on.
#[derive(Default)]
pub struct Suite {
    /// Each test with the place of its stage. The first run shows which ones the program can take.
    tasks: Option<VecDeque<(usize, Task)>>,
}

impl Suite {
    /// Runs the next test. `has_time` ends the search for a shorter run, and is first called when this search begins.
    pub fn next(&mut self, lines: &mut dyn Lines, has_time: &dyn Fn() -> bool) -> Option<Test> {
        let first = || tasks(&run(&Scenario::default(), &mut Until(Time::ZERO), lines).played.supports);
        let tasks = self.tasks.get_or_insert_with(first);
        let (place, task) = tasks.pop_front()?;
        let stage = &STAGES[place];
        let (title, verdict) = match task {
            Task::Fixed(scenario) => {
                let run = run(&scenario, &mut Until(Time::ZERO), lines);
                (scenario.title, judge(&run, false, lines, has_time))
            }
            Task::Search => search(stage, lines, has_time),
            Task::Skip(feature) => {
                (String::new(), Verdict::Skipped(format!("the program does not support \"{}\"", feature.name())))
            }
        };
        if matches!(verdict, Verdict::Failed { .. }) {
            tasks.retain(|(of, _)| *of < place);
        }
        Some(Test { stage, title, verdict, is_last: tasks.iter().all(|(of, _)| *of != place) })
    }
}

/// Returns the tests of a program with these optional inputs, in their order.
fn tasks(supports: &[Feature]) -> VecDeque<(usize, Task)> {
    let (mut fixed, mut searches) = (VecDeque::new(), Vec::new());
    for (place, stage) in STAGES.iter().enumerate() {
        match stage.needs.iter().find(|feature| !supports.contains(feature)) {
            Some(feature) => fixed.push_back((place, Task::Skip(*feature))),
            None => {
                fixed.extend(stage.scenarios().map(|scenario| (place, Task::Fixed(Box::new(scenario)))));
                searches.push((place, Task::Search));
            }
        }
    }
    fixed.extend(searches);
    fixed
}

/// Searches for a failure with random faults. Returns the title of the test and its result.
fn search(stage: &Stage, lines: &mut dyn Lines, has_time: &dyn Fn() -> bool) -> (String, Verdict) {
    for seed in 1..=SEEDS {
        let title = format!("random faults, seed {seed}");
        let (scenario, mut schedule) = Schedule::new(&title, seed, stage.faults);
        let run = run(&scenario, &mut schedule, lines);
        if run.fails() {
            return (title, judge(&run, true, lines, has_time));
        }
    }
    (format!("random faults, seeds 1 to {SEEDS}"), Verdict::Passed)
}

fn judge(first: &Answered, is_search: bool, lines: &mut dyn Lines, has_time: &dyn Fn() -> bool) -> Verdict {
    let Some(problem) = &first.played.problem else { return Verdict::Passed };
    if problem.is_of_scenario() {
        return Verdict::Skipped(problem.to_string());
    }
    if first.is_silent() {
        return Verdict::Failed { problem: problem.to_string(), recording: String::new() };
    }
    let mut play = |scenario: &Scenario| run(scenario, &mut Until(Time::ZERO), lines);
    let found = first.shortened(problem, is_search, &mut play, has_time);
    let raft = expected(&found.problem).map(|raft| format!("\nRaft does this instead: {}", String::from(raft)));
    let problem = found.difference.unwrap_or_else(|| format!("{}{}", found.problem, raft.unwrap_or_default()));
    Verdict::Failed { problem, recording: found.run.recording() }
}
