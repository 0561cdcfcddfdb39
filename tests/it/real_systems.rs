//! Behaviour of real systems: disks that block a server, ordered links, sites, local reads, presets.

use std::sync::Arc;

use raft_core::{Note, RoleName, ServerId, Time};
use raft_sim::checks::safety::SafetyProperty;
use raft_sim::scenario::{format, parse};
use raft_sim::world::World;
use raft_sim::world::event_log::{Record, Trace, What};
use raft_sim::world::run::Run;

/// Plays a scenario to its end, and returns the world and the events.
fn played(text: &str, seed: u64) -> (World, Vec<Record>) {
    let mut scenario = parse(text).unwrap_or_else(|error| panic!("{error}\n{text}")).scenario;
    scenario.seed = seed;
    let mut trace = Trace::new();
    let mut run = Run::new(Arc::new(scenario), &mut trace);
    assert!(run.finish(usize::MAX, &mut trace));
    assert_eq!(run.failures(), [], "{text}");
    (run.world().clone(), trace.drain().collect())
}

/// Returns the number of seeds in which S1 loses its leadership while one write a second reaches it.
fn seeds_that_lose_the_leader(fsync: &str) -> usize {
    let text = format!(
        "raft 1\nservers 3\npreset etcd-3.6\nset latency 1ms..2ms\nset fsync 5ms\nat 0ms timeout S1\n\
         when S1 is leader and commit >= 1 on all\n  set fsync {fsync} on S1\n  set load 1/s\nafter 10s\n"
    );
    let lost = |seed: &u64| {
        let (world, _) = played(&text, *seed);
        world.leader() != Some(ServerId(1)) || world.servers().iter().any(|server| server.term().0 > 1)
    };
    (0..200).filter(lost).count()
}

#[test]
#[ignore = "long: a statistic of many runs"]
fn a_slow_disk_of_the_leader_alone_unseats_it_as_in_etcd() {
    let (slow, fast) = (seeds_that_lose_the_leader("1.5s"), seeds_that_lose_the_leader("5ms"));
    println!("of 200 seeds, S1 loses its leadership in {slow} with writes of 1.5 s, and in {fast} with writes of 5 ms");
    assert!(slow > 180, "{slow}");
    assert_eq!(fast, 0);
}

/// Returns the times at which the cluster of S1 has no leader, after one write whose entry takes S1's disk this long.
fn without_a_leader(fsync: &str) -> (Vec<(Time, Time)>, Vec<Record>) {
    let text = format!(
        "raft 1\nservers 3\npreset etcd-3.6\nset latency 1ms..2ms\nat 0ms timeout S1\n\
         when S1 is leader and commit >= 1 on all\n  set fsync {fsync} on S1\nafter 1s write x=1 to S1\nafter 10s\n"
    );
    let (world, events) = played(&text, 1);
    (world.metrics().spans(world.now()).collect(), events)
}

#[test]
fn a_leader_that_its_disk_blocks_for_long_counts_as_no_leader() {
    // etcd's followers wait for 1 to 2 s. The first span is the election at the start.
    assert_eq!(without_a_leader("900ms").0.len(), 1, "a short write only makes the leader slow");
    let (spans, events) = without_a_leader("3s");
    let first = |from: Time, fits: &dyn Fn(&What) -> bool| {
        events.iter().find(|record| record.at >= from && fits(&record.what)).map(|record| record.at)
    };
    let blocked = first(Time::ZERO, &|what| matches!(what, What::Blocks(ServerId(1), _))).expect("the write begins");
    let elected = first(blocked, &|what| matches!(what, What::Decided(_, Note::Leads { .. }))).expect("another leader");
    assert_eq!(spans[1..], [(blocked, elected)], "from the start of the write until there is another leader");
    assert!(elected.since(blocked) < Time::seconds(3));
}

/// Returns the number of AppendEntries requests that a follower rejects, and the number of entries that commit.
fn rejected_appends(ordered: &str) -> (usize, u64) {
    let text = format!(
        "raft 1\nservers 3\nset replication pipelined\nset latency 10ms..20ms\nset load 500/s\n\
         set ordered-links {ordered}\nat 0ms timeout S1\nafter 5s\n"
    );
    let (world, events) = played(&text, 1);
    let rejects = |record: &&Record| matches!(record.what, What::Decided(_, Note::RefusesAppend { .. }));
    (events.iter().filter(rejects).count(), world.server(ServerId(1)).expect("S1").commit().0)
}

#[test]
fn on_ordered_links_no_pipelined_append_is_rejected_for_its_order() {
    let ((rejected, _), (disordered, _)) = (rejected_appends("on"), rejected_appends("off"));
    println!("rejected: {rejected} with order, {disordered} without");
    assert_eq!(rejected, 0);
    assert!(disordered > 1_000, "{disordered}");
}

#[test]
fn a_server_that_never_leads_votes_and_can_leave_the_cluster_without_a_leader() {
    let text = "raft 1\nservers 3\nset never-leads on on S3\nset latency 1ms\nat 0ms timeout S1\nwhen leader\n  cut S1-S2\n  \
                write x=1 to S1\nwhen C1 got ok crash S1\nafter 10s expect no leader\nat 20s restart S1\n\
                when S1 is leader within 5s\n";
    let (world, _) = played(text, 1);
    assert_eq!(world.checker().violations(), []);
}

