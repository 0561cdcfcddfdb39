//! "What does a request cause?" in edition 2: one server sends the same request to the four others (Figure 2).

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
use super::reply::{OF_ENTRIES, OF_VOTES, grants, log_after, sent};
use super::{AimsByLevel, AnswerField, Level, Proof, QuestionKind, SheetQuestion, draw};

pub const TESTED: AimsByLevel = [
    &[VotesTwice, VoteStays, OldTermCounts, LongerLogWins, EqualLogLoses],
    &[LongerLogWins, LastTermOnly, VoteStays, OldTermCounts, IndexOnly, IndexOnly, NeverDeletes],
    &[IndexOnly, HeartbeatUnchecked, AlwaysTruncates, KeepsTail, NeverDeletes],
];

const SERVERS: usize = 5;

/// A cluster in which a request is on its way to all other servers.
struct Broadcast {
    /// The sender before its election.
    from: ServerLog,
    /// The others, with their terms.
    receivers: Vec<ServerLog>,
    /// The term of the request.
    term: Term,
}

/// Draws a question.
pub fn question(chance: &mut Chance, aim: Aim) -> Option<SheetQuestion> {
    let logs = aim.logs(chance, SERVERS)?;
    // The terms of the servers have no entries, so the logs say nothing about their votes.
    let (term, mut receivers) = (Term(logs.newest_term().0 + 2), logs.servers);
    let from = ServerLog { term: Some(Term(term.0 - 1)), ..receivers.remove(draw::below(chance, SERVERS)) };
    for row in &mut receivers {
        row.term = Some(Term(term.0 - 1 + chance.pick(&[0, 0, 0, 1, 1, 1, 1, 2])));
    }
    let request = Broadcast { from, receivers, term };
    let question = match aim.level != Level::Easy && OF_ENTRIES.contains(&aim.mistake) {
        true => request.append(aim, draw::below(chance, 3)),
        false => request.with_rival(chance).vote(aim),
    };
    // Leaders without entries of their own can have copied the logs, and their terms must lie before those of the question.
    question.filter(|question| before_newer_terms(&question.table).search().is_ok())
}

