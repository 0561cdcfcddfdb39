//! The contract with the host: that of Raft, and votes that carry entries.
//!
//! Four messages of Raft have another meaning here:
//!
//! | Message | Meaning |
//! |---|---|
//! | `RequestVote` | asks for the voter's entries after `last.index`: at first, the candidate's commit index |
//! | `Heartbeat` | a candidate still waits for a part of a vote |
//! | `AppendEntries` | has the entries after `previous.index`; the term of `previous` proves nothing |
//! | `AppendRefused` | the entries are accepted, but the follower also needs those after `last` |

use alloc::sync::Arc;
use alloc::vec::Vec;

use raft_core::{Entries, Envelope, Index, Message, ServerId, Sink, Snapshot, Term};

use crate::note::Note;

/// A granted vote, or one part of it.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Vote {
    /// The voter.
    pub from: ServerId,
    /// The candidate.
    pub to: ServerId,
    /// The candidate's term.
    pub term: Term,
    /// The voter's snapshot, if it has replaced entries that the candidate asked for.
    pub snapshot: Option<Snapshot>,
    /// The index of the first entry.
    pub first: Index,
    /// As many entries as fit into one message.
    pub entries: Entries,
    /// True if the voter has no later entry.
    pub is_last: bool,
}

impl Vote {
    /// Returns the index of the last entry, or the index before `first` if there is none.
    pub fn last(&self) -> Index {
        Index(self.first.previous().0 + self.entries.len() as u64)
    }

    /// Returns the same vote in Raft, which carries nothing.
    pub fn envelope(&self) -> Envelope {
        Envelope { from: self.from, to: self.to, term: self.term, message: Message::RequestVoteReply { refused: None } }
    }

    /// Returns the approximate size on the wire in bytes.
    pub fn size(&self) -> usize {
        // The entries cost as much as in an AppendEntries.
        let entries = self.entries.clone();
        let with_entries = Message::AppendEntries { previous: Default::default(), entries, commit: Index(0), round: 0 };
        with_entries.size() + self.snapshot.as_ref().map_or(0, |snapshot| snapshot.image.len())
    }
}

/// An event for a server.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Input {
    /// An input of Raft. The host refuses `Reconfigure` and `Transfer`, which have no effect.
    Common(raft_core::Input),
    /// A vote arrives.
    Vote(Arc<Vote>),
}

impl From<raft_core::Input> for Input {
    fn from(input: raft_core::Input) -> Input {
        Input::Common(input)
    }
}

/// An action that a server requests from its host. The order matters.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Effect {
    /// An effect of Raft.
    Common(raft_core::Effect),
    /// Send a vote.
    Vote(Arc<Vote>),
    /// A decision for the story, the tests and the explorer.
    Note(Note),
}

/// The effects of a server, in order.
#[derive(Clone, Debug, Default)]
pub struct Outbox {
    /// The effects that the host has not executed yet.
    pub effects: Vec<Effect>,
    /// True if the host ignores notes.
    pub is_deaf: bool,
}

impl Outbox {
    /// Reports a decision that only Paxos makes. [`Sink::note`] takes those that it shares with Raft.
    pub(crate) fn decide(&mut self, note: Note) {
        if !self.is_deaf {
            self.effects.push(Effect::Note(note));
        }
    }
}

impl Sink for Outbox {
    fn push(&mut self, effect: raft_core::Effect) {
        self.effects.push(Effect::Common(effect));
    }

    fn is_deaf(&self) -> bool {
        self.is_deaf
    }
}
