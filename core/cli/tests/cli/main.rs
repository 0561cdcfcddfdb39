//! The command line as a person meets it: what it prints, and how it exits.

mod advice;
mod classes;
mod command_lines;
mod documents;
mod encodings;
mod exams;
mod handouts;
mod header;
mod hidden_texts;
mod input_and_output;
mod json;
mod kv_store;
#[cfg(unix)]
mod lab;
mod load;
mod logs;
mod manual;
mod names;
mod random_classes;
mod seeds;
mod sizes;
mod slides;
mod spreadsheets;
mod stories;
mod typical_mistakes;
mod why;
mod own_raft;
mod page;
#[cfg(unix)]
mod poster;
mod protocol;
#[cfg(unix)]
mod real_etcd;
#[cfg(unix)]
mod safety_rules;

use std::io::{ErrorKind, Write};
use std::process::{Command, Stdio};

struct Answer {
    code: i32,
    out: String,
    err: String,
}

fn raftlab(arguments: &[&str], input: &str) -> Answer {
    raftlab_in(concat!(env!("CARGO_MANIFEST_DIR"), "/../.."), arguments, input)
}

fn raftlab_in(folder: &str, arguments: &[&str], input: &str) -> Answer {
    let mut child = Command::new(env!("CARGO_BIN_EXE_raftlab"))
        .args(arguments)
        .current_dir(folder)
        .env_remove("PLAYGROUND_URL")
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .expect("raftlab starts");
    let written = child.stdin.take().expect("a pipe").write_all(input.as_bytes());
    // A command that refuses its arguments can end before it reads.
    assert!(matches!(written.map_err(|error| error.kind()), Ok(()) | Err(ErrorKind::BrokenPipe)));
    let output = child.wait_with_output().expect("it ends");
    Answer {
        code: output.status.code().expect("it exits by itself"),
        out: String::from_utf8(output.stdout).expect("text"),
        err: String::from_utf8(output.stderr).expect("text"),
    }
}

/// The scenarios that come with the page, those with a bug too.
fn shipped() -> Vec<String> {
    let root = concat!(env!("CARGO_MANIFEST_DIR"), "/../../");
    let of = |folder: &str| {
        let files = std::fs::read_dir(format!("{root}{folder}")).expect("the folder of scenarios");
        let names = files.map(|file| file.expect("a file").file_name().into_string().expect("a plain name"));
        names.filter(|name| name.ends_with(".raft")).map(|name| format!("{folder}/{name}")).collect::<Vec<_>>()
    };
    ["", "/bugs", "/exercises", "/fixes"].map(|folder| of(&format!("core/library/scenarios{folder}"))).concat()
}

fn file(name: &str) -> String {
    format!("core/library/scenarios/{name}.raft")
}

#[test]
fn check_passes_on_every_shipped_scenario_with_a_line_each() {
    let files = shipped();
    let mut arguments = vec!["check"];
    arguments.extend(files.iter().map(String::as_str));
    let answer = raftlab(&arguments, "");
    assert_eq!(answer.code, 0, "{}", answer.out);
    assert_eq!(answer.out.lines().filter(|line| line.starts_with("ok ")).count(), files.len());
    assert!(!answer.out.contains("\nwarning "), "{}", answer.out);
    assert!(answer.out.ends_with(&format!("{} passed, 0 failed\n", files.len())));
}

#[test]
fn a_failed_expectation_names_the_line_and_what_was_found() {
    let answer = raftlab(&["check", "-"], "raft 1\nservers 3\n\nat 100ms expect S1 is leader\n");
    assert_eq!(answer.code, 1);
    assert!(
        answer.out.contains("-:4: expected S1 is leader, but S1 is a follower in term 0 (at 100ms)"),
        "{}",
        answer.out
    );
}

#[test]
fn check_fails_for_a_violation_that_no_line_expects() {
    let broken = "raft 1\nservers 3\nbug double-vote\nat 0ms timeout S1\ntimeout S2\n";
    let unexpected = "FAILED  -: Election Safety is violated: S1 and S2 are both leaders of term 1. \
                      If the scenario is about this, add: expect violated election-safety (at ";
    for (lines, code, says) in [
        ("after 1s note The end.", 1, unexpected),
        // It judges the moment at which it stands, and the violation comes later.
        ("expect safe\nafter 1s note The end.", 1, unexpected),
        ("after 1s expect safe", 1, "expected safe, but"),
        ("after 1s expect violated election-safety", 0, "ok "),
        ("when violated election-safety within 1s note Two leaders.", 0, "ok "),
        ("goal violated election-safety within 5s\nafter 1s note The end.", 0, "ok "),
    ] {
        let text = match lines.starts_with("goal") {
            true => broken.replace("bug", &format!("{}\nbug", lines.lines().next().expect("a goal"))),
            false => format!("{broken}{lines}\n"),
        };
        let answer = raftlab(&["check", "-"], &text);
        assert!(answer.code == code && answer.out.contains(says), "{lines}: {}", answer.out);
    }
}

#[test]
fn check_takes_a_lesson_with_all_its_runs() {
    let lesson = concat!(env!("CARGO_MANIFEST_DIR"), "/../../www/course/lessons/copies.raft");
    assert_eq!(raftlab(&["check", lesson], "").code, 0);
    assert!(raftlab(&["why", lesson, "leader"], "").err.contains("make this a lesson"));
    let wrong = concat!(env!("CARGO_TARGET_TMPDIR"), "/wrong-lesson.raft");
    let text = "raft 1\nonly 1 at 5ms stop One.\nswitch Again\nonly 2 at 5ms stop Two.\nexpect leader\n";
    std::fs::write(wrong, text).expect("a file");
    let Answer { code, out, .. } = raftlab(&["check", wrong], "");
    assert!(code == 1 && out.contains(":5: expected leader") && out.contains(":2: this stop has no claim"), "{out}");
}

