//! A moment of a cluster: everything that a picture can show, without any position.
//!
//! [`Moment::of`] reads it from a simulated world. A reader of other implementations' logs starts with the defaults,
//! and fills in what it knows.

mod from_world;
mod clients;
mod message;
mod exchanges;
mod dropped;
mod shown;
mod pointed;
mod standing;
mod conflicts;
mod waits;
mod lag;
mod past_entries;
mod term_runs;
mod traffic;

use alloc::string::String;
use alloc::vec::Vec;

use raft_core::{Entry, Index, Log, Membership, Payload, Position, RoleName, ServerId, Tally, Term, Time};
use raft_sim_engine::checks::safety::Checker;
use raft_sim_engine::world::World;
use raft_sim_engine::world::client::Verdict;
use raft_sim_engine::world::kv_store::{ClientId, Operation, Store};
use raft_sim_engine::world::node_host::Condition;
use raft_sim_scenario::operation::FILLER;
use raft_sim_scenario::rule::RuleTable;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Action, Protocol, Scenario, Scoped, Site};

use crate::basic_text;
use crate::mechanisms::keywords::captions_name;
use crate::mechanisms::{Mechanism, Mechanisms};
use crate::setup::is_request_of_setup;
pub use conflicts::first_conflict;
pub use exchanges::{EXCHANGE_RECORDS, is_repeat};
pub use from_world::members;
pub(crate) use from_world::message_state;
pub(crate) use lag::Lag;
pub(crate) use message::returns_to_asker;
pub use message::{ConsistencyCheck, request_of};
pub use message::{Load, MessageState};
pub use pointed::Pointed;
pub use shown::{RaftPart, ShownParts};
pub(crate) use standing::{Counted, Standing};
pub(crate) use term_runs::TermRun;
pub(crate) use waits::Wait;

/// A moment of a cluster.
#[derive(Clone, Debug, Default)]
pub struct Moment<'a> {
    /// The protocol of the servers.
    pub protocol: Protocol,
    /// The servers, in the order of their names.
    pub servers: Vec<ServerState<'a>>,
    /// The clients, in the order of their names.
    pub clients: Vec<ClientState<'a>>,
    /// The messages in flight, in the order of sending.
    pub messages: Vec<MessageState<'a>>,
    /// The number of messages in flight that are not the cause of the stop.
    pub other_messages: usize,
    /// These messages, while they are hidden.
    pub(crate) tucked_away: Vec<MessageState<'a>>,
    /// The latest request between servers that was no heartbeat, for as long as the heading names it.
    pub latest_request: Option<MessageState<'a>>,
    /// The consistency checks that servers have made a moment ago.
    pub checks: Vec<ConsistencyCheck>,
    /// The cut links, each from its sender to its receiver.
    pub cuts: Vec<(ServerId, ServerId)>,
    /// The links that are much slower than the others, each from its sender to its receiver.
    pub slow_links: Vec<(ServerId, ServerId)>,
    /// True if the leader receives a steady load of writes. Their messages move without names.
    pub has_load: bool,
    /// True if the load is too high to show single entries.
    pub is_heavy_load: bool,
    /// True if the messages of a heavy load are few enough to draw one by one.
    pub(crate) has_few_messages: bool,
    /// The open streams of entries, from leader to follower.
    pub streams: Vec<(ServerId, ServerId)>,
    /// The streams among them whose entries the network holds.
    pub(crate) blocked_streams: Vec<(ServerId, ServerId)>,
    /// The sites of the servers. A world does not know them, so they come from its scenario.
    pub sites: &'a [Site],
    /// The thing that the author of a stop points at.
    pub pointed: Option<Pointed>,
    /// The key whose value the servers show first.
    pub key: &'a str,
    /// The configuration of the cluster, if it is known.
    pub members: Option<&'a Membership>,
    /// The rules of the run; `None` for those of the paper.
    pub rules: Option<&'a RuleTable>,
    /// The history of the run, which knows the committed entries. Without it, the picture states no such fact.
    pub history: Option<&'a Checker>,
    /// The simulated world, for looking up removed and compacted entries. It stays set where a lesson clears `history`.
    pub(crate) world: Option<&'a World>,
    /// Returns the text of an entry in a log of another implementation; `None` for the entries of the simulator.
    pub caption: Option<fn(&Payload) -> String>,
    /// The highest term of the entries that the scenario puts on the disks before the run; 0 if there are none.
    pub given_term: Term,
    /// The parts of Raft that the picture shows: see [`Moment::show_only`].
    pub parts: ShownParts,
    /// True if an author has chosen the parts, even if these are all.
    pub has_chosen_parts: bool,
    pub(crate) mechanisms: Mechanisms,
    /// The configuration before the first entry, if it is known.
    pub(crate) members_at_start: Option<&'a Membership>,
    /// True if entries travel in streams, and heartbeats beside them.
    pub(crate) is_streaming: bool,
    /// True if a leader raises `nextIndex` when it sends, and not when the reply arrives as in Figure 2.
    pub(crate) is_pipelined: bool,
    /// True if a leader has sent a snapshot, now or earlier.
    pub(crate) has_sent_snapshot: bool,
    /// The followers that have rejected an AppendEntries so recently that the leader's next attempt may be unanswered.
    pub(crate) rejecting_followers: Vec<ServerId>,
    /// The followers that the leader reaches, and that have to catch up with entries that were committed without them.
    pub(crate) lagging_followers: Vec<ServerId>,
}

