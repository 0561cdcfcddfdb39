//! Servers without a vote: a removed server learns of its removal (§6), and a learner stands in for a candidate.
//!
//! The leader stops sending to a removed server. If that server has missed the commit of its removal, it times out and
//! starts elections. A server that knows of the commit refuses the vote with this reason and does not adopt the
//! candidate's term. This is an extension of the paper.

use crate::ids::{Index, Position, ServerId};
use crate::message::Message;
use crate::node::{Node, Role};
use crate::note::{Note, StepDown, VoteRefusal};
use crate::rules::RuleSet;
use crate::step::Sink;

impl Node {
    /// Returns true if this server knows that it was a member, and that the committed configuration leaves it out.
    ///
    /// A joining server also sees configurations without itself, so the answer is false wherever the two look alike:
    /// after a snapshot has replaced the last configuration that contained the server. It is also false for a server
    /// that never received its removal. A server that joins again under its ID sees its earlier removal first.
    pub fn is_removed(&self) -> bool {
        let was_member = || self.storage.memberships().possible(Index(0)).any(|members| members.contains(self.id));
        self.is_left_out() && was_member()
    }

    /// Returns true if the latest configuration is committed, and does not contain this server.
    fn is_left_out(&self) -> bool {
        let memberships = self.storage.memberships();
        let latest = memberships.latest();
        let committed = memberships.latest_index() <= self.commit && !latest.voters.is_empty();
        committed && !latest.contains(self.id)
    }

    /// Returns true if the host must store the commit index for the next [start](Node::start): the latest
    /// configuration is committed, and gives this server no vote. Without the commit index, it could believe in an
    /// earlier one that does.
    pub fn needs_commit_at_start(&self) -> bool {
        let memberships = self.storage.memberships();
        let committed = memberships.latest_index() <= self.commit;
        let was_voter = || memberships.possible(Index(0)).any(|membership| membership.votes(self.id));
        self.is_left_out() || (committed && !memberships.latest().votes(self.id) && was_voter())
    }

    /// Returns true if a configuration that may be in force gives this server a vote.
    #[doc(hidden)]
    pub fn may_be_voter(&self) -> bool {
        // `removed_at` is a committed position at which this server is no voter, as another server has reported. The
        // configurations of a log that is less up to date no longer count.
        if self.log().last() < self.removed_at {
            return false;
        }

        let committed = self.commit.max(self.removed_at.index);
        self.storage.memberships().possible(committed).any(|membership| membership.votes(self.id))
    }

    /// Lets a server without a vote start one election, if it has refused a candidate that counts it as a voter by an
    /// entry that this log lacks. Otherwise nobody might win:
    ///
    /// 1. S1 appends the entry that promotes the learner S4, and loses its leadership before anyone has it.
    /// 2. S2 wins with S3's vote, sends its first entry only to S4, and fails.
    /// 3. S3 needs the vote of S1, and S1 that of S4, but each has the older log.
    ///
    /// S4 then leads like a leader that has removed itself: until its first commit or, if it ends joint consensus, its
    /// second.
    pub(crate) fn stand_in_if_blocking(&mut self, refusal: VoteRefusal, out: &mut impl Sink) {
        let VoteRefusal::LogBehind { theirs, .. } = refusal else { return };

        // A candidate that lacks a committed entry has only missed this server's removal, and cannot win anyway.
        let committed = self.log().position(self.commit).unwrap_or_default().max(self.removed_at);
        let knows_voters = !self.members().voters.is_empty();
        if theirs > committed && knows_voters && !self.may_be_voter() && !self.must_stand_in && !self.is_leader() {
            self.must_stand_in = true;
            self.arm_election(out);
        }
    }

    /// Returns a refusal if the message is from a candidate that is not a voter of the committed configuration.
    #[inline]
    pub(crate) fn removal_refusal(&self, from: ServerId, message: &Message) -> Option<VoteRefusal> {
        let (Message::RequestVote { last, .. } | Message::RequestPreVote { last, .. }) = message else { return None };
        let memberships = self.storage.memberships();
        let latest = memberships.latest();
        // A new server knows no voters yet, and an uncommitted removal can still be undone.
        if latest.votes(from) || latest.voters.is_empty() || memberships.latest_index() > self.commit {
            return None;
        }

        let committed = self.log().position(self.commit)?;
        // The candidate may have a later configuration that makes it a voter.
        if *last > committed {
            return None;
        }
        Some(VoteRefusal::Removed { committed })
    }

    /// Rejects the vote or pre-vote request of a removed server.
    pub(crate) fn refuse_removed(&self, from: ServerId, message: &Message, reason: VoteRefusal, out: &mut impl Sink) {
        if let Message::RequestPreVote { next, .. } = message {
            out.note(|| Note::WouldNotVote { to: from, reason });
            self.send(from, Message::PreVoteReply { next: *next, refused: Some(reason) }, out);
        } else {
            out.note(|| Note::RefusesVote { to: from, reason });
            self.send(from, Message::RequestVoteReply { refused: Some(reason) }, out);
        }
    }

    /// Records the report of another server: this server is not a voter at that committed position.
    pub(crate) fn receive_removal(
        &mut self,
        from: ServerId,
        committed: Position,
        rules: &impl RuleSet,
        out: &mut impl Sink,
    ) {
        let is_known = committed.index <= self.commit || committed <= self.removed_at;
        if self.is_leader() || is_known {
            return out.note(|| Note::IgnoresLate { from });
        }

        out.note(|| Note::HearsRefusal { from, reason: VoteRefusal::Removed { committed } });
        self.must_stand_in = false;
        // A log with this entry also has the configuration before it (Log Matching), so committing it is enough.
        if self.log().holds(committed) {
            self.commit_to(committed.index, |_, index| Note::LearnsCommit { index }, out);
        } else {
            self.removed_at = committed;
        }

        if !matches!(self.role, Role::Follower { .. }) && !self.may_be_voter() {
            self.note_step_down(StepDown::Removed, out);
            self.follow(None, rules, out);
        }
    }
}
