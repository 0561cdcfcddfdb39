//! The promises "safe" and "cannot commit new writes", each tried with the steps that would break it.

use raft_core::{Position, ServerId, Time};
use raft_sim::explain::inspect::{Subject, explain, holders};
use raft_sim::scenario::parse;
use raft_sim::world::World;
use raft_sim::world::event_log::Trace;

use super::{at, entry, runs};

#[test]
fn a_safe_entry_survives_and_a_blocked_leader_commits_no_write() {
    let mut campaigns = 0;
    let mut writes = 0;
    for seed in 0..effort::runs(1_000).max(100) {
        runs::play(seed, |timeline| {
            let world = timeline.run().world();
            for subject in runs::subjects(world) {
                let Some(reason) = explain(subject, timeline).reason else { continue };
                let said = reason.text();

                match subject {
                    Subject::Entry(entry) if said.contains("is safe") => {
                        for rival in world.ids().filter(|id| !holders(world, entry).contains(id)) {
                            assert!(survives(world, entry, rival), "{rival}: {said} {}", runs::replay(timeline));
                            campaigns += 1;
                        }
                    }
                    Subject::Server(id) if said.contains("cannot commit new writes") => {
                        let commits = commits_a_write(world, id);
                        assert_ne!(commits, Some(true), "{said} {}", runs::replay(timeline));
                        writes += usize::from(commits.is_some());
                    }
                    _ => {}
                }
            }
        });
    }

    println!("{campaigns} campaigns and {writes} writes");
    assert!(campaigns >= 20 && writes >= 20);
}

#[test]
fn both_trials_can_fail() {
    let figure_8 = at("start S1 log 1 2\nstart S2 log 1 2\nstart S3 log 1 2\nstart S4 log 1\nstart S5 log 1 3", 0);
    let Subject::Entry(endangered) = entry(2, 2) else { unreachable!() };
    assert!(!survives(figure_8.run().world(), endangered, ServerId(5)));

    let healthy = at("at 0ms timeout S1", 200);
    assert_eq!(commits_a_write(healthy.run().world(), ServerId(1)), Some(true));
}

/// Restarts all servers, and lets a rival campaign first. Returns true if each later leader has the entry.
fn survives(start: &World, entry: Position, rival: ServerId) -> bool {
    let mut world = start.clone();
    start.ids().for_each(|id| try_action(&mut world, &format!("crash {id}")));
    for line in ["drop all", "heal", "set loss 0%", "set check-quorum off"] {
        try_action(&mut world, line);
    }
    start.ids().for_each(|id| try_action(&mut world, &format!("restart {id}")));

    // The rival's first campaigns may only tell it the current term.
    let leader_lacks_entry = |world: &World| world.leader().is_some_and(|id| !holders(world, entry).contains(&id));
    for millis in [60, 60, 1_000] {
        try_action(&mut world, &format!("timeout {rival}"));
        if comes_about(&mut world, millis, &leader_lacks_entry) {
            return false;
        }
    }
    true
}

/// Sends a leader a write, and returns true if it commits a new entry in its term; `None` if it appends none.
fn commits_a_write(start: &World, id: ServerId) -> Option<bool> {
    let leader = start.server(id).filter(|server| server.leads())?;
    let next = Position { term: leader.term(), index: leader.log().last_index().next() };
    let client = start.clients().iter().min_by_key(|client| client.waits_for().is_some())?.id;

    let mut world = start.clone();
    try_action(&mut world, &format!("write trial=1 to {id} by {client}"));
    let commits = comes_about(&mut world, 1_000, &|later| {
        later.server(id).is_some_and(|server| server.term() == next.term && server.commit() >= next.index)
    });
    world.checker().created_payload(next).map(|_| commits)
}

/// Executes a line of a scenario if that is possible. A server that is down cannot crash, for example.
fn try_action(world: &mut World, line: &str) {
    let scenario = parse(&format!("raft 1\nservers 9\nclients 2\nat 0ms {line}\n")).expect(line).scenario;
    _ = world.act(&scenario.steps[0].actions[0], &mut Trace::silent());
}

fn comes_about(world: &mut World, millis: u64, condition: &dyn Fn(&World) -> bool) -> bool {
    let end = world.now() + Time::millis(millis);
    while !condition(world) && world.next_due().is_some_and(|due| due <= end) {
        world.step(&mut Trace::silent());
    }
    condition(world)
}
