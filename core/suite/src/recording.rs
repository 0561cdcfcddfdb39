//! The recording of a run with programs: its scenario, and each input with its answer, as lines of JSON among the events
//! of the run. It opens like any other run, although no program is there.
//!
//! An input has no context here: the scenario determines it.

use alloc::borrow::ToOwned;
use alloc::collections::VecDeque;
use alloc::format;
use alloc::string::{String, ToString};

use raft_core::{ServerId, Time};
use raft_sim_engine::programs::checks::Problem;
use raft_sim_scenario::programs::answers::Answers;
use raft_sim_scenario::programs::contract::{Answer, Fault, Input, OF_RUN as EVENTS, Programs};
use raft_sim_scenario::programs::extensions::{ExtendedReply, InputContext};
use raft_sim_scenario::{Scenario, format as text_of, parse, units};
use serde_json::{Value, json};

use super::protocol;
use super::run::{Played, Until, play_on};

/// The fault of a program whose recorded inputs are others.
const OTHER_INPUT: &str = "other input";

/// Returns the first line of a recording.
pub fn first_line(scenario: &Scenario) -> String {
    json!({"event": EVENTS[0], "protocol": protocol::VERSION, "scenario": text_of(scenario)}).to_string()
}

/// Returns the line of an input. `answer` is the line of the program; without one, the program failed.
pub fn step_line(at: Time, server: ServerId, input: &Input, answer: Option<&str>) -> String {
    let place = format!(r#""event":"{}","t":{},"server":"{server}""#, EVENTS[1], protocol::millis(at));
    let answer = answer.map(|answer| format!(r#","answer":{answer}"#)).unwrap_or_default();
    format!(r#"{{{place},"input":{}{answer}}}"#, protocol::line(input))
}

/// Returns the last line of a recording that `raftlab play` sends for a failed lab. It names a line of the code.
#[doc(hidden)]
pub fn diagnosis_line(text: &str) -> String {
    json!({"event": "diagnosis", "text": text}).to_string()
}

/// Returns the text of this line, if a recording has it.
#[doc(hidden)]
pub fn diagnosis(recording: &str) -> Option<String> {
    let line: Value = serde_json::from_str(recording.lines().next_back()?).ok()?;
    line["text"].as_str().filter(|_| line["event"] == "diagnosis").map(String::from)
}

/// Reads a recording and plays it once. Returns `None` for other files, and for a recording whose run has another course
/// in this version.
pub fn read(text: &str) -> Option<Played> {
    let mut lines = text.trim_start_matches('\u{feff}').lines();
    let first = lines.next().filter(|line| line.starts_with('{') && line.contains("\"run\""))?;
    let first: Value = serde_json::from_str(first).ok()?;
    let scenario = first.get("scenario").filter(|_| first["event"] == EVENTS[0])?;
    let scenario = parse(scenario.as_str()?).ok()?.scenario;
    let (mut recorded, mut last) = (RecordedPrograms::default(), Time::ZERO);
    for line in lines {
        let mut line: Value = serde_json::from_str(line).ok()?;
        match line["event"].as_str()? {
            "step" => {
                // The time is in milliseconds, with up to three decimals.
                last = units::time(&format!("{}ms", line["t"])).unwrap_or(last);
                let input = line["input"].take().to_string();
                let answer = line.get("answer").map(ToString::to_string);
                recorded.steps.push_back((line["server"].as_str()?.to_owned(), input, answer));
            }
            "problem" => recorded.problem = line["text"].as_str()?.to_owned(),
            _ => {}
        }
    }

    // A recording does not name its version, so only a replay tells which clients it had.
    for programs in [Answers::none(), Answers::with_looping_clients()] {
        let mut recorded = recorded.clone();
        let played = play_on(&Scenario { programs, ..scenario.clone() }, &mut Until(last), &mut recorded);
        if !recorded.is_other {
            return Some(played);
        }
    }
    None
}

/// Returns the scenario of a recorded run, without the steps that come after its problem.
pub fn shown(played: Played) -> Scenario {
    let Played { mut scenario, problem, steps, .. } = played;
    if problem.is_some_and(|problem| !matches!(problem, Problem::Expected { .. })) {
        scenario.steps.truncate(steps);
    }
    scenario
}

/// The programs of a recording.
#[derive(Clone, Default)]
struct RecordedPrograms {
    /// The server, the input and the answer of each step.
    steps: VecDeque<(String, String, Option<String>)>,
    problem: String,
    is_other: bool,
}

impl Programs for RecordedPrograms {
    fn step(&mut self, server: ServerId, input: &Input) -> Result<Answer, Fault> {
        self.extended_step(server, input, InputContext::default()).map(|extended| extended.answer)
    }

    fn extended_step(&mut self, server: ServerId, input: &Input, _: InputContext) -> ExtendedReply {
        let asked = serde_json::from_str::<Value>(&protocol::line(input)).unwrap_or_default().to_string();
        let step = self.steps.pop_front().filter(|(of, known, _)| *of == server.to_string() && *known == asked);
        let Some((_, _, answer)) = step else {
            self.is_other = true;
            return Err(Fault { kind: OTHER_INPUT, text: String::new() });
        };
        let is_start = matches!(input, Input::Start(_));
        answer.and_then(|answer| protocol::extended_answer(&answer, is_start).ok()).ok_or_else(|| {
            let text = self.problem.strip_prefix(&format!("{server}: ")).unwrap_or(&self.problem);
            Fault { kind: "recorded", text: text.to_owned() }
        })
    }

    fn stop(&mut self, _server: ServerId) {}
}
