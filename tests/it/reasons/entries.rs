//! The reasons and histories of entries, in the situations that puzzle a beginner.

use raft_library::scenarios::find;
use raft_sim::explain::exchange::follow;
use raft_sim::explain::inspect::{Subject, explain};

use super::{at, check, entry};

/// S1 leads. A write now is appended at 110 ms, copied at 120 ms and committed at 130 ms.
const START: &str = "servers 3\nset latency 10ms\nat 0ms timeout S1\nat 100ms";

fn reason(text: &str, millis: u64, subject: Subject) -> String {
    explain(subject, &at(text, millis)).reason.unwrap().text().to_string()
}

fn history(text: &str, millis: u64, subject: Subject) -> Vec<String> {
    explain(subject, &at(text, millis)).history.iter().map(|line| line.text.to_string()).collect()
}

fn story(name: &str) -> &'static str {
    find(name).unwrap().text.strip_prefix("raft 1\n").unwrap()
}

#[test]
fn a_committed_entry_says_where_and_why_it_is_dashed() {
    for (steps, millis, servers, cause) in [
        ("", 131, "S2 and S3", "a follower learns of a commit only from a later message of the leader"),
        ("at 125ms isolate S2", 230, "S2", "S1 is cut off from S2"),
        ("at 125ms pause S2", 230, "S2", "S2 is paused"),
        ("at 125ms crash S3\nat 131ms drop all\npause S1", 140, "S2 and S3", "the leader S1 is paused, and a crash"),
        ("at 300ms crash S2", 310, "S2", "a crash has erased the commit index of S2"),
        ("at 131ms crash S1\nrestart S1", 132, "S1, S2 and S3", "there is no current leader"),
        ("at 300ms crash S1\nrestart S1\ntimeout S1", 325, "S1", "the leader S1 must first commit an entry of its own"),
    ] {
        let expected = format!("It is dashed on {servers}, where the commit is not known: {cause}");
        check(&format!("{START} write x=1\n{steps}"), millis, entry(2, 1), &expected);
    }

    // S3 has no copy that could be dashed.
    assert!(!reason(&format!("{START} crash S3\nwrite x=1"), 300, entry(2, 1)).contains("dashed"));
}

#[test]
fn only_a_no_op_of_a_leader_gets_its_purpose() {
    let text = format!("{START} write x=1");
    for millis in [25, 41, 300] {
        check(&text, millis, entry(1, 1), "It is a no-op: a new leader appends this empty entry to commit");
    }
    assert!(!reason(&text, 300, entry(2, 1)).contains("no-op"));
    assert!(!reason("start S1 log 1", 0, entry(1, 1)).contains("no-op"));
}

#[test]
fn an_entry_is_safe_only_with_durable_copies_from_its_own_term() {
    let write = format!("{START} write x=1");
    let inherited = "at 115ms drop all\ncrash S1\nrestart S1\ntimeout S1";
    for (text, millis, is_safe) in [
        (write.clone(), 115, false),
        (write.clone(), 125, true),
        (format!("{write}\nat 125ms crash S1"), 130, true),
        (format!("{write}\nat 125ms crash S1\ntimeout S2"), 150, true),
        (format!("set fsync 8ms\n{write}"), 125, false),
        (format!("set fsync 8ms\n{write}"), 130, true),
        (format!("{write}\n{inherited}"), 170, false),
        (format!("rule up-to-date = true\n{write}"), 125, false),
        (format!("{write}\nat 121ms wipe S3"), 125, false),
        ("servers 3\nstart S1 log 1 1\nstart S2 log 1 1".into(), 0, false),
        (format!("{START} reconfigure S1 S4 S5\ncrash S4\ncrash S5"), 200, false),
    ] {
        let said = reason(&text, millis, entry(2, 1));
        assert!(said.starts_with("Entry 2") && !said.starts_with("Entry 2 is committed"), "{text}\n{said}");
        assert_eq!(said.contains("is safe"), is_safe, "{text}\n{said}");
    }
}

#[test]
fn a_history_keeps_the_copies_of_different_terms_apart() {
    let lines = history(story("figure-8"), 438, entry(2, 2));
    for copy in ["Entry 2 is copied to S2.", "Entry 2 is copied to S3."] {
        assert!(lines.iter().any(|line| line == copy), "{lines:#?}");
    }
}

#[test]
fn an_entry_that_does_not_exist_has_no_history() {
    for absent in [entry(9, 0), entry(1, 7)] {
        assert_eq!(history("at 0ms timeout S1", 300, absent), [""; 0]);
    }
}

#[test]
fn a_history_says_how_a_new_leader_learns_of_a_commit() {
    let text = format!("{START} write x=1\nat 125ms cut S1->S2\ncut S1->S3\nat 135ms crash S1\ntimeout S2");
    let lines = history(&text, 300, entry(2, 1));
    let expected = "The commit becomes known to the leader S2, which commits up to entry 3.";
    assert!(lines.iter().any(|line| line == expected), "{lines:#?}");
}

#[test]
fn the_line_about_copies_opens_the_one_that_completed_the_majority() {
    for seed in 0..10 {
        let timeline = at(&format!("seed {seed}\nat 0ms timeout S1\nat 200ms write x=1 to S1"), 400);
        let lines = explain(entry(2, 1), &timeline).history;
        let [copy, reply] = ["is copied to", "commits"].map(|words| {
            let line = lines.iter().find(|line| line.text.contains(words)).unwrap();
            follow(&timeline, line.message.unwrap()).unwrap().flight
        });
        assert_eq!((copy.to, copy.due), (reply.from, reply.sent), "seed {seed}");
    }
}

#[test]
fn an_index_alone_identifies_no_entry() {
    let two_majorities = format!("rule majority = 1\n{START} isolate S1\ntimeout S2\nat 200ms write x=1 to S1");
    let said = reason(&two_majorities, 300, entry(2, 1));
    assert!(said.contains("is applied") && !said.contains("retry"), "{said}");

    let paxos = format!("protocol multi-paxos\n{START} isolate S1\nwrite x=1 to S1");
    check(&paxos, 1_000, entry(2, 1), "Entry 2 of term 1 is not committed: another entry is committed in its place.");
    assert_eq!(explain(entry(1, 1), &at(&paxos, 1_000)).reason, None);
}

#[test]
fn a_duplicate_that_took_effect_is_not_called_skipped() {
    check(story("snapshot-without-sessions"), 30, entry(3, 1), "and S3 has applied it again.");
}
