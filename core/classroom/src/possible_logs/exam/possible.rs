//! "Can these logs exist?" Impossible logs break one rule. Possible logs have one feature that looks wrong.

use alloc::string::String;
use alloc::vec::Vec;
use alloc::{format, vec};

use raft_core::Term;
use raft_sim_engine::world::rng::Chance;

use super::super::contradiction::end_before;
use super::super::{Commitments, Contradiction, Election, Logs, SearchInput, common, end, has};
use super::Misconception::{self, *};
use super::{AimsByLevel, Choice, Level, Question, draw, entry};

/// At each level, half of the answers are yes.
pub const TESTED: AimsByLevel = [
    &[TermsDecrease, IndexOnly, NoTermSkipped, LogsNeverConflict],
    &[IndexOnly, TwoLeaders, NoTermSkipped, LogsNeverConflict],
    &[AnyLogWins, AnyLogWins, TwoLeaders, MajorityIsSafe, MajorityIsSafe, LogsNeverConflict],
];

/// The question.
pub const ASKED: &str = "Can the servers have these logs at the same moment?";

/// Draws a question of edition 1.
pub fn question(chance: &mut Chance, level: Level, aim: Misconception) -> Option<Question> {
    let logs = draw::logs(chance, level, servers(level), aim != AnyLogWins);
    about(spoiled(chance, logs, aim), level, aim)
}

/// Returns the number of logs. A hard question needs the history of the elections, which a student can find for three.
pub fn servers(level: Level) -> usize {
    if level == Level::Medium { 5 } else { 3 }
}

/// Changes the term of one entry, if the aim needs logs that contradict each other.
pub fn spoiled(chance: &mut Chance, mut logs: Logs, aim: Misconception) -> Logs {
    if matches!(aim, TermsDecrease | IndexOnly | TwoLeaders) {
        let server = draw::below(chance, logs.servers.len());
        let log = &mut logs.servers[server].log;
        let place = draw::below(chance, log.len());
        log[place] = Term(1 + chance.below(4));
    }
    logs
}

/// Returns the question about some logs, if they show the misconception.
pub fn about(logs: Logs, level: Level, aim: Misconception) -> Option<Question> {
    let contradiction = logs.static_contradiction().map(|reason| reason.cells);
    let shown = match contradiction {
        Some([one, other]) if one.server == other.server => TermsDecrease,
        Some([one, other]) if one.index == other.index => IndexOnly,
        Some(_) => TwoLeaders,
        None if aim == AnyLogWins => aim,
        None => surprise(&logs)?,
    };
    // Logs without votes have three branches, so this alone must not give the answer away.
    let needs_branches = level == Level::Hard && matches!(aim, AnyLogWins | LogsNeverConflict);
    if shown != aim || needs_branches && conflicts(&logs) < 3 {
        return None;
    }
    let found = logs.elections();
    let is_possible = contradiction.is_none() && aim != AnyLogWins;
    // A student who thinks of the empty entry of §8 gets the same answer.
    if found.is_ok() != is_possible || is_possible && logs.clone().with_no_op(true).objection().is_some() {
        return None;
    }
    let (reason, proof) = match found {
        Ok((facts, elections)) => (history(&logs, &elections), Some(logs.origin(&facts, &elections, "").scenario)),
        Err(reason) => (refutation(&logs, aim, reason)?, None),
    };
    let choice =
        |text: &str, is_right| Choice { text: text.into(), mistakes: if is_right { vec![] } else { vec![aim] } };
    let choices = vec![choice("Yes", is_possible), choice("No", !is_possible)];
    Some(Question { logs, text: ASKED.into(), choices, reason, proof })
}

/// Returns the number of pairs of logs with different entries at some index.
pub fn conflicts(logs: &Logs) -> usize {
    let differ = |one: &[Term], other: &[Term]| common(one, other) < one.len().min(other.len());
    let of = |log: &[Term]| logs.servers.iter().filter(|row| differ(&row.log, log)).count();
    logs.servers.iter().map(|row| of(&row.log)).sum::<usize>() / 2
}

