//! The format of this project: JSON with an object on each line, `{"server":"S2","event":"vote","term":5,"for":"S1"}`,
//! or a table with the same names in its first row.

use alloc::borrow::Cow;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use raft_core::{Command, Index, Payload, Position, Term};
use raft_sim_scenario::value::{Value, alike};

use super::tidy::{separator, split_row};
use super::{Basis, Event, Journal, LogReader, TraceError, journal};

/// The state of the reader for JSON lines and tables.
#[derive(Default)]
pub(crate) struct LinesState {
    /// The delimiter and the columns of a table.
    pub table: Option<(char, Vec<String>)>,
    pub journal: Journal,
}

/// Other names of the fields.
const SERVER: &[&str] = &["server", "node", "serverid", "nodeid", "me"];
const EVENT: &[&str] = &["event"];
const FOR: &[&str] = &["for", "votedfor", "candidate", "candidateid", "to"];
const INDEX: &[&str] = &["index", "commitindex", "lastindex"];
const TERM: &[&str] = &["term", "currentterm"];
const VALUE: &[&str] = &["value", "command", "entry"];

/// Returns true if an object contains an event of a server.
pub(crate) fn fits(value: &Value<'_>) -> bool {
    value.any(SERVER).is_some_and(|server| server.text().is_some())
        && value.any(EVENT).is_some_and(|event| event.text().is_some())
}

/// Returns the delimiter and the columns of a table if its first row has the necessary names.
pub(crate) fn columns(row: &str) -> Option<(char, Vec<String>)> {
    let separator = separator(row);
    let cells = split_row(row, separator);
    let has = |names: &[&str]| cells.iter().any(|cell| names.iter().any(|name| alike(cell, name)));
    (cells.len() > 2 && has(SERVER) && has(EVENT)).then_some((separator, cells))
}

/// Reads a row of a table. Returns true if it contains a fact.
pub(crate) fn row(line: &str, table: &(char, Vec<String>), reader: &mut LogReader) -> Result<bool, TraceError> {
    let cells = split_row(line, table.0);
    let fields = table.1.iter().zip(cells).filter(|(_, cell)| !cell.trim().is_empty());
    let value = Value::Map(
        fields
            .map(|(name, cell)| (Cow::Borrowed(name.as_str()), Value::Text(Cow::Owned(cell.trim().into()))))
            .collect(),
    );
    if fits(&value) { read(&value, reader) } else { Ok(false) }
}

/// Reads an object. Returns true if it contains a fact.
pub(crate) fn read(value: &Value<'_>, reader: &mut LogReader) -> Result<bool, TraceError> {
    let text = |names: &[&str]| value.any(names).and_then(Value::text);
    let (Some(server), Some(said)) = (text(SERVER), text(EVENT)) else { return Ok(false) };
    let number = |names: &[&str], reader: &LogReader| match value.any(names).map(Value::count) {
        Some(Some(number)) => reader.number(names[0], number).map(Some),
        Some(None) => Err(reader.error(format!("\"{}\" is not a whole number from 0 on", names[0]))),
        None => Ok(None),
    };
    let wanted = |names: &[&str], reader: &LogReader| {
        number(names, reader)?
            .ok_or_else(|| reader.error(format!("the event \"{said}\" has no field \"{}\"", names[0])))
    };
    let is = |names: &[&str]| names.iter().any(|name| alike(&said, name));
    reader.lines.journal.take_time(reader.number, value);
    let event = match () {
        () if is(&["term", "follower", "candidate", "becomefollower", "becomecandidate"]) => {
            Event::Term(Term(wanted(TERM, reader)?))
        }
        () if is(&["vote", "voted", "votes", "grantvote", "votegranted"]) => {
            let to =
                value.any(FOR).ok_or_else(|| reader.error(format!("the event \"{said}\" has no field \"for\"")))?;
            let term = Term(wanted(TERM, reader)?);
            match to.text().filter(|to| !matches!(&**to, "" | "-1" | "null" | "none" | "None" | "nil")) {
                Some(to) => Event::Vote(term, reader.server_or_error(&to)?),
                // The server has not voted yet.
                None => Event::Term(term),
            }
        }
        () if is(&["leader", "becomeleader", "becameleader", "leads", "elected"]) => {
            Event::Leads(Some(Term(wanted(TERM, reader)?)))
        }
        () if is(&["append", "appended", "store", "stored", "snapshot"]) => {
            let (term, index) = (Term(wanted(TERM, reader)?), Index(wanted(INDEX, reader)?));
            let at = Position { term, index };
            if is(&["snapshot"]) { Event::Snapshot(at) } else { Event::Append(at, payload(text(VALUE).as_deref())) }
        }
        () if is(&["truncate", "truncated"]) => Event::Truncate(Index(wanted(INDEX, reader)?)),
        () if is(&["commit", "committed"]) => Event::Commit(Index(wanted(INDEX, reader)?)),
        () if is(&["apply", "applied"]) => Event::Apply(Index(wanted(INDEX, reader)?), number(TERM, reader)?.map(Term)),
        () if is(&["crash", "crashed", "stop", "stopped"]) => Event::Crash,
        () if is(&["restart", "restarted", "start", "started"]) => Event::Restart,
        () => return Ok(journal::read(&server, &said, value, reader)),
    };
    let id = reader.server_or_error(&server)?;
    reader.record(id, event, Basis::Said);
    Ok(true)
}

/// Returns the payload of an entry, if the line contains it.
pub(crate) fn payload(value: Option<&str>) -> Option<Payload> {
    value.map(|value| match value {
        "" => Payload::Noop,
        value => Payload::Command(Command::from(value.as_bytes().to_vec())),
    })
}
