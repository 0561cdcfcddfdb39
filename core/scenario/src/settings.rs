//! The table of settings, with one row for each.
//!
//! Everything about a setting follows from its row: the value in [`Settings`] and its default, the [`Change`] that sets
//! it, the parser, the formatter, highlighting, completion, the reference, the configuration of a server
//! ([`Settings::config`]), the control on the page, the comparisons of two clusters, and the random schedules.
//! `settings/define.rs` explains each line of a row.
//!
//! The `config` functions run in the order of the rows, so `never-leads` must follow `pre-vote`, which it overrides.

#[macro_use]
mod define;
pub(crate) mod parse;
mod statement;

use core::ops::Range;

use raft_core::{Backtrack, Config, Election, Flow, ReadMode, ServerId, Time};

pub use self::define::{Scopes, Setting, Takes};
pub use super::units::Speed;

const MILLISECOND: Time = Time::millis(1);

settings! {
    "election-timeout" {
        change: ElectionTimeout(Range<Time>),
        field: election_timeout,
        takes: Span(MILLISECOND),
        default: (150 ms..300 ms),
        scopes: Servers,
        does: "Time without a message from a leader before a server starts an election. Each wait draws a new value.",
        section: "§5.2, §9.3",
        config: |config, set| config.election_timeout = set.election_timeout.clone(),
    }
    "heartbeat" {
        change: Heartbeat(Time),
        field: heartbeat,
        takes: Length(MILLISECOND),
        default: (50 ms),
        scopes: Servers,
        does: "Interval between a leader's heartbeats.",
        section: "§5.2",
        config: |config, set| config.heartbeat = set.heartbeat,
    }
    "latency" {
        change: Latency(Range<Time>),
        field: latency,
        takes: Span(Time::ZERO),
        default: (10 ms..20 ms),
        scopes: Links,
        draws: ["10ms..20ms", "1ms..2ms", "1ms..60ms", "5ms"],
        does: "Travel time, drawn for each message, so messages can overtake each other.",
        section: "§5.6",
    }
    "loss" {
        change: Loss(u32),
        field: loss_percent,
        takes: Percent,
        default: (0 %),
        scopes: Links,
        draws: ["0%", "0%", "2%", "10%", "30%"],
        does: "Share of messages that the network loses.",
        section: "§5.5",
    }
    "duplicate" {
        change: Duplicate(u32),
        field: duplicate_percent,
        takes: Percent,
        default: (0 %),
        scopes: Links,
        draws: ["0%", "0%", "5%", "20%"],
        does: "Share of messages that arrive twice.",
        section: "§5.5",
    }
    "bandwidth" {
        change: Bandwidth(u32),
        field: bandwidth,
        takes: Rate,
        default: ("unlimited" = 0),
        scopes: Links,
        draws: ["unlimited", "unlimited", "200KB/s"],
        does: "Bandwidth of a link in each direction. A link sends one message after another. Replication streams have a separate queue.",
    }
    "load" {
        change: Load(u32),
        field: load,
        takes: Load,
        default: ("off" = 0),
        draws: ["off", "off", "off", "off", "off", "off", "off", "5/s"],
        does: "Writes per second that the leader receives besides those of clients.",
    }
    "entry-size" {
        change: EntrySize(u32),
        field: entry_size,
        takes: Bytes(0),
        default: (0 B),
        draws: ["0B", "0B", "2000B"],
        does: "Minimum size of a client's command, for bandwidth and message size.",
        own: true,
    }
    "fsync" {
        change: Fsync(Time),
        field: fsync,
        takes: Length(Time::ZERO),
        default: (0 ms),
        scopes: Servers,
        title: "Disk write",
        draws: ["0ms", "0ms", "1ms", "8ms"],
        does: "Duration of a disk write. A crash loses writes that are not finished.",
        section: "§5.6",
    }
    "fsync-jitter" {
        change: FsyncJitter(Time),
        field: fsync_jitter,
        takes: Length(Time::ZERO),
        default: (0 ms),
        scopes: Servers,
        does: "Random addition to each disk write, up to this time.",
    }
    "fsync-slow" {
        change: FsyncSlow(Time),
        field: fsync_slow,
        takes: Length(Time::ZERO),
        default: (0 ms),
        scopes: Servers,
        does: "Duration of a slow disk write. `slow-share` sets how many writes are slow. 0ms means none.",
    }
    "latency-slow" {
        change: LatencySlow(Time),
        field: latency_slow,
        takes: Length(Time::ZERO),
        default: (0 ms),
        scopes: Links,
        does: "Travel time of a slow message. `slow-share` sets how many messages are slow. 0ms means none.",
    }
    "slow-share" {
        change: SlowShare(u32),
        field: slow_share,
        takes: Percent,
        default: (1 %),
        does: "Share of the disk writes and messages that are slow, if a slow one has a duration.",
    }
    "disk-blocks" {
        change: DiskBlocks(bool),
        field: disk_blocks,
        takes: Switch,
        default: (off),
        scopes: Servers,
        title: "Group commit",
        hint: "messages and timers wait",
        does: "Entries that arrive during a disk write share the next one. Meanwhile the server does nothing else, so messages and timers wait too. etcd works this way.",
    }
    "ordered-links" {
        change: OrderedLinks(bool),
        field: ordered_links,
        takes: Switch,
        default: (off),
        scopes: Links,
        title: "Ordered links",
        hint: "in the order of sending",
        does: "Messages on a link arrive in order, as with TCP, so a slow one delays the rest.",
    }
    "no-op" {
        change: NoOp(bool),
        field: no_op,
        takes: Switch,
        default: (on),
        title: "New leaders append a no-op",
        draws: ["on", "on", "on", "off"],
        does: "A new leader appends an empty entry at the start of its term.",
        section: "§8",
        own: true,
        config: |config, set| config.no_op = set.no_op,
    }
    "pre-vote" {
        change: PreVote(bool),
        field: pre_vote,
        takes: Switch,
        default: (off),
        scopes: Servers,
        title: "PreVote",
        draws: ["on", "off"],
        does: "A server raises its term and starts an election only if a majority says that it would vote for it.",
        section: "thesis §9.6",
        own: true,
        config: |config, set| config.election = if set.pre_vote { Election::PreVote } else { Election::Plain },
    }
    "check-quorum" {
        change: CheckQuorum(bool),
        field: check_quorum,
        takes: Switch,
        default: (off),
        scopes: Servers,
        title: "CheckQuorum",
        hint: "a leader without a majority steps down",
        draws: ["on", "off"],
        does: "A leader steps down when it no longer gets answers from a majority. Servers that hear from a leader reject vote requests.",
        section: "thesis §4.2.3, §6.2",
        own: true,
        config: |config, set| config.check_quorum = set.check_quorum,
    }
    "never-leads" {
        change: NeverLeads(bool),
        field: never_leads,
        takes: Switch,
        default: (off),
        scopes: Servers,
        does: "The server votes and stores entries, but never starts an election. There is no leader while all other servers with the newest committed entry are down.",
        own: true,
        config: |config, set| if set.never_leads { config.election = Election::Never },
    }
    "network" {
        change: Network(Network),
        field: network,
        takes: OneOf["auto" = Network::Auto, "manual" = Network::Manual],
        default: ("auto" = Network::Auto),
        does: "With `manual`, a message between servers arrives only when the scenario delivers it.",
    }
    "client-timeout" {
        change: ClientTimeout(Time),
        field: client_timeout,
        takes: Length(MILLISECOND),
        default: (500 ms),
        does: "Time that a client waits for an answer before it tries the next server.",
        section: "§8",
    }
    "batch" {
        change: Batch(u32),
        field: batch,
        takes: Count(1, 10_000),
        default: (64),
        draws: ["1", "3", "64"],
        does: "Maximum number of entries in one message.",
        section: "§5.3",
        own: true,
        config: |config, set| config.batch.entries = set.batch as usize,
    }
    "batch-bytes" {
        change: BatchBytes(u32),
        field: batch_bytes,
        takes: Bytes(1),
        default: (1 MiB),
        // A batch that takes longer than an election timeout unseats the leader. Streams avoid this.
        draws: ["12KB", "5KB"],
        does: "Maximum size of the commands in one message. A larger entry travels alone.",
        section: "§5.3",
        own: true,
        config: |config, set| config.batch.bytes = set.batch_bytes as usize,
    }
    "replication" {
        change: Replication(Replication),
        field: replication,
        takes: OneOf[
            "stop-and-wait" = Replication::StopAndWait,
            "pipelined" = Replication::Pipelined,
            "streaming" = Replication::Streaming,
        ],
        default: ("stop-and-wait" = Replication::StopAndWait),
        title: "Replication",
        draws: ["stop-and-wait", "pipelined", "streaming"],
        does: "How a leader sends entries to a follower: one message at a time, several at a time, or on a stream separate from heartbeats.",
        section: "§5.3, thesis §10.2.2",
        own: true,
        config: |config, set| config.replication = set.replication_and_window(),
    }
    "window" {
        change: Window(u32),
        field: window,
        takes: Count(1, 10_000),
        default: (16),
        draws: ["1", "2", "16"],
        does: "Maximum unacknowledged messages with entries per follower, with `pipelined` or `streaming`.",
        section: "thesis §10.2.2",
        own: true,
    }
    "window-bytes" {
        change: WindowBytes(u32),
        field: window_bytes,
        takes: Bytes(1),
        default: (1 MiB),
        draws: ["1MiB", "3000B"],
        does: "Maximum size of unacknowledged commands per follower before the leader waits.",
        section: "thesis §10.2.2",
        own: true,
    }
    "adaptive-batch" {
        change: AdaptiveBatch(bool),
        field: adaptive_batch,
        takes: Switch,
        default: (off),
        draws: ["on", "off"],
        does: "While messages to a follower are in flight, a leader collects more entries for the next message.",
        section: "thesis §10.2.2",
        own: true,
    }
    "backtrack" {
        change: Backtrack(Backtrack),
        field: backtrack,
        takes: OneOf["entry" = Backtrack::Entry, "term" = Backtrack::Term],
        default: ("entry" = Backtrack::Entry),
        title: "Log repair by",
        draws: ["entry", "term"],
        does: "How far a leader goes back after a follower rejects entries: by one entry or by one term, or to the end of a shorter log.",
        section: "§5.3",
        own: true,
        config: |config, set| config.backtrack = set.backtrack,
    }
    "eager-commit" {
        change: EagerCommit(bool),
        field: eager_commit,
        takes: Switch,
        default: (off),
        draws: ["on", "off"],
        does: "A leader announces a new commit index at once, not with its next message.",
        section: "§5.3",
        own: true,
        config: |config, set| config.eager_commit = set.eager_commit,
    }
    "sessions" {
        change: Sessions(bool),
        field: sessions,
        takes: Switch,
        default: (on),
        draws: ["on", "on", "on", "on", "off"],
        does: "Servers recognise a retried request and apply it only once.",
        section: "§8, thesis §6.3",
    }
    "sessions-kept" {
        change: SessionsKept(u32),
        field: sessions_kept,
        takes: Count(0, 1_000),
        default: (0),
        draws: ["0", "0", "1", "2"],
        does: "Number of most recent writers whose last answer is stored. Retries from other clients are rejected. 0 means all.",
        section: "thesis §6.3",
    }
    "snapshot-every" {
        change: SnapshotEvery(u32),
        field: snapshot_every,
        takes: Count(0, 1_000_000),
        default: (0),
        scopes: Servers,
        title: "Entries per snapshot (0 = no snapshots)",
        draws: ["0", "0", "1", "3", "10"],
        does: "Number of applied entries after which a server takes a snapshot. 0 means never.",
        section: "§7",
    }
    "snapshot-margin" {
        change: SnapshotMargin(u32),
        field: snapshot_margin,
        takes: Count(0, 1_000_000),
        default: (0),
        draws: ["0", "2"],
        does: "Number of entries that a snapshot leaves in the log for slow followers.",
        section: "§7",
        own: true,
        config: |config, set| config.keep_entries = set.snapshot_margin.into(),
    }
    "snapshot-piece" {
        change: SnapshotPiece(u32),
        field: snapshot_piece,
        takes: Bytes(1),
        default: (64 KiB),
        draws: ["7B", "100B", "64KiB"],
        does: "Size of the chunks in which a leader sends a snapshot.",
        section: "§7",
        own: true,
        config: |config, set| config.snapshot_piece = set.snapshot_piece as usize,
    }
    "reads" {
        change: Reads(Reads),
        field: reads,
        takes: OneOf[
            "log" = Reads::Log => "through the log",
            "index" = Reads::Index => "after heartbeats (ReadIndex)",
            "lease" = Reads::Lease => "under a leader lease",
            "local" = Reads::Local => "from any server, maybe old",
        ],
        default: ("log" = Reads::Log),
        title: "Reads",
        draws: ["log", "index", "lease"],
        does: "How servers answer reads. `log`: through a log entry. `index`: after a round of heartbeats. `lease`: at once, under a leader lease (needs `check-quorum on`). `local`: at once, from any server's possibly stale state. With `index` and `lease`, followers answer after a ReadIndex request to the leader.",
        section: "§8, thesis §6.4",
        config: |config, set| config.reads = set.read_mode(),
    }
    "clock-drift" {
        change: ClockDrift(u32),
        field: clock_drift_percent,
        takes: Percent,
        default: (0 %),
        does: "Difference in clock speed that leader leases tolerate. With 10%, a lease lasts 90% of the leader's minimum election timeout. A shorter timeout on another server acts like a fast clock.",
        section: "thesis §6.4.1",
        own: true,
        config: |config, set| config.clock_drift_percent = set.clock_drift_percent.into(),
    }
    "speed" {
        change: Speed(Speed),
        field: speed,
        takes: Speed,
        default: (1/20),
        does: "Playback speed (simulated time per real time) instead of the automatic one. It does not change the run.",
    }
}

