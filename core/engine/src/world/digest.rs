//! A digest of a world that is the same on every machine: native or wasm, debug or release.
//!
//! Share links contain the digest. Its fields and their order are therefore frozen (version 1). It describes the
//! visible state and not how the code stores it, so a later version of the code gives the same digest for the same run.
//!
//! The literal numbers in this file are tags that tell variants and optional fields apart. Never change or reuse one.
//! The fields of newer features are written only if they are in use, so that older runs keep their digest.

use alloc::string::ToString;
use core::hash::{Hash, Hasher};

use raft_core::{Entry, HardState, Log, Membership, Message, Payload, Position, RoleName, View, VoteRefusal};
use raft_sim_scenario::clock::Pace;
use raft_sim_scenario::{MessageKind, Protocol};

use super::client::{Client, Verdict};
use super::kv_store::Store;
use super::network::{Flight, Parcel, Reply};
use super::node_host::{Condition, Server};
use crate::world::World;
pub use raft_sim_scenario::hasher::Digest;

/// Returns the digest of a world, version 1.
pub(crate) fn of_world(world: &World) -> u64 {
    let mut digest = FrozenFields(Digest::new());
    digest.word(world.now().0);
    for server in world.servers() {
        digest.server(server);
        digest.configuration(server, world.members_at_start());
        digest.limits(server);
    }
    for flight in world.flights() {
        digest.flight(flight);
    }
    for client in world.clients() {
        digest.client(client);
    }
    for cut in &world.network.cuts {
        cut.hash(&mut digest.0);
    }

    if world.protocol() == Protocol::MultiPaxos {
        digest.newer_field(&[26]);
    }
    for bug in world.bugs() {
        digest.newer_field(&[22]);
        digest.0.write(bug.name().as_bytes());
    }
    for edited in world.edited_rules() {
        digest.newer_field(&[23]);
        digest.0.write(edited.to_string().as_bytes());
    }

    digest.0.finish()
}

/// A digest that takes the parts of a world in the frozen form.
struct FrozenFields(Digest);

impl FrozenFields {
    fn word(&mut self, word: u64) {
        self.0.word(word);
    }

    fn server(&mut self, server: &Server) {
        self.word(u64::from(server.id.0));
        self.word(match server.condition() {
            Condition::Up => 0,
            Condition::Paused => 1,
            Condition::Down => 2,
        });
        self.log(server.log());
        self.state(server.disk().state);
        self.word(server.disk().log.last_index().0);

        // A server that is down has only its disk.
        let Some(view) = server.view() else { return };
        self.protocol_state(&view);
        self.timers(server);

        if view.reads > 0 || view.read_lease.is_some() || server.pending_reads() > 0 {
            self.newer_field(&[
                19,
                view.reads as u64,
                u64::from(view.read_lease.is_some()),
                server.pending_reads() as u64,
            ]);
        }
        if server.pace() != Pace::TRUE {
            self.newer_field(&[20, server.pace().as_percent().into()]);
        }
        if let Some(store) = server.store() {
            self.store(store);
        }
    }

    fn protocol_state(&mut self, view: &View<'_>) {
        self.word(match view.role {
            RoleName::Follower => 0,
            RoleName::Candidate => 1,
            RoleName::Leader => 2,
            RoleName::PreCandidate => 3,
        });
        self.state(HardState { term: view.term, voted_for: view.voted_for });
        self.word(view.leader.map_or(0, |leader| u64::from(leader.0)));
        self.word(view.commit.0);
        self.word(view.applied.0);

        for vote in view.votes {
            self.word(u64::from(vote.0));
        }
        for progress in view.followers {
            self.word(progress.matched.0);
            self.word(progress.next.0);
        }
    }

    fn timers(&mut self, server: &Server) {
        self.word(server.election_timer().map_or(0, |(_, due)| due.0));
        self.word(server.heartbeat_timer().map_or(0, |(_, due)| due.0));
        for (_, due) in server.other_timers() {
            self.word(due.0);
        }
    }

    /// Adds the values, and the sessions that have expired.
    fn store(&mut self, store: &Store) {
        for (key, value) in store.iter() {
            self.0.write(key.as_bytes());
            self.0.write(value.as_bytes());
        }
        for (client, serial, answer) in store.sessions() {
            if answer.is_none() {
                self.newer_field(&[21, client.0.into(), serial]);
            }
        }
    }

    /// Adds the keys that expire.
    fn limits(&mut self, server: &Server) {
        for (key, limit) in server.store().into_iter().flat_map(|store| store.limits()) {
            self.newer_field(&[24, limit.ttl.0, limit.token.0, limit.written.0]);
            self.0.write(key.as_bytes());
        }
    }

    /// Adds the configuration of a server if it differs from the configuration at the start.
    fn configuration(&mut self, server: &Server, at_start: &Membership) {
        if let Some(view) = server.view().filter(|view| view.members != at_start) {
            self.members(view.members);
            self.word(view.joining.map_or(0, |joining| u64::from(joining.0)));
        }
    }

    fn state(&mut self, state: HardState) {
        self.word(state.term.0);
        self.word(state.voted_for.map_or(0, |to| u64::from(to.0)));
    }

    fn log(&mut self, log: &Log) {
        self.word(log.last_index().0);
        if log.base() != Position::default() {
            self.newer_field(&[log.base().index.0, log.base().term.0]);
        }
        for entry in log.iter() {
            self.entry(entry);
        }
    }

