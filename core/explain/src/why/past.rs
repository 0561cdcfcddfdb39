//! The causes of the present state, read from the records.
//!
//! These are the building blocks of all answers. Most check one fact in the world, such as a cut link, and then search
//! the records backwards for the event that caused it.

use alloc::vec::Vec;

use raft_core::{Membership, Note, RuleSet, ServerId, Time};
use raft_sim_engine::world::World;
use raft_sim_engine::world::event_log::{Record, Trip, What};
use raft_sim_engine::world::network::{Flight, Loss, Place};
use raft_sim_engine::world::node_host::{Condition, Server};
use raft_sim_scenario::{MessageKind, Protocol};

use super::fact::{Counted, Fact, Reason, Since};
use crate::facts::links::loss_in_flight;

/// The maximum number of records to read, from the current moment back.
const MAX_RECORDS: usize = 100_000;

/// A world with the records of its run.
#[derive(Clone, Copy)]
pub(super) struct Past<'a> {
    pub(super) world: &'a World,
    pub(super) records: &'a [Record],
}

impl Fact {
    /// Returns a reason without a known cause.
    pub(super) fn alone(self) -> Reason {
        Reason { fact: self, since: None }
    }

    pub(super) fn since(self, since: Option<Since>) -> Reason {
        Reason { fact: self, since }
    }
}

pub(super) fn decision(server: ServerId, note: Note, since: Since) -> Reason {
    Fact::Decided { server, note }.since(Some(since))
}

impl Past<'_> {
    pub(super) fn now(&self) -> Time {
        self.world.now()
    }

    /// Returns the value that `extract` takes from the latest record that it accepts, with that record's event.
    pub(super) fn find_last<T>(&self, extract: impl Fn(&What) -> Option<T>) -> Option<(T, Since)> {
        self.records
            .iter()
            .rev()
            .take(MAX_RECORDS)
            .find_map(|record| extract(&record.what).map(|found| (found, Since { event: record.event, at: record.at })))
    }

    pub(super) fn when(&self, is_match: impl Fn(&What) -> bool) -> Option<Since> {
        self.find_last(|what| is_match(what).then_some(())).map(|(_, since)| since)
    }

    /// Returns the last matching decision of a server.
    pub(super) fn last_decision(&self, id: ServerId, is_match: impl Fn(&Note) -> bool) -> Option<(Note, Since)> {
        self.find_last(|what| match what {
            What::Decided(server, note) if *server == id && is_match(note) => Some(note.clone()),
            _ => None,
        })
    }

    pub(super) fn when_decided(&self, id: ServerId, is_match: impl Fn(&Note) -> bool) -> Option<Since> {
        self.last_decision(id, is_match).map(|(_, since)| since)
    }

    /// Returns the last matching decision of a server that only Multi-Paxos has.
    pub(super) fn paxos_decision(&self, id: ServerId, is_match: impl Fn(&raft_paxos::Note) -> bool) -> Option<Reason> {
        if self.world.protocol() == Protocol::Raft {
            return None;
        }

        let is_wanted = |what: &What| matches!(what, What::Paxos(server, note) if *server == id && is_match(note));
        let (what, since) = self.find_last(|what| is_wanted(what).then(|| what.clone()))?;
        Some(Fact::Told(Record { at: since.at, event: since.event, what }.into()).since(Some(since)))
    }

    /// Returns a reason if a leader of Multi-Paxos gave its term to older entries.
    pub(super) fn took_over(&self, id: ServerId) -> Option<Reason> {
        let own = self.world.server(id)?.term();
        self.paxos_decision(id, |note| matches!(note, raft_paxos::Note::TakesOver { term, .. } if *term == own))
    }

    /// Returns a reason if the server is down or paused.
    pub(super) fn outage(&self, server: &Server) -> Option<Reason> {
        let id = server.id;
        match server.condition() {
            Condition::Up => None,
            Condition::Paused => {
                Some(Fact::Paused(id).since(self.when(|what| matches!(what, What::Paused(other) if *other == id))))
            }
            Condition::Down => {
                Some(Fact::Down(id).since(self.when(|what| matches!(what, What::Crashed(other, _) if *other == id))))
            }
        }
    }

    pub(super) fn cut(&self, from: ServerId, to: ServerId) -> Option<Reason> {
        let cuts_link = |what: &What| match what {
            What::Cut(links) => links.contains(&(from, to)),
            What::Partitioned(groups) => !groups.iter().any(|group| group.contains(&from) && group.contains(&to)),
            _ => false,
        };
        self.world.is_cut(from, to).then(|| Fact::Cut { from, to }.since(self.when(cuts_link)))
    }

    /// Returns a reason if a disk write of the server is not complete.
    pub(super) fn pending_disk_write(&self, server: &Server) -> Option<Reason> {
        let first = server.process()?.disk.unsynced.front()?;
        Some(Fact::DiskPending { server: server.id, left: first.due.since(self.now()) }.alone())
    }

    /// Returns the messages of these kinds that are in flight from one endpoint to another.
    pub(super) fn flights(&self, from: Place, to: Place, kinds: &[MessageKind]) -> Vec<Reason> {
        let flights = self.world.flights().into_iter();
        let flights = flights.filter(|flight| (flight.from, flight.to) == (from, to) && kinds.contains(&flight.kind()));
        flights.map(|flight| self.flight(flight)).collect()
    }

    /// Describes a message in flight: it is held, it will be lost, or it is on its way.
    pub(super) fn flight(&self, flight: &Flight) -> Reason {
        let trip = flight.trip();
        if flight.held.is_some() {
            let held = |what: &What| matches!(what, What::Held(held) if held.id == trip.id);
            return Fact::Held(trip).since(self.when(held));
        }

        let is_down = flight.to.server().and_then(|id| self.world.server(id)).is_some_and(|server| !server.is_up());
        if let Some(loss) = loss_in_flight(self.world, flight).or(is_down.then_some(Loss::Down)) {
            return Fact::Lost { trip, loss }.alone();
        }

        Fact::UnderWay { trip, left: flight.due.since(self.now()) }.alone()
    }

    /// Returns a reason if the last matching message was lost. It ignores those in flight or sent before `since`.
    pub(super) fn lost(&self, from: Place, to: Place, kinds: &[MessageKind], since: Time) -> Option<Reason> {
        let is_match =
            |trip: &Trip| (trip.from, trip.to) == (from, to) && kinds.contains(&trip.kind) && trip.sent >= since;
        let ((trip, loss), when) = self.find_last(|what| match what {
            What::Lost(trip, loss) if is_match(trip) => Some((*trip, Some(*loss))),
            What::Arrived(trip) if is_match(trip) => Some((*trip, None)),
            _ => None,
        })?;
        Some(Fact::Lost { trip, loss: loss? }.since(Some(when)))
    }

    /// Returns the counts for one property in every active configuration (§6).
    pub(super) fn counts(&self, members: &Membership, what: Counted, agrees: impl Fn(ServerId) -> bool) -> Vec<Reason> {
        let rules = &self.world.in_force().rules;
        let mut reasons = Vec::new();

        for (voters, old) in [(&members.voters, false), (&members.outgoing, true)] {
            if !voters.is_empty() {
                let have = voters.iter().copied().filter(|id| agrees(*id)).collect();
                let need = rules.majority(voters.len());
                reasons.push(Fact::Count { what, have, need, voters: voters.clone(), old }.alone());
            }
        }
        reasons
    }
}
