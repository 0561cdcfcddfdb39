//! The words on a token. The heading names the exchange, so a token has only what differs, such as `x=2` or `entry 3`.
//!
//! A token has a *kind*, such as `vote?`, and then its *load*, which is the entries or the operation that it carries.
//! Both get shorter with the token's [`Form`].

use alloc::string::String;

use raft_core::{Entry, Index, RoleName};
use raft_sim_engine::world::network::Place;
use raft_sim_scenario::MessageKind;
use raft_sim_scenario::text::Text;

use super::queue::Queue;
use crate::caption::Caption;
use crate::lettering::Font;
use crate::moment::{Load, MessageState, RaftPart, ShownParts, request_of};
use crate::motion::Form;
use crate::parts::Sheet;
use crate::seating::ClientPlace;
use crate::text;
use crate::view::Arrangement;

/// The number of bytes from which an entry is large, so that its message shows its size.
const LARGE_ENTRY: usize = 10_000;

/// Returns the name of the exchange that a message belongs to.
///
/// [`are_alike`] must compare every field of the message that this reads.
pub fn exchange(message: &MessageState<'_>, parts: ShownParts) -> Text {
    if let Some(kind) = message.program_kind() {
        return Text::verbatim(kind);
    }
    match request_of(message.kind) {
        MessageKind::Vote if !parts.has(RaftPart::Terms) => text!("Are you there?"),
        MessageKind::Vote if !parts.has(RaftPart::Names) => text!("vote request"),
        MessageKind::Append | MessageKind::Stream if message.is_routine => text::HEARTBEAT.into(),
        MessageKind::Append | MessageKind::Stream if !parts.has(RaftPart::Names) => text!("copy"),
        MessageKind::Request if message.is_reply() => text!("answer"),
        MessageKind::Request => text!("request"),
        kind => text::request(kind).into(),
    }
}

/// Returns true if two messages agree in all that [`exchange`] reads, which is cheaper to find out than their names.
pub fn are_alike(a: &MessageState<'_>, b: &MessageState<'_>) -> bool {
    let key = |it: &MessageState<'_>| (it.kind, it.is_routine, it.is_reply());
    a.body.is_none() && b.body.is_none() && key(a) == key(b)
}

/// Returns the name of a message where no heading names its exchange.
pub fn name_of_message(message: &MessageState<'_>, parts: ShownParts) -> Text {
    if message.is_reply() { reply(message, parts, Form::Named) } else { exchange(message, parts) }
}

/// Returns the words before the load of a token; they can be empty.
pub fn kind(sheet: &Sheet<'_>, queue: &Queue<'_>, form: Form) -> Text {
    let message = queue.first();
    let parts = sheet.moment.parts;

    // A read shows its value only with `has_facts`, because the value could answer an open question.
    if sheet.view.has_facts
        && let Some(value) = read_value(sheet, message)
    {
        return value;
    }

    // Clients above the servers share a line, so an answer names its client.
    let shares_line = sheet.seating.client_place == ClientPlace::Above && sheet.seating.clients.len() > 1;
    if (message.kind, message.agrees) == (MessageKind::Answer, Some(true)) && shares_line {
        return text!("to {receiver}", receiver = message.to);
    }
    if message.body.is_some() {
        return exchange(message, parts);
    }

    if has_rival(sheet, message) {
        let candidate = message.asker();
        if !message.is_reply() {
            return if form == Form::Brief {
                text!("{candidate}?", candidate)
            } else {
                text!("vote {candidate}?", candidate)
            };
        }
        // In straight rows, the lines of two candidates are close together, so a reply names its receiver.
        if sheet.askers.len() > 1 {
            return text!("to {receiver}", receiver = candidate);
        }
    }

    if message.is_reply() {
        return match acknowledged(sheet, queue) {
            Some(index) => acknowledgement(sheet, index, form),
            None => reply(message, parts, form),
        };
    }
    request(message, parts, form)
}

/// Returns the kind of a request, which is empty where its load says enough.
fn request(message: &MessageState<'_>, parts: ShownParts, form: Form) -> Text {
    let has_load = !matches!(message.load, Load::Nothing | Load::Entries(_, []));
    match (message.kind, form) {
        (MessageKind::Request, _) if has_load => Text::default(),
        (_, Form::Named) => exchange(message, parts),
        _ if has_load => Text::default(),
        (MessageKind::Vote, _) if !parts.has(RaftPart::Terms) => text!("there?"),
        (MessageKind::Vote, _) => text!("vote?"),
        (MessageKind::PreVote, _) => text!("pre-vote?"),
        _ => exchange(message, parts),
    }
}

/// Returns the key and the value in the answer to a read.
fn read_value(sheet: &Sheet<'_>, message: &MessageState<'_>) -> Option<Text> {
    let read = message.read?;
    let reader = sheet.moment.clients.iter().find(|client| message.to == Place::Client(client.id))?;
    Some(text::value(reader.operation?.key(), read.value))
}

/// Returns true if a message belongs to an election, and the picture has another candidate or the messages of one.
fn has_rival(sheet: &Sheet<'_>, message: &MessageState<'_>) -> bool {
    let is_of_election = |other: &MessageState<'_>| request_of(other.kind) == MessageKind::Vote;
    let moment = sheet.moment;
    if !is_of_election(message) || !moment.parts.has(RaftPart::Terms) {
        return false;
    }

    let mut candidates = moment.servers.iter().filter(|server| server.role == RoleName::Candidate);
    candidates.any(|server| message.asker().server() != Some(server.id))
        || moment.messages.iter().any(|other| is_of_election(other) && other.asker() != message.asker())
}

