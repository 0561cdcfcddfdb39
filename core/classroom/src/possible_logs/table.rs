//! Logs as an exam prints them: with its own names for the servers, a leader, and servers that are down.

use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

use raft_core::{Index, ServerId, Term};
use raft_sim_scenario::labels::Labels;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::units;

use super::{Logs, ServerLog, end};

/// The logs of a question, and what it says about the servers.
///
/// ```
/// use raft_sim_classroom::possible_logs::LogTable;
///
/// let table = LogTable::read(["a: [2][2] down\nb: [2][2]\nc: [2]"]).expect("a table");
/// let answer = table.answer().expect("possible logs");
/// assert_eq!(table.with_names(&answer.candidates[1]), "b can win with the vote of c.");
/// ```
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct LogTable {
    /// The logs from index 1.
    pub logs: Logs,
    /// The names of S1, S2 and so on; empty if the question uses these names.
    pub(super) names: Vec<String>,
    /// The leader of the newest term.
    pub(super) leader: Option<ServerId>,
    /// The servers that stay down.
    pub(super) down: Vec<ServerId>,
    /// The first index that the question prints.
    pub(super) first: Index,
}

impl Default for LogTable {
    fn default() -> LogTable {
        LogTable { logs: Logs::default(), names: Vec::new(), leader: None, down: Vec::new(), first: Index(1) }
    }
}

impl LogTable {
    /// Returns the table of a start on the whiteboard. It has the names only if they all differ.
    pub(crate) fn drawn(logs: Logs, labels: &Labels, leader: Option<ServerId>, down: Vec<ServerId>) -> LogTable {
        let names: Vec<String> = logs.servers.iter().map(|row| labels.name(row.server)).collect();
        let all_differ = names.iter().enumerate().all(|(position, name)| !names[..position].contains(name));
        let is_numbered = (1..).zip(&logs.servers).all(|(number, row)| row.server.0 == number);
        let has_names = logs.servers.iter().any(|row| labels.own_name(row.server).is_some());
        let names = if has_names && is_numbered && all_differ { names } else { Vec::new() };

        // A table can hide only the entries of term 1 with which all logs start.
        let hideable = logs.servers.iter().map(|row| row.log.iter().take_while(|term| term.0 == 1).count()).min();
        let first = Index(labels.first_index()).min(Index(hideable.unwrap_or(0) as u64 + 1));
        LogTable { logs, names, leader, down, first }
    }

    /// Returns the name of a server in the question.
    pub fn name(&self, server: ServerId) -> String {
        self.own_name(server.0).map_or_else(|| server.to_string(), String::from)
    }

    fn own_name(&self, number: u32) -> Option<&str> {
        Some(self.names.get(number.checked_sub(1)? as usize)?)
    }

    /// Returns true unless the servers are S1, S2 and so on.
    pub fn has_own_names(&self) -> bool {
        !self.names.is_empty() || (1..).zip(&self.logs.servers).any(|(number, row)| row.server.0 != number)
    }

    /// Returns a sentence of the answer with the names of the question.
    pub fn with_names(&self, sentence: &str) -> String {
        let is_border = |c: char| !c.is_ascii_alphanumeric();
        let named = |piece: &str| {
            let word = piece.trim_end_matches(is_border);
            let name = units::named(word, 'S').and_then(|number| self.own_name(number));
            [name.unwrap_or(word), &piece[word.len()..]].concat()
        };
        sentence.split_inclusive(is_border).map(named).collect()
    }

    /// Says how a run calls the servers, if the question has other names.
    pub fn names_in_runs(&self) -> Option<Text> {
        let pair = |(number, name)| text!("{name} is {server}", name = Text::verbatim(name), server = ServerId(number));
        let names = Text::list((1..).zip(&self.names).map(pair));
        (!self.names.is_empty()).then(|| text!("In the run, {names}.", names))
    }

    /// Returns the first index that the question prints.
    pub fn first(&self) -> Index {
        self.first
    }

    /// Returns true if a server stays down.
    pub fn is_down(&self, server: ServerId) -> bool {
        self.down.contains(&server)
    }

    /// Returns the leader and its term. Without a given term, this is the lowest one that it can lead.
    pub fn leader(&self) -> Option<(ServerId, Term)> {
        let row = self.row(self.leader?)?;
        let newest = self.logs.newest_term().max(Term(1));

        // A leader has all entries of its own term, so a server that lacks one leads a later term.
        let is_ahead = |other: &ServerLog| end(&other.log).term == newest && end(&other.log) > end(&row.log);
        let lowest = Term(newest.0 + u64::from(self.logs.servers.iter().any(is_ahead)));
        Some((row.server, row.term.unwrap_or(lowest)))
    }

    fn row(&self, server: ServerId) -> Option<&ServerLog> {
        self.logs.servers.iter().find(|row| row.server == server)
    }

    /// Returns the words that follow the log of a server, such as `term 3 vote S2 down`.
    pub fn facts(&self, server: ServerId) -> String {
        let Some(ServerLog { term, vote, commit, .. }) = self.row(server) else { return String::new() };
        let facts = [
            term.map(|term| format!("term {term}")),
            vote.map(|vote| format!("vote {}", self.name(vote).replace(' ', ""))),
            (commit.0 > 0).then(|| format!("commit {commit}")),
            (self.leader == Some(server)).then(|| "leader".into()),
            self.is_down(server).then(|| "down".into()),
        ];
        facts.into_iter().flatten().collect::<Vec<_>>().join(" ")
    }

    /// Returns the things that the answer takes as given, although the question does not say them.
    pub fn assumptions(&self) -> Vec<Text> {
        let leader = self.leader().filter(|(server, _)| self.row(*server).is_some_and(|row| row.term.is_none()));
        let assumptions = [
            (self.first.0 > 1).then(|| text!("Before index {index}, all logs have term 1.", index = self.first)),
            leader.map(|(_, term)| text!("The leader is in term {term}.", term)),
        ];
        assumptions.into_iter().flatten().collect()
    }
}
