//! The fields of a message under the names of Figure 2, for its card.

use alloc::vec::Vec;
use alloc::{format, vec};

use raft_core::{Entry, Envelope, Index, Message, Payload, Position, Term};
use raft_sim_engine::world::World;
use raft_sim_engine::world::kv_store::Outcome;
use raft_sim_engine::world::network::{Flight, Parcel, Reply};
use raft_sim_picture::text::caption_under;
use raft_sim_scenario::Protocol;
use raft_sim_scenario::programs::contract;
use raft_sim_scenario::text::Text;

use crate::narration::kind;

const MAX_LISTED_ENTRIES: usize = 3;

const HINT_MEANING: &str = "the last entry at which the logs can match";

/// A field of a message or of a server.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Field {
    /// Its name, from the paper if the paper has the field.
    pub name: &'static str,
    /// Its value.
    pub value: Text,
    /// An explanation; may be empty.
    pub meaning: Text,
}

/// Creates a field.
pub fn field(name: &'static str, value: impl Into<Text>, meaning: &'static str) -> Field {
    Field { name, value: value.into(), meaning: meaning.into() }
}

/// Returns the name of a message.
pub fn name(world: &World, flight: &Flight) -> Text {
    let specific_name = match &flight.parcel {
        Parcel::Raft(envelope) if world.protocol() == Protocol::Raft => name_of_rpc(&envelope.message),
        Parcel::Program { body, .. } => Some(Text::verbatim(contract::kind(body))),
        _ => None,
    };
    specific_name.unwrap_or_else(|| Text::from(kind(flight.kind())).capital())
}

fn name_of_rpc(message: &Message) -> Option<Text> {
    let reply = |request: &str| text!("{request} reply", request = Text::verbatim(request));
    Some(match message {
        Message::RequestVote { .. } => Text::verbatim("RequestVote"),
        Message::RequestVoteReply { .. } => reply("RequestVote"),
        Message::RequestPreVote { .. } => Text::verbatim("PreVote"),
        Message::PreVoteReply { .. } => reply("PreVote"),
        Message::AppendEntries { .. } => Text::verbatim("AppendEntries"),
        // A follower acknowledges a complete snapshot like entries, but without a round of heartbeats.
        Message::PieceAccepted { .. } | Message::AppendAccepted { round: 0, .. } => reply("InstallSnapshot"),
        Message::AppendAccepted { .. } | Message::AppendRefused { .. } => reply("AppendEntries"),
        Message::InstallSnapshot { .. } => Text::verbatim("InstallSnapshot"),
        _ => return None,
    })
}

/// Returns the fields of a message. That of a program is a single field.
pub fn fields(world: &World, flight: &Flight) -> Vec<Field> {
    match &flight.parcel {
        Parcel::Raft(envelope) => {
            let is_paxos = world.protocol() == Protocol::MultiPaxos;
            let paxos_fields = if is_paxos { paxos_fields(world, &envelope.message, flight) } else { None };
            let mut fields = paxos_fields.unwrap_or_else(|| raft_fields(world, envelope));
            fields.insert(0, field("term", envelope.term, "the sender’s"));
            fields
        }
        Parcel::Request { serial, operation, .. } => {
            vec![field("command", operation, ""), field("sequenceNum", *serial, "a retry has the same number")]
        }
        Parcel::Answer { reply: Reply::Outcome(result), .. } => vec![field("response", outcome(result), "")],
        Parcel::Answer { reply: Reply::NotLeader(leader), .. } => {
            vec![field("leaderHint", leader.map_or("none".into(), Text::from), "the request is rejected")]
        }
        Parcel::Program { body, .. } => vec![field("message", Text::verbatim(body), "as the program wrote it")],
    }
}

/// Returns the answer to a client.
pub fn outcome(outcome: &Outcome) -> Text {
    match outcome {
        Outcome::Done => "done".into(),
        Outcome::Value(Some(value)) => Text::literal(value),
        Outcome::Value(None) => "no value".into(),
        Outcome::Expired => "the session expired".into(),
        Outcome::Token(token) => text!("done, with the fencing token {token}", token),
        Outcome::OldToken => "rejected, the fencing token is old".into(),
        Outcome::Mismatch(_) => "the value was different".into(),
    }
}

