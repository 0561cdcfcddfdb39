//! The series of a load's writes, and the memory of a long run under load.

use std::collections::BTreeMap;
use std::sync::Arc;

use raft_core::{Entry, Index, Payload, ServerId, Time};
use raft_sim::checks::safety::Conflict::AppliedDifferently;
use raft_sim::explore::Chance;
use raft_sim::metrics::Report;
use raft_sim::scenario::{Scenario, parse};
use raft_sim::timeline::Timeline;
use raft_sim::world::event_log::Trace;
use raft_sim::world::kv_store::caption;
use raft_sim::world::node_host::Server;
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

/// Returns a run under load whose bug or damaged disks let a leader lack committed entries.
fn random_unsafe_run(seed: u64, chance: &mut Chance) -> String {
    let (header, damage) = *chance.pick(&[
        ("bug no-uptodate-check", ""),
        ("bug uptodate-by-length\nbug commit-old-term", ""),
        ("bug crash-truncates-to-commit", ""),
        ("bug ack-before-fsync\nbug self-ack-before-fsync\nset fsync 300ms", ""),
        ("rule majority = 1", ""),
        ("protocol multi-paxos\nbug paxos-minority-elects", ""),
        ("", "wipe #\n"),
    ]);
    let mut text = format!("{header}\nservers 3\nseed {seed}\nset load {}/s\n", chance.pick(&[20, 100]));
    text += *chance.pick(&["", "", "set snapshot-every 25\n"]);

    // One server misses writes, and then starts an election with a server that has just restarted.
    for start in [500, 1_400, 2_300] {
        let first = chance.below(3);
        let [behind, restarted, away] = [0, 1, 2].map(|offset| format!("S{}", 1 + (first + offset) % 3));
        let damage = damage.replace('#', &restarted);
        text += &format!(
            "at {start}ms isolate {behind}\nat {}ms partition {behind} {restarted} | {away}\ncrash {restarted}\n\
             {damage}restart {restarted}\nat {}ms heal\n",
            start + chance.pick(&[100, 400]),
            start + chance.pick(&[750, 880]),
        );
    }
    text + "at 4s set load off\n"
}

/// Returns the serial number of an entry that is a write of the load.
fn serial_in(entry: &Entry) -> Option<u64> {
    caption(&entry.payload).strip_prefix("load=")?.parse().ok()
}

/// Returns the writes after an index in the committed part of a server's log.
fn committed_writes(server: &Server, after: Index) -> Vec<u64> {
    let indexes = Index::all(after.next()..=server.commit());
    indexes.filter_map(|index| serial_in(server.log().entry(index)?)).collect()
}

#[test]
fn after_a_violation_the_series_agrees_with_the_logs() {
    let (mut overwritten, mut compared) = (0, 0);
    let runs = effort::runs(400).max(14);
    for seed in 0..runs {
        let text = random_unsafe_run(seed, &mut Chance::new(seed));
        let mut run = run_until(&text, Time::ZERO);

        // The time at which a leader's commit index first passed each write.
        let mut acknowledged = BTreeMap::new();
        let mut commit_indexes = BTreeMap::new();
        while run.world().now() < Time::seconds(6) && run.step(&mut Trace::silent()) {
            for server in run.world().servers() {
                let before = commit_indexes.insert(server.id, server.commit()).unwrap_or_default();
                if server.leads() {
                    for serial in committed_writes(server, before) {
                        acknowledged.entry(serial).or_insert(run.world().now());
                    }
                }
            }
        }

        let world = run.world();
        let writes = world.metrics().writes().unwrap();
        let columns = writes.columns(Time::ZERO);
        let mut waiting = 0;
        for column in &columns {
            waiting = waiting + column.offered - column.committed - column.refused - column.lost;
            assert!(column.waiting == waiting && column.overwritten <= column.lost, "{column:?} in {text}");
        }
        overwritten += writes.total().overwritten;

        // A snapshot hides writes from this test, and the next one has that case.
        let Some(leader) = world.leading() else { continue };
        if leader.log().base().index > Index(0) || leader.commit() != leader.log().last_index() {
            continue;
        }
        compared += 1;

        let surviving = committed_writes(leader, Index(0));
        assert_eq!((writes.total().committed, writes.waiting()), (surviving.len() as u64, 0), "{text}");
        for column in &columns {
            let then = acknowledged.iter().filter(|(_, at)| (column.from..column.to).contains(at));
            let (kept, gone): (Vec<_>, Vec<_>) = then.partition(|(serial, _)| surviving.contains(serial));
            let expected = (kept.len() as u64, gone.len() as u64);
            assert_eq!((column.committed, column.overwritten), expected, "{column:?} in {text}");
        }
    }
    assert!(overwritten > 0 && 3 * compared > runs, "{overwritten} writes overwritten, {compared} runs compared");
}

#[test]
fn overwritten_writes_are_lost_at_their_commit_and_the_new_leader_commits_as_usual() {
    for snapshots in ["", "set snapshot-every 20\n"] {
        let text = format!(
            "servers 3\nset load 100/s\n{snapshots}at 0ms timeout S1\nat 1s isolate S3\n\
             at 3s crash S1\ncrash S2\nwipe S2\nrestart S2\nheal\ntimeout S3"
        );
        let run = run_until(&text, Time::seconds(5));
        let writes = run.world().metrics().writes().unwrap();
        let between = |from, to| writes.between(Time::millis(from), Time::millis(to));
        let is_about = |count: u64, expected: u64| count.abs_diff(expected) <= 5;

        let (before, during, after) = (between(300, 900), between(1_500, 2_500), between(3_500, 4_500));
        assert!(is_about(before.committed, 60) && before.lost == 0, "{before:?}");
        assert!(is_about(during.overwritten, 100) && during.committed == 0, "{during:?}");
        assert!(is_about(during.committed_per_second(), 100), "{during:?}");
        assert!(is_about(after.committed, 100) && after.lost == 0, "{after:?}");

        let series = Report::of(run.world()).series;
        let entries = series.iter().filter(|part| (3_500_000..4_500_000).contains(&part.at)).map(|part| part.committed);
        assert!(is_about(entries.sum::<u32>().into(), 100), "{series:?}");
    }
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
