//! CheckQuorum: two optional rules that keep a cluster available when some links fail.
//!
//! - A follower that is *in touch* with a leader (has heard from it within the minimum election timeout) ignores vote
//!   requests, so that a single server cannot depose a working leader (thesis §4.2.3).
//! - A leader steps down if no majority answers it for an election timeout (thesis §6.2). Otherwise a leader that can
//!   send but not receive would keep its followers from electing another.
//!
//! Read leases (`read_lease.rs`) rely on the first rule.

use crate::ids::{ServerId, Term};
use crate::message::Message;
use crate::node::{Node, Role};
use crate::note::{Note, StepDown};
use crate::quorum::Tally;
use crate::rules::RuleSet;
use crate::step::{Effect, Sink, Timer};

impl Node {
    /// Returns the leader that this server heard from less than a minimum election timeout ago, or the server itself if
    /// it is the leader.
    pub(crate) fn leader_in_touch(&self) -> Option<ServerId> {
        match self.role {
            Role::Follower { leader, in_touch: true, .. } => leader,
            Role::Leader { .. } => Some(self.id),
            _ => None,
        }
    }

    /// Returns the current leader if this server ignores vote requests in its favour. `transfer` is the flag of the
    /// request: the leader itself asked for that election.
    pub(crate) fn protected_leader(&self, rules: &impl RuleSet, transfer: bool) -> Option<ServerId> {
        let leader = self.leader_in_touch();
        let sticks = rules.sticks_to_leader(leader.is_some(), self.config.check_quorum, transfer);
        if sticks { leader } else { None }
    }

    /// Returns true if a vote request is ignored because a leader's lease may still rely on this server. The server may
    /// know no leader, because it has restarted or has learned of a newer term (thesis §6.4.1).
    pub(crate) fn lease_forbids_vote(&self, term: Term, message: &Message, rules: &impl RuleSet) -> bool {
        let endangers_lease = match message {
            Message::RequestVote { .. } => true,
            // A server that hears from its leader rejects a pre-vote request, which is safe if it brings no newer term.
            Message::RequestPreVote { .. } => term > self.term() || self.leader_in_touch().is_none(),
            _ => false,
        };
        let transfer = matches!(message, Message::RequestVote { transfer: true, .. });
        endangers_lease && rules.sticks_to_leader(self.respects_lease, self.config.check_quorum, transfer)
    }

    /// Handles a minimum election timeout without a message from the leader.
    pub(crate) fn leader_contact_timeout(&mut self) {
        self.respects_lease = false;
        if let Role::Follower { in_touch, .. } = &mut self.role {
            *in_touch = false;
        }
    }

    /// Records for CheckQuorum that a follower has answered this leader.
    pub(crate) fn mark_active(&mut self, from: ServerId) {
        if let Role::Leader { followers, .. } = &mut self.role
            && let Some(progress) = followers.iter_mut().find(|progress| progress.server == from)
        {
            progress.active = true;
        }
    }

    /// Starts the checks when CheckQuorum is switched on at a leader. Followers get a whole election timeout to answer
    /// before the first one.
    pub(crate) fn begin_quorum_checks(&mut self, out: &mut impl Sink) {
        if let Role::Leader { followers, .. } = &mut self.role {
            for progress in followers {
                progress.active = false;
            }
        }
        self.arm_quorum(out);
    }

    pub(crate) fn arm_quorum(&self, out: &mut impl Sink) {
        if self.config.check_quorum {
            let interval = self.config.election_timeout.start;
            out.push(Effect::Arm(Timer::Quorum, interval..interval));
        }
    }

    /// Steps down unless a majority has answered since the previous check (thesis §6.2).
    pub(crate) fn check_quorum(&mut self, rules: &impl RuleSet, out: &mut impl Sink) {
        // It may have been switched off since the timer was armed.
        if !self.config.check_quorum {
            return;
        }

        let active = |id| id == self.id || self.progress_of(id).is_some_and(|progress| progress.active);
        let Tally { have, need, agreed, .. } = self.tally(rules, active);

        let Role::Leader { followers, .. } = &mut self.role else { return };
        for progress in followers {
            progress.active = false;
        }

        if agreed {
            return self.arm_quorum(out);
        }
        out.note(|| Note::StepsDown { reason: StepDown::LostQuorum { have, need }, led: true });
        self.follow(None, rules, out);
    }
}
