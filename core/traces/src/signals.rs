//! The lines of a log that name a known problem, with their times, peers and durations.

use alloc::collections::BTreeMap;
use alloc::string::String;
use alloc::vec::Vec;

use raft_core::Term;
use raft_sim_scenario::characters::shown;

use super::problems::{FileLine, LogEvidence, Phrases, Problem, Sign};
use super::shutdowns::Shutdown;
use super::time_stamps::Moment;
use super::timers::LoggedTimers;
use super::{LogReader, Sighting, peer_names, quantities};

/// The state of the reader for the logs of real servers.
#[derive(Default)]
pub(crate) struct ServerLogState {
    /// True from the first line on that looks like a line of a real server.
    pub is_server: bool,
    pub signals: Vec<Signal>,
    /// The first line sorts them, which takes a while.
    pub phrases: Option<Phrases>,
    pub evidence: LogEvidence,
    /// The problems of the whole log, which `LogReader::end` sets.
    pub sightings: Vec<Sighting>,
    pub timers: LoggedTimers,
    /// True if the previous line announces a stop without a time stamp. Its signal gets the time of the current line.
    pub has_undated_stop: bool,
    /// The server that has last logged a message with a higher term, and its own term before that message.
    pub left_term: Option<(String, Term)>,
    /// The term of the last candidacy of each server, by its Raft group and its name.
    pub candidates: BTreeMap<(u32, String), Term>,
}

/// A line that names a known problem.
#[derive(Clone, Debug)]
pub(crate) struct Signal {
    pub line: u64,
    pub at: Moment,
    /// The true time is up to so many microseconds later, because a time stamp has few digits.
    pub slack: i64,
    pub part: usize,
    /// The program that wrote the line.
    pub writer: usize,
    /// The server that the line names as its writer.
    pub author: Option<String>,
    pub problem: &'static Problem,
    /// The name or the address of the other server in the line.
    pub peer: Option<String>,
    /// The duration in the line, in microseconds.
    pub took: Option<i64>,
    pub probe: Option<ProbeReport>,
    /// The lines after it, if it is about a stop.
    pub shutdown: Shutdown,
}

impl Signal {
    /// Returns its key in [`LogEvidence`]. It is valid only until a merge renumbers the lines.
    pub(crate) fn file_line(&self) -> FileLine {
        (self.part, self.line)
    }

    /// Returns the time at which the duration in the line began.
    pub(crate) fn began(&self) -> i64 {
        self.at.0 - self.took.unwrap_or(0)
    }

    /// Returns the time of the last line of its shutdown, or else its own time.
    pub(crate) fn ended(&self) -> Moment {
        Moment(self.at.0 + self.shutdown.lasts)
    }
}

/// A line that etcd writes on a timer, about its last probe of a peer.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum ProbeReport {
    /// The probe failed, perhaps some seconds ago.
    Failed,
    /// The writer has just started, and its first probe has no result yet.
    Pending,
}

/// Words that identify the log of a real server.
const SERVER_MARKERS: [&str; 13] = [
    "\"@module\":\"",
    "etcd",
    "\"caller\":\"raft",
    "\"logger\":\"raft\"",
    "rafthttp",
    " | raft: ",
    "] raft: ",
    "]  raft: ",
    ".raft: ",
    "[raft] 2",
    "JetStream",
    "RAFT [",
    "[INF]   Name:",
];

/// Words before the duration of something slow.
const DURATION_LABELS: [&str; 6] =
    ["\"took\":\"", "\"exceeded-duration\":\"", "took too long (", "sync duration of ", "timeout for ", "time: "];

pub(crate) fn is_of_real_server(line: &str) -> bool {
    SERVER_MARKERS.iter().any(|marker| line.contains(marker))
}

/// Records a line about a problem, or about the settings of a real server.
pub(crate) fn read(text: &str, reader: &mut LogReader) {
    reader.server_log.is_server = reader.server_log.is_server || is_of_real_server(text);
    if reader.server_log.is_server
        && reader.server_log.timers.read(text)
        && let Some(writer) = reader.writers.get_mut(reader.writer)
    {
        writer.has_timers |= !writer.has_facts;
    }

    let part = reader.part_index();
    let line = reader.line_number;
    let prefix = reader.writers.get(reader.writer).and_then(|writer| writer.prefix.as_deref());
    let log = &mut reader.server_log;
    let Some(problem) = log.evidence.read(log.phrases.get_or_insert_default(), prefix, text, (part, line)) else {
        return;
    };
    let peer = if problem.sign == Sign::Transfer { peer_names::transferee(text) } else { peer_names::of(text) };

    log.signals.push(Signal {
        line,
        part,
        writer: reader.writer,
        author: peer_names::author(text).map(shown),
        problem,
        peer: peer.map(shown),
        took: quantities::micros_after(text, &DURATION_LABELS),
        probe: probe_report(text),
        shutdown: Shutdown::default(),
        // `LogReader::stamp` sets these after the whole line is read.
        at: Moment::UNKNOWN,
        slack: 0,
    });
}

/// Example: `health check for peer a1 could not connect: <nil>`.
fn probe_report(line: &str) -> Option<ProbeReport> {
    let has_error = if line.contains("health check for peer") {
        !line.contains("<nil>")
    } else {
        let (_, fields) = line.split_once("prober detected unhealthy status")?;
        fields.contains("error")
    };
    Some(if has_error { ProbeReport::Failed } else { ProbeReport::Pending })
}
