//! Estimates of how long a cluster takes for things. They size the experiments and their changes.

use std::ops::Range;

use raft_core::{Membership, ServerId, Time};
use raft_sim_engine::world::World;
use raft_sim_engine::world::node_host::Server;
use raft_sim_scenario::{Scoped, Settings};

use super::quorum::Parts;

/// The resolution of the series of writes.
pub(super) const TICK: Time = Time::millis(100);

const MAX_TRANSMISSION: Time = Time::seconds(60);

/// The bytes of an entry on the wire, besides its padding.
const ENTRY_OVERHEAD: u64 = 32;

/// The approximate size of a command of the load without padding.
const COMMAND_BYTES: u64 = 16;

/// The durations of a cluster's work. Only voters count.
pub(super) struct Timing {
    ids: Vec<ServerId>,
    /// The longest round trip of any link.
    slowest_trip: Time,
    /// The longest ordinary disk write.
    disk_write: Time,
    /// The time for which one message with entries occupies the narrowest link.
    pub(super) transmission: Time,
    /// The time from the leader's sending of a batch to its commit.
    pub(super) commit: Time,
    /// The longest of the rare slow disk writes and messages.
    pub(super) stall: Time,
}

impl Timing {
    pub(super) fn of(world: &World) -> Timing {
        let ids = members(world).all_voters();
        let pairs = ids.iter().flat_map(|from| ids.iter().map(move |to| (*from, *to)));
        let trips = pairs.filter(|(from, to)| from < to).map(|(from, to)| round_trip(world.settings(), from, to));
        let slowest_trip = trips.max().unwrap_or_default();
        let disks = ids.iter().map(|id| world.settings().of_server(*id));
        let disk_write = disks.map(|it| it.fsync + it.fsync_jitter).max().unwrap_or_default();
        let needed = Parts::of_commits(world, world.leader());
        let transmission = transmission(world, Parts::of_voters(world).bandwidth(), needed.round_trip());
        Timing {
            ids,
            slowest_trip,
            disk_write,
            transmission,
            commit: Timing::commit_over(world, &needed),
            stall: everywhere(world).map(|it| it.fsync_slow.max(it.latency_slow)).max().unwrap_or_default(),
        }
    }

    /// Returns the time from the sending of a batch to its commit over these disks and links.
    pub(super) fn commit_over(world: &World, parts: &Parts) -> Time {
        let trip = parts.round_trip();
        trip + times(2, parts.disk_write()) + transmission(world, parts.bandwidth(), trip)
    }

    /// Returns the time in which a timeout expires, its candidate wins, and all followers hear from it.
    pub(super) fn election(&self, settings: &Scoped) -> Time {
        whole_ticks(self.timeouts(settings).end + times(2, self.slowest_trip) + times(6, self.disk_write))
    }

    /// Returns the time in which the quickest majority elects a leader.
    pub(super) fn failover(world: &World) -> Time {
        let needed = Parts::of_commits(world, None);
        let quickest =
            Timing { slowest_trip: needed.round_trip(), disk_write: needed.disk_write(), ..Timing::of(world) };
        quickest.election(world.settings())
    }

    /// Returns the longest time for which a follower or a candidate can hear nothing although nothing fails.
    pub(super) fn longest_silence(&self) -> Time {
        self.slowest_trip + times(2, self.disk_write) + self.transmission
    }

