//! The answers of `raftlab why` about the past, and in long or busy runs.

use super::raftlab;

fn why(lines: &str, question: &str) -> String {
    let answer = raftlab(&["why", "-", question], &format!("raft 1\n{lines}\n"));
    assert_eq!(answer.code, 0, "{}", answer.err);
    answer.out
}

#[test]
fn a_question_in_the_past_tense_has_the_answer_of_the_present_one() {
    let lines = "at 0ms timeout S1\nat 200ms timeout S2\nat 400ms mark end";
    for (past, present) in [
        ("why did S1 step down?", "why is S1 not the leader?"),
        ("why did S2 win the election?", "why is S2 the leader?"),
        ("why was entry 1 committed?", "why is entry 1 committed?"),
    ] {
        assert_eq!(why(lines, past), why(lines, present));
    }
}

#[test]
fn each_subject_keeps_its_history_in_a_long_run() {
    let lines = "set heartbeat 5ms\nat 0ms timeout S1\nat 100ms write x=1\nat 300ms crash S2\nat 40s mark end";
    for (question, line) in [
        ("why is S1 the leader?", "S1 becomes the leader of term 1"),
        ("why is S2 the leader?", "S2 crashes."),
        ("why did C1 wait?", "C1 sends x=1 to S1."),
    ] {
        let said = why(lines, question);
        assert!(said.contains(line) && said.contains("Earlier events are left out."), "{said}");
    }

    let history =
        |lines: &str| why(lines, "what happened to entry 2@1?").split_once("History").expect("a history").1.to_owned();
    assert_eq!(history(lines), history(&lines.replace("40s", "1s")));
}

#[test]
#[ignore = "long: a search up to its bound"]
fn a_search_under_heavy_load_ends() {
    let lines = "set replication pipelined\nset load 15000/s\nat 0ms timeout S1\nat 300ms mark end";
    let said = why(lines, "why is S3 not leader?");
    assert!(said.contains("What would it take? The search found no"), "{said}");
}
