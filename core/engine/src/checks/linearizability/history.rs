//! Collects the history of a world: the operations on its key-value store, with their answers.
//!
//! A client's *request* consists of all its calls with one serial number: the first call and its manual retries.
//! `told` is its answer with the time. Without one, the request may take effect at any later time, or never.

use alloc::vec::Vec;

use raft_core::{Payload, Time};

use super::Asked;
use crate::world::World;
use crate::world::client::{Call, Verdict};
use crate::world::expiry::Removal;
use crate::world::kv_store::{ClientId, Operation, Outcome, Request, Sessions};

impl World {
    /// Returns the requests of the clients and their answers, one entry for each request. Requests that certainly had
    /// no effect are left out.
    pub fn history(&self) -> Vec<Asked> {
        let mut history = Vec::new();

        // The commands of `start` lines and of the load get no answer, so they may take effect at any time.
        for request in self.checker.requests_without_client() {
            if !matches!(request.operation, Operation::Expire { .. }) {
                history.push(Asked { client: None, operation: request.operation, invoked: Time::ZERO, told: None });
            }
        }

        for Removal { key, written, proposed, applied } in self.removals.iter() {
            history.push(Asked {
                client: None,
                operation: Operation::Expire { key: key.clone(), written: *written },
                invoked: *proposed,
                told: applied.map(|at| (at, Outcome::Done)),
            });
        }

        for client in self.clients.iter() {
            let calls: Vec<&Call> = client.history().collect();
            for request in calls.chunk_by(|a, b| a.serial == b.serial) {
                let has_session = self.may_have_session(client.id, request[0].serial);
                add_request(&mut history, client.id, request, has_session);
            }
        }
        history
    }

    /// Returns true if a session may have kept an answer to a request. A read that bypasses the log has none.
    fn may_have_session(&self, client: ClientId, serial: u64) -> bool {
        let Some(index) = self.checker.first_applied(client, serial) else { return false };
        let Some(entry) = self.checker.committed_entry(index) else { return true };
        let Payload::Command(command) = &entry.payload else { return true };
        Request::decode(command).is_none_or(|request| request.sessions != Sessions::Off)
    }
}

/// Adds a request, which lasts from its first call to its first answer.
fn add_request(history: &mut Vec<Asked>, client: ClientId, calls: &[&Call], has_session: bool) {
    let first_call = calls[0];
    let entry = |call: &Call, told| Asked {
        client: Some(client),
        operation: call.operation.clone(),
        invoked: call.invoked,
        told,
    };

    let mut answers = calls.iter().filter_map(|call| Some((*call, answer_to(call)?)));
    let Some((answered_call, (answered_at, first_outcome))) = answers.next() else {
        let has_failed = calls.iter().all(|call| matches!(call.result, Some((_, Verdict::Failed))));
        if !has_failed {
            history.push(entry(first_call, None));
        }
        return;
    };

    // A write that was rejected for an old fencing token changed nothing, unless an earlier attempt was applied.
    if first_outcome == Outcome::OldToken {
        if answered_call.tries != 1 {
            history.push(entry(first_call, None));
        }
        return;
    }

    history.push(entry(first_call, Some((answered_at, first_outcome.clone()))));

    // A retry with a new answer took effect again, and counts as its own request. A session can repeat any earlier one.
    let mut earlier_outcomes = Vec::from([first_outcome]);
    for (retry, (answered_at, outcome)) in answers {
        if !earlier_outcomes.contains(&outcome) {
            history.push(entry(retry, Some((answered_at, outcome.clone()))));
            if has_session {
                earlier_outcomes.push(outcome);
            }
        }
    }
}

/// Returns the time and outcome of a call that is known to be applied.
fn answer_to(call: &Call) -> Option<(Time, Outcome)> {
    match &call.result {
        // The search models only the value of a key, so a write that returned a fencing token is a plain success.
        Some((at, Verdict::Ok(Outcome::Token(_)))) => Some((*at, Outcome::Done)),
        Some((at, Verdict::Ok(outcome))) => Some((*at, outcome.clone())),
        _ => None,
    }
}
