//! The settings that the page adds when a load begins, and its remark about them.
//!
//! A *load* is a constant rate of writes. Its *companions* are the settings that suit it, such as group commit.

use raft_library::companions::{self, GROUP_COMMIT, sets_of};
use raft_sim_engine::world::run::Run;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Change, Scope, Set, Step, text};

/// Returns the settings that suit a load, except those that the run has set itself.
pub fn companions(run: &Run) -> Vec<Set> {
    let unset = companions::unset(run.scenario(), past_steps(run));
    unset.into_iter().map(|companion| Set { change: companion.change, on: Scope::All }).collect()
}

/// Returns the sentence about the settings that came with the load, until another setting changes.
pub fn remark(run: &Run) -> Option<Text> {
    let last_settings_step = past_steps(run).iter().rfind(|step| sets_of(step).next().is_some())?;
    let changes_load = sets_of(last_settings_step).any(|set| matches!(set.change, Change::Load(_)));
    if !changes_load {
        return None;
    }

    let mut added = companions::all(run.scenario());
    added.retain(|companion| sets_of(last_settings_step).any(|set| set.change == companion.change));
    if added.is_empty() {
        return None;
    }

    let settings = Text::list(added.iter().map(|companion| companion.name.clone()));
    let mut sentences = vec![text!("Also switched on for the load: {settings}.", settings)];
    if added.iter().any(|companion| companion.change == GROUP_COMMIT) {
        sentences.extend(companions::group_commit_caveat(run.scenario()));
    }
    Some(Text::sentences(sentences))
}

fn past_steps(run: &Run) -> &[Step] {
    let steps = &run.scenario().steps;
    steps.get(..run.steps_done()).unwrap_or(steps)
}
