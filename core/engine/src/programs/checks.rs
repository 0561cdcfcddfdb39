//! Checks from outside: they use what the programs do and report, and nothing else.
//!
//! Applied commands agree between servers, a term has one leader, terms and votes survive a crash, and logs with an
//! equal entry are equal up to it. [`Problem`] lists every way in which a run fails.

mod problem;

use alloc::collections::BTreeMap;
use alloc::sync::Arc;
use alloc::vec::Vec;

use raft_core::{Index, RoleName, ServerId, Term};
use raft_sim_scenario::programs::contract::{Report, Terms};

pub use self::problem::{PossibleCause, Problem, Unchecked, cause_sentence};

/// The history of a run, as far as the checks need it.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub(crate) struct Checks {
    /// The commands in the order in which servers applied them.
    applied: Vec<(Index, Arc<str>)>,
    leaders: BTreeMap<Term, ServerId>,
    /// For each entry that was in a log, the term of the entry before it.
    entries: BTreeMap<(Index, Term), Term>,
}

/// The progress of one server in the common order of commands.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub(crate) struct ApplyProgress {
    /// The number of applied commands.
    pub(crate) count: usize,
    /// The last applied index.
    pub(crate) index: Index,
}

/// The term and vote of a server that a crash must not change.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub(crate) struct Promise {
    pub(crate) term: Term,
    pub(crate) vote: Option<ServerId>,
}

impl Promise {
    /// Takes a reported term and vote, and checks that they keep the promise. `reported_vote` is `None` if the vote is
    /// unknown.
    fn update(&mut self, server: ServerId, term: Term, reported_vote: Option<Option<ServerId>>) -> Result<(), Problem> {
        if term < self.term {
            return Err(Problem::TermDecreased { server, from: self.term, to: term });
        }
        if term > self.term {
            *self = Promise { term, vote: None };
        }

        let Some(vote) = reported_vote else { return Ok(()) };
        if let Some(from) = self.vote
            && vote != Some(from)
        {
            return Err(Problem::VoteChanged { server, term, from, to: vote });
        }
        self.vote = vote;
        Ok(())
    }
}

impl Checks {
    /// Returns the server that has led a term.
    pub(crate) fn leader_of(&self, term: Term) -> Option<ServerId> {
        self.leaders.get(&term).copied()
    }

    /// Checks a command that a server applies.
    pub(crate) fn apply(
        &mut self,
        server: ServerId,
        progress: &mut ApplyProgress,
        index: Index,
        command: &Arc<str>,
    ) -> Result<(), Problem> {
        if index <= progress.index {
            return Err(Problem::AppliedAgain { server, index, applied: progress.index });
        }

        let found = (index, command.clone());
        match self.applied.get(progress.count) {
            None => self.applied.push(found),
            Some(expected) if *expected == found => {}
            Some((skipped, _)) if self.applied[progress.count..].contains(&found) => {
                return Err(Problem::Skipped { server, index, skipped: *skipped });
            }
            Some(expected) => {
                return Err(Problem::AppliedDifferently { server, expected: expected.clone(), found });
            }
        }

        *progress = ApplyProgress { count: progress.count + 1, index };
        Ok(())
    }

    /// Checks what a server reports. `promise` is its term and vote so far, and `before` its previous state.
    pub(crate) fn report(
        &mut self,
        server: ServerId,
        promise: &mut Promise,
        before: &Report,
        report: &Report,
    ) -> Result<(), Problem> {
        if let Some(term) = report.term.or(before.term) {
            promise.update(server, term, report.vote.or(before.vote))?;
            if report.role.or(before.role) == Some(RoleName::Leader) {
                let first = *self.leaders.entry(term).or_insert(server);
                if first != server {
                    return Err(Problem::TwoLeaders { term, first, second: server });
                }
            }
        }

        match &report.log {
            // The first log after a start comes from the disk, and not from a leader.
            Some(log) if before.log.is_none() => self.check_log(server, None, log),
            Some(log) if before.log.as_ref() != Some(log) => self.check_log(server, report.term.or(before.term), log),
            _ => Ok(()),
        }
    }

    /// Checks Log Matching: each entry has the same predecessor as in all logs before. An error names the leader of
    /// `server_term`.
    fn check_log(&mut self, server: ServerId, server_term: Option<Term>, log: &Terms) -> Result<(), Problem> {
        for (pair, index) in log.terms.windows(2).zip(log.first.0 + 1..) {
            let index = Index(index);
            let (previous_term, term) = (pair[0], pair[1]);

            let expected = *self.entries.entry((index, term)).or_insert(previous_term);
            if previous_term != expected {
                let leader = server_term.and_then(|term| Some((self.leader_of(term)?, term)));
                let leader = leader.filter(|(leader, _)| *leader != server);
                return Err(Problem::LogsDiffer { server, index, term, before: (previous_term, expected), leader });
            }
        }
        Ok(())
    }
}
