//! Each metric measures what its name says, also beside a fault that it is not about.

use std::sync::Arc;

use raft_core::Time;
use raft_sim::metrics::Report;
use raft_sim::metrics::seeds::Sample;
use raft_sim::scenario::parse;
use raft_sim::world::World;
use raft_sim::world::event_log::Trace;
use raft_sim::world::run::Run;

/// Returns the world of three servers that S1 leads first, measured between two times in milliseconds.
fn measured(header: &str, steps: &str, from: u64, until: u64) -> World {
    let text = format!("raft 1\nservers 3\n{header}\nat 0ms timeout S1\n{steps}\n");
    let mut trace = Trace::silent();
    let mut run = Run::new(Arc::new(parse(&text).expect(steps).scenario), &mut trace);
    if from > 0 {
        run.advance(Time::millis(from), usize::MAX, &mut trace);
        run.measure_anew();
    }
    run.advance(Time::millis(until), usize::MAX, &mut trace);
    assert_eq!(run.failures(), []);
    run.world().clone()
}

#[test]
fn each_write_of_a_load_is_committed_failed_or_open() {
    for steps in ["at 1s isolate S1", "at 1s crash S2\ncrash S3", "at 1s isolate S1\nat 2s heal"] {
        let world = measured("set load 200/s", steps, 0, 3_000);
        let total = world.metrics().writes().expect("a load").total();
        let Sample { failed_writes, open_writes, .. } = Sample::of(&world);
        assert!(total.lost + total.waiting > 20, "{steps}: {total:?}");
        assert_eq!(failed_writes + open_writes, total.offered - total.committed, "{steps}");
    }
    assert_eq!(Sample::of(&measured("set load 200/s", "at 1s isolate S1", 2_500, 3_000)).failed_writes, 0);
}

#[test]
fn an_election_does_not_begin_with_a_candidate_that_reaches_nobody() {
    let report = Report::of(&measured("", "at 1s isolate S3\nat 5s transfer to S2", 4_000, 6_000));
    assert_eq!(report.elections.count, 1);
    assert!(report.elections.max < 100_000, "{:?}", report.elections);
}

#[test]
fn a_commit_that_a_deposed_leader_learns_of_has_no_latency() {
    let steps = "at 1s write x=1 to S1\nwhen S2 last = 2@1 isolate S1\nat 5s heal";
    assert!(Report::of(&measured("", steps, 0, 6_000)).commits.max < 100_000);
}

#[test]
fn the_highest_lag_does_not_depend_on_the_length_of_the_run() {
    let lag = |start: u64| {
        let steps = format!("at {}ms set load 100/s\npause S3\nafter 500ms resume S3", start + 10);
        Report::of(&measured("set election-timeout 2s..4s", &steps, 0, start + 2_000)).servers[2].most_lag
    };
    assert!(lag(1_000) > 40 && lag(1_000).abs_diff(lag(200_000)) < 5, "{} and {}", lag(1_000), lag(200_000));
}

#[test]
fn the_way_of_a_heartbeat_ends_at_a_paused_server() {
    let report = Report::of(&measured("set latency 2ms", "at 1s pause S2\nat 2s resume S2", 0, 3_000));
    assert_eq!(report.heartbeat_ways.max, 2_000);
}

#[test]
fn heartbeats_are_missed_only_in_the_measured_time() {
    let missed = |from| {
        let world = measured("set election-timeout 9s", "at 1s cut S1->S2\nat 3s heal", from, 4_000);
        Report::of(&world).missed_heartbeats
    };
    assert!((19..=21).contains(&missed(2_000)) && missed(3_000) <= 1, "{} and {}", missed(2_000), missed(3_000));
}

#[test]
fn a_leader_whose_messages_never_arrive_is_not_usable() {
    for fault in ["set loss 100%", "hold all", "isolate S1"] {
        let world = measured("set election-timeout 9s", &format!("at 1s {fault}"), 500, 2_000);
        assert_eq!(Report::of(&world).leaderless, 1_000_000, "{fault}");
    }
}

#[test]
fn a_duplicate_by_hand_counts_as_sent() {
    let sent = |steps| measured("", steps, 0, 1).metrics().messages().map(|(_, counted)| counted.sent).sum::<u64>();
    assert_eq!(sent("duplicate S1->S2 vote"), sent("") + 1);
}
