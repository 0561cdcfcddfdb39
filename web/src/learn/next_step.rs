//! The sentence under the picture, and the next deed. The deeds lead through a write, a crash and a wall, and then to
//! the course.
//!
//! A sentence follows from the present moment alone, and those of the start have at most 15 words.

use raft_core::{Index, Membership, Payload, RoleName, ServerId};
use raft_sim_engine::world::World;
use raft_sim_engine::world::client::Verdict;
use raft_sim_engine::world::kv_store::{Operation, Request};
use raft_sim_engine::world::node_host::{Condition, Server};
use raft_sim_picture::moment::members;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Action, Who, text};

use crate::scene::partition;
use crate::state::progress::Tried;
use crate::text::common;

/// The number of entries at the end of a log in which the write of a client is looked for.
const LATEST_ENTRIES: usize = 64;

/// The action of the button under the sentence.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Deed {
    /// Write a value.
    Write,
    /// Crash the leader.
    CrashLeader,
    /// Restart a server.
    Restart(ServerId),
    /// Partition the network, with the leader in a minority.
    Wall,
    /// Heal the network.
    Heal,
    /// Start the course.
    Course,
    /// Open the share dialog.
    Share,
}

/// The present situation, and what to do next.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Hint {
    /// The situation.
    pub says: Text,
    /// The next deed.
    pub deed: Deed,
    /// False while the deed is impossible, or would cut short what the reader is watching.
    pub is_due: bool,
    /// True if nothing is wrong or under way. Only then can the sentence depend on what the reader has tried.
    pub is_quiet: bool,
}

/// Returns the hint for a moment.
pub fn hint(world: &World, tried: Tried) -> Hint {
    let cluster = Cluster::of(world);
    let deed = cluster.next_deed(tried);
    let now = |deed, says| Hint { says, deed, is_due: true, is_quiet: false };
    let wait = |says| Hint { is_due: false, ..now(deed, says) };
    if !cluster.is_majority(|id| cluster.is_up(id)) {
        let voters = cluster.members.all_voters();
        let up = voters.iter().filter(|id| cluster.is_up(**id)).count();
        let says = text!("Only {up} of {all} servers are up: too few to elect a leader.", up, all = voters.len());
        return match cluster.down {
            Some(server) => now(Deed::Restart(server), says),
            None => wait(says),
        };
    }
    if !world.ids().any(|id| cluster.reaches_majority(id)) {
        return now(Deed::Heal, "No server reaches a majority, so no new write can be committed.".into());
    }
    let Some(leader) = world.leading() else { return wait(cluster.election()) };
    if let Some((says, is_over)) = cluster.trouble(leader) {
        return if is_over { now(Deed::Heal, says) } else { wait(says) };
    }
    if cluster.members.is_joint() {
        let (old, new) = (common::list(&cluster.members.outgoing), common::list(&cluster.members.voters));
        let says = text!(
            "Joint consensus: a decision needs a majority of the old servers ({old}) and a majority of the new servers ({new}).",
            old,
            new
        );
        return now(deed, says);
    }
    if let Some(says) = cluster.open_write(leader) {
        return wait(says);
    }
    let is_quiet = cluster.down.is_none() && !cluster.has_cuts;
    // Until a new leader has committed an entry of its term, its value can be older than the latest committed one.
    let (log, term) = (leader.log(), leader.term());
    if deed != Deed::Wall && log.last().term == term && log.term(leader.commit()) != Some(term) {
        let says = text!("{leader} has won the election of term {term}.", leader = leader.id, term);
        // The reader first sees that the value has survived the crash.
        return Hint { says, deed, is_due: !matches!(deed, Deed::Restart(_)), is_quiet };
    }
    let subject = cluster.down.filter(|_| !cluster.has_cuts).map_or(deed, Deed::Restart);
    Hint { is_quiet, ..now(deed, cluster.calm(leader, subject)) }
}

