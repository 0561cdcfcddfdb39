//! The end of a leadership, and the cause of the election after it (§5.2).
//!
//! A leader can *leave office*, by a crash or a step-down, and then its followers time out. Or a *challenger* times out
//! while it still leads, and then the cause is whatever kept the heartbeats from that challenger.

use core::ops::Range;

use raft_core::{Cause, Note, ServerId, StepDown, Term};
use raft_sim_engine::world::event_log::{Trip, What};
use raft_sim_engine::world::network::Place;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Action, MessageKind, Who};

use super::Inspector;
use super::obstacle::Obstacle;
use super::reason::sentence;
use crate::facts::links::{Link, link};

/// A server's time as the leader of one term.
#[derive(Clone, Copy)]
pub(super) struct Leadership {
    pub leader: ServerId,
    pub term: Term,
    /// The index of its first record.
    pub start: usize,
}

impl Leadership {
    /// Returns true if a message is one with which this leader resets a server's election timer.
    fn is_heartbeat_to(self, server: ServerId, trip: &Trip) -> bool {
        trip.to == Place::Server(server) && sending_leader(trip) == Some((self.leader, self.term))
    }
}

impl Inspector<'_> {
    /// Returns the matching leadership with the highest term among those that began before the record `end`.
    pub(super) fn newest_leadership(&self, end: usize, is_match: &dyn Fn(Leadership) -> bool) -> Option<Leadership> {
        let mut newest: Option<Leadership> = None;
        for (start, record) in self.records[..end].iter().enumerate() {
            let found = match &record.what {
                What::Decided(leader, Note::Leads { term, .. }) => Some((*leader, *term)),
                // An election may be older than the records, so a leader's messages identify it too.
                what => what.ended_trip().and_then(|(trip, _)| sending_leader(trip)),
            };
            let Some((leader, term)) = found else { continue };

            let leadership = Leadership { leader, term, start };
            if newest.is_none_or(|newest| term > newest.term) && is_match(leadership) {
                newest = Some(leadership);
            }
        }
        newest
    }

    /// Returns the last leadership before a term.
    pub(super) fn leadership_before(&self, term: Term) -> Option<Leadership> {
        self.newest_leadership(self.records.len(), &|leadership| leadership.term < term)
    }

    /// Returns the index of the record with which a leader left office.
    pub(super) fn end_of_office(&self, leadership: Leadership) -> Option<usize> {
        self.next_record(leadership.start, &|what| match what {
            What::Crashed(id, _) | What::Decided(id, Note::StepsDown { led: true, .. }) => *id == leadership.leader,
            _ => false,
        })
    }

    /// Says how a leader left office at the record `end`, as a clause.
    pub(super) fn departure(&self, server: ServerId, end: usize) -> Text {
        let What::Decided(_, Note::StepsDown { reason, .. }) = self.records[end].what else {
            return text!("the leader {server} crashed", server);
        };

        match reason {
            StepDown::HigherTerm { term, from } => {
                text!("{server} stepped down when {sender} told it of term {term}", server, sender = from, term)
            }
            StepDown::LostQuorum { .. } => {
                let window = self.window_before(end, self.world.settings().election_timeout(server).start);
                match self.past_isolation(server, window) {
                    Some(cause) => text!("CheckQuorum made {server} step down when {cause}", server, cause),
                    None => text!("CheckQuorum made {server} step down when no majority answered in time", server),
                }
            }
            StepDown::Removed => text!("{server} stepped down after its removal from the voters", server),
            StepDown::LostTo { leader } => text!("{server} stepped down for {leader}", server, leader),
        }
    }

    /// Returns the sentence about what ended the last leadership before a term. It is empty if that is not known.
    pub(super) fn election_cause(&self, term: Term) -> Text {
        let Some(previous) = self.leadership_before(term) else { return Text::default() };
        let departure = || Some(self.departure(previous.leader, self.end_of_office(previous)?));
        self.challenge(previous).or_else(departure).map(began_election).unwrap_or_default()
    }

    /// Returns the sentences about how the last leader before a term left office. They are empty if it has not.
    pub(super) fn end_of_leadership(&self, term: Term) -> Text {
        let Some(last) = self.leadership_before(term) else { return Text::default() };
        let departure = self.end_of_office(last).map(|end| sentence(self.departure(last.leader, end)));
        Text::sentences(departure.into_iter().chain(self.challenge(last).map(began_election)))
    }

    /// Like [`Self::election_cause`], for an election that may not have ended the last leadership yet.
    pub(super) fn campaign_cause(&self, term: Term) -> Text {
        let cause = self.election_cause(term);
        let is_campaign =
            |what: &What| matches!(what, What::Decided(_, Note::Campaigns { term: own, .. }) if *own == term);
        let ongoing = || self.cause_of_campaign(self.leadership_before(term)?, self.next_record(0, &is_campaign)?);
        if cause.is_empty() { ongoing().map(began_election).unwrap_or_default() } else { cause }
    }

    /// Returns a sentence if a server timed out under the leader of a term, and got no further than its pre-vote.
    pub(super) fn failed_pre_vote(&self, server: ServerId, term: Term) -> Option<Text> {
        let (asked, _) = self.last_decision(server, &|note| *note == Note::AsksFirst { next: term.next() })?;
        let leadership = self.newest_leadership(asked, &|leadership| leadership.term == term)?;
        let cause = self.timeout_cause(leadership, server, asked);
        Some(text!("{server} asked for pre-votes because {cause}, but got too few for an election.", server, cause))
    }

    /// Says why a challenger has ended a leadership, as a clause; `None` if the leader left office for another reason.
    pub(super) fn challenge(&self, leadership: Leadership) -> Option<Text> {
        self.cause_of_campaign(leadership, self.decisive_campaign(leadership)?)
    }

    fn cause_of_campaign(&self, leadership: Leadership, campaign: usize) -> Option<Text> {
        let leader = leadership.leader;
        let What::Decided(server, Note::Campaigns { cause, .. }) = self.records[campaign].what else { return None };
        if cause == Cause::TimeoutNow {
            return Some(match self.was_transfer_cancelled(leader, campaign) {
                true => {
                    text!("{server} obeyed a late TimeoutNow after {leader} had cancelled the transfer", server, leader)
                }
                false => text!("{leader} transferred its leadership to {server}", leader, server),
            });
        }
        Some(self.timeout_cause(leadership, server, campaign))
    }

    /// Returns true if a leader had given up its last transfer to the server whose candidacy is the record `campaign`.
    fn was_transfer_cancelled(&self, leader: ServerId, campaign: usize) -> bool {
        let target = self.records[campaign].what.subject().and_then(Place::server);
        let last_change = self.records[..campaign].iter().rev().find_map(|record| match record.what {
            What::Decided(id, Note::HandsOver { to }) if id == leader && Some(to) == target => Some(false),
            What::Decided(id, Note::GivesUpTransfer { to }) if id == leader && Some(to) == target => Some(true),
            _ => None,
        });
        last_change == Some(true)
    }

    /// Returns the record of the candidacy that has replaced a leader in office, or has made it step down.
    fn decisive_campaign(&self, leadership: Leadership) -> Option<usize> {
        let end = self.end_of_office(leadership);
        let is_successor =
            |what: &What| matches!(what, What::Decided(_, Note::Leads { term, .. }) if *term > leadership.term);
        let succession = self.next_record(leadership.start, &is_successor);

        let (winner, new_term) = match self.records[end.into_iter().chain(succession).min()?].what {
            What::Decided(winner, Note::Leads { term, .. }) => (Some(winner), term),
            What::Decided(_, Note::StepsDown { reason: StepDown::HigherTerm { term, .. }, .. }) => (None, term),
            What::Decided(_, Note::StepsDown { reason: StepDown::LostQuorum { .. }, .. }) => {
                return self.campaign_out_of_earshot(leadership, succession);
            }
            _ => return None,
        };
        self.next_record(0, &|what| match *what {
            What::Decided(id, Note::Campaigns { term, .. }) => {
                term == new_term && winner.is_none_or(|winner| winner == id)
            }
            _ => false,
        })
    }

    /// Returns the record of the successor's candidacy, or else of the latest one, if the leader's heartbeats did not
    /// reach that candidate anyway. It cannot have noticed a step-down, so that is not the cause of its election.
    fn campaign_out_of_earshot(&self, leadership: Leadership, succession: Option<usize>) -> Option<usize> {
        let leader = leadership.leader;
        let winner = succession.and_then(|won| self.records[won].what.subject()?.server());
        let is_rival = |id: ServerId| id != leader && winner.is_none_or(|winner| winner == id);

        let earlier = &self.records[..succession.unwrap_or(self.records.len())];
        let (campaign, server) =
            earlier.iter().enumerate().rev().find_map(|(record_index, record)| match record.what {
                What::Decided(id, Note::Campaigns { term, .. }) if term > leadership.term && is_rival(id) => {
                    Some((record_index, id))
                }
                _ => None,
            })?;

        let silence = self.silent_window(leadership, server, campaign);
        match self.heartbeat_obstacle(leadership, server, silence)? {
            Obstacle::Cut | Obstacle::CutThere => Some(campaign),
            Obstacle::Lost if link(self.world, leader, server) == Link::Dead => Some(campaign),
            _ => None,
        }
    }

    /// Says why a server started a campaign although another one led, as a clause.
    fn timeout_cause(&self, leadership: Leadership, server: ServerId, campaign: usize) -> Text {
        let leader = leadership.leader;
        let silence = self.silent_window(leadership, server, campaign);
        let began = self.records[silence.start].at;
        let has_heard = silence.start > leadership.start;

        let is_early = self.records[campaign].at.since(began) < self.world.settings().election_timeout(server).start;
        if has_heard && is_early {
            let timeout = Action::Timeout(Who::Server(server));
            if self.steps.iter().any(|step| step.actions.contains(&timeout)) {
                return text!("the election timer of {server} was made to expire early", server);
            }
            if self.records[..campaign]
                .iter()
                .any(|record| matches!(record.what, What::ClockRuns(id, _) if id == server))
            {
                return text!("the clock of {server} ran fast", server);
            }
        }

        if self.was_paused(leader, silence.clone()) {
            return text!("the leader {leader} was paused", leader);
        }
        let is_blocked = |what: &What| matches!(what, What::Blocks(id, _) if [leader, server].contains(id));
        match self.heartbeat_obstacle(leadership, server, silence.clone()) {
            Some(Obstacle::Cut) => text!("the leader {leader} was cut off from {server}", leader, server),
            Some(Obstacle::CutThere) => text!("the way from the leader {leader} to {server} was cut", leader, server),
            Some(Obstacle::Paused) => {
                text!("{server} was paused, and missed the heartbeats of {leader}", server, leader)
            }
            Some(_) => text!("the network lost the heartbeats of the leader {leader} to {server}", leader, server),
            None if self.records[silence].iter().any(|record| is_blocked(&record.what)) => {
                text!("a slow disk write held up the heartbeats of the leader {leader} to {server}", leader, server)
            }
            None => self.late_heartbeat(leadership, server, campaign),
        }
    }

    /// Returns the records from the last heartbeat that a server accepted, or else from the leader's election, to a
    /// campaign of that server. If the campaign is the older one, they are those of the whole leadership.
    fn silent_window(&self, leadership: Leadership, server: ServerId, campaign: usize) -> Range<usize> {
        if campaign < leadership.start {
            return leadership.start..self.end_of_office(leadership).unwrap_or(self.records.len());
        }

        let mut start = leadership.start;
        for (record_index, record) in self.records[..campaign].iter().enumerate() {
            match &record.what {
                What::Arrived(trip) if leadership.is_heartbeat_to(server, trip) => start = record_index,
                // From here on, the server rejects this leader.
                What::Decided(id, Note::Campaigns { term, .. } | Note::AdoptsTerm { term, .. })
                    if *id == server && *term > leadership.term =>
                {
                    break;
                }
                _ => {}
            }
        }
        start..campaign
    }

    /// Returns true if a server was paused during a part of a window.
    pub(super) fn was_paused(&self, server: ServerId, window: Range<usize>) -> bool {
        let last_change = (0..window.end).rev().find_map(|record_index| match self.records[record_index].what {
            What::Paused(id) if id == server => Some(true),
            What::Resumed(id) if id == server => Some(record_index > window.start),
            What::Crashed(id, _) if id == server => Some(false),
            _ => None,
        });
        last_change == Some(true)
    }

    /// Returns the most lasting obstacle that a leader's heartbeats to a server met in a window.
    fn heartbeat_obstacle(&self, leadership: Leadership, server: ServerId, window: Range<usize>) -> Option<Obstacle> {
        let leader = leadership.leader;
        let stopped = window.clone().filter_map(|record_index| self.stopped_message(record_index));
        // A server that is down has no timer, so the heartbeats that it misses cause no election.
        let relevant =
            stopped.filter(|(trip, obstacle)| leadership.is_heartbeat_to(server, trip) && *obstacle != Obstacle::Down);

        let obstacle = match relevant.map(|(_, obstacle)| obstacle).min() {
            Some(obstacle) => obstacle,
            // A short leadership can end before its first heartbeat is recorded as lost.
            None if self.world.is_cut(leader, server) && self.are_faults_older_than(window.start) => Obstacle::CutThere,
            None => return None,
        };
        Some(self.widen_cut(obstacle, leader, server, window.end))
    }

    /// Says that no heartbeat arrived before a campaign, and blames the network if the next one travelled long.
    fn late_heartbeat(&self, leadership: Leadership, server: ServerId, campaign: usize) -> Text {
        let leader = leadership.leader;
        let arrived = self.records[campaign..].iter().filter_map(|record| match record.what {
            What::Arrived(trip) => Some((trip, record.at)),
            _ => None,
        });
        let under_way = self.flights.iter().map(|flight| (flight.trip(), self.world.now()));
        let next = arrived.chain(under_way).find(|(trip, _)| leadership.is_heartbeat_to(server, trip));

        let interval = self.world.settings().heartbeat(leader);
        if next.is_some_and(|(trip, until)| trip.sent < self.records[campaign].at && until.since(trip.sent) > interval)
        {
            text!("the network delayed the heartbeats of the leader {leader} to {server}", leader, server)
        } else {
            text!("{server} timed out before the next heartbeat of {leader} arrived", server, leader)
        }
    }
}

/// Turns the cause of an election into a sentence.
pub(super) fn began_election(cause: Text) -> Text {
    text!("An election began because {cause}.", cause)
}

/// Returns the sender and the term of a message that only a leader sends.
pub(super) fn sending_leader(trip: &Trip) -> Option<(ServerId, Term)> {
    match trip.kind {
        MessageKind::Heartbeat | MessageKind::Append | MessageKind::Stream | MessageKind::Snapshot => {
            Some((trip.from.server()?, trip.gist.term()))
        }
        _ => None,
    }
}
