//! "What does a request cause?" in edition 2: one server sends the same request to the four others (Figure 2).
//!
//! The student ticks receivers. A function returns `None` if the drawn cluster does not fit the [`Aim`], and the caller
//! draws again. A `belief` is a student's misconception, or `None` for the rules of Raft. The *guesses* are the answers
//! of a student who ignores the terms. The order of the draws is frozen, because a seed must keep its exam.

use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

use raft_core::Term;
use raft_sim_engine::world::rng::Chance;
use raft_sim_scenario::text::Text;

use super::super::run::shown;
use super::super::{LogTable, Logs, ServerLog, end, has};
use super::Misconception::*;
use super::edition_2::{Aim, Key, ticks};
use super::receiver::{AppendCase, OF_ENTRIES, OF_VOTES, VoteCase};
use super::reply::sent;
use super::{AimsByLevel, AnswerField, Level, Proof, Question, QuestionKind, draw};

pub const TESTED: AimsByLevel = [
    &[VotesTwice, VoteStays, OldTermCounts, LongerLogWins, EqualLogLoses],
    &[LongerLogWins, LastTermOnly, VoteStays, OldTermCounts, IndexOnly, IndexOnly, NeverDeletes],
    &[IndexOnly, HeartbeatUnchecked, AlwaysTruncates, KeepsTail, NeverDeletes],
];

const SERVERS: usize = 5;

/// The term of a receiver, counted from the term before the request: 0 is older, 1 the same, and 2 newer.
const TERM_OFFSETS: [u64; 8] = [0, 0, 0, 1, 1, 1, 1, 2];

const NO_TICKS: usize = 0;

/// A cluster in which a request is on its way to all other servers.
struct Broadcast {
    /// The sender before its election.
    from: ServerLog,
    /// The others, with their terms.
    receivers: Vec<ServerLog>,
    /// The term of the request.
    term: Term,
}

pub fn question(chance: &mut Chance, aim: Aim) -> Option<Question> {
    let logs = aim.logs(chance, SERVERS)?;

    // No current term has entries, so the logs say nothing about the votes in it.
    let previous_term = logs.newest_term().next();
    let mut receivers = logs.servers;
    let from = ServerLog { term: Some(previous_term), ..receivers.remove(draw::below(chance, SERVERS)) };
    for row in &mut receivers {
        row.term = Some(Term(previous_term.0 + chance.pick(&TERM_OFFSETS)));
    }

    let request = Broadcast { from, receivers, term: previous_term.next() };
    let question = if aim.level != Level::Easy && OF_ENTRIES.contains(&aim.mistake) {
        let new_entries = draw::below(chance, 3);
        request.append(aim, new_entries)?
    } else {
        request.with_rival(chance).vote(aim)?
    };

    // The logs may need further leaders that only copied entries, and the current terms may leave no room for them.
    before_newer_terms(&question.table).search().is_ok().then_some(question)
}

/// Lowers all terms to that of the leader, because the search needs the leader in the newest term. A follower can reach
/// a newer one afterwards, by a timeout and a restart.
pub fn before_newer_terms(table: &LogTable) -> LogTable {
    let leader = table.logs.servers.iter().find(|row| Some(row.server) == table.leader);
    let mut table = table.clone();
    if let Some(leader) = leader {
        for row in &mut table.logs.servers {
            row.term = row.term.min(leader.term);
        }
    }
    table
}

impl Broadcast {
    /// Makes one receiver a candidate of its term, with some of the votes that it can get.
    fn with_rival(mut self, chance: &mut Chance) -> Broadcast {
        let rival = chance.pick(&self.receivers).clone();
        for row in self.receivers.iter_mut().filter(|row| row.term == rival.term && end(&row.log) <= end(&rival.log)) {
            row.vote = (row.server == rival.server || !chance.once_in(3)).then_some(rival.server);
        }
        self
    }

    fn ticks(&self, is_ticked: &dyn Fn(&ServerLog) -> bool) -> usize {
        ticks(self.receivers.len(), &|position| is_ticked(&self.receivers[position]))
    }

