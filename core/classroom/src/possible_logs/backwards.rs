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
//! These steps leave no choice. The only choice is in the terms without entries in the logs: such a term can have a
//! *copying election*, whose leader only copies older entries. The search tries to do without them, then with one, and
//! so on, so its run has the fewest elections.
//!
//! - A server is an index into the logs, and a log is identified by its last entry, its *end*.
//! - A *chain* is the entries of one term.
//! - A server is *free* while it needs no log, and *active* in all terms up to its current one.
//! - To *undo* a term is to compute the [`Moment`] before it. `None` is a dead end, after which the search backtracks.
//!   A function that has a choice takes the rest of the search as `then`, and calls it for each option.
//! - Where a function has both, `moment` is the moment after a term, and `earlier` the one before it, in the making.

use alloc::collections::BTreeSet;
use alloc::vec::Vec;
use core::cell::RefCell;

use raft_core::compact;
use raft_core::{Position, Term};

use super::MOST_SERVERS;
use super::log::{Chain, EMPTY, end, has};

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
pub(super) struct ElectionSearch<'a> {
    /// The terms of each server's entries. All of them are prefixes of one tree, and each term has one leader.
    pub logs: &'a [Vec<Term>],
    /// The chains of these logs, in ascending order.
    pub chains: &'a [Chain],
    /// The current term of each server, if it is known.
    pub current_terms: &'a [Option<Term>],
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
    pub uncommitted: Option<Position>,
    /// The terms whose leaders need a majority; all terms if it is empty. A short list tests which terms make the logs
    /// impossible.
    pub majority_terms: &'a [Term],
    /// The stages that have failed, each with its needed logs in ascending order.
    pub dead_ends: RefCell<BTreeSet<(Stage, [Position; MOST_SERVERS])>>,
}

/// The elections that are left to undo.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Stage {
    /// The index of the newest chain that is left.
    chain: usize,
    /// The number of copying elections in the terms right after this chain.
    copying_after: usize,
    /// The number of copying elections anywhere before it.
    copying_before: usize,
}

/// A term with a leader.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct Election {
    pub term: Term,
    pub leader: usize,
    /// The end of the leader's log when it wins.
    pub start: Position,
    /// The end of its log after its own entries. An empty entry that another leader replaces does not count.
    pub end: Position,
    /// The servers that can vote for the leader, and the leader. `elect` fills it, and `withdraw_votes` shrinks it.
    pub voters: ServerSet,
    /// The servers that get entries, and the last entry that each of them gets.
    pub copies: Vec<(usize, Position)>,
}

impl Election {
    fn set_copy(&mut self, server: usize, last: Position) {
        self.copies.retain(|(receiver, _)| *receiver != server);
        self.copies.push((server, last));
    }
}

/// The needs of the servers between two terms, and the elections after that.
#[derive(Clone)]
struct Moment {
    /// The end of the log that each server needs; [`EMPTY`] for a free server.
    needs: [Position; MOST_SERVERS],
    /// For a free server: the term in which it gets entries next, and the last one of them.
    next_copy: [Option<(Term, Position)>; MOST_SERVERS],
    /// The known votes of this term and of all later ones are checked. It starts at the highest possible term, and only
    /// `check_votes` lowers it.
    votes_checked_from: Term,
    /// The undone elections, the newest first. The one that is being undone is therefore the last.
    elections: Vec<Election>,
}

impl Moment {
    fn is_free(&self, server: usize) -> bool {
        self.needs[server] == EMPTY
    }

    /// Returns the ends of the different needed logs, in ascending order.
    fn needed_logs(&self) -> Vec<Position> {
        let mut ends: Vec<Position> = self.needs.iter().copied().filter(|need| *need != EMPTY).collect();
        compact::sort(&mut ends);
        ends.dedup();
        ends
    }
}

