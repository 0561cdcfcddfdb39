//! Rewrites a schedule for a smaller cluster.
//!
//! The actions of a removed server are dropped, or go to its *heir*, a server that stays. The remaining servers are
//! renumbered: without S2, S3 becomes S2.

use alloc::vec::Vec;

use raft_core::ServerId;
use raft_sim_scenario::Reconfiguration::{Add, Become, Promote, Remove};
use raft_sim_scenario::{Action, End, Heal, Scenario, Scope, Set, Who};

use super::play::Op;

/// A removed server and its heir, if any.
type Removal = (ServerId, Option<ServerId>);

/// Returns the nth way to remove servers; the smallest clusters come first. Returns `None` if there is no such way, and
/// `Some(None)` if no voter would remain.
#[allow(clippy::option_option)]
pub(crate) fn fewer_servers(scenario: &Scenario, ops: &[Op], nth: usize) -> Option<Option<(Scenario, Vec<Op>)>> {
    let all: Vec<ServerId> = [&scenario.servers[..], &scenario.learners, &scenario.spares].concat();
    let removals = nth_removals(&all, nth)?;
    Some(without_servers(scenario, ops, &removals))
}

/// Counts through each pair of servers and then each single server, with every choice of heirs.
fn nth_removals(all: &[ServerId], mut nth: usize) -> Option<Vec<Removal>> {
    let heirs_of = |removed: &[ServerId]| -> Vec<Option<ServerId>> {
        let remaining = all.iter().copied().filter(|id| !removed.contains(id));
        [None].into_iter().chain(remaining.map(Some)).collect()
    };

    // Removing two servers makes a majority one server smaller, so one server can take over the actions of two.
    for (index, &second) in all.iter().enumerate() {
        for &first in &all[..index] {
            let heirs = heirs_of(&[first, second]);
            let count = heirs.len();
            if nth < count * count {
                return Some(Vec::from([(first, heirs[nth / count]), (second, heirs[nth % count])]));
            }
            nth -= count * count;
        }
    }

    for &server in all {
        let heirs = heirs_of(&[server]);
        if nth < heirs.len() {
            return Some(Vec::from([(server, heirs[nth])]));
        }
        nth -= heirs.len();
    }
    None
}

/// Returns `None` if no voter would remain.
fn without_servers(scenario: &Scenario, ops: &[Op], removals: &[Removal]) -> Option<(Scenario, Vec<Op>)> {
    let renaming = Renaming(removals);
    let smaller = Scenario {
        servers: renaming.remaining(&scenario.servers),
        learners: renaming.remaining(&scenario.learners),
        spares: renaming.remaining(&scenario.spares),
        settings: scenario.settings.iter().filter_map(|set| renaming.setting(set)).collect(),
        ..scenario.clone()
    };
    if smaller.servers.is_empty() {
        return None;
    }

    let ops = ops.iter().filter_map(|op| Some(Op { wait: op.wait, action: renaming.action(&op.action)? }));
    Some((smaller, ops.collect()))
}

/// The new names after some removals. A method returns `None` if its argument makes no sense in the smaller cluster,
/// mostly because it names a removed server without an heir.
struct Renaming<'a>(&'a [Removal]);

