//! A follower accepts entries (*phase 2*): each index on its own, also after a gap, and without deleting any other.

use raft_core::{Entry, Index, Message, Note as Common, Payload, Position, ServerId, Sink, Term};

use crate::node::Node;
use crate::note::Note;
use crate::role::Role;
use crate::rules::Rules;
use crate::step::Outbox;

/// The content of a log at an index for which its server has accepted nothing yet.
pub const HOLE: Entry = Entry { term: Term(0), payload: Payload::Noop };

impl Node {
    /// Accepts the entries of the leader of this term, and returns the reply.
    pub(crate) fn accept_entries(
        &mut self,
        leader: ServerId,
        (previous, entries): (Position, &[Entry]),
        (commit, round): (Index, u64),
        rules: &Rules,
        out: &mut Outbox,
    ) -> Option<Message> {
        let known = self.follow(leader, out)?;
        let mut matched = self.matches_until(known);
        let continues = (rules.continues)(previous, self.log().term(previous.index), matched);
        self.store_entries(previous.index, entries, rules, out);
        if continues {
            matched = self.matches_until(matched.max(Index(previous.index.0 + entries.len() as u64)));
        }
        self.role = Role::Follower { leader: Some(leader), matched };
        let index = commit.min(matched);
        self.commit_to(index, Common::LearnsCommit { index }, out);
        if continues {
            return Some(Message::AppendAccepted { matched, round });
        }
        out.decide(Note::Misses { leader, first: matched.next() });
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
    fn store_entries(&mut self, previous: Index, entries: &[Entry], rules: &Rules, out: &mut Outbox) {
        let (log, last) = (self.log(), Index(previous.0 + entries.len() as u64));
        let sent = |index: Index| entries.get(index.0.checked_sub(previous.next().0)? as usize);
        let start = previous.max(log.base().index).next();
        let Some(first) = Index::all(start..=last).find(|index| log.entry(*index) != sent(*index)) else { return };

        let own = |index: Index| log.entry(index).filter(|entry| **entry != HOLE);
        let replaced = Index::all(first..=last).take_while(|index| own(*index).is_some()).last();
        if let Some(last) = replaced {
            let is_same = |index| own(index).zip(sent(index)).is_some_and(|(own, new)| own.payload == new.payload);
            out.decide(Note::Replaces { first, last, same_commands: Index::all(first..=last).all(is_same) });
        }
        if replaced != Some(last) {
            out.note(|| Common::Stores { first: replaced.map_or(first, Index::next), last });
        }

        // A disk write replaces the end of the log, so it also contains the entries that stay.
        let from = first.min(log.last_index().next());
        let until = last.max((rules.keeps_until)(last, log.last_index())).max(self.commit);
        let end = Index::all(from..=until).map(|index| sent(index).or(own(index)).cloned().unwrap_or(HOLE)).collect();
        self.storage.replace_from(from, end, out);
    }
}
