//! The safety properties of Raft (Figure 3), checked from outside the servers.
//!
//! The checker has history variables that no server has: the leader of each term, the entries that leaders created, and
//! the committed entries. The cost of a check does not grow with the log. The checker is part of the world, so time
//! travel also rewinds it.
//!
//! In Multi-Paxos, an entry gets a new term from each new leader. Its entries are therefore compared by index and
//! command, and Leader Append-Only and Log Matching do not apply.
//!
//! To bound its memory, the checker *forgets* the entries that no log and no message has any more: the prefix that all
//! servers have compacted, and each *gap* between the log of a server that is far behind and the other logs.
//!
//! Log indexes and serial numbers count from 1, and their *offsets* in the checker's lists from 0.

mod history;
mod overwritten;

use alloc::sync::Arc;
use alloc::vec::Vec;
use core::ops::Range;

use raft_core::compact::SortedMap;
use raft_core::{
    Chunked, Entry, Envelope, Index, Log, Membership, Payload, Position, ServerId, Term, Time, clone_by_field,
};
use raft_sim_scenario::protocol::Protocol;

use self::history::History;
use self::overwritten::LogEnds;
use super::lemmas::{BrokenLemma, Lemmas};
use super::read_freshness::Freshness;
use crate::world::kv_store::{ClientId, Request};
use crate::world::proposals::AttemptId;
pub use raft_sim_scenario::property::SafetyProperty;

/// A violation of a safety property: two conflicting facts.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Violation {
    /// The time at which it was found.
    pub at: Time,
    /// The two conflicting facts.
    pub clash: Conflict,
}

/// Two conflicting facts.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Conflict {
    /// Two leaders of one term.
    TwoLeaders {
        /// The term that both have led.
        term: Term,
        /// The first leader.
        first: ServerId,
        /// The second leader.
        second: ServerId,
    },
    /// A leader changed its own log.
    LeaderRewrites {
        /// The leader.
        leader: ServerId,
        /// The first index that it changed.
        from: Index,
    },
    /// Two different entries with the same index and term, or one entry with two different predecessors.
    LogsDisagree {
        /// The index and the term.
        at: Position,
        /// The server that stored the second entry.
        server: ServerId,
    },
    /// A leader lacks an entry that was committed in an earlier term.
    LeaderLacks {
        /// The leader.
        leader: ServerId,
        /// Its term.
        term: Term,
        /// The entry that it lacks.
        entry: Position,
        /// The term in which the entry was committed.
        committed_in: Term,
    },
    /// Two servers have different state machines at the same index.
    StatesDiffer {
        /// The last index of the snapshot that shows the difference.
        index: Index,
        /// The server that stored this snapshot.
        server: ServerId,
    },
    /// A request took effect at two indexes of the log.
    DoneTwice {
        /// The client.
        client: ClientId,
        /// The number of its request.
        serial: u64,
        /// The server that applied it the second time.
        server: ServerId,
        /// The index at which it took effect first.
        first: Index,
        /// The index at which it took effect again.
        second: Index,
    },
    /// Two servers applied different entries at one index.
    AppliedDifferently {
        /// The index of both entries.
        index: Index,
        /// The server that applied the second entry.
        server: ServerId,
        /// The term of the entry that was applied first.
        first: Term,
        /// The term of the entry that was applied second.
        second: Term,
    },
    /// A server answered a read without a write that a client knew before the request.
    StaleRead {
        /// The server.
        server: ServerId,
        /// The client that read.
        client: ClientId,
        /// The last index that the server had applied.
        applied: Index,
        /// The index of the missing write.
        missed: Index,
    },
}

impl Violation {
    /// Returns the violated safety property.
    pub fn property(&self) -> SafetyProperty {
        match self.clash {
            Conflict::TwoLeaders { .. } => SafetyProperty::ElectionSafety,
            Conflict::LeaderRewrites { .. } => SafetyProperty::LeaderAppendOnly,
            Conflict::LogsDisagree { .. } => SafetyProperty::LogMatching,
            Conflict::LeaderLacks { .. } => SafetyProperty::LeaderCompleteness,
            Conflict::DoneTwice { .. } => SafetyProperty::ExactlyOnce,
            Conflict::StaleRead { .. } => SafetyProperty::ReadFreshness,
            Conflict::StatesDiffer { .. } | Conflict::AppliedDifferently { .. } => SafetyProperty::StateMachineSafety,
        }
    }
}

