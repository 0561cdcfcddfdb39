//! The world of one run: servers, clients, the network, and one queue of future events.
//!
//! Events are ordered by *(due, sequence)*. The world has no clock and no random numbers except [`Random`], so it is a
//! pure function of its scenario.
//!
//! This file has the state and the event loop ([`World::step`]). The submodules add the behaviour, each in its own
//! `impl World`. To follow a client's write, read `client_retry`, `delivery`, `proposals` and `effects`.
//!
//! | Term | Meaning |
//! |---|---|
//! | node | the protocol's state machine, which does no I/O |
//! | host | everything around a node: its disk, its timers and its key-value store |
//! | program | a user's own Raft implementation that replaces the built-in node |
//! | flight | a message between its departure and its arrival |
//! | trace | the collector of *records*, which describe what happened |

pub mod rng;
pub mod network;
mod lane_queue;
mod flood_guard;
pub(crate) mod message_summary;
pub mod kv_store;
pub mod kv_snapshot;
pub mod client;
pub mod free_client;
pub mod clock_and_disk_faults;
pub(crate) mod disk_writes;
pub mod broken_rules;
pub mod rules_in_force;
pub mod event_log;
pub(crate) mod event_queue;
pub(crate) mod server_summary;
pub(crate) mod progress;
pub mod node_host;
pub mod digest;
mod startup;
mod effects;
mod timers;
pub(crate) mod proposals;
mod monitoring;
mod forgetting;
pub(crate) mod delivery;
mod open_requests;
pub(crate) mod client_retry;
mod redirects;
pub(crate) mod expiry;
pub(crate) mod reads;
pub(crate) mod snapshots;
mod compacted_terms;
pub(crate) mod log_sharing;
pub mod load;
pub(crate) mod operator;
mod members;
mod newcomers;
pub(crate) mod participant;
mod paxos;
pub mod outside;
pub mod built_in;
pub(crate) mod voter_changes;
pub mod actions;
mod by_hand;
pub mod run;

pub use raft_sim_scenario::clock;

use alloc::boxed::Box;
use alloc::sync::Arc;
use alloc::vec::Vec;

use raft_core::{Chunked, Membership, Position, ServerId, Term, Time, clone_by_field};
use raft_sim_scenario::rule::EditedRule;
use raft_sim_scenario::{Protocol, Scoped};

use self::broken_rules::Bug;
use self::client::Client;
use self::event_log::{Recorder, Trace, What};
use self::event_queue::{Event, Queue};
use self::expiry::Removal;
use self::kv_store::ClientId;
use self::load::Load;
use self::network::{Flight, Network, Place};
use self::node_host::{Process, Server};
use self::operator::Join;
use self::outside::Outside;
use self::progress::Progress;
use self::rng::Random;
use self::rules_in_force::InForce;
use crate::checks::linearizability::GivenCommands;
use crate::checks::safety::Checker;
use crate::metrics::Metrics;

/// The constants of a run.
#[derive(PartialEq, Eq, Hash, Debug)]
pub(crate) struct Setup {
    pub(crate) protocol: Protocol,
    pub(crate) random: Random,
    /// The configuration at the start.
    pub(crate) members: Membership,
    /// The rules that the servers follow, including the scenario's bugs.
    pub(crate) in_force: InForce,
    /// The highest term of an entry in a `start` line.
    pub(crate) given_term: Term,
    /// The commands of the `start` lines. Snapshots remove them everywhere else.
    pub(crate) given: GivenCommands,
}

/// The world at one moment.
#[derive(PartialEq, Eq, Hash, Debug)]
pub struct World {
    pub(crate) setup: Arc<Setup>,
    pub(crate) settings: Arc<Scoped>,
    pub(crate) now: Time,
    /// The number of events so far.
    pub(crate) events: u64,
    /// The number of applied entries. Entries that are applied again after a restart count again.
    applied: u64,
    /// The sequence number of the last scheduled event. It orders the events that are due at the same time.
    sequence: u64,
    /// The number of messages so far, which is also the ID of the last one.
    pub(crate) flights: u64,
    pub(crate) servers: Vec<Server>,
    pub(crate) clients: Arc<Vec<Client>>,
    pub(crate) network: Network,
    pub(crate) queue: Queue,
    pub checker: Checker,
    pub(crate) metrics: Metrics,
    pub(crate) progress: Progress,
    pub(crate) load: Load,
    /// The unfinished requests to add a server.
    pub(crate) joins: Vec<Join>,
    /// The keys that expired.
    pub(crate) removals: Arc<Vec<Removal>>,
    /// The committed entries whose commands have taken effect, with the times of their commits. The writes of the load
    /// are left out, because there can be millions.
    pub(crate) commits: Chunked<(Position, Time)>,
    /// The state that only programs need; `None` with the built-in Raft or Multi-Paxos.
    pub(crate) outside: Option<Box<Outside>>,
}

