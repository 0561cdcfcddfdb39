//! The series of a load's writes, and the memory of a long run under load.

use std::sync::Arc;

use raft_core::{Index, Payload, ServerId, Time};
use raft_sim::checks::safety::Conflict::AppliedDifferently;
use raft_sim::explore::Chance;
use raft_sim::metrics::Report;
use raft_sim::scenario::{Scenario, parse};
use raft_sim::timeline::Timeline;
use raft_sim::world::event_log::Trace;
use raft_sim::world::run::Run;

fn scenario(text: &str) -> Scenario {
    parse(&format!("raft 1\n{text}")).unwrap_or_else(|error| panic!("{error:?} in {text}")).scenario
}

fn run_until(text: &str, end: Time) -> Run {
    let mut run = Run::new(Arc::new(scenario(text)), &mut Trace::silent());
    run.advance(end, usize::MAX, &mut Trace::silent());
    assert_eq!(run.failures(), [], "{text}");
    run
}

/// Returns a run with faults for three seconds, whose load ends after five.
fn random_run(seed: u64, rate: u64, chance: &mut Chance) -> String {
    let mut text = format!("servers 3\nseed {seed}\nset load {rate}/s\n");
    text += *chance.pick(&["", "set replication pipelined\n", "set replication streaming\n", "protocol multi-paxos\n"]);
    text += *chance.pick(&["", "set fsync 1ms\n", "set fsync 20ms\nset disk-blocks on\n"]);
    text += *chance.pick(&["", "set loss 5%\nset duplicate 5%\n"]);
    for start in [500, 1_300, 2_100] {
        let server = chance.pick(&["S1", "S2", "S3"]);
        let (fault, repair) = chance.pick(&[("crash", "restart #"), ("pause", "resume #"), ("isolate", "heal")]);
        let end = start + chance.pick(&[3, 200, 700]);
        text += &format!("at {start}ms {fault} {server}\nat {end}ms {}\n", repair.replace('#', server));
    }
    text + "at 3s set loss 0%\nat 5s set load off\n"
}

#[test]
fn each_offered_write_is_counted_exactly_once_and_a_seek_gives_the_same_series() {
    let mut lost = 0;
    for seed in 0..effort::runs(200).max(20) {
        let mut chance = Chance::new(seed);
        let rate = *chance.pick(&[20, 100, 250]);
        let text = random_run(seed, rate, &mut chance);
        let mut timeline = Timeline::new(scenario(&text));
        timeline.seek(Time::seconds(8));
        let world = timeline.run().world();
        let writes = world.metrics().writes().unwrap();
        let mut waiting = 0;
        for column in writes.columns(Time::ZERO) {
            waiting = waiting + column.offered - column.committed - column.refused - column.lost;
            assert_eq!(column.waiting, waiting, "{text}");
            assert_eq!(column.median.is_some(), column.committed > 0, "{text}");
        }
        let log = world.leading().unwrap().log();
        let is_command = |index: &Index| matches!(log.entry(*index).unwrap().payload, Payload::Command(_));
        let commands = Index::all(Index(1)..=world.committed()).filter(is_command).count() as u64;
        let total = writes.total();
        assert_eq!((total.offered, total.committed, total.waiting), (5 * rate, commands, 0), "{text}");
        assert_eq!(total.refused, world.metrics().refused_load(), "{text}");
        lost += total.lost;

        for millis in [*chance.pick(&[510, 1_400, 2_345]), 4_000] {
            timeline.seek(Time::millis(millis));
            let fresh = run_until(&text, Time::millis(millis));
            assert_eq!(timeline.run().world().metrics().writes(), fresh.world().metrics().writes(), "{text}");
        }
    }
    assert!(lost > 0, "no run has lost a write");
}

