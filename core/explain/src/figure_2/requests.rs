//! The receiver of an AppendEntries or a RequestVote.

use alloc::vec;

use raft_core::{AppendRefusal, Entry, Index, Note, Position, VoteRefusal};
use raft_sim_picture::card::{Check, DecidingEntry, MessageFacts};
use raft_sim_scenario::text::Text;

use super::{Arrival, answered, in_order};
use crate::narration::entries;

impl Arrival<'_> {
    pub(super) fn append_entries(
        &self,
        card: &mut MessageFacts,
        previous: Position,
        carried: &[Entry],
        leader_commit: Index,
    ) {
        let server = self.receiver();
        let Some(is_current) = self.answer("accepts-leader") else { return };
        let term =
            self.term_check(is_current, &["accepts-leader", "adopts-term", "forgets-vote", "answers-old-leader"]);
        let matches = self.answer("previous-matches");
        if is_current && matches.is_none() {
            card.checks = vec![term];
            card.verdict = text!("{server} leads this term itself, and ignores the message.", server);
            return;
        }
        let question = text!("Does entry {index} (prevLogIndex) have prevLogTerm?", index = previous.index);
        let mut log = self.check(question, self.previous_entry(previous), matches == Some(true), &["previous-matches"]);
        let deleted = self.note(|note| {
            if let Note::Truncates { from, last, theirs } = *note { Some((from, last, theirs)) } else { None }
        });
        let facts = match deleted {
            Some((from, last, theirs)) => text!(
                "Entry {index} has term {own}, and the new one {theirs}. Deleted: {entries}.",
                index = from.index,
                own = from.term,
                theirs,
                entries = entries(from.index, last)
            ),
            None => text!("Nothing is deleted."),
        };
        let mut conflicts =
            self.check(text!("Delete a conflicting entry and all that follow it"), facts, true, &["conflicts"]);
        let stored =
            self.note(|note| if let Note::Stores { first, last } = *note { Some(entries(first, last)) } else { None });
        let facts = match stored {
            Some(entries) => text!("Appended: {entries}.", entries),
            None if carried.is_empty() || conflicts.is_broken => text!("Nothing is appended."),
            None => {
                let entries = entries(previous.index.next(), Index(previous.index.0 + carried.len() as u64));
                text!("Nothing is appended: {server} already has {entries}.", server, entries)
            }
        };
        let append = self.check(text!("Append new entries"), facts, true, &[]);
        let (before, after) = (self.before.brief().commit, self.after.brief().commit);
        let last_new = Index(previous.index.0 + carried.len() as u64);
        let facts = match before == after {
            // A broken rule takes no minimum.
            false if after == leader_commit.min(last_new) => text!(
                "From {before} to {after}. That is the minimum of leaderCommit ({leader_commit}) and the request's last index ({last_new}).",
                before,
                after,
                leader_commit,
                last_new
            ),
            true if leader_commit > before && last_new <= before => text!(
                "It stays {before}. leaderCommit is {leader_commit}, but this request reaches only index {last_new}.",
                before,
                leader_commit,
                last_new
            ),
            true => text!("It stays {before}. leaderCommit is {leader_commit}.", before, leader_commit),
            false => text!("From {before} to {after}. leaderCommit is {leader_commit}.", before, after, leader_commit),
        };
        let mut commit = self.check(text!("Raise commitIndex"), facts, true, &["follower-commit"]);
        let (deciding, index) = match deleted {
            _ if commit.is_broken => (&mut commit, after),
            Some((from, ..)) => (&mut conflicts, from.index),
            None => (&mut log, previous.index),
        };
        card.deciding = DecidingEntry::at(server, index, matches == Some(true)).filter(|_| is_current);
        deciding.decides = is_current;
        card.checks = in_order(vec![term, log, conflicts, append, commit]);
        let refusal =
            self.note(|note| if let Note::RefusesAppend { reason, .. } = note { Some(*reason) } else { None });
        let is_silent = match refusal {
            Some(AppendRefusal::StaleTerm { .. }) => self.answer("answers-old-leader") != Some(true),
            _ => !is_current,
        };
        self.conclude(card, (!is_silent).then_some(refusal.is_none()));
    }

    fn previous_entry(&self, Position { index, term }: Position) -> Text {
        let log = self.before.log();
        match log.term(index) {
            _ if index == Index(0) => answered(true, text!("Index 0 comes before each log.")),
            _ if index < log.base().index => answered(true, text!("It is in the snapshot, so it is committed.")),
            Some(own) if own == term => answered(true, text!("It has term {term}.", term)),
            Some(own) => answered(false, text!("It has term {own}, not {term}.", own, term)),
            None => answered(false, text!("The log ends at index {last}.", last = log.last_index())),
        }
    }

    pub(super) fn request_vote(&self, card: &mut MessageFacts, theirs: Position) {
        let refusal = self.note(|note| match *note {
            Note::GrantsVote { .. } => Some(None),
            Note::RefusesVote { reason, .. } => Some(Some(reason)),
            _ => None,
        });
        // The receiver has turned the candidate away before the checks of Figure 2.
        let Some(refusal) = refusal.filter(|it| !matches!(it, Some(VoteRefusal::Removed { .. }))) else {
            if self.asked.iter().any(|asked| asked.is_broken)
                && self.notes.iter().all(|it| matches!(it, Note::AdoptsTerm { .. }))
            {
                card.verdict = text!("{server} sends no reply, because a rule is broken.", server = self.receiver());
            }
            return;
        };
        let is_current = !matches!(refusal, Some(VoteRefusal::StaleTerm { .. }));
        let term = self.term_check(is_current, &["adopts-term", "ignores-candidates"]);
        let (server, candidate, ours) = (self.receiver(), self.envelope.from, self.before.log().last());
        let earlier = self.before.view().voted_for.filter(|_| self.answer("forgets-vote") != Some(true));
        let facts = match earlier {
            None if self.before.view().voted_for.is_some() => {
                answered(true, text!("The new term has cleared the vote of {server}.", server))
            }
            None => answered(true, text!("{server} has no vote on record.", server)),
            Some(vote) => answered(vote == candidate, text!("{server} has voted for {vote}.", server, vote)),
        };
        let is_free = !matches!(refusal, Some(VoteRefusal::AlreadyVoted { .. }));
        let vote =
            self.check(text!("Is votedFor null or candidateId?"), facts, is_free, &["may-vote-for", "forgets-vote"]);
        let facts = match theirs.term == ours.term {
            true if theirs.index == Index(0) && ours.index == Index(0) => text!("Both logs are empty."),
            true => text!(
                "Both end in term {term}: {candidate} at index {theirs}, {server} at {ours}.",
                term = ours.term,
                candidate,
                theirs = theirs.index,
                server,
                ours = ours.index
            ),
            false => text!(
                "The log of {candidate} ends in term {theirs}, that of {server} in term {ours}.",
                candidate,
                theirs = theirs.term,
                server,
                ours = ours.term
            ),
        };
        let question = text!("Is the candidate's log at least as up to date?");
        let mut log = self.check(question, answered(theirs >= ours, facts), refusal.is_none(), &["up-to-date"]);
        card.deciding = DecidingEntry::at(server, ours.index, refusal.is_none()).filter(|_| is_current && is_free);
        log.decides = card.deciding.is_some();
        card.checks = in_order(vec![term, vote, log]);
        card.notes.push(text!("In Figure 2, checks 2 and 3 together are step 2."));
        self.conclude(card, Some(refusal.is_none()));
    }

    fn term_check(&self, passes: bool, rules: &[&str]) -> Check {
        let facts = answered(self.envelope.term >= self.own_term(), self.terms());
        self.check(text!("Is term at least currentTerm?"), facts, passes, rules)
    }

    fn conclude(&self, card: &mut MessageFacts, reply: Option<bool>) {
        let server = self.receiver();
        let vote = self.note(|note| if let Note::GrantsVote { to, .. } = note { Some(*to) } else { None });
        let result = match (reply.map(Text::verbatim), vote) {
            (Some(_), Some(candidate)) if self.restarts_timer => {
                text!("{server} votes for {candidate}, restarts its timer, and replies true.", server, candidate)
            }
            (Some(value), _) if self.restarts_timer => {
                text!("{server} restarts its timer, and replies {value}.", server, value)
            }
            (Some(value), _) => text!("{server} replies {value}.", server, value),
            (None, _) => text!("{server} sends no reply.", server),
        };
        card.is_accepted = reply;
        card.verdict = Text::sentences(self.step_down().into_iter().chain([result]));
    }
}
