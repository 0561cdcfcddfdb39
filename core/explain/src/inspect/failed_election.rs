//! The past elections that nobody has won, and why.
//!
//! [`Obstacle`] is ordered from the most lasting to the most fleeting. So the minimum is the worst that happened to a
//! vote, and the maximum belongs to the candidate that came closest.

use alloc::vec::Vec;
use core::ops::Range;

use raft_core::{Index, Membership, Note, RoleName, ServerId, Term, Time};
use raft_sim_engine::world::event_log::{Trip, What};
use raft_sim_engine::world::network::Place;
use raft_sim_engine::world::node_host::Server;
use raft_sim_scenario::MessageKind;
use raft_sim_scenario::text::Text;

use super::Inspector;
use super::candidate::fate_of_request;
use super::obstacle::{Obstacle, Shortfall, both};
use crate::narration::{duration, names};

/// The number of records after the start of an election in which its messages are looked for.
const MAX_RECORDS: usize = 2_000;

/// The number of elections whose causes are compared.
const MAX_COMPARED_ELECTIONS: usize = 64;

/// A term without a winner.
#[derive(Clone, Copy)]
pub(super) struct FailedElection {
    pub term: Term,
    /// The index of the record of its first candidacy.
    pub start: usize,
    /// The index of the record of the first candidacy for a later term.
    pub end: usize,
}