/// A server at a moment.
#[derive(Clone, Debug)]
pub struct ServerState<'a> {
    /// Its id.
    pub id: ServerId,
    /// Its name, if that is not its id.
    pub name: Option<&'a str>,
    /// Its role; a server that is down is a follower.
    pub role: RoleName,
    /// Its condition: up, paused or down.
    pub condition: Condition,
    /// True if it is down, and has lost its disk.
    pub is_destroyed: bool,
    /// Its term.
    pub term: Term,
    /// Its vote in this term: `Some(None)` if it has not voted, and `None` if the picture does not show its vote.
    pub vote: Option<Option<ServerId>>,
    /// Its state machine, if it is known.
    pub store: Option<&'a Store>,
    /// The remaining time of its election timer, as a share of the longest timeout, or of the timer's own length if that
    /// is longer.
    pub timer: Option<f64>,
    /// The time in which its timer would run down from 1, if that is known.
    pub(crate) timer_span: Option<Time>,
    /// The votes that it has counted as a candidate.
    pub votes: Option<Tally>,
    /// Its own configuration, if it is known.
    pub members: Option<&'a Membership>,
    /// True if another server has told it that it is no voter, by a configuration that its own log lacks.
    pub(crate) has_heard_of_removal: bool,
    /// The speed of its clock, unless that is 1.
    pub pace: Option<String>,
    /// True if its disk is much slower than that of another server.
    pub has_slow_disk: bool,
    /// The time of a write to its slow disk, if the picture shows disks.
    pub(crate) write_time: Option<Time>,
    /// The bandwidth or latency of its link with the leader, if that is slow.
    pub(crate) link_speed: Option<Text>,
    /// Its log; `None` if it reports none.
    pub log: Option<&'a Log>,
    /// True if a snapshot has the entries before the start of `log`, and false if they are unknown.
    pub has_snapshot: bool,
    /// The last index that it knows to be committed.
    pub commit: Index,
    /// The last index that is on its disk; `Index(u64::MAX)` if that is unknown, so that every entry counts as stored.
    pub durable: Index,
    /// The `nextIndex` and `matchIndex` that the leader with the highest term has for it.
    pub progress: Option<(Index, Index)>,
    /// The entries that it has removed a moment ago.
    pub replaced: Option<Replaced<'a>>,
}

impl ServerState<'_> {
    /// Creates a running follower about which nothing else is known.
    pub fn new(id: ServerId) -> ServerState<'static> {
        ServerState {
            id,
            name: None,
            role: RoleName::Follower,
            condition: Condition::Up,
            is_destroyed: false,
            term: Term(0),
            vote: None,
            store: None,
            timer: None,
            timer_span: None,
            votes: None,
            members: None,
            has_heard_of_removal: false,
            pace: None,
            has_slow_disk: false,
            write_time: None,
            link_speed: None,
            log: None,
            has_snapshot: false,
            commit: Index(0),
            durable: Index(u64::MAX),
            progress: None,
            replaced: None,
        }
    }

    /// Lets its timer run out in the time `left`, if this is less than `span`.
    pub fn shorten_timer(&mut self, left: Time, span: Time) {
        self.timer = self.timer.map(|timer| timer * share(left, span));
    }

    /// Returns the word for its role or its fault.
    pub(crate) fn role_word(&self) -> &'static str {
        if self.is_destroyed { basic_text::GONE } else { basic_text::role(self.role, self.condition) }
    }

    /// Returns true if it is the leader of its term, running or paused.
    pub(crate) fn leads(&self) -> bool {
        self.role == RoleName::Leader && self.condition != Condition::Down
    }

    /// Returns the last position of its log.
    pub(crate) fn last(&self) -> Position {
        self.log.map(Log::last).unwrap_or_default()
    }

    /// Returns the entry at an index.
    pub(crate) fn entry(&self, index: u64) -> Option<&Entry> {
        self.log?.entry(Index(index))
    }
}

