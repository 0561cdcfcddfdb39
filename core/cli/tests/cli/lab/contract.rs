//! The rules that the lab's tester adds to Raft.

use super::{Desk, HEIR, answer, check, place_in};
use crate::Answer;

const OF_THE_LAB: &str = "Problem 1: a rule of the lab, not of Raft, is broken";

fn stage(desk: &Desk, habit: &str) -> Answer {
    answer(desk.test(&["--stage", "lab"]).env("HABIT", habit))
}

#[test]
fn only_a_lab_has_this_stage() {
    let desk = Desk::with("no contract", "");
    let mut test = desk.command(env!("CARGO_BIN_EXE_raftlab"));
    check(&answer(test.args(["test", "--stage", "lab", "--", "true"])), 2, &["name its folder with --lab"]);
}

#[test]
#[ignore = "needs Go"]
fn each_rule_has_its_own_failure_with_the_line_and_a_pass_names_its_limits() {
    let desk = Desk::with("contract", HEIR);
    let passed = stage(&desk, "");
    check(&passed, 0, &["lab          5 passed", "Not checked: data races"]);
    assert!(passed.out.ends_with("`go test -race`.\n"), "{}", passed.out);
    for (habit, line, text) in [
        ("no-op", "no-op", "The first command has index 2"),
        ("chatty", "chatty", "The idle servers sent 64 RPCs"),
        ("eager", "chatty", "RPCs for 8 commands"),
        ("crawls", "crawls", "After 100 different requests, the leader S3"),
        ("hoards", "Snapshot", "after 200 applied entries"),
    ] {
        let failed = stage(&desk, habit);
        let last = format!("\n1. {} in ", place_in(HEIR, line));
        check(&failed, 1, &[OF_THE_LAB, text, &last, "4 passed, 1 failed"]);
    }
    let again = ["--replay", "raftlab-failures/lab-Snapshot-trims-the-log.raft"];
    check(&answer(desk.test(&again).env("HABIT", "hoards")), 1, &[OF_THE_LAB, "after 200 applied entries"]);
}

#[test]
#[ignore = "needs Go"]
fn an_election_with_too_many_calls_breaks_a_rule() {
    let desk = Desk::with("loud", &HEIR.replace("return r.book.Term, r.leads()", "return r.book.Term, false"));
    let steps = "servers 3\ntitle an election and an idle second need few RPCs\nat 3s expect safe";
    check(&desk.replay("", steps), 1, &["sent 32 RPCs and have no leader yet"]);
}

#[test]
#[ignore = "needs Go"]
fn a_wrong_result_of_start_is_named() {
    let desk = Desk::with("start", HEIR);
    let steps = "clients 2\nat 300ms write y=1 to S2 by C2\nwrite x=1\nwhen C1 got ok within 3s write x=2\nafter 1s expect safe";
    check(&desk.replay("", steps), 0, &["1 passed"]);
    for (habit, text) in [
        ("index+1", "index 2 for \"C1#1 x=1\", but the ApplyMsg has this command at index 1"),
        ("index-1", "index 0 for \"C1#1 x=1\". The first entry"),
        ("index=1", "index 1 for \"C1#2 x=2\", but this server has applied \"C1#1 x=1\""),
        ("term", "term -1 in term 1"),
        ("boasts", "true on a follower of S1"),
    ] {
        let last = format!("\n1. {} in Start: ", place_in(HEIR, "Start"));
        check(&desk.replay(habit, steps), 1, &[&format!("Start returned {text}"), &last]);
    }
    check(&stage(&desk, "index+1"), 1, &[OF_THE_LAB, "1 passed, 4 failed"]);
}
