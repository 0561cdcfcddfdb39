//! The texts that the line `supplied` hides. A printed scenario has no labels, so it must leave them out, and no check
//! passes with a hidden expectation.

use raft_sim::scenario::{format, parse};
use serde_json::Value;

use super::raftlab;

/// Returns a story whose first caption and expectation are supplied, and whose second caption is the user's.
fn story(settings: &str) -> String {
    let text = format!("raft 1\nservers 3\nseed 3\n{settings}at 1s note Supplied.\nexpect leader\n");
    format(&parse(&text).expect("a story").scenario.supplied_from(0)) + "at 2s note Mine.\n"
}

#[track_caller]
fn check_texts(printed: &str, has_supplied: bool) {
    let texts = ["note Supplied.", "expect leader\n", "note Mine."].map(|line| printed.contains(line));
    assert_eq!(texts, [has_supplied, has_supplied, true], "{printed}");
}

#[test]
fn the_scenarios_of_why_have_only_the_texts_that_are_shown() {
    let story = story("set latency 10ms\nset load 200/s\nset batch 1\n");
    for (seed, has_supplied) in [("seed 3", true), ("seed 4", false)] {
        let answer = raftlab(&["why", "-", "Why are writes slow?", "--json"], &story.replace("seed 3", seed));
        let answer: Value = serde_json::from_str(&answer.out).expect("JSON");
        for scenario in [&answer["scenario"], &answer["changes"][0]["scenario"]] {
            check_texts(scenario.as_str().expect("a text"), has_supplied);
        }
    }
}

#[test]
fn a_result_of_explore_has_only_the_texts_that_are_shown() {
    let search = ["explore", "--from", "-", "--goal", "no leader", "--seeds", "0..4"];
    for (seed, options, has_supplied) in
        [("seed 3", &[][..], true), ("seed 4", &[], false), ("seed 3", &["--bug", "double-vote"], false)]
    {
        let answer = raftlab(&[&search, options].concat(), &story("").replace("seed 3", seed));
        check_texts(&answer.out, has_supplied);
    }
}

#[test]
fn a_hidden_expectation_fails_the_check_with_its_line_and_the_cure() {
    let original = story("");
    assert_eq!(raftlab(&["check", "-"], &original).code, 0);

    let changed = original.replace("seed 3", "seed 4");
    let line = 1 + changed.lines().position(|line| line.contains("expect leader")).expect("an expectation");
    let link = raftlab(&["link", "-"], &changed).out;
    for answer in [raftlab(&["check", "-"], &changed), raftlab(&["check", link.trim()], "")] {
        let says = format!(":{line}: this \"expect\" is not checked");
        assert!(answer.code == 1 && answer.out.contains(&says), "{}", answer.out);
        assert!(
            answer.out.contains("delete the line \"supplied\"") && !answer.out.contains("warning"),
            "{}",
            answer.out
        );
    }

    let replay = raftlab(&["test", "--replay", "-", "--", "true"], &changed);
    assert!(replay.code == 2 && replay.err.contains("is not checked"), "{}", replay.err);

    let without = |word: &str| changed.lines().filter(|line| !line.contains(word)).collect::<Vec<_>>().join("\n");
    for cured in [without("supplied "), without("expect ")] {
        assert_eq!(raftlab(&["check", "-"], &cured).code, 0, "{cured}");
    }
    assert_eq!(raftlab(&["check", "#demo=leader-crash&seed=9"], "").code, 0);
}
