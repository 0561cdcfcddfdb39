//! The moment of a simulated world.
//!
//! [`Moment::of`] reads what every picture needs. A *mechanism* is a detail of Raft beyond roles and logs that a
//! picture can add, such as votes, quorums, disks or leases.

use alloc::string::ToString;
use alloc::vec::Vec;

use raft_core::{Entry, Index, Membership, Message, Note, Payload, RoleName, ServerId, State, Tally, Time, View};
use raft_sim_engine::world::World;
use raft_sim_engine::world::client::Client;
use raft_sim_engine::world::clock_and_disk_faults::Pace;
use raft_sim_engine::world::event_log::{Record, What};
use raft_sim_engine::world::kv_store::Request;
use raft_sim_engine::world::network::{Flight, Parcel, Place, Reply};
use raft_sim_engine::world::node_host::Server;
use raft_sim_scenario::MessageKind;
use raft_sim_scenario::operation::FILLER;

use super::clients::{client_state, read_result};
use super::{Load, MessageState, Moment, Replaced, ServerState, is_slow_link, share};
use crate::mechanisms::replication::link_speed;
use crate::mechanisms::votes::electoral_view;
use crate::mechanisms::{Mechanism, MechanismSet, Mechanisms};

/// The number of latest records that a moment reads.
const MAX_RECORDS: usize = 4_000;

/// The number of latest entries in which a key is looked for.
const SEARCHED_FOR_KEY: usize = 8;

/// The time of a disk write below which no disk is slow.
const SLOW_WRITE: Time = Time::millis(10);

/// A slow disk takes at least this many times as long as another one.
const SLOW_DISK_FACTOR: u64 = 4;

/// The number of heartbeats for which a replaced entry is visible.
const REPLACED_STAYS: u64 = 2;

/// The durable index of a server that reports none, with which every entry counts as stored.
const ALL_DURABLE: Index = Index(u64::MAX);

