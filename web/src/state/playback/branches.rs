//! The branches of a run. An action in the past starts a new branch, and the timeline keeps the old one. An `index`
//! refers to [`Playback::branches`], which does not contain the current branch.

use raft_core::Time;
use raft_sim_engine::timeline::Branch;
use raft_sim_scenario::Scenario;

use super::Playback;

impl Playback {
    /// Returns the other branches, oldest first.
    pub fn branches(&self) -> &[Branch] {
        self.timeline.branches()
    }

    /// Switches to another branch, and goes to the time at which it separates. The current branch is kept. Returns false
    /// if there is no such branch.
    pub fn take_branch(&mut self, index: usize) -> bool {
        let Some(branch) = self.drop_branch(index) else { return false };
        self.put_branch(index, Branch { scenario: self.with_present_answers(&branch.scenario).into(), ..branch });

        let Some((end, fork)) = self.timeline.switch(index) else { return false };
        self.stand_still();
        self.seek(fork);
        self.keep_end(end);
        true
    }

    /// Removes the branch with this scenario, because the run goes on with its steps after all, and takes its name back.
    /// Returns its end.
    pub fn rejoin_branch(&mut self, scenario: &Scenario) -> Option<Time> {
        let has_name = !self.name().is_empty();
        let can_rejoin =
            |branch: &Branch| branch.scenario.eq_without_labels(scenario) && (!has_name || branch.name.is_empty());
        let branch = self.drop_branch(self.branches().iter().rposition(can_rejoin)?)?;
        if !has_name {
            self.rename(None, &branch.name);
        }
        Some(branch.end)
    }

    /// Returns the name of this branch.
    pub fn name(&self) -> &str {
        self.timeline.name()
    }

    /// Names another branch, or the current one for `None`. Returns false if there is no room for another name.
    pub fn rename(&mut self, index: Option<usize>, name: &str) -> bool {
        self.timeline.rename(index, name)
    }

    /// Replaces the name of this branch, and all other branches.
    pub fn set_branches(&mut self, name: String, branches: Vec<Branch>) {
        self.timeline.set_branches(name, branches);
    }

    /// Removes another branch and returns it, so that the user can undo this.
    pub fn drop_branch(&mut self, index: usize) -> Option<Branch> {
        self.timeline.drop_branch(index)
    }

    /// Keeps the run as another branch, because it is about to be replaced.
    pub fn copy_to_branch(&mut self) {
        let copy = Branch { scenario: self.scenario().clone(), from: Time::ZERO, end: self.end(), name: String::new() };
        self.put_branch(self.branches().len(), copy);
    }

    /// Restores a deleted branch.
    pub fn put_branch(&mut self, index: usize, branch: Branch) {
        self.timeline.put_branch(index, branch);
    }
}
