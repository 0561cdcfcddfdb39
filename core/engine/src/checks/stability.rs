//! Settings under which no leader lasts: a message must take much less time than a follower waits for one (§5.6).
//!
//! A cause is reported only if nobody has acted on the cluster for some time: `progress.disturbed` is the time of the
//! last fault, change of a setting or manual delivery.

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
    /// messages are moved manually, and for programs, to which the timeouts and the heartbeat are only suggestions.
    pub fn unstable(&self) -> Option<Unstable> {
        let voters = self.cluster().all_voters();
        let (first, others) = voters.split_first()?;
        if others.is_empty() || self.settings.network() == Network::Manual || self.has_programs() {
            return None;
        }

        let timeout = self.true_election_timeout(*first);
        let min_duration = Time(timeout.end.0.saturating_mul(TIMEOUTS));

        let electable: Vec<_> = voters.iter().filter(|id| self.gets_votes_in_time(**id, &voters)).collect();
        let Some((first_electable, other_electable)) = electable.split_first() else {
            return if self.elects_nobody(&voters, min_duration) { self.slow_network(&voters) } else { None };
        };

        // The end of a range is exclusive, so a width of 1 µs still leaves only one value.
        let is_fixed = timeout.end <= timeout.start + Time::micros(1);
        if is_fixed && others.iter().all(|id| self.true_election_timeout(*id) == timeout) {
            // Without a connected majority, other timeouts would elect nobody either.
            let splits_votes = self.elects_nobody(&voters, min_duration) && self.connected_majority().is_some();
            return splits_votes.then_some(Unstable::EqualTimeouts(timeout.start));
        }

        // One server that could stay leader makes the cluster stable.
        let cause = self.slow_heartbeat(**first_electable, &voters)?;
        if other_electable.iter().any(|id| self.slow_heartbeat(**id, &voters).is_none()) {
            return None;
        }
        let is_undisturbed = self.now.since(self.progress.disturbed) >= min_duration;
        is_undisturbed.then_some(cause)
    }

    /// Returns true if there has been no leader and no action for `min_duration`, and the timers have the present
    /// settings.
    fn elects_nobody(&self, voters: &[ServerId], min_duration: Time) -> bool {
        let Some(leaderless_since) = self.progress.leaderless else { return false };
        let duration = self.now.since(leaderless_since.max(self.progress.disturbed));
        duration >= min_duration && self.are_timers_current(voters)
    }

    /// Returns true if all running election timers have the present settings. A timer keeps the length that it got.
    fn are_timers_current(&self, voters: &[ServerId]) -> bool {
        let running = voters.iter().filter_map(|id| self.server(*id)).filter(|server| server.runs());
        running.filter_map(Server::election_timer).all(|(since, _)| since >= self.progress.disturbed)
    }

    /// Returns the election timeout of a server in true time, which differs if its clock runs fast or slow.
    fn true_election_timeout(&self, id: ServerId) -> Range<Time> {
        let configured = self.settings.election_timeout(id);
        let pace = self.server(id).map_or(Pace::TRUE, Server::pace);
        pace.lasts(configured.start)..pace.lasts(configured.end)
    }

    /// Returns true if the votes of a majority can reach a candidate before its next timeout.
    fn gets_votes_in_time(&self, candidate: ServerId, voters: &[ServerId]) -> bool {
        let timeout = self.true_election_timeout(candidate).end;
        let fastest_round_trip =
            |id| self.settings.latency(candidate, id).start + self.settings.latency(id, candidate).start;
        let votes = voters.iter().filter(|id| **id == candidate || fastest_round_trip(**id) < timeout).count();
        votes > voters.len() / 2
    }

    /// Returns the cause with ranges that cover all voters and their links, because its sentence speaks of all of them.
    fn slow_network(&self, voters: &[ServerId]) -> Option<Unstable> {
        let cover = |a: Range<Time>, b: Range<Time>| a.start.min(b.start)..a.end.max(b.end);
        let links = voters.iter().flat_map(|from| voters.iter().map(move |to| (*from, *to)));
        let latencies = links.filter(|(from, to)| from != to).map(|(from, to)| self.settings.latency(from, to));
        let timeouts = voters.iter().map(|id| self.true_election_timeout(*id));
        Some(Unstable::SlowNetwork { latency: latencies.reduce(cover)?, timeout: timeouts.reduce(cover)? })
    }

    /// Returns the cause if a follower of this leader can time out between two of its messages.
    fn slow_heartbeat(&self, leader: ServerId, voters: &[ServerId]) -> Option<Unstable> {
        let heartbeat = self.settings.heartbeat(leader);
        // Entries of a steady load reset the election timers, too.
        let longest_silence = match u64::from(self.settings.all().load) {
            0 => heartbeat,
            writes_per_second => heartbeat.min(Time(Time::seconds(1).0 / writes_per_second)),
        };

        let mut timeouts = voters.iter().filter(|id| **id != leader).map(|id| self.true_election_timeout(*id));
        let timeout = timeouts.find(|timeout| timeout.start <= longest_silence)?;
        Some(Unstable::SlowHeartbeat { heartbeat, timeout })
    }
}