/// The number of latest elections that are stored with the winner's log.
const KEPT_ELECTIONS: usize = 16;

/// The number of latest snapshots that are stored for comparison.
const KEPT_IMAGES: usize = 64;

/// The maximum number of stored violations of each property. The first one matters most.
const KEPT_VIOLATIONS: usize = 32;

/// The index of a request that has not taken effect.
const NOT_APPLIED: Index = Index(0);

/// The history variables.
#[derive(PartialEq, Eq, Hash, Debug, Default)]
pub struct Checker {
    protocol: Protocol,
    /// The leaders in the order of their terms. Lists and not trees: they are short, and every copy of the world copies
    /// them.
    leaders: Vec<(Term, ServerId)>,
    elections: Vec<Arc<ElectedLeader>>,
    /// For each index, the entries that leaders created, with the terms of their predecessors.
    created: History<EntriesAtIndex>,
    /// For each index, the entry that was applied first.
    committed: History<CommittedEntry>,
    /// The index after the highest gap; 0 without a gap.
    gaps_end: Index,
    /// For each last index of a snapshot, the digest of the first *image* (encoded state machine) stored for it.
    images: SortedMap<Index, u64>,
    /// For each client in order, the index at which each serial number took effect first, or [`NOT_APPLIED`].
    request_indexes: Vec<(ClientId, Chunked<Index>)>,
    /// Rarely changes, so copies of the world share it.
    fresh: Arc<Freshness>,
    /// Changes only with terms, votes and configurations.
    lemmas: Arc<Lemmas>,
    violations: Vec<Violation>,
    log_ends: Vec<LogEnds>,
}

clone_by_field!(Checker {
    protocol,
    leaders,
    elections,
    created,
    committed,
    gaps_end,
    images,
    request_indexes,
    fresh,
    lemmas,
    violations,
    log_ends
});

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
struct ElectedLeader {
    term: Term,
    leader: ServerId,
    log: Log,
}

/// The entries that were created at one index. There is nearly always one, which needs no memory of its own.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
struct EntriesAtIndex {
    first: Option<CreatedEntry>,
    more: Vec<CreatedEntry>,
}

impl EntriesAtIndex {
    fn iter(&self) -> impl Iterator<Item = &CreatedEntry> {
        self.first.iter().chain(&self.more)
    }

    fn add(&mut self, created: CreatedEntry) {
        match &self.first {
            None => self.first = Some(created),
            Some(_) => self.more.push(created),
        }
    }
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
struct CreatedEntry {
    term: Term,
    previous: Term,
    payload: Payload,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
struct CommittedEntry {
    entry: Entry,
    committed_in: Term,
}

impl Checker {
    /// Returns the checker for the properties of a protocol.
    pub(crate) fn of(protocol: Protocol) -> Checker {
        Checker { protocol, ..Checker::default() }
    }

    fn is_paxos(&self) -> bool {
        self.protocol == Protocol::MultiPaxos
    }

    /// Returns true if two copies of one entry can have these terms.
    fn terms_agree(&self, first: Term, second: Term) -> bool {
        first == second || self.is_paxos()
    }

    /// Returns the violations so far, in order.
    pub fn violations(&self) -> &[Violation] {
        &self.violations
    }

    /// Removes and returns the violations so far. The checker then has room for further ones, and can find the same
    /// ones again.
    pub fn take_violations(&mut self) -> Vec<Violation> {
        core::mem::take(&mut self.violations)
    }

    /// Returns the lemmas that were broken so far, in order. A broken lemma alone is not a violation.
    pub fn broken_lemmas(&self) -> &[BrokenLemma] {
        self.lemmas.broken_lemmas()
    }

    /// Returns the highest index that any server has committed.
    pub fn committed(&self) -> Index {
        Index(self.committed.end() as u64)
    }

    /// Returns the term of the committed entry at an index, even if no server has the entry any more.
    pub fn committed_term(&self, index: Index) -> Option<Term> {
        self.committed_at(index).map(|committed| committed.entry.term)
    }

    /// Returns the committed entry at an index, even if no server has the entry any more.
    pub fn committed_entry(&self, index: Index) -> Option<&Entry> {
        self.committed_at(index).map(|committed| &committed.entry)
    }

