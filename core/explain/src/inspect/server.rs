//! The reason why a server leads, follows or lags (§5.1, §5.2).
//!
//! A server can be wrong about the cluster. Each reason compares the server's own `View` with the world, and names the
//! first difference: a leader may have lost its majority, and a follower its leader.
//!
//! `fault` finds a crash, pause or dead link in either direction, and `silence` only one that keeps the other server's
//! messages from arriving.

use alloc::vec::Vec;

use raft_core::{Index, Note, RoleName, ServerId, StepDown, Time, View};
use raft_sim_engine::world::event_log::What;
use raft_sim_engine::world::network::{Loss, Place};
use raft_sim_engine::world::node_host::Server;
use raft_sim_picture::moment::first_conflict;
use raft_sim_scenario::text::Text;

use super::obstacle::{Obstacle, Shortfall};
use super::reason::sentence;
use super::{Claim, Inspector, Reason};
use crate::narration::names;

/// The time for which a lost message explains a lag, if the records do not have the missing entry.
const RECENT: Time = Time::seconds(2);

impl Inspector<'_> {
    pub(super) fn server(&self, host: &Server) -> Reason {
        let server = host.id;
        let Some(view) = host.view() else {
            return Reason::plain(text!("{server} is down: it has crashed, and only its disk is left.", server));
        };

        match view.role {
            _ if !host.runs() => {
                Reason::plain(text!("{server} is paused: it keeps its role, but handles no message or timer.", server))
            }
            RoleName::Leader => self.leader(&view),
            RoleName::Candidate | RoleName::PreCandidate => self.candidate(&view),
            RoleName::Follower if view.members.listens(server) => {
                self.follower(host, &view).and(text!("{server} is a learner, not a voter.", server))
            }
            RoleName::Follower => self.follower(host, &view),
        }
    }

    /// Returns what keeps a leader from getting a majority for a new request.
    pub(super) fn lost_majority(&self, view: &View<'_>) -> Option<Shortfall> {
        self.shortfall(view.id, &self.next_members(view), &|voter| {
            let has_moved_on = self.world.server(voter).is_some_and(|host| host.term() > view.term);
            self.fault(view.id, voter).or(has_moved_on.then_some(Obstacle::NewerTerm))
        })
    }

    fn leader(&self, view: &View<'_>) -> Reason {
        let View { id: server, term, .. } = *view;
        let Some(Shortfall { cause, .. }) = self.lost_majority(view) else { return self.elected(view) };

        // A leader is superseded once too few voters are left in its term, so that no repair helps it.
        let is_not_ahead = |voter| self.world.server(voter).is_some_and(|host| host.term() <= term);
        let is_superseded = !self.tally(view.members, &is_not_ahead).agreed;
        if !is_superseded {
            let rule = match self.world.settings().of_server(server).check_quorum {
                true => text!("It steps down when CheckQuorum notices the missing replies."),
                false => text!("A leader steps down for a newer term, but not for missing replies."),
            };
            let state = text!("{server} still leads, but cannot commit new writes", server);
            return Reason::new(Claim::Blocked, state, cause).and(rule).see("§5.1");
        }

        let newer = self.last_record(&|what| match what {
            What::Arrived(trip) => trip.to == Place::Server(server) && trip.gist.term() > term,
            _ => false,
        });
        let first = match newer {
            None => text!("{server} still leads, because no message of a newer term has reached it.", server),
            Some(_) => text!("{server} still leads, because it has ignored the requests of a newer term.", server),
        };
        let reason = Reason::plain(first).and(text!("It cannot commit new writes: {cause}.", cause));
        reason.claiming(Claim::Outdated).see("§5.1")
    }

    fn elected(&self, view: &View<'_>) -> Reason {
        let View { id: server, term, .. } = *view;
        let voters = match self.last_decision(server, &|note| matches!(note, Note::Leads { .. })) {
            Some((_, Note::Leads { votes, .. })) => {
                names(&Vec::from_iter(self.world.ids().filter(|id| votes.contains(id))))
            }
            _ => text!("a majority of the voters"),
        };

        let ahead = self.world.servers().iter().find(|other| other.term() > term && view.members.contains(other.id));
        let news = match (view.transfer, ahead) {
            (Some(target), _) => text!("{leader} transfers the leadership to {target}.", leader = server, target),
            (None, Some(ahead)) => sentence(Obstacle::NewerTerm.clause(server, &[ahead.id])),
            (None, None) => Text::default(),
        };

        let first = text!("{server} leads term {term}, because {voters} voted for it.", server, term, voters);
        Reason::plain(first).and(news).see("§5.2")
    }

    fn follower(&self, host: &Server, view: &View<'_>) -> Reason {
        let View { id: server, term, .. } = *view;
        let newest = self.world.leading().and_then(Server::view).filter(|leader| leader.term >= term);
        if let Some(first) = outside_cluster(view, newest.as_ref()) {
            return Reason::plain(first).see("§6");
        }
        let Some(leader) = view.leader else { return self.without_leader(view, newest.map(|newest| newest.id)) };

        // The server's leader may be superseded, out of reach, or no leader any more.
        let state = text!("{server} still follows {leader}", server, leader);
        if let Some(newest) = newest.filter(|newest| newest.term > term) {
            let cause =
                text!("it has not heard that {leader} leads term {term}", leader = newest.id, term = newest.term);
            let cause = match self.silence(server, newest.id) {
                Some(fault) => text!("{effect}, because {cause}", effect = cause, cause = fault),
                None => cause,
            };
            return Reason::new(Claim::Waiting, state, cause).see("§5.1");
        }
        if let Some(cause) = self.silence(server, leader) {
            let state = text!("{server} still follows {leader}, but gets no new heartbeats", server, leader);
            let timer = text!("A follower notices this only when its election timer expires.");
            return Reason::new(Claim::Blocked, state, cause).and(timer).see("§5.2");
        }
        let Some(leading) = self.world.server(leader).filter(|host| host.leads()) else {
            let cause = text!("it has not heard that {leader} no longer leads", leader);
            return Reason::new(Claim::Waiting, state, cause).see("§5.2");
        };

        if let Some(reason) = self.lag(host, leading) {
            return reason;
        }

        let first = text!("{server} follows {leader}, the leader of term {term}.", server, leader, term);
        let rest = match self.fault(server, leader) {
            Some(fault) => Some(fault.clause(server, &[leader])),
            None => self.step_down(view),
        };
        Reason::plain(first).and(rest.map(sentence).unwrap_or_default()).see("§5.2")
    }

    /// Explains a follower that lacks committed entries, or has conflicting ones.
    fn lag(&self, follower: &Server, leading: &Server) -> Option<Reason> {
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
                Some(Loss::Down) => text!("it missed entries while it was down"),
                Some(Loss::Cut) => text!("it missed entries while it was cut off"),
                Some(_) => text!("the network lost entries on their way to it"),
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

    /// Returns the last loss that has kept the committed entry at an index from a server.
    fn loss_of(&self, server: ServerId, index: Index) -> Option<Loss> {
        let creation = self.committed_at(index).and_then(|entry| self.creation_of(entry));
        let appended = creation.map_or(self.world.now().since(RECENT), |record_index| self.records[record_index].at);

        self.records.iter().rev().find_map(|record| match record.what {
            What::Lost(trip, loss) if trip.to == Place::Server(server) && record.at >= appended => {
                // During an outage, any lost message of a server counts: the leader keeps resending the first missing
                // entries, and may never have sent this one.
                let was_unreachable = matches!(loss, Loss::Down | Loss::Cut) && trip.from.server().is_some();
                (was_unreachable || trip.gist.carries(index)).then_some(loss)
            }
            _ => None,
        })
    }

    /// Explains a follower that knows no leader of its term. `leader` is the one that it could follow.
    fn without_leader(&self, view: &View<'_>, leader: Option<ServerId>) -> Reason {
        let View { id: server, term, .. } = *view;
        let state = text!("{server} knows no leader", server);
        let silence = leader.and_then(|leader| self.silence(server, leader));

        if let Some(step_down) = self.step_down(view) {
            return Reason::plain(sentence(step_down)).and(silence.map(sentence).unwrap_or_default()).see("§5.1");
        }
        if let Some(cause) = silence {
            return Reason::new(Claim::Blocked, state, cause).see("§5.2");
        }

        let has_restarted = matches!(self.last_change(server), Some(What::Restarted(_)));
        let cause = match (view.voted_for, leader) {
            _ if has_restarted => text!("it has restarted, and has not heard from a current leader since"),
            (_, Some(leader)) => {
                let term = self.world.server(leader).map_or(term, Server::term);
                text!("it has not heard that {leader} leads term {term}", leader, term)
            }
            (Some(candidate), None) if candidate != server => {
                text!("it has voted for {candidate} in term {term}, and has heard of no winner", candidate, term)
            }
            _ if term.0 == 0 => text!("it has heard of no election, and has started none"),
            _ => text!("it has moved on to term {term}, and has heard of no winner", term),
        };
        Reason::new(Claim::Waiting, state, cause).see("§5.2")
    }

    /// Returns the event that has made a server a follower of its present term.
    fn last_change(&self, server: ServerId) -> Option<&What> {
        let record_index = self.last_record(&|what| match what {
            What::Restarted(id) | What::Decided(id, Note::StepsDown { .. } | Note::AdoptsTerm { .. }) => *id == server,
            _ => false,
        })?;
        Some(&self.records[record_index].what)
    }

    /// Says why a follower has given up its leadership, unless it has adopted a further term since.
    fn step_down(&self, view: &View<'_>) -> Option<Text> {
        match self.last_change(view.id)? {
            What::Decided(_, Note::StepsDown { reason, led: true }) => Some(stepped_down(view.id, *reason)),
            _ => None,
        }
    }
}

/// Returns a sentence if a follower is not in the cluster. The leader decides that, and without one the follower's own
/// committed configuration.
fn outside_cluster(view: &View<'_>, leader: Option<&View<'_>>) -> Option<Text> {
    let server = view.id;
    match leader {
        Some(leader) if leader.followers.iter().all(|follower| follower.server != server) => Some(text!(
            "{leader} sends {server} no messages, because {server} is not in the cluster.",
            leader = leader.id,
            server
        )),
        None if !view.members.contains(server) && view.members_index <= view.commit => {
            Some(text!("{server} is not a voter in the configuration that it knows.", server))
        }
        _ => None,
    }
}

/// Says why a leader has stepped down, as a clause.
pub(super) fn stepped_down(server: ServerId, reason: StepDown) -> Text {
    match reason {
        StepDown::HigherTerm { term, from } => {
            text!("{server} stepped down when {sender} told it of term {term}", server, sender = from, term)
        }
        StepDown::LostQuorum { .. } => text!("{server} stepped down because no majority answered it", server),
        StepDown::Removed => text!("{server} stepped down because it is no longer a voter", server),
        StepDown::LostTo { leader } => text!("{server} stepped down for {leader}", server, leader),
    }
}
