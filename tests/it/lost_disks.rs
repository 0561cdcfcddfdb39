//! Followers whose disks lose entries get them again from the same leader, however it replicates.

use std::fmt::Write;
use std::sync::Arc;

use raft_core::{Index, Note, ServerId, Time};
use raft_sim::explore::Chance;
use raft_sim::scenario::parse;
use raft_sim::world::event_log::{Trace, What};
use raft_sim::world::node_host::Server;
use raft_sim::world::run::Run;

use crate::{chaos, hang};

/// The number of runs for each way of replication.
const RUNS: u64 = 40;

/// Returns three seconds of lost disks, lost messages and writes, and then a calm. S1 always leads, so that no entry is
/// lost for good.
fn schedule(replication: &str, seed: u64) -> String {
    let mut random = Chance::new(seed);
    let mut text = format!(
        "raft 1\nservers 3\nclients 2\nseed {seed}\nset replication {replication}\nset never-leads on on S2\n\
         set never-leads on on S3\nat 0ms timeout S1\n"
    );
    let settings: [&[&str]; 8] = [
        &["latency 0ms", "latency 1ms..3ms", "latency 5ms..60ms"],
        &["loss 0%", "loss 5%", "loss 20%"],
        &["duplicate 0%", "duplicate 30%"],
        &["backtrack entry", "backtrack term"],
        &["snapshot-every 0", "snapshot-every 0", "snapshot-every 4"],
        &["load off", "load 100/s"],
        &["eager-commit off", "eager-commit on"],
        &["fsync 0ms", "fsync 3ms"],
    ];
    for values in settings {
        writeln!(text, "set {}", random.pick(values)).expect("a text");
    }
    let mut at = 300;
    while at < 3_000 {
        let (victim, down) = (2 + random.below(2), random.below(120));
        let fault = *random.pick(&["wipe", "wipe", "lose", "crash"]);
        let amount = if fault == "lose" { " last 1" } else { "" };
        writeln!(text, "at {at}ms write x={at}\nat {at}ms {fault} S{victim}{amount}").expect("a text");
        writeln!(text, "at {}ms restart S{victim}", at + down).expect("a text");
        at += down + 1 + random.below(400);
    }
    text + "at 4s\nset loss 0%\nset duplicate 0%\nset load off\n"
}

/// Runs a schedule, and returns what is wrong after the calm.
fn failure(text: &str) -> Option<String> {
    let mut scenario = parse(text).unwrap_or_else(|error| panic!("{error}\n{text}")).scenario;
    let mut trace = Trace::silent();
    let run = loop {
        let mut run = Run::new(Arc::new(scenario.clone()), &mut trace);
        if !run.advance(Time::seconds(16), 5_000_000, &mut trace) {
            return Some("the run has no end".into());
        }
        // A disk without entries cannot lose one.
        let Some(impossible) = run.failures().first() else { break run };
        scenario.steps.remove(impossible.step);
    };
    let servers = run.world().servers();
    let behind =
        |server: &&Server| server.log().last() != servers[0].log().last() || server.commit() != servers[0].commit();
    let describe =
        |server: &Server| format!("{} has {} and commits {}", server.id, server.log().last(), server.commit());
    if servers[0].commit() < Index(3) || servers.iter().any(|server| behind(&server)) {
        return Some(servers.iter().map(describe).collect::<Vec<_>>().join(", "));
    }
    let leader = run.world().leader();
    (leader != Some(ServerId(1))).then(|| format!("{leader:?} leads"))
}

#[test]
fn after_the_faults_each_server_has_the_whole_log() {
    for replication in ["stop-and-wait", "pipelined", "streaming"] {
        hang::each(0..effort::runs(RUNS), (), move |(), seed| {
            let text = schedule(replication, seed);
            assert_eq!(failure(&text), None, "{text}");
        });
    }
}

/// Late, doubled and reordered messages look like lost entries, and are none.
#[test]
fn no_loss_is_found_where_no_disk_loses_anything() {
    hang::each(0..effort::runs(120), (), |(), seed| {
        let mut trace = Trace::new();
        let mut run = Run::new(Arc::new(chaos::scenario(seed)), &mut trace);
        while !run.advance(Time::seconds(20), 1_000, &mut trace) {
            let found = trace.drain().find(|record| matches!(record.what, What::Decided(_, Note::FindsLoss { .. })));
            assert_eq!(found, None, "seed {seed}");
        }
    });
}

#[test]
fn a_forced_cluster_forgets_the_open_requests_of_the_old_one() {
    let text = "raft 1\nservers 3\nspares S4 S5\nat 0ms timeout S1\nwhen commit >= 1 on S1 S2 S3 crash S4\nadd S4\n\
        after 100ms crash S1\ncrash S3\nforce-new-cluster S2\nwhen S2 is leader\nafter 200ms add S5\n\
        expect S2 config = S2 S5 within 2s\n";
    let mut timeline = raft_sim::timeline::Timeline::new(parse(text).expect("a scenario").scenario);
    while !timeline.run().is_over() && timeline.step() {}
    assert_eq!(timeline.run().failures(), []);
}
