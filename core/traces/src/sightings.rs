//! The known problems of a log, each with the number of its lines, its first line and its peers.
//!
//! The lines of a problem are its *signals*, which have one of its phrases, and its *anchors*, which show it together
//! with the lines around them. A line can be both.

use alloc::string::{String, ToString};
use alloc::vec::Vec;

use raft_sim_scenario::text::Text;

use super::LogReader;
use super::problems::{Advice, Explained, Problem};
use super::signals::Signal;

/// The maximum number of named peers.
const MAX_PEERS: usize = 4;

/// A known problem in a log.
#[derive(Clone, PartialEq, Eq, Debug)]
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
        if self.peers.is_empty() {
            return text!("{what} ({lines})", what, lines);
        }

        let peers = Text::list(self.peers.iter().map(Text::verbatim));
        text!("{what} ({lines}, about {peers})", what, lines, peers)
    }
}

/// Returns the problems of a log whose parts are not merged yet, the one that explains most first.
pub(crate) fn all(reader: &LogReader) -> Vec<Sighting> {
    let evidence = &reader.server_log.evidence;
    let trouble = evidence.ranking().filter(|problem| problem.is_trouble());
    let mut sightings: Vec<Sighting> = trouble.filter_map(|problem| sighting(problem, reader)).collect();
    sightings.sort_by_key(|sighting| sighting.has_ended);

    let mut explained = Explained::default();
    sightings.retain(|sighting| explained.insert(sighting.problem, evidence));
    sightings
}

fn sighting(problem: &'static Problem, reader: &LogReader) -> Option<Sighting> {
    let evidence = &reader.server_log.evidence;
    let all_signals = &reader.server_log.signals;
    let signals = all_signals.iter().filter(|signal| signal.problem.name == problem.name);
    let anchors = evidence.anchors(problem);
    let is_anchor = |signal: &&Signal| anchors.binary_search(&signal.file_line()).is_ok();

    // The line to show is the first whose trouble is still open. A signal is better than an anchor.
    let first = match signals.clone().min_by_key(|signal| (evidence.staleness(problem, signal.file_line()), signal.at))
    {
        Some(signal) => signal.file_line(),
        None => *anchors.iter().min_by_key(|anchor| evidence.staleness(problem, **anchor))?,
    };
    let has_ended = evidence.has_ended(problem, first);

    // While some trouble is open, the peers whose trouble has ended are left out.
    let relevant = signals.clone().filter(|signal| evidence.has_ended(problem, signal.file_line()) == has_ended);
    let peers = first_peers(relevant.chain(all_signals.iter().filter(is_anchor)), reader);

    let (file, line) = reader.origin(first.1);
    Some(Sighting {
        problem,
        count: anchors.len() + signals.filter(|signal| !is_anchor(signal)).count(),
        file,
        line,
        peers,
        has_ended,
        advice: evidence.advice(problem, first, |id| Text::verbatim(reader.names.displayed(id))),
        meaning: evidence.meaning(problem, first),
    })
}

fn first_peers<'a>(signals: impl Iterator<Item = &'a Signal>, reader: &LogReader) -> Vec<String> {
    let mut peers = Vec::new();
    for peer in signals.filter_map(|signal| signal.peer.as_deref()) {
        let peer = reader.names.displayed(peer).to_string();
        if peers.len() < MAX_PEERS && !peers.contains(&peer) {
            peers.push(peer);
        }
    }
    peers
}
