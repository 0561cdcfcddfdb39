//! The settings that come with a load. The defaults follow the paper: they have no group commit and no snapshots, and
//! they repair a log one entry at a time.

use raft_core::Backtrack;
use raft_sim_engine::world::run::Run;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Action, Change, Scope, Set, Step, text};

use super::remarks::disk_queue;

fn suited() -> [(Change, Text); 5] {
    [
        (Change::DiskBlocks(true), text!("group commit")),
        (Change::OrderedLinks(true), text!("ordered links")),
        (Change::Backtrack(Backtrack::Term), text!("log repair by term")),
        (Change::SnapshotEvery(10_000), text!("snapshots")),
        (Change::SnapshotMargin(5_000), text!("a snapshot margin")),
    ]
}

/// Returns the settings that suit a load, except those that the run has set itself.
pub fn companions(run: &Run) -> Vec<Set> {
    let scenario = run.scenario();
    let mut companions = Vec::new();
    // A program decides most of this itself.
    if scenario.programs.are_needed() {
        return companions;
    }
    for (change, _) in suited() {
        let mut sets = scenario.settings.iter().chain(past_steps(run).iter().flat_map(sets_of));
        let is_set = sets.any(|set| set.on == Scope::All && set.change.name() == change.name());
        // A leader that had to wait for its whole queue would be deposed.
        let would_block = change == Change::DiskBlocks(true) && disk_queue(run.world()).is_some();
        if !is_set && !would_block && scenario.protocol.refuses_setting(&change).is_none() {
            companions.push(Set { change, on: Scope::All });
        }
    }
    companions
}

/// Returns the sentence about the settings that came with the load, until another setting changes.
pub fn remark(run: &Run) -> Option<Text> {
    let step = past_steps(run).iter().rfind(|step| sets_of(step).next().is_some())?;
    let mut names = Vec::new();
    for (change, name) in suited() {
        if sets_of(step).any(|set| set.change == change) {
            names.push(name);
        }
    }
    if names.is_empty() || !sets_of(step).any(|set| matches!(set.change, Change::Load(_))) {
        return None;
    }
    Some(text!("Also switched on for the load: {settings}.", settings = Text::list(names)))
}

fn past_steps(run: &Run) -> &[Step] {
    let steps = &run.scenario().steps;
    steps.get(..run.steps_done()).unwrap_or(steps)
}

fn sets_of(step: &Step) -> impl Iterator<Item = &Set> {
    step.actions.iter().filter_map(|action| if let Action::Set(set) = action { Some(set) } else { None })
}
