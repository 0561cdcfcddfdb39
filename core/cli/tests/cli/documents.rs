//! Scenarios, lessons and levels, each from a file, from standard input and from a link.

use super::raftlab;

const LESSON: &str = "www/course/lessons/one-vote.raft";
const LEVEL: &str = "raft 1\nlevel mine\nabout Save a write.\nservers 3\ngoal C1 got ok\ncard write x=1 by C1\n";
const WIN: &str = "&moves=t1s12w11s12";

#[track_caller]
fn printed(arguments: &[&str], input: &str) -> String {
    let answer = raftlab(arguments, input);
    assert_eq!(answer.code, 0, "{arguments:?}: {}{}", answer.out, answer.err);
    answer.out
}

#[test]
fn each_kind_is_the_same_from_each_source() {
    for file in ["core/library/scenarios/leader-crash.raft", LESSON, "core/library/levels/half.raft"] {
        let link = printed(&["link", file], "");
        let text = printed(&["format", link.trim()], "");
        let story = printed(&["export", file, "--as", "transcript"], "");
        let url = format!("https://example.org/raft/{}", link.trim());
        for (source, input) in [("-", &*text), ("-", &*url), (&*url, "")] {
            assert!(printed(&["check", source], input).starts_with("ok "));
            assert_eq!(printed(&["text", source], input), text);
            assert_eq!(printed(&["link", source], input), link);
            assert_eq!(printed(&["export", source, "--as", "transcript"], input), story);
        }
    }
}

#[test]
fn formatting_keeps_comments_and_a_caption_that_begins_with_a_sign() {
    let commented = printed(&["format", "-"], "raft 1\n  # Why.\nat 0ms\ntimeout S1 # first\n");
    assert_eq!(commented, "raft 1\n# Why.\nat 0ms\n  timeout S1 # first\n");

    let text = "raft 1\nwhen leader\n  stop > Who leads now?\n";
    assert_eq!(printed(&["format", "-"], text), text);
    assert_eq!(printed(&["text", printed(&["link", "-"], text).trim()], ""), text);
}

#[test]
fn a_link_keeps_its_stop_and_its_moves() {
    let story = |link: &str| printed(&["export", link, "--as", "transcript"], "");
    let level = printed(&["link", "-"], LEVEL).trim().to_owned();
    assert_eq!(printed(&["text", &level], ""), LEVEL);
    assert!(!story(&level).contains("x=1") && story(&(level.clone() + WIN)).contains("x=1"));
    let lesson = printed(&["link", LESSON], "").trim().to_owned();
    assert!(story(&lesson).contains("x=1") && !story(&(lesson.clone() + "&stop=2")).contains("x=1"));
    for link in [level + WIN, lesson + "&stop=2"] {
        assert_eq!(printed(&["link", &link], "").trim(), link);
    }
}

#[test]
fn run_traces_any_run_of_a_lesson_and_prefers_one_that_fails() {
    let lesson = "raft 1\nonly 1 at 5ms stop First.\nswitch Wait\noption other: Hurry\nonly 2 at 5ms stop Second.\n\
                  detour other\nat 5ms stop Third.\nexpect no leader\n";
    let wrong = lesson.replace("no leader", "leader");
    let link = printed(&["link", "-"], lesson).trim().to_owned() + "&stop=1";
    for (options, input, code, says) in [
        (&[][..], lesson, 0, &["Second.", "this is --run 2"][..]),
        (&[], &*link, 0, &["First."]),
        (&[], &*wrong, 1, &["Third.", "expected leader", "this is --detour other --run 1"]),
        (&["--run", "1"], &*wrong, 0, &["First."]),
        (&["--detour", "other"], lesson, 0, &["Third."]),
        (&["--run", "3"], lesson, 2, &["from 1 to 2"]),
        (&["--detour", "otter"], lesson, 2, &["otter", "write other"]),
        (&["--run", "1"], "raft 1\n", 2, &["only a lesson"]),
    ] {
        let answer = raftlab(&[&["run", "-"], options].concat(), input);
        let said = answer.out + &answer.err;
        assert!(answer.code == code && says.iter().all(|words| said.contains(words)), "{options:?}: {said}");
    }
}

#[test]
fn grade_takes_a_level_from_standard_input_and_a_win_by_its_number() {
    assert!(printed(&["grade", "-", &format!("#level=mine{WIN}")], LEVEL).contains("1 of 1 levels"));
    assert!(printed(&["grade", "levels=1", &format!("#level=1{WIN}")], "").contains("1 of 1 levels"));
    assert_eq!(raftlab(&["grade", "levels=1", &format!("#level=2{WIN}")], "").code, 1);
}

#[test]
fn a_refusal_says_what_to_do() {
    let no_write = LEVEL.replace("C1 got ok", "a saved write is lost").replace("write x=1", "read x");
    for (arguments, input, code, says) in [
        (&["check", "-"][..], &*no_write, 1, "needs a write: add \"card write x=1\""),
        (&["link", "-"], &LEVEL.replace("mine", "half"), 2, "choose another name"),
        (&["link", "-", "--at", "1s"], LEVEL, 2, "leave out the time"),
        (&["text", "#lesson=one-vote"], "", 2, "under Teach"),
        (&["text", "#level=99"], "", 2, "a number from 1 to"),
        (&["check", "#level=1&moves=w11"], "", 2, "move 1 is not possible"),
        (&["text", "#teach"], "", 2, "contains no scenario"),
    ] {
        let answer = raftlab(arguments, input);
        let said = answer.out + &answer.err;
        assert!(answer.code == code && said.contains(says), "{arguments:?}: {said}");
    }
}

#[test]
fn the_link_to_an_exercise_has_no_sample_solution_but_an_attempt_keeps_its_steps() {
    for (given, has_solution) in [("given 1", false), ("given 1 656484866", true)] {
        let file =
            format!("raft 1\nservers 3\ngoal no leader\n{given}\nwhen leader stop Go.\nafter 5ms crash leader\n");
        let text = printed(&["text", printed(&["link", "-"], &file).trim()], "");
        assert!(text.contains("stop Go."), "{text}");
        assert_eq!(text.contains("crash leader"), has_solution, "{text}");
    }
}
