//! The reason for a client's wait, or the outcome of its request (§8, thesis §6.3, §6.4).
//!
//! A *call* is one operation of a client, and an *attempt* is one sending of it to a server. While that server works on
//! the request, the client gets the cause of the entry or the read that it waits for.
//!
//! An attempt that is not `open` was refused, and its client is about to retry. A reason starts with two clauses,
//! "state: cause", and `explaining` replaces the state but keeps the cause.

use alloc::vec::Vec;

use raft_core::{Note, Position, ServerId, Time};
use raft_sim_engine::world::client::{Attempt, Call, Client, Verdict};
use raft_sim_engine::world::event_log::{Trip, What};
use raft_sim_engine::world::kv_store::{ClientId, Outcome};
use raft_sim_engine::world::network::{Flight, Loss, Parcel, Place, Reply};
use raft_sim_engine::world::node_host::{Reading, Server};
use raft_sim_scenario::Reads;
use raft_sim_scenario::text::Text;

use super::obstacle::both;
use super::{Claim, Inspector, Reason};
use crate::narration::{outcome, quoted};

impl Inspector<'_> {
    pub(super) fn client(&self, client: &Client) -> Reason {
        let unused = || Reason::plain(text!("{client} has sent no request yet.", client = client.id));
        self.request(client, client.serial).unwrap_or_else(unused)
    }

    /// Explains the request with a serial number; `None` if the client has not sent it.
    pub(super) fn request(&self, client: &Client, serial: u64) -> Option<Reason> {
        if client.is_paused() && serial >= client.serial {
            return Some(Reason::plain(text!("{client} is paused.", client = client.id)).claiming(Claim::Blocked));
        }

        let call = client.calls(serial).last()?;
        let reason = match &call.result {
            Some((ended, verdict)) => self.result(client, call, *ended, verdict),
            None => self.wait(client, client.waits_for()?)?,
        };
        Some(match call.tries {
            ..=1 => reason,
            count => reason.and(text!("{client} has sent this request {count} times.", client = client.id, count)),
        })
    }

    fn wait(&self, waiting: &Client, attempt: &Attempt) -> Option<Reason> {
        let client = waiting.id;
        let server = attempt.asked;
        let request = quoted(&attempt.wish.operation);
        let state = text!("{client} waits for the answer to {request}", client, request = &request);

        let answer = self
            .flight(Place::Server(server), Place::Client(client), &|flight| is_of_attempt(flight, waiting, attempt));
        if let Some(flight @ Flight { parcel: Parcel::Answer { reply: Reply::Outcome(_), .. }, .. }) = answer {
            let cause = in_flight(flight, text!("the answer of {server}", server));
            return Some(Reason::new(Claim::Announced, state, cause).see("§8"));
        }

        let host = self.world.server(server)?;
        let may_be_working = host.runs() && attempt.open && answer.is_none();
        if may_be_working {
            if let Some(entry) = pending_entry(host, waiting, attempt) {
                let index = entry.index;
                let state = text!(
                    "{client} waits for {server} to commit {request} as entry {index}",
                    client,
                    server,
                    request,
                    index
                );
                return Some(self.wait_for_entry(host, entry, state));
            }
            if let Some(read) = pending_read(host, waiting) {
                return self.wait_for_read(host, read, state);
            }
        }

        let cause = self.stalled_attempt(waiting, attempt, answer);
        let needs_majority =
            !attempt.wish.operation.is_read() || matches!(self.world.settings().all().reads, Reads::Log | Reads::Index);
        Some(match self.nobody_can_win() {
            // No server would do better, so the fate of this attempt is not the reason.
            Some(reason) if needs_majority => {
                reason.explaining(text!("{client} finds no leader with a majority for {request}", client, request))
            }
            None if self.world.leading().is_none() && needs_majority => {
                Reason::new(Claim::Waiting, state, text!("{cause}, while no server leads", cause)).see("§8")
            }
            _ => Reason::new(Claim::Waiting, state, cause).see("§8"),
        })
    }

    /// Says why no server works on an attempt. `refusal` is the server's answer, if one is in flight.
    fn stalled_attempt(&self, client: &Client, attempt: &Attempt, refusal: Option<&Flight>) -> Text {
        let server = attempt.asked;
        if let Some(flight) = refusal {
            both(self.refusal(server), in_flight(flight, text!("the refusal")))
        } else if !attempt.open {
            let reaction = match client.avoided_leader(client.serial, attempt.tries) {
                Some(leader) => text!(
                    "{client} ignores a repeated redirect to the outdated leader {leader}",
                    client = client.id,
                    leader
                ),
                None => text!("{client} pauses before it goes on", client = client.id),
            };
            both(self.refusal(server), reaction)
        } else if let Some(fault) = self.fault(server, server) {
            text!("it has asked {server}, but {fault}", server, fault = fault.clause(server, &[server]))
        } else {
            self.missing_answer(client, attempt)
        }
    }

    /// Says why a server has last turned a client away.
    fn refusal(&self, server: ServerId) -> Text {
        let refuses =
            |note: &Note| matches!(note, Note::Redirects { .. } | Note::RefusesCommand { .. } | Note::FailsRead { .. });
        match self.last_decision(server, &refuses) {
            Some((_, Note::RefusesCommand { .. })) => text!("{server} refused it during a leadership transfer", server),
            Some((_, Note::Redirects { leader: Some(leader) })) => {
                text!("{server} refused it in favour of {leader}", server, leader)
            }
            Some((_, Note::FailsRead { .. })) => text!("{server} gave the read up when no leader confirmed it", server),
            _ => text!("{server} refused it for lack of a known leader", server),
        }
    }

    fn wait_for_entry(&self, host: &Server, entry: Position, state: Text) -> Reason {
        let reason = if self.committed_at(entry.index) == Some(entry) {
            self.knowledge(host, entry)
        } else if host.leads() {
            self.uncommitted(host, entry).naming(entry)
        } else {
            self.entry(entry)
        };

        // The claims about an entry do not carry over, because a client can also get its answer from another server.
        let claim = if reason.claim == Claim::Blocked { Claim::Blocked } else { Claim::Waiting };
        reason.claiming(claim).explaining(state)
    }

    /// Names the next step of a read, and the fault that keeps it from happening.
    fn wait_for_read(&self, host: &Server, read: &Reading, state: Text) -> Option<Reason> {
        let server = host.id;
        let leader = host.view()?.leader.unwrap_or(server);
        let leading = self.world.server(leader)?;
        let leader_view = if leading.leads() { leading.view() } else { None };

        // `from` is the read index, which is known once the leader has confirmed the read.
        let need = match read.from {
            Some(index) => text!("{server} must first apply the log up to index {index}", server, index),
            None if leader_view.is_some_and(|view| leading.log().term(view.commit) != Some(view.term)) => {
                text!("{leader} must first commit an entry of its own term", leader)
            }
            None if leader == server => text!("a majority must first confirm that {server} still leads", server),
            None => text!("{server} must first get a read index from {leader}", server, leader),
        };

        let fault = match (self.fault(server, leader), leader_view) {
            (Some(fault), _) => Some(fault.clause(server, &[leader])),
            (None, Some(view)) if read.from.is_none() => self.lost_majority(&view).map(|shortfall| shortfall.cause),
            (None, _) => None,
        };

        let cause = match fault {
            Some(fault) => text!("{need}, but {fault}", need, fault),
            None => need,
        };
        Some(Reason::new(Claim::Waiting, state, cause).see("thesis §6.4"))
    }

    /// Says why a running server does not work on a client's request.
    fn missing_answer(&self, client: &Client, attempt: &Attempt) -> Text {
        let server = attempt.asked;
        let is_own = |flight: &&&Flight| [flight.from, flight.to].contains(&Place::Client(client.id));
        match self.flights.iter().filter(is_own).rfind(|flight| is_of_attempt(flight, client, attempt)) {
            Some(flight) if flight.to == Place::Server(server) => {
                in_flight(flight, text!("its request to {server}", server))
            }
            Some(flight) => in_flight(flight, text!("the answer of {server}", server)),
            None => self.silence_until(client.id, self.records.len()),
        }
    }

    /// Says why a client's last attempt before the record `end` got no answer.
    fn silence_until(&self, client: ClientId, end: usize) -> Text {
        let asked = self.records[..end].iter().enumerate().rev().find_map(|(record_index, record)| match record.what {
            What::Asks { client: id, server, .. } if id == client => Some((record_index, server)),
            _ => None,
        });
        let Some((start, server)) = asked else { return text!("no answer has arrived") };

        let link = (Place::Client(client), Place::Server(server));
        let is_request = |trip: Trip| (trip.from, trip.to) == link;
        let is_answer = |trip: Trip| (trip.to, trip.from) == link;
        let cause = self.records[start..end].iter().find_map(|record| match record.what {
            What::Lost(trip, Loss::Down) if is_request(trip) => {
                Some(text!("{server} was down when the request arrived", server))
            }
            What::Waits(trip) if is_request(trip) => {
                Some(text!("{server} was paused when the request arrived", server))
            }
            What::Lost(trip, _) if is_request(trip) => Some(lost(text!("its request to {server}", server))),
            What::Lost(trip, _) if is_answer(trip) => Some(lost(text!("the answer of {server}", server))),
            What::Crashed(id, _) if id == server => Some(text!("{server} crashed before it answered", server)),
            What::Decided(id, Note::StepsDown { led: true, .. }) if id == server => {
                Some(text!("{server} stepped down before it answered", server))
            }
            What::Arrived(trip) if is_answer(trip) => Some(text!("{server} refused the request", server)),
            _ => None,
        });
        cause.unwrap_or_else(|| text!("{server} did not answer in time", server))
    }

    /// Explains a call that has ended.
    fn result(&self, caller: &Client, call: &Call, ended: Time, verdict: &Verdict) -> Reason {
        let client = caller.id;
        let request = quoted(&call.operation);

        let end = self.end_record(client, call, ended);
        let answerer = end.and_then(|end| self.trigger(end)?.from.server());
        let applied = self.world.checker().first_applied(client, call.serial);
        let summary = outcome(client, &call.operation, verdict);

        let reason = match (verdict, applied) {
            (Verdict::Expired, _) => Reason::plain(summary).see("thesis §6.3"),
            (Verdict::Ok(Outcome::Done), Some(index)) => {
                let state = text!("{client} has heard that {request} is saved", client, request);
                Reason::new(Claim::State, state, text!("it was committed as entry {index}", index)).see("§8")
            }
            (Verdict::Ok(_), _) => {
                let state = text!("{client} has its answer to {request}", client, request);
                let cause = match (applied, answerer) {
                    (Some(index), _) => text!("it was committed as entry {index}", index),
                    (None, Some(server)) => self.read_source(caller, server, call, ended),
                    (None, None) => return Reason::plain(summary),
                };
                Reason::new(Claim::State, state, cause).and(summary).see("§8")
            }
            (Verdict::Failed | Verdict::Unknown, _) => {
                let cause = match answerer {
                    Some(server) => {
                        text!("it asked only {server}, which was not a leader that accepts requests", server)
                    }
                    None => self.silence_until(client, end.unwrap_or(0)),
                };
                let state = match call.tries {
                    ..=1 => text!("{client} has given up on {request}", client, request),
                    _ => text!("{client} has given up on {request} after its last attempt", client, request),
                };
                self.with_fate(Reason::new(Claim::State, state, cause), client, call).see("§8")
            }
        };

        match applied.and_then(|index| self.committed_at(index)) {
            Some(entry) => reason.naming(entry),
            None => reason,
        }
    }

    /// Returns the index of the record with which a call has ended at a time.
    fn end_record(&self, caller: ClientId, call: &Call, ended: Time) -> Option<usize> {
        let until = self.records.partition_point(|record| record.at <= ended);
        self.records[..until].iter().rposition(|record| match &record.what {
            What::Ended { client, operation, .. } => *client == caller && *operation == call.operation,
            _ => false,
        })
    }

    /// Says where the answer to a read without an entry came from.
    fn read_source(&self, client: &Client, server: ServerId, call: &Call, ended: Time) -> Text {
        let is_this_call = |(position, _): &(usize, _)| client.history().nth(*position) == Some(call);
        let missed = self.stale_reads(client).into_iter().find(is_this_call).map(|(_, index)| index);

        let mut meanwhile = self.records.iter().filter(|record| (call.invoked..=ended).contains(&record.at));
        let is_confirmed = meanwhile.any(|record| matches!(record.what, What::Decided(_, Note::AnswersRead { .. })));
        let source = match is_confirmed {
            true => text!("{server} read its own state, without a log entry", server),
            false => text!("{server} read locally, without checking with a majority", server),
        };

        match missed {
            Some(index) => {
                text!("{source}, and this stale answer lacks the committed write at index {index}", source, index)
            }
            None => source,
        }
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
            return fate.explaining(state).and(reason.first);
        }
        reason.and(fate.first).naming(last)
    }

    /// Returns the recorded entries of a request, the oldest first.
    pub(super) fn entries_of_request(&self, client: ClientId, serial: u64) -> Vec<Position> {
        let is_own = |entry| {
            self.request_in(entry).is_some_and(|request| (request.client, request.serial) == (Some(client), serial))
        };
        Vec::from_iter(self.records.iter().filter_map(|record| match record.what {
            What::Decided(_, Note::AppendsCommand { at }) if is_own(at) => Some(at),
            _ => None,
        }))
    }
}

