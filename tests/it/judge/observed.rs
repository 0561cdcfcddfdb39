//! The judge's own measurements of a long run. They come from the servers' states, and not from the engine's metrics.

use std::collections::BTreeMap;
use std::ops::Range;

use raft_core::{Index, RoleName, ServerId, Term, Time};
use raft_sim::world::World;
use raft_sim::world::kv_store::Request;
use raft_sim::world::node_host::Server;

/// The times of a run's commits and elections, and of each server's latest changes.
#[derive(Default)]
pub struct Observed {
    /// The highest commit index that a server has had.
    committed: Index,
    load_commits: Vec<Time>,
    elections: Vec<Time>,
    servers: BTreeMap<ServerId, ServerHistory>,
}

/// A server's state, and the times at which its parts last changed.
#[derive(Default)]
pub struct ServerHistory {
    role: Option<(RoleName, Term)>,
    last: Index,
    commit: Index,
    /// It has won an election or lost its leadership.
    pub leadership_changed: Time,
    pub log_changed: Time,
    pub commit_changed: Time,
    /// The time since which it has had entries beyond its commit index.
    pub uncommitted_since: Option<Time>,
}

impl Observed {
    /// Adds the world after an event or an action.
    pub fn add(&mut self, world: &World) {
        for server in world.servers() {
            let history = self.servers.entry(server.id).or_default();
            let role = server.view().map(|view| (view.role, view.term));
            if role != history.role && matches!(role, Some((RoleName::Candidate, _))) {
                self.elections.push(world.now());
            }
            history.update(server, role, world.now());
            for index in Index::all(self.committed.next()..=server.commit()) {
                let entry = server.log().entry(index).or(world.checker().committed_entry(index));
                let is_of_load = |request: Request| request.client.is_none() && &**request.operation.key() == "load";
                if entry.and_then(Request::of_entry).is_some_and(is_of_load) {
                    self.load_commits.push(world.now());
                }
                self.committed = index;
            }
        }
    }

    pub fn server(&self, id: ServerId) -> Option<&ServerHistory> {
        self.servers.get(&id)
    }

    /// Returns the number of the load's writes that were committed in a span of time.
    pub fn load_commits(&self, span: Range<Time>) -> u64 {
        count_within(&self.load_commits, span)
    }

    /// Returns the number of elections that were started in a span of time.
    pub fn elections(&self, span: Range<Time>) -> u64 {
        count_within(&self.elections, span)
    }
}

impl ServerHistory {
    fn update(&mut self, server: &Server, role: Option<(RoleName, Term)>, now: Time) {
        let leadership = |role: Option<(RoleName, Term)>| role.filter(|(name, _)| *name == RoleName::Leader);
        if leadership(role) != leadership(self.role) {
            self.leadership_changed = now;
        }
        if server.log().last_index() != self.last {
            self.log_changed = now;
        }
        if server.commit() != self.commit {
            self.commit_changed = now;
        }
        self.role = role;
        self.last = server.log().last_index();
        self.commit = server.commit();
        self.uncommitted_since = (self.last > self.commit).then(|| self.uncommitted_since.unwrap_or(now));
    }
}

fn count_within(times: &[Time], span: Range<Time>) -> u64 {
    (times.partition_point(|at| *at < span.end) - times.partition_point(|at| *at < span.start)) as u64
}