/// Returns a table whose leader has the newest term. A follower reaches a newer one by a timeout and a restart.
pub fn before_newer_terms(table: &LogTable) -> LogTable {
    let mut table = table.clone();
    if let Some(newest) = table.logs.servers.iter().find(|row| Some(row.server) == table.leader).map(|row| row.term) {
        table.logs.servers.iter_mut().for_each(|row| row.term = row.term.min(newest));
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
        ticks(self.receivers.len(), &|place| is_ticked(&self.receivers[place]))
    }

    fn is_newer(&self, row: &ServerLog) -> bool {
        row.term > Some(self.term)
    }

    fn vote(self, aim: Aim) -> Option<SheetQuestion> {
        let (from, term, last) = (self.from.server, self.term, end(&self.from.log));
        let votes = |row: &ServerLog, belief| {
            grants([term, row.term.unwrap_or_default()], row.vote.is_some(), [last, end(&row.log)], belief)
        };
        let guesses = [0, self.ticks(&|_| true), self.ticks(&|row| row.log.len() <= self.from.log.len())];
        let key = aim.key(OF_VOTES, &|belief| self.ticks(&|row| votes(row, belief)), &guesses)?;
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
        let proof =
            self.proof("", &|row| format!("vote {} {from}", if votes(row, None) { "=" } else { "!=" }), &reason);
        let sender = ServerLog { term: Some(term), vote: Some(from), ..self.from.clone() };
        Some(self.asked(sender, text, key, reason, proof))
    }

    /// The sender has won with the votes of the servers in its term, and has appended `new` entries.
    fn append(self, aim: Aim, new: usize) -> Option<SheetQuestion> {
        let (from, term, previous, index) = (self.from.server, self.term, end(&self.from.log), self.from.log.len());
        let has_heard = |row: &&ServerLog| row.term == Some(term);
        if self.receivers.iter().filter(has_heard).filter(|row| end(&row.log) <= previous).count() < SERVERS / 2 {
            return None;
        }
        let mut leader = self.from.log.clone();
        leader.resize(index + new, term);
        let accepted = |row: &ServerLog, belief| log_after(&row.log, &leader, index, self.is_newer(row), belief);
        let after = |row: &ServerLog, belief| accepted(row, belief).unwrap_or_else(|| row.log.clone());
        // These misconceptions change no reply.
        let is_about_logs = matches!(aim.mistake, AlwaysTruncates | KeepsTail);
        let is_ticked = |row: &ServerLog, belief| match is_about_logs {
            true => after(row, belief) == leader,
            false => accepted(row, belief).is_some(),
        };
        let guesses = [0, self.ticks(&|row| row.log.len() >= index), self.ticks(&|row| row.log.len() == index)];
        let key = aim.key(OF_ENTRIES, &|belief| self.ticks(&|row| is_ticked(row, belief)), &guesses)?;
        let asked = match is_about_logs {
            true => format!("have exactly the log of {from} afterwards"),
            false => "reply with success = true".into(),
        };
        let text = format!(
            "{from} is the leader of term {term}, and all other servers are followers. Next, each of them receives \
             AppendEntries from {from} with term = {term}, prevLogIndex = {index}, prevLogTerm = {}, leaderCommit = 0 and \
             {}. Which of them {asked}?",
            previous.term,
            sent(&leader[index..])
        );
        let reason = self.reason(&|row| match (row.log.get(index - 1), row.log.len() > index) {
            (None, _) => format!("rejects the request: it has no entry at index {index}."),
            (Some(own), _) if !has(&row.log, previous) => {
                format!("rejects the request: its entry at index {index} has term {own}.")
            }
            (_, true) if new > 0 => {
                format!("accepts the request, and replaces its log from the conflict at index {}.", index + 1)
            }
            (_, true) => "accepts the request, and keeps its further entries: nothing conflicts with them.".into(),
            _ => format!("accepts the request: its log ends with the entry at index {index}."),
        });
        let heard = || self.receivers.iter().filter(has_heard).map(|row| row.server);
        let steps = format!(
            "after 20ms\n{}after 20ms\n{}{}after 20ms expect {from} is leader and {from} log = {}\ndrop all\n\
             heartbeat {from}\n",
            heard().map(|to| format!("deliver {from}->{to}\n")).collect::<String>(),
            heard().map(|to| format!("deliver {to}->{from}\n")).collect::<String>(),
            format!("after 20ms write x=1 to {from}\n").repeat(new),
            shown(&leader)
        );
        let proof = self.proof(&steps, &|row| format!("log = {}", shown(&after(row, None))), &reason);
        let sender = ServerLog { term: Some(term), log: leader, ..self.from.clone() };
        let mut question = self.asked(sender, text, key, reason, proof);
        question.table.leader = Some(from);
        Some(question)
    }

    /// Returns a sentence for each receiver. It compares the terms before its decision.
    fn reason(&self, decision: &dyn Fn(&ServerLog) -> String) -> String {
        let sentence = |row: &ServerLog| {
            let decision =
                if self.is_newer(row) { "rejects the request: its term is newer.".into() } else { decision(row) };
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
            self.logs(self.from.clone()).proof(QuestionKind::Reply.title())
        );
        for row in &self.receivers {
            text += &format!("deliver {from}->{0}\nexpect {0} {1}\n", row.server, expected(row));
        }
        text + &format!("stop {reason}\n")
    }

    fn asked(&self, sender: ServerLog, text: String, key: Key, reason: String, proof: String) -> SheetQuestion {
        SheetQuestion {
            kind: QuestionKind::Reply,
            table: LogTable { logs: self.logs(sender), ..LogTable::default() },
            text,
            field: AnswerField::Servers(self.receivers.iter().map(|row| row.server.to_string()).collect()),
            right: key.0,
            wrong: key.1,
            reason,
            proof: Proof::Run(proof),
        }
    }
}
