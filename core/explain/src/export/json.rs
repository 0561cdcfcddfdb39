//! A part of a run as JSON: its events as sentences, and its final state.

use alloc::string::{String, ToString};
use alloc::vec;
use alloc::vec::Vec;

use raft_sim_engine::world::event_log::{Record, Trip};
use raft_sim_scenario::Scenario;
use serde::Serialize;

use super::Excerpt;
use crate::narration::{Weight, line};
use crate::state::{ServerState, State};

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct JsonHead<'a> {
    format: &'static str,
    version: u32,
    title: &'a str,
    from_us: u64,
    to_us: u64,
    servers: Vec<String>,
    clients: Vec<String>,
    left_out: usize,
    state: FinalState,
}

/// The fields of [`State`] that version 1 of the format has. A new field needs a new version.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct FinalState {
    t: u64,
    playing: bool,
    digest: String,
    servers: Vec<ServerState>,
    in_flight: usize,
    violations: Vec<String>,
}

#[derive(Serialize)]
struct JsonEvent {
    t: u64,
    event: u64,
    text: String,
    weight: &'static str,
    #[serde(skip_serializing_if = "Option::is_none")]
    why: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    section: Option<&'static str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    server: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    message: Option<JsonMessage>,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct JsonMessage {
    id: u64,
    from: String,
    to: String,
    kind: String,
    sent_us: u64,
    term: u64,
    fate: &'static str,
}

/// Writes a part of a run as one object, with one event a line.
pub fn json(excerpt: &Excerpt) -> String {
    let server_endpoints = excerpt.places().filter(|endpoint| endpoint.server().is_some());
    let client_endpoints = excerpt.places().filter(|endpoint| endpoint.server().is_none());
    let State { t, playing, digest, servers, in_flight, violations, warning: _ } = State::of(excerpt.world(), false);
    let mut out = to_json(&JsonHead {
        format: "raft-playground-run",
        version: 1,
        title: excerpt.title(),
        from_us: excerpt.from.0,
        to_us: excerpt.to.0,
        servers: server_endpoints.map(|server| server.to_string()).collect(),
        clients: client_endpoints.map(|client| client.to_string()).collect(),
        left_out: excerpt.left_out.saturating_add(excerpt.hidden_by_load()),
        state: FinalState { t, playing, digest, servers, in_flight, violations },
    });

    // Remove the closing brace, and append the events as the last field.
    out.pop();
    out.push_str(",\n\"events\":[\n");
    let events: Vec<String> =
        excerpt.records.iter().map(|record| to_json(&JsonEvent::of(record, excerpt.story()))).collect();
    out.push_str(&events.join(",\n"));
    out.push_str("\n]}\n");
    out
}

impl JsonEvent {
    fn of(record: &Record, scenario: &Scenario) -> JsonEvent {
        let line = line(record).under_rules(record, scenario);
        JsonEvent {
            t: record.at.0,
            event: record.event,
            text: line.text.into(),
            weight: match line.weight {
                Weight::Routine => "routine",
                Weight::Detail => "detail",
                Weight::Story => "story",
            },
            why: line.why.map(String::from),
            section: line.section,
            server: line.server.map(|id| id.to_string()),
            message: record.what.ended_trip().map(|(trip, is_lost)| JsonMessage::of(trip, is_lost)),
        }
    }
}

impl JsonMessage {
    fn of(trip: &Trip, is_lost: bool) -> JsonMessage {
        JsonMessage {
            id: trip.id,
            from: trip.from.to_string(),
            to: trip.to.to_string(),
            kind: trip.kind.to_string(),
            sent_us: trip.sent.0,
            term: trip.gist.term().0,
            fate: if is_lost { "lost" } else { "arrived" },
        }
    }
}

/// Writes a value as JSON. A value that does not fit gets a larger buffer.
pub fn to_json(value: &impl Serialize) -> String {
    let mut buffer = vec![0; 1_024];
    loop {
        if let Ok(length) = serde_json_core::to_slice(value, &mut buffer) {
            buffer.truncate(length);
            return String::from_utf8(buffer).expect("JSON is UTF-8");
        }
        buffer.resize(2 * buffer.len(), 0);
    }
}
