//! The records about one entry.
//!
//! Most records name only an index, at which logs can have different entries. So this file follows the entry from log
//! to log: a follower stores it exactly if it stores that index for a leader that has it.

use alloc::vec::Vec;

use raft_core::{NotYet, Note, Position, ServerId, Term, Time};
use raft_sim_engine::world::event_log::What;
use raft_sim_engine::world::kv_store::ClientId;
use raft_sim_scenario::Change;

use super::Inspector;

impl Inspector<'_> {
    /// Returns the indexes of the records about an entry, in order.
    pub(super) fn events_of_entry(&self, entry: Position) -> Vec<usize> {
        let creation = self.creations_of(entry).next();
        if creation.is_none() && !self.has_existed(entry) && self.initial_holders(entry).is_empty() {
            return Vec::new();
        }

        // The commit of the entry settles its fate, or else the commit of one that rules it out.
        let is_committed = self.committed_at(entry.index) == Some(entry);
        let winner = if is_committed { Some(entry) } else { self.ruled_out_by(entry) };
        let deciding_commit = winner.and_then(|winner| self.commit_of(winner));

        let mut tracker = Tracker {
            entry,
            is_committed,
            has_recorded_commit: is_committed && deciding_commit.is_some(),
            holders: self.initial_holders(entry),
            leader_terms: Vec::from([entry.term]),
            informed: self
                .starts
                .iter()
                .filter(|start| start.commit >= entry.index)
                .map(|start| start.server)
                .collect(),
            client: creation.and_then(|creation| self.waiting_client(entry, self.records[creation].at)),
        };

        let mut found = Vec::new();
        for record_index in creation.unwrap_or(0)..self.records.len() {
            let concerns_entry = tracker.advance(self, record_index);
            if concerns_entry || Some(record_index) == deciding_commit {
                found.push(record_index);
            }
        }
        found
    }

    /// Returns the index of the record in which a leader appends an entry.
    pub(super) fn creation_of(&self, entry: Position) -> Option<usize> {
        self.last_record(&|what| appended(what).is_some_and(|(_, at)| at == entry))
    }

    /// Returns all such records. There are several if a term has had two leaders, or a crash has undone an append.
    pub(super) fn creations_of(&self, entry: Position) -> impl Iterator<Item = usize> {
        (0..self.records.len())
            .filter(move |index| appended(&self.records[*index].what).is_some_and(|(_, at)| at == entry))
    }

    /// Returns the servers whose logs have an entry at the start of the scenario.
    pub(super) fn initial_holders(&self, entry: Position) -> Vec<ServerId> {
        // Logs start at index 1. Index 0 wraps around to an offset that no log has.
        let offset = (entry.index.0 as usize).wrapping_sub(1);
        let starts =
            self.starts.iter().filter(|start| start.log.get(offset).is_some_and(|(term, _)| *term == entry.term));
        starts.map(|start| start.server).collect()
    }

    /// Returns the index of the record that first commits a committed entry; `None` if the records may lack it.
    pub(super) fn commit_of(&self, entry: Position) -> Option<usize> {
        let is_given = self.has_all_records && !self.initial_holders(entry).is_empty();
        let start = self.creation_of(entry).or(is_given.then_some(0))?;
        if self.is_given_as_committed(entry.index) {
            return None;
        }

        let record_index =
            (start..self.records.len()).find(|record_index| match &self.records[*record_index].what {
                What::Decided(_, Note::Commits { index, .. }) => *index >= entry.index,
                // Commits under load have no records, so the next recorded one may be a later one.
                What::Changed(set) => matches!(set.change, Change::Load(_)),
                _ => false,
            })?;
        matches!(self.records[record_index].what, What::Decided(..)).then_some(record_index)
    }

    /// Returns the one of these records that stores the copy whose acknowledgement has completed an entry's majority.
    pub(super) fn deciding_copy(&self, entry: Position, record_indexes: &[usize]) -> Option<usize> {
        if self.committed_at(entry.index) != Some(entry) {
            return None;
        }

        let follower = self.trigger(self.commit_of(entry)?)?.from.server()?;
        record_indexes.iter().copied().rfind(|record_index| {
            matches!(self.records[*record_index].what, What::Decided(server, Note::Stores { .. }) if server == follower)
        })
    }

    /// Returns the term of the leader whose message has caused a follower's decision.
    pub(super) fn leader_term_at(&self, record_index: usize) -> Option<Term> {
        if let Some(request) = self.trigger(record_index) {
            return Some(request.gist.term());
        }

        // The records of `older_history.rs` have no arrivals.
        let follower = self.records[record_index].what.subject()?.server()?;
        self.records[..record_index].iter().rev().find_map(|record| match record.what {
            What::Decided(server, Note::Follows { term, .. }) if server == follower => Some(term),
            _ => None,
        })
    }

    /// Returns the client of an entry, unless it had given up before the entry was appended.
    fn waiting_client(&self, entry: Position, appended: Time) -> Option<ClientId> {
        let request = self.request_in(entry)?;
        let mut calls = self.world.client(request.client?)?.calls(request.serial);
        let waits =
            calls.any(|call| call.invoked <= appended && call.result.as_ref().is_none_or(|(end, _)| *end >= appended));
        if waits { request.client } else { None }
    }
}

