//! The things that a sentence names: servers, clients, entries, values and messages. An author needs no markup.

use alloc::string::String;
use alloc::vec::Vec;
use core::ops::Range;

use raft_core::{Entry, Index, Position, RoleName, ServerId, Term};
use raft_sim_engine::world::kv_store::ClientId;
use raft_sim_engine::world::node_host::Condition;
use raft_sim_scenario::MessageKind;

use crate::moment::{ClientState, MessageState, Moment, RaftPart, ServerState, request_of};
use crate::text;

/// A thing that a sentence names.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum Mention {
    /// A server: `S3`.
    Server(ServerId),
    /// A client: `C1`.
    Client(ClientId),
    /// The entries, servers and clients with a value: `x=1`, `no-op`.
    Value(String),
    /// The entries from one index to another, perhaps only those of a term: `entry 3`, `entries 3 to 5`, `3@2`.
    Entries(u64, u64, Option<Term>),
    /// The requests of a kind and their replies, or only the replies: `RequestVote`, `acknowledgement`.
    Messages(MessageKind),
    /// The running servers with a role: `leader`.
    Role(RoleName),
    /// All clients: `client`.
    Clients,
}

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

/// The number of latest entries among which a value is looked for.
const SEARCHED: u64 = 16;

/// The words between an index and its term.
const TERM_WORDS: [&str; 5] = [" of term ", " from term ", " 属于任期 ", " 来自任期 ", "（任期 "];

/// The words around a term that stands before its entry.
const TERM_BEFORE: (&str, &str) = ("任期 ", " 的");

/// The words for a no-op.
const NO_OP_WORDS: [&str; 2] = [text::NO_OP, "空操作"];

/// Returns the things that a sentence names, each with the bytes of its words.
pub fn mentions(sentence: &str) -> Vec<(Range<usize>, Mention)> {
    let (mut found, mut end, mut is_inside) = (Vec::new(), 0, false);
    for (at, letter) in sentence.char_indices() {
        if at >= end
            && !(is_inside && letter.is_ascii())
            && let Some((mention, rest)) = mention(&sentence[at..])
        {
            end = sentence.len() - rest.len();
            found.push((at..end, mention));
        }
        is_inside = is_in_word(letter) || matches!(letter, '-' | '=' | '§');
    }
    found
}

/// Returns the things that keep their colour beside a sentence, while the rest turns pale.
pub fn stressed(sentence: &str) -> Vec<Mention> {
    let mut named: Vec<_> = mentions(sentence).into_iter().map(|(_, mention)| mention).collect();
    // "A leader counts copies of an entry" is about entries, too, which would all turn pale.
    if named.iter().all(|mention| matches!(mention, Mention::Role(_) | Mention::Clients)) {
        named.clear();
    }
    // "S4 restarts as a follower" is not about the other followers.
    if named.iter().any(|mention| matches!(mention, Mention::Server(_))) {
        named.retain(|mention| *mention != Mention::Role(RoleName::Follower));
    }
    named
}

fn is_in_word(letter: char) -> bool {
    letter.is_ascii_alphanumeric() || letter == '_'
}

/// Returns the thing at the start of a text, and the text after its words.
fn mention(text: &str) -> Option<(Mention, &str)> {
    let ends_word = |(_, rest): &(Mention, &str)| {
        !(rest.starts_with(is_in_word) && text[..text.len() - rest.len()].ends_with(is_in_word))
    };
    let server = || number(text.strip_prefix('S')?).map(|(n, rest)| (Mention::Server(ServerId(n as u32)), rest));
    let client = || number(text.strip_prefix('C')?).map(|(n, rest)| (Mention::Client(ClientId(n as u32)), rest));
    let no_op = || Some((Mention::Value(text::NO_OP.into()), after(text, &NO_OP_WORDS)?));
    let word = || {
        let (rest, mention) = WORDS.iter().find_map(|(word, mention)| Some((after(text, &[word])?, mention)))?;
        Some((mention.clone(), rest.strip_prefix('s').unwrap_or(rest)))
    };
    value(text).or_else(server).or_else(client).or_else(|| entries(text)).or_else(no_op).or_else(word).filter(ends_word)
}

