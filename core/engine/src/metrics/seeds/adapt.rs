//! The steps of a scenario that were written for one protocol, and cannot happen with the other one.
//!
//! The scenario is played until it halts, the step at which it halts is changed, and the scenario is played again.

use alloc::string::String;
use alloc::sync::Arc;
use alloc::vec::Vec;
use core::cell::LazyCell;

use raft_core::Time;
use raft_sim_scenario::{Action, Scenario, Step, Trigger, format_action, format_step};

use super::Plan;
use crate::world::event_log::{Failure, Trace};
use crate::world::run::Run;

const MAX_EVENTS_PER_RUN: usize = 200_000;

/// No further run starts after this many events in all runs, because the page waits for them.
const MAX_TOTAL_EVENTS: u64 = 2_000_000;

impl Plan {
    /// Changes the steps at which this plan stops and the original one does not, and returns their lines.
    pub fn adapt_to(&mut self, original: &Plan) -> Vec<u32> {
        let changes = adapt(&mut self.scenario, &original.scenario);
        let mut lines: Vec<u32> = changes.into_iter().map(|change| self.lines.trigger(change.step)).collect();
        lines.dedup();
        lines
    }
}

/// The removal of a condition or an action.
pub(crate) struct StepChange {
    step: usize,
    /// The removed condition or action, in the scenario language.
    pub(crate) lost_words: String,
}

/// Changes the steps at which a scenario stops and the original one does not. Both run with their own seed for this.
pub(crate) fn adapt(scenario: &mut Scenario, original: &Scenario) -> Vec<StepChange> {
    if !scenario.steps.iter().any(can_change) {
        return Vec::new();
    }

    let original_waits = LazyCell::new(|| waits(original));
    let mut changes = Vec::new();
    let mut events = 0;
    while events < MAX_TOTAL_EVENTS {
        let (run, _) = Run::played(scenario.clone(), MAX_EVENTS_PER_RUN);
        events += run.world().events();

        let Some(failure) = halting_failure(&run) else { break };
        let Some(change) = change_step(scenario, failure, &original_waits) else { break };
        changes.push(change);
    }
    changes
}

fn can_change(step: &Step) -> bool {
    matches!(step.trigger, Trigger::When { .. })
        || step.actions.iter().any(|action| matches!(action, Action::Timeout(_)))
}

/// Removes the cause of a failure. Returns `None` if that is impossible, or if the original does not get further.
fn change_step(scenario: &mut Scenario, failure: &Failure, original_waits: &[Time]) -> Option<StepChange> {
    let step = scenario.steps.get_mut(failure.step)?;
    let original_wait = *original_waits.get(failure.step)?;

    let words = match failure.action {
        // The condition never holds, so the step waits as long as it does in the original.
        None => {
            let trigger = core::mem::replace(&mut step.trigger, Trigger::After(original_wait));
            format_step(&Step { trigger, actions: Vec::new() })
        }
        // An impossible `timeout` repeats an election that the server has already won.
        Some(index) if matches!(step.actions[index], Action::Timeout(_)) => format_action(&step.actions.remove(index)),
        Some(_) => return None,
    };
    Some(StepChange { step: failure.step, lost_words: words.trim_end().into() })
}

/// Returns the time from the previous step to each step that happens.
fn waits(scenario: &Scenario) -> Vec<Time> {
    let trace = &mut Trace::silent();
    let mut run = Run::new(Arc::new(scenario.clone()), trace);

    let mut waits = Vec::new();
    let mut previous = Time::ZERO;
    for _ in 0..MAX_EVENTS_PER_RUN {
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

/// Returns the failure at which the steps of a run have ended early.
fn halting_failure(run: &Run) -> Option<&Failure> {
    if !run.is_halted() {
        return None;
    }
    run.failures().iter().rfind(|failure| failure.step == run.steps_done())
}
