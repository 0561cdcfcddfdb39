//! The receiver of an AppendEntries or a RequestVote.
//!
//! Each step of Figure 2 has a method that builds its check, and the checks after the first failure are then blanked.
//! A check's "Yes." or "No." states the facts, while `passes` says what the receiver did: a broken rule makes the two
//! differ. The *deciding* check is the one that the picture ties to an entry of the receiver's log.
//!
//! Strings such as `"accepts-leader"` are the names of rules in the scenario crate's `rule/table.rs`. A check lists the
//! rules that it depends on, and shows as broken if one of them has answered otherwise than the paper's.

use alloc::vec;

use raft_core::{AppendRefusal, Entry, Index, Note, Position, Term, VoteRefusal};
use raft_sim_picture::card::{Check, DecidingEntry, MessageFacts};
use raft_sim_scenario::text::Text;

use super::{Arrival, answered, stop_at_failure};
use crate::narration::entries;

/// The entries that a receiver has deleted.
struct Truncation {
    first: Position,
    last: Index,
    /// The term of the leader's entry at the first index.
    new_term: Term,
}

impl Arrival<'_> {
    pub(super) fn append_entries(
        &self,
        card: &mut MessageFacts,
        previous: Position,
        carried: &[Entry],
        leader_commit: Index,
    ) {
        let server = self.receiver();
        let Some(is_current) = self.rule_answer("accepts-leader") else { return };
        let term =
            self.term_check(is_current, &["accepts-leader", "adopts-term", "forgets-vote", "answers-old-leader"]);

        // A receiver that accepts the term but never checks its log is itself the leader of that term.
        let previous_matches = self.rule_answer("previous-matches");
        if is_current && previous_matches.is_none() {
            card.checks = vec![term];
            card.verdict = text!("{server} leads this term itself, and ignores the message.", server);
            return;
        }

        let log_matches = previous_matches == Some(true);
        let last_new = Index(previous.index.0 + carried.len() as u64);
        let truncation = self.truncation();
        let mut log = self.previous_entry_check(previous, log_matches);
        let mut conflicts = self.conflict_check(truncation.as_ref());
        let append = self.append_check(previous.index, last_new, &conflicts);
        let mut commit = self.commit_check(leader_commit, last_new);

        if is_current {
            let (deciding_check, index) = if commit.is_broken {
                (&mut commit, self.after.brief().commit)
            } else if let Some(truncation) = truncation {
                (&mut conflicts, truncation.first.index)
            } else {
                (&mut log, previous.index)
            };
            deciding_check.decides = true;
            card.deciding = DecidingEntry::at(server, index, log_matches);
        }

        card.checks = stop_at_failure(vec![term, log, conflicts, append, commit]);
        self.conclude(card, self.reply_to_append(is_current));
    }

    fn previous_entry_check(&self, Position { index, term }: Position, passes: bool) -> Check {
        let log = self.before.log();
        let facts = match log.term(index) {
            _ if index == Index(0) => answered(true, text!("Index 0 comes before each log.")),
            _ if index < log.base().index => answered(true, text!("It is in the snapshot, so it is committed.")),
            Some(own) if own == term => answered(true, text!("It has term {term}.", term)),
            Some(own) => answered(false, text!("It has term {own}, not {term}.", own, term)),
            None => answered(false, text!("The log ends at index {last}.", last = log.last_index())),
        };

        let question = text!("Does entry {index} (prevLogIndex) have prevLogTerm?", index);
        self.check(question, facts, passes, &["previous-matches"])
    }

    fn truncation(&self) -> Option<Truncation> {
        self.find_note(|note| match *note {
            Note::Truncates { from, last, theirs } => Some(Truncation { first: from, last, new_term: theirs }),
            _ => None,
        })
    }

    fn conflict_check(&self, truncation: Option<&Truncation>) -> Check {
        let facts = match truncation {
            Some(&Truncation { first, last, new_term }) => text!(
                "Entry {index} has term {own}, and the new one {theirs}. Deleted: {entries}.",
                index = first.index,
                own = first.term,
                theirs = new_term,
                entries = entries(first.index, last)
            ),
            None => text!("Nothing is deleted."),
        };
        self.unfailing_step(text!("Delete a conflicting entry and all that follow it"), facts, &["conflicts"])
    }

    fn append_check(&self, previous: Index, last_new: Index, conflicts: &Check) -> Check {
        let stored = self.find_note(|note| match *note {
            Note::Stores { first, last } => Some(entries(first, last)),
            _ => None,
        });
        let is_request_empty = last_new == previous;

        let facts = match stored {
            Some(entries) => text!("Appended: {entries}.", entries),
            None if is_request_empty || conflicts.is_broken => text!("Nothing is appended."),
            None => {
                let entries = entries(previous.next(), last_new);
                text!("Nothing is appended: {server} already has {entries}.", server = self.receiver(), entries)
            }
        };
        self.unfailing_step(text!("Append new entries"), facts, &[])
    }

    fn commit_check(&self, leader_commit: Index, last_new: Index) -> Check {
        let before = self.before.brief().commit;
        let after = self.after.brief().commit;
        let is_request_too_short = leader_commit > before && last_new <= before;

        let facts = if after == before && is_request_too_short {
            text!(
                "It stays {before}. leaderCommit is {leader_commit}, but this request reaches only index {last_new}.",
                before,
                leader_commit,
                last_new
            )
        } else if after == before {
            text!("It stays {before}. leaderCommit is {leader_commit}.", before, leader_commit)
        } else if after == leader_commit.min(last_new) {
            text!(
                "From {before} to {after}. That is the minimum of leaderCommit ({leader_commit}) and the request's last index ({last_new}).",
                before,
                after,
                leader_commit,
                last_new
            )
        } else {
            // Only a broken rule gives another result than the minimum.
            text!("From {before} to {after}. leaderCommit is {leader_commit}.", before, after, leader_commit)
        };
        self.unfailing_step(text!("Raise commitIndex"), facts, &["follower-commit"])
    }

    /// Returns the field `success` of the reply; `None` if the receiver sends none.
    fn reply_to_append(&self, is_current: bool) -> Option<bool> {
        let refusal = self.find_note(|note| match *note {
            Note::RefusesAppend { reason, .. } => Some(reason),
            _ => None,
        });
        let replies = match refusal {
            Some(AppendRefusal::StaleTerm { .. }) => self.rule_answer("answers-old-leader") == Some(true),
            _ => is_current,
        };
        replies.then_some(refusal.is_none())
    }

    pub(super) fn request_vote(&self, card: &mut MessageFacts, candidate_last: Position) {
        let decision = self.find_note(|note| match *note {
            Note::GrantsVote { .. } => Some(Ok(())),
            Note::RefusesVote { reason, .. } => Some(Err(reason)),
            _ => None,
        });
        // A receiver that ignores the candidate, or knows that it was removed, never reaches the checks of Figure 2.
        let Some(decision) = decision else { return self.explain_silence(card) };
        if matches!(decision, Err(VoteRefusal::Removed { .. })) {
            return;
        }

        let is_current = !matches!(decision, Err(VoteRefusal::StaleTerm { .. }));
        let is_vote_free = !matches!(decision, Err(VoteRefusal::AlreadyVoted { .. }));
        let is_granted = decision.is_ok();
        let term = self.term_check(is_current, &["adopts-term", "ignores-candidates"]);
        let vote = self.voted_for_check(is_vote_free);
        let mut log = self.up_to_date_check(candidate_last, is_granted);

        if is_current && is_vote_free {
            card.deciding = DecidingEntry::at(self.receiver(), self.before.log().last().index, is_granted);
            log.decides = card.deciding.is_some();
        }

        card.checks = stop_at_failure(vec![term, vote, log]);
        card.notes.push(text!("In Figure 2, checks 2 and 3 together are step 2."));
        self.conclude(card, Some(is_granted));
    }

    /// Blames a broken rule for a missing reply, unless a note of the receiver can give the reason.
    fn explain_silence(&self, card: &mut MessageFacts) {
        let has_broken_rule = self.asked.iter().any(|asked| asked.is_broken);
        let has_reason = self.notes.iter().any(|note| !matches!(note, Note::AdoptsTerm { .. }));
        if has_broken_rule && !has_reason {
            card.verdict = text!("{server} sends no reply, because a rule is broken.", server = self.receiver());
        }
    }

    fn voted_for_check(&self, passes: bool) -> Check {
        let server = self.receiver();
        let facts = match self.before.view().voted_for {
            None => answered(true, text!("{server} has no vote on record.", server)),
            Some(_) if self.rule_answer("forgets-vote") == Some(true) => {
                answered(true, text!("The new term has cleared the vote of {server}.", server))
            }
            Some(vote) => answered(vote == self.envelope.from, text!("{server} has voted for {vote}.", server, vote)),
        };
        self.check(text!("Is votedFor null or candidateId?"), facts, passes, &["may-vote-for", "forgets-vote"])
    }

    fn up_to_date_check(&self, theirs: Position, passes: bool) -> Check {
        let server = self.receiver();
        let candidate = self.envelope.from;
        let ours = self.before.log().last();

        let facts = if theirs.term != ours.term {
            text!(
                "The log of {candidate} ends in term {theirs}, that of {server} in term {ours}.",
                candidate,
                theirs = theirs.term,
                server,
                ours = ours.term
            )
        } else if theirs.index == Index(0) && ours.index == Index(0) {
            text!("Both logs are empty.")
        } else {
            text!(
                "Both end in term {term}: {candidate} at index {theirs}, {server} at {ours}.",
                term = ours.term,
                candidate,
                theirs = theirs.index,
                server,
                ours = ours.index
            )
        };

        let question = text!("Is the candidate's log at least as up to date?");
        self.check(question, answered(theirs >= ours, facts), passes, &["up-to-date"])
    }

    fn unfailing_step(&self, name: Text, facts: Text, rules: &[&str]) -> Check {
        self.check(name, facts, true, rules)
    }

    fn term_check(&self, passes: bool, rules: &[&str]) -> Check {
        let facts = answered(self.envelope.term >= self.own_term(), self.compare_terms());
        self.check(text!("Is term at least currentTerm?"), facts, passes, rules)
    }

    /// Adds the verdict. `reply` is the reply's `success` or `voteGranted`, if the receiver sends one.
    fn conclude(&self, card: &mut MessageFacts, reply: Option<bool>) {
        let server = self.receiver();
        let vote = self.find_note(|note| if let Note::GrantsVote { to, .. } = note { Some(*to) } else { None });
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
