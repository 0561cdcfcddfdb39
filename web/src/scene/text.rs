//! The texts of the pictures.

use raft_core::{Index, Message, RoleName, ServerId};
use raft_sim_engine::world::clock_and_disk_faults::Pace;
use raft_sim_engine::world::network::{Flight, Parcel, Reply};
use raft_sim_engine::world::node_host::Condition;
use raft_sim_explain::narration::vote_content;
use raft_sim_scenario::programs::contract::kind;
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

use super::{Ask, Ballot, Cell, ClientScene, ServerScene, VotingRole};
use crate::text::common::{letter, list, role, said, short, with_commas};

/// Returns the configurations in which a server votes during joint consensus.
pub fn side(voting_role: VotingRole) -> Option<&'static str> {
    match voting_role {
        VotingRole::Old => Some("old"),
        VotingRole::New => Some("new"),
        VotingRole::Both => Some("old + new"),
        _ => None,
    }
}

/// Returns the text under the name of a running follower without a vote.
pub fn voteless(server: &ServerScene) -> Option<&'static str> {
    match server.voting_role {
        _ if server.condition != Condition::Up || server.role != RoleName::Follower => None,
        VotingRole::Learner => Some("learner"),
        VotingRole::Outside => Some("outside"),
        _ => None,
    }
}

/// Returns the text under a server's name; a single letter if there is no room.
pub fn under_name(server: &ServerScene, small: bool) -> Text {
    let old = server.outdated && server.condition == Condition::Up;
    match (old, small) {
        (true, true) => "old L".into(),
        (true, false) => "old leader".into(),
        // The cross on the server shows this.
        (false, true) if server.condition == Condition::Down => Text::default(),
        (false, true) => paced(letter(server.role, server.condition), server.pace),
        (false, false) => paced(voteless(server).unwrap_or(role(server.role, server.condition)), server.pace),
    }
}

/// Returns a role, with the clock speed if it is not 1.
fn paced(role: &'static str, pace: Pace) -> Text {
    if pace == Pace::TRUE { role.into() } else { text!("{role} {pace}", role, pace = Text::verbatim(pace)) }
}

/// Returns the accessible name of a server. It starts with the visible text, because speech input uses the visible
/// text.
pub fn server_name(server: &ServerScene, small: bool) -> Text {
    let (id, term, role_shown) = (server.id, server.term, under_name(server, small));
    let seen = if role_shown.is_empty() {
        text!("{server} T{term}", server = id, term)
    } else {
        text!("{server} {role} T{term}", server = id, role = role_shown, term)
    };
    let have = server.ballots.iter().filter(|ballot| **ballot == Ballot::Have).count();
    let state = match (server.condition, server.role) {
        (Condition::Up, _) if server.outdated => "does not know the newer term",
        (Condition::Paused, role_before) => role(role_before, Condition::Up),
        _ => "",
    };
    let more: [Text; 5] = [
        side(server.voting_role).map_or_else(Text::default, |side| text!("{side} voter", side)),
        if small { voteless(server).unwrap_or(role(server.role, server.condition)).into() } else { Text::default() },
        if server.ballots.is_empty() {
            Text::default()
        } else {
            text!("{n} of {all} votes", n = have, all = server.ballots.len())
        },
        state.into(),
        if server.pace == Pace::TRUE {
            Text::default()
        } else {
            text!("clock {pace}", pace = Text::verbatim(server.pace))
        },
    ];
    more.into_iter().filter(|part| !part.is_empty()).fold(seen, |seen, more| text!("{seen}, {more}", seen, more))
}

/// Returns the accessible name of a client. It starts with the visible text.
pub fn client_name(client: &ClientScene) -> Text {
    let state = match client.state {
        Ask::Idle => return text!("{client} client, no request yet", client = client.id),
        Ask::Waiting => "waiting",
        Ask::Done => "done",
        Ask::Failed => "failed",
        Ask::Unknown => "outcome unknown",
    };
    let name =
        text!("{client} {request}, client, {state}", client = client.id, request = short(&client.text, 11), state);
    if client.paused { text!("{name}, paused", name) } else { name }
}

/// Returns the description of a log entry.
pub fn entry_on(cell: &Cell, holders: &[ServerId]) -> Text {
    text!(
        "Entry {index} of term {term}, {entry}, on {who}",
        index = cell.index,
        term = cell.term,
        entry = said(&cell.caption),
        who = list(holders)
    )
}

/// Returns the differences of a server between two runs.
pub fn differs(aspects: &[&'static str]) -> Text {
    text!("differs: {aspects}", aspects = with_commas(&mut aspects.iter().map(|aspect| Text::from(*aspect))))
}

/// Returns the label of a message.
pub fn label(flight: &Flight) -> Text {
    if let Some(body) = flight.parcel.of_program() {
        return Text::verbatim(kind(body));
    }
    if let Some(vote) = &flight.vote {
        return text!("yes, with {content}", content = vote_content(vote.first, vote.last(), vote.snapshot.is_some()));
    }
    match &flight.parcel {
        Parcel::Raft(envelope) => match &envelope.message {
            Message::RequestPreVote { next, .. } => {
                text!("pre-vote for {candidate}, term {term}?", candidate = envelope.from, term = next)
            }
            Message::TimeoutNow => "start an election".into(),
            Message::RequestVote { .. } => {
                text!("vote for {candidate}, term {term}?", candidate = envelope.from, term = envelope.term)
            }
            Message::PreVoteReply { refused, .. } | Message::RequestVoteReply { refused } => {
                if refused.is_none() { "yes" } else { "no" }.into()
            }
            Message::AppendEntries { previous, entries, .. } | Message::StreamEntries { previous, entries, .. } => {
                let first = previous.index.0 + 1;
                match entries.len() {
                    0 => text!("heartbeat, term {term}", term = envelope.term),
                    1 => text!("append entry {index}", index = first),
                    n => text!("append entries {first}–{last}", first, last = first + n as u64 - 1),
                }
            }
            Message::AppendAccepted { matched: Index(0), .. } => "ok".into(),
            Message::AppendAccepted { matched, .. } | Message::StreamAck { matched, .. } => {
                text!("ok up to {index}", index = matched)
            }
            Message::AppendRefused { previous, .. } => text!("no entry {position}", position = previous),
            Message::InstallSnapshot { last, .. } => text!("snapshot up to {position}", position = last),
            Message::PieceAccepted { received, .. } => text!("{n} bytes", n = *received as u64),
            Message::ReadIndex { .. } => "ReadIndex?".into(),
            Message::ReadIndexReply { index: Some(index), .. } => text!("read at {index}", index),
            Message::ReadIndexReply { index: None, .. } => "not the leader".into(),
            Message::Heartbeat { .. } => text!("heartbeat, term {term}", term = envelope.term),
            Message::HeartbeatReply { .. } => "ok".into(),
            Message::StreamOpen { last, .. } => text!("stream after {position}?", position = last),
            Message::StreamReset { at, .. } => text!("retry after {position}", position = at),
        },
        Parcel::Request { operation, .. } => operation.into(),
        Parcel::Answer { reply, .. } => match reply {
            Reply::Outcome(_) => "done".into(),
            Reply::NotLeader(Some(leader)) => text!("ask {server}", server = leader),
            Reply::NotLeader(None) => "not the leader".into(),
        },
    }
}
