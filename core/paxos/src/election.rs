//! Elections (*phase 1*): any server can win, because the votes bring it the entries that it lacks.
//!
//! A committed entry is on a majority, so one vote of each majority contains it. No later leader has proposed another
//! command for its index, so the entry with the highest term has the committed command.
//!
//! A vote with more entries than one message holds arrives in *parts*, which the candidate requests one by one.
//! `rules` are correct unless the host has replaced one to show a bug (a *broken rule*). `out.note` and `out.decide`
//! only report decisions.
//!
//! A *hole* is an index for which a server has accepted nothing. `Node::step` calls `ask_for_votes` and `send_votes`
//! after every input, because both wait for the disk.

use alloc::sync::Arc;
use alloc::vec::Vec;

use raft_core::compact::SortedMap;
use raft_core::{
    Cause, Effect, Election, Entry, HardState, Index, Message, Note as Common, Payload, Position, Progress, ServerId,
    Sink, Timer,
};

use crate::accept::HOLE;
use crate::node::Node;
use crate::note::Note;
use crate::role::{Candidate, Leader, PartialVote, Role};
use crate::rules::Rules;
use crate::step::{self, Outbox, Vote};
use crate::term;

/// The heartbeat intervals after which a part of a vote counts as lost. Earlier requests would fill a slow link with
/// copies.
const OVERDUE_HEARTBEATS: u32 = 5;

/// The candidate asks.
impl Node {
    /// Starts an election in the next term that this server owns.
    pub(crate) fn campaign(&mut self, rules: &Rules, out: &mut Outbox) {
        match &mut self.role {
            Role::Leader(_) => return,
            Role::Follower { leader, .. } => *leader = None,
            Role::Candidate(_) => {}
        }
        if self.config.election == Election::Never {
            return out.note(|| Common::NeverStands);
        }

        let term = term::next(self.term(), self.id, (rules.owners)(self.members.voters.len()));
        self.storage.set_state(HardState { term, voted_for: Some(self.id) });
        self.role = Role::Candidate(Candidate { term_write: Some(self.storage.flush(out)), ..Candidate::default() });
        out.note(|| Common::Campaigns { term, cause: Cause::Timeout });
        self.arm_election(out);
    }

    /// Sends the vote requests and counts its own vote, as soon as the new term is on disk.
    pub(crate) fn ask_for_votes(&mut self, rules: &Rules, out: &mut Outbox) {
        let Role::Candidate(candidate) = &mut self.role else { return };
        let Some(term_write) = candidate.term_write else { return };
        if !(rules.may_ask)(self.storage.has_persisted(term_write)) {
            return;
        }
        candidate.term_write = None;

        out.decide(Note::Prepares { term: self.term(), commit: self.commit });
        for voter in self.other_voters() {
            self.request_vote(voter, self.commit, out);
        }
        self.count_vote(self.id, rules, out);
    }

    /// Asks a voter for its entries after an index.
    fn request_vote(&self, voter: ServerId, after: Index, out: &mut Outbox) {
        let last = Position { index: after.max(self.commit), ..Position::default() };
        self.send(voter, Message::RequestVote { last, transfer: false }, out);
    }

    /// Sends heartbeats while a vote is incomplete: otherwise the voters would start the next election before a long
    /// vote has arrived. Asks again for parts that are overdue.
    pub(crate) fn wait_for_parts(&mut self, out: &mut Outbox) {
        let Role::Candidate(Candidate { incomplete, .. }) = &mut self.role else { return };
        if incomplete.is_empty() {
            return;
        }

        for vote in incomplete.values_mut() {
            vote.silent_beats += 1;
        }
        let incomplete = incomplete.clone();

        // The candidate postpones its own timeout until the repeated requests are overdue, too.
        if incomplete.values().any(|vote| vote.silent_beats < 2 * OVERDUE_HEARTBEATS) {
            self.arm_election(out);
        }

        for voter in self.other_voters() {
            match incomplete.get(&voter) {
                Some(vote) if vote.silent_beats % OVERDUE_HEARTBEATS == 0 => {
                    self.request_vote(voter, vote.received, out);
                }
                // The voter reads none of these fields, and only restarts its election timer.
                _ => self.send(voter, Message::Heartbeat { commit: Index(0), sent: None, round: 0 }, out),
            }
        }
        self.arm_heartbeat(out);
    }
}

/// The voter answers.
impl Node {
    /// Votes for the owner of the current term, whatever its log is. The vote has the entries after the index `after`.
    pub(crate) fn vote(&mut self, to: ServerId, after: Index, rules: &Rules, out: &mut Outbox) {
        let Role::Follower { leader: None, .. } = self.role else {
            return out.note(|| Common::IgnoresLate { from: to });
        };

        let log = self.log();
        let term = self.term();
        let snapshot = (rules.sends_snapshot)(after, log.base().index).then(|| self.storage.snapshot().clone());
        let first = match &snapshot {
            Some(snapshot) => snapshot.last.index.next(),
            None => after.max(log.base().index).next(),
        };
        let entries = log.entries_from(first, self.old_batch());
        let is_last = first.0 + entries.len() as u64 > log.last_index().0;
        let vote = Vote { from: self.id, to, term, snapshot, first, entries, is_last };

        // Only the first part is reported.
        if self.storage.voted_for() != Some(to) {
            out.decide(Note::Promises { to, term, first, last: vote.last(), with_snapshot: vote.snapshot.is_some() });
        }
        self.storage.set_state(HardState { term, voted_for: Some(to) });
        self.withheld.push_back((self.storage.flush(out), Arc::new(vote)));
        self.arm_election(out);
    }

