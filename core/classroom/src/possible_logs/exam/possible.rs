//! "Can these logs exist?" Impossible logs break one rule. Possible logs have one feature that looks wrong.
//!
//! The `aim` of a question is the misconception that leads to its wrong answer:
//!
//! | Aim | Logs | Answer |
//! |---|---|---|
//! | `TermsDecrease`, `IndexOnly`, `TwoLeaders` | have one changed entry | no |
//! | `AnyLogWins` | come from leaders without a majority | no |
//! | `NoTermSkipped`, `LogsNeverConflict`, `MajorityIsSafe` | come from a correct run | yes |
//!
//! Logs that do not show the aim give `None`, and the caller draws again. The order of the draws is frozen, because a
//! seed must keep its exam.

use alloc::string::String;
use alloc::vec::Vec;
use alloc::{format, vec};

use raft_core::{Position, ServerId, Term};
use raft_sim_engine::world::rng::Chance;

use super::super::backwards::Election;
use super::super::history::SearchInput;
use super::super::log::{EMPTY, common, end, end_before, has};
use super::super::{Cell, Contradiction, Logs};
use super::Misconception::{self, *};
use super::draw::Leaders;
use super::multiple_choice::{Choice, MultipleChoice};
use super::{AimsByLevel, Level, draw, entry};

/// At each level, half of the answers are yes.
pub const TESTED: AimsByLevel = [
    &[TermsDecrease, IndexOnly, NoTermSkipped, LogsNeverConflict],
    &[IndexOnly, TwoLeaders, NoTermSkipped, LogsNeverConflict],
    &[AnyLogWins, AnyLogWins, TwoLeaders, MajorityIsSafe, MajorityIsSafe, LogsNeverConflict],
];

pub const ASKED: &str = "Can the servers have these logs at the same moment?";

/// The highest term that a changed entry gets.
const MAX_CHANGED_TERM: u64 = 4;

/// Draws a question of edition 1.
pub fn question(chance: &mut Chance, level: Level, aim: Misconception) -> Option<MultipleChoice> {
    let logs = draw::logs(chance, level, servers(level), leaders(aim));
    about(spoiled(chance, logs, aim), level, aim)
}

/// Returns the number of logs. A hard question has only three, because the student must find their elections.
pub fn servers(level: Level) -> usize {
    if level == Level::Medium { 5 } else { 3 }
}

pub fn leaders(aim: Misconception) -> Leaders {
    if aim == AnyLogWins { Leaders::Arbitrary } else { Leaders::Elected }
}

/// Changes the term of one entry, if the aim needs logs that contradict each other.
pub fn spoiled(chance: &mut Chance, mut logs: Logs, aim: Misconception) -> Logs {
    if matches!(aim, TermsDecrease | IndexOnly | TwoLeaders) {
        let server = draw::below(chance, logs.servers.len());
        let log = &mut logs.servers[server].log;
        let offset = draw::below(chance, log.len());
        log[offset] = Term(1 + chance.below(MAX_CHANGED_TERM));
    }
    logs
}

/// Returns the question about some logs, if they show the misconception.
pub fn about(logs: Logs, level: Level, aim: Misconception) -> Option<MultipleChoice> {
    let contradiction = logs.static_contradiction();
    let shown = match &contradiction {
        Some(reason) => overlooked_by(reason.cells),
        None if aim == AnyLogWins => aim,
        None => surprise(&logs)?,
    };
    // The three logs for `AnyLogWins` all conflict with each other. Possible logs must look the same, or this alone
    // would give the answer away.
    let needs_three_conflicts = level == Level::Hard && matches!(aim, AnyLogWins | LogsNeverConflict);
    if shown != aim || needs_three_conflicts && conflicts(&logs) < 3 {
        return None;
    }

    // The search must confirm the answer that the aim needs.
    let is_possible = contradiction.is_none() && aim != AnyLogWins;
    let (reason, proof) = match logs.history() {
        // A student who thinks of the empty entry of §8 must get the same answer.
        Ok(history) if is_possible && logs.clone().with_no_op(true).objection().is_none() => {
            (describe_run(&logs, &history.elections), Some(logs.origin(&history, "").scenario))
        }
        Err(refutation) if !is_possible => (describe_contradiction(&logs, aim, refutation.reason)?, None),
        _ => return None,
    };

    let choice =
        |text: &str, is_right| Choice { text: text.into(), mistakes: if is_right { vec![] } else { vec![aim] } };
    let choices = vec![choice("Yes", is_possible), choice("No", !is_possible)];
    Some(MultipleChoice { logs, text: ASKED.into(), choices, reason, proof })
}

