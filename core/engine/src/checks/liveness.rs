//! Detects stalls: the cluster makes no progress although a connected majority is up.
//!
//! Raft guarantees safety at all times. It elects leaders and commits entries only while a majority can communicate in
//! time (§5.6). A stall is therefore a warning and not a violation.
//!
//! A stall has two conditions. For many election timeouts nobody injected a fault, changed a setting or moved a
//! message. During this time a majority of every active configuration was up and connected, and the cluster still made
//! no progress.
//!
//! Nothing else changed during this time, so the current state is enough to check the conditions. The world stores only
//! a few times, in `Progress`: the last action (`disturbed`), the loss of the leader (`leaderless`), and the last
//! progress of the cluster (`stalled`) and of each server (`learned`).

use alloc::vec::Vec;

use raft_core::compact;
use raft_core::{Index, Membership, Rules, ServerId, Time};
use raft_sim_scenario::{Network, Replication};

use crate::world::World;
use crate::world::node_host::Server;
use crate::world::outside::Reportable;
use crate::world::progress::Progress;

/// The length of a stall, in multiples of the longest election timeout. Random split votes alone rarely last so long:
/// ten timeouts occur once in some thousand schedules of seven servers.
pub const TIMEOUTS: u64 = 15;

/// The additional factor for streams. A follower whose stream breaks repeatedly waits up to 32 election timeouts for
/// the next one.
const STREAM_FACTOR: u64 = 3;

/// The minimum time before a warning, also with short timeouts.
const MIN_STALL: Time = Time::seconds(1);

/// The missing progress.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Stall {
    /// There is no leader.
    NoLeader,
    /// The leader commits none of its new entries.
    NoCommit {
        /// The leader.
        leader: ServerId,
        /// The leader's first uncommitted entry.
        first: Index,
    },
    /// A program does not apply a command that it should. It reports no commit index, so the reason is unknown.
    NoApply {
        /// The server.
        server: ServerId,
        /// The leader, which can be the same server.
        leader: ServerId,
        /// The index of the command.
        index: Index,
    },
    /// A server makes no progress, although its leader has committed more entries.
    LeftBehind {
        /// The server.
        server: ServerId,
        /// The leader.
        leader: ServerId,
    },
}

impl Stall {
    /// Returns its name in machine-readable output.
    pub fn name(self) -> &'static str {
        match self {
            Stall::NoLeader => "no-leader",
            Stall::NoCommit { .. } => "no-commit",
            Stall::NoApply { server, leader, .. } if server == leader => "no-commit",
            Stall::NoApply { .. } | Stall::LeftBehind { .. } => "left-behind",
        }
    }
}

/// The warning about a stall.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Warning {
    /// The missing progress.
    pub what: Stall,
    /// The start of the stall. No action disturbed the cluster since then.
    pub since: Time,
    /// The voters that are up and connected to each other, in ascending order. They are a majority.
    pub connected: Vec<ServerId>,
}

impl World {
    /// Returns the current stall, if the cluster has made no progress for a long time although it could. There is no
    /// stall while messages are moved or held manually.
    pub fn stall(&self) -> Option<Warning> {
        let Progress { disturbed, leaderless, stalled, .. } = &self.progress;
        let last_stored = self.checker.stored_up_to();
        let is_recent = |time: Time| self.now.since(time) < MIN_STALL;

        // The common case without a stall returns early.
        let is_healthy = match leaderless {
            Some(since) => is_recent(*since),
            // The checker knows no entry of a program.
            None if self.has_programs() => is_recent(*stalled),
            None => is_recent(*stalled) || self.servers.iter().all(|server| server.commit() == last_stored),
        };
        if is_healthy || is_recent(*disturbed) {
            return None;
        }
        self.find_stall()
    }

    fn find_stall(&self) -> Option<Warning> {
        // A world that has called `measure_no_more` tracks no progress, and its `learned` is empty.
        let is_tracked = !self.progress.learned.is_empty();
        if !is_tracked || self.settings.all().network == Network::Manual || self.network.is_held_up() {
            return None;
        }
        if self.omits(Reportable::Role) || self.is_stopped() {
            return None;
        }
        self.no_leader().or_else(|| self.no_progress())
    }

    /// Returns the time without progress that counts as a stall.
    fn stall_limit(&self) -> Time {
        let up = self.servers.iter().filter(|server| server.is_up());
        let longest = up.map(|server| server.pace().lasts(self.settings.election_timeout(server.id).end)).max();
        Time(longest.unwrap_or_default().0.saturating_mul(TIMEOUTS))
    }