#[test]
fn a_local_read_can_be_old() {
    let text = "raft 1\nservers 3\nset reads local\nset latency 1ms\nat 0ms timeout S1\nwhen leader write x=1\n\
                when commit >= 2 on all isolate S3\nafter 10ms write x=2\nafter 100ms read x from S3\nwhen C1 got 1\n";
    let (world, _) = played(text, 1);
    let broken: Vec<SafetyProperty> = world.checker().violations().iter().map(|it| it.property()).collect();
    assert_eq!(broken, [SafetyProperty::ReadFreshness]);
}

#[test]
fn pre_vote_can_differ_by_server() {
    let text = "raft 1\nservers 3\nset pre-vote on on S2\nset network manual\nat 0ms\n  timeout S1\n  timeout S2\n";
    let (world, _) = played(text, 1);
    let role = |id| world.server(ServerId(id)).and_then(|server| server.view()).map(|view| view.role);
    assert_eq!((role(1), role(2)), (Some(RoleName::Candidate), Some(RoleName::PreCandidate)));
}

#[test]
fn statements_about_a_site_mean_its_servers_and_stay_short() {
    let text = "raft 1\nsite east S1 S2\nsite west S3 S4\nsite north S5\nset latency 35ms on east-west\n\
                set latency 1ms on east\nset latency 20ms..30ms on north->west\nset fsync 5ms on west\n\
                at 1s partition east | west north\nafter 1s\n  heal\n  crash east\nafter 1s restart east\n";
    let scenario = parse(text).expect("a scenario").scenario;
    assert_eq!(format(&scenario), text);
    assert_eq!(scenario.settings.len(), 8 + 2 + 2 + 2);
    assert_eq!(scenario.steps[1].actions.len(), 3);
    let (world, _) = played(text, 1);
    let latency = |from, to| world.settings().latency(ServerId(from), ServerId(to)).start;
    assert_eq!(
        [latency(1, 4), latency(4, 1), latency(2, 1), latency(5, 3), latency(3, 5)].map(|time| time.0 / 1_000),
        [35, 35, 1, 20, 10]
    );
}

#[test]
fn a_long_value_of_a_time_sets_its_range_and_its_rare_length() {
    let text = "raft 1\nset fsync 1ms..5ms rarely 1.5s on S1\nset latency 1ms..2ms rarely 300ms\n";
    let written = "raft 1\nset fsync 1ms on S1\nset fsync-jitter 4ms on S1\nset fsync-slow 1.5s on S1\n\
                   set latency 1ms..2ms\nset latency-slow 300ms\n";
    assert_eq!(format(&parse(text).expect("a scenario").scenario), written);
}

/// Returns the shortest and the longest time until a new leader after a crash, in milliseconds.
fn time_to_a_new_leader(preset: &str) -> (u64, u64) {
    let text = format!(
        "raft 1\nservers 3\npreset {preset}\nset latency 1ms..2ms\nat 0ms timeout S1\nat 60s crash S1\nwhen leader\n"
    );
    let times = (0..40).map(|seed| played(&text, seed).0.now().0 / 1_000 - 60_000);
    times.fold((u64::MAX, 0), |(least, most), time| (least.min(time), most.max(time)))
}

#[test]
#[ignore = "long: a statistic of many runs"]
fn presets_behave_as_their_systems_document() {
    let elections = [
        ("etcd-3.6", 1_000, 2_000, 100),
        ("hashicorp-raft-1.7", 1_000, 2_000, 150),
        ("consul-1", 5_000, 10_000, 750),
        ("nats-2", 4_000, 9_000, 1_000),
        ("tikv-8", 10_000, 20_000, 2_000),
    ];
    for (preset, least, most, heartbeat) in elections {
        // Followers wait from the last heartbeat on, which can be earlier than the crash.
        let (shortest, longest) = time_to_a_new_leader(preset);
        println!("{preset}: a new leader {shortest} to {longest} ms after a crash");
        assert!(shortest >= least - heartbeat && longest <= most, "{preset}: {shortest} to {longest} ms");
        let start = format!("raft 1\nservers 3\npreset {preset}\nset latency 1ms..2ms\nat 0ms timeout S1\n");
        // Writes continue with a majority, and stop without one.
        played(&format!("{start}at 1s crash S3\nafter 1s write x=1\nwhen C1 got ok within 1s\n"), 1);
        let minority = "at 1s\n  crash S2\n  crash S3\nafter 1s write x=1\nafter 60s expect S1 commit < 3\n";
        played(&format!("{start}{minority}"), 1);
    }
    for preset in ["etcd-3.6", "hashicorp-raft-1.7", "consul-1", "tikv-8"] {
        let start = format!("raft 1\nservers 3\npreset {preset}\nset latency 1ms..2ms\nat 0ms timeout S1\n");
        // A server that was cut off returns without an election. A leader without a majority steps down.
        played(
            &format!("{start}at 1s isolate S3\nafter 300s heal\nafter 60s expect leader is S1 and S1 term = 1\n"),
            1,
        );
        played(&format!("{start}at 1s isolate S1\nafter 60s expect not S1 is leader\n"), 1);
    }
}
