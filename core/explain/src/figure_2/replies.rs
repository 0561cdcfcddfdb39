//! The candidate or leader that receives a reply.
//!
//! Both kinds of reply get four checks: the term, the receiver's role, the reply's yes or no, and the majority. All are
//! built from the receiver's notes and its state before and after, and those after the first failure are then blanked.
//!
//! Strings such as `"majority"` are the names of rules in the scenario crate's `rule/table.rs`. A check shows as broken
//! if one of its rules has answered otherwise than the paper's.

use alloc::vec;

use raft_core::{Envelope, Index, Message, Node, NotYet, Note, Progress, RoleName, ServerId, State, VoteRefusal};
use raft_sim_engine::world::World;
use raft_sim_engine::world::node_host::Server;
use raft_sim_picture::card::{Check, DecidingEntry, MessageFacts};
use raft_sim_scenario::text::Text;

use super::{Arrival, Delivery, answered, stop_at_failure};
use crate::narration::{entries, vote_refusal};

impl Arrival<'_> {
    pub(super) fn vote_reply(&self, card: &mut MessageFacts, refused: Option<VoteRefusal>) {
        let server = self.receiver();
        let wins = self.before.role() != RoleName::Leader && self.after.role() == RoleName::Leader;
        card.checks = stop_at_failure(vec![
            self.same_term_check(),
            self.role_check(RoleName::Candidate),
            self.granted_check(refused),
            self.vote_majority_check(wins),
        ]);

        // Drop the note with the reason for a refusal if a check already gives that reason.
        card.notes.retain(|note| !card.checks.iter().any(|check| check.answer.ends_with(note.as_str())));

        card.verdict = if wins {
            text!("{server} is the leader of term {term}.", server, term = self.after.brief().term)
        } else {
            self.role_after()
        };
    }

    fn granted_check(&self, refused: Option<VoteRefusal>) -> Check {
        let is_granted = refused.is_none();
        let reason = refused.map(|reason| refusal_in_words(self.envelope.from, reason)).unwrap_or_default();
        self.check(text!("Is voteGranted true?"), answered(is_granted, reason), is_granted, &[])
    }

    fn vote_majority_check(&self, wins: bool) -> Check {
        let count = self.find_note(|note| match *note {
            Note::CountsVote { have, need, .. } => Some(text!("Votes: {have}. Needed: {need}.", have, need)),
            Note::CountsJointVote { old, new, .. } => Some(text!(
                "Votes: {old} of {old_voters} old voters, and {new} of {new_voters} new ones.",
                old = old.have,
                old_voters = old.of,
                new = new.have,
                new_voters = new.of
            )),
            _ => None,
        });

        let facts = answered(wins, count.unwrap_or(text!("This vote is not counted.")));
        let rules = ["majority", "joint-majority", "counts-vote", "election-config"];
        self.check(text!("Are the votes a majority?"), facts, wins, &rules)
    }

    pub(super) fn append_reply(&self, card: &mut MessageFacts, delivery: &Delivery<'_>) {
        let (counted_index, count) =
            self.counted_copies().unwrap_or((Index(0), answered(false, self.unchanged_commit())));
        let mut success = self.success_check();
        let mut majority = self.commit_majority_check(count);

        // The majority check decides if the leader has counted an entry's copies. Otherwise `counted_index` is 0.
        card.deciding = DecidingEntry::at(self.receiver(), counted_index, self.commits());
        majority.decides = card.deciding.is_some();
        success.decides = !majority.decides;
        card.checks =
            stop_at_failure(vec![self.same_term_check(), self.role_check(RoleName::Leader), success, majority]);

        card.verdict = self.append_verdict(delivery);
        card.notes.extend(self.skipping_note());
        if self.envelope.term == self.own_term() {
            card.notes.extend(progress(self.before, self.envelope.from).and_then(pipelining_note));
        }
    }

    fn is_success(&self) -> bool {
        matches!(self.envelope.message, Message::AppendAccepted { .. })
    }

    fn commits(&self) -> bool {
        self.after.brief().commit > self.before.brief().commit
    }

    fn success_check(&self) -> Check {
        let facts = answered(self.is_success(), self.progress_change().unwrap_or_default());
        // With a broken rule, a leader can go on to commit after a rejection.
        let passes = self.is_success() || self.commits();
        self.check(text!("Is success true?"), facts, passes, &["match-after-rejection"])
    }

    fn commit_majority_check(&self, count: Text) -> Check {
        let question = text!("Does a majority of matchIndex reach a new entry of this term?");
        let rules = ["majority", "joint-majority", "counts-for-commit"];
        let mut check = self.check(question, count, self.commits(), &rules);

        // Only a correct commit gets a "Yes.", because a broken rule commits although the answer is no.
        if self.commits() && self.is_success() && !check.is_broken {
            check.answer = answered(true, check.answer);
        }
        check
    }

    fn unchanged_commit(&self) -> Text {
        let commit = self.after.brief().commit;
        match self.envelope.message {
            Message::AppendAccepted { matched, .. } if Index(0) < matched && matched <= commit => {
                text!("Entry {index} is already committed.", index = matched)
            }
            _ => text!("commitIndex stays {commit}.", commit),
        }
    }

    /// Returns the reason why a rejection has lowered `nextIndex` by more than one.
    fn skipping_note(&self) -> Option<Text> {
        let Message::AppendRefused { previous, .. } = self.envelope.message else { return None };
        let skips = self.notes.iter().any(|note| matches!(note, Note::Backtracks { next, .. } if *next < previous));
        skips.then(|| {
            text!("Figure 2 lowers nextIndex by 1. The starred fields let this leader skip what cannot match.")
        })
    }

    /// Returns the change of the leader's `nextIndex` and `matchIndex` for the sender.
    fn progress_change(&self) -> Option<Text> {
        let follower = self.envelope.from;
        let before = progress(self.before, follower)?;
        let &Progress { next, matched, .. } = progress(&self.after, follower)?;

        Some(if matched != before.matched {
            let old = before.matched;
            text!(
                "matchIndex of {follower} goes from {old} to {matched}, and nextIndex is {next}.",
                follower,
                old,
                matched,
                next
            )
        } else if next != before.next && !self.is_success() {
            text!(
                "nextIndex goes from {next} to {to}, and matchIndex is {matched}.",
                next = before.next,
                to = next,
                matched
            )
        } else {
            text!("nextIndex is {next}, and matchIndex is {matched}.", next, matched)
        })
    }

    fn append_verdict(&self, delivery: &Delivery<'_>) -> Text {
        let server = self.receiver();
        let old_commit = self.before.brief().commit;
        // A commit can end joint consensus, and the smaller majority can then commit more in the same move.
        let new_commit = delivery.after.server(server).map_or(old_commit, Server::commit);
        let clients = Text::list(delivery.answered_clients());

        let result = if new_commit > old_commit {
            let entries = entries(old_commit.next(), new_commit);
            if clients.is_empty() {
                Some(text!("{server} commits {entries}.", server, entries))
            } else {
                Some(text!("{server} commits {entries}, and answers {clients}.", server, entries, clients))
            }
        } else if clients.is_empty() {
            self.result_without_commit()
        } else {
            // The reply has confirmed a read.
            let answer = text!("{server} answers {clients}.", server, clients);
            Some(Text::sentences(self.result_without_commit().into_iter().chain([answer])))
        };

        match result {
            // A leader that commits its own removal steps down.
            Some(result) => Text::sentences([result].into_iter().chain(self.step_down())),
            None if self.after.role() == RoleName::Leader => text!("{server} has nothing new to commit.", server),
            None => self.role_after(),
        }
    }

    fn result_without_commit(&self) -> Option<Text> {
        let server = self.receiver();
        self.find_note(|note| {
            Some(match *note {
                Note::Backtracks { next, .. } => text!("{server} tries again from entry {next}.", server, next),
                Note::FindsLoss { follower, .. } => {
                    text!("{server} finds that {follower} has lost entries.", server, follower)
                }
                Note::NotCommitted { at, .. } => {
                    text!("{server} cannot commit entry {index} yet.", server, index = at.index)
                }
                Note::Matches { follower, matched } if matched <= self.before.brief().commit => text!(
                    "{server} learns that the log of {follower} matches up to entry {matched}.",
                    server,
                    follower,
                    matched
                ),
                Note::IgnoresLate { .. } | Note::IgnoresStale { .. } => {
                    text!("{server} ignores this outdated reply.", server)
                }
                _ => return None,
            })
        })
    }

    /// Returns the entry whose copies the leader has counted, and the result. Without a commit, that begins with "No."
    fn counted_copies(&self) -> Option<(Index, Text)> {
        self.find_note(|note| match *note {
            Note::Commits { index, copies, of } => {
                let term = self.after.log().term(index)?;
                // More servers can have the entry than the leader knows of.
                let facts = text!(
                    "{server} counts entry {index} of term {term} on {copies} of {of} servers.",
                    server = self.receiver(),
                    index,
                    term,
                    copies,
                    of
                );
                Some((index, facts))
            }
            Note::NotCommitted { at, why } => {
                let index = at.index;
                let facts = match why {
                    NotYet::TooFewCopies { have, need } => {
                        text!("Known copies of entry {index}: {have}. Needed: {need}.", index, have, need)
                    }
                    NotYet::NoJointMajority { .. } => text!("Entry {index} needs both majorities.", index),
                    NotYet::OldTerm { entry, current } => {
                        text!("Entry {index} has term {entry}, and currentTerm is {current}.", index, entry, current)
                    }
                };
                Some((index, answered(false, facts)))
            }
            _ => None,
        })
    }

    fn same_term_check(&self) -> Check {
        let is_same = self.envelope.term == self.own_term();
        self.check(
            text!("Is term equal to currentTerm?"),
            answered(is_same, self.compare_terms()),
            is_same,
            &["adopts-term"],
        )
    }

    fn role_check(&self, role: RoleName) -> Check {
        let server = self.receiver();
        let has_role = self.before.role() == role;
        let question = match role {
            RoleName::Leader => text!("Is {server} still the leader?", server),
            _ => text!("Is {server} still a candidate?", server),
        };
        self.check(question, answered(has_role, Text::default()), has_role, &[])
    }

    fn role_after(&self) -> Text {
        let server = self.receiver();
        self.step_down().unwrap_or_else(|| match self.after.role() {
            RoleName::Leader => text!("{server} stays the leader.", server),
            RoleName::Candidate => text!("{server} stays a candidate.", server),
            _ => text!("{server} does not use this reply.", server),
        })
    }
}

