//! The answer to "Could these logs exist?", the typical question of an exam.
//!
//! All servers start in term 0 with empty logs. They follow Figure 2 of the paper, lose no data, and have no snapshots
//! and no membership changes.
//!
//! - [`table`]: the logs of a question, with its names and roles. [`read`], [`row`] and [`link`] read them from text.
//! - [`decoration`]: the plain form of a pasted table. [`pairs`] and [`edges`] decide what only the whole table shows.
//! - [`read_question`]: such a table inside the text of a question.
//! - [`answer`]: the whole answer for such a table.
//! - [`backwards`]: the elections that lead to the logs.
//! - [`contradiction`]: the reason why no run has these logs.
//! - [`outlook`]: who can win the next election, which entries are committed, and which ones can be lost.
//! - [`run`]: the run as a scenario.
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

use alloc::boxed::Box;
use alloc::string::String;
use alloc::vec::Vec;
use core::cell::RefCell;

use raft_core::{Index, Position, ServerId, Term};
use raft_sim_scenario::{Scenario, Start};

pub use self::answer::{EntryRisk, LogAnswer};
use self::backwards::{Chain, Election, ElectionSearch, LearnedCommit, ServerSet, chains, common, end, has};
pub use self::contradiction::{Cell, Contradiction};
pub use self::link::QUESTION;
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
mod vocabulary;
mod read_error;
mod run;
mod table;
mod backwards;

#[cfg(test)]
mod tests;

/// The maximum number of servers.
pub const MOST_SERVERS: usize = backwards::MOST_SERVERS;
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

/// A contradiction, and the first term whose leader could get no majority.
type Refutation = (Contradiction, Option<Chain>);

impl Logs {
    /// Returns the logs with which a scenario starts. Returns `None` if its `start` lines have no entries, or if the
    /// logs are too long or too many for an answer.
    pub fn of_start(scenario: &Scenario) -> Option<Logs> {
        let starts = || scenario.starts.iter();
        let is_small = scenario.servers.len() <= MOST_SERVERS && starts().all(|start| start.log.len() <= MOST_ENTRIES);
        let all_vote = scenario.learners.is_empty() && scenario.spares.is_empty();
        if scenario.protocol != raft_sim_scenario::Protocol::Raft
            || !is_small
            || !all_vote
            || starts().all(|start| start.log.is_empty())
        {
            return None;
        }
        let log = |server: &ServerId| {
            let start = starts().find(|start| start.server == *server);
            let log = start.map(|start| start.log.iter().map(|(term, _)| *term).collect()).unwrap_or_default();
            ServerLog { server: *server, log, term: None, vote: None, commit: Index(0) }
        };
        let committed = |start: &Start| {
            let (term, _) = start.log.get(start.commit.0.checked_sub(1)? as usize)?;
            Some(Position { term: *term, index: start.commit })
        };
        let servers = scenario.servers.iter().map(log).collect();
        Some(Logs { servers, no_op: false, confirmed: starts().filter_map(committed).collect() })
    }

    /// Returns the same logs for a cluster whose new leaders append an empty entry, or do not.
    #[must_use]
    pub fn with_no_op(self, no_op: bool) -> Logs {
        Logs { no_op, ..self }
    }

    /// Returns a run with the fewest elections that leads to these logs, or the reason why there is none.
    pub fn run(&self) -> Result<Origin, Contradiction> {
        let (facts, elections) = self.elections()?;
        Ok(self.origin(&facts, &elections, ""))
    }

    /// Returns the reason why no run leads to these logs; `None` if one does. Unlike [`Logs::run`], it writes no run.
    pub fn objection(&self) -> Option<Contradiction> {
        self.elections().err()
    }

    /// Returns the highest term of an entry or a server.
    fn newest_term(&self) -> Term {
        let terms = self.servers.iter().map(|row| end(&row.log).term.max(row.term.unwrap_or_default()));
        terms.max().unwrap_or_default()
    }

    fn elections(&self) -> Result<(Commitments, Vec<Election>), Contradiction> {
        self.elections_or_unelected().map_err(|error| error.0)
    }

    fn elections_or_unelected(&self) -> Result<(Commitments, Vec<Election>), Box<Refutation>> {
        match self.static_contradiction() {
            Some(reason) => Err(Box::new((reason, None))),
            None => self.find(&SearchInput::new(self), None, None).ok_or_else(|| Box::new(self.contradiction())),
        }
    }

