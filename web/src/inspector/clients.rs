//! The requests of clients with their results, the pending writes of a server, and the linearizability check. Plain
//! data, computed on demand.

use std::sync::Arc;

use raft_core::compact;
use raft_core::{Index, Position, Time};
use raft_sim_engine::checks::linearizability::{Asked, Check, Verdict};
use raft_sim_engine::world::client::{Call, Client, Verdict as Told};
use raft_sim_engine::world::event_log::{Record, What};
use raft_sim_engine::world::kv_store::{ClientId, Outcome, Request};
use raft_sim_engine::world::node_host::Server;
use raft_sim_engine::world::{World, network};
use raft_sim_scenario::operation::FILLER;

use crate::drawing::geometry::{Point, draw};
use crate::drawing::spacetime::Frame;
use raft_sim_explain::intervals::End;

// ---- Requests of a client ----------------------------------------------------------------------------

/// One operation of a client's history.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct PastRequest {
    /// Its serial number. A manual retry has the number of the first request.
    pub serial: u64,
    /// The operation.
    pub asked: String,
    /// Its result.
    pub end: End,
    /// The answer to the client, if any.
    pub told: Option<Outcome>,
    /// True for a read whose answer lacks an earlier write.
    pub is_stale: bool,
    /// The number of attempts.
    pub tries: u32,
    /// The time of the first attempt.
    pub from: Time,
    /// The time of the result.
    pub to: Option<Time>,
}

/// The maximum number of visible operations of a history.
pub const SHOWN: usize = 60;

/// Returns the latest operations of a client, oldest first, and the number of earlier ones. `stale` has the positions
/// of its stale reads among all its operations.
pub fn history(client: &Client, stale: &[usize]) -> (Vec<PastRequest>, usize) {
    let earlier = client.history().count().saturating_sub(SHOWN);
    let marked = |(position, call)| PastRequest { is_stale: stale.contains(&position), ..request(call) };
    ((earlier..).zip(client.latest(SHOWN)).map(marked).collect(), earlier)
}

/// Returns one operation of the history.
pub fn request(call: &Call) -> PastRequest {
    let told = match &call.result {
        Some((_, Told::Ok(outcome))) => Some(outcome.clone()),
        Some((_, Told::Expired)) => Some(Outcome::Expired),
        _ => None,
    };
    PastRequest {
        serial: call.serial,
        asked: call.operation.to_string(),
        end: end(call),
        told,
        is_stale: false,
        tries: call.tries,
        from: call.invoked,
        to: call.result.as_ref().map(|(at, _)| *at),
    }
}

/// A lock that a client believes to have.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Lock {
    /// Its key.
    pub key: String,
    /// The fencing token of the client.
    pub token: Index,
    /// True if the servers know that the client has lost it.
    pub lost: bool,
}

/// Returns the locks that a client believes to have.
pub fn locks(client: &Client, world: &World) -> Vec<Lock> {
    let newest = world.servers().iter().max_by_key(|server| server.applied()).and_then(Server::store);
    let valid = |key: &str, token: Index| {
        newest.is_some_and(|store| store.limits().any(|(known, limit)| **known == *key && limit.token == token))
    };
    client.locks().map(|(key, token)| Lock { key: key.to_owned(), token, lost: !valid(key, token) }).collect()
}

/// Returns the key of the lock that the clients use, and `lock` before one of them took a lock.
pub fn lock_key(world: &World) -> Arc<str> {
    world.clients().iter().flat_map(Client::locks).next().map_or("lock", |(key, _)| key).into()
}

fn end(call: &Call) -> End {
    match &call.result {
        None => End::Waits,
        Some((_, Told::Ok(_))) => End::Ok,
        Some((_, Told::Failed)) => End::Failed,
        Some((_, Told::Expired | Told::Unknown)) => End::Unknown,
    }
}

// ---- Contents of a server ----------------------------------------------------------------------------

