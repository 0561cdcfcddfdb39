//! A message shows its kind, its answer and its load.

use std::collections::BTreeMap;

use raft_core::{Entry, Message};
use raft_sim::scenario::MessageKind;
use raft_sim::world::kv_store::Outcome;
use raft_sim::world::network::{Flight, Parcel, Place, Reply};
use raft_sim_picture::marks::{Colour, Group, Subject};

use super::super::reading::{self, abbreviates};
use super::{Case, Findings, caption, hue};

pub fn check(findings: &mut Findings, case: &Case<'_>) {
    check_among(findings, case, &case.world.flights());
}

/// Checks a picture whose messages are among these.
pub fn check_among(findings: &mut Findings, case: &Case<'_>, flights: &[&Flight]) {
    let flight = |id: u64| *flights.iter().find(|flight| flight.id == id).unwrap();
    for (group, _) in &case.groups {
        let Subject::Message(id) = group.subject else { continue };
        // The messages of a queue share their area.
        let area = case.drawn.messages.iter().find(|(own, _)| *own == id).unwrap().1;
        let queue: Vec<_> = case.drawn.messages.iter().filter(|it| it.1 == area).map(|it| flight(it.0)).collect();
        check_shape(findings, case, flight(id), group);
        if area.height() > 20.0 {
            check_words(findings, case, &queue, group);
        }
    }
    let has_flow = case.groups.iter().flat_map(|(group, _)| reading::shapes(group)).any(|it| it.name == "entry-flow");
    let headings = case.groups.iter().flat_map(|(group, _)| reading::texts(group, "exchange"));
    for heading in headings.skip(usize::from(has_flow)) {
        findings.see(heading);
        let is_in_flight = flights.iter().any(|flight| exchanges(flight).contains(&heading));
        findings.check("the heading names an exchange in flight", is_in_flight, &heading);
    }
}

/// Returns the names of the exchanges that a message can belong to.
fn exchanges(flight: &Flight) -> &'static [&'static str] {
    use MessageKind::*;
    match flight.kind() {
        Vote | VoteReply => &["RequestVote"],
        PreVote | PreVoteReply => &["PreVote"],
        Append | AppendReply | Stream | StreamAck => &["AppendEntries", "heartbeat"],
        Heartbeat | HeartbeatReply => &["heartbeat"],
        Snapshot | SnapshotReply => &["InstallSnapshot"],
        ReadIndex | ReadIndexReply => &["ReadIndex"],
        TimeoutNow => &["TimeoutNow"],
        StreamOpen => &["open stream"],
        Request => &["request"],
        Answer => &["answer"],
    }
}

/// Returns the right words for a message, between bars, and its answer.
fn words(flight: &Flight) -> (String, Option<bool>) {
    let message = match &flight.parcel {
        Parcel::Raft(envelope) => &envelope.message,
        Parcel::Request { .. } | Parcel::Program { .. } => return (String::new(), None),
        Parcel::Answer {
            reply: Reply::Outcome(Outcome::Mismatch(_) | Outcome::OldToken | Outcome::Expired), ..
        } => {
            return ("refused|no".into(), Some(false));
        }
        Parcel::Answer { reply: Reply::Outcome(_), .. } => return (format!("answer|yes|to {}", flight.to), Some(true)),
        Parcel::Answer { .. } => return ("not the leader|no".into(), Some(false)),
    };
    let (words, answer) = match message {
        Message::RequestVote { .. } => return (format!("RequestVote|vote?|vote {0}?|{0}?", flight.from), None),
        Message::RequestPreVote { .. } => ("PreVote|pre-vote?", None),
        Message::RequestVoteReply { refused: None } => return (format!("vote|yes|to {}", flight.to), Some(true)),
        Message::PreVoteReply { refused: None, .. } => ("pre-vote|yes", Some(true)),
        Message::RequestVoteReply { .. } => return (format!("no vote|no|to {}", flight.to), Some(false)),
        Message::PreVoteReply { .. } => ("no pre-vote|no", Some(false)),
        Message::AppendEntries { entries, .. } | Message::StreamEntries { entries, .. } if !entries.is_empty() => {
            ("AppendEntries", None)
        }
        Message::AppendEntries { .. } | Message::StreamEntries { .. } | Message::Heartbeat { .. } => {
            ("heartbeat", None)
        }
        Message::AppendAccepted { matched, .. } | Message::StreamAck { matched, .. } => {
            return (format!("entry {matched}|[{matched}]|stored|reply|yes"), Some(true));
        }
        Message::AppendRefused { .. } | Message::StreamReset { .. } => ("rejected|no", Some(false)),
        Message::InstallSnapshot { .. } => ("InstallSnapshot", None),
        Message::PieceAccepted { offset, received, .. } if received <= offset => ("rejected|no", Some(false)),
        Message::PieceAccepted { .. } | Message::ReadIndexReply { index: Some(_), .. } => ("reply|yes", Some(true)),
        Message::ReadIndexReply { .. } => ("not the leader|no", Some(false)),
        Message::HeartbeatReply { .. } => ("reply", None),
        Message::ReadIndex { .. } => ("ReadIndex", None),
        Message::StreamOpen { .. } => ("open stream", None),
        Message::TimeoutNow => ("TimeoutNow", None),
    };
    (words.into(), answer)
}

