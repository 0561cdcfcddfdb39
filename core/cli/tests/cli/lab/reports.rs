//! The report that a student reads after a failure.

use std::fs;

use raft_core::ServerId;
use serde_json::Value;

use super::{BALLOT, Desk, HEIR, MONARCH, answer, check, place_in};

/// The steps of a run in which S3 needs a snapshot.
const LAGS: &str = "set snapshot-every 2\nat 300ms crash S3\nwrite x=1\nwrite x=2\nwrite x=3\n\
                    when C1 got ok within 3s restart S3\nexpect S3 x = 3 within 2s";

#[test]
#[ignore = "needs Go"]
fn one_mistake_is_one_short_problem_and_a_flag_or_json_has_each_failure() {
    let desk = Desk::with("one problem", MONARCH);
    let test = |options: &[&str]| {
        answer(desk.test(&["--stage", "agreement", "--seeds", "1..2"]).args(options).env("HABIT", "panic"))
    };
    let brief = test(&[]);
    check(&brief, 1, &["Problem 1: your code stops, in 2 tests", "0 passed, 2 failed"]);
    let lines: Vec<&str> = brief.out.lines().collect();
    let [.., problem, command] = lines[..] else { panic!("{}", brief.out) };
    assert!(lines.len() <= 40 && !brief.out.contains("Problem 2"), "{}", brief.out);
    let place = place_in(MONARCH, "panic");
    assert!(problem.starts_with(&format!("1. {place} in Start: S1 stops with panic: runtime error")), "{problem}");
    assert!(command.starts_with("   raftlab play raftlab-failures/") && command.ends_with(".raft --lab 'my lab'"));
    assert_eq!(test(&["--all"]).out.matches("  FAILED   ").count(), 2);
    let json = test(&["--json"]);
    let report: Value = serde_json::from_str(&json.out).expect("JSON");
    assert_eq!((json.code, &report["failed"]), (1, &2.into()));
    assert!(report["stages"][0]["tests"][2]["play"].as_str().is_some_and(|play| play.starts_with("raftlab play ")));
}

#[test]
#[ignore = "needs Go"]
fn a_report_names_the_line_in_the_words_of_the_lab() {
    let desk = Desk::with("lines", HEIR);
    let at = |habit, function| format!("\n1. {} in {function}", place_in(HEIR, habit));
    let skips = ["S3 sent index 3 on applyCh and skipped index 1", &at("skips", "deliver")];
    check(&desk.replay("skips", LAGS), 1, &skips);
    check(&desk.replay("erases", LAGS), 1, &["A save erased the snapshot at index 2", &at("erases", "save")]);
    let deaf = desk.replay("deaf", "at 300ms write x=1\nwrite x=2\nexpect S3 x = 2 within 2s");
    check(
        &deaf,
        1,
        &["S3 applied 0 of 2 entries and rejected ", "Log:[{Term:0 Text:nil} {Term:1 Text:\"C1#1 x=1\"} and 1 more]"],
    );
    let steps = "at 300ms write x=1\nafter 1s crash S1\ncrash S2\nrestart S2\nexpect S2 x = 1 within 100ms";
    let unsaved = "S2 (me=1) changes book.Log from len 1 to len 2, and does not call persist() before it crashes";
    check(&desk.replay("forgets", steps), 1, &[unsaved, &at("forgets", "Read"), "has lost book.Log len 2→len 1"]);
}

#[test]
#[ignore = "needs Go"]
fn a_delayed_handler_appears_with_its_request() {
    let desk = Desk::with("delayed", BALLOT);
    let run = desk.replay("", "servers 15\nseed 2\nat 0ms timeout S1\ntimeout S2\nat 200ms expect safe");
    let place = format!("Look at {} in BegForVote", place_in(BALLOT, "votes"));
    check(&run, 1, &["so this term can get two leaders", "'s BegForVote{Me:", &place]);
}

#[test]
#[ignore = "needs Go"]
fn a_log_whose_no_ops_are_hidden_from_the_service_is_not_judged_after_a_snapshot() {
    let raft = HEIR
        .replace("Index: r.applied", "Index: r.applied - 1")
        .replace(":= r.last(), r.book.Term", ":= r.last()-1, r.book.Term")
        .replace("{ // Snapshot", "{ index++");
    let run = Desk::with("hidden no-ops", &raft).replay("no-op", &format!("{LAGS}\nafter 3s expect no leader"));
    check(&run, 1, &["does not see the logs", "expects \"no leader\""]);
}

#[test]
#[ignore = "needs Go"]
fn the_recording_of_a_failure_has_the_fields_and_the_logs_after_a_snapshot() {
    let desk = Desk::with("fields", HEIR);
    let steps = format!("raft 1\nservers 3\n{LAGS}\nafter 200ms expect no leader\n");
    fs::write(desk.0.join("run.raft"), &steps).expect("a file");
    let play = ["run.raft", "--lab", "my lab"];
    let (_server, address) = crate::page::serve_from(desk.command(env!("CARGO_BIN_EXE_raftlab")), "play", &play);
    let page = crate::page::get(&address, "/");
    let key = page.split("data-play=\"").nth(1).and_then(|rest| rest.split('"').next()).expect("a key");
    let reply = crate::page::ask(&address, "POST /run?0", &format!("X-Raftlab: {key}\r\n"));
    let played =
        raft_sim::programs::recording::read(reply.split_once("\r\n\r\n").expect("a body").1).expect("a recording");
    let link = page.split("data-scenario=\"").nth(1).and_then(|rest| rest.split('"').next()).expect("a link");
    assert_eq!(raft_sim_engine::share_link::decode(link).expect("a link").view.at, Some(played.end));

    let mut trace = raft_sim_engine::world::event_log::Trace::new();
    let mut run = raft_sim_engine::world::run::Run::new(played.scenario.into(), &mut trace);
    while !run.is_over() && run.step(&mut trace) {}
    let log = run.world().program_report(ServerId(3)).and_then(|report| report.log.as_ref()).expect("a log");
    assert_eq!((log.first.0, log.terms.len()), (3, 1));
    let fields = &run.world().program_fields(ServerId(3)).expect("fields").fields;
    let names: Vec<&str> = fields.iter().map(|field| &*field.name).collect();
    assert_eq!(names, ["me", "commit", "applied", "book.Term", "book.Base", "book.Log", "next", "heard", "visits"]);
    assert_eq!(&*fields[5].value, "len 2: [{Term:1 Text:\"C1#2 x=2\"} {Term:1 Text:\"C1#3 x=3\"}]");
    assert_eq!(&*fields[8].value, "map[1:1]");
}
