//! What has really happened in a run, noted after each move: the entries that the servers have held, and the request
//! that each reply answers. Both are found here without the engine's help.

use std::collections::{BTreeMap, BTreeSet};

use raft_core::{Index, Log, Message, Note, Position, Term};
use raft_sim::explain::storyboard::{Move, Walk};
use raft_sim::explore::{Chance, draw};
use raft_sim::scenario::{MessageKind, parse};
use raft_sim::world::World;
use raft_sim::world::event_log::{Record, Trace, What};
use raft_sim::world::network::{Flight, Parcel, Place};
use raft_sim::world::run::Run;
use raft_sim::world::run::by_move::RunByMove;
use raft_sim_picture::moment::request_of;

/// The past of a run. The default knows nothing.
#[derive(Default)]
pub struct Past {
    /// For each entry that a log has had, the term of the entry before it.
    previous_terms: BTreeMap<Position, Term>,
    /// All messages, unless the run has a load.
    flights: BTreeMap<u64, Flight>,
    /// The request of each reply.
    requests: BTreeMap<u64, u64>,
    /// The requests that have arrived, and whose reply has not left yet, oldest first.
    unanswered: Vec<u64>,
    /// The messages that a heartbeat timer has sent.
    of_heartbeat_timer: BTreeSet<u64>,
}

impl Past {
    pub fn starting_in(world: &World) -> Past {
        let mut past = Past::default();
        past.note_entries(world);
        past.flights.extend(world.flights().into_iter().map(|flight| (flight.id, flight.clone())));
        past
    }

    /// Plays a run again up to its present event, and notes only the entries.
    pub fn of_entries(present: &Run) -> Past {
        let trace = &mut Trace::silent();
        let mut run = RunByMove::new(Run::new(present.scenario().clone(), trace));
        let mut past = Past::default();
        let mut ends = BTreeMap::new();
        loop {
            // A leader that is a majority can append, commit and compact its entries in one move.
            for server in run.run().world().servers() {
                let base = server.log().base();
                let mut end = ends.insert(server.id, server.log().last()).unwrap_or(base);
                while server.leads() && end.index < base.index {
                    let next = Position { index: end.index.next(), term: base.term };
                    past.previous_terms.insert(next, std::mem::replace(&mut end, next).term);
                }
            }
            past.note_entries(run.run().world());
            let is_there = !run.is_inside_step() && run.run().world().events() >= present.world().events();
            if is_there || run.advance(trace).is_none() {
                return past;
            }
        }
    }

    /// Notes a move, which has led to a world.
    pub fn add(&mut self, step: &Move, world: &World) {
        // A load has too many messages, and leaves no records of most.
        if world.settings().all().load > 0 {
            return;
        }
        self.note_entries(world);

        let mut arrived = None;
        for Record { what, .. } in &step.records {
            match what {
                What::Arrived(trip) if self.flights.contains_key(&trip.id) => arrived = Some(trip.id),
                What::Decided(_, Note::IgnoresLate { .. } | Note::StreamBreaks { .. }) => arrived = None,
                What::Heartbeats(_) => self.of_heartbeat_timer.extend(step.sent.clone()),
                What::Crashed(id, _) => self.unanswered.retain(|other| self.flights[other].to != Place::Server(*id)),
                _ => {}
            }
        }
        self.unanswered.extend(arrived);

        if !step.sent.is_empty() {
            for flight in world.flights().into_iter().filter(|flight| step.sent.contains(&flight.id)) {
                self.note_request_of(flight, step, world, arrived);
                self.flights.insert(flight.id, flight.clone());
            }
        }
    }

    fn note_entries(&mut self, world: &World) {
        for log in world.servers().iter().map(|server| server.log()) {
            for index in (log.base().index.0 + 1..=log.last_index().0).rev().map(Index) {
                let previous = log.term(index.previous()).unwrap();
                if self.previous_terms.insert(log.position(index).unwrap(), previous).is_some() {
                    break;
                }
            }
        }
    }

    /// A reply leaves at once, or else in the order of the requests when the disk has caught up.
    fn note_request_of(&mut self, reply: &Flight, step: &Move, world: &World, arrived: Option<u64>) {
        let original = step.records.iter().find_map(|record| match record.what {
            What::Duplicated(copy) if copy.id == reply.id => {
                world.flights().into_iter().find(|other| other.parcel == reply.parcel && other.sent == copy.sent)
            }
            _ => None,
        });
        if let Some(original) = original {
            if self.of_heartbeat_timer.contains(&original.id) {
                self.of_heartbeat_timer.insert(reply.id);
            }
            self.requests.extend(self.requests.get(&original.id).map(|request| (reply.id, *request)));
            return;
        }

        let is_request = |id: &u64| can_answer(reply, &self.flights[id]);
        if let Some(request) = arrived.into_iter().chain(self.unanswered.iter().copied()).find(is_request) {
            self.unanswered.retain(|other| *other != request);
            self.requests.insert(reply.id, request);
        }
    }

    /// Returns the term that a log has at an index, or had before a snapshot; `None` after its end, or if unknown.
    pub fn term_in(&self, log: &Log, index: Index) -> Option<Term> {
        let mut at = log.position(index.max(log.base().index))?;
        while at.index > index {
            at = Position { index: at.index.previous(), term: *self.previous_terms.get(&at)? };
        }
        Some(at.term)
    }

    pub fn request_of(&self, reply: u64) -> Option<&Flight> {
        self.requests.get(&reply).map(|request| &self.flights[request])
    }

