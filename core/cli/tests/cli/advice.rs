//! Plain wordings that the language or the library lacks.

use super::raftlab;

fn check(lines: &str) -> String {
    raftlab(&["check", "-"], &format!("raft 1\nservers 3\n{lines}\n")).out
}

const STOP: &str = "at 0ms timeout S1\nat 5ms stop Look.\npoint messages followed vote";

#[test]
fn a_plain_wording_gets_a_correction_that_passes() {
    for (before, wrong, right, after) in [
        ("site a S1 S2\nsite b S3\nset latency 40ms", "between a b", "on a-b", ""),
        ("at 1s set loss 5%", "between S1 and S2", "on S1-S2", ""),
        (STOP, "S1->S2", "from S1 to S2", ""),
        ("when", "entry 1 is committed", "leader commit >= 1", "within 1s"),
        ("at 1s expect", "entry 2@1 is not committed", "commit < 2", "on all"),
    ] {
        let said = check(&format!("{before} {wrong} {after}"));
        assert!(said.contains(wrong) && said.contains(&format!("did you mean \"{right}\"?")), "{said}");
        assert!(check(&format!("{before} {right} {after}")).starts_with("ok"), "{right}");
    }
    assert!(check("set fsync 1ms between S1 S2").contains("or on a server such as S3"));
}

#[test]
fn a_message_number_that_is_a_comment_gets_a_warning() {
    let said = check(&format!("{STOP} from S1 #2"));
    assert!(said.starts_with("ok") && said.contains("warning -:5: \"#2\" starts a comment here"), "{said}");

    for rest in ["#2 from S1", "from S1 # 2 is slower"] {
        assert!(!check(&format!("{STOP} {rest}")).contains("warning"), "{rest}");
    }
}

#[test]
fn a_log_in_memory_finds_its_story() {
    for question in ["a log that is kept only in memory", "can I keep the log in memory", "log is not persisted"] {
        let said = raftlab(&["find", "--limit", "1", question], "").out;
        assert!(said.contains("#demo=fsync-off"), "{question}: {said}");
    }
}

#[test]
fn an_expectation_about_a_span_of_time_gets_advice() {
    for (line, advice) in [
        ("expect always safe", "\"after 10s expect safe\" covers all earlier moments"),
        ("expect safe for 10s", "\"after 10s expect safe\" covers all earlier moments"),
        ("expect S1 is leader for 2s", "repeat it in a later step"),
        ("expect never no leader", "repeat it in a later step"),
    ] {
        let said = check(&format!("at 1s {line}"));
        assert!(said.starts_with("ERROR") && said.contains(advice), "{said}");
    }
}

#[test]
fn a_warning_has_its_line_and_keeps_the_exit_code() {
    let text = "raft 1\nat 0ms timeout S1\nwhen leader remove S4\nexpect S1 commit >= 0\n";
    let answer = raftlab(&["check", "-"], text);
    assert_eq!(answer.code, 0);
    assert!(answer.out.contains("warning -:3: S1 rejects") && answer.out.contains("warning -:4: "), "{}", answer.out);
}

#[test]
fn an_expectation_that_only_seems_to_cover_a_time_fails() {
    // Two leaders appear at 177 ms.
    let two_leaders = "raft 1\nservers 3\nbug double-vote\nset election-timeout 150ms..151ms\nat 0ms";
    for condition in ["safe", "not violated election-safety"] {
        let answer = raftlab(&["check", "-"], &format!("{two_leaders} expect {condition} within 10s\n"));
        let advice = format!("write \"after 10s expect {condition}\"");
        assert!(answer.code == 1 && answer.out.starts_with("FAILED  -:5: "), "{}", answer.out);
        assert_eq!(answer.out.matches(&advice).count(), 1, "{}", answer.out);
    }

    let waits = raftlab(&["check", "-"], "raft 1\nat 0ms expect leader and safe within 10s\n");
    assert_eq!(waits.code, 0, "{}", waits.out);
}

#[test]
fn explore_says_why_it_cannot_show_a_bug() {
    let explore = |options: &[&str], lines: &str| {
        let limits = ["explore", "--seeds", "0..1", "--each", "100", "--from", "-"];
        raftlab(&[&limits, options].concat(), &format!("raft 1\nservers 3\n{lines}\n"))
    };
    for (options, lines, reason) in [
        (&["--bug", "read-without-quorum"][..], "", "\"set reads index\""),
        (&["--bug", "vote-ignores-lease"], "set reads lease", "\"set check-quorum on\""),
        (&["--bug", "no-dedup"], "set sessions off", "\"set sessions on\""),
        (&["--bug", "no-noop"], "", "only stops progress"),
        (&["--bug", "vote-not-persisted", "--budget", "1 drop"], "", "0 crashes"),
        (&["--bug", "direct-config-jump", "--budget", "0 changes"], "", "0 changes"),
        (&["--rule", "stream-begins = true"], "", "\"set replication streaming\""),
        (&["--budget", "0 steps"], "", "a schedule needs steps"),
        (&["--goal", "leader within 1s"], "", "write \"leader\""),
    ] {
        let said = explore(options, lines).err;
        assert!(said.contains(reason), "{options:?}: {said}");
    }
    assert_eq!(explore(&["--bug", "read-without-quorum"], "set reads index").err, "");
}
