//! The protocol with a program, version 1: one line of JSON for each input, and one line with the answer.
//!
//! `docs/test-protocol.md` is its reference. A test compares the examples there with this module.

mod fields;
mod values;

use alloc::borrow::ToOwned;
use alloc::format;
use alloc::string::{String, ToString};
use alloc::sync::Arc;
use alloc::vec::Vec;
use core::fmt::Display;
use core::ops::Range;

use raft_core::{Index, ServerId, Time};
use raft_sim_scenario::MessageKind;
use raft_sim_scenario::characters::without_escape_codes;
use raft_sim_scenario::programs::contract::{Answer, Effect, Fault, Feature, Input, Reply, Report, Start, Terms};
use raft_sim_scenario::programs::extensions::{Extensions, InputContext};
use serde_json::Value;

use super::readable::readable_input;
use fields::{Fields, mistake};
use values::{
    index, plain_text, plain_texts, role, server, server_or_null, string, term, text_pairs, timer_range,
    wake_time_or_null,
};

/// The version of the protocol.
pub const VERSION: u32 = 1;

/// The most characters of an input or an answer in an error, and of a note or a log line.
pub(crate) const MAX_SHOWN_LINE: usize = 300;

/// The most characters of the reason with which a program gives up.
const MAX_SHOWN_REASON: usize = 4_000;

/// The field of an answer with the program's log lines.
const PRINTED: &str = "printed";

