//! The reads of a client that got stale answers (§8).
//!
//! The checker reports a stale answer when a server sends it, and only once. But that answer can be lost, and the
//! client can get it again.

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
            {
                stale.extend(self.read_and_repeats(client, position).into_iter().map(|position| (position, missed)));
            }
        }
        stale
    }

    /// Returns the position of a read that got a value, and those of the later reads that got the same one before it
    /// may have become right again.
    fn read_and_repeats(&self, client: &Client, position: usize) -> Vec<usize> {
        let Some(read) = client.history().nth(position) else { return Vec::new() };
        let Some((_, answer @ Verdict::Ok(Outcome::Value(_)))) = &read.result else { return Vec::new() };
        let stale_until = self.next_change(read).unwrap_or(Time(u64::MAX));

        let mut positions = Vec::from([position]);
        for (later, call) in client.history().enumerate().skip(position + 1) {
            let Some((ended, verdict)) = &call.result else { continue };
            if call.operation == read.operation && verdict == answer && *ended < stale_until {
                positions.push(later);
            }
        }
        positions
    }

    /// Returns the position of the call that a server's stale answer has ended.
    fn answered_call(&self, client: &Client, server: ServerId, violation: &Violation) -> Option<usize> {
        let Some(start) =
            self.last_record(&|what| matches!(what, What::Violates(recorded) if **recorded == *violation))
        else {
            // Without the violation's record, only a call with a single attempt is known to have got this answer.
            return client
                .history()
                .position(|call| call.tries == 1 && call.invoked < violation.at && end_of(call) > Some(violation.at));
        };

        // With deliveries by hand, many calls end at the same time, so the order of the records identifies the call.
        let ends_call = |what: &What| matches!(what, What::Ended { client: id, .. } if *id == client.id);
        let mut ends = (start..self.records.len()).filter(|record_index| ends_call(&self.records[*record_index].what));
        let answer = self.trigger(ends.next()?)?;
        if answer.from.server() != Some(server) || answer.sent != violation.at {
            return None;
        }

        // The records may lack the start of the history, so the position is counted back from its end.
        let ended_calls = client.history().filter_map(end_of).count();
        let later_calls = ends.count();
        ended_calls.checked_sub(later_calls + 1)
    }

    /// Returns the time from which a write or an expiry may have made the value of a stale read right again.
    fn next_change(&self, read: &Call) -> Option<Time> {
        // Only a plain write that succeeded before the read is over. Others, such as one with a TTL, may act later.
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
