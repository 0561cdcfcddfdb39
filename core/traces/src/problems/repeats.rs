//! One problem takes one result, even if several rows describe it.

use alloc::collections::{BTreeMap, BTreeSet};

use super::evidence::LinePlace;
use super::{LogEvidence, Problem};

/// The lines and peers that earlier results have explained.
#[derive(Default)]
pub(crate) struct Explained<'a> {
    lines: BTreeSet<LinePlace>,
    /// The peers of each problem that has several rows.
    peers: BTreeMap<&'static str, BTreeSet<&'a str>>,
}

impl<'a> Explained<'a> {
    /// Records the next result. Returns false if it only repeats earlier ones.
    pub(crate) fn insert(&mut self, problem: &Problem, evidence: &'a LogEvidence) -> bool {
        let mut lines = evidence.lines_showing(problem);
        // A peer that was away at the start must not hide its later failure.
        if lines.iter().any(|line| !evidence.has_ended(*line)) {
            lines.retain(|line| !evidence.has_ended(*line));
        }
        let family = problem.same_as.unwrap_or(problem.name);
        let is_explained = |line: &LinePlace| {
            let peers = &evidence.details(*line).peers;
            let has_peer =
                |known: &BTreeSet<&str>| peers.is_empty() || peers.iter().any(|peer| known.contains(&**peer));
            self.lines.contains(line) || self.peers.get(family).is_some_and(has_peer)
        };
        let is_new = !lines.iter().all(is_explained);
        let peers = lines.iter().flat_map(|line| &evidence.details(*line).peers);
        self.peers.entry(family).or_default().extend(peers.map(|peer| &**peer));
        self.lines.extend(lines);
        is_new
    }
}