/// Clients are told what no order of their requests explains, and no other safety property is violated.
#[test]
fn check_fails_for_lost_linearizability() {
    let file = std::fs::read_to_string(concat!(
        env!("CARGO_MANIFEST_DIR"),
        "/../../core/library/scenarios/bugs/read-without-quorum.raft"
    ));
    let text = file.expect("a scenario");
    let silent: String =
        text.lines().filter(|line| !line.starts_with("expect violated")).map(|line| format!("{line}\n")).collect();
    let answer = raftlab(&["check", "-"], &silent);
    assert!(answer.code == 1 && answer.out.contains("add: expect violated linearizability"), "{}", answer.out);
}

#[test]
fn check_warns_of_late_steps_and_of_settings_without_a_stable_leader() {
    for (text, code, warning, told) in [
        (
            "when leader write x=1\nat 10ms write x=2",
            0,
            "warning -:3: the step at 10ms happens at ",
            "The next step is late: it was planned for 10ms, and the step before it took longer.",
        ),
        (
            "set election-timeout 1s\nafter 10s expect leader",
            1,
            "Use a range: set election-timeout 1s..2s.",
            "warning: All servers have the same election timeout (1s)",
        ),
    ] {
        let text = format!("raft 1\n{text}\n");
        let answer = raftlab(&["check", "-"], &text);
        assert!(answer.code == code && answer.out.contains(warning), "{text}: {}", answer.out);
        let answer = raftlab(&["run", "-"], &text);
        assert!(answer.out.contains(told), "{}", answer.out);
    }
}

#[test]
fn a_step_that_cannot_be_done_fails_and_says_why() {
    let answer = raftlab(&["check", "-"], "raft 1\nat 10ms restart S1\n");
    assert_eq!(answer.code, 1);
    assert!(answer.out.contains("-:2: the action is not possible: S1 is already up"), "{}", answer.out);
}

#[test]
fn a_single_step_is_counted_in_the_singular() {
    let answer = raftlab(&["check", "-"], "raft 1\nat 0ms crash S1\n");
    assert!(answer.out.contains(": 1 step, 1 event, "), "{}", answer.out);
}

#[test]
fn a_when_that_never_comes_fails_in_its_time() {
    let answer = raftlab(&["check", "-"], "raft 1\nset loss 100%\nwhen leader within 3s\nnote never\n");
    assert_eq!(answer.code, 1);
    assert!(answer.out.contains("-:3: waited 3s for leader, but there is no leader (at 3s)"), "{}", answer.out);
}

