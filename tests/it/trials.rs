//! The figures of each trial, as its card measures them, against the formula in its reason.

use raft_core::Time;
use raft_library::trials::{Control, Measurement, OPENING_TIME, Periods, TRIALS, Trial};
use raft_sim::scenario::parse;
use raft_sim::scenario::settings::Setting;
use raft_sim::timeline::Timeline;

/// The trial as it opens.
fn open(name: &str) -> Timeline {
    let trial = Trial::find(name).expect("a trial");
    let mut timeline = Timeline::new(parse(trial.scenario).expect("a scenario").scenario);
    timeline.seek(OPENING_TIME);
    timeline
}

fn act(timeline: &mut Timeline, action: &str, then_millis: u64) {
    let mut scenario = parse(&format!("raft 1\nat 0ms {action}\n")).expect("an action").scenario;
    timeline.act_here(scenario.steps.remove(0).actions).expect("a possible action");
    timeline.seek(timeline.now() + Time::millis(then_millis));
}

fn compare(timeline: &Timeline) -> [Measurement; 2] {
    let Periods { before, after, .. } = Periods::of(timeline.run());
    [before, after].map(|period| Measurement::of(timeline, &period.expect("a period")).expect("figures"))
}

/// Makes a change, lets its transition pass, and returns the figures before and after it.
fn change(timeline: &mut Timeline, action: &str) -> [Measurement; 2] {
    act(timeline, action, 3_500);
    compare(timeline)
}

#[track_caller]
fn check_rate(measured: Measurement, expected: u64) {
    let rate = measured.writes.expect("a load").committed_per_second();
    // A period can end just before or after a batch.
    assert!(rate.abs_diff(expected) <= expected / 50, "{rate} per second instead of {expected}");
}

#[track_caller]
fn check_median(measured: Measurement, millis: u64) {
    let micros = measured.writes.and_then(|writes| writes.median).expect("a commit").0;
    // The histogram rounds up by as much as 1/32.
    assert!(micros.abs_diff(millis * 1_000) <= millis * 1_000 / 25, "{micros} µs instead of {millis} ms");
}

#[test]
fn each_trial_names_its_title_its_settings_and_a_chapter() {
    let course = crate::tidy::text("www/course/first.txt");
    for trial in &TRIALS {
        let timeline = Timeline::new(parse(trial.scenario).expect("a scenario").scenario);
        let settings = timeline.run().world().settings().all();
        assert_eq!(timeline.scenario().title, trial.title);
        assert_eq!(settings.load > 0, trial.has_load(), "{}", trial.name);
        assert_eq!(settings.snapshot_every > 0, trial.has_load(), "{}", trial.name);
        assert!(course.contains(&format!("\nscenario {}\n", trial.lesson)), "{}", trial.name);
        for control in trial.controls {
            if let Control::Setting(name) = control {
                assert!(Setting::find(name).is_some(), "{name}");
            }
        }
    }
}

#[test]
fn pipelining_and_streaming_lift_the_limit_of_one_batch_per_round_trip() {
    for mode in ["pipelined", "streaming"] {
        let [before, after] = change(&mut open("pipelining"), &format!("set replication {mode}"));
        check_rate(before, 64 * 1_000 / 30);
        check_rate(after, 3_000);
        check_median(after, 30);
    }
}

#[test]
fn pipelining_with_a_window_of_one_has_the_limit_of_stop_and_wait() {
    let mut timeline = open("pipelining");
    act(&mut timeline, "set window 1", 100);
    let [_, after] = change(&mut timeline, "set replication pipelined");
    check_rate(after, 64 * 1_000 / 30);
}

#[test]
fn throughput_is_the_batch_size_per_round_trip_up_to_the_load() {
    for batch in [2, 16, 20, 64] {
        let [before, after] = change(&mut open("batch"), &format!("set batch {batch}"));
        check_rate(before, 8 * 50);
        check_rate(after, 1_000.min(batch * 50));
    }
}

#[test]
fn latency_is_the_round_trip_to_the_faster_follower() {
    let mut timeline = open("slow-followers");
    let [before, one_slow] = change(&mut timeline, "set latency 50ms on S1-S3");
    let [_, two_slow] = change(&mut timeline, "set latency 40ms on S1-S2");
    check_median(before, 2 * 2);
    check_median(one_slow, 2 * 2);
    check_median(two_slow, 2 * 40);
    check_rate(two_slow, 500);
}

