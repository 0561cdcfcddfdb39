//! Persistent state: the term, the vote and the log (§5.1, Figure 2).
//!
//! Figure 2 requires this state to be on disk before a server responds. [`Storage`] does not block for that: it changes
//! its copy in memory, gives the host a [`Write`] with a [`Token`], and holds back the messages that depend on it, such
//! as a granted vote or an acknowledgement. The host completes the writes in order and returns their tokens, which
//! releases the messages. Only then does a leader count its own copy of an entry (thesis §10.2.1), or a candidate its
//! own vote.

use alloc::boxed::Box;
use alloc::collections::VecDeque;
use alloc::sync::Arc;
use alloc::vec::Vec;

use crate::ids::{Index, Position, ServerId, Term};
use crate::log::{Command, Entries, Entry, Log, Payload};
use crate::membership::{Membership, MembershipHistory};
use crate::message::{Envelope, Message};
use crate::snapshot::Snapshot;
use crate::step::{Effect, Sink};

/// The number of a write; writes reach the disk in this order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub struct Token(pub u64);

/// The current term and the vote given in it: one record, so that no crash can tear them apart.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct HardState {
    /// The latest term that this server has seen.
    #[cfg_attr(feature = "serde", serde(deserialize_with = "crate::serialization::term"))]
    pub term: Term,
    /// The candidate that got this server's vote in that term.
    pub voted_for: Option<ServerId>,
}

/// One write.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub enum Write {
    /// Term and vote.
    State(HardState),
    /// Entries that replace the log from `first` on.
    Log {
        /// The index of the first of them.
        first: Index,
        /// The entries.
        entries: Entries,
    },
    /// Replaces the snapshot and removes the log up to `base`, in one atomic write. `base` can be before the end of
    /// the snapshot, and can be the base that the log already has. A log that does not [hold](Log::holds) it is removed
    /// entirely (§7).
    Snapshot {
        /// The snapshot.
        snapshot: Snapshot,
        /// The last position that is gone from the log.
        base: Position,
    },
}

/// The data that survives a crash.
#[derive(PartialEq, Eq, Hash, Debug, Default)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct Durable {
    /// Term and vote.
    pub state: HardState,
    /// The state machine and the configuration at some point of the log; at first an empty one,
    /// with the servers that the cluster starts with (§7).
    pub snapshot: Snapshot,
    /// The log.
    pub log: Log,
}

crate::clone_by_field!(Durable { state, snapshot, log });

impl Durable {
    /// The empty disk of a server of a cluster that starts with these servers.
    pub fn new(membership: Membership) -> Durable {
        Durable { snapshot: Snapshot { membership: Arc::new(membership), ..Snapshot::default() }, ..Durable::default() }
    }

    /// Carries out a write.
    pub fn write(&mut self, write: &Write) {
        match write {
            Write::State(state) => self.state = *state,
            Write::Log { first, entries } => {
                self.log.truncate(*first);
                self.log.append_all(entries);
            }
            Write::Snapshot { snapshot, base } => {
                self.log.compact(*base);
                self.snapshot = snapshot.clone();
            }
        }
    }
}

/// A server's persistent state, the writes that are on their way, and what waits for them.
#[derive(PartialEq, Eq, Hash, Debug)]
pub struct Storage {
    state: HardState,
    /// The state changed in this step and is not on its way to disk yet.
    state_changed: bool,
    /// The latest write of the term and vote.
    state_write: Token,
    /// A term that the disk had before that write.
    earlier_term: Term,
    snapshot: Snapshot,
    log: Log,
    memberships: MembershipHistory,
    /// The last write given to the host.
    last_issued: Token,
    /// The last write that the host has completed.
    persisted: Token,
    /// The last index up to which the log on disk equals the log in memory.
    durable: Index,
    /// The unfinished writes of entries and snapshots, oldest first. Completing them advances `durable`.
    log_writes: VecDeque<PendingWrite>,
    /// The messages that are held back, each with the write that it waits for.
    withheld: VecDeque<(Token, WithheldMessage)>,
}

crate::clone_by_field!(Storage {
    state,
    state_changed,
    state_write,
    earlier_term,
    snapshot,
    log,
    memberships,
    last_issued,
    persisted,
    durable,
    log_writes,
    withheld
});

