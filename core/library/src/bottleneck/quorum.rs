//! The disks and links that commits wait for: those of the leader's quickest majority. A slower follower, a learner or
//! a link between followers delays no commit.

use raft_core::{ServerId, Time};
use raft_sim_engine::world::World;
use raft_sim_engine::world::node_host::Server;
use raft_sim_scenario::{Replication, Settings};

use super::cluster::{entry_bytes, is_in_reach, mean_round_trip, members, times};
use super::factors::Cause;

const SECOND: Time = Time::seconds(1);

/// The rough number of writes that wait behind a lost message.
const WRITES_PER_LOSS: u64 = 10;

/// Some disks and links of a cluster.
#[derive(Clone)]
pub(super) struct Parts<'a> {
    world: &'a World,
    /// The servers whose disks count.
    pub(super) disks: Vec<ServerId>,
    /// The links, each in the direction of the entries.
    pub(super) links: Vec<(ServerId, ServerId)>,
}

impl<'a> Parts<'a> {
    /// Returns those of all running voters, any of which can take part in an election.
    pub(super) fn of_voters(world: &'a World) -> Parts<'a> {
        let disks = running_voters(world);
        let pairs = disks.iter().flat_map(|from| disks.iter().map(move |to| (*from, *to)));
        let links = pairs.filter(|(from, to)| from != to).collect();
        Parts { world, disks, links }
    }

    /// Returns those of the whole cluster.
    fn all(world: &'a World) -> Parts<'a> {
        let pairs = world.ids().flat_map(|from| world.ids().map(move |to| (from, to)));
        Parts { world, disks: world.ids().collect(), links: pairs.filter(|(from, to)| from != to).collect() }
    }

    /// Returns those that the commits of a leader wait for. If no server reaches a majority, any may be needed.
    pub(super) fn of_commits(world: &'a World, leader: Option<ServerId>) -> Parts<'a> {
        Quorum::of(world, leader).map_or_else(|| Parts::all(world), |quorum| quorum.parts())
    }

    pub(super) fn disk_settings(&self) -> impl Iterator<Item = &'a Settings> {
        self.disks.iter().map(|id| self.world.settings().of_server(*id))
    }

    /// Returns the settings of the links in both directions.
    pub(super) fn link_settings(&self) -> impl Iterator<Item = &'a Settings> {
        let settings = self.world.settings();
        self.links.iter().flat_map(|(from, to)| [settings.of_link(*from, *to), settings.of_link(*to, *from)])
    }

    /// Returns the longest ordinary disk write.
    pub(super) fn disk_write(&self) -> Time {
        self.disk_settings().map(|it| it.fsync + it.fsync_jitter).max().unwrap_or_default()
    }

    /// Returns the longest disk write, including rare ones.
    pub(super) fn slowest_write(&self) -> Time {
        self.disk_settings().map(|it| it.fsync_slow).fold(self.disk_write(), Time::max)
    }

    /// Returns true if a disk cannot make one write for each entry.
    pub(super) fn has_overloaded_disk(&self) -> bool {
        self.disk_settings().any(|it| !it.disk_blocks && overload(mean_write(it), it) > Time::ZERO)
    }

    /// Returns the lowest bandwidth for entries, or else that for their replies.
    pub(super) fn bandwidth(&self) -> Option<u32> {
        let for_entries = self.links.iter().map(|(from, to)| self.world.settings().bandwidth(*from, *to));
        let for_any = self.link_settings().map(|it| it.bandwidth);
        for_entries.filter(|rate| *rate > 0).min().or(for_any.filter(|rate| *rate > 0).min())
    }

    pub(super) fn loss_percent(&self) -> u32 {
        self.link_settings().map(|it| it.loss_percent).max().unwrap_or_default()
    }

    /// Returns the longest mean round trip.
    pub(super) fn round_trip(&self) -> Time {
        let trips = self.links.iter().map(|(from, to)| mean_round_trip(self.world.settings(), *from, *to));
        trips.max().unwrap_or_default()
    }
}

/// A leader with its quickest majority, and the voters that are just as quick.
pub(super) struct Quorum<'a> {
    world: &'a World,
    leader: ServerId,
    voters: Vec<ServerId>,
}

