//! The output of the interaction tests of etcd's raft library: `> 1 handling Ready` and the writes that follow. Only
//! these lines are read, because a server can rely only on data that it has written.
//!
//! A *Ready* is the library's batch of changes of one server. It prints the role and the commit index before the
//! entries, although they apply after them, so these two wait for the end of the entries.

use raft_core::{Index, Position, ServerId, Term};

use super::lines::payload;
use super::tidy::leading_digits;
use super::{Basis, Event, LogReader, TraceError};

/// The current position in the output.
#[derive(Default)]
pub(crate) struct InteractionTest {
    /// The server of the current Ready.
    server: Option<ServerId>,
    /// True in the list after `Entries:`.
    in_entries: bool,
    /// The changes that apply after the entries of the same Ready are stored.
    leads: bool,
    commit: Option<u64>,
}

impl InteractionTest {
    pub(crate) fn read(&mut self, line: &str, reader: &mut LogReader) -> Result<(), TraceError> {
        let line = line.trim();
        if line.contains("log-level none") || line.contains("log-level=none") {
            // The event is about the whole log, so its server does not matter.
            reader.record(ServerId(0), Event::EntriesHidden, Basis::Stated);
        }

        let mut words = line.split_whitespace();
        match (words.next(), words.next(), words.next()) {
            (Some(">"), Some(server), action) => {
                self.flush(reader);
                self.server = if action == Some("handling") { Some(reader.server_or_error(server)?) } else { None };
            }
            (Some("process-ready"), Some(server), None) => {
                self.flush(reader);
                self.server = Some(reader.server_or_error(server)?);
            }
            (Some("INFO"), Some("newRaft"), Some(server)) => {
                self.flush(reader);
                // The library writes hexadecimal numbers, and the test decimal ones.
                let server =
                    u64::from_str_radix(server, 16).map_or_else(|_| server.into(), |id| alloc::format!("{id}"));
                let id = reader.server_or_error(&server)?;
                read_start(line, id, reader)?;
            }
            (Some("HardState"), ..) => self.read_hard_state(line, reader)?,
            (Some("Snapshot"), ..) if self.server.is_some() => {
                if let (Some(id), Some(index), Some(term)) = (self.server, field(line, "Index:"), field(line, "Term:"))
                {
                    let at = position(term, index, reader)?;
                    reader.record(id, Event::Snapshot(at), Basis::Stated);
                }
            }
            // In CockroachDB's fork the leader is a part of the hard state.
            (Some(first), ..) if first.starts_with("Lead:") || first.starts_with("State:") => {
                self.leads = line.contains("State:StateLeader");
            }
            (Some("Entries:"), None, _) => self.in_entries = true,
            (Some("Messages:" | "CommittedEntries:" | "Responses:" | "Processing:"), ..) | (None, ..) => {
                self.flush(reader)
            }
            (Some(entry), ..) if self.in_entries => self.read_entry(entry, line, reader)?,
            _ => reader.skipped_lines += 1,
        }
        Ok(())
    }

    /// Applies the leadership and the commit index after the entries. It must also be called after the last line.
    pub(crate) fn flush(&mut self, reader: &mut LogReader) {
        self.in_entries = false;
        let leads = core::mem::take(&mut self.leads);
        let commit = self.commit.take();
        let Some(id) = self.server else { return };

        if leads {
            reader.record(id, Event::Leads(None), Basis::Stated);
        }
        if let Some(commit) = commit {
            reader.record(id, Event::Commit(Index(commit)), Basis::Stated);
        }
    }

    /// Example: `HardState Term:2 Vote:1 Commit:4`.
    fn read_hard_state(&mut self, line: &str, reader: &mut LogReader) -> Result<(), TraceError> {
        let Some(id) = self.server else { return Ok(()) };
        if let Some(term) = field(line, "Term:") {
            let term = Term(reader.check_number("term", term)?);
            reader.record(id, Event::Term(term), Basis::Stated);
            // A vote of 0 means none.
            if let Some(vote) = field(line, "Vote:").filter(|vote| *vote > 0) {
                let to = reader.server_or_error(&alloc::format!("{vote}"))?;
                reader.record(id, Event::Vote(term, to), Basis::Stated);
            }
        }

        self.commit = field(line, "Commit:").map(|commit| reader.check_number("index", commit)).transpose()?;
        Ok(())
    }

    /// Reads `1/12 EntryNormal "x"`: term, index and value.
    fn read_entry(&mut self, entry: &str, line: &str, reader: &mut LogReader) -> Result<(), TraceError> {
        let numbers = entry.split_once('/').and_then(|(term, index)| Some((term.parse().ok()?, index.parse().ok()?)));
        let (Some(id), Some((term, index))) = (self.server, numbers) else {
            reader.skipped_lines += 1;
            return Ok(());
        };

        let at = position(term, index, reader)?;
        reader.record(id, Event::Append(at, payload(Some(line[entry.len()..].trim()))), Basis::Stated);
        Ok(())
    }
}

/// Reads `newRaft 1 [peers: [1,2,3], term: 0, commit: 2, applied: 2, lastindex: 2, lastterm: 1]`: the start of a server
/// with the content of its disk.
fn read_start(line: &str, id: ServerId, reader: &mut LogReader) -> Result<(), TraceError> {
    reader.record(id, Event::Restart, Basis::Stated);
    if let (Some(index), Some(term)) = (field(line, "lastindex:"), field(line, "lastterm:")) {
        let at = position(term, index, reader)?;
        // Entries that no line has shown count as a snapshot.
        if !reader.servers_with_entries.contains(&id) && index > 0 {
            reader.record(id, Event::Snapshot(at), Basis::Stated);
        }
    }
    if let Some(term) = field(line, " term:") {
        let term = Term(reader.check_number("term", term)?);
        reader.record(id, Event::Term(term), Basis::Stated);
    }
    Ok(())
}

fn position(term: u64, index: u64, reader: &LogReader) -> Result<Position, TraceError> {
    Ok(Position { term: Term(reader.check_number("term", term)?), index: Index(reader.check_number("index", index)?) })
}

/// Returns the number after a name.
fn field(line: &str, name: &str) -> Option<u64> {
    leading_digits(line.split_once(name)?.1.trim_start()).parse().ok()
}
