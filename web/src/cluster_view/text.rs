//! The texts of the picture's controls, its menus and its names for screen readers.

use raft_core::{Index, Message, Payload, Position, RoleName, ServerId};
use raft_sim_engine::world::World;
use raft_sim_engine::world::kv_store::caption;
use raft_sim_engine::world::network::{Flight, Parcel, Reply};
use raft_sim_engine::world::node_host::Condition;
use raft_sim_explain::message::value_of;
use raft_sim_explain::narration::{members, vote_content};
use raft_sim_picture::description::{listed, log_bar_in_words};
use raft_sim_picture::marks::Columns;
use raft_sim_picture::moment::{ClientState, ServerState, ShownParts};
use raft_sim_picture::{Moment, text as drawn};
use raft_sim_scenario::programs::contract::kind;
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

use crate::text::common;

/// The name of the picture with only the logs.
pub const LOGS: &str = "Logs";

/// The button that offers to draw a wall.
pub const DRAW_WALL: &str = "Draw a wall";
/// The same button while the page waits for the line.
pub const DRAW_NOW: &str = "Drag a line between the servers";
/// The hint of this button.
pub const HOW_TO_DRAW: &str =
    "A line between the servers partitions the network. With a mouse, you can always draw one.";

/// The label of a server's clock rate in its menu.
pub const CLOCK_RATE: &str = "Clock rate";

/// The text beside the sign for fixed times.
pub const FIXED_TIMES: &str = "fixed times";
/// The meaning of the sign for set timers.
pub const FIXED_TIMES_MEAN: &str = "The author of this run fixed some of its timers or delays. The servers follow the protocol, but the times are not random.";

/// Returns the links that a line would cut without a partition.
pub fn links(links: &[(ServerId, ServerId)]) -> String {
    links.iter().map(|(a, b)| format!("{a}–{b}")).collect::<Vec<_>>().join(", ")
}

/// Returns the facts about a server for a screen reader, whether the picture has room for them or not. A fact that does
/// not apply is empty.
pub fn server_facts(moment: &Moment<'_>, server: &ServerState<'_>) -> Vec<Text> {
    let is_newer_leader = |other: &ServerState<'_>| other.role == RoleName::Leader && other.term > server.term;
    let remark = match (server.condition, server.role) {
        (Condition::Up, RoleName::Leader) if moment.servers.iter().any(is_newer_leader) => {
            "does not know the newer term"
        }
        (Condition::Paused, role) => common::role(role, Condition::Up),
        _ => "",
    };

    // In joint consensus, a voter has a side: the old configuration, the new one, or both.
    let voting_role = match moment.members_for(server).and_then(|members| drawn::seat(server.id, members)) {
        Some(voteless @ ("learner" | "outside")) => voteless.into(),
        side => side.map(|side| text!("{side} voter", side)).unwrap_or_default(),
    };

    // Under a heavy load, the value would rename the focused server in every frame.
    let store = if moment.is_heavy_load { None } else { server.store };

    vec![
        // The picture may have shortened the name.
        server.name.map_or(server.id.into(), Text::verbatim),
        drawn::role(server.role, server.condition).into(),
        text!("term {term}", term = server.term),
        store.map(|store| drawn::value(moment.key, store.value(moment.key))).unwrap_or_default(),
        voting_role,
        server.votes.map(|votes| text!("{n} of {all} votes", n = votes.have, all = votes.of)).unwrap_or_default(),
        remark.into(),
        server.pace.as_ref().map(|pace| text!("clock {pace}", pace = Text::verbatim(pace))).unwrap_or_default(),
    ]
}

/// Returns the same for a client.
pub fn client_facts(client: &ClientState<'_>) -> Vec<Text> {
    let request = client.operation.map(drawn::operation).unwrap_or_default();
    vec![
        "client".into(),
        request,
        drawn::heard(client, ShownParts::default()),
        if client.is_paused { "paused" } else { "" }.into(),
    ]
}

/// Returns the accessible name of a log: its entries in these columns.
pub fn log_name(moment: &Moment<'_>, server: &ServerState<'_>, columns: Columns) -> Text {
    let Some(log) = server.log else { return server.id.into() };
    let snapshot_end = Some(log.base().index).filter(|last| *last > Index(0));
    let head = listed(vec![
        server.id.into(),
        snapshot_end.map(|last| text!("entries 1 to {last} are in a snapshot", last)).unwrap_or_default(),
    ]);

    let shows_latest = columns.first + columns.count > columns.last;
    if shows_latest && let Some(entries) = log_bar_in_words(moment, server) {
        return text!("{row}: {entries}", row = head, entries);
    }

    let mut entries = Vec::new();
    let mut committed = 0_usize;
    for index in columns.indexes().map(Index) {
        let Some(entry) = log.entry(index) else { continue };
        entries.push(text!("{entry} of term {term}", entry = moment.name_of(index, entry), term = entry.term));
        if index <= server.commit {
            committed += 1;
        }
    }
    if entries.is_empty() {
        let entries =
            if log.last_index() == Index(0) { "log empty".into() } else { drawn::ends_at(log.last_index().0) };
        return text!("{row}: {entries}", row = head, entries);
    }

    let shown = entries.len();
    let commit_state = if moment.has_programs() {
        text!("it has applied {applied} of these {shown}", applied = committed, shown)
    } else {
        text!("it knows that {committed} of these {shown} are committed", committed, shown)
    };
    let replication =
        server.progress.map(|(next, matched)| text!("matchIndex {matched}, nextIndex {next}", matched, next));
    let progress = listed(vec![commit_state, replication.unwrap_or_default()]);
    text!("{row}: {entries}; {progress}", row = head, entries = listed(entries), progress)
}

/// Returns the description of an entry with the servers that have it. For a configuration, it adds the members.
pub fn entry_on(world: &World, at: Position) -> Option<Text> {
    let Position { index, term } = at;
    let holders =
        world.servers().iter().filter(|server| server.log().entry(index).is_some_and(|entry| entry.term == term));
    let stored = holders.clone().next()?.log().entry(index)?;
    let payload = &stored.payload;
    let who = common::list(&holders.map(|server| server.id).collect::<Vec<_>>());

    let entry = if value_of(world, stored).is_empty() {
        text!("Entry {index} of term {term}, on {who}", index, term, who)
    } else {
        let entry = common::said(&caption(payload));
        text!("Entry {index} of term {term}, {entry}, on {who}", index, term, entry, who)
    };
    Some(match payload {
        Payload::Membership(membership) => text!("{entry}. Members: {members}", entry, members = members(membership)),
        _ => entry,
    })
}

/// Returns the label of a message.
pub fn label(flight: &Flight) -> Text {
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
        Parcel::Program { body, .. } => Text::verbatim(kind(body)),
        Parcel::Request { operation, .. } => operation.into(),
        Parcel::Answer { reply, .. } => match reply {
            Reply::Outcome(_) => "done".into(),
            Reply::NotLeader(Some(leader)) => text!("ask {server}", server = leader),
            Reply::NotLeader(None) => "not the leader".into(),
        },
    }
}
