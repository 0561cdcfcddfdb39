//! A follower accepts entries (*phase 2*): each index on its own, also after a gap, and without deleting any other.
//!
//! Unlike in Raft, a matching entry says nothing about earlier ones. The follower therefore tracks `matched`, the end
//! of the gapless prefix that is known to have the leader's commands, and acknowledges and commits only that prefix.
//!
//! Unless a bug replaces them, `rules.continues` holds if `previous` is within that prefix, and `rules.keeps_until`
//! keeps the whole log.

use raft_core::{Entries, Entry, Index, Message, Note as Common, Payload, Position, ServerId, Sink, Term};

use crate::node::Node;
use crate::note::Note;
use crate::role::Role;
use crate::rules::Rules;
use crate::step::Outbox;

/// The content of a log at an index for which its server has accepted nothing yet.
pub const HOLE: Entry = Entry { term: Term(0), payload: Payload::Noop };

/// The fields of an AppendEntries message.
pub(crate) struct AcceptRequest {
    pub(crate) previous: Position,
    pub(crate) entries: Entries,
    pub(crate) commit: Index,
    pub(crate) round: u64,
}

impl AcceptRequest {
    fn last_index(&self) -> Index {
        Index(self.previous.index.0 + self.entries.len() as u64)
    }

    /// Returns the entry for an index of the log.
    fn entry(&self, index: Index) -> Option<&Entry> {
        let offset = index.0.checked_sub(self.previous.index.next().0)?;
        self.entries.get(offset as usize)
    }
}

impl Node {
    /// Accepts the entries of the leader of this term, and returns the reply.
    pub(crate) fn accept_entries(
        &mut self,
        leader: ServerId,
        request: &AcceptRequest,
        rules: &Rules,
        out: &mut Outbox,
    ) -> Option<Message> {
        let AcceptRequest { previous, commit, round, .. } = *request;
        let matched_before = self.follow(leader, out)?;
        let mut matched = self.matches_until(matched_before);
        let continues_prefix = (rules.continues)(previous, self.log().term(previous.index), matched);

        self.store_entries(request, rules, out);
        if continues_prefix {
            matched = self.matches_until(matched.max(request.last_index()));
        }
        self.role = Role::Follower { leader: Some(leader), matched };

        let index = commit.min(matched);
        self.commit_to(index, Common::LearnsCommit { index }, out);

        if continues_prefix {
            return Some(Message::AppendAccepted { matched, round });
        }
        out.decide(Note::Misses { leader, first: matched.next() });
        // The entries are stored all the same. In Paxos, this reply asks for the gap after `last`.
        Some(Message::AppendRefused { previous: previous.index, last: matched, hint: previous, round })
    }

    /// Follows the leader of this term, and returns the index up to which both logs are known to match. Returns `None`
    /// if this server uses the term itself, which only a broken rule allows.
    pub(crate) fn follow(&mut self, leader: ServerId, out: &mut Outbox) -> Option<Index> {
        let Role::Follower { leader: known, matched } = self.role else { return None };
        if known != Some(leader) {
            out.note(|| Common::Follows { leader, term: self.term() });
        }

        self.role = Role::Follower { leader: Some(leader), matched };
        self.arm_election(out);
        Some(matched)
    }

    /// Extends the matching part of the log: the leader has all committed entries, and all entries of its own term.
    fn matches_until(&self, matched: Index) -> Index {
        let mut matched = matched.max(self.commit);
        while self.log().term(matched.next()) == Some(self.term()) {
            matched = matched.next();
        }
        matched
    }

    /// Writes entries over those with the same indexes.
    fn store_entries(&mut self, request: &AcceptRequest, rules: &Rules, out: &mut Outbox) {
        let log = self.log();
        let first = request.previous.index.max(log.base().index).next();
        let last = request.last_index();
        let first_new = Index::all(first..=last).find(|index| log.entry(*index) != request.entry(*index));
        let Some(first_new) = first_new else { return };
        self.note_new_entries(request, first_new, out);

        // A disk write replaces the end of the log. So it also contains holes for a gap before the new entries, and the
        // entries that stay after them.
        let write_from = first_new.min(log.last_index().next());
        let write_until = last.max((rules.keeps_until)(last, log.last_index())).max(self.commit);
        let entries = Index::all(write_from..=write_until)
            .map(|index| request.entry(index).or(log.entry(index)).cloned().unwrap_or(HOLE))
            .collect();
        self.storage.replace_from(write_from, entries, out);
    }

    /// Reports the request's entries from `first` on: as replacements up to the first hole or the end of the log, and
    /// the rest as stored.
    fn note_new_entries(&self, request: &AcceptRequest, first: Index, out: &mut Outbox) {
        let last = request.last_index();
        let mut first_stored = first;
        let mut same_commands = true;
        while let Some(new) = request.entry(first_stored)
            && let Some(old) = self.log().entry(first_stored)
            && *old != HOLE
        {
            same_commands = same_commands && old.payload == new.payload;
            first_stored = first_stored.next();
        }

        if first_stored > first {
            out.decide(Note::Replaces { first, last: first_stored.previous(), same_commands });
        }
        if first_stored <= last {
            out.note(|| Common::Stores { first: first_stored, last });
        }
    }
}
