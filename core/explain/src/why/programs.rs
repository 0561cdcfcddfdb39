//! The reasons about the entries of a user's program. It reports neither its commit index nor what its leader knows of
//! the followers, so these reasons have only the applied entries, the reported logs and the network.

use alloc::vec::Vec;

use raft_core::{Index, Position, ServerId};
use raft_sim_engine::world::client::Client;
use raft_sim_engine::world::kv_store::Request;
use raft_sim_engine::world::network::Place;
use raft_sim_engine::world::node_host::Server;
use raft_sim_engine::world::outside::Reportable;

use super::commit::{TO_FOLLOWER, TO_LEADER};
use super::fact::{Counted, Fact, Reason};
use super::goal::entry_at_index;
use super::past::Past;
use crate::facts::reports::{can_count_copies, is_committed};

impl Past<'_> {
    /// Returns the reasons why the entry at an index is not committed, or the evidence that it is.
    pub(super) fn not_committed_by_programs(&self, index: Index) -> Vec<Reason> {
        let entry = entry_at_index(self.world, index);
        let appliers = self.world.servers().iter().filter(|server| server.applied() >= index);
        let mut reasons: Vec<Reason> = match is_committed(self.world, entry) {
            Some(true) => return self.reported_copies(entry).into_iter().chain(appliers.map(applied)).collect(),
            None => [Fact::CommitUnreported(index).alone()].into(),
            Some(false) => Vec::new(),
        };

        let longest = self.world.servers().iter().map(|server| server.log().last()).max_by_key(|last| last.index);
        let longest = longest.unwrap_or_default();
        if longest.index < index && !self.world.omits(Reportable::Log) {
            return [Fact::NoEntry { index, last: longest }.alone()].into();
        }

        let leader = self.world.leading();
        if leader.is_none() && !self.world.omits(Reportable::Role) {
            reasons.push(Fact::NobodyLeads.alone());
        }
        reasons.extend(self.reported_copies(entry));
        reasons.extend(leader.map_or_else(|| self.no_leader(), |leader| self.obstacles_of_leader(leader, entry)));
        reasons
    }

    /// Returns what stands between a leader and the commit of an entry.
    fn obstacles_of_leader(&self, leader: &Server, entry: Position) -> Vec<Reason> {
        let mut reasons = Vec::from_iter(self.outage(leader));
        let has_entry = leader.log().holds(entry);
        if !has_entry && leader.log().last_index() < entry.index && !self.world.omits(Reportable::Log) {
            reasons.push(self.log_ends(leader, entry.index));
            reasons.extend(self.leads(leader));
            return reasons;
        }
        if has_entry {
            reasons.extend(self.old_term(leader, entry.index));
        }
        reasons.push(applied(leader));

        let others = self.world.latest_members().all_voters().into_iter().filter(|voter| *voter != leader.id);
        for follower in others.filter_map(|voter| self.world.server(voter)) {
            reasons.extend(self.obstacles_between(leader.id, follower));
        }
        reasons
    }

    /// Returns the reasons why a server has not applied the entry at an index, or the evidence that it has.
    pub(super) fn not_applied(&self, server: &Server, index: Index) -> Vec<Reason> {
        let mut reasons = Vec::from_iter(self.outage(server));
        if server.is_up() {
            reasons.push(applied(server));
        }
        if server.applied() >= index {
            return reasons;
        }

        // A server can know of a commit for which it has nothing to apply.
        let mut entries = self.world.servers().iter().filter_map(|other| other.log().entry(index));
        if server.is_up() && !entries.any(|entry| Request::of_entry(entry).is_some()) {
            reasons.insert(0, Fact::KnowledgeUnreported { server: server.id, index }.alone());
        }
        if self.world.committed() < index {
            reasons.extend(self.not_committed_by_programs(index));
            return reasons;
        }

        if server.log().last_index() < index && !self.world.omits(Reportable::Log) {
            reasons.push(self.log_ends(server, index));
        }
        match self.world.leading() {
            Some(leader) if leader.id != server.id => reasons.extend(self.obstacles_between(leader.id, server)),
            Some(leader) => reasons.extend(self.leads(leader)),
            None => reasons.extend(self.no_leader()),
        }
        reasons
    }

    /// Returns the reasons why a program has not applied its entry for a client's current operation, if its reported
    /// log has one.
    pub(super) fn pending_command(&self, client: &Client, server: &Server) -> Option<Vec<Reason>> {
        let is_request =
            |index: &Index| server.log().entry(*index).is_some_and(|it| Request::is_in(it, client.id, client.serial));
        let applied = server.applied();
        let index = Index::all(applied.next()..=server.log().last_index()).find(is_request)?;

        let mut reasons = Vec::from([Fact::WaitsForEntry { server: server.id, index, applied }.alone()]);
        let own = server.log().position(index)?;
        if own == entry_at_index(self.world, index) {
            reasons.extend(self.not_committed_by_programs(index));
        } else {
            reasons.extend(self.world.leading().and_then(|leader| self.leads(leader)));
        }
        Some(reasons)
    }

    fn reported_copies(&self, entry: Position) -> Vec<Reason> {
        if !can_count_copies(self.world) {
            return Vec::new();
        }

        let stores = |server: &Server| server.log().holds(entry) || server.log().base().index > entry.index;
        let has_copy = |id| self.world.server(id).is_some_and(stores);
        self.counts(self.world.latest_members(), Counted::Copies(entry.index), has_copy)
    }

    fn obstacles_between(&self, leader: ServerId, follower: &Server) -> Vec<Reason> {
        let mut reasons = Vec::from_iter(self.outage(follower));
        reasons.extend(self.cut(leader, follower.id));
        reasons.extend(self.cut(follower.id, leader));
        reasons.extend(self.flights(Place::Server(follower.id), Place::Server(leader), &TO_LEADER));
        reasons.extend(self.flights(Place::Server(leader), Place::Server(follower.id), &TO_FOLLOWER));
        reasons.extend(self.pending_disk_write(follower));
        reasons
    }
}

fn applied(server: &Server) -> Reason {
    Fact::Applied { server: server.id, applied: server.applied() }.alone()
}
