//! A request or reply of a lab, as `adapter/host/rpc.go` writes it.
//!
//! Its JSON has the fields of the student's struct, a `type` such as `AppendEntriesReply`, and the adapter's own packet
//! in `opaque`. Students choose the names, so their meaning is guessed from words such as `vote`.

use raft_core::{Index, Term};
use raft_sim_suite::protocol::shown;
use serde_json::{Map, Value};

/// The elements of a list that are shown.
const MAX_ELEMENTS: usize = 2;

/// The characters of a text that are shown.
const MAX_CHARACTERS: usize = 24;

/// A message between two servers of a lab.
pub struct LabMessage {
    /// The name of the handler.
    pub method: String,
    /// True for the arguments of a call, false for its reply.
    pub is_request: bool,
    /// The number that the caller gave to the call.
    pub call: u64,
    /// The fields of the student's struct.
    fields: Map<String, Value>,
}

impl LabMessage {
    /// Reads the body of a message.
    pub fn read(body: &str) -> LabMessage {
        let mut fields: Map<String, Value> = serde_json::from_str(body).unwrap_or_default();
        let kind = fields.remove("type").unwrap_or_default();
        let kind = kind.as_str().unwrap_or_default();
        let packet = fields.remove("opaque").unwrap_or_default();

        let is_request = packet["method"].is_string();
        let method = if is_request { kind } else { kind.strip_suffix("Reply").unwrap_or(kind) };
        LabMessage { method: method.into(), is_request, call: packet["call"].as_u64().unwrap_or_default(), fields }
    }

    /// Returns true for a message of an election.
    pub fn is_vote(&self) -> bool {
        self.method.to_lowercase().contains("vote")
    }

    /// Returns true for a request that only a leader sends.
    pub fn is_of_leader(&self) -> bool {
        self.is_request && !self.is_vote()
    }

    /// Returns true for a message of InstallSnapshot.
    pub fn is_snapshot(&self) -> bool {
        self.method.to_lowercase().contains("snap")
    }

    /// Returns the name and the value of a field such as `PrevLogTerm`, if `PrevLogIndex` beside it has this index.
    pub fn term_at(&self, index: Index) -> Option<(&str, Term)> {
        self.fields.iter().find_map(|(name, term)| {
            let is_of_entry = |stem: &&str| ["Last", "Pre", "Snap"].iter().any(|word| stem.contains(word));
            let stem = name.strip_suffix("Term").filter(is_of_entry)?;
            let index_field = ["Index", "Idx"].iter().find_map(|end| self.fields.get(&format!("{stem}{end}")))?;
            (*index_field == index.0).then_some((name.as_str(), Term(term.as_u64()?)))
        })
    }

    /// Returns true for a reply that certainly rejects entries.
    pub fn is_rejection(&self) -> bool {
        let denies = |(name, value): (&String, &Value)| name.to_lowercase().contains("success") && *value == false;
        !self.is_request && !self.is_vote() && self.fields.iter().any(denies)
    }

    /// Returns the fields as Go prints them. Long lists and texts are cut, so that each field appears.
    pub fn content(&self) -> String {
        // The term comes first, and lists come last.
        let mut fields: Vec<_> = self.fields.iter().collect();
        fields.sort_by_key(|(name, value)| (*name != "Term", value.is_array() || value.is_null()));
        describe_struct(fields)
    }
}

fn describe(value: &Value) -> String {
    match value {
        Value::Null => "nil".into(),
        Value::String(text) => format!("\"{}\"", shown(text, MAX_CHARACTERS).escape_debug()),
        Value::Array(elements) => {
            let mut parts: Vec<String> = elements.iter().take(MAX_ELEMENTS).map(describe).collect();
            if elements.len() > MAX_ELEMENTS {
                parts.push(format!("and {} more", elements.len() - MAX_ELEMENTS));
            }
            format!("[{}]", parts.join(" "))
        }
        Value::Object(fields) => describe_struct(fields),
        _ => value.to_string(),
    }
}

fn describe_struct<'a>(fields: impl IntoIterator<Item = (&'a String, &'a Value)>) -> String {
    let parts: Vec<String> = fields.into_iter().map(|(name, value)| format!("{name}:{}", describe(value))).collect();
    format!("{{{}}}", parts.join(" "))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_long_message_shows_all_its_fields_and_its_first_entries() {
        let body = r#"{"Entries":[{"Term":1},{"Term":2},{"Term":2}],"Prev":7,"Term":2,"type":"Append","opaque":{"call":5,"method":"Append"}}"#;
        let message = LabMessage::read(body);
        assert_eq!(message.content(), "{Term:2 Prev:7 Entries:[{Term:1} {Term:2} and 1 more]}");
        assert!(message.is_request && message.call == 5);
        let reply = LabMessage::read(r#"{"Success":false,"type":"AppendReply","opaque":{"call":5}}"#);
        assert!(reply.is_rejection() && reply.method == "Append");
    }
}
