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
