//! Log lines of real servers about problems: a slow disk, no connection to another server, a request to stop.

use raft_core::ServerId;

use super::LogReader;
use super::time_stamps::Moment;

/// A line about a problem.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Signal {
    pub line: u64,
    pub at: Moment,
    pub source: usize,
    /// The program that wrote the line.
    pub origin: usize,
    pub kind: &'static SignalKind,
    /// The other server in the line, if there is one.
    pub about: Option<ServerId>,
}

/// The kind of problem in the simulator.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Fault {
    /// The server is busy for some time.
    Slow,
    /// Messages are lost.
    Network,
    /// The server stops.
    Stop,
    /// Another problem.
    Other,
}

/// A kind of line.
#[derive(Debug)]
pub(crate) struct SignalKind {
    /// Its characteristic words.
    sign: &'static str,
    pub fault: Fault,
    /// Its meaning.
    pub meaning: &'static str,
}

const SLOW_HEARTBEATS: &str =
    "the leader did not send its heartbeats in time, because its disk or processor is too slow";
const SLOW_DISK: &str = "a write to disk took too long";
const OVERLOAD: &str = "the server has more work than it can do";
const UNREACHABLE: &str = "a server cannot be reached";
const SILENT: &str = "a server heard nothing from a leader";
const NO_MAJORITY: &str = "the leader did not reach a majority";
const STOPPED: &str = "a server was told to stop";

const fn kind(sign: &'static str, fault: Fault, meaning: &'static str) -> SignalKind {
    SignalKind { sign, fault, meaning }
}

/// All kinds, from etcd, hashicorp/raft and NATS.
static KINDS: [SignalKind; 42] = [
    kind("ailed to send out heartbeat on time", Fault::Slow, SLOW_HEARTBEATS),
    kind("slow fdatasync", Fault::Slow, SLOW_DISK),
    kind("sync duration of ", Fault::Slow, SLOW_DISK),
    kind("apply request took too long", Fault::Slow, OVERLOAD),
    kind("took too long to execute", Fault::Slow, OVERLOAD),
    // etcd 3.3: `request … took too long (1.2s) to execute`.
    kind("took too long (", Fault::Slow, OVERLOAD),
    kind("server is likely overloaded", Fault::Slow, OVERLOAD),
    kind("sending buffer is full", Fault::Slow, OVERLOAD),
    kind("stepped down to follower since quorum is not active", Fault::Network, NO_MAJORITY),
    kind("lost TCP streaming connection", Fault::Network, UNREACHABLE),
    kind("lost the TCP streaming connection", Fault::Network, UNREACHABLE),
    kind("became inactive", Fault::Network, UNREACHABLE),
    kind("prober detected unhealthy status", Fault::Network, UNREACHABLE),
    kind("health check for peer", Fault::Network, UNREACHABLE),
    kind("high clock drift", Fault::Other, "the clocks of two servers differ too much"),
    kind("the clock difference against peer", Fault::Other, "the clocks of two servers differ too much"),
    kind("database space exceeded", Fault::Other, "the store is full"),
    kind("no space left on device", Fault::Other, "a disk is full"),
    kind("is out of range [lastIndex", Fault::Other, "a server lost entries that it had stored"),
    kind("received signal; shutting down", Fault::Stop, STOPPED),
    kind("signal, shutting down", Fault::Stop, STOPPED),
    kind("ailed to contact quorum of nodes", Fault::Network, NO_MAJORITY),
    kind("eartbeat timeout reached, starting election", Fault::Network, SILENT),
    kind("eartbeat timeout from ", Fault::Network, SILENT),
    kind("ailed to contact", Fault::Network, UNREACHABLE),
    kind("ailed to heartbeat to", Fault::Network, UNREACHABLE),
    kind("ailed to pipeline appendEntries", Fault::Network, UNREACHABLE),
    kind("ailed to appendEntries to", Fault::Network, UNREACHABLE),
    kind("ailed to AppendEntries to", Fault::Network, UNREACHABLE),
    kind("ailed to make requestVote RPC", Fault::Network, UNREACHABLE),
    kind("ailed to make RequestVote RPC", Fault::Network, UNREACHABLE),
    kind("ailed to commit logs", Fault::Slow, SLOW_DISK),
    kind("stepping down as Leader before shutdown", Fault::Stop, STOPPED),
    kind("raceful shutdown", Fault::Stop, STOPPED),
    kind("racefully shutting down", Fault::Stop, STOPPED),
    kind("alling behind", Fault::Slow, OVERLOAD),
    kind("has NO quorum", Fault::Network, "a Raft group has no majority"),
    kind("Readloop processing time", Fault::Slow, OVERLOAD),
    kind("ritical write error", Fault::Other, "a write to disk failed"),
    kind("Initiating Shutdown", Fault::Stop, STOPPED),
    kind("lame duck mode", Fault::Stop, STOPPED),
    kind("no metadata leader", Fault::Network, SILENT),
];

/// Words of lines about the end of a problem.
const ENDS: [&str; 1] = ["no longer falling behind"];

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

/// Records a line about a problem of a real server.
pub(crate) fn read(text: &str, reader: &mut LogReader) {
    reader.is_server |= SERVERS.iter().any(|sign| text.contains(sign));
    if reader.is_server
        && let Some(kind) = KINDS.iter().find(|kind| text.contains(kind.sign))
        && !ENDS.iter().any(|end| text.contains(end))
    {
        let (line, source) = (reader.number, reader.sources.len().saturating_sub(1));
        let about = peer(text).and_then(|name| reader.names.known(name));
        reader.signals.push(Signal { line, at: Moment::default(), source, origin: reader.origin, kind, about });
    }
}

/// Returns the other server of a line: `peer 8e9e…`, `"remote-peer-id":"8e9e…"`, `server-id=10.0.1.3:8300`.
fn peer(line: &str) -> Option<&str> {
    let labels = ["peer-id\":\"", "peer ", "server-id=", "peer=\"{Voter ", "peer=", "Failed to contact "];
    let (_, rest) = labels.iter().find_map(|label| line.split_once(label))?;
    rest.split([' ', '"', ',', '}']).next()
}
