//! The metrics of a run: the duration of elections and commits, the traffic to each follower, and the length of queues.
//! Everything is counted when it happens, in simulated time, so the numbers are exact. They are part of the world, so
//! they rewind with it.
//!
//! The world reports its changes through `watch.rs`. A *column* is one interval of the time series, and the *load* is
//! the steady stream of writes of `set load`.
//!
//! `docs/formats.md` explains each number.

mod commits;
mod csv;
mod election_cost;
mod histogram;
mod report;
pub mod seeds;
mod series;
mod watch;
mod writes;

use alloc::boxed::Box;
use alloc::collections::VecDeque;
use alloc::sync::Arc;
use alloc::vec::Vec;

use raft_core::{Envelope, Index, Message, Position, RoleName, ServerId, Term, Time};
use raft_sim_scenario::MessageKind;

pub use election_cost::ElectionCost;
pub use histogram::Histogram;
pub use report::{ColumnReport, MessageReport, Report, ServerReport, Shape};
pub use series::{Column, Series, ServerColumn};
pub use writes::{WriteFigures, Writes};

use crate::world::network::{Flight, Parcel};
use crate::world::server_summary::ServerSummary;

/// The number of kinds of messages.
const KINDS: usize = MessageKind::Answer as usize + 1;

/// The maximum number of listed spans without a leader. Later spans count only for the total time.
const MAX_SPANS: usize = 256;

/// The metrics since a moment of the run.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Metrics {
    since: Time,
    tally: MetricCounts,
    series: Series,
    /// `None` until the run has a load. A restart of the count does not affect it.
    pub(crate) writes: Option<Box<Writes>>,
    /// The current state of the servers.
    servers: Vec<ServerObservations>,
    /// The start of the present span without a leader.
    leaderless_since: Option<Time>,
    /// The time at which the cluster lost its leader. `record_availability` sets it, and `World::measure_next_commit`
    /// clears it once a leader has committed the entries that it had at its election.
    awaits_commit_since: Option<Time>,
    /// The first candidacy of the election in progress. `record_transition` sets it, and clears it at a win.
    /// `World::measure_election` drops the candidacies that have led to nothing.
    election_since: Option<Time>,
    /// The commit index at the start of the open column.
    committed: Index,
    /// The leader with whose log the writes were last compared, after a violation. Each election clears it.
    committer: Option<ServerId>,
    /// True if a disk write that blocks a server for long began or ended at this moment.
    has_blocking_changed: bool,
    /// True after `World::measure_no_more`, which also empties `servers`. The flag only saves work, so cheap methods
    /// such as `lost` ignore it. The callers of `sent`, `stored` and `arrived` check `counts` first.
    is_off: bool,
}

/// The counts so far.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
struct MetricCounts {
    campaigns: u64,
    elections: Histogram,
    leaderless: Histogram,
    /// The first [`MAX_SPANS`] spans without a leader.
    spans: Arc<Vec<(Time, Time)>>,
    longest_until_commit: Time,
    commits: Histogram,
    write_latencies: Histogram,
    /// These four are the fields of [`ElectionCost`].
    steady_commits: Histogram,
    entries_in_votes: u64,
    entries_sent_again: u64,
    failed_elections: u64,
    answers: Histogram,
    /// The times between two contacts of a follower with the same leader.
    silences: Histogram,
    heartbeat_delays: Histogram,
    kinds: [Counted; KINDS],
    /// The writes of the load that a leader accepted.
    load_taken: u64,
    load_refused: u64,
}

/// The number of messages of one kind.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct Counted {
    /// The number of messages sent.
    pub sent: u64,
    /// Their size in bytes.
    pub bytes: u64,
    /// The number of messages lost.
    pub lost: u64,
}

