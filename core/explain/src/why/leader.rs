//! The reasons why a server is not the leader, or why there is no leader (§5.2, §5.4.1, §6).

use alloc::vec::Vec;

use raft_core::compact;
use raft_core::{Election, Note, RoleName, RuleSet, ServerId, Term, Time, View};
use raft_paxos::Note::{AsksForRest, Promises};
use raft_sim_engine::world::event_log::What;
use raft_sim_engine::world::network::Place;
use raft_sim_engine::world::node_host::Server;
use raft_sim_scenario::{MessageKind, Protocol};

use super::fact::{Counted, Fact, Reason, Since};
use super::past::Past;

impl Past<'_> {
    pub(super) fn not_leader(&self, id: ServerId) -> Vec<Reason> {
        let Some(server) = self.world.server(id) else { return Vec::new() };
        if let Some(leads) = self.leads(server) {
            let won = self.won(id);
            return if won.is_empty() { [leads].into() } else { won };
        }
        let mut reasons: Vec<Reason> = self.out(server).or_else(|| self.led_until_crash(id)).into_iter().collect();
        let other = self.world.leading().filter(|leader| leader.id != id);
        reasons.extend(other.and_then(|other| self.leads(other)));
        reasons.extend(other.and_then(|other| self.hands_over(other)));
        let Some(view) = server.view().filter(|_| server.runs()) else { return reasons };
        if !view.members.votes(id) {
            let listens = view.members.listens(id);
            reasons.insert(0, Fact::NoVoter { server: id, listens }.since(self.membership(&view)));
            // Until its removal is committed, a server can still win an election, without its own vote (§6).
            if !is_candidate(&view) {
                return reasons;
            }
        }
        match view.role {
            RoleName::Candidate | RoleName::PreCandidate => {
                // The server's own candidacy is the more direct reason, even if there is another leader.
                let rest = core::mem::take(&mut reasons);
                reasons = self.stands(server, &view);
                reasons.extend(rest);
            }
            _ => reasons.extend(self.waits_to_stand(server, &view)),
        }
        let links = view.members.all_voters().into_iter().flat_map(|voter| [(id, voter), (voter, id)]);
        reasons.extend(links.filter_map(|(from, to)| self.cut(from, to)));
        reasons
    }

    /// Returns a reason if the last leadership of a server ended with a crash.
    fn led_until_crash(&self, id: ServerId) -> Option<Reason> {
        let (note, led) = self.decided(id, |note| matches!(note, Note::Leads { .. }))?;
        let Note::Leads { term, .. } = note else { return None };
        let ends = |what: &What| match what {
            What::Crashed(other, _) => *other == id,
            What::Decided(other, Note::StepsDown { led: true, .. }) => *other == id,
            _ => false,
        };
        let later = self.records.iter().rev().take_while(|record| record.event > led.event);
        let end = later.filter(|record| ends(&record.what)).last()?;
        let since = Since { event: end.event, at: end.at };
        matches!(end.what, What::Crashed(..)).then(|| Fact::LedUntilCrash { server: id, term }.since(Some(since)))
    }

    /// Returns the end of the last leadership: the leader crashed or stepped down.
    fn last_leader_lost(&self) -> Option<Reason> {
        let stepped_down = self.last(|what| match what {
            What::Decided(id, note @ Note::StepsDown { led: true, .. }) => Some((*id, note.clone())),
            _ => None,
        });
        let stepped_down =
            stepped_down.map(|((server, note), since)| Fact::Decided { server, note }.since(Some(since)));
        let crashed = self.world.servers().iter().filter_map(|server| self.led_until_crash(server.id));
        crashed.chain(stepped_down).max_by_key(when)
    }

    pub(super) fn no_leader(&self) -> Vec<Reason> {
        if let Some(leader) = self.world.leading() {
            return self.leads(leader).into_iter().collect();
        }
        let mut reasons: Vec<Reason> = self.world.servers().iter().filter_map(|server| self.out(server)).collect();
        reasons.extend(self.last_leader_lost());
        compact::sort_by_key(&mut reasons, when);
        let members = self.latest_members();
        let runs = |id| self.world.server(id).is_some_and(Server::runs);
        reasons.extend(self.counts(members, Counted::Up, runs));
        let voters = members.all_voters();
        let up: Vec<ServerId> = voters.iter().copied().filter(|id| runs(*id)).collect();
        for id in &up {
            let reach = |other| other == *id || runs(other) && !self.parted(*id, other);
            if voters.iter().any(|other| runs(*other) && !reach(*other)) {
                reasons.extend(self.counts(members, Counted::InReach(*id), reach));
            }
        }
        let mut next: Option<(Time, ServerId)> = None;
        for server in self.world.servers().iter().filter(|server| server.runs()) {
            match (server.view(), self.never_stands(server.id)) {
                (Some(view), _) if is_candidate(&view) => reasons.extend(self.stands(server, &view)),
                _ if !up.contains(&server.id) => {}
                (_, Some(reason)) => reasons.push(reason),
                _ => {
                    let left = server.election_timer().map(|(_, due)| (due.since(self.now()), server.id));
                    next = [next, left].into_iter().flatten().min();
                }
            }
        }
        reasons.extend(next.map(|(left, server)| Fact::TimerRuns { server, left }.alone()));
        reasons
    }

    /// Returns a reason if the server has the setting `never-leads`.
    fn never_stands(&self, id: ServerId) -> Option<Reason> {
        (self.world.settings().of_server(id).config().election == Election::Never).then(|| {
            let since = self.when_decided(id, |note| *note == Note::NeverStands);
            Fact::Decided { server: id, note: Note::NeverStands }.since(since)
        })
    }

    fn parted(&self, one: ServerId, other: ServerId) -> bool {
        self.world.is_cut(one, other) || self.world.is_cut(other, one)
    }

    /// Returns a reason if the server is the leader.
    pub(super) fn leads(&self, server: &Server) -> Option<Reason> {
        let view = server.view().filter(|view| view.role == RoleName::Leader)?;
        let since = self.when_decided(server.id, |note| matches!(note, Note::Leads { .. }));
        Some(Fact::Leads { server: server.id, term: view.term }.since(since))
    }

    /// Returns how it became the leader: its candidacy, the votes with their reasons, and the majority.
    fn won(&self, id: ServerId) -> Vec<Reason> {
        let Some((note, won)) = self.decided(id, |note| matches!(note, Note::Leads { .. })) else { return Vec::new() };
        let Note::Leads { votes, .. } = &note else { return Vec::new() };
        let stood = self.decided(id, |note| matches!(note, Note::Campaigns { .. }));
        let stood = stood.map(|(note, since)| Fact::Decided { server: id, note }.since(Some(since)));
        let granted = votes.iter().filter_map(|voter| {
            if self.world.protocol() == Protocol::MultiPaxos {
                return self.told_of_paxos(*voter, |note| matches!(note, Promises { to, .. } if *to == id));
            }
            let gives = |note: &Note| matches!(note, Note::GrantsVote { to, .. } if *to == id);
            match self.decided(*voter, gives)? {
                (Note::GrantsVote { theirs, ours, .. }, since) => {
                    Some(Fact::Granted { voter: *voter, candidate: id, theirs, ours }.since(Some(since)))
                }
                _ => None,
            }
        });
        let mut reasons: Vec<Reason> = stood.into_iter().chain(granted).collect();
        reasons.push(Fact::Decided { server: id, note: note.clone() }.since(Some(won)));
        reasons.extend(self.took_over(id));
        reasons
    }

    fn hands_over(&self, leader: &Server) -> Option<Reason> {
        let to = leader.view()?.transfer?;
        let since = self.when_decided(leader.id, |note| matches!(note, Note::HandsOver { .. }));
        Some(Fact::HandsOver { from: leader.id, to }.since(since))
    }

    fn membership(&self, view: &View<'_>) -> Option<super::Since> {
        let changes = |note: &Note| {
            matches!(note, Note::HasMembers { .. } | Note::HasSnapshotMembers { .. } | Note::ChangesMembers { .. })
        };
        self.when_decided(view.id, changes)
    }

    /// Returns the reasons why a candidate has not enough votes.
    fn stands(&self, server: &Server, view: &View<'_>) -> Vec<Reason> {
        let id = server.id;
        let first = view.role == RoleName::PreCandidate;
        let since = self.when_decided(id, |note| matches!(note, Note::Campaigns { .. } | Note::AsksFirst { .. }));
        let fact = if first {
            Fact::AsksFirst { server: id, next: view.term.next() }
        } else {
            Fact::Stands { server: id, term: view.term }
        };
        let mut reasons: Vec<Reason> = [fact.since(since)].into();
        let what = if first { Counted::WouldVote } else { Counted::Votes };
        reasons.extend(self.counts(view.members, what, |voter| view.votes.contains(&voter)));
        if !view.votes.contains(&id) {
            reasons.extend(self.disk(server));
        }
        let since = since.map_or(Time::ZERO, |since| since.at);
        for voter in view.members.all_voters() {
            if voter != id && !view.votes.contains(&voter) {
                reasons.extend(self.no_vote(id, voter, first, since));
            }
        }
        reasons
    }

    /// Returns the reasons why one voter's vote is missing.
    fn no_vote(&self, id: ServerId, voter: ServerId, first: bool, since: Time) -> Vec<Reason> {
        let Some(server) = self.world.server(voter) else { return Vec::new() };
        let (asks, replies) = if first {
            ([MessageKind::PreVote], [MessageKind::PreVoteReply])
        } else {
            ([MessageKind::Vote], [MessageKind::VoteReply])
        };
        let (here, there) = (Place::Server(id), Place::Server(voter));
        let said = self.decided(voter, |note| {
            matches!(note, Note::RefusesVote { to, .. } | Note::WouldNotVote { to, .. } if *to == id)
                || matches!(note, Note::IgnoresCandidate { from, .. } | Note::KeepsPromise { from } if *from == id)
        });
        if let Some((note, when)) = said.filter(|(_, when)| when.at >= since) {
            let fact = match note {
                Note::RefusesVote { reason, .. } => Fact::Refused { voter, candidate: id, reason },
                Note::IgnoresCandidate { leader, .. } if leader != voter && leader != ServerId(0) => {
                    Fact::Ignored { voter, candidate: id }
                }
                note => Fact::Decided { server: voter, note },
            };
            return [fact.since(Some(when))].into();
        }
        let mut reasons = self.flights(there, here, &replies);
        if reasons.is_empty() {
            reasons = self.flights(here, there, &asks);
        }
        reasons.extend(self.out(server));
        reasons.extend(self.cut(id, voter));
        reasons.extend(self.cut(voter, id));
        if reasons.is_empty() {
            reasons.extend(self.lost(there, here, &replies, since).or_else(|| self.lost(here, there, &asks, since)));
        }
        if reasons.is_empty() {
            reasons.extend(self.disk(server));
        }
        let part = self.told_of_paxos(id, |note| matches!(note, AsksForRest { from, .. } if *from == voter));
        reasons.extend(part.filter(|part| part.since.is_some_and(|when| when.at >= since)));
        reasons
    }

    /// Returns the reasons why a follower is not a candidate: its timer is still running, and some voters would reject
    /// it.
    fn waits_to_stand(&self, server: &Server, view: &View<'_>) -> Vec<Reason> {
        let id = server.id;
        let mut reasons = Vec::new();
        if let Some(leader) = view.leader {
            // With a broken rule, a server follows the leader of another term.
            let (term, since) = match self.decided(id, |note| matches!(note, Note::Follows { .. })) {
                Some((Note::Follows { term, .. }, since)) => (term, Some(since)),
                _ => (view.term, None),
            };
            reasons.push(Fact::Follows { server: id, leader, term }.since(since));
        }
        reasons.extend(self.never_stands(id));
        reasons.extend(self.last_try(id, view.term));
        if let Some((_, due)) = server.election_timer() {
            reasons.push(Fact::TimerRuns { server: id, left: due.since(self.now()) }.alone());
        }
        // In Multi-Paxos, no voter compares logs.
        if self.world.protocol() == Protocol::MultiPaxos {
            return reasons;
        }
        let rules = &self.world.in_force().rules;
        let theirs = rules.last_told(view.last, view.term);
        let would = |voter: ServerId| {
            voter == id || self.world.server(voter).is_some_and(|other| rules.up_to_date(theirs, other.log().last()))
        };
        let behind: Vec<Reason> = (view.members.all_voters().into_iter())
            .filter(|voter| !would(*voter))
            .filter_map(|voter| self.world.server(voter))
            .map(|other| {
                let stored = |note: &Note| {
                    matches!(note, Note::Stores { .. } | Note::AppendsCommand { .. } | Note::AppendsNoop { .. })
                };
                let since = self.when_decided(other.id, stored);
                Fact::WouldRefuse { voter: other.id, candidate: id, ours: other.log().last(), theirs }.since(since)
            })
            .collect();
        if !behind.is_empty() {
            reasons.extend(behind);
            reasons.extend(self.counts(view.members, Counted::LogsBehind(id), would));
        }
        reasons
    }

    /// Returns the end of its last candidacy, if its term is still the term of that candidacy.
    fn last_try(&self, id: ServerId, term: Term) -> Vec<Reason> {
        let stood = self.decided(id, |note| matches!(note, Note::Campaigns { .. } | Note::AsksFirst { .. }));
        let Some((note, since)) = stood else { return Vec::new() };
        let of = match &note {
            Note::Campaigns { term, .. } => *term,
            Note::AsksFirst { next } => *next,
            _ => return Vec::new(),
        };
        let next = if self.world.protocol() == Protocol::Raft { 1 } else { raft_paxos::term::OWNERS };
        if Term(of.0 + next) < term {
            return Vec::new();
        }
        let ended = self.decided(id, |note| matches!(note, Note::StepsDown { .. }));
        let mut reasons: Vec<Reason> = [Fact::Decided { server: id, note }.since(Some(since))].into();
        let ended = ended.filter(|(_, when)| when.event >= since.event);
        reasons.extend(ended.map(|(note, when)| Fact::Decided { server: id, note }.since(Some(when))));
        reasons
    }
}

fn is_candidate(view: &View<'_>) -> bool {
    matches!(view.role, RoleName::Candidate | RoleName::PreCandidate)
}

/// Returns the number of the event that caused a fact.
fn when(reason: &Reason) -> u64 {
    reason.since.map_or(0, |since| since.event)
}
