//! The trace for `raftlab trace`. A real host can do without it.
//!
//! All servers append to one file, and each flushes its lines before it sends anything, so causes precede their
//! effects. Terms, votes and entries appear once they are on disk, because a crash must not take them back.

use std::fs::File;
use std::io::{self, Write as _};
use std::mem;
use std::path::Path;
use std::time::SystemTime;

use raft_core::{Durable, Envelope, HardState, Index, Node, Payload, ServerId, Term, Write};
use serde_json::{Value, json};

use super::file::writes_of;

/// The size at which the trace ends. The last writes go beyond it, and `raftlab trace` reads at most 64 MiB.
pub const MAX_TRACE_BYTES: u64 = 48 << 20;

/// A server's writer of the trace.
pub struct Trace {
    /// `None` if the trace is off, or has ended.
    file: Option<File>,
    unwritten: String,
    server: ServerId,
    start: SystemTime,
    /// The last term and commit index in the trace.
    term: Term,
    commit: Index,
}

impl Trace {
    /// Returns a writer that writes nothing.
    pub fn off(server: ServerId) -> Trace {
        let start = SystemTime::now();
        Trace { file: None, unwritten: String::new(), server, start, term: Term(0), commit: Index(0) }
    }

    /// Opens the trace for a server that starts with this disk.
    pub fn open(folder: &Path, server: ServerId, stored: &Durable) -> io::Result<Trace> {
        let append = |name| File::options().append(true).create(true).open(folder.join(name));
        // The first server creates an empty file, whose time is the start for all.
        let start = append("start")?.metadata()?.modified()?;
        let mut trace = Trace { file: Some(append("trace.jsonl")?), start, ..Trace::off(server) };

        let is_restart = stored.state.term > Term(0);
        if is_restart {
            // The last process may have ended between a write and its line, so the whole disk is recorded again.
            trace.event("restart", || json!({}));
            writes_of(stored).iter().for_each(|write| trace.stored(write));
        }
        Ok(trace)
    }

    /// Records a message that the server is about to send.
    pub fn sent(&mut self, number: u64, envelope: &Envelope) {
        let kind = envelope.message.kind();
        self.event("send", || json!({ "to": envelope.to.to_string(), "message": number, "type": format!("{kind:?}") }));
    }

    /// Records the arrival of a message.
    pub fn received(&mut self, number: u64) {
        self.event("receive", || json!({ "message": number }));
    }

    /// Records a won election.
    pub fn leads(&mut self, term: Term) {
        self.event("leader", || json!({ "term": term }));
    }

    /// Records a finished disk write.
    pub fn stored(&mut self, write: &Write) {
        match write {
            Write::State(HardState { term, voted_for }) => {
                self.term = *term;
                match voted_for {
                    Some(candidate) => self.event("vote", || json!({ "term": term, "for": candidate.to_string() })),
                    None => self.event("term", || json!({ "term": term })),
                }
            }
            Write::Log { first, entries } => {
                for (entry, index) in entries.iter().zip(first.0..) {
                    let value = || caption(&entry.payload);
                    self.event("append", || json!({ "index": index, "term": entry.term, "value": value() }));
                }
            }
            // A disk without a snapshot has an empty one.
            Write::Snapshot { base, .. } if base.index == Index(0) => {}
            Write::Snapshot { base, .. } => self.event("snapshot", || json!(base)),
        }
    }

    /// Records the commit index, as far as the trace has its entries and the term in which the server learned it.
    pub fn committed(&mut self, node: &Node) {
        let index = node.commit_to_store();
        if node.view().term == self.term && index > self.commit {
            self.commit = index;
            self.event("commit", || json!({ "index": index }));
        }
    }

    /// Writes the recorded lines at once, so that no line of another server gets between their bytes.
    pub fn flush(&mut self) -> io::Result<()> {
        let lines = mem::take(&mut self.unwritten);
        let Some(file) = &mut self.file else { return Ok(()) };
        if lines.is_empty() {
            return Ok(());
        }

        // All servers see the same size, so once one has left out a line, none writes an effect of that line.
        if file.metadata()?.len() >= MAX_TRACE_BYTES {
            _ = writeln!(io::stderr(), "{} ends its trace at {} MiB", self.server, MAX_TRACE_BYTES >> 20);
            self.file = None;
            return Ok(());
        }
        file.write_all(lines.as_bytes())
    }

    fn event(&mut self, event: &str, fields: impl FnOnce() -> Value) {
        if self.file.is_none() {
            return;
        }

        let mut fields = fields();
        fields["t"] = json!(self.start.elapsed().unwrap_or_default().as_millis() as u64);
        fields["server"] = json!(self.server.to_string());
        fields["event"] = json!(event);
        // The line break comes first, so that a line that a crash has cut does not damage the next one.
        self.unwritten += &format!("\n{fields}");
    }
}

/// Returns `key=value` for a put, and nothing for a leader's empty entry.
fn caption(payload: &Payload) -> String {
    let Payload::Command(command) = payload else { return String::new() };
    let put = serde_json::from_slice(command.bytes());
    put.map(|(key, value): (String, String)| format!("{key}={value}")).unwrap_or_default()
}
