//! One small run for each cause of a cluster that stays slow.

use raft_core::Time;
use raft_sim_scenario::MessageKind;

use crate::cluster::{MILLISECOND, SECOND};
use crate::experiment::Experiment;
use crate::faults::switches;
use crate::is_near;

const PROTOCOLS: [&str; 2] = ["raft", "multi-paxos"];

/// Returns three servers, with settings such as `batch 8, window 4`, after half a second under load.
fn loaded(protocol: &str, settings: &str, load: u64) -> Experiment {
    let settings = settings.replace(", ", "\nset ");
    let mut run = Experiment::start(&format!("protocol {protocol}\nservers 3\nset ordered-links on\nset {settings}"));
    run.wait(SECOND);
    run.act(&format!("set load {load}/s"));
    run.wait(SECOND / 2);
    run
}

fn sent(run: &Experiment, kind: MessageKind) -> u64 {
    run.world.metrics().messages().filter(|(other, _)| *other == kind).map(|(_, counted)| counted.sent).sum()
}

#[track_caller]
fn check_throughput(run: &mut Experiment, expected: u64) {
    let figures = run.measure(SECOND);
    assert!(is_near(figures.throughput, expected), "{figures:?} instead of {expected}/s in\n{}", run.scenario());
}

#[track_caller]
fn check_no_backlog(run: &mut Experiment, max_latency: u64) {
    let figures = run.measure(200 * MILLISECOND);
    assert!(figures.throughput > 0 && figures.latency <= max_latency, "{figures:?} in\n{}", run.scenario());
}

/// Overloads a cluster whose round trip of 60 ms outlasts a heartbeat.
#[track_caller]
fn check_capacity_around_a_failover(protocol: &str, settings: &str, entries_per_round_trip: u64) {
    let capacity = entries_per_round_trip * 1_000 / 60;
    let mut run = loaded(protocol, &format!("latency 30ms, {settings}"), 2 * capacity);
    check_throughput(&mut run, capacity);
    // Without a backlog, the new leader's first probe has room to grow.
    run.act("set load off");
    run.wait(2 * SECOND);
    run.act("crash S1");
    run.act(&format!("set load {}/s", 2 * capacity));
    run.wait(2 * SECOND);
    check_throughput(&mut run, capacity);
}

#[test]
fn each_leader_commits_a_window_of_batches_per_round_trip() {
    check_capacity_around_a_failover("raft", "replication pipelined, window 4, batch 8", 4 * 8);
    check_capacity_around_a_failover("raft", "replication streaming, window 4, batch 8", 4 * 8);
}

#[test]
fn each_leader_of_paxos_commits_a_window_of_batches_per_round_trip() {
    check_capacity_around_a_failover("multi-paxos", "replication pipelined, window 4, batch 8", 4 * 8);
}

#[test]
fn stop_and_wait_commits_a_batch_per_round_trip() {
    for protocol in PROTOCOLS {
        check_capacity_around_a_failover(protocol, "batch 16", 16);
    }
}

#[test]
fn one_lost_batch_opens_one_stream() {
    let mut run = loaded("raft", "replication streaming", 500);
    let before = sent(&run, MessageKind::StreamOpen);
    run.act("drop S1->S2 stream");
    run.wait(SECOND);
    assert_eq!(sent(&run, MessageKind::StreamOpen), before + 1);
}

/// Each message has its own copy of its entries, and the keyframes of a run keep these in memory.
#[test]
fn a_lossy_stream_has_few_copies_of_the_log_in_flight() {
    let mut run = loaded("raft", "replication streaming, window 512, batch 4096", 2_000);
    let bytes_in_flight = |run: &Experiment| run.world.arrivals().map(|flight| flight.size()).sum::<usize>();
    let usual = bytes_in_flight(&run);
    run.act("set loss 20%");
    for _ in 0..100 {
        run.wait(10 * MILLISECOND);
        assert!(bytes_in_flight(&run) < 10 * usual, "{} bytes instead of {usual}", bytes_in_flight(&run));
    }
}

#[test]
fn streaming_resumes_with_the_next_heartbeat_when_it_is_chosen_again() {
    let mut run = loaded("raft", "replication streaming, election-timeout 1s..2s", 200);
    for mode in ["stop-and-wait", "streaming"] {
        run.act(&format!("set replication {mode}"));
        run.wait(300 * MILLISECOND);
    }
    check_no_backlog(&mut run, 40 * MILLISECOND);
}

#[test]
fn a_lost_window_is_sent_again_although_a_round_trip_lasts_eighty_heartbeats() {
    let mut run = loaded("raft", "replication pipelined, heartbeat 5ms, latency 200ms, election-timeout 2s..3s", 100);
    run.act("isolate S1");
    run.wait(SECOND / 2);
    run.act("heal");
    run.wait(3 * SECOND);
    assert!(is_near(run.measure(4 * SECOND).throughput, 100));
}

