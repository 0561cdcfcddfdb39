//! The processes of a lab's run, with the check that its scenario adds to those of the engine.
//!
//! The line `watch` chooses the check, so a saved failure repeats with `--replay` and `play`.

use raft_core::{ServerId, Time};
use raft_sim_scenario::Scenario;
use raft_sim_scenario::programs::extensions::InputContext;
use raft_sim_scenario::programs::extra_check::ExtraCheck;
use raft_sim_suite::{Answer, Fault, Input, Programs, Reply};
use serde_json::Value;

use super::contract::{ContractWatch, Rule};
use super::terms::SnapshotTerm;
use crate::suite::cluster::Cluster;

/// The kind of the adapter's faults about a result of `Start`. These kinds are also in `adapter/host/wire.go`.
pub const WRONG_START: &str = "wrong start";

/// The kind of its faults about a snapshot that is lost or changed.
pub const BAD_SNAPSHOT: &str = "bad snapshot";

/// The kind of its faults about a message that gob refuses.
pub const BAD_MESSAGE: &str = "bad message";

/// A function that checks each step of a run. It also gets the time on the server's clock.
type StepCheck = Box<dyn FnMut(ServerId, &Input, &Answer, Time) -> Result<(), String>>;

/// A cluster in which a step that fails the check becomes a fault.
pub struct WatchedCluster<'a> {
    /// The processes.
    pub cluster: Cluster<'a>,
    /// The kind of fault that a failed check causes, and the check. `None` if the scenario adds no check.
    check: Option<(&'static str, StepCheck)>,
}

impl<'a> WatchedCluster<'a> {
    /// Watches a cluster that has not started yet.
    pub fn new(cluster: Cluster<'a>, scenario: &Scenario) -> WatchedCluster<'a> {
        WatchedCluster { cluster, check: check_of(scenario) }
    }

    /// Returns the kind that the adapter names in its last answer.
    fn kind_of_fault(&self) -> Option<&'static str> {
        let answer: Value = serde_json::from_str(self.cluster.answers.last()?).ok()?;
        [WRONG_START, BAD_SNAPSHOT, BAD_MESSAGE].into_iter().find(|kind| answer["kind"] == *kind)
    }
}

fn check_of(scenario: &Scenario) -> Option<(&'static str, StepCheck)> {
    let check = scenario.watch?;
    if check == ExtraCheck::SnapshotTerm {
        let mut snapshots = SnapshotTerm::default();
        Some((SnapshotTerm::FAULT, Box::new(move |server, input, answer, _| snapshots.check(server, input, answer))))
    } else {
        let rule = Rule::ALL.into_iter().find(|rule| rule.check() == check)?;
        let mut contract = ContractWatch::new(rule);
        Some((rule.title(), Box::new(move |server, input, answer, now| contract.check(server, input, answer, now))))
    }
}

impl Programs for WatchedCluster<'_> {
    fn step(&mut self, server: ServerId, input: &Input, context: InputContext) -> Reply {
        let reply = self.cluster.step(server, input, context);
        let answer = reply.map_err(|fault| Fault { kind: self.kind_of_fault().unwrap_or(fault.kind), ..fault })?;

        if let Some((kind, check)) = &mut self.check {
            check(server, input, &answer, context.now).map_err(|text| Fault { kind, text })?;
        }
        Ok(answer)
    }

    fn stop(&mut self, server: ServerId) {
        self.cluster.stop(server);
    }
}