    /// Returns whether a message is a heartbeat or answers one; `None` if that is unknown.
    pub fn is_of_heartbeat(&self, id: u64) -> Option<bool> {
        let flight = self.flights.get(&id)?;
        match (flight.kind(), message(flight)) {
            (MessageKind::Heartbeat | MessageKind::HeartbeatReply, _) => Some(true),
            (MessageKind::AppendReply | MessageKind::StreamAck, _) => {
                let request = self.request_of(id)?;
                Some(self.is_of_heartbeat(request.id)? && request.kind() != MessageKind::Append)
            }
            (_, Some(Message::StreamEntries { entries, .. })) => Some(entries.is_empty()),
            // A heartbeat repeats the entries that are not acknowledged.
            (kind, _) => Some(kind == MessageKind::Append && self.of_heartbeat_timer.contains(&id)),
        }
    }
}

fn message(flight: &Flight) -> Option<&Message> {
    if let Parcel::Raft(envelope) = &flight.parcel { Some(&envelope.message) } else { None }
}

/// Returns true if the fields of a reply fit those of a request.
fn can_answer(reply: &Flight, request: &Flight) -> bool {
    use Message::*;

    if (reply.from, reply.to) != (request.to, request.from) {
        return false;
    }
    let (answer, question) = match (&reply.parcel, &request.parcel) {
        (Parcel::Raft(answer), Parcel::Raft(question)) => (answer, question),
        (Parcel::Answer { serial, tries, .. }, Parcel::Request { serial: asked, tries: attempt, .. }) => {
            return (serial, tries) == (asked, attempt);
        }
        _ => return false,
    };

    let has_same_term = answer.term == question.term;
    match (&answer.message, &question.message) {
        (AppendAccepted { matched, round }, AppendEntries { previous, entries, round: asked, .. }) => {
            has_same_term && round == asked && matched.0 == previous.index.0 + entries.len() as u64
        }
        (AppendAccepted { matched, round }, InstallSnapshot { last, offset, of, piece, .. }) => {
            has_same_term && *round == 0 && *matched >= last.index && offset + piece.len() == *of
        }
        (HeartbeatReply { round, .. }, Heartbeat { round: asked, .. }) => has_same_term && round == asked,
        (StreamAck { matched, .. }, StreamEntries { previous, entries, .. }) => {
            has_same_term && matched.0 >= previous.index.0 + entries.len() as u64
        }
        (RequestVoteReply { refused }, RequestVote { .. }) => has_same_term || refused.is_some(),
        (AppendRefused { .. }, AppendEntries { .. } | InstallSnapshot { .. } | Heartbeat { .. })
        | (PieceAccepted { .. }, InstallSnapshot { .. })
        | (PreVoteReply { .. }, RequestPreVote { .. }) => true,
        _ => false,
    }
}

#[test]
fn the_engine_knows_the_request_of_each_reply() {
    let mut late_replies = 0;
    for seed in 0..effort::runs(200) {
        let chance = &mut Chance::new(seed);
        let mut lines = vec![format!("raft 1\nservers 3\nclients 2\nseed {seed}\nset loss 5%")];
        lines.extend(draw::settings(&["replication", "batch", "pre-vote"], chance));
        lines.push(format!(
            "set fsync {}ms\nset disk-blocks {}",
            chance.pick(&[0, 5, 30]),
            chance.pick(&["on", "off"])
        ));
        for step in 1..20 {
            let action = chance.pick(&["write x=1", "write x=2 by C2", "read x", "isolate S1", "isolate S2", "heal"]);
            lines.push(format!("at {}ms {action}", 70 * step));
        }

        let mut walk = Walk::from_start(&parse(&lines.join("\n")).unwrap().scenario.into());
        let mut past = Past::starting_in(walk.world());
        while let Some(step) = walk.next() {
            past.add(&step, walk.world());
            for flight in walk.world().flights().into_iter().filter(|flight| step.sent.contains(&flight.id)) {
                let request = past.request_of(flight.id);
                let is_reply = request_of(flight.kind()) != flight.kind();
                assert_eq!(flight.request.is_some(), is_reply, "seed {seed}: {flight:?}");
                assert!(request.is_none_or(|request| flight.request == Some(request.id)), "seed {seed}: {flight:?}");

                let is_heartbeat = flight.kind() != MessageKind::Append && flight.parcel.agrees() != Some(false);
                let is_routine = past.is_of_heartbeat(flight.id).map(|is_of_one| is_of_one && is_heartbeat);
                assert!(is_routine.is_none_or(|is_routine| flight.is_routine == is_routine), "seed {seed}: {flight:?}");
                late_replies += usize::from(request.is_some_and(|request| request.due < flight.sent));
            }
        }
    }
    assert!(late_replies > 20, "{late_replies}");
}

#[test]
fn late_votes_of_multi_paxos_and_forwarded_reads_have_their_requests() {
    for (setting, kind) in
        [("protocol multi-paxos", MessageKind::VoteReply), ("protocol raft", MessageKind::ReadIndexReply)]
    {
        let steps = "at 0ms timeout S1\nat 200ms read x from S2\nread x from S3 by C2\nat 400ms mark end";
        let text = format!("raft 1\nservers 3\nclients 2\n{setting}\nset reads index\nset fsync 5ms\n{steps}");
        let mut walk = Walk::from_start(&parse(&text).unwrap().scenario.into());
        let mut flights = BTreeMap::new();
        while walk.next().is_some() {
            flights.extend(walk.world().flights().into_iter().map(|flight| (flight.id, flight.clone())));
        }

        let replies = Vec::from_iter(flights.values().filter(|flight| flight.kind() == kind));
        assert_eq!(replies.len(), 2, "{setting}");
        for reply in replies {
            let request = &flights[&reply.request.unwrap()];
            assert_eq!((request.kind(), request.from), (request_of(kind), reply.to), "{setting}");
            assert!(request.due < reply.sent, "{setting}");
        }
    }
}
