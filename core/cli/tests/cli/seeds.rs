//! `raftlab run --seeds`: one scenario with many seeds.

use serde_json::Value;

use super::{Answer, file, raftlab};

/// The leader crashes, whoever it is, and a client writes before and after.
const CRASH: &str =
    "raft 1\nclients 2\nwhen leader write x=1\nafter 300ms crash leader\nwrite y=1\nafter 2s note End.\n";

fn seeds(range: &str, options: &[&str], input: &str) -> Answer {
    raftlab(&[&["run", "--seeds", range, "-"], options].concat(), input)
}

fn json(range: &str, options: &[&str], input: &str) -> Value {
    serde_json::from_str(&seeds(range, &[options, &["--json"]].concat(), input).out).expect("JSON")
}

#[test]
fn the_output_is_the_same_for_any_number_of_threads() {
    for form in [&[][..], &["--json"], &["--csv"]] {
        let one = seeds("3..23", &[form, &["--jobs", "1"]].concat(), CRASH);
        let four = seeds("3..23", &[form, &["--jobs", "4"]].concat(), CRASH);
        assert_eq!((one.code, &one.out), (0, &four.out), "{}", one.err);
    }
}

#[test]
fn a_table_names_the_worst_seed_and_its_link_opens_this_run() {
    let answer = seeds("0..20", &[], CRASH);
    assert!(answer.out.starts_with("20 runs with the seeds 0 to 19. End: "), "{}", answer.out);
    assert!(answer.out.contains("\nNo safety property is violated.\n"), "{}", answer.out);
    let row = answer.out.lines().find(|line| line.starts_with("Time without a leader ")).expect("a row");
    let cells: Vec<&str> = row.split("  ").map(str::trim).filter(|cell| !cell.is_empty()).collect();
    let [_, _, _, _, _, seed, "20"] = *cells else { panic!("{row}") };
    let start = format!("seed {seed}: ");
    let link = answer.out.lines().find_map(|line| line.strip_prefix(&start)).expect("its link");
    let alone: Value =
        serde_json::from_str(&raftlab(&["run", "--metrics", link], "").out).expect("the metrics of this run");
    let all = json("0..20", &[], CRASH);
    let worst = &all["total"]["metrics"][0];
    assert_eq!((&worst["metric"], worst["max"]["seed"].to_string()), (&Value::from("leaderless"), seed.to_owned()));
    assert_eq!((&worst["max"]["value"], &all["total"]["worst"][0]["link"]), (&alone["leaderless"], &Value::from(link)));
}

#[test]
fn the_metrics_of_the_summary_are_those_of_the_runs() {
    let all = json("0..5", &["--url=https://example.org/raft/"], CRASH);
    let runs = all["runs"].as_array().expect("runs");
    assert_eq!(runs.len(), 5);
    for spread in all["total"]["metrics"].as_array().expect("metrics") {
        let name = spread["metric"].as_str().expect("a name");
        let most = runs.iter().map(|run| run[name].as_u64().expect("a number")).max();
        assert_eq!(spread["max"]["value"].as_u64(), most, "{name}");
    }
    let link = runs[4]["link"].as_str().expect("a link");
    assert!(link.starts_with("https://example.org/raft/#s2.") && link.ends_with("&seed=4"), "{link}");
}

#[test]
fn a_step_that_another_seed_cannot_do_is_reported_with_its_line() {
    let scenario = file("leader-crash");
    let text = std::fs::read_to_string(format!("{}/../../{scenario}", env!("CARGO_MANIFEST_DIR"))).expect("a file");
    let line = text.lines().position(|line| line.ends_with("restart S3")).expect("a line") + 1;
    let answer = raftlab(&["run", "--seeds", "0..30", &scenario], "");
    assert_eq!(answer.code, 1);
    let says = |text: &str| assert!(answer.out.contains(text), "{}", answer.out);
    says(&format!("Line {line}: The step is not done in "));
    says("the action is not possible: S3 is already up.");
}

