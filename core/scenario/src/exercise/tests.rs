//! Tests of the statements of exercises.

use alloc::format;
use alloc::string::ToString;

use crate::{Scenario, format, parse};

const EXERCISE: &str = "raft 1\ntitle Two\nseed 3\ngoal no leader\nwhen leader within 2s stop Go.\n";

fn read(text: &str) -> Scenario {
    parse(text).expect("a scenario").scenario
}

#[test]
fn the_statements_read_back() {
    for line in [
        "goal no leader with crash-after-write",
        "goal leader with own-commit within 2s",
        "goal C1 got ok with lost-write",
        "goal commit = 2 on S1 S2 with client-entry 2@1",
        "given 0",
        "given 2 4294967295",
    ] {
        let text = format!("raft 1\n{line}\n");
        assert_eq!(format(&read(&text)), text);
    }
}

#[test]
fn a_wrong_statement_is_refused_with_its_place() {
    for (lines, start, hint) in [
        ("goal leader with own-comit", "2:18: ", "own-commit"),
        ("goal leader with client-entry 2", "2:31: ", "4@2"),
        ("given all", "2:7: ", "all"),
        ("given 1 4294967296", "2:9: ", "4294967295"),
        ("given 1\ngiven 2", "3:1: ", "given"),
    ] {
        let error = parse(&format!("raft 1\n{lines}")).expect_err(lines).to_string();
        assert!(error.starts_with(start) && error.contains(hint), "{error}");
    }
}

#[test]
fn the_digest_in_stored_links_stays() {
    // FNV-1a of "raft 1\nseed 3\nwhen leader within 2s stop\n".
    assert_eq!(read(EXERCISE).given_line().digest, Some(656_484_866));
}

#[test]
fn an_attempt_may_change_texts_and_add_steps_but_nothing_else() {
    let given = read(EXERCISE).given_line();
    for (from, to, fits) in [
        ("title Two", "title Mine\nauthor Ada\nname S1 Ada", true),
        ("Go.", "Begin.\nafter 1ms crash S1", true),
        ("seed 3", "seed 4", false),
        ("seed 3", "seed 3\nbug double-vote", false),
        ("Go.", "Go.\ncrash S1", false),
        ("when leader within 2s stop Go.", "", false),
    ] {
        assert_eq!(read(&EXERCISE.replace(from, to)).fits(given), fits, "{to}");
    }
}

#[test]
fn only_a_copy_without_the_statements_gets_the_demands_of_its_original() {
    let demand = |lines: &str| {
        let copy = read(&format!("raft 1\ngoal no leader\n{lines}\nwhen commit = 1 on all stop Go."));
        copy.with_implied_demands().goals[0].demand.is_some()
    };
    assert!(demand("seed 8") && demand("title Exercise: observe the crash of a leader"));
    assert!(!demand("seed 9") && !demand("seed 8\ngiven 1") && !demand("seed 8\ngoal leader with own-commit"));
}
