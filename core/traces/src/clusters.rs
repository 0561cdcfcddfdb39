//! Finds the start of a new cluster without a line about it. A file of several tests contains several runs whose
//! servers have the same names.
//!
//! A server's term never decreases, and a server that voted for another one is not a candidate in the same term. If one
//! server violates this, the server or the log has an error. If two servers violate it within a few lines, and no
//! server continues its earlier state, all servers are new. If one server returns to an earlier term and no other line
//! explains it, a new cluster may begin there. It certainly does if all servers are in term 0 again, and go on in term 1.

use alloc::collections::{BTreeMap, BTreeSet};
use alloc::vec::Vec;

use raft_core::{Index, Payload, ServerId, Term};

use super::{Event, Fact};

/// The maximum number of facts between the first and the second new server.
const SOON: usize = 300;

#[derive(Clone, Default)]
struct ServerHistory {
    term: Term,
    /// The last term in which it voted for another server.
    voted_for_other: Term,
    commit: Index,
    first: Option<(Term, Option<Payload>)>,
}

#[derive(Default)]
struct ClusterHistory(BTreeMap<ServerId, ServerHistory>);

/// A possible new cluster.
struct PossibleCluster {
    from: usize,
    /// True if a server returned to an earlier term.
    is_back: bool,
    cluster: ClusterHistory,
    new: BTreeSet<ServerId>,
    newest: Term,
}

/// Adds the positions at which a cluster starts without a line about it. Returns those at which one may start.
pub(crate) fn find_unmarked(facts: &[Fact], borders: &mut Vec<usize>) -> Vec<usize> {
    borders.extend(all_in_term_zero(facts));
    borders.sort_unstable();
    let mut possible = Vec::new();
    let mut marked = borders.clone().into_iter().peekable();
    let (mut cluster, mut guess): (ClusterHistory, Option<PossibleCluster>) = Default::default();
    for (place, fact) in facts.iter().enumerate() {
        if matches!(fact.event, Event::Mentions(_) | Event::Campaigns(_) | Event::NoLeader | Event::Follows) {
            continue;
        }
        if marked.next_if(|border| *border <= place).is_some() {
            while marked.next_if(|border| *border <= place).is_some() {}
            (cluster, guess) = Default::default();
        }
        let new = cluster.new_server(fact);
        if guess.is_none() && new.is_some() {
            let is_back = cluster.0.get(&fact.server).is_some_and(|own| fact.term() < own.term);
            let (cluster, new) = Default::default();
            guess = Some(PossibleCluster { from: place, is_back, cluster, new, newest: fact.term() });
        }
        cluster.take(fact);
        let Some(maybe) = &mut guess else { continue };
        // Terms increase by one, so this server continues its earlier state.
        let goes_on = new.is_none() && fact.term().0 > maybe.newest.0 + 1;
        if goes_on || place > maybe.from + SOON {
            possible.extend(Some(maybe.from).filter(|_| maybe.is_back && !goes_on));
            guess = None;
            continue;
        }
        maybe.newest = maybe.newest.max(fact.term());
        maybe.new.extend(new);
        maybe.cluster.take(fact);
        if maybe.new.len() > 1 {
            borders.push(maybe.from);
            cluster = core::mem::take(&mut maybe.cluster);
            guess = None;
        }
    }
    possible.extend(guess.filter(|maybe| maybe.is_back).map(|maybe| maybe.from));
    borders.sort_unstable();
    borders.dedup();
    possible
}

/// Returns the positions from which all servers are in term 0 again, and then in term 1.
fn all_in_term_zero(facts: &[Fact]) -> Vec<usize> {
    let mut borders = Vec::new();
    let (mut had_term, mut in_zero, mut from) = (BTreeSet::new(), BTreeSet::new(), 0);
    for (place, fact) in facts.iter().enumerate() {
        if fact.event == Event::Mentions(Term(0)) {
            from = if in_zero.is_empty() { place } else { from };
            in_zero.insert(fact.server);
        } else if fact.term() > Term(0) {
            // Servers that print term 0 before they read their disks go on in a later term.
            if fact.term() == Term(1) && had_term.len() > 1 && had_term.is_subset(&in_zero) {
                borders.push(from);
                had_term.clear();
            }
            in_zero.clear();
            had_term.insert(fact.server);
        }
    }
    borders
}

impl ClusterHistory {
    /// Returns the server if it cannot be the earlier server with this name.
    fn new_server(&self, fact: &Fact) -> Option<ServerId> {
        // Messages can be late.
        if !fact.basis.is_in_order() {
            return None;
        }
        let (id, term) = (fact.server, fact.term());
        let seen = |id: ServerId| self.0.get(&id);
        let own = seen(id)?;
        let stands =
            |id: ServerId, term: Term| seen(id).is_some_and(|seen| seen.voted_for_other == term && term > Term(0));
        match &fact.event {
            Event::Term(_) | Event::Vote(..) | Event::Leads(_) if term > Term(0) && term < own.term => Some(id),
            Event::Term(Term(0)) if own.term > Term(0) => Some(id),
            Event::Vote(_, to) => stands(*to, term).then_some(*to),
            Event::Leads(_) => stands(id, term).then_some(id),
            Event::Append(at, payload) if at.index == Index(1) && own.commit >= Index(1) => {
                own.first.as_ref().is_some_and(|first| *first != (at.term, payload.clone())).then_some(id)
            }
            _ => None,
        }
    }

    fn take(&mut self, fact: &Fact) {
        let seen = self.0.entry(fact.server).or_default();
        seen.term = seen.term.max(fact.term());
        match &fact.event {
            Event::Vote(term, to) if *to != fact.server => seen.voted_for_other = *term,
            Event::Commit(index) => seen.commit = seen.commit.max(*index),
            Event::Append(at, payload) if at.index == Index(1) => seen.first = Some((at.term, payload.clone())),
            _ => {}
        }
    }
}
