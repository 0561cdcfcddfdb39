//! The reason why a candidate has not won (§5.2, §5.4.1, thesis §9.6).
//!
//! Each missing vote has an [`Obstacle`], and a [`Shortfall`] names those that cost the majority. A *fault* is an
//! obstacle that lasts until somebody repairs it, such as a crash or a cut. `view` is always the candidate's state.

use raft_core::{Envelope, Message, Note, RoleName, RuleSet, ServerId, View, VoteRefusal};
use raft_sim_engine::world::event_log::What;
use raft_sim_engine::world::network::{Flight, Parcel, Place};
use raft_sim_engine::world::node_host::Server;
use raft_sim_scenario::MessageKind;

use super::obstacle::{Obstacle, Shortfall};
use super::{Claim, Inspector, Reason};

/// The recorded end of a request for a vote or pre-vote: it was granted, refused, ignored or lost.
pub(super) struct Fate {
    candidate: ServerId,
    voter: ServerId,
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
            let cause = text!("it has not heard that {leader} leads term {term}", leader = winner.id, term);
            return Reason::new(Claim::Defeated, state, cause).see("§5.2");
        } else if deciding.rules_out_vote() {
            let claim = if deciding.is_fault() { Claim::Blocked } else { Claim::Defeated };
            Reason::new(claim, text!("{server} cannot win term {term}", server, term), cause).see("§5.2")
        } else {
            let state = text!("{server} waits for votes in term {term}", server, term);
            Reason::new(Claim::Waiting, state, cause).and(self.bad_timing().unwrap_or_default()).see("§5.2")
        };

        let reason = reason.and(self.majority_size(view.members));
        if deciding == Obstacle::NewerLog { reason.see("§5.4.1") } else { reason }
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
        self.fault(view.id, voter).or_else(|| (!self.accepts_log(view, voter)).then_some(Obstacle::NewerLog))
    }

    fn accepts_log(&self, view: &View<'_>, voter: ServerId) -> bool {
        let rules = &self.world.in_force().rules;
        // This is the end of the log as the candidate reports it, which differs only with a broken rule.
        let candidate_last = rules.last_told(view.last, view.term);
        voter == view.id
            || self.world.server(voter).is_some_and(|host| rules.up_to_date(candidate_last, host.log().last()))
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

        // A refusal comes before the faults, because a fault after it has cost no vote.
        let request = self.vote_request_in_flight(view, voter);
        let has_refused = matches!(
            fate,
            Some(Obstacle::NewerLog | Obstacle::KnowsRemoval | Obstacle::HearsLeader | Obstacle::VotedForOther)
        );
        if has_refused && request.is_none() {
            // A newer log outlasts the recorded reason, because it also costs the vote in later terms.
            return if self.accepts_log(view, voter) { fate } else { Some(Obstacle::NewerLog) };
        }
        self.lasting_refusal(view, voter).or_else(|| self.campaign_obstacle(view, host, request, fate))
    }

    /// Returns the obstacle of a voter that is reachable and accepts the candidate's log. `request` is in flight now,
    /// and `fate` is the end of the last request that arrived or was lost.
    fn campaign_obstacle(
        &self,
        view: &View<'_>,
        voter: &Server,
        request: Option<&Flight>,
        fate: Option<Obstacle>,
    ) -> Option<Obstacle> {
        // This voter has never seen the request, so what it has done since is not the reason.
        if request.is_none() && matches!(fate, Some(Obstacle::Lost | Obstacle::Missed)) {
            return fate;
        }

        // The voter would refuse now, wherever the request is.
        if voter.term() > view.term {
            return Some(Obstacle::NewerTerm);
        }
        if has_voted_for_rival(voter, view) {
            return Some(Obstacle::VotedForOther);
        }

        Some(match (request, fate) {
            (Some(request), _) => Obstacle::RequestInFlight.unless_held(request),
            // A request leaves only when the candidate's own vote is on its disk.
            (None, None) if self.world.server(view.id)?.is_writing() => Obstacle::RequestInFlight,
            // Nothing is in flight and nobody has refused, so the request or the vote must be lost.
            (None, None | Some(GRANTED)) => Obstacle::Lost,
            (None, Some(obstacle)) => obstacle,
        })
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

/// Returns true if a voter has voted for another server in a candidate's term. That does not matter for a pre-vote.
fn has_voted_for_rival(voter: &Server, candidate: &View<'_>) -> bool {
    let is_same_election = candidate.role == RoleName::Candidate && voter.term() == candidate.term;
    is_same_election && voter.voted_for().is_some_and(|chosen| chosen != candidate.id)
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
