//! The time for which a cluster commits nothing new after it has lost its leader. It is longer than the time without a
//! leader, because a new leader first commits the entries that it had at its election.

use raft_core::Time;

use super::{Plan, Sample, SeedRun, SeedRunStage};
use crate::world::World;

impl Plan {
    /// Returns the metrics of one run, and its longest time from the loss of a leader until the next commit. A time that
    /// is not over counts until the end of the run.
    #[doc(hidden)]
    pub fn sample_with_next_commit(&self, seed: u64) -> (Sample, Time) {
        let mut run = SeedRun::new(self, seed);
        let (mut since, mut longest) = (None, Time::ZERO);
        loop {
            let measures = matches!(run.stage, SeedRunStage::Measures);
            if let Some(sample) = run.go(self, if measures { 1 } else { usize::MAX }) {
                return (sample, longest);
            }
            let world = run.run.world();
            if !matches!(run.stage, SeedRunStage::Before) {
                since = since.or(world.metrics().leaderless);
                longest = longest.max(since.map_or(Time::ZERO, |since| world.now().since(since)));
                since = since.filter(|_| !has_steady_leader(world));
            }
        }
    }
}

/// Returns true if a leader reaches a majority, and has committed all entries that it had at its election.
fn has_steady_leader(world: &World) -> bool {
    let metrics = world.metrics();
    let leader = world.leader().filter(|_| metrics.leaderless.is_none());
    metrics.servers.iter().any(|server| Some(server.id) == leader && server.steady_after.is_some())
}
