//! Messages between nodes in the format of Maelstrom: `src`, `dest`, `body`. They come from its journal, Jepsen's log,
//! or the output of a node. A message proves an event of its sender, such as a vote or its leadership.

use alloc::collections::{BTreeMap, BTreeSet};
use alloc::string::{String, ToString};

use raft_core::Term;
use raft_sim_scenario::value::{Value, alike};

use super::{Basis, Event, LogReader};

/// The state of the reader for Maelstrom messages.
#[derive(Default)]
pub(crate) struct MaelstromState {
    /// True if the log contains sent messages.
    has_sent: bool,
    /// The term of each vote request, by its sender and message id.
    asked: BTreeMap<(String, u64), Term>,
    /// The nodes that have started in this run.
    begun: BTreeSet<String>,
}

/// Returns true if an object is a message or contains one.
pub(crate) fn fits(value: &Value<'_>) -> bool {
    let message = value.field("message").unwrap_or(value);
    message.field("src").is_some() && message.field("dest").is_some() && message.field("body").is_some()
}

/// Reads a message. Returns true if it contains a fact.
pub(crate) fn read(value: &Value<'_>, before: &str, reader: &mut LogReader) -> bool {
    // A journal wraps each message in an object about its sending or arrival.
    let message = value.field("message").unwrap_or(value);
    let text = |name: &str| message.field(name).and_then(Value::text);
    let (Some(from), Some(to), Some(body)) = (text("src"), text("dest"), message.field("body")) else { return false };
    let happened = value.field("type").and_then(Value::text);
    let received =
        happened.is_some_and(|kind| kind == "recv") || before.contains(":recv") || before.contains("eceived");
    if received && reader.maelstrom.has_sent {
        // The same message is logged when it is sent and when it arrives.
        return false;
    }
    reader.maelstrom.has_sent |= !received;
    let kind = body.field("type").and_then(Value::text).unwrap_or_default();
    let is = |names: &[&str]| names.iter().any(|name| alike(&kind, name));
    let number = |names: &[&str]| body.any(names).and_then(Value::count);
    if is(&["init"]) {
        // Every run starts with this message to each node.
        return reader.starts(&to);
    }
    let Some(term) = number(&["term", "currentterm"]).map(Term) else { return false };
    let yes = |names: &[&str]| body.any(names) == Some(&Value::Truth(true));
    if yes(&["prevote", "ispre", "isprevote", "pre"]) {
        return false;
    }
    match () {
        () if is(&["requestvote", "voterequest"]) => {
            if let Some(id) = body.field("msg_id").and_then(Value::count) {
                reader.maelstrom.asked.insert((from.to_string(), id), term);
            }
            reader.try_record_vote(&from, term, &from, Basis::Implied)
        }
        () if is(&[
            "requestvoteres",
            "requestvoteresponse",
            "requestvotereply",
            "requestvoteok",
            "voteresponse",
            "voteres",
        ]) =>
        {
            // Some servers reply with their previous term. The vote belongs to the term of the request.
            let asked =
                number(&["inreplyto"]).and_then(|id| reader.maelstrom.asked.get(&(to.to_string(), id)).copied());
            let term = asked.unwrap_or(term);
            if yes(&["votegranted", "granted", "vote"]) {
                reader.try_record_vote(&from, term, &to, Basis::Sent)
            } else {
                reader.try_record(&from, Event::Term(term), Basis::Sent)
            }
        }
        () if is(&["appendentries", "heartbeat"]) => {
            // Another node can have forwarded the message.
            let leader = body.any(&["leaderid", "leader"]).and_then(Value::text).unwrap_or_else(|| from.clone());
            reader.try_record(&leader, Event::Leads(Some(term)), Basis::Sent)
        }
        () if is(&["appendentriesres", "appendentriesresponse", "appendentriesreply", "appendentriesok"]) => {
            reader.try_record(&from, Event::Term(term), Basis::Sent)
        }
        () => false,
    }
}

impl LogReader {
    /// Records the start of a node. A second start means another run.
    fn starts(&mut self, node: &str) -> bool {
        if !self.maelstrom.begun.insert(node.to_string()) {
            self.maelstrom.begun = BTreeSet::from([node.to_string()]);
            self.begin_cluster();
        }
        false
    }
}
