//! The messages that wait for the player, as cards.

use alloc::vec::Vec;

use raft_core::{Entry, Envelope, Index, Message, ServerId, Term};
use raft_sim_engine::world::World;
use raft_sim_engine::world::kv_store::caption;
use raft_sim_engine::world::network::{Flight, Parcel, Place};
use raft_sim_scenario::text::Text;

/// A message in words.
#[derive(Clone, PartialEq, Debug)]
pub struct MessageCard {
    /// The paper's name of a request, or the word for a reply.
    pub name: Text,
    /// True for a reply.
    pub is_reply: bool,
    /// The term in the message.
    pub term: Term,
    /// The sender's words; empty for a rare kind of message.
    pub says: Text,
}

/// Returns the messages on a link, the oldest one first.
pub(super) fn waiting(world: &World, from: ServerId, to: ServerId) -> Vec<&Flight> {
    let link = (Place::Server(from), Place::Server(to));
    world.network().held.iter().map(|flight| &**flight).filter(|flight| (flight.from, flight.to) == link).collect()
}

/// Returns the card of a Raft message; `None` for any other.
pub(crate) fn card(flight: &Flight) -> Option<MessageCard> {
    let Parcel::Raft(Envelope { term, message, .. }) = &flight.parcel else { return None };
    let request =
        |name: &'static str, says| MessageCard { name: Text::verbatim(name), is_reply: false, term: *term, says };
    let reply = |says| MessageCard { name: text!("Reply"), is_reply: true, term: *term, says };

    Some(match message {
        Message::RequestVote { last, .. } if last.index == Index(0) => {
            request("RequestVote", text!("“Vote for me. My log is empty.”"))
        }
        Message::RequestVote { last, .. } => request(
            "RequestVote",
            text!("“I have entry {index} of term {term}. Vote for me.”", index = last.index, term = last.term),
        ),
        Message::RequestVoteReply { refused: None } => reply(text!("“You have my vote.”")),
        Message::RequestVoteReply { .. } => reply(text!("“You do not get my vote.”")),
        Message::AppendEntries { previous, entries, .. } => {
            request("AppendEntries", append_entries_words(previous.index, entries))
        }
        Message::Heartbeat { .. } => request("AppendEntries", text!("“I am the leader.”")),
        Message::AppendAccepted { matched: Index(0), .. } => reply(text!("“I follow you.”")),
        Message::AppendAccepted { matched, .. } => {
            reply(text!("“I have your log up to entry {index}.”", index = matched))
        }
        Message::AppendRefused { .. } => reply(text!("“I reject your AppendEntries.”")),
        Message::HeartbeatReply { .. } => reply(text!("“I have your heartbeat.”")),
        _ => {
            let name = Text::from(raft_sim_explain::narration::kind(flight.kind())).capital();
            MessageCard { name, is_reply: false, term: *term, says: Text::default() }
        }
    })
}

fn append_entries_words(previous: Index, entries: &[Entry]) -> Text {
    let writes = Text::list(entries.iter().map(|entry| Text::verbatim(caption(&entry.payload))));
    // These are the captions of a no-op and of a write whose content does not matter.
    let is_bare = |entry: &Entry| matches!(&*caption(&entry.payload), "·" | "_=_");

    match entries.len() {
        0 if previous == Index(0) => text!("“I am the leader.”"),
        0 => text!("“I am the leader. Do you have my entry {index}?”", index = previous),
        1 if entries.iter().all(is_bare) => text!("“Store entry {index}.”", index = previous.next()),
        _ if entries.iter().all(is_bare) => text!("“Store my entries from {index} on.”", index = previous.next()),
        1 => text!("“Store {write} as entry {index}.”", write = writes, index = previous.next()),
        _ => text!("“Store {writes}, from entry {index} on.”", writes, index = previous.next()),
    }
}
