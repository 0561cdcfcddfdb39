//! The search for the elections that lead to given logs.
//!
//! A server ignores messages of older terms, so each run has the same result as one in which everything of term 1
//! happens first, then everything of term 2, and so on. In each term, at most one leader appends entries to its log and
//! copies a part of this log to other servers. A run is therefore a list of elections.
//!
//! The search goes back from the last term to the first one. It keeps the log that each server needs at that moment:
//!
//! 1. Before term t, its leader needs the log to which it appends the entries of term t (§5.3).
//! 2. A server that gets its log from this leader needs nothing before. Its log can be empty, so it can vote for
//!    everyone (§5.4.1).
//! 3. A majority must need no newer log than the leader has.
//!
//! These steps leave no choice. The only choice is in the terms without entries in the picture: their leaders copy
//! older entries. The search tries to do without them, then with one, and so on, so its run has the fewest elections.

use alloc::collections::BTreeSet;
use alloc::vec::Vec;
use core::cell::RefCell;

use raft_core::compact;
use raft_core::{Index, Position, Term};

/// The maximum number of servers.
pub(super) const MOST_SERVERS: usize = 7;

/// Some servers, one bit each.
pub(super) type ServerSet = u8;

/// The fact that a server learns, during a term, that an entry is committed.
#[derive(Clone, Copy, Debug)]
pub(super) struct LearnedCommit {
    pub server: usize,
    pub entry: Position,
    pub term: Term,
}

/// The logs that a run must produce, and facts about the run.
#[derive(Clone, Debug)]
pub(super) struct ElectionSearch<'a> {
    /// The terms of each server's entries. All of them are prefixes of one tree, and each term has one leader.
    pub logs: &'a [Vec<Term>],
    /// The current term of each server, if it is known: the server does nothing in later terms.
    pub until: &'a [Option<Term>],
    /// The vote of each server in its current term, if it is known.
    pub votes: &'a [Option<usize>],
    /// A new leader appends an empty entry.
    pub no_op: bool,
    /// The term of the newest entry is the last one with a leader.
    pub has_leader: bool,
    /// Entries that the leader of their term stores on a majority.
    pub committed: &'a [Position],
    /// The commits that particular servers must know of.
    pub learns: &'a [LearnedCommit],
    /// An entry that must not be committed.
    pub open: Option<Position>,
    /// The terms whose leaders need votes; without any, all leaders need them. This finds the terms that make the logs
    /// impossible.
    pub only: &'a [Term],
    /// The moments without a way to the start.
    pub failed: RefCell<BTreeSet<DeadEnd>>,
}

/// The place of a moment in the search, and the needed logs in ascending order.
pub(super) type DeadEnd = ([usize; 3], [Position; MOST_SERVERS]);

/// A term with a leader.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct Election {
    pub term: Term,
    pub leader: usize,
    /// The end of the leader's log when it wins.
    pub start: Position,
    /// The end of its log after its own entries. An empty entry that another leader replaces does not count.
    pub end: Position,
    /// The servers that can vote for the leader, and the leader.
    pub voters: ServerSet,
    /// The servers that get entries, and the last entry that each of them gets.
    pub copies: Vec<(usize, Position)>,
}

/// The entries of one term.
#[derive(Clone, Copy, Debug)]
pub(super) struct Chain {
    pub term: Term,
    /// The entry before the first one.
    pub start: Position,
    /// The last entry.
    pub end: Position,
}

/// The needs of the servers at one moment, and the elections after it.
#[derive(Clone, Debug)]
struct Needs {
    /// The end of the log that each server needs. Zero if its log can be empty.
    needs: [Position; MOST_SERVERS],
    /// For a server that needs nothing: the term in which it gets entries next, and the last one of them.
    next: [Option<(Term, Position)>; MOST_SERVERS],
    /// The known votes of this term and of all later ones are checked.
    checked: Term,
    /// The elections, the last one first.
    elections: Vec<Election>,
}

const EMPTY: Position = Position { term: Term(0), index: Index(0) };

