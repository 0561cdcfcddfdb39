//! The messages and entries of raft-core as JSON.
//!
//! Each `read_…` function returns `None` if a field that it needs is missing or has the wrong type. Some messages
//! share a `type`, and differ in the fields that they have.

use std::sync::Arc;

use raft_core::{
    Command, Entries, Entry, Image, Index, Membership, Message, Payload, Position, ReadId, ServerId, Term, VoteRefusal,
};
use serde_json::{Value, json};

/// Returns a message with its term.
pub fn message(term: Term, message: &Message) -> Value {
    let mut value = match message {
        Message::RequestPreVote { next, last } => json!({"type": "pre-vote", "next": next.0, "last": position(*last)}),
        Message::PreVoteReply { next, refused } => {
            json!({"type": "pre-vote-reply", "next": next.0, "refused": refused.as_ref().map(refusal)})
        }
        Message::RequestVote { last, transfer } => {
            json!({"type": "vote", "last": position(*last), "transfer": transfer})
        }
        Message::RequestVoteReply { refused } => {
            json!({"type": "vote-reply", "refused": refused.as_ref().map(refusal)})
        }
        Message::AppendEntries { previous, entries: batch, commit, round } => json!({
            "type": if batch.is_empty() { "heartbeat" } else { "append" },
            "previous": position(*previous), "entries": entries(batch), "commit": commit.0, "round": round,
        }),
        Message::AppendAccepted { matched, round } => {
            json!({"type": "append-reply", "matched": matched.0, "round": round})
        }
        Message::AppendRefused { previous, last, hint, round } => json!({
            "type": "append-reply", "previous": previous.0, "last": last.0, "hint": position(*hint), "round": round,
        }),
        Message::InstallSnapshot { last, membership: members, offset, of, piece } => json!({
            "type": "snapshot", "last": position(*last), "members": membership(members), "offset": offset, "of": of,
            "piece": String::from_utf8_lossy(piece),
        }),
        Message::PieceAccepted { last, offset, received } => {
            json!({"type": "snapshot-reply", "last": position(*last), "offset": offset, "received": received})
        }
        Message::ReadIndex { id } => json!({"type": "read-index", "id": id.0}),
        Message::ReadIndexReply { id, index } => {
            json!({"type": "read-index-reply", "id": id.0, "index": index.map(|index| index.0)})
        }
        Message::Heartbeat { commit, sent, round } => {
            json!({"type": "heartbeat", "commit": commit.0, "sent": sent.map(|sent| sent.0), "round": round})
        }
        Message::HeartbeatReply { verified, round } => {
            json!({"type": "heartbeat-reply", "verified": verified.0, "round": round})
        }
        Message::StreamOpen { epoch, last } => {
            json!({"type": "stream-open", "epoch": epoch, "last": position(*last)})
        }
        Message::StreamReset { epoch, at } => json!({"type": "stream-open", "epoch": epoch, "at": position(*at)}),
        Message::StreamEntries { epoch, previous, entries: batch, commit } => json!({
            "type": "stream", "epoch": epoch, "previous": position(*previous), "entries": entries(batch),
            "commit": commit.0,
        }),
        Message::StreamAck { epoch, matched } => json!({"type": "stream-ack", "epoch": epoch, "matched": matched.0}),
        Message::TimeoutNow => json!({"type": "timeout-now"}),
    };
    value["term"] = term.0.into();
    value
}

/// Reads a message.
pub fn read_message(value: &Value) -> Option<(Term, Message)> {
    let number = |name: &str| value[name].as_u64();
    let index = |name: &str| number(name).map(Index);
    let position = |name: &str| read_position(&value[name]);
    let round = || number("round");
    let refused = || match &value["refused"] {
        // A valid reply that grants the vote.
        Value::Null => Some(None),
        refused => read_refusal(refused).map(Some),
    };
    let entries = || value["entries"].as_array()?.iter().map(read_entry).collect::<Option<Entries>>();

    let message = match value["type"].as_str()? {
        "pre-vote" => Message::RequestPreVote { next: Term(number("next")?), last: position("last")? },
        "pre-vote-reply" => Message::PreVoteReply { next: Term(number("next")?), refused: refused()? },
        "vote" => Message::RequestVote { last: position("last")?, transfer: value["transfer"].as_bool()? },
        "vote-reply" => Message::RequestVoteReply { refused: refused()? },
        "heartbeat" if value["previous"].is_null() => {
            Message::Heartbeat { commit: index("commit")?, sent: index("sent"), round: round()? }
        }
        "append" | "heartbeat" => Message::AppendEntries {
            previous: position("previous")?,
            entries: entries()?,
            commit: index("commit")?,
            round: round()?,
        },
        "append-reply" if value["matched"].is_null() => Message::AppendRefused {
            previous: index("previous")?,
            last: index("last")?,
            hint: position("hint")?,
            round: round()?,
        },
        "append-reply" => Message::AppendAccepted { matched: index("matched")?, round: round()? },
        "snapshot" => Message::InstallSnapshot {
            last: position("last")?,
            membership: Arc::new(read_membership(&value["members"])?),
            offset: number("offset")? as usize,
            of: number("of")? as usize,
            piece: Image::from(value["piece"].as_str()?.as_bytes()),
        },
        "snapshot-reply" => Message::PieceAccepted {
            last: position("last")?,
            offset: number("offset")? as usize,
            received: number("received")? as usize,
        },
        "read-index" => Message::ReadIndex { id: ReadId(number("id")?) },
        "read-index-reply" => Message::ReadIndexReply { id: ReadId(number("id")?), index: index("index") },
        "heartbeat-reply" => Message::HeartbeatReply { verified: index("verified")?, round: round()? },
        "stream-open" if value["at"].is_null() => {
            Message::StreamOpen { epoch: number("epoch")?, last: position("last")? }
        }
        "stream-open" => Message::StreamReset { epoch: number("epoch")?, at: position("at")? },
        "stream" => Message::StreamEntries {
            epoch: number("epoch")?,
            previous: position("previous")?,
            entries: entries()?,
            commit: index("commit")?,
        },
        "stream-ack" => Message::StreamAck { epoch: number("epoch")?, matched: index("matched")? },
        "timeout-now" => Message::TimeoutNow,
        _ => return None,
    };
    Some((Term(number("term")?), message))
}

