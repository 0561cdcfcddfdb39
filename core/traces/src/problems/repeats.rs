//! Drops the results that repeat earlier ones.
//!
//! Several rows of the table can describe one problem. They form a *family*, named after the general row (`same-as`).
//! A result is new only if it has a new line, and within a family only if this line is about another peer.

use alloc::collections::{BTreeMap, BTreeSet};

use super::evidence::FileLine;
use super::{LogEvidence, Problem};

/// The lines and peers that earlier results have explained.
#[derive(Default)]
pub(crate) struct Explained<'a> {
    lines: BTreeSet<FileLine>,
    /// The peers of each family.
    peers: BTreeMap<&'static str, BTreeSet<&'a str>>,
}

impl<'a> Explained<'a> {
    /// Records the next result. Returns false if it only repeats earlier ones.
    pub(crate) fn insert(&mut self, problem: &Problem, evidence: &'a LogEvidence) -> bool {
        let mut lines = evidence.lines_showing(problem);
        // A peer that was away at the start must not hide its later failure.
        if lines.iter().any(|line| !evidence.has_ended(problem, *line)) {
            lines.retain(|line| !evidence.has_ended(problem, *line));
        }

        let family = problem.same_as.unwrap_or(problem.name);
        let is_new = !lines.iter().all(|line| self.covers(*line, family, evidence));

        let peers = lines.iter().flat_map(|line| &evidence.details(*line).peers);
        self.peers.entry(family).or_default().extend(peers.map(|peer| &**peer));
        self.lines.extend(lines);
        is_new
    }

    fn covers(&self, line: FileLine, family: &str, evidence: &LogEvidence) -> bool {
        if self.lines.contains(&line) {
            return true;
        }

        let Some(known_peers) = self.peers.get(family) else { return false };
        let peers = &evidence.details(line).peers;
        peers.is_empty() || peers.iter().any(|peer| known_peers.contains(peer.as_str()))
    }
}