/// Returns the text after one of these words, which can start with a capital letter.
fn after<'t>(text: &'t str, words: &[&str]) -> Option<&'t str> {
    let word =
        words.iter().find(|word| text.get(..word.len()).is_some_and(|start| start.eq_ignore_ascii_case(word)))?;
    text.get(word.len()..)
}

/// Returns the number at the start of a text, and the text after it.
fn number(text: &str) -> Option<(u64, &str)> {
    let rest = text.trim_start_matches(|letter: char| letter.is_ascii_digit());
    Some((text[..text.len() - rest.len()].parse().ok()?, rest))
}

fn value(text: &str) -> Option<(Mention, &str)> {
    let value = text.strip_prefix(is_in_word)?.trim_start_matches(is_in_word).strip_prefix('=')?;
    let rest = value.strip_prefix(is_in_word)?.trim_start_matches(is_in_word);
    Some((Mention::Value(text[..text.len() - rest.len()].into()), rest))
}

fn entries(text: &str) -> Option<(Mention, &str)> {
    let before = text.strip_prefix(TERM_BEFORE.0).and_then(number);
    let before = before.and_then(|(term, rest)| Some((term, rest.strip_prefix(TERM_BEFORE.1)?)));
    let named = after(before.map_or(text, |(_, rest)| rest), &ENTRY_WORDS);
    let (first, rest) = number(named.unwrap_or(text))?;
    if let Some((term, rest)) = rest.strip_prefix('@').and_then(number) {
        return Some((Mention::Entries(first, first, Some(Term(term))), rest));
    }
    named?;
    let (last, rest) = after(rest, &RANGE_WORDS).and_then(number).unwrap_or((first, rest));
    let term = after(rest, &TERM_WORDS).and_then(number).or(before).map(|(term, _)| Term(term));
    Some((Mention::Entries(first, last, term), rest))
}

impl Mention {
    pub(crate) fn names_server(&self, server: &ServerState<'_>) -> bool {
        match self {
            Mention::Server(id) => *id == server.id,
            Mention::Role(role) => *role == server.role && server.condition != Condition::Down,
            _ => false,
        }
    }

    pub(crate) fn names_client(&self, client: &ClientState<'_>) -> bool {
        match self {
            Mention::Client(id) => *id == client.id,
            Mention::Clients => true,
            Mention::Value(value) => client.operation.is_some_and(|it| alloc::format!("{it}") == *value),
            _ => false,
        }
    }

    /// Returns true if it names an entry that has this English text.
    pub(crate) fn names_entry(&self, at: Position, caption: &str) -> bool {
        match self {
            Mention::Value(value) => value == caption,
            Mention::Entries(first, last, term) => {
                (*first..=*last).contains(&at.index.0) && term.is_none_or(|term| term == at.term)
            }
            _ => false,
        }
    }

    pub(crate) fn names_message(&self, message: &MessageState<'_>) -> bool {
        let kind = match request_of(message.kind) {
            MessageKind::Stream => MessageKind::Append,
            kind => kind,
        };
        matches!(self, Mention::Messages(named)
            if *named == kind || *named == message.kind || (*named == MessageKind::Heartbeat && message.is_routine))
    }

    /// Returns the look of its thing at a moment; `None` if the words stay plain, or the moment has no such thing.
    pub fn look(&self, moment: &Moment<'_>) -> Option<Look> {
        match self {
            Mention::Server(id) => moment.server(*id).map(|it| Look::Server(*id, it.term, it.role, it.condition)),
            Mention::Client(id) => moment.clients.iter().any(|client| client.id == *id).then_some(Look::Client(*id)),
            Mention::Entries(first, last, _) if first != last => None,
            Mention::Value(_) | Mention::Entries(..) if !moment.parts.has(RaftPart::Logs) => None,
            Mention::Value(_) | Mention::Entries(..) => self.entry_look(moment),
            Mention::Messages(MessageKind::Heartbeat | MessageKind::AppendReply)
            | Mention::Role(_)
            | Mention::Clients => None,
            Mention::Messages(_) => {
                let message = moment.messages.iter().rfind(|it| self.names_message(it) && !it.is_reply());
                Some(Look::Message(message.map(|message| (message.id, message.term))))
            }
        }
    }

    /// Returns that look, unless a value names both a lost write and its retry. A sentence can mean either.
    #[doc(hidden)]
    pub fn certain_look(&self, moment: &Moment<'_>) -> Option<Look> {
        let look = self.look(moment)?;
        if let (Mention::Value(_), Look::Entry(at, _)) = (self, look)
            && self.names_lost_entry(moment, at.index.0.saturating_sub(SEARCHED)..at.index.0)
        {
            return None;
        }
        Some(look)
    }

