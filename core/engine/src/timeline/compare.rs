//! The comparison of two runs: the events that they share, their first difference, and their differences at a moment.
//!
//! The runs can be two branches of one run, or the same actions under two settings ([`Contrast`]).

mod contrast;
mod measure;

use alloc::format;
use alloc::string::{String, ToString};
use alloc::sync::Arc;
use alloc::vec::Vec;

use raft_core::compact;
use raft_core::{Index, ServerId, Time};
use raft_sim_scenario::Scenario;

pub use self::contrast::{Contrast, Knob};
pub use self::measure::{Measure, Unit};
use crate::world::World;
use crate::world::client::Verdict;
use crate::world::event_log::{Record, Trace, What};
use crate::world::kv_store::{ClientId, caption};
use crate::world::node_host::{Condition, Server};
use crate::world::outside::Reportable;
use crate::world::run::Run;

/// Two runs that advance together.
#[derive(Clone, Debug)]
pub struct Pair {
    runs: [Run; 2],
    traces: [Trace; 2],
    /// The first difference; `None` if there is none so far.
    divergence: Option<Divergence>,
    /// The number of events that were the same in both.
    same: u64,
}

/// The first difference between two runs.
#[derive(Clone, PartialEq, Debug)]
pub struct Divergence {
    /// The number of events that are the same in both.
    pub same: u64,
    /// The time of the next event.
    pub at: Time,
    /// The next event of each run; `None` if there is nothing to report.
    pub first: [Option<Record>; 2],
}

/// A difference between two worlds.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Difference {
    /// Its server or client; `None` for the cluster.
    pub of: Option<Owner>,
    /// The aspect.
    pub aspect: Aspect,
    /// The values in the two runs.
    pub values: [String; 2],
}

/// The server or client that differs.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Owner {
    /// A server.
    Server(ServerId),
    /// A client.
    Client(ClientId),
}

/// An aspect that can differ.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Aspect {
    /// The leader.
    Leader,
    /// The violated safety properties.
    Promises,
    /// The existence of the server or client.
    Presence,
    /// Its condition and its role.
    Role,
    /// Its term.
    Term,
    /// Its vote.
    Vote,
    /// Its log, from the first different entry on.
    Log,
    /// Its commit index.
    Commit,
    /// The state machine.
    Store,
    /// The last answer to a client.
    Answer,
}

impl Pair {
    /// Creates both runs at their start.
    pub fn new(scenarios: [Arc<Scenario>; 2]) -> Pair {
        let mut traces = [Trace::new(), Trace::new()];
        let [first, second] = scenarios;
        let runs = [Run::new(first, &mut traces[0]), Run::new(second, &mut traces[1])];
        let mut pair = Pair { runs, traces, divergence: None, same: 0 };
        pair.compare_records(Time::ZERO);
        pair
    }

    /// Returns the two runs.
    pub fn runs(&self) -> [&Run; 2] {
        [&self.runs[0], &self.runs[1]]
    }

    /// Returns the current time of both.
    pub fn now(&self) -> Time {
        self.runs[0].world().now().min(self.runs[1].world().now())
    }

    /// Returns the first difference, as far as it is known.
    pub fn divergence(&self) -> Option<&Divergence> {
        self.divergence.as_ref()
    }

    /// Returns the number of events that are known to be the same.
    pub fn same(&self) -> u64 {
        self.divergence.as_ref().map_or(self.same, |divergence| divergence.same)
    }

    /// Advances both runs to a time, each by at most `budget` events. Returns true if both have reached it.
    pub fn approach(&mut self, time: Time, budget: usize) -> bool {
        for _ in 0..budget {
            if self.divergence.is_some() {
                return self.advance_separately(time, budget);
            }

            let due = self.runs.each_ref().map(|run| run.next_due().filter(|due| *due <= time));
            let Some(next) = due.into_iter().flatten().min() else {
                // No event is left before the time, so this only moves the clocks.
                for (run, trace) in self.runs.iter_mut().zip(&mut self.traces) {
                    run.advance(time, 1, trace);
                }
                return true;
            };

            for (side, due) in due.into_iter().enumerate() {
                if due == Some(next) {
                    self.runs[side].step(&mut self.traces[side]);
                }
            }
            self.compare_records(next);
        }
        false
    }

    /// Advances the runs after their first difference, when they need no lockstep and their records are not compared.
    fn advance_separately(&mut self, time: Time, budget: usize) -> bool {
        let mut both_arrived = true;
        for (run, trace) in self.runs.iter_mut().zip(&mut self.traces) {
            both_arrived &= run.advance(time, budget, trace);
            trace.drain().for_each(drop);
        }
        both_arrived
    }

    /// Compares the records of the latest events, and stores the first difference.
    fn compare_records(&mut self, at: Time) {
        let [first, second] =
            self.traces.each_mut().map(|trace| trace.drain().filter(is_compared).collect::<Vec<Record>>());

        // The numbers of the events do not count, because a step with only a text is an event too.
        let common = first.iter().zip(&second).take_while(|(a, b)| a.at == b.at && a.what == b.what).count();
        if common == first.len().max(second.len()) {
            self.same = self.runs[0].world().events().min(self.runs[1].world().events());
            return;
        }

        let differing = [first.into_iter().nth(common), second.into_iter().nth(common)];
        self.divergence = Some(Divergence { same: self.same, at, first: differing });
    }

    /// Returns the current differences.
    pub fn differences(&self) -> Vec<Difference> {
        differences(self.runs[0].world(), self.runs[1].world())
    }
}

