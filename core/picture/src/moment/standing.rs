//! The facts of the cluster about an entry: its copies, and whether it is committed.

use alloc::vec::Vec;

use raft_core::{Entry, Index, Membership, Payload, Position, RuleSet, ServerId, Tally, Term};
use raft_sim_scenario::Protocol;
use raft_sim_scenario::rule::RuleTable;

use super::{Moment, RaftPart, ServerState};

/// The state of an entry in the cluster.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Standing {
    /// Too few voters store it.
    Few,
    /// Too few voters store it, and its term is over, so more copies alone do not commit it (§5.4.2).
    FewOfOldTerm,
    /// Too few voters store it, and it conflicts with the committed log, so no further copy helps.
    InConflict,
    /// Enough voters store it, but a server without it can still win an election, as in Figure 8 (c).
    Replaceable,
    /// Enough voters store it, and no server has committed it yet. The logs do not show whether it is committed in the
    /// sense of the paper, because they do not show in which term each server stored it.
    OnMajority,
    /// The changed rules of the run need no more copies, although these are no majority.
    Enough,
    /// A server has committed it.
    Committed,
}

/// A count of voters. Joint consensus counts two sets (§6).
#[derive(Clone, Copy, Debug)]
pub(crate) struct Counted {
    /// The voters; in joint consensus the new ones.
    pub voters: Tally,
    /// The old voters in joint consensus.
    pub old: Option<Tally>,
    /// True if they are enough.
    pub agreed: bool,
}

impl Counted {
    /// Counts the voters that agree on something.
    pub fn of(members: &Membership, rules: &RuleTable, agrees: &dyn Fn(ServerId) -> bool) -> Counted {
        let count = |set: &[ServerId]| {
            let have = set.iter().filter(|id| agrees(**id)).count();
            let need = rules.majority(set.len());
            Tally { have, need, of: set.len(), agreed: have >= need }
        };

        let voters = count(&members.voters);
        let old = members.is_joint().then(|| count(&members.outgoing));
        let agreed = old.map_or(voters.agreed, |old| rules.joint_agreement(voters.agreed, old.agreed));
        Counted { voters, old, agreed }
    }
}

/// Returns true if a majority agrees by the rules of the paper, whatever those of the run are.
fn is_majority(members: &Membership, agrees: &dyn Fn(ServerId) -> bool) -> bool {
    Counted::of(members, &RuleTable::PAPER, agrees).agreed
}

/// The number of latest committed entries among which a lost one is looked for.
const SEARCHED_ENTRIES: u64 = 64;

impl Moment<'_> {
    /// Returns true if two entries at one index are the same. In Multi-Paxos, each leader gives an entry a new term.
    fn is_same(&self, one: &Entry, other: &Entry) -> bool {
        let is_hole = one.term == Term(0) || other.term == Term(0);
        let terms_may_differ = self.protocol == Protocol::MultiPaxos && !is_hole;
        one.payload == other.payload && (one.term == other.term || terms_may_differ)
    }

    /// Returns true if a server has committed this entry.
    pub(crate) fn is_committed(&self, index: Index, entry: &Entry) -> bool {
        let committed = self.history.and_then(|history| history.committed_entry(index));
        committed.is_some_and(|committed| self.is_same(committed, entry))
    }

    /// Returns true if a server has an entry in its log, or as a committed one in its snapshot.
    pub(crate) fn has(&self, server: &ServerState<'_>, index: Index, entry: &Entry) -> bool {
        match server.entry(index.0) {
            Some(own) => self.is_same(own, entry),
            None => server.log.is_some_and(|log| log.base().index >= index) && self.is_committed(index, entry),
        }
    }

    /// Returns the number of voters that have an entry on their disks, and its state.
    pub(crate) fn standing(&self, members: &Membership, index: Index, entry: &Entry) -> (Counted, Standing) {
        let is_committed = self.is_committed(index, entry);
        // Multi-Paxos, too, commits only with a majority of copies that have one term.
        let has = |server: &ServerState<'_>| {
            if is_committed { self.has(server, index, entry) } else { server.entry(index.0) == Some(entry) }
        };
        let stores = |id| self.server(id).is_some_and(|server| server.durable >= index && has(server));
        let copies = Counted::of(members, self.rules.unwrap_or(&RuleTable::PAPER), &stores);

        let standing = if is_committed {
            Standing::Committed
        } else if !copies.agreed && self.conflicts_with_commit(Position { term: entry.term, index }) {
            Standing::InConflict
        } else if !copies.agreed {
            let is_of_old_term = self.parts.has(RaftPart::Commits) && self.is_over(entry.term);
            if is_of_old_term { Standing::FewOfOldTerm } else { Standing::Few }
        } else if !is_majority(members, &stores) {
            Standing::Enough
        } else if self.protocol == Protocol::Raft && self.can_elect_without(members, index, entry) {
            Standing::Replaceable
        } else {
            Standing::OnMajority
        };
        (copies, standing)
    }

    /// Returns true if a voter lacks an entry, but its log is up to date enough for a majority of votes (§5.4.1).
    fn can_elect_without(&self, members: &Membership, index: Index, entry: &Entry) -> bool {
        self.servers.iter().any(|rival| {
            let would_vote = |id| self.server(id).is_some_and(|voter| voter.last() <= rival.last());
            members.votes(rival.id) && rival.entry(index.0) != Some(entry) && is_majority(members, &would_vote)
        })
    }

    /// Returns true if a later term has begun, and no server leads this one any more.
    fn is_over(&self, term: Term) -> bool {
        self.servers.iter().any(|server| server.term > term)
            && !self.servers.iter().any(|server| server.term == term && server.leads())
    }

    /// Returns true if the logs surely have the property Log Matching, and so terms that never decrease.
    pub(crate) fn has_matching_logs(&self) -> bool {
        self.protocol == Protocol::Raft && self.history.is_none_or(|history| history.violations().is_empty())
    }

    /// Returns true if no server has the committed entry at an index any more.
    pub(crate) fn is_lost(&self, index: Index) -> bool {
        let Some(entry) = self.history.and_then(|history| history.committed_entry(index)) else { return false };
        self.servers.iter().all(|server| server.log.is_some() && !self.has(server, index, entry))
    }

    /// Returns the writes of clients among the [lost](Moment::lost) entries.
    pub(crate) fn lost_writes(&self) -> Vec<(Position, &Entry)> {
        self.lost().filter(|(_, entry)| matches!(entry.payload, Payload::Command(_)) && !self.is_drawn(entry)).collect()
    }

    /// Returns true if the loss reaches further back than [`Moment::lost`] looks.
    pub(crate) fn may_have_lost_more(&self) -> bool {
        let last_skipped = self.history.map_or(0, |history| history.committed().0).saturating_sub(SEARCHED_ENTRIES);
        self.is_lost(Index(last_skipped))
    }

    /// Returns the latest committed entries that no server has any more, the first one first.
    pub(crate) fn lost(&self) -> impl Iterator<Item = (Position, &Entry)> {
        let last = self.history.map_or(0, |history| history.committed().0);
        // By Log Matching, a log with the last committed entry has all others.
        let is_nothing_lost = self.has_matching_logs() && !self.is_lost(Index(last));
        let last_skipped = if is_nothing_lost { last } else { last.saturating_sub(SEARCHED_ENTRIES) };

        (last_skipped + 1..last + 1).map(Index).filter(|index| self.is_lost(*index)).filter_map(|index| {
            let entry = self.history?.committed_entry(index)?;
            Some((Position { term: entry.term, index }, entry))
        })
    }
}