#[test]
fn lowering_the_load_is_no_flood() {
    let mut run = loaded("raft", "replication pipelined, latency 1ms, window 512", 100);
    // The network counts in spans of 100 ms, and one of these changes comes late in its span.
    for _ in 0..2 {
        run.act("set load 60000/s");
        run.wait(140 * MILLISECOND);
        run.act("set load 100/s");
        run.wait(10 * MILLISECOND);
    }
    assert_eq!(run.world.full_since(), None);
}

/// Returns a cluster that has just flooded the network: S3 catches up entry by entry, on links without latency.
fn flooded() -> Experiment {
    let mut run = loaded("raft", "replication pipelined, latency 0ms, batch 1, election-timeout 5s..9s", 10);
    catch_up(&mut run, 6_000);
    assert!(run.world.full_since().is_some());
    run
}

fn catch_up(run: &mut Experiment, entries: u64) {
    run.act("crash S3");
    run.act(&format!("set load {entries}/s"));
    run.wait(SECOND);
    run.act("set load 10/s");
    run.act("restart S3");
    run.wait(100 * MILLISECOND);
}

#[test]
fn a_flooded_network_still_carries_the_load() {
    let mut run = flooded();
    run.act("set load 5000/s");
    run.wait(300 * MILLISECOND);
    check_no_backlog(&mut run, MILLISECOND);
}

#[test]
fn the_network_forgets_a_flood() {
    let mut run = flooded();
    run.wait(2 * SECOND);
    catch_up(&mut run, 3_000);
    assert!(run.measure(MILLISECOND).lag <= 1);
}

#[test]
fn a_higher_bandwidth_applies_to_the_messages_that_still_wait() {
    for bandwidth in ["unlimited", "10MB/s"] {
        let mut run = loaded("raft", "replication streaming, entry-size 1KiB", 500);
        run.act("set bandwidth 10KB/s");
        run.wait(2 * SECOND);
        run.act(&format!("set bandwidth {bandwidth}"));
        run.wait(SECOND);
        check_no_backlog(&mut run, 50 * MILLISECOND);
    }
}

#[test]
fn messages_that_leave_earlier_keep_their_order_latency_and_loss() {
    let mut run = loaded("raft", "replication pipelined, entry-size 1KiB, latency 10ms..20ms", 500);
    run.act("set bandwidth 10KB/s");
    run.act("set loss 20%");
    run.wait(50 * MILLISECOND);
    let fates = |run: &Experiment| run.world.flights().iter().map(|it| (it.id, it.sent, it.lost)).collect::<Vec<_>>();
    let before = fates(&run);
    run.act("set latency 1ms");
    run.act("set bandwidth unlimited on S1->S2");
    assert_eq!(fates(&run), before);

    let waits = |to: &str| -> Vec<Time> {
        let flights = run.world.flights().into_iter().filter(|flight| flight.to.to_string() == to);
        flights.map(|flight| flight.due.since(run.world.now())).collect()
    };
    let hurried = waits("S2");
    assert!(hurried.len() > 10 && hurried.is_sorted(), "{hurried:?}");
    assert!(hurried.iter().all(|wait| Time::millis_range(10, 20).contains(wait)), "{hurried:?}");
    assert!(waits("S3").last() > Some(&Time::seconds(1)));
}

#[test]
fn a_faster_disk_or_group_commit_applies_to_the_writes_that_still_wait() {
    for cure in ["set fsync 0.1ms", "set disk-blocks on"] {
        let mut run = loaded("raft", "replication pipelined, fsync 20ms", 500);
        run.act(cure);
        run.wait(SECOND / 2);
        check_no_backlog(&mut run, 150 * MILLISECOND);
        assert!(run.world.servers().iter().all(|it| it.disk().log.last_index().0 + 50 > it.log().last_index().0));
    }
}

#[test]
fn no_switch_that_is_back_after_a_crash_leaves_the_cluster_stuck() {
    for protocol in PROTOCOLS {
        let healthy = loaded(protocol, "replication pipelined", 100);
        for [other, back] in switches(&healthy) {
            let mut run = healthy.clone();
            run.try_act(&other);
            run.act("crash S1");
            run.wait(SECOND);
            run.act(&back);
            run.wait(SECOND);
            check_throughput(&mut run, 100);
        }
    }
}

#[test]
fn a_read_that_outlasts_the_timeout_of_its_client_is_answered() {
    for protocol in PROTOCOLS {
        let mut run = loaded(protocol, "latency 40ms, client-timeout 60ms, election-timeout 1s..2s", 10);
        assert_eq!(run.failing_read_mode(2 * SECOND), None, "{}", run.scenario());
    }
}
