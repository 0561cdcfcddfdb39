//! "What does this reply contain?": a server receives RequestVote or AppendEntries (Figure 2).

use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

use raft_core::{Position, ServerId, Term};
use raft_sim_engine::world::rng::Chance;

use super::super::run::shown;
use super::super::{Logs, common, end, has};
use super::Misconception::{self, *};
use super::election::is_up_to_date;
use super::{AimsByLevel, Choice, Level, Question, boxes, choices, draw};

pub const TESTED: AimsByLevel = [
    &[VotesTwice, VoteStays, OldTermCounts, LongerLogWins, EqualLogLoses],
    &[LongerLogWins, LastTermOnly, VoteStays, OldTermCounts, IndexOnly, NeverDeletes, NeverDeletes],
    &[IndexOnly, HeartbeatUnchecked, AlwaysTruncates, KeepsTail],
];

/// The misconceptions about RequestVote.
pub const OF_VOTES: &[Misconception] =
    &[VotesTwice, VoteStays, OldTermCounts, LongerLogWins, LastTermOnly, EqualLogLoses];
/// The misconceptions about AppendEntries.
pub const OF_ENTRIES: &[Misconception] =
    &[OldTermCounts, IndexOnly, HeartbeatUnchecked, AlwaysTruncates, KeepsTail, NeverDeletes];

/// A request in a cluster of three servers.
struct ExamRequest {
    /// The logs before the election of the sender.
    logs: Logs,
    from: ServerId,
    to: ServerId,
    third: ServerId,
    term: Term,
    /// The term of the receiver.
    own: Term,
}

/// Draws a question.
pub fn question(chance: &mut Chance, level: Level, aim: Misconception) -> Option<Question> {
    let logs = draw::logs(chance, level, 3, true);
    let (first, step) = (chance.below(3) as u32, 1 + chance.below(2) as u32);
    let [from, to, third] = [0, 1, 2].map(|n| ServerId(1 + (first + n * step) % 3));
    // The terms of the receiver have no entries, so the logs say nothing about its vote.
    let term = Term(logs.newest_term().0 + 2);
    let request = ExamRequest { logs, from, to, third, term, own: Term(term.0 - 1 + chance.below(3)) };
    match level != Level::Easy && OF_ENTRIES.contains(&aim) {
        true => request.append(aim, draw::below(chance, 3), draw::below(chance, 3)),
        false => request.vote(aim, chance.once_in(2).then_some(third)),
    }
}

/// Returns true if a server grants its vote, in Raft or by a misconception. Each pair has the candidate's value first.
pub fn grants([term, own]: [Term; 2], has_voted: bool, ends: [Position; 2], belief: Option<Misconception>) -> bool {
    let is_free = !has_voted || belief == Some(VotesTwice) || term > own && belief != Some(VoteStays);
    (term >= own || belief == Some(OldTermCounts)) && is_free && is_up_to_date(ends[0], ends[1], belief)
}

/// Returns the log of a follower that accepts the leader's entries after an index, in Raft or by a misconception.
pub fn log_after(
    log: &[Term],
    leader: &[Term],
    index: usize,
    has_newer_term: bool,
    belief: Option<Misconception>,
) -> Option<Vec<Term>> {
    let (entries, conflicts) = (&leader[index..], conflicts(log, leader, index));
    let matches = match belief {
        Some(IndexOnly) => index <= log.len(),
        Some(HeartbeatUnchecked) if entries.is_empty() => true,
        Some(NeverDeletes) if conflicts => false,
        _ => has(log, end(&leader[..index])),
    };
    let deletes = belief == Some(AlwaysTruncates) || conflicts && belief != Some(KeepsTail);
    let tail = log.get(leader.len()..).filter(|_| !deletes).unwrap_or_default();
    let counts = !has_newer_term || belief == Some(OldTermCounts);
    (counts && matches).then(|| [&log[..index.min(log.len())], entries, tail].concat())
}

/// Returns true if the leader has entries after an index, and a log differs from its log.
fn conflicts(log: &[Term], leader: &[Term], index: usize) -> bool {
    index < leader.len() && common(leader, log) < leader.len().min(log.len())
}

/// Returns the words for the entries of a request.
pub fn sent(entries: &[Term]) -> String {
    if entries.is_empty() { "no entries".into() } else { format!("entries = {}", boxes(entries)) }
}

fn place(server: ServerId) -> usize {
    server.0 as usize - 1
}

impl ExamRequest {
    fn log(&self, server: ServerId) -> &[Term] {
        &self.logs.servers[place(server)].log
    }

    fn vote(self, aim: Misconception, vote: Option<ServerId>) -> Option<Question> {
        let ExamRequest { from, to, third, term, own, .. } = self;
        let (last, own_last) = (end(self.log(from)), end(self.log(to)));
        if vote.is_some() && end(self.log(third)) < own_last {
            return None;
        }
        let grants = |belief| grants([term, own], vote.is_some(), [last, own_last], belief);
        let choices = self.with_terms(choices(aim, OF_VOTES, &|belief| format!("voteGranted = {}", grants(belief)))?);
        let text = format!(
            "{to} is a follower with currentTerm = {own} and votedFor = {}. Next, it receives RequestVote \
             with term = {term}, candidateId = {from}, lastLogIndex = {} and lastLogTerm = {}. What does its reply contain?",
            vote.map_or("null".into(), |vote| vote.to_string()),
            last.index,
            last.term
        );
        let logs = match (last.term == own_last.term, last >= own_last) {
            (true, true) => "the same term as its own, and is at least as long",
            (true, false) => "the same term as its own, but is shorter",
            (false, true) => "a higher term than its own",
            (false, false) => "a lower term than its own",
        };
        let reason = self.reason(match grants(None) {
            true => format!(
                "{to} grants its vote: it has not voted in term {term}, and the log of {from} ends with {logs}."
            ),
            false if last < own_last => format!("{to} refuses its vote: the log of {from} ends with {logs}."),
            false => format!("{to} refuses its vote: it already voted for {third} in term {term}."),
        });
        let expected = format!("vote {} {from}", if grants(None) { "=" } else { "!=" });
        let proof = self.proof(vote, "", &expected, &reason);
        Some(Question { logs: self.logs, text, choices, reason, proof })
    }