#[test]
fn a_long_series_stays_small_and_keeps_its_counts_and_latencies() {
    let text =
        "servers 3\nset latency 5ms\nset replication pipelined\nat 30050ms set load 10/s\nat 80s set latency 20ms";
    let run = run_until(text, Time::seconds(120));
    let writes = run.world().metrics().writes().unwrap();
    let columns = writes.columns(Time::ZERO);
    assert_eq!(columns.len(), 150);
    assert!(columns.windows(2).all(|pair| pair[0].to == pair[1].from));
    assert_eq!(columns.iter().map(|column| column.committed).sum::<u64>(), 899);
    for (from, to, latency) in [(40, 80, 10), (80, 120, 40), (119, 120, 40)] {
        let figures = writes.between(Time::seconds(from), Time::seconds(to));
        assert_eq!((figures.committed_per_second(), figures.median), (10, Some(Time::millis(latency))));
    }
}

#[test]
fn a_load_stays_heavy_until_its_backlog_is_gone() {
    let text = "servers 3\nset batch 2\nset load 10/s\nat 1s set load 200/s\nat 2s set load 10/s";
    let mut run = run_until(text, Time::ZERO);
    let mut changes = Vec::new();
    while run.world().now() < Time::seconds(6) {
        let was_heavy = run.world().is_under_heavy_load();
        run.step(&mut Trace::silent());
        if run.world().is_under_heavy_load() != was_heavy {
            changes.push(run.world().now());
        }
    }
    assert!(matches!(changes[..], [on, off] if on == Time::seconds(1) && off > Time::seconds(3)), "{changes:?}");
}

const BUSY: &str = "servers 3\nset latency 1ms\nset load 10000/s\nset snapshot-every 2000\nat 0ms timeout S1\n";

#[test]
fn the_checks_forget_the_entries_between_an_absent_server_and_the_others() {
    for (fault, repair) in [("crash S3", "restart S3"), ("pause S3", "resume S3"), ("isolate S1", "heal")] {
        let mut run = run_until(&format!("{BUSY}at 300ms {fault}\nat 4s {repair}"), Time::millis(3_999));
        let world = run.world();
        let is_kept = |index: &Index| world.checker().committed_entry(*index).is_some();
        let kept = Index::all(Index(1)..=world.committed()).filter(is_kept).count();
        assert!(world.committed() > Index(30_000) && kept < 18_000, "{fault}: {kept}");
        assert!(is_kept(&Index(2_500)), "{fault}: the absent server still has this entry");

        run.advance(Time::seconds(5), usize::MAX, &mut Trace::silent());
        assert_eq!(run.world().checker().violations(), [], "{fault}");
        assert!(run.world().servers().iter().all(|server| server.commit() > Index(40_000)), "{fault}");
    }
}

#[test]
fn a_server_that_continues_its_old_log_is_found_out_after_the_checks_have_forgotten_entries() {
    let mut run =
        run_until(&format!("{BUSY}at 300ms crash S3\nat 3s isolate S3\nforce-new-cluster S3"), Time::millis(2_999));
    assert!(run.world().checker().committed_entry(Index(20_000)).is_none());
    run.advance(Time::millis(3_500), usize::MAX, &mut Trace::silent());
    let mut conflicts = run.world().checker().violations().iter().map(|violation| &violation.clash);
    assert!(conflicts.any(|conflict| matches!(conflict, AppliedDifferently { server: ServerId(3), .. })));
}

#[test]
fn entries_of_an_old_leader_do_not_reduce_the_lag() {
    for protocol in ["raft", "multi-paxos"] {
        let text = format!(
            "servers 5\nprotocol {protocol}\nat 0ms timeout S1\nat 500ms partition S1 S2 | S3 S4 S5\n\
             set load 100/s\nat 1500ms set load off\nat 2s heal"
        );
        let lags = |run: &Run| Report::of(run.world()).servers.iter().map(|server| server.lag).collect::<Vec<_>>();

        let shared = run_until(&text, Time::millis(499)).world().committed();
        let split = run_until(&text, Time::millis(1_999));
        assert!(split.world().servers()[1].log().last_index() > shared, "S2 has entries of the old leader");

        let missed = (split.world().committed().0 - shared.0) as u32;
        assert!(missed > 0, "{protocol}");
        assert_eq!(lags(&split), [missed, missed, 0, 0, 0], "{protocol}");
        assert_eq!(lags(&run_until(&text, Time::seconds(5))), [0; 5], "{protocol}");
    }
}