/// An unfinished write of entries or a snapshot.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
struct PendingWrite {
    token: Token,
    /// The last index up to which the disk will then have the log as it is in memory.
    last: Index,
}

/// A message that waits for a disk write. The most frequent one has its own variant, which needs no allocation.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
enum WithheldMessage {
    /// [`Message::AppendAccepted`].
    Accepted { from: ServerId, to: ServerId, term: Term, matched: Index, round: u64 },
    /// Any other.
    Other(Box<Envelope>),
}

impl From<Envelope> for WithheldMessage {
    #[inline]
    fn from(envelope: Envelope) -> WithheldMessage {
        match envelope {
            Envelope { from, to, term, message: Message::AppendAccepted { matched, round } } => {
                WithheldMessage::Accepted { from, to, term, matched, round }
            }
            other => WithheldMessage::Other(Box::new(other)),
        }
    }
}

impl From<WithheldMessage> for Envelope {
    #[inline]
    fn from(message: WithheldMessage) -> Envelope {
        match message {
            WithheldMessage::Accepted { from, to, term, matched, round } => {
                Envelope { from, to, term, message: Message::AppendAccepted { matched, round } }
            }
            WithheldMessage::Other(envelope) => *envelope,
        }
    }
}

impl Storage {
    /// Returns the state of a server that starts from this disk.
    pub fn new(disk: Durable) -> Storage {
        let Durable { state, snapshot, log } = disk;
        Storage {
            durable: log.last_index(),
            memberships: MembershipHistory::of(snapshot.last, snapshot.membership.clone(), &log),
            state,
            state_changed: false,
            state_write: Token(0),
            earlier_term: state.term,
            snapshot,
            log,
            last_issued: Token(0),
            persisted: Token(0),
            log_writes: VecDeque::new(),
            withheld: VecDeque::new(),
        }
    }

    /// Returns the current term.
    pub fn term(&self) -> Term {
        self.state.term
    }

    /// Returns the vote in the current term.
    pub fn voted_for(&self) -> Option<ServerId> {
        self.state.voted_for
    }

    /// Returns the log in memory.
    pub fn log(&self) -> &Log {
        &self.log
    }

    /// See [`Log::share`].
    pub fn share_log(&mut self, first: Index, run: &Arc<[Entry]>) {
        self.log.share(first, run);
    }

    /// Returns the latest snapshot.
    pub fn snapshot(&self) -> &Snapshot {
        &self.snapshot
    }

    pub(crate) fn memberships(&self) -> &MembershipHistory {
        &self.memberships
    }

    /// Returns the last index up to which the disk has the log as it is in memory.
    pub fn durable(&self) -> Index {
        self.durable
    }

    /// Returns true if this write is complete.
    pub fn has_persisted(&self, token: Token) -> bool {
        self.persisted >= token
    }

    /// Returns a term that is certainly on disk: the server would restart in this term or a later one.
    pub(crate) fn durable_term(&self) -> Term {
        let is_written = !self.state_changed && self.has_persisted(self.state_write);
        if is_written { self.state.term } else { self.earlier_term }
    }

    /// Changes term or vote; [`Storage::flush`] sends the change to disk, once a step.
    pub fn set_state(&mut self, state: HardState) {
        if state != self.state {
            self.earlier_term = self.durable_term();
            self.state_changed = true;
            self.state = state;
        }
    }

    /// Starts a write of the term and vote if they have changed. Returns the token of the latest write of any kind.
    #[inline]
    pub fn flush(&mut self, out: &mut impl Sink) -> Token {
        if self.state_changed {
            self.state_changed = false;
            let state = self.state;
            self.state_write = self.persist(|| Write::State(state), out);
        }
        self.last_issued
    }

    /// Appends one entry of the current term to a leader's log.
    pub(crate) fn append(&mut self, payload: Payload, out: &mut impl Sink) -> Position {
        let at = Position { term: self.state.term, index: self.log.last_index().next() };
        self.memberships.appended(at.index, &payload);
        let entries = Entries::from(Entry { term: at.term, payload });
        self.log.append_all(&entries);
        self.persist_entries(at.index, &entries, out);
        at
    }

