//! The search for a history of some logs that also explains what is known about committed entries.
//!
//! A *fact* says that an entry is committed, but not in which term. A *commit* is an entry that the leader of its own
//! term stores on a majority, which also commits all entries before it (§5.4.2). This module tries each possible commit
//! for each fact, and lets [`ElectionSearch`] find elections for this choice. Servers are indexes into `Logs::servers`.

use alloc::boxed::Box;
use alloc::vec::Vec;
use core::cell::RefCell;

use raft_core::{Index, Position, Term};

use super::Logs;
use super::backwards::{Election, ElectionSearch, LearnedCommit};
use super::contradiction::Refutation;
use super::log::{Chain, chains, end, has};

/// The outline of a run that leads to the logs.
pub(super) struct History {
    pub commitments: Commitments,
    pub elections: Vec<Election>,
}

/// The entries that a run must commit.
#[derive(Clone, Default)]
pub(super) struct Commitments {
    /// Entries that the leader of their term stores on a majority.
    pub committed: Vec<Position>,
    /// The commits that particular servers must know of.
    pub learns: Vec<LearnedCommit>,
}

/// A demand on a history, in addition to the facts of the logs.
pub(super) enum Constraint {
    None,
    Committed(Position),
    Uncommitted(Position),
}

struct Fact {
    entry: Position,
    /// The server whose commit index states the fact; `None` if no server has to know it.
    known_by: Option<usize>,
}

impl Logs {
    /// Returns the shortest history for the first choice of commits that works, or the reason why there is none.
    pub(super) fn history(&self) -> Result<History, Box<Refutation>> {
        if let Some(reason) = self.static_contradiction() {
            return Err(Box::new(Refutation { reason, unelected: None }));
        }
        self.find_history(&SearchInput::new(self), Constraint::None).ok_or_else(|| Box::new(self.refutation()))
    }

    /// Searches for a history. The logs must have no static contradiction.
    pub(super) fn find_history(&self, input: &SearchInput, constraint: Constraint) -> Option<History> {
        let mut facts = Vec::new();
        let mut uncommitted = None;
        match constraint {
            Constraint::None => {}
            Constraint::Committed(entry) => facts.push(Fact { entry, known_by: None }),
            Constraint::Uncommitted(entry) => uncommitted = Some(entry),
        }
        facts.extend(self.confirmed.iter().map(|&entry| Fact { entry, known_by: None }));
        for (server, row) in self.servers.iter().enumerate().filter(|(_, row)| row.commit > Index(0)) {
            facts.push(Fact { entry: end(&row.log[..row.commit.0 as usize]), known_by: Some(server) });
        }

        // If no run leads to the logs alone, no choice of commits needs to be tried.
        let commitments = Commitments::default();
        let elections = input.elections(&commitments, uncommitted, &[])?;
        if facts.is_empty() {
            return Some(History { commitments, elections });
        }
        input.choose_commits(&facts, commitments, uncommitted)
    }
}

/// The logs in the form that [`ElectionSearch`] borrows.
pub(super) struct SearchInput {
    logs: Vec<Vec<Term>>,
    current_terms: Vec<Option<Term>>,
    votes: Vec<Option<usize>>,
    pub chains: Vec<Chain>,
    no_op: bool,
    has_leader: bool,
}

impl SearchInput {
    pub fn new(logs: &Logs) -> SearchInput {
        let terms: Vec<Vec<Term>> = logs.servers.iter().map(|row| row.log.clone()).collect();
        SearchInput {
            chains: chains(&terms),
            logs: terms,
            current_terms: logs.servers.iter().map(|row| row.term).collect(),
            votes: logs.servers.iter().map(|row| logs.row_of(row.vote?)).collect(),
            no_op: logs.no_op,
            has_leader: false,
        }
    }

    /// Makes a server the leader of the last term, by giving it an extra entry that only this leader can have appended.
    pub fn led_by(mut self, leader: usize, term: Term) -> SearchInput {
        self.logs[leader].push(term);
        // No later term has a leader, so only a vote needs the current term. The search is faster without it.
        if self.votes[leader].is_none() {
            self.current_terms[leader] = None;
        }
        SearchInput { chains: chains(&self.logs), has_leader: true, ..self }
    }

    /// Returns true if a run leads to the logs, whatever it commits. Only the leaders of `majority_terms` need a
    /// majority, or all leaders if the list is empty.
    pub fn has_run(&self, majority_terms: &[Term]) -> bool {
        self.elections(&Commitments::default(), None, majority_terms).is_some()
    }

    fn elections(
        &self,
        commitments: &Commitments,
        uncommitted: Option<Position>,
        majority_terms: &[Term],
    ) -> Option<Vec<Election>> {
        let search = ElectionSearch {
            logs: &self.logs,
            chains: &self.chains,
            current_terms: &self.current_terms,
            votes: &self.votes,
            no_op: self.no_op,
            has_leader: self.has_leader,
            committed: &commitments.committed,
            learns: &commitments.learns,
            uncommitted,
            majority_terms,
            dead_ends: RefCell::default(),
        };
        search.run()
    }

    /// Chooses a commit for each remaining fact, and returns the shortest history for the first choice that works.
    fn choose_commits(&self, facts: &[Fact], chosen: Commitments, uncommitted: Option<Position>) -> Option<History> {
        let is_committed = |entry| chosen.committed.iter().any(|commit| self.contains(*commit, entry));
        if uncommitted.is_some_and(is_committed) {
            return None;
        }

        let Some((&Fact { entry, known_by }, rest)) = facts.split_first() else {
            let elections = self.elections(&chosen, uncommitted, &[])?;
            return Some(History { commitments: chosen, elections });
        };
        if known_by.is_none() && is_committed(entry) {
            return self.choose_commits(rest, chosen, uncommitted);
        }

        self.commits_of(entry).into_iter().find_map(|commit| {
            let mut chosen = chosen.clone();
            if !chosen.committed.contains(&commit) {
                chosen.committed.push(commit);
            }
            if let Some(server) = known_by {
                chosen.learns.push(LearnedCommit { server, entry, term: commit.term });
            }
            self.choose_commits(rest, chosen, uncommitted)
        })
    }

    /// Returns true if the log that ends with `last` has an entry.
    fn contains(&self, last: Position, entry: Position) -> bool {
        entry.index <= last.index && self.logs.iter().any(|log| has(log, last) && has(log, entry))
    }

    /// Returns the possible commits for an entry: the entry itself, or the first entry of a later term.
    pub fn commits_of(&self, entry: Position) -> Vec<Position> {
        let mut commits = Vec::new();
        for chain in self.chains.iter().filter(|chain| chain.term >= entry.term) {
            let commit = if chain.term == entry.term { entry } else { chain.first_entry() };
            let leader_has_entry = self.contains(chain.end, entry);

            // A commit stays on a majority, and all later leaders have it.
            let is_on_majority = self.logs.iter().filter(|log| has(log, commit)).count() > self.logs.len() / 2;
            let mut later_chains = self.chains.iter().filter(|later| later.term > chain.term);
            if leader_has_entry && is_on_majority && later_chains.all(|later| self.contains(later.end, commit)) {
                commits.push(commit);
            }
        }
        commits
    }
}