impl<'a> Moment<'a> {
    /// Returns the present moment of a world. `records` are its latest events, which show what was replaced a moment
    /// ago, and whom a client has asked.
    pub fn of(world: &'a World, records: &[Record]) -> Moment<'a> {
        let records = &records[records.len().saturating_sub(MAX_RECORDS)..];
        let leader = world.leader().and_then(|id| world.server(id)).and_then(Server::view);
        let settings = world.settings();
        let flights = world.flights();

        let mut moment = Moment {
            protocol: world.protocol(),
            servers: world.servers().iter().map(|server| server_state(world, server, leader.as_ref())).collect(),
            messages: flights.iter().map(|flight| message_state(world, flight)).collect(),
            cuts: world.network().cuts.iter().copied().collect(),
            slow_links: settings.special_links().filter(|(from, to)| is_slow_link(settings, *from, *to)).collect(),
            has_load: settings.all().load > 0,
            is_heavy_load: world.is_under_heavy_load(),
            has_few_messages: world.is_under_heavy_load() && super::traffic::is_light(world),
            streams: leader.as_ref().map(|leader| streams(world, leader)).unwrap_or_default(),
            key: key(world),
            members: members(world),
            members_at_start: Some(world.members_at_start()),
            rules: Some(&world.in_force().rules),
            history: Some(world.checker()),
            world: Some(world),
            given_term: world.given_term(),
            is_streaming: settings.all().replication == raft_sim_scenario::Replication::Streaming,
            is_pipelined: settings.all().replication != raft_sim_scenario::Replication::StopAndWait,
            has_sent_snapshot: has_sent_snapshot(world),
            lagging_followers: leader
                .as_ref()
                .map(|leader| lagging_followers(world, leader, &flights))
                .unwrap_or_default(),
            ..Moment::default()
        };

        moment.clients = world.clients().iter().map(|client| client_state(&moment, client, records)).collect();
        moment.blocked_streams = moment.streams.iter().copied().filter(|stream| is_blocked(world, *stream)).collect();
        moment.add_replaced(world, records);
        moment.add_exchanges(world, &flights, records);
        moment
    }

    /// Shows for whom each follower has voted in its term.
    pub fn show_votes(&mut self, world: &World) {
        for (shown, server) in self.servers.iter_mut().zip(world.servers()) {
            shown.vote = (shown.role == RoleName::Follower && shown.term.0 > 0).then(|| server.voted_for());
        }
    }

    /// Adds mechanisms. Of the records, it needs those with a [`lasting_key`](crate::mechanisms::lasting_key).
    ///
    /// Call it after `read_scenario`, whose sites it reads, and before `hide_verdicts`, which it would partly undo.
    pub fn show_mechanisms(&mut self, world: &World, records: &[Record], set: MechanismSet) {
        self.mechanisms = Mechanisms::of(world, &records[records.len().saturating_sub(MAX_RECORDS)..], set);
        self.add_missing_votes();
        self.set_link_speeds(world, set);
        self.copy_disks_to_servers(world);
    }

    /// Copies the votes from the mechanisms to the servers. A vote that `show_votes` has set stays.
    fn add_missing_votes(&mut self) {
        for server in &mut self.servers {
            let vote = self.mechanisms.election.votes.iter().find(|(id, _)| *id == server.id);
            server.vote = server.vote.or(vote.map(|(_, vote)| *vote));
        }
    }

    /// In a picture with windows or sites, gives a speed to each server whose link with the leader is slow. Clears all
    /// other speeds.
    fn set_link_speeds(&mut self, world: &World, set: MechanismSet) {
        let shows_link_speeds = set.has(Mechanism::Windows) || !self.sites.is_empty();
        for server in &mut self.servers {
            server.link_speed = None;
            if shows_link_speeds && let Some(leader) = world.leader() {
                let links = [(leader, server.id), (server.id, leader)];
                let slow_link = links.into_iter().find(|link| self.slow_links.contains(link));
                server.link_speed = slow_link.map(|(from, to)| link_speed(world, from, to));
            }
        }
    }

    /// Replaces the index that each server believes to be durable with the one that its disk really has, and adds the
    /// write times of slow disks. With `Mechanism::Durability` there is a disk for each server, and otherwise none.
    fn copy_disks_to_servers(&mut self, world: &World) {
        for (server, disk) in self.servers.iter_mut().zip(&self.mechanisms.disks) {
            server.durable = disk.last;
            server.write_time = server.has_slow_disk.then(|| world.settings().fsync(server.id));
        }
    }

    /// Returns the set that `show_mechanisms` was given, without the mechanisms that this world does not report.
    pub fn mechanism_set(&self) -> MechanismSet {
        self.mechanisms.set
    }

    /// Leaves out all mechanisms and votes. The servers keep their `link_speed`, `durable` and `write_time`.
    pub fn hide_mechanisms(&mut self) {
        self.mechanisms = Mechanisms::default();
        for server in &mut self.servers {
            server.vote = None;
        }
    }

    /// Leaves out what a first visitor does not need: the consistency checks, most of the key, and all mechanisms but
    /// the votes of a new leader, without which an election never shows its majority.
    pub fn keep_only_basics(&mut self) {
        let winners = core::mem::take(&mut self.mechanisms.election.winners);
        self.hide_mechanisms();
        self.mechanisms.election.winners = winners;
        self.mechanisms.has_basic_key = true;
        self.checks.clear();
    }

    /// Leaves out the picture's own verdicts, which would answer an open question.
    pub fn hide_verdicts(&mut self) {
        for client in &mut self.clients {
            client.is_wronged = false;
        }
        self.mechanisms.hide_verdicts();
        self.checks.clear();
    }

    /// Gives each server the entries of its latest truncation, while they are still visible.
    fn add_replaced(&mut self, world: &'a World, records: &[Record]) {
        let now = world.now();
        let settings = world.settings().all();
        let visible_for = Time(settings.heartbeat.0 * REPLACED_STAYS);
        // In a story without time, a replaced entry stays until the next move.
        let last_move = if now == Time::ZERO { records.iter().rfind(|record| !record.what.is_text()) } else { None };

        for record in records.iter().rev() {
            let has_expired = now.since(record.at) >= visible_for;
            let is_of_earlier_move = last_move.is_some_and(|last| record.event < last.event);
            // Time alone is not enough, because a scenario can hold several elections within one heartbeat.
            let starts_election = matches!(record.what, What::Decided(_, Note::Campaigns { .. }));
            if has_expired || is_of_earlier_move || starts_election {
                break;
            }

            let What::Decided(id, Note::Truncates { from, last, .. }) = record.what else { continue };
            let Some(server) = self.servers.iter_mut().find(|server| server.id == id) else { continue };
            // Skip an entry that is back in the log: a faulty server can remove one that its leader then sends again.
            if server.replaced.is_none() && server.log.is_some_and(|log| !log.holds(from)) {
                server.replaced = Some(Replaced {
                    at: from,
                    payload: world.checker().created_payload(from),
                    count: (last.0 + 1).saturating_sub(from.index.0),
                    fallen: share(now.since(record.at), settings.latency.end),
                });
            }
        }
    }
}

/// Returns the configuration of the leader. Without a leader, it is that of the running server with the latest log.
pub fn members(world: &World) -> Option<&Membership> {
    let leader = world.leader().and_then(|id| world.server(id)).and_then(Server::view);
    let view = leader.or_else(|| world.servers().iter().filter_map(Server::view).max_by_key(|view| view.last))?;
    Some(view.members)
}

/// Returns the key of the latest request. Before the first one, it is that of the latest entry.
fn key(world: &World) -> &str {
    let calls = world.clients().iter().filter_map(Client::last_call);
    let latest = calls.filter(|call| &**call.operation.key() != FILLER).max_by_key(|call| call.invoked);
    if let Some(call) = latest {
        return call.operation.key();
    }
    logged_key(world).filter(|key| *key != FILLER).unwrap_or("x")
}

/// Returns the key of one of the last entries of the latest log, or else any key that a server has.
fn logged_key(world: &World) -> Option<&str> {
    let log = world.servers().iter().map(Server::log).max_by_key(|log| log.last())?;
    let mut last_indexes = (0..=log.last_index().0).rev().take(SEARCHED_FOR_KEY);
    let logged = last_indexes.find_map(|index| key_of(log.entry(Index(index))?));
    logged.or_else(|| {
        let mut stores = world.servers().iter().filter_map(Server::store);
        let (key, _) = stores.find_map(|store| store.iter().next())?;
        Some(key)
    })
}

fn key_of(entry: &Entry) -> Option<&str> {
    let Payload::Command(command) = &entry.payload else { return None };
    let request = Request::decode(command)?;
    // The moment borrows from the world, so it takes the key from the bytes of the command.
    let key = request.operation.key().as_bytes();
    let borrowed = command.bytes().windows(key.len().max(1)).find(|bytes| *bytes == key)?;
    core::str::from_utf8(borrowed).ok()
}

fn server_state<'a>(world: &'a World, server: &'a Server, leader: Option<&View<'_>>) -> ServerState<'a> {
    let view = server.view();
    let progress = leader.and_then(|leader| leader.followers.iter().find(|progress| progress.server == server.id));
    let reports_log = server.log().last_index() > Index(0) || !world.hides_log(server.id);

    // A server can have a longer timeout of its own, or a slow clock.
    let timer = server.election_timer();
    let timer_span = timer.map(|(start, due)| due.since(start).max(world.settings().all().election_timeout.end));

    ServerState {
        role: view.as_ref().map_or(RoleName::Follower, |view| view.role),
        condition: server.condition(),
        term: server.term(),
        store: server.store(),
        timer: timer.zip(timer_span).map(|((_, due), span)| share(due.since(world.now()), span)),
        timer_span,
        votes: view.as_ref().and_then(|view| counted_votes(world, server, view.role)),
        members: view.as_ref().map(|view| view.members),
        has_heard_of_removal: has_heard_of_removal(server),
        pace: (server.pace() != Pace::TRUE).then(|| server.pace().to_string()),
        has_slow_disk: has_slow_disk(world, server.id),
        log: reports_log.then(|| server.log()),
        has_snapshot: true,
        commit: server.commit(),
        durable: view.as_ref().map_or(ALL_DURABLE, |view| view.durable),
        progress: progress.map(|progress| (progress.next, progress.matched)),
        ..ServerState::new(server.id)
    }
}

