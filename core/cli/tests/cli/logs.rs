//! `raftlab logs` with the tables of exams.

use serde_json::{Value, json};

use super::{Answer, raftlab};

#[test]
fn the_answer_has_the_names_of_the_question_and_a_table_that_can_be_read_again() {
    let table = "| index | 10 | 11 |\n| a (leader) | 3 | 3 |\n| b | 3 | 3 |\n| c (down) | 3 | |";
    let Answer { code, out, .. } = raftlab(&["logs", table], "");
    assert_eq!(code, 0);
    for line in ["a can win with the vote of b.", "c is down.", "11     3  yes", "a wins term 3 with the vote of b."] {
        assert!(out.contains(line), "{line}\n{out}");
    }
    let printed: Vec<&str> = out.lines().skip_while(|line| !line.contains("index")).take(4).collect();
    assert_eq!(raftlab(&["logs", &printed.join("\n")], "").out, out);
    let run = raftlab(&["logs", "--run", table], "").out;
    assert_eq!(raftlab(&["check", "-"], &run).code, 0, "{run}");
}

#[test]
fn json_has_the_logs_as_read_and_the_entries_that_are_never_committed() {
    let answer: Value =
        serde_json::from_str(&raftlab(&["logs", "--json", "P1: 1 2; P2: 1 3; P3: 1 3 3"], "").out).expect("JSON");
    assert_eq!(answer["logs"][0], json!({ "server": "S1", "name": "P1", "terms": [1, 2], "facts": "" }));
    let never = answer["entries"].as_array().expect("entries").iter().map(|entry| &entry["neverCommitted"]);
    assert_eq!(never.collect::<Vec<_>>(), [false, true, false, false]);
}

#[test]
fn a_log_without_quotation_marks_is_refused() {
    let Answer { code, err, .. } = raftlab(&["logs", "S1:", "2", "2", "4"], "");
    assert!(code == 2 && err.contains("with quotation marks"), "{err}");
}

#[test]
fn a_whole_question_gets_the_answer_of_its_table_and_a_list_of_the_other_lines() {
    let Answer { code, out, err, .. } = raftlab(&["logs", "S1 has crashed.\nS1 1 2\nS2 1 2\nS3 1\nWho can win?"], "");
    assert_eq!((code, &out), (0, &raftlab(&["logs", "1 2 | 1 2 | 1"], "").out));
    assert!(out.contains("write \"leader\" for S1"), "{out}");
    assert!(err.contains("Only the table was read") && err.ends_with("  S1 has crashed.\n  Who can win?\n"), "{err}");
}
