//! The log of a NATS server. With debug output it contains each Raft group: `RAFT [S1Nunr6R - _meta_] Switching to
//! leader`. Otherwise it names only the leader of the metadata group, without a term.
//!
//! A *writer* is the process that printed a line, and its *prefix* the container or host that a log collector adds.

use alloc::string::{String, ToString};

use raft_core::Term;

use super::tidy::term_after;
use super::{Basis, Event, LogReader, LogWriter};

/// The group for metadata.
const META: &str = "_meta_";

/// Reads a line. Returns true if it contains a fact.
pub(crate) fn read(line: &str, reader: &mut LogReader) -> bool {
    if let Some((_, rest)) = line.split_once("RAFT [")
        && let Some((node, message)) = rest.split_once("] ")
        && let Some((id, group)) = node.split_once(" - ")
    {
        read_own_id(id, reader);
        // Every cluster has a metadata group, so only another group shows that two servers belong together.
        match group {
            META => reader.set_program(META),
            group => reader.set_group(group),
        }
        return read_raft_message(id, message, reader);
    }

    // A server logs its name when it starts.
    if let Some((_, rest)) = line.split_once("[INF]   ") {
        if let Some(name) = rest.strip_prefix("Name:") {
            read_name(name.trim(), reader);
        } else if let Some(id) = rest.strip_prefix("Node:") {
            match reader.writers.get_mut(reader.writer).and_then(|writer| writer.starting_name.take()) {
                Some(name) => reader.unite_servers(&name, id.trim()),
                None => read_own_id(id.trim(), reader),
            }
        }
        return false;
    }

    // Only this line proves a restart, because a second process that fails to start also logs the server's name.
    if line.ends_with("[INF] Server is ready") {
        return record_restarts(reader);
    }

    read_metadata_leader(line, reader)
}

/// Reads the lines about leaders that a server also writes without debug output.
/// Example: `JetStream cluster new metadata leader: b`.
fn read_metadata_leader(line: &str, reader: &mut LogReader) -> bool {
    let Some((_, message)) = line.split_once("JetStream cluster ") else { return false };
    if let Some(leader) = message.strip_prefix("new metadata leader: ") {
        reader.set_program(META);
        return reader.try_record(leader.split('/').next().unwrap_or(leader), Event::Leads(None), Basis::Sent);
    }

    let event = match message {
        "metadata leader" if line.contains("Self is new ") => Event::Leads(None),
        "no metadata leader" => Event::NoLeader,
        _ => return false,
    };
    reader.set_program(META);
    let Some(name) = reader.own_server().map(ToString::to_string) else { return false };
    try_record_own(&name, event, reader)
}

/// Reads the name of a server that starts. Another name without a prefix begins the log of another server.
fn read_name(name: &str, reader: &mut LogReader) {
    if let Some(&LogWriter { part, prefix: None, has_facts: true, .. }) = reader.writers.get(reader.writer)
        && reader.own_server() != Some(name)
    {
        reader.writer = reader.writers.len();
        reader.writers.push(LogWriter { part, ..LogWriter::default() });
        reader.writers_by_prefix.insert((part, String::new()), reader.writer);
    }

    if let Some(writer) = reader.writers.get_mut(reader.writer) {
        writer.starting_name = Some(name.into());
        let is_first_name = writer.name.replace(name.into()).is_none();
        match reader.prefix() {
            Some(prefix) if is_first_name => reader.unite_servers(name, &prefix),
            Some(prefix) => reader.names.join(name, &prefix),
            None => {}
        }
    }
}

/// Reads the id by which the writer calls itself, so that its lines without a name belong to the same server.
fn read_own_id(id: &str, reader: &mut LogReader) {
    let Some(writer) = reader.writers.get_mut(reader.writer) else { return };
    if writer.name.as_ref().is_some_and(|name| reader.names.are_same(name, id)) {
        return;
    }

    // Several servers can share the prefix of their host, so only the first id is that of the prefix.
    let is_first_name = writer.name.replace(id.into()).is_none();
    if is_first_name && let Some(prefix) = reader.prefix() {
        reader.unite_servers(&prefix, id);
    }
}

/// Records a restart in each group that the writer has led. Returns true if there is one.
fn record_restarts(reader: &mut LogReader) -> bool {
    let led = reader.writers.get_mut(reader.writer).map(|writer| core::mem::take(&mut writer.led)).unwrap_or_default();
    for (group, name) in &led {
        reader.group = *group;
        reader.try_record_unsynced(name, Event::Restart);
    }
    !led.is_empty()
}

/// Records an event of the writer, and remembers a leadership for [`record_restarts`].
fn try_record_own(name: &str, event: Event, reader: &mut LogReader) -> bool {
    if let (Event::Leads(_), Some(writer)) = (&event, reader.writers.get_mut(reader.writer)) {
        writer.led.insert((reader.group, name.into()));
    }
    reader.try_record_unsynced(name, event)
}

/// Reads the text after `RAFT [ID - GROUP]`, such as `Sending out voteRequest {term:2 lastTerm:0 …}`.
fn read_raft_message(id: &str, message: &str, reader: &mut LogReader) -> bool {
    let term_at = |label| term_after(message, label);
    match message {
        // The line has no term. The vote request that follows has it.
        "Switching to candidate" => reader.try_record_unsynced(id, Event::Campaigns(Term(0))),
        "Switching to follower" => reader.try_record_unsynced(id, Event::Follows),
        "Switching to leader" => {
            let term = reader.end_candidacy(id);
            try_record_own(id, Event::Leads(term), reader)
        }
        _ if message.starts_with("Sending out voteRequest") => {
            let (Some(term), Some(own)) = (term_at("{term:"), reader.server(id)) else { return false };
            reader.record_candidacy(id, term);
            reader.try_record_unsynced(id, Event::Vote(term, own))
        }
        _ if message.starts_with("Received a voteRequest") => {
            let candidate = message.split_once("candidate:").and_then(|(_, rest)| rest.split([' ', '}']).next());
            let (Some(term), Some(candidate)) = (term_at("{term:"), candidate) else { return false };
            reader.join_peers(id, candidate);
            reader.try_record(candidate, Event::Campaigns(term), Basis::Sent)
        }
        _ if message.contains("detected higher term: ") => {
            term_at("detected higher term: ").is_some_and(|term| reader.try_record_unsynced(id, Event::Term(term)))
        }
        _ => false,
    }
}
