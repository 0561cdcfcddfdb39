//! The number of messages that a load keeps in flight.
//!
//! It is estimated from the settings. A count would change with each event, and the picture would flicker between
//! single messages and flows.

use raft_core::ServerId;
use raft_sim_engine::world::World;
use raft_sim_scenario::Replication;

/// The most messages that a reader can follow. The real number varies around the estimate, and should not be a crowd.
const MAX_FOLLOWED: u64 = 36;

const MICROS_PER_SECOND: u64 = 1_000_000;

/// Returns true if replication needs so few messages that each can have a shape.
pub fn is_light(world: &World) -> bool {
    let Some(leader) = world.leader() else { return true };
    let followers = world.servers().iter().filter(|server| server.id != leader);
    followers.map(|follower| in_flight(world, leader, follower.id)).sum::<u64>() <= MAX_FOLLOWED
}

/// Returns the requests that a leader sends to a follower in one round trip. Each is in flight, or its reply is.
fn in_flight(world: &World, leader: ServerId, follower: ServerId) -> u64 {
    let settings = world.settings();
    let mean_latency = |from, to| {
        let range = settings.latency(from, to);
        range.start.0.midpoint(range.end.0)
    };
    let round_trip = mean_latency(leader, follower) + mean_latency(follower, leader);

    let all = settings.all();
    let window = if all.replication == Replication::StopAndWait { 1 } else { u64::from(all.window) };
    // A backlog without a load fills the window.
    let writes = if all.load == 0 { window } else { round_trip.saturating_mul(all.load.into()) / MICROS_PER_SECOND };
    let heartbeats = round_trip.div_ceil(settings.of_server(leader).heartbeat.0.max(1));
    writes.min(window) + heartbeats
}
