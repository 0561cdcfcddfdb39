//! Reads the scenarios of failures that were saved up to 0.2.0, in which the title chose the extra check.

use raft_sim_scenario::Scenario;
use raft_sim_scenario::programs::extra_check::ExtraCheck;

/// The titles as those releases wrote them. They stay, even if a test gets another title.
const TITLES: [(&str, ExtraCheck); 7] = [
    ("a leader without faults stays leader", ExtraCheck::IdleTerm),
    ("a snapshot keeps the term of its last entry", ExtraCheck::SnapshotTerm),
    ("the first command has index 1, and Start returns each index", ExtraCheck::Indexes),
    ("an election and an idle second need few RPCs", ExtraCheck::IdleRpcs),
    ("a burst of commands needs few RPCs", ExtraCheck::BurstRpcs),
    ("a leader backs up over many entries at once", ExtraCheck::Backtracking),
    ("Snapshot trims the log", ExtraCheck::Trimming),
];

/// Returns the scenario of a stored file with the line `watch` that its title stood for, unless it has such a line.
pub fn with_implied_check(scenario: Scenario) -> Scenario {
    let implied = TITLES.iter().find(|(title, _)| *title == scenario.title).map(|(_, check)| *check);
    Scenario { watch: scenario.watch.or(implied), ..scenario }
}