fn check_shape(findings: &mut Findings, case: &Case<'_>, flight: &Flight, capsule: &Group) {
    let (_, answer) = words(flight);
    if let Some(sign) = reading::shapes(capsule).nth(1) {
        let is_tick = reading::path(sign).contains("l3 3");
        findings.see(if is_tick { "a tick" } else { "a cross" });
        findings.check("a tick says yes and a cross no", answer == Some(is_tick), flight);
    }
    let face = reading::face(capsule);
    let is_hollow = face.fill == Some(Colour::Card);
    findings.check(
        "a reply is hollow",
        is_hollow == (answer.is_some() || flight.kind() == MessageKind::HeartbeatReply),
        flight,
    );
    let colour = if is_hollow { face.pen.unwrap().colour } else { face.fill.unwrap() };
    let term = if let Parcel::Raft(envelope) = &flight.parcel { hue(envelope.term) } else { 0 };
    // A message that has crossed a link before its cut is grey.
    let is_faded = colour == Colour::Soft && case.world.network().is_cut(flight.from, flight.to);
    findings.check("a message has the colour of its term", colour == Colour::Term(term) || is_faded, flight);
}

fn check_words(findings: &mut Findings, case: &Case<'_>, queue: &[&Flight], capsule: &Group) {
    if let Some(shown) = reading::text(capsule, "kind") {
        findings.see(shown.trim_end_matches(|letter: char| letter.is_ascii_digit() || letter == ' '));
        let is_right = queue.iter().any(|flight| words(flight).0.split('|').any(|words| words == shown));
        let is_read = queue.iter().filter_map(|flight| read_value(case, flight)).any(|it| abbreviates(shown, &it));
        findings.check("a message has its words", is_right || is_read, &(shown, queue));
    }
    let count =
        reading::text(capsule, "queued").map_or(1, |words| words.trim_matches(['(', '×', ')']).parse().unwrap());
    findings.check("a queue has its count", count == queue.len(), &(count, queue));
    if reading::text(capsule, "size").is_some() {
        return;
    }
    let shown = reading::text(capsule, "cmd");
    let expected = loads(queue);
    if let Some(shown) = shown {
        findings.see(if shown.contains('–') { "a range in a message" } else { "a value in a message" });
    }
    let is_right = shown.map_or(expected.is_empty(), |shown| expected.iter().any(|whole| abbreviates(shown, whole)));
    findings.check("a message shows its load", is_right, &(shown, expected));
}

/// Returns the key and the value that the answer to a read carries.
fn read_value(case: &Case<'_>, flight: &Flight) -> Option<String> {
    let Parcel::Answer { serial, reply: Reply::Outcome(Outcome::Value(value)), .. } = &flight.parcel else {
        return None;
    };
    let Place::Client(reader) = flight.to else { return None };
    let key = case.world.client(reader)?.calls(*serial).next()?.operation.key();
    Some(value.as_ref().map_or(format!("no {key}"), |value| format!("{key}={value}")))
}

/// Returns the ways to say what a queue carries.
fn loads(queue: &[&Flight]) -> Vec<String> {
    let mut carried: BTreeMap<u64, &Entry> = BTreeMap::new();
    for flight in queue.iter().rev() {
        match (&flight.parcel, &flight.vote) {
            (_, Some(vote)) => carried.extend((vote.first.0..).zip(vote.entries.iter())),
            (Parcel::Request { operation, .. }, _) => return vec![operation.to_string()],
            (Parcel::Raft(envelope), _) => match &envelope.message {
                Message::AppendEntries { previous, entries, .. } | Message::StreamEntries { previous, entries, .. } => {
                    carried.extend((previous.index.0 + 1..).zip(entries.iter()));
                }
                Message::InstallSnapshot { last, .. } => {
                    let range = if last.index.0 == 1 { "1".into() } else { format!("1–{}", last.index) };
                    return vec![format!("snapshot 1–{}", last.index), range];
                }
                _ => {}
            },
            _ => {}
        }
    }
    match (carried.pop_first(), carried.pop_last()) {
        (Some((first, _)), Some((last, _))) => vec![format!("{first}–{last}")],
        (Some((index, entry)), None) => vec![caption(entry), format!("entry {index}"), format!("[{index}]")],
        _ => Vec::new(),
    }
}
