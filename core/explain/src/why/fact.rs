//! The facts in an answer.

use alloc::boxed::Box;
use alloc::vec::Vec;

use raft_core::{Index, Note, Position, ServerId, Term, Time, VoteRefusal};
use raft_sim_engine::world::client::Verdict;
use raft_sim_engine::world::event_log::{Record, Trip};
use raft_sim_engine::world::kv_store::{ClientId, Operation};
use raft_sim_engine::world::network::Loss;

use super::Question;
use crate::narration::OwnRule;

/// A fact with its cause.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Reason {
    /// The fact.
    pub fact: Fact,
    /// The event that caused it, if the records contain it.
    pub since: Option<Since>,
}

/// An event of the run.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Since {
    /// The number of the event.
    pub event: u64,
    /// The time.
    pub at: Time,
}

/// The property by which voters are counted.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Counted {
    /// Their votes.
    Votes,
    /// The voters that would vote for the server (thesis §9.6).
    WouldVote,
    /// A log that allows a vote for this server (§5.4.1).
    LogsBehind(ServerId),
    /// A copy of an entry, as far as the leader knows.
    Copies(Index),
    /// The voters that are up.
    Up,
    /// The voters that are up and connected to this server in both directions.
    InReach(ServerId),
}

/// A fact about the cluster.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Fact {
    /// An event, as the story describes it.
    Told(Box<Record>),
    /// The server is the leader.
    Leads { server: ServerId, term: Term },
    /// There is no leader.
    NobodyLeads,
    /// The server is down.
    Down(ServerId),
    /// The server led a term until it crashed.
    LedUntilCrash { server: ServerId, term: Term },
    /// The client is paused.
    ClientIsPaused(ClientId),
    /// The server is paused.
    Paused(ServerId),
    /// The server is a learner (`listens` is true), or no member of the cluster.
    NoVoter { server: ServerId, listens: bool },
    /// The server follows a leader.
    Follows { server: ServerId, leader: ServerId, term: Term },
    /// The server's election timer is still running.
    TimerRuns { server: ServerId, left: Time },
    /// The server is a candidate.
    Stands { server: ServerId, term: Term },
    /// The server asks for pre-votes.
    AsksFirst { server: ServerId, next: Term },
    /// The count of voters in a configuration, compared with its majority. `old` is true for the outgoing voters of
    /// joint consensus.
    Count { what: Counted, have: Vec<ServerId>, need: usize, voters: Vec<ServerId>, old: bool },
    /// The voter voted for the candidate.
    Granted { voter: ServerId, candidate: ServerId, theirs: Position, ours: Position },
    /// The voter rejected the vote request.
    Refused { voter: ServerId, candidate: ServerId, reason: VoteRefusal },
    /// The voter ignored the vote request, because it hears from a leader.
    Ignored { voter: ServerId, candidate: ServerId },
    /// The voter would reject a vote request, because its log is newer.
    WouldRefuse { voter: ServerId, candidate: ServerId, ours: Position, theirs: Position },
    /// A disk write is not complete.
    DiskPending { server: ServerId, left: Time },
    /// A message is in flight.
    UnderWay { trip: Trip, left: Time },
    /// A message is held.
    Held(Trip),
    /// A message was lost, or will be lost.
    Lost { trip: Trip, loss: Loss },
    /// A link is cut.
    Cut { from: ServerId, to: ServerId },
    /// A decision of a server, as the story describes it.
    Decided { server: ServerId, note: Note },
    /// A leader transfers its leadership.
    HandsOver { from: ServerId, to: ServerId },
    /// No log contains an entry at this index.
    NoEntry { index: Index, last: Position },
    /// The server's log ends before the entry.
    LogEnds { server: ServerId, last: Position, index: Index },
    /// The server's entry (`has`) is not the committed entry at its index (`theirs`).
    OtherEntry { server: ServerId, has: Position, theirs: Position },
    /// The entry has an older term, so its copies are not counted.
    OldTerm { at: Position, leader: ServerId, current: Term },
    /// The last index up to which the follower's log is known to match.
    Matches { leader: ServerId, follower: ServerId, matched: Index },
    /// The entry is committed, and this server knows it.
    KnowsCommitted { server: ServerId, commit: Index },
    /// The entry is committed, and no running server knows it.
    CommitForgotten { index: Index },
    /// The commit index of a server.
    Commit { server: ServerId, commit: Index },
    /// The last index that a program has applied.
    Applied { server: ServerId, applied: Index },
    /// The reports of the programs do not show whether the entry is committed.
    CommitUnreported(Index),
    /// A program does not show whether it knows of the entry's commit.
    KnowledgeUnreported { server: ServerId, index: Index },
    /// The programs do not report their roles.
    RolesUnreported,
    /// The follower learns the commit index with the leader's next message.
    NextWord { leader: ServerId, server: ServerId, left: Time },
    /// The leader sends no messages to a server outside its configuration.
    SendsNothing { leader: ServerId, server: ServerId },
    /// The client has no open request.
    WaitsForNothing(ClientId),
    /// The client has sent fewer requests.
    NotAsked { client: ClientId, serial: u64 },
    /// The operation has ended.
    Ended { client: ClientId, serial: u64, operation: Operation, verdict: Verdict, took: Time },
    /// The client is still waiting for an earlier operation.
    Behind { client: ClientId, operation: Operation },
    /// The client has sent its request to a server.
    Asks { client: ClientId, server: ServerId, operation: Operation, tries: u32, left: Time },
    /// The client was refused and retries later.
    AsksLater { client: ClientId, server: ServerId, left: Time },
    /// The server answers when the entry is applied.
    WaitsForEntry { server: ServerId, index: Index, applied: Index },
    /// The server answers the read when it has applied this index.
    ReadAt { server: ServerId, index: Index, applied: Index },
    /// The server has not yet confirmed the index for the read.
    ReadUnconfirmed(ServerId),
    /// Another fact of the answer rests on this rule, which is not the paper's.
    OwnRule(OwnRule),
}

impl Fact {
    /// Returns true if it says that a program does not report what a question assumes.
    pub(crate) fn leaves_open(&self, question: Question) -> bool {
        matches!(
            (question, self),
            (Question::NotCommitted(_), Fact::CommitUnreported(_))
                | (Question::NotKnown(..), Fact::KnowledgeUnreported { .. })
                | (Question::NoLeader | Question::NotLeader(_), Fact::RolesUnreported)
        )
    }
}
