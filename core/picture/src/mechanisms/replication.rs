//! The leader's knowledge of its followers: the entries in flight, and the indexes of Figure 2.

use alloc::format;
use alloc::vec::Vec;

use raft_core::{Index, Progress, ServerId, State};
use raft_sim_engine::world::World;
use raft_sim_engine::world::network::{Flight, Place};
use raft_sim_engine::world::node_host::Server;
use raft_sim_scenario::MessageKind;
use raft_sim_scenario::text::Text;

use super::remark::{Remark, Topic, about, duration, entry_name};
use super::set::{Mechanism, MechanismSet};
use crate::wording::Wording;

/// The entries that the leader has sent to a follower, and that have no acknowledgement.
#[derive(Clone, Debug)]
pub struct InFlight {
    pub server: ServerId,
    pub first: Index,
    pub last: Index,
    /// True if the leader has further entries.
    pub has_backlog: bool,
}

impl InFlight {
    pub fn in_words(&self) -> Text {
        let InFlight { first, last, .. } = self;
        about(self.server, text!("entries {first} to {last} are sent and not acknowledged", first, last))
    }
}

/// Returns the entries in flight to each follower, and adds remarks about full windows and late heartbeats.
pub fn windows(world: &World, remarks: &mut Vec<Remark>) -> Vec<InFlight> {
    let mut windows = Vec::new();
    let Some(leader) = world.leading().and_then(Server::view) else { return windows };
    let size = world.settings().all().window as usize;

    for follower in leader.followers {
        let server = follower.server;
        let (first, last, messages) = match &follower.state {
            State::Replicate { window } | State::Stream { window, .. } if window.messages() > 0 => {
                (follower.matched.next(), follower.next.previous(), Some(window.messages()))
            }
            State::Probe { in_flight: Some(sent) } => (follower.next, sent.last, None),
            _ => continue,
        };

        // Entries that cannot arrive are not shown.
        if first > last || world.is_cut(leader.id, server) || !world.server(server).is_some_and(Server::is_up) {
            continue;
        }
        windows.push(InFlight { server, first, last, has_backlog: last < leader.last.index });

        if let Some(have) = messages.filter(|have| *have >= size) {
            let detail = text!("{have} of {size} used", have, size);
            remarks.push(Remark::new(server, Topic::Window, text!("window full"), detail));
        }
        remarks.extend(queued_heartbeats(world, leader.id, server));
    }
    windows
}

/// Returns a remark if heartbeats are late because they share a narrow link with entries.
fn queued_heartbeats(world: &World, leader: ServerId, follower: ServerId) -> Option<Remark> {
    let link = world.settings().of_link(leader, follower);
    if link.bandwidth == 0 {
        return None;
    }

    let max_delay = link.latency.end + world.settings().all().heartbeat;
    let is_late_heartbeat = |flight: &&Flight| {
        let is_on_link = flight.from == Place::Server(leader) && flight.to == Place::Server(follower);
        is_on_link && flight.kind() == MessageKind::Heartbeat && flight.ends().since(flight.sent) > max_delay
    };
    let n = world.arrivals().filter(is_late_heartbeat).count();
    if n == 0 {
        return None;
    }

    let head = if n == 1 { text!("1 heartbeat") } else { text!("{n} heartbeats", n) };
    let mut remark = Remark::new(follower, Topic::Window, head, text!("queued"));
    remark.detail.long = text!("queued behind entries");
    Some(remark)
}

/// Returns the bandwidth of a link if that makes it slow, and else its latency.
pub fn link_speed(world: &World, from: ServerId, to: ServerId) -> Text {
    let link = world.settings().of_link(from, to);
    match link.bandwidth {
        bytes if bytes == 0 || bytes == world.settings().all().bandwidth => duration(link.latency.start),
        bytes if bytes.is_multiple_of(1_000_000) => Text::verbatim(format!("{} MB/s", bytes / 1_000_000)),
        bytes @ 1_000.. => Text::verbatim(format!("{} KB/s", bytes / 1_000)),
        bytes => Text::verbatim(format!("{bytes} B/s")),
    }
}

