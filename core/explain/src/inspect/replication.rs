//! The obstacles to a leader's commit, and to a server's learning of it (§5.3, §5.4.2).

use raft_core::{Index, Membership, Position, RuleSet, ServerId, State, Term, View};
use raft_sim_engine::world::event_log::{Trip, What};
use raft_sim_engine::world::network::{Flight, Loss, Place};
use raft_sim_engine::world::node_host::Server;
use raft_sim_scenario::MessageKind::{AppendReply, HeartbeatReply, StreamAck};
use raft_sim_scenario::text::Text;

use super::obstacle::{Obstacle, Shortfall, both};
use super::{Claim, Inspector, Reason, holds};
use crate::why::{stored, tells_commit};

impl Inspector<'_> {
    /// Explains why a leader has an entry, and has not committed it.
    pub(super) fn uncommitted(&self, leading: &Server, entry: Position) -> Reason {
        let leader = leading.id;
        let term = leading.term();
        let log = leading.log();
        let index = entry.index;
        let state = text!("Entry {index} is not committed", index);
        let running = if leading.runs() { leading.view() } else { None };
        let Some(view) = running else {
            let fault = |voter| if voter == leader { None } else { self.fault(leader, voter) };
            let faults = leading.view().and_then(|view| self.shortfall(leader, view.members, &fault));
            let cause =
                both(faults.map(|it| it.cause).unwrap_or_default(), text!("the leader {leader} is paused", leader));
            return Reason::new(Claim::Blocked, state, cause);
        };
        let is_on_disk = |id| self.world.server(id).is_some_and(|it| it.disk().log.holds(entry));
        let is_on_majority = self.tally(view.members, &is_on_disk).agreed;
        let state =
            if is_on_majority { text!("Entry {index} is on a majority, but not committed", index) } else { state };
        let is_old = entry.term < term && !self.world.in_force().rules.counts_for_commit(entry.term, term);
        let first_own = log.last_not_newer(log.last_index(), Term(term.0.saturating_sub(1))).index.next();
        let needed = if is_old { first_own } else { index };
        let members = if needed > view.members_index { self.next_members(&view) } else { view.members.clone() };
        let shortfall = self.shortfall(leader, &members, &|voter| self.missing_copy(leading, voter, needed));
        let Some(Shortfall { deciding, cause }) = shortfall else {
            return Reason::new(Claim::State, state, text!("{leader} has not counted its copies", leader)).see("§5.3");
        };
        if !is_old {
            let tally = self.tally(view.members, &|voter| stored(&view, voter) >= index);
            let count = match view.members.is_joint() {
                true => self.majority_size(view.members),
                false => text!(
                    "{leader} counts {have} of {need} required copies.",
                    leader,
                    have = tally.have,
                    need = tally.need
                ),
            };
            let loss = if deciding.is_fault() { self.lost_copy(entry).unwrap_or_default() } else { Text::default() };
            return Reason::new(deciding.claim(), state, cause).and(loss).and(count).see("§5.3");
        }
        let rule = text!(
            "the entry is from term {old}, and {leader} counts copies only in its own term {term}",
            old = entry.term,
            leader,
            term
        );
        let reason = match log.position(needed) {
            _ if deciding.is_fault() => {
                Reason::new(Claim::Blocked, state, cause).and(text!("Besides, {fact}.", fact = rule))
            }
            Some(own) => Reason::new(Claim::Waiting, state, rule)
                .and(text!("It commits together with entry {needed}, but {cause}.", needed, cause))
                .naming(own),
            None => Reason::new(Claim::OldTerm, state, rule)
                .and(text!("{leader} has no entry of that term yet, so it needs one more write.", leader)),
        };
        if is_on_majority { reason.and(self.danger(entry)) } else { reason }.see("§5.4.2")
    }

    /// Returns the voters that decide about a leader's later entries: only the new ones, if joint consensus can end.
    pub(super) fn next_members(&self, view: &View<'_>) -> Membership {
        let missing = |voter| self.missing_copy(self.world.server(view.id)?, voter, view.members_index);
        let can_end =
            |members| self.shortfall(view.id, members, &missing).is_none_or(|it| it.deciding > Obstacle::NewerTerm);
        let has_majority = self.tally(view.members, &|voter| self.fault(view.id, voter).is_none()).agreed;
        if view.members.is_joint() && !has_majority && can_end(view.members) {
            view.members.left()
        } else {
            view.members.clone()
        }
    }

    /// Names a server that would have got an entry in its term, but for the loss of a single message.
    fn lost_copy(&self, entry: Position) -> Option<Text> {
        self.records.iter().find_map(|record| {
            let What::Lost(trip, Loss::Chance | Loss::Dropped) = record.what else { return None };
            let server = self.world.server(trip.to.server()?)?;
            let is_copy = trip.gist.term() == entry.term && trip.gist.carries(entry.index);
            (is_copy && !holds(self.world, server, entry))
                .then(|| text!("Earlier, the network lost its copy for {server}.", server = server.id))
        })
    }

    /// Returns the reason why a leader does not count a server's copy of the entry at an index.
    pub(super) fn missing_copy(&self, leading: &Server, server: ServerId, index: Index) -> Option<Obstacle> {
        let view = leading.view().filter(|view| stored(view, server) < index)?;
        if server == view.id {
            return Some(Obstacle::Disk);
        }
        let (here, there) = (Place::Server(view.id), Place::Server(server));
        let carries = |trip: &Trip| trip.gist.term() == view.term && trip.gist.carries(index);
        let confirms = |trip: &Trip| {
            matches!(trip.kind, AppendReply | HeartbeatReply | StreamAck)
                && trip.gist.term() == view.term
                && trip.gist.last().index >= index
        };
        if let Some(reply) = self.flight(there, here, &|flight| confirms(&flight.trip())) {
            return Some(Obstacle::ReplyInFlight.unless_held(reply));
        }
        let Some(follower) = self.world.server(server) else { return Some(Obstacle::Down) };
        let has = |index| leading.log().position(index).is_some_and(|it| holds(self.world, follower, it));
        let fault = self.fault(view.id, server);
        if has(index) && follower.is_writing() && matches!(fault, None | Some(Obstacle::CutThere)) {
            return Some(Obstacle::Disk);
        }
        if fault.is_some() {
            return fault;
        }
        if follower.term() > view.term {
            return Some(Obstacle::NewerTerm);
        }
        if has(index) {
            return Some(self.loss(there, here, &confirms).unwrap_or(Obstacle::Unconfirmed));
        }
        // With pipelining, the entries before a request can be in flight themselves.
        let fits_log = |flight: &Flight| flight.trip().gist.first().is_some_and(|first| has(first.previous()));
        if let Some(request) = self.flight(here, there, &|flight| carries(&flight.trip()))
            && self.flight(here, there, &fits_log).is_some()
        {
            return Some(Obstacle::RequestInFlight.unless_held(request));
        }
        let gets_snapshot =
            view.followers.iter().any(|it| it.server == server && matches!(it.state, State::Snapshot { .. }));
        let holds_message = |from, to| self.flight(from, to, &|it| it.held.is_some()).is_some();
        if holds_message(here, there) || holds_message(there, here) {
            return Some(Obstacle::Held);
        }
        if gets_snapshot || index <= leading.log().base().index {
            return Some(Obstacle::NeedsSnapshot);
        }
        let otherwise = match has(index.previous()) {
            false => Obstacle::Behind,
            true if stored(&view, server).next() < index => Obstacle::AwaitsEarlier,
            true => Obstacle::Unsent,
        };
        Some(self.loss(here, there, &carries).unwrap_or(otherwise))
    }

    /// Returns an obstacle if the last fitting message on a link is lost.
    fn loss(&self, from: Place, to: Place, fits: &dyn Fn(&Trip) -> bool) -> Option<Obstacle> {
        let is_it = |trip: &Trip| (trip.from, trip.to) == (from, to) && fits(trip);
        let loss = match self.flights.iter().rfind(|flight| is_it(&flight.trip())) {
            Some(flight) => flight.lost?,
            None => match self.records[self.last(&|it| it.ended_trip().is_some_and(|(trip, _)| is_it(trip)))?].what {
                What::Lost(_, loss) => loss,
                _ => return None,
            },
        };
        Some(if matches!(loss, Loss::Cut | Loss::Down) { Obstacle::Missed } else { Obstacle::Lost })
    }

    /// Explains whether a server knows that an entry is committed.
    pub(super) fn knowledge(&self, host: &Server, entry: Position) -> Reason {
        let server = host.id;
        let index = entry.index;
        if host.commit() >= index {
            let state = text!("{server} knows that entry {index} is committed", server, index);
            return Reason::new(Claim::State, state, text!("its commit index has reached the entry")).naming(entry);
        }
        if index > self.world.checker().committed() {
            return self.entry(entry);
        }
        self.missing_commit(host, entry).naming(entry)
    }

    fn missing_commit(&self, host: &Server, entry: Position) -> Reason {
        let server = host.id;
        let index = entry.index;
        let state = text!("{server} does not know that entry {index} is committed", server, index);
        if let Some(fault) = self.fault(server, server) {
            return Reason::new(Claim::Blocked, state, fault.clause(server, &[server]));
        }
        let tells = |flight: &Flight| tells_commit(self.world, flight, index);
        for sender in self.world.ids() {
            let Some(flight) = self.flight(Place::Server(sender), Place::Server(server), &tells) else { continue };
            let cause = match flight.held {
                Some(_) => Obstacle::Held.clause(server, &[sender]),
                None => text!("the message of {sender} with the new commit index is still on its way", sender),
            };
            return Reason::new(Claim::Announced, state, cause).see("§5.3");
        }
        let Some(leading) = self.world.leading().filter(|it| it.commit() >= index || holds(self.world, it, entry))
        else {
            return self.no_leader().explaining(text!(
                "No leader tells {server} that entry {index} is committed",
                server,
                index
            ));
        };
        let leader = leading.id;
        if let Some(cause) = self.silence(server, leader) {
            return Reason::new(Claim::Blocked, state, cause).see("§5.3");
        }
        let is_member = leading.view().is_some_and(|view| view.followers.iter().any(|it| it.server == server));
        if !is_member && server != leader {
            return Reason::new(Claim::State, state, text!("{server} is not in the cluster", server)).see("§6");
        }
        if leading.commit() < index {
            let state = text!("Even the leader {leader} does not know that entry {index} is committed", leader, index);
            return self.uncommitted(leading, entry).explaining(state);
        }
        let cause = match self.missing_copy(leading, server, index) {
            _ if host.term() > leading.term() => Obstacle::NewerTerm.clause(leader, &[server]),
            Some(obstacle) if obstacle < Obstacle::Disk => obstacle.clause(leader, &[server]),
            _ => text!("no message of {leader} with the new commit index has told it yet", leader),
        };
        Reason::new(Claim::Waiting, state, cause).see("§5.3")
    }
}
