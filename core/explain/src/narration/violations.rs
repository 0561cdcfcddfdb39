//! Sentences about violations of safety properties (Figure 3) and of the lemmas of their proof.

use raft_sim_engine::checks::lemmas::LemmaViolation;
use raft_sim_engine::checks::safety::SafetyProperty;
use raft_sim_scenario::text::Text;

use super::names;
pub use raft_sim_engine::checks::verdict::conflict;

/// Returns the name of a safety property, as in the paper.
pub fn title(property: SafetyProperty) -> &'static str {
    property.title()
}

/// Returns the section that states a safety property.
pub(super) fn section(property: SafetyProperty) -> &'static str {
    match property {
        SafetyProperty::ExactlyOnce => "thesis §6.3",
        SafetyProperty::Linearizability | SafetyProperty::ReadFreshness => "§8",
        _ => "Figure 3",
    }
}

/// Returns the conflicting facts of a broken lemma.
pub fn lemma(violation: &LemmaViolation) -> Text {
    match violation {
        LemmaViolation::VotedTwice { server, term, first, second } => {
            text!("{server} voted for both {first} and {second} in term {term}.", server, first, second, term)
        }
        LemmaViolation::TermWentBack { server, from, to } => text!(
            "{server} voted or acknowledged entries in term {term}, although it had already done this in the higher term {higher}.",
            server,
            term = to,
            higher = from
        ),
        LemmaViolation::CommitWentBack { server, from, to } => {
            text!("{server}'s commit index went back from {from} to {to}.", server, from, to)
        }
        LemmaViolation::Apart { index, before, after } => text!(
            "The configuration of entry {index} is committed. But a majority of {new} and a majority of {old} do not always share a server.",
            index,
            new = names(after),
            old = names(before)
        ),
    }
}

/// Returns the section that states a lemma.
pub fn lemma_section(violation: &LemmaViolation) -> &'static str {
    match violation {
        LemmaViolation::VotedTwice { .. } => "§5.2",
        LemmaViolation::TermWentBack { .. } => "§5.1",
        LemmaViolation::CommitWentBack { .. } => "§5.3",
        LemmaViolation::Apart { .. } => "§6",
    }
}
