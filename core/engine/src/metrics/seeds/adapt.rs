//! The steps of a scenario that were written for one protocol, and cannot happen with the other one.

use alloc::string::String;
use alloc::sync::Arc;
use alloc::vec::Vec;
use core::cell::LazyCell;

use raft_core::Time;
use raft_sim_scenario::{Action, Scenario, Step, Trigger, format_action, format_step};

use super::Plan;
use crate::world::event_log::{Failure, Trace};
use crate::world::run::Run;

/// The most events of a run that looks for such steps.
const EVENTS: usize = 200_000;

/// The events of all these runs after which no further one starts. The page waits for them.
const ALL_EVENTS: u64 = 2_000_000;

impl Plan {
    /// Changes the steps at which this plan stops and the original one does not, and returns their lines.
    #[doc(hidden)]
    pub fn adapt_to(&mut self, original: &Plan) -> Vec<u32> {
        let changed = adapt(&mut self.scenario, &original.scenario);
        let mut lines: Vec<u32> = changed.into_iter().map(|(place, _)| self.lines.trigger(place)).collect();
        lines.dedup();
        lines
    }
}

/// Changes the steps at which a scenario stops and the original one does not. Returns the place of each such step, and
/// the words that it has lost. Both scenarios run with their own seed for this.
///
/// A step whose condition never holds waits as long as it does in the original. An impossible `timeout` is left out: it
/// repeats an election that the server has already won.
pub(crate) fn adapt(scenario: &mut Scenario, original: &Scenario) -> Vec<(usize, String)> {
    let can_change = |step: &Step| {
        matches!(step.trigger, Trigger::When { .. }) || step.actions.iter().any(|it| matches!(it, Action::Timeout(_)))
    };
    if !scenario.steps.iter().any(can_change) {
        return Vec::new();
    }
    let waits = LazyCell::new(|| waits(original));
    let (mut changed, mut events) = (Vec::new(), 0);
    // Each round removes a condition or an action.
    while events < ALL_EVENTS {
        let (run, _) = Run::played(scenario.clone(), EVENTS);
        events += run.world().events();
        let Some(&Failure { step: place, action, .. }) = halt(&run) else { break };
        let (Some(step), Some(wait)) = (scenario.steps.get_mut(place), waits.get(place)) else { break };
        let words = match action {
            None => {
                let trigger = core::mem::replace(&mut step.trigger, Trigger::After(*wait));
                format_step(&Step { trigger, actions: Vec::new() })
            }
            Some(at) if matches!(step.actions[at], Action::Timeout(_)) => format_action(&step.actions.remove(at)),
            Some(_) => break,
        };
        changed.push((place, words.trim_end().into()));
    }
    changed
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

/// Returns the failure at which the steps of a run have ended early.
fn halt(run: &Run) -> Option<&Failure> {
    run.failures().iter().rfind(|failure| run.is_halted() && failure.step == run.steps_done())
}
