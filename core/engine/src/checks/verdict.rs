//! The verdict on a finished run, in addition to the expectations of its scenario.

use alloc::vec::Vec;

use raft_core::Time;
use raft_sim_scenario::text::Text;

use super::linearizability;
use super::safety::{Conflict, SafetyProperty};
use crate::world::run::Run;

/// A violated safety property that no line of the scenario expects.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Unexpected {
    /// The property.
    pub property: SafetyProperty,
    /// The time at which the violation was found.
    pub at: Time,
    /// The conflicting facts as a sentence.
    pub facts: Text,
}

impl Run {
    /// Returns the violated safety properties that no line of the scenario expects, each once.
    pub fn unexpected_violations(&self) -> Vec<Unexpected> {
        self.unexpected_violations_given(&self.world().linearize())
    }

    /// Does the same for a caller that has checked linearizability, and so can report a check that gave up.
    pub fn unexpected_violations_given(&self, order: &linearizability::Verdict) -> Vec<Unexpected> {
        let scenario = self.scenario();
        let world = self.world();

        let mut unexpected: Vec<Unexpected> = Vec::new();
        for violation in world.checker().violations() {
            let property = violation.property();
            if !scenario.expects_violation(property) && !unexpected.iter().any(|known| known.property == property) {
                unexpected.push(Unexpected { property, at: violation.at, facts: conflict(&violation.clash) });
            }
        }

        // The checker does not watch linearizability, which needs a search through the whole history.
        let property = SafetyProperty::Linearizability;
        if !scenario.expects_violation(property) && matches!(order, linearizability::Verdict::Broken(_)) {
            unexpected.push(Unexpected {
                property,
                at: world.now(),
                facts: text!("{verdict}.", verdict = order.text()),
            });
        }
        unexpected
    }
}

/// Returns the conflicting facts of a violation.
pub fn conflict(conflict: &Conflict) -> Text {
    match conflict {
        Conflict::TwoLeaders { term, first, second } => {
            text!("{first} and {second} are both leaders of term {term}.", first, second, term)
        }
        Conflict::LeaderRewrites { leader, from } => {
            text!("Leader {leader} changes entry {index} of its own log.", leader, index = from)
        }
        Conflict::LogsDisagree { at, server } => {
            text!(
                "{server} has entry {index} of term {term}, but its log up to there differs from the leader's.",
                server,
                index = at.index,
                term = at.term
            )
        }
        Conflict::LeaderLacks { leader, term, entry, committed_in } => text!(
            "{leader} is the leader of term {term} without entry {index} of term {old}, which was committed in term {committed}.",
            leader,
            term,
            index = entry.index,
            old = entry.term,
            committed = committed_in
        ),
        Conflict::StatesDiffer { index, server } => {
            text!("{server}'s snapshot at index {index} does not match the committed entries.", server, index)
        }
        Conflict::DoneTwice { client, serial, server, first, second } => text!(
            "{server} applies {client}'s request #{serial} at index {second}, although it already took effect at index {first}.",
            server,
            client,
            serial,
            second,
            first
        ),
        Conflict::StaleRead { server, client, applied, missed } => text!(
            "{server} answers {client}'s read with the state after entry {applied}. The write of entry {missed} is missing, although a client knew of it before the read.",
            server,
            client,
            applied,
            missed
        ),
        Conflict::AppliedDifferently { index, server, first, second } => text!(
            "At index {index}, {server} applies an entry of term {term}, and a different entry of term {other} was applied there before.",
            index,
            server,
            term = second,
            other = first
        ),
    }
}
