//! `raftlab test` with programs that keep their own time, carry opaque data and print log lines.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::{Arc, LazyLock};

use raft_sim_engine::timeline::compare::Measure;
use raft_sim_engine::world::event_log::{Trace, What};
use raft_sim_engine::world::run::Run;
use raft_sim_suite::recording;
use serde_json::{Value, json};

use crate::{Answer, raftlab_in};

const OWN_CLOCK: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/students/python/own_clock.py");

/// The path of Python itself, because the wrapper of a version manager starts slowly.
pub static PYTHON: LazyLock<String> = LazyLock::new(|| {
    let output = Command::new("python3").args(["-c", "import sys; print(sys.executable)"]).output();
    String::from_utf8(output.expect("python3 is installed").stdout).expect("a path in UTF-8")
});

/// Runs `raftlab test` with Python in a new folder, which has the scenario as `run.raft`.
fn test(name: &str, scenario: &str, options: &[&str], python: &[&str]) -> (Answer, PathBuf) {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("protocol-{name}"));
    let _ = fs::remove_dir_all(&folder);
    fs::create_dir_all(&folder).expect("a folder");
    fs::write(folder.join("run.raft"), format!("raft 1\n{scenario}\n")).expect("a file");
    let arguments = [&["test"], options, &["--", PYTHON.trim(), "-S"], python].concat();
    (raftlab_in(folder.to_str().expect("a path in UTF-8"), &arguments, ""), folder)
}

/// Returns a program that runs a statement for each input `i` and its answer `a`, and keeps its inputs in a file.
fn program(supports: &str, statement: &str) -> String {
    format!(
        "import json, os, sys
for line in sys.stdin:
    with open('inputs', 'a') as file: file.write(line)
    i, a = json.loads(line), dict(effects=[])
    if i['type'] == 'start': a['supports'] = '{supports}'.split()
    {statement}
    print(json.dumps(a), flush=True)"
    )
}

/// Plays the steps with one server. Returns the output, and the inputs of the program.
fn replay(name: &str, steps: &str, program: &str) -> (String, Vec<Value>) {
    let (answer, folder) = test(name, &format!("servers 1\n{steps}"), &["--replay", "run.raft"], &["-c", program]);
    let inputs = fs::read_to_string(folder.join("inputs")).expect(&answer.err);
    (answer.out + &answer.err, inputs.lines().map(|line| serde_json::from_str(line).expect("JSON")).collect())
}

fn times(inputs: &[Value]) -> String {
    let time = |input: &Value| format!("{} {}", input["type"].as_str().expect("a type"), input["now"]);
    inputs.iter().map(time).collect::<Vec<_>>().join(", ")
}

#[test]
fn a_program_without_timers_takes_all_tests_of_elections() {
    let (answer, _) = test("passes", "", &["--stage", "election", "--seeds", "1..3"], &[OWN_CLOCK]);
    assert!(answer.out.ends_with(" 0 failed, 0 skipped\n"), "{}{}", answer.out, answer.err);
}

#[test]
fn the_clock_follows_its_pace_runs_in_a_pause_and_begins_again_with_each_start() {
    let steps = "seed 7\nat 150ms clock S1 x2\nat 200ms timeout S1\npause S1\nat 400ms resume S1\n\
                 at 410ms crash S1\nat 500ms restart S1\nat 560ms expect safe";
    let (_, inputs) = replay("clock", steps, &program("clock timeout", "a['wake'] = i['now'] + 100"));
    assert_eq!(times(&inputs), "start 0, wake 100, wake 200, timeout 250, wake 650, start 0, wake 100");
    assert_eq!(json!([0, 5].map(|place| [&inputs[place]["seed"], &inputs[place]["starts"]])), json!([[7, 1], [7, 2]]));
}

#[test]
fn a_program_that_polls_wakes_once_in_a_millisecond_until_it_asks_no_more() {
    let (_, inputs) = replay("polls", "at 1s expect safe", &program("clock", "if i['now'] < 3: a['wake'] = 0.5"));
    assert_eq!(times(&inputs), "start 0, wake 0.5, wake 1.5, wake 2.5, wake 3.5");
}