/// Returns the last index that the replies of a queue acknowledge, if the picture has logs in which to find it.
pub fn acknowledged(sheet: &Sheet<'_>, queue: &Queue<'_>) -> Option<Index> {
    let has_logs = sheet.view.arrangement != Arrangement::Ring && sheet.moment.parts.has(RaftPart::Logs);
    if !has_logs || queue.first().agrees.is_none() {
        return None;
    }
    queue.messages.iter().filter_map(|queued| queued.acknowledged).max().filter(|index| *index > Index(0))
}

fn acknowledgement(sheet: &Sheet<'_>, index: Index, form: Form) -> Text {
    match form {
        Form::Brief if sheet.view.is_exam => Text::verbatim(index),
        _ if sheet.view.is_exam => text!("has {index}", index),
        Form::Brief => text::short_index(index.0),
        _ => text::entry(index.0),
    }
}

fn reply(message: &MessageState<'_>, parts: ShownParts, form: Form) -> Text {
    let Some(agrees) = message.agrees else { return text::REPLY.into() };
    let is_brief = form == Form::Brief;
    match (message.kind, agrees) {
        // A client has asked no question, so the tick says it all.
        (MessageKind::Answer, true) if is_brief => Text::default(),
        (_, true) if is_brief => text!("yes"),
        (_, false) if is_brief => text!("no"),
        (MessageKind::VoteReply, true) if !parts.has(RaftPart::Terms) => text!("I am here"),
        (MessageKind::VoteReply, true) => text!("vote"),
        (MessageKind::PreVoteReply, true) => text!("pre-vote"),
        (MessageKind::VoteReply, false) => text!("no vote"),
        (MessageKind::PreVoteReply, false) => text!("no pre-vote"),
        (MessageKind::AppendReply | MessageKind::StreamAck, true) if !message.is_routine => text::STORED.into(),
        (MessageKind::Answer, true) => text!("answer"),
        (MessageKind::Answer, false) if message.refuses_operation => text!("refused"),
        (MessageKind::Answer | MessageKind::ReadIndexReply, false) => text!("not the leader"),
        (_, false) => text!("rejected"),
        (_, true) => text::REPLY.into(),
    }
}

/// Returns the first and the last index of the entries in a message.
pub fn indexes(message: &MessageState<'_>) -> Option<(u64, u64)> {
    match message.load {
        Load::Entries(first, entries) if !entries.is_empty() => Some((first.0, first.0 + entries.len() as u64 - 1)),
        Load::Range(first, last) => Some((first.0, last.0)),
        _ => None,
    }
}

/// Returns the words for what a queue carries, in the reader's language. A value is cut, but never an index.
pub fn load(sheet: &Sheet<'_>, queue: &Queue<'_>, form: Form, font: Font) -> Option<String> {
    match queue.messages.last()?.load {
        Load::Operation(operation) => Some(fitted(sheet, Caption::of_operation(operation), form, font)),
        Load::Snapshot(last) if form == Form::Short => Some(sheet.view.say(text::snapshot(last))),
        Load::Snapshot(last) => Some(text::range(1, last.0)),
        _ => entries(sheet, queue, form, font),
    }
}

/// Returns the value of a queue's last entry where that helps the reader, and otherwise the range of its indexes.
fn entries(sheet: &Sheet<'_>, queue: &Queue<'_>, form: Form, font: Font) -> Option<String> {
    let ranges = queue.messages.iter().filter_map(|message| indexes(message));
    let (first, last) = ranges.reduce(|all, one| (all.0.min(one.0), all.1.max(one.1)))?;
    let is_single = first == last;

    // Generated writes differ only in their numbers, and logs that are drawn as bars have no values to compare with.
    let is_value_useful = is_single && !sheet.is_busy() && !sheet.moment.has_log_bars();
    let knows_indexes = sheet.moment.parts.has(RaftPart::Logs);
    if (is_value_useful || !knows_indexes)
        && let Load::Entries(_, [.., entry]) = queue.messages.last()?.load
        && let Some(words) = entry_value(sheet, entry, form, font)
    {
        return Some(words);
    }

    // A bare number would pass for a value or a term.
    Some(if is_single && form != Form::Brief && !sheet.is_busy() {
        sheet.view.say(text::entry(last))
    } else if is_single && !sheet.view.is_exam {
        text::short_index(last).into()
    } else {
        text::range(first, last)
    })
}

fn entry_value(sheet: &Sheet<'_>, entry: &Entry, form: Form, font: Font) -> Option<String> {
    let caption = Caption::of_entry(sheet.moment, entry);
    if caption.text.is_empty() {
        return None;
    }

    let words = fitted(sheet, caption, form, font);
    // A token that is too wide becomes a dot, which would pass for a heartbeat. The shorter index avoids that.
    let is_too_wide = form == Form::Brief && font.width(&words) + 14.0 > sheet.seating.lane;
    if is_too_wide && sheet.moment.parts.has(RaftPart::Logs) { None } else { Some(words) }
}

/// Returns a caption that is shortened or cut to the width that a form has for it.
fn fitted(sheet: &Sheet<'_>, caption: Caption<'_>, form: Form, font: Font) -> String {
    let room = if form == Form::Brief { 46.0 } else { 96.0 };
    font.fit_pair(sheet.view.say_within(caption, font, room), room)
}

/// Returns the size of a message's entries, if one of them is large.
pub fn size(message: &MessageState<'_>) -> Option<String> {
    let Load::Entries(_, entries) = message.load else { return None };
    let sizes = || entries.iter().map(|entry| entry.payload.len());
    sizes().any(|size| size >= LARGE_ENTRY).then(|| text::size(sizes().sum()))
}