impl Inspector<'_> {
    /// Returns the failed elections in order.
    pub(super) fn failed_elections(&self) -> Vec<FailedElection> {
        let mut failed: Vec<FailedElection> = Vec::new();
        let mut newest = Term(0);
        // The first candidacy of the newest term, while that term has no winner.
        let mut undecided_since = None;

        for (record_index, record) in self.records.iter().enumerate() {
            match record.what {
                What::Decided(_, Note::Campaigns { term, .. }) if term > newest => {
                    if let Some(start) = undecided_since {
                        failed.push(FailedElection { term: newest, start, end: record_index });
                    }
                    newest = term;
                    undecided_since = Some(record_index);
                }
                What::Decided(_, Note::Leads { term, .. }) if term == newest => undecided_since = None,
                What::Decided(_, Note::Leads { term, .. }) => failed.retain(|election| election.term != term),
                // The stored records can begin after an election. A term that first appears in a message may have had a
                // winner, so its later candidacies do not count.
                What::Arrived(trip) if undecided_since.is_none() => newest = newest.max(trip.gist.term()),
                _ => {}
            }
        }

        // Delayed votes can still elect a candidate of an old term.
        for view in self.world.servers().iter().filter_map(Server::view) {
            if view.role == RoleName::Candidate && self.can_still_win(&view) {
                failed.retain(|election| election.term != view.term);
            }
        }
        failed
    }

    /// Says what has stopped the candidate that came closest, as a clause.
    pub(super) fn failure(&self, election: FailedElection) -> Text {
        self.closest_defeat(election).cause
    }

    /// Returns an election with the obstacle that has stopped the latest elections for the longest time, and this time.
    pub(super) fn longest_failure(&self, elections: &[FailedElection]) -> Option<(FailedElection, Time)> {
        let latest = &elections[elections.len().saturating_sub(MAX_COMPARED_ELECTIONS)..];
        let obstacles = Vec::from_iter(latest.iter().map(|election| self.closest_defeat(*election).deciding));
        let duration = |election: &FailedElection| self.records[election.end].at.since(self.records[election.start].at);

        let of_obstacle = |obstacle: &Obstacle| {
            let alike = Vec::from_iter(latest.iter().zip(&obstacles).filter(|(_, own)| *own == obstacle));
            let time = alike.iter().fold(Time::ZERO, |sum, (election, _)| sum + duration(election));
            // The first and the last one can overlap another cause.
            (*alike[alike.len() / 2].0, time)
        };
        obstacles.iter().map(of_obstacle).max_by_key(|(_, time)| *time)
    }

    fn closest_defeat(&self, election: FailedElection) -> Shortfall {
        let records = self.records[election.start..].iter().take(MAX_RECORDS);
        let candidates = Vec::from_iter(records.filter_map(|record| match record.what {
            What::Decided(server, Note::Campaigns { term, .. }) if term == election.term => Some(server),
            _ => None,
        }));

        // The greatest obstacle is the most fleeting one.
        let defeats = candidates.iter().map(|server| (self.defeat(*server, election.term, election.start), *server));
        let Some((defeat, server)) = defeats.max_by_key(|(defeat, server)| (defeat.deciding, *server)) else {
            return Shortfall { deciding: Obstacle::RequestInFlight, cause: text!("too few votes arrived in time") };
        };
        let cause = match defeat.deciding {
            Obstacle::VotedForOther if candidates.len() > 1 => {
                text!("{candidates} split the vote", candidates = names(&candidates))
            }
            Obstacle::NewerLog => text!("the log of {server} was too old", server),
            Obstacle::KnowsRemoval => text!("{server} was no longer a voter", server),
            Obstacle::HearsLeader => text!("voters still trusted a leader"),
            Obstacle::Lost => text!("the network lost vote requests or votes"),
            _ => defeat.cause,
        };
        Shortfall { cause, ..defeat }
    }

    /// Returns the sentence about an election without a winner.
    pub(super) fn nobody_won(&self, election: FailedElection) -> Text {
        text!("Nobody won term {term}: {cause}.", term = election.term, cause = self.failure(election))
    }

    /// Returns the sentence about a server's lost election, whose candidacy is the record `start`.
    pub(super) fn lost_election(&self, server: ServerId, term: Term, start: usize) -> Text {
        let cause = self.defeat(server, term, start).cause;
        text!("{server} lost the election of term {term}: {cause}.", server, term, cause)
    }

    /// Returns the sentence about a server's failed round of pre-votes, which fills a window of the records.
    pub(super) fn lost_pre_vote(&self, server: ServerId, round: Range<usize>) -> Option<Text> {
        let members = self.unchanged_members(server, round.start)?;
        let worst_fate = |voter| {
            let fates = self.records[round.clone()].iter().filter_map(|record| fate_of_request(&record.what));
            let own = fates.filter(|fate| (fate.candidate, fate.voter) == (server, voter));
            own.map(|fate| self.widen_cut(fate.obstacle, server, voter, round.end)).min()
        };

        let shortfall = self.past_shortfall(server, members, &worst_fate)?;
        let sentence =
            text!("{server} got too few pre-votes to start an election: {cause}.", server, cause = shortfall.cause);
        shortfall.deciding.rules_out_vote().then_some(sentence)
    }

    /// Returns the obstacles that have cost a candidate its majority in an election that began at the record `start`.
    fn defeat(&self, candidate: ServerId, term: Term, start: usize) -> Shortfall {
        let fates = self.fates_of_votes(candidate, term, start);
        let worst_fate = |voter| fates.iter().filter(|(id, _)| *id == voter).map(|(_, obstacle)| *obstacle).min();

        // The configuration of that time is gone, but the candidate has asked each of its voters.
        let voters = self.world.ids().filter(|id| *id == candidate || worst_fate(*id).is_some()).collect();
        let members = Membership { voters, ..Membership::default() };
        let Shortfall { deciding, cause } = match self.past_shortfall(candidate, &members, &worst_fate) {
            Some(shortfall) if shortfall.deciding.rules_out_vote() => shortfall,
            _ => {
                let stop = self.candidacy(candidate, term).and_then(|campaign| self.stop_of_candidate(campaign));
                let cause = stop.unwrap_or_else(|| text!("too few votes arrived in time"));
                Shortfall { deciding: Obstacle::RequestInFlight, cause }
            }
        };

        // A faster candidate would have come before its rivals, and before its own next timeout.
        let was_too_late =
            matches!(deciding, Obstacle::NewerTerm | Obstacle::VotedForOther | Obstacle::RequestInFlight);
        let delay = if was_too_late { self.slow_requests(candidate, term, start) } else { None };
        let earlier = self.missed_change(candidate, term).or(delay);
        Shortfall { deciding, cause: both(earlier.unwrap_or_default(), cause) }
    }

    /// Returns a clause if a candidate lacked a change of the voters that was committed before its election.
    fn missed_change(&self, server: ServerId, term: Term) -> Option<Text> {
        let campaign = self.candidacy(server, term)?;
        let mut own = (Index(0), self.world.members_at_start());
        let mut committed = own;

        for record in &self.records[..campaign] {
            let What::Decided(id, note) = &record.what else { continue };
            let used = match note {
                Note::HasMembers { index, membership } | Note::HasSnapshotMembers { last: index, membership } => {
                    (*index, &**membership)
                }
                Note::ChangesMembers { at, membership } => (at.index, &**membership),
                _ => continue,
            };
            if *id == server {
                own = used;
            }
            if let Note::ChangesMembers { at, .. } = note
                && self.committed_at(at.index) == Some(*at)
                && self.commit_of(*at).is_some_and(|commit| commit < campaign)
            {
                committed = used;
            }
        }

        let has_missed_it = committed.0 > own.0 && committed.1.all_voters() != own.1.all_voters();
        has_missed_it.then(|| text!("{server} asked the voters of an outdated configuration", server))
    }

    /// Returns the index of the record in which a server becomes a candidate of a term.
    pub(super) fn candidacy(&self, server: ServerId, term: Term) -> Option<usize> {
        let is_campaign = |note: &Note| matches!(note, Note::Campaigns { term: own, .. } if *own == term);
        Some(self.last_decision(server, &is_campaign)?.0)
    }

    /// Returns a clause if a crash or a pause was the end of the candidacy that began at the record `campaign`.
    fn stop_of_candidate(&self, campaign: usize) -> Option<Text> {
        let server = self.records[campaign].what.subject()?.server()?;
        let later = &self.records[campaign + 1..];

        let mut stop = None;
        for record in later.iter().filter(|record| record.what.subject() == Some(Place::Server(server))) {
            match record.what {
                What::Crashed(..) => return Some(text!("{server} crashed before it had counted enough votes", server)),
                What::Paused(_) => stop = Some(text!("{server} was paused before it had counted enough votes", server)),
                What::Decided(_, Note::Leads { .. }) => return None,
                // It has resumed in time to go on counting.
                What::Decided(_, Note::CountsVote { .. } | Note::CountsJointVote { .. }) => stop = None,
                What::Decided(_, Note::Campaigns { .. } | Note::AsksFirst { .. } | Note::StepsDown { .. }) => break,
                _ => {}
            }
        }
        stop
    }

    /// Returns a clause if the latest election has no running candidate left, because its last one has stopped.
    pub(super) fn abandoned_election(&self) -> Option<Text> {
        let latest =
            self.last_record(&|what| matches!(what, What::Decided(_, Note::Campaigns { .. } | Note::Leads { .. })))?;
        let What::Decided(_, Note::Campaigns { term, .. }) = self.records[latest].what else { return None };

        let goes_on = self.running().iter().any(|view| view.role == RoleName::Candidate && view.term >= term);
        let has_winner = self.newest_leadership(self.records.len(), &|leadership| leadership.term >= term).is_some();
        if goes_on || has_winner {
            return None;
        }
        Some(text!("in term {term}, {cause}", term, cause = self.stop_of_candidate(latest)?))
    }

    /// Returns a clause if even a candidate's fastest vote request took half of its shortest election timeout.
    fn slow_requests(&self, server: ServerId, term: Term, start: usize) -> Option<Text> {
        let mut records = self.records[start..].iter().take(MAX_RECORDS);
        let campaign = records.find(|record| {
            matches!(record.what, What::Decided(id, Note::Campaigns { term: own, .. }) if id == server && own == term)
        })?;
        let (sent, arrived) = records.find_map(|record| match record.what {
            What::Arrived(trip) | What::Waits(trip) => voter_of(&trip, server, term).map(|_| (trip.sent, record.at)),
            _ => None,
        })?;

        let total = arrived.since(campaign.at);
        if total + total < self.world.settings().election_timeout(server).start {
            return None;
        }

        let on_disk = sent.since(campaign.at);
        let on_link = arrived.since(sent);
        let time = Text::verbatim(duration(on_disk.max(on_link)));
        Some(match on_disk > on_link {
            true => text!("the vote requests of {server} waited {time} for its disk", server, time),
            false => text!("the vote requests of {server} took at least {time} to arrive", server, time),
        })
    }

    /// Returns what became of a candidate's requests and their replies. A voter can occur several times.
    pub(super) fn fates_of_votes(&self, candidate: ServerId, term: Term, start: usize) -> Vec<(ServerId, Obstacle)> {
        let mut fates = Vec::new();
        for (record_index, record) in self.records.iter().enumerate().skip(start).take(MAX_RECORDS) {
            let (trip, obstacle) = match (self.stopped_message(record_index), fate_of_request(&record.what)) {
                (Some((trip, obstacle)), _) if trip.kind == MessageKind::VoteReply => (Some(trip), obstacle.of_reply()),
                (Some((trip, obstacle)), _) => (Some(trip), Some(obstacle)),
                (None, Some(fate)) => (self.trigger(record_index), Some(fate.obstacle)),
                (None, None) => continue,
            };
            if let Some(voter) = trip.and_then(|trip| voter_of(trip, candidate, term))
                && let Some(obstacle) = obstacle
            {
                fates.push((voter, self.widen_cut(obstacle, candidate, voter, record_index)));
            }
        }

        for request in self.flights.iter().filter(|flight| flight.from == Place::Server(candidate)) {
            let trip = request.trip();
            if trip.kind == MessageKind::Vote
                && let Some(voter) = voter_of(&trip, candidate, term)
            {
                fates.push((voter, Obstacle::RequestInFlight));
            }
        }
        fates
    }
}

/// Returns the voter if a message is a candidate's vote request in a term, or a reply to the candidate in that term.
fn voter_of(trip: &Trip, candidate: ServerId, term: Term) -> Option<ServerId> {
    match trip.kind {
        _ if trip.gist.term() != term => None,
        MessageKind::Vote if trip.from == Place::Server(candidate) => trip.to.server(),
        MessageKind::VoteReply if trip.to == Place::Server(candidate) => trip.from.server(),
        _ => None,
    }
}
