//! The requests of clients: their waiting times, their attempts, and their copies in the logs.
//!
//! A client that retries a write can put several *copies* of it into one log. With sessions, a server applies the first
//! copy and skips the others.

use alloc::format;
use alloc::vec::Vec;

use raft_core::{Index, Note, ServerId, Time};
use raft_sim_engine::checks::safety::Conflict;
use raft_sim_engine::world::World;
use raft_sim_engine::world::client::{Client, Verdict};
use raft_sim_engine::world::event_log::{Record, What};
use raft_sim_engine::world::kv_store::{ClientId, Request, Sessions};
use raft_sim_engine::world::node_host::Server;
use raft_sim_scenario::text::Text;

use super::remark::{Remark, Topic, about, duration, joined};
use super::set::{Mechanism, MechanismSet};

/// The number of latest entries among which copies are looked for.
const SEARCHED_ENTRIES: u64 = 8;

/// The most messages in a row that a request usually needs: a redirect, and a round of replication.
const USUAL_HOPS: u64 = 6;

/// A call is stuck after this many times the usual time.
const STUCK_FACTOR: u64 = 3;

/// The number of a client's latest calls among which a retry is looked for.
const SEARCHED_CALLS: usize = 4;

/// The unusual parts of a client's latest call.
#[derive(Clone, Debug)]
pub struct CallProgress {
    pub client: ClientId,
    pub serial: Option<u64>,
    pub attempt: Option<u32>,
    pub waited: Option<Time>,
    /// True if it is still waiting after several times the usual time.
    pub is_stuck: bool,
}

impl CallProgress {
    pub fn in_words(&self) -> Text {
        let serial = self.serial.map(|n| text!("request {n}", n));
        let attempt = self.attempt.map(|n| text!("attempt {n}", n));
        let waited = self.waited.map(|time| text!("waited {time}", time = duration(time)));
        let facts = [serial, attempt, waited].into_iter().flatten().fold(Text::default(), joined);
        about(Text::verbatim(self.client), facts)
    }
}

pub fn calls(world: &World, set: MechanismSet, retry: Option<&Retry>) -> Vec<CallProgress> {
    world.clients().iter().filter_map(|client| call_progress(world, set, retry, client)).collect()
}

/// Returns `None` if nothing about a client's latest call is worth showing.
fn call_progress(world: &World, set: MechanismSet, retry: Option<&Retry>, client: &Client) -> Option<CallProgress> {
    let call = client.last_call()?;

    let elapsed = call.result.as_ref().map_or(world.now(), |(ended, _)| *ended).since(call.invoked);
    let usual = usual_call_time(world);
    let shown_after = if set.is_about(Mechanism::Waiting) { Time::ZERO } else { usual };
    let waited = (set.has(Mechanism::Waiting) && elapsed > shown_after).then_some(elapsed);
    let is_stuck = call.result.is_none() && elapsed.0 > STUCK_FACTOR * usual.0;

    let is_subject = set.is_about(Mechanism::Sessions) && !call.operation.is_read();
    let is_retried = retry.is_some_and(|retry| retry.client == client.id && retry.serial == call.serial);
    let is_about_call = is_subject || is_retried;
    let serial = (world.settings().all().sessions && is_about_call).then_some(call.serial);
    let attempt = if set.has(Mechanism::Sessions) { repeated_attempt(client, is_about_call) } else { None };

    let is_unusual = serial.is_some() || attempt.is_some() || waited.is_some();
    is_unusual.then_some(CallProgress { client: client.id, serial, attempt, waited, is_stuck })
}

/// Returns the number of attempts of a client's latest call, if it has needed several. Once the call has succeeded,
/// they matter only if the picture is about it, because it may have been carried out twice.
fn repeated_attempt(client: &Client, is_about_call: bool) -> Option<u32> {
    let call = client.last_call()?;
    let tries = client.waits_for().map_or(call.tries, |attempt| attempt.tries.max(call.tries));
    let has_succeeded = matches!(call.result, Some((_, Verdict::Ok(_))));
    (tries > 1 && (!has_succeeded || is_about_call)).then_some(tries)
}

