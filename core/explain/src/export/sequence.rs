//! Sequence diagrams for Mermaid and PlantUML. Each message is an arrow at the time of its arrival or loss, and the
//! story is shown as notes. Only the order of the events is visible.

use alloc::collections::BTreeSet;
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

use raft_core::Time;
use raft_sim_engine::world::event_log::{Trip, What};
use raft_sim_engine::world::network::Place;
use raft_sim_scenario::MessageKind;
use raft_sim_scenario::characters::in_direction_of;

use super::{Excerpt, label};
use crate::narration::{Weight, line_at};

/// The maximum length for Mermaid. Without a setting it draws no text above 50,000 characters.
const MOST_MERMAID: usize = 45_000;
/// The maximum length for PlantUML, which has no limit of its own.
const MOST_PLANTUML: usize = 1_000_000;

enum Item {
    /// An arrow.
    Message { from: Place, to: Place, text: String, lost: bool },
    /// A note over one server or client, or over all.
    Note(Option<Place>, String),
}

/// Returns a sequence diagram for Mermaid. Without `all`, heartbeats and their replies are left out.
pub fn mermaid(excerpt: &Excerpt, all: bool) -> String {
    let participants = participants(excerpt, "    ", |place, name| format!("{place} as {}", in_mermaid(name)));
    let out = format!("sequenceDiagram\n    title {}\n{participants}", in_mermaid(excerpt.title()));
    let over_all = ends(excerpt);
    with_items(out, MOST_MERMAID, items(excerpt, all), |item| match item {
        Item::Message { from, to, text, lost } => {
            let arrow = if *lost { "-x" } else { "->>" };
            format!("    {from}{arrow}{to}: {}\n", in_mermaid(text))
        }
        Item::Note(Some(place), text) => format!("    Note over {place}: {}\n", in_mermaid(text)),
        Item::Note(None, text) => format!("    Note over {over_all}: {}\n", in_mermaid(text)),
    })
}

/// Returns a sequence diagram for PlantUML. Without `all`, heartbeats and their replies are left out.
pub fn plantuml(excerpt: &Excerpt, all: bool) -> String {
    let participants = participants(excerpt, "", |place, name| format!("\"{}\" as {place}", in_plantuml(name)));
    let out = format!("@startuml\ntitle {}\n{participants}", in_plantuml(excerpt.title()));
    let over_all = ends(excerpt);
    let mut out = with_items(out, MOST_PLANTUML, items(excerpt, all), |item| match item {
        Item::Message { from, to, text, lost } => {
            let arrow = if *lost { "->x" } else { "->" };
            format!("{from} {arrow} {to} : {}\n", in_plantuml(text))
        }
        Item::Note(Some(place), text) => format!("note over {place} : {}\n", in_plantuml(text)),
        Item::Note(None, text) => format!("note over {over_all} : {}\n", in_plantuml(text)),
    });
    out.push_str("@enduml\n");
    out
}

/// Returns the lines that declare the servers and the clients. `aliased` writes a server that has its own name.
fn participants(excerpt: &Excerpt, indent: &str, aliased: fn(Place, &str) -> String) -> String {
    let declared = |place: Place| match place.server().map(|id| excerpt.labels().own_name(id)) {
        Some(Some(name)) => format!("participant {}", aliased(place, name)),
        Some(None) => format!("participant {place}"),
        None => format!("actor {place}"),
    };
    excerpt.places().map(|place| format!("{indent}{}\n", declared(place))).collect()
}

/// Returns the first and the last participant, for notes over all.
fn ends(excerpt: &Excerpt) -> String {
    let servers = excerpt.world().servers();
    match servers {
        [] => String::new(),
        [one] => one.id.to_string(),
        [first, .., last] => format!("{}, {}", first.id, last.id),
    }
}

fn with_items(mut out: String, most: usize, items: Vec<Item>, line: impl Fn(&Item) -> String) -> String {
    let count = items.len();
    for (place, item) in items.iter().enumerate() {
        let text = line(item);
        if out.len() + text.len() > most {
            out.push_str(&line(&Item::Note(None, format!("… and {} more", count - place))));
            break;
        }
        out.push_str(&text);
    }
    out
}

fn items(excerpt: &Excerpt, all: bool) -> Vec<Item> {
    let mut items = Vec::new();
    let mut heartbeats: BTreeSet<(Time, Place, Place)> = BTreeSet::new();
    // Where no time passes, every reply would look like that to a heartbeat.
    let paced = excerpt.paced();
    // The author of a drawn story has sent each heartbeat on purpose.
    let all = all || excerpt.story().is_drawn();
    for (place, record) in paced.as_ref().unwrap_or(excerpt).records.iter().enumerate() {
        match record.what.ended_trip() {
            Some((trip, _)) if !all && is_routine(trip, record.at, &mut heartbeats) => {}
            Some((trip, lost)) => {
                let text = label(trip, operation(excerpt, trip).as_deref());
                items.push(Item::Message { from: trip.from, to: trip.to, text, lost });
            }
            None => items.extend(note(excerpt, place)),
        }
    }
    if excerpt.left_out > 0 {
        items.push(Item::Note(None, format!("… and {} more", excerpt.left_out)));
    }
    items
}

/// Returns the operation in a client's request. The client may have sent others since.
fn operation(excerpt: &Excerpt, trip: &Trip) -> Option<String> {
    let Place::Client(client) = trip.from else { return None };
    let call = excerpt.world().client(client)?.calls(trip.gist.serial()?).next()?;
    Some(call.operation.to_string())
}

/// Returns true for a heartbeat, and for a reply at the time of its arrival.
fn is_routine(trip: &Trip, at: Time, heartbeats: &mut BTreeSet<(Time, Place, Place)>) -> bool {
    match trip.kind {
        MessageKind::Heartbeat => {
            heartbeats.insert((at, trip.to, trip.from));
            true
        }
        MessageKind::AppendReply => heartbeats.contains(&(trip.sent, trip.from, trip.to)),
        MessageKind::HeartbeatReply => true,
        _ => false,
    }
}

fn note(excerpt: &Excerpt, place: usize) -> Option<Item> {
    let (record, told) = (&excerpt.records[place], line_at(&excerpt.records, place)?);
    if told.weight < Weight::Story || matches!(record.what, What::Asks { .. }) {
        return None;
    }
    let place = match record.what {
        What::Ended { client, .. } => Some(Place::Client(client)),
        _ => told.server.map(Place::Server),
    };
    Some(Item::Note(place, excerpt.say(told.text)))
}

/// Escapes characters that end a statement, begin a comment or could be markup.
fn in_mermaid(text: &str) -> String {
    escaped_with(
        text,
        |c| matches!(c, '#' | ';' | '<' | '>' | '&' | '"' | '%' | '`' | '\\' | '{' | '}'),
        |c| format!("#{};", u32::from(c)),
    )
}

/// Escapes characters that begin markup.
fn in_plantuml(text: &str) -> String {
    let plain = |c: char| !c.is_ascii() || c.is_ascii_alphanumeric() || " .,:;()'=@§+-?".contains(c);
    escaped_with(&text.replace("--", "- -"), |c| !plain(c), |c| format!("<U+{:04X}>", u32::from(c)))
}

fn escaped_with(text: &str, special: impl Fn(char) -> bool, code: impl Fn(char) -> String) -> String {
    let mut out = String::with_capacity(text.len());
    for c in text.chars() {
        match c {
            c if c.is_control() => out.push(' '),
            c if special(c) => out.push_str(&code(c)),
            c => out.push(c),
        }
    }
    in_direction_of(text, &out)
}