    /// Adds commands of the current term at the end, and returns where the first of them is.
    pub fn append_all(&mut self, commands: Vec<Command>, out: &mut impl Sink) -> Position {
        let at = Position { term: self.state.term, index: self.log.last_index().next() };
        let entry = |command| Entry { term: at.term, payload: Payload::Command(command) };
        let entries: Entries = commands.into_iter().map(entry).collect();
        self.log.append_all(&entries);
        self.persist_entries(at.index, &entries, out);
        at
    }

    /// Replaces a follower's log from `first` on.
    pub fn replace_from(&mut self, first: Index, entries: Entries, out: &mut impl Sink) {
        // From `first` on, the disk and the unfinished writes have the old entries.
        if first <= self.log.last_index() {
            self.durable = self.durable.min(first.previous());
            for write in &mut self.log_writes {
                write.last = write.last.min(first.previous());
            }
        }

        self.log.truncate(first);
        self.memberships.truncated(first);

        for (entry, index) in entries.iter().zip(first.0..) {
            self.memberships.appended(Index(index), &entry.payload);
        }
        self.log.append_all(&entries);
        self.persist_entries(first, &entries, out);
    }

    /// Replaces the latest configuration in memory only. The paper's rules never do this.
    pub(crate) fn replace_membership(&mut self, membership: Arc<Membership>) {
        self.memberships.replace_latest(membership);
    }

    /// Stores a snapshot and removes the log up to `base` (§7).
    pub fn compact(&mut self, snapshot: Snapshot, base: Position, out: &mut impl Sink) {
        if self.log.holds(base) {
            self.log.compact(base);
            self.memberships.compacted(base.index);
        } else {
            self.log.compact(base);
            self.memberships = MembershipHistory::new(snapshot.last.index, snapshot.membership.clone());
            // The whole log is gone, so the writes in flight no longer make any entry of it durable.
            self.log_writes.clear();
            self.durable = Index(0);
        }

        self.snapshot = snapshot.clone();
        self.flush(out);
        let token = self.persist(|| Write::Snapshot { snapshot, base }, out);
        // Once the snapshot is written, the entries that it replaces count as durable.
        self.log_writes.push_back(PendingWrite { token, last: base.index });
    }

    #[inline]
    fn persist_entries(&mut self, first: Index, entries: &Entries, out: &mut impl Sink) {
        // A changed term is written first, so that a crash leaves no entry that is newer than the term on disk.
        self.flush(out);
        let token = self.persist(|| Write::Log { first, entries: entries.clone() }, out);
        self.log_writes.push_back(PendingWrite { token, last: self.log.last_index() });
    }

    #[inline]
    fn persist(&mut self, write: impl FnOnce() -> Write, out: &mut impl Sink) -> Token {
        self.last_issued = Token(self.last_issued.0 + 1);
        out.push_with(|| Effect::Persist(self.last_issued, write()));
        self.last_issued
    }

    /// Sends a message as soon as all writes so far are on disk.
    #[inline(always)]
    pub fn send_when_durable(&mut self, envelope: Envelope, out: &mut impl Sink) {
        let last_write = self.flush(out);
        if self.has_persisted(last_write) {
            out.push_with(|| Effect::Send(envelope));
        } else {
            self.withheld.push_back((last_write, envelope.into()));
        }
    }

    /// Returns the number of messages that wait for a write.
    #[inline]
    pub fn withheld_messages(&self) -> usize {
        self.withheld.len()
    }

    /// Records that a write and all earlier ones are on disk, and sends the messages that waited for them.
    pub fn persisted(&mut self, token: Token, out: &mut impl Sink) {
        self.persisted = self.persisted.max(token.min(self.last_issued));

        while let Some(write) = self.log_writes.front()
            && write.token <= self.persisted
        {
            self.durable = self.durable.max(write.last);
            self.log_writes.pop_front();
        }

        while let Some((token, _)) = self.withheld.front()
            && *token <= self.persisted
        {
            if let Some((_, message)) = self.withheld.pop_front() {
                out.push_with(|| Effect::Send(message.into()));
            }
        }
    }
}
