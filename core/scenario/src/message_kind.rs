//! The kinds of messages, as a scenario names them.

use alloc::string::String;

use raft_core::Kind;

/// The kind of a message, with its word in scenarios.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum MessageKind {
    /// `pre-vote`: RequestPreVote (thesis §9.6).
    PreVote,
    /// `pre-vote-reply`
    PreVoteReply,
    /// `vote`: RequestVote.
    Vote,
    /// `vote-reply`
    VoteReply,
    /// `append`: AppendEntries with entries.
    Append,
    /// `append-reply`: the reply to AppendEntries, also to heartbeats.
    AppendReply,
    /// `heartbeat`: AppendEntries without entries.
    Heartbeat,
    /// `snapshot`: a chunk of InstallSnapshot (§7).
    Snapshot,
    /// `snapshot-reply`: the reply to a chunk that is not the last.
    SnapshotReply,
    /// `read-index`: a follower asks the leader for the index that it must apply before a read (thesis §6.4).
    ReadIndex,
    /// `read-index-reply`
    ReadIndexReply,
    /// `heartbeat-reply`: the reply to a heartbeat that is separate from the log.
    HeartbeatReply,
    /// `stream-open`: a follower asks for a stream, or the leader refuses it and names an earlier position.
    StreamOpen,
    /// `stream`: entries on a stream.
    Stream,
    /// `stream-ack`: the reply to entries on a stream.
    StreamAck,
    /// `timeout-now`: the TimeoutNow request of a leadership transfer (thesis §3.10).
    TimeoutNow,
    /// `request`: a client's request.
    Request,
    /// `answer`: an answer to a client.
    Answer,
}

impl MessageKind {
    /// Returns the kind that a program's name for a message resembles, such as `RequestVote` or `install_snapshot`.
    pub fn like(name: &str) -> MessageKind {
        if let Some(kind) = MessageKind::all().find(|known| known.word() == name) {
            return kind;
        }

        // These words only happen to contain "repl", "ack" or "elect".
        let misleading = ["replic", "replac", "replay", "packet", "package", "back", "track", "select"];
        let name = misleading.iter().fold(lowercase_words(name), |name, word| name.replace(word, " "));
        let has = |parts: &[&str]| parts.iter().any(|part| name.contains(part));
        let (request, reply) = if has(&["prevote", "pre_vote", "pre-vote"]) {
            (MessageKind::PreVote, MessageKind::PreVoteReply)
        } else if has(&["vote", "elect"]) {
            (MessageKind::Vote, MessageKind::VoteReply)
        } else if has(&["heart", "beat"]) {
            (MessageKind::Heartbeat, MessageKind::HeartbeatReply)
        } else if has(&["snap"]) {
            (MessageKind::Snapshot, MessageKind::SnapshotReply)
        } else {
            (MessageKind::Append, MessageKind::AppendReply)
        };

        let is_reply = has(&["repl", "resp", "ack", "result"]);
        if is_reply { reply } else { request }
    }
}

/// Returns a name such as `HbAck` or `HBAck` as `hb_ack`, so that no word is found across two others.
fn lowercase_words(name: &str) -> String {
    let mut words = String::new();
    let mut follows_lowercase = false;
    for (index, letter) in name.char_indices() {
        let precedes_lowercase = name[index..].chars().nth(1).is_some_and(|next| next.is_ascii_lowercase());
        let begins_word = letter.is_ascii_uppercase() && (follows_lowercase || precedes_lowercase);
        if begins_word && words.ends_with(|last: char| last.is_ascii_alphanumeric()) {
            words.push('_');
        }
        words.push(letter.to_ascii_lowercase());
        follows_lowercase = letter.is_ascii_lowercase();
    }
    words
}

impl From<Kind> for MessageKind {
    fn from(kind: Kind) -> MessageKind {
        match kind {
            Kind::PreVote => MessageKind::PreVote,
            Kind::PreVoteReply => MessageKind::PreVoteReply,
            Kind::TimeoutNow => MessageKind::TimeoutNow,
            Kind::Vote => MessageKind::Vote,
            Kind::VoteReply => MessageKind::VoteReply,
            Kind::Append => MessageKind::Append,
            Kind::Heartbeat => MessageKind::Heartbeat,
            Kind::AppendReply => MessageKind::AppendReply,
            Kind::Snapshot => MessageKind::Snapshot,
            Kind::SnapshotReply => MessageKind::SnapshotReply,
            Kind::ReadIndex => MessageKind::ReadIndex,
            Kind::ReadIndexReply => MessageKind::ReadIndexReply,
            Kind::HeartbeatReply => MessageKind::HeartbeatReply,
            Kind::StreamOpen => MessageKind::StreamOpen,
            Kind::Stream => MessageKind::Stream,
            Kind::StreamAck => MessageKind::StreamAck,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_is_a_reply_only_if_one_of_its_words_says_so() {
        for (name, kind) in [
            ("Replicate", MessageKind::Append),
            ("ReplicateReply", MessageKind::AppendReply),
            ("log_replication_ack", MessageKind::AppendReply),
            ("VotePacket", MessageKind::Vote),
            ("RequestVoteRepl", MessageKind::VoteReply),
            ("HbAck", MessageKind::AppendReply),
            ("HBAck", MessageKind::AppendReply),
            ("Rollback", MessageKind::Append),
            ("RollBack", MessageKind::Append),
            ("PreVote", MessageKind::PreVote),
            ("PRE_VOTE_ACK", MessageKind::PreVoteReply),
        ] {
            assert_eq!(MessageKind::like(name), kind, "{name}");
        }
    }
}
