//! The reason why no run has some logs, with the two entries that contradict each other.

use alloc::vec::Vec;

use raft_core::{Index, Position, ServerId, Term};
use raft_sim_scenario::text::Text;

use super::{Chain, Logs, SearchInput, end, has};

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

/// Returns the last entry of a log before those of a term.
pub(super) fn end_before(log: &[Term], term: Term) -> Position {
    end(&log[..log.iter().take_while(|other| **other < term).count()])
}

impl Logs {
    fn cell(&self, server: usize, index: u64) -> Cell {
        Cell { server: self.servers[server].server, index: Index(index) }
    }

    /// Returns a contradiction that needs no search: terms decrease, two logs differ before the same entry (§5.3), or a
    /// term has two leaders (§5.2).
    pub(super) fn static_contradiction(&self) -> Option<Contradiction> {
        let rows = || self.servers.iter().enumerate();
        for (place, row) in rows() {
            let server = row.server;
            if let Some(before) = row.log.windows(2).position(|pair| pair[0] > pair[1]) {
                let (index, term, last) = (before as u64 + 2, row.log[before + 1], row.log[before]);
                let text = text!(
                    "In {server}, entry {index} has term {term}, but the entry before it has the higher term {last}.",
                    server,
                    index,
                    term,
                    last
                );
                return Some(Contradiction { text, cells: [self.cell(place, index - 1), self.cell(place, index)] });
            }
            let last = end(&row.log);
            if let Some(term) = row.term.filter(|term| *term < last.term) {
                let text = text!(
                    "{server} has an entry of term {last}, so its current term cannot be {term}.",
                    server,
                    last = last.term,
                    term
                );
                return Some(Contradiction { text, cells: [self.cell(place, last.index.0), self.cell(place, 0)] });
            }
        }
        let pairs = || rows().flat_map(|one| rows().skip(one.0 + 1).map(move |other| (one, other)));
        for ((one, a), (other, b)) in pairs() {
            let both = a.log.iter().zip(&b.log);
            let Some(differ) = both.clone().position(|(a, b)| a != b) else { continue };
            if let Some(same) = both.skip(differ).position(|(a, b)| a == b) {
                let index = (differ + same) as u64 + 1;
                let text = text!(
                    "{one} and {other} both have entry {index} of term {term}, and differ before it.",
                    one = a.server,
                    other = b.server,
                    index,
                    term = a.log[differ + same]
                );
                return Some(Contradiction { text, cells: [self.cell(one, index), self.cell(other, index)] });
            }
        }
        for ((one, a), (other, b)) in pairs() {
            for (first, term) in
                a.log.iter().enumerate().filter(|(place, _)| *place == 0 || a.log[place - 1] != a.log[*place])
            {
                let Some(second) = b.log.iter().position(|other| other == term).filter(|second| *second != first)
                else {
                    continue;
                };
                let text = text!(
                    "Term {term} has one leader, which appends all its entries to one log: they cannot start at entry {first} in {one} and at entry {second} in {other}.",
                    term,
                    first = first + 1,
                    one = a.server,
                    second = second + 1,
                    other = b.server
                );
                return Some(Contradiction {
                    text,
                    cells: [self.cell(one, first as u64 + 1), self.cell(other, second as u64 + 1)],
                });
            }
        }
        None
    }

    /// Returns the reason why the search finds no run, and the first term whose leader could get no majority, whatever
    /// happened in the other terms.
    pub(super) fn contradiction(&self) -> (Contradiction, Option<Chain>) {
        let view = SearchInput::new(self);
        let fails = |terms: &[Term]| view.search(&super::Commitments::default(), None, terms).run().is_none();
        if !fails(&[]) {
            return (self.lost_commit(&view), None);
        }
        let unelected = view.chains.iter().copied().find(|chain| fails(&[chain.term]));
        if let Some(reason) = self.wrong_vote().or_else(|| Some(self.no_majority(unelected?))) {
            return (reason, unelected);
        }
        let pairs = view.chains.iter().flat_map(|one| view.chains.iter().map(move |other| (one, other)));
        let pair =
            pairs.filter(|(one, other)| one.term < other.term).find(|(one, other)| fails(&[one.term, other.term]));
        let (one, other) = pair.unwrap_or((&view.chains[0], &view.chains[view.chains.len() - 1]));
        let text = text!(
            "The leaders of terms {one} and {other} could not both get a majority: too many servers already had newer entries.",
            one = one.term,
            other = other.term
        );
        (Contradiction { text, cells: [self.first_cell(*one), self.first_cell(*other)] }, None)
    }

