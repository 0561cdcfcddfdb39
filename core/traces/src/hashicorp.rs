//! The log of hashicorp/raft in Consul, Nomad, Vault and rqlite: `entering leader state: leader="Node at 10.0.1.2:8300
//! [Leader]"`, and in older versions `Node at 10.0.1.2:8300 [Leader] entering Leader state`. As JSON, the lines do not
//! contain the server, and belong to their *writer*: the program that printed them.

use alloc::collections::BTreeMap;
use alloc::format;
use alloc::string::{String, ToString};

use raft_core::Term;

use super::tidy::term_after;
use super::{Basis, Event, LogReader};

/// The state of the reader for hashicorp/raft.
#[derive(Default)]
pub(crate) struct HashicorpState {
    /// The addresses of each program with hashicorp/raft, by its writer and its Raft group.
    addresses: BTreeMap<(usize, u32), OwnAddress>,
}

/// The address that a server gives itself.
#[derive(Default)]
pub(crate) struct OwnAddress {
    last: String,
    /// The list of members that it has logged at a start. Its next line about a role consumes the list.
    stored_members: String,
}

/// Reads a line. Returns true if it contains a fact.
pub(crate) fn read(line: &str, reader: &mut LogReader) -> bool {
    // Each program is a Raft group of its own, because Consul and Nomad often run on the same machines.
    if let Some(program) = program(line) {
        reader.set_program(program);
    }

    if let Some(leader) = announced_leader(line) {
        if line.contains("agent.server") {
            reader.set_program("Consul");
        }
        return reader.try_record(leader, Event::Announced, Basis::Sent);
    }

    if let Some((_, configuration)) = line.split_once("[{Suffrage:") {
        name_servers(configuration, reader);
        // This matches both `Initial` and `initial`.
        if line.contains("nitial configuration") {
            let address = reader.hashicorp.addresses.entry((reader.writer, reader.group)).or_default();
            address.stored_members = configuration.into();
        }
        return false;
    }

    // Only a new id is joined with its address. A known id could connect two addresses of different servers.
    if let Some((id, address)) = peer(line).filter(|(id, _)| reader.names.known(id).is_none()) {
        reader.names.join(address, id);
    }

    if let Some((_, rest)) = line.split_once("voting for self: term=")
        && let Some((_, id)) = rest.split_once(" id=")
        && let Some(server) = reader.names.known(id.trim())
        && let Some(term) = term(line)
    {
        return !line.contains("pre-voting") && reader.try_record_unsynced(id.trim(), Event::Vote(term, server));
    }
    read_role(line, reader)
}

/// Reads Consul's `New leader elected: payload=server-2`, which older versions write without the label.
fn announced_leader(line: &str) -> Option<&str> {
    let (_, rest) = line.split_once("New leader elected")?;
    word_after(rest, "payload=").or_else(|| word_after(rest, ": "))
}

/// Reads `entering leader state`, and the same for the other roles. Returns true if the line contains a fact.
fn read_role(line: &str, reader: &mut LogReader) -> bool {
    let role = line.split_once("entering ").and_then(|(_, rest)| rest.split_once(" state")).map(|(role, _)| role);
    let node = word_after(line, "Node at ").or(reader.own_server()).map(ToString::to_string);
    let (Some(role), Some(node)) = (role, node.as_deref()) else { return false };
    read_restart(node, reader);

    match role {
        "follower" | "Follower" => {
            if let Some(leader) = word_after(line, "leader-address=").or_else(|| word_after(line, "leader=")) {
                reader.join_peers(node, leader);
            }
            reader.end_candidacy(node);
            reader.try_record_unsynced(node, Event::Follows)
        }
        "candidate" | "Candidate" => {
            // The server may only ask for pre-votes. It is then still in the previous term.
            let term = term(line).unwrap_or_default();
            reader.record_candidacy(node, term);
            reader.try_record_unsynced(node, Event::Campaigns(term))
        }
        "leader" | "Leader" => {
            // This line has no term.
            let term = reader.end_candidacy(node);
            reader.try_record_unsynced(node, Event::Leads(term))
        }
        _ => false,
    }
}

/// Records a restart if the writer has loaded its members since its last role. `node` is its present address.
fn read_restart(node: &str, reader: &mut LogReader) {
    let now = OwnAddress { last: node.into(), stored_members: String::new() };
    let before = reader.hashicorp.addresses.insert((reader.writer, reader.group), now).unwrap_or_default();

    // The server has moved if its stored members have only its previous address. Both addresses then name it.
    let is_stored = |address: &str| before.stored_members.contains(&format!("Address:{address}}}"));
    if is_stored(&before.last) && !is_stored(node) {
        reader.names.join(&before.last, node);
    }

    let is_same = reader.names.known(node).is_some_and(|id| reader.names.known(&before.last) == Some(id));
    if is_same && !before.stored_members.is_empty() {
        reader.try_record_unsynced(node, Event::Restart);
    }
}

/// Reads `{Suffrage:Voter ID:2e524113-7caf Address:10.0.1.2:8300} …`, because each server has two names.
fn name_servers(configuration: &str, reader: &mut LogReader) {
    let mut first = None;
    for server in configuration.split("ID:").skip(1) {
        let Some((id, rest)) = server.split_once(" Address:") else { continue };
        if let Some(address) = rest.split(['}', ' ']).next() {
            reader.names.join(address, id);
            reader.join_peers(first.get_or_insert(address), address);
        }
    }
}

/// Returns the two names in `{Voter 2e524113-7caf 10.0.1.2:8300}`. A new cluster logs no list of its members.
fn peer(line: &str) -> Option<(&str, &str)> {
    let (_, peer) = line.split_once("{Voter ").or_else(|| line.split_once("{Nonvoter "))?;
    peer.split_once('}')?.0.split_once(' ')
}

/// Returns the program that a line belongs to, by the name of its logger: `nomad.raft: …`, `@module=storage.raft`.
fn program(line: &str) -> Option<&str> {
    let (before, _) = line.split_once(".raft: ").or_else(|| line.split_once("@module=")?.1.split_once(".raft"))?;
    let name = before.rsplit([' ', ']']).next()?;
    Some(match name {
        "agent.server" | "consul" => "Consul",
        "nomad" => "Nomad",
        "storage" => "Vault",
        name => name,
    })
}

/// Reads `term=2` or `in term 2`.
fn term(line: &str) -> Option<Term> {
    term_after(line, "term=").or_else(|| term_after(line, "in term "))
}

fn word_after<'a>(line: &'a str, label: &str) -> Option<&'a str> {
    let (_, rest) = line.split_once(label)?;
    rest.split([' ', '"']).next().filter(|name| !name.is_empty())
}