    /// Returns an election timeout that outlasts that silence and a stall, and is at least twice the present one.
    pub(super) fn generous_timeout(&self, settings: &Scoped) -> Range<Time> {
        let heartbeat = self.ids.iter().map(|id| settings.heartbeat(*id)).max().unwrap_or_default();
        let silence = self.longest_silence() + heartbeat;
        let shortest = round_up(times(2, self.timeouts(settings).start.max(silence)).max(self.stall + silence));
        shortest..times(2, shortest)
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

/// Returns the leader if it is a voter and has committed an entry of its term. A leader without any may not last.
pub(super) fn established_leader(world: &World) -> Option<ServerId> {
    let leader = world.leading()?;
    let has_committed = leader.log().term(leader.commit()) == Some(leader.term());
    (has_committed && members(world).voters.contains(&leader.id)).then_some(leader.id)
}

/// Returns the configuration of the leader, or else that of the latest log.
pub(super) fn members(world: &World) -> &Membership {
    // A server that waits to join has no configuration.
    let views = world.leading().into_iter().chain(world.servers()).filter_map(Server::view);
    let latest = views.filter(|view| !view.members.voters.is_empty()).max_by_key(|view| {
        let is_leader = world.leader() == Some(view.id);
        (is_leader, view.last)
    });
    latest.map_or(world.members_at_start(), |view| view.members)
}

/// Returns the mean round trip from a server to the nearest majority; `None` if it reaches none.
pub(super) fn trip_to_majority(world: &World, from: ServerId) -> Option<Time> {
    let voters = &members(world).voters;
    let trip = |to: ServerId| if to == from { Time::ZERO } else { mean_round_trip(world.settings(), from, to) };
    let trips: Vec<Time> = voters.iter().copied().filter(|to| is_in_reach(world, from, *to)).map(trip).collect();
    let is_enough = |limit: &Time| trips.iter().filter(|trip| *trip <= limit).count() > voters.len() / 2;
    trips.iter().copied().filter(is_enough).min()
}

pub(super) fn is_in_reach(world: &World, from: ServerId, to: ServerId) -> bool {
    world.server(to).is_some_and(Server::runs) && !world.is_cut(from, to) && !world.is_cut(to, from)
}

/// Returns the approximate size of one write of the load on the wire.
pub(super) fn entry_bytes(settings: &Settings) -> u64 {
    u64::from(settings.entry_size) + ENTRY_OVERHEAD
}

/// Returns the number of writes that arrive in a time, rounded up.
pub(super) fn writes_in(time: Time, settings: &Settings) -> u64 {
    (time.0 * u64::from(settings.load)).div_ceil(Time::seconds(1).0)
}

/// Returns the time in which a number of writes arrive.
pub(super) fn time_of_writes(count: u64, world: &World) -> Time {
    whole_ticks(Time(Time::seconds(count).0 / u64::from(world.settings().all().load.max(1))))
}

pub(super) fn times(count: u64, time: Time) -> Time {
    Time(count * time.0)
}

fn round_trip(settings: &Scoped, from: ServerId, to: ServerId) -> Time {
    // A range excludes its end.
    (settings.latency(from, to).end + settings.latency(to, from).end).since(Time(2))
}

pub(super) fn mean_round_trip(settings: &Scoped, from: ServerId, to: ServerId) -> Time {
    let mean = |range: Range<Time>| Time(range.start.0.midpoint(range.end.0));
    mean(settings.latency(from, to)) + mean(settings.latency(to, from))
}

/// Returns the bytes per second of the narrowest link, if any has a limit.
pub(super) fn lowest_bandwidth(world: &World) -> Option<u32> {
    everywhere(world).map(|it| it.bandwidth).filter(|bandwidth| *bandwidth > 0).min()
}

/// Returns the number of entries in a full message.
pub(super) fn entries_per_message(settings: &Settings) -> u64 {
    u64::from(settings.batch).min(entries_in(settings.batch_bytes, settings))
}

/// Returns the entries in flight that the window of messages allows, and those that the window of bytes allows.
pub(super) fn windows(settings: &Settings) -> [u64; 2] {
    let batch = entries_per_message(settings);
    // The first message leaves whatever its size.
    [u64::from(settings.window) * batch, entries_in(settings.window_bytes, settings).max(batch)]
}

/// Returns the number of entries that a limit in bytes allows. It counts only their commands.
fn entries_in(bytes: u32, settings: &Settings) -> u64 {
    (u64::from(bytes) / u64::from(settings.entry_size).max(COMMAND_BYTES)).max(1)
}

fn transmission(world: &World, bandwidth: Option<u32>, round_trip: Time) -> Time {
    let Some(bandwidth) = bandwidth.map(u64::from) else { return Time::ZERO };
    let all = world.settings().all();
    let entry = entry_bytes(all);
    let is_saturated = entry * u64::from(all.load) >= bandwidth;
    let waiting = if is_saturated { u64::MAX } else { writes_in(round_trip, all) };
    let entries = waiting.min(entries_per_message(all)).max(1);
    Time(entries * entry * Time::seconds(1).0 / bandwidth).min(MAX_TRANSMISSION)
}

/// Rounds a time up to a tick.
pub(super) fn whole_ticks(time: Time) -> Time {
    Time(time.0.next_multiple_of(TICK.0))
}

/// Rounds a time down to a tick.
pub(super) fn complete_ticks(time: Time) -> Time {
    times(time.0 / TICK.0, TICK)
}

/// Returns the next of 1 ms, 2 ms, 5 ms, 10 ms and so on, up to 500 s.
fn round_up(time: Time) -> Time {
    let mut round = (0..6).flat_map(|exponent| [1, 2, 5].map(|digit| Time::millis(digit * 10_u64.pow(exponent))));
    round.find(|round| *round >= time).unwrap_or(Time::seconds(500))
}

/// Returns true if lost messages or rare stalls make one period differ from the next.
pub(super) fn depends_on_chance(world: &World) -> bool {
    everywhere(world).any(|it| it.loss_percent > 0 || it.fsync_slow + it.latency_slow > Time::ZERO)
}

/// Returns true if a message for each write and server would take an experiment near its limit of events.
pub(super) fn is_busy(world: &World) -> bool {
    const MAX_COPIES_PER_SECOND: usize = 100_000;
    world.settings().all().load as usize * world.servers().len() > MAX_COPIES_PER_SECOND
}
