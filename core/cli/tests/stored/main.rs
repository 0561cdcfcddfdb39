//! Links and files that released versions wrote.
//!
//! The files in `files` never change, because users have such links and files. The tests compare their meaning, and no
//! sentences. `tests/links` has the share links.

mod traces;
mod urls;
mod why;

use std::fs;
use std::path::Path;
use std::process::Command;

use raft_sim::possible_logs::exam::{AnswerField, Exam, Question, Sheet, letter};
use raft_sim::possible_logs::{LogTable, Logs};
use raft_sim::programs::{What, recording};
use raft_sim::scenario::document::{Document, DocumentKind};
use raft_sim::scenario::{Action, parse};
use raft_sim_classroom::lesson::LessonScript;
use raft_sim_explain::storyboard::stops_in;
use raft_sim_scenario::programs::extra_check::ExtraCheck;
use serde_json::{Value, json};

/// An exam is a line with its link, the link of a student and the points. A line for each question follows.
#[test]
fn an_exam_has_the_same_questions_and_a_sheet_the_same_points() {
    let mut lines = include_str!("files/exams.txt").lines().filter(|line| !line.is_empty());
    while let Some(first) = lines.next() {
        let [exam, sheet, points] = first.split(' ').collect::<Vec<_>>()[..] else { panic!("no exam: {first}") };
        let marks = Exam::read(exam).and_then(|exam| exam.grade(sheet)).expect(first);
        assert_eq!(marks.points.to_string(), points, "{first}");
        for question in Sheet::read(sheet).expect(first).questions() {
            assert_eq!(Some(&*meaning(&question)), lines.next(), "{first}");
        }
    }
}

/// A line has the link of an exam, that of a student, and the points and misconceptions that version 0.1.13 gave.
#[test]
fn a_sheet_of_either_edition_keeps_its_marks() {
    for line in include_str!("files/marks-0.1.13.txt").lines() {
        let [exam, sheet, points, ref released @ ..] = line.split(' ').collect::<Vec<_>>()[..] else {
            panic!("no exam: {line}")
        };
        let marks = Exam::read(exam).and_then(|exam| exam.grade(sheet)).expect(line);
        let mut shown: Vec<_> = marks.misconceptions().map(|(it, count)| format!("{}={count}", it.name())).collect();
        shown.sort();
        assert_eq!(marks.points.to_string(), points, "{line}");
        assert_eq!(shown, released, "{line}");
    }
}

/// Returns the logs, the values in the question, the right letter, and the values and misconceptions of each choice.
fn meaning(question: &Question) -> String {
    let AnswerField::OneOf(texts) = &question.field else { panic!("edition 1 has only letters: {question:?}") };
    let choice = |(position, text): (usize, &String)| {
        let mistakes: Vec<&str> = question.mistakes(position).iter().map(|mistake| mistake.name()).collect();
        format!(" ({}:{})", values(text), mistakes.join(","))
    };
    let choices: String = texts.iter().enumerate().map(choice).collect();
    format!("{} ({}) {}{choices}", question.table.logs.link(), values(&question.text), letter(question.right))
}

/// Returns the numbers and truth values of a sentence. A server counts as its number.
fn values(text: &str) -> String {
    let words = text.split(|c: char| !c.is_ascii_alphanumeric()).map(|word| word.trim_start_matches('S'));
    let values = words.filter(|word| word.parse::<u64>().is_ok() || word.parse::<bool>().is_ok());
    values.collect::<Vec<_>>().join(".")
}

#[test]
fn a_link_to_logs_opens_the_same_logs() {
    for line in include_str!("files/logs.txt").lines() {
        let logs = line.split(' ').next().and_then(Logs::from_link).expect(line);
        let verdict = if logs.run().is_ok() { "possible" } else { "impossible" };
        assert_eq!(format!("{} {verdict}", logs.link()), line);
    }
}

#[test]
fn a_link_to_logs_keeps_their_names_and_facts() {
    for line in include_str!("files/tables.txt").lines() {
        let table = line.split(' ').next().and_then(LogTable::from_link).expect(line);
        let verdict = if table.answer().is_ok() { "possible" } else { "impossible" };
        assert_eq!(format!("{} {verdict}", table.link()), line);
    }
}

