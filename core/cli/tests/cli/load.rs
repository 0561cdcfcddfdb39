//! The figures of a load: the write latency comes first, and standard error says what distorts them.

use serde_json::Value;

use super::{Answer, raftlab};

/// The leader's disk stalls for 400 ms, and the writes wait in front of it.
const STALL: &str = "raft 1\nservers 3\nset election-timeout 1s..2s\nset latency 1ms\nset fsync 1ms\nset disk-blocks on\n\
    set load 200/s\nat 0ms timeout S1\nat 1s set fsync 400ms on S1\nat 1100ms set fsync 1ms on S1\nat 2s\n";

fn run(options: &str, input: &str) -> Answer {
    raftlab(&Vec::from_iter(["run", "-"].into_iter().chain(options.split(' '))), input)
}

fn json(options: &str) -> Value {
    serde_json::from_str(&run(options, STALL).out).expect("JSON")
}

#[test]
fn a_stalled_leader_shows_in_the_first_rows_of_every_table() {
    for (options, head) in [("--seeds 0..2", 3), ("--seeds 0..2 --protocols", 1)] {
        let answer = run(options, STALL);
        let rows = Vec::from_iter(answer.out.lines().skip(head));
        assert!(rows[0].starts_with("Write latency (p50) ") && answer.err.is_empty(), "{}{}", answer.out, answer.err);
        let p99 = rows[1].strip_prefix("Write latency (p99)").and_then(|cells| cells.trim().split_once(" ms"));
        assert!(p99.is_some_and(|(ms, _)| ms.parse::<u32>().is_ok_and(|ms| ms > 350)), "{}", answer.out);
    }
    let picture = raftlab(&["export", "-", "--as", "svg", "--view", "metrics"], STALL).out;
    assert!(picture.split_once(">write latency<").is_some_and(|(_, rest)| rest.contains(">commit latency<")));
}

#[test]
fn programs_get_the_write_latency_after_the_released_keys_and_columns() {
    let all = json("--seeds 1..2 --json");
    let p99 = &all["runs"][0]["writeP99"];
    assert!(p99.as_u64() > Some(350_000) && all["runs"][0]["commitP99"].as_u64() < Some(10_000), "{all}");
    let metrics = all["total"]["metrics"].as_array().expect("a list");
    assert_eq!((&metrics[0]["metric"], &metrics[metrics.len() - 1]["max"]["value"]), (&"leaderless".into(), p99));

    let table = run("--seeds 1..2 --csv", STALL).out;
    let rows = Vec::from_iter(table.lines());
    assert!(rows[0].ends_with(",openWrites,violations,problems,link,writeP50,writeP99"), "{table}");
    assert!(rows[1..6].iter().all(|row| row.ends_with(&format!(",{p99}"))), "{table}");
    assert!(rows.iter().all(|row| row.split(',').count() == rows[0].split(',').count()), "{table}");
    assert!(run("--seeds 1..2 --csv", "raft 1\n").out.contains(",link\n"));

    assert_eq!(&json("--metrics")["writeLatency"]["p99"], p99);
    assert!(run("--metrics --csv", STALL).out.contains(&format!("\ndistributions,writeLatency,p99,{p99}\n")));
}

#[test]
fn the_write_latency_counts_from_the_chosen_time() {
    let p99 = json("--seeds 1..2 --from 1550ms --json")["runs"][0]["writeP99"].as_u64();
    assert!(p99.is_some_and(|p99| p99 < 10_000), "{p99:?}");
}

#[test]
fn a_missing_setting_is_named_until_the_scenario_has_a_value_for_it() {
    let text = "raft 1\nservers 3\npreset consul-1\nset latency 1ms\nset fsync 20ms\nset load 100/s\n";
    let started = format!("{text}at 0ms timeout S1\nat 1s\n");
    let why = raftlab(&["why", "-", "why are writes slow?"], &started);
    let caveat = "group commit also delays heartbeats";
    assert!(why.out.contains("[set disk-blocks on]") && why.out.contains(caveat), "{}", why.out);
    for err in [run("--writes", &started).err, run("--seeds 0..1", &started).err, why.err] {
        assert!(err.contains("add \"set disk-blocks on\"") && err.contains(caveat), "{err}");
    }
    assert_eq!(run("--writes --until 200ms", &format!("{text}set disk-blocks off\n")).err, "");
}

#[test]
fn a_series_without_rows_names_the_option_for_a_longer_run() {
    let text = "raft 1\nset load 10/s\n";
    assert!(run("--writes", text).err.contains("use --until"));
    assert_eq!(run("--writes --until 100ms", text).err, "");
}

#[test]
fn refusals_at_the_limit_of_uncommitted_entries_are_explained() {
    let text = "raft 1\nservers 3\nset batch 1\nset load 20000/s\nat 0ms timeout S1\nat 400ms\n";
    for options in ["--writes", "--metrics", "--seeds 0..1"] {
        assert!(run(options, text).err.contains("simulator's limit of 4096 uncommitted"), "{options}");
    }
}

#[test]
#[ignore = "long: fills the simulator's memory with entries"]
fn refusals_at_the_limit_of_memory_are_explained() {
    let err = run("--writes --until 15s", "raft 1\nservers 1\nset load 100000/s\n").err;
    assert!(err.contains("simulator's limit of memory") && err.contains("set snapshot-every"), "{err}");
}
