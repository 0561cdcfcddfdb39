//! The obstacles to a leader's commit, and to a server's learning of it (§5.3, §5.4.2).
//!
//! A copy counts once the leader has sent it, the follower has written it to disk, and the acknowledgement is back.
//! The search for its obstacle follows that path backwards, to find how far the copy has come.
//!
//! [`Obstacle`] is ordered from the most lasting to the most fleeting, and a [`Shortfall`] names those that cost the
//! majority. A *fault* is an obstacle that lasts until somebody repairs it, such as a crash or a cut.

use raft_core::{Index, Membership, Position, RuleSet, ServerId, State, Term, View};
use raft_sim_engine::world::event_log::{Trip, What};
use raft_sim_engine::world::network::{Flight, Loss, Place};
use raft_sim_engine::world::node_host::Server;
use raft_sim_scenario::MessageKind::{AppendReply, HeartbeatReply, StreamAck};
use raft_sim_scenario::text::Text;

use super::obstacle::{Obstacle, Shortfall, both};
use super::{Claim, Inspector, Reason, holds};
use crate::facts::copies::{is_on_disk, stored};
use crate::narration::names;
use crate::why::tells_commit;

impl Inspector<'_> {
    /// Explains why a leader has an entry, and has not committed it.
    pub(super) fn uncommitted(&self, leading: &Server, entry: Position) -> Reason {
        let leader = leading.id;
        let term = leading.term();
        let log = leading.log();
        let index = entry.index;
        let state = text!("Entry {index} is not committed", index);
        let view = match leading.view() {
            Some(view) if leading.runs() => view,
            _ => return Reason::new(Claim::Blocked, state, self.paused_leader(leading)),
        };

        let is_on_majority = self.tally(view.members, &|voter| is_on_disk(self.world, voter, entry)).agreed;
        let state =
            if is_on_majority { text!("Entry {index} is on a majority, but not committed", index) } else { state };

        // An entry of an older term commits only with the leader's first own entry, which may not exist yet (§5.4.2).
        let is_old = entry.term < term && !self.world.in_force().rules.counts_for_commit(entry.term, term);
        let first_own = log.last_not_newer(log.last_index(), Term(term.0.saturating_sub(1))).index.next();
        let needed = if is_old { first_own } else { index };

        // `members_index` is the entry of the leader's configuration. Later entries may need only the new voters.
        let members = if needed > view.members_index { self.next_members(&view) } else { view.members.clone() };
        let Some(shortfall) = self.shortfall(leader, &members, &|voter| self.missing_copy(leading, voter, needed))
        else {
            return Reason::new(Claim::State, state, text!("{leader} has not counted its copies", leader)).see("§5.3");
        };

        if !is_old {
            return self.too_few_copies(&view, entry, state, shortfall);
        }
        let reason = of_old_term(leading, entry, needed, state, shortfall);
        if is_on_majority { reason.and(self.danger(entry)) } else { reason }
    }

    /// Says that the leader is paused, after the faults that would cost it the majority even if it ran.
    fn paused_leader(&self, leading: &Server) -> Text {
        let leader = leading.id;
        let fault = |voter| if voter == leader { None } else { self.fault(leader, voter) };
        let shortfall = leading.view().and_then(|view| self.shortfall(leader, view.members, &fault));
        let faults = shortfall.map(|shortfall| shortfall.cause).unwrap_or_default();
        both(faults, text!("the leader {leader} is paused", leader))
    }

    /// Explains an entry that a majority of copies would commit.
    fn too_few_copies(&self, view: &View<'_>, entry: Position, state: Text, shortfall: Shortfall) -> Reason {
        let count = if view.members.is_joint() {
            self.majority_of(view)
        } else {
            let tally = self.tally(view.members, &|voter| stored(view, voter) >= entry.index);
            let leader = view.id;
            let (have, need) = (tally.have, tally.need);
            let mut learners = view.members.learners.clone();
            learners.retain(|learner| stored(view, *learner) >= entry.index);

            if !view.members.votes(leader) {
                text!(
                    "{leader} counts {have} of {need} required copies, without its own: the new configuration removes it from the voters.",
                    leader,
                    have,
                    need
                )
            } else if !learners.is_empty() {
                text!(
                    "{leader} counts {have} of {need} required copies, without {learners}: learners do not count.",
                    leader,
                    have,
                    need,
                    learners = names(&learners)
                )
            } else {
                text!("{leader} counts {have} of {need} required copies.", leader, have, need)
            }
        };

        let Shortfall { deciding, cause } = shortfall;
        let loss = if deciding.is_fault() { self.lost_copy(entry).unwrap_or_default() } else { Text::default() };
        Reason::new(deciding.claim(), state, cause).and(loss).and(count).see("§5.3")
    }

    /// Returns the voters that decide about a leader's later entries: only the new ones, if joint consensus can end.
    pub(super) fn next_members(&self, view: &View<'_>) -> Membership {
        let reaches_majority = self.tally(view.members, &|voter| self.fault(view.id, voter).is_none()).agreed;
        if !view.members.is_joint() || reaches_majority {
            return view.members.clone();
        }

        // Despite the faults, the joint entry may have enough copies, or only wait for some.
        let missing = |voter| self.missing_copy(self.world.server(view.id)?, voter, view.members_index);
        let shortfall = self.shortfall(view.id, view.members, &missing);
        // Faults and a newer term stop the leader, while it overcomes the later obstacles by waiting or resending.
        let can_end = shortfall.is_none_or(|shortfall| shortfall.deciding > Obstacle::NewerTerm);
        if can_end { view.members.left() } else { view.members.clone() }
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
            // A leader counts its own copy only when that is on its disk.
            return Some(Obstacle::Disk);
        }

        let leader_end = Place::Server(view.id);
        let follower_end = Place::Server(server);
        let confirms = |trip: &Trip| {
            matches!(trip.kind, AppendReply | HeartbeatReply | StreamAck)
                && trip.gist.term() == view.term
                && trip.gist.last().index >= index
        };
        if let Some(reply) = self.flight(follower_end, leader_end, &|flight| confirms(&flight.trip())) {
            return Some(Obstacle::ReplyInFlight.unless_held(reply));
        }

        let Some(follower) = self.world.server(server) else { return Some(Obstacle::Down) };
        let has_copy = self.has_copy(leading, follower, index);
        let fault = self.fault(view.id, server);
        // `CutThere` blocks only the way to the follower, which the copy has already passed.
        let can_reply = matches!(fault, None | Some(Obstacle::CutThere));
        if has_copy && follower.is_writing() && can_reply {
            return Some(Obstacle::Disk);
        }
        if fault.is_some() {
            return fault;
        }
        if follower.term() > view.term {
            return Some(Obstacle::NewerTerm);
        }

        Some(if has_copy {
            self.loss(follower_end, leader_end, &confirms).unwrap_or(Obstacle::Unconfirmed)
        } else {
            self.undelivered(leading, &view, follower, index)
        })
    }

    /// Returns the reason why a reachable follower has not received the leader's entry at an index.
    fn undelivered(&self, leading: &Server, view: &View<'_>, follower: &Server, index: Index) -> Obstacle {
        let leader_end = Place::Server(view.id);
        let follower_end = Place::Server(follower.id);
        let carries_entry = |trip: &Trip| trip.gist.term() == view.term && trip.gist.carries(index);

        // With pipelining, the entries before a request can be in flight themselves.
        let continues_log = |flight: &Flight| {
            flight.trip().gist.first().is_some_and(|first| self.has_copy(leading, follower, first.previous()))
        };
        if let Some(request) = self.flight(leader_end, follower_end, &|flight| carries_entry(&flight.trip()))
            && self.flight(leader_end, follower_end, &continues_log).is_some()
        {
            return Obstacle::RequestInFlight.unless_held(request);
        }

        if self.has_held_message(leader_end, follower_end) {
            Obstacle::Held
        } else if needs_snapshot(leading, view, follower.id, index) {
            Obstacle::NeedsSnapshot
        } else if let Some(loss) = self.loss(leader_end, follower_end, &carries_entry) {
            loss
        } else if !self.has_copy(leading, follower, index.previous()) {
            Obstacle::Behind
        } else if stored(view, follower.id).next() < index {
            Obstacle::AwaitsEarlier
        } else {
            Obstacle::Unsent
        }
    }

    fn has_copy(&self, leading: &Server, follower: &Server, index: Index) -> bool {
        leading.log().position(index).is_some_and(|entry| holds(self.world, follower, entry))
    }

    fn has_held_message(&self, one: Place, other: Place) -> bool {
        let is_held = |flight: &Flight| flight.held.is_some();
        self.flight(one, other, &is_held).is_some() || self.flight(other, one, &is_held).is_some()
    }

    /// Returns an obstacle if the last matching message on a link is lost, be it still in flight or in the records.
    fn loss(&self, from: Place, to: Place, is_match: &dyn Fn(&Trip) -> bool) -> Option<Obstacle> {
        let is_wanted = |trip: &Trip| (trip.from, trip.to) == (from, to) && is_match(trip);
        if let Some(flight) = self.flights.iter().rfind(|flight| is_wanted(&flight.trip())) {
            return flight.lost.map(Obstacle::of_loss);
        }

        let record_index = self.last_record(&|what| what.ended_trip().is_some_and(|(trip, _)| is_wanted(trip)))?;
        let What::Lost(_, loss) = self.records[record_index].what else { return None };
        Some(Obstacle::of_loss(loss))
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

    /// Explains why a server has not learned that a committed entry is committed.
    fn missing_commit(&self, host: &Server, entry: Position) -> Reason {
        let server = host.id;
        let index = entry.index;
        let state = text!("{server} does not know that entry {index} is committed", server, index);
        if let Some(fault) = self.fault(server, server) {
            return Reason::new(Claim::Blocked, state, fault.clause(server, &[server]));
        }

        let carries_commit = |flight: &Flight| tells_commit(self.world, flight, index);
        for sender in self.world.ids() {
            let Some(flight) = self.flight(Place::Server(sender), Place::Server(server), &carries_commit) else {
                continue;
            };
            let cause = match flight.held {
                Some(_) => Obstacle::Held.clause(server, &[sender]),
                None => text!("the message of {sender} with the new commit index is still on its way", sender),
            };
            return Reason::new(Claim::Announced, state, cause).see("§5.3");
        }

        // No message is on its way, so the news must come from a leader.
        let can_tell = |leader: &&Server| leader.commit() >= index || holds(self.world, leader, entry);
        let Some(leading) = self.world.leading().filter(can_tell) else {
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
        let is_member =
            leading.view().is_some_and(|view| view.followers.iter().any(|follower| follower.server == server));
        if !is_member && server != leader {
            return Reason::new(Claim::State, state, text!("{server} is not in the cluster", server)).see("§6");
        }
        if leading.commit() < index {
            let state = text!("Even the leader {leader} does not know that entry {index} is committed", leader, index);
            return self.uncommitted(leading, entry).explaining(state);
        }

        let cause = match self.missing_copy(leading, server, index) {
            _ if host.term() > leading.term() => Obstacle::NewerTerm.clause(leader, &[server]),
            // With the more fleeting obstacles, the server already has the entry.
            Some(obstacle) if obstacle < Obstacle::Disk => obstacle.clause(leader, &[server]),
            _ => text!("no message of {leader} with the new commit index has told it yet", leader),
        };
        Reason::new(Claim::Waiting, state, cause).see("§5.3")
    }
}

/// Explains an entry of an older term than its leader's. The shortfall is that of the leader's own entry at `needed`.
fn of_old_term(leading: &Server, entry: Position, needed: Index, state: Text, shortfall: Shortfall) -> Reason {
    let leader = leading.id;
    let Shortfall { deciding, cause } = shortfall;
    let rule = text!(
        "the entry is from term {old}, and {leader} counts copies only in its own term {term}",
        old = entry.term,
        leader,
        term = leading.term()
    );

    let reason = if deciding.is_fault() {
        Reason::new(Claim::Blocked, state, cause).and(text!("Besides, {fact}.", fact = rule))
    } else if let Some(own_entry) = leading.log().position(needed) {
        Reason::new(Claim::Waiting, state, rule)
            .and(text!("It commits together with entry {needed}, but {cause}.", needed, cause))
            .naming(own_entry)
    } else {
        Reason::new(Claim::OldTerm, state, rule)
            .and(text!("{leader} has no entry of that term yet, so it needs one more write.", leader))
    };
    reason.see("§5.4.2")
}

/// Returns true if a leader is sending a follower its snapshot, or has compacted the entry at an index.
fn needs_snapshot(leading: &Server, view: &View<'_>, follower: ServerId, index: Index) -> bool {
    let is_sending = view
        .followers
        .iter()
        .any(|progress| progress.server == follower && matches!(progress.state, State::Snapshot { .. }));
    is_sending || index <= leading.log().base().index
}