    fn has_newer_term(&self, row: &ServerLog) -> bool {
        row.term > Some(self.term)
    }

    /// Asks which receivers grant their votes.
    fn vote(self, aim: Aim) -> Option<Question> {
        let from = self.from.server;
        let term = self.term;
        let last = end(&self.from.log);
        let case = |row: &ServerLog| VoteCase {
            candidate_term: term,
            candidate_end: last,
            voter_term: row.term.unwrap_or_default(),
            voter_end: end(&row.log),
            has_voted: row.vote.is_some(),
        };

        let guesses = [NO_TICKS, self.ticks(&|_| true), self.ticks(&|row| row.log.len() <= self.from.log.len())];
        let key = aim.key(OF_VOTES, &|belief| self.ticks(&|row| case(row).is_granted(belief)), &guesses)?;

        let text = format!(
            "{from} is a candidate, and all other servers are followers. Next, each of them receives RequestVote from \
             {from} with term = {term}, lastLogIndex = {} and lastLogTerm = {}. A server without votedFor has not voted \
             in its current term. Which servers reply with voteGranted = true?",
            last.index, last.term
        );
        let reason = self.reason(&|row| match row.vote {
            _ if end(&row.log) > last => "refuses: its log is more up to date.".into(),
            Some(vote) if row.term == Some(term) => format!("refuses: it already voted for {vote} in term {term}."),
            _ => format!("grants its vote: it has not voted in term {term}, and its log is not more up to date."),
        });
        let expected = |row: &ServerLog| format!("vote {} {from}", if case(row).is_granted(None) { "=" } else { "!=" });
        let proof = self.proof("", &expected, &reason);

        let sender = ServerLog { term: Some(term), vote: Some(from), ..self.from.clone() };
        Some(self.sheet_question(sender, text, key, reason, proof))
    }

    /// Asks about an AppendEntries with the entries that the sender has appended since its election.
    fn append(self, aim: Aim, new_entries: usize) -> Option<Question> {
        let from = self.from.server;
        let term = self.term;
        let previous = end(&self.from.log);
        // The sender must have won: with its own vote, half of the servers, rounded down, make a majority.
        let other_votes = self.in_same_term().filter(|row| end(&row.log) <= previous).count();
        if other_votes < SERVERS / 2 {
            return None;
        }

        let index = self.from.log.len();
        let mut leader_log = self.from.log.clone();
        leader_log.resize(index + new_entries, term);

        let guesses = [NO_TICKS, self.ticks(&|row| row.log.len() >= index), self.ticks(&|row| row.log.len() == index)];
        let (key, asked) = if matches!(aim.mistake, AlwaysTruncates | KeepsTail) {
            // These misconceptions change no reply, so the question is about the logs.
            let answer = |belief| self.ticks(&|row| self.append_case(&leader_log, row).log_after(belief) == leader_log);
            (aim.key(OF_ENTRIES, &answer, &guesses)?, format!("have exactly the log of {from} afterwards"))
        } else {
            let answer = |belief| self.ticks(&|row| self.append_case(&leader_log, row).is_accepted(belief));
            (aim.key(OF_ENTRIES, &answer, &guesses)?, "reply with success = true".into())
        };

        let text = format!(
            "{from} is the leader of term {term}, and all other servers are followers. Next, each of them receives \
             AppendEntries from {from} with term = {term}, prevLogIndex = {index}, prevLogTerm = {}, leaderCommit = 0 and \
             {}. Which of them {asked}?",
            previous.term,
            sent(&leader_log[index..])
        );
        let reason = self.reason(&|row| append_decision(&self.append_case(&leader_log, row)));
        let expected =
            |row: &ServerLog| format!("log = {}", shown(&self.append_case(&leader_log, row).log_after(None)));
        let proof = self.proof(&self.steps_to_lead(&leader_log, new_entries), &expected, &reason);

        let sender = ServerLog { term: Some(term), log: leader_log, ..self.from.clone() };
        let mut question = self.sheet_question(sender, text, key, reason, proof);
        question.table.leader = Some(from);
        Some(question)
    }