impl ElectionSearch<'_> {
    /// Returns the elections of a shortest run, in order; `None` if no run has these logs.
    pub fn run(&self) -> Option<Vec<Election>> {
        let mut needs = [EMPTY; MOST_SERVERS];
        for (need, log) in needs.iter_mut().zip(self.logs) {
            *need = end(log);
        }
        let last = Moment {
            needs,
            next_copy: [None; MOST_SERVERS],
            votes_checked_from: Term(u64::MAX),
            elections: Vec::new(),
        };

        // Each copying election frees a server, and none is needed for the last server.
        let first =
            (0..self.logs.len().max(1)).find_map(|copying| self.undo_chains(&last, self.chains.len(), copying))?;
        Some(first.elections.into_iter().rev().collect())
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
        self.current_terms[server].is_none_or(|current| current >= term)
    }

    fn has_known_terms(&self) -> bool {
        self.current_terms.iter().any(Option::is_some)
    }

    /// Undoes the first `count` chains and exactly `copying` copying elections. Returns the start of the run.
    fn undo_chains(&self, moment: &Moment, count: usize, copying: usize) -> Option<Moment> {
        let Some(chain) = count.checked_sub(1) else {
            if copying > 0 {
                return None;
            }
            return self.check_votes(moment, Term(0), &|moment| Some(moment.clone()));
        };

        // Each copying election after this chain needs a term without entries.
        let room = match self.chains.get(count) {
            Some(next) => (next.term.0 - self.chains[chain].term.0 - 1).min(copying as u64) as usize,
            // A later leader would still have its empty entry, or would have replaced the known leader.
            None if self.no_op || self.has_leader => 0,
            None => copying,
        };
        (0..=room.min(self.max_copying(moment))).find_map(|copying_after| {
            self.undo_stage(moment, Stage { chain, copying_after, copying_before: copying - copying_after })
        })
    }

    /// Returns the maximum number of consecutive copying elections right before this moment. Each of them frees a
    /// server whose log is a prefix of another server's log.
    fn max_copying(&self, moment: &Moment) -> usize {
        if self.has_known_terms() {
            return self.logs.len();
        }

        let ends = moment.needed_logs();
        let is_prefix = |end: &Position| ends.iter().any(|longer| longer != end && self.contains(*longer, *end));
        let branches = ends.iter().filter(|end| !is_prefix(end)).count();
        let servers_with_needs = moment.needs.iter().filter(|need| **need != EMPTY).count();
        servers_with_needs - branches
    }

    /// Undoes all that is left, unless this is a known dead end. Returns the start of the run.
    fn undo_stage(&self, moment: &Moment, stage: Stage) -> Option<Moment> {
        // It makes no difference which server needs which log, unless something else is known about the servers.
        let are_interchangeable = !self.no_op && !self.has_known_terms();
        let mut needs = moment.needs;
        compact::sort(&mut needs);
        let key = (stage, needs);
        if are_interchangeable && self.dead_ends.borrow().contains(&key) {
            return None;
        }

        let term = Term(self.chains[stage.chain].term.0 + stage.copying_after as u64);
        let start = self.check_votes(moment, term, &|moment| self.try_elections(moment, stage, term));
        if are_interchangeable && start.is_none() {
            self.dead_ends.borrow_mut().insert(key);
        }
        start
    }

    /// Tries each election for `term`, the newest one of the stage, and continues with the earlier terms.
    fn try_elections(&self, moment: &Moment, stage: Stage, term: Term) -> Option<Moment> {
        if stage.copying_after == 0 {
            let chain = self.chains[stage.chain];
            return self.try_leaders(moment, term, chain.end, &|moment, leader| {
                let earlier = self.undo_appending(moment, chain, leader)?;
                self.undo_chains(&earlier, stage.chain, stage.copying_before)
            });
        }

        // The leader of a copying election can have any of the needed logs.
        let earlier_stage = Stage { copying_after: stage.copying_after - 1, ..stage };
        moment.needed_logs().iter().rev().find_map(|&end| {
            let then = |moment: &Moment, leader| {
                let earlier = self.undo_copying(moment, term, end, leader)?;
                self.undo_stage(&earlier, earlier_stage)
            };
            if self.no_op {
                // The leader's log ends with its empty entry, so it is not a server that needs `end`.
                self.distinct_servers(moment, term).find_map(|leader| then(moment, leader))
            } else {
                self.try_leaders(moment, term, end, &then)
            }
        })
    }

    /// Continues with each server that can be the leader with this log at the end of its term.
    fn try_leaders(
        &self,
        moment: &Moment,
        term: Term,
        end: Position,
        then: &dyn Fn(&Moment, usize) -> Option<Moment>,
    ) -> Option<Moment> {
        let mut holders = self.distinct_servers(moment, term).filter(|server| moment.needs[*server] == end);
        let start = holders.find_map(|leader| then(moment, leader));

        // A free server can lead, too, but this makes a difference only with known terms and votes.
        if start.is_some() || !self.has_known_terms() {
            return start;
        }
        self.distinct_servers(moment, term).find_map(|leader| then(&self.lend_log(moment, leader, end, term)?, leader))
    }

    /// Lets a free server have a log from the term `from` until it gets its next entries.
    fn lend_log(&self, moment: &Moment, server: usize, end: Position, from: Term) -> Option<Moment> {
        if !moment.is_free(server) {
            return None;
        }
        // The log must later end at `next_end`, but a leader that sends a prefix of it removes nothing (§5.3).
        let (until, next_end) = moment.next_copy[server]?;
        if end != next_end && self.contains(end, next_end) {
            return None;
        }

        let mut earlier = moment.clone();
        self.withdraw_votes(&mut earlier, server, end, from, until)?;
        earlier.needs[server] = end;
        earlier.next_copy[server] = None;
        Some(earlier)
    }

    /// Returns the active servers, but only the first of those that the search cannot tell apart.
    fn distinct_servers(&self, moment: &Moment, term: Term) -> impl Iterator<Item = usize> {
        // A known vote names a particular server.
        let has_known_votes = self.votes.iter().any(Option::is_some);
        let are_alike = move |one: usize, other: usize| {
            !has_known_votes
                && moment.needs[one] == moment.needs[other]
                && moment.next_copy[one] == moment.next_copy[other]
                && self.current_terms[one] == self.current_terms[other]
        };
        self.servers()
            .filter(move |&server| !(0..server).any(|other| are_alike(other, server)) && self.is_active(server, term))
    }

    /// Undoes the term in which a leader appends a chain.
    fn undo_appending(&self, moment: &Moment, chain: Chain, leader: usize) -> Option<Moment> {
        let Chain { term, start, end } = chain;
        let commits_too_much = self.uncommitted.is_some_and(|entry| self.must_commit(moment, chain, entry));
        if commits_too_much || self.lacks_earlier_commit(term, start) {
            return None;
        }

        let mut earlier = self.undo_replication(moment, term, end, leader);
        for entry in self.committed.iter().filter(|entry| entry.term == term) {
            self.undo_commit(moment, &mut earlier, *entry, leader)?;
        }
        for LearnedCommit { server, entry, .. } in self.learns.iter().filter(|learned| learned.term == term) {
            self.undo_learning(moment, &mut earlier, *server, *entry)?;
        }

        earlier.needs[leader] = start;
        self.elect(earlier, leader, start, end)
    }

    /// Returns true if the leader of a chain cannot avoid committing an entry, because a majority needs both this entry
    /// and one of the leader's term.
    fn must_commit(&self, moment: &Moment, chain: Chain, entry: Position) -> bool {
        if !self.contains(chain.end, entry) {
            return false;
        }
        let commit = Position { term: chain.term, index: chain.start.index.next().max(entry.index) };
        let holders = self.servers().filter(|server| self.contains(moment.needs[*server], commit));
        holders.count() as u32 >= self.quorum()
    }

    /// Returns true if a leader that wins a term with this log would violate Leader Completeness (§5.4.3).
    fn lacks_earlier_commit(&self, term: Term, end: Position) -> bool {
        self.committed.iter().any(|entry| entry.term < term && !self.contains(end, *entry))
    }

    /// Undoes a term in which a leader only copies older entries.
    fn undo_copying(&self, moment: &Moment, term: Term, end: Position, leader: usize) -> Option<Moment> {
        if self.lacks_earlier_commit(term, end) {
            return None;
        }

        let mut earlier = self.undo_replication(moment, term, end, leader);
        if self.no_op {
            // The leader has an empty entry that another leader must replace later.
            let (until, next_end) = moment.next_copy[leader]?;
            if !moment.is_free(leader) || self.contains(end, next_end) {
                return None;
            }
            let empty_entry = Position { term, index: end.index.next() };
            self.withdraw_votes(&mut earlier, leader, empty_entry, term, until)?;
        } else if moment.needs[leader] != end {
            return None;
        }

        // The election must leave more servers free. With an empty entry, one copy only moves the need to the leader.
        let copies = earlier.elections.last().map_or(0, |election| election.copies.len());
        if copies <= usize::from(self.no_op) {
            return None;
        }

        earlier.needs[leader] = end;
        earlier.next_copy[leader] = None;
        self.elect(earlier, leader, end, end)
    }

    /// Frees each server that can get its log from this leader, and adds the election, which [`Self::elect`] completes.
    fn undo_replication(&self, moment: &Moment, term: Term, end: Position, leader: usize) -> Moment {
        let mut earlier = moment.clone();
        let mut copies = Vec::new();
        for server in self.servers().filter(|server| *server != leader && self.is_active(*server, term)) {
            let need = moment.needs[server];
            if need != EMPTY && self.contains(end, need) {
                copies.push((server, need));
                earlier.needs[server] = EMPTY;
                earlier.next_copy[server] = Some((term, need));
            }
        }
        earlier.elections.push(Election { term, leader, start: end, end, voters: 0, copies });
        earlier
    }

    /// Copies an entry to free servers until a majority has it. This costs no later leader a vote, because each of them
    /// has the committed entry (§5.4.3).
    fn undo_commit(&self, moment: &Moment, earlier: &mut Moment, entry: Position, leader: usize) -> Option<()> {
        let election = earlier.elections.last_mut()?;
        let has_entry = |election: &Election, server: usize| {
            server == leader
                || election.copies.iter().any(|(receiver, last)| *receiver == server && self.contains(*last, entry))
                || self.contains(moment.needs[server], entry)
        };
        let is_on_majority = |election: &Election| {
            self.servers().filter(|server| has_entry(election, *server)).count() as u32 >= self.quorum()
        };

        for server in self.servers() {
            if is_on_majority(election) {
                break;
            }
            // A server never loses a committed entry, so its final log must have it.
            let can_store =
                moment.is_free(server) && self.is_active(server, entry.term) && has(&self.logs[server], entry);
            if can_store && !has_entry(election, server) {
                election.set_copy(server, entry);
                earlier.next_copy[server] = Some((entry.term, entry));
            }
        }
        is_on_majority(election).then_some(())
    }

    /// Lets the leader tell a server that an entry is committed, for which the server must have the entry.
    fn undo_learning(&self, moment: &Moment, earlier: &mut Moment, server: usize, entry: Position) -> Option<()> {
        let election = earlier.elections.last_mut()?;
        let gets_entry =
            election.copies.iter().any(|(receiver, last)| *receiver == server && last.index >= entry.index);
        if server == election.leader || gets_entry {
            return Some(());
        }

        // Unless the server is free, the leader would replace entries that the server needs later.
        if !moment.is_free(server) || !self.is_active(server, election.term) {
            return None;
        }
        election.set_copy(server, entry);
        earlier.next_copy[server] = Some((election.term, entry));
        Some(())
    }

    /// Completes the election that is being undone. Its voters must be a majority and agree with the known votes.
    fn elect(&self, mut earlier: Moment, leader: usize, start: Position, end: Position) -> Option<Moment> {
        let election = earlier.elections.last_mut()?;
        (election.start, election.end) = (start, end);
        let term = election.term;

        for server in self.servers() {
            let known_vote = self.vote_in(server, term);
            let has_other_vote = known_vote.is_some_and(|vote| vote != leader);
            let can_grant =
                self.is_active(server, term) && earlier.needs[server] <= start && !self.is_candidate(server, term);
            let must_vote = server == leader || known_vote == Some(leader);
            if !has_other_vote && (server == leader || can_grant) {
                election.voters |= 1 << server;
            } else if must_vote {
                return None;
            }
        }
        self.has_enough_votes(election).then_some(earlier)
    }

    /// Returns the known vote of a server in a term.
    fn vote_in(&self, server: usize, term: Term) -> Option<usize> {
        if self.current_terms[server] == Some(term) { self.votes[server] } else { None }
    }

    /// Returns true if a server got a known vote in a term.
    fn is_candidate(&self, server: usize, term: Term) -> bool {
        self.servers().any(|voter| self.vote_in(voter, term) == Some(server))
    }

    /// Checks the known votes of the terms after `after`, the newest first, and continues. A candidate needs a log that
    /// is not older than that of its voter, even if it lost the election.
    fn check_votes(&self, moment: &Moment, after: Term, then: &dyn Fn(&Moment) -> Option<Moment>) -> Option<Moment> {
        let Some(term) = self.newest_vote_between(after, moment.votes_checked_from) else { return then(moment) };
        let votes = || self.servers().filter_map(|voter| Some((voter, self.vote_in(voter, term)?)));

        // A candidate has reached the term, and has voted for itself.
        let can_campaign =
            |server| self.is_active(server, term) && self.vote_in(server, term).is_none_or(|vote| vote == server);
        if !votes().all(|(_, candidate)| can_campaign(candidate)) {
            return None;
        }

        let refused = votes().find(|(voter, candidate)| moment.needs[*candidate] < moment.needs[*voter]);
        let Some((voter, candidate)) = refused else {
            return self.check_votes(&Moment { votes_checked_from: term, ..moment.clone() }, after, then);
        };

        // If the candidate is free, it can have a log that is new enough. The term is then checked again.
        moment.needed_logs().into_iter().filter(|end| *end >= moment.needs[voter]).find_map(|end| {
            let earlier = self.lend_log(moment, candidate, end, term)?;
            self.check_votes(&earlier, after, then)
        })
    }

    /// Returns the newest term with a known vote that lies strictly between two terms.
    fn newest_vote_between(&self, after: Term, before: Term) -> Option<Term> {
        let voters = self.servers().filter(|server| self.votes[*server].is_some());
        voters.filter_map(|voter| self.current_terms[voter]).filter(|term| after < *term && *term < before).max()
    }

    fn has_enough_votes(&self, election: &Election) -> bool {
        let needs_majority = self.majority_terms.is_empty() || self.majority_terms.contains(&election.term);
        !needs_majority || election.voters.count_ones() >= self.quorum()
    }

    /// Corrects the elections after `from` up to `until`, which took a server as free although its log ends at `end`.
    /// Leaders with an older log lose its vote, and must still have enough.
    fn withdraw_votes(
        &self,
        earlier: &mut Moment,
        server: usize,
        end: Position,
        from: Term,
        until: Term,
    ) -> Option<()> {
        for election in earlier.elections.iter_mut().filter(|election| election.term > from && election.term <= until) {
            if election.start < end {
                election.voters &= !(1 << server);
            }
            if !self.has_enough_votes(election) {
                return None;
            }
        }
        Some(())
    }
}
