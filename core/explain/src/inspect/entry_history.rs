//! The records about one entry.
//!
//! Most records name only an index, at which logs can have different entries. So this file follows the entry from log
//! to log: a follower stores it exactly if it stores that index for a leader that has it.

use alloc::vec::Vec;

use raft_core::{NotYet, Note, Position, ServerId, Time};
use raft_sim_engine::world::event_log::What;
use raft_sim_engine::world::kv_store::ClientId;

use super::Inspector;

impl Inspector<'_> {
    /// Returns the places of the records about an entry, in order.
    pub(super) fn events_of_entry(&self, entry: Position) -> Vec<usize> {
        let index = entry.index;
        let is_committed = self.committed_at(index) == Some(entry);
        let decision = if is_committed { Some(entry) } else { self.ruled_out_by(entry) };
        let decision = decision.and_then(|committed| self.commit_of(committed));
        let start = self.creation_of(entry);
        let mut client = start.and_then(|place| self.waiting_client(entry, self.records[place].at));
        let mut holders = self.initial_holders(entry);
        // The terms whose leaders have the entry.
        let mut terms = Vec::from([entry.term]);
        let mut informed = Vec::from_iter(self.starts.iter().filter(|it| it.commit >= index).map(|it| it.server));
        let mut places = Vec::new();
        for (place, record) in self.records.iter().enumerate().skip(start.unwrap_or(0)) {
            if let What::Decided(
                server,
                Note::Commits { index: known, .. } | Note::InstallsSnapshot { last: Position { index: known, .. }, .. },
            ) = record.what
                && known >= index
            {
                set_membership(&mut informed, server, true);
            }
            let is_about_it = match record.what {
                _ if Some(place) == decision => true,
                What::Decided(server, Note::Leads { term, .. }) => {
                    terms.extend(holders.contains(&server).then_some(term));
                    false
                }
                What::Decided(server, Note::Stores { first, last }) if (first..=last).contains(&index) => {
                    let is_it = self.trigger(place).is_some_and(|request| terms.contains(&request.gist.term()));
                    set_membership(&mut holders, server, is_it);
                    is_it
                }
                What::Decided(server, Note::Truncates { from, last, .. }) if (from.index..=last).contains(&index) => {
                    set_membership(&mut holders, server, false) || from == entry
                }
                What::Decided(server, Note::InstallsSnapshot { last, kept: false }) => {
                    let has_it = is_committed && last.index >= index;
                    set_membership(&mut holders, server, has_it) != has_it
                }
                What::LostEntries { server, first, .. } if first <= index => {
                    set_membership(&mut holders, server, false)
                }
                What::Wiped(server) => set_membership(&mut holders, server, false),
                What::Decided(server, Note::LearnsCommit { index: commit }) if is_committed && commit >= index => {
                    holders.contains(&server) && !set_membership(&mut informed, server, true)
                }
                What::Decided(_, Note::NotCommitted { at, why: NotYet::OldTerm { .. } }) => at == entry,
                What::Asks { client: id, .. } => client == Some(id),
                What::Ended { client: id, .. } => client.take_if(|it| *it == id).is_some(),
                _ => appended(&record.what).filter(|(_, at)| at.index == index).is_some_and(|(leader, at)| {
                    // A leader that appends another entry here has lost this one in a crash.
                    terms.retain(|term| at == entry || *term != at.term);
                    set_membership(&mut holders, leader, at == entry);
                    at == entry
                }),
            };
            if is_about_it {
                places.push(place);
            }
        }
        places
    }

    pub(super) fn creation_of(&self, entry: Position) -> Option<usize> {
        self.last(&|what| appended(what).is_some_and(|(_, at)| at == entry))
    }

    /// Returns the servers whose logs have an entry at the start of the scenario.
    pub(super) fn initial_holders(&self, entry: Position) -> Vec<ServerId> {
        let offset = (entry.index.0 as usize).wrapping_sub(1);
        let starts = self.starts.iter().filter(|it| it.log.get(offset).is_some_and(|(term, _)| *term == entry.term));
        starts.map(|start| start.server).collect()
    }

    /// Returns the place of the first commit of a committed entry; `None` if the records may lack it.
    pub(super) fn commit_of(&self, entry: Position) -> Option<usize> {
        let is_given = self.has_all_records && !self.initial_holders(entry).is_empty();
        let start = self.creation_of(entry).or(is_given.then_some(0))?;
        if self.is_given_as_committed(entry.index) {
            return None;
        }
        let place = (start..self.records.len()).find(|place| match &self.records[*place].what {
            What::Decided(_, Note::Commits { index, .. }) => *index >= entry.index,
            // Commits under load have no records, so the next recorded one may be a later one.
            What::Changed(line) => line.starts_with("set load"),
            _ => false,
        })?;
        matches!(self.records[place].what, What::Decided(..)).then_some(place)
    }

    /// Returns the client of an entry, unless it had given up before the entry was appended.
    fn waiting_client(&self, entry: Position, appended: Time) -> Option<ClientId> {
        let request = self.request_in(entry)?;
        let mut calls = self.world.client(request.client?)?.calls(request.serial);
        let waits =
            calls.any(|it| it.invoked <= appended && it.result.as_ref().is_none_or(|(end, _)| *end >= appended));
        if waits { request.client } else { None }
    }
}

/// Returns the leader and the entry if an event creates one.
fn appended(what: &What) -> Option<(ServerId, Position)> {
    match *what {
        What::Decided(
            leader,
            Note::AppendsCommand { at } | Note::AppendsNoop { at } | Note::ChangesMembers { at, .. },
        ) => Some((leader, at)),
        _ => None,
    }
}

/// Adds a server to a set or removes it, and returns true if it was in the set before.
fn set_membership(servers: &mut Vec<ServerId>, server: ServerId, is_member: bool) -> bool {
    let was_member = servers.contains(&server);
    servers.retain(|other| *other != server);
    servers.extend(is_member.then_some(server));
    was_member
}
