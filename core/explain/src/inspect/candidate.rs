//! The reason why a candidate has not won (§5.2, §5.4.1, thesis §9.6).
//!
//! Each missing vote has an [`Obstacle`], and a [`Shortfall`] names those that cost the majority. A *fault* is an
//! obstacle that lasts until somebody repairs it, such as a crash or a cut. `view` is always the candidate's state.

use raft_core::{Envelope, Message, Note, RoleName, ServerId, StepDown, Time, View, VoteRefusal};
use raft_sim_engine::world::event_log::{Trip, What};
use raft_sim_engine::world::network::{Flight, Parcel, Place};
use raft_sim_engine::world::node_host::Server;
use raft_sim_scenario::MessageKind;
use raft_sim_scenario::text::Text;

use super::obstacle::{Obstacle, Shortfall};
use super::server::has_not_heard_of;
use super::{Claim, Inspector, Reason};
use crate::facts::links::loss_in_flight;
use crate::facts::votes::{accepts_log, vote_in};

/// The recorded end of a request for a vote or pre-vote: it was granted, refused, ignored or lost.
pub(super) struct Fate {
    pub candidate: ServerId,
    pub voter: ServerId,
    pub obstacle: Obstacle,
}

/// The obstacle of a granted request: only the voter's disk can still delay the reply.
const GRANTED: Obstacle = Obstacle::Disk;

