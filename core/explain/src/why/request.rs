//! The reasons why a client waits (§8, thesis §6.3, §6.4).
//!
//! A client numbers its operations (`serial`) and runs one at a time, while the later ones queue in `wishes`. A
//! question can be about a finished operation, the current one, or one that has not started.

use alloc::boxed::Box;
use alloc::vec::Vec;

use raft_core::{Index, Note, Time};
use raft_sim_engine::world::client::{Attempt, Client};
use raft_sim_engine::world::event_log::What;
use raft_sim_engine::world::kv_store::ClientId;
use raft_sim_engine::world::network::Place;
use raft_sim_engine::world::node_host::Server;
use raft_sim_scenario::MessageKind;

use super::fact::{Fact, Reason, Since};
use super::past::{Past, decision};

impl Past<'_> {
    /// Returns the reasons why a client waits for the operation with a number, by default its latest one.
    pub(super) fn waits(&self, id: ClientId, serial: Option<u64>) -> Vec<Reason> {
        let Some(client) = self.world.client(id) else { return Vec::new() };
        let wanted = serial.unwrap_or(client.serial);

        let pause = client.is_paused().then(|| {
            let since = self.when(|what| matches!(what, What::ClientPaused(paused) if *paused == id));
            Fact::ClientIsPaused(id).since(since)
        });
        let is_about_to_start = client.current.is_none() && !client.wishes.is_empty();
        if is_about_to_start && let Some(pause) = pause {
            return [pause].into();
        }

        if wanted > client.serial {
            return self.not_started(client, wanted);
        }

        match &client.current {
            Some(current) if wanted == client.serial => {
                pause.into_iter().chain(self.in_progress(client, current)).collect()
            }
            _ => self.ended(client, wanted),
        }
    }

    /// Returns the reasons why an operation has not started: it queues behind the current one, or does not exist.
    fn not_started(&self, client: &Client, serial: u64) -> Vec<Reason> {
        let is_queued = (serial - client.serial) as usize <= client.wishes.len();
        match &client.current {
            Some(current) if is_queued => {
                let operation = current.wish.operation.clone();
                let mut reasons: Vec<Reason> = [Fact::Behind { client: client.id, operation }.alone()].into();
                reasons.extend(self.in_progress(client, current));
                reasons
            }
            _ => [Fact::NotAsked { client: client.id, serial }.alone()].into(),
        }
    }

    /// Returns the reasons why a finished operation had to wait, from its first request on.
    fn ended(&self, client: &Client, serial: u64) -> Vec<Reason> {
        let id = client.id;
        let call = client.calls(serial).last();
        let Some((call, (ended, verdict))) = call.and_then(|call| Some((call, call.result.clone()?))) else {
            return [Fact::WaitsForNothing(id).alone()].into();
        };

        let end_record =
            self.records.iter().rev().find(|record| {
                record.at == ended && matches!(&record.what, What::Ended { client, .. } if *client == id)
            });
        let since = end_record.map(|record| Since { event: record.event, at: record.at });

        let operation = call.operation.clone();
        let took = ended.since(call.invoked);
        let mut reasons: Vec<Reason> =
            [Fact::Ended { client: id, serial, operation, verdict, took }.since(since)].into();
        reasons.extend(self.events_of_request(id, call.invoked, ended));
        reasons
    }

    /// Returns the events of a request between two times: the servers that received it, their decisions, and the lost
    /// messages.
    fn events_of_request(&self, id: ClientId, from: Time, to: Time) -> Vec<Reason> {
        let mut asked = Vec::new();
        let mut reasons = Vec::new();

        for record in self.records.iter().filter(|record| (from..=to).contains(&record.at)) {
            let is_relevant = match &record.what {
                What::Asks { client, server, .. } if *client == id => {
                    asked.push(*server);
                    true
                }
                What::Decided(server, note) => asked.contains(server) && leads_to_answer(note),
                What::Crashed(server, _) => asked.contains(server),
                What::Lost(trip, _) => trip.from == Place::Client(id) || trip.to == Place::Client(id),
                _ => false,
            };

            if is_relevant && reasons.len() < MAX_EVENTS {
                let since = Since { event: record.event, at: record.at };
                reasons.push(Fact::Told(Box::new(record.clone())).since(Some(since)));
            }
        }
        reasons
    }

    /// Returns the reasons why a client's current operation has to wait.
    fn in_progress(&self, client: &Client, attempt: &Attempt) -> Vec<Reason> {
        let id = client.id;
        let asked = attempt.asked;
        let left = attempt.timeout.0.since(self.now());
        let since = self.when(|what| matches!(what, What::Asks { client, .. } if *client == id));

        // The attempt has its answer but the operation goes on, so the client was refused and waits to retry.
        if !attempt.open {
            let mut reasons: Vec<Reason> = [Fact::AsksLater { client: id, server: asked, left }.since(since)].into();
            reasons.extend(self.no_leader());
            return reasons;
        }

        let operation = attempt.wish.operation.clone();
        let tries = attempt.tries;
        let mut reasons: Vec<Reason> =
            [Fact::Asks { client: id, server: asked, operation, tries, left }.since(since)].into();
        let Some(server) = self.world.server(asked) else { return reasons };
        reasons.extend(self.outage(server));

        let client_end = Place::Client(id);
        let server_end = Place::Server(asked);
        let mut in_flight = self.flights(client_end, server_end, &[MessageKind::Request]);
        in_flight.extend(self.flights(server_end, client_end, &[MessageKind::Answer]));
        let is_in_flight = !in_flight.is_empty();
        reasons.extend(in_flight);

        // The server works on the request as a write or as a read. Otherwise, a message may have been lost.
        let Some(process) = server.process() else { return reasons };
        let read = process.reads.values().find(|read| read.client == id && read.serial == client.serial);
        if let Some(write) = self.pending_write(client, server) {
            reasons.extend(write);
        } else if let Some(read) = read {
            reasons.extend(self.pending_read(server, read.from, process.applied));
        } else if !is_in_flight {
            let sent = since.map_or(Time::ZERO, |since| since.at);
            let lost_answer = self.lost(server_end, client_end, &[MessageKind::Answer], sent);
            reasons.extend(lost_answer.or_else(|| self.lost(client_end, server_end, &[MessageKind::Request], sent)));
        }
        reasons
    }

    /// Returns the reasons why a server has not applied its entry for a client's current operation, if it has one.
    fn pending_write(&self, client: &Client, server: &Server) -> Option<Vec<Reason>> {
        if self.world.has_programs() {
            return self.pending_command(client, server);
        }

        let process = server.process()?;
        let applied = process.applied;
        let unapplied = process.waiting.iter().filter(|(index, waiting)| {
            waiting.client == client.id && waiting.serial == client.serial && *index > applied
        });
        // An earlier attempt can have left an entry that is replaced by now.
        let (index, waiting) = unapplied.max_by_key(|(_, waiting)| waiting.tries)?;

        let mut reasons: Vec<Reason> =
            [Fact::WaitsForEntry { server: server.id, index: *index, applied }.alone()].into();
        if server.commit() < *index {
            reasons.extend(self.write_not_committed(server, *index, waiting));
        }
        Some(reasons)
    }

    /// Returns the reasons why a server holds a read: it must first confirm a read index, and then apply up to it.
    fn pending_read(&self, server: &Server, read_index: Option<Index>, applied: Index) -> Vec<Reason> {
        let id = server.id;
        let mut reasons = Vec::new();

        if let Some(index) = read_index {
            reasons.push(Fact::ReadAt { server: id, index, applied }.alone());
            if server.commit() < index {
                reasons.extend(self.not_known(id, index));
            }
        } else {
            let delay = self.last_decision(id, delays_read);
            // A program does not say why it holds a read.
            if !self.world.has_programs() {
                reasons.push(Fact::ReadUnconfirmed(id).since(delay.as_ref().map(|(_, since)| *since)));
            }
            reasons.extend(delay.map(|(note, since)| decision(id, note, since)));
            reasons.extend(self.unconfirmed(id));
        }
        reasons
    }

    /// Returns the reasons why the heartbeat round for a read is not confirmed.
    fn unconfirmed(&self, server: raft_core::ServerId) -> Vec<Reason> {
        let Some(view) = self.world.server(server).and_then(|server| server.view()) else { return Vec::new() };
        let Some(leader) = view.leader else { return Vec::new() };

        // The leader waits for the voters, and a follower for the leader.
        let others: Vec<_> = if leader == server { view.members.all_voters() } else { [leader].into() };
        let kinds = [
            MessageKind::Heartbeat,
            MessageKind::Append,
            MessageKind::AppendReply,
            MessageKind::HeartbeatReply,
            MessageKind::ReadIndex,
            MessageKind::ReadIndexReply,
        ];

        let mut reasons = Vec::new();
        for other in others.into_iter().filter(|other| *other != server) {
            reasons.extend(self.world.server(other).and_then(|other| self.outage(other)));
            reasons.extend(self.cut(server, other));
            reasons.extend(self.cut(other, server));

            reasons.extend(self.flights(Place::Server(server), Place::Server(other), &kinds));
            reasons.extend(self.flights(Place::Server(other), Place::Server(server), &kinds));
        }
        reasons
    }
}

/// The maximum number of events in the answer about a finished operation.
const MAX_EVENTS: usize = 12;

/// Returns true if this is a step of a server towards an answer.
fn leads_to_answer(note: &Note) -> bool {
    delays_read(note)
        || matches!(
            note,
            Note::AnswersRead { .. } | Note::FailsRead { .. } | Note::AppendsCommand { .. } | Note::Commits { .. }
        )
}

fn delays_read(note: &Note) -> bool {
    matches!(note, Note::HoldsRead { .. } | Note::ReadTooEarly { .. } | Note::ForwardsRead { .. })
}