/// The progress of a write that a server has not applied.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Stage {
    /// The server knows that the entry is committed, and will apply it.
    Committed,
    /// The entry is on this disk. It may be committed, or be overwritten.
    Stored,
    /// The entry is not on this disk yet.
    Written,
}

/// A write in a server's log that the server has not applied.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Pending {
    /// Its entry.
    pub at: Position,
    /// The operation.
    pub words: String,
    /// Its progress.
    pub stage: Stage,
}

/// The maximum number of visible keys, and of visible pending writes, of a server.
pub const HELD: usize = 100;

/// The contents of a server's store, and the writes that it has not applied yet.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Contents {
    /// The applied keys and values.
    pub values: Vec<String>,
    /// The writes that are not applied, in the order of the log.
    pub pending: Vec<Pending>,
    /// The number of keys and writes that are not listed.
    pub more: usize,
}

/// Returns the contents of a server that is up.
pub fn contents(server: &Server) -> Option<Contents> {
    let (store, view) = (server.store()?, server.view()?);
    let log = server.log();
    let expires = |key: &str| store.limits().find(|(known, _)| ***known == *key).map(|(_, limit)| limit.ttl);
    let value = |(key, value): (&str, &str)| match expires(key) {
        Some(ttl) => format!("{key}={value} ttl {ttl}"),
        None => format!("{key}={value}"),
    };
    let pairs = || store.iter().filter(|(key, _)| *key != FILLER);
    let values: Vec<String> = pairs().take(HELD).map(value).collect();
    let first = view.applied.max(log.base().index).next();
    let rest = log.last_index().0.saturating_sub(first.previous().0);
    let last = Index(log.last_index().0.min(first.0 + HELD as u64 - 1));
    let pending = Index::all(first..=last).filter_map(|index| {
        let entry = log.entry(index)?;
        let operation = Request::of_entry(entry)?.operation;
        let stage = match index {
            index if index <= view.commit => Stage::Committed,
            index if index <= view.durable => Stage::Stored,
            _ => Stage::Written,
        };
        let words = operation.to_string();
        (!operation.is_read()).then_some(Pending { at: Position { term: entry.term, index }, words, stage })
    });
    let more = pairs().count().saturating_sub(HELD) + (rest as usize).saturating_sub(HELD);
    Some(Contents { values, pending: pending.collect(), more })
}

// ---- Linearizability ---------------------------------------------------------------------------------

/// The maximum amount of work for the check.
pub const MAX_WORK: usize = 200_000;

/// The amount of work between two frames.
pub const SLICE: usize = 500;

/// The maximum number of visible operations.
pub const PROVED: usize = 40;

/// The position of an operation in the linearization, or its part in a conflict.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Place {
    /// It takes effect at this moment.
    At(Time),
    /// It need not have taken effect.
    Never,
    /// Its answer contradicts every order.
    Conflicts,
    /// It belongs to the conflict.
    Among,
}

/// An operation in the picture of the proof.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Step {
    /// The client. It is `None` for an operation that was in the logs from the start.
    pub client: Option<ClientId>,
    /// The operation.
    pub asked: String,
    /// The time of the request.
    pub from: Time,
    /// The time of the answer, and the answer.
    pub told: Option<(Time, Outcome)>,
    /// Its place.
    pub place: Place,
}

impl Step {
    /// Returns the moment at which it takes effect, if it has one.
    pub fn at(&self) -> Option<Time> {
        if let Place::At(at) = self.place { Some(at) } else { None }
    }
}

/// The result of the check.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Answer {
    /// One order explains all answers.
    Yes,
    /// None does.
    No,
    /// The check reached its limit without a result.
    Open,
}

/// The proof of the result as a picture.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Proof {
    /// The result of the check.
    pub answer: Answer,
    /// The end of the checked part of the run.
    pub until: Time,
    /// The number of all operations.
    pub all: usize,
    /// The last operations in the order of the linearization, or the conflicting ones in the order of their requests.
    pub steps: Vec<Step>,
    /// Other answers to the conflicting read that would be linearizable.
    pub instead: Vec<Outcome>,
    /// The time at which each operation takes effect, for marks in the space-time diagram.
    pub points: Vec<(ClientId, Time)>,
}