    fn entry(&mut self, entry: &Entry) {
        self.word(entry.term.0);
        match &entry.payload {
            Payload::Noop => self.word(0),
            Payload::Command(command) => {
                self.0.write(command.bytes());
                // With `entry-size`, a command counts as more bytes than it stores.
                if command.len() != command.bytes().len() {
                    self.newer_field(&[command.len() as u64]);
                }
            }
            Payload::Membership(membership) => self.members(membership),
        }
    }

    fn members(&mut self, membership: &Membership) {
        for set in [&membership.voters, &membership.outgoing, &membership.learners] {
            self.word(set.len() as u64);
            for id in set {
                self.word(u64::from(id.0));
            }
        }
    }

    /// Adds a field of a newer feature as its length and its words. The first word of a new field is an unused tag.
    fn newer_field(&mut self, words: &[u64]) {
        self.word(words.len() as u64);
        for word in words {
            self.word(*word);
        }
    }

    fn flight(&mut self, flight: &Flight) {
        self.word(flight.from.number());
        self.word(flight.to.number());
        self.word(flight.sent.0);
        self.word(flight.due.0);
        self.word(flight.held.map_or(0, |held| held.0 + 1));
        self.word(u64::from(flight.lost.is_some()));

        if let Some(vote) = &flight.vote {
            self.newer_field(&[27, vote.first.0, vote.is_last.into(), vote.snapshot.is_some().into()]);
            for entry in vote.entries.iter() {
                self.entry(entry);
            }
        }

        match &flight.parcel {
            Parcel::Raft(envelope) => {
                self.word(envelope.term.0);
                self.message(&envelope.message);
            }
            Parcel::Request { serial, .. } => self.word(*serial),
            Parcel::Program { kind, body } => {
                // The word is the kind's position, so a new kind must come last.
                self.word(MessageKind::all().take_while(|other| other != kind).count() as u64);
                self.0.write(body.as_bytes());
            }
            Parcel::Answer { serial, reply, .. } => {
                self.word(*serial);
                self.word(u64::from(matches!(reply, Reply::Outcome(_))));
            }
        }
    }

    /// Adds a message. Each of the oldest kinds ends with exactly three words: its tag and two fields.
    fn message(&mut self, message: &Message) {
        let words = match message {
            Message::RequestVote { last, transfer } => {
                if *transfer {
                    self.word(1);
                }
                [1, last.index.0, last.term.0]
            }
            Message::RequestPreVote { next, last } => [6, next.0, last.index.0],
            Message::PreVoteReply { next, refused } => [7, next.0, refusal_code(refused)],
            Message::TimeoutNow => [8, 0, 0],
            Message::RequestVoteReply { refused } => [2, refusal_code(refused), 0],
            Message::AppendEntries { previous, entries, commit, .. } => {
                for entry in entries.iter() {
                    self.entry(entry);
                }
                [3, previous.index.0, commit.0]
            }
            Message::AppendAccepted { matched, .. } => [4, matched.0, 0],
            Message::AppendRefused { previous, last, .. } => [5, previous.0, last.0],
            newer => return self.newer_message(newer),
        };

        for word in words {
            self.word(word);
        }
    }

    /// Adds a kind of message that `message` does not match. A new kind needs an arm here, or its fields are left out.
    fn newer_message(&mut self, message: &Message) {
        match message {
            Message::InstallSnapshot { last, offset, piece, .. } => {
                self.newer_field(&[9, last.index.0, last.term.0, *offset as u64, piece.len() as u64]);
            }
            Message::PieceAccepted { last, received, .. } => self.newer_field(&[10, last.index.0, *received as u64]),
            Message::ReadIndex { id } => self.newer_field(&[11, id.0]),
            Message::ReadIndexReply { id, index } => {
                self.newer_field(&[12, id.0, index.map_or(0, |index| index.0 + 1)])
            }
            Message::Heartbeat { commit, sent, .. } => {
                self.newer_field(&[13, commit.0, sent.map_or(0, |sent| sent.0 + 1)])
            }
            Message::HeartbeatReply { verified, .. } => self.newer_field(&[14, verified.0]),
            Message::StreamOpen { epoch, last } => self.newer_field(&[15, *epoch, last.index.0, last.term.0]),
            Message::StreamReset { epoch, at } => self.newer_field(&[16, *epoch, at.index.0, at.term.0]),
            Message::StreamEntries { epoch, previous, entries, commit } => {
                for entry in entries.iter() {
                    self.entry(entry);
                }
                self.newer_field(&[17, *epoch, previous.index.0, commit.0]);
            }
            Message::StreamAck { epoch, matched } => self.newer_field(&[18, *epoch, matched.0]),
            _ => {}
        }
    }

    fn client(&mut self, client: &Client) {
        if client.is_paused() {
            self.newer_field(&[25, client.id.0.into()]);
        }

        for call in client.history() {
            self.word(call.invoked.0);
            self.word(match &call.result {
                None => 0,
                Some((_, Verdict::Ok(_))) => 1,
                Some((_, Verdict::Failed)) => 2,
                Some((_, Verdict::Unknown)) => 3,
                Some((_, Verdict::Expired)) => 4,
            });
        }
    }
}

fn refusal_code(refused: &Option<VoteRefusal>) -> u64 {
    match refused {
        None => 0,
        Some(VoteRefusal::StaleTerm { .. }) => 1,
        Some(VoteRefusal::AlreadyVoted { .. }) => 2,
        Some(VoteRefusal::LogBehind { .. }) => 3,
        Some(VoteRefusal::HearsLeader { .. }) => 4,
        Some(VoteRefusal::Removed { .. }) => 5,
    }
}