impl Inspector<'_> {
    pub(super) fn candidate(&self, view: &View<'_>) -> Reason {
        let View { id: server, term, .. } = *view;
        let Some(Shortfall { deciding, cause }) = self.missing_votes(view) else {
            // A broken rule counts the votes in another way.
            return Reason::plain(text!("{server} is a candidate in term {term}.", server, term)).see("§5.2");
        };

        let reason = if view.role == RoleName::PreCandidate {
            let state = text!("{server} lacks the pre-votes for an election", server);
            Reason::new(deciding.claim(), state, cause).see("thesis §9.6")
        } else if !deciding.is_fault()
            && let Some(winner) = self.world.leading().filter(|leader| leader.term() == term)
        {
            let state = text!("{server} has lost, but is still a candidate", server);
            let reason = Reason::new(Claim::Defeated, state, has_not_heard_of(winner));
            return reason.and(self.behind_candidacy(view)).see("§5.2");
        } else if deciding.rules_out_vote() {
            let claim = if deciding.is_fault() { Claim::Blocked } else { Claim::Defeated };
            Reason::new(claim, text!("{server} cannot win term {term}", server, term), cause).see("§5.2")
        } else {
            let state = text!("{server} waits for votes in term {term}", server, term);
            Reason::new(Claim::Waiting, state, cause).see("§5.2")
        };

        // These voters are not those that the reader sees, so no other remark matters as much.
        if let Some(voters) = self.outdated_voters(view) {
            let background = if deciding.is_fault() { Text::default() } else { self.behind_candidacy(view) };
            return reason.and(voters).and(background).see("§6");
        }

        let reason = match deciding {
            _ if deciding.is_fault() => reason.and(self.quorum_loss(server).unwrap_or_default()),
            Obstacle::NewerLog => {
                let loss = self.loss_of(server, view.last.index.next());
                let loss = loss.map(|cause| text!("{server} is behind because {cause}.", server, cause));
                reason.and(self.behind_candidacy(view)).and(loss.unwrap_or_default()).see("§5.4.1")
            }
            Obstacle::HearsLeader => reason.and(self.behind_candidacy(view)).see("thesis §4.2.3"),
            _ => reason.and(self.behind_candidacy(view)),
        };
        reason.and(self.majority_size(view.members))
    }

    /// Returns the sentences about the fault that outlasts a candidacy, or else about what led to it.
    fn behind_candidacy(&self, view: &View<'_>) -> Text {
        let server = view.id;
        if let Some(fact) = self.isolation(view) {
            return text!("Besides, {fact}.", fact);
        }
        if let Some(leader) = self.world.leader()
            && let Some(cause) = self.silence(server, leader)
        {
            let state = text!("{server} does not hear the leader {leader}", server, leader);
            return text!("{state}: {cause}.", state, cause);
        }

        let term = if view.role == RoleName::PreCandidate { view.term.next() } else { view.term };
        Text::sentences([self.timing_remark(view), self.campaign_cause(term)])
    }

    /// Returns a sentence if CheckQuorum has ended a server's leadership, and it has followed no leader since.
    fn quorum_loss(&self, server: ServerId) -> Option<Text> {
        let is_change =
            |note: &Note| matches!(note, Note::StepsDown { led: true, .. } | Note::Follows { .. } | Note::Leads { .. });
        let (_, change) = self.last_decision(server, &is_change)?;
        matches!(change, Note::StepsDown { reason: StepDown::LostQuorum { .. }, .. })
            .then(|| text!("{server} led until CheckQuorum made it step down.", server))
    }

    pub(super) fn missing_votes(&self, view: &View<'_>) -> Option<Shortfall> {
        let start =
            self.last_decision(view.id, &|note| matches!(note, Note::Campaigns { .. } | Note::AsksFirst { .. }));
        let start = start.map_or(0, |(record_index, _)| record_index);
        self.shortfall(view.id, view.members, &|voter| self.missing_vote(view, voter, start))
    }

    /// Returns true if the votes that a candidate has or may still get are a majority.
    pub(super) fn can_still_win(&self, view: &View<'_>) -> bool {
        self.missing_votes(view).is_none_or(|shortfall| !shortfall.deciding.rules_out_vote())
    }

    /// Returns what keeps a voter from electing a server in any term.
    pub(super) fn lasting_refusal(&self, view: &View<'_>, voter: ServerId) -> Option<Obstacle> {
        self.fault(view.id, voter).or_else(|| (!accepts_log(self.world, voter, view.id)).then_some(Obstacle::NewerLog))
    }

    /// Returns the reason why a candidate has not counted a vote. Its campaign began at the record `start`.
    ///
    /// The first stage that applies decides: a granted vote on its way, a recorded refusal, an obstacle in any term,
    /// and an obstacle in this campaign. `fate` is what the records say; all else is the present state.
    fn missing_vote(&self, view: &View<'_>, voter: ServerId, start: usize) -> Option<Obstacle> {
        if view.votes.contains(&voter) {
            return None;
        }
        if voter == view.id {
            // A candidate counts its own vote only when that is on its disk.
            return Some(Obstacle::Disk);
        }

        // A granted vote may be on its way back, or wait for the voter's disk.
        if let Some(reply) = self.flight(Place::Server(voter), Place::Server(view.id), &|flight| is_grant(flight, view))
        {
            return Some(Obstacle::ReplyInFlight.unless_held(reply));
        }
        let Some(host) = self.world.server(voter) else { return Some(Obstacle::Down) };
        let fate = self.last_fate(view.id, voter, start);
        // `CutThere` blocks only the way to the voter, which a granted request has already passed.
        let can_reply = matches!(self.fault(view.id, voter), None | Some(Obstacle::CutThere));
        if fate == Some(GRANTED) && host.is_writing() && can_reply {
            return Some(Obstacle::Disk);
        }

        // A fault after a refusal has cost no vote, but an older one would have cost it anyway.
        let has_older_fault = !can_reply && self.are_faults_older_than(start);
        let request = self.vote_request_in_flight(view, voter);
        let has_refused = matches!(
            fate,
            Some(Obstacle::NewerLog | Obstacle::KnowsRemoval | Obstacle::HearsLeader | Obstacle::VotedForOther)
        );
        if has_refused && request.is_none() && !has_older_fault {
            // A newer log outlasts the recorded reason, because it also costs the vote in later terms.
            return if accepts_log(self.world, voter, view.id) { fate } else { Some(Obstacle::NewerLog) };
        }
        self.lasting_refusal(view, voter).or_else(|| self.campaign_obstacle(view, host, request, fate, start))
    }

    /// Returns the obstacle of a voter that is reachable and accepts the candidate's log. `request` is in flight now,
    /// and `fate` is the end of the last request that arrived or was lost.
    fn campaign_obstacle(
        &self,
        view: &View<'_>,
        voter: &Server,
        request: Option<&Flight>,
        fate: Option<Obstacle>,
        start: usize,
    ) -> Option<Obstacle> {
        // This voter has never seen the request, so what it has done since is not the reason.
        if request.is_none() && matches!(fate, Some(Obstacle::Lost | Obstacle::Missed)) {
            return fate;
        }

        // The voter would refuse now, wherever the request is.
        if voter.term() > view.term {
            return Some(Obstacle::NewerTerm);
        }
        let has_voted_for_rival = vote_in(self.world, voter.id, view.term).is_some_and(|chosen| chosen != view.id);
        if has_voted_for_rival && view.role == RoleName::Candidate {
            return Some(Obstacle::VotedForOther);
        }

        Some(match (request, fate) {
            (Some(request), _) => Obstacle::RequestInFlight.unless_held(request),
            (None, None) if self.world.server(view.id)?.is_writing() && view.role == RoleName::Candidate => {
                Obstacle::OwnDisk
            }
            (None, None | Some(GRANTED)) => self.unanswered(view.id, voter, start),
            (None, Some(obstacle)) => obstacle,
        })
    }

    /// Returns the reason why a voter has neither refused nor has a message on its way, since the record `start`.
    fn unanswered(&self, candidate: ServerId, voter: &Server, start: usize) -> Obstacle {
        let there = (Place::Server(candidate), Place::Server(voter.id));
        let is_request = |trip: &Trip| {
            (trip.from, trip.to) == there && matches!(trip.kind, MessageKind::Vote | MessageKind::PreVote)
        };
        let is_reply = |trip: &Trip| {
            (trip.to, trip.from) == there && matches!(trip.kind, MessageKind::VoteReply | MessageKind::PreVoteReply)
        };

        let began = self.records.get(start).map_or(Time::ZERO, |record| record.at);
        let is_own = |trip: &Trip| trip.sent >= began && (is_request(trip) || is_reply(trip));
        let events = self.records[start..].iter().map(|record| &record.what);
        let recorded_loss = events.clone().rev().find_map(|what| match what {
            What::Lost(trip, loss) if is_own(trip) => Some(*loss),
            _ => None,
        });
        let own_flights = self.flights.iter().filter(|flight| is_own(&flight.trip()));
        if let Some(loss) = own_flights.filter_map(|flight| loss_in_flight(self.world, flight)).next().or(recorded_loss)
        {
            return Obstacle::of_loss(loss);
        }

        let is_arrival = |what: &&What| match what {
            What::Arrived(trip) | What::Waits(trip) | What::WaitsForDisk(trip) => is_request(trip),
            _ => false,
        };
        let mut since_arrival = events.skip_while(|what| !is_arrival(what));
        if since_arrival.any(|what| matches!(what, What::Crashed(id, _) if *id == voter.id)) {
            Obstacle::CrashedFirst
        } else if voter.view().is_some_and(|view| !view.members.votes(voter.id)) {
            Obstacle::UnawareVoter
        } else {
            Obstacle::Silent
        }
    }

    fn vote_request_in_flight(&self, view: &View<'_>, voter: ServerId) -> Option<&Flight> {
        let kind = if view.role == RoleName::Candidate { MessageKind::Vote } else { MessageKind::PreVote };
        let is_request = |flight: &Flight| flight.kind() == kind && flight.trip().gist.term() == view.term;
        self.flight(Place::Server(view.id), Place::Server(voter), &is_request)
    }

    /// Returns the last fate of a candidate's requests to a voter, from the record `start` on.
    fn last_fate(&self, candidate: ServerId, voter: ServerId, start: usize) -> Option<Obstacle> {
        let mut fates = self.records[start..].iter().filter_map(|record| fate_of_request(&record.what));
        fates.rfind(|fate| fate.candidate == candidate && fate.voter == voter).map(|fate| fate.obstacle)
    }
}

