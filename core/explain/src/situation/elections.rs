//! The captions of a cluster that has no undisputed leader.
//!
//! A server is *cut off* if it cannot exchange messages with a majority. A *rival* is a candidate in a term after the
//! leader's, and an *outdated* leader still leads an older term than the newest leader.
//!
//! `is_predictable` is false with a changed rule, a user's program or a membership change. A caption then omits its
//! claim that nothing can be committed.

use alloc::vec::Vec;

use raft_core::{Note, RoleName, ServerId, StepDown, Tally, Term, View};
use raft_sim_engine::world::event_log::{Record, What};
use raft_sim_engine::world::node_host::{Condition, Server};
use raft_sim_scenario::text::Text;

use super::Situation::{NeedsHealing, TooFewUp, UnderWay};
use super::cluster::configuration;
use super::{Caption, Cluster, Situation};
use crate::facts::links::{Link, hears};
use crate::facts::votes::{are_votes_under_way, is_split};
use crate::facts::{runs, tally};
use crate::narration::names;

/// The greatest number of candidates that a caption names.
const MAX_NAMED_CANDIDATES: usize = 3;

impl<'w> Cluster<'w> {
    /// Returns the only leader if it reaches a majority, and otherwise the caption that says why there is none.
    pub(super) fn leader_or_caption(&self, recent: &[&Record]) -> Result<&'w Server, Caption> {
        if let Some(text) = self.leaders_of_one_term() {
            return Err(UnderWay.says(text));
        }

        if self.world.servers().iter().all(|server| self.is_cut_off(server)) {
            return Err(self.too_few_running().unwrap_or_else(|| {
                self.trouble_with_links().says(match self.is_predictable() {
                    true => text!("No server reaches a majority, so no new write can be committed."),
                    false => text!("No server reaches a majority."),
                })
            }));
        }