/// Returns the entry that a server has appended for the present attempt, unless it has applied that index.
fn pending_entry(host: &Server, client: &Client, attempt: &Attempt) -> Option<Position> {
    let process = host.process()?;
    let (index, write) = process.waiting.iter().find(|(_, write)| {
        write.client == client.id && write.serial == client.serial && write.tries == attempt.tries
    })?;
    (*index > process.applied).then_some(Position { term: write.term, index: *index })
}

fn pending_read<'a>(host: &'a Server, client: &Client) -> Option<&'a Reading> {
    host.process()?.reads.values().find(|read| read.client == client.id && read.serial == client.serial)
}

/// Returns true if a message between a client and a server belongs to the present attempt.
fn is_of_attempt(flight: &Flight, client: &Client, attempt: &Attempt) -> bool {
    let (Parcel::Request { serial, tries, .. } | Parcel::Answer { serial, tries, .. }) = flight.parcel else {
        return false;
    };
    (serial, tries) == (client.serial, attempt.tries)
}

fn in_flight(flight: &Flight, message: Text) -> Text {
    match (flight.lost, flight.held) {
        (Some(_), _) => lost(message),
        (None, Some(_)) => text!("the network holds {message}", message),
        (None, None) => text!("{message} is still on its way", message),
    }
}

fn lost(message: Text) -> Text {
    text!("the network lost {message}", message)
}
