//! Sequence diagrams for Mermaid and PlantUML. Each message is an arrow at the time of its arrival or loss, and the
//! story is shown as notes. Only the order of the events is visible. A message that is not delivered by the end is a
//! dashed arrow at the time of its departure.

use alloc::collections::{BTreeMap, BTreeSet};
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

use raft_sim_engine::world::event_log::{Trip, What};
use raft_sim_engine::world::network::Place;
use raft_sim_scenario::Change;
use raft_sim_scenario::characters::in_direction_of;
use raft_sim_scenario::text::Text;

use super::quiz::with_choices;
use super::{Excerpt, label};
use crate::narration::{Weight, line_at};

/// The maximum length for Mermaid. Without a setting it draws no text above 50,000 characters.
const MAX_MERMAID_BYTES: usize = 45_000;
/// The maximum length for PlantUML, which has no limit of its own.
const MAX_PLANTUML_BYTES: usize = 1_000_000;

/// Wraps all texts, which would otherwise push the lines of the servers apart, and keeps the margins narrow.
const MERMAID_LAYOUT: &str =
    "    %%{init: {\"sequence\": {\"wrap\": true, \"actorMargin\": 20, \"diagramMarginX\": 10}}}%%\n";
/// Wraps all texts, and shrinks a diagram that PlantUML would crop at its default limit.
const PLANTUML_LAYOUT: &str = "skinparam wrapWidth 360\nscale max 4000*4000\n";

enum Item {
    /// An arrow.
    Message { from: Place, to: Place, text: String, fate: Fate },
    /// A note over one server or client, or over all.
    Note(Option<Place>, String),
}

#[derive(Clone, Copy)]
enum Fate {
    Arrived,
    Lost,
    Undelivered,
}

/// Returns a sequence diagram for Mermaid. Without `all`, routine messages such as idle heartbeats are left out.
pub fn mermaid(excerpt: &Excerpt, all: bool) -> String {
    let participants =
        participants(excerpt, "    ", |endpoint, name| format!("{endpoint} as {}", escape_mermaid(name)));
    let title = escape_mermaid(&excerpt.shown_title());
    let header = format!("sequenceDiagram\n    title {title}\n{MERMAID_LAYOUT}{participants}");
    let over_all = server_range(excerpt);

    with_items(header, MAX_MERMAID_BYTES, excerpt, all, |item| match item {
        Item::Message { from, to, text, fate } => {
            let arrow = match fate {
                Fate::Arrived => "->>",
                Fate::Lost => "-x",
                Fate::Undelivered => "--)",
            };
            format!("    {from}{arrow}{to}: {}\n", escape_mermaid(text))
        }
        Item::Note(Some(endpoint), text) => format!("    Note over {endpoint}: {}\n", escape_mermaid(text)),
        Item::Note(None, text) => format!("    Note over {over_all}: {}\n", escape_mermaid(text)),
    })
}