/// The observations of one server.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
struct ServerObservations {
    id: ServerId,
    /// The entries that it has appended as the leader of its present term, and not committed yet.
    appended: VecDeque<AppendedEntry>,
    /// The last entry of earlier leaders in its log, at its last election.
    inherited: Index,
    /// The end of its log when it had committed all entries of its election; `None` until then. Later entries count as
    /// *steady* commits. `World::measure_leader_log` maintains this field and `inherited`, and fills `appended`.
    steady_after: Option<Index>,
    last_contact: Option<LeaderContact>,
    /// The entries that it wrote to its disk, and their bytes.
    entries: u64,
    bytes: u64,
    /// The heartbeats that it missed before `last_contact`.
    missed: u64,
    max_lag: u32,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
struct AppendedEntry {
    index: Index,
    term: Term,
    at: Time,
}

/// A message that shows a follower that its leader is alive.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
struct LeaderContact {
    leader: ServerId,
    at: Time,
    /// The leader's heartbeat interval.
    heartbeat: Time,
    /// The heartbeats of this silence that were missed before the count started.
    missed_earlier: u64,
}

impl ServerObservations {
    fn new(id: ServerId) -> ServerObservations {
        ServerObservations {
            id,
            appended: VecDeque::new(),
            inherited: Index(0),
            steady_after: None,
            last_contact: None,
            entries: 0,
            bytes: 0,
            missed: 0,
            max_lag: 0,
        }
    }

    fn missed_heartbeats(&self, now: Time) -> u64 {
        self.missed + self.last_contact.map_or(0, |contact| contact.missed(now))
    }
}

impl LeaderContact {
    /// Returns the number of missed heartbeats in a silence: none below two intervals, then one for each interval.
    fn missed(&self, now: Time) -> u64 {
        let intervals = now.since(self.at).0.checked_div(self.heartbeat.0).unwrap_or(0);
        intervals.saturating_sub(1 + self.missed_earlier)
    }
}

impl Metrics {
    pub(crate) fn new(servers: impl Iterator<Item = ServerId>) -> Metrics {
        let servers: Vec<ServerObservations> = servers.map(ServerObservations::new).collect();
        Metrics {
            since: Time::ZERO,
            tally: MetricCounts::default(),
            series: Series::new(Time::ZERO, servers.len()),
            writes: None,
            servers,
            leaderless_since: Some(Time::ZERO),
            awaits_commit_since: Some(Time::ZERO),
            election_since: None,
            committed: Index(0),
            committer: None,
            has_blocking_changed: false,
            is_off: false,
        }
    }

    /// Adds a server at a position of the list. Its earlier values are 0.
    pub(crate) fn add_server(&mut self, position: usize, id: ServerId) {
        self.servers.insert(position, ServerObservations::new(id));
        self.series.add_server(position);
    }

    /// Returns the start of the count.
    pub fn since(&self) -> Time {
        self.since
    }

    /// Returns the durations of elections, from the first candidacy until there is a leader.
    pub fn elections(&self) -> &Histogram {
        &self.tally.elections
    }

    /// Returns the number of elections that were started.
    pub fn campaigns(&self) -> u64 {
        self.tally.campaigns
    }

    /// Returns the travel times of heartbeats.
    pub fn heartbeat_ways(&self) -> &Histogram {
        &self.tally.heartbeat_delays
    }

    /// Returns the heartbeats that all servers have missed, including those of silences that still last.
    pub fn missed_heartbeats(&self, now: Time) -> u64 {
        self.servers.iter().map(|server| server.missed_heartbeats(now)).sum()
    }

    /// Returns the durations of commits, from the time at which a leader appends an entry until it commits it.
    pub fn commits(&self) -> &Histogram {
        &self.tally.commits
    }

    /// Returns the waiting times of clients, from the request until the successful answer.
    pub fn answers(&self) -> &Histogram {
        &self.tally.answers
    }

    /// Returns the changes over time.
    pub fn series(&self) -> &Series {
        &self.series
    }

    /// Returns the writes of the load over time, or `None` if the run has had no load so far.
    pub fn writes(&self) -> Option<&Writes> {
        self.writes.as_deref()
    }

    /// Starts the series of the load, unless it has started before.
    pub(crate) fn start_writes(&mut self, now: Time, last_committed: Position) {
        if !self.is_off && self.writes.is_none() {
            self.writes = Some(Box::new(Writes::new(now, last_committed)));
        }
    }

