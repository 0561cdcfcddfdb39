//! The log of a NATS server. With debug output it contains each Raft group: `RAFT [S1Nunr6R - _meta_] Switching to
//! leader`. Otherwise it names only the leader of the metadata group, without a term.

use alloc::string::ToString;

use raft_core::Term;

use super::tidy::term_after;
use super::{Basis, Event, LogReader};

/// The group for metadata.
const META: &str = "_meta_";

/// Reads a line. Returns true if it contains a fact.
pub(crate) fn read(line: &str, reader: &mut LogReader) -> bool {
    if let Some((_, rest)) = line.split_once("RAFT [")
        && let Some((node, message)) = rest.split_once("] ")
        && let Some((id, group)) = node.split_once(" - ")
    {
        if reader.names.known(id).is_none() {
            match reader.prefix() {
                Some(prefix) => reader.names.join(&prefix, id),
                None => reader.set_home(id),
            }
        }
        match group {
            META => reader.set_program(META),
            group => reader.set_group(group),
        }
        return of_raft(id, message, reader);
    }
    // A server logs its name when it starts.
    if let Some((_, rest)) = line.split_once("[INF]   ") {
        if let Some(name) = rest.strip_prefix("Name:") {
            return starts(name.trim(), reader);
        }
        if let Some(id) = rest.strip_prefix("Node:") {
            let home = reader.home().unwrap_or(id.trim()).to_string();
            reader.names.join(&home, id.trim());
        }
        return false;
    }
    let Some((_, message)) = line.split_once("JetStream cluster ") else { return false };
    if let Some(leader) = message.strip_prefix("new metadata leader: ") {
        reader.set_program(META);
        return reader.tell(leader.split('/').next().unwrap_or(leader), Event::Leads(None), Basis::Sent);
    }
    let event = match message {
        "metadata leader" if line.contains("Self is new ") => Event::Leads(None),
        "no metadata leader" => Event::NoLeader,
        _ => return false,
    };
    reader.set_program(META);
    let home = reader.home().map(ToString::to_string);
    home.is_some_and(|home| reader.tell_early(&home, event))
}

/// Reads the name of a server that starts. Returns true if it is known to have run before.
fn starts(name: &str, reader: &mut LogReader) -> bool {
    let has_run = reader.origins.get(reader.origin).is_some_and(|writer| writer.name.as_deref() == Some(name));
    reader.set_home(name);
    if !has_run || !reader.groups.contains_key(META) {
        return false;
    }
    reader.set_program(META);
    reader.tell_early(name, Event::Restart)
}

fn of_raft(id: &str, message: &str, reader: &mut LogReader) -> bool {
    let number = |label| term_after(message, label);
    match message {
        "Switching to candidate" => reader.tell_early(id, Event::Campaigns(Term(0))),
        "Switching to follower" => reader.tell_early(id, Event::Follows),
        "Switching to leader" => {
            let term = reader.candidacy_term(id);
            reader.tell_early(id, Event::Leads(term))
        }
        _ if message.starts_with("Sending out voteRequest") => {
            let (Some(term), Some(own)) = (number("{term:"), reader.server(id)) else { return false };
            reader.record_candidacy(id, term);
            reader.tell_early(id, Event::Vote(term, own))
        }
        _ if message.starts_with("Received a voteRequest") => {
            let candidate = message.split_once("candidate:").and_then(|(_, rest)| rest.split([' ', '}']).next());
            let (Some(term), Some(candidate)) = (number("{term:"), candidate) else { return false };
            reader.join_peers(id, candidate);
            reader.tell(candidate, Event::Campaigns(term), Basis::Sent)
        }
        _ if message.contains("detected higher term: ") => {
            number("detected higher term: ").is_some_and(|term| reader.tell_early(id, Event::Term(term)))
        }
        _ => false,
    }
}