/// Returns false for a record that changes nothing. The log lines of a program can contain the real time, and one branch
/// can hide texts, marks and expectations that the other shows.
fn is_compared(record: &Record) -> bool {
    !record.what.is_text() && !matches!(record.what, What::Notes(..) | What::Marks(_) | What::Holds(_))
}

/// Returns the differences between two worlds: the cluster, then its servers, then its clients.
pub fn differences(first: &World, second: &World) -> Vec<Difference> {
    let worlds = [first, second];
    let mut found = Differences(Vec::new());

    found.compare(None, Aspect::Leader, worlds.map(|world| name_or_dash(world.leader())));
    found.compare(None, Aspect::Promises, worlds.map(violated_properties));

    for id in server_ids(worlds) {
        found.compare_servers(id, worlds);
    }

    let clients = first.clients().len().max(second.clients().len()) as u32;
    for id in (1..=clients).map(ClientId) {
        found.compare(Some(Owner::Client(id)), Aspect::Answer, worlds.map(|world| last_answer(world, id)));
    }
    found.0
}

struct Differences(Vec<Difference>);

impl Differences {
    /// Adds an aspect if its two values differ.
    fn compare(&mut self, of: Option<Owner>, aspect: Aspect, values: [String; 2]) {
        if values[0] != values[1] {
            self.0.push(Difference { of, aspect, values });
        }
    }

    /// Leaves out what a program does not report.
    fn compare_servers(&mut self, id: ServerId, worlds: [&World; 2]) {
        let servers = worlds.map(|world| world.server(id));
        let of = Some(Owner::Server(id));
        let [Some(a), Some(b)] = servers else {
            self.compare(of, Aspect::Presence, servers.map(|server| presence(server.is_some())));
            return;
        };

        let servers = [a, b];
        let is_known = |part| !worlds.iter().any(|world| world.omits(part));
        if is_known(Reportable::Role) {
            self.compare(of, Aspect::Role, servers.map(describe_role));
            self.compare(of, Aspect::Term, servers.map(|server| server.term().to_string()));
        }
        if is_known(Reportable::Vote) {
            self.compare(of, Aspect::Vote, servers.map(|server| name_or_dash(server.voted_for())));
        }
        if is_known(Reportable::Log)
            && let Some(from) = first_difference(a.log(), b.log())
        {
            self.compare(of, Aspect::Log, servers.map(|server| describe_entries(server.log(), from)));
        }
        if !worlds.iter().any(|world| world.has_programs()) {
            self.compare(of, Aspect::Commit, servers.map(|server| server.commit().to_string()));
        }
        self.compare(of, Aspect::Store, servers.map(|server| server.store().map_or(String::new(), describe_store)));
    }
}

/// Returns the servers of either world, in ascending order.
fn server_ids(worlds: [&World; 2]) -> Vec<ServerId> {
    let mut ids: Vec<ServerId> = worlds.iter().flat_map(|world| world.servers()).map(|server| server.id).collect();
    compact::sort(&mut ids);
    ids.dedup();
    ids
}

fn name_or_dash(server: Option<ServerId>) -> String {
    server.map_or("–".into(), |id| id.to_string())
}

fn last_answer(world: &World, id: ClientId) -> String {
    match world.clients().iter().find(|client| client.id == id) {
        Some(client) => client.last_call().map_or("–".into(), describe_call),
        None => presence(false),
    }
}

fn presence(exists: bool) -> String {
    if exists { "exists".into() } else { "does not exist".into() }
}

fn violated_properties(world: &World) -> String {
    let names: Vec<&str> = world.checker().violations().iter().map(|violation| violation.property().name()).collect();
    if names.is_empty() { "–".into() } else { names.join(", ") }
}

fn describe_role(server: &Server) -> String {
    let role = server.view().map_or("", |view| view.role.name());
    match server.condition() {
        Condition::Up => role.into(),
        Condition::Paused => format!("{role}, paused"),
        Condition::Down => "down".into(),
    }
}

/// Returns the first index at which two logs differ. Entries that a snapshot replaced do not count.
fn first_difference(a: &raft_core::Log, b: &raft_core::Log) -> Option<Index> {
    let from = a.base().index.max(b.base().index).next();
    let last = a.last_index().max(b.last_index());
    // Every entry is compared, because Log Matching (§5.3) need not hold between two runs, or with a bug.
    Index::all(from..=last).find(|index| a.entry(*index) != b.entry(*index))
}

/// The maximum number of entries in the text.
const MAX_SHOWN_ENTRIES: u64 = 4;

fn describe_entries(log: &raft_core::Log, from: Index) -> String {
    let last = log.last_index();
    if last < from {
        return format!("ends at index {last}");
    }

    let shown = Index::all(from..=last.min(Index(from.0 + MAX_SHOWN_ENTRIES - 1)));
    let words = shown.filter_map(|index| {
        let entry = log.entry(index)?;
        Some(format!("{index}@{} {}", entry.term, caption(&entry.payload)))
    });
    let more = if last.0 >= from.0 + MAX_SHOWN_ENTRIES { format!(" … {last}") } else { String::new() };
    words.collect::<Vec<_>>().join(", ") + &more
}

fn describe_store(store: &crate::world::kv_store::Store) -> String {
    let all: Vec<String> = store.iter().map(|(key, value)| format!("{key}={value}")).collect();
    if all.is_empty() { "–".into() } else { all.join(" ") }
}

fn describe_call(call: &crate::world::client::Call) -> String {
    let end = match &call.result {
        None => "waits",
        Some((_, Verdict::Ok(_))) => "ok",
        Some((_, Verdict::Failed)) => "failed",
        Some((_, Verdict::Expired)) => "expired",
        Some((_, Verdict::Unknown)) => "unknown",
    };
    format!("{}: {end}", call.operation)
}
