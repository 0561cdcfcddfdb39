//! Names, rules and steps that do not mean what their author thinks.

use super::raftlab;

fn check(lines: &str) -> String {
    raftlab(&["check", "-"], &format!("raft 1\nservers 3\n{lines}\n")).out
}

#[test]
fn a_misleading_name_gets_a_warning_or_its_correction() {
    for (lines, expected) in [
        ("name S1 S2", "warning -:3: S1 and S2 both appear as \"S2\""),
        ("name S1 Ann # leads", "warning -:3: the name of S1 is \"Ann # leads\""),
        ("name S2 Bob\nat 0ms crash Bob", "-:4:14: expected a server such as S1, found \"Bob\"; did you mean \"S2\"?"),
        ("name S2 Bob\nat 0ms expect Bob is leader", "found \"Bob\"; did you mean \"S2\"?"),
        ("name S1 Node A\nname S3 Zoë\nat 0ms cut Node A->Zoë", "found \"Node A\"; did you mean \"S1\"?"),
        ("show logs\nat 0ms stop Look.\noption one/other: Ask", "small letters, digits and hyphens"),
        ("show logs\nat 0ms stop Look.\noption one_other: Ask", "an \"option\" belongs to"),
    ] {
        assert!(check(lines).contains(expected), "{lines}: {}", check(lines));
    }
    for lines in ["name S1 S2\nname S2 S1", "name S1 Node #1", "name S4 Dee\nwhen leader add S4"] {
        assert!(check(lines).starts_with("ok") && !check(lines).contains("warning"), "{lines}");
    }
}

#[test]
fn a_rule_without_its_setting_changes_no_event_and_gets_a_warning() {
    const STEPS: &str =
        "when leader write x=1\nafter 100ms read x\nafter 100ms crash leader\ntimeout follower\nafter 1s";
    let run = |header: &str| raftlab(&["run", "-"], &format!("raft 1\nservers 3\n{header}\n{STEPS}\n"));
    for (rule, setting) in [
        ("grants-pre-vote = false", "set pre-vote on"),
        ("pre-vote-term = term + 1", "set pre-vote on"),
        ("ignores-candidates = hears-leader", "set check-quorum on"),
        ("stream-begins = false", "set replication streaming"),
        ("stream-follows = false", "set replication streaming"),
        ("match-after-heartbeat = 0", "set replication streaming"),
        ("heartbeat-commit = 0", "set replication streaming"),
        ("may-read = false", "set reads index"),
        ("read-needs-round = false", "set reads index"),
        ("lease-ends = false", "set reads lease"),
    ] {
        let edited = run(&format!("rule {rule}"));
        assert!(edited.code == 0 && edited.err.contains(setting), "{rule}: {}", edited.err);
        assert_eq!(edited.out.lines().count(), run("").out.lines().count(), "{rule}");
        assert!(check(&format!("rule {rule}")).contains("warning -:3: rule "), "{rule}");
        for place in ["", "at 1ms "] {
            let checked = check(&format!("rule {rule}\n{place}{setting}"));
            assert!(checked.starts_with("ok") && !checked.contains("warning"), "{checked}");
        }
    }
    assert!(!check("preset etcd-3.6\nrule grants-pre-vote = true").contains("warning"));
}

#[test]
fn a_verdict_says_when_the_simulator_applies_the_rule() {
    let answer = raftlab(&["rule", "grants-pre-vote = false"], "");
    assert!(answer.out.contains("For hears-leader = false, its answer is false instead of true."), "{}", answer.out);
    assert!(answer.out.contains("only while a server hears from a leader"), "{}", answer.out);
}

#[test]
fn run_warns_of_the_same_headers_as_check() {
    for (lines, expected) in [
        ("start S1 log 1 3\nstart S2 log 2 3", "Raft never produces the logs of the \"start\" lines"),
        ("start S1 log 1:x=1\nstart S2 log 1", "S1 and S2 have different commands in entry 1 of term 1"),
        ("name S4 Dee", "3: \"Dee\" names S4, which is never in this run"),
        ("name S1 S2", "3: S1 and S2 both appear as \"S2\""),
    ] {
        assert!(check(lines).contains(expected), "{lines}: {}", check(lines));
        let run = raftlab(&["run", "--state", "-"], &format!("raft 1\nservers 3\n{lines}\n"));
        assert!(run.code == 0 && run.out.starts_with('{') && run.err.contains(expected), "{lines}: {}", run.err);
    }
}

#[test]
fn a_violation_that_missing_votes_allow_is_blamed_on_the_start() {
    let start = "set no-op off\nstart S1 term 2 log 1 2\nstart S2 term 2 log 1\nstart S3 term 1 log 1\n";
    let moves = "at 0ms timeout S3\nat 50ms write x=1 to S3\nat 100ms stop Look.\n";
    let checked = |lines: String| raftlab(&["check", "-"], &format!("raft 1\nservers 3\n{lines}")).out;

    assert!(checked([start, moves].concat()).contains("but S2 and S3 can still vote in it"));
    assert!(!checked(start.into()).contains("warning"));
    assert!(!checked(start.replace("term 2", "term 2 vote S1") + moves).contains("elect"));
}

#[test]
fn a_step_that_can_match_nothing_gets_a_warning() {
    for (step, expected, missing) in [
        ("expect not S2 voted_for = S1", "write \"vote\"", "write voted_for=S1"),
        ("expect safe and S1 currentTerm != 3", "write \"term\"", "write currentTerm=3"),
        ("expect S1 load != 9", "check its spelling", "set load 1/s"),
        ("hold all heartbeat-reply", "is an \"append-reply\"", "set replication streaming"),
        ("hold S1->S2 pre-vote", "set pre-vote on", "set pre-vote on on S1"),
        ("hold S1->S2 read-index", "set reads index", "set reads lease"),
        ("hold S1->S2 snapshot", "no server takes a snapshot", "set snapshot-every 5"),
    ] {
        let warned = check(&format!("at 0ms {step}"));
        assert!(warned.starts_with("ok") && warned.contains("warning -:3: ") && warned.contains(expected), "{warned}");
        let silent = check(&format!("at 0ms {step}\n{missing}"));
        assert!(silent.starts_with("ok") && !silent.contains("warning"), "{silent}");
    }
}