fn raft_fields(world: &World, Envelope { from, message, .. }: &Envelope) -> Vec<Field> {
    let last_log_index = |last: &Position| field("lastLogIndex", last.index, "the end of the sender’s log");
    let last_log_term = |last: &Position| field("lastLogTerm", last.term, "the term of that entry");
    let next_term = |next| field("nextTerm", next, "the term of the election it would start");
    let success = |is_true: bool| field("success", Text::verbatim(is_true), "");
    let vote_granted = |is_true: bool| field("voteGranted", Text::verbatim(is_true), "");

    match message {
        Message::RequestVote { last, .. } => {
            vec![field("candidateId", from, ""), last_log_index(last), last_log_term(last)]
        }
        Message::RequestVoteReply { refused } => vec![vote_granted(refused.is_none())],
        Message::RequestPreVote { next, last } => vec![next_term(next), last_log_index(last), last_log_term(last)],
        Message::PreVoteReply { next, refused } => vec![next_term(next), vote_granted(refused.is_none())],
        Message::TimeoutNow => vec![field("leaderId", from, "asks for an election at once")],
        Message::AppendEntries { previous, entries, commit, .. }
        | Message::StreamEntries { previous, entries, commit, .. } => vec![
            field("leaderId", from, ""),
            field("leaderCommit", commit, "the leader’s commitIndex"),
            field("prevLogIndex", previous.index, "the entry before the new ones"),
            field("prevLogTerm", previous.term, "the term of that entry"),
            entries_field(world, previous.index.next(), entries),
        ],
        Message::AppendAccepted { matched, .. } | Message::StreamAck { matched, .. } => {
            vec![success(true), field("matchIndex", matched, "the last entry that it acknowledges")]
        }
        Message::AppendRefused { last, hint, .. } => vec![
            success(false),
            field("hintIndex", hint.index, HINT_MEANING),
            field("hintTerm", hint.term, ""),
            field("lastIndex", last, "the end of the sender’s log"),
        ],
        Message::InstallSnapshot { last, offset, of, piece, .. } => vec![
            field("lastIncludedIndex", last.index, ""),
            field("lastIncludedTerm", last.term, ""),
            field("chunk", Text::verbatim(format!("{offset}–{}/{of}", offset + piece.len())), "bytes of the snapshot"),
        ],
        Message::PieceAccepted { last, received, .. } => {
            vec![field("lastIncludedIndex", last.index, ""), field("bytesReceived", *received, "")]
        }
        Message::ReadIndex { .. } => vec![field("followerId", from, "asks how far to apply entries before a read")],
        Message::ReadIndexReply { index: Some(index), .. } => {
            vec![field("readIndex", index, "apply up to this entry, then read")]
        }
        Message::ReadIndexReply { index: None, .. } => vec![field("readIndex", "none", "the request is rejected")],
        Message::Heartbeat { commit, sent, .. } => vec![
            field("leaderCommit", commit, "limited to the entries verified on the stream"),
            field("sentIndex", sent.map_or("no stream".into(), Text::from), "the last entry sent on the stream"),
        ],
        Message::HeartbeatReply { verified, .. } => {
            vec![field("verifiedIndex", verified, "on this leader’s stream in this term")]
        }
        Message::StreamOpen { epoch, last } => vec![
            field("stream", *epoch, "counted by the follower in this term"),
            field("prevLogIndex", last.index, "the entry before the new ones"),
            field("prevLogTerm", last.term, ""),
        ],
        Message::StreamReset { at, .. } => {
            vec![field("hintIndex", at.index, HINT_MEANING), field("hintTerm", at.term, "")]
        }
    }
}

/// Returns the fields of a message that has another meaning in Multi-Paxos.
fn paxos_fields(world: &World, message: &Message, flight: &Flight) -> Option<Vec<Field>> {
    if let Some(vote) = &flight.vote {
        let snapshot = vote.snapshot.as_ref().map(|snapshot| text!("up to {index}", index = snapshot.last.index));
        return Some(vec![
            field("voteGranted", Text::verbatim(true), "Paxos calls it \"promise\""),
            field("snapshot", snapshot.unwrap_or("none".into()), ""),
            field("firstIndex", vote.first, if vote.is_last { "" } else { "more follow" }),
            entries_field(world, vote.first, &vote.entries),
        ]);
    }

    Some(match message {
        Message::RequestVote { last, .. } => vec![field("wantsAfter", last.index, "Paxos calls it \"prepare\"")],
        Message::AppendEntries { previous, entries, commit, .. } => vec![
            field("firstIndex", previous.index.next(), "Paxos calls it \"accept\""),
            entries_field(world, previous.index.next(), entries),
            field("leaderCommit", commit, ""),
        ],
        Message::AppendRefused { previous, last, .. } if last < previous => {
            vec![field("wantsAfter", last, "it has accepted the later ones")]
        }
        Message::AppendRefused { .. } => vec![field("success", Text::verbatim(false), "it has a higher term")],
        Message::Heartbeat { .. } => {
            vec![field("candidateId", flight.from, "wait: a long vote is still arriving")]
        }
        _ => return None,
    })
}

/// Returns the entries from the index `first` on. Of many, it lists only the first and the last.
fn entries_field(world: &World, first: Index, entries: &[Entry]) -> Field {
    let nth = |n: usize| entry_in_words(world, Index(first.0 + n as u64), &entries[n]);
    let items = match entries.len() {
        count @ ..=MAX_LISTED_ENTRIES => (0..count).map(nth).collect(),
        count => vec![nth(0), Text::verbatim("…"), nth(count - 1)],
    };
    let list = items.into_iter().reduce(|a, b| text!("{a}; {b}", a, b));

    // `given_term` is the highest term in the scenario's initial logs, whose empty entries no leader has appended.
    let has_no_op = entries.iter().any(|entry| entry.payload == Payload::Noop && entry.term > world.given_term());
    let meaning = if has_no_op { "a no-op is a new leader’s entry without a command" } else { "" };
    field("entries", list.unwrap_or("none".into()), meaning)
}

fn entry_in_words(world: &World, index: Index, entry: &Entry) -> Text {
    let term = entry.term;
    let command = value_of(world, entry);
    if command.is_empty() {
        text!("{index}: term {term}", index, term)
    } else {
        text!("{index}: {command}, term {term}", index, command, term)
    }
}

/// Returns the content of an entry. It is empty if an author has only drawn the entry, as in the picture.
pub fn value_of(world: &World, entry: &Entry) -> Text {
    let is_drawn = entry.payload == Payload::Noop && Term(0) < entry.term && entry.term <= world.given_term();
    if is_drawn { Text::default() } else { caption_under(entry, Some(&world.in_force().rules)) }
}