#[test]
fn only_an_unexpected_violation_fails() {
    let broken = "raft 1\nservers 3\nbug double-vote\nat 0ms timeout S1\ntimeout S2\n";
    for (end, code, says) in [
        ("after 1s note End.", 1, "Election Safety is violated in 10 of 10 runs. First seed: 0."),
        (
            "after 1s expect violated election-safety",
            0,
            "Election Safety is violated in 10 of 10 runs, as the scenario expects. First seed: 0.",
        ),
    ] {
        let answer = seeds("0..10", &[], &format!("{broken}{end}\n"));
        assert!(answer.code == code && answer.out.contains(says), "{}", answer.out);
    }
}

#[test]
fn a_load_needs_an_end_and_an_exercise_has_no_solution() {
    let load = "raft 1\nset latency 1ms\nset load 500/s\nat 0ms timeout S1\n";
    let short = seeds("7..8", &[], load);
    assert!(short.out.starts_with("1 run with seed 7. ") && short.err.contains("add --until 10s"), "{}", short.err);
    let long = seeds("7..8", &["--from", "500ms", "--until", "1s"], load);
    assert!(long.out.contains(" Start: 500 ms. End: 1.0 s.\n") && long.err.is_empty(), "{}{}", long.out, long.err);
    assert!(long.out.contains("\nCommit latency (p99) "), "{}", long.out);
    let exercise = seeds("0..2", &["--until", "1s"], "raft 1\ngoal leader\n");
    assert!(exercise.code == 0 && exercise.err.contains("goals"), "{}", exercise.err);
}

#[test]
fn a_wrong_range_says_what_is_right() {
    for (range, says) in [
        ("5..5", "write 0..100 for the seeds from 0 to 99"),
        ("9..3", "write 0..100 for the seeds from 0 to 99"),
        ("-5..5", "write 0..100 for the seeds from 0 to 99"),
        ("12", "write 0..100 for the seeds from 0 to 99"),
        ("0..=9", "write 0..100 for the seeds from 0 to 99"),
        ("5..18446744073709551615", "at most 100000 runs at once: write 5..100005"),
    ] {
        let answer = seeds(range, &[], CRASH);
        assert!(answer.code == 2 && answer.err.contains(says), "{range}: {}", answer.err);
    }
    // The highest seeds exist, too.
    assert_eq!(seeds("18446744073709551613..18446744073709551615", &[], CRASH).code, 0);
}

#[test]
fn the_writes_of_a_load_are_available_as_csv() {
    let options = ["run", "--writes", "--from", "400ms", "--until", "600ms", "-"];
    let text = "raft 1\nset latency 1ms\nset load 100/s\nat 0ms timeout S1\nat 495ms crash S1\n";
    let rows = [
        "from,to,offered,committed,refused,lost,waiting,p50,p99,overwritten",
        "400000,500000,10,10,0,0,0,2000,2000,0",
        "500000,600000,10,0,10,0,0,,,0",
    ];
    assert_eq!(Vec::from_iter(raftlab(&options, text).out.lines()), rows);
    assert!(raftlab(&options, "raft 1\n").err.contains("--writes needs a load"));
}

#[test]
fn the_metrics_of_one_run_are_available_as_csv() {
    let options = ["run", "--metrics", "--until", "1s", "-"];
    let metrics: Value = serde_json::from_str(&raftlab(&options, CRASH).out).expect("JSON");
    let table = raftlab(&[&options[..], &["--csv"]].concat(), CRASH).out;
    assert!(table.starts_with("table,row,metric,value\n"), "{table}");
    for (row, value) in [
        ("run,,leaderless", &metrics["leaderless"]),
        ("distributions,commits,p99", &metrics["commits"]["p99"]),
        ("servers,S2,entries", &metrics["servers"][1]["entries"]),
        ("series,0,messages", &metrics["series"][0]["messages"]),
        ("series,0,lag S5", &metrics["series"][0]["lag"][4]),
    ] {
        assert!(table.contains(&format!("\n{row},{value}\n")), "{row}: {value}");
    }
}