/// Returns the end of a log, or of its first entries.
pub(super) fn end(log: &[Term]) -> Position {
    Position { term: log.last().copied().unwrap_or_default(), index: Index(log.len() as u64) }
}

/// Returns true if a log has this entry.
pub(super) fn has(log: &[Term], entry: Position) -> bool {
    entry == EMPTY || entry.index.0.checked_sub(1).and_then(|place| log.get(place as usize)) == Some(&entry.term)
}

/// Returns the number of entries with which both logs start.
pub(super) fn common(one: &[Term], other: &[Term]) -> usize {
    one.iter().zip(other).take_while(|(one, other)| one == other).count()
}

/// Returns the ends of the needed logs, in ascending order.
fn ends(moment: &Needs) -> Vec<Position> {
    let mut ends: Vec<Position> = moment.needs.iter().copied().filter(|need| *need != EMPTY).collect();
    compact::sort(&mut ends);
    ends.dedup();
    ends
}

/// Returns the entries of each term, in ascending order.
pub(super) fn chains(logs: &[Vec<Term>]) -> Vec<Chain> {
    let mut chains: Vec<Chain> = Vec::new();
    for log in logs {
        for (place, term) in log.iter().enumerate() {
            let (start, end) = (end(&log[..place]), end(&log[..=place]));
            match chains.iter_mut().find(|chain| chain.term == *term) {
                Some(chain) => chain.end = chain.end.max(end),
                None => chains.push(Chain { term: *term, start, end }),
            }
        }
    }
    compact::sort_by_key(&mut chains, |chain| chain.term);
    chains
}

