//! Settings under which no leader lasts: a message must take much less time than a follower waits for one (§5.6).

use alloc::vec::Vec;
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
        let is_lasting = |since: Time| {
            self.now.since(since.max(self.progress.disturbed)).0 >= timeout.end.0.saturating_mul(TIMEOUTS)
        };
        let elects_nobody = || self.progress.leaderless.is_some_and(is_lasting) && self.are_timers_current(&voters);
        let electable: Vec<_> = voters.iter().filter(|id| self.gets_votes_in_time(**id, &voters)).collect();
        if electable.is_empty() {
            return if elects_nobody() { self.slow_network(&voters) } else { None };
        }
        if timeout.end <= timeout.start + Time(1) && others.iter().all(|id| self.patience_of(*id) == timeout) {
            // Without a connected majority, other timeouts would elect nobody either.
            let splits_votes = elects_nobody() && self.connected_majority().is_some();
            return splits_votes.then_some(Unstable::EqualTimeouts(timeout.start));
        }
        // One server that could stay leader makes the cluster stable.
        let causes: Option<Vec<_>> = electable.iter().map(|id| self.slow_heartbeat(**id, &voters)).collect();
        causes?.into_iter().next().filter(|_| is_lasting(Time::ZERO))
    }

    /// Returns true if all running election timers have the present settings. A timer keeps the length that it got.
    fn are_timers_current(&self, voters: &[ServerId]) -> bool {
        let running = voters.iter().filter_map(|id| self.server(*id)).filter(|server| server.runs());
        running.filter_map(Server::election_timer).all(|(since, _)| since >= self.progress.disturbed)
    }

    /// Returns the election timeout of a server in true time.
    fn patience_of(&self, id: ServerId) -> Range<Time> {
        let (set, pace) = (self.settings.election_timeout(id), self.server(id).map_or(Pace::TRUE, Server::pace));
        pace.lasts(set.start)..pace.lasts(set.end)
    }

    /// Returns true if the votes of a majority can reach a candidate before its next timeout.
    fn gets_votes_in_time(&self, candidate: ServerId, voters: &[ServerId]) -> bool {
        let timeout = self.patience_of(candidate).end;
        let trip = |id| self.settings.latency(candidate, id).start + self.settings.latency(id, candidate).start;
        voters.iter().filter(|id| **id == candidate || trip(**id) < timeout).count() > voters.len() / 2
    }

    /// Returns the cause with ranges that cover all voters and their links, because its sentence speaks of all of them.
    fn slow_network(&self, voters: &[ServerId]) -> Option<Unstable> {
        let cover = |a: Range<Time>, b: Range<Time>| a.start.min(b.start)..a.end.max(b.end);
        let links = voters.iter().flat_map(|from| voters.iter().map(move |to| (*from, *to)));
        let latencies = links.filter(|(from, to)| from != to).map(|(from, to)| self.settings.latency(from, to));
        let timeouts = voters.iter().map(|id| self.patience_of(*id));
        Some(Unstable::SlowNetwork { latency: latencies.reduce(cover)?, timeout: timeouts.reduce(cover)? })
    }

    /// Returns the cause if a follower of this leader can time out between two of its messages.
    fn slow_heartbeat(&self, leader: ServerId, voters: &[ServerId]) -> Option<Unstable> {
        // Entries of a steady load reset the election timers, too.
        let load = 1_000_000_u64.checked_div(self.settings.all().load.into()).map_or(Time(u64::MAX), Time);
        let heartbeat = self.settings.heartbeat(leader);
        let mut timeouts = voters.iter().filter(|id| **id != leader).map(|id| self.patience_of(*id));
        let timeout = timeouts.find(|timeout| timeout.start <= heartbeat.min(load))?;
        Some(Unstable::SlowHeartbeat { heartbeat, timeout })
    }
}
