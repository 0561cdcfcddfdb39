//! Notes: the decisions of servers with their reasons.
//!
//! They feed the event list, the tests and the explorer's coverage, and have no influence on the protocol. A *broken
//! rule* is one of the [`Rules`](crate::Rules) that a host has replaced to show a bug.
//!
//! A new decision needs a variant of `Note`, a sentence in the event list, the meaning of that sentence in
//! `tests/it/judge`, and a golden script.

use alloc::sync::Arc;

use crate::ids::{Index, Position, ServerId, Term};
use crate::membership::Membership;
use crate::quorum::Tally;

/// One decision of one server.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Note {
    /// Starts an election (§5.2).
    Campaigns {
        /// The new term.
        term: Term,
        /// The reason.
        cause: Cause,
    },
    /// Starts no election, because it is not a voter in any configuration that it knows (§6).
    DoesNotStand,
    /// Starts no election, because it is configured never to lead.
    NeverStands,
    /// Asks for pre-votes (thesis §9.6).
    AsksFirst {
        /// The term of the possible election.
        next: Term,
    },
    /// Grants a pre-vote (thesis §9.6).
    WouldVote {
        /// The server that asks.
        to: ServerId,
        /// The term of the possible election.
        next: Term,
    },
    /// Rejects a pre-vote request (thesis §9.6).
    WouldNotVote {
        /// The server that asks.
        to: ServerId,
        /// The reason.
        reason: VoteRefusal,
    },
    /// Counts a pre-vote (thesis §9.6).
    CountsPreVote {
        /// The voter.
        from: ServerId,
        /// The pre-votes so far.
        have: usize,
        /// The required pre-votes.
        need: usize,
    },
    /// Ignores a vote request, because it hears from a leader (thesis §4.2.3).
    IgnoresCandidate {
        /// The candidate.
        from: ServerId,
        /// The leader; 0 if a broken rule ignores the request without one.
        leader: ServerId,
    },
    /// Ignores a vote request, because a leader's lease may still rely on this server, although it knows no leader
    /// (thesis §6.4.1).
    KeepsPromise {
        /// The candidate.
        from: ServerId,
    },
    /// Starts a leadership transfer (thesis §3.10).
    HandsOver {
        /// The target.
        to: ServerId,
    },
    /// Sends a TimeoutNow request to the target of a transfer, which has caught up (thesis §3.10).
    TellsToStand {
        /// The target.
        to: ServerId,
    },
    /// Refuses a leadership transfer: the target must be another voter (thesis §3.10).
    RefusesTransfer {
        /// The requested target.
        to: ServerId,
        /// True if the target is a learner. Otherwise it is this leader, or outside the cluster.
        listens: bool,
    },
    /// Cancels a leadership transfer after an election timeout (thesis §3.10).
    GivesUpTransfer {
        /// The target.
        to: ServerId,
    },
    /// Refuses a command during a leadership transfer (thesis §3.10).
    RefusesCommand {
        /// The target of the transfer.
        to: ServerId,
    },
    /// Grants its vote (§5.2).
    GrantsVote {
        /// The candidate.
        to: ServerId,
        /// The end of the candidate's log.
        theirs: Position,
        /// The end of the server's own log.
        ours: Position,
    },
    /// Rejects a vote request.
    RefusesVote {
        /// The candidate.
        to: ServerId,
        /// The reason.
        reason: VoteRefusal,
    },
    /// Counts a vote of its own or of another server.
    CountsVote {
        /// The voter.
        from: ServerId,
        /// Votes so far.
        have: usize,
        /// Votes needed.
        need: usize,
    },
    /// Counts a vote or pre-vote in joint consensus: a majority of both configurations must grant it (§6).
    CountsJointVote {
        /// The voter.
        from: ServerId,
        /// True if it is a pre-vote (thesis §9.6).
        pre: bool,
        /// The old voters.
        old: Tally,
        /// The new voters.
        new: Tally,
    },
    /// Receives the rejection of its vote request.
    HearsRefusal {
        /// The voter.
        from: ServerId,
        /// The reason.
        reason: VoteRefusal,
    },
    /// Becomes the leader with the votes of a majority (§5.2).
    Leads {
        /// The term it leads.
        term: Term,
        /// The servers that voted for it.
        votes: alloc::vec::Vec<ServerId>,
    },
    /// Recognises the leader of its term (§5.2).
    Follows {
        /// The leader.
        leader: ServerId,
        /// Its term.
        term: Term,
    },
    /// Steps down because of a newer term, or ends its candidacy (§5.1, §5.2).
    StepsDown {
        /// The reason.
        reason: StepDown,
        /// True if it was the leader.
        led: bool,
    },
    /// Adopts a newer term as a follower (§5.1).
    AdoptsTerm {
        /// The new term.
        term: Term,
        /// The sender of the message with the term.
        from: ServerId,
    },
    /// Ignores a message of an older term (§5.1).
    IgnoresStale {
        /// The sender.
        from: ServerId,
        /// The message's term.
        term: Term,
    },
    /// Ignores an outdated reply.
    IgnoresLate {
        /// The sender.
        from: ServerId,
    },
    /// A leader appends a client's command to its log (§5.3).
    AppendsCommand {
        /// The position of the entry.
        at: Position,
    },
    /// A new leader appends an empty entry (§8).
    AppendsNoop {
        /// The position of the entry.
        at: Position,
    },
    /// Redirects a client to the leader (§8).
    Redirects {
        /// The leader, if it knows one.
        leader: Option<ServerId>,
    },
    /// A follower stores new entries (§5.3).
    Stores {
        /// The first new index.
        first: Index,
        /// The last new index.
        last: Index,
    },
    /// A follower rejects entries: the consistency check failed (§5.3).
    RefusesAppend {
        /// The leader.
        from: ServerId,
        /// The reason.
        reason: AppendRefusal,
    },
    /// A follower removes entries that conflict with the leader's (§5.3).
    Truncates {
        /// The first removed position, whose entry conflicts.
        from: Position,
        /// The last index that was removed.
        last: Index,
        /// The term of the leader's entry at this position.
        theirs: Term,
    },
    /// A leader learns that a follower's log matches its own up to an index (§5.3).
    Matches {
        /// The follower.
        follower: ServerId,
        /// The index.
        matched: Index,
    },
    /// A leader tries an earlier index, to find the last matching entry (§5.3).
    Backtracks {
        /// The follower.
        follower: ServerId,
        /// The next index to send.
        next: Index,
    },
    /// A leader commits: a majority stores the entry, and it is of the leader's term (§5.3, §5.4.2).
    Commits {
        /// The new commit index.
        index: Index,
        /// The number of servers that store it, including the leader.
        copies: usize,
        /// The number of servers.
        of: usize,
    },
    /// A leader counts the copies of an entry that it commits in joint consensus (§6).
    CountsJointCopies {
        /// The entry.
        index: Index,
        /// The old voters.
        old: Tally,
        /// The new voters.
        new: Tally,
    },
    /// An entry is not committed yet.
    NotCommitted {
        /// The entry.
        at: Position,
        /// The reason.
        why: NotYet,
    },
    /// A follower learns the commit index from the leader (§5.3).
    LearnsCommit {
        /// The new commit index.
        index: Index,
    },
    /// A leader returns to one message at a time, because earlier messages have no reply (thesis §10.2.2).
    ProbesAgain {
        /// The follower.
        follower: ServerId,
        /// The next index to send.
        next: Index,
    },
    /// A server takes a snapshot, which replaces the start of its log (§7).
    TakesSnapshot {
        /// The last entry that it includes.
        last: Position,
        /// The last index that was removed from the log.
        base: Index,
    },
    /// A leader sends its snapshot, because the follower needs entries that were removed (§7).
    SendsSnapshot {
        /// The follower.
        to: ServerId,
        /// The last entry that the snapshot includes.
        last: Position,
    },
    /// A follower has received the whole snapshot and installs it (§7).
    InstallsSnapshot {
        /// The last entry that the snapshot includes.
        last: Position,
        /// True if the log contains the last entry of the snapshot. The entries after it are then kept.
        kept: bool,
    },
    /// A follower ignores a snapshot, because it has already committed all its entries (§7).
    IgnoresSnapshot {
        /// The last entry that the snapshot includes.
        last: Position,
        /// The follower's commit index.
        commit: Index,
    },
    /// A leader appends a new configuration, which is active from now on (§6, thesis §4.1).
    ChangesMembers {
        /// The position of the entry.
        at: Position,
        /// The configuration.
        membership: Arc<Membership>,
    },
    /// A leader refuses to change the configuration.
    RefusesChange {
        /// The reason.
        why: NoChange,
    },
    /// A server uses another configuration: a new one, or the previous one again (§6).
    HasMembers {
        /// Its index; 0 if it has no entry.
        index: Index,
        /// The configuration.
        membership: Arc<Membership>,
    },
    /// A server uses the configuration in a snapshot, because the entry with it was removed (§7).
    HasSnapshotMembers {
        /// The last index that the snapshot includes.
        last: Index,
        /// The configuration.
        membership: Arc<Membership>,
    },
    /// A leader starts a round in which a new server catches up (thesis §4.2.1).
    CatchesUp {
        /// The new server.
        server: ServerId,
        /// The number of the round, from 1.
        round: u32,
        /// The last index of the round.
        to: Index,
    },
    /// A leader stops adding a server that does not catch up or does not answer (thesis §4.2.1).
    GivesUpCatchUp {
        /// The server.
        server: ServerId,
    },
    /// A follower asks its leader for a stream of entries.
    AsksForStream {
        /// The leader.
        of: ServerId,
        /// The position after which the stream is to start.
        after: Position,
        /// The number of the stream, counted by the follower.
        epoch: u64,
    },
    /// A leader opens a stream, because both logs contain this position.
    OpensStream {
        /// The follower.
        with: ServerId,
        /// The position after which it starts.
        after: Position,
    },
    /// A leader refuses a stream, because its log has another entry there. The follower must try an earlier position.
    ResetsStream {
        /// The follower.
        to: ServerId,
        /// The last position at which both logs can match.
        at: Position,
    },
    /// A follower misses an entry on its stream and opens the stream again.
    StreamBreaks {
        /// The first missing index.
        missing: Index,
    },
    /// A follower's stream timed out. The follower opens the stream again.
    StreamIsStuck,
    /// A leader delays a read until its leadership is confirmed (thesis §6.4).
    HoldsRead {
        /// The index to apply before the read.
        index: Index,
        /// The round of heartbeats that confirms it.
        round: u64,
    },
    /// A new leader delays a read until it has committed an entry of its term (thesis §6.4).
    ReadTooEarly {
        /// The leader's term; 0 if such an entry is committed, and a broken rule delays the read.
        term: Term,
    },
    /// A leader answers a read (thesis §6.4).
    AnswersRead {
        /// The index to apply before the read.
        index: Index,
        /// The proof that there is no other leader.
        by: Confirmed,
    },
    /// A follower asks the leader on behalf of a read (thesis §6.4).
    ForwardsRead {
        /// The leader.
        leader: ServerId,
    },
    /// A server cannot answer a read, because it is no longer the leader or does not know one (thesis §6.4).
    FailsRead {
        /// The leader, if it knows one.
        leader: Option<ServerId>,
    },
    /// Receives a vote after the election.
    LateVote {
        /// The voter.
        from: ServerId,
        /// True if the server won the election.
        leads: bool,
    },
    /// A leader learns that a follower has lost entries that it had on disk, and sends them again (§5.3).
    FindsLoss {
        /// The follower.
        follower: ServerId,
        /// The last entry that it had.
        matched: Index,
    },
}

