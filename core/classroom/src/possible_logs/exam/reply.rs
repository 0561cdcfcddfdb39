//! "What does this reply contain?" in edition 1: a server receives RequestVote or AppendEntries (Figure 2).
//!
//! The `aim` is the misconception that the question tests. A function returns `None` if the drawn case cannot happen or
//! does not show the aim, and the caller draws again. A `belief` is a student's misconception, or `None` for the rules
//! of Raft. The order of the draws is frozen, because a seed must keep its exam.

use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

use raft_core::{ServerId, Term};
use raft_sim_engine::world::rng::Chance;

use super::super::run::shown;
use super::super::{Logs, common, end, has};
use super::Misconception::{self, *};
use super::draw::Leaders;
use super::multiple_choice::{Choice, MultipleChoice, choices};
use super::receiver::{AppendCase, OF_ENTRIES, OF_VOTES, VoteCase};
use super::{AimsByLevel, Level, boxes, draw};

pub const TESTED: AimsByLevel = [
    &[VotesTwice, VoteStays, OldTermCounts, LongerLogWins, EqualLogLoses],
    &[LongerLogWins, LastTermOnly, VoteStays, OldTermCounts, IndexOnly, NeverDeletes, NeverDeletes],
    &[IndexOnly, HeartbeatUnchecked, AlwaysTruncates, KeepsTail],
];

/// A request in a cluster of three servers.
struct ExamRequest {
    /// The logs before the election of the sender.
    logs: Logs,
    from: ServerId,
    to: ServerId,
    /// The server that elects the sender of AppendEntries, or competes with the sender of RequestVote.
    third: ServerId,
    term: Term,
    receiver_term: Term,
}

pub fn question(chance: &mut Chance, level: Level, aim: Misconception) -> Option<MultipleChoice> {
    let logs = draw::logs(chance, level, 3, Leaders::Elected);

    // A start and a direction around the three servers give each of their six orders.
    let first = chance.below(3) as u32;
    let step = 1 + chance.below(2) as u32;
    let [from, to, third] = [0, 1, 2].map(|n| ServerId(1 + (first + n * step) % 3));

    // The receiver is at most one term behind or ahead. Its term has no entries, so the logs leave its vote open.
    let term = Term(logs.newest_term().0 + 2);
    let receiver_term = Term(term.0 - 1 + chance.below(3));

    let request = ExamRequest { logs, from, to, third, term, receiver_term };
    if level != Level::Easy && OF_ENTRIES.contains(&aim) {
        let new_entries = draw::below(chance, 3);
        let rejections = draw::below(chance, 3);
        request.append(aim, new_entries, rejections)
    } else {
        request.vote(aim, chance.once_in(2).then_some(third))
    }
}

/// Returns the words for the entries of a request.
pub fn sent(entries: &[Term]) -> String {
    if entries.is_empty() { "no entries".into() } else { format!("entries = {}", boxes(entries)) }
}

fn row_of(server: ServerId) -> usize {
    server.0 as usize - 1
}

impl ExamRequest {
    fn log(&self, server: ServerId) -> &[Term] {
        &self.logs.servers[row_of(server)].log
    }

    /// Asks about a RequestVote. `vote` is the receiver's vote in its own term.
    fn vote(self, aim: Misconception, vote: Option<ServerId>) -> Option<MultipleChoice> {
        let ExamRequest { from, to, third, term, receiver_term: own, .. } = self;
        let candidate_end = end(self.log(from));
        let voter_end = end(self.log(to));
        // The receiver cannot have voted for a server with an older log.
        if vote.is_some() && end(self.log(third)) < voter_end {
            return None;
        }

        let case =
            VoteCase { candidate_term: term, candidate_end, voter_term: own, voter_end, has_voted: vote.is_some() };
        let answer = |belief| format!("voteGranted = {}", case.is_granted(belief));
        let choices = self.with_terms(choices(aim, OF_VOTES, &answer)?);

        let text = format!(
            "{to} is a follower with currentTerm = {own} and votedFor = {}. Next, it receives RequestVote \
             with term = {term}, candidateId = {from}, lastLogIndex = {} and lastLogTerm = {}. What does its reply contain?",
            vote.map_or("null".into(), |vote| vote.to_string()),
            candidate_end.index,
            candidate_end.term
        );
        let reason = self.reason(self.vote_decision(&case));
        let expected = format!("vote {} {from}", if case.is_granted(None) { "=" } else { "!=" });
        let proof = self.proof(vote, "", &expected, &reason);
        Some(MultipleChoice { logs: self.logs, text, choices, reason, proof: Some(proof) })
    }

    fn vote_decision(&self, case: &VoteCase) -> String {
        let ExamRequest { from, to, third, term, .. } = self;
        let has_same_last_term = case.candidate_end.term == case.voter_end.term;
        let is_up_to_date = case.candidate_end >= case.voter_end;
        let logs = match (has_same_last_term, is_up_to_date) {
            (true, true) => "the same term as its own, and is at least as long",
            (true, false) => "the same term as its own, but is shorter",
            (false, true) => "a higher term than its own",
            (false, false) => "a lower term than its own",
        };

        if case.is_granted(None) {
            format!("{to} grants its vote: it has not voted in term {term}, and the log of {from} ends with {logs}.")
        } else if is_up_to_date {
            format!("{to} refuses its vote: it already voted for {third} in term {term}.")
        } else {
            format!("{to} refuses its vote: the log of {from} ends with {logs}.")
        }
    }

