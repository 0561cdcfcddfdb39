//! Conversions between the lines of a text, the steps of its scenario, and their times.

use std::sync::Arc;

use raft_core::Time;
use raft_sim_engine::world::event_log::Trace;
use raft_sim_engine::world::run::Run;
use raft_sim_scenario::{Parsed, Scenario, Trigger};

/// The maximum number of events that are played to find the time of a step.
const MAX_EVENTS: usize = 100_000;

/// Returns the line of the last executed step, from 1; 0 before the first one.
pub fn current_line(parsed: &Parsed, steps_done: usize) -> u32 {
    match steps_done {
        0 => 0,
        done => parsed.lines.trigger(done - 1),
    }
}

/// Returns the step to which a line belongs; `None` in the header.
pub fn step_of_line(parsed: &Parsed, line: u32) -> Option<usize> {
    let steps = 0..parsed.scenario.steps.len();
    steps.take_while(|step| parsed.lines.trigger(*step) <= line).last()
}

/// Returns the time of a step; `None` if it does not happen within `MAX_EVENTS` events.
pub fn time_of_step(scenario: &Scenario, step: usize) -> Option<Time> {
    if let Trigger::At(time) = scenario.steps.get(step)?.trigger {
        return Some(time);
    }

    // Any other trigger depends on what happens before it.
    let mut trace = Trace::silent();
    let mut run = Run::new(Arc::new(scenario.clone()), &mut trace);
    for _ in 0..MAX_EVENTS {
        if run.steps_done() > step {
            return Some(run.world().now());
        }
        if run.is_halted() || !run.step(&mut trace) {
            return None;
        }
    }
    None
}