/// Returns the proof of a verdict.
pub fn prove(check: &Check, verdict: &Verdict, until: Time) -> Proof {
    let history = check.history();
    let mut proof =
        Proof { answer: Answer::Open, until, all: history.len(), steps: vec![], instead: vec![], points: vec![] };
    match verdict {
        Verdict::GaveUp => {}
        Verdict::Linearizable(order) => {
            proof.answer = Answer::Yes;
            let mut steps = places(history, order);
            proof.points = steps.iter().filter_map(|step| Some((step.client?, step.at()?))).collect();
            proof.steps = steps.split_off(steps.len().saturating_sub(PROVED));
        }
        Verdict::Broken(conflict) => {
            proof.answer = Answer::No;
            proof.instead = instead(conflict);
            let last = last_answered(conflict);
            let step = |(n, asked)| step(asked, if Some(n) == last { Place::Conflicts } else { Place::Among });
            proof.steps = conflict.iter().enumerate().map(step).collect();
            // The conflicting operation is always among the visible ones.
            if let Some(last) = last.filter(|last| *last + PROVED < conflict.len()) {
                let clashes = proof.steps.remove(last);
                proof.steps.push(clashes);
            }
            proof.steps.drain(..proof.steps.len().saturating_sub(PROVED));
        }
    }
    proof
}

fn step(asked: &Asked, place: Place) -> Step {
    let Asked { client, operation, invoked, told } = asked;
    Step { client: *client, asked: operation.to_string(), from: *invoked, told: told.clone(), place }
}

/// Returns each operation as early as the order allows: first for each key, then for all keys by time. Operations that
/// the order does not contain come last.
fn places(history: &[Asked], order: &[usize]) -> Vec<Step> {
    let mut steps: Vec<Step> = history.iter().map(|asked| step(asked, Place::Never)).collect();
    let mut all: Vec<(Time, usize)> = Vec::new();
    let mut before: Option<(&str, Time)> = None;
    for n in order {
        let key: &str = history[*n].operation.key();
        let earliest = before.filter(|(other, _)| *other == key).map_or(Time::ZERO, |(_, at)| at);
        let at = earliest.max(history[*n].invoked);
        before = Some((key, at));
        steps[*n].place = Place::At(at);
        all.push((at, *n));
    }
    // The operations of one key are already in order, and a stable sort keeps it.
    compact::sort_by_key(&mut all, |(at, _)| *at);
    let placed = all.into_iter().map(|(_, n)| steps[n].clone()).collect::<Vec<_>>();
    steps.retain(|step| step.place == Place::Never);
    // An initial entry without an answer to a client is irrelevant.
    steps.retain(|step| step.client.is_some());
    placed.into_iter().chain(steps).collect()
}

/// Returns the last answer. Before it, an order existed.
fn last_answered(conflict: &[Asked]) -> Option<usize> {
    let told = conflict.iter().enumerate().filter_map(|(n, asked)| Some((asked.told.as_ref()?.0, n)));
    told.max().map(|(_, n)| n)
}

/// Returns other answers to a conflicting read that would be linearizable. It tries one value after another.
fn instead(conflict: &[Asked]) -> Vec<Outcome> {
    const MAX_VALUES: usize = 12;
    const WORK: usize = 2_000;
    let Some(last) = last_answered(conflict).filter(|last| conflict[*last].operation.is_read()) else {
        return Vec::new();
    };
    let mut values = vec![None];
    for asked in conflict.iter().rev() {
        let (value, _) = asked.operation.on(None);
        if !asked.operation.is_read() && !values.contains(&value) && values.len() < MAX_VALUES {
            values.push(value);
        }
    }
    let mut tried = conflict.to_vec();
    let explained = values.into_iter().map(Outcome::Value).filter(|outcome| {
        tried[last].told = conflict[last].told.as_ref().map(|(at, _)| (*at, outcome.clone()));
        matches!(Check::new(tried.clone(), WORK).go(WORK + 1), Some(Verdict::Linearizable(_)))
    });
    explained.collect()
}

