//! Sets of voters with those that agree: on an entry, on a candidate, or that a leader still leads.
//!
//! The picture draws each set as a *rail* beside the rows of its voters.

mod answers;
mod configurations;

use alloc::vec::Vec;

use raft_core::{Index, RuleSet, ServerId, Term};
use raft_sim_engine::world::World;
use raft_sim_engine::world::event_log::Record;
use raft_sim_scenario::text::Text;

use super::remark::{about, joined};
use super::set::{Mechanism, MechanismSet};
use crate::moment::Moment;
use crate::wording::Wording;
pub use answers::waiting_reads;

/// A set of voters.
#[derive(Clone, Debug)]
pub struct Rail {
    pub title: Text,
    pub voters: Vec<ServerId>,
    pub agreeing: Vec<ServerId>,
    /// The size of a majority; `None` if this set decides nothing.
    pub need: Option<usize>,
    /// The term of the server that counts.
    pub term: Term,
}

impl Rail {
    /// Returns the number of voters that a majority still lacks.
    pub fn lack(&self) -> usize {
        self.need.unwrap_or(0).saturating_sub(self.agreeing.len())
    }
}

/// One or two sets of voters.
#[derive(Clone, Debug, Default)]
pub struct Quorum {
    pub rails: Vec<Rail>,
    /// The thing that is counted.
    pub basis: Wording,
    /// The thing that the left rail counts, if `basis` applies only to the right one.
    pub left_basis: Option<Wording>,
    pub verdict: Wording,
    /// True if two majorities share no server. The verdict is then red.
    pub is_harm: bool,
    /// True if it counts the answers to a leader.
    pub is_about_answers: bool,
    /// True if it counts pre-votes.
    pub is_about_pre_votes: bool,
    /// The index whose copies are counted.
    pub column: Option<Index>,
}

impl Quorum {
    /// Counts the copies of a later entry among the same voters.
    pub fn recount(&mut self, index: Index, stores: &dyn Fn(ServerId) -> bool) {
        for rail in &mut self.rails {
            rail.agreeing = rail.voters.iter().copied().filter(|id| stores(*id)).collect();
        }
        self.column = Some(index);
        self.basis = Wording::same(text!("copies of entry {index}", index));
        self.verdict = lack_in_words(&self.rails);
    }

    pub fn in_words(&self, has_open_question: bool) -> Vec<Text> {
        let mut facts = Vec::new();
        for rail in &self.rails {
            let counted = if rail.agreeing.is_empty() { text!("none") } else { Text::list(&rail.agreeing) };
            let count = text!("{counted} out of {voters}", counted, voters = Text::list(&rail.voters));
            facts.push(about(&rail.title, count));
        }

        let verdict = if has_open_question { Text::default() } else { self.verdict.long.clone() };
        let left_basis = self.left_basis.as_ref().map(|basis| basis.long.clone()).unwrap_or_default();
        let conclusion = joined(joined(left_basis, self.basis.long.clone()), verdict);
        if !conclusion.is_empty() {
            facts.push(conclusion);
        }
        facts
    }
}

/// Returns the quorum that matters most: two configurations, a waiting read, an isolated leader, or else the voters.
pub fn read(world: &World, records: &[Record], set: MechanismSet) -> Option<Quorum> {
    let voters = if set.has(Mechanism::Voters) { configurations::read(world, records) } else { None };
    if voters.as_ref().is_some_and(|quorum| quorum.rails.len() > 1) {
        return voters;
    }
    answers::read(world, set).or(voters)
}

impl Moment<'_> {
    /// Shows the rails of the voters only while these change, unless the run is about them. The usual count of copies
    /// then returns, and the logs get their width back. Call it after `show_mechanisms`.
    pub fn hide_settled_voters(&mut self, world: &World) {
        let mechanisms = &mut self.mechanisms;
        if !mechanisms.set.has(Mechanism::Voters) || mechanisms.set.is_about(Mechanism::Voters) {
            return;
        }

        // The set reserves room for a whole run.
        mechanisms.set.remove(Mechanism::Voters);
        mechanisms.has_voter_change = configurations::is_changing(world);
        if !mechanisms.has_voter_change {
            mechanisms.quorum.take_if(|quorum| !quorum.is_about_answers);
        }
    }
}

fn rail(world: &World, title: Text, voters: &[ServerId], term: Term, agrees: &dyn Fn(ServerId) -> bool) -> Rail {
    let agreeing = voters.iter().copied().filter(|id| agrees(*id)).collect();
    Rail { title, voters: voters.into(), agreeing, need: Some(world.in_force().rules.majority(voters.len())), term }
}

fn lack_in_words(rails: &[Rail]) -> Wording {
    let lacking: Vec<_> = rails.iter().filter(|rail| rail.lack() > 0).collect();
    match lacking[..] {
        [] => Wording::same(text!("a majority")),
        [rail] => {
            let missing: Vec<_> = rail.voters.iter().filter(|id| !rail.agreeing.contains(id)).collect();
            let named = match (rail.lack(), &missing[..]) {
                (1, [one, other]) => text!("needs {one} or {other}", one = *one, other = *other),
                (n, _) if n == missing.len() => text!("needs {missing}", missing = Text::list(missing)),
                (n, _) => text!("needs {n} of {missing}", n, missing = Text::list(missing)),
            };
            Wording { long: named, short: text!("needs {n} more", n = rail.lack()) }
        }
        _ => Wording { long: text!("needs both majorities"), short: text!("needs both") },
    }
}
