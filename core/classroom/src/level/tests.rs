//! Tests of reading a level.

use alloc::format;
use alloc::string::ToString;

use super::*;

const HEAD: &str = "raft 1\nlevel mine\nabout Win.\nservers 3\nclients 2\n";

#[test]
fn a_mistake_has_its_line_and_the_right_form() {
    let lost = "goal a saved write is lost\n";
    for (lines, line, words) in [
        ("card crash S1\n", 7, "card write x=1 by C1"),
        ("card write x=1 to S1\n", 7, "without a server"),
        ("card write x=1\ncard write y=1\n", 8, "write \"by C2\" here, with \"clients 2\""),
        ("card write x=1 by C3\n", 7, "C3"),
        ("best none\n", 7, "best 4"),
        ("best 4\nbest 5\n", 8, "\"best\" is given twice"),
        ("level other\n", 7, "\"level\" is given twice"),
        ("hint\n", 7, "a text is missing"),
        ("broken A server votes [once|twice].\n", 7, "\"bug\" or \"rule\""),
        ("bug double-vote\nbroken A server votes twice.\n", 8, "[once in a term|for everybody]"),
        ("guide timeout S1\n", 7, "guide timeout S1: "),
        ("guide timeout S1: Go.\nguide restart S1: Go.\n", 8, "cannot make this move"),
        ("give-up Sorry.\n", 7, "after \"won\""),
        ("goal leader\n", 2, "one goal"),
        ("set reads index\n", 2, "leave out \"set reads\""),
        ("set fsync 2ms\n", 2, "no clock"),
        ("at 5ms timeout S1\n", 2, "no clock"),
        ("at 0ms restart S1\n", 7, "already up"),
        ("crush S1\n", 7, "crush"),
    ] {
        let mistake = Level::read(&format!("{HEAD}{lost}{lines}")).expect_err(lines);
        assert!(mistake.line == line && mistake.text.contains(words), "{lines}: {mistake}");
    }
    for (text, words) in [
        (format!("{HEAD}goal a saved write is gone\n"), "a saved write is lost"),
        (format!("{HEAD}goal no leader\n"), "before the first move"),
        (HEAD.to_string(), "one goal"),
        (format!("{}{lost}", HEAD.replace("mine", "My Level")), "small letters"),
        (format!("{}{lost}", HEAD.replace("about Win.\n", "")), "\"about\""),
        (format!("{}{lost}", HEAD.replace("servers 3", "servers 9")), "at most 7 servers"),
    ] {
        assert!(Level::read(&text).expect_err(&text).text.contains(words), "{text}");
    }
}

#[test]
fn a_level_without_its_own_words_takes_the_rule_from_the_table() {
    let rule = |line: &str| Level::read(&format!("{HEAD}goal leader\n{line}\n")).expect("a level").broken_rule();
    let BrokenRule { sentence, section, seen } = rule("bug vote-not-persisted").expect("a rule");
    assert_eq!(
        rule_parts(&sentence).map(|parts| parts[2]),
        Some("A server stores its term on disk, but not its vote.")
    );
    assert_eq!((section, &*seen), ("§5.2, Figure 2", "PySyncObj#84, influxdb@3bbe35f8"));
    assert_eq!(rule("bug double-vote").expect("a rule").seen, "");
    let edited = rule("rule majority = 1").expect("a rule");
    assert_eq!(rule_parts(&edited.sentence).map(|parts| parts[2]), Some("majority = 1"));
    assert_eq!(rule(""), None);
}

#[test]
fn a_line_level_makes_a_scenario_a_level() {
    assert!(is_level(HEAD));
    assert!(!is_level("raft 1\nat 0ms note level 4\n") && !is_level("level info\n"));
}