/// Returns the fate of a request if this event decides one.
pub(super) fn fate_of_request(what: &What) -> Option<Fate> {
    Some(match *what {
        What::Decided(voter, Note::GrantsVote { to, .. } | Note::WouldVote { to, .. }) => {
            Fate { candidate: to, voter, obstacle: GRANTED }
        }
        What::Decided(voter, Note::IgnoresCandidate { from, .. } | Note::KeepsPromise { from }) => {
            Fate { candidate: from, voter, obstacle: Obstacle::HearsLeader }
        }
        What::Decided(voter, Note::RefusesVote { to, reason } | Note::WouldNotVote { to, reason }) => {
            let obstacle = match reason {
                VoteRefusal::StaleTerm { .. } => Obstacle::NewerTerm,
                VoteRefusal::AlreadyVoted { .. } => Obstacle::VotedForOther,
                VoteRefusal::HearsLeader { .. } => Obstacle::HearsLeader,
                VoteRefusal::Removed { .. } => Obstacle::KnowsRemoval,
                VoteRefusal::LogBehind { .. } => Obstacle::NewerLog,
            };
            Fate { candidate: to, voter, obstacle }
        }
        What::Lost(trip, loss) if matches!(trip.kind, MessageKind::Vote | MessageKind::PreVote) => {
            Fate { candidate: trip.from.server()?, voter: trip.to.server()?, obstacle: Obstacle::of_loss(loss) }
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
