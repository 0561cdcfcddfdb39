//! Finds the line with which each leadership starts.
//!
//! A line with a term settles this. A line without one starts a leadership only if it is news, and not another line
//! about the current leader. *Hearsay* is a line in which a server names a leader that it has heard of.

use alloc::collections::{BTreeMap, BTreeSet};
use alloc::vec::Vec;

use raft_core::{ServerId, Term};

use crate::reign::misses_leader;
use crate::time_stamps::{Moment, SECOND};
use crate::{Event, Fact};

/// Returns the starts in the order of their terms. One without a term has the place of its line.
pub(super) fn all(facts: &[Fact]) -> Vec<&Fact> {
    let with_terms = with_terms(facts);
    let mut without_terms = without_terms(facts, &with_terms).into_iter().peekable();

    let mut starts = Vec::new();
    for start in with_terms.into_values() {
        starts.extend(core::iter::from_fn(|| without_terms.next_if(|other| other.line < start.line)));
        starts.push(start);
    }
    starts.extend(without_terms);
    starts
}

/// Returns the first line of each term that names its leader. The leader's own line is preferred.
fn with_terms(facts: &[Fact]) -> BTreeMap<Term, &Fact> {
    let mut terms: BTreeMap<Term, &Fact> = BTreeMap::new();
    for fact in facts {
        let Event::Leads(Some(term)) = fact.event else { continue };
        let known = terms.entry(term).or_insert(fact);
        if fact.basis.is_in_order() && !known.basis.is_in_order() {
            *known = fact;
        }
    }
    terms
}

/// Returns each line without a term that names another leader, or the same one after it was lost.
fn without_terms<'a>(facts: &'a [Fact], with_terms: &BTreeMap<Term, &Fact>) -> Vec<&'a Fact> {
    let hearsay = Hearsay::of(facts, with_terms);
    let mut starts = Vec::new();
    let mut leader: Option<&Fact> = None;

    for fact in facts {
        let is_about_leader = leader.is_some_and(|leader| leader.server == fact.server);
        match fact.event {
            Event::NoLeader if leader.is_some_and(|leader| misses_leader(facts, fact, leader)) => leader = None,
            Event::Restart | Event::Comeback | Event::Follows if is_about_leader => leader = None,
            Event::Leads(Some(term)) if with_terms[&term].line == fact.line => leader = Some(fact),
            Event::Leads(None) | Event::Announced if !is_about_leader && hearsay.can_be_news(fact, leader) => {
                starts.push(fact);
                leader = Some(fact);
            }
            _ => {}
        }
    }
    starts
}

/// The knowledge that tells new hearsay from hearsay that repeats a better line.
struct Hearsay {
    /// The servers that hearsay names.
    named: BTreeSet<ServerId>,
    /// The times of the first and the last own line of each server.
    own_lines: BTreeMap<ServerId, (Moment, Moment)>,
    /// The times of the starts with a term.
    starts: BTreeSet<Moment>,
    /// The lines that name the winner of the last election that their writer has heard of. No clock is needed for that.
    results: BTreeSet<u64>,
}

impl Hearsay {
    fn of(facts: &[Fact], with_terms: &BTreeMap<Term, &Fact>) -> Hearsay {
        let mut named = BTreeSet::new();
        let mut own_lines = BTreeMap::new();
        let mut results = BTreeSet::new();
        let mut heard_of: BTreeMap<usize, Term> = BTreeMap::new();
        for fact in facts {
            if fact.basis.is_in_order() {
                own_lines.entry(fact.server).or_insert((fact.at, fact.at)).1 = fact.at;
            } else if fact.names_leader() {
                named.insert(fact.server);
                let start = heard_of.remove(&fact.writer).and_then(|term| with_terms.get(&term));
                results.extend(start.filter(|start| start.server == fact.server).map(|_| fact.line));
            } else if let Event::Campaigns(term) = fact.event {
                heard_of.insert(fact.writer, term);
            }
        }
        Hearsay { named, own_lines, starts: with_terms.values().map(|start| start.at).collect(), results }
    }

    /// Returns false for hearsay that may be about a leadership that the log shows anyway.
    fn can_be_news(&self, fact: &Fact, leader: Option<&Fact>) -> bool {
        if fact.basis.is_in_order() {
            return true;
        }

        let at = fact.at;
        let has_own_log =
            self.own_lines.get(&fact.server).is_some_and(|(first, last)| *first <= at && at.0 <= last.0 + SECOND);
        // Hearsay can come first, and call a server by another name than its lines of Raft do.
        let precedes_start = self.starts.range(at..=Moment(at.0 + SECOND)).next().is_some();
        let may_be_other_name = leader.is_some_and(|leader| {
            (leader.term() > Term(0) || fact.event == Event::Announced) && !self.named.contains(&leader.server)
        });
        !has_own_log && !precedes_start && !may_be_other_name && !self.results.contains(&fact.line)
    }
}
