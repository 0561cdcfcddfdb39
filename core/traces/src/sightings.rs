//! The known problems of a log, each with the number of its lines, its first line and its peers.

use alloc::string::{String, ToString};
use alloc::vec::Vec;

use raft_sim_scenario::text::Text;

use super::LogReader;
use super::problems::{Advice, Explained, Problem};
use super::signals::Signal;

/// The maximum number of named peers.
const PEERS: usize = 4;

/// A known problem in a log.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Sighting {
    /// The problem.
    pub problem: &'static Problem,
    /// The number of its lines.
    pub count: usize,
    /// The file of its first line, from 0.
    pub file: usize,
    /// The number of its first line in that file. Lines whose trouble has ended count only if there are no others.
    pub line: u64,
    /// The first other servers that its lines name.
    pub peers: Vec<String>,
    /// True if later lines show that the trouble of all its lines is over.
    pub has_ended: bool,
    /// The explanation of its first line.
    pub advice: Advice,
    meaning: Text,
}

impl Sighting {
    /// Returns the problem with its count and its peers.
    pub fn sentence(&self) -> Text {
        let what = self.meaning.clone();
        let lines = if self.count == 1 { text!("1 line") } else { text!("{n} lines", n = self.count) };
        match self.peers.is_empty() {
            true => text!("{what} ({lines})", what, lines),
            false => {
                let peers = Text::list(self.peers.iter().map(Text::verbatim));
                text!("{what} ({lines}, about {peers})", what, lines, peers)
            }
        }
    }
}

/// Returns the problems of a log whose files are not merged yet, the one that explains most first.
pub(crate) fn all(reader: &LogReader) -> Vec<Sighting> {
    let evidence = &reader.server_log.evidence;
    let name = |id: &str| reader.names.known(id).map_or(id, |server| reader.names.name(server)).to_string();
    let sighting = |problem: &'static Problem| {
        let lines = || reader.server_log.signals.iter().filter(|signal| signal.problem.name == problem.name);
        let anchors = evidence.anchors(problem);
        let is_anchor = |signal: &&Signal| anchors.binary_search(&(signal.source, signal.line)).is_ok();
        let count = anchors.len() + lines().filter(|signal| !is_anchor(signal)).count();
        let is_over = |signal: &Signal| evidence.has_ended((signal.source, signal.line));
        let first = lines()
            .min_by_key(|signal| (evidence.staleness((signal.source, signal.line)), signal.at))
            .map(|signal| (signal.source, signal.line));
        let (file, line) = first.or(anchors.iter().copied().min_by_key(|line| evidence.staleness(*line)))?;
        let (has_ended, meaning) = (evidence.has_ended((file, line)), evidence.meaning(problem, (file, line)));
        let mut peers: Vec<String> = Vec::new();
        let telling = lines()
            .filter(|signal| is_over(signal) == has_ended)
            .chain(reader.server_log.signals.iter().filter(is_anchor));
        for peer in telling.filter_map(|signal| signal.peer.as_deref()) {
            let peer = name(peer);
            if peers.len() < PEERS && !peers.contains(&peer) {
                peers.push(peer);
            }
        }
        let advice = evidence.advice(problem, (file, line), |id| Text::verbatim(name(id)));
        let line = line - reader.sources.get(file).map_or(0, |file| file.before);
        Some(Sighting { problem, count, file, line, peers, has_ended, advice, meaning })
    };
    let mut all: Vec<Sighting> =
        evidence.ranking().filter(|problem| problem.is_trouble()).filter_map(sighting).collect();
    all.sort_by_key(|sighting| sighting.has_ended);
    let mut explained = Explained::default();
    all.retain(|sighting| explained.insert(sighting.problem, evidence));
    all
}
