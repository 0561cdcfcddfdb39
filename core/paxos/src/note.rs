//! The decisions that a server of Raft never makes. All others are a [`raft_core::Note`].

use raft_core::{Index, Position, ServerId, Term};

/// One decision of one server. A range of entries is empty if `first` is after `last`.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Note {
    /// A candidate asks for votes in a term that it owns.
    Prepares {
        /// The term.
        term: Term,
        /// Its commit index.
        commit: Index,
    },
    /// Grants its vote, with its entries after the candidate's commit index.
    Promises {
        /// The candidate.
        to: ServerId,
        /// The candidate's term.
        term: Term,
        /// The first entry of the vote.
        first: Index,
        /// The last entry of its first message. The candidate asks for the rest.
        last: Index,
        /// True if a snapshot stands for the entries before `first`.
        with_snapshot: bool,
    },
    /// A candidate has a part of a vote, and asks for the next one.
    AsksForRest {
        /// The voter.
        from: ServerId,
        /// The last entry that has arrived.
        received: Index,
    },
    /// A candidate has seen two commands for one index, and takes one.
    Chooses {
        /// The entry that it takes.
        taken: Position,
        /// The term of the other one.
        other: Term,
    },
    /// A new leader gives its own term to the entries after its commit index.
    TakesOver {
        /// The first entry.
        first: Index,
        /// The last entry.
        last: Index,
        /// The leader's term.
        term: Term,
    },
    /// A new leader writes an empty entry where no vote had one.
    FillsHole {
        /// The index.
        index: Index,
    },
    /// A new leader appends an empty entry.
    OpensTerm {
        /// The entry.
        at: Position,
    },
    /// A follower replaces entries of its log, and keeps the later ones.
    Replaces {
        /// The first entry.
        first: Index,
        /// The last entry.
        last: Index,
        /// True if only their terms change.
        same_commands: bool,
    },
    /// A follower asks for earlier entries: it lacks them, or does not know whether the leader has the same.
    Misses {
        /// The leader.
        leader: ServerId,
        /// The first entry.
        first: Index,
    },
    /// A new leader delays a read until it has committed the entries that it had at its election.
    DelaysRead {
        /// The last of these entries.
        until: Index,
    },
}
