//! Messages between nodes in the format of Maelstrom: `src`, `dest`, `body`. They come from its journal, Jepsen's log,
//! or the output of a node. A message proves an event of its sender, such as a vote or its leadership.

use alloc::collections::{BTreeMap, BTreeSet};
use alloc::string::{String, ToString};

use raft_core::Term;
use raft_sim_scenario::value::{Value, alike};

use super::{Basis, Event, LogReader};

// The accepted types of each message, in lowercase and without separators.
const VOTE_REQUEST: &[&str] = &["requestvote", "voterequest"];
const VOTE_REPLY: &[&str] =
    &["requestvoteres", "requestvoteresponse", "requestvotereply", "requestvoteok", "voteresponse", "voteres"];
const APPEND_REQUEST: &[&str] = &["appendentries", "heartbeat"];
const APPEND_REPLY: &[&str] = &["appendentriesres", "appendentriesresponse", "appendentriesreply", "appendentriesok"];

/// The state of the reader for Maelstrom messages.
#[derive(Default)]
pub(crate) struct MaelstromState {
    /// True if the log contains sent messages.
    has_sent: bool,
    /// The term of each vote request, by its sender and message id.
    request_terms: BTreeMap<(String, u64), Term>,
    /// The nodes that have started in this run.
    started: BTreeSet<String>,
}

/// Returns true if an object is a message or contains one.
pub(crate) fn is_message(value: &Value<'_>) -> bool {
    let message = value.field("message").unwrap_or(value);
    message.field("src").is_some() && message.field("dest").is_some() && message.field("body").is_some()
}

/// Reads a message that follows the text `before` in its line. Returns true if it contains a fact.
/// Example: `{"src":"n2","dest":"n1","body":{"type":"request_vote_res","term":1,"vote_granted":true}}`.
pub(crate) fn read(value: &Value<'_>, before: &str, reader: &mut LogReader) -> bool {
    // A journal wraps each message in an object about its sending or arrival.
    let message = value.field("message").unwrap_or(value);
    let text = |name: &str| message.field(name).and_then(Value::text);
    let (Some(from), Some(to), Some(body)) = (text("src"), text("dest"), message.field("body")) else { return false };

    // A message can be logged twice, so arrivals count only until the log shows a sent message. `eceived` matches both
    // `Received` and `received`.
    let is_arrival = value.field("type").and_then(Value::text).is_some_and(|kind| kind == "recv")
        || before.contains(":recv")
        || before.contains("eceived");
    if is_arrival && reader.maelstrom.has_sent {
        return false;
    }
    reader.maelstrom.has_sent |= !is_arrival;

    read_body(&from, &to, body, reader)
}

fn read_body(from: &str, to: &str, body: &Value<'_>, reader: &mut LogReader) -> bool {
    let kind = body.field("type").and_then(Value::text).unwrap_or_default();
    let is = |kinds: &[&str]| kinds.iter().any(|known| alike(&kind, known));
    let number = |names: &[&str]| body.any(names).and_then(Value::count);
    let is_true = |names: &[&str]| body.any(names) == Some(&Value::Truth(true));

    if is(&["init"]) {
        record_start(to, reader);
        return false;
    }
    let Some(term) = number(&["term", "currentterm"]).map(Term) else { return false };
    if is_true(&["prevote", "ispre", "isprevote", "pre"]) {
        return false;
    }

    if is(VOTE_REQUEST) {
        if let Some(id) = body.field("msg_id").and_then(Value::count) {
            reader.maelstrom.request_terms.insert((from.to_string(), id), term);
        }
        // A candidate votes for itself.
        reader.try_record_vote(from, term, from, Basis::Implied)
    } else if is(VOTE_REPLY) {
        // Some servers reply with their previous term. The vote belongs to the term of the request.
        let request_term = number(&["inreplyto"]).and_then(|id| reader.maelstrom.request_terms.get(&(to.into(), id)));
        let term = request_term.copied().unwrap_or(term);
        if is_true(&["votegranted", "granted", "vote"]) {
            reader.try_record_vote(from, term, to, Basis::Sent)
        } else {
            reader.try_record(from, Event::Term(term), Basis::Sent)
        }
    } else if is(APPEND_REQUEST) {
        // Another node can have forwarded the message.
        let leader = body.any(&["leaderid", "leader"]).and_then(Value::text);
        reader.try_record(leader.as_deref().unwrap_or(from), Event::Leads(Some(term)), Basis::Sent)
    } else if is(APPEND_REPLY) {
        reader.try_record(from, Event::Term(term), Basis::Sent)
    } else {
        false
    }
}

/// Every run starts with one `init` message to each node, so a second one means another run.
fn record_start(node: &str, reader: &mut LogReader) {
    if !reader.maelstrom.started.insert(node.to_string()) {
        reader.maelstrom.started = BTreeSet::from([node.to_string()]);
        reader.begin_cluster();
    }
}
