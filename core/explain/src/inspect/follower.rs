//! The reason why a server follows, or knows no leader (§5.1, §5.2).
//!
//! A follower can be wrong about the cluster. Its reason compares its own `View` with the world, and names the first
//! difference. A fault that still blocks it comes next, and then its last *setback*: a crash, a step-down or a lost
//! election. `bystander.rs` says why another server has won.

use raft_core::{Note, ServerId, StepDown, Term, View};
use raft_sim_engine::world::event_log::What;
use raft_sim_engine::world::node_host::Server;
use raft_sim_scenario::text::Text;

use super::reason::{joined, sentence};
use super::server::has_not_heard_of;
use super::succession::began_election;
use super::{Claim, Inspector, Reason};

impl Inspector<'_> {
    pub(super) fn follower(&self, host: &Server, view: &View<'_>) -> Reason {
        let server = view.id;
        let reason = match view.leader.and_then(|leader| self.world.server(leader)) {
            None => self.without_leader(view),
            Some(leading) => self.out_of_touch(view, leading).unwrap_or_else(|| self.in_touch(host, view, leading)),
        };

        if view.members.listens(server) {
            reason.leaving_room().and(text!("{server} is a learner, not a voter.", server)).see("thesis §4.2.1")
        } else if self.never_leads(server) {
            reason
                .leaving_room()
                .and(text!("{server} starts no elections, because of its setting never-leads.", server))
        } else {
            reason
        }
    }

    /// Returns a reason if a follower's leader is superseded, out of reach, or no leader any more.
    fn out_of_touch(&self, view: &View<'_>, leading: &Server) -> Option<Reason> {
        let server = view.id;
        let leader = leading.id;
        let state = text!("{server} still follows {leader}", server, leader);
        let isolation =
            self.isolation(view).map(|cause| text!("{server} cannot win an election: {cause}.", server, cause));

        if let Some(newest) = self.world.leading().filter(|newest| newest.term() > view.term) {
            let effect = has_not_heard_of(newest);
            let cause = match self.silence(server, newest.id) {
                Some(cause) => text!("{effect}, because {cause}", effect, cause),
                None => effect,
            };
            let more = isolation.unwrap_or_else(|| self.election_cause(newest.term()));
            return Some(Reason::new(Claim::Waiting, state, cause).and(more).see("§5.1"));
        }
        if let Some(cause) = self.silence(server, leader) {
            let state = text!("{server} still follows {leader}, but gets no new heartbeats", server, leader);
            let timer = text!("A follower notices this only when its election timer expires.");
            return Some(
                Reason::new(Claim::Blocked, state, cause).and(isolation.unwrap_or_default()).and(timer).see("§5.2"),
            );
        }
        if leading.leads() {
            return None;
        }

        let cause = text!("it has not heard that {leader} no longer leads", leader);
        let more = isolation.unwrap_or_else(|| self.end_of_leadership(view.term.next()));
        Some(Reason::new(Claim::Waiting, state, cause).and(more).see("§5.2"))
    }

    /// Explains a follower that hears its leader.
    fn in_touch(&self, host: &Server, view: &View<'_>, leading: &Server) -> Reason {
        let View { id: server, term, .. } = *view;
        let leader = leading.id;
        let lag = self.lag(host, leading);

        let lost_majority = leading.view().and_then(|leader| self.lost_majority(&leader));
        let fault = match (lost_majority, self.fault(server, leader)) {
            (Some(lost), _) => text!("{leader} cannot commit new writes: {cause}.", leader, cause = lost.cause),
            // The reason for a lag names this fault itself.
            (None, Some(fault)) if lag.is_none() => sentence(fault.clause(server, &[leader])),
            (None, _) => Text::default(),
        };

        let first = text!("{server} follows {leader}, the leader of term {term}.", server, leader, term);
        lag.unwrap_or_else(|| Reason::plain(first).see("§5.2")).and(fault).and(self.background(server, term))
    }

    /// Explains a follower that knows no leader of its term.
    fn without_leader(&self, view: &View<'_>) -> Reason {
        let View { id: server, term, .. } = *view;
        let leading = self.world.leading();
        let newest_term = self.world.servers().iter().map(Server::term).max().unwrap_or(term);
        let next_leaders_term = leading.map_or(newest_term.next(), Server::term);

        let last_change = self.last_record(&|what| match what {
            What::Restarted(id) | What::Decided(id, Note::StepsDown { .. } | Note::AdoptsTerm { .. }) => *id == server,
            _ => false,
        });
        let step_down = last_change.and_then(|record_index| self.step_down(record_index));
        if let Some(blocked) = self.kept_from_leader(view) {
            return blocked.and(step_down.map(|reason| reason.first).unwrap_or_default());
        }
        if let Some(reason) = step_down {
            return reason.and(self.timing_remark(view));
        }

        let state = text!("{server} knows no leader", server);
        if last_change.is_some_and(|record_index| self.records[record_index].what == What::Restarted(server)) {
            let cause = text!("it has restarted, and has not heard from a current leader since");
            let loss = last_change.and_then(|restart| self.loss_in_crash(server, restart));
            let reason = Reason::new(Claim::Waiting, state, cause).see("§5.2");
            return reason.and(loss.unwrap_or_default()).and(self.timing_remark(view));
        }

        let cause = match (view.voted_for, leading.filter(|leader| leader.term() >= term)) {
            (_, Some(leader)) => has_not_heard_of(leader),
            (Some(candidate), None) if candidate != server => {
                text!("it has voted for {candidate} in term {term}, and has heard of no winner", candidate, term)
            }
            _ if term.0 == 0 => text!("it has heard of no election, and has started none"),
            _ => text!("it has moved on to term {term}, and has heard of no winner", term),
        };
        let background = match leading {
            Some(leader) if leader.term() < term => self.campaign_cause(term),
            None if let Some(cause) = self.abandoned_election() => sentence(cause),
            _ => self.background(server, next_leaders_term),
        };
        Reason::new(Claim::Waiting, state, cause).and(self.timing_remark(view)).and(background).see("§5.2")
    }

    /// Returns a reason if a lasting fault leaves a follower without a leader.
    fn kept_from_leader(&self, view: &View<'_>) -> Option<Reason> {
        let server = view.id;
        if let Some(cause) = self.isolation(view) {
            let state = text!("{server} knows no leader, and cannot win an election", server);
            return Some(Reason::new(Claim::Blocked, state, cause).and(self.majority_of(view)).see("§5.2"));
        }

        match self.world.leader() {
            Some(leader) => {
                let state = text!("{server} does not hear the leader {leader}", server, leader);
                Some(Reason::new(Claim::Blocked, state, self.silence(server, leader)?).see("§5.2"))
            }
            None => {
                let state = text!("{server} knows no leader, and no server can win an election", server);
                Some(self.nobody_can_win()?.explaining(state))
            }
        }
    }

    /// Returns the sentences about what led to a server not leading a term: its last setback, and the cause of the
    /// election. A setback from before the previous leadership is only history.
    fn background(&self, server: ServerId, term: Term) -> Text {
        let setback = self.last_record(&|what| match what {
            What::Restarted(id) | What::Decided(id, Note::StepsDown { led: true, .. } | Note::Campaigns { .. }) => {
                *id == server
            }
            _ => false,
        });
        let since = self.leadership_before(term).map_or(0, |previous| previous.start);
        // A learner gets a sentence of its own.
        let is_voter = self.world.server(server).and_then(Server::view).is_some_and(|view| view.members.votes(server));
        let outcome = match is_voter {
            true => self.failed_transfer(server, term).or_else(|| self.why_another_won(server, term)),
            false => None,
        };
        let cause = self.election_cause(term);
        let Some(setback) = setback.filter(|setback| *setback >= since) else {
            return self
                .failed_pre_vote(server, term)
                .unwrap_or_else(|| Text::sentences([outcome.unwrap_or_default(), cause]));
        };

        match self.records[setback].what {
            What::Restarted(_) => match (self.loss_in_crash(server, setback), outcome) {
                (Some(loss), outcome) => joined(&loss, &outcome.unwrap_or_default()),
                (None, Some(outcome)) => Text::sentences([outcome, cause]),
                (None, None) => text!("{server} crashed, and restarted as a follower.", server),
            },
            What::Decided(_, Note::Campaigns { term: lost_term, .. }) => {
                Text::sentences([self.lost_election(server, lost_term, setback), outcome.unwrap_or_default(), cause])
            }
            _ => self.step_down(setback).map(|reason| reason.text()).unwrap_or_default(),
        }
    }

    /// Returns sentences if the crash before a restart has cost a server its leadership or data on its disk.
    fn loss_in_crash(&self, server: ServerId, restart: usize) -> Option<Text> {
        let is_crash = |what: &What| matches!(what, What::Crashed(id, _) if *id == server);
        let crash = self.records[..restart].iter().rposition(|record| is_crash(&record.what))?;
        let leadership = self.newest_leadership(crash, &|leadership| leadership.leader == server);

        let office = leadership.filter(|leadership| self.end_of_office(*leadership) == Some(crash)).map(|leadership| {
            let term = leadership.term;
            text!("{server} led term {term} until it crashed, and every server restarts as a follower.", server, term)
        });
        let damage =
            self.disk_damage(server, restart).map(|damage| text!("While {server} was down, {damage}.", server, damage));
        Some(Text::sentences(office.into_iter().chain(damage))).filter(|sentences| !sentences.is_empty())
    }

    /// Returns a reason if a record is the step-down of a leader.
    pub(super) fn step_down(&self, record_index: usize) -> Option<Reason> {
        let What::Decided(server, Note::StepsDown { reason, led: true }) = self.records[record_index].what else {
            return None;
        };

        let departure = Reason::plain(sentence(self.departure(server, record_index)));
        Some(match reason {
            StepDown::LostQuorum { .. } => departure.see("thesis §6.2"),
            StepDown::Removed => departure.see("§6"),
            StepDown::HigherTerm { .. } | StepDown::LostTo { .. } => {
                let leadership = self.newest_leadership(record_index, &|leadership| leadership.leader == server);
                let challenge = leadership.and_then(|leadership| self.challenge(leadership));
                departure.and(challenge.map(began_election).unwrap_or_default()).see("§5.1")
            }
        })
    }
}
