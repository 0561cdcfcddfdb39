//! The real content of the disks, which a server with a bug overestimates, and the content of snapshots.

use alloc::vec::Vec;

use raft_core::{HardState, Index, Position, Progress, ServerId, State, Term, Write};
use raft_sim_engine::world::World;
use raft_sim_engine::world::kv_store::Store;
use raft_sim_engine::world::node_host::Server;
use raft_sim_scenario::operation::FILLER;
use raft_sim_scenario::text::Text;

use super::remark::{Remark, Topic, about, duration, entry_name, joined};
use super::requests::request_name;
use super::set::{Mechanism, MechanismSet};
use crate::wording::Wording;

/// The size of the largest snapshot that is decoded for each picture.
const MAX_IMAGE: usize = 256;

/// The most values that a snapshot lists. A larger one shows only the number of its keys.
const MAX_LISTED_VALUES: usize = 3;

/// The part of a server's state that survives a crash.
#[derive(Clone, Debug)]
pub struct Disk {
    pub server: ServerId,
    /// `None` in a picture without terms.
    state: Option<HardState>,
    /// True if the term or the vote in memory is another one.
    pub is_behind: bool,
    /// The last index up to which the disk has the log that is in memory.
    pub last: Index,
}

impl Disk {
    /// Returns its term and its vote, if the picture has them.
    pub fn lines(&self) -> Option<[Text; 2]> {
        self.state.map(|state| [crate::basic_text::term(state.term), crate::basic_text::vote(state.voted_for)])
    }

    pub fn hide_state(&mut self) {
        self.state = None;
    }

    pub fn in_words(&self) -> Text {
        let last = self.last;
        let content = match self.lines() {
            Some([term, vote]) => text!("on disk: {term}, {vote}, entries up to {last}", term, vote, last),
            None => text!("on disk: entries up to {last}", last),
        };
        about(self.server, content)
    }
}

/// Returns one disk for each server, in the servers' order, on which callers rely. Adds a remark for each write.
pub fn disks(world: &World, remarks: &mut Vec<Remark>) -> Vec<Disk> {
    let mut disks = Vec::new();
    for server in world.servers() {
        let disk = server.disk();
        let last = last_stored(server);
        let is_behind = (disk.state.term, disk.state.voted_for) != (server.term(), server.voted_for());
        disks.push(Disk { server: server.id, state: Some(disk.state), is_behind, last });
        remarks.extend(current_write(world, server));
    }
    disks
}

/// Returns the last index up to which a server's disk has the log that is in its memory.
fn last_stored(server: &Server) -> Index {
    let on_disk = &server.disk().log;
    let in_memory = server.log();

    let mut last = on_disk.last_index().min(in_memory.last_index());
    while on_disk.entry(last).zip(in_memory.entry(last)).is_some_and(|(stored, own)| stored != own) {
        last = last.previous();
    }
    last
}

fn current_write(world: &World, server: &Server) -> Option<Remark> {
    let (write, span) = server.current_write()?;
    let what = match write {
        Write::State(state) if state.voted_for.is_some() => text!("the vote"),
        Write::State(state) => text!("term {term}", term = state.term),
        Write::Log { first, entries } => entry_name(*first, entries.first()),
        Write::Snapshot { .. } => text!("snapshot"),
    };

    let left = span.end.since(world.now());
    Some(Remark {
        server: server.id,
        topic: Topic::Write,
        head: Wording { long: text!("writing {what}", what), short: text!("writing") },
        detail: Wording { long: text!("{time} left", time = duration(left)), short: duration(left) },
        progress: Some(1.0 - left.0 as f64 / span.end.since(span.start).0.max(1) as f64),
    })
}

/// The snapshot of a server.
#[derive(Clone, Debug)]
pub struct SnapshotContent {
    pub server: ServerId,
    pub last: Position,
    /// The term of its last entry, unless the picture hides the terms of entries.
    pub shown_term: Option<Term>,
    /// Its values; empty if they are unknown.
    pub values: Text,
    /// Its sessions; empty unless the run is about them.
    pub sessions: Text,
}

