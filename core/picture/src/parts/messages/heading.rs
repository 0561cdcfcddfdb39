//! The heading, which names up to two exchanges. An exchange is the requests of one kind and term, with their replies.
//!
//! Each has a *title*, such as `[AppendEntries] from S1: entry 3`: its name in a pill, and a *detail* that gets shorter
//! until it fits. The *asker* is the sender of the requests, and a *still* is a picture in which time does not run.

use alloc::vec::Vec;

use raft_core::{Index, Position, Term};
use raft_sim_engine::world::network::Place;
use raft_sim_scenario::MessageKind;
use raft_sim_scenario::text::Text;

use super::way::has_passed_cut;
use super::{LARGE_WORDS, crowd, words};
use crate::geometry::{Point, Rect};
use crate::lettering::Font;
use crate::marks::{Colour, Group, Label, Shape, Subject};
use crate::moment::{MessageState, RaftPart, request_of};
use crate::parts::{Layer, Line, Sheet};
use crate::text;

const HEIGHT: f64 = 22.0;

/// The space between two exchanges.
const GAP: f64 = 12.0;

const MAX_TITLES: usize = 2;

/// The greatest number of details that a title has. Shortening it so often leaves only its name.
const MAX_DETAILS: usize = 3;

/// The words about one exchange.
struct Title {
    name: Text,
    term: Term,
    /// The texts that can follow the name, the longest first.
    details: Vec<Text>,
}

/// Draws the heading for the messages that the picture shows.
pub fn draw(sheet: &mut Sheet<'_>, messages: &[&MessageState<'_>]) {
    let titles = titles(sheet, messages);
    let start = sheet.seating.heading;

    // Without room, the details get shorter and vanish. Only then is the second title dropped.
    for count in (1..=titles.len().min(MAX_TITLES)).rev() {
        for shortening in 0..=MAX_DETAILS {
            let line = line(sheet, &titles[..count], shortening);
            let area = Rect::new(0.0, -HEIGHT / 2.0, line.width, HEIGHT / 2.0).moved(start);
            if area.right <= sheet.seating.heading_end() && sheet.claim(area) {
                return sheet.add(Layer::Messages, Group::new(Subject::Part("exchanges"), start, line.marks).into());
            }
        }
    }
}

/// Returns the titles side by side, each with its detail at the index `shortening`, if it has one there.
fn line(sheet: &Sheet<'_>, titles: &[Title], shortening: usize) -> Line {
    let size = if sheet.seating.word_size >= LARGE_WORDS { 14.0 } else { sheet.view.smallest() };
    let bold = Font::bold(size);

    let mut line = Line::default();
    for title in titles {
        let name = bold.fit(sheet.view.say(&title.name), 180.0);
        let width = bold.width(&name) + 12.0;
        let at = line.make_room(if line.marks.is_empty() { 0.0 } else { GAP }, width);
        let pill = Shape::plate(Rect::around(at, width, HEIGHT), HEIGHT / 2.0);
        line.marks.push(pill.filled(Colour::of_term(title.term)).into());
        line.marks.push(Label::new("exchange", at, name, bold, Colour::On).into());

        if let Some(detail) = title.details.get(shortening) {
            let words = sheet.view.say(detail);
            let label = Label::new("exchange-detail", Point::default(), words, Font::regular(size), Colour::Soft);
            line.add_text(6.0, label);
        }
    }
    line
}

/// Returns the exchanges, the most important one first.
fn titles(sheet: &Sheet<'_>, messages: &[&MessageState<'_>]) -> Vec<Title> {
    let moment = sheet.moment;
    let mut titles: Vec<Title> = flow_title(sheet).into_iter().collect();
    let mut remaining = worth_naming(sheet, messages);

    // Each round takes the first remaining message together with the others of its exchange.
    while let Some(&first) = remaining.first()
        && titles.len() < MAX_TITLES
    {
        let name = words::exchange(first, moment.parts);
        // A refusal can have a higher term than its request.
        let belongs = |other: &&MessageState<'_>| {
            (other.term == first.term || other.asker() == first.asker())
                && (words::are_alike(other, first) || words::exchange(other, moment.parts) == name)
        };
        let (exchange, rest): (Vec<_>, Vec<_>) = remaining.into_iter().partition(belongs);
        remaining = rest;
        titles.push(Title { name, term: first.term, details: details(sheet, &exchange) });
    }
    titles
}