/// The proof that a leader is still the leader when it answers a read (thesis §6.4).
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Confirmed {
    /// A majority has answered a round of heartbeats that was started after the read. Rounds start at 1: with 0, a
    /// broken rule needs no proof.
    Round(u64),
    /// A majority has answered so recently that it votes for no other candidate yet (thesis §6.4.1).
    Lease,
    /// The leader alone is a majority.
    Alone,
}

/// The reason why the configuration does not change.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum NoChange {
    /// The latest configuration is not committed yet (thesis §4.1).
    Pending {
        /// The index of the configuration; 0 if it is committed, and a broken rule refuses the change.
        index: Index,
    },
    /// This leader has not committed an entry of its own term yet (thesis §4.1, corrected in 2015).
    TooEarly {
        /// The leader's term; 0 if such an entry is committed, and a broken rule refuses the change.
        term: Term,
    },
    /// Joint consensus must end first (§6).
    Joint,
    /// There is no joint consensus to end (§6).
    NotJoint,
    /// The committed configuration of this leader is already the requested one. A deposed leader can miss a newer one.
    Same,
    /// The requested configuration has no voter.
    NobodyVotes,
    /// The server is not a learner, and only learners can be promoted (thesis §4.2.1).
    NotALearner {
        /// The server.
        server: ServerId,
    },
    /// A new server has not caught up (thesis §4.2.1). Either the leader waits for it on behalf of an earlier request,
    /// or it has given up on the learner of this one.
    CatchingUp {
        /// The new server.
        server: ServerId,
    },
}

