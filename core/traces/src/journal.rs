//! The messages in a trace, the times of its lines, and the problem of a failed test. `raftlab test` writes them.
//!
//! They are for the picture of the run. The check does not use them.

use alloc::collections::BTreeMap;
use alloc::string::String;
use alloc::vec::Vec;

use raft_core::{ServerId, Time};
use raft_sim_scenario::characters::is_forbidden;
use raft_sim_scenario::programs::contract::OF_RUN;
use raft_sim_scenario::value::Value;

use super::{LogReader, MOST_NUMBER};

const MAX_TEXT_CHARS: usize = 2_000;
const MAX_MESSAGE_TYPE_CHARS: usize = 24;

/// A message between two servers.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Message {
    /// The sender.
    pub from: ServerId,
    /// The receiver.
    pub to: ServerId,
    /// Its type, as the program calls it.
    pub kind: String,
    /// The time of sending.
    pub sent: Time,
    /// The time of arrival. A lost message has none.
    pub arrived: Option<Time>,
}

/// The problem of a failed test.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Failure {
    /// Its line.
    pub line: u64,
    /// The description.
    pub text: String,
    /// The behaviour of Raft in the same situation, if it is known.
    pub raft: String,
}

/// The parts of a trace that only a picture needs.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Journal {
    /// The lines at which the time changes.
    times: Vec<(u64, Time)>,
    /// The messages in the order of sending.
    pub messages: Vec<Message>,
    /// The indexes of the messages that have not arrived, by their numbers in the trace.
    open: BTreeMap<u64, usize>,
    /// The problem of the test, if the trace is a recording of `raftlab test`.
    pub failure: Option<Failure>,
}

impl Journal {
    /// Returns the time of a line: the last one that a line up to there has.
    pub fn time(&self, line: u64) -> Time {
        let later = self.times.partition_point(|(other, _)| *other <= line);
        later.checked_sub(1).map_or(Time::ZERO, |index| self.times[index].1)
    }

    /// Returns the time of the last line.
    pub fn end(&self) -> Time {
        self.times.last().map_or(Time::ZERO, |(_, time)| *time)
    }

    /// Records the time of a line, in whole milliseconds. Time never goes back.
    pub(crate) fn record_time(&mut self, line: u64, value: &Value<'_>) {
        let time = value.field("t").and_then(Value::count).filter(|ms| *ms <= MOST_NUMBER).map(Time::millis);
        if let Some(time) = time.filter(|time| self.times.is_empty() || *time > self.end()) {
            self.times.push((line, time));
        }
    }
}

/// Reads an event for the picture. Returns false if it is another event, or lacks a field.
pub(crate) fn read(server: &str, event: &str, value: &Value<'_>, reader: &mut LogReader) -> bool {
    let text = |name: &str| value.field(name).and_then(Value::text);
    let number = || value.field("message").and_then(Value::count);

    match event {
        "send" => {
            let (Some(number), Some(to)) = (number(), text("to")) else { return false };
            let (Some(from), Some(to)) = (reader.server(server), reader.server(&to)) else { return false };
            let kind = sanitize(&text("type").unwrap_or_default(), MAX_MESSAGE_TYPE_CHARS);

            let journal = &mut reader.lines.journal;
            journal.open.insert(number, journal.messages.len());
            let sent = journal.end();
            journal.messages.push(Message { from, to, kind, sent, arrived: None });
        }
        "receive" => {
            let journal = &mut reader.lines.journal;
            let Some(index) = number().and_then(|number| journal.open.remove(&number)) else { return false };
            journal.messages[index].arrived = Some(journal.end());
        }
        "problem" => {
            let Some(problem) = text("text") else { return false };
            let raft = sanitize(&text("raft").unwrap_or_default(), MAX_TEXT_CHARS);
            reader.lines.journal.failure =
                Some(Failure { line: reader.line_number, text: sanitize(&problem, MAX_TEXT_CHARS), raft });
        }
        // The inputs and answers of the programs repeat these events.
        event => return OF_RUN.contains(&event),
    }
    true
}

/// Returns the start of a text, without characters that could change the direction of writing.
fn sanitize(text: &str, max_chars: usize) -> String {
    text.chars().filter(|c| *c == '\n' || !is_forbidden(*c)).take(max_chars).collect()
}