    /// Returns the times from the offer of the load's writes to their commit; `None` in a run without load.
    pub fn write_latencies(&self) -> Option<&Histogram> {
        self.writes.is_some().then_some(&self.tally.write_latencies)
    }

    /// Returns the listed spans without a leader. The last one may not be over.
    pub fn spans(&self, now: Time) -> impl Iterator<Item = (Time, Time)> {
        let open = self.leaderless_since.map(|from| (from, now));
        self.tally.spans.iter().copied().chain(open).filter(|(from, to)| from < to)
    }

    /// Returns the total time without a leader.
    pub fn leaderless(&self, now: Time) -> Time {
        let open = self.leaderless_since.map_or(Time::ZERO, |from| now.since(from));
        self.tally.leaderless.sum() + open
    }

    /// Returns the longest time without a leader.
    pub fn longest_leaderless(&self, now: Time) -> Time {
        let open = self.leaderless_since.map_or(Time::ZERO, |from| now.since(from));
        self.tally.leaderless.most().max(open)
    }

    /// Returns the longest time from the loss of a leader until the next commit. It is longer than the time without a
    /// leader, because a new leader first commits the entries that it had at its election.
    pub fn longest_until_commit(&self, now: Time) -> Time {
        let open = self.awaits_commit_since.map_or(Time::ZERO, |from| now.since(from));
        self.tally.longest_until_commit.max(open)
    }

    /// Returns the number of writes of the load that no leader accepted.
    pub fn refused_load(&self) -> u64 {
        self.tally.load_refused
    }

    /// Returns the messages of each kind.
    pub fn messages(&self) -> impl Iterator<Item = (MessageKind, Counted)> {
        MessageKind::all().map(|kind| (kind, self.tally.kinds[kind as usize]))
    }

    /// Restarts the count. Elections, entries and silences in progress stay.
    fn restart(&mut self, now: Time, committed: Index) {
        self.since = now;
        self.tally = MetricCounts::default();
        self.series = Series::new(now, self.servers.len());
        self.committed = committed;
        self.leaderless_since = self.leaderless_since.map(|_| now);
        self.awaits_commit_since = self.awaits_commit_since.map(|_| now);

        for server in &mut self.servers {
            server.entries = 0;
            server.bytes = 0;
            server.missed = 0;
            server.max_lag = 0;
            if let Some(contact) = &mut server.last_contact {
                contact.missed_earlier += contact.missed(now);
            }
        }
        if let Some(writes) = &mut self.writes {
            writes.lost = 0;
        }
    }

    /// Returns true if the metrics are counted.
    pub(crate) fn counts(&self) -> bool {
        !self.is_off
    }

    /// Counts the entries of a message that arrives. A leader repeats its messages to a crashed server without end, so
    /// lost ones do not count.
    pub(crate) fn arrived(&mut self, flight: &Flight) {
        self.tally.entries_in_votes += flight.vote.as_ref().map_or(0, |vote| vote.entries.len() as u64);

        if let Parcel::Raft(Envelope { from, message, .. }) = &flight.parcel
            && let Message::AppendEntries { previous, entries, .. } | Message::StreamEntries { previous, entries, .. } =
                message
            && !entries.is_empty()
            && let Some(leader) = self.server_mut(*from)
        {
            let inherited_after_previous = leader.inherited.0.saturating_sub(previous.index.0);
            self.tally.entries_sent_again += inherited_after_previous.min(entries.len() as u64);
        }
    }

    pub(crate) fn sent(&mut self, kind: MessageKind, bytes: usize) {
        let counted = &mut self.tally.kinds[kind as usize];
        counted.sent += 1;
        counted.bytes += bytes as u64;
        self.series.open.messages += 1;
        self.series.open.traffic += bytes as u64;
    }

    pub(crate) fn lost(&mut self, kind: MessageKind) {
        self.tally.kinds[kind as usize].lost += 1;
    }

    /// Records the travel time of a heartbeat.
    pub(crate) fn heartbeat(&mut self, delay: Time) {
        if !self.is_off {
            self.tally.heartbeat_delays.add(delay);
        }
    }

