//! Configurations as data: the voters and the learners (§6, thesis §4).
//!
//! A configuration is an entry of the log and counts from the moment at which it is appended
//! (thesis §4.1). While one set of voters replaces another, both must agree (joint consensus).

use alloc::sync::Arc;
use alloc::vec::Vec;

use crate::compact;
use crate::ids::{Index, Position, ServerId};
use crate::log::{Log, Payload};

/// A configuration: the servers of a cluster and their roles in it.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct Membership {
    /// The voters, in ascending order; in joint consensus those of the new configuration.
    pub voters: Vec<ServerId>,
    /// The voters of the old configuration during joint consensus; otherwise empty.
    pub outgoing: Vec<ServerId>,
    /// Servers that receive the log and do not count (thesis §4.2.1). A voter of the old configuration that becomes a
    /// learner is here and in `outgoing`.
    pub learners: Vec<ServerId>,
    /// True if a leader ends joint consensus automatically.
    pub auto_leave: bool,
}

impl Membership {
    /// Returns a configuration with these voters.
    pub fn of(voters: impl IntoIterator<Item = ServerId>) -> Membership {
        Membership { voters: sorted_servers(voters), ..Membership::default() }
    }

    /// Returns a configuration with these voters and learners. A server in both lists is a voter.
    pub fn with_learners(
        voters: impl IntoIterator<Item = ServerId>,
        learners: impl IntoIterator<Item = ServerId>,
    ) -> Membership {
        let mut membership = Membership::of(voters);
        membership.learners = sorted_servers(learners.into_iter().filter(|id| !membership.voters.contains(id)));
        membership
    }

    /// Returns true if two sets of voters must agree (§6).
    pub fn is_joint(&self) -> bool {
        !self.outgoing.is_empty()
    }

    /// Returns true if a server votes, in either set.
    pub fn votes(&self, server: ServerId) -> bool {
        self.voters.contains(&server) || self.outgoing.contains(&server)
    }

    /// Returns true if a server is a learner without a vote.
    pub fn listens(&self, server: ServerId) -> bool {
        self.learners.contains(&server) && !self.votes(server)
    }

    /// Returns true if a server belongs to the cluster at all.
    pub fn contains(&self, server: ServerId) -> bool {
        self.votes(server) || self.learners.contains(&server)
    }

    /// All servers of the cluster, in ascending order.
    pub fn all(&self) -> Vec<ServerId> {
        sorted_servers(self.voters.iter().chain(&self.outgoing).chain(&self.learners).copied())
    }

    /// All servers that vote, in ascending order.
    pub fn all_voters(&self) -> Vec<ServerId> {
        sorted_servers(self.voters.iter().chain(&self.outgoing).copied())
    }

    /// Returns the configuration after leaving joint consensus: the old voters are dropped.
    pub fn left(&self) -> Membership {
        Membership { outgoing: Vec::new(), auto_leave: false, ..self.clone() }
    }

    /// Returns the number of voters that differ from those of another configuration.
    pub fn changed_voters(&self, other: &Membership) -> usize {
        let gone = other.voters.iter().filter(|id| !self.voters.contains(id)).count();
        let new = self.voters.iter().filter(|id| !other.voters.contains(id)).count();
        gone + new
    }
}

fn sorted_servers(servers: impl IntoIterator<Item = ServerId>) -> Vec<ServerId> {
    let mut servers: Vec<ServerId> = servers.into_iter().collect();
    compact::sort(&mut servers);
    servers.dedup();
    servers
}

/// The configurations in a server's snapshot and log with their indexes, oldest first. Older ones are kept because a
/// leader can overwrite an uncommitted configuration, which makes the previous one active again (§6).
#[derive(PartialEq, Eq, Hash, Debug)]
pub(crate) struct MembershipHistory {
    /// The first is the snapshot's; there is always one.
    known: Vec<(Index, Arc<Membership>)>,
}

crate::clone_by_field!(MembershipHistory { known });

impl MembershipHistory {
    pub(crate) fn new(base: Index, membership: Arc<Membership>) -> MembershipHistory {
        MembershipHistory { known: alloc::vec![(base, membership)] }
    }

