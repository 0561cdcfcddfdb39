//! The notes on standard error that say when the figures of a load come from the simulator, and not from Raft.

use raft_library::companions::{self, GROUP_COMMIT, SNAPSHOTS};
use raft_sim_engine::metrics::seeds::Sample;
use raft_sim_engine::world::load::MAX_UNCOMMITTED;
use raft_sim_scenario::{Action, Change, Scenario, Scope, Set, format_action};

use crate::output::note;

/// Names the settings that real systems use under load, such as group commit, and that a scenario with load lacks.
pub fn note_missing_settings(scenario: &Scenario) {
    let who_has = match scenario.preset {
        Some(name) => format!("the system of preset {name} has"),
        None => "real systems have".into(),
    };

    for companion in companions::missing(scenario) {
        let line = set_statement(companion.change.clone());
        note(format!(
            "{who_has} {}, and this run does not, so its writes can be slower: add \"{line}\"",
            companion.name
        ));
        if companion.change == GROUP_COMMIT
            && let Some(caveat) = companions::group_commit_caveat(scenario)
        {
            note(caveat);
        }
    }
}

/// Names the limits of the simulator at which writes were refused, or a check gave up.
pub fn note_limits(runs: &[Sample]) {
    if let Some((sentence, _)) = Sample::unchecked(runs) {
        note(sentence.to_string());
    }
    if runs.iter().any(|run| run.met_backlog_limit) {
        note(format!(
            "writes were refused at the simulator's limit of {MAX_UNCOMMITTED} uncommitted entries, which is no limit of Raft"
        ));
    }
    if runs.iter().any(|run| run.met_memory_limit) {
        note(format!(
            "writes were refused at the simulator's limit of memory, which is no limit of Raft: snapshots keep the \
             logs short, as with \"{}\"",
            set_statement(SNAPSHOTS)
        ));
    }
}

fn set_statement(change: Change) -> String {
    format_action(&Action::Set(Set { change, on: Scope::All }))
}
