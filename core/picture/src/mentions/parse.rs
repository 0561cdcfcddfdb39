//! The parsers for the words of a mention, in each language of the page.
//!
//! Each reads the start of a text, and returns what it has found together with the rest of the text.

use raft_core::{RoleName, ServerId, Term};
use raft_sim_engine::world::kv_store::ClientId;
use raft_sim_scenario::MessageKind;

use super::Mention;
use crate::text;

/// The words that name things, in each language of the page. An English word can have an `s` at its end.
const WORDS: [(&str, Mention); 22] = [
    ("RequestVote", Mention::Messages(MessageKind::Vote)),
    ("vote request", Mention::Messages(MessageKind::Vote)),
    ("投票请求", Mention::Messages(MessageKind::Vote)),
    ("PreVote", Mention::Messages(MessageKind::PreVote)),
    ("pre-vote", Mention::Messages(MessageKind::PreVote)),
    ("预投票", Mention::Messages(MessageKind::PreVote)),
    ("AppendEntries", Mention::Messages(MessageKind::Append)),
    ("acknowledgement", Mention::Messages(MessageKind::AppendReply)),
    ("的确认", Mention::Messages(MessageKind::AppendReply)),
    ("InstallSnapshot", Mention::Messages(MessageKind::Snapshot)),
    ("ReadIndex", Mention::Messages(MessageKind::ReadIndex)),
    ("TimeoutNow", Mention::Messages(MessageKind::TimeoutNow)),
    ("heartbeat", Mention::Messages(MessageKind::Heartbeat)),
    ("心跳", Mention::Messages(MessageKind::Heartbeat)),
    ("leader", Mention::Role(RoleName::Leader)),
    ("领导者", Mention::Role(RoleName::Leader)),
    ("candidate", Mention::Role(RoleName::Candidate)),
    ("候选人", Mention::Role(RoleName::Candidate)),
    ("follower", Mention::Role(RoleName::Follower)),
    ("跟随者", Mention::Role(RoleName::Follower)),
    ("client", Mention::Clients),
    ("客户端", Mention::Clients),
];

/// The words before the index of an entry.
const ENTRY_WORDS: [&str; 7] = ["entry ", "entries ", "index ", "条目 ", "条目", "索引 ", "索引"];

/// The words between the first and the last index of a range.
const RANGE_WORDS: [&str; 5] = [" to ", "–", " 到 ", "到", " 至 "];

/// The words between an index and its term.
const TERM_WORDS: [&str; 5] = [" of term ", " from term ", " 属于任期 ", " 来自任期 ", "（任期 "];

/// The words around a term that stands before its entry.
const TERM_BEFORE: (&str, &str) = ("任期 ", " 的");

/// The words for a no-op.
const NO_OP_WORDS: [&str; 2] = [text::NO_OP, "空操作"];

/// Parses any mention, unless it ends in the middle of a word, as `leader` does in `leadership`.
pub fn mention(text: &str) -> Option<(Mention, &str)> {
    let (mention, rest) =
        value(text).or_else(|| server_or_client(text)).or_else(|| entries(text)).or_else(|| keyword(text))?;
    let ends_inside_word = rest.starts_with(is_in_word) && consumed(text, rest).ends_with(is_in_word);
    (!ends_inside_word).then_some((mention, rest))
}

/// Parses `x=7`.
fn value(text: &str) -> Option<(Mention, &str)> {
    let after_key = after_word(text)?;
    let rest = after_word(after_key.strip_prefix('=')?)?;
    Some((Mention::Value(consumed(text, rest).into()), rest))
}

/// Parses `S3` or `C1`.
fn server_or_client(text: &str) -> Option<(Mention, &str)> {
    if let Some((id, rest)) = text.strip_prefix('S').and_then(number) {
        return Some((Mention::Server(ServerId(u32::try_from(id).ok()?)), rest));
    }
    let (id, rest) = number(text.strip_prefix('C')?)?;
    Some((Mention::Client(ClientId(u32::try_from(id).ok()?)), rest))
}

/// Parses `entry 3`, `entries 3 to 5`, `entry 3 of term 2`, `任期 2 的条目 3`, `entry 3@2` or `3@2`.
fn entries(text: &str) -> Option<(Mention, &str)> {
    let leading_term = leading_term(text);
    let after_term = leading_term.map_or(text, |(_, rest)| rest);
    let Some(rest) = after(after_term, &ENTRY_WORDS) else { return index_at_term(text) };
    if let Some(found) = index_at_term(rest) {
        return Some(found);
    }

    let (first, rest) = number(rest)?;
    let (last, rest) = after(rest, &RANGE_WORDS).and_then(number).unwrap_or((first, rest));

    // A trailing term narrows the mention, but its words stay in the rest.
    let trailing_term = after(rest, &TERM_WORDS).and_then(number);
    let term = trailing_term.or(leading_term).map(|(term, _)| Term(term));
    Some((Mention::Entries(first, last, term), rest))
}

/// Parses `任期 2 的`.
fn leading_term(text: &str) -> Option<(u64, &str)> {
    let (prefix, suffix) = TERM_BEFORE;
    let (term, rest) = number(text.strip_prefix(prefix)?)?;
    Some((term, rest.strip_prefix(suffix)?))
}

/// Parses `3@2`.
fn index_at_term(text: &str) -> Option<(Mention, &str)> {
    let (index, rest) = number(text)?;
    let (term, rest) = number(rest.strip_prefix('@')?)?;
    Some((Mention::Entries(index, index, Some(Term(term))), rest))
}

/// Parses a word for a no-op, or one of [`WORDS`].
fn keyword(text: &str) -> Option<(Mention, &str)> {
    if let Some(rest) = after(text, &NO_OP_WORDS) {
        return Some((Mention::Value(text::NO_OP.into()), rest));
    }
    let (rest, mention) = WORDS.iter().find_map(|(word, mention)| Some((after(text, &[word])?, mention)))?;
    Some((mention.clone(), rest.strip_prefix('s').unwrap_or(rest)))
}

fn number(text: &str) -> Option<(u64, &str)> {
    let rest = text.trim_start_matches(|letter: char| letter.is_ascii_digit());
    Some((consumed(text, rest).parse().ok()?, rest))
}

/// Returns the text after one of these words, whose case does not matter.
fn after<'t>(text: &'t str, words: &[&str]) -> Option<&'t str> {
    let word =
        words.iter().find(|word| text.get(..word.len()).is_some_and(|start| start.eq_ignore_ascii_case(word)))?;
    text.get(word.len()..)
}

/// Returns the text after any word of at least one letter.
fn after_word(text: &str) -> Option<&str> {
    Some(text.strip_prefix(is_in_word)?.trim_start_matches(is_in_word))
}

/// Returns the part of a text before its rest.
fn consumed<'t>(text: &'t str, rest: &str) -> &'t str {
    &text[..text.len() - rest.len()]
}

pub fn is_in_word(letter: char) -> bool {
    letter.is_ascii_alphanumeric() || letter == '_'
}
