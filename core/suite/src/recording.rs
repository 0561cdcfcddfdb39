//! The recording of a run with programs. It opens like any other run, although no program is there.
//!
//! Each line is a JSON object. The first one has the scenario, and each *step* has one input with its answer. The
//! other lines are events of the run. To read a recording, the scenario is played again with the recorded answers.
//!
//! A step has no [`InputContext`], because the scenario determines it.

use alloc::borrow::ToOwned;
use alloc::collections::VecDeque;
use alloc::format;
use alloc::string::{String, ToString};

use raft_core::{ServerId, Time};
use raft_sim_engine::programs::checks::Problem;
use raft_sim_scenario::programs::answers::Answers;
use raft_sim_scenario::programs::contract::{Fault, Input, OF_RUN, Programs, Reply};
use raft_sim_scenario::programs::extensions::InputContext;
use raft_sim_scenario::{Scenario, format as text_of, parse, units};
use serde_json::{Value, json};

use super::protocol;
use super::run::{Played, Until, play_with_watch};
use super::watch::{Watch, with_implied_check};

/// The `event` of the first line.
const RUN_EVENT: &str = OF_RUN[0];
const STEP_EVENT: &str = OF_RUN[1];

const BYTE_ORDER_MARK: char = '\u{feff}';

/// The kind of fault for an input that differs from the recorded one.
const OTHER_INPUT: &str = "other input";

/// Returns the first line of a recording.
pub fn first_line(scenario: &Scenario) -> String {
    json!({"event": RUN_EVENT, "protocol": protocol::VERSION, "scenario": text_of(&scenario.as_played())}).to_string()
}

/// Returns the line of an input. `answer` is the line of the program; without one, the program failed.
pub fn step_line(at: Time, server: ServerId, input: &Input, answer: Option<&str>) -> String {
    let header = format!(r#""event":"{STEP_EVENT}","t":{},"server":"{server}""#, protocol::millis(at));
    let answer = answer.map(|answer| format!(r#","answer":{answer}"#)).unwrap_or_default();
    format!(r#"{{{header},"input":{}{answer}}}"#, protocol::line_without_context(input))
}

/// Returns the last line of a recording that `raftlab play` sends for a failed lab. It names a line of the code.
pub fn diagnosis_line(text: &str) -> String {
    json!({"event": "diagnosis", "text": text}).to_string()
}

/// Returns the text of the [`diagnosis_line`], if a recording ends with one.
pub fn diagnosis(recording: &str) -> Option<String> {
    let line: Value = serde_json::from_str(recording.lines().next_back()?).ok()?;
    if line["event"] != "diagnosis" {
        return None;
    }
    line["text"].as_str().map(String::from)
}

/// Reads a recording and replays it. Returns `None` for other files, and if the programs would get other inputs in this
/// version.
pub fn read(text: &str) -> Option<Played> {
    let mut lines = text.trim_start_matches(BYTE_ORDER_MARK).lines();
    let scenario = read_scenario(lines.next()?)?;

    let mut recorded = RecordedPrograms::default();
    for line in lines {
        recorded.add_line(line)?;
    }

    // Up to version 0.1.9, clients kept following redirects to an outdated leader. A recording does not name the
    // version of the simulator, so only a replay tells which clients it had.
    for programs in [Answers::none(), Answers::with_looping_clients()] {
        let scenario = Scenario { programs, ..scenario.clone() };
        let Some(watched) = recorded.replay(&scenario, Some(Watch::of(&scenario))) else { continue };
        if watched.unused_steps == 0 {
            return Some(watched.played);
        }

        // An earlier version had fewer checks, and went on after an answer that now fails. Its recording opens whole.
        let unwatched = recorded.replay(&scenario, None).filter(|replay| replay.unused_steps < watched.unused_steps);
        return Some(unwatched.unwrap_or(watched).played);
    }
    None
}

/// Reverses [`first_line`].
fn read_scenario(line: &str) -> Option<Scenario> {
    // Most other files are refused without parsing them.
    if !line.starts_with('{') || !line.contains("\"run\"") {
        return None;
    }

    let line: Value = serde_json::from_str(line).ok()?;
    if line["event"] != RUN_EVENT {
        return None;
    }
    Some(with_implied_check(parse(line["scenario"].as_str()?).ok()?.scenario))
}

/// Returns the scenario of a recorded run, without the steps after its problem. After a failed expectation, all stay.
pub fn shown(played: Played) -> Scenario {
    let Played { mut scenario, problem, steps, .. } = played;
    if problem.is_some_and(|problem| !matches!(problem, Problem::Expected { .. })) {
        scenario.steps.truncate(steps);
    }
    scenario
}

/// A substitute for the programs, which gives their recorded answers in order.
#[derive(Clone, Default)]
struct RecordedPrograms {
    /// The steps that are not replayed yet.
    steps: VecDeque<RecordedStep>,
    /// The time of the last step.
    end: Time,
    /// The message with which the run failed; empty if it passed.
    problem: String,
    /// True once the replay has asked for another step than the next recorded one.
    has_diverged: bool,
}

#[derive(Clone)]
struct RecordedStep {
    server: String,
    /// JSON, as [`Value`] prints it.
    input: String,
    /// `None` if the program failed.
    answer: Option<String>,
}

/// A run with the recorded answers.
struct Replay {
    played: Played,
    /// The number of recorded steps after its end.
    unused_steps: usize,
}

impl RecordedPrograms {
    /// Plays a scenario with these answers. Returns `None` if it asks for other ones.
    fn replay(&self, scenario: &Scenario, watch: Option<Watch>) -> Option<Replay> {
        let mut programs = self.clone();
        let played = play_with_watch(scenario, &mut Until(self.end), &mut programs, watch);
        (!programs.has_diverged).then_some(Replay { played, unused_steps: programs.steps.len() })
    }

    /// Stores a step or the problem, and skips other events. Returns `None` for a malformed line.
    fn add_line(&mut self, line: &str) -> Option<()> {
        let line: Value = serde_json::from_str(line).ok()?;
        match line["event"].as_str()? {
            STEP_EVENT => {
                // The time is in milliseconds, with up to three decimals.
                self.end = units::time(&format!("{}ms", line["t"])).unwrap_or(self.end);
                self.steps.push_back(RecordedStep {
                    server: line["server"].as_str()?.to_owned(),
                    input: line["input"].to_string(),
                    answer: line.get("answer").map(ToString::to_string),
                });
            }
            "problem" => self.problem = line["text"].as_str()?.to_owned(),
            _ => {}
        }
        Some(())
    }
}

impl Programs for RecordedPrograms {
    fn step(&mut self, server: ServerId, input: &Input, _: InputContext) -> Reply {
        // Printing both inputs through `Value` makes their texts comparable.
        let input_json =
            serde_json::from_str::<Value>(&protocol::line_without_context(input)).unwrap_or_default().to_string();
        let step = match self.steps.pop_front() {
            Some(step) if step.server == server.to_string() && step.input == input_json => step,
            _ => {
                self.has_diverged = true;
                return Err(Fault { kind: OTHER_INPUT, text: String::new() });
            }
        };

        let is_start = matches!(input, Input::Start(_));
        if let Some(line) = &step.answer
            && let Ok(answer) = protocol::answer(line, is_start)
        {
            return Ok(answer);
        }

        // The program failed here. `Problem` adds the name of the server to the text again.
        let text = self.problem.strip_prefix(&format!("{server}: ")).unwrap_or(&self.problem);
        Err(Fault { kind: "recorded", text: text.to_owned() })
    }

    fn stop(&mut self, _server: ServerId) {}
}
