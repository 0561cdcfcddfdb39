//! The creation of a world from its scenario, and the start of a server from its disk.

use alloc::boxed::Box;
use alloc::collections::VecDeque;
use alloc::sync::Arc;
use alloc::vec::Vec;

use raft_core::compact::SortedMap;
use raft_core::{Chunked, Config, Durable, Entry, Index, Membership, Node, Payload, ServerId, Time, compact};
use raft_sim_scenario::{Protocol, Scenario, Scoped, Start};

use super::client::Client;
use super::event_log::Trace;
use super::event_queue::Queue;
use super::kv_store::{ClientId, Request, Sessions, Store};
use super::load::Load;
use super::network::Network;
use super::node_host::{Disk, Host, Process, Server, Timers};
use super::open_requests::OpenRequests;
use super::outside::Outside;
use super::participant::Participant;
use super::progress::Progress;
use super::rng::Random;
use super::rules_in_force::InForce;
use crate::checks::linearizability::GivenCommands;
use crate::checks::safety::Checker;
use crate::metrics::Metrics;
use crate::world::{Setup, World};

impl World {
    /// Creates the world at the start of a scenario.
    pub fn new(scenario: &Scenario, trace: &mut Trace) -> World {
        let members = Membership::with_learners(scenario.servers.iter().copied(), scenario.learners.iter().copied());
        let mut ids: Vec<ServerId> = members.all();
        ids.extend(scenario.spares.iter().filter(|id| !members.contains(**id)));
        compact::sort(&mut ids);
        ids.dedup();

        // Pictures and texts use this term to tell the entries of `start` lines from the no-ops of later leaders.
        let last_entries = scenario.starts.iter().filter_map(|start| start.log.last());
        let given_term = last_entries.map(|(term, _)| *term).max().unwrap_or_default();
        let mut world = World {
            setup: Arc::new(Setup {
                protocol: scenario.protocol,
                random: Random::new(scenario.seed),
                members,
                in_force: InForce::with_edits(&scenario.bugs, &scenario.rules),
                given_term,
                given: GivenCommands::of(&scenario.starts),
            }),
            settings: Arc::new(Scoped::new(&scenario.settings)),
            now: Time::ZERO,
            events: 0,
            applied: 0,
            sequence: 0,
            flights: 0,
            servers: ids.iter().copied().map(Server::not_started).collect(),
            clients: Arc::new((1..=scenario.clients).map(|n| Client::new(ClientId(n))).collect()),
            network: Network::default(),
            queue: Queue::default(),
            checker: Checker::of(scenario.protocol),
            metrics: Metrics::new(ids.iter().copied()),
            progress: Progress::new(ids.len()),
            load: Load::default(),
            joins: Vec::new(),
            removals: Arc::default(),
            commits: Chunked::default(),
            outside: scenario.programs.are_needed().then(|| Box::new(Outside::new(scenario))),
        };

        for id in ids {
            let start = scenario.starts.iter().find(|start| start.server == id);
            let disk = initial_disk(world.initial_members_of(id), start);
            world.check_initial_log(id, &disk);
            world.boot(id, disk, start.map_or(Index(0), |start| start.commit), trace);
        }

        world.set_load();
        world
    }

    /// Returns the configuration on a server's new disk. It is empty for a server outside the first configuration.
    pub(super) fn initial_members_of(&self, id: ServerId) -> Membership {
        if self.setup.members.contains(id) { self.setup.members.clone() } else { Membership::default() }
    }

    /// Starts a server from its disk.
    pub(crate) fn boot(&mut self, id: ServerId, disk: Durable, commit: Index, trace: &mut Trace) {
        let config = self.config_of(id);
        let node = match self.new_program(id) {
            Some(program) => Participant::Program(Box::new(program)),
            None if self.protocol() == Protocol::MultiPaxos => self.new_paxos(id, &disk, commit, trace),
            None => Participant::Raft(Node::start(id, config, disk.clone(), commit, &mut trace.outbox)),
        };

        let process = Process {
            node,
            disk: Disk { durable: disk, unsynced: VecDeque::new() },
            timers: Timers::default(),
            store: Store::default(),
            waiting: SortedMap::new(),
            applied: Index(0),
            reads: SortedMap::new(),
            messages_wait_until: Time::ZERO,
            requests: OpenRequests::default(),
        };
        if let Some(server) = self.server_mut(id) {
            server.host = Host::Up(Box::new(process));
        }

        // A node has effects before its first input, such as starting its election timer.
        self.drive_server(id, None, trace);
    }

    /// Returns the protocol settings of a server, after the scenario's bugs have changed them.
    pub(crate) fn config_of(&self, id: ServerId) -> Config {
        let mut config = self.settings.of_server(id).config();
        self.setup.in_force.habits.configure(&mut config);
        config
    }
}

/// Returns a disk with the term, vote and log of a scenario's `start` line; an empty disk without such a line.
fn initial_disk(members: Membership, start: Option<&Start>) -> Durable {
    let mut disk = Durable::new(members);
    let Some(start) = start else { return disk };
    disk.state.term = start.term;
    disk.state.voted_for = start.vote;

    for (term, operation) in &start.log {
        let payload = match operation {
            None => Payload::Noop,
            Some(operation) => {
                let operation = operation.clone();
                let request = Request { client: None, serial: 0, operation, sessions: Sessions::All };
                Payload::Command(request.encode(Request::UNPADDED))
            }
        };
        disk.log.append(Entry { term: *term, payload });
    }
    disk
}
