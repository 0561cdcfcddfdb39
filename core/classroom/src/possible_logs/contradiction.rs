//! The reason why no run has some logs, with the two entries that contradict each other.
//!
//! A *static* contradiction shows in one or two logs. Any other reason is found by repeating the failed search with
//! fewer demands, until it is clear which one cannot be met: a commit, a vote, or the majority of one or two leaders.
//! A [`Chain`] is the entries of one term.
//!
//! `input.has_run(terms)` ignores commits, and demands a majority only of the leaders of `terms`, or of all for `&[]`.

use alloc::vec::Vec;

use raft_core::{Index, Position, ServerId};
use raft_sim_scenario::text::Text;

use super::history::SearchInput;
use super::log::{Chain, EMPTY, end, end_before, has};
use super::{Logs, ServerLog};

/// A reason why no run leads to the logs.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Contradiction {
    /// The reason in one sentence.
    pub text: Text,
    /// The two cells that cannot be in the same picture.
    pub cells: [Cell; 2],
}

/// A place in the grid of logs.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Cell {
    /// The server.
    pub server: ServerId,
    /// The index in its log. 0 means the server itself.
    pub index: Index,
}

impl Contradiction {
    /// Says that a scenario starts with these logs.
    pub fn at_start(self) -> Text {
        text!("Raft never produces the logs of the \"start\" lines: {reason}", reason = self.text)
    }
}

impl Cell {
    /// Returns the cell that stands for a server itself, such as for its term or its vote.
    pub(super) fn of_server(server: ServerId) -> Cell {
        Cell { server, index: Index(0) }
    }
}

impl ServerLog {
    fn cell(&self, index: u64) -> Cell {
        Cell { server: self.server, index: Index(index) }
    }
}

pub(super) struct Refutation {
    pub reason: Contradiction,
    /// The first term whose leader could get no majority, whatever happened in the other terms.
    pub unelected: Option<Chain>,
}

/// Finds a term that is lower than the one before it. The current term counts as the last one.
fn decreasing_terms(row: &ServerLog) -> Option<Contradiction> {
    let server = row.server;
    if let Some(offset) = (1..row.log.len()).find(|&offset| row.log[offset - 1] > row.log[offset]) {
        let index = offset as u64 + 1;
        let text = text!(
            "In {server}, entry {index} has term {term}, but the entry before it has the higher term {last}.",
            server,
            index,
            term = row.log[offset],
            last = row.log[offset - 1]
        );
        return Some(Contradiction { text, cells: [row.cell(index - 1), row.cell(index)] });
    }

    let last = end(&row.log);
    let term = row.term.filter(|term| *term < last.term)?;
    let text = text!(
        "{server} has an entry of term {last}, so its current term cannot be {term}.",
        server,
        last = last.term,
        term
    );
    Some(Contradiction { text, cells: [row.cell(last.index.0), Cell::of_server(server)] })
}

/// Finds an entry that two logs share although they differ before it (§5.3).
fn log_mismatch(one: &ServerLog, other: &ServerLog) -> Option<Contradiction> {
    let length = one.log.len().min(other.log.len());
    let difference = (0..length).find(|&offset| one.log[offset] != other.log[offset])?;
    let shared = (difference..length).find(|&offset| one.log[offset] == other.log[offset])?;

    let index = shared as u64 + 1;
    let text = text!(
        "{one} and {other} both have entry {index} of term {term}, and differ before it.",
        one = one.server,
        other = other.server,
        index,
        term = one.log[shared]
    );
    Some(Contradiction { text, cells: [one.cell(index), other.cell(index)] })
}

/// Finds a term that starts at different indexes in two logs, and so would have two leaders (§5.2).
fn two_leaders(one: &ServerLog, other: &ServerLog) -> Option<Contradiction> {
    for (offset, term) in one.log.iter().enumerate() {
        let starts_term = offset == 0 || one.log[offset - 1] != *term;
        if starts_term
            && let Some(other_offset) = other.log.iter().position(|other_term| other_term == term)
            && other_offset != offset
        {
            let (first, second) = (offset + 1, other_offset + 1);
            let text = text!(
                "Term {term} has one leader, which appends all its entries to one log: they cannot start at entry {first} in {one} and at entry {second} in {other}.",
                term,
                first,
                one = one.server,
                second,
                other = other.server
            );
            return Some(Contradiction { text, cells: [one.cell(first as u64), other.cell(second as u64)] });
        }
    }
    None
}

