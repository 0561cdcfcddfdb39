//! The words with which a caption names a mechanism.

use raft_sim_scenario::document::Mechanism;
use raft_sim_scenario::{Action, Scenario};

const KEYWORDS: [(&str, Mechanism); 8] = [
    ("nextIndex", Mechanism::NextIndex),
    ("matchIndex", Mechanism::NextIndex),
    ("commitIndex", Mechanism::CommitIndex),
    ("lastApplied", Mechanism::CommitIndex),
    ("serial number", Mechanism::Sessions),
    ("CheckQuorum", Mechanism::CheckQuorum),
    ("session", Mechanism::Sessions),
    ("snapshot", Mechanism::Snapshots),
];

/// Returns the mechanisms that a text calls by their names.
pub fn mechanisms_named_in(text: &str) -> impl Iterator<Item = Mechanism> {
    KEYWORDS.into_iter().filter(|(word, _)| text.contains(word)).map(|(_, mechanism)| mechanism)
}

/// Returns true if a caption of a scenario names a mechanism.
pub fn captions_name(scenario: &Scenario, mechanism: Mechanism) -> bool {
    let captions = scenario.actions().filter_map(Action::caption);
    captions.flat_map(mechanisms_named_in).any(|named| named == mechanism)
}