/// Returns the line that a program gets for an input, without the newline.
pub fn line(input: &Input, context: InputContext) -> String {
    let InputContext { extensions, now, seed, starts, .. } = context;
    let plain = match input {
        _ if extensions.is_wake(input) => r#"{"type":"wake"}"#.to_owned(),
        _ if extensions.is_timeout(input) => r#"{"type":"timeout"}"#.to_owned(),
        _ => line_without_context(input),
    };

    match input {
        Input::Start(_) => with_fields(&plain, format_args!(r#""seed":{seed},"starts":{starts},"now":0"#)),
        _ if extensions.clock => with_fields(&plain, format_args!(r#""now":{}"#, millis(now))),
        _ => plain,
    }
}

/// Appends fields to the JSON of a non-empty object.
fn with_fields(object: &str, fields: impl Display) -> String {
    format!("{},{fields}}}", object.strip_suffix('}').unwrap_or(object))
}

/// Returns the line of an input for an error.
pub fn shown_input(input: &Input, context: InputContext) -> String {
    shown(&line(&readable_input(input), context), MAX_SHOWN_LINE)
}

/// Returns the line of an input without its context, and without the newline.
pub fn line_without_context(input: &Input) -> String {
    let text = |text: &str| Value::from(text).to_string();
    let servers = |all: &[ServerId]| {
        let numbers: Vec<String> = all.iter().map(|server| server.0.to_string()).collect();
        format!("[{}]", numbers.join(","))
    };

    match input {
        Input::Start(Start { server, voters, disk, election_timeout: Range { start, end }, heartbeat }) => {
            let disk: Vec<String> = disk.iter().map(|(key, value)| format!("{}:{value}", text(key))).collect();
            format!(
                r#"{{"type":"start","protocol":{VERSION},"server":{},"voters":{},"disk":{{{}}},"election_timeout":[{},{}],"heartbeat":{}}}"#,
                server.0,
                servers(voters),
                disk.join(","),
                millis(*start),
                millis(*end),
                millis(*heartbeat),
            )
        }
        Input::Message { from, body } => format!(r#"{{"type":"message","from":{},"message":{body}}}"#, from.0),
        Input::Timer(timer) => format!(r#"{{"type":"timer","timer":{}}}"#, text(timer)),
        Input::Written(id) => format!(r#"{{"type":"written","id":{id}}}"#),
        Input::Command { id, command } => format!(r#"{{"type":"command","id":{id},"command":{}}}"#, text(command)),
        Input::Read { id } => format!(r#"{{"type":"read","id":{id}}}"#),
        Input::Change { id, voters } => format!(r#"{{"type":"change","id":{id},"voters":{}}}"#, servers(voters)),
        Input::Snapshot { index, data } => {
            format!(r#"{{"type":"snapshot","index":{},"data":{}}}"#, index.0, text(data))
        }
    }
}

/// Returns a time in milliseconds.
pub(crate) fn millis(time: Time) -> String {
    match (time.0 / 1_000, time.0 % 1_000) {
        (whole, 0) => whole.to_string(),
        (whole, part) => format!("{whole}.{part:03}").trim_end_matches('0').to_string(),
    }
}

/// Reads an answer, which is that to [`Input::Start`] if `to_start` is true. The error names the wrong field, its value
/// and the valid form.
pub fn answer(line: &str, to_start: bool) -> Result<Answer, String> {
    let value = parse_line(line)?;
    let mut fields = Fields::of(None, &value, "an object such as {\"effects\":[]}")?;
    let mut answer = Answer::default();

    // The order of these reads decides which mistake is reported first, and how an error lists the valid fields.
    let effects = fields.required("effects", "a list of effects", Value::as_array)?;
    let effects = effects.iter().enumerate().map(|(position, value)| effect(position, value));
    answer.effects = effects.collect::<Result<_, _>>()?;
    answer.report = report(&mut fields)?;
    answer.note = fields.optional("note", "a text", plain_text)?.map(|note| shown(&note, MAX_SHOWN_LINE).into());

    let words = "a list with \"read\", \"change\", \"snapshot\", \"restart\", \"clock\" and \"timeout\"";
    if let Some((features, extensions)) = fields.optional("supports", words, supports)? {
        if !to_start {
            return Err("supports: only the answer to \"start\" has this field".to_owned());
        }
        answer.supports = features;
        answer.extensions = extensions;
    }

    let time = "a time in milliseconds, such as 362.5, or null";
    let values = "a list of names and values, such as [[\"votedFor\",\"2\"]]";
    let locations = "a list of names and places, such as [[\"votedFor\",\"raft.py:80\"]]";
    answer.wake = fields.optional("wake", time, wake_time_or_null)?.flatten();
    answer.printed = fields.optional(PRINTED, "a list of texts", log_lines)?.unwrap_or_default();
    answer.fields = fields.optional("fields", values, text_pairs)?.unwrap_or_default();
    answer.sources = fields.optional("sources", locations, text_pairs)?.unwrap_or_default();

    fields.deny_unknown("an answer")?;
    Ok(answer)
}

fn parse_line(line: &str) -> Result<Value, String> {
    serde_json::from_str(line).map_err(|error| {
        if error.is_eof() {
            String::from("the JSON does not end on this line. Write each answer as one line")
        } else {
            format!("this is not JSON ({error}). Write messages for yourself to standard error, not to standard output")
        }
    })
}

/// Reads the fields of an answer that describe the server's state.
fn report(fields: &mut Fields) -> Result<Report, String> {
    let first = fields.optional("log_first", "an index from 1", |value| index(value).filter(|index| index.0 > 0))?;
    let log = fields.optional("log", "a list of terms, such as [1,1,2]", |value| {
        value.as_array()?.iter().map(term).collect::<Option<Vec<_>>>()
    })?;

    Ok(Report {
        role: fields.optional("role", "\"follower\", \"pre-candidate\", \"candidate\" or \"leader\"", role)?,
        term: fields.optional("term", "a term, such as 3", term)?,
        vote: fields.optional("vote", "the number of a server, or null", server_or_null)?,
        log: log.map(|terms| Terms { first: first.unwrap_or(Index(1)), terms }),
    })
}

/// Reads the list `supports`, in which each word is a feature or an extension.
fn supports(value: &Value) -> Option<(Vec<Feature>, Extensions)> {
    let mut features = Vec::new();
    let mut extensions = Extensions::default();
    for word in value.as_array()? {
        match word.as_str()? {
            "clock" => extensions.clock = true,
            "timeout" => extensions.timeout = true,
            "lab" => extensions.lab = true,
            word => features.push(Feature::ALL.iter().find(|(_, name)| *name == word)?.0),
        }
    }
    Some((features, extensions))
}

/// Reads the answer of a program to an input. The fault names the mistake, the input and the answer.
pub fn answer_to(input: &Input, context: InputContext, text: &str) -> Reply {
    answer(text, matches!(input, Input::Start(_)))
        .map_err(|mistake| fault(&mistake, &shown_input(input, context), text))
}

/// Returns the fault of a line that is no answer: the program gives up, or the line has a mistake.
fn fault(mistake: &str, input: &str, line: &str) -> Fault {
    let value: Value = serde_json::from_str(line).unwrap_or_default();
    if let Some(reason) = value["fatal"].as_str() {
        return Fault { kind: "fatal", text: without_escape_codes(&shown(reason, MAX_SHOWN_REASON)) };
    }

    let answer = shown(line, MAX_SHOWN_LINE);
    let text = format!("The answer is malformed: {mistake}.\n    input:  {input}\n    answer: {answer}");
    Fault { kind: "malformed answer", text: without_escape_codes(&text) }
}

/// Returns the log lines in the line of an answer.
pub(crate) fn printed(line: &str) -> Vec<String> {
    let value: Value = serde_json::from_str(line).unwrap_or_default();
    let texts = log_lines(&value[PRINTED]).unwrap_or_default();
    texts.iter().flat_map(|text| text.lines()).map(String::from).collect()
}

/// Reads a list of texts, and cuts each long line in them.
fn log_lines(value: &Value) -> Option<Vec<Arc<str>>> {
    let cut = |text: &Arc<str>| {
        let lines: Vec<String> = text.split('\n').map(|line| shown(line, MAX_SHOWN_LINE)).collect();
        lines.join("\n").into()
    };
    Some(plain_texts(value)?.iter().map(cut).collect())
}

/// Adds log lines to the line of an answer, so that its recording has them.
pub fn with_printed(line: String, more: Vec<String>) -> String {
    if more.is_empty() {
        return line;
    }
    // Only a line that may have the field already needs to be parsed.
    if !line.contains(PRINTED) {
        return with_fields(&line, format_args!("\"{PRINTED}\":{}", Value::from(more)));
    }

    let Ok(Value::Object(mut answer)) = serde_json::from_str(&line) else { return line };
    answer.insert(PRINTED.into(), [printed(&line), more].concat().into());
    Value::from(answer).to_string()
}

/// Reads the effect at a position of the list `effects`.
fn effect(position: usize, value: &Value) -> Result<Effect, String> {
    let mut fields =
        Fields::of(Some(position), value, "an object such as {\"type\":\"stop_timer\",\"timer\":\"election\"}")?;
    let types = "\"send\", \"set_timer\", \"stop_timer\", \"write\", \"apply\", \"restore\", \"answer\" or \"reject\"";
    let name = fields.required("type", types, Value::as_str)?;

    // The valid forms of the fields that several effects have.
    let timer = "the name of a timer, such as \"election\"";
    let request = "the number of a request";
    let log_index = "an index from 1";
    let effect = match name {
        "send" => {
            let to = fields.required("to", "the number of a server, such as 2", server)?;
            let message = fields.required("message", "the message, any JSON", Some)?;
            let kind = message.get("type").and_then(Value::as_str).map(MessageKind::like);
            Effect::Send { to, kind, body: json(message) }
        }
        "set_timer" => Effect::SetTimer {
            timer: fields.required("timer", timer, string)?,
            after: fields.required(
                "ms",
                "milliseconds above 0, such as 50, or a range such as [150,300]",
                timer_range,
            )?,
        },
        "stop_timer" => Effect::StopTimer(fields.required("timer", timer, string)?),
        "write" => {
            let data = fields.required("data", "an object with the keys to write", Value::as_object)?;
            let text = |value: &Value| (!value.is_null()).then(|| json(value));
            let data = data.iter().map(|(key, value)| (key.as_str().into(), text(value))).collect();
            Effect::Write { id: fields.optional("id", "a number of your choice", Value::as_u64)?, data }
        }
        "apply" => Effect::Apply {
            index: fields.required("index", log_index, index)?,
            command: fields.required("command", "the command, as it came with \"command\"", string)?,
        },
        "restore" => Effect::Restore {
            index: fields.required("index", log_index, index)?,
            data: fields.required("data", "the data, as it came with \"snapshot\"", string)?,
        },
        "answer" => Effect::Answer(fields.required("id", request, Value::as_u64)?),
        "reject" => Effect::Reject {
            id: fields.required("id", request, Value::as_u64)?,
            leader: fields.optional("leader", "the number of a server, or null", server_or_null)?.flatten(),
        },
        _ => return Err(mistake(&fields.path("type"), types, value.get("type"))),
    };

    fields.deny_unknown(format_args!("\"{name}\""))?;
    Ok(effect)
}

/// Returns a value as JSON, with sorted keys: equal values have equal texts.
fn json(value: &Value) -> Arc<str> {
    serde_json::to_string(value).unwrap_or_default().into()
}

/// Returns the start of a text, for an error or a story.
pub fn shown(text: &str, max_chars: usize) -> String {
    match text.char_indices().nth(max_chars) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text.to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::values::LATEST_WAKE;
    use super::*;

    #[track_caller]
    fn check_mistake(line: &str, expected: &str) {
        assert_eq!(answer(line, false).expect_err("a mistake"), expected);
    }

    #[test]
    fn a_mistake_names_its_place_and_the_valid_form() {
        check_mistake("[]", "expected an object such as {\"effects\":[]}, found []");
        check_mistake("{\"effects\": [", "the JSON does not end on this line. Write each answer as one line");
        check_mistake("{}", "effects: this field is missing. Expected a list of effects");
        check_mistake(
            r#"{"effects":[{"type":"send","to":"S2","message":1}]}"#,
            "effects[0].to: expected the number of a server, such as 2, found \"S2\"",
        );
        check_mistake(
            r#"{"effects":[{"type":"answer","id":1},{"type":"reject","id":1,"leeder":2}]}"#,
            "effects[1].leeder: \"reject\" has no such field. Its fields are type, id, leader",
        );
        check_mistake(
            r#"{"effects":[{"type":"set_timer","timer":"election","ms":[300,150]}]}"#,
            "effects[0].ms: expected milliseconds above 0, such as 50, or a range such as [150,300], found [300,150]",
        );
        check_mistake(
            r#"{"effects":[{"type":"Send"}]}"#,
            "effects[0].type: expected \"send\", \"set_timer\", \"stop_timer\", \"write\", \"apply\", \"restore\", \"answer\" or \"reject\", found \"Send\"",
        );
        check_mistake(
            r#"{"effects":[],"role":"Leader"}"#,
            "role: expected \"follower\", \"pre-candidate\", \"candidate\" or \"leader\", found \"Leader\"",
        );
        check_mistake(r#"{"effects":[],"supports":[]}"#, "supports: only the answer to \"start\" has this field");
        check_mistake(
            r#"{"effects":[],"fields":[["votedFor",2]]}"#,
            "fields: expected a list of names and values, such as [[\"votedFor\",\"2\"]], found [[\"votedFor\",2]]",
        );
        let debug = answer("starting server 1", true).expect_err("no JSON");
        assert!(debug.contains("standard error"), "{debug}");
    }

    #[test]
    fn a_wake_up_is_never_early() {
        let cases = [("0", 0), ("-3", 0), ("12", 12_000), ("12.0", 12_000), ("1.25", 1_250), ("1.0001", 1_001)];
        for (text, micros) in
            cases.into_iter().chain([("1e30", LATEST_WAKE.0), ("18446744073709551615", LATEST_WAKE.0)])
        {
            let answer = answer(&format!(r#"{{"effects":[],"wake":{text}}}"#), false);
            assert_eq!(answer.map(|answer| answer.wake), Ok(Some(Time(micros))), "{text}");
        }
    }

    #[test]
    fn a_long_note_or_log_line_is_cut() {
        let long = "é".repeat(100_000);
        let line = format!(r#"{{"effects":[],"note":"{long}","printed":["short\n{long}"]}}"#);
        let cut = format!("{}…", "é".repeat(MAX_SHOWN_LINE));

        assert_eq!(answer(&line, false).expect("an answer").note.as_deref(), Some(&*cut));
        assert_eq!(printed(&line), ["short", &cut]);
    }

    #[test]
    fn times_are_in_milliseconds() {
        assert_eq!([Time::millis(50), Time(1_500), Time(20)].map(millis), ["50", "1.5", "0.02"]);
        assert_eq!(timer_range(&Value::from(1.5)), Some(Time(1_500)..Time(1_500)));
        assert_eq!(timer_range(&Value::from(50)), Some(Time(50_000)..Time(50_000)));
        assert_eq!(timer_range(&Value::from(50.0)), timer_range(&Value::from(50)));
        assert_eq!(timer_range(&Value::from(-50)), None);
        assert_eq!([0, 86_400_001, u64::MAX].map(|ms| timer_range(&Value::from(ms))), [None, None, None]);
    }
}
