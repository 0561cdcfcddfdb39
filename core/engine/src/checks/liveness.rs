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
//! a few times.

use alloc::vec::Vec;

use raft_core::compact;
use raft_core::{Index, Membership, Rules, ServerId, Time};
use raft_sim_scenario::{Network, Replication};

use crate::world::World;
use crate::world::node_host::Server;
use crate::world::progress::Progress;

/// The length of a stall, in multiples of the longest election timeout. Random split votes alone rarely last so long:
/// ten timeouts occur once in some thousand schedules of seven servers.
pub const TIMEOUTS: u64 = 15;

/// The additional factor for streams. A follower whose stream breaks repeatedly waits up to 32 election timeouts for
/// the next one.
const WITH_STREAMS: u64 = 3;

/// The minimum time before a warning, also with short timeouts.
const SOON: Time = Time::seconds(1);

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
    /// A server makes no progress, although its leader has committed more entries.
    LeftBehind {
        /// The server.
        server: ServerId,
        /// The leader.
        leader: ServerId,
    },
}

impl Stall {
    /// Returns its name, for programs.
    pub fn name(self) -> &'static str {
        match self {
            Stall::NoLeader => "no-leader",
            Stall::NoCommit { .. } => "no-commit",
            Stall::LeftBehind { .. } => "left-behind",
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
        let committed = self.checker.stored_up_to();
        // The common case without a stall returns early.
        let goes_on = match leaderless {
            Some(since) => self.now.since(*since) < SOON,
            None => self.now.since(*stalled) < SOON || self.servers.iter().all(|server| server.commit() == committed),
        };
        if goes_on || self.now.since(*disturbed) < SOON { None } else { self.find_stall() }
    }

    fn find_stall(&self) -> Option<Warning> {
        let watched = !self.progress.learned.is_empty();
        if !watched || self.settings.all().network == Network::Manual || self.network.is_held_up() {
            return None;
        }
        self.no_leader().or_else(|| self.no_progress())
    }

    /// Returns the time without progress that counts as a stall.
    fn patience(&self) -> Time {
        let up = self.servers.iter().filter(|server| server.is_up());
        let longest = up.map(|server| server.pace().lasts(self.settings.election_timeout(server.id).end)).max();
        Time(longest.unwrap_or_default().0.saturating_mul(TIMEOUTS))
    }

    /// Returns the start of a stall, if neither progress nor an action occurred for `times` times the usual limit.
    fn long_ago(&self, since: Time, times: u64) -> Option<Time> {
        let since = since.max(self.progress.disturbed);
        let patience = Time(self.patience().0.saturating_mul(times));
        (self.now.since(since) >= patience).then_some(since)
    }

    fn no_leader(&self) -> Option<Warning> {
        let since = self.long_ago(self.progress.leaderless?, 1)?;
        Some(Warning { what: Stall::NoLeader, since, connected: self.connected_majority()? })
    }

    /// Returns a majority of voters that are up and connected to each other.
    pub(super) fn connected_majority(&self) -> Option<Vec<ServerId>> {
        let voters = self.known_voters();
        voters.iter().map(|id| self.connected_group(*id, &voters)).find(|circle| self.are_enough(circle))
    }

    fn no_progress(&self) -> Option<Warning> {
        let leader = self.leading()?;
        let view = leader.view()?;
        let connected = self.connected_group(leader.id, &self.known_voters());
        if !self.are_enough(&connected) {
            return None;
        }
        if view.last.index > view.commit
            && let Some(since) = self.long_ago(self.progress.stalled, 1)
        {
            let what = Stall::NoCommit { leader: leader.id, first: Index(view.commit.0 + 1) };
            return Some(Warning { what, since, connected });
        }
        let behind = |server: &Server| {
            let concerned = server.id != leader.id && view.members.contains(server.id);
            concerned && server.commit() < view.commit && self.can_talk(leader.id, server.id)
        };
        let times = if self.settings.all().replication == Replication::Streaming { WITH_STREAMS } else { 1 };
        let mut all = self.servers.iter().zip(&self.progress.learned);
        let (server, since) = all.find_map(|(server, learned)| {
            let since = self.long_ago(*learned, times).filter(|_| behind(server))?;
            Some((server.id, since))
        })?;
        Some(Warning { what: Stall::LeftBehind { server, leader: leader.id }, since, connected })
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
    fn connected_group(&self, of: ServerId, voters: &[ServerId]) -> Vec<ServerId> {
        let mut circle = Vec::new();
        for id in [&of].into_iter().chain(voters) {
            let known = circle.contains(id) || !self.can_talk(*id, *id);
            if !known && circle.iter().all(|known| self.can_talk(*known, *id)) {
                circle.push(*id);
            }
        }
        compact::sort(&mut circle);
        circle
    }

    /// Returns true if the servers are a majority of each configuration that one of them uses (§6).
    fn are_enough(&self, circle: &[ServerId]) -> bool {
        let agreed = |members: &Membership| members.tally(&Rules::PAPER, |id| circle.contains(&id)).agreed;
        let views = circle.iter().filter_map(|id| self.server(*id)?.view());
        // A server that waits to join has no configuration.
        let mut known = views.map(|view| view.members).filter(|members| !members.voters.is_empty()).peekable();
        known.peek().is_some() && known.all(agreed)
    }

    /// Returns true if both servers run and the link between them loses no message.
    fn can_talk(&self, one: ServerId, other: ServerId) -> bool {
        let runs = |id| self.server(id).is_some_and(Server::runs);
        let open = |from, to| !self.is_cut(from, to) && self.settings.loss_percent(from, to) == 0;
        runs(one) && runs(other) && (one == other || open(one, other) && open(other, one))
    }
}