/// The reason why a server starts an election.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Cause {
    /// The election timer expired without a message from a leader (§5.2).
    Timeout,
    /// A majority granted pre-votes (thesis §9.6).
    WouldWin,
    /// The leader transfers its leadership to this server (thesis §3.10).
    TimeoutNow,
}

/// The reason why a vote request is rejected.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum VoteRefusal {
    /// The request is of an older term (§5.1).
    StaleTerm {
        /// The request's term.
        theirs: Term,
        /// The voter's term.
        ours: Term,
    },
    /// The voter has voted for another candidate in this term (§5.2).
    AlreadyVoted {
        /// The other candidate.
        to: ServerId,
    },
    /// The voter heard from a leader less than a minimum election timeout ago (thesis §9.6).
    HearsLeader {
        /// The leader.
        leader: ServerId,
    },
    /// The candidate is not a voter of the committed configuration, and cannot know it from its log. The paper has no
    /// such check: its voters ignore requests while they hear from a leader (§6).
    Removed {
        /// The voter's last committed position, which includes the configuration.
        committed: Position,
    },
    /// The candidate's log is not as up to date as the voter's (§5.4.1).
    LogBehind {
        /// The end of the candidate's log.
        theirs: Position,
        /// The end of the voter's log.
        ours: Position,
    },
}

