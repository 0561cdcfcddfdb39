//! The captions of a cluster that has no undisputed leader.

use alloc::vec::Vec;

use raft_core::{RoleName, ServerId, Term, Time};
use raft_sim_engine::world::network::Flight;
use raft_sim_engine::world::node_host::{Condition, Server};
use raft_sim_scenario::text::Text;
use raft_sim_scenario::MessageKind;

use super::Situation::{NeedsHealing, TooFewUp, UnderWay};
use super::{Caption, Cluster};
use crate::narration::names;

/// The greatest number of candidates that a caption names.
const NAMED_CANDIDATES: usize = 3;

impl<'w> Cluster<'w> {
    /// Returns the only leader if it reaches a majority, and otherwise the caption that says why there is none.
    pub(super) fn leader_or_caption(&self) -> Result<&'w Server, Caption> {
        if !self.is_majority(|id| self.is_up(id)) {
            let voters = self.members.all_voters();
            let (up, all) = (voters.iter().filter(|id| self.is_up(**id)).count(), voters.len());
            return Err(TooFewUp.says(text!("Only {up} of {all} servers are up: too few to elect a leader.", up, all)));
        }
        if !self.world.ids().any(|id| self.reaches_majority(id)) {
            return Err(NeedsHealing.says("No server reaches a majority, so no new write can be committed."));
        }
        let leader = self.world.leading().ok_or_else(|| UnderWay.says(self.election()))?;
        self.dispute(leader).map_or(Ok(leader), Err)
    }

    /// Describes a moment without a leader, or with several rivals of the leader.
    fn election(&self) -> Text {
        let Some((term, candidates)) = self.latest_candidates() else {
            return match (self.with_role(RoleName::PreCandidate).next(), self.down) {
                (Some(_), _) => "No server leads. An election starts when a majority grants pre-votes.".into(),
                (None, Some(server)) => {
                    text!("{server} has crashed, and no server leads. Who times out first?", server)
                }
                (None, None) => "No server leads. Who times out first?".into(),
            };
        };
        let names = match candidates.len() {
            ..=NAMED_CANDIDATES => names(&candidates),
            count => text!("{count} candidates", count),
        };
        match (&candidates[..], self.are_votes_under_way(), self.down) {
            ([candidate], true, Some(server)) => {
                text!("{server} has crashed. {candidate} asks for votes.", server, candidate)
            }
            ([candidate], true, None) => text!("{candidate} asks for votes to become leader.", candidate),
            ([candidate], false, _) => text!("{candidate} has too few votes to win term {term}.", candidate, term),
            (_, true, _) => text!("{candidates} compete for the votes of term {term}.", candidates = names, term),
            (_, false, _) => {
                text!("Split vote: {candidates} have too few votes in term {term}.", candidates = names, term)
            }
        }
    }

    /// Describes what keeps the newest leader from being the only one.
    fn dispute(&self, leader: &Server) -> Option<Caption> {
        let (term, leader, is_paused) = (leader.term(), leader.id, leader.condition() == Condition::Paused);
        if is_paused {
            return Some(UnderWay.says(text!("The leader {leader} is paused, so it sends no heartbeats.", leader)));
        }
        // A candidate of the leader's own term has lost, and hears of it in a moment.
        if let Some((_, rivals)) = self.latest_candidates().filter(|(theirs, _)| *theirs > term) {
            let is_stuck = self.has_cuts && !rivals.iter().any(|rival| self.reaches_majority(*rival));
            return Some(if is_stuck { NeedsHealing } else { UnderWay }.says(match rivals[..] {
                [rival] if !self.members.all().contains(&rival) => {
                    text!("{rival} is no member any more, so it gets no heartbeats, and asks for votes.", rival)
                }
                [rival] => text!("{rival} has not heard {leader}, and asks for votes in a new term.", rival, leader),
                _ if is_stuck => {
                    text!("Several candidates are cut off from a majority, so {leader} still leads.", leader)
                }
                _ => self.election(),
            }));
        }
        if !self.reaches_majority(leader) {
            return Some(
                UnderWay.says(text!("{leader} reaches no majority, so it cannot commit a new write.", leader)),
            );
        }
        let old = self.world.servers().iter().find(|old| old.is_up() && old.leads() && old.term() < term)?.id;
        Some(match self.reaches_majority(old) {
            true => UnderWay.says(text!("{old} steps down when it hears of the newer term of {leader}.", old, leader)),
            false => NeedsHealing.says(text!(
                "{old} and {leader} both lead, but only the newer one reaches a majority.",
                old,
                leader
            )),
        })
    }

    /// Returns the highest term that has candidates, and these candidates.
    fn latest_candidates(&self) -> Option<(Term, Vec<ServerId>)> {
        let term = self.with_role(RoleName::Candidate).map(Server::term).max()?;
        Some((term, self.with_role(RoleName::Candidate).filter(|it| it.term() == term).map(|it| it.id).collect()))
    }

    fn with_role(&self, role: RoleName) -> impl Iterator<Item = &Server> {
        let has_role = move |server: &&Server| server.is_up() && server.view().is_some_and(|view| view.role == role);
        self.world.servers().iter().filter(has_role)
    }

    /// Returns true if a candidate may still get a vote. A vote can also wait for a disk, or be a program's message.
    fn are_votes_under_way(&self) -> bool {
        let is_vote = |flight: &&Flight| {
            matches!(flight.kind(), MessageKind::Vote | MessageKind::VoteReply) || flight.parcel.of_program().is_some()
        };
        self.world.flights().iter().any(is_vote)
            || self.world.ids().any(|id| self.world.settings().fsync(id) > Time::ZERO)
    }
}
