//! The intended differences between the two cores.
//!
//! A new difference also needs a row in `tests/peers/README.md`.

/// A reason for a difference between the two cores. Each is intended.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Rule {
    /// A configuration takes effect here when it is appended (§6), and there when it is applied.
    OnAppend,
    /// A candidate that a majority refused stays a candidate here until its timeout (Figure 2), and there becomes a
    /// follower at once.
    LostElection,
    /// A membership change without effect is refused here, and is an entry there.
    NoChange,
    /// A leader outside the new configuration steps down here when the change is committed (§6), and there stays
    /// leader.
    LeaderLeaves,
    /// A candidate obeys TimeoutNow here (thesis §3.10), and ignores it there.
    TimeoutNow,
    /// Vote requests and their replies carry the commit index there.
    CommitWithVotes,
    /// A candidate or leader of an older term gets a reply with the newer term here (§5.1). There, only a leader gets
    /// it, and only with PreVote or CheckQuorum.
    OldTermIsTold,
    /// A pre-vote request has the sender's current term here, and the next term there.
    AskingTellsTerm,
    /// A server refuses a pre-vote for the term that it is already in here, and sometimes grants it there.
    AskedInTheTerm,
    /// Until its first check, a new leader counts all followers as active here, and as inactive there.
    NewLeaderIsTrusted,
    /// A transfer to the leader itself changes nothing here. There it ends a running transfer.
    TransferToItself,
    /// Before a transfer, the leader sends a message to the target at once there. Here it waits for the pending
    /// reply, or for the next heartbeat's.
    TransferAsks,
    /// A leader detects lost entries with the next commit message there, and with the next heartbeat here.
    LossShows,
    /// During a transfer, the leader repeats TimeoutNow at each reply of the target here, and sends it once there.
    StandsWhenAskedAgain,
    /// A message that depends on no disk write is sent here before the write is done, and there afterwards.
    NeedsNoDisk,
    /// A heartbeat to a probed follower carries the entries again here. There the heartbeat reply triggers them.
    HeartbeatBrings,
    /// The first reply of a server counts there, also in the next pre-vote round. Here only replies to the current
    /// round count.
    FirstAnswerCounts,
    /// A server that times out and cannot start an election forgets its leader here, and not there.
    ForgetsLeader,
}

impl Rule {
    /// All of them.
    pub const ALL: [Rule; 18] = [
        Rule::OnAppend,
        Rule::LostElection,
        Rule::NoChange,
        Rule::LeaderLeaves,
        Rule::TimeoutNow,
        Rule::CommitWithVotes,
        Rule::OldTermIsTold,
        Rule::AskingTellsTerm,
        Rule::AskedInTheTerm,
        Rule::NewLeaderIsTrusted,
        Rule::TransferToItself,
        Rule::TransferAsks,
        Rule::LossShows,
        Rule::StandsWhenAskedAgain,
        Rule::NeedsNoDisk,
        Rule::HeartbeatBrings,
        Rule::FirstAnswerCounts,
        Rule::ForgetsLeader,
    ];

    /// Returns true if the two clusters then settle in different states, so that the rest cannot be compared.
    pub fn parts(self) -> bool {
        matches!(self, Rule::LeaderLeaves)
    }

    /// Returns true if the two clusters can still differ invisibly after they have settled in equal states.
    pub fn lasts(self) -> bool {
        matches!(self, Rule::ForgetsLeader)
    }

    /// Returns true if the difference can lead to another majority, another leader or other messages, so that later
    /// events can differ. The other differences are visible in the states at once.
    pub fn leads_elsewhere(self) -> bool {
        !matches!(self, Rule::LostElection | Rule::NoChange | Rule::CommitWithVotes)
    }
}