    /// Returns the look of the latest entry that it names, unless the logs have several at this index.
    fn entry_look(&self, moment: &Moment<'_>) -> Option<Look> {
        let last = moment.last_index();
        let indexes = match self {
            Mention::Entries(index, ..) => *index..index.saturating_add(1),
            _ => last.saturating_sub(SEARCHED) + 1..last + 1,
        };
        for index in indexes.rev() {
            let position = |entry: &Entry| Position { term: entry.term, index: Index(index) };
            let mut holders = moment.servers.iter().filter_map(|server| {
                let entry = server.entry(index).filter(|it| self.names_entry(position(it), &text::caption(it)))?;
                Some((position(entry), server.commit.0 >= index))
            });
            if let Some((at, is_known)) = holders.next() {
                let joined = |is_known: bool, (other, knows)| (other == at).then_some(is_known || knows);
                return holders.try_fold(is_known, joined).map(|is_known| Look::Entry(at, is_known));
            }
        }
        None
    }

    /// Returns true if it names an entry at these indexes that is still visible, but has lost its place to another.
    fn names_lost_entry(&self, moment: &Moment<'_>, indexes: Range<u64>) -> bool {
        let mut visible = Vec::new();
        for server in &moment.servers {
            for index in indexes.clone() {
                let entry = server.entry(index);
                visible.extend(entry.map(|it| (Position { term: it.term, index: Index(index) }, &it.payload)));
            }
            visible.extend(server.replaced.and_then(|it| Some((it.at, it.payload?))));
        }
        visible.into_iter().any(|(at, payload)| {
            indexes.contains(&at.index.0)
                && moment.conflicts_with_commit(at)
                && self.names_entry(at, &crate::basic_text::payload(payload))
        })
    }
}

/// The look of a thing in the picture, which its words take on.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum Look {
    /// A server with its term, role and condition.
    Server(ServerId, Term, RoleName, Condition),
    /// A client.
    Client(ClientId),
    /// An entry, and true if a server knows that it is committed.
    Entry(Position, bool),
    /// A kind of request, with the number and term of the latest one in flight.
    Message(Option<(u64, Term)>),
}

#[cfg(test)]
mod tests {
    use super::*;

    #[track_caller]
    fn check_mentions(sentence: &str, expected: &[(&str, Mention)]) {
        let found: Vec<_> = mentions(sentence).into_iter().map(|(at, mention)| (&sentence[at], mention)).collect();
        assert_eq!(found, expected);
    }

    #[test]
    fn a_sentence_names_servers_clients_entries_values_and_messages() {
        let (s1, c2) = (Mention::Server(ServerId(1)), Mention::Client(ClientId(2)));
        let value = || Mention::Value("x=7".into());
        check_mentions("S1's copy of x=7 lets C2 wait.", &[("S1", s1.clone()), ("x=7", value()), ("C2", c2.clone())]);
        check_mentions("S1把x=7发给C2。", &[("S1", s1), ("x=7", value()), ("C2", c2)]);
        check_mentions("Entry 2 of term 3", &[("Entry 2", Mention::Entries(2, 2, Some(Term(3))))]);
        check_mentions("no entry 4@2", &[("entry 4@2", Mention::Entries(4, 4, Some(Term(2))))]);
        check_mentions("entries 3 to 5.", &[("entries 3 to 5", Mention::Entries(3, 5, None))]);
        check_mentions("提交条目 3 到 5。", &[("条目 3 到 5", Mention::Entries(3, 5, None))]);
        check_mentions("存储任期 3 的条目 2。", &[("任期 3 的条目 2", Mention::Entries(2, 2, Some(Term(3))))]);
        check_mentions("its heartbeats", &[("heartbeats", Mention::Messages(MessageKind::Heartbeat))]);
        check_mentions("发送RequestVote", &[("RequestVote", Mention::Messages(MessageKind::Vote))]);
    }

    #[test]
    fn a_part_of_a_word_names_nothing() {
        check_mentions("AWS3, S3x, EC2, leadership, cheerleader, a pre-candidate, x = 1, 5 servers, §5.4", &[]);
    }
}
