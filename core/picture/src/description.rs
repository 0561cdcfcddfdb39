//! The picture in words, for readers who do not see it.

use alloc::vec;
use alloc::vec::Vec;

use raft_core::Entry;
use raft_sim_engine::world::node_host::Condition;
use raft_sim_scenario::text::Text;

use crate::mechanisms::remark::{about, joined};
use crate::moment::{MessageState, Moment, RaftPart, ServerState};
use crate::text as drawn;

/// The most entries that a description names for each log. Nobody listens to thousands, and [`listed`] needs memory
/// that is quadratic in the length of its list.
const MAX_ENTRIES: usize = 20;

/// Returns a sentence for each server and for each client with a request, with only the parts that the picture shows.
pub fn in_words(moment: &Moment<'_>) -> Vec<Text> {
    let mut facts: Vec<Text> = moment.servers.iter().map(|server| server_in_words(moment, server)).collect();
    for client in &moment.clients {
        let Some(operation) = client.operation else { continue };
        facts.push(listed(vec![client.id.into(), drawn::operation(operation), drawn::heard(client, moment.parts)]));
    }

    let sentences = facts.into_iter().map(|fact| text!("{fact}.", fact));
    sentences.chain(mechanisms_in_words(moment)).collect()
}

fn server_in_words(moment: &Moment<'_>, server: &ServerState<'_>) -> Text {
    let if_shown = |part, words: Text| if moment.parts.has(part) { words } else { Text::default() };
    let role = Text::from(server.role_word());
    let entries = log_bar_in_words(moment, server).unwrap_or_else(|| entries_in_words(moment, server));

    listed(vec![
        server.id.into(),
        // A fault is named even in a picture without roles.
        if server.condition == Condition::Up { if_shown(RaftPart::Roles, role) } else { role },
        if_shown(RaftPart::Terms, text!("term {term}", term = server.term)),
        server.vote.map(drawn::vote).unwrap_or_default(),
        server.store.map(|store| drawn::value(moment.key, store.value(moment.key))).unwrap_or_default(),
        if entries.is_empty() { entries } else { if_shown(RaftPart::Logs, text!("log: {entries}", entries)) },
    ])
}

fn entries_in_words(moment: &Moment<'_>, server: &ServerState<'_>) -> Text {
    let Some(log) = server.log else { return Text::default() };
    let length = log.iter().count();
    let omitted = if length > MAX_ENTRIES { length - MAX_ENTRIES / 2 } else { 0 };

    let mut parts = Vec::new();
    if omitted > 0 {
        parts.push(text!("{count} earlier entries", count = omitted));
    }
    parts.extend(log.iter().skip(omitted).map(|entry| entry_in_words(moment, entry)));
    listed(parts)
}

fn entry_in_words(moment: &Moment<'_>, entry: &Entry) -> Text {
    let caption = drawn::caption_under(entry, moment.rules);
    if !moment.parts.has(RaftPart::EntryTerms) {
        caption
    } else if moment.is_drawn(entry) {
        drawn::term(entry.term)
    } else {
        text!("{entry} of term {term}", entry = caption, term = entry.term)
    }
}

/// Returns the words for the bar that stands for a log under heavy load; `None` if the picture shows entries.
pub fn log_bar_in_words(moment: &Moment<'_>, server: &ServerState<'_>) -> Option<Text> {
    moment.has_log_bars().then(|| joined(drawn::ends_at(server.last().index.0), moment.lag(server).wording().long))
}

/// Returns the sentences about the mechanisms in the picture, and about the cause of a stop.
pub fn mechanisms_in_words(moment: &Moment<'_>) -> Vec<Text> {
    let mut facts = moment.mechanisms.in_words();

    for server in &moment.servers {
        if let Some(pace) = server.pace.as_deref() {
            facts.push(about(server.id, text!("clock at {speed}", speed = &drawn::clock_speed(pace).long)));
        }
        if let Some(speed) = &server.link_speed {
            facts.push(about(server.id, listed(vec![drawn::SLOW_LINK.into(), speed.clone()])));
        }
    }

    for message in moment.messages.iter().filter(|message| message.is_subject()) {
        facts.push(message_in_words(message_name(moment, message), message));
    }

    facts.into_iter().map(|fact| text!("{fact}.", fact)).collect()
}

/// Returns the name that the picture gives a message.
pub fn message_name(moment: &Moment<'_>, message: &MessageState<'_>) -> Text {
    crate::parts::name_of_message(message, moment.parts)
}

/// Returns the name of a message with its sender, its receiver and its fate.
pub fn message_in_words(name: Text, state: &MessageState<'_>) -> Text {
    let message = text!("{message}, from {from} to {to}", message = name.capital(), from = state.from, to = state.to);
    if state.was_lost() {
        text!("{message}, lost", message)
    } else if state.meets_cut() {
        text!("{message}, on a cut link", message)
    } else if state.is_held {
        text!("{message}, held", message)
    } else if state.has_ended {
        text!("{message}, arrived", message)
    } else {
        message
    }
}

/// Joins texts with commas, and leaves empty ones out.
pub fn listed(parts: Vec<Text>) -> Text {
    parts.into_iter().fold(Text::default(), joined)
}