/// The way in which servers answer reads.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Reads {
    /// Reads go through the log like writes (§8).
    Log,
    /// The leader's commit index, confirmed by a round of heartbeats (thesis §6.4).
    Index,
    /// The leader's lease, without any message (thesis §6.4.1).
    Lease,
    /// At once by any server, from what it has applied.
    Local,
}

/// The mode of the network.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Network {
    /// Messages arrive after their travel time.
    Auto,
    /// Messages arrive only when the scenario delivers them.
    Manual,
}

/// The way in which a leader sends entries.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Replication {
    /// One message at a time to each follower (§5.3).
    StopAndWait,
    /// Several messages at a time (thesis §10.2.2).
    Pipelined,
    /// A stream that is separate from heartbeats.
    Streaming,
}

impl Settings {
    fn replication_and_window(&self) -> raft_core::Replication {
        let flow =
            Flow { messages: self.window as usize, bytes: self.window_bytes as usize, adaptive: self.adaptive_batch };
        match self.replication {
            Replication::StopAndWait => raft_core::Replication::StopAndWait,
            Replication::Pipelined => raft_core::Replication::Pipelined(flow),
            Replication::Streaming => raft_core::Replication::Streaming(flow),
        }
    }

    fn read_mode(&self) -> ReadMode {
        match self.reads {
            Reads::Lease => ReadMode::Lease,
            Reads::Log | Reads::Index | Reads::Local => ReadMode::Index,
        }
    }
}

/// The change of one setting.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Set {
    /// The setting and its value.
    pub change: Change,
    /// The scope.
    pub on: Scope,
}

/// The scope of a setting. A setting for one link or server overrides the global one.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Scope {
    /// All links and servers.
    All,
    /// One direction of a link.
    Link {
        /// The start of the link.
        from: ServerId,
        /// The end of the link.
        to: ServerId,
    },
    /// One server.
    Server(ServerId),
}
