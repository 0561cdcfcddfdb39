//! Estimates of how long a cluster takes for things. They size the experiments and their changes, and are never shown.

use std::ops::Range;

use raft_core::{ServerId, Time};
use raft_sim_engine::world::World;
use raft_sim_engine::world::node_host::Server;
use raft_sim_scenario::{Scoped, Settings};

use super::restart::members;

/// The resolution of the series of writes.
const TICK: Time = Time::millis(100);

const MIN_PERIOD: Time = Time::seconds(1);
const MAX_PERIOD: Time = Time::seconds(60);

/// The period if rare events, such as lost messages, can stall the cluster: as long as this many writes take.
const WRITES_WITH_STALLS: u64 = 3_000;
const MAX_PERIOD_WITH_STALLS: Time = Time::seconds(10);

/// The number of batches or writes in a period from which one more or less changes a rate by less than a tie.
const MIN_SAMPLES: u64 = 25;

/// The bytes of an entry on the wire, besides its padding.
const ENTRY_OVERHEAD: u64 = 32;

/// The durations of a cluster's work.
pub(super) struct Timing {
    ids: Vec<ServerId>,
    /// The longest round trip of any link.
    slowest_trip: Time,
    /// The longest ordinary disk write.
    disk_write: Time,
    /// The time for which one message with entries occupies the narrowest link.
    transmission: Time,
    /// The time from the leader's sending of a batch to its commit.
    pub(super) commit: Time,
    has_stalls: bool,
}

impl Timing {
    pub(super) fn of(world: &World) -> Timing {
        let ids: Vec<ServerId> = world.ids().collect();
        let pairs = ids.iter().flat_map(|from| ids.iter().map(move |to| (*from, *to)));
        let trips = pairs.filter(|(from, to)| from < to).map(|(from, to)| round_trip(world.settings(), from, to));
        let slowest_trip = trips.max().unwrap_or_default();
        let disk_write = everywhere(world).map(|it| it.fsync + it.fsync_jitter).max().unwrap_or_default();
        let trip = world.leader().and_then(|leader| trip_to_majority(world, leader)).unwrap_or(slowest_trip);
        let transmission = transmission(world, trip);
        Timing {
            ids,
            slowest_trip,
            disk_write,
            transmission,
            commit: trip + times(2, disk_write) + transmission,
            has_stalls: everywhere(world).any(|it| it.loss_percent > 0 || it.fsync_slow + it.latency_slow > Time::ZERO),
        }
    }

    /// Returns the time in which one candidate wins, and all followers hear from it.
    pub(super) fn first_election(&self) -> Time {
        whole_ticks(times(2, self.slowest_trip) + times(6, self.disk_write))
    }

    /// Returns the time after which a cluster that can elect a leader probably has one that commits.
    pub(super) fn time_for_elections(&self, settings: &Scoped) -> Time {
        times(3, self.timeouts(settings).end) + self.first_election() + self.commit
    }

    /// Returns the longest time for which a follower or a candidate can hear nothing although nothing fails.
    pub(super) fn longest_silence(&self) -> Time {
        self.slowest_trip + times(2, self.disk_write) + self.transmission
    }

    /// Returns the time in which a change takes effect, and the pipeline fills.
    pub(super) fn warm_up(&self, settings: &Scoped) -> Time {
        whole_ticks(times(3, self.commit) + self.slowest_trip + self.timeouts(settings).start)
    }

    /// Returns the length of a measurement: many commits and writes, and several election timeouts.
    pub(super) fn period(&self, settings: &Scoped) -> Time {
        let timeouts = self.timeouts(settings);
        let between_writes = Time(Time::seconds(1).0 / u64::from(settings.all().load.max(1)));
        let for_stalls = times(WRITES_WITH_STALLS, between_writes).clamp(times(2, MIN_PERIOD), MAX_PERIOD_WITH_STALLS);
        let shortest = if self.has_stalls { for_stalls } else { MIN_PERIOD };
        let for_samples = times(MIN_SAMPLES, self.commit.max(between_writes));
        let for_timeouts = times(3, timeouts.start).max(timeouts.end);
        whole_ticks(for_samples.max(for_timeouts).max(times(3, self.slowest_trip)).clamp(shortest, MAX_PERIOD))
    }

    /// Returns the range from the shortest election timeout of any server to the longest.
    pub(super) fn timeouts(&self, settings: &Scoped) -> Range<Time> {
        let all = || self.ids.iter().map(|id| settings.election_timeout(*id));
        let shortest = all().map(|range| range.start).min().unwrap_or_default();
        shortest..all().map(|range| range.end).max().unwrap_or_default()
    }
}

/// Returns the settings of each server, and of each link that has its own.
pub(super) fn everywhere(world: &World) -> impl Iterator<Item = &Settings> {
    let settings = world.settings();
    let links = settings.special_links().map(|(from, to)| settings.of_link(from, to));
    world.ids().map(|id| settings.of_server(id)).chain(links)
}

/// Returns the round trip from a server to the nearest majority; `None` if it reaches none.
pub(super) fn trip_to_majority(world: &World, from: ServerId) -> Option<Time> {
    let voters = &members(world).voters;
    let is_in_reach =
        |to: ServerId| world.server(to).is_some_and(Server::runs) && !world.is_cut(from, to) && !world.is_cut(to, from);
    let trip = |to: ServerId| if to == from { Time::ZERO } else { round_trip(world.settings(), from, to) };
    let trips: Vec<Time> = voters.iter().copied().filter(|to| is_in_reach(*to)).map(trip).collect();
    let is_enough = |limit: &Time| trips.iter().filter(|trip| *trip <= limit).count() > voters.len() / 2;
    trips.iter().copied().filter(is_enough).min()
}

/// Returns the approximate size of one write of the load on the wire.
pub(super) fn entry_bytes(settings: &Settings) -> u64 {
    u64::from(settings.entry_size) + ENTRY_OVERHEAD
}

/// Returns the number of writes that arrive in a time, rounded up.
pub(super) fn writes_in(time: Time, settings: &Settings) -> u64 {
    (time.0 * u64::from(settings.load)).div_ceil(Time::seconds(1).0)
}

pub(super) fn times(count: u64, time: Time) -> Time {
    Time(count * time.0)
}

fn round_trip(settings: &Scoped, from: ServerId, to: ServerId) -> Time {
    // A range excludes its end.
    (settings.latency(from, to).end + settings.latency(to, from).end).since(Time(2))
}

fn transmission(world: &World, round_trip: Time) -> Time {
    let limits = everywhere(world).map(|it| u64::from(it.bandwidth)).filter(|bandwidth| *bandwidth > 0);
    let Some(bandwidth) = limits.min() else { return Time::ZERO };
    let all = world.settings().all();
    let entry = entry_bytes(all);
    let is_saturated = entry * u64::from(all.load) >= bandwidth;
    let waiting = if is_saturated { u64::MAX } else { writes_in(round_trip, all) };
    let entries = waiting.min(all.batch.into()).min(u64::from(all.batch_bytes) / entry).max(1);
    Time(entries * entry * Time::seconds(1).0 / bandwidth).min(MAX_PERIOD)
}

fn whole_ticks(time: Time) -> Time {
    times(time.0.div_ceil(TICK.0).max(1), TICK)
}