    /// Names the servers whose logs stand against the election of a term, if they are at least so many.
    pub(super) fn refusals(&self, chain: Chain, least: usize) -> Option<Text> {
        let rows = self.servers.iter().filter(|row| end_before(&row.log, chain.term) > chain.start);
        let servers: Vec<ServerId> = rows.map(|row| row.server).collect();
        (servers.len() >= least).then(|| {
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
        let first = Position { term: chain.term, index: chain.start.index.next() };
        let server = self.servers.iter().position(|row| has(&row.log, first)).unwrap_or(0);
        self.cell(server, first.index.0)
    }

    /// The logs are possible, but not with this vote and the ones before it.
    fn wrong_vote(&self) -> Option<Contradiction> {
        let is_possible = |votes: usize| {
            let known = self.servers.iter().enumerate().map(|(place, row)| {
                let vote = row.vote.filter(|_| place < votes);
                super::ServerLog { vote, commit: Index(0), ..row.clone() }
            });
            let view = SearchInput::new(&Logs { servers: known.collect(), no_op: self.no_op, confirmed: Vec::new() });
            view.search(&super::Commitments::default(), None, &[]).run().is_some()
        };
        let place = (0..self.servers.len()).find(|place| is_possible(*place) && !is_possible(place + 1))?;
        let row = &self.servers[place];
        let (server, term, vote) = (row.server, row.term?, row.vote?);
        let text = text!("{server} cannot have voted for {vote} in term {term}.", server, vote, term);
        let other = self.servers.iter().position(|row| row.server == vote)?;
        Some(Contradiction { text, cells: [self.cell(place, 0), self.cell(other, 0)] })
    }

    /// The leader of a term had a log that is too old for a majority (§5.4.1).
    fn no_majority(&self, chain: Chain) -> Contradiction {
        let Chain { term, start, .. } = chain;
        let rows = self.servers.iter().enumerate().map(|(place, row)| (end_before(&row.log, term), place));
        let newest = rows.filter(|(last, _)| *last > start).max_by_key(|(last, place)| (*last, usize::MAX - place));
        let Some((newest, place)) = newest else {
            let text = text!("Too few servers have reached term {term}: its leader needed votes of a majority.", term);
            let low = self.servers.iter().position(|row| row.term.is_some_and(|known| known < term)).unwrap_or(0);
            return Contradiction { text, cells: [self.first_cell(chain), self.cell(low, 0)] };
        };
        let (index, of, server) = (newest.index, newest.term, self.servers[place].server);
        let text = if start.index == Index(0) {
            text!(
                "Nobody could win term {term} with an empty log: too many servers already had newer entries, such as entry {index} of term {of} in {server}.",
                term,
                index,
                of,
                server
            )
        } else {
            text!(
                "Nobody could win term {term} with a log that ended with entry {last} of term {before}: too many servers already had newer entries, such as entry {index} of term {of} in {server}.",
                term,
                last = start.index,
                before = start.term,
                index,
                of,
                server
            )
        };
        Contradiction { text, cells: [self.first_cell(chain), self.cell(place, index.0)] }
    }

    /// The logs are possible, but not with these committed entries.
    fn lost_commit(&self, view: &SearchInput) -> Contradiction {
        let known = self.servers.iter().map(|row| end(&row.log[..row.commit.0 as usize]));
        let facts = || known.clone().chain(self.confirmed.iter().copied()).filter(|entry| entry.index > Index(0));
        let entry =
            facts().find(|entry| view.commits_of(*entry).is_empty()).or_else(|| facts().max()).unwrap_or_default();
        let (index, term) = (entry.index, entry.term);
        let holder = self.servers.iter().position(|row| has(&row.log, entry)).unwrap_or(0);
        let cell = self.cell(holder, index.0);
        let without = self.servers.iter().position(|row| !has(&row.log, entry));
        let holders = self.servers.iter().filter(|row| has(&row.log, entry)).count();
        if let Some(without) = without.filter(|_| holders <= self.servers.len() / 2) {
            let server = self.servers[without].server;
            let text = text!(
                "Entry {index} of term {term} cannot be committed: a committed entry stays on a majority, and too many servers lack it, such as {server}.",
                index,
                term,
                server
            );
            let lacks = index.0.min(self.servers[without].log.len() as u64);
            return Contradiction { text, cells: [cell, self.cell(without, lacks)] };
        }
        let has_entry = |chain: &Chain| self.servers.iter().any(|row| has(&row.log, chain.end) && has(&row.log, entry));
        if let Some(chain) = view.chains.iter().find(|chain| chain.term > term && !has_entry(chain)) {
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
        Contradiction { text, cells: [cell, self.cell(without.unwrap_or(holder), 0)] }
    }
}