impl ElectionSearch<'_> {
    /// Returns the elections of a shortest run, in order; `None` if no run has these logs.
    pub fn run(&self) -> Option<Vec<Election>> {
        let chains = chains(self.logs);
        let mut needs = [EMPTY; MOST_SERVERS];
        for (need, log) in needs.iter_mut().zip(self.logs) {
            *need = end(log);
        }
        let (next, checked) = ([None; MOST_SERVERS], Term(u64::MAX));
        let last = Needs { needs, next, checked, elections: Vec::new() };
        // Each additional election frees a server, and none is needed for the last one.
        let found = (0..self.logs.len().max(1)).find_map(|more| self.before(&last, &chains, chains.len(), more))?;
        Some(found.elections.into_iter().rev().collect())
    }

    fn quorum(&self) -> u32 {
        self.logs.len() as u32 / 2 + 1
    }

    /// Returns true if the log that ends at `longer` has an entry.
    fn contains(&self, longer: Position, entry: Position) -> bool {
        entry == EMPTY
            || entry.index <= longer.index
                && self.logs.iter().find(|log| has(log, longer)).is_some_and(|log| has(log, entry))
    }

    fn servers(&self) -> impl Iterator<Item = usize> + use<> {
        0..self.logs.len()
    }

    fn is_active(&self, server: usize, term: Term) -> bool {
        self.until[server].is_none_or(|until| until >= term)
    }

    /// Undoes the terms before `chains[count]`, with `more` elections of terms that have no entries here.
    fn before(&self, moment: &Needs, chains: &[Chain], count: usize, more: usize) -> Option<Needs> {
        let Some(previous) = count.checked_sub(1) else {
            if more > 0 {
                return None;
            }
            return self.check_votes(moment, Term(0), &|moment| Some(moment.clone()));
        };
        let free = match chains.get(count) {
            Some(next) => (next.term.0 - chains[previous].term.0 - 1).min(more as u64) as usize,
            // The empty entry of the last leader stays in its log.
            None if self.no_op || self.has_leader => 0,
            None => more,
        };
        let free = free.min(self.most_copying(moment));
        (0..=free).find_map(|now| self.undo_elections(moment, chains, previous, now, more - now))
    }

    /// Returns the maximum number of elections that only copy entries, before this moment and without other ones. Each
    /// of them frees a server whose log is a part of another one.
    fn most_copying(&self, moment: &Needs) -> usize {
        if self.until.iter().any(Option::is_some) {
            return self.logs.len();
        }
        let ends = ends(moment);
        let is_part = |end: &Position| ends.iter().any(|longer| longer != end && self.contains(*longer, *end));
        let needed = moment.needs.iter().filter(|need| **need != EMPTY).count();
        needed - ends.iter().filter(|end| !is_part(end)).count()
    }

    /// Undoes `now` elections after the entries of `chains[place]`, then this term, and everything before it.
    fn undo_elections(&self, moment: &Needs, chains: &[Chain], place: usize, now: usize, more: usize) -> Option<Needs> {
        // Which server needs which log makes no difference, unless something else is known about the servers.
        let is_equal = !self.no_op && self.until.iter().all(Option::is_none);
        let mut needs = moment.needs;
        compact::sort(&mut needs);
        let here = ([place, now, more], needs);
        if is_equal && self.failed.borrow().contains(&here) {
            return None;
        }
        let found = self.undo_last_election(moment, chains, place, now, more);
        if is_equal && found.is_none() {
            self.failed.borrow_mut().insert(here);
        }
        found
    }

    fn undo_last_election(
        &self,
        moment: &Needs,
        chains: &[Chain],
        place: usize,
        now: usize,
        more: usize,
    ) -> Option<Needs> {
        let term = Term(chains[place].term.0 + now as u64);
        self.check_votes(moment, term, &|moment| {
            if now == 0 {
                return self.with_leader(moment, term, chains[place].end, &|moment, leader| {
                    self.before(&self.undo(moment, chains[place], leader)?, chains, place, more)
                });
            }
            ends(moment).iter().rev().find_map(|end| {
                let undo = |moment: &Needs, leader| {
                    self.undo_elections(&self.undo_copying(moment, term, *end, leader)?, chains, place, now - 1, more)
                };
                match self.no_op {
                    true => self.leaders(moment, term).find_map(|leader| undo(moment, leader)),
                    false => self.with_leader(moment, term, *end, &undo),
                }
            })
        })
    }

    /// Continues with each server that can be the leader with this log at the end of its term.
    fn with_leader(
        &self,
        moment: &Needs,
        term: Term,
        end: Position,
        then: &dyn Fn(&Needs, usize) -> Option<Needs>,
    ) -> Option<Needs> {
        let mut holders = self.leaders(moment, term).filter(|server| moment.needs[*server] == end);
        // Without known terms and votes, it makes no difference which server leads.
        let others = self.leaders(moment, term).filter(|_| self.until.iter().any(Option::is_some));
        holders
            .find_map(|leader| then(moment, leader))
            .or_else(|| others.into_iter().find_map(|leader| then(&self.keep(moment, leader, end, term)?, leader)))
    }

    /// Lets a server that needs nothing have a log from a term until it gets its next entries.
    fn keep(&self, moment: &Needs, server: usize, end: Position, from: Term) -> Option<Needs> {
        let (until, next) = moment.next[server].filter(|_| moment.needs[server] == EMPTY)?;
        if end != next && self.contains(end, next) {
            return None;
        }
        let mut earlier = moment.clone();
        self.hold(&mut earlier, server, end, from, until)?;
        (earlier.needs[server], earlier.next[server]) = (end, None);
        Some(earlier)
    }

    /// Returns the servers that can lead a term, but only one of those with the same needs.
    fn leaders(&self, moment: &Needs, term: Term) -> impl Iterator<Item = usize> {
        let kind = |server: usize| {
            // Other servers can have voted for it.
            let vote = self.votes.iter().any(Option::is_some).then_some(server);
            (moment.needs[server], moment.next[server], self.until[server], vote)
        };
        let is_new = move |server: &usize| (0..*server).all(|other| kind(other) != kind(*server));
        self.servers().filter(is_new).filter(move |server| self.is_active(*server, term))
    }

    /// Undoes a term with entries in the picture.
    fn undo(&self, moment: &Needs, chain: Chain, leader: usize) -> Option<Needs> {
        let Chain { term, start, end } = chain;
        if let Some(open) = self.open
            && self.contains(end, open)
        {
            // The first entry with which this leader commits the open one.
            let first = Position { term, index: start.index.next().max(open.index) };
            let holders = self.servers().filter(|server| self.contains(moment.needs[*server], first));
            if holders.count() as u32 >= self.quorum() {
                return None;
            }
        }
        let mut earlier = self.undo_copies(moment, term, end, leader);
        for entry in self.committed.iter().filter(|entry| entry.term == term) {
            self.undo_commit(moment, &mut earlier, *entry, leader)?;
        }
        if self.committed.iter().any(|entry| entry.term < term && !self.contains(start, *entry)) {
            return None;
        }
        for LearnedCommit { server, entry, .. } in self.learns.iter().filter(|learned| learned.term == term) {
            self.undo_learning(moment, &mut earlier, *server, *entry)?;
        }
        earlier.needs[leader] = start;
        self.elect(earlier, leader, start, end)
    }

    /// Undoes a term in which a leader only copies older entries.
    fn undo_copying(&self, moment: &Needs, term: Term, end: Position, leader: usize) -> Option<Needs> {
        if self.committed.iter().any(|entry| entry.term < term && !self.contains(end, *entry)) {
            return None;
        }
        let mut earlier = self.undo_copies(moment, term, end, leader);
        if self.no_op {
            // The leader has an empty entry that another leader must replace later.
            let (until, next) = moment.next[leader]?;
            if moment.needs[leader] != EMPTY || self.contains(end, next) {
                return None;
            }
            self.hold(&mut earlier, leader, Position { term, index: end.index.next() }, term, until)?;
        } else if moment.needs[leader] != end {
            return None;
        }
        // Without a copy, or with one that only moves the need to the leader, the election changes nothing.
        let copies = earlier.elections.last().map_or(0, |election| election.copies.len());
        if copies <= usize::from(self.no_op) {
            return None;
        }
        (earlier.needs[leader], earlier.next[leader]) = (end, None);
        self.elect(earlier, leader, end, end)
    }

    /// Returns the moment before a leader with this log copied everything that it can.
    fn undo_copies(&self, moment: &Needs, term: Term, end: Position, leader: usize) -> Needs {
        let mut earlier = moment.clone();
        let mut copies = Vec::new();
        for server in self.servers().filter(|server| *server != leader && self.is_active(*server, term)) {
            let need = moment.needs[server];
            if need != EMPTY && self.contains(end, need) {
                copies.push((server, need));
                (earlier.needs[server], earlier.next[server]) = (EMPTY, Some((term, need)));
            }
        }
        earlier.elections.push(Election { term, leader, start: end, end, voters: 0, copies });
        earlier
    }

    /// Gives an entry to a majority in the term of its leader. It stays in their logs (§5.4.3), and so it is in the logs
    /// of all later leaders. A server that has it can vote for each of them.
    fn undo_commit(&self, moment: &Needs, earlier: &mut Needs, entry: Position, leader: usize) -> Option<()> {
        let election = earlier.elections.last_mut()?;
        let has_it = |election: &Election, server: usize| {
            server == leader
                || election.copies.iter().any(|(to, last)| *to == server && self.contains(*last, entry))
                || self.contains(moment.needs[server], entry)
        };
        for server in self.servers() {
            let count = self.servers().filter(|server| has_it(election, *server)).count();
            if count as u32 >= self.quorum() {
                break;
            }
            let is_free = moment.needs[server] == EMPTY && self.is_active(server, entry.term);
            if is_free && !has_it(election, server) && has(&self.logs[server], entry) {
                election.copies.retain(|(to, _)| *to != server);
                election.copies.push((server, entry));
                earlier.next[server] = Some((entry.term, entry));
            }
        }
        let count = self.servers().filter(|server| has_it(election, *server)).count();
        (count as u32 >= self.quorum()).then_some(())
    }

    /// The leader tells a server that an entry is committed. The server must have the entry.
    fn undo_learning(&self, moment: &Needs, earlier: &mut Needs, server: usize, entry: Position) -> Option<()> {
        let election = earlier.elections.last_mut()?;
        if server == election.leader
            || election.copies.iter().any(|(to, last)| *to == server && last.index >= entry.index)
        {
            return Some(());
        }
        // Any other contact would replace entries that the server needs later.
        if moment.needs[server] != EMPTY || !self.is_active(server, election.term) {
            return None;
        }
        election.copies.retain(|(to, _)| *to != server);
        election.copies.push((server, entry));
        earlier.next[server] = Some((election.term, entry));
        Some(())
    }

    /// Checks that a majority votes for the leader of the newest undone term.
    fn elect(&self, mut earlier: Needs, leader: usize, start: Position, end: Position) -> Option<Needs> {
        let needs = earlier.needs;
        let election = earlier.elections.last_mut()?;
        (election.start, election.end) = (start, end);
        let term = election.term;
        let votes = |server: &usize| {
            let is_free = self.vote_in(*server, term).is_none_or(|vote| vote == leader);
            let can_vote = self.is_active(*server, term) && needs[*server] <= start && !self.stands(*server, term);
            is_free && (*server == leader || can_vote)
        };
        election.voters = self.servers().filter(votes).fold(0, |set, server| set | 1 << server);
        let known = self.servers().filter(|server| self.vote_in(*server, term) == Some(leader));
        let all_vote = known.chain([leader]).all(|server| election.voters & 1 << server != 0);
        (all_vote && self.has_votes(election)).then_some(earlier)
    }

    /// Returns the known vote of a server in a term.
    fn vote_in(&self, server: usize, term: Term) -> Option<usize> {
        self.votes[server].filter(|_| self.until[server] == Some(term))
    }

    /// Returns true if a server got a known vote in a term.
    fn stands(&self, server: usize, term: Term) -> bool {
        self.servers().any(|voter| self.vote_in(voter, term) == Some(server))
    }

    /// Checks the known votes after a term, and continues. A candidate needs a log that is not older than that of its
    /// voter, also if it lost the election.
    fn check_votes(&self, moment: &Needs, after: Term, then: &dyn Fn(&Needs) -> Option<Needs>) -> Option<Needs> {
        let terms =
            self.servers().filter(|server| self.votes[*server].is_some()).filter_map(|server| self.until[server]);
        let Some(term) = terms.filter(|term| *term > after && *term < moment.checked).max() else {
            return then(moment);
        };
        let pairs = || self.servers().filter_map(|voter| Some((voter, self.vote_in(voter, term)?)));
        let may_stand =
            |server| self.is_active(server, term) && self.vote_in(server, term).is_none_or(|vote| vote == server);
        if !pairs().all(|(_, candidate)| may_stand(candidate)) {
            return None;
        }
        let older = pairs().find(|(voter, candidate)| moment.needs[*candidate] < moment.needs[*voter]);
        let Some((voter, candidate)) = older else {
            let mut moment = moment.clone();
            moment.checked = term;
            return self.check_votes(&moment, after, then);
        };
        // A candidate that gets its log later can have another one now.
        ends(moment).into_iter().filter(|end| *end >= moment.needs[voter]).find_map(|end| {
            let earlier = self.keep(moment, candidate, end, term)?;
            self.check_votes(&earlier, after, then)
        })
    }

    fn has_votes(&self, election: &Election) -> bool {
        let needs_votes = self.only.is_empty() || self.only.contains(&election.term);
        !needs_votes || election.voters.count_ones() >= self.quorum()
    }

    /// A server without a need has this last entry until a term. It does not vote for leaders with older logs.
    fn hold(&self, earlier: &mut Needs, server: usize, last: Position, from: Term, until: Term) -> Option<()> {
        let later = earlier.elections.iter_mut().filter(|election| election.term > from && election.term <= until);
        for election in later {
            if election.start < last {
                election.voters &= !(1 << server);
            }
            if !self.has_votes(election) {
                return None;
            }
        }
        Some(())
    }
}
