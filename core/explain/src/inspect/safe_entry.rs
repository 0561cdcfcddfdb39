//! The entries that are safe before any server knows it.
//!
//! By §5.3, an entry is committed once the leader that created it has stored it on a majority. The picture and the JSON
//! call it committed only when a leader has counted the copies, so a reason calls it *safe* in between. Copies from a
//! later leader do not count, which is the point of Figure 8.

use raft_core::{Membership, Note, Position, RoleName, ServerId};
use raft_sim_engine::world::node_host::Server;

use super::Inspector;
use crate::facts::copies::{holds, is_on_disk};
use crate::facts::tally;

impl Inspector<'_> {
    /// Returns true if every future leader is certain to have an entry that no server has committed yet.
    pub(super) fn is_safe(&self, entry: Position) -> bool {
        // A given log does not say in which term its server got the entry.
        let is_given = !self.initial_holders(entry).is_empty();
        if is_given || self.may_deviate() || !self.rivals(entry).is_empty() {
            return false;
        }

        let Some(members) = self.deciding_members(entry) else { return false };
        tally(self.world, members, &|voter| self.has_stored_in_own_term(voter, entry)).agreed
    }

    /// Returns the configuration of the entry's leader, or else the one under which that leader appended the entry.
    fn deciding_members(&self, entry: Position) -> Option<&Membership> {
        let holders = self.world.servers().iter().filter(|server| holds(self.world, server, entry));
        let mut views = holders.filter_map(Server::view).filter(|view| !view.members.voters.is_empty());

        let creator = views.clone().find(|view| view.role == RoleName::Leader && view.term == entry.term);
        creator.or_else(|| views.find(|view| view.members_index <= entry.index)).map(|view| view.members)
    }

    /// Returns true if a server's disk got an entry during the entry's term, and still has it. Disk writes complete in
    /// order, so a copy that arrived in that term was durable no later than any newer term.
    fn has_stored_in_own_term(&self, id: ServerId, entry: Position) -> bool {
        if !is_on_disk(self.world, id, entry) {
            return false;
        }
        // Terms never decrease, so this needs no record. Single writes have none under load.
        if self.world.server(id).is_some_and(|server| server.term() == entry.term) {
            return true;
        }

        let last_write = self.last_decision(id, &|note| match *note {
            Note::Stores { first, last } => (first..=last).contains(&entry.index),
            Note::AppendsCommand { at } | Note::AppendsNoop { at } | Note::ChangesMembers { at, .. } => at == entry,
            _ => false,
        });
        match last_write {
            Some((record_index, Note::Stores { .. })) => self.leader_term_at(record_index) == Some(entry.term),
            Some(_) => true,
            None => false,
        }
    }
}
