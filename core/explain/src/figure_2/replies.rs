//! The candidate or leader that receives a reply.

use alloc::vec;

use raft_core::{Envelope, Index, Message, Node, NotYet, Note, Progress, RoleName, ServerId, State, VoteRefusal};
use raft_sim_engine::world::World;
use raft_sim_engine::world::node_host::Server;
use raft_sim_picture::card::{Check, DecidingEntry, MessageFacts};
use raft_sim_scenario::text::Text;

use super::{Arrival, Delivery, answered, in_order};
use crate::narration::{entries, vote_refusal};

impl Arrival<'_> {
    pub(super) fn vote_reply(&self, card: &mut MessageFacts, refused: Option<VoteRefusal>) {
        let (server, term) = (self.receiver(), self.after.brief().term);
        let is_granted = refused.is_none();
        let reason = refused.map(|reason| refusal_in_words(self.envelope.from, reason));
        let granted = self.check(
            text!("Is voteGranted true?"),
            answered(is_granted, reason.unwrap_or_default()),
            is_granted,
            &[],
        );
        let wins = self.before.role() != RoleName::Leader && self.after.role() == RoleName::Leader;
        let count = self.note(|note| match *note {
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
        let majority = self.check(text!("Are the votes a majority?"), facts, wins, &rules);
        card.checks = in_order(vec![self.same_term(), self.has_role(RoleName::Candidate), granted, majority]);
        // The check repeats the reason of a refusal, if the candidate gets that far.
        card.notes.retain(|note| !card.checks.iter().any(|check| check.answer.ends_with(note.as_str())));
        card.verdict =
            if wins { text!("{server} is the leader of term {term}.", server, term) } else { self.role_after() };
    }

    pub(super) fn append_reply(&self, card: &mut MessageFacts, is_success: bool, delivery: &Delivery<'_>) {
        let commit = self.after.brief().commit;
        let commits = commit > self.before.brief().commit;
        let facts = answered(is_success, self.progress_change(is_success).unwrap_or_default());
        let mut success =
            self.check(text!("Is success true?"), facts, is_success || commits, &["match-after-rejection"]);
        let (index, facts) = self.copies().unwrap_or((Index(0), answered(false, self.unchanged_commit())));
        let question = text!("Does a majority of matchIndex reach a new entry of this term?");
        let rules = ["majority", "joint-majority", "counts-for-commit"];
        let mut majority = self.check(question, facts, commits, &rules);
        // A broken rule commits although the answer is no.
        if commits && is_success && !majority.is_broken {
            majority.answer = answered(true, majority.answer);
        }
        card.deciding = DecidingEntry::at(self.receiver(), index, commits);
        majority.decides = card.deciding.is_some();
        success.decides = !majority.decides;
        card.checks = in_order(vec![self.same_term(), self.has_role(RoleName::Leader), success, majority]);
        card.verdict = self.append_verdict(delivery);
        card.notes.extend(self.skipping_note());
        if self.envelope.term == self.own_term() {
            card.notes.extend(progress(self.before, self.envelope.from).and_then(pipelining_note));
        }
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
    fn progress_change(&self, is_success: bool) -> Option<Text> {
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
        } else if next != before.next && !is_success {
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
        let committed = self.before.brief().commit;
        // A commit can end joint consensus, and the smaller majority can then commit more in the same move.
        let commit = delivery.after.server(server).map_or(committed, Server::commit);
        let entries = entries(committed.next(), commit);
        let clients = Text::list(delivery.answered_clients());
        let result = match (commit > committed, clients.is_empty()) {
            (true, true) => Some(text!("{server} commits {entries}.", server, entries)),
            (true, false) => {
                Some(text!("{server} commits {entries}, and answers {clients}.", server, entries, clients))
            }
            (false, true) => self.result_without_commit(),
            // The reply has confirmed a read.
            (false, false) => {
                let answer = text!("{server} answers {clients}.", server, clients);
                Some(Text::sentences(self.result_without_commit().into_iter().chain([answer])))
            }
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
        self.note(|note| {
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

    /// Returns the entry whose copies the leader has counted, and the result.
    fn copies(&self) -> Option<(Index, Text)> {
        self.note(|note| match *note {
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

    fn same_term(&self) -> Check {
        let is_same = self.envelope.term == self.own_term();
        self.check(text!("Is term equal to currentTerm?"), answered(is_same, self.terms()), is_same, &["adopts-term"])
    }

    fn has_role(&self, role: RoleName) -> Check {
        let (server, has_it) = (self.receiver(), self.before.role() == role);
        let question = match role {
            RoleName::Leader => text!("Is {server} still the leader?", server),
            _ => text!("Is {server} still a candidate?", server),
        };
        self.check(question, answered(has_it, Text::default()), has_it, &[])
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
        // Only the reply to an outdated leader has no round.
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
        Message::AppendRefused { previous, hint, .. } if hint.index < previous || !has_changed_rules => {
            text!("{server} refuses: its entry at prevLogIndex {previous} does not have prevLogTerm.", server, previous)
        }
        _ => return None,
    })
}

fn refusal_in_words(voter: ServerId, reason: VoteRefusal) -> Text {
    match reason {
        // The event list writes positions as "3@2", which a card does not explain.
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