    /// Records a write of the load, and whether a leader accepted it.
    pub(crate) fn loaded(&mut self, taken: bool) {
        if taken {
            self.tally.load_taken += 1;
        } else {
            self.tally.load_refused += 1;
        }
    }

    /// Records the waiting time of a client's successful operation.
    pub(crate) fn answered(&mut self, after: Time) {
        if !self.is_off {
            self.tally.answers.add(after);
        }
    }

    /// Records that a server wrote entries to its disk.
    pub(crate) fn stored(&mut self, id: ServerId, entries: usize, bytes: usize) {
        let Some(index) = self.servers.iter().position(|server| server.id == id) else { return };

        let server = &mut self.servers[index];
        server.entries += entries as u64;
        server.bytes += bytes as u64;

        let column = &mut self.series.open.servers[index];
        column.entries += entries as u32;
        column.bytes += bytes as u64;
    }

    /// Records that a server gets entries, and that its log matched the committed one at most up to `had` before. Its
    /// lag peaks at such a moment, which the ends of the columns can miss.
    pub(crate) fn catches_up(&mut self, id: ServerId, had: Index, committed: Index) {
        if had < committed
            && let Some(server) = self.server_mut(id)
        {
            server.max_lag = server.max_lag.max((committed.0 - had.0) as u32);
        }
    }

    fn server_mut(&mut self, id: ServerId) -> Option<&mut ServerObservations> {
        self.servers.iter_mut().find(|server| server.id == id)
    }

    /// Counts the latencies of a server's appended entries up to its new commit index.
    fn record_commit(&mut self, now: Time, id: ServerId, commit: Index, term_at: impl Fn(Index) -> Option<Term>) {
        let Some(server) = self.servers.iter_mut().find(|server| server.id == id) else { return };

        while let Some(entry) = server.appended.pop_front_if(|entry| entry.index <= commit) {
            // An overwritten entry does not count, and neither does one that a snapshot has replaced.
            if term_at(entry.index) != Some(entry.term) {
                continue;
            }

            let latency = now.since(entry.at);
            self.tally.commits.add(latency);
            if server.steady_after.is_some_and(|last| entry.index > last) {
                self.tally.steady_commits.add(latency);
            }
        }
    }

    /// Ends a server's silence. `contact` is `None` if the server has lost its leader or does not run.
    fn record_contact(&mut self, now: Time, id: ServerId, contact: Option<LeaderContact>) {
        let Some(server) = self.servers.iter_mut().find(|server| server.id == id) else { return };

        if let Some(previous) = &server.last_contact {
            server.missed += previous.missed(now);
            if contact.is_some_and(|contact| contact.leader == previous.leader) {
                self.tally.silences.add(now.since(previous.at));
            }
        }
        server.last_contact = contact;
    }

    /// Counts the election that a server starts, loses or wins. Call it only if its role or term has changed.
    fn record_transition(&mut self, now: Time, before: ServerSummary, after: ServerSummary) {
        if matches!(after.role, RoleName::PreCandidate | RoleName::Candidate) {
            self.election_since.get_or_insert(now);
        }

        if after.role == RoleName::Candidate {
            self.tally.campaigns += 1;
            if let Some(writes) = &mut self.writes {
                writes.count_election();
            }
        }

        if after.leads().is_some() {
            self.committer = None;
            // A program that is the only voter can win without ever reporting a candidacy.
            let start = self.election_since.take().unwrap_or(now);
            self.tally.elections.add(now.since(start));
        } else if before.role == RoleName::Candidate {
            self.tally.failed_elections += 1;
        }
    }

    /// Starts or ends a span without a leader.
    fn record_availability(&mut self, now: Time, has_leader: bool) {
        match (has_leader, self.leaderless_since) {
            (true, Some(from)) => {
                self.leaderless_since = None;
                self.tally.leaderless.add(now.since(from));
                if self.tally.spans.len() < MAX_SPANS {
                    Arc::make_mut(&mut self.tally.spans).push((from, now));
                }
            }
            (false, None) => {
                self.leaderless_since = Some(now);
                self.awaits_commit_since.get_or_insert(now);
            }
            _ => {}
        }
    }
}