    /// Returns the content of an entry that a leader has created, even if no server has the entry any more.
    pub fn created_payload(&self, at: Position) -> Option<&Payload> {
        self.created_at(at).map(|created| &created.payload)
    }

    fn created_at(&self, at: Position) -> Option<&CreatedEntry> {
        self.created.at(offset_of(at.index.0)?)?.iter().find(|created| created.term == at.term)
    }

    /// Returns the index at which a client's request took effect first.
    pub fn first_applied(&self, client: ClientId, serial: u64) -> Option<Index> {
        let (_, first_indexes) = self.request_indexes.iter().find(|(other, _)| *other == client)?;
        first_indexes.at(offset_of(serial)?).copied().filter(|index| *index != NOT_APPLIED)
    }

    /// Records the new leader of a term, and checks Election Safety and Leader Completeness.
    pub fn elected(&mut self, now: Time, term: Term, leader: ServerId, log: &Log) {
        match self.leaders.binary_search_by_key(&term, |(term, _)| *term) {
            Ok(position) => {
                let (_, first) = self.leaders[position];
                if first != leader {
                    self.violate(now, Conflict::TwoLeaders { term, first, second: leader });
                }
            }
            Err(position) => self.leaders.insert(position, (term, leader)),
        }

        if self.is_paxos() {
            self.check_all_commits(now, term, leader, log);
        } else {
            self.check_newest_commit(now, term, leader, log);
        }

        // A leader has voted for itself, which no message shows.
        Arc::make_mut(&mut self.lemmas).record_vote(now, leader, term, leader);

        if self.elections.len() == KEPT_ELECTIONS {
            self.elections.remove(0);
        }
        self.elections.push(Arc::new(ElectedLeader { term, leader, log: log.clone() }));
    }

    /// Checks only the newest entry that was committed before `term`. Log Matching extends the result to earlier ones.
    fn check_newest_commit(&mut self, now: Time, term: Term, leader: ServerId, log: &Log) {
        let mut index = self.committed();
        while let Some(committed) = self.committed_at(index)
            && committed.committed_in >= term
        {
            index = index.previous();
        }

        // A leader has the entries that its snapshot replaced. The check of its state machine covers them.
        if index < log.base().index {
            return;
        }

        let Some(committed) = self.committed_at(index) else { return };
        let entry = Position { term: committed.entry.term, index };
        if !log.holds(entry) {
            self.violate(now, Conflict::LeaderLacks { leader, term, entry, committed_in: committed.committed_in });
        }
    }

    /// Checks each committed entry after the leader's snapshot.
    fn check_all_commits(&mut self, now: Time, term: Term, leader: ServerId, log: &Log) {
        for index in Index::all(log.base().index.next()..=self.committed()) {
            let Some(committed) = self.committed_at(index) else { continue };
            let committed_in = committed.committed_in;
            if committed_in < term && lacks_command(log, index, &committed.entry.payload) {
                let entry = Position { term: committed.entry.term, index };
                return self.violate(now, Conflict::LeaderLacks { leader, term, entry, committed_in });
            }
        }
    }

    fn committed_at(&self, index: Index) -> Option<&CommittedEntry> {
        self.committed.at(offset_of(index.0)?)
    }

    /// Records that a leader changed existing entries of its log.
    pub(crate) fn rewritten(&mut self, now: Time, leader: ServerId, from: Index) {
        self.violate(now, Conflict::LeaderRewrites { leader, from });
    }

    /// Records that a server stored an entry after one of the term `previous`, and checks Log Matching.
    pub fn stored(&mut self, now: Time, server: ServerId, at: Position, previous: Term, payload: &Payload) {
        let Some(offset) = offset_of(at.index.0) else { return };
        while self.created.end() <= offset {
            self.created.push(EntriesAtIndex::default());
        }

        // Log Matching does not hold in Multi-Paxos, so there each distinct command is only recorded.
        let is_same = |created: &&CreatedEntry| {
            if self.is_paxos() { created.payload == *payload } else { created.term == at.term }
        };
        match self.created.at(offset).and_then(|entries| entries.iter().find(is_same)) {
            Some(_) if self.is_paxos() => {}
            Some(created) if created.previous == previous && created.payload == *payload => {}
            Some(_) => self.violate(now, Conflict::LogsDisagree { at, server }),
            None => {
                if let Some(entries) = self.created.at_mut(offset) {
                    entries.add(CreatedEntry { term: at.term, previous, payload: payload.clone() });
                }
            }
        }
    }