/// Returns a sequence diagram for PlantUML. Without `all`, routine messages such as idle heartbeats are left out.
pub fn plantuml(excerpt: &Excerpt, all: bool) -> String {
    let participants =
        participants(excerpt, "", |endpoint, name| format!("\"{}\" as {endpoint}", escape_plantuml(name)));
    let title = escape_plantuml(&excerpt.shown_title());
    let header = format!("@startuml\ntitle {title}\n{PLANTUML_LAYOUT}{participants}");
    let over_all = server_range(excerpt);

    let mut out = with_items(header, MAX_PLANTUML_BYTES, excerpt, all, |item| match item {
        Item::Message { from, to, text, fate } => {
            let arrow = match fate {
                Fate::Arrived => "->",
                Fate::Lost => "->x",
                Fate::Undelivered => "-->>",
            };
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
fn with_items(
    mut out: String,
    max_bytes: usize,
    excerpt: &Excerpt,
    all: bool,
    line: impl Fn(&Item) -> String,
) -> String {
    let items = items(excerpt, all);
    let count = items.len();
    for (index, item) in items.iter().enumerate() {
        let text = line(item);
        if out.len() + text.len() > max_bytes {
            out.push_str(&line(&Item::Note(None, excerpt.say(text!("… and {n} more", n = count - index)))));
            break;
        }
        out.push_str(&text);
    }
    out
}

fn items(excerpt: &Excerpt, all: bool) -> Vec<Item> {
    // The author of a drawn story has sent each heartbeat on purpose.
    let routine = if all || excerpt.story().is_drawn() { BTreeSet::new() } else { excerpt.idle_messages() };

    // The remarks come first, because a long diagram loses its end.
    let mut remarks = excerpt.omissions();
    if !routine.is_empty() {
        remarks.push(text!("Routine messages, such as heartbeats that change nothing, are left out."));
    }
    let mut items: Vec<Item> = remarks.into_iter().map(|remark| Item::Note(None, excerpt.say(remark))).collect();

    let duplicates = duplicates(excerpt);
    let shown_arrow = |trip: &Trip, fate: Fate| {
        (!routine.contains(&trip.id)).then(|| arrow(excerpt, trip, fate, duplicates.contains(&trip.id)))
    };

    let mut undelivered = excerpt.undelivered().into_iter().peekable();
    for (index, record) in excerpt.records.iter().enumerate() {
        while let Some(trip) = undelivered.next_if(|trip| trip.id < excerpt.messages.next_message_at(index)) {
            items.extend(shown_arrow(&trip, Fate::Undelivered));
        }
        items.extend(match record.what.ended_trip() {
            Some((trip, is_lost)) => shown_arrow(trip, if is_lost { Fate::Lost } else { Fate::Arrived }),
            None => note(excerpt, index),
        });
    }
    items.extend(undelivered.filter_map(|trip| shown_arrow(&trip, Fate::Undelivered)));
    items
}

fn arrow(excerpt: &Excerpt, trip: &Trip, fate: Fate, is_duplicate: bool) -> Item {
    let mut text: Text = label(trip, operation(excerpt, trip).as_deref());
    if is_duplicate {
        text = text!("{message} (duplicate)", message = text);
    }
    if let Fate::Undelivered = fate {
        text = text!("{message} (not delivered yet)", message = text);
    }
    Item::Message { from: trip.from, to: trip.to, text: excerpt.say(text), fate }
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
            What::Changed(set) => has_setting_changed |= matches!(set.change, Change::Duplicate(_)),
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

/// Returns the note for a record of the story. A client's request gets none, because its arrow has the operation,
/// and a mark says nothing about the run.
fn note(excerpt: &Excerpt, index: usize) -> Option<Item> {
    let record = &excerpt.records[index];
    let line = line_at(&excerpt.records, index)?;
    if line.weight < Weight::Story || matches!(record.what, What::Asks { .. } | What::Marks(_)) {
        return None;
    }

    let endpoint = match record.what {
        What::Ended { client, .. } => Some(Place::Client(client)),
        _ => line.server.map(Place::Server),
    };
    let quiz = if let What::Poses(quiz) = &record.what { Some(&**quiz) } else { None };
    Some(Item::Note(endpoint, with_choices(line.text, quiz, &|text| excerpt.say(text))))
}

/// Escapes characters that end a statement, begin a comment or could be markup.
fn escape_mermaid(text: &str) -> String {
    let escaped = escaped_with(text, |_, c| "#;<>&\"%`\\{}".contains(c).then(|| format!("#{};", u32::from(c))));
    // At the start of a text, Mermaid takes this word for an option.
    escaped.replace("wrap:", "wrap#58;")
}

/// Escapes characters that begin markup. Some signs are markup only at the start or in pairs, as in `= Heading` and
/// `--struck out--`.
fn escape_plantuml(text: &str) -> String {
    escaped_with(text, |offset, c| {
        let before = &text[..offset];
        let after = &text[offset + c.len_utf8()..];
        let is_plain = match c {
            '-' | '=' | '.' | ':' => !before.trim().is_empty() && !before.ends_with(c) && !after.starts_with(c),
            _ => !c.is_ascii() || c.is_ascii_alphanumeric() || " ,;()'@+?".contains(c),
        };

        // When it wraps a text, PlantUML reads `\t` and `\n` even after an escape. A space without width parts them.
        let separator = if c == '\\' { "<U+200B>" } else { "" };
        (!is_plain).then(|| format!("<U+{:04X}>{separator}", u32::from(c)))
    })
}

/// Replaces each character for which `code` has a text. It also gets the character's byte offset.
fn escaped_with(text: &str, code: impl Fn(usize, char) -> Option<String>) -> String {
    let mut out = String::with_capacity(text.len());
    for (offset, c) in text.char_indices() {
        match code(offset, c) {
            _ if c.is_control() => out.push(' '),
            Some(code) => out.push_str(&code),
            None => out.push(c),
        }
    }
    in_direction_of(text, &out)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn plantuml_gets_each_sign_of_a_text_and_no_markup() {
        for (text, escaped) in [
            ("S1: x=1, a pre-vote (§5.2).", "S1: x=1, a pre-vote (§5.2)."),
            ("use --force-new", "use <U+002D><U+002D>force-new"),
            ("=SUM(1)", "<U+003D>SUM(1)"),
            ("== a ==", "<U+003D><U+003D> a <U+003D><U+003D>"),
            ("..so..", "<U+002E><U+002E>so<U+002E><U+002E>"),
            (": a", "<U+003A> a"),
            ("C:\\temp", "C:<U+005C><U+200B>temp"),
        ] {
            assert_eq!(escape_plantuml(text), escaped);
        }
    }
}
