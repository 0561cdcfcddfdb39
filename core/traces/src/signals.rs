//! The lines of a log that name a known problem, with their times, peers and durations.

use alloc::collections::BTreeMap;
use alloc::string::String;
use alloc::vec::Vec;

use raft_core::Term;
use raft_sim_scenario::characters::shown;

use super::problems::{LogEvidence, Phrases, Problem};
use super::time_stamps::Moment;
use super::timers::LoggedTimers;
use super::{LogReader, Sighting, peer_names, quantities};

/// The state of the reader for the logs of real servers.
#[derive(Default)]
pub(crate) struct ServerLogState {
    /// True if a line looks like a log line of a real server, and the lines about problems of such a server.
    pub is_server: bool,
    pub signals: Vec<Signal>,
    pub phrases: Phrases,
    pub evidence: LogEvidence,
    pub sightings: Vec<Sighting>,
    pub timers: LoggedTimers,
    /// True if the last line announces a stop without a time stamp, so that it takes that of this line.
    pub has_undated_stop: bool,
    /// The term of the last candidacy of each server.
    pub candidates: BTreeMap<(u32, String), Term>,
}

/// A line that names a known problem.
#[derive(Clone, Debug)]
pub(crate) struct Signal {
    pub line: u64,
    pub at: Moment,
    /// The true time is up to so many microseconds later, because a time stamp has few digits.
    pub slack: i64,
    pub source: usize,
    /// The program that wrote the line.
    pub origin: usize,
    pub problem: &'static Problem,
    /// The name or the address of the other server in the line.
    pub peer: Option<String>,
    /// The duration in the line, in microseconds.
    pub took: Option<i64>,
    pub probe: Option<ProbeReport>,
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
const SERVERS: [&str; 12] = [
    "\"@module\":\"",
    "etcd",
    "\"caller\":\"raft",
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
const DURATIONS: [&str; 6] =
    ["\"took\":\"", "\"exceeded-duration\":\"", "took too long (", "sync duration of ", "timeout for ", "time: "];

/// Records a line about a problem, or about the settings of a real server.
pub(crate) fn read(text: &str, reader: &mut LogReader) {
    reader.server_log.is_server |= SERVERS.iter().any(|sign| text.contains(sign));
    if reader.server_log.is_server
        && reader.server_log.timers.read(text)
        && let Some(writer) = reader.origins.get_mut(reader.origin)
    {
        writer.has_timers |= writer.now.is_none();
    }
    let (line, source, origin) = (reader.number, reader.sources.len().saturating_sub(1), reader.origin);
    let writer = reader.origins.get(origin).and_then(|program| program.prefix.as_deref());
    if let Some(problem) = reader.server_log.evidence.read(&reader.server_log.phrases, writer, text, (source, line)) {
        let (peer, took) = (peer_names::of(text).map(shown), quantities::micros_after(text, &DURATIONS));
        let (at, probe) = (Moment::default(), probe_report(text));
        reader.server_log.signals.push(Signal { line, at, slack: 0, source, origin, problem, peer, took, probe });
    }
}

fn probe_report(line: &str) -> Option<ProbeReport> {
    let has_error = match line.contains("health check for peer") {
        true => !line.contains("<nil>"),
        false => line.split_once("prober detected unhealthy status")?.1.contains("error"),
    };
    Some(if has_error { ProbeReport::Failed } else { ProbeReport::Pending })
}