#[test]
fn the_figures_of_the_paper_run_to_their_end_with_both_protocols() {
    for figure in ["#demo=figure-6", "#demo=figure-7", "#demo=figure-8"] {
        let answer = raftlab(&["run", "--seeds", "0..3", "--protocols", figure], "");
        assert!(answer.code == 0 && !answer.out.contains("not done"), "{figure}: {}", answer.out);
        assert!(answer.err.contains("with Multi-Paxos, some steps") && !answer.err.contains("with Raft"), "{figure}");
    }
}

#[test]
fn a_step_that_the_original_run_cannot_do_stays_a_problem() {
    let answer = seeds("0..2", &["--protocols"], "raft 1\nwhen S1 term = 900 within 1s");
    assert_eq!((answer.code, answer.out.matches("The step is not done").count()), (1, 2), "{}", answer.out);
}

#[test]
fn the_next_commit_comes_one_round_trip_after_the_election() {
    let steps = "raft 1\nset latency 10ms\nat 10ms timeout S1\nat 100ms crash S1\nat 140ms timeout S2\nat 200ms";
    let both = json("0..1", &["--protocols"], steps);
    for protocol in ["raft", "multiPaxos"] {
        let median = |name: &str| {
            let all = both[protocol]["metrics"].as_array().expect("a list");
            all.iter().find(|spread| spread["metric"] == name).expect("the metric")["p50"]["value"].as_u64()
        };
        // The first election ends after 30 ms, and the second one ends 60 ms after the crash.
        assert_eq!((median("leaderless"), median("longestUntilCommit")), (Some(90_000), Some(80_000)), "{protocol}");
    }
}

#[test]
fn a_library_story_with_another_seed_or_size_is_a_plain_run() {
    let shared = raftlab(&["link", "#demo=leader-crash"], "").out;
    for link in ["#demo=leader-crash&seed=7&stop=3".into(), format!("{}&servers=7", shared.trim())] {
        for command in [&["run"][..], &["text"], &["export", "--as", "report"]] {
            let answer = raftlab(&[command, &[&link]].concat(), "");
            assert!(answer.code == 0 && answer.err.contains("plain run"), "{command:?}: {}", answer.err);
            assert!(!answer.out.contains("S4 replaces S3"), "{command:?}");
        }
        let answer = raftlab(&["check", &link], "");
        assert!(answer.code == 0 && answer.out.contains("only safety is checked"), "{}", answer.out);
    }
    assert!(raftlab(&["run", "#demo=leader-crash&seed=3"], "").out.contains("S4 replaces S3"));
    let broken = raftlab(&["check", "#demo=double-vote&seed=77"], "");
    assert!(broken.code == 0 && broken.out.contains("violated, as in the original"), "{}", broken.out);
    let many = raftlab(&["run", "--seeds", "5..9", "#demo=leader-crash"], "");
    assert!(many.err.contains("are not checked") && !many.out.contains("expected"), "{}", many.out);
}

#[test]
fn an_own_scenario_keeps_its_captions_and_expectations_with_another_seed() {
    let own = raftlab(&["link", "-"], "raft 1\ntitle Leader crash\nat 1ms note Mine.\nexpect leader\n").out;
    let link = format!("{}&seed=7", own.trim());
    assert!(raftlab(&["run", &link], "").out.contains("Mine."));
    assert_eq!(raftlab(&["check", &link], "").code, 1);
}

#[test]
fn another_seed_drops_a_captions_choice_of_messages_that_no_longer_fly() {
    let story = "raft 1\nservers 3\nat 1ms stop Look.\npoint messages in-flight vote\n";
    let link = raftlab(&["link", "-"], story).out;
    assert_eq!(raftlab(&["check", link.trim()], "").code, 1);
    let answer = raftlab(&["check", &format!("{}&seed=2", link.trim())], "");
    assert_eq!(answer.code, 0, "{}", answer.out);
}
