//! The branches of a run: the scenarios that an action has replaced. No step is lost without one.

use alloc::string::String;
use alloc::sync::Arc;
use alloc::vec::Vec;

use raft_core::Time;
use raft_sim_scenario::Scenario;

use super::Timeline;

/// The number of stored branches without a name from which a new branch replaces the oldest of them.
pub const MOST_UNNAMED_BRANCHES: usize = 16;

/// The number of branches that can get a name. Only the user deletes these.
pub const MOST_NAMED_BRANCHES: usize = 16;

/// A stored branch: a run that continued differently.
#[derive(Clone, Debug)]
pub struct Branch {
    /// Its scenario.
    pub scenario: Arc<Scenario>,
    /// The time at which the branches separate.
    pub from: Time,
    /// The latest time that was shown.
    pub end: Time,
    /// The name that the user gave to it; empty without one.
    pub name: String,
}

impl Timeline {
    /// Returns the stored branches, oldest first.
    pub fn branches(&self) -> &[Branch] {
        &self.branches
    }

    /// Names a stored branch, or the current one for `None`. Returns false if there is no room for another name.
    pub fn rename(&mut self, index: Option<usize>, name: &str) -> bool {
        let names = self.branches.iter().map(|branch| &branch.name).chain([&self.name]);
        let has_room = names.filter(|name| !name.is_empty()).count() < MOST_NAMED_BRANCHES;

        let old_name = match index {
            Some(index) => self.branches.get_mut(index).map(|branch| &mut branch.name),
            None => Some(&mut self.name),
        };
        match old_name {
            Some(old_name) if has_room || name.is_empty() || !old_name.is_empty() => *old_name = name.into(),
            _ => return false,
        }
        true
    }

    /// Replaces the name of the current branch, and all stored branches.
    pub fn set_branches(&mut self, name: String, branches: Vec<Branch>) {
        self.name = name;
        self.branches = branches;
    }

    /// Returns the name of the current branch.
    pub fn name(&self) -> &str {
        &self.name
    }

    /// Switches to a stored branch at the moment where it separates. The current branch is stored.
    pub fn take_branch(&mut self, index: usize) -> bool {
        let Some((end, from)) = self.switch(index) else { return false };
        // Playing the branch to its end rebuilds its keyframes and its length.
        self.seek(end);
        self.seek(from);
        true
    }

    /// Switches to a stored branch at its start. The current branch is stored. Returns the latest time that was shown
    /// of the branch, and the time at which it separates; the caller moves there.
    pub fn switch(&mut self, index: usize) -> Option<(Time, Time)> {
        if index >= self.branches.len() {
            return None;
        }

        let taken = self.branches.remove(index);
        let name = core::mem::take(&mut self.name);
        // The taken branch can have left a third one, later than this one ends.
        let from = taken.from.min(self.end);
        self.branches.push(Branch { scenario: self.run.scenario().clone(), from, end: self.end, name });

        // All branches share the names and the look.
        self.begin_anew(Scenario::clone(&taken.scenario).with_labels_of(self.scenario()));
        self.name = taken.name;
        Some((taken.end, taken.from))
    }

    /// Removes a stored branch and returns it, so that the caller can undo this.
    pub fn drop_branch(&mut self, index: usize) -> Option<Branch> {
        (index < self.branches.len()).then(|| self.branches.remove(index))
    }

    /// Adds a removed branch again.
    pub fn put_branch(&mut self, index: usize, branch: Branch) {
        self.branches.insert(index.min(self.branches.len()), branch);
    }

    /// Stores the present run as a branch before it continues as `next`, if that takes away a step or a time that was
    /// shown.
    pub(super) fn keep_branch(&mut self, next: &Scenario) {
        let now = self.now();
        let loses_steps = !next.steps.starts_with(&self.scenario().steps);
        if self.end <= now && !loses_steps {
            return;
        }

        let name = core::mem::take(&mut self.name);
        self.add_branch(Branch { scenario: self.scenario().clone(), from: now, end: self.end, name });
    }

    /// Stores a branch as the newest. Beyond [`MOST_UNNAMED_BRANCHES`], it replaces the oldest one without a name.
    pub fn add_branch(&mut self, branch: Branch) {
        self.branches.push(branch);

        let is_unnamed = |branch: &Branch| branch.name.is_empty();
        if self.branches.iter().filter(|branch| is_unnamed(branch)).count() > MOST_UNNAMED_BRANCHES
            && let Some(oldest) = self.branches.iter().position(is_unnamed)
        {
            self.branches.remove(oldest);
        }
    }
}