/// Returns a variable of Figure 2 with its value. Its name is the same in each language.
pub fn variable(name: &str, value: Index) -> Text {
    Text::verbatim(format!("{name} {value}"))
}

pub fn next_index(next: Index) -> Text {
    variable("nextIndex", next)
}

/// Adds the `commitIndex` and `lastApplied` of each running server.
pub fn add_commit_indexes(world: &World, remarks: &mut Vec<Remark>) {
    for server in world.servers().iter().filter(|server| server.is_up()) {
        let head =
            Wording { long: variable("commitIndex", server.commit()), short: variable("commit", server.commit()) };
        let detail =
            Wording { long: variable("lastApplied", server.applied()), short: variable("applied", server.applied()) };
        remarks.push(Remark { server: server.id, topic: Topic::CommitIndex, head, detail, progress: None });
    }
}

/// Returns the followers whose `nextIndex` gets a label, and adds the remarks about their `matchIndex`.
pub fn next_indexes(world: &World, set: MechanismSet, remarks: &mut Vec<Remark>) -> Vec<(ServerId, Index)> {
    let mut labelled = Vec::new();
    let Some(leader) = world.leading() else { return labelled };
    let Some(view) = leader.view() else { return labelled };
    let is_subject = set.is_about(Mechanism::NextIndex);
    let is_safe = world.checker().violations().is_empty();

    for follower in view.followers {
        remarks.extend(miscounted(world, leader, follower));

        // Skip a follower that has not heard from the new leader yet, so that its row can still show its vote.
        let own_view = world.server(follower.server).and_then(Server::view);
        if !set.is_drawn && own_view.is_some_and(|own| own.term == leader.term() && own.leader.is_none()) {
            continue;
        }

        if is_subject {
            let mut remark =
                Remark::new(follower.server, Topic::MatchIndex, variable("match", follower.matched), Text::default());
            remark.head.long = variable("matchIndex", follower.matched);
            remarks.push(remark);
        }
        if is_subject || (is_safe && is_under_repair(world, leader, follower)) {
            labelled.push((follower.server, follower.next));
        }
    }
    labelled
}

/// Returns a remark if the leader counts a copy that does not exist, until that leads to a violation.
fn miscounted(world: &World, leader: &Server, progress: &Progress) -> Option<Remark> {
    let follower = world.server(progress.server).filter(|server| server.is_up() && server.term() <= leader.term())?;
    let at = leader.log().position(progress.matched).filter(|at| at.index > follower.log().base().index)?;
    if follower.log().holds(at) || !world.checker().violations().is_empty() {
        return None;
    }

    let fault = match follower.log().entry(at.index) {
        Some(_) => text!("differs at {index}", index = at.index),
        None => text!("lacks {entry}", entry = entry_name(at.index, leader.log().entry(at.index))),
    };
    Some(Remark::new(follower.id, Topic::Harm, fault, text!("but {leader} counts it", leader = leader.id)))
}

/// Returns true from a follower's first rejection until the leader learns of a match.
fn is_under_repair(world: &World, leader: &Server, progress: &Progress) -> bool {
    let Some(follower) = world.server(progress.server) else { return false };
    let is_reachable = follower.is_up() && !world.is_cut(leader.id, follower.id);
    if !is_reachable || follower.view().is_none_or(|view| view.leader != Some(leader.id)) {
        return false;
    }

    let log = follower.log();
    let previous = leader.log().position(progress.next.previous());
    let will_reject = previous.is_some_and(|at| at.index > log.base().index && !log.holds(at));
    // A new leader starts `nextIndex` after its inherited entries, so one that points into them has been lowered.
    let has_gone_back =
        progress.matched == Index(0) && leader.log().term(progress.next).is_some_and(|term| term < leader.term());

    // An empty log has nothing to repair.
    log.last_index() > Index(0) && matches!(progress.state, State::Probe { .. }) && (will_reject || has_gone_back)
}