/// Entries that a server has removed from its log.
#[derive(Clone, Copy, Debug)]
pub struct Replaced<'a> {
    /// The first of them.
    pub at: Position,
    /// Its content, if it is known.
    pub payload: Option<&'a Payload>,
    /// Their number.
    pub count: u64,
    /// The share of their fall that has passed.
    pub fallen: f64,
}

/// A client at a moment.
#[derive(Clone, Copy, Debug)]
pub struct ClientState<'a> {
    /// Its id.
    pub id: ClientId,
    /// Its latest operation.
    pub operation: Option<&'a Operation>,
    /// The result of this operation; `None` while the client waits.
    pub verdict: Option<&'a Verdict>,
    /// The server that it has asked last, if that is known.
    pub asked: Option<ServerId>,
    /// True if it is paused.
    pub is_paused: bool,
    /// True if its result broke a promise: the read is stale, or no server has the saved write any more.
    pub is_wronged: bool,
    /// True if a request took effect twice, so that a wrong value need not be an old one.
    pub(crate) follows_doubled_write: bool,
    /// The serial number of its latest request; 0 before the first one.
    pub(crate) serial: u64,
    /// The time of its result.
    pub(crate) ended: Option<Time>,
    /// The serial number of its request, unless the latest attempt has had its answer.
    pub(crate) open_request: Option<u64>,
}

impl<'a> Moment<'a> {
    /// Returns a server.
    pub fn server(&self, id: ServerId) -> Option<&ServerState<'a>> {
        self.servers.iter().find(|server| server.id == id)
    }

    /// Returns the configuration that says if a server votes: its own, or that of the cluster while it has none.
    pub fn members_for(&self, server: &ServerState<'a>) -> Option<&'a Membership> {
        server.members.filter(|own| !own.voters.is_empty()).or(self.members)
    }

    /// Returns true if a server has no vote, as far as it knows.
    pub(crate) fn is_voteless(&self, server: &ServerState<'a>) -> bool {
        server.has_heard_of_removal || self.members_for(server).is_some_and(|members| !members.votes(server.id))
    }

    /// Adds what only the scenario knows: its sites, its look, and whether its story is about values at all.
    pub fn read_scenario(&mut self, scenario: &'a Scenario) {
        self.read_scenario_as(scenario, scenario.is_drawn());
    }

    /// Does the same with or without the look of a drawn story, which such a story loses once its timers run.
    pub fn read_scenario_as(&mut self, scenario: &'a Scenario, is_drawn: bool) {
        self.sites = &scenario.sites;

        // A heavy load is drawn as bars and flows, which would hide the snapshot that a story is about. The word alone
        // is not enough, because a caption may say that there is no snapshot.
        if self.has_sent_snapshot && captions_name(scenario, Mechanism::Snapshots) {
            self.is_heavy_load = false;
        }

        if !self.has_requests(scenario) {
            self.clients.clear();
            self.hide_values();
        }
        if is_drawn {
            self.clients.retain(|client| !is_request_of_setup(scenario, client.id, client.serial));
            self.show_as_drawn();
        }
        self.clients.retain(|client| !client.operation.is_some_and(is_filler));
    }

    /// Returns true if a client has asked for something, or will. Fillers only make a log longer.
    fn has_requests(&self, scenario: &Scenario) -> bool {
        let mut actions = scenario.actions();
        self.clients.iter().any(has_request)
            || actions.any(|action| matches!(action, Action::Request { operation, .. } if !is_filler(operation)))
    }

    /// Leaves out what a story of the whiteboard does not have.
    fn show_as_drawn(&mut self) {
        // Without time, no timer runs and a lost message never disappears.
        self.messages.retain(|message| !message.is_lost);
        for server in &mut self.servers {
            server.timer = None;
        }

        // A client appears only with its first request, so that adding a write does not change the earlier stops.
        self.clients.retain(has_request);
        if self.clients.is_empty() && self.servers.iter().all(|server| server.store.is_none_or(has_no_keys)) {
            self.hide_values();
        }
    }

    /// Leaves out the state machines that have no keys, so that their servers do not say "no x".
    pub fn hide_values(&mut self) {
        for server in &mut self.servers {
            server.store.take_if(|store| has_no_keys(store));
        }
    }

    /// Returns true if the author has given only the term of an entry.
    pub fn is_drawn(&self, entry: &Entry) -> bool {
        match &entry.payload {
            Payload::Noop => Term(0) < entry.term && entry.term <= self.given_term,
            Payload::Command(_) => self.caption.is_none() && basic_text::payload(&entry.payload).is_empty(),
            Payload::Membership(_) => false,
        }
    }

    /// Returns the text inside an entry; empty if it has only a term.
    pub fn caption_of(&self, entry: &Entry) -> Text {
        if self.is_drawn(entry) { Text::default() } else { basic_text::caption_under(entry, self.rules) }
    }

    /// Returns true if a log consists mainly of entries that have only a term, as in Figure 7. It samples only the
    /// index in the middle.
    pub(crate) fn has_bare_terms(&self) -> bool {
        let middle = self.last_index() / 2 + 1;
        let mut entries = self.servers.iter().filter_map(|server| server.entry(middle));
        entries.any(|entry| match self.caption {
            Some(logged) => logged(&entry.payload).is_empty(),
            None => self.caption_of(entry).is_empty(),
        })
    }

    /// Returns the indexes of the entries that show a violation.
    pub(crate) fn indexes_of_violation(&self) -> Vec<u64> {
        let facts = self.mechanisms.violation.iter().flat_map(|clash| &clash.facts);
        facts.filter_map(|(_, index)| index.map(|index| index.0)).collect()
    }

    /// Returns the words for an entry in a sentence: its content, or else its index.
    pub fn name_of(&self, index: Index, entry: &Entry) -> Text {
        if self.is_drawn(entry) { basic_text::entry(index.0) } else { self.caption_of(entry) }
    }

    /// Returns true if the servers are programs. They report no commit index, so [`ServerState::commit`] is the last
    /// index that each has applied.
    pub fn has_programs(&self) -> bool {
        self.world.is_some_and(World::has_programs)
    }

    /// Returns true if an entry was committed, and no server has it any more.
    pub fn has_lost_entry(&self) -> bool {
        self.lost().next().is_some()
    }

    /// Returns true if its servers still show the facts of a violation, which the picture then frames and names.
    pub fn shows_violation(&self) -> bool {
        self.mechanisms.violation.is_some()
    }

    /// Returns the leader with the highest term.
    pub(crate) fn leader(&self) -> Option<&ServerState<'a>> {
        self.servers.iter().filter(|server| server.leads()).max_by_key(|server| server.term)
    }

    /// Returns true if a server leads, but another one leads a higher term.
    pub fn is_outdated_leader(&self, server: &ServerState<'_>) -> bool {
        server.leads() && self.leader().is_some_and(|leader| leader.term > server.term)
    }

    /// Returns the end of the longest log.
    pub(crate) fn last_index(&self) -> u64 {
        self.servers.iter().map(|server| server.last().index.0).max().unwrap_or(0)
    }
}