#[test]
fn a_wake_up_that_is_due_comes_before_an_input_that_waited_for_the_disk() {
    let writes = "if i['type'] == 'start': a.update(wake=20, effects=[dict(type='write', data=dict(x=1))])";
    let (_, inputs) =
        replay("due", "set fsync 50ms\nat 10ms timeout S1\nat 1s expect safe", &program("clock timeout", writes));
    assert_eq!(times(&inputs), "start 0, wake 50, timeout 50");
}

#[test]
fn a_program_without_a_clock_keeps_its_timer_called_wake() {
    let sets = program("", "a['effects'] = [dict(type='set_timer', timer='wake', ms=70)]");
    assert_eq!(replay("timer", "at 100ms expect safe", &sets).1[1..], [json!({"type": "timer", "timer": "wake"})]);
}

#[test]
fn a_wrong_answer_gets_its_reason_without_escape_codes() {
    for (supports, statement, says) in [
        ("timeout", "a['wake'] = 5", "Add \"clock\" to \"supports\""),
        ("clock", "a['wake'] = 'soon'", "wake: expected a time in milliseconds"),
        ("timeout", "a['role'] = 'leader'", "1 skipped"),
        ("timeout", r"if i['type'] == 'timeout': a = dict(fatal='\033[1mstuck at x.go:7')", "S1: stuck at x.go:7"),
        ("timeout", r"a['note'] = '\033[2Jred\033]0;title\a'", "note: red\u{fffd}]0;title\u{fffd}"),
        ("", r"sys.exit('\033[31moh no')", "| oh no"),
    ] {
        let (out, _) = replay("wrong", "at 1ms timeout S1\nexpect one leader", &program(supports, statement));
        assert!(out.contains(says) && !out.contains(['\u{1b}', '\u{7}']), "{statement}: {out}");
    }
}

#[test]
fn a_program_does_not_pass_if_the_tests_cannot_choose_its_leader() {
    let students = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/students/python");
    let original = fs::read_to_string(students.join("raft.py")).expect("a program");
    let templates = Path::new(env!("CARGO_MANIFEST_DIR")).join("templates/python");
    let header = format!("import sys; sys.dont_write_bytecode = True; sys.path.append({templates:?})\n");
    let options = ["--stage", "election", "--seeds", "1..2", "--junit", "results.xml"];

    for (timer, code) in [("election", 0), ("election_timer", 1)] {
        let program = header.clone() + &original.replace("\"election\"", &format!("\"{timer}\""));
        let (answer, folder) = test("renamed", "", &options, &["-c", &program]);
        assert!(answer.code == code && answer.out.contains(" 0 failed"), "{}{}", answer.out, answer.err);
        assert_eq!(answer.err.contains("Name the election timer \"election\""), code == 1, "{}", answer.err);
        let junit = fs::read_to_string(folder.join("results.xml")).expect("the results");
        assert_eq!(junit.contains("<failure"), code == 1, "{junit}");
    }

    // This program declares the input, and ignores it.
    let (out, _) = replay("declares", "at 1ms timeout S1\nrestart S1", &program("timeout", "pass"));
    assert!(out.contains("1 test could not choose a leader"), "{out}");

    // This timer has the right name, but only counts ticks.
    let ticks = program("", "a['effects'] = [dict(type='set_timer', timer='election', ms=10)]");
    let (out, _) = replay("ticks", "at 1ms timeout S1\nrestart S1", &ticks);
    assert!(out.contains("1 test could not choose a leader"), "{out}");
}

