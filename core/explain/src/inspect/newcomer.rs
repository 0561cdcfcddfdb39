//! A newcomer is a server that an action such as `add S6` starts in the middle of a run.

use raft_core::{ServerId, Time};
use raft_sim_engine::world::node_host::Server;
use raft_sim_scenario::Trigger;

use super::{Claim, Inspector, Reason};

impl Inspector<'_> {
    /// Says why no leader has taken the request to add a newcomer yet. The causes follow `World::continue_joins`.
    pub(super) fn waiting_newcomer(&self, server: ServerId) -> Reason {
        let state = text!("{server} waits to be added", server);
        let Some(view) = self.world.leading().and_then(Server::view) else {
            return Reason::new(Claim::State, state, text!("only a leader can add a server, and there is none"));
        };

        let leader = view.id;
        if !self.world.leading().is_some_and(Server::runs) {
            return Reason::new(Claim::State, state, text!("the leader {leader} is paused", leader));
        }

        let is_changing = view.members_index > view.commit || view.members.is_joint() || view.joining.is_some();
        let cause = if view.transfer.is_some() {
            text!("{leader} is transferring its leadership", leader)
        } else if is_changing {
            text!("{leader} must first finish an earlier membership change", leader)
        } else {
            text!("{leader} must first commit an entry of its own term", leader)
        };

        let obstacle = self
            .lost_majority(&view)
            .map(|shortfall| text!("{leader} has no majority: {cause}.", leader, cause = shortfall.cause));
        Reason::new(Claim::State, state, cause).and(obstacle.unwrap_or_default())
    }

    /// Returns the time before which a server did not exist. No record has that time, so it comes from the steps, and
    /// is too early by the wait of any `when` since the last `at`.
    pub(super) fn earliest_start(&self, server: ServerId) -> Time {
        if self.world.members_at_start().contains(server) || self.spares.contains(&server) {
            return Time::ZERO;
        }

        let mut time = Time::ZERO;
        for step in self.steps {
            match step.trigger {
                Trigger::At(at) => time = time.max(at),
                Trigger::After(delay) => time = time + delay,
                Trigger::When { .. } => {}
            }
            if step.actions.iter().any(|action| action.joining_servers().contains(&server)) {
                break;
            }
        }
        time
    }
}