impl Logs {
    /// Returns a contradiction that needs no search. Exams tell the three kinds apart by their cells: the same server,
    /// the same index, or neither. Another order of the checks would change the exam of a seed.
    pub(super) fn static_contradiction(&self) -> Option<Contradiction> {
        let in_one_log = self.servers.iter().find_map(decreasing_terms);
        in_one_log.or_else(|| self.find_in_pairs(log_mismatch)).or_else(|| self.find_in_pairs(two_leaders))
    }

    fn find_in_pairs(&self, check: fn(&ServerLog, &ServerLog) -> Option<Contradiction>) -> Option<Contradiction> {
        let mut rows = self.servers.iter().enumerate();
        rows.find_map(|(position, one)| self.servers[position + 1..].iter().find_map(|other| check(one, other)))
    }

    /// Explains why the search has found no run to logs without a static contradiction.
    pub(super) fn refutation(&self) -> Refutation {
        let input = SearchInput::new(self);
        if input.has_run(&[]) {
            return Refutation { reason: self.impossible_commit(&input), unelected: None };
        }

        let unelected = input.chains.iter().copied().find(|chain| !input.has_run(&[chain.term]));
        let reason = self.impossible_vote().unwrap_or_else(|| match unelected {
            Some(chain) => self.no_majority(chain),
            None => self.competing_leaders(&input),
        });
        Refutation { reason, unelected }
    }

    /// Blames two terms whose leaders cannot both have a majority, or else the first and the last term.
    fn competing_leaders(&self, input: &SearchInput) -> Contradiction {
        let chains = &input.chains;
        let mut pairs = chains.iter().flat_map(|one| chains.iter().map(move |other| (one, other)));
        let pair = pairs.find(|(one, other)| one.term < other.term && !input.has_run(&[one.term, other.term]));
        let (one, other) = pair.unwrap_or((&chains[0], &chains[chains.len() - 1]));

        let text = text!(
            "The leaders of terms {one} and {other} could not both get a majority: too many servers already had newer entries.",
            one = one.term,
            other = other.term
        );
        Contradiction { text, cells: [self.first_cell(*one), self.first_cell(*other)] }
    }

    /// Names the servers whose logs were too new to vote for a chain's leader, if there are at least `min_servers`.
    pub(super) fn refusals(&self, chain: Chain, min_servers: usize) -> Option<Text> {
        let rows = self.servers.iter().filter(|row| end_before(&row.log, chain.term) > chain.start);
        let servers: Vec<ServerId> = rows.map(|row| row.server).collect();
        (servers.len() >= min_servers).then(|| {
            text!(
                "The leader of term {term} needed {votes} of {all} votes. Entries that were newer than its log are in {servers}.",
                term = chain.term,
                votes = self.servers.len() / 2 + 1,
                all = self.servers.len(),
                servers = Text::list(servers)
            )
        })
    }

    /// Returns the first entry of a term in the first log that has it.
    fn first_cell(&self, chain: Chain) -> Cell {
        let first = chain.first_entry();
        self.first_holder(first).cell(first.index.0)
    }

    fn first_holder(&self, entry: Position) -> &ServerLog {
        self.servers.iter().find(|row| has(&row.log, entry)).unwrap_or(&self.servers[0])
    }

    /// Adds the known votes one by one, and blames the first that makes the logs impossible.
    fn impossible_vote(&self) -> Option<Contradiction> {
        let is_possible_with = |voters: usize| {
            let mut logs = self.clone();
            for row in &mut logs.servers[voters..] {
                row.vote = None;
            }
            SearchInput::new(&logs).has_run(&[])
        };
        let voter = (0..self.servers.len()).find(|&voter| is_possible_with(voter) && !is_possible_with(voter + 1))?;

        let ServerLog { server, term, vote, .. } = self.servers[voter];
        let vote = self.servers[self.row_of(vote?)?].server;
        let text = text!("{server} cannot have voted for {vote} in term {term}.", server, vote, term = term?);
        Some(Contradiction { text, cells: [Cell::of_server(server), Cell::of_server(vote)] })
    }

