//! The reason why no server leads: what ended the last leadership, or why elections fail (§5.2).
//!
//! A [`Shortfall`] names the obstacles that cost a server its majority. [`Obstacle`] is ordered from the most lasting
//! to the most fleeting, so a greater `deciding` obstacle means a better chance.

use alloc::vec::Vec;

use raft_core::{Election, Membership, Note, RoleName, ServerId, View};
use raft_sim_engine::world::node_host::Server;
use raft_sim_scenario::text::Text;

use super::obstacle::{Obstacle, Shortfall, both, lacks_configuration};
use super::reason::joined;
use super::succession::began_election;
use super::timing::advice;
use super::{Claim, Inspector, Reason};
use crate::facts::votes::is_split;
use crate::narration::names;

/// A server that may campaign, and cannot win.
struct Contender<'a> {
    view: View<'a>,
    has_latest_members: bool,
    reachable_voters: usize,
    shortfall: Shortfall,
}

impl Contender<'_> {
    /// Prefers the newest configuration, then the most reachable voters, then the most up-to-date log.
    fn rank(&self) -> impl Ord {
        (self.has_latest_members, self.view.members_index, self.reachable_voters, self.view.last)
    }
}

impl Inspector<'_> {
    pub(super) fn no_leader(&self) -> Reason {
        if let Some(reason) = self.nobody_can_win() {
            return reason;
        }

        let state = text!("No server leads");
        let last = self.newest_leadership(self.records.len(), &|_| true);
        let end = last.and_then(|last| self.end_of_office(last));
        let failed = self.failed_elections().pop().filter(|election| Some(election.end) > end);
        let election_cause = last.map(|last| self.election_cause(last.term.next())).unwrap_or_default();

        // The timing is to blame only once somebody has tried to win.
        let unstable = self.world.unstable();
        let has_candidate = self.running().iter().any(|view| view.role != RoleName::Follower);
        if let Some(cause) = self.bad_timing()
            && (unstable.is_some() || failed.is_some() || has_candidate)
        {
            let advice = unstable.as_ref().map(advice).unwrap_or_default();
            return Reason::new(Claim::State, state, cause).and(election_cause).and(advice).see("§5.6");
        }

        // The cause is whichever came later: the end of the last leadership, or the last election without a winner.
        let (cause, earlier) = match (failed, last.zip(end)) {
            _ if let Some(cause) = self.abandoned_election() => (cause, election_cause),
            (Some(failed), _) => {
                let cause = self.failure(failed);
                (text!("term {term} had no winner because {cause}", term = failed.term, cause), election_cause)
            }
            (None, Some((last, end))) => {
                (self.departure(last.leader, end), self.challenge(last).map(began_election).unwrap_or_default())
            }
            (None, None) => Default::default(),
        };
        Reason::new(Claim::Waiting, state, both(cause, self.present_election())).and(earlier).see("§5.2")
    }

    pub(super) fn running(&self) -> Vec<View<'_>> {
        self.world.servers().iter().filter(|server| server.runs()).filter_map(Server::view).collect()
    }

    /// Returns a reason if no election can succeed until a fault ends. It names the obstacles of the best contender.
    pub(super) fn nobody_can_win(&self) -> Option<Reason> {
        let latest = self.world.latest_members();
        let mut best: Option<Contender<'_>> = None;
        for view in self.running().into_iter().filter(|view| self.may_campaign(view)) {
            // Votes from before the fault still count.
            if view.role == RoleName::Candidate && self.can_still_win(&view) {
                return None;
            }
            // A server without a shortfall can win a later election, so `?` returns `None`.
            let shortfall = self.shortfall(view.id, view.members, &|voter| self.lasting_refusal(&view, voter))?;

            let reachable_voters = self.tally(view.members, &|voter| self.fault(view.id, voter).is_none()).have;
            let has_latest_members = view.members == latest;
            // A server that has missed its own removal is not what the cluster waits for.
            if !has_latest_members && !latest.votes(view.id) {
                continue;
            }

            let contender = Contender { view, has_latest_members, reachable_voters, shortfall };
            if best.as_ref().is_none_or(|best| contender.rank() > best.rank()) {
                best = Some(contender);
            }
        }

        let state = text!("No server can win an election");
        let Some(Contender { view, shortfall, has_latest_members, .. }) = best else {
            let cause = match self.running().is_empty() {
                true => text!("all servers are down or paused"),
                false => both(self.stopped_voters(), text!("no running server is a voter that may lead")),
            };
            return Some(Reason::new(Claim::Blocked, state, cause));
        };

        let cause = match shortfall.deciding {
            Obstacle::Down | Obstacle::Paused => shortfall.cause,
            _ => text!("{cause}; no other server gets a majority either", cause = shortfall.cause),
        };
        let majority = match has_latest_members {
            true => self.needed_votes(latest),
            false => lacks_configuration(&view),
        };
        Some(Reason::new(Claim::Blocked, state, cause).and(majority).see("§5.2"))
    }

    /// Says how many votes a leader needs, and why running servers that seem to be enough are not.
    fn needed_votes(&self, latest: &Membership) -> Text {
        let running = self.running();
        let is_running = |id| running.iter().any(|view| view.id == id);
        let is_outdated = |view: &&View<'_>| {
            latest.votes(view.id) && view.members.votes(view.id) && view.members.all_voters() != latest.all_voters()
        };

        let detail = if self.tally(latest, &is_running).agreed {
            running.iter().find(is_outdated).map(lacks_configuration)
        } else {
            let others = Vec::from_iter(running.iter().map(|view| view.id).filter(|id| !latest.votes(*id)));
            (!others.is_empty()).then(|| text!("The voters do not include {servers}.", servers = names(&others)))
        };
        joined(&self.majority_size(latest), &detail.unwrap_or_default())
    }

    /// Names the voters that are down or paused and could lead otherwise, as a clause that may be empty.
    fn stopped_voters(&self) -> Text {
        let mut voters = self.world.latest_members().all_voters();
        voters.retain(|voter| !self.never_leads(*voter));

        let clause = |obstacle: Obstacle| {
            let stopped = Vec::from_iter(voters.iter().copied().filter(|id| self.fault(*id, *id) == Some(obstacle)));
            Some(obstacle.clause(*stopped.first()?, &stopped))
        };
        [Obstacle::Down, Obstacle::Paused].into_iter().filter_map(clause).fold(Text::default(), both)
    }

    pub(super) fn never_leads(&self, server: ServerId) -> bool {
        self.world.settings().of_server(server).config().election == Election::Never
    }

    fn may_campaign(&self, view: &View<'_>) -> bool {
        if view.role != RoleName::Follower {
            return true;
        }
        if self.never_leads(view.id) {
            return false;
        }
        if view.members.votes(view.id) || self.may_stand_in(view) {
            return true;
        }

        // A server still campaigns while the configuration without its vote is not committed (thesis §4.2.2), unless
        // it has declined to since it got that configuration.
        let is_relevant = |note: &Note| matches!(note, Note::DoesNotStand | Note::HasMembers { .. });
        view.members_index > view.commit
            && !matches!(self.last_decision(view.id, &is_relevant), Some((_, Note::DoesNotStand)))
    }

    /// Returns true if a server without a vote would start an election, because it must refuse a server that counts it
    /// as a voter and has all entries that it knows to be committed.
    fn may_stand_in(&self, view: &View<'_>) -> bool {
        let committed = self.world.server(view.id).and_then(|server| server.log().position(view.commit));
        let is_blocked =
            |other: &View<'_>| other.members.votes(view.id) && other.last < view.last && Some(other.last) > committed;
        !view.members.voters.is_empty() && self.running().iter().any(is_blocked)
    }

    /// Describes the most promising candidacy, as a clause.
    fn present_election(&self) -> Text {
        let mut candidates = self.running();
        candidates.retain(|view| matches!(view.role, RoleName::Candidate | RoleName::PreCandidate));
        let shortfalls = candidates.iter().filter_map(|view| Some((view, self.missing_votes(view)?)));
        // Some server can win, so a candidate without a reachable majority is beside the point.
        let shortfalls = shortfalls.filter(|(_, shortfall)| !shortfall.deciding.is_fault());
        let Some((view, shortfall)) = shortfalls.max_by_key(|(view, shortfall)| (shortfall.deciding, view.term)) else {
            return text!("the servers that could win still wait for their election timers");
        };

        let server = view.id;
        let rivals = candidates.iter().filter(|rival| (rival.role, rival.term) == (view.role, view.term));
        let rivals = Vec::from_iter(rivals.map(|rival| rival.id));
        match shortfall.deciding {
            Obstacle::VotedForOther if is_split(self.world, view.term) => {
                text!("{candidates} have split the vote of term {term}", candidates = names(&rivals), term = view.term)
            }
            // Refusals, losses and held messages are worth naming. The later obstacles pass by themselves.
            deciding if deciding <= Obstacle::Held => {
                text!("{server} lacks votes because {cause}", server, cause = shortfall.cause)
            }
            _ if view.role == RoleName::PreCandidate => text!("{server} is still collecting pre-votes", server),
            _ => text!("{server} is still collecting votes for term {term}", server, term = view.term),
        }
    }
}
