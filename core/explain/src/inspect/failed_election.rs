//! The past elections that nobody has won, and why.

use alloc::vec::Vec;

use raft_core::{Membership, Note, RoleName, ServerId, Term};
use raft_sim_engine::world::event_log::{Trip, What};
use raft_sim_engine::world::network::{Loss, Place};
use raft_sim_engine::world::node_host::Server;
use raft_sim_scenario::MessageKind;
use raft_sim_scenario::text::Text;

use super::Inspector;
use super::candidate::fate_of_request;
use super::obstacle::Obstacle;
use crate::narration::names;

/// The number of records after the start of an election in which its messages are looked for.
const MAX_RECORDS: usize = 2_000;

/// A term without a winner.
#[derive(Clone, Copy)]
pub(super) struct FailedElection {
    pub term: Term,
    /// The place of its first candidacy.
    pub start: usize,
    /// The place of the first candidacy for a later term.
    pub end: usize,
}

impl Inspector<'_> {
    /// Returns the failed elections in order.
    pub(super) fn failed_elections(&self) -> Vec<FailedElection> {
        let mut failed: Vec<FailedElection> = Vec::new();
        let mut newest = Term(0);
        let mut open = None;
        for (place, record) in self.records.iter().enumerate() {
            match record.what {
                What::Decided(_, Note::Campaigns { term, .. }) if term > newest => {
                    failed.extend(open.map(|start| FailedElection { term: newest, start, end: place }));
                    newest = term;
                    open = Some(place);
                }
                What::Decided(_, Note::Leads { term, .. }) if term == newest => open = None,
                What::Decided(_, Note::Leads { term, .. }) => failed.retain(|it| it.term != term),
                // A term of which a message was sent before its first stored candidacy may have had a winner.
                What::Arrived(trip) if open.is_none() => newest = newest.max(trip.gist.term()),
                _ => {}
            }
        }
        // Delayed votes can still elect a candidate of an old term.
        for view in self.world.servers().iter().filter_map(Server::view).filter(|it| it.role == RoleName::Candidate) {
            if self.missing_votes(&view).is_none_or(|it| it.deciding > Obstacle::Lost) {
                failed.retain(|it| it.term != view.term);
            }
        }
        failed
    }

    /// Says what has stopped the candidate that came closest, as a clause.
    pub(super) fn failure(&self, election: FailedElection) -> Text {
        let records = self.records[election.start..].iter().take(MAX_RECORDS);
        let candidates = Vec::from_iter(records.filter_map(|record| match record.what {
            What::Decided(server, Note::Campaigns { term, .. }) if term == election.term => Some(server),
            _ => None,
        }));
        match candidates.iter().map(|server| (self.defeat(*server, election), *server)).max() {
            Some((Obstacle::VotedForOther, _)) if candidates.len() > 1 => {
                text!("{candidates} split the vote", candidates = names(&candidates))
            }
            Some((Obstacle::Down, server)) => text!("{server} reached no majority", server),
            Some((Obstacle::NewerLog, server)) => text!("the log of {server} was too old", server),
            Some((Obstacle::KnowsRemoval, server)) => text!("{server} was no longer a voter", server),
            Some((Obstacle::HearsLeader, _)) => text!("voters still trusted a leader"),
            Some((Obstacle::Lost, _)) => text!("the network lost vote requests or votes"),
            _ => text!("too few votes arrived in time"),
        }
    }

    /// Returns the obstacle that has cost a candidate its majority. Any unreachable voter is [`Obstacle::Down`].
    fn defeat(&self, candidate: ServerId, election: FailedElection) -> Obstacle {
        let is_of_election = |trip: &Trip, kind| trip.kind == kind && trip.gist.term() == election.term;
        let here = Place::Server(candidate);
        let mut fates: Vec<(ServerId, Obstacle)> = Vec::new();
        for (place, record) in self.records.iter().enumerate().skip(election.start).take(MAX_RECORDS) {
            let (trip, obstacle) = match (&record.what, fate_of_request(&record.what)) {
                (What::Lost(trip, Loss::Cut | Loss::Down) | What::Waits(trip), _) => (Some(trip), Obstacle::Down),
                (What::Lost(trip, _), _) => (Some(trip), Obstacle::Lost),
                (_, Some((.., obstacle))) => (self.trigger(place), obstacle),
                _ => continue,
            };
            let voter = match trip {
                Some(trip) if trip.from == here && is_of_election(trip, MessageKind::Vote) => trip.to.server(),
                Some(trip) if trip.to == here && is_of_election(trip, MessageKind::VoteReply) => trip.from.server(),
                _ => None,
            };
            fates.extend(voter.map(|voter| (voter, obstacle)));
        }
        let pending = self.flights.iter().filter(|it| it.from == here && is_of_election(&it.trip(), MessageKind::Vote));
        fates.extend(pending.filter_map(|it| Some((it.to.server()?, Obstacle::RequestInFlight))));
        // The configuration of that time is gone, but the candidate has asked each of its voters.
        let fate = |voter| fates.iter().filter(|(id, _)| *id == voter).map(|(_, obstacle)| *obstacle).min();
        let voters = self.world.ids().filter(|id| *id == candidate || fate(*id).is_some()).collect();
        let members = Membership { voters, ..Membership::default() };
        self.shortfall(candidate, &members, &fate).map_or(Obstacle::RequestInFlight, |it| it.deciding)
    }
}
