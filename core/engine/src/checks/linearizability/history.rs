//! Collects the history of a world: the operations on its key-value store, with their answers.
//!
//! A client's *request* consists of all its calls with one serial number: the first call and its manual retries.
//! `told` is its answer with the time. Without one, the request may take effect at any later time, or never.

use alloc::collections::BTreeSet;
use alloc::vec::Vec;

use raft_core::{Index, Payload, Position, Time};

use super::observed::Observed;
use super::{Asked, Commit};
use crate::world::client::{Call, Verdict};
use crate::world::expiry::Removal;
use crate::world::kv_store::{ClientId, Operation, Outcome, Request, Sessions};
use crate::world::{World, load};

impl World {
    /// Returns the requests of the clients and their answers, one entry for each request. Requests that certainly had
    /// no effect are left out, and so are the writes of the load that no client has seen.
    pub fn history(&self) -> Vec<Asked> {
        let commits: Vec<(Position, Time)> = self.commits.iter().copied().collect();
        let commit_at = |index: Index| {
            let found = commits.binary_search_by_key(&index, |(entry, _)| entry.index).ok()?;
            let (entry, at) = commits[found];
            Some((entry, Commit { index, at }))
        };

        let mut history = self.setup.given.initial_values.clone();
        for (position, operation) in &self.setup.given.uncommitted {
            let commit = commit_at(position.index).filter(|(entry, _)| entry == position).map(|(_, commit)| commit);
            history.push(Asked { commit, ..without_client(operation.clone()) });
        }

        for Removal { key, written, proposed, applied } in self.removals.iter() {
            history.push(Asked {
                client: None,
                operation: Operation::Expire { key: key.clone(), written: *written },
                invoked: *proposed,
                told: applied.map(|commit| (commit.at, Outcome::Done)),
                commit: *applied,
            });
        }

        for client in self.clients.iter() {
            let calls: Vec<&Call> = client.history().collect();
            for request in calls.chunk_by(|a, b| a.serial == b.serial) {
                let Call { operation, serial, .. } = request[0];
                let index = self.checker.first_applied(client.id, *serial);
                if operation.is_read() && index.is_none() {
                    // A read that bypasses the log is answered anew for each call.
                    request.chunks(1).for_each(|call| add_request(&mut history, client.id, call, None, false));
                } else {
                    let commit = index.and_then(commit_at).map(|(_, commit)| commit);
                    add_request(&mut history, client.id, request, commit, self.may_have_session(client.id, *serial));
                }
            }
        }

        let load = self.observed_load(&history);
        history.extend(load);
        history
    }

    /// Returns the writes of the load whose values clients may have observed. There can be millions of others.
    fn observed_load(&self, history: &[Asked]) -> Vec<Asked> {
        let observed = Observed::in_history(history.iter().filter(|asked| &**asked.operation.key() == load::KEY));

        // The load writes its serial numbers, to which a client can have appended more.
        let mut serials = BTreeSet::new();
        for value in observed.values() {
            let starts = (1..=value.len()).map_while(|end| value.get(..end)?.parse::<u64>().ok());
            serials.extend(starts.filter(|serial| self.has_loaded(*serial)));
        }

        let writes = serials.into_iter().map(|serial| load::request_of(serial).operation);
        writes.filter(|write| observed.may_depend_on(write)).map(without_client).collect()
    }

    /// Returns true if a session may have kept an answer to a request.
    fn may_have_session(&self, client: ClientId, serial: u64) -> bool {
        let Some(index) = self.checker.first_applied(client, serial) else { return false };
        let Some(entry) = self.checker.committed_entry(index) else { return true };
        let Payload::Command(command) = &entry.payload else { return true };
        Request::decode(command).is_none_or(|request| request.sessions != Sessions::Off)
    }
}

fn without_client(operation: Operation) -> Asked {
    Asked { client: None, operation, invoked: Time::ZERO, told: None, commit: None }
}

/// Adds a request, which lasts from its first call to its first answer.
fn add_request(history: &mut Vec<Asked>, client: ClientId, calls: &[&Call], commit: Option<Commit>, has_session: bool) {
    let first_call = calls[0];
    let entry = |call: &Call, told| Asked {
        client: Some(client),
        operation: call.operation.clone(),
        invoked: call.invoked,
        told,
        commit,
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
            history.push(Asked { commit: None, ..entry(retry, Some((answered_at, outcome.clone()))) });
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
