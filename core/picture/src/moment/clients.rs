//! The state of a simulated client, and whether the cluster has broken a promise to it.

use raft_core::{Entry, ServerId, Time};
use raft_sim_engine::checks::safety::{Conflict, Violation};
use raft_sim_engine::world::World;
use raft_sim_engine::world::client::{Client, Verdict};
use raft_sim_engine::world::event_log::{Record, What};
use raft_sim_engine::world::kv_store::{ClientId, Outcome, Request};
use raft_sim_engine::world::network::{Flight, Parcel, Place, Reply};

use super::message::ReadResult;
use super::{ClientState, Moment};

pub(super) fn client_state<'a>(moment: &Moment<'_>, client: &'a Client, records: &[Record]) -> ClientState<'a> {
    let call = client.last_call();
    let result = call.and_then(|call| call.result.as_ref());
    let asked = asked_server(client, records);
    let is_wronged = is_wronged(moment, client, asked);
    let has_doubled_write =
        violations(moment).iter().any(|violation| matches!(violation.clash, Conflict::DoneTwice { .. }));

    ClientState {
        id: client.id,
        operation: call.map(|call| &call.operation),
        verdict: result.map(|(_, verdict)| verdict),
        serial: call.map_or(0, |call| call.serial),
        ended: result.map(|(ended, _)| *ended),
        open_request: call.zip(client.waits_for()).and_then(|(call, attempt)| attempt.open.then_some(call.serial)),
        asked,
        is_paused: client.is_paused(),
        is_wronged,
        follows_doubled_write: has_doubled_write && !is_wronged,
    }
}

/// Returns the result in a message that answers the latest read of its client.
pub(super) fn read_result<'a>(world: &World, answer: &'a Flight) -> Option<ReadResult<'a>> {
    let Parcel::Answer { serial, reply: Reply::Outcome(Outcome::Value(value)), .. } = &answer.parcel else {
        return None;
    };
    let Place::Client(reader) = answer.to else { return None };
    let call = world.client(reader)?.last_call().filter(|call| call.serial == *serial)?;

    let is_about_answer = |violation: &Violation| {
        violation.at >= call.invoked && is_stale_answer(violation, reader, answer.from.server())
    };
    Some(ReadResult { value: value.as_deref(), is_stale: world.checker().violations().iter().any(is_about_answer) })
}

fn violations<'a>(moment: &Moment<'a>) -> &'a [Violation] {
    moment.history.map_or(&[], |history| history.violations())
}

/// Returns the server that a client waits for, or has asked last.
fn asked_server(client: &Client, records: &[Record]) -> Option<ServerId> {
    if let Some(attempt) = client.waits_for() {
        return Some(attempt.asked);
    }

    // An idle client would have all records searched in vain.
    client.last_call()?;
    records.iter().rev().find_map(|record| match record.what {
        What::Asks { client: asker, server, .. } if asker == client.id => Some(server),
        _ => None,
    })
}

/// Returns true if a client has read a stale value, or if its saved write is lost.
fn is_wronged(moment: &Moment<'_>, client: &Client, asked: Option<ServerId>) -> bool {
    let Some(call) = client.last_call() else { return false };
    match &call.result {
        Some((ended, Verdict::Ok(Outcome::Value(_)))) => {
            let is_during_call = |at: Time| (call.invoked..=*ended).contains(&at);
            violations(moment)
                .iter()
                .any(|violation| is_during_call(violation.at) && is_stale_answer(violation, client.id, asked))
        }
        Some((_, Verdict::Ok(Outcome::Done | Outcome::Token(_)))) => is_write_lost(moment, client.id, call.serial),
        _ => false,
    }
}

/// Returns true if a violation is a stale read by this client. If the `asked` server is known, only its answer counts.
fn is_stale_answer(violation: &Violation, reader: ClientId, asked: Option<ServerId>) -> bool {
    let Conflict::StaleRead { client, server, .. } = violation.clash else { return false };
    client == reader && asked.is_none_or(|asked| asked == server)
}

/// Returns true if a committed write is lost, and no retry has put it into a log again.
fn is_write_lost(moment: &Moment<'_>, client: ClientId, serial: u64) -> bool {
    let is_the_write = |entry: &Entry| Request::is_in(entry, client, serial);
    moment.lost().any(|(_, entry)| is_the_write(entry))
        && !moment.servers.iter().filter_map(|server| server.log).any(|log| log.iter().any(is_the_write))
}
