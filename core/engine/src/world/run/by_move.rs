//! A run that can pause inside a step: after each action, and after each delivery of an action such as `settle`.
//!
//! It calls the same functions as [`Run::step`] in the same order, so both have the same world after each event.

use raft_core::Time;
use raft_sim_scenario::{Action, Scenario};

use super::{Begun, Run};
use crate::world::actions::{Deliveries, Delivery};
use crate::world::event_log::Trace;

/// A run that advances by moves. A move is an action, a delivery, or an event that has no actions.
#[derive(Clone, Debug)]
pub struct RunByMove {
    run: Run,
    open: Option<OpenStep>,
}

/// The position of an action in a scenario. Earlier lines are smaller.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct Line {
    /// The index of its step.
    pub step: usize,
    /// Its index in this step.
    pub action: usize,
}

impl Line {
    /// Returns the position with these indexes.
    pub fn new(step: usize, action: usize) -> Line {
        Line { step, action }
    }
}

/// The kind of a move.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Moved {
    /// An event of the queue, or a time limit of the script.
    Event,
    /// A step without actions.
    Wait,
    /// An action, or one of its deliveries.
    Action(Line),
}

/// A step with moves left.
#[derive(Clone, Debug, Default)]
struct OpenStep {
    /// The number of finished actions.
    actions_done: usize,
    /// The next delivery of the action that has begun, and the later ones.
    deliveries: Option<(Delivery, Deliveries)>,
}

impl RunByMove {
    /// Continues a run.
    pub fn new(run: Run) -> RunByMove {
        RunByMove { run, open: None }
    }

    /// Returns the run, for reading. Inside a step, a copy of it would repeat the step: use [`Self::after_step`].
    pub fn run(&self) -> &Run {
        &self.run
    }

    /// Returns true if a step has begun, and has moves left.
    pub fn is_inside_step(&self) -> bool {
        self.open.is_some()
    }

    /// Returns the first line that is not finished.
    pub fn next_line(&self) -> Line {
        let step = self.run.steps_done();
        if let Some(open) = &self.open {
            return Line::new(step, open.actions_done);
        }

        // A halted script stays at the action that failed. An expectation in an earlier line can fail after it.
        let failures = self.run.failures().iter().filter(|failure| failure.step == step);
        Line::new(step, failures.filter_map(|failure| failure.action).max().unwrap_or(0))
    }

    /// Returns the time of the next move.
    pub fn next_due(&self) -> Option<Time> {
        if self.is_inside_step() { Some(self.run.world.now) } else { self.run.next_due() }
    }

    /// Moves the clock towards a time, at most to that of the next move.
    pub fn pass_time(&mut self, time: Time) {
        if !self.is_inside_step() {
            self.run.pass_time(time);
        }
    }

    /// Returns a copy of the run in which the current event is over.
    pub fn after_step(&self) -> Run {
        let mut copy = self.clone();
        while copy.is_inside_step() {
            copy.advance(&mut Trace::silent());
        }
        copy.run
    }

    /// Returns the scenario without the lines that are not finished.
    pub fn scenario_until_here(&self) -> Scenario {
        let mut scenario = self.run.scenario_until_now();
        let next = self.next_line();
        if next.action > 0 {
            let mut step = self.run.scenario.steps[next.step].clone();
            step.actions.truncate(next.action);
            scenario.steps.push(step);
        }
        scenario
    }

    /// Makes the next move. Returns `None` if nothing more happens.
    pub fn advance(&mut self, trace: &mut Trace) -> Option<Moved> {
        let mut open = match self.open.take() {
            Some(open) => open,
            None => match self.run.begin_event(trace)? {
                Begun::Done => return Some(Moved::Event),
                Begun::Step => OpenStep::default(),
            },
        };

        let line = Line::new(self.run.steps_done(), open.actions_done);
        let scenario = self.run.scenario.clone();
        let actions = &scenario.steps[line.step].actions;
        let Some(action) = actions.get(line.action) else {
            self.run.end_step(trace);
            return Some(Moved::Wait);
        };
        self.advance_action(&mut open, action, trace);

        // An impossible action halts the script, so its step neither ends nor stays open.
        if !self.run.is_halted() {
            if open.actions_done == actions.len() {
                self.run.end_step(trace);
            } else {
                self.open = Some(open);
            }
        }
        Some(Moved::Action(line))
    }

    /// Makes the next move of the step's current action, and counts the action as done if this move was its last.
    fn advance_action(&mut self, open: &mut OpenStep, action: &Action, trace: &mut Trace) {
        let remaining = match open.deliveries.take() {
            Some((delivery, later)) => {
                self.run.world.make_delivery(delivery, trace);
                Some(later)
            }
            None => self.begin_action(open.actions_done, action, trace),
        };

        // Looking ahead lets the last delivery finish its action, so no move is empty.
        if let Some(mut later) = remaining
            && let Some(next) = self.run.world.next_delivery(action, &mut later)
        {
            open.deliveries = Some((next, later));
        } else {
            open.actions_done += 1;
        }
    }

    /// Makes the first move of an action, and returns its remaining deliveries.
    fn begin_action(&mut self, index: usize, action: &Action, trace: &mut Trace) -> Option<Deliveries> {
        if let Action::Expect { .. } = action {
            self.run.take_action(index, action, trace);
            return None;
        }

        let mut deliveries = match self.run.world.begin_action(action, trace) {
            Ok(deliveries) => deliveries,
            Err(error) => {
                self.run.halt_at(index, error, trace);
                return None;
            }
        };

        // `Due` follows an action that has had its effect. `settle` and `deliver all` have done nothing yet, so their
        // first move is their first delivery.
        if !matches!(deliveries, Deliveries::Due { .. }) {
            let first = self.run.world.next_delivery(action, &mut deliveries)?;
            self.run.world.make_delivery(first, trace);
        }
        Some(deliveries)
    }
}