/// The whereabouts of an entry while the records are read in order.
struct Tracker {
    entry: Position,
    /// True if the entry is committed at the inspected moment.
    is_committed: bool,
    /// True if the records have its first commit, so that any later one is a repetition.
    has_recorded_commit: bool,
    /// The servers that have the entry.
    holders: Vec<ServerId>,
    /// The terms whose leaders have the entry: its own, and each term that a holder has won since.
    leader_terms: Vec<Term>,
    /// The servers that have learned that its index is committed.
    informed: Vec<ServerId>,
    /// The client that still waits for the entry.
    client: Option<ClientId>,
}

impl Tracker {
    /// Applies the next record, and returns true if it belongs to the entry's history.
    fn advance(&mut self, inspector: &Inspector<'_>, record_index: usize) -> bool {
        let what = &inspector.records[record_index].what;
        let index = self.entry.index;
        if let Some((leader, new_entry)) = appended(what) {
            return self.apply_append(leader, new_entry);
        }

        match *what {
            What::Decided(server, Note::Stores { first, last }) if (first..=last).contains(&index) => {
                let term = inspector.leader_term_at(record_index);
                let is_copy = term.is_some_and(|term| self.leader_terms.contains(&term));
                set_membership(&mut self.holders, server, is_copy);
                is_copy
            }
            What::Decided(server, ref note) => self.apply_decision(server, note),
            What::LostEntries { server, first, .. } if first <= index => remove(&mut self.holders, server),
            What::Wiped(server) => remove(&mut self.holders, server),
            What::Asks { client, .. } => self.client == Some(client),
            What::Ended { client, .. } if self.client == Some(client) => {
                self.client = None;
                true
            }
            _ => false,
        }
    }

    fn apply_append(&mut self, leader: ServerId, new_entry: Position) -> bool {
        if new_entry == self.entry {
            insert(&mut self.holders, leader);
        } else if new_entry.index == self.entry.index {
            // A leader that appends another entry here has lost this one in a crash.
            self.leader_terms.retain(|term| *term != new_entry.term);
            remove(&mut self.holders, leader);
        }
        new_entry == self.entry
    }

    fn apply_decision(&mut self, server: ServerId, note: &Note) -> bool {
        let index = self.entry.index;
        let was_holder = self.holders.contains(&server);

        match *note {
            Note::Leads { term, .. } if was_holder => {
                self.leader_terms.push(term);
                false
            }
            Note::Truncates { from, last, .. } if (from.index..=last).contains(&index) => {
                remove(&mut self.holders, server);
                was_holder || from == self.entry
            }
            Note::InstallsSnapshot { last, kept: keeps_log } => {
                let covers_index = last.index >= index;
                if covers_index {
                    insert(&mut self.informed, server);
                }

                let is_holder = if keeps_log { was_holder } else { self.is_committed && covers_index };
                set_membership(&mut self.holders, server, is_holder);
                is_holder != was_holder
            }
            // A new leader that nobody has told of the commit finds it out by committing the entry again.
            Note::Commits { index: commit, .. } if commit >= index => {
                let is_news = insert(&mut self.informed, server);
                is_news && was_holder && self.has_recorded_commit
            }
            // Only the first time that a holder learns of the commit is news.
            Note::LearnsCommit { index: commit } if self.is_committed && was_holder && commit >= index => {
                insert(&mut self.informed, server)
            }
            Note::NotCommitted { at, why: NotYet::OldTerm { .. } } => at == self.entry,
            _ => false,
        }
    }
}

/// Returns the leader and the entry if an event creates one.
pub(super) fn appended(what: &What) -> Option<(ServerId, Position)> {
    match *what {
        What::Decided(
            leader,
            Note::AppendsCommand { at } | Note::AppendsNoop { at } | Note::ChangesMembers { at, .. },
        ) => Some((leader, at)),
        _ => None,
    }
}

/// Adds a server to a set, and returns true if it is new there.
fn insert(servers: &mut Vec<ServerId>, server: ServerId) -> bool {
    let is_new = !servers.contains(&server);
    if is_new {
        servers.push(server);
    }
    is_new
}

/// Removes a server from a set, and returns true if it was there.
fn remove(servers: &mut Vec<ServerId>, server: ServerId) -> bool {
    let was_member = servers.contains(&server);
    servers.retain(|other| *other != server);
    was_member
}

fn set_membership(servers: &mut Vec<ServerId>, server: ServerId, is_member: bool) {
    if is_member {
        insert(servers, server);
    } else {
        remove(servers, server);
    }
}
