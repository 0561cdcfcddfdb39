//! Settings under which no leader lasts: a message must take much less time than a follower waits for one (§5.6).

use core::ops::Range;

use raft_core::{ServerId, Time};
use raft_sim_scenario::Network;
use raft_sim_scenario::clock::Pace;

use crate::world::World;
use crate::world::node_host::Server;

/// The number of election timeouts without a fault after which the settings are the cause. Scenarios with long timeouts
/// and manual messages end earlier.
const TIMEOUTS: u64 = 3;

/// The reason why no leader stays in office.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Unstable {
    /// All servers have the same election timeout, so that they split the votes in each election (§5.2).
    EqualTimeouts(Time),
    /// Followers start an election before the next heartbeat is due.
    SlowHeartbeat {
        /// The time between heartbeats.
        heartbeat: Time,
        /// The election timeout.
        timeout: Range<Time>,
    },
    /// A candidate starts the next election before the votes arrive.
    SlowNetwork {
        /// The travel time of a message.
        latency: Range<Time>,
        /// The election timeout.
        timeout: Range<Time>,
    },
}

impl World {
    /// Returns the reason why no leader stays in office, if the current settings are the cause. Returns `None` while
    /// messages are moved manually.
    pub fn unstable(&self) -> Option<Unstable> {
        let voters = self.cluster().all_voters();
        let (first, others) = voters.split_first()?;
        if others.is_empty() || self.settings.network() == Network::Manual {
            return None;
        }
        let timeout = self.patience_of(*first);
        let equal = timeout.end <= timeout.start + Time(1) && others.iter().all(|id| self.patience_of(*id) == timeout);
        let (cause, since) = if equal {
            (Unstable::EqualTimeouts(timeout.start), self.progress.leaderless)
        } else {
            // One server that could lead makes the cluster stable.
            let mut causes = voters.iter().map(|id| self.why_unstable(*id, &voters));
            let cause = causes.next()??;
            if causes.any(|cause| cause.is_none()) {
                return None;
            }
            let elects = matches!(cause, Unstable::SlowHeartbeat { .. });
            (cause, if elects { Some(Time::ZERO) } else { self.progress.leaderless })
        };
        let calm = self.now.since(since?.max(self.progress.disturbed));
        (calm.0 >= timeout.end.0.saturating_mul(TIMEOUTS)).then_some(cause)
    }

    /// Returns the election timeout of a server in true time.
    fn patience_of(&self, id: ServerId) -> Range<Time> {
        let (set, pace) = (self.settings.election_timeout(id), self.server(id).map_or(Pace::TRUE, Server::pace));
        pace.lasts(set.start)..pace.lasts(set.end)
    }

    /// Returns the reason why this server does not stay leader.
    fn why_unstable(&self, leader: ServerId, voters: &[ServerId]) -> Option<Unstable> {
        let timeout = self.patience_of(leader);
        let others = || voters.iter().copied().filter(|id| *id != leader);
        let both_ways = |id| self.settings.latency(leader, id).start + self.settings.latency(id, leader).start;
        let in_time = 1 + others().filter(|id| both_ways(*id) < timeout.end).count();
        if in_time <= voters.len() / 2 {
            let latency = others().map(|id| self.settings.latency(leader, id)).min_by_key(|latency| latency.start)?;
            return Some(Unstable::SlowNetwork { latency, timeout });
        }
        // Entries of a steady load reset the election timers, too.
        let load = 1_000_000_u64.checked_div(self.settings.all().load.into()).map_or(Time(u64::MAX), Time);
        let heartbeat = self.settings.heartbeat(leader);
        let follower = others().find(|id| self.patience_of(*id).start <= heartbeat.min(load))?;
        Some(Unstable::SlowHeartbeat { heartbeat, timeout: self.patience_of(follower) })
    }
}