clone_by_field!(World {
    setup,
    settings,
    now,
    events,
    applied,
    sequence,
    flights,
    servers,
    clients,
    network,
    queue,
    checker,
    metrics,
    progress,
    load,
    joins,
    removals,
    commits,
    outside
});

impl World {
    /// Returns the protocol of the servers.
    pub fn protocol(&self) -> Protocol {
        self.setup.protocol
    }

    /// Returns the current time.
    pub fn now(&self) -> Time {
        self.now
    }

    /// Returns the number of events so far.
    pub fn events(&self) -> u64 {
        self.events
    }

    /// Returns the digest of the visible state. Equal worlds have equal digests, on every machine and in every version
    /// of the code.
    pub fn digest(&self) -> u64 {
        digest::of_world(self)
    }

    /// Returns the effort to get here from the start, counted in events. An event that makes a server apply its whole
    /// log counts as many.
    pub(crate) fn effort(&self) -> u64 {
        const ENTRIES_PER_EVENT: u64 = 8;
        self.events + self.applied / ENTRIES_PER_EVENT
    }

    /// Returns the approximate memory of a clone that does not change: all data outside shared chunks, and the list of
    /// chunks.
    pub(crate) fn bytes_of_a_clone(&self) -> usize {
        const UNSHARED_BYTES_PER_LOG: usize = 64 * 32;
        const ENTRIES_PER_BYTE_OF_CHUNK_LIST: usize = 128;
        const BYTES_PER_SERVER: usize = 2_048;
        const BYTES_PER_EVENT: usize = 256;
        const BYTES_PER_WAITING_WRITE: usize = 72;

        let mut bytes = BYTES_PER_EVENT * self.queue.len() + BYTES_PER_WAITING_WRITE * self.waiting_writes() as usize;
        for log in self.servers.iter().map(Server::log) {
            let entries = (log.last_index().0 - log.base().index.0) as usize;
            // A server has its log twice: in memory and on disk.
            bytes += BYTES_PER_SERVER + 2 * (UNSHARED_BYTES_PER_LOG + entries / ENTRIES_PER_BYTE_OF_CHUNK_LIST);
        }
        bytes
    }

    /// Returns the servers in ascending order.
    pub fn servers(&self) -> &[Server] {
        &self.servers
    }

    /// Returns one server.
    pub fn server(&self, id: ServerId) -> Option<&Server> {
        self.servers.get(server_index(&self.servers, id)?)
    }

    /// Returns the configuration at the start.
    pub fn members_at_start(&self) -> &Membership {
        &self.setup.members
    }

    /// Returns the highest term of the entries that the scenario puts on the disks; 0 without any.
    pub fn given_term(&self) -> Term {
        self.setup.given_term
    }

    /// Returns the active bugs.
    pub fn bugs(&self) -> &[Bug] {
        &self.setup.in_force.bugs
    }

    /// The rules of Raft that the scenario redefines.
    pub fn edited_rules(&self) -> &[EditedRule] {
        &self.setup.in_force.edited
    }

    /// Returns the clients.
    pub fn clients(&self) -> &[Client] {
        &self.clients
    }

    pub fn client(&self, id: ClientId) -> Option<&Client> {
        self.clients.iter().find(|client| client.id == id)
    }

    /// Returns the current settings.
    pub fn settings(&self) -> &Scoped {
        &self.settings
    }

    /// Returns the checker of the safety properties.
    pub fn checker(&self) -> &Checker {
        &self.checker
    }

    /// Returns the rules of the run.
    pub fn in_force(&self) -> &InForce {
        &self.setup.in_force
    }

    /// Returns the links and the held messages.
    pub fn network(&self) -> &Network {
        &self.network
    }

    /// Returns the messages that will arrive by themselves.
    pub fn arrivals(&self) -> impl Iterator<Item = &Flight> {
        self.queue.arrivals().map(|flight| &**flight)
    }

    /// Returns the number of all messages so far.
    pub fn flights_sent(&self) -> u64 {
        self.flights
    }

    /// Returns true if the link between two servers is cut in this direction.
    pub fn is_cut(&self, from: ServerId, to: ServerId) -> bool {
        self.network.cuts.contains(&(from, to))
    }

    /// Returns true if new messages from one to the other are held.
    pub fn is_held(&self, from: Place, to: Place) -> bool {
        self.network.holds.iter().any(|hold| hold.kind.is_none() && hold.link == Some((from, to)))
    }