fn is_filler(operation: &Operation) -> bool {
    &**operation.key() == FILLER
}

fn has_request(client: &ClientState<'_>) -> bool {
    client.operation.is_some_and(|operation| !is_filler(operation))
}

fn has_no_keys(store: &Store) -> bool {
    store.iter().all(|(key, _)| key == FILLER)
}

/// Returns true if a link is much slower than the network in general: it has twice the latency, or less bandwidth.
pub fn is_slow_link(settings: &Scoped, from: ServerId, to: ServerId) -> bool {
    let link = settings.of_link(from, to);
    let usual = settings.all();
    let is_narrow = link.bandwidth != 0 && (usual.bandwidth == 0 || link.bandwidth < usual.bandwidth);
    is_narrow || link.latency.start.0 >= 2 * usual.latency.end.0.max(1)
}

/// Returns the groups of servers that can reach each other, directly or through other servers. The groups and their
/// servers keep the order of `servers`.
pub fn sides(cuts: &[(ServerId, ServerId)], servers: &[ServerId]) -> Vec<Vec<ServerId>> {
    let is_open = |a: ServerId, b: ServerId| !(cuts.contains(&(a, b)) && cuts.contains(&(b, a)));
    let mut unassigned = servers.to_vec();
    let mut sides = Vec::new();

    while !unassigned.is_empty() {
        // A breadth-first search, in which `side` is also the queue.
        let mut side = Vec::from([unassigned.remove(0)]);
        let mut next = 0;
        while let Some(&server) = side.get(next) {
            side.extend(unassigned.iter().filter(|other| is_open(server, **other)));
            unassigned.retain(|other| !side.contains(other));
            next += 1;
        }
        sides.push(servers.iter().copied().filter(|server| side.contains(server)).collect());
    }
    sides
}

/// Returns the share of a whole time that has passed, at most 1.
fn share(part: Time, whole: Time) -> f64 {
    (part.0 as f64 / whole.0.max(1) as f64).min(1.0)
}