        let Some(leader) = self.world.leading() else {
            let text = self.hopeless_candidate(recent).unwrap_or_else(|| self.election(self.removed_leader(recent)));
            return Err(UnderWay.says(text));
        };
        match self.dispute(leader) {
            Some(caption) => Err(caption),
            None => Ok(leader),
        }
    }

    fn leaders(&self) -> impl Iterator<Item = &Server> {
        self.world.servers().iter().filter(|server| server.leads())
    }

    fn leaders_of_one_term(&self) -> Option<Text> {
        let of_term = |term: Term| self.leaders().filter(move |leader| leader.term() == term).map(|leader| leader.id);
        let term = self.leaders().map(Server::term).filter(|term| of_term(*term).count() > 1).max()?;
        let leaders = names(&Vec::from_iter(of_term(term)));
        Some(text!("Term {term} has more than one leader: {leaders}.", term, leaders))
    }

    /// Returns `NeedsHealing` only if a link is cut, because `heal` does not repair a link that loses every message.
    fn trouble_with_links(&self) -> Situation {
        if self.has_cuts { NeedsHealing } else { UnderWay }
    }

    /// Describes the voters that lack their majority: those of the leader, or else of the latest log.
    fn too_few_running(&self) -> Option<Caption> {
        let configured = self.world.servers().iter().filter(|server| configuration(server).is_some());
        let informed = self.world.leading().or_else(|| configured.max_by_key(|server| server.log().last()));
        let Some(members) = informed.and_then(configuration) else {
            return Some(TooFewUp.says(match self.world.servers().iter().any(Server::is_up) {
                true => text!("No server that is up has a configuration, so none starts an election."),
                false => text!("All servers are down."),
            }));
        };

        let runs: &dyn Fn(ServerId) -> bool = &|id| runs(self.world, id);
        // In joint consensus, this is the tally of the set of voters that is worse off.
        let worst @ Tally { have: up, of: all, need, agreed } = tally(self.world, members, runs);
        // An edited rule can refuse the majorities of both sets of voters.
        if agreed || up >= need {
            return None;
        }

        Some(TooFewUp.says(match members.joint_tally(&self.world.in_force().rules, runs) {
            None => text!("Too few voters are running: {up} of {all}, and a majority needs {need}.", up, all, need),
            Some((_, new)) if new == worst => {
                text!("Too few new voters are running: {up} of {all}, and their majority needs {need}.", up, all, need)
            }
            Some(_) => {
                text!("Too few old voters are running: {up} of {all}, and their majority needs {need}.", up, all, need)
            }
        }))
    }

    /// Returns the last leader if it has stepped down because it is no longer a voter (§6).
    fn removed_leader(&self, recent: &[&Record]) -> Option<ServerId> {
        for record in recent {
            match record.what {
                What::Decided(old, Note::StepsDown { led: true, reason: StepDown::Removed }) => {
                    let members = configuration(self.world.server(old)?)?;
                    return (!members.votes(old)).then_some(old);
                }
                What::Decided(_, Note::Leads { .. }) => break,
                _ => {}
            }
        }
        None
    }

    /// Describes a moment without a leader, or with several rivals of the leader.
    fn election(&self, removed_leader: Option<ServerId>) -> Text {
        let Some((term, candidates)) = self.latest_candidates() else { return self.vacancy(removed_leader) };
        let [candidate] = candidates[..] else { return self.competition(term, &candidates) };
        if !are_votes_under_way(self.world) {
            return text!("{candidate} has too few votes to win term {term}.", candidate, term);
        }

        match (removed_leader, &self.servers_that_are(Condition::Down)[..]) {
            (Some(old), _) => {
                text!("{old} is no longer a voter, and has stepped down. {candidate} asks for votes.", old, candidate)
            }
            (None, []) => text!("{candidate} asks for votes to become leader.", candidate),
            (None, [server]) => text!("{server} has crashed. {candidate} asks for votes.", server, candidate),
            (None, down) => {
                text!("{servers} have crashed. {candidate} asks for votes.", servers = names(down), candidate)
            }
        }
    }

    /// Describes a moment without a leader and without a candidate.
    fn vacancy(&self, removed_leader: Option<ServerId>) -> Text {
        if self.with_role(RoleName::PreCandidate).next().is_some() {
            return "No server leads. An election starts when a majority grants pre-votes.".into();
        }

        match (removed_leader, &self.servers_that_are(Condition::Down)[..]) {
            (Some(old), _) => text!("{old} is no longer a voter, and has stepped down. No server leads.", old),
            (None, []) => "No server leads. Who times out first?".into(),
            (None, [server]) => text!("{server} has crashed, and no server leads. Who times out first?", server),
            (None, down) => {
                text!("{servers} have crashed, and no server leads. Who times out first?", servers = names(down))
            }
        }
    }

    /// Describes several candidates of one term.
    fn competition(&self, term: Term, candidates: &[ServerId]) -> Text {
        let candidates = match candidates.len() {
            ..=MAX_NAMED_CANDIDATES => names(candidates),
            count => text!("{count} candidates", count),
        };

        if is_split(self.world, term) {
            text!("Split vote: {candidates} have too few votes in term {term}.", candidates, term)
        } else if are_votes_under_way(self.world) {
            text!("{candidates} compete for the votes of term {term}.", candidates, term)
        } else {
            text!("{candidates} have too few votes to win term {term}.", candidates, term)
        }
    }

    /// Describes what keeps the newest leader from being the only one.
    fn dispute(&self, newest: &Server) -> Option<Caption> {
        let view @ View { id: leader, term, .. } = newest.view()?;
        if !newest.runs() {
            return Some(UnderWay.says(text!("The leader {leader} is paused, so it sends no heartbeats.", leader)));
        }

        // A candidate of the leader's own term has lost, and hears of it in a moment.
        if let Some((_, rivals)) = self.latest_candidates().filter(|(theirs, _)| *theirs > term) {
            return Some(self.challenge(&view, &rivals));
        }

        let link = self.link_to_majority(newest);
        if link == Link::Dead {
            return Some(self.too_few_running().unwrap_or_else(|| {
                UnderWay.says(match self.is_predictable() {
                    true => text!("{leader} reaches no majority, so it cannot commit a new write.", leader),
                    false => text!("{leader} reaches no majority.", leader),
                })
            }));
        }

        let outdated = self.leaders().find(|server| server.term() < term)?;
        Some(self.two_leaders(outdated, newest, link))
    }

    /// Describes an outdated leader beside the newest one, whose connection to a majority is in the state `link`.
    fn two_leaders(&self, outdated: &Server, newest: &Server, link: Link) -> Caption {
        let is_stuck = outdated.runs() && self.is_cut_off(outdated);
        let situation = if is_stuck { self.trouble_with_links() } else { UnderWay };
        if is_stuck
            && let Some(text) = self.retry_elsewhere(outdated, newest).or_else(|| self.stuck_write(outdated, newest))
        {
            return situation.says(text);
        }

        let old = outdated.id;
        let leader = newest.id;
        let term = newest.term();
        let only_newest_has_majority = is_stuck && link == Link::Clear;
        situation.says(match (only_newest_has_majority, self.conflict(outdated, newest)) {
            (true, None) => {
                text!("{old} and {leader} both lead, but only the newer one reaches a majority.", old, leader)
            }
            (false, None) => {
                text!("{old} still leads an old term, while {leader} leads term {term}.", old, leader, term)
            }
            (true, Some(index)) => text!(
                "{old} and {leader} both lead, but only {leader} has a majority. Logs conflict at entry {index}.",
                old,
                leader,
                index
            ),
            (false, Some(index)) => text!(
                "{old} still leads an old term. Its log conflicts with that of {leader} at entry {index}.",
                old,
                leader,
                index
            ),
        })
    }

    /// Describes the candidates of a term after the leader's. It gives a reason only if the moment shows one.
    fn challenge(&self, view: &View<'_>, rivals: &[ServerId]) -> Caption {
        let leader = view.id;
        let is_stuck = rivals.iter().filter_map(|id| self.world.server(*id)).all(|rival| self.is_cut_off(rival));
        // A removed server gets heartbeats until its removal is committed.
        let is_outside = |id| !view.members.contains(id) && view.followers.iter().all(|follower| follower.server != id);

        let situation = if is_stuck { self.trouble_with_links() } else { UnderWay };
        situation.says(match *rivals {
            [rival] if view.transfer == Some(rival) => {
                text!("{leader} hands its leadership over to {rival}, which asks for votes.", leader, rival)
            }
            // A user's program may send heartbeats to any server, so this sentence could be false for it.
            [rival] if is_outside(rival) && !self.world.has_programs() => text!(
                "{rival} is outside the configuration of {leader}, gets no heartbeats, and asks for votes.",
                rival,
                leader
            ),
            [rival] if !hears(self.world, rival, leader) => {
                text!("{rival} cannot hear {leader}, and asks for votes in a new term.", rival, leader)
            }
            [rival] => text!("{rival} asks for votes in a new term, while {leader} still leads.", rival, leader),
            _ if is_stuck => text!("Several candidates are cut off from a majority, and {leader} still leads.", leader),
            _ => self.election(None),
        })
    }

    /// Returns the highest term that has candidates, and these candidates.
    pub(super) fn latest_candidates(&self) -> Option<(Term, Vec<ServerId>)> {
        let term = self.with_role(RoleName::Candidate).map(Server::term).max()?;
        let candidates = self.with_role(RoleName::Candidate).filter(|server| server.term() == term);
        Some((term, candidates.map(|server| server.id).collect()))
    }

    fn with_role(&self, role: RoleName) -> impl Iterator<Item = &Server> {
        let has_role = move |server: &&Server| server.runs() && server.view().is_some_and(|view| view.role == role);
        self.world.servers().iter().filter(has_role)
    }
}
