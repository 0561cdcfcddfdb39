//! Phrases that several sentences use: lists of servers, entries, messages, configurations and durations.

use alloc::format;
use alloc::string::String;

use raft_core::{Index, Membership, Position, ServerId, Time};
use raft_sim_engine::world::event_log::Trip;
use raft_sim_scenario::MessageKind;
use raft_sim_scenario::text::Text;

/// Returns a list of servers: `S1, S2 and S3`.
pub fn names(servers: &[ServerId]) -> Text {
    if servers.is_empty() { "none".into() } else { Text::list(servers) }
}

/// Returns a message in words: `S1's vote request to S2`.
pub fn message(trip: &Trip) -> Text {
    text!("{sender}'s {message} to {receiver}", sender = trip.from, message = kind(trip.kind), receiver = trip.to)
}

/// Returns the name of a kind of message.
pub fn kind(kind: MessageKind) -> &'static str {
    match kind {
        MessageKind::PreVote => "pre-vote request",
        MessageKind::PreVoteReply => "pre-vote reply",
        MessageKind::TimeoutNow => "TimeoutNow request",
        MessageKind::Vote => "vote request",
        MessageKind::VoteReply => "vote reply",
        MessageKind::Append => "AppendEntries request",
        MessageKind::AppendReply => "AppendEntries reply",
        MessageKind::Heartbeat => "heartbeat",
        MessageKind::HeartbeatReply => "heartbeat reply",
        MessageKind::Snapshot => "snapshot chunk",
        MessageKind::SnapshotReply => "snapshot reply",
        MessageKind::ReadIndex => "ReadIndex request",
        MessageKind::ReadIndexReply => "ReadIndex reply",
        MessageKind::StreamOpen => "stream handshake",
        MessageKind::Stream => "stream batch",
        MessageKind::StreamAck => "stream acknowledgement",
        MessageKind::Request => "request",
        MessageKind::Answer => "answer",
    }
}

/// Returns a configuration: `S1, S2 and S3`, with the old voters of joint consensus and the learners.
pub fn members(membership: &Membership) -> Text {
    let voters = names(&membership.voters);
    let voters = if membership.is_joint() {
        text!("{voters} (joint consensus with the old voters {old})", voters, old = names(&membership.outgoing))
    } else {
        voters
    };

    if membership.learners.is_empty() {
        return voters;
    }
    text!("voters {voters}; learners {learners}", voters, learners = names(&membership.learners))
}

/// Returns a length of time: `800 µs`, `12.5 ms`, `231 ms`, `1.5 s`.
pub fn duration(time: Time) -> String {
    let with_decimal = |whole: u64, tenth: u64, unit: &str| match tenth {
        0 => format!("{whole} {unit}"),
        _ => format!("{whole}.{tenth} {unit}"),
    };

    match time.0 {
        us if us < 1_000 && us > 0 => format!("{us} µs"),
        us if us < 100_000 => with_decimal(us / 1_000, us % 1_000 / 100, "ms"),
        us if us < 1_000_000 => format!("{} ms", us / 1_000),
        us => with_decimal(us / 1_000_000, us % 1_000_000 / 100_000, "s"),
    }
}

/// Returns `entry 3` or `entries 3 to 5`.
pub(crate) fn entries(first: Index, last: Index) -> Text {
    if first == last { text!("entry {index}", index = first) } else { text!("entries {first} to {last}", first, last) }
}

/// Returns the end of a log: `last entry 4@2`, or `empty`.
pub(super) fn log_end(last: Position) -> Text {
    if last == Position::default() { "empty".into() } else { text!("last entry {position}", position = last) }
}
