//! The answer to "Could these logs exist?", the typical question of an exam.
//!
//! All servers start in term 0 with empty logs. They follow Figure 2 of the paper, lose no data, and have no snapshots
//! and no membership changes.
//!
//! - [`table`]: the logs of a question, with its names and roles. [`read`], [`row`] and [`link`] read them from text.
//! - [`decoration`]: the plain form of a pasted table. [`pairs`] and [`edges`] decide what only the whole table shows.
//! - [`read_question`]: such a table inside the text of a question.
//! - [`answer`]: the whole answer for such a table.
//! - [`history`]: the commits of a run that leads to the logs, and [`backwards`]: its elections.
//! - [`contradiction`]: the reason why no run has these logs.
//! - [`outlook`]: who can win the next election, which entries are committed, and which ones can be lost.
//! - [`run`]: the run as a scenario.
//! - [`start_lines`]: the faults of a scenario's start, which has commands, terms and votes too.
//! - [`exam`]: exam questions with a key.
//!
//! ```
//! use raft_sim_classroom::possible_logs::Logs;
//!
//! let logs = Logs::read(["S1: 1", "S2: 2", "S3: 1"]).expect("three logs");
//! assert!(logs.run().is_ok());
//! let reason = logs.with_no_op(true).run().expect_err("a new leader's empty entry would be in a log");
//! assert_eq!(
//!     reason.text,
//!     "Nobody could win term 2 with an empty log: too many servers already had newer entries, such as entry 1 of term 1 \
//!      in S1."
//! );
//! ```

use alloc::string::String;
use alloc::vec::Vec;

use raft_core::{Index, Position, ServerId, Term};
use raft_sim_scenario::{Protocol, Scenario, Start};

pub use self::answer::{EntryRisk, LogAnswer};
use self::backwards::ServerSet;
pub use self::contradiction::{Cell, Contradiction};
pub use self::link::QUESTION;
use self::log::{common, end, has};
pub use self::outlook::{Candidate, Committed, Fate, Outlook};
pub use self::read_error::ReadError;
pub use self::read_question::PastedQuestion;
pub use self::table::LogTable;

mod answer;
mod contradiction;
pub mod exam;
mod link;
mod outlook;
mod read_question;
mod read;
mod decoration;
mod edges;
mod entry;
mod pairs;
mod line_kinds;
mod row;
mod words;
mod vocabulary;
mod read_error;
mod run;
mod table;
mod log;
mod history;
pub mod start_lines;
mod backwards;

#[cfg(test)]
mod tests;

// A `ServerSet` has a bit for each server in a `u8`, and Moodle's `SHARES` has a value for each number of servers.
/// The maximum number of servers.
pub const MOST_SERVERS: usize = 7;
/// The maximum number of entries in a log.
pub const MOST_ENTRIES: usize = 40;
/// The highest term.
pub const MOST_TERMS: u64 = 99;

/// The logs of a cluster, and what else is known about its run.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Logs {
    /// The servers of the cluster, in ascending order.
    pub servers: Vec<ServerLog>,
    /// True if a new leader appends an empty entry (§8). Figure 2 has no such entries.
    pub no_op: bool,
    /// Entries whose writes a client knows to be successful.
    pub confirmed: Vec<Position>,
}

/// The log of a server.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ServerLog {
    /// The name of the server.
    pub server: ServerId,
    /// The terms of its entries from index 1.
    pub log: Vec<Term>,
    /// Its current term, if it is known.
    pub term: Option<Term>,
    /// Its vote in this term, if it is known.
    pub vote: Option<ServerId>,
    /// The entries up to this index are committed, as the server knows. 0 if nothing is known.
    pub commit: Index,
}

/// A run that leads to the logs.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Origin {
    /// The leaders of the run, in order.
    pub leaders: Vec<(Term, ServerId)>,
    /// The text of its scenario.
    pub scenario: String,
}

impl Logs {
    /// Returns the logs with which a scenario starts. Returns `None` if its `start` lines have no entries, or if the
    /// logs are too long or too many for an answer.
    pub fn of_start(scenario: &Scenario) -> Option<Logs> {
        let starts = &scenario.starts;
        let is_small =
            scenario.servers.len() <= MOST_SERVERS && starts.iter().all(|start| start.log.len() <= MOST_ENTRIES);
        let all_vote = scenario.learners.is_empty() && scenario.spares.is_empty();
        let has_entries = starts.iter().any(|start| !start.log.is_empty());
        if scenario.protocol != Protocol::Raft || !is_small || !all_vote || !has_entries {
            return None;
        }

        let row = |server: &ServerId| {
            let start = starts.iter().find(|start| start.server == *server);
            let log = start.map(|start| start.log.iter().map(|(term, _)| *term).collect()).unwrap_or_default();
            ServerLog { server: *server, log, term: None, vote: None, commit: Index(0) }
        };
        let servers = scenario.servers.iter().map(row).collect();
        Some(Logs { servers, no_op: false, confirmed: starts.iter().filter_map(last_committed).collect() })
    }

    /// Returns the same logs for a cluster whose new leaders append an empty entry, or do not.
    #[must_use]
    pub fn with_no_op(self, no_op: bool) -> Logs {
        Logs { no_op, ..self }
    }

    /// Returns a run with the fewest elections that leads to these logs, or the reason why there is none.
    pub fn run(&self) -> Result<Origin, Contradiction> {
        let history = self.history().map_err(|refutation| refutation.reason)?;
        Ok(self.origin(&history, ""))
    }

    /// Returns the reason why no run leads to these logs; `None` if one does. Unlike [`Logs::run`], it writes no run.
    pub fn objection(&self) -> Option<Contradiction> {
        self.history().err().map(|refutation| refutation.reason)
    }

    /// Returns the highest term of an entry or a server.
    fn newest_term(&self) -> Term {
        let terms = self.servers.iter().map(|row| end(&row.log).term.max(row.term.unwrap_or_default()));
        terms.max().unwrap_or_default()
    }

    /// Returns the index of a server in `servers`.
    fn row_of(&self, server: ServerId) -> Option<usize> {
        self.servers.iter().position(|row| row.server == server)
    }
}

fn last_committed(start: &Start) -> Option<Position> {
    let (term, _) = start.log.get(start.commit.0.checked_sub(1)? as usize)?;
    Some(Position { term: *term, index: start.commit })
}