    /// Records that a server applied an entry. The first server that applies it shows that it is committed.
    pub fn applied(&mut self, now: Time, server: ServerId, term: Term, index: Index, entry: &Entry) {
        match self.committed_at(index) {
            Some(CommittedEntry { entry: first, .. }) => {
                let is_same = first.payload == entry.payload && self.terms_agree(first.term, entry.term);
                if !is_same {
                    let first = first.term;
                    self.violate(now, Conflict::AppliedDifferently { index, server, first, second: entry.term });
                }
            }
            // The committed entry is forgotten, or precedes the start of the checker, so nothing can be compared.
            None if index <= self.committed() => {}
            None => {
                self.committed.push(CommittedEntry { entry: entry.clone(), committed_in: term });
                self.check_later_leaders(now, term, Position { term: entry.term, index }, &entry.payload);
            }
        }
    }

    /// An old leader can commit an entry after the election of a newer leader. The newer leader must have the entry,
    /// too.
    fn check_later_leaders(&mut self, now: Time, committed_in: Term, entry: Position, payload: &Payload) {
        let lacks_entry = |log: &Log| self.lacks(log, entry, payload);
        let lacking = self.elections.iter().find(|election| election.term > committed_in && lacks_entry(&election.log));
        if let Some(election) = lacking {
            let conflict = Conflict::LeaderLacks { leader: election.leader, term: election.term, entry, committed_in };
            self.violate(now, conflict);
        }
    }

    /// Returns true if a log has another entry at this index, or ends before it.
    fn lacks(&self, log: &Log, entry: Position, payload: &Payload) -> bool {
        if self.is_paxos() {
            lacks_command(log, entry.index, payload)
        } else {
            entry.index >= log.base().index && !log.holds(entry)
        }
    }

    /// Returns the highest index up to `limit` at which a log has the committed entry. An unknown entry counts as equal.
    pub(crate) fn last_committed_in(&self, log: &Log, limit: Index) -> Index {
        let mut index = log.last_index().min(limit);
        while let Some(entry) = self.committed_entry(index)
            && self.lacks(log, Position { term: entry.term, index }, &entry.payload)
        {
            index = index.previous();
        }
        index
    }

    /// Records that a server applied a request as new, and not as a retry. A write may take effect at one index only.
    pub(crate) fn record_execution(&mut self, now: Time, server: ServerId, index: Index, request: &Request) {
        let Some(client) = request.client else { return };
        let Some(offset) = offset_of(request.serial) else { return };
        let first = self.record_first_application(client, offset, index);
        if first == index || request.operation.is_read() {
            return;
        }

        // Every server would report the same duplicate, so only the first violation of each client is stored.
        let is_reported = self
            .violations
            .iter()
            .any(|violation| matches!(violation.clash, Conflict::DoneTwice { client: other, .. } if other == client));
        if !is_reported {
            self.violate(now, Conflict::DoneTwice { client, serial: request.serial, server, first, second: index });
        }
    }

    /// Returns the index at which a client's request took effect first. If there is none yet, it becomes `index`.
    fn record_first_application(&mut self, client: ClientId, offset: usize, index: Index) -> Index {
        let position = match self.request_indexes.binary_search_by_key(&client, |(client, _)| *client) {
            Ok(position) => position,
            Err(position) => {
                self.request_indexes.insert(position, (client, Chunked::default()));
                position
            }
        };
        let (_, first_indexes) = &mut self.request_indexes[position];
        while first_indexes.len() <= offset {
            first_indexes.push(NOT_APPLIED);
        }

        // Reading comes first, because `at_mut` copies a chunk that is shared with a copy of the world.
        if let Some(&first) = first_indexes.at(offset)
            && first != NOT_APPLIED
        {
            return first;
        }
        if let Some(first) = first_indexes.at_mut(offset) {
            *first = index;
        }
        index
    }

