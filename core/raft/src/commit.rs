//! The commit rule (§5.3, §5.4.2).

use core::cmp::Ordering;

use crate::ids::{Index, ServerId};
use crate::node::{Node, Role};
use crate::note::{NotYet, Note};
use crate::quorum::Tally;
use crate::rules::RuleSet;
use crate::step::{Effect, Sink};

impl Node {
    /// Commits the last entry that a majority stores, if it is of this term (§5.3, §5.4.2).
    pub(crate) fn advance_commit(&mut self, rules: &impl RuleSet, out: &mut impl Sink) -> bool {
        if !self.is_leader() {
            return false;
        }
        let index = self.members().agreed_index(self.commit, rules, |id| self.stored_by(id));
        if index == self.commit {
            return false;
        }
        // An entry of an older term can still be replaced, although a majority stores it (§5.4.2, Figure 8).
        if !self.log().term(index).is_some_and(|term| rules.counts_for_commit(term, self.term())) {
            return false;
        }
        if self.members().is_joint() && !out.is_deaf() {
            let both = self.members().joint_tally(rules, |id| self.stored_by(id) >= index);
            both.into_iter().for_each(|(old, new)| out.note(|| Note::CountsJointCopies { index, old, new }));
        }
        let commits = |node: &Node, index| {
            let voters = node.members().all_voters();
            let copies = voters.iter().filter(|id| node.stored_by(**id) >= index).count();
            Note::Commits { index, copies, of: voters.len() }
        };
        self.commit_to(index, commits, out);
        true
    }

    /// Returns the last index that a server has on disk, as far as this leader knows.
    fn stored_by(&self, server: ServerId) -> Index {
        if server == self.id {
            return self.storage.durable();
        }
        self.progress_of(server).map_or(Index(0), |progress| progress.matched)
    }

    /// Advances the commit index and gives the newly committed entries to the host in order.
    pub(crate) fn commit_to(&mut self, index: Index, why: impl FnOnce(&Node, Index) -> Note, out: &mut impl Sink) {
        // A broken rule, or a commit index that the host has stored, can be beyond the log.
        let index = index.min(self.log().last_index());
        if index <= self.commit {
            return;
        }
        let first = self.commit.next();
        self.commit = index;
        out.note(|| why(self, index));
        out.push_with(|| Effect::Apply(first..=index));
    }

    /// Handles the consequences of a commit: the leader may step down, joint consensus may end, reads may be answered,
    /// and the followers may have to learn the commit index.
    pub(crate) fn after_commit(&mut self, rules: &impl RuleSet, out: &mut impl Sink) {
        if self.config.eager_commit {
            self.announce_commit(out);
        }
        self.continue_reconfiguration(rules, out);
        self.answer_early_reads(rules, out);
    }

    fn announce_commit(&mut self, out: &mut impl Sink) {
        let Role::Leader { followers, .. } = &self.role else { return };
        for slot in 0..followers.len() {
            self.announce_commit_to(slot, out);
        }
    }

    /// Sends a follower the commit index if it is new for the follower.
    pub(crate) fn announce_commit_to(&mut self, slot: usize, out: &mut impl Sink) {
        let commit = self.commit;
        if let Some(progress) = self.follower_mut(slot)
            && progress.told < commit.min(progress.matched)
        {
            self.send_empty_append(slot, out);
        }
    }

    pub(crate) fn note_not_committed(&self, index: Index, rules: &impl RuleSet, out: &mut impl Sink) {
        if out.is_deaf() {
            return;
        }
        let Some(at) = self.log().position(index).filter(|at| at.index > self.commit) else { return };
        let stores = |id| self.stored_by(id) >= index;
        let Tally { have, need, .. } = self.tally(rules, stores);
        let why = match have.cmp(&need) {
            Ordering::Less => match self.members().joint_tally(rules, stores) {
                Some((old, new)) => NotYet::NoJointMajority { old, new },
                None => NotYet::TooFewCopies { have, need },
            },
            Ordering::Equal => NotYet::OldTerm { entry: at.term, current: self.term() },
            // This was reported when the majority was reached.
            Ordering::Greater => return,
        };
        out.note(|| Note::NotCommitted { at, why });
    }
}