    /// Returns the start of a stall, if both the last progress and the last action are at least `limit` ago.
    fn stall_start(&self, last_progress: Time, limit: Time) -> Option<Time> {
        let since = last_progress.max(self.progress.disturbed);
        (self.now.since(since) >= limit).then_some(since)
    }

    fn no_leader(&self) -> Option<Warning> {
        let since = self.stall_start(self.progress.leaderless?, self.stall_limit())?;
        Some(Warning { what: Stall::NoLeader, since, connected: self.connected_majority()? })
    }

    /// Returns a majority of voters that are up and connected to each other.
    pub(super) fn connected_majority(&self) -> Option<Vec<ServerId>> {
        let voters = self.known_voters();
        voters.iter().map(|id| self.connected_group(*id, &voters)).find(|group| self.is_quorum(group))
    }

    /// Returns the stall of a cluster whose leader reaches a majority: no commit, or else a server that stays behind.
    fn no_progress(&self) -> Option<Warning> {
        let leader = self.leading()?;
        let view = leader.view()?;
        let connected = self.connected_group(leader.id, &self.known_voters());
        if !self.is_quorum(&connected) {
            return None;
        }

        let limit = self.stall_limit();
        if let Some(since) = self.stall_start(self.progress.stalled, limit)
            && let Some(first) = leader.first_awaited()
        {
            let what = if self.has_programs() {
                Stall::NoApply { server: leader.id, leader: leader.id, index: first }
            } else {
                Stall::NoCommit { leader: leader.id, first }
            };
            return Some(Warning { what, since, connected });
        }

        let is_streaming = self.settings.all().replication == Replication::Streaming;
        let follower_limit = if is_streaming { Time(limit.0.saturating_mul(STREAM_FACTOR)) } else { limit };
        for (server, last_progress) in self.servers.iter().zip(&self.progress.learned) {
            let Some(since) = self.stall_start(*last_progress, follower_limit) else { continue };
            let is_follower = server.id != leader.id && view.members.contains(server.id);
            if is_follower && server.commit() < view.commit && self.can_talk(leader.id, server.id) {
                let what = if self.has_programs() {
                    Stall::NoApply { server: server.id, leader: leader.id, index: view.commit }
                } else {
                    Stall::LeftBehind { server: server.id, leader: leader.id }
                };
                return Some(Warning { what, since, connected });
            }
        }
        None
    }

    /// Returns the voters in the configuration of any server that is up, in ascending order.
    fn known_voters(&self) -> Vec<ServerId> {
        let views = self.servers.iter().filter_map(Server::view);
        let mut voters: Vec<ServerId> = views.flat_map(|view| view.members.all_voters()).collect();
        compact::sort(&mut voters);
        voters.dedup();
        voters
    }

    /// Returns a server together with other servers that are up and connected to each other. In a partitioned network
    /// these are the servers of its group.
    fn connected_group(&self, server: ServerId, voters: &[ServerId]) -> Vec<ServerId> {
        let mut group = Vec::new();
        for id in [&server].into_iter().chain(voters) {
            if group.contains(id) || !self.server(*id).is_some_and(Server::runs) {
                continue;
            }
            if group.iter().all(|member| self.can_talk(*member, *id)) {
                group.push(*id);
            }
        }

        compact::sort(&mut group);
        group
    }

    /// Returns true if the servers are a majority of each configuration that one of them uses (§6).
    fn is_quorum(&self, group: &[ServerId]) -> bool {
        // A server that waits to join has no configuration.
        let views = group.iter().filter_map(|id| self.server(*id)?.view());
        let mut configurations = views.map(|view| view.members).filter(|members| !members.voters.is_empty()).peekable();

        let has_majority = |members: &Membership| members.tally(&Rules::PAPER, |id| group.contains(&id)).agreed;
        configurations.peek().is_some() && configurations.all(has_majority)
    }

    /// Returns true if two different servers run and the link between them loses no message.
    fn can_talk(&self, one: ServerId, other: ServerId) -> bool {
        let runs = |id| self.server(id).is_some_and(Server::runs);
        let open = |from, to| !self.is_cut(from, to) && self.settings.loss_percent(from, to) == 0;
        runs(one) && runs(other) && open(one, other) && open(other, one)
    }
}
