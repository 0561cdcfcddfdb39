//! Finds the start of a new cluster without a line about it. A file of several tests contains several runs whose
//! servers have the same names.
//!
//! A server's term never decreases, and a server that voted for another one is not a candidate in the same term. If one
//! server violates this, the server or the log has an error. If two servers violate it within a few lines, and no
//! server continues its earlier state, all servers are new. If one server returns to an earlier term and no other line
//! explains it, a new cluster may begin there. It certainly does if all servers are in term 0 again, and then in 1.
//!
//! A *comeback* is a restart that a trace states. The server may have lost its disk, so its earlier state proves
//! nothing about a new cluster.
//!
//! A *border* is the index of the first fact of a cluster.

use alloc::collections::{BTreeMap, BTreeSet};
use alloc::vec::Vec;

use raft_core::{Index, Payload, ServerId, Term};

use super::{Basis, Event, Fact};

/// The maximum number of facts between the first and the second new server.
const MAX_DISTANCE: usize = 300;

#[derive(Clone, Default)]
struct ServerHistory {
    term: Term,
    /// The last term in which it voted for another server.
    voted_for_other: Term,
    commit: Index,
    first_entry: Option<(Term, Option<Payload>)>,
}

#[derive(Default)]
struct ClusterHistory(BTreeMap<ServerId, ServerHistory>);

/// The guess that a new cluster has started, from its first new server until a second one confirms it.
#[derive(Default)]
struct Guess {
    border: usize,
    /// True if the fact at the border has a lower term than its server had. An entry counts as term 0.
    term_went_back: bool,
    /// The facts since the border.
    history: ClusterHistory,
    new_servers: BTreeSet<ServerId>,
    highest_term: Term,
}

/// Turns the restarts of a trace into comebacks.
///
/// Some programs also log `restart` at their first start. In their traces, a restart of all servers can be the start of
/// the next test, and so is no comeback.
pub(crate) fn mark_comebacks(facts: &mut [Fact]) {
    let is_restart = |fact: &Fact| fact.event == Event::Restart && fact.basis == Basis::Stated;
    if !facts.iter().any(is_restart) {
        return;
    }

    let mut last_facts = BTreeMap::new();
    let mut last_restarts = BTreeMap::new();
    let mut logs_first_start = false;
    for (index, fact) in facts.iter().enumerate() {
        let is_first = last_facts.insert(fact.server, index).is_none();
        if is_restart(fact) {
            last_restarts.insert(fact.server, index);
            logs_first_start |= is_first;
        }
    }

    let mut last_acts = BTreeMap::new();
    for (index, fact) in facts.iter_mut().enumerate() {
        if !fact.is_stop() {
            last_acts.insert(fact.server, index);
        } else if is_restart(fact) {
            // Another server goes on, and has not restarted since the last act of this one.
            let goes_on = |(other, last): (&ServerId, &usize)| {
                *last > index && last_restarts.get(other) < last_acts.get(&fact.server)
            };
            if !logs_first_start || last_facts.iter().any(goes_on) {
                fact.event = Event::Comeback;
            }
        }
    }
}

/// Adds the borders that no line marks to `borders`, and sorts them. Returns the borders that are only possible.
pub(crate) fn find_unmarked(facts: &[Fact], borders: &mut Vec<usize>) -> Vec<usize> {
    if facts.iter().any(|fact| fact.event == Event::OneCluster) {
        return Vec::new();
    }

    borders.extend(all_in_term_zero(facts));
    borders.sort_unstable();

    let mut search = BorderSearch::default();
    let mut known = borders.iter().peekable();
    for (index, fact) in facts.iter().enumerate() {
        if matches!(
            fact.event,
            Event::Mentions(_)
                | Event::Campaigns(_)
                | Event::Announced
                | Event::NoLeader
                | Event::Follows
                | Event::Led { .. }
        ) {
            continue;
        }
        while known.next_if(|border| **border <= index).is_some() {
            search.history = ClusterHistory::default();
            search.guess = None;
        }
        search.add(index, fact);
    }
    search.expire_guess();

    borders.extend(search.confirmed);
    borders.sort_unstable();
    borders.dedup();
    search.possible
}

