//! The causes of a client's failed or slow attempts, from the records (§8).
//!
//! A client tries one server after the other, so the fate of its last attempt is chance. The cause of a whole call is
//! the most telling one among its attempts: a missing majority, then a lost message, a lost server or a transfer,
//! then a missing leader, and last a slow commit.

use alloc::vec::Vec;
use core::ops::Range;

use raft_core::{Note, ServerId, Time};
use raft_sim_engine::world::client::{Call, MOST_ATTEMPTS};
use raft_sim_engine::world::event_log::{Trip, What};
use raft_sim_engine::world::kv_store::ClientId;
use raft_sim_engine::world::network::{Loss, Place};
use raft_sim_scenario::text::Text;

use super::Inspector;

/// One sending of a request.
pub(super) struct PastAttempt {
    client: ClientId,
    pub server: ServerId,
    /// The records from the sending to the next attempt, or to the end of the call.
    pub window: Range<usize>,
}

impl Inspector<'_> {
    /// Returns the latest recorded attempts of a call before the record `end`, the oldest first.
    pub(super) fn attempts(&self, client: ClientId, call: &Call, mut end: usize) -> Vec<PastAttempt> {
        let mut attempts = Vec::new();
        for (start, record) in self.records[..end].iter().enumerate().rev() {
            match record.what {
                _ if record.at < call.invoked || attempts.len() >= MOST_ATTEMPTS as usize => break,
                What::Ended { client: id, .. } if id == client => break,
                What::Asks { client: id, server, .. } if id == client => {
                    attempts.insert(0, PastAttempt { client, server, window: start..end });
                    end = start;
                }
                _ => {}
            }
        }
        attempts
    }

    /// Returns a server's first decision about the request of an attempt, with the index of its record.
    pub(super) fn reaction(&self, attempt: &PastAttempt) -> Option<(usize, &Note)> {
        attempt.window.clone().find_map(|record_index| match &self.records[record_index].what {
            What::Decided(id, note) if *id == attempt.server => {
                (self.trigger(record_index)?.from == Place::Client(attempt.client)).then_some((record_index, note))
            }
            _ => None,
        })
    }

    /// Says why a call that has got its answer took longer than usual, as a clause.
    pub(super) fn delay(&self, attempts: &[PastAttempt]) -> Option<Text> {
        let (last, failed) = attempts.split_last()?;
        self.unconfirmed(last)
            .or_else(|| self.most_telling_failure(failed))
            .or_else(|| self.stopped_request(last))
            .or_else(|| attempts.iter().find_map(|attempt| self.slow_attempt(attempt)))
            .or_else(|| attempts.iter().rev().find_map(|attempt| self.wait_of_read(attempt)))
    }

    /// Says why some attempts have failed, as a clause; `None` if they were only redirected.
    pub(super) fn most_telling_failure(&self, failed: &[PastAttempt]) -> Option<Text> {
        self.missing_majority(failed)
            .or_else(|| failed.iter().find_map(|attempt| self.mishap(attempt).or_else(|| self.transfer(attempt))))
            .or_else(|| failed.iter().find_map(|attempt| self.missing_leader(attempt)))
    }

    /// Returns a clause if a fault kept the leader that took a request from its majority, or kept all from leading.
    pub(super) fn missing_majority(&self, attempts: &[PastAttempt]) -> Option<Text> {
        let mut latest_first = attempts.iter().rev();
        let unconfirmed = latest_first.clone().find_map(|attempt| self.unconfirmed(attempt));
        unconfirmed.or_else(|| latest_first.find_map(|attempt| self.failing_elections(attempt)))
    }

    /// Returns a clause if a leader refused an attempt because it was handing over (thesis §3.10).
    fn transfer(&self, attempt: &PastAttempt) -> Option<Text> {
        let (_, &Note::RefusesCommand { to }) = self.reaction(attempt)? else { return None };
        let server = attempt.server;
        Some(text!("{server} refused it while transferring the leadership to {target}", server, target = to))
    }

    /// Returns a clause if a slow disk or link has delayed the entry of an attempt.
    fn slow_attempt(&self, attempt: &PastAttempt) -> Option<Text> {
        let (_, &Note::AppendsCommand { at }) = self.reaction(attempt)? else { return None };
        self.slow_commit(at)
    }

    /// Says why a server that took a request got no majority for it.
    fn unconfirmed(&self, attempt: &PastAttempt) -> Option<Text> {
        let server = attempt.server;
        let (start, reaction) = self.reaction(attempt)?;
        let (leader, entry) = match *reaction {
            Note::AppendsCommand { at } => (server, Some(at)),
            Note::HoldsRead { .. } | Note::ReadTooEarly { .. } => (server, None),
            Note::ForwardsRead { leader } => (leader, None),
            _ => return None,
        };

        // A fault after the leader has finished with the request has not delayed it.
        let finishes = |record_index: &usize| match self.records[*record_index].what {
            What::Decided(id, Note::Commits { index, .. }) => id == leader && entry.is_some_and(|at| at.index <= index),
            What::Decided(id, Note::AnswersRead { .. }) => id == leader && entry.is_none(),
            What::Decided(id, Note::StepsDown { .. }) => id == leader,
            _ => false,
        };
        let window = start..(start..attempt.window.end).find(finishes).unwrap_or(attempt.window.end);

        if let Some(obstacle) = self.past_obstacle(server, leader, window.clone()) {
            let cause = obstacle.past_clause(server, &[leader]);
            return Some(text!("{server} got no read index from {leader} while {cause}", server, leader, cause));
        }
        let cause = self.past_isolation(leader, window)?;
        Some(match entry {
            Some(_) => text!("{leader} could not commit the entry while {cause}", leader, cause),
            None => text!("no majority confirmed {leader} as the leader while {cause}", leader, cause),
        })
    }

    /// Says why elections failed, if no running server led when an attempt was refused.
    fn failing_elections(&self, attempt: &PastAttempt) -> Option<Text> {
        let refusal = self.refusal_without_leader(attempt)?;
        let vacant_since = match self.newest_leadership(refusal, &|_| true) {
            Some(last) if self.was_paused(last.leader, refusal..refusal) => last.start,
            Some(last) => self.end_of_office(last).filter(|end| *end < refusal)?,
            None => 0,
        };

        // One candidate that reached a majority shows that the faults of the others were not the cause.
        let window = self.last_elections(attempt.server, refusal).start.max(vacant_since)..refusal;
        let mut cause = None;
        for record in &self.records[window.clone()] {
            if let What::Decided(candidate, Note::Campaigns { .. } | Note::AsksFirst { .. }) = record.what {
                cause = Some(self.past_isolation(candidate, window.clone())?);
            }
        }
        Some(text!("no leader was elected while {cause}", cause = cause?))
    }

    /// Says why a server that refused an attempt knew no leader.
    pub(super) fn missing_leader(&self, attempt: &PastAttempt) -> Option<Text> {
        let server = attempt.server;
        let refusal = self.refusal_without_leader(attempt)?;
        if let Some(cause) = self.past_isolation(server, self.last_elections(server, refusal)) {
            return Some(text!("{server} knew no leader while {cause}", server, cause));
        }

        let last = self.newest_leadership(refusal, &|_| true);
        let ending = last.and_then(|last| {
            let end = self.end_of_office(last).filter(|end| *end < refusal)?;
            Some(self.challenge(last).unwrap_or_else(|| self.departure(last.leader, end)))
        });
        Some(match ending {
            Some(cause) => text!("{server} knew no leader after {cause}", server, cause),
            None => text!("{server} knew no leader", server),
        })
    }

    fn refusal_without_leader(&self, attempt: &PastAttempt) -> Option<usize> {
        match self.reaction(attempt)? {
            (refusal, Note::Redirects { leader: None } | Note::FailsRead { leader: None }) => Some(refusal),
            _ => None,
        }
    }

    /// Returns the records before `end` in which a server without a leader has had time for a whole election.
    fn last_elections(&self, server: ServerId, end: usize) -> Range<usize> {
        self.window_before(end, Time(self.world.settings().election_timeout(server).end.0.saturating_mul(2)))
    }

    /// Says what happened to the request, the server or the answer of an attempt that got no answer.
    pub(super) fn mishap(&self, attempt: &PastAttempt) -> Option<Text> {
        if let Some(cause) = self.stopped_request(attempt) {
            return Some(cause);
        }

        let server = attempt.server;
        let is_answer = |trip: Trip| (trip.from, trip.to) == (Place::Server(server), Place::Client(attempt.client));
        let events = self.records[attempt.window.clone()].iter().map(|record| &record.what);
        let mut unanswered = events.take_while(|what| !matches!(what, What::Arrived(trip) if is_answer(*trip)));
        unanswered.find_map(|what| match *what {
            What::Lost(trip, _) if is_answer(trip) => Some(lost(text!("the answer of {server}", server))),
            What::Crashed(id, _) if id == server => Some(text!("{server} crashed before it answered", server)),
            What::Paused(id) if id == server => Some(text!("{server} was paused before it answered", server)),
            What::Decided(id, Note::StepsDown { led: true, .. }) if id == server => {
                Some(text!("{server} stepped down before it answered", server))
            }
            _ => None,
        })
    }

    fn stopped_request(&self, attempt: &PastAttempt) -> Option<Text> {
        let server = attempt.server;
        let is_request = |trip: Trip| (trip.from, trip.to) == (Place::Client(attempt.client), Place::Server(server));
        self.records[attempt.window.clone()].iter().find_map(|record| match record.what {
            What::Lost(trip, Loss::Down) if is_request(trip) => {
                Some(text!("{server} was down when the request arrived", server))
            }
            What::Waits(trip) if is_request(trip) => {
                Some(text!("{server} was paused when the request arrived", server))
            }
            What::WaitsForDisk(trip) if is_request(trip) && self.is_blocked_for_long(server, record.at) => {
                Some(text!("a slow disk write blocked {server} when the request arrived", server))
            }
            What::Lost(trip, _) if is_request(trip) => Some(lost(text!("its request to {server}", server))),
            _ => None,
        })
    }
}

/// Says that the network lost a message, as a clause.
pub(super) fn lost(message: Text) -> Text {
    text!("the network lost {message}", message)
}