/// Returns an index and its term.
pub fn position(position: Position) -> Value {
    json!([position.index.0, position.term.0])
}

/// Reads an index and its term.
pub fn read_position(value: &Value) -> Option<Position> {
    Some(Position { index: Index(value[0].as_u64()?), term: Term(value[1].as_u64()?) })
}

fn entries(entries: &Entries) -> Value {
    entries.iter().map(entry).collect()
}

/// Returns an entry of the log.
pub fn entry(entry: &Entry) -> Value {
    match &entry.payload {
        Payload::Noop => json!({"term": entry.term.0}),
        Payload::Command(command) => json!({"term": entry.term.0, "command": String::from_utf8_lossy(command.bytes())}),
        Payload::Membership(members) => json!({"term": entry.term.0, "members": membership(members)}),
    }
}

/// Reads an entry of the log.
pub fn read_entry(value: &Value) -> Option<Entry> {
    let payload = if let Some(command) = value["command"].as_str() {
        Payload::Command(Command::from(command.as_bytes()))
    } else if value["members"].is_null() {
        Payload::Noop
    } else {
        Payload::Membership(Arc::new(read_membership(&value["members"])?))
    };
    Some(Entry { term: Term(value["term"].as_u64()?), payload })
}

/// Returns a configuration.
pub fn membership(members: &Membership) -> Value {
    let numbers = |servers: &[ServerId]| servers.iter().map(|server| server.0).collect::<Vec<_>>();
    json!({
        "voters": numbers(&members.voters), "outgoing": numbers(&members.outgoing),
        "learners": numbers(&members.learners), "auto_leave": members.auto_leave,
    })
}

/// Reads a configuration.
pub fn read_membership(value: &Value) -> Option<Membership> {
    Some(Membership {
        voters: read_servers(&value["voters"])?,
        outgoing: read_servers(&value["outgoing"])?,
        learners: read_servers(&value["learners"])?,
        auto_leave: value["auto_leave"].as_bool()?,
    })
}

/// Reads a list of servers.
pub fn read_servers(value: &Value) -> Option<Vec<ServerId>> {
    value.as_array()?.iter().map(|id| id.as_u64().map(|id| ServerId(id as u32))).collect()
}

fn refusal(refusal: &VoteRefusal) -> Value {
    match refusal {
        VoteRefusal::StaleTerm { theirs, ours } => json!(["stale-term", theirs.0, ours.0]),
        VoteRefusal::AlreadyVoted { to } => json!(["already-voted", to.0]),
        VoteRefusal::HearsLeader { leader } => json!(["hears-leader", leader.0]),
        VoteRefusal::Removed { committed } => json!(["removed", position(*committed)]),
        VoteRefusal::LogBehind { theirs, ours } => json!(["log-behind", position(*theirs), position(*ours)]),
    }
}

fn read_refusal(value: &Value) -> Option<VoteRefusal> {
    let number = |index: usize| value[index].as_u64();
    let server = || number(1).map(|id| ServerId(id as u32));
    Some(match value[0].as_str()? {
        "stale-term" => VoteRefusal::StaleTerm { theirs: Term(number(1)?), ours: Term(number(2)?) },
        "already-voted" => VoteRefusal::AlreadyVoted { to: server()? },
        "hears-leader" => VoteRefusal::HearsLeader { leader: server()? },
        "removed" => VoteRefusal::Removed { committed: read_position(&value[1])? },
        "log-behind" => VoteRefusal::LogBehind { theirs: read_position(&value[1])?, ours: read_position(&value[2])? },
        _ => return None,
    })
}