fn has_heard_of_removal(server: &Server) -> bool {
    let node = server.process().and_then(|process| process.node.raft());
    node.is_some_and(|node| !node.may_be_voter() && node.view().members.votes(server.id))
}

/// Returns the votes of a server that campaigns.
fn counted_votes(world: &World, server: &Server, role: RoleName) -> Option<Tally> {
    if !matches!(role, RoleName::Candidate | RoleName::PreCandidate) || !world.shows_votes(role) {
        return None;
    }
    let view = electoral_view(world, server)?;
    let has_voted: &dyn Fn(ServerId) -> bool = &|id| view.votes.contains(&id);
    Some(view.members.tally(&world.in_force().rules, has_voted))
}

fn has_sent_snapshot(world: &World) -> bool {
    world.metrics().messages().any(|(kind, counted)| kind == MessageKind::Snapshot && counted.sent > 0)
}

/// Returns the followers that the leader reaches, and that lack several committed entries. One that is merely slower
/// than the majority does not count: its entries were sent before their commit, and are still on their way.
fn lagging_followers(world: &World, leader: &View<'_>, flights: &[&Flight]) -> Vec<ServerId> {
    let brings_new_entries = |flight: &Flight, to: ServerId| {
        let Parcel::Raft(envelope) = &flight.parcel else { return false };
        let (Message::AppendEntries { previous, entries, commit, .. }
        | Message::StreamEntries { previous, entries, commit, .. }) = &envelope.message
        else {
            return false;
        };
        flight.to == Place::Server(to) && !entries.is_empty() && *commit <= previous.index
    };

    let lags = |follower: &&Server| {
        let lacks_several = follower.log().last_index().next() < leader.commit;
        let is_reachable = follower.runs() && !world.is_cut(leader.id, follower.id);
        lacks_several && is_reachable && !flights.iter().any(|flight| brings_new_entries(flight, follower.id))
    };

    let followers = leader.followers.iter().filter_map(|progress| world.server(progress.server));
    followers.filter(lags).map(|follower| follower.id).collect()
}

