//! Sequence diagrams for Mermaid and PlantUML. Each message is an arrow at the time of its arrival or loss, and the
//! story is shown as notes. Only the order of the events is visible.

use alloc::collections::{BTreeMap, BTreeSet};
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

use raft_core::Time;
use raft_sim_engine::world::event_log::{Trip, What};
use raft_sim_engine::world::network::Place;
use raft_sim_scenario::characters::in_direction_of;
use raft_sim_scenario::{Change, MessageKind, Set};

use super::{Excerpt, label};
use crate::narration::{Weight, line_at};

/// The maximum length for Mermaid. Without a setting it draws no text above 50,000 characters.
const MAX_MERMAID_BYTES: usize = 45_000;
/// The maximum length for PlantUML, which has no limit of its own.
const MAX_PLANTUML_BYTES: usize = 1_000_000;

enum Item {
    /// An arrow.
    Message { from: Place, to: Place, text: String, lost: bool },
    /// A note over one server or client, or over all.
    Note(Option<Place>, String),
}

/// Returns a sequence diagram for Mermaid. Without `all`, heartbeats and their replies are left out.
pub fn mermaid(excerpt: &Excerpt, all: bool) -> String {
    let participants =
        participants(excerpt, "    ", |endpoint, name| format!("{endpoint} as {}", escape_mermaid(name)));
    let header = format!("sequenceDiagram\n    title {}\n{participants}", escape_mermaid(excerpt.title()));
    let over_all = server_range(excerpt);

    with_items(header, MAX_MERMAID_BYTES, items(excerpt, all), |item| match item {
        Item::Message { from, to, text, lost } => {
            let arrow = if *lost { "-x" } else { "->>" };
            format!("    {from}{arrow}{to}: {}\n", escape_mermaid(text))
        }
        Item::Note(Some(endpoint), text) => format!("    Note over {endpoint}: {}\n", escape_mermaid(text)),
        Item::Note(None, text) => format!("    Note over {over_all}: {}\n", escape_mermaid(text)),
    })
}

/// Returns a sequence diagram for PlantUML. Without `all`, heartbeats and their replies are left out.
pub fn plantuml(excerpt: &Excerpt, all: bool) -> String {
    let participants =
        participants(excerpt, "", |endpoint, name| format!("\"{}\" as {endpoint}", escape_plantuml(name)));
    let header = format!("@startuml\ntitle {}\n{participants}", escape_plantuml(excerpt.title()));
    let over_all = server_range(excerpt);

    let mut out = with_items(header, MAX_PLANTUML_BYTES, items(excerpt, all), |item| match item {
        Item::Message { from, to, text, lost } => {
            let arrow = if *lost { "->x" } else { "->" };
            format!("{from} {arrow} {to} : {}\n", escape_plantuml(text))
        }
        Item::Note(Some(endpoint), text) => format!("note over {endpoint} : {}\n", escape_plantuml(text)),
        Item::Note(None, text) => format!("note over {over_all} : {}\n", escape_plantuml(text)),
    });
    out.push_str("@enduml\n");
    out
}

/// Returns the lines that declare the servers and the clients. `aliased` writes a server that has its own name.
fn participants(excerpt: &Excerpt, indent: &str, aliased: fn(Place, &str) -> String) -> String {
    let mut lines = String::new();
    for endpoint in excerpt.places() {
        let declaration = match endpoint {
            Place::Server(id) => match excerpt.labels().own_name(id) {
                Some(name) => format!("participant {}", aliased(endpoint, name)),
                None => format!("participant {endpoint}"),
            },
            Place::Client(_) => format!("actor {endpoint}"),
        };
        lines += &format!("{indent}{declaration}\n");
    }
    lines
}

/// Returns the first and the last server, for notes over all.
fn server_range(excerpt: &Excerpt) -> String {
    let servers = excerpt.world().servers();
    match servers {
        [] => String::new(),
        [one] => one.id.to_string(),
        [first, .., last] => format!("{}, {}", first.id, last.id),
    }
}

/// Appends a line for each item that fits, and then a note with the number of the others.
fn with_items(mut out: String, max_bytes: usize, items: Vec<Item>, line: impl Fn(&Item) -> String) -> String {
    let count = items.len();
    for (index, item) in items.iter().enumerate() {
        let text = line(item);
        if out.len() + text.len() > max_bytes {
            out.push_str(&line(&Item::Note(None, format!("… and {} more", count - index))));
            break;
        }
        out.push_str(&text);
    }
    out
}

fn items(excerpt: &Excerpt, all: bool) -> Vec<Item> {
    // `Heartbeats` recognizes replies by their times, which differ only on the paced clock if messages move by hand.
    let paced = excerpt.paced();
    // The author of a drawn story has sent each heartbeat on purpose.
    let all = all || excerpt.story().is_drawn();

    let mut items = Vec::new();
    let mut heartbeats = Heartbeats::default();
    let duplicates = duplicates(excerpt);
    for (index, record) in paced.as_ref().unwrap_or(excerpt).records.iter().enumerate() {
        let Some((trip, lost)) = record.what.ended_trip() else {
            items.extend(note(excerpt, index));
            continue;
        };

        if !all {
            heartbeats.track(trip, record.at);
            if heartbeats.is_heartbeat_or_reply(trip) {
                continue;
            }
        }

        let mut text = label(trip, operation(excerpt, trip).as_deref());
        if duplicates.contains(&trip.id) {
            text.push_str(" (duplicate)");
        }
        items.push(Item::Message { from: trip.from, to: trip.to, text, lost });
    }

    if excerpt.left_out > 0 {
        items.push(Item::Note(None, format!("… and {} more", excerpt.left_out)));
    }
    items
}

