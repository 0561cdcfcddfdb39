//! The servers and clients that enter a run after its start. Until then they do not exist, so they change no earlier
//! event and no earlier digest.

use alloc::sync::Arc;
use alloc::vec::Vec;

use raft_core::{Durable, Index, ServerId};
use raft_sim_scenario::{Action, MAX_SERVERS};

use super::actions::ActError;
use super::client::Client;
use super::event_log::Trace;
use super::kv_store::ClientId;
use super::node_host::Server;
use crate::world::World;

impl World {
    /// Returns the servers that an action starts. Programs run from the start, so they have no newcomers.
    pub(crate) fn newcomers(&self, action: &Action) -> Result<Vec<ServerId>, ActError> {
        let mut newcomers = action.joining_servers();
        newcomers.retain(|id| self.server(*id).is_none());

        let room = if self.has_programs() { 0 } else { MAX_SERVERS.saturating_sub(self.servers.len()) };
        if newcomers.len() > room {
            return Err(ActError::NoServer(newcomers[room]));
        }
        Ok(newcomers)
    }

    /// Starts a server with an empty disk. During a partition, it is on the side of the server `near`.
    pub(crate) fn start_newcomer(&mut self, id: ServerId, near: ServerId, trace: &mut Trace) {
        for other in self.behind_partition(near) {
            self.network.cuts.extend(&[(id, other), (other, id)]);
        }

        // These three lists are in the order of the servers' IDs.
        let position = self.servers.partition_point(|server| server.id < id);
        self.servers.insert(position, Server::not_started(id));
        self.metrics.add_server(position, id);
        self.progress.learned.insert(position, self.now);

        self.boot(id, Durable::default(), Index(0), trace);
    }

    /// Returns the servers that have no path to a server, in either direction.
    fn behind_partition(&self, server: ServerId) -> Vec<ServerId> {
        let mut unreached: Vec<ServerId> = self.ids().filter(|id| *id != server).collect();
        let mut to_visit = Vec::from([server]);
        while let Some(from) = to_visit.pop() {
            let (cut_off, reached): (_, Vec<_>) =
                unreached.iter().partition(|to| self.is_cut(from, **to) && self.is_cut(**to, from));
            unreached = cut_off;
            to_visit.extend(reached);
        }
        unreached
    }

    /// Adds idle clients until there are `count`. An idle client has no effect on a run.
    pub(crate) fn add_clients(&mut self, count: u32) {
        for number in self.clients.len() as u32 + 1..=count {
            Arc::make_mut(&mut self.clients).push(Client::new(ClientId(number)));
        }
    }
}
