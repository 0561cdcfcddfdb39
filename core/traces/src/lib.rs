//! Logs of other Raft implementations, checked for violations of Raft's safety properties.
//!
//! A log tells which entries servers stored, and which votes, leaders and commits there were. It is untrusted and
//! rarely complete: it can be cut, wrapped, in another encoding, mixed with the output of a test runner, or contain
//! several runs. The check has four steps:
//!
//! 1. [`order`] divides the lines into *parts*, one for each server, with the oldest line first.
//! 2. [`tidy`] restores the original lines, and the reader of their format returns [`Fact`]s.
//! 3. [`clusters`] finds the places at which the servers of another run begin.
//! 4. [`check`] checks the facts of each cluster. A finding has two lines and a certainty. Missing, late or mixed lines
//!    of a correct program never give a certain finding.
//!
//! The log of a real cluster also tells who led ([`leadership`]), why each leader was lost ([`endings`]), and which
//! known [`problems`] the servers had.
//!
//! This crate is internal: programs depend on `raft-sim`.
#![no_std]

extern crate alloc;
#[macro_use]
extern crate raft_sim_scenario;

pub mod decode;
pub mod problems;
mod reading;
mod order;
mod reader;
mod facts;
mod writers;
mod objects;
mod completion;
mod check;
mod clocks;
mod clusters;
mod docker;
mod endings;
mod reign;
mod etcd;
mod finding;
mod groups;
mod hashicorp;
mod journal;
mod leadership;
mod lines;
mod maelstrom;
mod names;
mod nats;
mod prefixes;
mod peer_names;
mod peers;
mod quantities;
mod records;
mod replay;
mod report;
mod notes;
mod rerun;
mod runner;
mod server;
mod shutdowns;
mod sightings;
mod signals;
mod text;
mod tidy;
mod time_stamps;
mod time_zones;
mod line_times;
mod timers;
mod write;

#[cfg(test)]
mod tests;

use alloc::string::String;
use core::fmt;

pub use endings::{Ending, Gap, Reason};
pub use finding::{Certainty, Finding, Rule};
pub use journal::{Failure, Journal, Message};
pub use leadership::{LeaderInterval, Leadership, Loss, Odd};
pub use reading::Reading;
pub use replay::{Replay, Step, value};
pub use report::Report;
pub use server::{Change, Server};
pub use sightings::Sighting;
pub use time_stamps::Moment;
pub use write::{TraceWriter, WrittenTrace, write};

use clocks::Clock;
use facts::{Basis, Event, Fact};
use names::ServerNames;
use reader::LogReader;
use tidy::tidy;
use writers::LogWriter;

pub use raft_sim_scenario::value;

/// The maximum size of a log in bytes.
pub const MOST_BYTES: usize = 64 * 1024 * 1024;
/// The maximum number of lines.
pub const MOST_LINES: u64 = 1_000_000;
/// The maximum size in bytes of an object that spans several lines.
pub const MOST_LINE: usize = 64 * 1024;
/// The maximum number of servers.
pub const MOST_SERVERS: usize = 64;
/// The maximum number of Raft groups whose leaders get a table.
pub const MOST_TABLES: usize = 5;
/// The highest index and term.
pub const MOST_NUMBER: u64 = 1_000_000_000_000;
/// The number of lines that are searched for the format of a log.
const DETECTION_LINES: usize = 500;

/// The format of a log.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Format {
    /// JSON with an object on each line, or a table with the same fields: `docs/formats.md`.
    Lines,
    /// `008256 VOTE S3 Granting Vote to S1 at T1`, as in the labs of MIT 6.5840.
    Dslogs,
    /// Any other debug output that names votes or leaders with their terms.
    Text,
    /// The output of the interaction tests of etcd's raft library.
    Etcd,
    /// The log of an etcd server, as JSON or text.
    EtcdServer,
    /// The log of hashicorp/raft, as in Consul, Nomad, Vault and rqlite.
    Hashicorp,
    /// The log of a NATS server.
    Nats,
    /// Messages with `src`, `dest` and `body` as JSON or EDN, in the format of Maelstrom.
    Maelstrom,
}

impl Format {
    /// All formats with their names.
    pub const ALL: [(Format, &'static str); 8] = [
        (Format::Lines, "jsonl"),
        (Format::Dslogs, "dslogs"),
        (Format::Text, "text"),
        (Format::Etcd, "etcd"),
        (Format::EtcdServer, "etcd-server"),
        (Format::Hashicorp, "hashicorp"),
        (Format::Nats, "nats"),
        (Format::Maelstrom, "maelstrom"),
    ];

    /// Returns the format with this name.
    pub fn find(name: &str) -> Option<Format> {
        Format::ALL.iter().find(|(_, known)| *known == name).map(|(format, _)| *format)
    }

    /// Returns its name.
    pub fn name(self) -> &'static str {
        Format::ALL.iter().find(|(format, _)| *format == self).map_or("", |(_, name)| name)
    }

    /// Returns the format of the first line that can be read.
    pub fn of(text: &str) -> Option<Format> {
        if Format::is_interaction_test(text) {
            return Some(Format::Etcd);
        }

        let mut reader = LogReader::default();
        for line in text.lines().take(DETECTION_LINES) {
            if reader.read_line(line, 0).is_ok()
                && let Some(format) = reader.format()
            {
                return Some(format);
            }
        }
        None
    }

    fn is_interaction_test(text: &str) -> bool {
        text.lines().take(DETECTION_LINES).any(|line| {
            let line = line.trim();
            line.starts_with("INFO newRaft") || line.contains("Ready MustSync") || line.contains(" handling Ready")
        })
    }
}

/// The reason why a log is refused.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct TraceError {
    /// The number of the line, from 1; 0 for the whole log.
    pub line: u64,
    /// The mistake and its correction.
    pub what: String,
    /// The number of the file, from 0.
    pub file: usize,
}

impl TraceError {
    fn new(line: u64, what: impl Into<String>) -> TraceError {
        TraceError { line, what: what.into(), file: 0 }
    }
}

impl fmt::Display for TraceError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.line {
            0 => f.write_str(&self.what),
            line => write!(f, "{line}: {}", self.what),
        }
    }
}

impl core::error::Error for TraceError {}

/// Reads and checks a log.
pub fn check(text: &str, format: Option<Format>) -> Result<Report, TraceError> {
    let mut reading = Reading::new(text, format)?;
    while !reading.go_on(u64::MAX)? {}
    Ok(reading.end()?.0)
}