/// Returns the IDs of the messages that the network has added, which would look as if their senders had retried.
fn duplicates(excerpt: &Excerpt) -> BTreeSet<u64> {
    let mut duplicates = BTreeSet::new();
    let mut ended: BTreeMap<u64, (usize, Trip)> = BTreeMap::new();
    let mut has_setting_changed = false;
    for (order, record) in excerpt.records.iter().enumerate() {
        match &record.what {
            What::Duplicated(copy) => _ = duplicates.insert(copy.id),
            What::Arrived(trip) | What::Lost(trip, _) => _ = ended.insert(trip.id, (order, *trip)),
            What::Changed(statement) => {
                has_setting_changed |=
                    matches!(Set::read_recorded(statement), Some(Set { change: Change::Duplicate(_), .. }));
            }
            _ => {}
        }
    }

    // A copy that the setting `duplicate` makes has no record. It has the next ID, and equals its original otherwise.
    while let Some((id, (order, trip))) = ended.pop_first() {
        let (Place::Server(from), Place::Server(to)) = (trip.from, trip.to) else { continue };
        let may_have_copy = has_setting_changed || excerpt.world().settings().of_link(from, to).duplicate_percent > 0;

        if may_have_copy
            && let Some(&(copy_order, copy)) = ended.get(&(id + 1))
            && copy == (Trip { id: copy.id, ..trip })
            && !duplicates.contains(&copy.id)
        {
            // A copy can overtake its original, and the receiver takes the later one for the duplicate.
            duplicates.insert(if copy_order > order { copy.id } else { id });
            ended.remove(&copy.id);
        }
    }
    duplicates
}

/// Returns the operation in a client's request. The client may have sent others since.
fn operation(excerpt: &Excerpt, trip: &Trip) -> Option<String> {
    let Place::Client(client) = trip.from else { return None };
    let call = excerpt.world().client(client)?.calls(trip.gist.serial()?).next()?;
    Some(call.operation.to_string())
}

/// Recognizes the replies to heartbeats: an AppendEntries reply counts as one if it leaves when a heartbeat arrives.
#[derive(Default)]
struct Heartbeats {
    /// The departure and the link, from follower to leader, of the reply to each heartbeat so far.
    expected_replies: BTreeSet<(Time, (Place, Place))>,
}

impl Heartbeats {
    fn track(&mut self, trip: &Trip, ended_at: Time) {
        if trip.kind == MessageKind::Heartbeat {
            self.expected_replies.insert((ended_at, (trip.to, trip.from)));
        }
    }

    fn is_heartbeat_or_reply(&self, trip: &Trip) -> bool {
        match trip.kind {
            MessageKind::Heartbeat | MessageKind::HeartbeatReply => true,
            MessageKind::AppendReply => self.expected_replies.contains(&(trip.sent, (trip.from, trip.to))),
            _ => false,
        }
    }
}

/// Returns the note for a record of the story. A client's request gets none, because its arrow has the operation.
fn note(excerpt: &Excerpt, index: usize) -> Option<Item> {
    let record = &excerpt.records[index];
    let line = line_at(&excerpt.records, index)?;
    if line.weight < Weight::Story || matches!(record.what, What::Asks { .. }) {
        return None;
    }

    let endpoint = match record.what {
        What::Ended { client, .. } => Some(Place::Client(client)),
        _ => line.server.map(Place::Server),
    };
    Some(Item::Note(endpoint, excerpt.with_names(line.text)))
}

/// Escapes characters that end a statement, begin a comment or could be markup.
fn escape_mermaid(text: &str) -> String {
    escaped_with(
        text,
        |c| matches!(c, '#' | ';' | '<' | '>' | '&' | '"' | '%' | '`' | '\\' | '{' | '}'),
        |c| format!("#{};", u32::from(c)),
    )
}

/// Escapes characters that begin markup.
fn escape_plantuml(text: &str) -> String {
    let is_plain = |c: char| !c.is_ascii() || c.is_ascii_alphanumeric() || " .,:;()'=@§+-?".contains(c);
    escaped_with(&text.replace("--", "- -"), |c| !is_plain(c), |c| format!("<U+{:04X}>", u32::from(c)))
}

fn escaped_with(text: &str, is_special: impl Fn(char) -> bool, code: impl Fn(char) -> String) -> String {
    let mut out = String::with_capacity(text.len());
    for c in text.chars() {
        match c {
            c if c.is_control() => out.push(' '),
            c if is_special(c) => out.push_str(&code(c)),
            c => out.push(c),
        }
    }
    in_direction_of(text, &out)
}