#[test]
fn a_run_fails_if_what_it_was_asked_for_is_skipped() {
    let election = ["--stage", "election", "--random", "--seeds", "1..2"];
    let (answer, _) = test("skipped", "", &election, &[OWN_CLOCK]);
    assert_eq!(answer.code, 0, "{}{}", answer.out, answer.err);

    let (answer, _) = test("skipped", "", &[&election[..], &["--stage", "reads"]].concat(), &[OWN_CLOCK]);
    assert!(answer.out.contains("1 passed, 0 failed, 1 skipped"), "{}", answer.out);
    assert!(answer.code == 1 && answer.err.contains("the stage reads has not passed"), "{}", answer.err);

    // A leader cannot time out, so this scenario has no verdict.
    let leader = program("timeout", "a['role'] = 'leader'");
    let (answer, _) = test("skipped", "servers 1\nat 1ms timeout S1", &["--replay", "run.raft"], &["-c", &leader]);
    assert!(answer.out.contains("0 passed, 0 failed, 1 skipped: most tests were skipped"), "{}", answer.out);
    assert!(answer.code == 1 && answer.err.contains("nothing has passed"), "{}", answer.err);
}

#[test]
fn the_recording_of_a_failure_plays_with_its_wake_ups_and_log_lines() {
    let options = ["--stage", "election", "--seeds", "1..2", "--json"];
    let (answer, folder) = test("recording", "", &options, &[OWN_CLOCK, "votes-twice"]);
    let report: Value = serde_json::from_str(&answer.out).expect("JSON");
    let tests = report["stages"][0]["tests"].as_array().expect("tests");
    let failed = tests.iter().find(|test| test["result"] == "failed").expect("a failure");
    let text = fs::read_to_string(folder.join(failed["recording"].as_str().expect("a path"))).expect("a file");
    let played = recording::read(&text).expect("the programs get the recorded inputs");
    assert_eq!(failed["problem"], played.problem.expect("a problem").to_string());
    let mut trace = Trace::new();
    Run::new(Arc::new(played.scenario), &mut trace).advance(played.end, 10_000, &mut trace);
    assert!(
        trace.drain().any(|record| matches!(record.what, What::Notes(_, text) if text[1..].starts_with(" likes ")))
    );
}

#[test]
fn the_metrics_count_the_commits_of_a_program() {
    // The run commits an empty entry and two commands. The indexes of these show the empty entry, even without a log.
    for hidden in [&[][..], &["log", "log_first"]] {
        let lines = include_str!("../stored/files/answers.jsonl").lines().map(|line| {
            let mut line: Value = serde_json::from_str(line).expect("JSON");
            if let Some(Value::Object(answer)) = line.get_mut("answer") {
                answer.retain(|name, _| !hidden.contains(&name.as_str()));
            }
            line.to_string()
        });
        let played = recording::read(&lines.collect::<Vec<_>>().join("\n")).expect("a recording");
        let (run, _) = Run::played(played.scenario, 10_000);
        assert_eq!((Measure::Committed.of(run.world()), run.world().committed().0), (Some(3), 3));
    }
}

#[test]
fn a_story_has_log_lines_and_terms_but_no_opaque_data_and_no_idle_wake_ups() {
    let scenario = "servers 2\nat 0ms timeout S1\nat 120ms crash S2\nrestart S2\nexpect no leader";
    let out = test("story", scenario, &["--replay", "run.raft", "--all"], &[OWN_CLOCK]).0.out;
    let mut from_vote =
        out.lines().skip_while(|line| !line.contains(r#"S2: message from S1 {"type":"vote","term":1,"#));
    assert_eq!(from_vote.nth(1).map(str::trim), Some("| 2 likes 1"), "{out}");
    assert!(out.contains(r#"starts with state={"term":1} "#) && !out.contains("opaque"), "{out}");
    assert!(out.contains("wakes up → sends append") && !out.contains("wakes up → does nothing"), "{out}");
}

#[test]
fn log_lines_may_be_many_and_may_differ_between_two_runs() {
    let prints = r"os.write(2, b'noise\n' * 200000); print(os.getpid(), 'got', i['type'], file=sys.stderr, flush=True)";
    let (out, _) = replay("noise", "at 1ms timeout S1\nexpect one leader", &program("timeout", prints));
    let (start, timeout) = out.split_once("timer \"election\"").expect(&out);
    assert!(start.contains("got start") && timeout.contains("got timeout") && !out.contains("deterministic"), "{out}");
    assert_eq!(out.matches("| noise").count(), 2 * 19, "{out}");
}