/// Returns the misconception by which a student overlooks the contradiction between two cells.
fn overlooked_by([one, other]: [Cell; 2]) -> Misconception {
    if one.server == other.server {
        TermsDecrease
    } else if one.index == other.index {
        IndexOnly
    } else {
        TwoLeaders
    }
}

/// Returns the number of pairs of logs with different entries at some index.
pub fn conflicts(logs: &Logs) -> usize {
    let differ = |one: &[Term], other: &[Term]| common(one, other) < one.len().min(other.len());
    let conflicts_with = |log: &[Term]| logs.servers.iter().filter(|row| differ(&row.log, log)).count();
    logs.servers.iter().map(|row| conflicts_with(&row.log)).sum::<usize>() / 2
}

/// Returns true if a term before the newest one has no entry.
pub fn skips(logs: &Logs) -> bool {
    (1..logs.newest_term().0).any(|term| logs.servers.iter().all(|row| !row.log.contains(&Term(term))))
}

/// Returns the misconception by which possible logs look impossible; `None` unless exactly one feature looks wrong.
fn surprise(logs: &Logs) -> Option<Misconception> {
    match (skips(logs), conflicts(logs) > 0) {
        (true, false) => Some(NoTermSkipped),
        (false, true) if has_figure_8(logs) => Some(MajorityIsSafe),
        (false, true) => Some(LogsNeverConflict),
        _ => None,
    }
}

/// Returns true if an entry is on a majority, although the leader of a later term did not have it.
fn has_figure_8(logs: &Logs) -> bool {
    let rows = &logs.servers;
    let mut entries = rows.iter().flat_map(|row| (1..=row.log.len()).map(|length| end(&row.log[..length])));
    entries.any(|entry| {
        let is_on_majority = rows.iter().filter(|row| has(&row.log, entry)).count() > rows.len() / 2;
        is_on_majority && rows.iter().any(|row| end(&row.log) > entry && !has(&row.log, entry))
    })
}

/// Returns the reason why the logs are impossible; `None` if it needs more than one election.
fn describe_contradiction(logs: &Logs, aim: Misconception, reason: Contradiction) -> Option<String> {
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
        AnyLogWins => describe_impossible_election(logs, one.server, *term, end(before)),
        _ => Some(reason.text.into()),
    }
}

/// Explains why nobody could win a term with a log that ended at `start`. The `witness` has an entry of this term.
/// Returns `None` if this election alone is possible.
fn describe_impossible_election(logs: &Logs, witness: ServerId, term: Term, start: Position) -> Option<String> {
    if SearchInput::new(logs).has_run(&[term]) {
        return None;
    }

    let leader_log =
        if start == EMPTY { "an empty log".into() } else { format!("a log that ended at {}", entry(start)) };
    let earlier = logs.servers.iter().map(|row| (row.server, end_before(&row.log, term)));
    let mut newer =
        earlier.filter(|(_, last)| *last > start).map(|(server, last)| format!("{server} has {}", entry(last)));
    Some(format!(
        "{} shows that the leader of term {term} won with {}. Of the earlier terms, {} and {}, \
         which are more up to date. At least one of these two servers gave a vote in this election, so it lacked its entry \
         then. But it cannot have got the entry later: it rejects earlier leaders, and no later leader can have sent it.",
        witness,
        leader_log,
        newer.next()?,
        newer.next()?
    ))
}

/// Returns one sentence for each term.
fn describe_run(logs: &Logs, elections: &[Election]) -> String {
    let mut sentences: Vec<String> = vec!["For example, if each leader restarts after its term:".into()];
    let mut next_term = 1;
    for election in elections {
        sentences.extend((next_term..election.term.0).map(|term| format!("Nobody wins term {term}.")));
        sentences.push(describe_term(logs, election));
        next_term = election.term.0 + 1;
    }
    sentences.join(" ")
}

fn describe_term(logs: &Logs, election: &Election) -> String {
    let Election { term, leader, start, end, copies, .. } = election;
    let voters = logs.voters(election);
    let voters = logs.names(&|row| voters.contains(&row));
    let mut text = format!("{} wins term {term} (votes: itself, {voters}) and appends ", logs.servers[*leader].server);
    text += &match end.index.0 - start.index.0 {
        0 => "nothing".into(),
        1 => format!("entry {}", end.index),
        _ => format!("entries {} to {}", start.index.next(), end.index),
    };

    // Servers that get the same part of the log are listed together.
    let mut before = ", then copies its log";
    for index in 1..=end.index.0 {
        let servers = logs.names(&|row| copies.iter().any(|(to, last)| *to == row && last.index.0 == index));
        if !servers.is_empty() {
            text += &format!("{before} to {servers} (up to entry {index})");
            before = " and";
        }
    }
    text + "."
}
