//! A known leader and servers that are down, against the exhaustive model.

use alloc::collections::{BTreeMap, BTreeSet};
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec;
use alloc::vec::Vec;

use raft_core::Position;

use super::{Log, Model, all_logs, check_committed, check_run, combinations, newness, replicated};
use crate::possible_logs::{Committed, LogTable};

/// Reads logs, of which one has more words.
fn table(logs: &[Log], place: usize, more: &str) -> LogTable {
    let mut texts: Vec<String> = logs.iter().map(|log| log.iter().map(|term| format!("{term} ")).collect()).collect();
    texts[place] += more;
    LogTable::read(texts.iter().map(String::as_str)).expect("logs")
}

#[test]
#[ignore = "long: an exhaustive search"]
fn a_known_leader_agrees_with_an_exhaustive_search() {
    for (no_op, term) in [false, true].into_iter().flat_map(|no_op| (1..=4).map(move |term| (no_op, term))) {
        let model = Model { length: 3, no_op };
        // The committed entries for the leader's log and all logs.
        let mut known: BTreeMap<(Log, Vec<Log>), BTreeSet<Log>> = BTreeMap::new();
        for (logs, committed) in model.states((vec![Log::new(); 3], Log::new()), 1..=term - 1) {
            let wins = |place: &usize| logs.iter().filter(|log| newness(log) <= newness(&logs[*place])).count() > 1;
            for leader in (0..3).filter(wins) {
                model.lead(&logs, &committed, leader, term, &mut |own, (logs, committed)| {
                    known.entry((own.clone(), logs)).or_default().insert(committed);
                });
            }
        }
        for (nth, logs) in combinations(&all_logs(3, 3), 3).into_iter().enumerate() {
            for place in 0..3 {
                let mut table = table(&logs, place, &format!("leader term {term}"));
                table.logs.no_op = no_op;
                match (known.get(&(logs[place].clone(), logs.clone())), table.answer()) {
                    (Some(committed), Ok(answer)) => {
                        check_committed(&table.logs, &answer.outlook, committed);
                        if nth % 7 == 0 {
                            check_run(&answer.origin.scenario);
                        }
                    }
                    (None, Err(_)) => {}
                    (known, found) => panic!("{}: {known:?}, {found:?}", table.link()),
                }
            }
        }
    }
}

/// Returns the logs with which a running server can win an election, after any number of leaders that only copy entries.
fn winning_logs(logs: &[Log], servers: usize) -> BTreeSet<Log> {
    let mut winning = BTreeSet::new();
    let (mut all, mut open) = (BTreeSet::from([logs.to_vec()]), vec![logs.to_vec()]);
    while let Some(logs) = open.pop() {
        for (leader, own) in logs.iter().enumerate() {
            if 2 * logs.iter().filter(|log| newness(log) <= newness(own)).count() > servers {
                open.extend(
                    replicated(&logs, leader, own, &|_| true).into_iter().filter(|new| all.insert(new.clone())),
                );
                winning.insert(own.clone());
            }
        }
    }
    winning
}

#[test]
#[ignore = "long: an exhaustive search"]
fn the_risks_agree_with_an_exhaustive_search_also_with_a_server_down() {
    let has = |log: &Log, at: Position| log.get(at.index.0 as usize - 1) == Some(&(at.term.0 as u8));
    let [three, five] =
        [(3, 3), (5, 2)].map(|(servers, length)| Model { length, no_op: false }.combinations(servers, 3));
    let mut doomed = 0;
    for logs in three.into_keys().chain(five.into_keys().step_by(10)) {
        for down in [None, Some(0), Some(logs.len() / 2), Some(logs.len() - 1)] {
            let table = table(&logs, down.unwrap_or(0), down.map_or("", |_| "down"));
            let running: Vec<Log> = (0..logs.len()).filter(|n| Some(*n) != down).map(|n| logs[n].clone()).collect();
            let ends = winning_logs(&running, logs.len());
            let answer = table.answer().expect("possible logs");
            for (fate, risk) in answer.outlook.entries.iter().zip(&answer.risks) {
                let kept = ends.iter().filter(|log| has(log, fate.at)).count();
                let found = (fate.lost_if_wins.is_some(), risk.is_doomed);
                assert_eq!(found, (kept < ends.len(), kept == 0), "{:?} in {}", fate.at, table.link());
                doomed += usize::from(risk.is_doomed);
            }
        }
    }
    assert!(doomed > 100);
}

#[test]
fn a_leader_without_its_voters_can_still_replace_an_entry() {
    let table = LogTable::read(["1 leader term 3", "1 down", "1 2"]).expect("logs");
    let risks: Vec<String> =
        table.answer().expect("possible logs").risks.iter().map(|risk| risk.text.to_string()).collect();
    assert_eq!(risks, ["unknown", "yes, the leader S1 lacks it"]);
}

#[test]
fn a_risk_says_so_if_it_holds_only_while_a_server_stays_down() {
    let table = LogTable::read(["1 2", "1 2", "1 3 down"]).expect("logs");
    let risks: Vec<String> =
        table.answer().expect("possible logs").risks.iter().map(|risk| risk.text.to_string()).collect();
    assert_eq!(risks, ["no", "no, unless a server returns", "yes, no future leader has it, unless a server returns"]);
}

#[test]
fn the_run_commits_each_entry_that_is_certainly_committed() {
    let mut count = 0;
    for logs in (Model { length: 3, no_op: false }).combinations(3, 3).into_keys() {
        let table = table(&logs, 0, "");
        let answer = table.answer().expect("possible logs");
        assert_eq!(answer.origin.leaders.len(), table.logs.run().expect("a run").leaders.len(), "{logs:?}");
        if let Some(fate) = answer.outlook.entries.iter().rfind(|fate| fate.committed == Committed::Yes) {
            let commits =
                answer.origin.scenario.lines().filter_map(|line| line.split_once(" commit >= ")?.1.parse().ok());
            assert!(commits.max() >= Some(fate.at.index.0), "{}", answer.origin.scenario);
            check_run(&answer.origin.scenario);
            count += 1;
        }
    }
    assert!(count > 10, "{count}");
}

#[test]
fn a_risk_names_each_server_whose_victory_loses_the_entry() {
    for (logs, place, risk) in [
        ("1 1 1 | 1 1 | 1 | none | none", 2, "yes, if S2 or S3 wins"),
        ("1 2 4 | 1 2 2 5 | 1 2 2 5 | 1 3 | 1", 3, "yes, if S1 wins, or later S4"),
    ] {
        assert_eq!(LogTable::read([logs]).expect("logs").answer().expect("possible logs").risks[place].text, risk);
    }
}

#[test]
fn the_missing_fact_leaves_no_entry_perhaps_committed() {
    for (log, others, fact) in [("1 2 2", "1 2 | 1", "leader"), ("1 1 2", "1 1 3 | 1", "commit 2")] {
        let answer =
            |fact| LogTable::read([&*[log, fact, "|", others].join(" ")]).expect("logs").answer().expect("a run");
        let advice = answer("").missing_fact.expect("an open entry");
        assert!(advice.contains(&["write \"", fact, "\""].concat()), "{advice}");
        let decided = answer(fact);
        assert_eq!((decided.missing_fact, decided.outlook.entries[1].committed.name()), (None, "yes"));
    }
}
