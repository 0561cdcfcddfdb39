//! The reason why a candidate has not won (§5.2, §5.4.1, thesis §9.6).

use raft_core::{Envelope, Message, Note, RoleName, RuleSet, ServerId, View, VoteRefusal};
use raft_sim_engine::world::event_log::What;
use raft_sim_engine::world::network::{Flight, Loss, Parcel, Place};
use raft_sim_scenario::MessageKind;

use super::obstacle::{Obstacle, Shortfall};
use super::{Claim, Inspector, Reason};

impl Inspector<'_> {
    pub(super) fn candidate(&self, view: &View<'_>) -> Reason {
        let View { id: server, term, .. } = *view;
        let Some(Shortfall { deciding, cause }) = self.missing_votes(view) else {
            // A broken rule counts the votes in another way.
            return Reason::plain(text!("{server} is a candidate in term {term}.", server, term)).see("§5.2");
        };
        let is_defeated = deciding <= Obstacle::Lost;
        let reason = match self.world.leading().filter(|it| it.term() == term && !deciding.is_fault()) {
            _ if view.role == RoleName::PreCandidate => {
                let state = text!("{server} lacks the pre-votes for an election", server);
                Reason::new(deciding.claim(), state, cause).see("thesis §9.6")
            }
            Some(winner) => {
                let state = text!("{server} has lost, but is still a candidate", server);
                let cause = text!("it has not heard that {leader} leads term {term}", leader = winner.id, term);
                return Reason::new(Claim::Defeated, state, cause).see("§5.2");
            }
            None if is_defeated => {
                let claim = if deciding.is_fault() { Claim::Blocked } else { Claim::Defeated };
                Reason::new(claim, text!("{server} cannot win term {term}", server, term), cause).see("§5.2")
            }
            None => {
                let state = text!("{server} waits for votes in term {term}", server, term);
                Reason::new(Claim::Waiting, state, cause).and(self.bad_timing().unwrap_or_default()).see("§5.2")
            }
        };
        let reason = reason.and(self.majority_size(view.members));
        if deciding == Obstacle::NewerLog { reason.see("§5.4.1") } else { reason }
    }

    pub(super) fn missing_votes(&self, view: &View<'_>) -> Option<Shortfall> {
        let start = self.last_decision(view.id, &|it| matches!(it, Note::Campaigns { .. } | Note::AsksFirst { .. }));
        let start = start.map_or(0, |(place, _)| place);
        self.shortfall(view.id, view.members, &|voter| self.missing_vote(view, voter, start))
    }

    /// Returns what keeps a voter from electing a server in any term.
    pub(super) fn lasting_refusal(&self, view: &View<'_>, voter: ServerId) -> Option<Obstacle> {
        self.fault(view.id, voter).or_else(|| (!self.accepts_log(view, voter)).then_some(Obstacle::NewerLog))
    }

    fn accepts_log(&self, view: &View<'_>, voter: ServerId) -> bool {
        let rules = &self.world.in_force().rules;
        let told = rules.last_told(view.last, view.term);
        voter == view.id || self.world.server(voter).is_some_and(|it| rules.up_to_date(told, it.log().last()))
    }

    /// Returns the reason why a candidate has not counted a vote. Its campaign began at the place `start`.
    fn missing_vote(&self, view: &View<'_>, voter: ServerId, start: usize) -> Option<Obstacle> {
        if view.votes.contains(&voter) {
            return None;
        }
        if voter == view.id {
            return Some(Obstacle::Disk);
        }
        let (here, there) = (Place::Server(view.id), Place::Server(voter));
        if let Some(reply) = self.flight(there, here, &|flight| is_grant(flight, view)) {
            return Some(Obstacle::ReplyInFlight.unless_held(reply));
        }
        let Some(host) = self.world.server(voter) else { return Some(Obstacle::Down) };
        let is_election = view.role == RoleName::Candidate;
        let answer = self.answer_of(view.id, voter, start);
        let can_reply = matches!(self.fault(view.id, voter), None | Some(Obstacle::CutThere));
        if answer == Some(Obstacle::Disk) && host.is_writing() && can_reply {
            return answer;
        }
        let vote = if is_election && host.term() == view.term { host.voted_for() } else { None };
        let kind = if is_election { MessageKind::Vote } else { MessageKind::PreVote };
        let request = self.flight(here, there, &|it| it.kind() == kind && it.trip().gist.term() == view.term);
        // A fault after the voter's refusal has cost no vote.
        if let (
            None,
            Some(Obstacle::NewerLog | Obstacle::KnowsRemoval | Obstacle::HearsLeader | Obstacle::VotedForOther),
        ) = (request, answer)
        {
            return if self.accepts_log(view, voter) { answer } else { Some(Obstacle::NewerLog) };
        }
        self.lasting_refusal(view, voter).or(Some(match (request, answer) {
            // This voter has never seen the request, so what it has done since is not the reason.
            (None, Some(obstacle @ (Obstacle::Lost | Obstacle::Missed))) => obstacle,
            _ if host.term() > view.term => Obstacle::NewerTerm,
            _ if vote.is_some_and(|it| it != view.id) => Obstacle::VotedForOther,
            (Some(request), _) => Obstacle::RequestInFlight.unless_held(request),
            // A request leaves only when the candidate's own vote is on its disk.
            (None, None) if self.world.server(view.id)?.is_writing() => Obstacle::RequestInFlight,
            (None, None | Some(Obstacle::Disk)) => Obstacle::Lost,
            (None, Some(obstacle)) => obstacle,
        }))
    }

    /// Returns the last recorded fate of a request since a place. A granted vote is [`Obstacle::Disk`].
    fn answer_of(&self, candidate: ServerId, voter: ServerId, start: usize) -> Option<Obstacle> {
        (start..self.records.len()).rev().find_map(|place| {
            let (asker, asked, obstacle) = fate_of_request(&self.records[place].what)?;
            ((asker, asked) == (candidate, voter)).then_some(obstacle)
        })
    }
}