    /// The sender has appended `new` entries as the leader, and the receiver has rejected some of its requests.
    fn append(mut self, aim: Misconception, new: usize, rejected: usize) -> Option<Question> {
        let ExamRequest { from, to, third, term, own, .. } = self;
        let (mut leader, log) = (self.log(from).to_vec(), self.log(to));
        if end(&leader) < end(self.log(third)) || rejected > 0 && own != term {
            return None;
        }
        let mut index = leader.len();
        for _ in 0..rejected {
            if index <= common(&leader, log) {
                return None;
            }
            index = (index - 1).min(log.len());
        }
        leader.resize(leader.len() + new, term);
        let (previous, same) = (end(&leader[..index]), common(&leader, log));
        let accepted = |belief| log_after(log, &leader, index, own > term, belief);
        let after = |belief| accepted(belief).unwrap_or_else(|| log.to_vec());
        let answer = |belief| format!("success = {}; log: {}", accepted(belief).is_some(), boxes(&after(belief)));
        let choices = self.with_terms(choices(aim, OF_ENTRIES, &answer)?);
        let sent = sent(&leader[index..]);
        let text = format!(
            "{to} is a follower with currentTerm = {own}. Next, it receives AppendEntries from {from} with term = {term}, \
             prevLogIndex = {index}, prevLogTerm = {}, leaderCommit = 0 and {sent}. What does the reply contain, and what is the log of {to} \
             afterwards?",
            previous.term
        );
        let then = match has(log, previous) {
            false => "rejects the request, and its log stays the same".into(),
            true if conflicts(log, &leader, index) => format!(
                "accepts the request. The terms conflict at index {}: {to} deletes its log from there, and appends what the \
                 leader sent",
                same + 1
            ),
            true => {
                "accepts the request. Only a conflict with an entry of the request deletes entries, and there is none"
                    .into()
            }
        };
        let found = log.get(index - 1).map_or("no entry".into(), |term| format!("an entry of term {term}"));
        let reason = self.reason(format!("{to} has {found} at prevLogIndex ({index}), so it {then}."));
        let exchange = |with| format!("after 20ms deliver {from}->{with}\nafter 20ms deliver {with}->{from}\n");
        let steps = format!(
            "{}{}after 20ms expect {from} log = {}\ndrop all\nheartbeat {from}\n{}",
            exchange(third),
            format!("after 20ms write x=1 to {from}\n").repeat(new),
            shown(&leader),
            exchange(to).repeat(rejected)
        );
        let proof = self.proof(None, &steps, &format!("log = {}", shown(&after(None))), &reason);
        self.logs.servers[place(from)].log = leader;
        Some(Question { logs: self.logs, text, choices, reason, proof })
    }

    /// Adds the term to each answer. If two terms are in question, two answers come with both of them, so that no part
    /// of the right answer is more frequent than the wrong one.
    fn with_terms(&self, mut choices: Vec<Choice>) -> Vec<Choice> {
        if self.term != self.own {
            choices.truncate(2);
            for place in 0..2 {
                choices.push(choices[place].clone());
                choices[place + 2].mistakes.push(if self.own < self.term { KeepsTerm } else { EchoesTerm });
            }
        }
        for (place, choice) in choices.iter_mut().enumerate() {
            let term = if place < 2 { self.term.max(self.own) } else { self.term.min(self.own) };
            choice.text = format!("term = {term}, {}", choice.text);
        }
        choices
    }

    /// Returns the whole reason: the receiver compares the terms before its decision.
    fn reason(&self, decision: String) -> String {
        let ExamRequest { to, term, own, .. } = self;
        if term < own {
            return format!("{to} rejects each request of an older term, and replies with its own term {own}.");
        }
        if term > own { format!("{to} first adopts the newer term {term}. {decision}") } else { decision }
    }

    /// Returns a run in which the sender starts its election, and the request arrives after some steps.
    fn proof(&self, vote: Option<ServerId>, steps: &str, expected: &str, reason: &str) -> Option<String> {
        let ExamRequest { from, to, third, term, own, .. } = *self;
        let mut logs = self.logs.clone();
        for row in &mut logs.servers {
            let knows = row.server == to || row.server == third && vote.is_some();
            (row.term, row.vote) = if knows { (Some(own), vote) } else { (Some(Term(term.0 - 1)), None) };
        }
        Some(format!(
            "{}set network manual\nat 0ms timeout {from}\n{steps}after 20ms stop The request of the question is in flight.\n\
             after 20ms deliver {from}->{to}\nafter 20ms deliver {to}->{from}\nexpect {to} term = {} and {to} {expected}\n\
             stop {reason}\n",
            logs.proof("What does the reply contain?"),
            term.max(own)
        ))
    }
}
