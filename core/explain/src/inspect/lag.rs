//! The reason why a server lacks committed entries, or has conflicting ones (§5.3, §7).

use raft_core::{Index, Note, ServerId};
use raft_sim_engine::world::event_log::What;
use raft_sim_engine::world::network::{Flight, Loss, Place};
use raft_sim_engine::world::node_host::Server;
use raft_sim_picture::moment::first_conflict;
use raft_sim_scenario::text::Text;

use super::succession::sending_leader;
use super::{Claim, Inspector, Reason};

impl Inspector<'_> {
    /// Explains a follower that lacks committed entries, or has conflicting ones.
    pub(super) fn lag(&self, follower: &Server, leading: &Server) -> Option<Reason> {
        let server = follower.id;
        let leader = leading.id;
        let state = text!("{server} lags behind its leader {leader}", server, leader);

        let conflict = first_conflict(follower.log(), leading.log());
        let first_missing = conflict.unwrap_or(follower.log().last_index().next());
        // Under load, a healthy follower often lacks the writes of the last quarter of a second.
        let usual_lag = u64::from(self.world.settings().all().load).div_ceil(4);
        if conflict.is_none() && first_missing.0 + usual_lag > leading.commit().0 {
            return None;
        }

        let cause = match (self.fault(leader, server), conflict) {
            (Some(fault), _) => fault.clause(leader, &[server]),
            (None, Some(index)) => text!("their logs conflict from index {index} on", index),
            (None, None) => match self.loss_of(server, first_missing) {
                Some(cause) => cause,
                None if self.is_congested(leader, server) => {
                    text!("the link from {leader} to {server} has too little bandwidth", leader, server)
                }
                None if self.is_under_load() => text!("it has not caught up with the load"),
                None => self.missing_copy(leading, server, first_missing)?.clause(leader, &[server]),
            },
        };

        let reason = Reason::new(Claim::Waiting, state, cause);
        Some(match first_missing <= leading.log().base().index {
            true => reason.and(text!("{leader} has compacted the missing entries into a snapshot.", leader)).see("§7"),
            false => reason.see("§5.3"),
        })
    }

    /// Names the last fault that has cost a server the committed entry at an index, as a clause.
    pub(super) fn loss_of(&self, server: ServerId, index: Index) -> Option<Text> {
        // Only a fault after the entry's creation counts. Under load, its first trace is a message or a commit.
        let creation = self.creation_of(self.committed_at(index)?).or_else(|| {
            self.next_record(0, &|what| match what {
                What::Decided(_, Note::Commits { index: last, .. }) => *last >= index,
                _ => what.ended_trip().is_some_and(|(trip, _)| trip.gist.carries(index)),
            })
        })?;
        let since_creation = self.records[creation..].iter().rev().map(|record| &record.what);

        let damage = since_creation.clone().find_map(|what| match *what {
            What::Wiped(id) if id == server => Some(text!("it lost its log when its disk was wiped")),
            What::LostEntries { server: id, first, last } if id == server && (first..=last).contains(&index) => {
                Some(text!("its disk lost the end of its log"))
            }
            _ => None,
        });

        // During an outage, any stopped message of a leader counts: it keeps resending the first missing entries, and
        // may never have sent this one.
        let mut to_server = since_creation.filter(|what| what.subject() == Some(Place::Server(server)));
        damage.or_else(|| {
            to_server.find_map(|what| match what {
                What::Lost(trip, _) | What::Waits(trip) if sending_leader(trip).is_none() => None,
                What::Waits(_) => Some(text!("it missed entries while it was paused")),
                What::Lost(_, Loss::Down) => Some(text!("it missed entries while it was down")),
                What::Lost(_, Loss::Cut) => Some(text!("it missed entries while it was cut off")),
                What::Lost(trip, _) if trip.gist.carries(index) => {
                    Some(text!("the network lost entries on their way to it"))
                }
                _ => None,
            })
        })
    }

    /// Returns true if a link's bandwidth delays a message by more than the time between two heartbeats.
    fn is_congested(&self, leader: ServerId, server: ServerId) -> bool {
        let settings = self.world.settings();
        let usual = settings.latency(leader, server).end + settings.heartbeat(leader);
        let is_slow = |flight: &Flight| flight.due.since(flight.sent) > usual;
        settings.bandwidth(leader, server) > 0
            && self.flight(Place::Server(leader), Place::Server(server), &is_slow).is_some()
    }
}