    /// Returns the configuration that follows from a snapshot and a log.
    pub(crate) fn of(snapshot: Position, membership: Arc<Membership>, log: &Log) -> MembershipHistory {
        let mut memberships = MembershipHistory::new(snapshot.index, membership);
        for (entry, index) in log.iter().zip(log.base().index.0 + 1..) {
            if Index(index) > snapshot.index {
                memberships.appended(Index(index), &entry.payload);
            }
        }
        memberships
    }

    /// The configuration in force: the latest, committed or not (thesis §4.1).
    pub(crate) fn latest(&self) -> &Arc<Membership> {
        &self.known.last().expect("the snapshot's configuration is always there").1
    }

    /// The index of the latest configuration.
    pub(crate) fn latest_index(&self) -> Index {
        self.known.last().map_or(Index(0), |(index, _)| *index)
    }

    /// The configuration at an index.
    pub(crate) fn at(&self, index: Index) -> &Arc<Membership> {
        &self.known[self.active_at(index)].1
    }

    /// Returns the position in `known` of the configuration that is active at a log index.
    fn active_at(&self, index: Index) -> usize {
        self.known.iter().rposition(|(at, _)| *at <= index).unwrap_or(0)
    }

    /// The configurations that may be the one in force: after a restart a server does not know how
    /// far its log is committed, so that is the one at its commit index or any later one.
    pub(crate) fn possible(&self, commit: Index) -> impl Iterator<Item = &Membership> {
        self.known[self.active_at(commit)..].iter().map(|(_, membership)| &**membership)
    }

    pub(crate) fn appended(&mut self, index: Index, payload: &Payload) {
        if let Payload::Membership(membership) = payload {
            self.known.push((index, membership.clone()));
        }
    }

    pub(crate) fn replace_latest(&mut self, membership: Arc<Membership>) {
        let (_, latest) = self.known.last_mut().expect("the snapshot's configuration is always there");
        *latest = membership;
    }

    /// Drops the configurations from an index on, except the snapshot's.
    pub(crate) fn truncated(&mut self, from: Index) {
        while self.known.len() > 1 && self.known.last().is_some_and(|(index, _)| *index >= from) {
            self.known.pop();
        }
    }

    /// Drops the configurations that are older than the one active at `base`.
    pub(crate) fn compacted(&mut self, base: Index) {
        self.known.drain(..self.active_at(base));
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::ids::Term;
    use crate::log::Entry;

    fn of(ids: &[u32]) -> Arc<Membership> {
        Arc::new(Membership::of(ids.iter().copied().map(ServerId)))
    }

    /// The configurations that are known, each by its index and how many vote.
    fn known(memberships: &MembershipHistory) -> Vec<(u64, usize)> {
        memberships.known.iter().map(|(index, membership)| (index.0, membership.voters.len())).collect()
    }

    #[test]
    fn leaving_joint_consensus_removes_the_old_configuration() {
        let joint = Membership { outgoing: [ServerId(4)].into(), auto_leave: true, ..Membership::clone(&of(&[1, 2])) };
        assert_eq!(joint.left(), *of(&[1, 2]));
    }

    /// The snapshot's configuration is not found again in the log that is kept behind it.
    #[test]
    fn each_configuration_is_known_once_and_the_first_is_never_lost() {
        let mut log = Log::default();
        for members in [of(&[1]), of(&[1, 2]), of(&[1, 2, 3]), of(&[1, 2, 3, 4])] {
            log.append(Entry { term: Term(1), payload: Payload::Membership(members) });
        }
        let snapshot = Position { term: Term(1), index: Index(2) };
        let mut memberships = MembershipHistory::of(snapshot, of(&[1, 2]), &log);
        assert_eq!(known(&memberships), [(2, 2), (3, 3), (4, 4)]);
        assert_eq!([1, 2, 3, 9].map(|index| memberships.at(Index(index)).voters.len()), [2, 2, 3, 4]);
        memberships.replace_latest(of(&[7]));
        assert_eq!(known(&memberships), [(2, 2), (3, 3), (4, 1)]);
        memberships.compacted(Index(3));
        assert_eq!(known(&memberships), [(3, 3), (4, 1)]);
        memberships.truncated(Index(4));
        memberships.truncated(Index(0));
        assert_eq!(known(&memberships), [(3, 3)]);
    }
}
