//! The things that a sentence names: servers, clients, entries, values and messages. An author needs no markup.
//!
//! `parse` finds each [`Mention`] in a sentence. This file matches it with the things of a moment, and gives its words
//! the [`Look`] of their thing.

mod parse;

use alloc::string::String;
use alloc::vec::Vec;
use core::ops::Range;

use raft_core::{Index, Position, RoleName, ServerId, Term};
use raft_sim_engine::world::kv_store::ClientId;
use raft_sim_engine::world::node_host::Condition;
use raft_sim_scenario::MessageKind;

use crate::moment::{ClientState, MessageState, Moment, RaftPart, ServerState, request_of};
use crate::text;

/// A thing that a sentence names.
#[derive(Clone, PartialEq, Eq, Debug)]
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

/// The number of latest entries among which a value is looked for.
const SEARCHED_ENTRIES: u64 = 16;

/// Returns the things that a sentence names, each with the bytes of its words.
pub fn mentions(sentence: &str) -> Vec<(Range<usize>, Mention)> {
    let mut found = Vec::new();
    let mut previous_end = 0;
    let mut is_inside_word = false;

    for (start, letter) in sentence.char_indices() {
        // Chinese has no spaces, so its words can start anywhere.
        let can_start = start >= previous_end && !(is_inside_word && letter.is_ascii());
        if can_start && let Some((mention, rest)) = parse::mention(&sentence[start..]) {
            previous_end = sentence.len() - rest.len();
            found.push((start..previous_end, mention));
        }
        is_inside_word = parse::is_in_word(letter) || matches!(letter, '-' | '=' | '§');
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
            Mention::Value(value) => client.operation.is_some_and(|operation| alloc::format!("{operation}") == *value),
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
        let Mention::Messages(named) = *self else { return false };
        let request_kind = match request_of(message.kind) {
            MessageKind::Stream => MessageKind::Append,
            kind => kind,
        };
        named == request_kind || named == message.kind || (named == MessageKind::Heartbeat && message.is_routine)
    }

    /// Returns the look of its thing at a moment; `None` if the words stay plain, or the moment has no such thing.
    pub fn look(&self, moment: &Moment<'_>) -> Option<Look> {
        match self {
            Mention::Server(id) => {
                moment.server(*id).map(|server| Look::Server(*id, server.term, server.role, server.condition))
            }
            Mention::Client(id) => moment.clients.iter().any(|client| client.id == *id).then_some(Look::Client(*id)),
            Mention::Entries(first, last, _) if first != last => None,
            Mention::Value(_) | Mention::Entries(..) if !moment.parts.has(RaftPart::Logs) => None,
            Mention::Value(_) | Mention::Entries(..) => self.entry_look(moment),
            Mention::Messages(MessageKind::Heartbeat | MessageKind::AppendReply)
            | Mention::Role(_)
            | Mention::Clients => None,
            Mention::Messages(_) => {
                let message =
                    moment.messages.iter().rfind(|message| self.names_message(message) && !message.is_reply());
                Some(Look::Message(message.map(|message| (message.id, message.term))))
            }
        }
    }

    /// Returns that look, unless a value names both a lost write and its retry. A sentence can mean either.
    pub fn certain_look(&self, moment: &Moment<'_>) -> Option<Look> {
        let look = self.look(moment)?;
        if let (Mention::Value(_), Look::Entry(at, _)) = (self, look)
            && self.names_lost_entry(moment, at.index.0.saturating_sub(SEARCHED_ENTRIES)..at.index.0)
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
            _ => last.saturating_sub(SEARCHED_ENTRIES) + 1..last + 1,
        };

        for index in indexes.rev() {
            let mut copies =
                moment.servers.iter().filter_map(|server| Some((server, self.named_position(server, index)?)));
            let Some((first_holder, at)) = copies.next() else { continue };

            let mut is_known_committed = first_holder.commit.0 >= index;
            for (holder, position) in copies {
                if position != at {
                    return None;
                }
                is_known_committed |= holder.commit.0 >= index;
            }
            return Some(Look::Entry(at, is_known_committed));
        }
        None
    }

    /// Returns the position of a server's entry at an index, if it names this entry.
    fn named_position(&self, server: &ServerState<'_>, index: u64) -> Option<Position> {
        let entry = server.entry(index)?;
        let at = Position { term: entry.term, index: Index(index) };
        self.names_entry(at, &text::caption(entry)).then_some(at)
    }

    /// Returns true if it names a visible entry at these indexes that the committed log excludes.
    fn names_lost_entry(&self, moment: &Moment<'_>, indexes: Range<u64>) -> bool {
        let mut visible = Vec::new();
        for server in &moment.servers {
            for index in indexes.clone() {
                let entry = server.entry(index);
                visible.extend(entry.map(|entry| (Position { term: entry.term, index: Index(index) }, &entry.payload)));
            }
            visible.extend(server.replaced.and_then(|replaced| Some((replaced.at, replaced.payload?))));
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

    #[test]
    fn an_id_that_is_too_large_names_nothing() {
        check_mentions("S4294967297 and C4294967297", &[]);
    }
}
