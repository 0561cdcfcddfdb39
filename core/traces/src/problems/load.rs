//! Servers that are too slow for their work.

use super::LineContext::{Near, NotInLine, SameLine, Then, Without};
use super::{OUTSIDE, Problem, Sign, TROUBLE};

pub(super) const ROWS: &[Problem] = &[
    Problem {
        name: "web-page",
        means: "a server expects JSON, and gets HTML or XML",
        advice: "Probably a proxy, a load balancer or another service answers with its own page. Call the same \
            address with curl from this machine, and check HTTP_PROXY.",
        anchor: "gets-web-page",
        context: &[SameLine("fatal|panics|error-of-raft|error-of-core|vault-join-fails")],
        ..OUTSIDE
    },
    Problem {
        name: "undecodable",
        means: "a server cannot decode stored data or a message",
        advice: "Usually another version wrote it: compare the versions, and suspect a bug if this began with an \
            upgrade. Otherwise a file is incomplete or has a wrong value, or a connection has lost data or comes from \
            another program. Keep the files.",
        anchor: "cannot-decode",
        context: &[SameLine(
            "fatal|panics|error-of-raft|error-of-core|cannot-lead|caller-gone|snapshot-fails|\
                replica-differs|unreachable",
        )],
        ..TROUBLE
    },
    Problem {
        name: "too-large",
        means: "a request or a message is larger than its limit",
        advice: "Send smaller values, or raise the limit on all servers. Large entries also delay heartbeats. In \
            Nomad, very many allocations at once make such entries.",
        phrases: "etcdserver: request is too large|received message larger than max|\
            put failed due to value being too large|maximum payload violation|maximum payload exceeded|\
            send message larger than max|attempting to apply large raft entry|entry value is too large|\
            value exceeds * byte limit|request body*too large, max size|request entity too large|\
            too many operations in txn|rafthttp: error limit exceeded|maximum control line exceeded|\
            user event exceeds*limit|length of tags exceeds limit",
        ..OUTSIDE
    },
    Problem {
        name: "slow-disk",
        means: "a write to disk took too long",
        answer: Some("slow-disk"),
        advice: "Usually the disk is too slow, throttled, or shared with other work. Each write waits for it, so \
            requests time out and leaders change. Give the server a fast SSD of its own.",
        sign: Sign::Slow,
        phrases: "slow fdatasync|sync duration of ",
        ..TROUBLE
    },
    Problem {
        name: "large-reads",
        means: "a client reads megabytes with one request, and the server is slow",
        advice: "Such reads of whole ranges can take processor time and memory from all other work. Find the client by \
            the key in the line, and let it read in pages, or store fewer keys there.",
        anchor: "large-reply",
        context: &[Near("slow-requests")],
        ..TROUBLE
    },
    Problem {
        name: "maintenance",
        means: "a compaction or defragmentation takes many seconds, and requests wait",
        advice: "Probably the disk is slow or busy, or the store is large. A member answers nothing during a \
            defragmentation. Compact more often, defragment one member at a time, or use a faster disk.",
        anchor: "long-maintenance",
        context: &[Near("slow-requests|late-heartbeats|store-not-ready|timed-out|slow-read")],
        ..TROUBLE
    },
    Problem {
        name: "defragment-timeout",
        means: "a defragmentation does not finish in time",
        advice: "If the member is up, its store is probably too large for this timeout, or its disk too slow. Raise \
            --command-timeout, or stop the member and use etcdutl defrag.",
        phrases: "failed to defragment*deadline exceeded",
        ..OUTSIDE
    },
    Problem {
        name: "late-heartbeats",
        means: "the leader did not send its heartbeats in time, because it hung or its disk or processor is too slow",
        answer: Some("slow-disk"),
        advice: "Most often the disk is slow: look at the durations of fsync. Otherwise the processor is overloaded \
            or throttled, the machine was paused, or the heartbeat interval is too short for the network.",
        sign: Sign::Stall,
        phrases: "failed to send out heartbeat on time|heartbeat near election timeout",
        ..TROUBLE
    },
    Problem {
        name: "clocks",
        means: "the clocks of two servers differ",
        advice: "Synchronise the clocks with NTP. Elections do not depend on the time of day, but leases and \
            certificates do. A very slow connection or server causes the same line.",
        phrases: "high clock drift|the clock difference against peer",
        minor_if: &[Near("no-connection|refused")],
        ..OUTSIDE
    },
    Problem {
        name: "snapshot-loop",
        means: "a follower installs a snapshot, lacks entries, and installs another one",
        answer: Some("endless-snapshots"),
        advice: "If this repeats, the installation probably takes longer than the leader keeps its entries, so the \
            follower needs the next snapshot. Raise raft_trailing_logs, write less, or use a faster disk.",
        anchor: "installs-snapshot",
        context: &[Then("follower-behind"), Then("installs-snapshot")],
        ..TROUBLE
    },
    Problem {
        name: "connection-limit",
        means: "a server rejects connections, because it has too many",
        advice: "Find the client that opens them, or raise the limit, such as rpc_max_conns_per_client. Clients \
            behind a proxy share one address.",
        phrases: "rejecting client for exceeding maximum|rpc_max_conns_per_client exceeded|\
            too many concurrent connections|maximum connections exceeded",
        ..OUTSIDE
    },
    Problem {
        name: "overload",
        means: "a server does not keep up with its requests",
        advice: "Send fewer or smaller requests, or find out why it is slow: usually its disk, its processor or a \
            slow replica. In JetStream, many consumers and calls for their state are a frequent cause.",
        sign: Sign::Slow,
        phrases: "etcdserver: too many requests|api queue limit reached|has high message lag|append entries pending|\
            leader falling behind|quorum paused, falling behind|internal subscription on*took too long|\
            readloop processing time|metalayer*snapshot took|failed to be placed on internal channel|\
            rate limit exceeded, try|dropping messages due to excessive|metalayer log size has exceeded",
        ..TROUBLE
    },
    Problem {
        name: "gossip-flood",
        means: "an agent does not keep up with the messages of the gossip",
        advice: "Usually very many agents join, leave or fail at once, or this one lacks processor time. If the queue \
            stays full, old messages probably circulate, after two clusters have met or through a bug: look for \
            foreign members, and upgrade.",
        phrases: "handler queue full, dropping message|too many pending push/pull requests|queue depth*exceeds limit",
        sign: Sign::Slow,
        ..TROUBLE
    },
    Problem {
        name: "slow-database",
        means: "the SQL database of k3s is too slow or too busy",
        advice: "Usually its disk is too slow, or it lacks processor time or connections, or its table has grown \
            because the compaction fails. k3s exits if the database needs more than some seconds.",
        sign: Sign::Slow,
        phrases: "slow sql|database is locked|remaining connection slots are reserved|error 1040*too many connections",
        ..OUTSIDE
    },
    Problem {
        name: "slow-reader",
        means: "a client or another server reads its messages too slowly",
        advice: "Usually the receiver is overloaded, or the network is too slow for the traffic or loses packets. If \
            this began with an upgrade, suspect the new version.",
        phrases: "slow consumer detected|slow consumer state|connection closed: slow consumer",
        ..TROUBLE
    },
    Problem {
        name: "broken-invariant",
        means: "a server finds a state that its own code rules out",
        advice: "This is probably a bug. An earlier version or a hard stop may have left this state in the stored \
            data, and then a restart does not help. Keep the files, and look for these words in the notes of newer \
            versions.",
        anchor: "impossible",
        context: &[SameLine("fatal|panics|error-of-raft|error-of-core|cannot-lead|entry-refused")],
        ..TROUBLE
    },
    Problem {
        name: "unknown-fatal",
        means: "a program exits with an error that is not a known problem",
        advice: "Start with this line: its last part is the innermost error. Failed connections and elections around \
            it may only be effects.",
        anchor: "fatal",
        context: &[NotInLine("waits-in-vain"), Without("lease-lost")],
        ..TROUBLE
    },
];