// ---- Signs in the space-time diagram -----------------------------------------------------------------

/// The signs on the bars of clients.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Signs {
    /// The starts of all bars, and the ends of completed ones.
    pub ends: String,
    /// ✓ for applied operations.
    pub ok: String,
    /// ✕ for operations that were not applied.
    pub failed: String,
    /// ? for unknown outcomes.
    pub unknown: String,
    /// The times of retries.
    pub retries: String,
}

/// Returns the signs on the visible bars up to the current moment. `records` are the records until then.
pub fn signs(frame: &Frame, clients: &[Client], records: &[Record], now: Time) -> Signs {
    let mut signs = Signs::default();
    for (line, y) in &frame.lines {
        let network::Place::Client(id) = line else { continue };
        let Some(client) = clients.iter().find(|client| client.id == *id) else { continue };
        let shown = |at: Time| (frame.window.start <= at && at <= frame.window.end && at <= now).then(|| frame.x(at));
        let mut drawn = f64::MIN;
        for call in client.latest(MAX_BARS) {
            // In a long window, the signs of short requests that succeeded would cover each other.
            let start = frame.x(call.invoked);
            if end(call) == End::Ok
                && call.result.as_ref().and_then(|(at, _)| shown(*at)).is_some_and(|x| x < start + 1.0)
            {
                if (start - drawn).abs() < 6.0 {
                    continue;
                }
                drawn = start;
            }
            if let Some(x) = shown(call.invoked) {
                draw(&mut signs.ends, &[("M", x), (" ", y - 4.5)], "v9");
            }
            let Some(x) = call.result.as_ref().and_then(|(at, _)| shown(*at)) else { continue };
            let (path, from, shape) = match end(call) {
                End::Ok => (&mut signs.ok, Point { x: x + 4.0, y: *y }, "l3 3 5 -7"),
                End::Failed => (&mut signs.failed, Point { x: x + 4.0, y: y - 3.5 }, "l7 7m0 -7l-7 7"),
                _ => (
                    &mut signs.unknown,
                    Point { x: x + 4.5, y: y - 2.0 },
                    "c0 -3.5 5.5 -3.5 5.5 0c0 2 -2.8 2 -2.8 4m0 2.6v.6",
                ),
            };
            draw(&mut signs.ends, &[("M", x), (" ", y - 4.5)], "v9");
            draw(path, &[("M", from.x), (" ", from.y)], shape);
        }
    }
    let recent = records.iter().rev().take_while(|record| record.at >= frame.window.start).take(MAX_RECORDS);
    for record in recent.filter(|record| record.at <= frame.window.end) {
        let What::Asks { client, tries: 2.., .. } = &record.what else { continue };
        if let Some(y) = frame.place(network::Place::Client(*client)) {
            draw(&mut signs.retries, &[("M", frame.x(record.at) - 3.5), (" ", y + 10.0)], "h7l-3.5 -6z");
        }
    }
    signs
}

/// The maximum numbers of bars and records with signs.
const MAX_BARS: usize = 200;
const MAX_RECORDS: usize = 20_000;

/// Returns marks at moments on the lines of clients.
pub fn diamonds(frame: &Frame, points: &[(ClientId, Time)]) -> String {
    let mut path = String::new();
    let shown = points.iter().filter(|(_, at)| frame.window.start <= *at && *at <= frame.window.end);
    for (client, at) in shown.rev().take(MAX_BARS) {
        if let Some(y) = frame.place(network::Place::Client(*client)) {
            draw(&mut path, &[("M", frame.x(*at)), (" ", y - 5.0)], "l4.5 5 -4.5 5 -4.5 -5z");
        }
    }
    path
}

#[cfg(test)]
mod tests;
