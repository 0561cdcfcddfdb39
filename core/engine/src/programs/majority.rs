//! Checks that need the reports of all voters.
//!
//! A server votes only for a candidate with an up-to-date log (§5.4.1), a leader has the votes of a majority (§5.2), and
//! a server applies an entry only after the entry is committed (§5.3, §5.4.2). These checks find a mistake at its first
//! step, long before two servers apply different commands.

use alloc::collections::{BTreeMap, BTreeSet};
use alloc::vec::Vec;

use raft_core::{Index, Position, RoleName, ServerId, Term};
use raft_sim_scenario::programs::contract::{Report, Terms};

use super::checks::Problem;

/// The votes and the copies of each entry, as far as the programs report them.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub(crate) struct Majority {
    /// The voters. The list is empty after a change was requested: only the programs know when it takes effect.
    voters: Vec<ServerId>,
    /// The servers that report their vote, and those that report their log.
    vote_reporters: BTreeSet<ServerId>,
    log_reporters: BTreeSet<ServerId>,
    /// The latest end of each candidate's log in its term.
    candidates: BTreeMap<(Term, ServerId), Position>,
    /// The voters of each candidate.
    votes: BTreeMap<(Term, ServerId), BTreeSet<ServerId>>,
    /// The terms with a checked leader.
    led: BTreeSet<Term>,
    /// The servers that stored an entry.
    copies: BTreeMap<(Index, Term), BTreeSet<ServerId>>,
    /// The servers that stored an entry while they were in its term.
    counted: BTreeMap<(Index, Term), BTreeSet<ServerId>>,
    /// The entries that are committed, or that a crash may have erased before.
    committed: BTreeSet<(Index, Term)>,
}

impl Majority {
    pub(crate) fn of(voters: &[ServerId]) -> Majority {
        Majority { voters: voters.to_vec(), ..Majority::default() }
    }

    /// Stops the checks that need to know the voters.
    pub(crate) fn voters_change(&mut self) {
        self.voters.clear();
    }

    fn need(&self) -> usize {
        self.voters.len() / 2 + 1
    }

    fn are_all_voters_in(&self, servers: &BTreeSet<ServerId>) -> bool {
        !self.voters.is_empty() && self.voters.iter().all(|voter| servers.contains(voter))
    }

    /// Checks a report. `state` is the state of the server with this report.
    pub(crate) fn report(&mut self, server: ServerId, report: &Report, state: &Report) -> Result<(), Problem> {
        let Some(term) = state.term else { return Ok(()) };
        self.forget(server, term);
        if let Some(log) = &state.log {
            self.log_reporters.insert(server);
            self.store(server, term, log);
            // A program with threads can build a vote request late, after it has won and appended entries.
            if let Some((known, end)) = self.candidates.get_mut(&(term, server)).zip(log.end()) {
                *known = end.max(*known);
            }
        }
        if let Some(vote) = report.vote {
            self.vote_reporters.insert(server);
            vote.map_or(Ok(()), |to| self.vote(server, term, to, state))?;
        }
        let is_leader = state.role == Some(RoleName::Leader);
        if is_leader && self.voters.len() > 1 && self.are_all_voters_in(&self.vote_reporters) && self.led.insert(term) {
            let votes = self.votes.get(&(term, server)).map_or(0, BTreeSet::len);
            if votes < self.need() {
                return Err(Problem::NotElected { server, term, votes, need: self.need() });
            }
        }
        Ok(())
    }

    /// Forgets the votes of a server in later terms. They were not on its disk when it crashed, so nobody received them.
    fn forget(&mut self, server: ServerId, term: Term) {
        let later = (term.next(), ServerId(0))..;
        self.votes.range_mut(later.clone()).for_each(|(_, voters)| _ = voters.remove(&server));
        let lost: Vec<(Term, ServerId)> = self.candidates.range(later).map(|(candidacy, _)| *candidacy).collect();
        lost.iter().filter(|(_, candidate)| *candidate == server).for_each(|lost| _ = self.candidates.remove(lost));
    }

    fn vote(&mut self, server: ServerId, term: Term, to: ServerId, state: &Report) -> Result<(), Problem> {
        let end = state.log.as_ref().and_then(Terms::end);
        if let Some(end) = end.filter(|_| to == server) {
            self.candidates.entry((term, server)).or_insert(end);
        }
        // After a restart, a server reports its old vote again. Its log can have grown since then.
        if !self.votes.entry((term, to)).or_default().insert(server) {
            return Ok(());
        }
        match (end, self.candidates.get(&(term, to))) {
            (Some(ours), Some(theirs)) if ours > *theirs => {
                Err(Problem::VoteForOldLog { server, term, candidate: to, ours, theirs: *theirs })
            }
            _ => Ok(()),
        }
    }

    /// Counts the copies of the entries in a log.
    fn store(&mut self, server: ServerId, term: Term, log: &Terms) {
        if !self.voters.contains(&server) {
            return;
        }
        // If a server has an entry, it also has all entries before it (§5.3). So the rest was counted before.
        for (place, of) in log.terms.iter().enumerate().rev() {
            let index = Index(log.first.0 + place as u64);
            if !self.copies.entry((index, *of)).or_default().insert(server) {
                break;
            }
        }
        for (place, of) in log.terms.iter().enumerate().rev().take_while(|(_, of)| **of == term) {
            let index = Index(log.first.0 + place as u64);
            let counted = self.counted.entry((index, *of)).or_default();
            if !counted.insert(server) {
                break;
            }
            if counted.len() == self.voters.len() / 2 + 1 {
                // A committed entry commits all entries before it.
                for (before, of) in log.terms[..=place].iter().enumerate().rev() {
                    if !self.committed.insert((Index(log.first.0 + before as u64), *of)) {
                        break;
                    }
                }
            }
        }
    }

    /// Checks that an entry is committed before a server applies it.
    pub(crate) fn apply(&self, server: ServerId, state: &Report, index: Index) -> Result<(), Problem> {
        let term = state.log.as_ref().and_then(|log| log.term(index));
        let Some(term) = term.filter(|_| self.are_all_voters_in(&self.log_reporters)) else { return Ok(()) };
        if self.committed.contains(&(index, term)) {
            return Ok(());
        }
        let copies = self.copies.get(&(index, term)).map_or(0, BTreeSet::len);
        Err(Problem::NotCommitted { server, index, term, copies, need: self.need(), cause: None })
    }
}
