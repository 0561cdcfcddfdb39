//! The edits of a run's branches. An `index` refers to [`Playback::branches`], which lacks the open branch.

use std::sync::Arc;

use raft_core::Time;
use raft_sim_engine::timeline::{Branch, MOST_NAMED_BRANCHES};
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Scenario, text};

use super::Playback;
use crate::state::playback::Seek;

/// A change of the list of branches, which leaves the open one at its moment.
#[derive(Debug)]
pub enum BranchEdit {
    /// Names another branch, or the open one for `None`.
    Rename(Option<usize>, String),
    /// Removes a branch.
    Delete(usize),
    /// Puts a deleted branch back.
    Restore(usize, Branch),
    /// Keeps the run as another branch, because it is about to be replaced.
    Copy,
    /// Removes the branch with this scenario, because the run goes on with its steps after all.
    Rejoin(Arc<Scenario>),
}

impl Playback {
    pub(super) fn edit_branches(&mut self, edit: BranchEdit) -> Result<(), Text> {
        match edit {
            BranchEdit::Rename(index, name) => {
                if !self.timeline.inner.rename(index, &name) {
                    return Err(text!(
                        "At most {n} branches can have a name. Delete one first.",
                        n = MOST_NAMED_BRANCHES
                    ));
                }
            }
            BranchEdit::Delete(index) => {
                let deleted = self.timeline.inner.drop_branch(index);
                self.undo.deleted.extend(deleted.map(|branch| branch.scenario));
            }
            BranchEdit::Restore(index, branch) => {
                // The servers can have changed since.
                let scenario = Arc::new(self.as_played(Arc::unwrap_or_clone(branch.scenario)));
                self.timeline.inner.put_branch(index, Branch { scenario, ..branch });
            }
            BranchEdit::Copy => self.add_branch(self.as_branch()),
            BranchEdit::Rejoin(scenario) => _ = self.rejoin_branch(&scenario),
        }
        Ok(())
    }

    pub(super) fn take_branch(&mut self, index: usize) -> Result<(), Text> {
        let taken = self.branches().get(index).ok_or(text!("that branch no longer exists"))?;
        // All branches share the names and the look. The branch's own answers can be those of an earlier program.
        let scenario = self.as_played(Scenario::clone(&taken.scenario).with_labels_of(self.scenario()));

        if let Some((end, fork)) = self.timeline.inner.switch(index) {
            self.begin_with_answers(scenario);
            self.return_to(Seek::Time(fork), end);
        }
        Ok(())
    }

    /// Returns the open run as a branch that differs from the start.
    pub(super) fn as_branch(&self) -> Branch {
        Branch { scenario: self.scenario().clone(), from: Time::ZERO, end: self.end(), name: String::new() }
    }

    /// Adds a branch, unless it has no name and the list has its run already.
    pub(super) fn add_branch(&mut self, branch: Branch) {
        let is_listed = self.branches().iter().any(|known| known.scenario.eq_without_labels(&branch.scenario));
        if !is_listed || !branch.name.is_empty() {
            self.timeline.inner.add_branch(branch);
        }
    }

    /// Removes the branch with a scenario that becomes the open one, and takes its name back. Returns its end.
    pub(super) fn rejoin_branch(&mut self, scenario: &Scenario) -> Option<Time> {
        let has_name = !self.name().is_empty();
        let can_rejoin =
            |branch: &Branch| branch.scenario.eq_without_labels(scenario) && (!has_name || branch.name.is_empty());
        let index = self.branches().iter().rposition(can_rejoin)?;

        let branch = self.timeline.inner.drop_branch(index)?;
        if !has_name {
            self.timeline.inner.rename(None, &branch.name);
        }
        Some(branch.end)
    }

    /// Changes the scenario of each other branch.
    pub(super) fn map_branches(&mut self, change: &dyn Fn(Scenario) -> Scenario) {
        let changed =
            |branch: &Branch| Branch { scenario: change(Scenario::clone(&branch.scenario)).into(), ..branch.clone() };
        let branches = self.branches().iter().map(changed).collect();
        let name = self.name().into();
        self.timeline.inner.set_branches(name, branches);
    }
}