/// A pass over the facts. `history` starts at the last known or confirmed border, and goes on during a guess.
#[derive(Default)]
struct BorderSearch {
    history: ClusterHistory,
    guess: Option<Guess>,
    confirmed: Vec<usize>,
    possible: Vec<usize>,
}

impl BorderSearch {
    fn add(&mut self, index: usize, fact: &Fact) {
        let new_server = self.history.new_server(fact);
        if self.guess.is_none() && new_server.is_some() {
            let term_went_back = self.history.0.get(&fact.server).is_some_and(|server| fact.term() < server.term);
            self.guess = Some(Guess { border: index, term_went_back, ..Guess::default() });
        }
        self.history.add(fact);

        let Some(guess) = &mut self.guess else { return };
        // Terms increase by one, so a server that is further ahead belongs to the old cluster, which still runs.
        let is_refuted = new_server.is_none() && fact.term().0 > guess.highest_term.0 + 1;
        if is_refuted {
            self.guess = None;
            return;
        }
        if index > guess.border + MAX_DISTANCE {
            return self.expire_guess();
        }

        guess.highest_term = guess.highest_term.max(fact.term());
        guess.new_servers.extend(new_server);
        guess.history.add(fact);
        if guess.new_servers.len() > 1 {
            self.confirmed.push(guess.border);
            self.history = core::mem::take(&mut guess.history);
            self.guess = None;
        }
    }

    /// Ends a guess that was neither confirmed nor refuted.
    fn expire_guess(&mut self) {
        if let Some(guess) = self.guess.take()
            && guess.term_went_back
        {
            self.possible.push(guess.border);
        }
    }
}

/// Returns the borders from which all servers are in term 0 again, and then in term 1.
fn all_in_term_zero(facts: &[Fact]) -> Vec<usize> {
    let mut borders = Vec::new();
    let mut had_term = BTreeSet::new();
    let mut in_zero = BTreeSet::new();
    let mut first_in_zero = 0;

    for (index, fact) in facts.iter().enumerate() {
        if fact.event == Event::Mentions(Term(0)) {
            if in_zero.is_empty() {
                first_in_zero = index;
            }
            in_zero.insert(fact.server);
        } else if fact.term() > Term(0) {
            // Servers that print term 0 before they read their disks go on in a later term.
            if fact.term() == Term(1) && had_term.len() > 1 && had_term.is_subset(&in_zero) {
                borders.push(first_in_zero);
                had_term.clear();
            }
            in_zero.clear();
            had_term.insert(fact.server);
        }
    }
    borders
}

impl ClusterHistory {
    /// Returns a server of the fact that cannot be the earlier server with its name.
    fn new_server(&self, fact: &Fact) -> Option<ServerId> {
        // Messages can be late.
        if !fact.basis.is_in_order() {
            return None;
        }

        let id = fact.server;
        let server = self.0.get(&id)?;
        let term = fact.term();
        let has_term = term > Term(0);
        let voted_for_other = |id| has_term && self.0.get(id).is_some_and(|server| server.voted_for_other == term);

        match &fact.event {
            Event::Term(_) if term < server.term => Some(id),
            Event::Vote(..) | Event::Leads(_) if has_term && term < server.term => Some(id),
            Event::Vote(_, candidate) => voted_for_other(candidate).then_some(*candidate),
            Event::Leads(_) => voted_for_other(&id).then_some(id),
            // A committed first entry never changes.
            Event::Append(at, payload) if at.index == Index(1) && server.commit >= Index(1) => {
                (*server.first_entry.as_ref()? != (at.term, payload.clone())).then_some(id)
            }
            _ => None,
        }
    }

    fn add(&mut self, fact: &Fact) {
        let server = self.0.entry(fact.server).or_default();
        server.term = server.term.max(fact.term());
        match &fact.event {
            Event::Comeback => *server = ServerHistory::default(),
            Event::Vote(term, candidate) if *candidate != fact.server => server.voted_for_other = *term,
            Event::Commit(index) => server.commit = server.commit.max(*index),
            Event::Append(at, payload) if at.index == Index(1) => server.first_entry = Some((at.term, payload.clone())),
            _ => {}
        }
    }
}