/// Returns the reason of a reply that refuses, as far as the reply itself shows it.
pub(super) fn refusal(world: &World, reply: &Envelope) -> Option<Text> {
    let server = reply.from;
    let has_changed_rules = !world.bugs().is_empty() || !world.edited_rules().is_empty();

    Some(match reply.message {
        Message::PreVoteReply { refused: Some(VoteRefusal::StaleTerm { ours, .. }), .. } => {
            text!("{server} refuses: it is already in term {term}.", server, term = ours)
        }
        Message::RequestVoteReply { refused } | Message::PreVoteReply { refused, .. } => {
            refusal_in_words(server, refused?)
        }
        // A rejection repeats the heartbeat round of its request, but has round 0 if the leader is outdated.
        Message::AppendRefused { round: 0, .. } => {
            text!("{server} refuses: it is already in term {term}.", server, term = reply.term)
        }
        Message::AppendRefused { previous, last, .. } if last < previous => {
            text!(
                "{server} refuses: its log ends at index {last}, before prevLogIndex {previous}.",
                server,
                last,
                previous
            )
        }
        // A changed rule can refuse a matching entry, so then only an earlier hint shows a mismatch.
        Message::AppendRefused { previous, hint, .. } if hint.index < previous || !has_changed_rules => {
            text!("{server} refuses: its entry at prevLogIndex {previous} does not have prevLogTerm.", server, previous)
        }
        _ => return None,
    })
}

fn refusal_in_words(voter: ServerId, reason: VoteRefusal) -> Text {
    match reason {
        VoteRefusal::LogBehind { ours, theirs } if ours > theirs => text!(
            "The log of {voter} was more up to date: it ended with entry {index} of term {term}.",
            voter,
            index = ours.index,
            term = ours.term
        ),
        _ => text!("{fact}.", fact = vote_refusal(voter, &reason).0.capital()),
    }
}

/// Returns a leader's knowledge of a follower.
pub(crate) fn progress(leader: &Node, follower: ServerId) -> Option<&Progress> {
    leader.view().followers.iter().find(|progress| progress.server == follower)
}

/// Returns the remark that belongs beside a follower's `nextIndex`, if that does not behave as in Figure 2.
pub fn pipelining_note(progress: &Progress) -> Option<Text> {
    let is_pipelined = matches!(progress.state, State::Replicate { .. } | State::Stream { .. });
    is_pipelined.then(|| text!("This leader pipelines: unlike in Figure 2, nextIndex rises before the reply arrives."))
}
