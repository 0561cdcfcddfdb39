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

/// The bytes of a value that is short enough to be shown whole.
const SHORT: usize = 100;

/// A record for the story of a run.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct ReadableRecord {
    /// The record, with [readable values](readable_value).
    pub record: Record,
    /// The program's own log lines of this step.
    pub printed: Vec<String>,
}

/// Returns the records of a run, without the wake-ups in which a program did nothing and printed nothing.
pub fn readable(run: &Answered) -> Vec<ReadableRecord> {
    let (mut lines, mut reports) = (run.answers.iter(), BTreeMap::<ServerId, Report>::new());
    let of_record = |mut record: Record| {
        let What::Step { server, input, answer } = &mut record.what else {
            return Some(ReadableRecord { record, printed: Vec::new() });
        };
        let printed = lines.next().map(|line| protocol::printed(line)).unwrap_or_default();
        let mut values = Vec::new();
        if let Some(answer) = answer {
            let report = reports.entry(*server).or_default();
            let before = report.clone();
            report.update(&answer.report);
            let is_idle = *report == before && answer.effects.is_empty() && answer.note.is_none() && printed.is_empty();
            if is_idle && matches!(input, Input::Timer(timer) if &**timer == WAKE) {
                return None;
            }
            for effect in &mut answer.effects {
                match effect {
                    Effect::Send { body, .. } => values.push(body),
                    Effect::Write { data, .. } => values.extend(data.iter_mut().filter_map(|(_, new)| new.as_mut())),
                    _ => {}
                }
            }
        }
        *input = readable_input(input);
        values.into_iter().for_each(|value| *value = readable_value(value).into());
        Some(ReadableRecord { record, printed })
    };
    run.played.records.iter().cloned().filter_map(of_record).collect()
}

/// Returns an input with readable values.
pub(crate) fn readable_input(input: &Input) -> Input {
    let mut input = input.clone();
    match &mut input {
        Input::Message { body, .. } => *body = readable_value(body).into(),
        Input::Start(start) => start.disk.iter_mut().for_each(|(_, value)| *value = readable_value(value).into()),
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
    if fields.iter().map(|(name, value)| name.len() + value.len() + ":,".len()).sum::<usize>() >= SHORT {
        let is_long = |value: &str| value.starts_with(['[', '{', '"']);
        fields
            .sort_by_key(|(name, value)| (name != "\"type\"", !name.eq_ignore_ascii_case("\"term\""), is_long(value)));
    }
    let fields: Vec<String> = fields.iter().map(|(name, value)| format!("{name}:{value}")).collect();
    format!("{{{}}}", fields.join(","))
}
