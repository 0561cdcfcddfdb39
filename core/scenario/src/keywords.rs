//! The words for values. A row of a table has the value, its word, and its description.

use super::message_kind::MessageKind;
use super::predicate::{Compare, Field, State};

pub(crate) const KINDS: &[(MessageKind, &str, &str)] = &[
    (MessageKind::PreVote, "pre-vote", "RequestPreVote"),
    (MessageKind::PreVoteReply, "pre-vote-reply", "the reply to RequestPreVote"),
    (MessageKind::Vote, "vote", "RequestVote"),
    (MessageKind::VoteReply, "vote-reply", "the reply to RequestVote"),
    (MessageKind::Append, "append", "AppendEntries with entries"),
    (MessageKind::AppendReply, "append-reply", "the reply to AppendEntries, with or without entries"),
    (MessageKind::Heartbeat, "heartbeat", "AppendEntries without entries"),
    (MessageKind::Snapshot, "snapshot", "a chunk of InstallSnapshot"),
    (
        MessageKind::SnapshotReply,
        "snapshot-reply",
        "the reply to a chunk of a snapshot. The reply to the last chunk is an `append-reply`",
    ),
    (
        MessageKind::ReadIndex,
        "read-index",
        "ReadIndex: a follower wants to answer a read. It asks the leader which entries it must apply first",
    ),
    (MessageKind::ReadIndexReply, "read-index-reply", "the reply to ReadIndex"),
    (
        MessageKind::HeartbeatReply,
        "heartbeat-reply",
        "the reply to a heartbeat with `replication streaming`. These heartbeats do not check the log",
    ),
    (
        MessageKind::StreamOpen,
        "stream-open",
        "a follower asks the leader for a stream of entries. If their logs differ, the leader answers with the same kind of message and names an earlier index",
    ),
    (MessageKind::Stream, "stream", "entries on a stream"),
    (MessageKind::StreamAck, "stream-ack", "the acknowledgement of entries on a stream"),
    (MessageKind::TimeoutNow, "timeout-now", "TimeoutNow: a leader transfers its leadership"),
    (MessageKind::Request, "request", "the request of a client"),
    (MessageKind::Answer, "answer", "the response to a client"),
];

pub(crate) const STATES: &[(State, &str, &str)] = &[
    (State::Leader, "leader", "the server is leader"),
    (State::Follower, "follower", "the server is a follower"),
    (State::PreCandidate, "pre-candidate", "the server requests pre-votes"),
    (State::Candidate, "candidate", "the server requests votes"),
    (State::Learner, "learner", "the server is a learner in its own configuration"),
    (State::Down, "down", "the server has crashed"),
    (State::Paused, "paused", "the server is paused and keeps its memory"),
];

pub(crate) const FIELDS: &[(Field, &str, &str)] = &[
    (Field::Term, "term", "current term"),
    (Field::Commit, "commit", "commit index"),
    (Field::Applied, "applied", "index up to which it has applied"),
];

pub(crate) const COMPARISONS: &[(Compare, &str, &str)] = &[
    (Compare::Eq, "=", "equal"),
    (Compare::Ne, "!=", "not equal"),
    (Compare::Lt, "<", "less"),
    (Compare::Le, "<=", "less or equal"),
    (Compare::Gt, ">", "greater"),
    (Compare::Ge, ">=", "greater or equal"),
];

/// The words that follow a server in a predicate or join predicates. They cannot be keys.
#[rustfmt::skip]
pub(crate) const RESERVED: &[&str] = &[
    "is", "follows", "term", "vote", "commit", "applied", "log", "last", "config",
    "and", "or", "not", "within",
];

/// The words that follow a server: the first line of [`RESERVED`].
pub(crate) const AFTER_SERVER: &[&str] = RESERVED.split_at(9).0;

/// The words after `C1 got` that are not values.
pub(crate) const RESULTS: [&str; 4] = ["ok", "failed", "unknown", "expired"];

/// Returns the value of a word.
pub(crate) fn find<T: Copy>(table: &[(T, &str, &str)], word: &str) -> Option<T> {
    table.iter().find(|(_, name, _)| *name == word).map(|(value, _, _)| *value)
}

/// Returns the word for a value.
pub(crate) fn name<T: Copy + PartialEq>(table: &[(T, &'static str, &str)], value: T) -> &'static str {
    table.iter().find(|(known, _, _)| *known == value).map(|(_, name, _)| *name).expect("the table has every value")
}

pub(crate) fn names<'a, T>(table: &'a [(T, &'static str, &str)]) -> impl Iterator<Item = &'static str> + 'a {
    table.iter().map(|(_, name, _)| *name)
}