/// Returns the candidate, the voter and the obstacle if an event decides a request for a vote or pre-vote.
pub(super) fn fate_of_request(what: &What) -> Option<(ServerId, ServerId, Obstacle)> {
    Some(match *what {
        What::Decided(voter, Note::GrantsVote { to, .. } | Note::WouldVote { to, .. }) => (to, voter, Obstacle::Disk),
        What::Decided(voter, Note::IgnoresCandidate { from, .. } | Note::KeepsPromise { from }) => {
            (from, voter, Obstacle::HearsLeader)
        }
        What::Decided(voter, Note::RefusesVote { to, reason } | Note::WouldNotVote { to, reason }) => {
            let obstacle = match reason {
                VoteRefusal::StaleTerm { .. } => Obstacle::NewerTerm,
                VoteRefusal::AlreadyVoted { .. } => Obstacle::VotedForOther,
                VoteRefusal::HearsLeader { .. } => Obstacle::HearsLeader,
                VoteRefusal::Removed { .. } => Obstacle::KnowsRemoval,
                VoteRefusal::LogBehind { .. } => Obstacle::NewerLog,
            };
            (to, voter, obstacle)
        }
        What::Lost(trip, loss) if matches!(trip.kind, MessageKind::Vote | MessageKind::PreVote) => {
            let obstacle = if matches!(loss, Loss::Cut | Loss::Down) { Obstacle::Missed } else { Obstacle::Lost };
            (trip.from.server()?, trip.to.server()?, obstacle)
        }
        _ => return None,
    })
}

/// Returns true if a candidate would count this message.
fn is_grant(flight: &Flight, candidate: &View<'_>) -> bool {
    let Parcel::Raft(Envelope { term, message, .. }) = &flight.parcel else { return false };
    match (message, candidate.role) {
        (Message::RequestVoteReply { refused: None }, RoleName::Candidate) => *term == candidate.term,
        (Message::PreVoteReply { next, refused: None }, RoleName::PreCandidate) => *next == candidate.term.next(),
        _ => false,
    }
}