impl Renaming<'_> {
    fn new_id(&self, id: ServerId) -> Option<ServerId> {
        let kept = match self.0.iter().find(|(removed, _)| *removed == id) {
            Some((_, heir)) => (*heir)?,
            None => id,
        };
        let removed_before = self.0.iter().filter(|(removed, _)| *removed < kept).count();
        Some(ServerId(kept.0 - removed_before as u32))
    }

    fn remaining(&self, ids: &[ServerId]) -> Vec<ServerId> {
        let stays = |id: &&ServerId| self.0.iter().all(|(removed, _)| removed != *id);
        ids.iter().filter(stays).filter_map(|id| self.new_id(*id)).collect()
    }

    fn setting(&self, set: &Set) -> Option<Set> {
        let on = match &set.on {
            Scope::All => Scope::All,
            Scope::Server(id) => Scope::Server(self.new_id(*id)?),
            Scope::Link { from, to } => {
                let (from, to) = (self.new_id(*from)?, self.new_id(*to)?);
                if from == to {
                    return None;
                }
                Scope::Link { from, to }
            }
        };
        Some(Set { on, ..set.clone() })
    }

    fn action(&self, action: &Action) -> Option<Action> {
        let mut action = action.clone();
        if let Action::Transfer { via: Some(via), .. } | Action::Reconfigure { via: Some(via), .. } = &mut action {
            self.rename(via)?;
        }

        match &mut action {
            Action::Timeout(who)
            | Action::Heartbeat(who)
            | Action::Snapshot(who)
            | Action::Crash(who)
            | Action::Restart(who)
            | Action::Pause(who)
            | Action::Resume(who)
            | Action::Clock(who, _)
            | Action::Wipe(who)
            | Action::Lose { who, .. }
            | Action::ForgetVote(who)
            | Action::Isolate(who)
            | Action::Request { to: Some(who), .. }
            | Action::Transfer { to: who, .. }
            | Action::Reconfigure { change: Add(who) | Remove(who) | Promote(who), .. } => self.rename(who)?,
            Action::Reconfigure { change: Become { voters, learners }, .. } => {
                self.rename_group(voters);
                self.rename_group(learners);
                if voters.is_empty() {
                    return None;
                }
            }
            Action::Cut { from, to, .. } | Action::Heal(Heal::Link { from, to, .. }) => {
                self.rename(from)?;
                self.rename(to)?;
            }
            Action::Partition(groups) => self.rename_partition(groups)?,
            Action::Set(Set { on: Scope::Server(id), .. }) => *id = self.new_id(*id)?,
            // An empty group means all servers.
            Action::Settle(group) if !group.is_empty() => {
                self.rename_group(group);
                if group.len() < 2 {
                    return None;
                }
            }
            Action::Deliver(select) | Action::Drop(select) | Action::Duplicate(select) => {
                for end in select.link.iter_mut().flat_map(|(from, to)| [from, to]) {
                    if let End::Server(who) = end {
                        self.rename(who)?;
                    }
                }
            }
            // These name no server, or the search never chooses them.
            Action::PauseClient(_)
            | Action::ResumeClient(_)
            | Action::ForceNewCluster(_)
            | Action::Heal(Heal::All)
            | Action::Set(_)
            | Action::Hold(_)
            | Action::Release(_)
            | Action::Settle(_)
            | Action::Request { to: None, .. }
            | Action::Retry(_)
            | Action::Note(_)
            | Action::Stop { .. }
            | Action::Ask(_)
            | Action::Because(_)
            | Action::Mark(_)
            | Action::PointMessages(_)
            | Action::Expect { .. }
            | Action::NewStop
            | Action::Hidden(_) => {}
        }
        Some(action)
    }

    fn rename(&self, who: &mut Who) -> Option<()> {
        if let Who::Server(id) = who {
            *id = self.new_id(*id)?;
        }
        Some(())
    }

    /// Also drops a removed server if it has no heir, or if its heir would be in the group twice.
    fn rename_group(&self, group: &mut Vec<Who>) {
        for mut who in core::mem::take(group) {
            if self.rename(&mut who).is_some() && !group.contains(&who) {
                group.push(who);
            }
        }
    }

    fn rename_partition(&self, groups: &mut Vec<Vec<Who>>) -> Option<()> {
        for group in groups.iter_mut() {
            self.rename_group(group);
        }
        groups.retain(|group| !group.is_empty());

        let is_in_two_groups = |who: &Who| groups.iter().filter(|group| group.contains(who)).count() > 1;
        let is_valid = !groups.is_empty() && !groups.iter().flatten().any(is_in_two_groups);
        is_valid.then_some(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use alloc::vec;

    #[test]
    fn servers_after_a_removed_one_are_renumbered() {
        let op = |action| Op { wait: raft_core::Time::ZERO, action };
        let server = |n| Who::Server(ServerId(n));
        let ops = [op(Action::Crash(server(2))), op(Action::Settle(vec![server(1), server(2), server(3)]))];
        let removals = [(ServerId(2), None)];
        let (scenario, less) = without_servers(&Scenario::default(), &ops, &removals).expect("a smaller one");
        assert_eq!(scenario.servers, Scenario::first_servers(4));
        assert_eq!(less, [op(Action::Settle(vec![server(1), server(2)]))]);

        // Or another server takes over its actions.
        let removals = [(ServerId(2), Some(ServerId(3))), (ServerId(4), None)];
        let (scenario, less) = without_servers(&Scenario::default(), &ops, &removals).expect("a smaller one");
        assert_eq!(scenario.servers, Scenario::first_servers(3));
        assert_eq!(less, [op(Action::Crash(server(2))), op(Action::Settle(vec![server(1), server(2)]))]);
    }

    #[test]
    fn each_smaller_cluster_is_tried_once() {
        let scenario = |count| Scenario { servers: Scenario::first_servers(count), ..Scenario::default() };
        let count = |servers| {
            let scenario = scenario(servers);
            let ways = (0..).map_while(|nth| fewer_servers(&scenario, &[], nth));
            let left: Vec<usize> = ways.flatten().map(|(smaller, _)| smaller.servers.len()).collect();
            assert!(left.is_sorted());
            left.len()
        };
        // Five servers: ten pairs, whose two servers each have four options, and five single servers.
        assert_eq!([count(5), count(3), count(2), count(1)], [10 * 16 + 5 * 5, 3 * 4 + 3 * 3, 2 * 2, 0]);
    }
}
