//! The reason why a committed entry is dashed in some logs. The picture fills an entry only when that server's own
//! commit index has reached it (§5.3).

use alloc::vec::Vec;

use raft_core::{Position, ServerId};
use raft_sim_engine::world::node_host::Server;
use raft_sim_scenario::text::Text;

use super::Inspector;
use super::obstacle::{Obstacle, both};
use crate::facts::copies::is_on_disk;
use crate::facts::links::hears;
use crate::narration::names;

/// The reason why a server does not know of a commit. A variant's server is the leader.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Unaware {
    Crashed,
    NoLeader,
    /// The leader does not know of the commit either.
    NewLeader(ServerId),
    PausedLeader(ServerId),
    Removed(ServerId),
    Fault(ServerId, Obstacle),
    NotToldYet,
}

impl Inspector<'_> {
    /// Returns the sentence about the dashed copies of a committed entry; empty if there are none.
    pub(super) fn dashed_copies(&self, entry: Position) -> Text {
        let is_dashed = |server: &&Server| {
            let is_in_log = server.log().entry(entry.index).is_some();
            is_in_log && is_on_disk(self.world, server.id, entry) && server.commit() < entry.index
        };

        let mut dashed = Vec::new();
        let mut groups: Vec<(Unaware, Vec<ServerId>)> = Vec::new();
        for server in self.world.servers().iter().filter(is_dashed) {
            dashed.push(server.id);
            let cause = self.unaware(server, entry);
            match groups.iter_mut().find(|(other, _)| *other == cause) {
                Some((_, servers)) => servers.push(server.id),
                None => groups.push((cause, Vec::from([server.id]))),
            }
        }

        let Some(cause) = groups.iter().map(|(cause, servers)| cause.clause(servers)).reduce(both) else {
            return Text::default();
        };
        text!("It is dashed on {servers}, where the commit is not known: {cause}.", servers = names(&dashed), cause)
    }

    fn unaware(&self, server: &Server, entry: Position) -> Unaware {
        if !server.is_up() {
            return Unaware::Crashed;
        }
        let Some(leading) = self.world.leading().filter(|leader| leader.term() >= entry.term) else {
            return Unaware::NoLeader;
        };

        let leader = leading.id;
        let is_follower =
            leading.view().is_some_and(|view| view.followers.iter().any(|follower| follower.server == server.id));
        if !leading.runs() {
            Unaware::PausedLeader(leader)
        } else if !is_follower && server.id != leader {
            Unaware::Removed(leader)
        } else if !hears(self.world, server.id, leader)
            && let Some(fault) = self.fault(leader, server.id)
        {
            Unaware::Fault(leader, fault)
        } else if leading.commit() >= entry.index {
            Unaware::NotToldYet
        } else if leading.log().term(leading.commit()) < Some(leading.term()) {
            Unaware::NewLeader(leader)
        } else {
            // This leader is outdated: one of a later term has committed the entry, and no longer leads.
            Unaware::NoLeader
        }
    }
}

impl Unaware {
    fn clause(self, ids: &[ServerId]) -> Text {
        let servers = names(ids);
        match self {
            Unaware::Crashed => text!("a crash has erased the commit index of {servers}", servers),
            Unaware::NoLeader => text!("there is no current leader to announce it"),
            Unaware::NewLeader(leader) => {
                text!("the leader {leader} must first commit an entry of its own term", leader)
            }
            Unaware::PausedLeader(leader) => text!("the leader {leader} is paused", leader),
            Unaware::Removed(leader) => {
                text!("the leader {leader} no longer has {servers} in its cluster", leader, servers)
            }
            Unaware::Fault(leader, fault) => fault.clause(leader, ids),
            Unaware::NotToldYet => text!("a follower learns of a commit only from a later message of the leader"),
        }
    }
}
