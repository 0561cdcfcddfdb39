//! Tests of random faults on a timeline, as the page uses them.

use std::collections::BTreeSet;

use raft_sim_engine::share_link::{View, decode, encode};
use raft_sim_engine::timeline::Timeline;
use raft_sim_scenario::{format_action, parse};

use super::*;

fn start(lines: &str) -> (Timeline, RandomFaults) {
    let scenario = parse(&format!("raft 1\n{lines}\n")).expect("a scenario").scenario;
    (Timeline::new(scenario), RandomFaults::default())
}

/// Lets some time pass, and appends the next step if there is one.
fn frame(timeline: &mut Timeline, faults: &mut RandomFaults) -> Next {
    timeline.seek(timeline.now() + Time(100_003));
    let next = faults.next(timeline.run());
    if let Next::Step(actions) = &next {
        timeline.act_here(actions.clone()).expect("a possible step");
    }
    next
}

/// Returns the size of the largest group of running servers that one of them reaches.
fn largest_group(world: &World) -> usize {
    let running = || world.servers().iter().filter(|server| server.condition() == Condition::Up);
    running().map(|from| running().filter(|to| !world.is_cut(from.id, to.id)).count()).max().unwrap_or(0)
}

#[test]
fn correct_raft_survives_200_seeds_and_commits_after_the_last_repair() {
    let mut kinds = BTreeSet::new();
    for seed in 0..200 {
        let servers = [3, 4, 5, 7][seed % 4];
        let setting = ["loss 0%", "load 20/s", "replication pipelined", "fsync 2ms", "snapshot-every 3"][seed % 5];
        let (mut timeline, mut faults) = start(&format!("servers {servers}\nseed {seed}\nset {setting}"));
        while faults.survived() < 5 {
            if let Next::Step(actions) = frame(&mut timeline, &mut faults) {
                kinds.extend(format_action(&actions[0]).split(' ').next().map(str::to_owned));
            }
            assert!(2 * largest_group(timeline.run().world()) > servers, "seed {seed} has no majority");
            assert!(timeline.now() < Time::seconds(30), "seed {seed} is stuck:\n{}", format(timeline.scenario()));
        }
        let mut last_step = Vec::from_iter(faults.repair(timeline.run()));
        let operation = Operation::Set { key: "last".into(), value: "1".into() };
        last_step.push(Action::Request { operation, to: None, by: None });
        timeline.act_here(last_step).expect("a possible step");
        timeline.seek(timeline.now() + Time::seconds(3));
        let world = timeline.run().world();
        assert!(world.checker().violations().is_empty(), "seed {seed}");
        for server in world.servers() {
            assert_eq!(server.store().and_then(|store| store.value("last")), Some("1"), "seed {seed}, {}", server.id);
        }
    }
    for kind in ["crash", "restart", "pause", "resume", "partition", "heal"] {
        assert!(kinds.contains(kind), "no {kind} among {kinds:?}");
    }
}

#[test]
fn no_fault_takes_the_last_majority_or_a_later_step() {
    for lines in ["servers 1", "servers 2", "servers 3\nat 0ms crash S2", "servers 3\nat 0ms isolate S1", "at 9s heal"]
    {
        let (mut timeline, mut faults) = start(lines);
        for _ in 0..40 {
            assert!(matches!(frame(&mut timeline, &mut faults), Next::Wait | Next::WaitForMajority), "{lines}");
        }
    }
}

#[test]
fn a_violation_stops_the_faults() {
    let lost_write = "at 0ms timeout S1\nat 100ms write x=1\nat 300ms wipe S1\nwipe S2\nwipe S3";
    let (mut timeline, mut faults) = start(&format!("servers 3\n{lost_write}\nrestart S1\nrestart S2\nrestart S3"));
    assert!((0..100).any(|_| frame(&mut timeline, &mut faults) == Next::Violated));
}

#[test]
fn another_branch_starts_the_count_again() {
    let (mut timeline, mut faults) = start("servers 3");
    assert!((0..100).any(|_| frame(&mut timeline, &mut faults) != Next::Wait && faults.survived() == 2));
    timeline.seek(Time::millis(50));
    timeline.act(Action::Heal(Heal::All)).expect("a possible step");
    frame(&mut timeline, &mut faults);
    assert_eq!(faults.survived(), 0);
}

#[test]
fn a_fault_is_repaired_again_after_an_action_before_its_repair() {
    for seed in 0..12 {
        let (mut timeline, mut faults) = start(&format!("servers 3\nseed {seed}"));
        assert!((0..100).any(|_| frame(&mut timeline, &mut faults) != Next::Wait && faults.survived() == 2));
        let Trigger::At(first_fault) = timeline.scenario().steps[0].trigger else { panic!("a step has its time") };
        timeline.seek(first_fault + Time::millis(1));
        let operation = Operation::Set { key: "y".into(), value: "1".into() };
        timeline.act(Action::Request { operation, to: None, by: None }).expect("a possible step");
        assert_eq!(largest_group(timeline.run().world()), 2, "seed {seed}");
        frame(&mut timeline, &mut faults);
        assert_eq!(largest_group(timeline.run().world()), 3, "seed {seed}");
    }
}

#[test]
fn the_faults_stop_while_a_link_still_replays_them() {
    let (mut timeline, mut faults) = start(&format!("servers 3\n{}", "at 0ms heal\n".repeat(MAX_STEPS - 30)));
    assert!((0..200).any(|_| frame(&mut timeline, &mut faults) == Next::LinkFull));
    assert!(faults.survived() > 0);
    assert_eq!(largest_group(timeline.run().world()), 3);
    assert!(decode(&encode(timeline.scenario(), &View::default())).is_ok());
    let mut replay = Timeline::new(parse(&format(timeline.scenario())).expect("a scenario").scenario);
    replay.seek(timeline.now());
    assert_eq!(replay.run().world().digest(), timeline.run().world().digest());
}

#[test]
fn few_steps_that_do_not_compress_fill_a_link_too() {
    let mut chance = Chance::new(1);
    let steps: String = (0..1_500).map(|_| format!("at 0ms write x={}\n", chance.below(u64::MAX))).collect();
    assert!(!fits_link(start(&steps).0.scenario(), 0));
}