    /// Returns the receivers that can have taken part in the election of the sender.
    fn in_same_term(&self) -> impl Iterator<Item = &ServerLog> {
        self.receivers.iter().filter(|row| row.term == Some(self.term))
    }

    fn append_case<'a>(&self, leader_log: &'a [Term], row: &'a ServerLog) -> AppendCase<'a> {
        AppendCase {
            leader_log,
            prev_index: self.from.log.len(),
            follower_log: &row.log,
            is_stale: self.has_newer_term(row),
        }
    }

    /// Returns the steps in which the sender wins, appends its entries, and sends the requests of the question.
    fn steps_to_lead(&self, leader_log: &[Term], new_entries: usize) -> String {
        let from = self.from.server;
        let voters = || self.in_same_term().map(|row| row.server);
        format!(
            "after 20ms\n{}after 20ms\n{}{}after 20ms expect {from} is leader and {from} log = {}\ndrop all\n\
             heartbeat {from}\n",
            voters().map(|to| format!("deliver {from}->{to}\n")).collect::<String>(),
            voters().map(|to| format!("deliver {to}->{from}\n")).collect::<String>(),
            format!("after 20ms write x=1 to {from}\n").repeat(new_entries),
            shown(leader_log)
        )
    }

    /// Returns a sentence for each receiver. `decision` explains those that have no newer term.
    fn reason(&self, decision: &dyn Fn(&ServerLog) -> String) -> String {
        let sentence = |row: &ServerLog| {
            let decision =
                if self.has_newer_term(row) { "rejects the request: its term is newer.".into() } else { decision(row) };
            Text::verbatim(format!("{} {decision}", row.server))
        };
        Text::sentences(self.receivers.iter().map(sentence)).to_string()
    }

    fn logs(&self, sender: ServerLog) -> Logs {
        let mut servers = self.receivers.clone();
        servers.insert(sender.server.0 as usize - 1, sender);
        Logs { servers, ..Logs::default() }
    }

    /// Returns a run in which the sender starts its election, and its requests arrive after some steps.
    fn proof(&self, steps: &str, expected: &dyn Fn(&ServerLog) -> String, reason: &str) -> String {
        let from = self.from.server;
        let mut text = format!(
            "{}set network manual\nat 0ms timeout {from}\n{steps}after 20ms stop The requests of the question are in \
             flight.\nafter 20ms\n",
            self.logs(self.from.clone()).proof_header(QuestionKind::Reply.title())
        );
        for row in &self.receivers {
            text += &format!("deliver {from}->{0}\nexpect {0} {1}\n", row.server, expected(row));
        }
        text + &format!("stop {reason}\n")
    }

    fn sheet_question(&self, sender: ServerLog, text: String, key: Key, reason: String, proof: String) -> Question {
        Question {
            kind: QuestionKind::Reply,
            table: LogTable { logs: self.logs(sender), ..LogTable::default() },
            text,
            field: AnswerField::Servers(self.receivers.iter().map(|row| row.server.to_string()).collect()),
            right: key.right,
            wrong: key.wrong,
            reason,
            proof: Proof::Run(proof),
        }
    }
}

/// Explains what a follower does after it has accepted the term. No drawn log is empty, so `prev_index` is at least 1.
fn append_decision(case: &AppendCase) -> String {
    let index = case.prev_index;
    let Some(own) = case.follower_log.get(index - 1) else {
        return format!("rejects the request: it has no entry at index {index}.");
    };

    if !has(case.follower_log, case.previous()) {
        format!("rejects the request: its entry at index {index} has term {own}.")
    } else if case.follower_log.len() == index {
        format!("accepts the request: its log ends with the entry at index {index}.")
    } else if case.entries().is_empty() {
        "accepts the request, and keeps its further entries: nothing conflicts with them.".into()
    } else {
        format!("accepts the request, and replaces its log from the conflict at index {}.", index + 1)
    }
}
