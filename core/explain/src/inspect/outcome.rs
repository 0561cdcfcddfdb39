//! The reason for the outcome of a client's call: what made its answer right, or why it got none (§8, thesis §6.4).

use alloc::vec::Vec;

use raft_core::{Confirmed, Note, Position, ServerId, Time};
use raft_sim_engine::world::client::{Call, Client, Verdict};
use raft_sim_engine::world::event_log::What;
use raft_sim_engine::world::kv_store::{ClientId, Operation, Outcome};
use raft_sim_scenario::text::Text;

use super::attempts::PastAttempt;
use super::{Claim, Inspector, Reason};
use crate::facts::copies::{holders, holds};
use crate::narration::{outcome, quoted};

/// Rounds start at 1, so round 0 stands for an answer without a proof.
const NO_PROOF: Confirmed = Confirmed::Round(0);

impl Inspector<'_> {
    /// Explains a call that has ended.
    pub(super) fn result(&self, caller: &Client, call: &Call, ended: Time, verdict: &Verdict) -> Reason {
        let client = caller.id;
        let request = quoted(&call.operation);
        let summary = outcome(client, &call.operation, verdict);

        let end = self.end_record(client, call, ended);
        let answerer = end.and_then(|end| self.trigger(end)?.from.server());
        let attempts = self.attempts(client, call, end.unwrap_or(0));
        let applied = self.world.checker().first_applied(client, call.serial);
        let entry = applied.and_then(|index| self.committed_at(index));

        let answered = text!("{client} has its answer to {request}", client, request = &request);
        let mut reason = match (verdict, applied, answerer) {
            (Verdict::Failed | Verdict::Unknown, ..) => self.given_up(client, call, &attempts),
            (Verdict::Expired, ..) => Reason::plain(summary).see("thesis §6.3"),
            (Verdict::Ok(Outcome::Done), Some(index), _) => {
                let state = text!("{client} has heard that {request} is saved", client, request);
                Reason::new(Claim::State, state, text!("it was committed as entry {index}", index)).see("§8")
            }
            (Verdict::Ok(_), Some(index), _) => {
                let cause = text!("it was committed as entry {index}, which orders it after all earlier writes", index);
                let restart = self.restarted_ttl(call, verdict, end.unwrap_or(0)).unwrap_or_default();
                Reason::new(Claim::State, answered, cause).and(summary).and(restart).see("§8")
            }
            (Verdict::Ok(_), None, Some(server)) => {
                let (source, section) = self.read_source(server, &attempts, ended);
                Reason::new(Claim::State, answered, self.with_staleness(source, caller, call)).and(summary).see(section)
            }
            (Verdict::Ok(_), None, None) => Reason::plain(summary),
        };

        if let Verdict::Ok(_) = verdict {
            let loss = entry.filter(|entry| self.is_gone(*entry)).map(|entry| self.entry(entry).first);
            let delay = || Some(text!("It had to wait, because {cause}.", cause = self.delay(&attempts)?));
            reason = reason.and(loss.or_else(delay).unwrap_or_default());
        }
        reason.entries.extend(entry);
        reason
    }

    /// Says that a new leader has prolonged the lock that a call has failed to take. `end` is the index of its record.
    fn restarted_ttl(&self, call: &Call, verdict: &Verdict, end: usize) -> Option<Text> {
        let (Operation::Lock { key: lock, .. }, Verdict::Ok(Outcome::Mismatch(_))) = (&call.operation, verdict) else {
            return None;
        };

        let is_of_lock =
            |what: &&What| matches!(what, What::RestartsTtl { key, .. } | What::Expires { key, .. } if key == lock);
        let latest = self.records[..end].iter().rev().map(|record| &record.what).find(is_of_lock)?;
        let What::RestartsTtl { server, .. } = latest else { return None };
        let key = Text::literal(lock);
        Some(text!("{server} started the time to live of {key} again when it became the leader.", server, key))
    }

    /// Returns true if a committed entry is missing in all logs, or in that of a later leader.
    fn is_gone(&self, entry: Position) -> bool {
        let later_leader = self.world.leading().filter(|leader| leader.term() > entry.term);
        let is_missing = holders(self.world, entry).is_empty()
            || later_leader.is_some_and(|leader| !holds(self.world, leader, entry));
        is_missing && self.may_deviate()
    }

    /// Returns the index of the record with which a call has ended at a time.
    fn end_record(&self, caller: ClientId, call: &Call, ended: Time) -> Option<usize> {
        let until = self.records.partition_point(|record| record.at <= ended);
        self.records[..until].iter().rposition(|record| match &record.what {
            What::Ended { client, operation, .. } => *client == caller && *operation == call.operation,
            _ => false,
        })
    }

    /// Says what a server relied on when it answered a read without an entry. Returns a clause and its section.
    fn read_source(&self, server: ServerId, attempts: &[PastAttempt], ended: Time) -> (Text, &'static str) {
        let unknown = (text!("{server} read its own state, without a log entry", server), "thesis §6.4");
        let mut own = attempts.iter().rev().filter(|attempt| attempt.server == server);
        let (leader, proof) = match own.find_map(|attempt| self.reaction(attempt)) {
            Some((_, Note::HoldsRead { round, .. })) => (server, Some(Confirmed::Round(*round))),
            Some((_, Note::AnswersRead { by, .. })) => (server, Some(*by)),
            Some((start, Note::ForwardsRead { leader })) => (*leader, self.next_proof(*leader, start, ended)),
            Some((start, _)) => (server, self.next_proof(server, start, ended)),
            None if attempts.is_empty() => return unknown,
            // A local read causes no decision, but neither does a request that arrives after its attempt is over.
            None => (server, self.next_proof(server, attempts[0].window.start, ended).or(Some(NO_PROOF))),
        };

        match proof {
            Some(NO_PROOF) => (text!("{server} read locally, without checking with a majority", server), "§8"),
            Some(Confirmed::Round(_)) => {
                let source = text!(
                    "{server} read its own state after a majority had confirmed in a round of heartbeats that {leader} still led",
                    server,
                    leader
                );
                (source, "thesis §6.4")
            }
            Some(Confirmed::Lease) => {
                let source = text!(
                    "{server} read its own state under the lease of {leader}, which is a majority's recent promise to elect no other leader",
                    server,
                    leader
                );
                (source, "thesis §6.4.1")
            }
            Some(Confirmed::Alone) => (
                text!("{server} read its own state, and the leader {leader} alone was a majority", server, leader),
                "thesis §6.4",
            ),
            None => unknown,
        }
    }

    /// Returns the proof with which a leader answered its first read between the record `start` and a time.
    fn next_proof(&self, leader: ServerId, start: usize, until: Time) -> Option<Confirmed> {
        self.records[start..].iter().take_while(|record| record.at <= until).find_map(|record| match record.what {
            What::Decided(id, Note::AnswersRead { by, .. }) if id == leader => Some(by),
            _ => None,
        })
    }

    fn with_staleness(&self, source: Text, client: &Client, call: &Call) -> Text {
        let is_this_call = |(position, _): &(usize, _)| client.history().nth(*position) == Some(call);
        match self.stale_reads(client).into_iter().find(is_this_call) {
            Some((_, index)) => {
                text!("{source}, and this stale answer lacks the committed write at index {index}", source, index)
            }
            None => source,
        }
    }

    fn given_up(&self, client: ClientId, call: &Call, attempts: &[PastAttempt]) -> Reason {
        let request = quoted(&call.operation);
        let state = match (call.tries, attempts) {
            (1, [only]) => {
                text!(
                    "{client} asked only {server}, and has given up on {request}",
                    client,
                    server = only.server,
                    request
                )
            }
            (..=1, _) => text!("{client} has given up on {request}", client, request),
            (count, _) => text!("{client} has given up on {request} after {count} attempts", client, request, count),
        };

        // Where the attempts show no missing majority, a fault that lasts is named beside their cause.
        let (cause, fault) = match self.missing_majority(attempts) {
            Some(cause) => (cause, None),
            None => (self.last_failure(attempts), self.lasting_trouble()),
        };
        self.with_fate(Reason::new(Claim::State, state, cause), client, call).and(fault.unwrap_or_default()).see("§8")
    }

    /// Says why the last attempt that was not just redirected has failed, as a clause.
    fn last_failure(&self, attempts: &[PastAttempt]) -> Text {
        let Some(last) = attempts.last() else { return text!("no answer has arrived") };
        let server = last.server;

        let failure =
            attempts.iter().rev().find_map(|attempt| self.mishap(attempt).or_else(|| self.missing_leader(attempt)));
        failure.or_else(|| self.wait_of_read(last)).unwrap_or_else(|| match self.reaction(last) {
            Some((_, Note::Redirects { .. } | Note::FailsRead { .. })) => text!("{server} was not the leader", server),
            Some((_, Note::RefusesCommand { .. })) => text!("{server} refused it during a leadership transfer", server),
            _ => text!("no result came from {server} in time", server),
        })
    }

    /// Adds what became of a request whose client has given up.
    fn with_fate(&self, reason: Reason, client: ClientId, call: &Call) -> Reason {
        if let Some(index) = self.world.checker().first_applied(client, call.serial) {
            return reason.and(text!("It has taken effect all the same, as entry {index}.", index));
        }

        let entries = self.entries_of_request(client, call.serial);
        let Some(&last) = entries.last() else { return reason };
        let fate = self.entry(last);
        // Another attempt may still be in flight, or in another log.
        if fate.claim == Claim::Lost && entries.len() == 1 && call.tries == 1 {
            let state = text!("{client}'s request {request} is lost", client, request = quoted(&call.operation));
            return Reason { rest: reason.first, ..fate.explaining(state) };
        }
        reason.and(fate.first).naming(last)
    }

    /// Returns the recorded entries of a request, the oldest first.
    pub(super) fn entries_of_request(&self, client: ClientId, serial: u64) -> Vec<Position> {
        let is_own = |record_index| {
            let request = self.appended_request(record_index);
            request.is_some_and(|request| (request.client, request.serial) == (Some(client), serial))
        };
        Vec::from_iter(self.records.iter().enumerate().filter_map(|(record_index, record)| match record.what {
            What::Decided(_, Note::AppendsCommand { at }) if is_own(record_index) => Some(at),
            _ => None,
        }))
    }
}
