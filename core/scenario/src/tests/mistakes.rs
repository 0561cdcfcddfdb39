//! Tests of texts with more than one mistake.

use super::*;

/// Checks all mistakes in a text.
#[track_caller]
fn check_mistakes(text: &str, wanted: &[&str]) {
    let found: Vec<String> = mistakes(text).iter().map(ToString::to_string).collect();
    assert_eq!(found, wanted, "\n{text}");
    assert_eq!(parse(text).err().map(|error| error.to_string()).as_deref(), wanted.first().copied());
}

#[test]
fn each_line_with_a_mistake_is_reported() {
    check_mistakes("raft 1\nat 0ms crash S1\n", &[]);
    check_mistakes(
        "raft 1\nsede 3\nset heartbeat soon\nat 5ms crsh S1\n  restart S1\nat 9ms crash S9\n",
        &[
            "2:1: unknown statement \"sede\"; did you mean \"seed\"?",
            "3:15: expected a time such as 250us, 20ms or 1.5s, found \"soon\"",
            "4:8: unknown action \"crsh\"; did you mean \"crash\"?",
            "6:14: there is no server \"S9\" in this scenario: write \"servers 9\" in the header",
        ],
    );
}

#[test]
fn consequences_of_a_mistake_are_not_reported() {
    // The actions belong to a step even if its trigger has a mistake.
    check_mistakes(
        "raft 1\nat once\n  crash S1\n  restart S1\n",
        &["2:4: expected a time such as 250us, 20ms or 1.5s, found \"once\""],
    );
    // One of the two times is wrong. The times after it are correct.
    check_mistakes(
        "raft 1\nat 5s crash S1\nat 600ms restart S1\nat 700ms crash S2\n",
        &["3:4: \"600ms\" is before the previous step: write \"5s\" or later"],
    );
    // Every name depends on the list of servers.
    check_mistakes("raft 1\nservers many\nat 0ms crsh S4\n", &["2:9: expected the number of servers, found \"many\""]);
    check_mistakes("at 0ms crsh S4\n", &["1:1: a scenario starts with the line \"raft 1\", not with \"at\""]);
}

#[test]
fn the_number_of_reported_mistakes_is_limited() {
    let text = ["raft 1\nat 0ms\n", &"  crsh S1\n".repeat(50)].concat();
    assert_eq!(mistakes(&text).len(), MAX_MISTAKES);
    let long = ["raft 1\nat 0ms\n", &"  crash S1\n".repeat(MAX_ACTIONS + 9)].concat();
    assert_eq!(mistakes(&long).len(), 1);
}

#[test]
fn an_error_names_the_right_form() {
    // Words of other tools.
    check_mistake("elect S2", "2:8: unknown action \"elect\"; did you mean \"timeout\"?");
    check_mistake(
        "drop S1->S2 AppendEntries",
        "2:20: unknown kind of message \"AppendEntries\"; did you mean \"append\"?",
    );
    check_refused("raft 1\nat 0ms\nwait 1s", "3:1: unknown action \"wait\"; did you mean \"after\"?");
    // Other words after a statement.
    check_mistake("crash S1 now", "2:17: \"now\" is unexpected here: end the line before it");
    check_mistake("cut S1->S2 S3", "2:19: \"S3\" is unexpected here: end the line before it");
    // A key without a server, and parentheses.
    let wanted = "expected a condition such as \"S1 is leader\", found";
    check_mistake("expect x = 1", &format!("2:15: {wanted} \"x\"; did you mean \"S1 x\"?"));
    check_mistake("expect x = 1 on S2", &format!("2:15: {wanted} \"x = 1 on S2\"; did you mean \"S2 x = 1\"?"));
    check_refused(
        "raft 1\nservers 2\nat 0ms expect x = 1 on all within 1s",
        &format!("3:15: {wanted} \"x = 1 on all\"; did you mean \"S1 x = 1 and S2 x = 1\"?"),
    );
    check_mistake("expect comit = 1 on all", &format!("2:15: {wanted} \"comit\"; did you mean \"commit\"?"));
    check_mistake("expect leaders", &format!("2:15: {wanted} \"leaders\"; did you mean \"leader\"?"));
    check_mistake("expect leader S1", "2:22: expected \"is\", found \"S1\"; did you mean \"is S1\"?");
    check_mistake("expect not (leader", "2:19: expected a condition without parentheses, found \"(leader\"");
}

#[test]
fn the_advice_for_words_after_a_statement_gives_a_valid_text() {
    for (statement, rest, next_line) in [
        ("pause S1", "for 500ms", "after 500ms resume S1"),
        ("pause C1", "for 1s", "after 1s resume C1"),
        ("crash S2", "for 1s", "after 1s restart S2"),
        ("cut S1->S2", "for 1s", "after 1s heal S1->S2"),
        ("isolate S1", "for 1s", "after 1s heal"),
        ("partition S1 S2", "for 1s", "after 1s heal"),
        ("hold S1->S2", "for 1s", "after 1s release S1->S2"),
        ("pause S1", "S2", "pause S2"),
        ("crash S1", "and then restart S1", "restart S1"),
        ("write x=1", "crash S1", "crash S1"),
    ] {
        let error = parse(&format!("raft 1\nat 0ms {statement} {rest}\n")).expect_err(statement).to_string();
        assert!(error.ends_with(&format!("write \"{next_line}\" on the next line")), "{error}");
        check_mistakes(&format!("raft 1\nat 0ms {statement}\n{next_line}\n"), &[]);
    }
}

#[test]
fn advice_that_repeats_a_very_long_word_is_cut() {
    let zeros = "0".repeat(3_000);
    for statement in [
        format!("expect key{zeros} = 1 on all"),
        format!("expect key{zeros} = 1"),
        format!("expect leader S{zeros}"),
        format!("write x=1 S{zeros}"),
        format!("pause S1{} for 1s", " ".repeat(3_000)),
    ] {
        let error = parse(&format!("raft 1\nat 0ms {statement}\n")).expect_err("a mistake").to_string();
        assert!(error.len() < 600 && error.contains("…\""), "{error}");
    }
}

#[test]
fn advice_for_each_of_fifteen_servers_is_whole() {
    let error = parse("raft 1\nservers 15\nat 0ms expect colour = green on all\n").expect_err("a mistake").to_string();
    assert!(error.ends_with(" and S15 colour = green\"?"), "{error}");
}

#[test]
fn no_advice_names_a_line_that_would_fail() {
    check_mistake("crash S1 seed 3", "2:17: \"seed\" is unexpected here: end the line before it");
    check_refused("raft 1\nseed 3 crash S1", "2:8: \"crash\" is unexpected here: end the line before it");
    check_mistake(
        "crash leader for 1s",
        "2:14: expected a name such as S1, with which a later step can end this fault, found \"leader\"",
    );
}
