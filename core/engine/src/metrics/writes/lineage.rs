//! The committed writes of the load, each with the write that precedes it in its leader's log.
//!
//! Commits are numbered from 1 in the order in which they happen, and 0 stands for the empty log. In a safe run they
//! form one chain. A leader that lacks committed writes starts a branch, so in general they form a tree:
//!
//! ```text
//! 0 ─ 1 ─ 2 ─ 3 ─ 4      3 and 4 are overwritten
//!          └─ 5 ─ 6      6 is the head
//! ```
//!
//! The *head* is the last write of the leader that has committed last. That leader's log shows which writes survive,
//! and the tree shows those in its snapshot.

use alloc::sync::Arc;
use alloc::vec;
use alloc::vec::Vec;
use core::ops::Range;

use raft_core::Chunked;

/// The tree of the commits.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub(super) struct Lineage {
    /// In the order of their commits. Each ends where the next one starts. Each refused or overtaken write starts one,
    /// also in a safe run, so the copies of a run must share them.
    chains: Chunked<Chain>,
    /// The number of the last commit.
    last: u64,
    head: u64,
    /// The numbers of the commits that the leader lacks.
    pub(super) overwritten: Arc<Vec<Range<u64>>>,
}

/// Consecutive commits of writes with consecutive serial numbers, each of which follows the one before.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
struct Chain {
    /// The number of its first commit.
    first: u64,
    first_serial: u64,
    /// The commit that its first one follows.
    parent: u64,
}

/// The writes that a leader has, by their serial numbers.
pub(crate) struct LeaderWrites {
    /// Those in its log, in order.
    pub(crate) in_log: Vec<u64>,
    /// The last one that it has applied; `None` if it has no snapshot.
    pub(crate) applied: Option<u64>,
}

impl Lineage {
    /// Returns the number of the next commit.
    pub(super) fn end(&self) -> u64 {
        self.last + 1
    }

    /// Adds a write that follows the head, and makes it the head.
    pub(super) fn push(&mut self, serial: u64) {
        let number = self.end();
        let is_next_in = |chain: &Chain| chain.first_serial + (number - chain.first) == serial;
        let extends_last_chain = self.head == self.last && self.chains.last().is_some_and(is_next_in);
        if !extends_last_chain {
            self.chains.push(Chain { first: number, first_serial: serial, parent: self.head });
        }

        self.last = number;
        self.head = number;
    }

    /// Finds the head and the overwritten commits for another leader.
    pub(super) fn follow(&mut self, leader: &LeaderWrites) {
        let chains = Vec::from_iter(self.chains.iter());
        let parent = |commit| parent(&chains, commit);
        let commit_of = |serial| commit_of(&chains, self.end(), serial);

        let in_log = Vec::from_iter(leader.in_log.iter().filter_map(|serial| commit_of(*serial)));
        // The log comes first, because a server keeps its state machine when its log is overwritten.
        let last_in_snapshot = match (leader.applied, in_log.first()) {
            (None, _) => 0,
            (Some(_), Some(first)) => parent(*first),
            (Some(applied), None) => commit_of(applied).unwrap_or(self.head),
        };
        self.head = in_log.last().copied().unwrap_or(last_in_snapshot);

        let mut survives = vec![false; self.end() as usize];
        let in_snapshot = core::iter::successors(Some(last_in_snapshot), |&it| (it > 0).then(|| parent(it)));
        for commit in in_snapshot.chain(in_log) {
            survives[commit as usize] = true;
        }

        let mut overwritten: Vec<Range<u64>> = Vec::new();
        for commit in (1..self.end()).filter(|commit| !survives[*commit as usize]) {
            match overwritten.last_mut() {
                Some(range) if range.end == commit => range.end += 1,
                _ => overwritten.push(commit..commit + 1),
            }
        }
        self.overwritten = Arc::new(overwritten);
    }
}

fn parent(chains: &[&Chain], commit: u64) -> u64 {
    let starts_chain = chains.binary_search_by_key(&commit, |chain| chain.first);
    starts_chain.map_or(commit - 1, |index| chains[index].parent)
}

/// Returns the commit of a write. `end` is the number of the next commit.
fn commit_of(chains: &[&Chain], mut end: u64, serial: u64) -> Option<u64> {
    for chain in chains.iter().rev() {
        if let Some(offset) = serial.checked_sub(chain.first_serial)
            && offset < end - chain.first
        {
            return Some(chain.first + offset);
        }
        end = chain.first;
    }
    None
}

#[cfg(test)]
mod tests {
    use super::*;

    fn overwritten_by(lineage: &mut Lineage, in_log: &[u64], applied: Option<u64>) -> Vec<u64> {
        lineage.follow(&LeaderWrites { in_log: in_log.to_vec(), applied });
        lineage.overwritten.iter().cloned().flatten().collect()
    }

    #[test]
    fn a_branch_overwrites_the_other_one_until_that_returns() {
        let mut lineage = Lineage::default();
        for serial in [11, 12, 13, 15] {
            lineage.push(serial);
        }
        assert_eq!(overwritten_by(&mut lineage, &[11, 12, 13, 15, 99], None), []);
        assert_eq!(overwritten_by(&mut lineage, &[11, 12, 14], None), [3, 4]);

        lineage.push(16);
        lineage.push(17);
        assert_eq!(overwritten_by(&mut lineage, &[], Some(15)), [5, 6]);
        assert_eq!(overwritten_by(&mut lineage, &[17], Some(15)), [3, 4]);
        assert_eq!(overwritten_by(&mut lineage, &[11, 16, 15], None), [2, 3, 6], "Multi-Paxos mixes logs");
        assert_eq!(overwritten_by(&mut lineage, &[], None), [1, 2, 3, 4, 5, 6]);
    }
}