impl<'a> Quorum<'a> {
    /// Returns the quorum of a leader. If it has none, returns that of the best possible leader.
    pub(super) fn of(world: &'a World, leader: Option<ServerId>) -> Option<Quorum<'a>> {
        let of_leader = |id| Quorum::new(world, id, None);
        let own_write = |it: &Quorum| mean_write(world.settings().of_server(it.leader));
        let best =
            || running_voters(world).into_iter().filter_map(of_leader).min_by_key(|it| it.delay(None) + own_write(it));
        leader.and_then(of_leader).or_else(best)
    }

    fn new(world: &'a World, leader: ServerId, ideal: Option<Cause>) -> Option<Quorum<'a>> {
        let mut voters = running_voters(world);
        voters.retain(|id| is_in_reach(world, leader, *id));
        let rank = |id: &ServerId| (delay(world, leader, *id, ideal), delay(world, leader, *id, None));
        let ranks: Vec<_> = voters.iter().map(rank).collect();
        let members = members(world);
        let is_enough = |limit: &&(Time, Time)| {
            [&members.voters, &members.outgoing].into_iter().all(|group| {
                let quick = voters.iter().zip(&ranks).filter(|(id, rank)| group.contains(id) && rank <= limit);
                group.is_empty() || quick.count() > group.len() / 2
            })
        };
        let limit = *ranks.iter().filter(is_enough).min()?;
        voters.retain(|id| rank(id) <= limit);
        Some(Quorum { world, leader, voters })
    }

    /// Returns the quorum in which a factor does its harm. That is another one if the factor mainly makes the leader
    /// fall back on this one, as a slow disk nearby makes it wait for a distant server.
    pub(super) fn harmed_by(self, factor: Cause) -> Quorum<'a> {
        let remaining = self.delay(Some(factor));
        let own_gain = self.delay(None).since(remaining);
        let other = Quorum::new(self.world, self.leader, Some(factor));
        other.filter(|other| remaining.since(other.delay(Some(factor))) > own_gain).unwrap_or(self)
    }

    pub(super) fn parts(&self) -> Parts<'a> {
        let Quorum { world, leader, .. } = *self;
        let write = |id| mean_write(world.settings().of_server(id));
        let followers = self.voters.iter().copied().filter(|id| *id != leader);
        // A leader writes while its messages travel (thesis §10.2.1), unless its disk blocks it.
        let has_own_disk = world.settings().of_server(leader).disk_blocks
            || delay(world, leader, leader, None) == self.delay(None)
            || followers.clone().any(|id| write(id) == write(leader));
        let counts = |id: &ServerId| if *id == leader { has_own_disk } else { self.voters.contains(id) };
        Parts { world, disks: world.ids().filter(counts).collect(), links: followers.map(|id| (leader, id)).collect() }
    }

    fn delay(&self, ideal: Option<Cause>) -> Time {
        self.voters.iter().map(|id| delay(self.world, self.leader, *id, ideal)).max().unwrap_or_default()
    }
}

pub(super) fn running_voters(world: &World) -> Vec<ServerId> {
    let mut voters = members(world).all_voters();
    voters.retain(|id| world.server(*id).is_some_and(Server::runs));
    voters
}

/// Returns the mean time of a disk write that does not stall.
pub(super) fn usual_write(disk: &Settings) -> Time {
    disk.fsync + Time(disk.fsync_jitter.0 / 2)
}

pub(super) fn mean_write(disk: &Settings) -> Time {
    usual_write(disk) + Time(disk.fsync_slow.0 * u64::from(disk.slow_share) / 100)
}

/// Estimates the time until a voter's copy of an entry counts. It only serves to rank the voters.
fn delay(world: &World, leader: ServerId, voter: ServerId, ideal: Option<Cause>) -> Time {
    let settings = world.settings();
    let unless_ideal = |factor, time| if ideal == Some(factor) { Time::ZERO } else { time };
    let disk = settings.of_server(voter);
    let write = unless_ideal(Cause::Disk, mean_write(disk));
    let queue = if disk.disk_blocks { Time::ZERO } else { overload(write, disk) };
    if voter == leader {
        return write + queue;
    }
    // A follower writes once for each message.
    let other_messages = if disk.replication == Replication::StopAndWait { 0 } else { disk.window.saturating_sub(1) };
    let queue = queue.min(times(other_messages.into(), write));
    let link = settings.of_link(leader, voter);
    let trip = mean_round_trip(settings, leader, voter);
    let sending = Time((SECOND.0 * entry_bytes(link)).checked_div(link.bandwidth.into()).unwrap_or(0));
    let loss = u64::from(link.loss_percent.max(settings.loss_percent(voter, leader)));
    let repair = times(WRITES_PER_LOSS, trip + settings.heartbeat(leader));
    let repairs = Time(repair.0 * loss / 100_u64.saturating_sub(loss).max(1));
    let stalls = Time(link.latency_slow.0 * u64::from(link.slow_share) / 100);
    trip + stalls
        + write
        + queue
        + unless_ideal(Cause::Bandwidth, sending + overload(sending, link))
        + unless_ideal(Cause::Loss, repairs)
}

/// Returns the queue that builds up in a second if each write takes this time.
fn overload(per_write: Time, settings: &Settings) -> Time {
    times(settings.load.into(), per_write).since(SECOND)
}
