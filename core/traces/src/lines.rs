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
    pub table: Option<Table>,
    pub journal: Journal,
}

/// The layout of a table, from its first row.
pub(crate) struct Table {
    separator: char,
    columns: Vec<String>,
}

// The accepted names of each field. Errors use the first one.
const SERVER: &[&str] = &["server", "node", "serverid", "nodeid", "me"];
const EVENT: &[&str] = &["event"];
const FOR: &[&str] = &["for", "votedfor", "candidate", "candidateid", "to"];
const INDEX: &[&str] = &["index", "commitindex", "lastindex"];
const TERM: &[&str] = &["term", "currentterm"];
const VALUE: &[&str] = &["value", "command", "entry"];

/// Returns true if an object contains an event of a server.
pub(crate) fn is_event(value: &Value<'_>) -> bool {
    value.any(SERVER).is_some_and(|server| server.text().is_some())
        && value.any(EVENT).is_some_and(|event| event.text().is_some())
}

impl Table {
    /// Reads the first row of a table. Returns `None` if it lacks the necessary columns.
    pub(crate) fn of_header(row: &str) -> Option<Table> {
        let separator = separator(row);
        let columns = split_row(row, separator);
        let has = |names: &[&str]| columns.iter().any(|column| names.iter().any(|name| alike(column, name)));
        (columns.len() > 2 && has(SERVER) && has(EVENT)).then_some(Table { separator, columns })
    }

    /// Reads a row as an object of its filled cells. Returns true if it contains a fact.
    pub(crate) fn read_row(&self, row: &str, reader: &mut LogReader) -> Result<bool, TraceError> {
        let cells = self.columns.iter().zip(split_row(row, self.separator));
        let fields = cells
            .filter(|(_, cell)| !cell.trim().is_empty())
            .map(|(name, cell)| (Cow::Borrowed(name.as_str()), Value::Text(Cow::Owned(cell.trim().into()))));
        read(&Value::Map(fields.collect()), reader)
    }
}

/// Reads an object. Returns true if it contains a fact.
pub(crate) fn read(value: &Value<'_>, reader: &mut LogReader) -> Result<bool, TraceError> {
    let text = |names: &[&str]| value.any(names).and_then(Value::text);
    let (Some(server), Some(name)) = (text(SERVER), text(EVENT)) else { return Ok(false) };
    reader.lines.journal.record_time(reader.line_number, value);

    let mut object = EventObject { name: &name, value, reader };
    let Some(event) = object.event()? else { return Ok(journal::read(&server, &name, value, reader)) };

    let id = reader.server_or_error(&server)?;
    reader.record(id, event, Basis::Stated);
    Ok(true)
}

/// An object with the name of its event.
struct EventObject<'a, 'v> {
    name: &'a str,
    value: &'a Value<'v>,
    reader: &'a mut LogReader,
}

impl EventObject<'_, '_> {
    /// Returns `None` for an event that the check does not use.
    fn event(&mut self) -> Result<Option<Event>, TraceError> {
        let name = self.name;
        // `alike` ignores case and separators, so `becomeleader` also matches `Become_Leader`.
        let is = |names: &[&str]| names.iter().any(|known| alike(name, known));
        let event = match () {
            () if is(&["term", "follower", "candidate", "becomefollower", "becomecandidate"]) => {
                Event::Term(self.term()?)
            }
            () if is(&["vote", "voted", "votes", "grantvote", "votegranted"]) => self.vote()?,
            () if is(&["leader", "becomeleader", "becameleader", "leads", "elected"]) => {
                Event::Leads(Some(self.term()?))
            }
            () if is(&["append", "appended", "store", "stored"]) => {
                Event::Append(self.position()?, payload(self.value.any(VALUE).and_then(Value::text).as_deref()))
            }
            () if is(&["snapshot"]) => Event::Snapshot(self.position()?),
            () if is(&["oldersnapshot"]) => Event::OlderSnapshot(self.position()?),
            () if is(&["truncate", "truncated"]) => Event::Truncate(self.index()?),
            () if is(&["commit", "committed"]) => Event::Commit(self.index()?),
            () if is(&["apply", "applied"]) => Event::Apply(self.index()?, self.optional_number(TERM)?.map(Term)),
            () if is(&["crash", "crashed", "stop", "stopped"]) => Event::Crash,
            () if is(&["restart", "restarted", "start", "started"]) => Event::Restart,
            () if is(&["onecluster"]) => Event::OneCluster,
            () => return Ok(None),
        };
        Ok(Some(event))
    }

    fn vote(&mut self) -> Result<Event, TraceError> {
        let candidate = self.value.any(FOR).ok_or_else(|| self.missing(FOR))?;
        let term = self.term()?;
        Ok(match candidate.text().as_deref() {
            // The server has not voted yet.
            None | Some("" | "-1" | "null" | "none" | "None" | "nil") => Event::Term(term),
            Some(candidate) => Event::Vote(term, self.reader.server_or_error(candidate)?),
        })
    }

    fn position(&self) -> Result<Position, TraceError> {
        Ok(Position { term: self.term()?, index: self.index()? })
    }

    fn term(&self) -> Result<Term, TraceError> {
        self.optional_number(TERM)?.map(Term).ok_or_else(|| self.missing(TERM))
    }

    fn index(&self) -> Result<Index, TraceError> {
        self.optional_number(INDEX)?.map(Index).ok_or_else(|| self.missing(INDEX))
    }

    fn optional_number(&self, names: &[&str]) -> Result<Option<u64>, TraceError> {
        let Some(field) = self.value.any(names) else { return Ok(None) };
        match field.count() {
            Some(number) => self.reader.check_number(names[0], number).map(Some),
            None => Err(self.reader.error(format!("\"{}\" is not a whole number from 0 on", names[0]))),
        }
    }

    fn missing(&self, names: &[&str]) -> TraceError {
        self.reader.error(format!("the event \"{}\" has no field \"{}\"", self.name, names[0]))
    }
}

/// Returns the payload of an entry, if the line contains it.
pub(crate) fn payload(value: Option<&str>) -> Option<Payload> {
    value.map(|value| match value {
        "" => Payload::Noop,
        value => Payload::Command(Command::from(value.as_bytes().to_vec())),
    })
}