/// Returns true if a term before the newest one has no entry.
pub fn skips(logs: &Logs) -> bool {
    (1..logs.newest_term().0).any(|term| logs.servers.iter().all(|row| !row.log.contains(&Term(term))))
}

/// Returns the misconception by which possible logs look impossible.
fn surprise(logs: &Logs) -> Option<Misconception> {
    let rows = || logs.servers.iter().map(|row| &row.log);
    // An entry is on a majority, and the leader of a later term did not have it (Figure 8).
    let is_passed_over = |entry| {
        rows().filter(|log| has(log, entry)).count() > logs.servers.len() / 2
            && rows().any(|log| end(log) > entry && !has(log, entry))
    };
    match (skips(logs), conflicts(logs) > 0) {
        (true, false) => Some(NoTermSkipped),
        (false, true) if rows().any(|log| (1..=log.len()).any(|n| is_passed_over(end(&log[..n])))) => {
            Some(MajorityIsSafe)
        }
        (false, true) => Some(LogsNeverConflict),
        _ => None,
    }
}

/// Returns the reason why the logs are impossible; `None` if it needs more than one election.
fn refutation(logs: &Logs, aim: Misconception, reason: Contradiction) -> Option<String> {
    let [one, other] = reason.cells;
    let [log, other_log] = reason.cells.map(|cell| &logs.servers[cell.server.0 as usize - 1].log);
    let (term, before) = log[..one.index.0 as usize].split_last()?;
    match aim {
        IndexOnly => Some(format!(
            "{} and {} both have term {term} at index {}, but differ at index {}. This violates Log Matching (§5.3).",
            one.server,
            other.server,
            one.index,
            common(log, other_log) + 1
        )),
        TwoLeaders => Some(format!(
            "Term {term} starts at index {} in {} and at index {} in {}. But a term has one leader, so its first entry has the \
             same index in all logs.",
            one.index, one.server, other.index, other.server
        )),
        AnyLogWins if SearchInput::new(logs).search(&Commitments::default(), None, &[*term]).run().is_some() => None,
        AnyLogWins => {
            let earlier = logs.servers.iter().map(|row| (row.server, end_before(&row.log, *term)));
            let mut newer = earlier
                .filter(|(_, last)| *last > end(before))
                .map(|(server, last)| format!("{server} has {}", entry(last)));
            Some(format!(
                "{} shows that the leader of term {term} won with {}. Of the earlier terms, {} and {}, \
                 which are more up to date. At least one of these two servers gave a vote in this election, so it lacked its entry \
                 then. But it cannot have got the entry later: it rejects earlier leaders, and no later leader can have sent it.",
                one.server,
                if before.is_empty() {
                    "an empty log".into()
                } else {
                    format!("a log that ended at {}", entry(end(before)))
                },
                newer.next()?,
                newer.next()?
            ))
        }
        _ => Some(reason.text.into()),
    }
}

/// Tells the run in one sentence for each term.
fn history(logs: &Logs, elections: &[Election]) -> String {
    let mut sentences: Vec<String> = vec!["For example, if each leader restarts after its term:".into()];
    let mut next = 1;
    for election in elections {
        let Election { term, leader, start, end, copies, .. } = election;
        sentences.extend((next..term.0).map(|term| format!("Nobody wins term {term}.")));
        next = term.0 + 1;
        let voters = logs.voters(election);
        let voters = logs.names(&|place| voters.contains(&place));
        let mut text =
            format!("{} wins term {term} (votes: itself, {voters}) and appends ", logs.servers[*leader].server);
        text += &match end.index.0 - start.index.0 {
            0 => "nothing".into(),
            1 => format!("entry {}", end.index),
            _ => format!("entries {} to {}", start.index.next(), end.index),
        };
        let mut before = ", then copies its log";
        for index in 1..=end.index.0 {
            let servers = logs.names(&|place| copies.iter().any(|(to, last)| *to == place && last.index.0 == index));
            if !servers.is_empty() {
                text += &format!("{before} to {servers} (up to entry {index})");
                before = " and";
            }
        }
        sentences.push(text + ".");
    }
    sentences.join(" ")
}