/// Returns the messages whose exchanges can get a title, the most important one first.
fn worth_naming<'m>(sheet: &Sheet<'m>, messages: &[&'m MessageState<'m>]) -> Vec<&'m MessageState<'m>> {
    let mut chosen: Vec<_> = lingering_request(sheet, messages).into_iter().collect();

    // The tokens of clients speak for themselves, so they come last.
    for of_client in [false, true] {
        let notable = messages.iter().filter(|message| message.has_words() && !message.is_aside);
        chosen.extend(notable.filter(|message| message.asker().server().is_none() == of_client).take(super::CROWD));
    }

    // A still with nothing else names even heartbeats.
    if chosen.is_empty() && !sheet.view.is_moving {
        chosen.extend(messages.iter().take(super::CROWD));
    }
    chosen
}

/// Returns the latest request, which keeps the heading while its replies return and until another exchange begins.
fn lingering_request<'s>(sheet: &Sheet<'s>, messages: &[&MessageState<'_>]) -> Option<&'s MessageState<'s>> {
    let latest = sheet.moment.latest_request.as_ref()?;
    let between_servers =
        || messages.iter().filter(|message| message.has_words() && message.asker().server().is_some());
    let goes_on = between_servers().any(|message| request_of(message.kind) == latest.kind);
    let is_replaced = between_servers().any(|message| message.kind == latest.kind);
    let is_current = (goes_on && !is_replaced) || between_servers().next().is_none();
    (is_current && sheet.view.is_moving && !crowd::is_in_flow(sheet, latest)).then_some(latest)
}

/// Returns the title for the flows, which replace single messages under heavy load.
fn flow_title(sheet: &Sheet<'_>) -> Option<Title> {
    let senders = crowd::flows(sheet).into_iter().filter_map(|(leader, _)| sheet.moment.server(leader));
    let leader = senders.max_by_key(|leader| leader.term)?;
    let from = text!("from {sender}", sender = leader.id);
    let with_reason = if sheet.moment.has_few_messages {
        text!("{from}, too fast to draw one by one", from = &from)
    } else {
        text!("{from}, too many to draw one by one", from = &from)
    };
    let details = Vec::from([with_reason, from]);
    Some(Title { name: text::request(MessageKind::Append).into(), term: leader.term, details })
}

/// Returns the texts that say who asks, and what, the longest first.
fn details(sheet: &Sheet<'_>, exchange: &[&MessageState<'_>]) -> Vec<Text> {
    let askers = naming_askers(sheet, exchange);
    let ends = naming_both_ends(sheet, exchange).unwrap_or_else(|| askers.clone());

    // Otherwise, an arrow through a wall would look as if the wall were open.
    if !sheet.view.is_moving && exchange.iter().any(|message| has_passed_cut(sheet, message)) {
        let earlier = |message: &Text| text!("{message}, before the cut", message);
        return Vec::from([earlier(&ends), earlier(&askers), text!("before the cut")]);
    }

    let long = with_fate(sheet, exchange, &ends)
        .or_else(|| with_content(sheet, exchange, &ends))
        .or_else(|| with_last_entry(sheet, exchange, &ends))
        .unwrap_or_else(|| ends.clone());
    Vec::from([long, ends, askers])
}

/// Returns words such as "from S1 and S2". In motion, they stay the same while the replies return.
fn naming_askers(sheet: &Sheet<'_>, exchange: &[&MessageState<'_>]) -> Text {
    let mut askers: Vec<Place> = Vec::new();
    for message in exchange {
        if let Err(at) = askers.binary_search(&message.asker()) {
            askers.insert(at, message.asker());
        }
    }

    let sender = Text::list(askers.iter().copied());
    if exchange[0].kind == MessageKind::Answer {
        text!("to {receiver}", receiver = sender)
    } else if sheet.view.is_moving || exchange.iter().any(|message| !message.is_reply()) {
        text!("from {sender}", sender)
    } else if exchange.len() == 1 {
        text!("reply to {sender}", sender)
    } else {
        text!("replies to {sender}", sender)
    }
}

