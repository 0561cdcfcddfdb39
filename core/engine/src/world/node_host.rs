//! The host of a server: a process that is up, paused or down, with its disk and its timers.

use alloc::boxed::Box;
use alloc::collections::VecDeque;
use alloc::sync::Arc;
use alloc::vec::Vec;

use raft_core::compact::SortedMap;
use raft_core::{
    Durable, Entry, Index, Log, Payload, ReadId, RoleName, ServerId, Term, Time, Timer, Token, View, Write,
    clone_by_field,
};
use raft_sim_scenario::clock::Pace;

use super::compacted_terms::CompactedTerms;
use super::event_queue::Event;
use super::kv_store::{ClientId, Store};
use super::open_requests::OpenRequests;
use super::participant::{Participant, ProgramDisk};

/// A server of the world.
#[derive(PartialEq, Eq, Hash, Debug)]
pub struct Server {
    /// Its name.
    pub id: ServerId,
    pub(crate) host: Host,
    pub(crate) pace: Pace,
    /// The commit index on its disk. Only a server that no longer votes writes it; otherwise it is 0.
    pub(crate) kept_commit: Index,
    /// The disk of its program, if it is one.
    pub(crate) stored: Option<Box<ProgramDisk>>,
    /// Only conditions read them, so they outlast a crash.
    pub(crate) compacted_terms: CompactedTerms,
}

clone_by_field!(Server { id, host, pace, kept_commit, stored, compacted_terms });

/// The process.
#[derive(PartialEq, Eq, Hash, Debug)]
pub(crate) enum Host {
    /// The process runs.
    Up(Box<Process>),
    /// The process is paused. Its events wait in order.
    Paused(Box<Process>, Vec<Event>),
    /// The process crashed. Only the disk is left.
    Down(Durable),
}

// A derived `clone_from` would not reuse the allocations of the target.
impl Clone for Host {
    fn clone(&self) -> Host {
        match self {
            Host::Up(process) => Host::Up(process.clone()),
            Host::Paused(process, inbox) => Host::Paused(process.clone(), inbox.clone()),
            Host::Down(disk) => Host::Down(disk.clone()),
        }
    }

    fn clone_from(&mut self, other: &Host) {
        match (self, other) {
            (Host::Up(process), Host::Up(other)) => process.clone_from(other),
            (Host::Down(disk), Host::Down(other)) => disk.clone_from(other),
            (here, other) => *here = other.clone(),
        }
    }
}

/// The condition of a server's process.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Condition {
    /// The process runs.
    Up,
    /// The process is paused.
    Paused,
    /// The process crashed.
    Down,
}

/// The state of a running server.
#[derive(PartialEq, Eq, Hash, Debug)]
pub struct Process {
    pub node: Participant,
    pub disk: Disk,
    pub(crate) timers: Timers,
    pub(crate) store: Store,
    /// The clients that wait for an entry to be applied, by the index of the entry.
    pub waiting: SortedMap<Index, Waiting>,
    /// The last applied index of the store. The node may learn of it a moment later.
    pub applied: Index,
    /// The reads without an answer.
    pub reads: Reads,
    /// No message waits for the process in the event queue after this time.
    pub(crate) messages_wait_until: Time,
    pub(crate) requests: OpenRequests,
}

clone_by_field!(Process { node, disk, timers, store, waiting, applied, reads, messages_wait_until, requests });

/// A client that waits for an entry.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Waiting {
    pub term: Term,
    pub client: ClientId,
    pub serial: u64,
    pub tries: u32,
}

/// The reads of a server that have no answer yet.
pub(crate) type Reads = SortedMap<ReadId, Reading>;

/// A client's read at a server.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Reading {
    pub client: ClientId,
    pub serial: u64,
    pub(crate) tries: u32,
    pub(crate) key: Arc<str>,
    /// The index that must be applied before the read; `None` until ReadIndex has determined it.
    pub from: Option<Index>,
}

/// The disk: its data and its incomplete writes.
#[derive(PartialEq, Eq, Hash, Debug, Default)]
pub struct Disk {
    pub(crate) durable: Durable,
    pub unsynced: VecDeque<Unsynced>,
}

clone_by_field!(Disk { durable, unsynced });

