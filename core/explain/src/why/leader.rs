//! The reasons why a server is not the leader, or why there is no leader (§5.2, §5.4.1, §6).
//!
//! Each function lists its reasons in the order in which the answer shows them. A server *stands* when it asks for
//! votes or pre-votes.
//!
//! `alone()` makes a reason from a fact without a known cause, and `since(..)` links it to the event that caused it. A
//! fact may be added twice, because `Answer::to` keeps only the first.

use alloc::vec::Vec;

use raft_core::compact;
use raft_core::{Election, Note, RoleName, RuleSet, ServerId, Term, Time, View};
use raft_paxos::Note::{AsksForRest, Promises};
use raft_sim_engine::world::event_log::What;
use raft_sim_engine::world::network::Place;
use raft_sim_engine::world::node_host::Server;
use raft_sim_engine::world::outside::Reportable;
use raft_sim_scenario::{MessageKind, Protocol};

use super::fact::{Counted, Fact, Reason, Since};
use super::past::{Past, decision};
use crate::facts::votes::accepts_log;
use crate::facts::{self, links};

impl Past<'_> {
    /// Returns the reasons why a server is not the leader, or how it won if it is.
    pub(super) fn not_leader(&self, id: ServerId) -> Vec<Reason> {
        let Some(server) = self.world.server(id) else { return Vec::new() };
        if self.world.omits(Reportable::Role) {
            return [Fact::RolesUnreported.alone()].into();
        }
        if let Some(leads) = self.leads(server) {
            let victory = self.won(id);
            return if victory.is_empty() { [leads].into() } else { victory };
        }

        let mut reasons: Vec<Reason> = self.outage(server).or_else(|| self.led_until_crash(id)).into_iter().collect();
        if let Some(leader) = self.world.leading().filter(|leader| leader.id != id) {
            reasons.extend(self.leads(leader));
            reasons.extend(self.hands_over(leader));
        }
        if !server.runs() {
            return reasons;
        }

        let Some(view) = server.view() else { return reasons };
        if !view.members.votes(id) {
            let listens = view.members.listens(id);
            reasons.insert(0, Fact::NoVoter { server: id, listens }.since(self.last_membership_change(&view)));
            // Until its removal is committed, a server can still win an election, without its own vote (§6).
            if !is_candidate(&view) {
                return reasons;
            }
        }

        if is_candidate(&view) {
            // The server's own candidacy is the more direct reason, even if there is another leader.
            let rest = core::mem::replace(&mut reasons, self.missing_votes(server, &view));
            reasons.extend(rest);
        } else {
            reasons.extend(self.waits_to_stand(server, &view));
        }

        for voter in view.members.all_voters() {
            reasons.extend(self.cut(id, voter));
            reasons.extend(self.cut(voter, id));
        }
        reasons
    }

    /// Returns a reason if the last leadership of a server ended with a crash.
    fn led_until_crash(&self, id: ServerId) -> Option<Reason> {
        let (note, led) = self.last_decision(id, |note| matches!(note, Note::Leads { .. }))?;
        let Note::Leads { term, .. } = note else { return None };

        let ends_leadership = |what: &What| match what {
            What::Crashed(other, _) => *other == id,
            What::Decided(other, Note::StepsDown { led: true, .. }) => *other == id,
            _ => false,
        };
        // The records are read backwards, so `last` finds the first end after the election.
        let later = self.records.iter().rev().take_while(|record| record.event > led.event);
        let end = later.filter(|record| ends_leadership(&record.what)).last()?;

        let since = Since { event: end.event, at: end.at };
        matches!(end.what, What::Crashed(..)).then(|| Fact::LedUntilCrash { server: id, term }.since(Some(since)))
    }

    /// Returns the end of the last leadership: the leader crashed or stepped down.
    fn last_leader_lost(&self) -> Option<Reason> {
        let stepped_down = self.find_last(|what| match what {
            What::Decided(id, note @ Note::StepsDown { led: true, .. }) => Some((*id, note.clone())),
            _ => None,
        });
        let stepped_down = stepped_down.map(|((server, note), since)| decision(server, note, since));

        let crashed = self.world.servers().iter().filter_map(|server| self.led_until_crash(server.id));
        crashed.chain(stepped_down).max_by_key(cause_event)
    }

    /// Returns the reasons why there is no leader, or the leader if there is one.
    pub(super) fn no_leader(&self) -> Vec<Reason> {
        if self.world.omits(Reportable::Role) {
            return [Fact::RolesUnreported.alone()].into();
        }
        if let Some(leader) = self.world.leading() {
            return self.leads(leader).into_iter().collect();
        }

        let mut reasons: Vec<Reason> = self.world.servers().iter().filter_map(|server| self.outage(server)).collect();
        reasons.extend(self.last_leader_lost());
        compact::sort_by_key(&mut reasons, cause_event);

        let members = self.world.latest_members();
        let runs = |id| facts::runs(self.world, id);
        reasons.extend(self.counts(members, Counted::Up, runs));

        // Each running voter that is cut off from another one gets a count of the voters that it reaches.
        let running_voters: Vec<ServerId> = members.all_voters().into_iter().filter(|id| runs(*id)).collect();
        for &id in &running_voters {
            let reaches = |other| links::reaches(self.world, id, other);
            if !running_voters.iter().copied().all(reaches) {
                reasons.extend(self.counts(members, Counted::InReach(id), reaches));
            }
        }

        reasons.extend(self.elections(&running_voters));
        reasons
    }

    /// Returns the open candidacies, the voters that never stand, and the next election timeout among the others.
    fn elections(&self, running_voters: &[ServerId]) -> Vec<Reason> {
        let mut reasons = Vec::new();
        let mut next_timeout: Option<(Time, ServerId)> = None;

        for server in self.world.servers().iter().filter(|server| server.runs()) {
            if let Some(view) = server.view().filter(is_candidate) {
                reasons.extend(self.missing_votes(server, &view));
                continue;
            }
            if !running_voters.contains(&server.id) {
                continue;
            }

            if let Some(reason) = self.never_stands(server.id) {
                reasons.push(reason);
            } else if let Some((_, due)) = server.election_timer() {
                let timeout = (due.since(self.now()), server.id);
                next_timeout = Some(next_timeout.unwrap_or(timeout).min(timeout));
            }
        }

        reasons.extend(next_timeout.map(|(left, server)| Fact::TimerRuns { server, left }.alone()));
        reasons
    }

    /// Returns a reason if the server has the setting `never-leads`.
    fn never_stands(&self, id: ServerId) -> Option<Reason> {
        (self.world.settings().of_server(id).config().election == Election::Never).then(|| {
            let since = self.when_decided(id, |note| *note == Note::NeverStands);
            Fact::Decided { server: id, note: Note::NeverStands }.since(since)
        })
    }

    /// Returns a reason if the server is the leader.
    pub(super) fn leads(&self, server: &Server) -> Option<Reason> {
        let view = server.view().filter(|view| view.role == RoleName::Leader)?;
        let since = self.when_decided(server.id, |note| matches!(note, Note::Leads { .. }));
        Some(Fact::Leads { server: server.id, term: view.term }.since(since))
    }

    /// Returns how a server became the leader: its candidacy, the votes with their reasons, and the majority.
    fn won(&self, id: ServerId) -> Vec<Reason> {
        let Some((note, won)) = self.last_decision(id, |note| matches!(note, Note::Leads { .. })) else {
            return Vec::new();
        };
        let Note::Leads { votes, .. } = &note else { return Vec::new() };
        let candidacy = self.last_decision(id, |note| matches!(note, Note::Campaigns { .. }));

        let mut reasons = Vec::from_iter(candidacy.map(|(note, since)| decision(id, note, since)));
        reasons.extend(votes.iter().filter_map(|voter| self.granted_vote(*voter, id)));
        reasons.push(decision(id, note, won));
        reasons.extend(self.took_over(id));
        reasons
    }

    /// Returns a voter's last vote for a candidate, which is a promise in Multi-Paxos.
    fn granted_vote(&self, voter: ServerId, candidate: ServerId) -> Option<Reason> {
        if self.world.protocol() == Protocol::MultiPaxos {
            return self.paxos_decision(voter, |note| matches!(note, Promises { to, .. } if *to == candidate));
        }

        let (note, since) =
            self.last_decision(voter, |note| matches!(note, Note::GrantsVote { to, .. } if *to == candidate))?;
        let Note::GrantsVote { theirs, ours, .. } = note else { return None };
        if self.world.omits(Reportable::Log) {
            return Some(decision(voter, note, since));
        }
        Some(Fact::Granted { voter, candidate, theirs, ours }.since(Some(since)))
    }

    fn hands_over(&self, leader: &Server) -> Option<Reason> {
        let to = leader.view()?.transfer?;
        let since = self.when_decided(leader.id, |note| matches!(note, Note::HandsOver { .. }));
        Some(Fact::HandsOver { from: leader.id, to }.since(since))
    }

    fn last_membership_change(&self, view: &View<'_>) -> Option<super::Since> {
        let changes = |note: &Note| {
            matches!(note, Note::HasMembers { .. } | Note::HasSnapshotMembers { .. } | Note::ChangesMembers { .. })
        };
        self.when_decided(view.id, changes)
    }

    /// Returns the reasons why a candidate has not enough votes.
    fn missing_votes(&self, server: &Server, view: &View<'_>) -> Vec<Reason> {
        let id = server.id;
        let is_pre_vote = view.role == RoleName::PreCandidate;
        let since = self.when_decided(id, |note| matches!(note, Note::Campaigns { .. } | Note::AsksFirst { .. }));

        let fact = if is_pre_vote {
            Fact::AsksFirst { server: id, next: view.term.next() }
        } else {
            Fact::Stands { server: id, term: view.term }
        };
        let mut reasons: Vec<Reason> = [fact.since(since)].into();

        let what = if is_pre_vote { Counted::WouldVote } else { Counted::Votes };
        if self.world.shows_votes(view.role) {
            reasons.extend(self.counts(view.members, what, |voter| view.votes.contains(&voter)));
        }
        if !view.votes.contains(&id) {
            reasons.extend(self.pending_disk_write(server));
        }

        let since = since.map_or(Time::ZERO, |since| since.at);
        for voter in view.members.all_voters() {
            if voter != id && !view.votes.contains(&voter) {
                reasons.extend(self.no_vote(id, voter, is_pre_vote, since));
            }
        }
        reasons
    }

    /// Returns the reasons why one voter's vote is missing in a candidacy that started at `since`.
    fn no_vote(&self, candidate: ServerId, voter: ServerId, is_pre_vote: bool, since: Time) -> Vec<Reason> {
        let Some(server) = self.world.server(voter) else { return Vec::new() };
        if let Some(refusal) = self.refusal(candidate, voter, since) {
            return [refusal].into();
        }

        let (requests, replies) = if is_pre_vote {
            ([MessageKind::PreVote], [MessageKind::PreVoteReply])
        } else {
            ([MessageKind::Vote], [MessageKind::VoteReply])
        };
        let candidate_end = Place::Server(candidate);
        let voter_end = Place::Server(voter);

        let mut reasons = self.flights(voter_end, candidate_end, &replies);
        if reasons.is_empty() {
            reasons = self.flights(candidate_end, voter_end, &requests);
        }
        reasons.extend(self.outage(server));
        reasons.extend(self.cut(candidate, voter));
        reasons.extend(self.cut(voter, candidate));

        // If none of that applies, look for a lost message, and then at the voter's disk.
        if reasons.is_empty() {
            let lost_reply = self.lost(voter_end, candidate_end, &replies, since);
            let lost = lost_reply.or_else(|| self.lost(candidate_end, voter_end, &requests, since));
            reasons.extend(lost.or_else(|| self.pending_disk_write(server)));
        }

        // In Multi-Paxos, a promise can come in several parts.
        let follow_up =
            self.paxos_decision(candidate, |note| matches!(note, AsksForRest { from, .. } if *from == voter));
        reasons.extend(follow_up.filter(|reason| reason.since.is_some_and(|when| when.at >= since)));
        reasons
    }

    /// Returns a reason if a voter has refused or ignored a candidate since a time.
    fn refusal(&self, candidate: ServerId, voter: ServerId, since: Time) -> Option<Reason> {
        let (note, when) = self.last_decision(voter, |note| match note {
            Note::RefusesVote { to, .. } | Note::WouldNotVote { to, .. } => *to == candidate,
            Note::IgnoresCandidate { from, .. } | Note::KeepsPromise { from } => *from == candidate,
            _ => false,
        })?;
        if when.at < since {
            return None;
        }

        let fact = match note {
            Note::RefusesVote { reason, .. } => Fact::Refused { voter, candidate, reason },
            // `Ignored` says that the voter hears from a leader, so the note must name another server. Server 0 stands
            // for no leader.
            Note::IgnoresCandidate { leader, .. } if leader != voter && leader != ServerId(0) => {
                Fact::Ignored { voter, candidate }
            }
            note => Fact::Decided { server: voter, note },
        };
        Some(fact.since(Some(when)))
    }

    /// Returns the reasons why a follower is not a candidate: its timer is still running, and some voters would reject
    /// it.
    fn waits_to_stand(&self, server: &Server, view: &View<'_>) -> Vec<Reason> {
        let id = server.id;
        let mut reasons = Vec::new();
        if let Some(leader) = view.leader {
            // With a broken rule, a server follows the leader of another term.
            let (term, since) = match self.last_decision(id, |note| matches!(note, Note::Follows { .. })) {
                Some((Note::Follows { term, .. }, since)) => (term, Some(since)),
                _ => (view.term, None),
            };
            reasons.push(Fact::Follows { server: id, leader, term }.since(since));
        }

        reasons.extend(self.never_stands(id));
        reasons.extend(self.recent_candidacy(id, view.term));
        if let Some((_, due)) = server.election_timer() {
            reasons.push(Fact::TimerRuns { server: id, left: due.since(self.now()) }.alone());
        }

        // In Multi-Paxos, no voter compares logs.
        if self.world.protocol() != Protocol::MultiPaxos {
            reasons.extend(self.newer_logs(id, view));
        }
        reasons
    }

    /// Returns the voters that would reject a server because of its log, and the count of the others (§5.4.1).
    fn newer_logs(&self, id: ServerId, view: &View<'_>) -> Vec<Reason> {
        let rules = &self.world.in_force().rules;
        // As in a voter's notes, `theirs` is the end of the candidate's log.
        let theirs = rules.last_told(view.last, view.term);
        let would_vote = |voter| accepts_log(self.world, voter, id);
        let extends_log =
            |note: &Note| matches!(note, Note::Stores { .. } | Note::AppendsCommand { .. } | Note::AppendsNoop { .. });

        let mut reasons = Vec::new();
        for voter in view.members.all_voters() {
            if !would_vote(voter)
                && let Some(server) = self.world.server(voter)
            {
                let fact = Fact::WouldRefuse { voter, candidate: id, ours: server.log().last(), theirs };
                reasons.push(fact.since(self.when_decided(voter, extends_log)));
            }
        }

        if !reasons.is_empty() {
            reasons.extend(self.counts(view.members, Counted::LogsBehind(id), would_vote));
        }
        reasons
    }

    /// Returns the start and the end of a server's last candidacy, if that was at most one election before `term`.
    fn recent_candidacy(&self, id: ServerId, term: Term) -> Vec<Reason> {
        let candidacy = self.last_decision(id, |note| matches!(note, Note::Campaigns { .. } | Note::AsksFirst { .. }));
        let Some((note, start)) = candidacy else { return Vec::new() };
        let candidacy_term = match &note {
            Note::Campaigns { term, .. } => *term,
            Note::AsksFirst { next } => *next,
            _ => return Vec::new(),
        };

        // In Multi-Paxos, each term belongs to one server, and the terms of a server are `OWNERS` apart.
        let terms_per_election = if self.world.protocol() == Protocol::Raft { 1 } else { raft_paxos::term::OWNERS };
        if Term(candidacy_term.0 + terms_per_election) < term {
            return Vec::new();
        }

        let mut reasons: Vec<Reason> = [decision(id, note, start)].into();
        if let Some((note, end)) = self.last_decision(id, |note| matches!(note, Note::StepsDown { .. }))
            && end.event >= start.event
        {
            reasons.push(decision(id, note, end));
        }
        reasons
    }
}

fn is_candidate(view: &View<'_>) -> bool {
    matches!(view.role, RoleName::Candidate | RoleName::PreCandidate)
}

/// Returns the number of the event that caused a fact.
fn cause_event(reason: &Reason) -> u64 {
    reason.since.map_or(0, |since| since.event)
}