/// Each line has the arguments of `raftlab`, and the JSON that version 0.1.3 printed, without its sentences.
#[test]
fn exams_of_edition_2_and_solved_levels_have_the_same_results() {
    for line in include_str!("files/results.jsonl").lines() {
        let released: Value = serde_json::from_str(line).expect(line);
        let arguments = released["arguments"].as_array().expect(line).iter().filter_map(Value::as_str);
        let mut result = serde_json::from_str(&raftlab(arguments.chain(["--json"]))).expect(line);
        retain_keys(&mut result, &released["result"]);
        assert_eq!(result, released["result"], "{}", released["arguments"]);
    }
}

/// Removes the keys that the released value does not have, at any depth.
fn retain_keys(value: &mut Value, released: &Value) {
    match value {
        Value::Object(fields) => {
            fields.retain(|key, _| released.get(key).is_some());
            fields.iter_mut().for_each(|(key, field)| retain_keys(field, &released[key]));
        }
        Value::Array(items) => items.iter_mut().enumerate().for_each(|(n, item)| retain_keys(item, &released[n])),
        _ => {}
    }
}

#[test]
fn a_picture_opens_its_run() {
    let text = raftlab(["text", "tests/stored/files/picture.svg"]);
    assert_eq!(text, "raft 1\nservers 1\nat 0ms timeout S1\nat 10ms write x=1\n");
}

#[test]
fn a_link_to_a_drawn_story_keeps_its_names_its_stops_and_its_last_state() {
    let link = "tests/stored/files/drawn-story.txt";
    assert_eq!(raftlab(["text", link]), include_str!("files/drawn-story.raft"));
    let state: Value = serde_json::from_str(&raftlab(["run", "--state", "--until", "0ms", link])).expect("JSON");
    assert_eq!(state["digest"], "8a70e2cdba760391");
}

#[test]
fn a_link_to_a_lesson_keeps_its_choices() {
    let text = raftlab(["text", "tests/stored/files/lesson-with-choices.txt"]);
    let lesson = LessonScript::read(&text).expect("a lesson");
    let detours: Vec<_> = lesson.detours().map(|(_, detour)| (&*detour.name, &*detour.words)).collect();
    assert_eq!(detours, [("faster-disk", "Buy a much faster disk")]);
}

#[test]
fn a_short_link_keeps_each_statement_of_a_story_a_lesson_and_a_level() {
    for name in [
        "story-with-pointers",
        "story-with-messages",
        "story-in-flight",
        "story-ends-at-stop",
        "story-followed",
        "story-new-stop",
        "story-hidden",
        "story-with-parts",
        "watched-test",
        "lesson-with-lone-only",
        "lesson-with-price",
        "lesson-with-control",
        "own-level",
    ] {
        let link = format!("tests/stored/files/{name}.txt");
        let text = fs::read_to_string(Path::new(&link).with_extension("raft")).expect(name);
        assert_eq!(raftlab(["text", &link]), text);
        // No check passes with a hidden expectation.
        if name != "story-hidden" {
            assert!(raftlab(["check", &link]).starts_with("ok"), "{name}");
        }
    }
}

/// The line `supplied` has a hash of each text, and one of its run. If either changes, stored stories lose their captions.
#[test]
fn supplied_texts_are_shown_with_their_run_and_hidden_with_another() {
    let story = include_str!("files/story-supplied.raft");
    let hidden = |text: &str| parse(text).expect("a story").scenario.actions().filter(|it| it.is_hidden()).count();
    assert_eq!(hidden(story), 0);
    assert_eq!(hidden(&story.replace("seed 3", "seed 4")), 3);
}

/// The page of 0.2.0 wrote this story of the library, after a user had added a stop and switched its bug off.
#[test]
fn hidden_texts_return_with_their_bug() {
    let story = include_str!("files/story-hidden.raft");
    let captions = |text: &str| parse(text).expect("a story").scenario.actions().filter_map(Action::caption).count();
    assert_eq!(captions(story), 1);
    assert_eq!(captions(&story.replace("servers 3", "servers 3\nbug double-vote")), 4);
}

#[test]
fn two_stops_of_one_moment_stay_apart() {
    let story = parse(include_str!("files/story-new-stop.raft")).expect("a story").scenario;
    assert_eq!(stops_in(&story).len(), 2);
}

/// The page of 0.2.0 wrote this solution. Its line `given` has a digest, and two of its goals have a demand.
#[test]
fn an_attempt_fits_its_given_line_and_keeps_its_verdict() {
    let link = "tests/stored/files/attempt.txt";
    let text = include_str!("files/attempt.raft");
    assert_eq!(raftlab(["text", link]), text);

    let attempt = parse(text).expect("an attempt").scenario;
    assert_eq!(attempt.given, Some(attempt.given_line()));

    let verdict = raftlab(["grade", "#demo=observed-crash", link]);
    assert!(verdict.starts_with("solved ") && verdict.contains("at 1945.017ms"), "{verdict}");
}

