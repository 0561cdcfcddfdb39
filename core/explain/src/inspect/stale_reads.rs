//! The reads of a client that got stale answers (§8).
//!
//! The checker reports a stale answer when a server sends it, and only once. But that answer can be lost, and the client
//! can get it again.

use alloc::vec::Vec;

use raft_core::{Index, ServerId, Time};
use raft_sim_engine::checks::safety::{Conflict, Violation};
use raft_sim_engine::world::client::{Call, Client, Verdict};
use raft_sim_engine::world::event_log::What;
use raft_sim_engine::world::kv_store::{Operation, Outcome};

use super::Inspector;

impl Inspector<'_> {
    /// Returns the stale reads by their positions in the client's history, each with the write that it has missed.
    pub(super) fn stale_reads(&self, client: &Client) -> Vec<(usize, Index)> {
        let mut stale = Vec::new();
        for violation in self.world.checker().violations() {
            if let Conflict::StaleRead { client: reader, server, missed, .. } = violation.clash
                && reader == client.id
                && let Some(position) = self.answered_call(client, server, violation)
                && let Some(first) = client.history().nth(position)
                && let Some((_, answer @ Verdict::Ok(Outcome::Value(_)))) = &first.result
            {
                stale.push((position, missed));
                let change = self.next_change(first).unwrap_or(Time(u64::MAX));
                let repeats = |call: &Call| {
                    call.operation == first.operation
                        && call.result.as_ref().is_some_and(|(at, verdict)| verdict == answer && *at < change)
                };
                let later = client.history().enumerate().skip(position + 1);
                stale.extend(later.filter(|(_, call)| repeats(call)).map(|(position, _)| (position, missed)));
            }
        }
        stale
    }

    /// Returns the position of the call that a server's stale answer has ended.
    fn answered_call(&self, client: &Client, server: ServerId, violation: &Violation) -> Option<usize> {
        let Some(start) = self.last(&|what| matches!(what, What::Violates(it) if **it == *violation)) else {
            // Without the records, only a single attempt shows which answer has arrived.
            return client
                .history()
                .position(|call| call.tries == 1 && call.invoked < violation.at && end_of(call) > Some(violation.at));
        };
        // By hand, many calls have the same time, so their order decides.
        let ends_call =
            |place: &usize| matches!(self.records[*place].what, What::Ended { client: id, .. } if id == client.id);
        let mut ends = (start..self.records.len()).filter(ends_call);
        let answer = self.trigger(ends.next()?)?;
        if answer.from.server() != Some(server) || answer.sent != violation.at {
            return None;
        }
        client.history().filter_map(end_of).count().checked_sub(ends.count() + 1)
    }

    /// Returns the time from which a write or an expiry may have made the value of a stale read right again.
    fn next_change(&self, read: &Call) -> Option<Time> {
        let is_over = |write: &Call| {
            matches!(write.operation, Operation::Set { .. })
                && matches!(write.result, Some((at, Verdict::Ok(_))) if at < read.invoked)
        };
        let calls = self.world.clients().iter().flat_map(Client::history);
        let writes = calls.filter(|call| !call.operation.is_read() && call.operation.key() == read.operation.key());
        writes.filter(|write| !is_over(write)).map(|write| write.invoked).min()
    }
}

fn end_of(call: &Call) -> Option<Time> {
    call.result.as_ref().map(|(at, _)| *at)
}