    /// Sends the votes whose term and entries are on disk.
    pub(crate) fn send_votes(&mut self, out: &mut Outbox) {
        while let Some((_, vote)) = self.withheld.pop_front_if(|(write, _)| self.storage.has_persisted(*write)) {
            // A vote of an earlier term is dropped, because it could leave after messages of the current term.
            if vote.term == self.term() {
                out.effects.push(step::Effect::Vote(vote));
            }
        }
    }
}

/// The candidate collects the votes.
impl Node {
    /// Merges a part of a vote, and then counts the vote or asks for its next part.
    pub(crate) fn receive_vote(&mut self, vote: &Vote, rules: &Rules, out: &mut Outbox) {
        let from = vote.from;
        if vote.term < self.term() {
            return out.note(|| Common::IgnoresStale { from, term: vote.term });
        }
        // Only a candidate that has lost its term gets such a vote.
        if vote.term > self.term() {
            return out.note(|| Common::IgnoresLate { from });
        }
        let Role::Candidate(candidate) = &mut self.role else {
            return out.note(|| Common::LateVote { from, leads: matches!(self.role, Role::Leader(_)) });
        };

        let received = vote.last();
        let is_duplicate = candidate.votes.contains(&from)
            || candidate.incomplete.get(&from).is_some_and(|partial| partial.received >= received);
        if is_duplicate {
            return;
        }
        let heartbeat_timer_runs = !candidate.incomplete.is_empty();
        candidate.incomplete.insert(from, PartialVote { received, silent_beats: 0 });

        if let Some(snapshot) = &vote.snapshot {
            self.install_snapshot(snapshot, out);
        }
        self.merge_vote(vote, rules, out);
        if (rules.counts_vote)(vote.is_last) {
            return self.count_vote(from, rules, out);
        }

        out.decide(Note::AsksForRest { from, received });
        self.request_vote(from, received, out);
        self.arm_election(out);
        if !heartbeat_timer_runs {
            self.arm_heartbeat(out);
        }
    }

    /// Keeps the entry with the highest term for each index.
    fn merge_vote(&mut self, vote: &Vote, rules: &Rules, out: &mut Outbox) {
        let Role::Candidate(Candidate { preferred, .. }) = &mut self.role else { return };
        for (index, new) in Index::all(vote.first..=vote.last()).zip(vote.entries.iter()) {
            if index <= self.commit || *new == HOLE {
                continue;
            }

            let seen = preferred.get(&index).or(self.storage.log().entry(index)).filter(|seen| **seen != HOLE);
            let is_better = seen.is_none_or(|seen| (rules.prefers)(new.term, seen.term));
            if let Some(seen) = seen
                && seen.payload != new.payload
            {
                let (term, other) = if is_better { (new.term, seen.term) } else { (seen.term, new.term) };
                out.decide(Note::Chooses { taken: Position { term, index }, other });
            }
            if is_better {
                preferred.insert(index, new.clone());
            }
        }
    }

    fn count_vote(&mut self, from: ServerId, rules: &Rules, out: &mut Outbox) {
        let Role::Candidate(candidate) = &mut self.role else { return };
        candidate.incomplete.remove(&from);
        candidate.votes.push(from);

        let have = candidate.votes.len();
        let need = (rules.votes_needed)(self.members.voters.len());
        if from != self.id {
            out.note(|| Common::CountsVote { from, have, need });
        }

        if have >= need {
            let winner = core::mem::take(candidate);
            self.lead(winner, rules, out);
        }
    }

    /// Becomes the leader.
    fn lead(&mut self, Candidate { votes, preferred, .. }: Candidate, rules: &Rules, out: &mut Outbox) {
        out.note(|| Common::Leads { term: self.term(), votes });
        self.take_over_entries(&preferred, rules, out);

        let followers = self.other_voters().into_iter().map(|server| Progress::new(server, self.commit)).collect();
        self.role = Role::Leader(Leader { followers, taken: self.log().last_index(), ..Leader::default() });
        out.push(Effect::Disarm(Timer::Election));
        self.heartbeat(out);
    }

    /// Writes all entries after the commit index again, in this server's term. The `preferred` entries of the votes
    /// replace its own, and holes become no-ops.
    fn take_over_entries(&mut self, preferred: &SortedMap<Index, Entry>, rules: &Rules, out: &mut Outbox) {
        let term = self.term();
        let first = self.commit.next();
        let own_last = self.log().last_index();
        let last = preferred.last().map_or(own_last, |(index, _)| own_last.max(*index));

        let mut entries = Vec::new();
        let mut own_term_from = first;
        for index in Index::all(first..=last) {
            let old = preferred.get(&index).or(self.log().entry(index)).cloned().unwrap_or(HOLE);
            let new = Entry { term: (rules.new_term)(old.term, term), payload: old.payload.clone() };
            if old == HOLE && new != HOLE {
                out.decide(Note::FillsHole { index });
            }
            // Only a broken rule leaves an entry with another term.
            if new.term != term {
                own_term_from = index.next();
            }
            entries.push(new);
        }
        if own_term_from <= last {
            out.decide(Note::TakesOver { first: own_term_from, last, term });
        }

        if self.config.no_op {
            entries.push(Entry { term, payload: Payload::Noop });
            out.decide(Note::OpensTerm { at: Position { term, index: last.next() } });
        }
        if !entries.is_empty() {
            self.storage.replace_from(first, entries.into_iter().collect(), out);
        }
    }
}