fn has_slow_disk(world: &World, id: ServerId) -> bool {
    let write_time = |id| world.settings().fsync(id).0;
    write_time(id) >= SLOW_WRITE.0 && world.ids().any(|other| SLOW_DISK_FACTOR * write_time(other) <= write_time(id))
}

/// Returns the streams that both ends consider open.
fn streams(world: &World, leader: &View<'_>) -> Vec<(ServerId, ServerId)> {
    let follows = |id: ServerId| {
        let view = world.server(id).and_then(Server::view);
        view.is_some_and(|view| view.leader == Some(leader.id) && view.stream.is_some())
    };
    let open = leader.followers.iter().filter(|to| matches!(to.state, State::Stream { .. }) && follows(to.server));
    open.map(|progress| (leader.id, progress.server)).collect()
}

/// Returns true if the network holds entries of a stream, or will hold the next ones.
fn is_blocked(world: &World, (from, to): (ServerId, ServerId)) -> bool {
    let link = (Place::Server(from), Place::Server(to));
    let mut rules = world.network().holds.iter().filter(|hold| hold.link.is_none_or(|own| own == link));
    let mut held = world.network().held.iter().filter(|flight| (flight.from, flight.to) == link);
    rules.any(|hold| hold.kind.is_none_or(|kind| kind == MessageKind::Stream))
        || held.any(|flight| flight.kind() == MessageKind::Stream)
}

pub(crate) fn message_state<'a>(world: &World, flight: &'a Flight) -> MessageState<'a> {
    let mut state = MessageState::new(flight.id, flight.kind(), flight.from, flight.to);
    let passed = flight.held.unwrap_or(world.now()).since(flight.sent);
    let whole = flight.ends().since(flight.sent);
    if whole > Time::ZERO {
        state.share = share(passed, whole);
    }

    state.is_held = flight.held.is_some();
    state.is_lost = flight.lost.is_some();
    state.is_on_cut_link = !flight.waited && world.network().is_cut(flight.from, flight.to);
    state.agrees = flight.parcel.agrees();
    state.request = flight.request;
    state.is_routine = flight.is_routine;

    match &flight.parcel {
        Parcel::Raft(envelope) => {
            state.term = envelope.term;
            describe(&mut state, &envelope.message);
        }
        Parcel::Program { body, .. } => {
            state.body = Some(body);
            state.term = flight.from.server().and_then(|id| world.server(id)).map(Server::term).unwrap_or_default();
        }
        Parcel::Request { operation, .. } => state.load = Load::Operation(operation),
        Parcel::Answer { reply: Reply::NotLeader(_), .. } => {}
        Parcel::Answer { reply: Reply::Outcome(_), .. } => {
            state.refuses_operation = state.agrees == Some(false);
            state.read = read_result(world, flight);
        }
    }

    if let Some(vote) = &flight.vote {
        state.load = Load::Entries(vote.first, &vote.entries);
    }
    state
}

/// Adds what a message between servers says.
fn describe<'a>(state: &mut MessageState<'a>, message: &'a Message) {
    match message {
        Message::AppendEntries { previous, entries, .. } | Message::StreamEntries { previous, entries, .. } => {
            state.load = Load::Entries(previous.index.next(), entries);
            state.position = Some(*previous);
        }
        Message::RequestVote { last, .. } | Message::RequestPreVote { last, .. } => state.position = Some(*last),
        Message::InstallSnapshot { last, .. } => state.load = Load::Snapshot(last.index),
        Message::AppendAccepted { matched, .. } | Message::StreamAck { matched, .. } => {
            state.acknowledged = Some(*matched);
        }
        _ => {}
    }
}