#[test]
fn a_slow_disk_with_group_commit_adds_latency_and_keeps_the_throughput() {
    let [before, after] = change(&mut open("group-commit"), "set fsync 20ms");
    check_rate(before, 1_000);
    check_rate(after, 1_000);
    for (measured, fsync) in [(before, 2), (after, 20)] {
        // One write arrives in each millisecond of a disk write, and waits for its end. The entry then takes one disk
        // write, and the follower's reply waits for the leader's next one.
        let median_wait = (fsync - 1) / 2;
        check_median(measured, median_wait + 2 * fsync);
    }
}

#[test]
fn latency_is_the_round_trip_to_the_second_nearest_follower() {
    for leader in ["S2", "S4"] {
        let [before, after] = change(&mut open("far-leader"), &format!("transfer to {leader}"));
        check_median(before, 2 * 80);
        check_median(after, 2 * 30);
    }
}

#[test]
fn elections_begin_once_the_interval_and_the_jitter_exceed_the_shortest_timeout() {
    for interval in [139, 200, 400] {
        let [before, after] = change(&mut open("late-heartbeats"), &format!("set heartbeat {interval}ms"));
        assert_eq!(before.election_tenths, 0);
        assert_eq!(after.election_tenths > 0, interval + 10 > 150, "{interval} ms");
    }
}

#[test]
fn only_streaming_commits_entries_that_take_longer_than_a_timeout() {
    let mut timeline = open("large-entries");
    for queued in change(&mut timeline, "set replication stop-and-wait") {
        check_rate(queued, 0);
        assert!(queued.election_tenths > 0);
    }
    let [_, streamed] = change(&mut timeline, "set replication streaming");
    check_rate(streamed, 2);
    check_median(streamed, 400 + 2 * 10);
    assert_eq!(streamed.election_tenths, 0);
}

#[test]
fn pipelining_saves_the_wait_for_the_previous_batch() {
    let [before, after] = change(&mut open("fifteen-thousand"), "set replication pipelined");
    check_rate(before, 15_000);
    check_rate(after, 15_000);
    for (measured, batches) in [(before, 2), (after, 1)] {
        let p99 = measured.writes.and_then(|writes| writes.p99).expect("a commit");
        let least = Time::millis(batches * (2 + 1));
        // A write first waits up to 1 ms for the leader's disk, and the histogram rounds up.
        assert!((least..least + Time(1_100)).contains(&p99), "{p99} for {batches} batches");
    }
}

#[test]
fn a_reason_applies_only_after_a_change_with_one_of_its_controls() {
    for (name, action, applies) in [
        ("slow-followers", "set latency 50ms on S1-S2", true),
        ("slow-followers", "set fsync 20ms", false),
        ("slow-followers", "crash S1", false),
        ("batch", "set batch 16", true),
        ("far-leader", "transfer to S2", true),
    ] {
        let mut timeline = open(name);
        act(&mut timeline, action, 10);
        assert_eq!(Trial::find(name).unwrap().explains_latest_change(timeline.run()), applies, "{name}: {action}");
    }
}

#[test]
fn an_election_that_a_reason_ignores_is_stated_instead() {
    let elections = |name, action| {
        let [before, after] = change(&mut open(name), action);
        Trial::find(name).unwrap().unexpected_elections(&before, &after)
    };
    let deposed = elections("slow-followers", "set latency 500ms on S1-S2").expect("S2 times out");
    assert!(deposed.contains("started since the change. S") && deposed.contains("leads now"), "{deposed}");
    assert_eq!(elections("slow-followers", "set latency 50ms on S1-S2"), None);
    assert_eq!(elections("far-leader", "transfer to S2"), None);
}

#[test]
fn quick_changes_count_as_one_and_the_figures_before_them_stay() {
    let mut timeline = open("large-entries");
    let opening = Periods::of(timeline.run());
    assert!(!opening.has_change && opening.after.is_none());
    act(&mut timeline, "set replication stop-and-wait", 300);
    assert_eq!(Periods::of(timeline.run()).after, None);
    let [before, _] = change(&mut timeline, "set replication streaming");
    assert_eq!(Periods::of(timeline.run()).before, opening.before);
    // The columns of the series are wider than the period by then.
    timeline.seek(Time::seconds(420));
    assert_eq!(compare(&timeline)[0], before);
}