    /// Records a server's snapshot. It must end with a committed entry, and equal all other snapshots that end there.
    pub(crate) fn record_snapshot(&mut self, now: Time, server: ServerId, last: Position, digest: u64) {
        let first_digest = *self.images.get_or_insert_with(last.index, || digest);
        let is_committed = match self.committed_at(last.index) {
            Some(committed) => self.terms_agree(committed.entry.term, last.term),
            // An unknown entry is uncommitted or forgotten. A delayed snapshot can end in a gap, and was checked when
            // its sender stored it. The forgotten prefix needs no such exception: every server has a later snapshot.
            None => last.index < self.gaps_end,
        };
        if first_digest != digest || !is_committed {
            self.violate(now, Conflict::StatesDiffer { index: last.index, server });
        }

        if self.images.len() > KEPT_IMAGES {
            self.images.pop_first();
        }
    }

    /// Records a message between servers.
    pub(crate) fn record_message(&mut self, now: Time, envelope: &Envelope) {
        if !self.lemmas.knows(envelope) {
            Arc::make_mut(&mut self.lemmas).record_message(now, envelope);
        }
    }

    /// Records that the commit index of a running server decreases.
    pub(crate) fn record_commit_decrease(&mut self, now: Time, server: ServerId, from: Index, to: Index) {
        Arc::make_mut(&mut self.lemmas).record_commit_decrease(now, server, from, to);
    }

    /// Checks a newly committed configuration against the previous one, or against `start`. Call it before
    /// [`Checker::applied`] gets the entry, after which the index is no longer new.
    pub(crate) fn reconfigured(&mut self, now: Time, index: Index, start: &Membership, members: &Membership) {
        if index > self.committed() {
            Arc::make_mut(&mut self.lemmas).reconfigured(now, index, start, members);
        }
    }

    /// Returns the checks of reads.
    pub(crate) fn fresh(&mut self) -> &mut Freshness {
        Arc::make_mut(&mut self.fresh)
    }

    /// Checks the answer of a server to a client's read, given the last index that the server has applied.
    pub(crate) fn read(&mut self, now: Time, server: ServerId, applied: Index, attempt: AttemptId, key: &Arc<str>) {
        if let Some(missed) = self.fresh().check_answer(attempt, key, applied) {
            self.violate(now, Conflict::StaleRead { server, client: attempt.client, applied, missed });
        }
    }

    /// Returns the highest index that any server has stored.
    pub fn stored_up_to(&self) -> Index {
        Index(self.created.end() as u64)
    }

    /// Starts the checker in the middle of a run: all entries up to this index count as committed, with unknown
    /// content.
    pub fn begin_after(&mut self, last: Index) {
        let offset = usize::try_from(last.0).unwrap_or(usize::MAX);
        if self.committed.end() == 0 {
            self.committed = History::starting_at(offset);
        }
        if self.created.end() == 0 {
            self.created = History::starting_at(offset);
        }
    }

    /// Removes the data before an index. All disks have a snapshot of it, so no server can store or apply these entries
    /// again.
    pub(crate) fn forget(&mut self, before: Index) {
        self.forget_range(Index(0)..before);
    }

    pub(crate) fn forget_gap(&mut self, gap: Range<Index>) {
        self.gaps_end = self.gaps_end.max(gap.end);
        self.forget_range(gap);
    }

    fn forget_range(&mut self, range: Range<Index>) {
        let offset = |index: Index| offset_of(index.0).unwrap_or(0);
        self.created.forget(offset(range.start)..offset(range.end));
        self.committed.forget(offset(range.start)..offset(range.end));
    }

    /// Returns the offsets of the latest entries, of which none is forgotten.
    pub(crate) fn latest_entries(&self) -> Range<usize> {
        self.created.complete_from()..self.created.end()
    }

    fn violate(&mut self, at: Time, clash: Conflict) {
        let violation = Violation { at, clash };
        let mut alike = self.violations.iter().filter(|known| known.property() == violation.property());
        if alike.clone().count() < KEPT_VIOLATIONS && !alike.any(|known| known.clash == violation.clash) {
            self.violations.push(violation);
        }
    }
}

/// Returns the offset of a log index or a serial number.
fn offset_of(number: u64) -> Option<usize> {
    usize::try_from(number).ok()?.checked_sub(1)
}

/// Returns true if a log has another command at an index after its snapshot, or none.
fn lacks_command(log: &Log, index: Index, payload: &Payload) -> bool {
    index > log.base().index && log.entry(index).is_none_or(|entry| entry.payload != *payload)
}

#[cfg(test)]
mod tests;
