//! Two checks for wrong terms. A cluster often recovers from these mistakes, so the end of a scenario would hide them.

use std::collections::BTreeMap;

use raft_core::{Index, RoleName, ServerId, Term, Time};
use raft_sim_scenario::{Action, Scenario, Trigger};
use raft_sim_suite::{Answer, Input};

use super::effects::{applied_indexes, requests};
use super::message::LabMessage;

/// The time after the first election in which a server that timed out at the same moment may still disturb its winner.
const SETTLING: Time = Time::millis(500);

/// The check that the term stays unchanged without faults (§5.2).
#[derive(Default)]
pub struct IdleTerm {
    /// The highest term so far.
    term: Term,
    /// The leader of this term.
    leader: Option<ServerId>,
    first_election: Option<Time>,
    /// The time and the method of the last request of this leader, for each follower.
    heartbeats: BTreeMap<ServerId, (Time, String)>,
}

impl IdleTerm {
    /// The title of its scenario, which is also the kind of its faults.
    pub const TITLE: &str = "a leader without faults stays leader";

    /// Returns true for its scenario, unless somebody has added a fault on the page.
    pub fn applies_to(scenario: &Scenario) -> bool {
        let is_calm = |trigger: &Trigger, action: &Action| match action {
            Action::Timeout(_) => *trigger == Trigger::At(Time::ZERO),
            _ => matches!(action, Action::Expect { .. }),
        };
        scenario.title == IdleTerm::TITLE
            && scenario.settings.is_empty()
            && scenario.steps.iter().all(|step| step.actions.iter().all(|action| is_calm(&step.trigger, action)))
    }

    /// Checks the next step. No server restarts, so all clocks show the same time.
    pub fn check(&mut self, server: ServerId, input: &Input, answer: &Answer, now: Time) -> Result<(), String> {
        if let Some(term) = answer.report.term.filter(|term| *term > self.term) {
            let is_settled = self.first_election.is_some_and(|first| now.since(first) > SETTLING);
            let old_leader = self.leader.take();
            if is_settled && let Some(leader) = old_leader {
                let reason = self.reason(server, leader, now);
                return Err(format!("{server} starts term {term}, although nothing has failed. {reason} (§5.2)."));
            }
            self.term = term;
            self.heartbeats.clear();
        }

        if answer.report.role == Some(RoleName::Leader) && answer.report.term == Some(self.term) {
            self.leader = Some(server);
            self.first_election.get_or_insert(now);
        }

        if let Input::Message { from, body } = input {
            let message = LabMessage::read(body);
            if self.leader == Some(*from) && message.is_of_leader() {
                self.heartbeats.insert(server, (now, message.method));
            }
        }
        Ok(())
    }

    fn reason(&self, server: ServerId, leader: ServerId, now: Time) -> String {
        if server == leader {
            return "It was the leader, and a leader starts no election".into();
        }

        match self.heartbeats.get(&server) {
            None => format!("It has no heartbeat from the leader {leader}. A new leader sends one at once"),
            Some((at, method)) => format!(
                "It got {method} from the leader {leader} {} ms before. Each heartbeat resets the election timer, and \
                 the next one comes well before the shortest timeout",
                now.since(*at).0 / 1_000
            ),
        }
    }
}

/// The check that a snapshot keeps the term of its last entry (§7).
#[derive(Default)]
pub struct SnapshotTerm {
    /// The highest term so far.
    term: Term,
    /// The highest term when each index was first applied. Its entry cannot have a later one.
    applied_in: BTreeMap<Index, Term>,
    /// The index of each server's last call of `Snapshot`.
    snapshots: BTreeMap<ServerId, Index>,
    /// The highest term when the latest command arrived.
    last_command_in: Term,
}

impl SnapshotTerm {
    /// The title of its scenario, which is also the kind of its faults.
    pub const TITLE: &str = "a snapshot keeps the term of its last entry";

    /// Checks the next step: no request may give the snapshot's last entry a term later than the one that applied it.
    pub fn check(&mut self, server: ServerId, input: &Input, answer: &Answer) -> Result<(), String> {
        self.term = self.term.max(answer.report.term.unwrap_or_default());
        for index in applied_indexes(answer) {
            self.applied_in.entry(index).or_insert(self.term);
        }
        match input {
            Input::Snapshot { index, .. } => _ = self.snapshots.insert(server, *index),
            Input::Command { .. } => self.last_command_in = self.term,
            _ => {}
        }

        let Some(index) = self.snapshots.get(&server) else { return Ok(()) };
        let Some(&applied_in) = self.applied_in.get(index) else { return Ok(()) };

        // In a lab that counts from 0, this index in another request means the next entry. That entry can have a later
        // term if a command has arrived in one.
        let is_certain = |request: &LabMessage| request.is_snapshot() || self.last_command_in <= applied_in;
        for request in requests(answer).filter(is_certain) {
            if let Some((field, term)) = request.term_at(*index).filter(|(_, term)| *term > applied_in) {
                return Err(format!(
                    "After Snapshot({index}), {server} sends {} with {field} {term} for index {index}, but this entry \
                     was applied in term {applied_in}. A snapshot keeps the term of its last entry, not currentTerm (§7).",
                    request.method
                ));
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use raft_sim_suite::stages::STAGES;

    use super::*;

    #[test]
    fn the_stages_have_the_scenario_of_each_check() {
        let scenarios = || STAGES.iter().flat_map(|stage| stage.scenarios());
        assert_eq!(scenarios().filter(IdleTerm::applies_to).count(), 1);
        assert_eq!(scenarios().filter(|scenario| scenario.title == SnapshotTerm::TITLE).count(), 1);
    }
}
