//! The branches of a run. An action in the past starts a new branch, and the timeline keeps the old one. An `index`
//! refers to [`Playback::branches`], which does not contain the current branch.

use raft_core::Time;
use raft_sim_engine::timeline::Branch;

use super::Playback;
use crate::drawing::history::History;

impl Playback {
    /// Returns the other branches, oldest first.
    pub fn branches(&self) -> &[Branch] {
        self.timeline.branches()
    }

    /// Switches to another branch at its start. The current branch is kept. Returns the latest time that was shown of
    /// the branch, and the time at which it separates. The caller goes to both, one after the other.
    pub fn take_branch(&mut self, index: usize) -> Option<(Time, Time)> {
        let times = self.timeline.switch(index)?;
        self.history = History::default();
        self.stand_still();
        self.halts.clear();
        self.sync_history();
        Some(times)
    }

    /// Returns the name of this branch.
    pub fn name(&self) -> &str {
        self.timeline.name()
    }

    /// Names another branch, or the current one for `None`.
    pub fn rename(&mut self, index: Option<usize>, name: &str) {
        self.timeline.rename(index, name);
    }

    /// Removes another branch and returns it, so that the user can undo this.
    pub fn drop_branch(&mut self, index: usize) -> Option<Branch> {
        self.timeline.drop_branch(index)
    }

    /// Restores a deleted branch.
    pub fn put_branch(&mut self, index: usize, branch: Branch) {
        self.timeline.put_branch(index, branch);
    }
}