    /// Asks about an AppendEntries, after the leader has appended entries and the receiver has rejected some requests.
    fn append(mut self, aim: Misconception, new_entries: usize, rejections: usize) -> Option<MultipleChoice> {
        let ExamRequest { from, to, third, term, receiver_term: own, .. } = self;
        // The sender needs the vote of the third server.
        if end(self.log(from)) < end(self.log(third)) {
            return None;
        }

        let index = self.prev_index_after(rejections)?;
        let mut leader_log = self.log(from).to_vec();
        leader_log.resize(leader_log.len() + new_entries, term);
        let case =
            AppendCase { leader_log: &leader_log, prev_index: index, follower_log: self.log(to), is_stale: own > term };
        let answer =
            |belief| format!("success = {}; log: {}", case.is_accepted(belief), boxes(&case.log_after(belief)));
        let choices = self.with_terms(choices(aim, OF_ENTRIES, &answer)?);

        let sent = sent(case.entries());
        let text = format!(
            "{to} is a follower with currentTerm = {own}. Next, it receives AppendEntries from {from} with term = {term}, \
             prevLogIndex = {index}, prevLogTerm = {}, leaderCommit = 0 and {sent}. What does the reply contain, and what is the log of {to} \
             afterwards?",
            case.previous().term
        );
        let reason = self.reason(self.append_decision(&case));

        let exchange = |with| format!("after 20ms deliver {from}->{with}\nafter 20ms deliver {with}->{from}\n");
        let steps = format!(
            "{}{}after 20ms expect {from} log = {}\ndrop all\nheartbeat {from}\n{}",
            exchange(third),
            format!("after 20ms write x=1 to {from}\n").repeat(new_entries),
            shown(&leader_log),
            exchange(to).repeat(rejections)
        );
        let proof = self.proof(None, &steps, &format!("log = {}", shown(&case.log_after(None))), &reason);

        // The picture shows the sender with its new entries.
        self.logs.servers[row_of(from)].log = leader_log;
        Some(MultipleChoice { logs: self.logs, text, choices, reason, proof: Some(proof) })
    }

    /// Returns prevLogIndex after so many rejected requests; `None` if the receiver cannot have rejected so many.
    fn prev_index_after(&self, rejections: usize) -> Option<usize> {
        // An earlier request would have raised the receiver's term, or its reply would have deposed the leader.
        if rejections > 0 && self.receiver_term != self.term {
            return None;
        }

        let (leader_log, follower_log) = (self.log(self.from), self.log(self.to));
        let mut index = leader_log.len();
        for _ in 0..rejections {
            if index <= common(leader_log, follower_log) {
                return None;
            }
            index = (index - 1).min(follower_log.len());
        }
        Some(index)
    }

    fn append_decision(&self, case: &AppendCase) -> String {
        let to = self.to;
        let then = if !has(case.follower_log, case.previous()) {
            "rejects the request, and its log stays the same".into()
        } else if case.has_conflict() {
            format!(
                "accepts the request. The terms conflict at index {}: {to} deletes its log from there, and appends what the \
                 leader sent",
                common(case.leader_log, case.follower_log) + 1
            )
        } else {
            "accepts the request. Only a conflict with an entry of the request deletes entries, and there is none"
                .into()
        };

        // All logs share their first entry, so the index is at least 1.
        let index = case.prev_index;
        let found =
            case.follower_log.get(index - 1).map_or("no entry".into(), |term| format!("an entry of term {term}"));
        format!("{to} has {found} at prevLogIndex ({index}), so it {then}.")
    }

    /// Adds the term of the reply to each answer. The first two are the right answer and that of the aim.
    ///
    /// If sender and receiver have different terms, only these two stay, and each appears with both terms. So no part
    /// of the right answer is more frequent than its wrong counterpart.
    fn with_terms(&self, choices: Vec<Choice>) -> Vec<Choice> {
        let with_term = |choice: &Choice, term: Term| Choice {
            text: format!("term = {term}, {}", choice.text),
            mistakes: choice.mistakes.clone(),
        };
        let right_term = self.term.max(self.receiver_term);
        let mut answers: Vec<Choice> = choices.iter().map(|choice| with_term(choice, right_term)).collect();
        if self.term == self.receiver_term {
            return answers;
        }

        let (wrong_term, mistake) =
            if self.receiver_term < self.term { (self.receiver_term, KeepsTerm) } else { (self.term, EchoesTerm) };
        answers.truncate(2);
        for choice in &choices[..2] {
            let mut answer = with_term(choice, wrong_term);
            answer.mistakes.push(mistake);
            answers.push(answer);
        }
        answers
    }

    /// Returns the whole reason: the receiver compares the terms before its decision.
    fn reason(&self, decision: String) -> String {
        let ExamRequest { to, term, receiver_term: own, .. } = self;
        if term < own {
            return format!("{to} rejects each request of an older term, and replies with its own term {own}.");
        }
        if term > own { format!("{to} first adopts the newer term {term}. {decision}") } else { decision }
    }

    /// Returns a run in which the sender starts its election, and the request arrives after some steps.
    fn proof(&self, vote: Option<ServerId>, steps: &str, expected: &str, reason: &str) -> String {
        let ExamRequest { from, to, term, receiver_term, .. } = *self;

        // The receiver and the candidate that it voted for share a term. The others start just before the election.
        let mut logs = self.logs.clone();
        for row in &mut logs.servers {
            let is_in_receiver_term = row.server == to || Some(row.server) == vote;
            (row.term, row.vote) =
                if is_in_receiver_term { (Some(receiver_term), vote) } else { (Some(Term(term.0 - 1)), None) };
        }

        format!(
            "{}set network manual\nat 0ms timeout {from}\n{steps}after 20ms stop The request of the question is in flight.\n\
             after 20ms deliver {from}->{to}\nafter 20ms deliver {to}->{from}\nexpect {to} term = {} and {to} {expected}\n\
             stop {reason}\n",
            logs.proof_header("What does the reply contain?"),
            term.max(receiver_term)
        )
    }
}
