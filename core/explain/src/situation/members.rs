//! The captions of a membership change (§6, thesis §4).

use raft_core::{Membership, Payload, RuleSet, ServerId, View};
use raft_sim_picture::text::payload;
use raft_sim_scenario::text::Text;

use super::Cluster;
use crate::facts::links::{Link, round_trip};
use crate::narration::names;

impl Cluster<'_> {
    /// Describes the change that a leader is making.
    pub(super) fn membership_change(&self, view: &View<'_>) -> Option<Text> {
        let leader = view.id;
        if view.members.is_joint() {
            return Some(self.joint_consensus(view.members));
        }
        if let Some(learner) = view.joining.filter(|server| view.members.listens(*server)) {
            return Some(self.catch_up(leader, learner));
        }

        // A new leader may not know yet that its configuration was committed long ago.
        if view.members_index > view.commit.max(self.world.checker().committed()) {
            let voters = payload(&Payload::Membership(view.members.clone().into()));
            return Some(text!("{leader} replicates a new configuration with {voters}.", leader, voters));
        }

        let server = self.world.waiting_newcomers().find(|id| self.is_up(*id) && !view.members.votes(*id))?;
        Some(text!("{server} has started, and waits until {leader} can add it.", server, leader))
    }

    fn joint_consensus(&self, members: &Membership) -> Text {
        let rules = &self.world.in_force().rules;
        let one_majority_suffices = rules.joint_agreement(true, false) || rules.joint_agreement(false, true);
        let old = names(&members.outgoing);
        let new = names(&members.voters);

        match one_majority_suffices {
            true => text!(
                "Joint consensus of the old servers ({old}) and the new servers ({new}), with a changed rule.",
                old,
                new
            ),
            false => text!(
                "Joint consensus: a decision needs a majority of the old servers ({old}) and a majority of the new servers ({new}).",
                old,
                new
            ),
        }
    }

    fn catch_up(&self, leader: ServerId, server: ServerId) -> Text {
        match round_trip(self.world, leader, server) {
            _ if !self.is_up(server) => {
                text!("The learner {server} is down, so it cannot catch up with {leader}.", server, leader)
            }
            Link::Dead => text!("{leader} waits for the learner {server}, but does not reach it.", leader, server),
            Link::Held => text!("{leader} leads, but the network holds messages back.", leader),
            Link::Lossy | Link::Clear => {
                text!("{server} is a learner: it catches up with {leader} before its vote counts.", server, leader)
            }
        }
    }
}
