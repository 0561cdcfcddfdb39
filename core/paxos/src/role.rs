//! The roles of a server, each with the data that only this role has.

use alloc::vec::Vec;

use raft_core::compact::SortedMap;
use raft_core::{Entry, Index, Progress, ReadId, ServerId, Token};

/// The role of a server in its term.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(crate) enum Role {
    Follower {
        leader: Option<ServerId>,
        /// Up to here, its log is known to have the commands of this leader.
        matched: Index,
    },
    Candidate(Candidate),
    Leader(Leader),
}

#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub(crate) struct Candidate {
    /// The disk write of its term, until it has asked for votes.
    pub(crate) term_write: Option<Token>,
    /// The voters whose votes are complete.
    pub(crate) votes: Vec<ServerId>,
    /// The votes of which a part has arrived.
    pub(crate) incomplete: SortedMap<ServerId, PartialVote>,
    /// The entries of votes that it prefers to those of its own log.
    pub(crate) preferred: SortedMap<Index, Entry>,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub(crate) struct Leader {
    pub(crate) followers: Vec<Progress>,
    /// The end of its log at its election.
    pub(crate) taken: Index,
    /// The number of its rounds of heartbeats.
    pub(crate) round: u64,
    pub(crate) reads: Vec<PendingRead>,
}

/// A vote whose later entries have not arrived.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(crate) struct PartialVote {
    /// The last entry that has arrived.
    pub(crate) received: Index,
    /// The heartbeat intervals since then.
    pub(crate) silent_beats: u32,
}

/// A read that waits at a leader.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(crate) struct PendingRead {
    /// The server that the client asked.
    pub(crate) at: ServerId,
    pub(crate) id: ReadId,
    /// The round of heartbeats that confirms the leader.
    pub(crate) round: u64,
}
