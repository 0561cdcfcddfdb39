//! The check that the term stays unchanged without faults (§5.2). The first leader can win a later term again, so the
//! leader at the end of the scenario proves nothing.

use alloc::collections::BTreeMap;
use alloc::format;
use alloc::string::String;

use raft_core::{RoleName, ServerId, Term, Time};
use raft_sim_scenario::programs::contract::{Input, Report, type_of};
use raft_sim_scenario::programs::extra_check::ExtraCheck;
use raft_sim_scenario::{Action, MessageKind, Scenario, Trigger};

use super::WatchedStep;

/// The time after the first election in which a server that timed out at the same moment may still disturb its winner.
const SETTLING: Time = Time::millis(500);

#[derive(Default)]
pub(super) struct IdleTerm {
    /// The highest term so far.
    term: Term,
    /// The leader of this term.
    leader: Option<ServerId>,
    first_election: Option<Time>,
    /// The time and the type of the last request of this leader, for each follower.
    heartbeats: BTreeMap<ServerId, (Time, String)>,
}

impl IdleTerm {
    /// Returns true for a scenario that asks for it, unless somebody has added a fault on the page.
    pub(super) fn applies_to(scenario: &Scenario) -> bool {
        let is_calm = |trigger: &Trigger, action: &Action| match action {
            Action::Timeout(_) => *trigger == Trigger::At(Time::ZERO),
            _ => matches!(action, Action::Expect { .. }),
        };
        scenario.watch == Some(ExtraCheck::IdleTerm)
            && scenario.settings.is_empty()
            && scenario.steps.iter().all(|step| step.actions.iter().all(|action| is_calm(&step.trigger, action)))
    }

    /// Follows the next step, and describes it if it starts a term. `state` is the server's state after the step.
    pub(super) fn needless_election(&mut self, step: &WatchedStep, state: &Report) -> Option<String> {
        let WatchedStep { at, server, input, .. } = *step;
        let term = state.term?;

        if term > self.term {
            let is_settled = self.first_election.is_some_and(|first| at.since(first) > SETTLING);
            let old_leader = self.leader.take();
            if is_settled && let Some(leader) = old_leader {
                let reason = self.reason(server, leader, at);
                return Some(format!("{server} starts term {term}, although nothing has failed. {reason} (§5.2)"));
            }
            self.term = term;
            self.heartbeats.clear();
        }

        if state.role == Some(RoleName::Leader) && term == self.term {
            self.leader = Some(server);
            self.first_election.get_or_insert(at);
        }

        if let Input::Message { from, body } = input
            && self.leader == Some(*from)
        {
            let name = type_of(body).unwrap_or_else(|| "a message".into());
            if matches!(MessageKind::like(&name), MessageKind::Append | MessageKind::Heartbeat) {
                self.heartbeats.insert(server, (at, name));
            }
        }
        None
    }

    fn reason(&self, server: ServerId, leader: ServerId, now: Time) -> String {
        if server == leader {
            return "It was the leader, and a leader starts no election".into();
        }

        match self.heartbeats.get(&server) {
            None => format!("It has no heartbeat from the leader {leader}. A new leader sends one at once"),
            Some((at, name)) => format!(
                "It got {name} from the leader {leader} {} ms before. Each heartbeat resets the election timer, and \
                 the next one comes well before the shortest timeout",
                now.since(*at).0 / 1_000
            ),
        }
    }
}
