//! The runs of an embed that replaces an iframe of RaftScope, an earlier visualization of Raft. They use its timing.

use raft_core::compact;
use raft_core::{ServerId, Time};
use raft_sim_engine::world::World;
use raft_sim_engine::world::node_host::Condition;

/// The first run.
///
/// In RaftScope, each request is an entry at once. A client of Raft waits for its answer, so there are three clients.
pub const FIRST: &str = "\
raft 1
title Raft
clients 3
set election-timeout 100ms..200ms
set heartbeat 50ms
set latency 10ms..15ms
set client-timeout 60s
set batch 1
set no-op off
set speed 1/100
";

/// The steps of the run in which a leader has three entries to replicate. The header is that of [`FIRST`].
const REPLICATION: &str = "\
at 0ms timeout S1
when S1 is leader
  crash S3
  crash S4
  crash S5
  write x=1 to S1 by C1
  write x=2 to S1 by C2
  write x=3 to S1 by C3
";

/// The time at which the leader has stored these entries, and no other server has.
pub const REPLICATION_STARTS: Time = Time::millis(40);

/// Returns the text of the run in which a leader has three entries to replicate.
pub fn replication() -> String {
    [FIRST, REPLICATION].concat()
}

/// Returns the servers whose election timers expire first. There are none while there is a leader.
pub fn next_candidates(world: &World, count: usize) -> Vec<ServerId> {
    if world.leader().is_some() {
        return Vec::new();
    }

    let mut deadlines = Vec::new();
    for server in world.servers().iter().filter(|server| server.condition() == Condition::Up) {
        if let Some((_, deadline)) = server.election_timer() {
            deadlines.push((deadline, server.id));
        }
    }

    compact::sort(&mut deadlines);
    deadlines.into_iter().take(count).map(|(_, id)| id).collect()
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use raft_core::Index;
    use raft_sim_engine::world::event_log::Trace;
    use raft_sim_engine::world::run::Run;
    use raft_sim_scenario::parse;

    use super::*;

    fn run(text: &str, until: Time) -> Run {
        let mut run = Run::new(Arc::new(parse(text).expect("a scenario").scenario), &mut Trace::new());
        run.advance(until, 10_000, &mut Trace::new());
        run
    }

    #[test]
    fn replication_opens_with_three_entries_on_the_leader_alone() {
        let run = run(&replication(), REPLICATION_STARTS);
        let world = run.world();
        assert_eq!(world.leader(), Some(ServerId(1)));
        let last = |id| world.server(ServerId(id)).and_then(|server| server.view()).map(|view| view.last.index);
        assert_eq!([last(1), last(2)], [Some(Index(3)), Some(Index(0))]);
        for id in 3..=5 {
            assert_eq!(world.server(ServerId(id)).map(|server| server.condition()), Some(Condition::Down));
        }
    }

    #[test]
    fn the_next_candidates_are_the_servers_with_the_shortest_timers() {
        let start = run(FIRST, Time::millis(1));
        let two = next_candidates(start.world(), 2);
        assert_eq!(two.len(), 2);
        let first = run(FIRST, Time::millis(400));
        assert!(first.world().leader().is_some());
        assert!(next_candidates(first.world(), 2).is_empty(), "a leader is up");
        let due = |id| start.world().server(id).and_then(|server| server.election_timer()).expect("a timer").1;
        assert!(start.world().servers().iter().all(|server| two.contains(&server.id) || due(server.id) >= due(two[1])));
    }

    #[test]
    fn later_steps_are_removed() {
        let run = run("raft 1\nat 10ms crash S1\nat 30ms restart S1\n", Time::millis(20));
        assert_eq!(run.scenario_until_now().steps.len(), 1);
    }
}
