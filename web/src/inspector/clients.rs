//! The requests of a client with their results, and its locks. Plain data, computed on demand.

mod store;
mod proof;
mod signs;

use std::sync::Arc;

use raft_core::{Index, Time};
use raft_sim_engine::world::World;
use raft_sim_engine::world::client::{Call, Client, Verdict};
use raft_sim_engine::world::kv_store::{ClientId, Operation, Outcome};
use raft_sim_engine::world::node_host::Server;
use raft_sim_explain::intervals::End;
use raft_sim_scenario::{Action, Scenario};

pub use self::proof::{Answer, MAX_WORK, Placement, Proof, Step, WORK_PER_PIECE, prove};
pub use self::signs::{Signs, diamonds, signs};
pub use self::store::{Contents, Pending, Stage, contents};

/// The maximum number of visible operations of a history.
const MAX_REQUESTS: usize = 60;

/// One operation of a client's history.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct PastRequest {
    /// Its serial number. A manual retry has the number of the first request.
    pub serial: u64,
    /// The operation, as text.
    pub operation: String,
    /// Its result.
    pub end: End,
    /// The answer to the client, if any.
    pub response: Option<Outcome>,
    /// True for a read whose answer lacks an earlier write.
    pub is_stale: bool,
    /// The number of attempts.
    pub tries: u32,
    /// The time of the first attempt.
    pub from: Time,
    /// The time of the result.
    pub to: Option<Time>,
}

/// Returns a client, if it exists at this moment.
pub fn find(world: &World, id: ClientId) -> Option<&Client> {
    world.clients().iter().find(|client| client.id == id)
}

/// Returns the latest operations of a client, oldest first, and the number of earlier ones. `stale` has the positions
/// of its stale reads among all its operations.
pub fn history(client: &Client, stale: &[usize]) -> (Vec<PastRequest>, usize) {
    let earlier = client.history().count().saturating_sub(MAX_REQUESTS);

    let mut requests = Vec::new();
    for (position, call) in (earlier..).zip(client.latest(MAX_REQUESTS)) {
        requests.push(PastRequest { is_stale: stale.contains(&position), ..request(call) });
    }
    (requests, earlier)
}

/// Returns one operation of the history.
pub fn request(call: &Call) -> PastRequest {
    let response = match &call.result {
        Some((_, Verdict::Ok(outcome))) => Some(outcome.clone()),
        Some((_, Verdict::Expired)) => Some(Outcome::Expired),
        _ => None,
    };

    PastRequest {
        serial: call.serial,
        operation: call.operation.to_string(),
        end: end(call),
        response,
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
    // The server that has applied the most entries knows best who holds a lock.
    let store = world.servers().iter().max_by_key(|server| server.applied()).and_then(Server::store);
    let is_held = |key: &str, token: Index| {
        store
            .is_some_and(|store| store.limits().any(|(locked_key, limit)| **locked_key == *key && limit.token == token))
    };

    client.locks().map(|(key, token)| Lock { key: key.to_owned(), token, lost: !is_held(key, token) }).collect()
}

/// Returns true if a step of the scenario takes a lock or writes with a fencing token.
pub fn uses_locks(scenario: &Scenario) -> bool {
    scenario.actions().any(|action| {
        let Action::Request { operation, .. } = action else { return false };
        matches!(operation, Operation::Lock { .. } | Operation::SetWith { token: Some(_), .. })
    })
}

/// Returns the key of the lock that the clients use, and `lock` before one of them took a lock.
pub fn lock_key(world: &World) -> Arc<str> {
    world.clients().iter().flat_map(Client::locks).next().map_or("lock", |(key, _)| key).into()
}

fn end(call: &Call) -> End {
    match &call.result {
        None => End::Waits,
        Some((_, Verdict::Ok(_))) => End::Ok,
        Some((_, Verdict::Failed)) => End::Failed,
        Some((_, Verdict::Expired | Verdict::Unknown)) => End::Unknown,
    }
}

#[cfg(test)]
mod tests;