    /// Returns all messages in flight and all held messages, in sending order.
    pub fn flights(&self) -> Vec<&Flight> {
        let moving = self.queue.arrivals();
        let mut flights: Vec<&Flight> = moving.chain(&self.network.held).map(|flight| &**flight).collect();
        // The page calls this for each frame, so it uses the fast sort instead of the small `compact::sort`.
        flights.sort_unstable_by_key(|flight| flight.id);
        flights
    }

    /// Returns the leader with the highest term among the servers that are up.
    pub fn leader(&self) -> Option<ServerId> {
        self.leading().map(|server| server.id)
    }

    /// Returns the server that [`World::leader`] names.
    pub fn leading(&self) -> Option<&Server> {
        self.servers.iter().filter(|server| server.leads()).max_by_key(|server| server.term())
    }

    /// Returns the leader's configuration. Without a leader, returns the configuration at the start.
    pub fn cluster(&self) -> &Membership {
        self.leading().and_then(Server::view).map_or(&self.setup.members, |view| view.members)
    }

    /// Returns the time of the next event.
    pub fn next_due(&self) -> Option<Time> {
        self.queue.first().map(|(due, _)| due)
    }

    /// Executes the next event. Returns false if there is none.
    pub fn step(&mut self, trace: &mut Trace) -> bool {
        let Some(due) = self.next_due() else { return false };
        self.reach(due);

        let Some(event) = self.queue.pop_first() else { return false };
        self.events += 1;
        self.handle_event(event, trace);
        true
    }

    /// Lets the events happen that are due until `time`, but at most `limit` of them.
    pub fn step_until(&mut self, time: Time, limit: usize, trace: &mut Trace) {
        for _ in 0..limit {
            if self.next_due().is_none_or(|due| due > time) {
                return;
            }
            self.step(trace);
        }
    }

    /// Moves the time forward to `time`. Never moves it back.
    pub fn reach(&mut self, time: Time) {
        // Time stands still until a program answers.
        if self.question().is_some() {
            return;
        }

        // The metrics close their finished time intervals before the clock moves.
        self.complete_columns(time);
        self.now = self.now.max(time);
    }

    pub(crate) fn handle_event(&mut self, event: Event, trace: &mut Trace) {
        match event {
            Event::Arrival(flight) => self.arrive(flight, trace),
            Event::Timer(id, timer) => self.fire_timer(id, timer, trace),
            Event::Synced(id, token) => self.complete_write(id, token, trace),
            Event::Input(id, input) => self.handle_delayed_input(id, *input, trace),
            Event::ClientTimeout(id) => self.client_timeout(id, trace),
            Event::Operator => self.operator_timeout(trace),
            Event::Load => self.load_writes(trace),
            Event::Expiry(id, expiry) => self.expire(id, expiry, trace),
        }
        self.report_full_network(trace);
    }

    /// Adds a record to the current event. `what` is a closure, so that a silent recorder costs nothing.
    pub(crate) fn record(&self, recorder: &mut Recorder, what: impl FnOnce() -> What) {
        recorder.record(self.now, self.events, || {
            let what = what();
            // Under a steady load, the records of single entries would bury all others.
            let is_noise = self.settings.all().load > 0 && what.is_of_an_entry();
            if is_noise { None } else { Some(what) }
        });
    }

    /// Adds an event to the queue and returns its sequence number.
    pub(crate) fn schedule(&mut self, due: Time, event: Event) -> u64 {
        self.sequence += 1;
        self.queue.insert((due, self.sequence), event);
        self.sequence
    }

    /// Puts an event behind all others of its time, and returns its sequence number.
    pub(crate) fn schedule_last(&mut self, due: Time, event: Event) -> u64 {
        // With the top bit set, it also sorts after the events that `schedule` adds later.
        const LAST: u64 = 1 << 63;

        self.sequence += 1;
        let key = self.sequence | LAST;
        self.queue.insert((due, key), event);
        key
    }

    pub(crate) fn server_mut(&mut self, id: ServerId) -> Option<&mut Server> {
        let index = server_index(&self.servers, id)?;
        self.servers.get_mut(index)
    }

    pub(crate) fn process_mut(&mut self, id: ServerId) -> Option<&mut Process> {
        self.server_mut(id).and_then(Server::process_mut)
    }
}

/// Returns the position of a server in the list. It nearly always follows from the server's number.
fn server_index(servers: &[Server], id: ServerId) -> Option<usize> {
    let usual = (id.0 as usize).wrapping_sub(1);
    match servers.get(usual) {
        Some(server) if server.id == id => Some(usual),
        _ => servers.iter().position(|server| server.id == id),
    }
}