#[test]
fn unreadable_input_is_exit_code_2_and_names_place_and_word() {
    let answer = raftlab(&["check", "-"], "raft 1\nat 0ms crsh S1\n");
    assert_eq!(answer.code, 2);
    assert!(answer.out.contains(r#"-:2:8: unknown action "crsh"; did you mean "crash"?"#), "{}", answer.out);
    let answer = raftlab(&["check", "no-such-file.raft"], "");
    assert_eq!(answer.code, 2);
    assert!(answer.out.contains("no-such-file.raft"), "{}", answer.out);
}

#[test]
fn a_wrong_command_line_gets_a_short_answer_with_the_nearest_word_and_the_usage() {
    for (arguments, nearest, usage) in [
        (&["xplore"][..], "'explore'", "Usage: raftlab [OPTIONS] [COMMAND]"),
        (&["explore", "--sedes", "0..4"], "'--seeds'", "Usage: raftlab explore --seeds <A..B>"),
        (&["--utnil", "5s", "run", "-"], "'--until'", "Usage: raftlab [OPTIONS] [COMMAND]"),
    ] {
        let answer = raftlab(arguments, "");
        assert_eq!((answer.code, answer.out.as_str()), (2, ""), "{arguments:?}");
        assert!(answer.err.contains(nearest) && answer.err.contains(usage), "{}", answer.err);
        assert!(answer.err.lines().count() < 9, "{}", answer.err);
    }
}

#[test]
fn help_and_version_succeed() {
    for arguments in [&[][..], &["help"], &["--help"]] {
        let answer = raftlab(arguments, "");
        assert!(
            answer.code == 0 && answer.out.contains("Usage: raftlab [OPTIONS] [COMMAND]"),
            "{arguments:?}: {}",
            answer.out
        );
    }
    let version = format!("raftlab {}\n", env!("CARGO_PKG_VERSION"));
    for arguments in [&["--version"][..], &["run", "--version"]] {
        assert_eq!(raftlab(arguments, "").out, version, "{arguments:?}");
    }
}

#[test]
fn the_manual_and_the_completions_know_every_command_and_option() {
    let manual = raftlab(&["man"], "").out;
    for part in [".SH \"RAFTLAB EXPLORE\"", "\\-\\-until\\-true", ".SS \"QUESTIONS\"", ".SH \"EXIT CODES\""] {
        assert!(manual.contains(part), "{part}: {manual}");
    }
    for shell in ["bash", "elvish", "fish", "powershell", "zsh"] {
        assert!(raftlab(&["completions", shell], "").out.contains("until-true"), "{shell}");
    }
    assert!(raftlab(&["completions", "bash"], "").out.contains("no-uptodate-check"), "names of bugs are completed");
}

#[test]
#[ignore = "long: each scenario of the library"]
fn format_is_canonical_and_link_and_text_are_inverse() {
    for file in shipped() {
        let canonical = raftlab(&["format", &file], "").out;
        assert_eq!(raftlab(&["format", "-"], &canonical).out, canonical);
        let link = raftlab(&["link", &file], "").out;
        assert!(link.starts_with("#s2."), "{link}");
        assert_eq!(raftlab(&["text", link.trim()], "").out, canonical);
    }
}

#[test]
fn run_tells_the_story_and_its_state() {
    let story = raftlab(&["run", &file("leader-crash")], "");
    assert_eq!(story.code, 0);
    assert!(story.out.contains("S3 crashes. All its disk writes were complete."), "{}", story.out);
    assert!(!story.out.contains("heartbeat to S1 arrives"));
    assert!(raftlab(&["run", "--all", &file("leader-crash")], "").out.contains("heartbeat to S1 arrives"));
    let state = raftlab(&["run", "--state", "--until", "1s", &file("leader-crash")], "").out;
    let state: serde_json::Value = serde_json::from_str(&state).expect("JSON");
    assert_eq!(state["t"], 1_000_000);
    assert_eq!(state["servers"].as_array().map(Vec::len), Some(5));
    assert_eq!(state["servers"][2]["role"], "down");
    assert_eq!(state["violations"], serde_json::json!([]));
    assert_eq!(state["warning"], serde_json::Value::Null);
    assert!(state["inFlight"].is_u64() && state["digest"].is_string() && state["playing"] == false);
}

#[test]
fn a_link_with_a_moment_carries_the_digest_there() {
    let link = raftlab(&["link", "--at", "1s", &file("leader-crash")], "").out;
    let state = raftlab(&["run", "--state", link.trim()], "").out;
    let state: serde_json::Value = serde_json::from_str(&state).expect("JSON");
    assert_eq!(state["t"], 1_000_000);
    assert!(link.contains(state["digest"].as_str().expect("a digest")), "{link}");
}

#[test]
fn metrics_are_json_with_a_stable_order_and_exact_numbers() {
    let answer = raftlab(&["run", "-", "--metrics", "--until", "2s"], MEASURED);
    assert_eq!(answer.code, 0, "{}", answer.err);
    let start = r#"{"from":0,"to":2000000,"campaigns":1,"elections":{"count":1,"min":"#;
    assert!(answer.out.starts_with(start), "{}", answer.out);
    let report: serde_json::Value = serde_json::from_str(&answer.out).expect("JSON");
    // The no-op and two writes: out and back takes 10 ms each way, and nothing else takes time.
    assert_eq!(report["commits"]["count"], 3);
    assert_eq!((&report["commits"]["min"], &report["commits"]["max"]), (&20_000.into(), &20_000.into()));
    assert_eq!(report["answers"]["count"], 2);
    assert_eq!(report["servers"][2]["entries"], 3);
    assert_eq!(report["missedHeartbeats"], 0);
    let committed: u64 =
        report["series"].as_array().expect("a list").iter().filter_map(|c| c["committed"].as_u64()).sum();
    assert_eq!(committed, 3);
    let again = raftlab(&["run", "-", "--metrics", "--until", "2s"], MEASURED);
    assert_eq!(again.out, answer.out);
}

#[test]
fn a_stall_and_its_cause_are_reported_once() {
    let slow = "raft 1\nservers 3\nset latency 400ms\nset election-timeout 150ms..300ms\n";
    let answer = raftlab(&["run", "-", "--until", "9s"], slow);
    let warnings: Vec<&str> = answer.out.lines().filter(|line| line.contains("warning: ")).collect();
    let [cause, stall] = warnings[..] else { panic!("{warnings:?}") };
    assert!(cause.contains("A message takes 400ms or longer"), "{cause}");
    assert!(
        stall.contains("No leader for ") && stall.ends_with(", although S1, S2 and S3 are up and connected."),
        "{stall}"
    );
    let state: serde_json::Value =
        serde_json::from_str(&raftlab(&["run", "-", "--until", "9s", "--state"], slow).out).expect("JSON");
    let warning = &state["warning"];
    assert_eq!((&warning["what"], &warning["since"]), (&"no-leader".into(), &0.into()));
    assert_eq!(warning["connected"], serde_json::json!(["S1", "S2", "S3"]));
}

#[test]
fn metrics_can_be_of_a_part_of_a_run() {
    let answer = raftlab(&["run", "-", "--metrics", "--from", "1500ms", "--until", "3s"], MEASURED);
    let report: serde_json::Value = serde_json::from_str(&answer.out).expect("JSON");
    assert_eq!((&report["from"], &report["to"]), (&1_500_000.into(), &3_000_000.into()));
    assert_eq!((&report["elections"]["count"], &report["commits"]["count"]), (&0.into(), &0.into()));
    assert_eq!(report["leaderless"], 0);
}

#[test]
fn at_15_000_writes_a_second_and_1_ms_links_99_of_100_commits_take_less_than_5_ms() {
    let scenario = "raft 1\nservers 5\nset latency 1ms\nset load 15000/s\nat 0ms timeout S1\n";
    let answer = raftlab(&["run", "-", "--metrics", "--from", "500ms", "--until", "1500ms"], scenario);
    let report: serde_json::Value = serde_json::from_str(&answer.out).expect("JSON");
    assert_eq!((&report["loadTaken"], &report["loadRefused"]), (&15_000.into(), &0.into()));
    assert!(report["commits"]["p99"].as_u64().expect("a number") < 5_000, "{}", report["commits"]);
    assert!(report["commits"]["count"].as_u64().expect("a number") >= 14_900);
}

#[test]
fn explore_hands_back_a_scenario_that_check_passes() {
    let answer = raftlab(&["explore", "--bug", "no-uptodate-check", "--seeds", "0..20", "--jobs", "2"], "");
    assert_eq!(answer.code, 1, "{}{}", answer.out, answer.err);
    assert!(
        answer.out.contains("\nbug no-uptodate-check\n") && answer.out.contains("expect violated"),
        "{}",
        answer.out
    );
    let checked = raftlab(&["check", "-"], &answer.out);
    assert_eq!(checked.code, 0, "{}", checked.out);
}

#[test]
#[ignore = "long: searches with the explorer"]
fn the_lowest_seed_that_finds_something_counts_however_many_threads_there_are() {
    let scenario = |jobs: &str| {
        let bug = ["explore", "--json", "--seeds", "0..40", "--each", "100k", "--bug", "commit-clamped-to-own-last"];
        let answer = raftlab(&[&bug[..], &["--jobs", jobs]].concat(), "");
        let report: serde_json::Value = serde_json::from_str(&answer.out).expect("JSON");
        (report["found"]["seed"].clone(), report["found"]["scenario"].clone())
    };
    let one = scenario("1");
    assert!(one.0.is_u64(), "it is found");
    assert_eq!(one, scenario("3"));
}

#[test]
fn explore_says_that_there_is_none_and_what_it_took() {
    let answer = raftlab(&["explore", "--seeds", "3..5", "--each", "20k", "--budget", "1 crash"], "");
    assert_eq!(answer.code, 0, "{}", answer.out);
    assert!(answer.out.starts_with("no schedule found: ") && answer.out.contains(" events/s"), "{}", answer.out);
}

#[test]
#[ignore = "long: searches with the explorer"]
fn with_every_rule_on_three_million_events_break_nothing() {
    let answer = raftlab(&["explore", "--events", "3M", "--jobs", "2"], "");
    assert_eq!(answer.code, 0, "{}{}", answer.out, answer.err);
    println!("{}", answer.out);
}

#[test]
fn a_time_box_ends_a_search_that_would_not_end() {
    for limit in ["--time", "--cpu"] {
        let answer = raftlab(&["explore", "--seeds", "0..1000000000", "--jobs", "2", limit, "50ms", "--json"], "");
        assert_eq!(answer.code, 0, "{limit}: {}{}", answer.out, answer.err);
        let report: serde_json::Value = serde_json::from_str(&answer.out).expect("JSON");
        assert!(report["events"].as_u64().is_some_and(|events| events > 0), "{limit}: it has begun: {report}");
        assert!(report["found"].is_null() && report["seeds"].as_u64().is_some_and(|seeds| seeds < 1_000_000));
    }
}

#[test]
#[ignore = "long: a search for each rule"]
fn a_table_has_a_row_for_each_rule_and_says_how_many_were_found() {
    let answer = raftlab(&["explore", "--table", "--seeds", "0..1", "--each", "2k"], "");
    assert_eq!(answer.code, 0, "{}", answer.err);
    let rows: Vec<&str> = answer.out.lines().filter(|line| line.starts_with("| `")).collect();
    let found = rows.iter().filter(|row| !row.contains("| not found |")).count();
    assert_eq!(answer.out.lines().last(), Some(&*format!("{found} of {} found.", rows.len())), "{}", answer.out);
    assert!(found > 0 && found < rows.len() && answer.out.contains("\n| `double-vote` | election-safety | 0 |"));
}

#[test]
fn explore_goes_on_from_a_file_and_looks_for_what_is_wanted() {
    let wanted = ["explore", "--from", "-", "--goal", "S2 is leader and S2 term = 2", "--seeds", "0..4"];
    let answer = raftlab(&wanted, "raft 1\nservers 3\nset network manual\nat 0ms timeout S1\n");
    assert_eq!(answer.code, 1, "{}{}", answer.out, answer.err);
    assert!(answer.out.contains("\nat 0ms timeout S1\n"), "{}", answer.out);
    assert_eq!(raftlab(&["check", "-"], &answer.out).code, 0);
}

#[test]
fn a_rule_is_compared_with_the_papers_and_fails_in_a_run() {
    let answer = raftlab(&["rule", "up-to-date = true", "--time", "60s"], "");
    assert_eq!(answer.code, 1, "{}{}", answer.out, answer.err);
    assert!(
        answer.out.contains("This rule is weaker than the paper's. For candidate = 1@1, voter = 2@1"),
        "{}",
        answer.out
    );
    let checked = raftlab(&["check", "-"], &answer.out);
    assert_eq!(checked.code, 0, "{}{}", answer.out, checked.out);

    let strict = raftlab(&["rule", "majority = voters"], "");
    assert_eq!(strict.code, 1, "{}{}", strict.out, strict.err);
    assert!(strict.out.contains("# The cluster does not reach the goal of this run.\nraft 1\n"), "{}", strict.out);

    let same = raftlab(&["rule", "rule majority = (voters + 2) / 2"], "");
    assert_eq!((same.code, same.out.lines().count()), (0, 2), "{}", same.out);
    assert!(raftlab(&["rule"], "").out.contains("majority = voters / 2 + 1\n"));
    for (typed, answer) in [("up_to_date = true", "did you mean \"up-to-date\"?"), ("majority : 2", "expected \"=\"")] {
        let wrong = raftlab(&["rule", typed], "");
        assert!(wrong.code == 2 && wrong.err.contains(answer), "{}", wrong.err);
    }
    let slip = raftlab(&["rule", "majority = voter"], "");
    assert_eq!((slip.code, &*slip.err), (2, "1:12: expected \"voters\", found \"voter\"; did you mean \"voters\"?\n"));
}

#[test]
fn explore_names_a_slip() {
    let slips: [(&[&str], &str); 7] = [
        (&["--bug", "no-such-bug"], "no-such-bug"),
        (&["--budget", "2 crushes"], "crushes"),
        (&["--seeds", "7..3"], "7..3"),
        (&["--events", "many"], "many"),
        (&["--goal", "S9 is leader"], "S9"),
        (&["--merge", "core/library/scenarios/figure-8.raft"], "figure-8.raft"),
        (&["--from", &file("bugs/commit-old-term")], "leader-completeness is already violated at"),
    ];
    let leads = ["explore", "--from", &file("bugs/commit-old-term"), "--goal", "S1 is leader or S2 is leader"];
    assert_eq!(raftlab(&leads, "").code, 1, "something else may be looked for there");
    for (arguments, word) in slips {
        let answer = raftlab(&[&["explore"], arguments].concat(), "");
        assert_eq!(answer.code, 2, "{arguments:?}: {}", answer.out);
        assert!(answer.err.contains(word), "{arguments:?}: {}", answer.err);
    }
}

#[test]
#[ignore = "long: several searches"]
fn results_of_several_machines_are_merged() {
    let folder = std::env::temp_dir().join(format!("raftlab-merge-{}", std::process::id()));
    std::fs::create_dir_all(&folder).expect("a folder");
    let part = |name: &str, seeds: &str, bug: &[&str]| {
        let common = ["explore", "--json", "--each", "50k", "--seeds", seeds];
        let answer = raftlab(&[&common[..], bug].concat(), "");
        let file = folder.join(name);
        std::fs::write(&file, &answer.out).expect("a file");
        (file.display().to_string(), serde_json::from_str::<serde_json::Value>(&answer.out).expect("JSON"))
    };
    let (none, first) = part("a.json", "0..2", &[]);
    let (some, second) = part("b.json", "2..30", &["--bug", "double-vote"]);
    let answer = raftlab(&["explore", "--merge", "--json", &none, &some], "");
    let merged: serde_json::Value = serde_json::from_str(&answer.out).expect("JSON");
    let sum = |name: &str| first[name].as_u64().expect("a number") + second[name].as_u64().expect("a number");
    assert_eq!((answer.code, &merged["found"]), (1, &second["found"]));
    assert_eq!(
        [merged["events"].as_u64(), merged["seeds"].as_u64()].map(Option::unwrap_or_default),
        [sum("events"), sum("seeds")]
    );
    assert_eq!(raftlab(&["explore", "--merge", &none], "").code, 0);
    std::fs::remove_dir_all(&folder).expect("the folder goes");
}

/// Three servers whose messages take exactly 10 ms.
const MEASURED: &str = "raft 1\nservers 3\nset latency 10ms\nat 0ms timeout S1\nat 500ms write x=1\nat 1s write x=2\n";

/// S1's entry is on S2 too, but nobody has told it; then S1 crashes, and S3 stands.
const CRASHED: &str = "raft 1\nservers 3\nset network manual\nat 0ms\n  timeout S1\n  settle\n  write x=1\n  \
                       deliver S1->S2 append\nat 10ms\n  crash S1\n  timeout S3\n  deliver S3->S2 vote\n";

#[test]
fn why_gives_facts_with_their_events_and_what_it_would_take() {
    let answer = raftlab(&["why", "-", "why is nobody leader?"], CRASHED);
    assert_eq!(answer.code, 0, "{}", answer.err);
    assert_eq!(answer.out, NOBODY_LEADS);
}

const NOBODY_LEADS: &str = "\
Why is there no leader? (at 10.000 ms)
  No server leads: the leader S1 crashed, and S3 lacks votes because the log of S3 is too old for S2, and S1 is down. · §5.2
History
    0.000 ms  S1 starts an election for term 1 and votes for itself: the election timer expired.
    0.000 ms  S1 becomes the leader of term 1 with votes from S1 and S2.
    0.000 ms  C1 sends x=1 to S1.
   10.000 ms  S1 crashes.
   10.000 ms  S3 starts an election for term 2 and votes for itself: the election timer expired.
Facts
  No candidate has enough votes yet.
  S1 is down.  (event 2, 10.000 ms)
  S1 was the leader of term 1 until it crashed. · §5.2  (event 2, 10.000 ms)
  Voters that are up: 2 of 3 (S2 and S3). A majority is 2. · §5.2
  S3 is a candidate in term 2. · §5.2  (event 2, 10.000 ms)
  Voters that voted for the candidate: 1 of 3 (S3). A majority is 2. · §5.2
  S3's vote request to S1 is held.
  S2 rejected S3's vote request: S2's log (last entry 2@1) is more up-to-date than the log that the candidate reports (last entry 1@1). · §5.4.1  (event 2, 10.000 ms)
  S2's election timer expires in 152 ms, unless a leader sends a message first. · §5.2
What would it take? 3 steps achieve this:
  1. S2's election timer expires.  [timeout S2]
  2. S2's vote request arrives at S3.  [deliver S2->S3 vote #1]
  3. S3's vote reply arrives at S2.  [deliver S3->S2 vote-reply #1]
";

#[test]
fn why_answers_in_json_at_a_moment() {
    let answer =
        raftlab(&["why", "-", "why", "is", "entry", "2", "not", "committed", "--at", "5ms", "--json"], CRASHED);
    let told: serde_json::Value = serde_json::from_str(&answer.out).expect("JSON");
    assert_eq!((&told["so"], &told["at_us"]), (&true.into(), &5_000.into()));
    assert_eq!(told["takes"][0]["script"], "deliver S2->S1 append-reply #1");
    assert_eq!(told["reasons"][0]["section"], "§5.3");
}

#[test]
fn why_explains_leaders_and_entries_and_corrects_a_wrong_assumption() {
    for (question, is_so, reason) in [
        ("why is S1 the leader?", true, "S1 leads term 1, because S1 and S2 voted for it."),
        ("why is S2 the leader?", false, "S2 follows S1"),
        ("why is entry 1 committed?", true, "Entry 1 is committed: S1 counted 2 of 3 copies"),
        ("why is entry 9 committed?", false, "No log has an entry at index 9."),
        ("what happened to entry 2@1?", true, "Entry 2 is safe on a majority, but the leader S1 does not know"),
    ] {
        let answer = raftlab(&["why", "-", question, "--at", "5ms", "--json"], CRASHED);
        let told: serde_json::Value = serde_json::from_str(&answer.out).expect("JSON");
        assert_eq!(told["so"], is_so, "{question}");
        assert!(told["answer"]["text"].as_str().is_some_and(|text| text.starts_with(reason)), "{told}");
    }
    assert!(raftlab(&["why", "-", "what happened to entry 2@x"], CRASHED).err.contains("entry 2@1?"));
}

const OVERLOADED: &str = "raft 1\nservers 3\nset latency 10ms\nset batch 1\nset load 100/s\n";

const SLOW_WRITES: &str = "\
Why are writes slow? (at 0.000 ms)
  The cluster commits 50 of 100 writes/s, because stop-and-wait sends only 1 entry per round trip.
  At 1 entry per round trip of 20 ms, that is 50 per second.
  With unlimited pipelining, all writes would commit.
  Measured from 5.0 s to 10.0 s, by playing ahead without further steps.
  The same run, continued with one change:
    Change                    writes/s  write latency
    No change                       50  keeps growing
    Pipelined                      100          20 ms  [set replication pipelined]
    8 entries per message          100          23 ms  [set batch 8]
    Half the network latency       100          12 ms  [set latency 5ms]
  Tried alone, without a clear gain: heartbeat interval and another leader.
";

#[test]
fn why_tries_changes_on_a_slow_cluster() {
    let ask = ["why", "-", "why", "are", "writes", "slow?", "--json"];
    assert_eq!(raftlab(&ask[..6], OVERLOADED).out, SLOW_WRITES);
    let told: serde_json::Value = serde_json::from_str(&raftlab(&ask, OVERLOADED).out).expect("JSON");
    assert_eq!((&told["keeps_up"], &told["figures"]["writes_per_second"]), (&false.into(), &50.0.into()));
    assert_eq!(told["changes"][0]["script"][0], "set replication pipelined");
    assert_eq!(told["causes"], serde_json::json!(["limits"]));
    assert_eq!((&told["continues_run"], &told["changes"][0]["replayed"]), (&true.into(), &false.into()));
    let cured = told["changes"][0]["scenario"].as_str().expect("a scenario");
    assert!(raftlab(&ask[..6], cured).out.contains("keeps up with 100 writes/s"), "{cured}");
    let idle = raftlab(&ask, MEASURED);
    assert!(
        idle.code == 2 && idle.err.contains("no load at 1000.000 ms") && idle.err.contains("set load"),
        "{}",
        idle.err
    );
}

#[test]
fn why_says_what_can_be_asked() {
    let answer = raftlab(&["why", "-", "why is it so"], CRASHED);
    assert_eq!(answer.code, 2);
    assert!(answer.err.contains("why is entry 4 not committed?"), "{}", answer.err);
    assert!(answer.err.contains("why are writes slow?"), "{}", answer.err);
    assert!(raftlab(&["why", "-", "why is S7 not leader"], CRASHED).err.contains("there is no server S7"));
}

const EXERCISE: &str = "core/library/scenarios/exercises/two-leaders.raft";

#[test]
fn grade_gives_every_link_a_verdict_and_a_reason() {
    let handed_in = handed_in();
    let links: Vec<&str> = handed_in.iter().map(|(link, _)| link.as_str()).collect();
    let answer = raftlab(&[&["grade", EXERCISE], &links[..]].concat(), "");
    assert_eq!((answer.code, answer.err.as_str()), (1, ""));
    let lines: Vec<&str> = answer.out.lines().collect();
    assert_eq!(lines.len(), links.len() + 1);
    for ((_, expected), line) in handed_in.iter().zip(&lines) {
        let (word, reason) = expected.split_once(": ").expect("a verdict and its reason");
        assert!(line.starts_with(word) && line.ends_with(reason), "{line}, not {expected}");
    }
    let solved = raftlab(&["grade", EXERCISE, links[0]], "");
    assert_eq!((solved.code, solved.out.lines().last()), (0, Some("1 of 1 solved")));
}

#[test]
fn grade_takes_a_class_from_a_file_and_writes_a_table() {
    let links: Vec<String> = handed_in().into_iter().map(|(link, _)| link).collect();
    let class =
        format!("Ada Example,{}\n\n=HYPERLINK(\"x\");{}\n{}\n\u{1b}[31m nonsense\n", links[0], links[0], links[2]);
    let answer = raftlab(&["grade", "--csv", EXERCISE, "-"], &class);
    let lines: Vec<&str> = answer.out.lines().collect();
    assert_eq!(lines[0], "\u{FEFF}number,name,verdict,solved_at_us,reason,same_run_as,text");
    assert!(lines[1].starts_with("1,Ada Example,solved,463895,at 463.895ms"), "{}", lines[1]);
    assert!(lines[2].starts_with("2,\"'=HYPERLINK(\"\"x\"\")\",solved,"), "{}", lines[2]);
    assert!(lines[3].starts_with("3,,other-run,,"), "{}", lines[3]);
    assert!(lines[4].starts_with("4,\"[31m nonsense\",,,") && !answer.out.contains('\u{1b}'), "{}", lines[4]);
    assert_eq!((answer.code, lines.len()), (1, 5));

    let text = raftlab(&["grade", EXERCISE, "-"], &class).out;
    assert!(text.contains("4:  nonsense\n2 of 3 solved\n"), "{text}");
}

#[test]
fn grade_wants_an_exercise_and_takes_a_text_as_a_solution() {
    let answer = raftlab(&["grade", "core/library/scenarios/figure-8.raft", "#s1.x"], "");
    assert_eq!(answer.code, 2);
    assert!(answer.err.contains("no exercise: it has no line `goal …`"), "{}", answer.err);
    let answer = raftlab(&["grade", EXERCISE, EXERCISE], "");
    assert!(answer.code == 1 && answer.out.starts_with("not-reached 1:"), "{}", answer.out);
}

/// Returns the submissions for an exercise, each with its verdict.
fn handed_in() -> Vec<(String, String)> {
    let file = concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests/exercises/two-leaders.txt");
    let text = std::fs::read_to_string(file).expect("the links");
    let lines: Vec<String> = text.lines().map(String::from).collect();
    lines.chunks(2).map(|pair| (pair[0].clone(), pair[1].clone())).collect()
}

#[test]
fn export_writes_every_format_of_a_stretch() {
    let story = file("leader-crash");
    let export = |arguments: &[&str]| raftlab(&[&["export", &story], arguments].concat(), "");
    for (arguments, start, has) in [
        (&["--as", "mermaid"][..], "sequenceDiagram\n    title ", "->>"),
        (&["--as", "plantuml"], "@startuml\n", "@enduml"),
        (&["--as", "shiviz"], "S", "{\"S"),
        (&["--as", "transcript"], " ", "starts an election"),
        (&["--as", "trace"], "{\"t\":", "\"event\":\"leader\""),
        (&["--as", "report"], "<!doctype html>", "<h2>"),
        (&["--as", "svg"], "<svg xmlns=", "space-time diagram"),
        (&["--as", "svg", "--view", "log", "--to", "400ms"], "<svg xmlns=", "logs at 400 ms"),
        (&["--as", "svg", "--view", "ring", "--to", "400ms"], "<svg xmlns=", "the cluster at 400 ms"),
        (&["--as", "svg", "--view", "rows", "--to", "400ms"], "<svg xmlns=", "the cluster and its logs at 400 ms"),
        (&["--as", "svg", "--view", "moving-rows"], "<svg xmlns=", ">committed, not yet known to all</text>"),
        (&["--as", "svg", "--view", "history"], "<svg xmlns=", ">done</text>"),
        (&["--as", "svg", "--view", "metrics"], "<svg xmlns=", ">entries committed</text>"),
        (&["--as", "svg", "--view", "moving", "--slower", "10"], "<svg xmlns=", "prefers-reduced-motion"),
    ] {
        let answer = export(arguments);
        assert_eq!((answer.code, answer.err.as_str()), (0, ""), "{arguments:?}");
        assert!(answer.out.starts_with(start) && answer.out.contains(has), "{arguments:?}: {:.300}", answer.out);
    }
    let folder = std::env::temp_dir().join(format!("raftlab-frames-{}", std::process::id()));
    let out = folder.display().to_string();
    let answer = export(&["--as", "frames", "--to", "40ms", "--slower", "8", "--out", &out]);
    assert_eq!((answer.code, answer.out.as_str()), (0, "5 pictures, each to be shown for 80 ms\n"), "{}", answer.err);
    assert!(
        (0..5)
            .all(|n| std::fs::read_to_string(folder.join(format!("{n:03}.svg"))).is_ok_and(|s| s.starts_with("<svg")))
    );
    std::fs::remove_dir_all(&folder).expect("it was made here");
    assert!(export(&["--as", "frames"]).err.contains("--out <FOLDER>"));
    let json: serde_json::Value =
        serde_json::from_str(&export(&["--as", "json", "--from", "100ms", "--to", "500ms"]).out).expect("JSON");
    assert_eq!(
        (&json["fromUs"], &json["toUs"], &json["state"]["t"]),
        (&100_000.into(), &500_000.into(), &500_000.into())
    );
    assert!(json["events"].as_array().is_some_and(|all| all.iter().all(|event| event["t"].as_u64() >= Some(100_000))));
    assert!(export(&[]).err.contains("--as <FORMAT>") && export(&["--as", "gif"]).err.contains("mermaid"));
    assert_eq!(export(&["--as", "svg", "--view", "x"]).code, 2);
}

/// The scenario of the picture has the command in a comment. `UPDATE=1` rewrites the picture.
#[test]
fn the_animation_in_the_manual_is_what_its_command_draws() {
    let command =
        include_str!("../../../../docs/playground.raft").lines().find_map(|line| line.strip_prefix("# raftlab "));
    let (command, file) = command.and_then(|command| command.split_once(" --out ")).expect("a command with a file");
    let mut answer = raftlab(&command.split(' ').collect::<Vec<_>>(), "");
    // A build with a public URL starts the picture's link with it, but the manual's picture belongs to no host.
    if let Some(url) = option_env!("PLAYGROUND_URL") {
        answer.out = answer.out.replacen(url, "", 1);
    }
    let file = format!("{}/../../{file}", env!("CARGO_MANIFEST_DIR"));
    if std::env::var_os("UPDATE").is_some() {
        std::fs::write(&file, &answer.out).expect("the picture can be written");
    }
    assert!(
        std::fs::read_to_string(&file).is_ok_and(|text| text == answer.out),
        "UPDATE=1 rewrites it. {}",
        answer.err
    );
    assert_eq!(raftlab(&["check", "docs/playground.raft"], "").code, 0, "its texts are true");
}

#[test]
fn find_names_the_cause_that_two_lines_show_and_quotes_the_first() {
    let log = "starting\nVotes needed: 3\x07!\nfailed to make requestVote RPC: no route to host";
    let out = raftlab(&["find", "--limit", "1", log], "").out;
    assert!(out.starts_with("The log says: a candidate has four or five voters in its list"), "{out}");
    assert!(out.contains("a voter.\n  line 2: Votes needed: 3 !\n"), "{out}");
}

#[test]
fn find_and_trace_give_the_same_separate_parts_of_an_answer() {
    let log = "a1 became follower at term 2\netcdmain: member a1 has already been bootstrapped\n";
    let parts = ["that wrote the line", "Possible causes:", "Read-only checks:", "https://etcd.io", "#demo=wiped-disk"];
    for (command, pointer) in [("find", "/0/problem"), ("trace", "/knownProblems/0")] {
        let out = raftlab(&[command, "-"], log).out;
        assert!(parts.map(|part| out.find(part).expect(&out)).is_sorted(), "{out}");
        let json: serde_json::Value = serde_json::from_str(&raftlab(&[command, "--json", "-"], log).out).expect("JSON");
        for field in ["text", "about", "causes/0", "checks/0", "scenario", "recoveryGuides/0"] {
            let part = json.pointer(&format!("{pointer}/{field}")).and_then(|part| part.as_str()).expect(field);
            assert!(out.contains(part), "{part}");
        }
    }
}

#[test]
fn find_quotes_the_innermost_error_of_a_long_line() {
    let log = format!("starting\nlevel=fatal {}the moon is full", "ä step failed: ".repeat(60));
    let out = raftlab(&["find", &log], "").out;
    assert!(out.contains("line 2: level=fatal ä") && out.contains('…') && out.contains("the moon is full\n"), "{out}");
}

#[test]
fn find_reads_a_whole_log_from_standard_input_and_puts_ended_trouble_last() {
    let log = format!("vault is sealed\n[INFO] vault is unsealed\n{}No cluster leader\n", "a request\n".repeat(20_000));
    let out = raftlab(&["find", "-"], &log).out;
    assert!(out.starts_with("The log says: a server knows no leader.") && out.contains("line 20003: "), "{out}");
    assert!(out.contains("is sealed, but later lines suggest that this has ended."), "{out}");
}

#[test]
fn trace_says_which_check_an_excerpt_without_terms_gets() {
    let Answer { code, out, err } = raftlab(&["trace", "-"], "etcd: slow fdatasync\n");
    assert!(out.starts_with("-:1: a write to disk took too long"), "{out}");
    assert!(code == 2 && err.contains("has known problems, but the rules of Raft were not checked"), "{err}");
}

#[test]
fn a_new_cluster_is_forced_also_after_the_loss_of_entries_that_a_snapshot_has() {
    let scenario = "raft 1\nservers 3\nset snapshot-margin 5\nat 0ms timeout S1\nat 200ms write x=1\n\
        at 400ms write x=2\nat 600ms snapshot S1\nat 700ms crash S2\nat 700ms crash S3\nat 800ms lose S1 last 2\n\
        at 900ms force-new-cluster S1\nat 1500ms write x=3\n";
    let Answer { code, out, .. } = raftlab(&["run", "-", "--until", "2s"], scenario);
    assert_eq!(code, 0, "{out}");
    assert!(out.contains("S1 is the only member") && out.contains("x=3 succeeded"), "{out}");
}

#[test]
fn trace_finds_what_is_wrong_at_its_line() {
    let right = raftlab(&["export", &file("leader-crash"), "--as", "trace"], "").out;
    let answer = raftlab(&["trace", "-"], &right);
    assert_eq!(answer.code, 0, "{}", answer.out);
    assert!(answer.out.starts_with("ok: "), "{}", answer.out);
    let lines = right.lines().count();
    let planted = "{\"server\":\"S9\",\"event\":\"vote\",\"term\":5,\"for\":\"S1\"}\n\
                   {\"server\":\"S9\",\"event\":\"vote\",\"term\":5,\"for\":\"S2\"}\n";
    let answer = raftlab(&["trace", "-"], &format!("{right}{planted}"));
    let expected = format!(
        "-:{}: one-vote: S9 voted twice in term 5: for S1, then for S2 (see line {}) [§5.2]\n",
        lines + 2,
        lines + 1
    );
    assert!(answer.code == 1 && answer.out.starts_with(&expected), "{}", answer.out);
    let json: serde_json::Value =
        serde_json::from_str(&raftlab(&["trace", "-", "--json"], &format!("{right}{planted}")).out).expect("JSON");
    assert_eq!((&json["findings"][0]["line"], &json["format"]), (&(lines + 2).into(), &"jsonl".into()));
    for (text, words) in [("hello\n", "1: hello"), ("{\"server\"", "Line 1 is incomplete"), ("{]", "1: {]")] {
        let answer = raftlab(&["trace", "-"], text);
        assert!(answer.code == 2 && answer.err.contains("nothing was checked"), "{text}: {}", answer.err);
        assert!(answer.err.contains(words), "{text}: {}", answer.err);
    }
    assert!(raftlab(&["trace", "-", "--format", "x"], "").err.contains("dslogs"));
}

#[test]
fn a_finding_in_the_logs_of_several_pods_has_the_lines_of_their_file() {
    let log = "starting\n\
               [pod/db-0/etcd] 2026-03-02 10:00:09.000 I | raft: 8e1a1a1a1a became leader at term 2\n\
               [pod/db-1/etcd] 2026-03-02 10:00:01.000 I | raft: 9f2b2b2b2b became leader at term 2\n";
    let printed = raftlab(&["trace", "-"], log).out;
    assert!(printed.contains("-:2: election-safety") && printed.contains("(see line 3)"), "{printed}");
    let json = raftlab(&["trace", "--json", "-"], log).out.replace(' ', "");
    assert!(json.contains("\"line\":2") && json.contains("\"earlier\":3"), "{json}");
}