    /// Explains why the leader of a chain got no majority: its log was too old (§5.4.1), or too few reached its term.
    fn no_majority(&self, chain: Chain) -> Contradiction {
        let Chain { term, start, .. } = chain;
        // Of equal logs, `max_by_key` returns the last one, so `rev` makes the first server the example.
        let earlier_logs = self.servers.iter().rev().map(|row| (row, end_before(&row.log, term)));
        let Some((row, newest)) = earlier_logs.filter(|(_, last)| *last > start).max_by_key(|(_, last)| *last) else {
            let text = text!("Too few servers have reached term {term}: its leader needed votes of a majority.", term);
            let behind = self.servers.iter().find(|row| row.term.is_some_and(|current| current < term));
            let server = behind.unwrap_or(&self.servers[0]).server;
            return Contradiction { text, cells: [self.first_cell(chain), Cell::of_server(server)] };
        };

        let server = row.server;
        let index = newest.index;
        let text = if start == EMPTY {
            text!(
                "Nobody could win term {term} with an empty log: too many servers already had newer entries, such as entry {index} of term {of} in {server}.",
                term,
                index,
                of = newest.term,
                server
            )
        } else {
            text!(
                "Nobody could win term {term} with a log that ended with entry {last} of term {before}: too many servers already had newer entries, such as entry {index} of term {of} in {server}.",
                term,
                last = start.index,
                before = start.term,
                index,
                of = newest.term,
                server
            )
        };
        Contradiction { text, cells: [self.first_cell(chain), row.cell(index.0)] }
    }

    /// Returns the first entry that is given as committed and that no leader can commit, or else the newest given one.
    fn doubtful_commit(&self, input: &SearchInput) -> Position {
        let known = self.servers.iter().map(|row| end(&row.log[..row.commit.0 as usize]));
        let given = known.chain(self.confirmed.iter().copied()).filter(|entry| entry.index > Index(0));
        let impossible = given.clone().find(|entry| input.commits_of(*entry).is_empty());
        impossible.or_else(|| given.max()).unwrap_or_default()
    }

    /// Explains why logs that are possible in themselves cannot have the given committed entries.
    fn impossible_commit(&self, input: &SearchInput) -> Contradiction {
        let entry = self.doubtful_commit(input);
        let Position { index, term } = entry;
        let holder = self.first_holder(entry);
        let cell = holder.cell(index.0);

        let lacking = self.servers.iter().find(|row| !has(&row.log, entry));
        let is_on_majority = self.servers.iter().filter(|row| has(&row.log, entry)).count() > self.servers.len() / 2;
        if !is_on_majority && let Some(row) = lacking {
            let text = text!(
                "Entry {index} of term {term} cannot be committed: a committed entry stays on a majority, and too many servers lack it, such as {server}.",
                index,
                term,
                server = row.server
            );
            return Contradiction { text, cells: [cell, row.cell(index.0.min(row.log.len() as u64))] };
        }

        let has_entry = |chain: &Chain| self.servers.iter().any(|row| has(&row.log, chain.end) && has(&row.log, entry));
        if let Some(chain) = input.chains.iter().find(|chain| chain.term > term && !has_entry(chain)) {
            let text = text!(
                "Entry {index} of term {term} cannot be committed: all later leaders have a committed entry, and the leader of term {later} did not have it.",
                index,
                term,
                later = chain.term
            );
            return Contradiction { text, cells: [cell, self.first_cell(*chain)] };
        }

        let text = text!(
            "Entry {index} of term {term} cannot be committed: no leader could store an entry of its own term on a majority.",
            index,
            term
        );
        Contradiction { text, cells: [cell, Cell::of_server(lacking.unwrap_or(holder).server)] }
    }
}