impl SnapshotContent {
    pub fn in_words(&self) -> Text {
        let term = self.shown_term.map(crate::basic_text::term).unwrap_or_default();
        let end = joined(text!("snapshot 1–{last}", last = self.last.index), term);
        about(self.server, joined(end, joined(self.values.clone(), self.sessions.clone())))
    }
}

pub fn snapshots(world: &World, set: MechanismSet, remarks: &mut Vec<Remark>) -> Vec<SnapshotContent> {
    if let Some(leader) = world.leading().and_then(Server::view) {
        remarks.extend(leader.followers.iter().filter_map(|follower| transfer(world, leader.id, follower)));
    }

    let mut snapshots = Vec::new();
    for server in world.servers() {
        let last = server.disk().snapshot.last.index;
        if server.log().base().index > Index(0) {
            snapshots.push(content(world, set, server));
        } else if last > Index(0) {
            // This snapshot has no place in the row, because it has not replaced an entry yet.
            let head = text!("snapshot 1–{last}", last);
            remarks.push(Remark::new(server.id, Topic::Snapshot, head, text!("entries kept")));
        }
    }
    snapshots
}

/// Returns the progress of a snapshot that a follower needs and can receive.
fn transfer(world: &World, leader: ServerId, follower: &Progress) -> Option<Remark> {
    let State::Snapshot { snapshot, .. } = &follower.state else { return None };
    let receiver = world.server(follower.server)?;
    if world.is_cut(leader, receiver.id) || !receiver.is_up() || receiver.commit() >= snapshot.last.index {
        return None;
    }

    // The leader's offset is only its belief: a follower that restarts has lost its chunks.
    let incoming = receiver.view()?.incoming_snapshot.filter(|(last, _)| *last == snapshot.last);
    let received = incoming.map_or(0, |(_, bytes)| bytes);
    let size = snapshot.image.len().max(1);
    let arrived = text!("{percent}% received", percent = received * 100 / size);
    let mut remark = Remark::new(receiver.id, Topic::Snapshot, text!("gets a snapshot"), arrived);
    remark.head.long = text!("gets snapshot 1–{last}", last = snapshot.last.index);
    remark.progress = Some(received as f64 / size as f64);
    Some(remark)
}

fn content(world: &World, set: MechanismSet, server: &Server) -> SnapshotContent {
    let stored = &server.disk().snapshot;
    let last = server.view().map_or(stored.last, |view| view.snapshot);
    let mut content = SnapshotContent {
        server: server.id,
        last,
        shown_term: Some(last.term),
        values: Text::default(),
        sessions: Text::default(),
    };

    let is_readable = stored.last == last && stored.image.len() <= MAX_IMAGE && world.settings().all().load == 0;
    if is_readable && let Ok(store) = Store::from_image(&stored.image) {
        content.values = values(&store);
        if set.is_about(Mechanism::Sessions) {
            content.sessions = sessions(world, &store, last.index);
        }
    }
    content
}

/// Returns the sessions in a snapshot that ends at an index, or says that it lacks those of its writes.
fn sessions(world: &World, store: &Store, last: Index) -> Text {
    if let Some(names) = store.sessions().map(|(client, serial, _)| request_name(client, serial)).reduce(joined) {
        return names;
    }

    let mut first_writes = world.clients().iter().filter_map(|client| world.checker().first_applied(client.id, 1));
    if first_writes.any(|index| index <= last) { text!("no sessions") } else { Text::default() }
}

fn values(store: &Store) -> Text {
    let pairs = || store.iter().filter(|(key, _)| *key != FILLER);
    let n = pairs().count();
    if n > MAX_LISTED_VALUES {
        return text!("{n} keys", n);
    }
    Text::verbatim(pairs().map(|(key, value)| [key, "=", value].concat()).collect::<Vec<_>>().join(" "))
}
