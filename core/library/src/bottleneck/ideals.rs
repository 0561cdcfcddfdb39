//! The ideal settings that remove each cause.

use raft_core::Time;
use raft_sim_engine::world::World;
use raft_sim_engine::world::load::MAX_UNCOMMITTED;
use raft_sim_scenario::{Change, Replication};

use super::cluster::is_busy;
use super::factors::Cause;
use super::suspects::{has_stretched_timer, lacks_candidate};
use super::timing::Timing;
use crate::companions::UNLIMITED_BYTES;

/// The highest batch that a scenario can set.
const IDEAL_BATCH: u32 = 10_000;

/// A latency that is no limit. With none at all, messages could circle without any time passing.
const IDEAL_LATENCY: Time = Time::millis(1);

impl Cause {
    /// Returns the settings with which this cause no longer slows a cluster down; none if it is not about settings.
    pub(super) fn ideal_settings(self, world: &World) -> Vec<Change> {
        let all = world.settings().all();
        match self {
            Cause::Loss => vec![Change::Loss(0)],
            Cause::Bandwidth => vec![Change::Bandwidth(0)],
            Cause::Disk => {
                vec![Change::Fsync(Time::ZERO), Change::FsyncJitter(Time::ZERO), Change::FsyncSlow(Time::ZERO)]
            }
            Cause::Limits => vec![
                // A follower rejects a pipelined message that overtakes another.
                Change::OrderedLinks(true),
                Change::Replication(match all.replication {
                    Replication::StopAndWait => Replication::Pipelined,
                    mode => mode,
                }),
                Change::Batch(IDEAL_BATCH),
                Change::BatchBytes(UNLIMITED_BYTES),
                Change::Window(MAX_UNCOMMITTED as u32),
                Change::WindowBytes(UNLIMITED_BYTES),
                // Under a heavy load, one message per write would use up the experiment's limit of events.
                Change::AdaptiveBatch(all.adaptive_batch || is_busy(world)),
            ],
            // The next two cases must agree with `Suspects::timer_flaw`, which chooses the words for this replay.
            Cause::Timers if world.leader().is_none() && lacks_candidate(world) => vec![Change::NeverLeads(false)],
            // Apply the present, shorter timeout from the start of the replay on.
            Cause::Timers if world.leader().is_none() && has_stretched_timer(world) => {
                vec![Change::ElectionTimeout(all.election_timeout.clone())]
            }
            Cause::Timers => vec![Change::ElectionTimeout(Timing::of(world).generous_timeout(world.settings()))],
            Cause::Latency => {
                let latency = all.latency.start.min(IDEAL_LATENCY);
                vec![Change::Latency(latency..latency + Time(1)), Change::LatencySlow(Time::ZERO)]
            }
            Cause::Faults | Cause::Rules | Cause::Simulator | Cause::Unknown => Vec::new(),
        }
    }
}