/// The reason why entries are rejected.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum AppendRefusal {
    /// The request is of an older term (§5.1).
    StaleTerm {
        /// The request's term.
        theirs: Term,
        /// The follower's term.
        ours: Term,
    },
    /// The log ends before the previous entry (§5.3).
    Missing {
        /// The previous entry, as the leader has it.
        previous: Position,
        /// The end of the server's own log.
        last: Index,
    },
    /// The previous entry has another term (§5.3).
    Conflict {
        /// The previous entry, as the leader has it.
        previous: Position,
        /// The term of the server's own entry.
        ours: Term,
    },
}

/// The reason why a leader or candidate becomes a follower.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum StepDown {
    /// A message carried a newer term (§5.1).
    HigherTerm {
        /// The new term.
        term: Term,
        /// The sender.
        from: ServerId,
    },
    /// A majority did not answer for an election timeout (thesis §6.2).
    LostQuorum {
        /// The number of servers that answered, including this one.
        have: usize,
        /// The required number of servers.
        need: usize,
    },
    /// It is not a voter of the committed configuration (§6).
    Removed,
    /// Another server is the leader of the candidate's term (§5.2).
    LostTo {
        /// The leader.
        leader: ServerId,
    },
}

/// The reason why a leader does not commit an entry yet.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum NotYet {
    /// Too few servers store it (§5.3).
    TooFewCopies {
        /// The number of servers that are known to store it on disk.
        have: usize,
        /// The required number of servers.
        need: usize,
    },
    /// In joint consensus a majority of the old and of the new voters must store it (§6).
    NoJointMajority {
        /// The old voters.
        old: Tally,
        /// The new voters.
        new: Tally,
    },
    /// A majority stores the entry, but its term is older. Copies of such entries are not counted (§5.4.2).
    OldTerm {
        /// The entry's term.
        entry: Term,
        /// The leader's term.
        current: Term,
    },
}
