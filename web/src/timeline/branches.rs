//! The branches of a run as a tree.
//!
//! Two branches are equal until the first step that differs. The scenarios therefore contain the tree, and it stays
//! correct when a branch is opened, renamed or deleted.

use raft_core::Time;
use raft_sim_scenario::{Scenario, Step, Trigger};

/// A branch in the tree.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Node {
    /// Its position in the list of other branches; `None` for the current one.
    pub index: Option<usize>,
    /// The time at which it leaves its parent branch.
    pub from: Option<Time>,
    /// The branches that separate from it, oldest first.
    pub branches: Vec<Node>,
}

/// The point at which a branch leaves its parent.
struct Fork {
    /// The index of the parent; `None` for the current branch.
    parent: Option<usize>,
    at: Option<Time>,
}

/// Returns the tree with the current branch at its root. `others` are in order of age, the oldest first.
pub fn tree(current: &Scenario, others: &[&Scenario]) -> Node {
    let forks: Vec<Fork> = (0..others.len()).map(|index| fork(others[index], current, &others[..index])).collect();
    subtree(None, None, &forks)
}

/// Finds the parent of a branch: the one that shares the most steps with it. In a tie, the current branch wins, and
/// then the oldest.
fn fork(branch: &Scenario, current: &Scenario, older: &[&Scenario]) -> Fork {
    let mut parent = None;
    let mut most_shared = shared_steps(&branch.steps, &current.steps);
    for (index, candidate) in older.iter().enumerate() {
        let shared = shared_steps(&branch.steps, &candidate.steps);
        if shared > most_shared {
            parent = Some(index);
            most_shared = shared;
        }
    }

    let parent_scenario = parent.map_or(current, |index| older[index]);
    Fork { parent, at: divergence(&branch.steps, &parent_scenario.steps, most_shared) }
}

fn subtree(index: Option<usize>, from: Option<Time>, forks: &[Fork]) -> Node {
    let children = forks.iter().enumerate().filter(|(_, fork)| fork.parent == index);
    let branches = children.map(|(child, fork)| subtree(Some(child), fork.at, forks)).collect();
    Node { index, from, branches }
}

/// Returns the number of steps before the first one that differs.
fn shared_steps(a: &[Step], b: &[Step]) -> usize {
    a.iter().zip(b).take_while(|(a, b)| a == b).count()
}

/// Returns the time of the first step that only one of the branches has. Every action of a reader has a time.
fn divergence(a: &[Step], b: &[Step], shared: usize) -> Option<Time> {
    let at = |steps: &[Step]| match steps.get(shared)?.trigger {
        Trigger::At(time) => Some(time),
        _ => None,
    };
    at(a).into_iter().chain(at(b)).min()
}

#[cfg(test)]
mod tests {
    use super::*;
    use raft_sim_scenario::parse;

    fn run(steps: &str) -> Scenario {
        parse(&format!("raft 1\nservers 3\n{steps}")).expect("a scenario").scenario
    }

    #[test]
    fn a_branch_belongs_to_the_branch_that_is_equal_for_longest() {
        let here = run("at 1s crash S1\n");
        let plain = run("");
        let write = run("at 1s crash S1\nat 2s write x=1\n");
        let more = run("at 1s crash S1\nat 2s write x=1\nat 3s crash S2\n");
        let root = tree(&here, &[&plain, &write, &more]);
        let leaf = |n, from, branches| Node { index: Some(n), from: Some(Time::seconds(from)), branches };
        let branches = vec![leaf(0, 1, vec![]), leaf(1, 2, vec![leaf(2, 3, vec![])])];
        assert_eq!(root, Node { index: None, from: None, branches });
        // The same branches with another current one.
        let root = tree(&more, &[&plain, &here, &write]);
        let branches = vec![leaf(0, 1, vec![]), leaf(1, 2, vec![]), leaf(2, 3, vec![])];
        assert_eq!(root.branches, branches, "all of them parted from it, each at its time");
    }

    #[test]
    fn a_branch_that_waits_takes_the_time_of_the_other() {
        let here = run("at 1s crash S1\nat 1.5s write y=1\n");
        let there = run("at 1s crash S1\nwhen leader within 2s write x=1\n");
        assert_eq!(tree(&here, &[&there]).branches[0].from, Some(Time::micros(1_500_000)));
    }
}
