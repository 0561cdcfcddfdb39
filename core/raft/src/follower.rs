//! The follower's side of log replication (§5.3).

use crate::durable::HardState;
use crate::ids::{Index, Position, ServerId, Term};
use crate::log::{Entries, Entry};
use crate::message::Message;
use crate::node::{Contact, Node, Role};
use crate::note::{AppendRefusal, Note, StepDown};
use crate::rules::RuleSet;
use crate::step::Sink;

impl Node {
    #[expect(clippy::too_many_arguments, reason = "the fields of one message")]
    pub(crate) fn receive_append_entries(
        &mut self,
        from: ServerId,
        previous: Position,
        entries: Entries,
        commit: Index,
        round: u64,
        rules: &impl RuleSet,
        out: &mut impl Sink,
    ) {
        match self.accept_entries(previous, entries, commit, rules, out) {
            Ok(matched) => {
                let reply = self.envelope(from, Message::AppendAccepted { matched, round });
                self.storage.send_when_durable(reply, out);
            }
            Err(reason) => self.refuse_append(from, previous, round, reason, out),
        }
    }

    /// Stores entries after a matching position and learns the commit index. Returns the last matching index.
    pub(crate) fn accept_entries(
        &mut self,
        previous: Position,
        entries: Entries,
        commit: Index,
        rules: &impl RuleSet,
        out: &mut impl Sink,
    ) -> Result<Index, AppendRefusal> {
        let base = self.log().base();
        // The entries in a snapshot are committed, and therefore equal in every leader's log (§7).
        let own_term = if previous.index < base.index { Some(previous.term) } else { self.log().term(previous.index) };
        if !rules.previous_matches(previous, own_term) {
            return Err(match own_term {
                Some(ours) => AppendRefusal::Conflict { previous, ours },
                None => AppendRefusal::Missing { previous, last: self.log().last_index() },
            });
        }
        // The log can be longer, but this message proves nothing about the later entries.
        let matched = Index(previous.index.0 + entries.len() as u64);
        self.store_entries(previous.index, entries, rules, out);
        let commit = rules.follower_commit(commit, matched, self.log().last_index());
        self.commit_to(commit, |_, index| Note::LearnsCommit { index }, out);
        Ok(matched)
    }

    /// Stores new entries. Removes existing ones only after a conflict (§5.3).
    fn store_entries(&mut self, previous: Index, entries: Entries, rules: &impl RuleSet, out: &mut impl Sink) {
        let base = self.log().base().index;
        // A late or repeated message must not remove entries that the follower has acknowledged since.
        let is_new = |(entry, index): (&Entry, u64)| {
            let own = self.log().term(Index(index));
            Index(index) > base && own.is_none_or(|own| rules.conflicts(own, entry.term))
        };
        // If the entries start at the end of the log, all of them are new.
        let Some(skip) = entries.iter().zip(previous.0 + 1..).position(is_new) else { return };
        let first = Index(previous.0 + 1 + skip as u64);
        let last = self.log().last_index();
        if first <= last
            && let Some(removed) = self.log().position(first)
        {
            let theirs = entries[skip].term;
            out.note(|| Note::Truncates { from: removed, last, theirs });
        }
        let new = if skip == 0 { entries } else { entries[skip..].iter().cloned().collect() };
        let before = (!out.is_deaf()).then(|| self.storage.memberships().latest().clone());
        self.storage.replace_from(first, new, out);
        // A broken rule can accept entries after a gap. They then get the next indexes.
        out.note(|| Note::Stores { first: first.min(last.next()), last: self.log().last_index() });
        if let Some(before) = before {
            self.note_members(&before, out);
        }
    }

    /// Follows the leader of the term `leader_term` and restarts the election timer (§5.2). Only with a broken rule, `leader_term` is
    /// not this server's term.
    pub(crate) fn recognise_leader(
        &mut self,
        leader: ServerId,
        leader_term: Term,
        rules: &impl RuleSet,
        out: &mut impl Sink,
    ) {
        let term = self.term();
        let known = match self.role {
            Role::Follower { leader, .. } => leader,
            _ if leader_term != term => None,
            _ => {
                self.note_step_down(StepDown::LostTo { leader }, out);
                None
            }
        };
        if known != Some(leader) {
            out.note(|| Note::Follows { leader, term: leader_term });
            // Only a broken rule lets a vote end within its term.
            if rules.vote_lapses(term, term) {
                self.storage.set_state(HardState { term, voted_for: None });
            }
        }
        self.follow(Some(leader), rules, out);
        self.reset_timer(Contact::Leader, rules, out);
    }

    /// Rejects a request of an older term. The reply has this server's term and no round: the old leader may lead this
    /// term when the reply arrives, and rounds are counted separately in each term (thesis §6.4).
    pub(crate) fn refuse_old_leader(&mut self, from: ServerId, term: Term, previous: Position, out: &mut impl Sink) {
        let reason = AppendRefusal::StaleTerm { theirs: term, ours: self.term() };
        self.refuse_append(from, previous, 0, reason, out);
    }

    fn refuse_append(
        &mut self,
        from: ServerId,
        previous: Position,
        round: u64,
        reason: AppendRefusal,
        out: &mut impl Sink,
    ) {
        out.note(|| Note::RefusesAppend { from, reason });
        let (last, hint) = (self.log().last_index(), self.log().last_not_newer(previous.index, previous.term));
        self.send(from, Message::AppendRefused { previous: previous.index, last, hint, round }, out);
    }
}