/// A disk write that has started. A crash before `due` loses it.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Unsynced {
    pub(crate) token: Token,
    pub(crate) write: Write,
    /// The start of the write.
    pub(crate) since: Time,
    pub due: Time,
    /// Its sequence number in the event queue.
    pub(crate) key: u64,
}

/// The running timers.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub(crate) struct Timers {
    armed: [Option<Armed>; Timer::ALL.len()],
    /// The timers that only a program has.
    custom: Vec<Option<Armed>>,
    /// True from the end of a pause in which a read lease has expired, until the next input.
    pub(crate) has_overdue_lease: bool,
}

/// The ID of a server's timer. Raft's timers have the first numbers, and the custom timers of a user's program follow.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(crate) struct Alarm(usize);

impl From<Timer> for Alarm {
    fn from(timer: Timer) -> Alarm {
        Alarm(timer as usize)
    }
}

impl Alarm {
    /// Returns the ID of a program's custom timer.
    pub(crate) fn custom(index: usize) -> Alarm {
        Alarm(Timer::ALL.len() + index)
    }

    /// Returns true for the two timers that must never be late (`HOST.md`, Leases).
    pub(crate) fn is_read_lease(self) -> bool {
        matches!(self.timer(), Ok(Timer::ReadLease | Timer::OtherReadLease))
    }

    /// Returns the timer of Raft, or the index of a custom timer as the error.
    pub(crate) fn timer(self) -> Result<Timer, usize> {
        Timer::ALL.get(self.0).copied().ok_or_else(|| self.0 - Timer::ALL.len())
    }
}

/// A running timer.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(crate) struct Armed {
    pub(crate) since: Time,
    pub(crate) due: Time,
    /// Its sequence number in the event queue.
    pub(crate) key: u64,
}

impl Timers {
    /// Returns the slot of a timer, which is `None` while the timer is stopped.
    pub(crate) fn of(&mut self, alarm: impl Into<Alarm>) -> &mut Option<Armed> {
        let Alarm(index) = alarm.into();
        if index < Timer::ALL.len() {
            return &mut self.armed[index];
        }

        let index = index - Timer::ALL.len();
        if self.custom.len() <= index {
            self.custom.resize(index + 1, None);
        }
        &mut self.custom[index]
    }

    fn get(&self, timer: Timer) -> Option<Armed> {
        self.armed[timer as usize]
    }

    /// Returns all running timers.
    pub(crate) fn all(&self) -> impl Iterator<Item = (Alarm, Armed)> {
        let all = self.armed.iter().chain(&self.custom).enumerate();
        all.filter_map(|(index, armed)| Some((Alarm(index), (*armed)?)))
    }
}

impl Disk {
    /// Completes all writes up to this token.
    pub(crate) fn sync(&mut self, token: Token) {
        while let Some(first) = self.unsynced.pop_front_if(|first| first.token <= token) {
            self.durable.write(&first.write);
        }
    }
}

impl Server {
    /// Creates a server that has never run.
    pub(crate) fn not_started(id: ServerId) -> Server {
        Server {
            id,
            host: Host::Down(Durable::default()),
            pace: Pace::TRUE,
            kept_commit: Index(0),
            stored: None,
            compacted_terms: CompactedTerms::default(),
        }
    }

    /// Returns the condition of its process.
    pub fn condition(&self) -> Condition {
        match &self.host {
            Host::Up(_) => Condition::Up,
            Host::Paused(..) => Condition::Paused,
            Host::Down(_) => Condition::Down,
        }
    }

    /// Returns true unless it has crashed. A paused server counts as up.
    pub fn is_up(&self) -> bool {
        self.condition() != Condition::Down
    }

    /// Returns true if the server is up and not paused.
    pub fn runs(&self) -> bool {
        self.condition() == Condition::Up
    }

    /// Returns true if the server is a leader, also a paused one.
    pub fn leads(&self) -> bool {
        self.process().is_some_and(|process| process.node.role() == RoleName::Leader)
    }

    /// Returns true if a disk write of the running server is not complete.
    pub fn is_writing(&self) -> bool {
        self.process().is_some_and(|process| !process.disk.unsynced.is_empty())
    }

    /// Returns its first incomplete disk write, with the times of its request and of its end.
    pub fn current_write(&self) -> Option<(&Write, core::ops::Range<Time>)> {
        self.process()?.disk.unsynced.front().map(|first| (&first.write, first.since..first.due))
    }