/// Returns the time for the usual messages of a call and for two writes to a disk that is not slow.
fn usual_call_time(world: &World) -> Time {
    let settings = world.settings().all();
    let hop = settings.latency.end.max(Time::millis(1));
    let disk_write = settings.fsync.min(Time::millis(10));
    Time(USUAL_HOPS * hop.0 + 2 * disk_write.0)
}

/// Adds a remark for each server that has sent a client away, until the call has its answer.
pub fn add_redirects(world: &World, records: &[Record], remarks: &mut Vec<Remark>) {
    let calls = world.clients().iter().filter_map(Client::last_call);
    let open = calls.filter(|call| call.result.is_none());
    let Some(since) = open.map(|call| call.invoked).max() else { return };

    let mut seen = Vec::new();
    for record in records.iter().rev().take_while(|record| record.at > since) {
        if let What::Decided(server, Note::Redirects { leader: Some(leader) }) = record.what
            && !seen.contains(&server)
            && world.server(server).and_then(Server::view).is_some_and(|view| view.leader == Some(leader))
        {
            seen.push(server);
            let advice = text!("ask {leader}", leader);
            let mut remark = Remark::new(server, Topic::Redirect, text!("redirect"), advice);
            remark.head.long = text!("not the leader");
            remarks.push(remark);
        }
    }
}

pub fn request_name(client: ClientId, serial: u64) -> Text {
    Text::verbatim(format!("{client} #{serial}"))
}

/// The latest write, if it is in the log more than once or the run is about sessions.
#[derive(Clone, Debug)]
pub struct Retry {
    pub client: ClientId,
    pub serial: u64,
    /// Its name, which has a number only if the servers keep sessions.
    pub name: Text,
    /// The server whose log has the copies: the leader, if there is one.
    pub holder: ServerId,
    /// The indexes of the copies, in order.
    pub copies: Vec<Index>,
    /// The copies that a server has reached, with their effect there.
    pub effects: Vec<(ServerId, Index, Effect)>,
    /// The last serial number of this client in each server's session.
    pub sessions: Vec<(ServerId, u64)>,
}

/// The effect of a copy on a state machine.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Effect {
    Applied,
    Skipped,
    AppliedAgain,
}

impl Effect {
    pub fn word(self) -> Text {
        match self {
            Effect::Applied => text!("applied"),
            Effect::Skipped => text!("skipped"),
            Effect::AppliedAgain => text!("applied again"),
        }
    }
}

impl Retry {
    pub fn in_words(&self) -> impl Iterator<Item = Text> {
        let request = &self.name;
        let copies = text!("{request} is at index {indexes}", request, indexes = Text::list(&self.copies));
        let session = |(id, serial): &(ServerId, u64)| about(*id, done(self.client, *serial));
        [about(self.holder, copies)].into_iter().chain(self.sessions.iter().map(session))
    }
}

pub fn done(client: ClientId, serial: u64) -> Text {
    text!("{request} done", request = request_name(client, serial))
}

/// A client's write in a log.
struct LoggedWrite {
    index: Index,
    client: ClientId,
    request: Request,
}

