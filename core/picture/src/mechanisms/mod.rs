//! The mechanisms of Raft beyond roles and logs, read from a world: votes, quorums, disks, windows, sessions, leases
//! and violations. These modules know no position; `parts` draws them.

pub(crate) mod keywords;
mod set;
pub(crate) mod remark;
pub(crate) mod violation;
pub(crate) mod votes;
mod leadership;
pub(crate) mod quorums;
pub(crate) mod storage;
pub(crate) mod replication;
pub(crate) mod requests;
pub(crate) mod leases;

use alloc::vec::Vec;

use raft_core::{Index, ServerId};
use raft_sim_engine::world::World;
use raft_sim_engine::world::event_log::Record;
use raft_sim_scenario::text::Text;

use crate::moment::{RaftPart, ShownParts};
use crate::wording::{Length, Wording};
use remark::{Remark, Topic};
pub use set::{Mechanism, MechanismSet};
pub use votes::{LastingKey, lasting_key};

/// The most remarks under the caption of a printed panel.
const MAX_SUMMARY_REMARKS: usize = 3;

/// The state of the mechanisms that a picture shows.
#[derive(Clone, Debug, Default)]
pub(crate) struct Mechanisms {
    /// True if the key explains only "stored" and "committed".
    pub has_basic_key: bool,
    pub set: MechanismSet,
    /// True while the reader has an open question, which no verdict may answer. `hide_verdicts` sets it.
    pub is_asked: bool,
    /// The remarks, the most important one first. A row shows only its first one.
    pub remarks: Vec<Remark>,
    pub violation: Option<violation::Clash>,
    pub election: votes::Election,
    pub quorum: Option<quorums::Quorum>,
    /// True if the voters need rails now, for which `set` reserves no room. `hide_settled_voters` sets it.
    pub has_voter_change: bool,
    /// The servers at which a read waits, with the words for it.
    pub reads: Vec<(ServerId, Text)>,
    pub disks: Vec<storage::Disk>,
    pub snapshots: Vec<storage::SnapshotContent>,
    pub windows: Vec<replication::InFlight>,
    /// The followers whose `nextIndex` has a label.
    pub next_indexes: Vec<(ServerId, Index)>,
    pub retry: Option<requests::Retry>,
    pub calls: Vec<requests::CallProgress>,
    pub leases: Option<leases::Leases>,
}

impl Mechanisms {
    pub fn of(world: &World, records: &[Record], set: MechanismSet) -> Mechanisms {
        let set = set.known_in(world);
        let mut mechanisms = Mechanisms { set, ..Mechanisms::default() };

        // The order of these calls is the priority of their remarks.
        let remarks = &mut mechanisms.remarks;
        if set.has(Mechanism::Violations) {
            mechanisms.violation = violation::read(world, remarks);
        }
        if set.has(Mechanism::Votes) {
            mechanisms.election = votes::read(world, records, remarks);
        } else if set.is_drawn {
            votes::add_waiting_refusals(world, remarks);
        }
        leadership::add_remarks(world, records, set, remarks);
        if set.has(Mechanism::Sessions) {
            mechanisms.retry = requests::retry(world, set, remarks);
            requests::add_redirects(world, records, remarks);
        }
        if set.has(Mechanism::Reads) {
            mechanisms.reads = quorums::waiting_reads(world, remarks);
        }
        if set.has(Mechanism::Durability) {
            mechanisms.disks = storage::disks(world, remarks);
        }
        if set.has(Mechanism::Snapshots) {
            mechanisms.snapshots = storage::snapshots(world, set, remarks);
        }
        if set.has(Mechanism::Windows) {
            mechanisms.windows = replication::windows(world, remarks);
        }
        if set.has(Mechanism::CommitIndex) {
            replication::add_commit_indexes(world, remarks);
        }
        if set.has(Mechanism::NextIndex) {
            mechanisms.next_indexes = replication::next_indexes(world, set, remarks);
        }

        mechanisms.quorum = quorums::read(world, records, set);
        mechanisms.calls = requests::calls(world, set, mechanisms.retry.as_ref());
        mechanisms.leases = set.has(Mechanism::Leases).then(|| leases::read(world));
        mechanisms
    }

    pub fn next_index(&self, server: ServerId) -> Option<Index> {
        self.next_indexes.iter().find(|(id, _)| *id == server).map(|(_, next)| *next)
    }

    /// Leaves out the verdicts, and the plans of the leader, which tell what happens next.
    pub fn hide_verdicts(&mut self) {
        self.is_asked = true;
        self.violation = None;
        self.next_indexes.clear();
        self.remarks.retain(|remark| {
            !matches!(
                remark.topic,
                Topic::Harm | Topic::Request | Topic::Redirect | Topic::Snapshot | Topic::MatchIndex
            )
        });
    }

    /// Leaves out the words that only hidden parts would explain.
    pub fn keep_words_of(&mut self, parts: ShownParts) {
        for remark in &mut self.remarks {
            remark.head.keep_words_of(parts);
            remark.detail.keep_words_of(parts);
        }
        self.remarks.retain(|remark| !remark.head.long.is_empty());

        if let Some(quorum) = &mut self.quorum
            && quorum.verdict.long == crate::text::COMMITTED
            && !parts.has(RaftPart::Commits)
        {
            quorum.verdict = Wording::same("saved".into());
        }
        if !parts.has(RaftPart::Terms) {
            self.disks.iter_mut().for_each(storage::Disk::hide_state);
        }
        if !parts.has(RaftPart::EntryTerms) {
            self.snapshots.iter_mut().for_each(|snapshot| snapshot.shown_term = None);
        }
    }

    /// Returns the few facts that a printed panel, which has only logs, lists under its caption.
    pub fn summary(&self) -> Vec<Text> {
        let notable = self
            .remarks
            .iter()
            .filter(|remark| !matches!(remark.topic, Topic::MatchIndex | Topic::Request | Topic::Redirect));
        let quorum = self.quorum.iter().filter(|quorum| quorum.rails.len() > 1 || quorum.is_about_answers);

        let mut facts: Vec<_> = notable.take(MAX_SUMMARY_REMARKS).map(|remark| remark.in_words(Length::Long)).collect();
        facts.extend(quorum.flat_map(|quorum| quorum.in_words(self.is_asked)));
        facts.extend(self.leases.iter().flat_map(|leases| leases.in_words(self.is_asked)));
        facts
    }

    /// Returns each mechanism in words, without full stops.
    pub fn in_words(&self) -> Vec<Text> {
        let mut facts = Vec::new();
        facts.extend(self.violation.as_ref().map(violation::Clash::verdict));
        facts.extend(self.remarks.iter().map(|remark| remark.in_words(Length::Long)));
        facts.extend(self.election.in_words());
        facts.extend(self.quorum.iter().flat_map(|quorum| quorum.in_words(self.is_asked)));
        facts.extend(self.reads.iter().map(|(server, read)| text!("{read} waits at {server}", read, server)));
        facts.extend(self.disks.iter().map(storage::Disk::in_words));
        facts.extend(self.snapshots.iter().map(storage::SnapshotContent::in_words));
        facts.extend(self.windows.iter().map(replication::InFlight::in_words));
        facts.extend(self.next_indexes.iter().map(|(id, next)| remark::about(*id, replication::next_index(*next))));
        facts.extend(self.retry.iter().flat_map(requests::Retry::in_words));
        facts.extend(self.calls.iter().map(requests::CallProgress::in_words));
        facts.extend(self.leases.iter().flat_map(|leases| leases.in_words(self.is_asked)));
        facts
    }
}
