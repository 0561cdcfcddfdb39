//! The position at which the slice of a lab's log continues after a snapshot.
//!
//! Some labs keep the last entry of the snapshot as a dummy, and others do not. In one extra run, the adapter measures
//! this and writes the note `kept=1` or `kept=0`. Later runs with snapshots get this note as an argument.

use std::collections::BTreeSet;

use raft_sim_scenario::{Action, Change, Scenario, Set, parse};
use raft_sim_suite::{Played, What};

/// The argument with which the adapter measures.
pub const MEASURE: &str = "measure-log";

/// Returns the run in which servers take a snapshot, restart from one, and get one from the leader.
pub fn scenario() -> Scenario {
    let text = "raft 1
        servers 3
        set snapshot-every 4
        at 0ms timeout S1
        when leader within 5s set load 20/s
        after 500ms crash S3
        after 700ms restart S3
        after 800ms expect safe";
    parse(text).expect("a valid scenario").scenario
}

/// Returns the argument for later runs, unless the notes disagree or have another value, such as `kept=unknown`.
pub fn argument(measured: &Played) -> Option<&'static str> {
    let notes = measured.records.iter().filter_map(|record| match &record.what {
        What::Step { answer, .. } => answer.as_ref()?.note.as_deref().filter(|note| note.starts_with("kept=")),
        _ => None,
    });
    let notes: BTreeSet<&str> = notes.collect();
    ["kept=0", "kept=1"].into_iter().find(|layout| notes.len() == 1 && notes.contains(layout))
}

/// Returns true if servers take snapshots in a scenario.
pub fn has_snapshots(scenario: &Scenario) -> bool {
    let turns_on = |set: &Set| matches!(set.change, Change::SnapshotEvery(1..));
    let causes_snapshot = |action: &Action| match action {
        Action::Snapshot(_) => true,
        Action::Set(set) => turns_on(set),
        _ => false,
    };
    scenario.settings.iter().any(turns_on) || scenario.actions().any(causes_snapshot)
}
