//! A run as a person reads it: with the log lines of each step, and without what only the programs need.

use alloc::borrow::ToOwned;
use alloc::collections::BTreeMap;
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

use raft_core::ServerId;
use raft_sim_scenario::programs::contract::{Effect, Input, Report};
use raft_sim_scenario::programs::extensions::WAKE;
use serde_json::Value;

use super::failure::Answered;
use super::protocol;
use super::records::{Record, What};

/// The field of a message or of a written value that is carried and not shown.
const OPAQUE: &str = "opaque";

/// The length in bytes from which a story may cut off a value.
const LONG_VALUE: usize = 100;

/// A record for the story of a run.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ReadableRecord {
    /// The record, with [readable values](readable_value).
    pub record: Record,
    /// The program's own log lines of this step.
    pub printed: Vec<String>,
}

/// Returns the records of a run, without the wake-ups in which a program did nothing and printed nothing.
pub fn readable(run: &Answered) -> Vec<ReadableRecord> {
    let mut answer_lines = run.answers.iter();
    let mut reports: BTreeMap<ServerId, Report> = BTreeMap::new();
    let mut records = Vec::new();
    for mut record in run.played.records.iter().cloned() {
        let What::Step { server, input, answer } = &mut record.what else {
            records.push(ReadableRecord { record, printed: Vec::new() });
            continue;
        };
        let printed = answer_lines.next().map(|line| protocol::printed(line)).unwrap_or_default();

        if let Some(answer) = answer {
            let report = reports.entry(*server).or_default();
            let before = report.clone();
            report.update(&answer.report);

            let is_wake = matches!(input, Input::Timer(timer) if &**timer == WAKE);
            let is_idle = *report == before && answer.effects.is_empty() && answer.note.is_none() && printed.is_empty();
            if is_wake && is_idle {
                continue;
            }
            make_readable(&mut answer.effects);
        }

        *input = readable_input(input);
        records.push(ReadableRecord { record, printed });
    }
    records
}

fn make_readable(effects: &mut [Effect]) {
    for effect in effects {
        match effect {
            Effect::Send { body, .. } => *body = readable_value(body).into(),
            Effect::Write { data, .. } => {
                for value in data.iter_mut().filter_map(|(_, value)| value.as_mut()) {
                    *value = readable_value(value).into();
                }
            }
            _ => {}
        }
    }
}

/// Returns an input with readable values.
pub(crate) fn readable_input(input: &Input) -> Input {
    let mut input = input.clone();
    match &mut input {
        Input::Message { body, .. } => *body = readable_value(body).into(),
        Input::Start(start) => {
            for (_, value) in &mut start.disk {
                *value = readable_value(value).into();
            }
        }
        _ => {}
    }
    input
}

/// Returns the JSON of a message or of a written value without its field `opaque`. A long object begins with its type,
/// its term and its short fields, because a story cuts off its end.
pub fn readable_value(json: &str) -> String {
    let Ok(Value::Object(mut object)) = serde_json::from_str(json) else { return json.to_owned() };
    object.remove(OPAQUE);
    let mut fields: Vec<(String, String)> =
        object.into_iter().map(|(name, value)| (Value::from(name).to_string(), value.to_string())).collect();

    let length: usize = fields.iter().map(|(name, value)| name.len() + value.len() + ":,".len()).sum();
    if length >= LONG_VALUE {
        fields.sort_by_key(|(name, value)| {
            let is_type = name == "\"type\"";
            let is_term = name.eq_ignore_ascii_case("\"term\"");
            let can_be_long = value.starts_with(['[', '{', '"']);
            (!is_type, !is_term, can_be_long)
        });
    }

    let fields: Vec<String> = fields.iter().map(|(name, value)| format!("{name}:{value}")).collect();
    format!("{{{}}}", fields.join(","))
}
