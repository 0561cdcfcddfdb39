//! The log of a NATS server. With debug output it contains each Raft group: `RAFT [S1Nunr6R - _meta_] Switching to
//! leader`. Otherwise it names only the leader of the metadata group, without a term.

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
            starts(name.trim(), reader);
        } else if let Some(id) = rest.strip_prefix("Node:") {
            let home = reader.home().unwrap_or(id.trim()).to_string();
            reader.names.join(&home, id.trim());
        }
        return false;
    }
    // A second process that fails to start logs its name, too, but not this.
    if line.ends_with("[INF] Server is ready") {
        return restarts(reader);
    }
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
    let home = reader.home().map(ToString::to_string);
    home.is_some_and(|home| try_record_own(&home, event, reader))
}

/// Reads the name of a server that starts. Another name without a prefix begins the log of another server.
fn starts(name: &str, reader: &mut LogReader) {
    let other = reader.origins.get(reader.origin).filter(|_| reader.prefix().is_none() && reader.home() != Some(name));
    if let Some(source) = other.filter(|writer| writer.now.is_some()).map(|writer| writer.source) {
        reader.origin = reader.origins.len();
        reader.origins.push(LogWriter { source, ..LogWriter::default() });
        reader.by_prefix.insert((source, String::new()), reader.origin);
    }
    reader.set_home(name);
}

/// Records a restart in each group that the writer has led. Returns true if there is one.
fn restarts(reader: &mut LogReader) -> bool {
    let led = reader.origins.get_mut(reader.origin).map(|writer| core::mem::take(&mut writer.led)).unwrap_or_default();
    for (group, name) in &led {
        reader.group = *group;
        reader.try_record_early(name, Event::Restart);
    }
    !led.is_empty()
}

/// Records an event of the writer.
fn try_record_own(name: &str, event: Event, reader: &mut LogReader) -> bool {
    if let (Event::Leads(_), Some(writer)) = (&event, reader.origins.get_mut(reader.origin)) {
        writer.led.insert((reader.group, name.into()));
    }
    reader.try_record_early(name, event)
}

fn of_raft(id: &str, message: &str, reader: &mut LogReader) -> bool {
    let number = |label| term_after(message, label);
    match message {
        "Switching to candidate" => reader.try_record_early(id, Event::Campaigns(Term(0))),
        "Switching to follower" => reader.try_record_early(id, Event::Follows),
        "Switching to leader" => {
            let term = reader.candidacy_term(id);
            try_record_own(id, Event::Leads(term), reader)
        }
        _ if message.starts_with("Sending out voteRequest") => {
            let (Some(term), Some(own)) = (number("{term:"), reader.server(id)) else { return false };
            reader.record_candidacy(id, term);
            reader.try_record_early(id, Event::Vote(term, own))
        }
        _ if message.starts_with("Received a voteRequest") => {
            let candidate = message.split_once("candidate:").and_then(|(_, rest)| rest.split([' ', '}']).next());
            let (Some(term), Some(candidate)) = (number("{term:"), candidate) else { return false };
            reader.join_peers(id, candidate);
            reader.try_record(candidate, Event::Campaigns(term), Basis::Sent)
        }
        _ if message.contains("detected higher term: ") => {
            number("detected higher term: ").is_some_and(|term| reader.try_record_early(id, Event::Term(term)))
        }
        _ => false,
    }
}