    /// Returns the shortest run in which one entry is committed, or another one is not.
    fn find(
        &self,
        view: &SearchInput,
        committed: Option<Position>,
        open: Option<Position>,
    ) -> Option<(Commitments, Vec<Election>)> {
        let mut facts: Vec<(Option<usize>, Position)> = Vec::new();
        facts.extend(committed.into_iter().chain(self.confirmed.iter().copied()).map(|entry| (None, entry)));
        for (server, known) in self.servers.iter().enumerate().filter(|(_, known)| known.commit > Index(0)) {
            facts.push((Some(server), end(&known.log[..known.commit.0 as usize])));
        }
        // Without a run to the logs alone, the facts need no search.
        let any = view.search(&Commitments::default(), open, &[]).run()?;
        match facts.is_empty() {
            true => Some((Commitments::default(), any)),
            false => view.with_facts(&facts, Commitments::default(), open),
        }
    }
}

/// The entries that a run must commit.
#[derive(Clone, Debug, Default)]
struct Commitments {
    /// Entries that the leader of their term stores on a majority.
    committed: Vec<Position>,
    /// The commits that particular servers must know of.
    learns: Vec<LearnedCommit>,
}

/// The logs as the search needs them.
struct SearchInput {
    logs: Vec<Vec<Term>>,
    until: Vec<Option<Term>>,
    votes: Vec<Option<usize>>,
    chains: Vec<Chain>,
    no_op: bool,
    has_leader: bool,
}

impl SearchInput {
    fn new(logs: &Logs) -> SearchInput {
        let terms: Vec<Vec<Term>> = logs.servers.iter().map(|server| server.log.clone()).collect();
        let until = logs.servers.iter().map(|server| server.term).collect();
        let place = |vote| logs.servers.iter().position(|row| row.server == vote);
        let votes = logs.servers.iter().map(|row| row.vote.and_then(place)).collect();
        SearchInput { chains: chains(&terms), logs: terms, until, votes, no_op: logs.no_op, has_leader: false }
    }

    /// Makes a server the leader of the last term. Its log gets one more entry, which only this leader can have appended.
    fn led_by(mut self, leader: usize, term: Term) -> SearchInput {
        self.logs[leader].push(term);
        // No later term has a leader, and the search is faster without known terms.
        self.until[leader] = self.until[leader].filter(|_| self.votes[leader].is_some());
        SearchInput { chains: chains(&self.logs), has_leader: true, ..self }
    }

    fn search<'a>(&'a self, facts: &'a Commitments, open: Option<Position>, only: &'a [Term]) -> ElectionSearch<'a> {
        let Commitments { committed, learns } = facts;
        let SearchInput { logs, until, votes, no_op, has_leader, .. } = self;
        let failed = RefCell::default();
        ElectionSearch {
            logs,
            until,
            votes,
            no_op: *no_op,
            has_leader: *has_leader,
            committed,
            learns,
            open,
            only,
            failed,
        }
    }

    /// Chooses the term in which each fact becomes true, and returns the shortest run for the first choice that works.
    fn with_facts(
        &self,
        open: &[(Option<usize>, Position)],
        chosen: Commitments,
        must_stay_open: Option<Position>,
    ) -> Option<(Commitments, Vec<Election>)> {
        if must_stay_open.is_some_and(|entry| chosen.committed.iter().any(|commit| self.holds(*commit, entry))) {
            return None;
        }
        let Some(((server, entry), rest)) = open.split_first() else {
            let elections = self.search(&chosen, must_stay_open, &[]).run()?;
            return Some((chosen, elections));
        };
        if server.is_none() && chosen.committed.iter().any(|commit| self.holds(*commit, *entry)) {
            return self.with_facts(rest, chosen, must_stay_open);
        }
        self.commits_of(*entry).into_iter().find_map(|commit| {
            let mut chosen = chosen.clone();
            if !chosen.committed.contains(&commit) {
                chosen.committed.push(commit);
            }
            chosen.learns.extend(server.map(|server| LearnedCommit { server, entry: *entry, term: commit.term }));
            self.with_facts(rest, chosen, must_stay_open)
        })
    }

    /// Returns true if the log that ends with `last` has an entry.
    fn holds(&self, last: Position, entry: Position) -> bool {
        entry.index <= last.index && self.logs.iter().any(|log| has(log, last) && has(log, entry))
    }

    /// Returns the entries with which a leader can commit an entry: the entry itself in its own term, or the first entry
    /// of a later term (§5.4.2). All later leaders have a committed entry, and so has a majority.
    fn commits_of(&self, entry: Position) -> Vec<Position> {
        let mut commits = Vec::new();
        for chain in self.chains.iter().filter(|chain| chain.term >= entry.term) {
            let first = Position { term: chain.term, index: chain.start.index.next() };
            let commit = if chain.term == entry.term { entry } else { first };
            let follows = self.holds(chain.end, entry);
            let holders = self.logs.iter().filter(|log| has(log, commit)).count();
            let mut later = self.chains.iter().filter(|later| later.term > chain.term);
            if follows && holders > self.logs.len() / 2 && later.all(|later| self.holds(later.end, commit)) {
                commits.push(commit);
            }
        }
        commits
    }
}