/// The page of 0.3.0 wrote both texts. Up to 0.2.0, `show` made a text a lesson.
#[test]
fn a_text_with_show_is_a_story_unless_it_has_an_only() {
    for (text, kind, parts) in [
        (include_str!("files/story-with-parts.raft"), DocumentKind::Scenario, vec!["roles", "logs", "durability"]),
        (include_str!("files/lesson-with-lone-only.raft"), DocumentKind::Lesson, vec!["roles"]),
    ] {
        let document = Document::parse(text).expect(text);
        assert_eq!((document.kind(), &document.first_run().scenario.labels.show), (kind, &Some(parts)));
    }
}

/// The page of 0.3.0 wrote this scenario, whose title is not that of a test.
#[test]
fn a_renamed_test_keeps_its_extra_check() {
    let test = parse(include_str!("files/watched-test.raft")).expect("a scenario").scenario;
    assert_eq!(test.watch, Some(ExtraCheck::IdleTerm));
}

#[test]
fn a_price_makes_a_choice_a_trade_off() {
    let lesson = LessonScript::read(include_str!("files/lesson-with-price.raft")).expect("a lesson");
    let prices: Vec<_> = lesson.detours().map(|(_, detour)| detour.price.as_deref()).collect();
    assert_eq!(prices, [Some("One crash stops the cluster.")]);
}

#[test]
fn a_control_run_follows_the_stops_of_its_wrong_rule() {
    let lesson = LessonScript::read(include_str!("files/lesson-with-control.raft")).expect("a lesson");
    let stops: Vec<_> =
        lesson.detours().map(|(_, detour)| (detour.stops().len(), detour.control_stops().len())).collect();
    assert_eq!(stops, [(2, 1)]);
}

/// Returns the output of a command that accepts its input. A wrong answer on a sheet has the exit code 1.
fn raftlab<'a>(arguments: impl IntoIterator<Item = &'a str>) -> String {
    let output = Command::new(env!("CARGO_BIN_EXE_raftlab")).args(arguments).output().expect("raftlab starts");
    assert!(matches!(output.status.code(), Some(0 | 1)), "{output:?}");
    String::from_utf8(output.stdout).expect("a text")
}

/// `raftlab play` wrote the first two recordings, and `raftlab test` the others. The last program has its own clock.
#[test]
fn a_recording_with_answers_plays_to_its_end() {
    for (text, answers, problem) in [
        (include_str!("files/answers.jsonl"), 82, None),
        // Its client circles between an outdated leader and a follower, as clients did up to 0.1.9.
        (include_str!("files/redirect-loop.jsonl"), 90, Some("no progress")),
        (include_str!("files/failed-test.jsonl"), 10, Some("a vote changed")),
        (include_str!("files/own-clock.jsonl"), 121, Some("a vote changed")),
    ] {
        let played = recording::read(text).expect("the programs get the recorded inputs");
        let steps = played.records.iter().filter(|record| matches!(record.what, What::Step { answer: Some(_), .. }));
        assert_eq!((steps.count(), played.problem.map(|problem| problem.kind())), (answers, problem));
    }
}

/// `raftlab export --as trace` wrote the first recording.
#[test]
fn a_recording_of_events_has_the_same_verdict() {
    // The exit code, the numbers of events, servers and leaders, the commit index, and the line of the problem.
    for (name, text, expected) in [
        ("events", include_str!("files/events.jsonl"), json!([0, 50, 4, 1, 5, null])),
        ("failed-test", include_str!("files/failed-test.jsonl"), json!([1, 36, 3, 1, 0, 37])),
    ] {
        let file = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("released-{name}.jsonl"));
        fs::write(&file, text).expect("a file");
        let mut raftlab = Command::new(env!("CARGO_BIN_EXE_raftlab"));
        let output = raftlab.args(["trace", "--json"]).arg(file).output().expect("raftlab starts");
        let read: Value = serde_json::from_slice(&output.stdout).expect(name);
        let [events, servers, leaders, commit] = ["events", "servers", "leaders", "commit"].map(|key| &read[key]);
        assert_eq!(json!([output.status.code(), events, servers, leaders, commit, read["problem"]["line"]]), expected);
    }
}