    /// Returns the speed of its clock, which its timers use.
    pub fn pace(&self) -> Pace {
        self.pace
    }

    pub fn process(&self) -> Option<&Process> {
        match &self.host {
            Host::Up(process) | Host::Paused(process, _) => Some(process),
            Host::Down(_) => None,
        }
    }

    pub(crate) fn process_mut(&mut self) -> Option<&mut Process> {
        match &mut self.host {
            Host::Up(process) | Host::Paused(process, _) => Some(process),
            Host::Down(_) => None,
        }
    }

    /// Returns its protocol state; `None` while it is down.
    pub fn view(&self) -> Option<View<'_>> {
        self.process().map(|process| process.node.view())
    }

    /// Returns its disk.
    pub fn disk(&self) -> &Durable {
        match &self.host {
            Host::Up(process) | Host::Paused(process, _) => &process.disk.durable,
            Host::Down(disk) => disk,
        }
    }

    /// Returns its term: from memory while it is up, otherwise from disk.
    pub fn term(&self) -> Term {
        self.process().map_or(self.disk().state.term, |process| process.node.brief().term)
    }

    /// Returns its vote in that term.
    pub fn voted_for(&self) -> Option<ServerId> {
        self.view().map_or(self.disk().state.voted_for, |view| view.voted_for)
    }

    /// Returns its log: from memory while it is up, otherwise from disk.
    pub fn log(&self) -> &Log {
        self.process().map_or(&self.disk().log, |process| process.node.log())
    }

    /// Returns its commit index; 0 while it is down. A program reports none, so this is its last applied index, which
    /// can be lower.
    pub fn commit(&self) -> Index {
        self.process().map_or(Index(0), |process| process.node.brief().commit)
    }

    /// Returns the first entry for whose commit a leader visibly waits. A program shows a commit only by applying a
    /// command, and need not commit one of an earlier term before the next command arrives (§5.4.2).
    pub(crate) fn first_awaited(&self) -> Option<Index> {
        let mut uncommitted = Index::all(self.commit().next()..=self.log().last_index());
        if self.process()?.node.program().is_none() {
            return uncommitted.next();
        }

        let is_own_command = |entry: &Entry| entry.term == self.term() && matches!(entry.payload, Payload::Command(_));
        uncommitted.find(|index| self.log().entry(*index).is_some_and(is_own_command))
    }

    /// Returns its last applied index; 0 while it is down.
    pub fn applied(&self) -> Index {
        self.view().map_or(Index(0), |view| view.applied)
    }

    /// Returns its state machine; `None` while it is down.
    pub fn store(&self) -> Option<&Store> {
        self.process().map(|process| &process.store)
    }

    /// Returns the number of clients that wait for a read without a log entry.
    pub fn pending_reads(&self) -> usize {
        self.process().map_or(0, |process| process.reads.len())
    }

    /// Returns the key of the oldest of these reads.
    pub fn oldest_read_key(&self) -> Option<&str> {
        self.process()?.reads.values().next().map(|read| &*read.key)
    }

    /// Returns the time at which its election timer was last started, and the time at which it expires.
    pub fn election_timer(&self) -> Option<(Time, Time)> {
        self.process()?.timers.get(Timer::Election).map(|armed| (armed.since, armed.due))
    }

    /// Returns the end of the lease under which it answers reads (thesis §6.4.1), if it has one.
    pub fn read_lease(&self) -> Option<Time> {
        let timers = &self.process()?.timers;
        let timer = self.view()?.read_lease?;
        timers.get(timer).map(|armed| armed.due)
    }

    /// Returns the time of its last and next heartbeats.
    pub fn heartbeat_timer(&self) -> Option<(Time, Time)> {
        self.process()?.timers.get(Timer::Heartbeat).map(|armed| (armed.since, armed.due))
    }

    /// Returns the other running timers and the times at which they expire.
    pub fn other_timers(&self) -> impl Iterator<Item = (Timer, Time)> {
        let timers = self.process().map(|process| &process.timers);
        // The first two are the election timer and the heartbeat timer.
        Timer::ALL[2..].iter().copied().filter_map(move |timer| timers?.get(timer).map(|armed| (timer, armed.due)))
    }
}
