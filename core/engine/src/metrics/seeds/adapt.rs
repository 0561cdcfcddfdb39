//! The steps of a scenario that were written for one protocol, and cannot happen with the other one.

use alloc::sync::Arc;
use alloc::vec::Vec;

use raft_core::Time;
use raft_sim_scenario::{Action, Scenario, Trigger};

use super::Plan;
use crate::world::event_log::{Failure, Trace};
use crate::world::run::Run;

/// The most events of a run that looks for such steps.
const EVENTS: usize = 200_000;

impl Plan {
    /// Changes the steps at which this plan stops and the original one does not, and returns their lines. Both plans run
    /// with their own seed for this.
    ///
    /// A step whose condition never holds waits as long as it does in the original. An impossible `timeout` is left out:
    /// it repeats an election that the server has already won.
    #[doc(hidden)]
    pub fn adapt_to(&mut self, original: &Plan) -> Vec<u32> {
        let waits = waits(&original.scenario);
        let mut lines = Vec::new();
        // Each round removes a condition or an action.
        while let Some(Failure { step: place, action, .. }) = halt(&self.scenario) {
            let (Some(step), Some(wait)) = (self.scenario.steps.get_mut(place), waits.get(place)) else { break };
            match action {
                None => step.trigger = Trigger::After(*wait),
                Some(action) if matches!(step.actions[action], Action::Timeout(_)) => _ = step.actions.remove(action),
                Some(_) => break,
            }
            lines.push(self.lines.trigger(place));
        }
        lines.dedup();
        lines
    }
}

/// Returns the time from the previous step to each step that happens.
fn waits(scenario: &Scenario) -> Vec<Time> {
    let trace = &mut Trace::silent();
    let mut run = Run::new(Arc::new(scenario.clone()), trace);
    let (mut waits, mut previous) = (Vec::new(), Time::ZERO);
    for _ in 0..EVENTS {
        if run.is_over() || !run.step(trace) {
            break;
        }
        if run.steps_done() > waits.len() {
            let now = run.world().now();
            waits.push(now.since(previous));
            previous = now;
        }
    }
    waits
}

/// Returns the failure at which the steps of a scenario end early.
fn halt(scenario: &Scenario) -> Option<Failure> {
    let (run, _) = Run::played(scenario.clone(), EVENTS);
    let is_last = |failure: &&Failure| run.is_halted() && failure.step == run.steps_done();
    run.failures().iter().rfind(is_last).cloned()
}