/// Returns words such as "from S1 to S2", if a still has only one message of an exchange.
fn naming_both_ends(sheet: &Sheet<'_>, exchange: &[&MessageState<'_>]) -> Option<Text> {
    let [only] = exchange else { return None };
    if sheet.view.is_moving {
        None
    } else if only.is_reply() && only.kind != MessageKind::Answer {
        Some(text!("reply from {from} to {to}", from = only.from, to = only.to))
    } else {
        Some(text!("from {from} to {to}", from = only.from, to = only.to))
    }
}

/// Adds that the messages of a still are lost, cut off or delayed, or that only some have arrived.
fn with_fate(sheet: &Sheet<'_>, exchange: &[&MessageState<'_>], ends: &Text) -> Option<Text> {
    if sheet.view.is_moving {
        return None;
    }

    let flying = exchange.iter().filter(|message| !message.has_ended).count();
    if exchange.iter().all(|message| message.was_lost()) {
        Some(text!("{message}, lost", message = ends))
    } else if exchange.iter().all(|message| message.meets_cut()) {
        Some(text!("{message}, on a cut link", message = ends))
    } else if !sheet.view.is_whiteboard && exchange.iter().all(|message| message.is_held) {
        Some(text!("{message}, delayed", message = ends))
    } else if 0 < flying && flying < exchange.len() {
        // The arrows may not show this, because those of arrived messages can cover the others.
        Some(text!("{message}, {n} still in flight", message = ends, n = flying))
    } else {
        None
    }
}

/// Adds the log position that the receivers check, if all requests say the same. That is a candidate's last entry, or
/// the entry before those that a leader sends. Its index is 0 if there is no such entry.
fn with_content(sheet: &Sheet<'_>, exchange: &[&MessageState<'_>], from: &Text) -> Option<Text> {
    let mut requests = exchange.iter().filter(|message| !message.is_reply());
    let request = requests.next()?;
    let content = |message: &MessageState<'_>| (message.from, message.position, words::indexes(message));
    let are_alike = requests.all(|other| content(other) == content(request));
    if !are_alike || !names_positions(sheet) {
        return None;
    }

    let Position { index, term } = request.position?;
    let entries = words::indexes(request)
        .map(|(first, last)| if first == last { text::entry(last) } else { text::entries(first, last) });
    Some(match (request.kind, index) {
        (MessageKind::Vote | MessageKind::PreVote, Index(0)) => return None,
        (MessageKind::Vote | MessageKind::PreVote, _) => {
            text!("{from}: last entry {index}, of term {term}", from, index, term)
        }
        // In a drawn story, the first sending can be part of the hidden set-up.
        _ if !sheet.view.is_whiteboard && exchange.iter().any(|message| message.is_repeat) => {
            text!("{from}: {entries}, repeated by a heartbeat", from, entries = entries?)
        }
        (_, Index(0)) => text!("{from}: {entries}", from, entries = entries?),
        _ => text!("{from}: {entries}, after entry {index} of term {term}", from, entries = entries?, index, term),
    })
}

/// Adds the last entry of the candidate that some votes return to.
fn with_last_entry(sheet: &Sheet<'_>, exchange: &[&MessageState<'_>], replies: &Text) -> Option<Text> {
    let first = exchange.first()?;
    let last = first.position?;
    let are_alike = exchange.iter().all(|message| message.is_reply() && message.to == first.to);
    if !are_alike || last.index == Index(0) || !names_positions(sheet) {
        return None;
    }

    Some(text!(
        "{replies}, whose last entry was {index}, of term {term}",
        replies,
        index = last.index,
        term = last.term
    ))
}

/// Returns true if the reader knows how logs are compared, and has the time to read it.
fn names_positions(sheet: &Sheet<'_>) -> bool {
    !sheet.is_busy()
        && [RaftPart::Names, RaftPart::EntryTerms].iter().all(|part| sheet.moment.parts.has(*part))
        && sheet.moment.has_matching_logs()
}