pub fn retry(world: &World, set: MechanismSet, remarks: &mut Vec<Remark>) -> Option<Retry> {
    let is_subject = set.is_about(Mechanism::Sessions);
    if !is_subject && !world.clients().iter().any(has_retried) {
        return None;
    }

    let holder = world.leading().or_else(|| world.servers().iter().max_by_key(|server| server.log().last()))?;
    let writes = latest_writes(holder);
    let write = writes.last()?;
    let client = write.client;
    let serial = write.request.serial;

    let copies = copies_of(world, write, &writes);
    let is_current = world.client(client).and_then(Client::last_call).is_some_and(|call| call.serial == serial);
    let is_doubled = is_current && copies.len() > 1;
    if !is_subject && !is_doubled {
        return None;
    }

    let effects = effects_of_copies(world, write, &copies);
    for &(server, index, effect) in &effects {
        if effect != Effect::Applied && (is_subject || server == holder.id) {
            remarks.push(Remark::new(server, Topic::Retry, effect.word(), text!("entry {index}", index)));
        }
    }

    let sessions = last_serials(world, client);
    let name =
        if world.settings().all().sessions { request_name(client, serial) } else { text!("{client}'s write", client) };
    Some(Retry { client, serial, name, holder: holder.id, copies, effects, sessions })
}

/// Returns the last serial number of a client at each server that has its session.
fn last_serials(world: &World, client: ClientId) -> Vec<(ServerId, u64)> {
    let last_serial = |server: &Server| {
        let (_, serial, _) = server.store()?.sessions().find(|(id, ..)| *id == client)?;
        Some((server.id, serial))
    };
    world.servers().iter().filter_map(last_serial).collect()
}

fn has_retried(client: &Client) -> bool {
    client.waits_for().is_some_and(|attempt| attempt.tries > 1)
        || client.latest(SEARCHED_CALLS).any(|call| call.tries > 1)
}

fn latest_writes(server: &Server) -> Vec<LoggedWrite> {
    let last = server.log().last_index().0;
    let write = |index| {
        let request = Request::of_entry(server.log().entry(index)?).filter(|request| !request.operation.is_read())?;
        Some(LoggedWrite { index, client: request.client?, request })
    };
    (last.saturating_sub(SEARCHED_ENTRIES) + 1..=last).map(Index).filter_map(write).collect()
}

/// Returns the indexes of a write's copies, in order.
fn copies_of(world: &World, write: &LoggedWrite, writes: &[LoggedWrite]) -> Vec<Index> {
    // The first copy can be in a snapshot by now.
    let first = world.checker().first_applied(write.client, write.request.serial);
    let copies = writes.iter().filter(|other| other.request == write.request).map(|copy| copy.index);
    let later = copies.filter(|index| first.is_none_or(|first| first < *index));
    first.into_iter().chain(later).collect()
}

/// Returns the copies that each server has reached, the latest one first. A single copy needs no words.
fn effects_of_copies(world: &World, write: &LoggedWrite, copies: &[Index]) -> Vec<(ServerId, Index, Effect)> {
    let mut effects = Vec::new();
    let [first, _, ..] = *copies else { return effects };
    let is_copy = |entry| Request::is_in(entry, write.client, write.request.serial);

    for server in world.servers() {
        for &index in copies.iter().rev() {
            if index > server.applied() || !server.log().entry(index).is_some_and(is_copy) {
                continue;
            }
            let effect = if index == first {
                Some(Effect::Applied)
            } else {
                effect_of_copy(world, server, &write.request, index)
            };
            effects.extend(effect.map(|effect| (server.id, index, effect)));
        }
    }
    effects
}

/// Returns the effect of a later copy; `None` if it is unknown. No server records it, and the checker names only the
/// first server that applied a request twice.
fn effect_of_copy(world: &World, server: &Server, request: &Request, index: Index) -> Option<Effect> {
    let applied_twice = world.checker().violations().iter().find_map(|violation| match violation.clash {
        Conflict::DoneTwice { client, server, second, .. } if Some(client) == request.client => Some((server, second)),
        _ => None,
    });
    if request.sessions == Sessions::Off || applied_twice == Some((server.id, index)) {
        return Some(Effect::AppliedAgain);
    }
    let Some((culprit, second)) = applied_twice else { return Some(Effect::Skipped) };

    // A server whose value differs from the culprit's is taken to have skipped the same copy.
    let key = request.operation.key();
    let differs = world.server(culprit)?.store()?.value(key) != server.store()?.value(key);
    (second == index && differs).then_some(Effect::Skipped)
}