/// The facts of a moment that several sentences need.
struct Cluster<'w> {
    world: &'w World,
    members: Membership,
    /// The first server that is down.
    down: Option<ServerId>,
    has_cuts: bool,
}

impl Cluster<'_> {
    fn of(world: &World) -> Cluster<'_> {
        let members = members(world).cloned();
        Cluster {
            world,
            members: members.unwrap_or_else(|| Membership::of(world.ids())),
            down: world.servers().iter().find(|server| server.condition() == Condition::Down).map(|server| server.id),
            has_cuts: world.ids().any(|from| world.ids().any(|to| world.is_cut(from, to))),
        }
    }

    fn next_deed(&self, tried: Tried) -> Deed {
        match self.down {
            _ if self.has_cuts => Deed::Heal,
            _ if !tried.write => Deed::Write,
            Some(server) => Deed::Restart(server),
            None if !tried.crash => Deed::CrashLeader,
            None if !tried.wall && self.world.servers().len() > 2 => Deed::Wall,
            None if !tried.course => Deed::Course,
            None => Deed::Share,
        }
    }

    /// Describes a moment without a leader.
    fn election(&self) -> Text {
        match (self.candidates().next(), self.down) {
            (Some(candidate), Some(server)) => {
                text!("{server} has crashed. {candidate} asks for votes.", server, candidate = candidate.id)
            }
            (Some(candidate), None) => text!("{candidate} asks for votes to become leader.", candidate = candidate.id),
            (None, Some(server)) => {
                text!("{server} has crashed, and no server leads. Whose timer runs out first?", server)
            }
            (None, None) => "No server leads. Whose timer runs out first?".into(),
        }
    }

    /// Describes what keeps the newest leader from being the only one. The flag is true if only healing ends this.
    fn trouble(&self, leader: &Server) -> Option<(Text, bool)> {
        let (term, leader, is_paused) = (leader.term(), leader.id, leader.condition() == Condition::Paused);
        if is_paused {
            return Some((text!("The leader {leader} is paused, so it sends no heartbeats.", leader), false));
        }
        // A candidate of the leader's own term has lost, and hears of it in a moment.
        if let Some(rival) = self.candidates().find(|rival| rival.term() > term) {
            let says =
                text!("{rival} has not heard {leader}, and asks for votes in a new term.", rival = rival.id, leader);
            return Some((says, !self.reaches_majority(rival.id) && self.has_cuts));
        }
        if !self.reaches_majority(leader) {
            return Some((text!("{leader} reaches no majority, so it cannot commit a new write.", leader), false));
        }
        let old = self.world.servers().iter().find(|old| old.is_up() && old.leads() && old.term() < term)?.id;
        Some(match self.reaches_majority(old) {
            true => (text!("{old} steps down when it hears of the newer term of {leader}.", old, leader), false),
            false => {
                (text!("{old} and {leader} both lead, but only the newer one reaches a majority.", old, leader), true)
            }
        })
    }

    /// Describes the write for which a client waits.
    fn open_write(&self, leader: &Server) -> Option<Text> {
        let (client, call) = self.world.clients().iter().find_map(|client| {
            let call = client.last_call().filter(|call| call.result.is_none())?;
            matches!(call.operation, Operation::Set { .. }).then_some((client.id, call))
        })?;
        let is_it = |index: &u64| match leader.log().entry(Index(*index)).map(|entry| &entry.payload) {
            Some(Payload::Command(command)) => {
                Request::decode(command).is_some_and(|own| (own.client, own.serial) == (Some(client), call.serial))
            }
            _ => false,
        };
        let index = (1..=leader.log().last_index().0).rev().take(LATEST_ENTRIES).find(is_it);
        // A majority alone does not commit an entry of an older term: Figure 8.
        let is_old = index.is_some_and(|index| leader.log().term(Index(index)) < Some(leader.term()));
        let (write, commit, leader) = (Text::verbatim(&call.operation), leader.commit().0, leader.id);
        Some(match index {
            None => text!("{client} wants to write {write}, and needs the leader {leader}.", client, write, leader),
            Some(index) if index > commit && is_old => {
                text!("{leader} has {write} from an older term. {client} waits for its commit.", leader, write, client)
            }
            Some(index) if index > commit => {
                text!(
                    "{leader} has stored {write}. {client} waits until a majority has confirmed it.",
                    leader,
                    write,
                    client
                )
            }
            Some(_) => text!("{write} is committed. {client} still waits for the answer.", write, client),
        })
    }

    /// Describes a cluster that works, in a way that leads to the deed.
    fn calm(&self, leader: &Server, deed: Deed) -> Text {
        let id = leader.id;
        let said = match deed {
            Deed::Write => None,
            Deed::CrashLeader => self.saved(leader),
            Deed::Restart(server) => Some(match leader.store().and_then(|store| store.value("x")) {
                Some(value) => {
                    let write = Text::verbatim(["x=", value].concat());
                    text!("{server} is down, but the leader {leader} still has {write}.", server, leader = id, write)
                }
                None => {
                    text!("{server} is down, but the leader {leader} still reaches a majority.", server, leader = id)
                }
            }),
            Deed::Heal => Some(text!("Links are cut, but the leader {leader} still reaches a majority.", leader = id)),
            Deed::Wall => Some("What if the network splits? Build a wall, or draw a line through the cluster.".into()),
            Deed::Course => Some("A majority decides, so a minority may fail. The course shows why.".into()),
            Deed::Share => Some("Click any server or message for details.".into()),
        };
        said.unwrap_or_else(|| text!("{leader} leads: every write goes through it.", leader = id))
    }

    /// Describes the latest write of a client, if it has succeeded and the leader has its value.
    fn saved(&self, leader: &Server) -> Option<Text> {
        self.world.clients().iter().find_map(|client| {
            let call = client.last_call().filter(|call| matches!(call.result, Some((_, Verdict::Ok(_)))))?;
            let Operation::Set { key, value } = &call.operation else { return None };
            let (client, write) = (client.id, Text::verbatim(&call.operation));
            (leader.store()?.value(key)? == &**value).then(|| {
                text!(
                    "{client} hears “saved”. Does {write} survive a crash of {leader}?",
                    client,
                    write,
                    leader = leader.id
                )
            })
        })
    }

    fn candidates(&self) -> impl Iterator<Item = &Server> {
        let stands = |server: &&Server| server.view().is_some_and(|view| view.role == RoleName::Candidate);
        self.world.servers().iter().filter(|server| server.is_up()).filter(stands)
    }

    fn is_up(&self, id: ServerId) -> bool {
        self.world.server(id).is_some_and(Server::is_up)
    }

    /// Returns true if a server is up, and exchanges messages with a majority of servers that are up.
    fn reaches_majority(&self, id: ServerId) -> bool {
        let is_near = |other| self.is_up(other) && !self.world.is_cut(id, other) && !self.world.is_cut(other, id);
        self.is_up(id) && self.is_majority(is_near)
    }

    fn is_majority(&self, counts: impl Fn(ServerId) -> bool) -> bool {
        let has = |voters: &[ServerId]| 2 * voters.iter().filter(|id| counts(**id)).count() > voters.len();
        has(&self.members.voters) && (!self.members.is_joint() || has(&self.members.outgoing))
    }
}

/// Returns the action of [`Deed::Wall`].
pub fn wall(world: &World) -> Action {
    let servers: Vec<ServerId> = world.ids().collect();
    let minority = partition::minority(world.leader(), &servers);
    let side = |is_minority| {
        servers.iter().filter(|id| minority.contains(id) == is_minority).map(|id| Who::Server(*id)).collect()
    };
    Action::Partition(vec![side(true), side(false)])
}

#[cfg(test)]
mod tests;
