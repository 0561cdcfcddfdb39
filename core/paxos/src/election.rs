//! Elections (*phase 1*): any server can win, because the votes bring it the entries that it lacks.
//!
//! A committed entry is on a majority, so one vote of each majority contains it. No later leader has proposed another
//! command for its index, so the entry with the highest term has the committed command.

use alloc::sync::Arc;
use alloc::vec::Vec;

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
        if candidate.term_write.take_if(|write| (rules.may_ask)(self.storage.has_persisted(*write))).is_some() {
            out.decide(Note::Prepares { term: self.term(), commit: self.commit });
            self.other_voters().into_iter().for_each(|voter| self.request_vote(voter, self.commit, out));
            self.count_vote(self.id, rules, out);
        }
    }

    /// Asks a voter for its entries after an index.
    fn request_vote(&self, voter: ServerId, after: Index, out: &mut Outbox) {
        let last = Position { index: after.max(self.commit), ..Position::default() };
        self.send(voter, Message::RequestVote { last, transfer: false }, out);
    }

    /// Sends heartbeats while a vote is incomplete: otherwise the voters would start the next election before a long vote
    /// has arrived. If a part is overdue, it asks again, and waits as long once more before its own timer runs.
    pub(crate) fn wait_for_parts(&mut self, out: &mut Outbox) {
        let Role::Candidate(Candidate { incomplete, .. }) = &mut self.role else { return };
        if incomplete.is_empty() {
            return;
        }
        incomplete.values_mut().for_each(|vote| vote.silent_beats += 1);
        let incomplete = incomplete.clone();
        if incomplete.values().any(|vote| vote.silent_beats < 2 * OVERDUE_HEARTBEATS) {
            self.arm_election(out);
        }
        for voter in self.other_voters() {
            match incomplete.get(&voter).filter(|vote| vote.silent_beats % OVERDUE_HEARTBEATS == 0) {
                Some(vote) => self.request_vote(voter, vote.received, out),
                None => self.send(voter, Message::Heartbeat { commit: Index(0), sent: None, round: 0 }, out),
            }
        }
        self.arm_heartbeat(out);
    }
}

/// The voter answers.
impl Node {
    /// Votes for the owner of the current term, whatever its log is.
    pub(crate) fn vote(&mut self, to: ServerId, after: Index, rules: &Rules, out: &mut Outbox) {
        let Role::Follower { leader: None, .. } = self.role else {
            return out.note(|| Common::IgnoresLate { from: to });
        };
        let (log, term) = (self.log(), self.term());
        let snapshot = (rules.sends_snapshot)(after, log.base().index).then(|| self.storage.snapshot().clone());
        let first = snapshot.as_ref().map_or(after.max(log.base().index), |snapshot| snapshot.last.index).next();
        let entries = log.entries_from(first, self.old_batch());
        let is_last = first.0 + entries.len() as u64 > log.last_index().0;
        let vote = Vote { from: self.id, to, term, snapshot, first, entries, is_last };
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
            // A vote of an earlier term would leave after messages of the current one.
            if vote.term == self.term() {
                out.effects.push(step::Effect::Vote(vote));
            }
        }
    }
}

/// The candidate collects the votes.
impl Node {
    pub(crate) fn receive_vote(&mut self, vote: &Vote, rules: &Rules, out: &mut Outbox) {
        let (from, received) = (vote.from, vote.last());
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
        if candidate.votes.contains(&from)
            || candidate.incomplete.get(&from).is_some_and(|known| known.received >= received)
        {
            return;
        }
        let asks_already = !candidate.incomplete.is_empty();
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
        if !asks_already {
            self.arm_heartbeat(out);
        }
    }

    /// Keeps the entry with the highest term for each index.
    fn merge_vote(&mut self, vote: &Vote, rules: &Rules, out: &mut Outbox) {
        let Role::Candidate(Candidate { preferred, .. }) = &mut self.role else { return };
        let entries = Index::all(vote.first..=vote.last()).zip(vote.entries.iter());
        for (index, new) in entries.filter(|(index, new)| *index > self.commit && **new != HOLE) {
            let seen = preferred.get(&index).or(self.storage.log().entry(index)).filter(|seen| **seen != HOLE);
            let is_better = seen.is_none_or(|seen| (rules.prefers)(new.term, seen.term));
            if let Some(seen) = seen.filter(|seen| seen.payload != new.payload) {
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
        let (have, need) = (candidate.votes.len(), (rules.votes_needed)(self.members.voters.len()));
        if from != self.id {
            out.note(|| Common::CountsVote { from, have, need });
        }
        if have >= need {
            let won = core::mem::take(candidate);
            self.lead(won, rules, out);
        }
    }

    /// Becomes the leader, and proposes all entries after its commit index again, in its own term.
    fn lead(&mut self, Candidate { votes, preferred, .. }: Candidate, rules: &Rules, out: &mut Outbox) {
        let (term, first, own) = (self.term(), self.commit.next(), self.log().last_index());
        let last = preferred.last().map_or(own, |(index, _)| own.max(*index));
        out.note(|| Common::Leads { term, votes });
        let (mut entries, mut renewed) = (Vec::new(), first);
        for index in Index::all(first..=last) {
            let old = preferred.get(&index).or(self.log().entry(index)).cloned().unwrap_or(HOLE);
            let new = Entry { term: (rules.new_term)(old.term, term), payload: old.payload.clone() };
            if old == HOLE && new != HOLE {
                out.decide(Note::FillsHole { index });
            }
            // Only a broken rule leaves an entry with another term.
            if new.term != term {
                renewed = index.next();
            }
            entries.push(new);
        }
        if renewed <= last {
            out.decide(Note::TakesOver { first: renewed, last, term });
        }
        if self.config.no_op {
            entries.push(Entry { term, payload: Payload::Noop });
            out.decide(Note::OpensTerm { at: Position { term, index: last.next() } });
        }
        if !entries.is_empty() {
            self.storage.replace_from(first, entries.into_iter().collect(), out);
        }
        let followers = self.other_voters().into_iter().map(|server| Progress::new(server, self.commit)).collect();
        self.role = Role::Leader(Leader { followers, taken: self.log().last_index(), ..Leader::default() });
        out.push(Effect::Disarm(Timer::Election));
        self.heartbeat(out);
    }
}
