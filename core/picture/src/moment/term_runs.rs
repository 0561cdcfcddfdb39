//! The parts of the logs in which all servers agree, so that their term needs to be said only once.

use alloc::vec::Vec;
use core::ops::Range;

use raft_core::{Index, Term};

use super::Moment;

/// Neighbouring indexes at which each entry of each log has the same term.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct TermRun {
    pub first: u64,
    pub last: u64,
    pub term: Term,
}

impl TermRun {
    pub fn contains(&self, index: u64) -> bool {
        (self.first..=self.last).contains(&index)
    }
}

impl Moment<'_> {
    /// Returns the runs among some indexes, in order.
    pub(crate) fn term_runs(&self, indexes: Range<u64>) -> Vec<TermRun> {
        let mut runs: Vec<TermRun> = Vec::new();
        for index in indexes {
            let Some(term) = self.agreed_term(index) else { continue };
            match runs.last_mut() {
                Some(run) if run.term == term && run.last + 1 == index => run.last = index,
                _ => runs.push(TermRun { first: index, last: index, term }),
            }
        }
        runs
    }

    /// Returns the term of all entries up to an index, if they have only one and no snapshot hides any of them.
    pub(crate) fn only_term_up_to(&self, last: u64) -> Option<Term> {
        let term = self.agreed_term(1)?;
        let mut logs = self.servers.iter().filter_map(|server| server.log).filter(|log| log.last_index() > Index(0));
        // Terms never decrease in matching logs, so the two ends of a log tell the rest.
        let is_uniform =
            logs.all(|log| log.base().index == Index(0) && log.term(log.last_index().min(Index(last))) == Some(term));
        (is_uniform && self.has_matching_logs()).then_some(term)
    }

    /// Returns the term that all entries at an index have, also in snapshots. It is `None` if no log has one, if they
    /// differ, if they are holes of Multi-Paxos, or if a server has just removed its entry there.
    fn agreed_term(&self, index: u64) -> Option<Term> {
        let mut replaced = self.servers.iter().filter_map(|server| server.replaced);
        if replaced.any(|removed| (removed.at.index.0..removed.at.index.0 + removed.count).contains(&index)) {
            return None;
        }

        let mut entries = self.servers.iter().filter_map(|server| server.entry(index));
        let first = entries.next()?;
        // By Log Matching, the term tells the content, which can be large.
        let term_implies_content = self.has_matching_logs();
        let agrees = entries.all(|other| other.term == first.term && (term_implies_content || other == first));
        let mut all_terms = self.servers.iter().filter_map(|server| self.term_at(server, Index(index)));
        let snapshots_agree = all_terms.all(|term| term == first.term);
        let is_hole = first.term == Term(0);
        (agrees && snapshots_agree && !is_hole).then_some(first.term)
    }
}
