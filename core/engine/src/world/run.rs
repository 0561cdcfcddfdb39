//! A run: the script of a scenario, and the world on which it acts.
//!
//! Each *event* is one of three things: the next event of the world's queue, one step of the script with all its
//! actions, or an expectation whose time is over. At the same time, events of the queue come first: the step `at 5ms`
//! sees everything that was due until then. An action of a user, recorded with its time, therefore replays to the same
//! world.
//!
//! The *script* is the scenario's list of steps. A *question* is an input that a user's own Raft program has not
//! answered yet: the run cannot advance until the caller supplies the answer.
//!
//! `by_move.rs` repeats the calls of `step` and `execute_step` with pauses in between, so change both together.

pub mod by_move;

use alloc::string::ToString;
use alloc::sync::Arc;
use alloc::vec::Vec;

use raft_core::Time;
use raft_sim_scenario::programs::answers::Question;
use raft_sim_scenario::programs::contract::Reply;
use raft_sim_scenario::programs::extensions::InputContext;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Action, Predicate, Scenario, Step, Trigger, format_predicate};

use super::actions::ActError;
pub use super::event_log::Failure;
use super::event_log::{Trace, What};
use crate::world::World;

/// The time that `when` waits for its condition without `within`.
pub const PATIENCE: Time = Time::seconds(60);

/// A scenario in progress.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Run {
    scenario: Arc<Scenario>,
    world: World,
    cursor: Cursor,
}

/// The progress of the script.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
struct Cursor {
    /// The next step.
    step: usize,
    /// The time of the previous step.
    since: Time,
    /// The expectations whose time is not over yet.
    open: Vec<Expectation>,
    failures: Vec<Failure>,
    late: Vec<Late>,
    /// True if a step was impossible or its condition did not occur. The script ends there and the world continues.
    halted: bool,
}

/// An `expect … within` that has not held yet: its position in the script, and its deadline.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
struct Expectation {
    step: usize,
    action: usize,
    until: Time,
}

/// The state of an event that has begun.
enum Begun {
    /// It is over.
    Done,
    /// It is a step, whose actions follow.
    Step,
}

/// A step `at TIME` that was reached after that time, because the step before it took longer.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Late {
    /// The number of the step, from 0.
    pub step: usize,
    /// The planned time.
    pub due: Time,
    /// The actual time.
    pub at: Time,
}

impl Run {
    /// Creates a run at its start.
    pub fn new(scenario: Arc<Scenario>, trace: &mut Trace) -> Run {
        let world = World::new(&scenario, trace);
        Run { scenario, world, cursor: Cursor::default() }
    }

    /// Returns the current world.
    pub fn world(&self) -> &World {
        &self.world
    }

    /// Restarts the world's metrics.
    pub fn measure_anew(&mut self) {
        self.world.measure_anew();
    }

    /// Returns the scenario.
    pub fn scenario(&self) -> &Arc<Scenario> {
        &self.scenario
    }

    /// Returns the failures so far: expectations that were not met, and impossible steps.
    pub fn failures(&self) -> &[Failure] {
        &self.cursor.failures
    }

    /// Returns the steps so far whose time had passed when they were reached.
    pub fn late(&self) -> &[Late] {
        &self.cursor.late
    }

    /// Returns the number of finished steps.
    pub fn steps_done(&self) -> usize {
        self.cursor.step
    }

    /// Returns the scenario without the steps after the present moment.
    pub fn scenario_until_now(&self) -> Scenario {
        let mut scenario = Scenario::clone(self.scenario());
        scenario.steps.truncate(self.steps_done());
        scenario
    }

    /// Returns true if the script ended early because a step was impossible or its condition did not occur.
    pub fn is_halted(&self) -> bool {
        self.cursor.halted
    }

    /// Returns true if the script is complete: no step and no expectation is left.
    pub fn is_over(&self) -> bool {
        (self.cursor.halted || self.cursor.step >= self.scenario.steps.len()) && self.cursor.open.is_empty()
    }

    /// Returns true if nothing more happens until `end`. Without a time, the end is the last step.
    pub fn has_reached(&self, end: Option<Time>) -> bool {
        match end {
            Some(end) => self.next_due().is_none_or(|due| due > end),
            None => self.is_over(),
        }
    }

    /// Returns the time of the next event, if there is one.
    pub fn next_due(&self) -> Option<Time> {
        if self.world.is_stopped() {
            return None;
        }
        earliest(self.world.next_due(), self.script_due())
    }

    /// Returns the times of the previous step and of the next one; `None` without a next step, or if that waits for a
    /// condition.
    pub fn between_steps(&self) -> Option<(Time, Time)> {
        let since = self.cursor.since;
        match self.trigger()? {
            Trigger::At(time) => Some((since, since.max(*time))),
            Trigger::After(wait) => Some((since, since + *wait)),
            Trigger::When { .. } => None,
        }
    }

    /// Executes the next event. Returns false if there is none.
    pub fn step(&mut self, trace: &mut Trace) -> bool {
        let Some(begun) = self.begin_event(trace) else { return false };
        if let Begun::Step = begun {
            self.execute_step(trace);
        }
        true
    }

    /// Executes the actions of the current step. An impossible action halts the script, and leaves the step unfinished.
    fn execute_step(&mut self, trace: &mut Trace) {
        let scenario = self.scenario.clone();
        for (index, action) in scenario.steps[self.cursor.step].actions.iter().enumerate() {
            if !self.take_action(index, action, trace) {
                return;
            }
        }
        self.end_step(trace);
    }

    /// Executes the next event, except for the actions of a step. Returns `None` if there is none.
    #[inline]
    fn begin_event(&mut self, trace: &mut Trace) -> Option<Begun> {
        if self.world.is_stopped() {
            return None;
        }

        match self.script_due() {
            // A condition that already holds needs no further event.
            Some(_) if self.trigger_holds() => Some(self.begin_script_event(trace)),
            Some(script) if self.is_before_queue(script) => {
                self.world.reach(script);
                Some(self.begin_script_event(trace))
            }
            _ => {
                if !self.world.step(trace) {
                    return None;
                }
                self.close_met_expectations(trace);
                Some(Begun::Done)
            }
        }
    }

    /// Executes all events up to a time, at most `budget` events. Returns true if all were executed; the current time
    /// is then `until`.
    pub fn advance(&mut self, until: Time, budget: usize, trace: &mut Trace) -> bool {
        for _ in 0..budget {
            if self.next_due().is_none_or(|due| due > until) {
                self.world.reach(until);
                return true;
            }
            self.step(trace);
        }
        false
    }

    /// Moves the clock towards a time, at most to that of the next event.
    pub(crate) fn pass_time(&mut self, time: Time) {
        self.world.reach(self.next_due().map_or(time, |due| due.min(time)));
    }

    /// Runs until the script is complete. Returns false if the budget was used up first.
    pub fn finish(&mut self, budget: usize, trace: &mut Trace) -> bool {
        for _ in 0..budget {
            if self.is_over() || !self.step(trace) {
                return true;
            }
        }
        false
    }

    /// Plays `scenario` without records, for at most `budget` events. Returns the run, and whether it has ended.
    pub fn played(scenario: Scenario, budget: usize) -> (Run, bool) {
        let mut trace = Trace::silent();
        let mut run = Run::new(Arc::new(scenario), &mut trace);
        let has_ended = run.finish(budget, &mut trace);
        (run, has_ended)
    }

    /// Returns the first question of the next event, with its context and its time. The event happens in a copy.
    pub fn next_question(&self) -> Option<(Question, InputContext, Time)> {
        let mut copy = self.clone();
        copy.step(&mut Trace::silent());
        let (question, context) = copy.world.question_in_context()?;
        Some((question.clone(), context, copy.world.now))
    }

    /// Adds the answer to a question of a later event.
    pub fn add_answer(&mut self, question: &Question, reply: Reply) {
        self.world.add_answer(question, reply);
    }

    /// Returns true if the next event can stop at a question, and go on with [`Run::answer_question`].
    pub fn can_wait_in_next(&self) -> bool {
        self.world.can_wait_in_next() && self.world.next_due().is_some() && !self.is_script_next()
    }

    /// Returns true if the next event comes from the script, and not from the queue.
    pub fn is_script_next(&self) -> bool {
        self.trigger_holds() || self.script_due().is_some_and(|due| self.is_before_queue(due))
    }

    /// Returns true if an event of the script at this time comes before the next event of the queue.
    #[inline]
    fn is_before_queue(&self, due: Time) -> bool {
        self.world.next_due().is_none_or(|queue_due| due < queue_due)
    }

    /// Answers the open question, and goes on with its event.
    pub fn answer_question(&mut self, reply: Reply, trace: &mut Trace) {
        self.world.answer_question(reply, trace);
        self.close_met_expectations(trace);
    }

    /// Replaces the scenario by one with the same steps so far. A halted script continues.
    pub fn rewrite(&mut self, scenario: Arc<Scenario>) {
        self.cursor.halted = false;
        self.swap_scenario(scenario);
    }

    /// Replaces the scenario by one with the same steps so far. A halted script stays halted.
    pub(crate) fn swap_scenario(&mut self, scenario: Arc<Scenario>) {
        self.world.add_clients(scenario.clients);
        self.scenario = scenario;
    }

    /// Returns the scenario with an action at the current time, after the finished steps. The later steps keep their
    /// times.
    pub(crate) fn with_action_now(&self, action: Action) -> Scenario {
        let mut scenario = Scenario::clone(&self.scenario);
        let passed = self.world.now.since(self.cursor.since);
        let next = scenario.steps.get_mut(self.cursor.step).map(|step| &mut step.trigger);
        // The next step now waits from the inserted one, so the time that has passed is deducted.
        if let Some(Trigger::After(wait) | Trigger::When { within: Some(wait), .. }) = next {
            *wait = wait.since(passed);
        }

        // A step behind a `when` can be overdue. It happens as late as before, but a script's times must not go back.
        let mut earliest = self.world.now;
        for later in &mut scenario.steps[self.cursor.step..] {
            match &mut later.trigger {
                Trigger::At(time) => {
                    earliest = earliest.max(*time);
                    *time = earliest;
                }
                Trigger::After(wait) => earliest = earliest + *wait,
                Trigger::When { .. } => {}
            }
        }

        let step = Step { trigger: Trigger::At(self.world.now), actions: Vec::from([action]) };
        scenario.steps.insert(self.cursor.step, step);
        scenario
    }

    fn trigger_holds(&self) -> bool {
        match self.trigger() {
            Some(Trigger::When { predicate, .. }) => self.world.holds(predicate),
            _ => false,
        }
    }

    fn trigger(&self) -> Option<&Trigger> {
        if self.cursor.halted {
            return None;
        }
        self.scenario.steps.get(self.cursor.step).map(|step| &step.trigger)
    }

    /// Returns the time of the script's next action if no other event comes first.
    fn script_due(&self) -> Option<Time> {
        let now = self.world.now;
        let since = self.cursor.since;
        let step_due = self.trigger().map(|trigger| match trigger {
            Trigger::At(time) => (*time).max(now),
            Trigger::After(wait) => (since + *wait).max(now),
            Trigger::When { .. } if self.trigger_holds() => now,
            Trigger::When { within, .. } => (since + within.unwrap_or(PATIENCE)).max(now),
        });

        let first_deadline = self.cursor.open.iter().map(|expectation| expectation.until).min();
        earliest(step_due, first_deadline)
    }

    /// Begins one event of the script: the check of expectations whose time is over, or the next step.
    fn begin_script_event(&mut self, trace: &mut Trace) -> Begun {
        self.world.events += 1;
        let now = self.world.now;

        let open = core::mem::take(&mut self.cursor.open);
        let (expired, open): (Vec<_>, Vec<_>) = open.into_iter().partition(|expectation| expectation.until <= now);
        self.cursor.open = open;
        if !expired.is_empty() {
            for expectation in expired {
                self.decide_expectation(expectation.step, expectation.action, trace);
            }
            return Begun::Done;
        }

        let scenario = self.scenario.clone();
        let Some(step) = scenario.steps.get(self.cursor.step) else { return Begun::Done };
        // A `when` step that is due although its condition is false has timed out.
        if let Trigger::When { predicate, within } = &step.trigger
            && !self.world.holds(predicate)
        {
            self.halt_after_waiting(predicate, within.unwrap_or(PATIENCE), trace);
            return Begun::Done;
        }

        if let Trigger::At(due) = step.trigger
            && due < self.cursor.since
        {
            self.cursor.late.push(Late { step: self.cursor.step, due, at: now });
            self.world.record(&mut trace.recorder, || What::Late(due));
        }
        Begun::Step
    }

    /// Executes an action of the current step. Returns false if it is impossible.
    fn take_action(&mut self, index: usize, action: &Action, trace: &mut Trace) -> bool {
        let step = self.cursor.step;
        match action {
            Action::Expect { within: None, .. } => self.decide_expectation(step, index, trace),
            // A later action of the step could end the condition before it is checked again.
            Action::Expect { predicate, .. } if self.world.question().is_none() && self.world.holds(predicate) => {
                self.decide_expectation(step, index, trace);
            }
            Action::Expect { within: Some(within), .. } => {
                let until = self.world.now + *within;
                self.cursor.open.push(Expectation { step, action: index, until });
            }
            action => {
                if let Err(error) = self.world.act(action, trace) {
                    self.halt_at(index, error, trace);
                }
            }
        }
        !self.cursor.halted
    }

    /// Ends the script at a `when` step whose condition has not occurred in time.
    fn halt_after_waiting(&mut self, predicate: &Predicate, waited: Time, trace: &mut Trace) {
        let found = self.world.finding(predicate);
        let what = text!(
            "waited {time} for {condition}, but {found}",
            time = Text::verbatim(waited),
            condition = Text::verbatim(format_predicate(predicate)),
            found = &found
        );
        self.fail(self.cursor.step, None, what, found, trace);
        self.cursor.halted = true;
    }

    /// Ends the script at an impossible action of the current step.
    fn halt_at(&mut self, index: usize, error: ActError, trace: &mut Trace) {
        let what = text!("the action is not possible: {reason}", reason = error.text());
        self.fail(self.cursor.step, Some(index), what, error.text(), trace);
        self.cursor.halted = true;
    }

    fn end_step(&mut self, trace: &mut Trace) {
        self.cursor.step += 1;
        self.cursor.since = self.world.now;
        self.close_met_expectations(trace);
    }

    /// Closes the open expectations that hold now. An event that waits for a program is not over, and decides none.
    fn close_met_expectations(&mut self, trace: &mut Trace) {
        let mut index = 0;
        while let Some(expectation) = self.cursor.open.get(index).cloned()
            && self.world.question().is_none()
        {
            let predicate = self.expected(expectation.step, expectation.action);
            if predicate.is_some_and(|predicate| self.world.holds(predicate)) {
                self.cursor.open.remove(index);
                self.decide_expectation(expectation.step, expectation.action, trace);
            } else {
                index += 1;
            }
        }
    }

    fn expected(&self, step: usize, action: usize) -> Option<&Predicate> {
        match self.scenario.steps.get(step)?.actions.get(action)? {
            Action::Expect { predicate, .. } => Some(predicate),
            _ => None,
        }
    }

    /// Records an expectation as met or failed, according to the current world.
    fn decide_expectation(&mut self, step: usize, action: usize, trace: &mut Trace) {
        let Some(predicate) = self.expected(step, action).cloned() else { return };
        let wanted = format_predicate(&predicate);
        if self.world.holds(&predicate) {
            self.world.record(&mut trace.recorder, || What::Holds(wanted));
        } else {
            let found = self.world.finding(&predicate);
            let what = text!("expected {condition}, but {found}", condition = Text::verbatim(wanted), found = &found);
            self.fail(step, Some(action), what, found, trace);
        }
    }

    fn fail(&mut self, step: usize, action: Option<usize>, text: Text, found: Text, trace: &mut Trace) {
        let failure = Failure { step, action, at: self.world.now, what: text.to_string(), text, found };
        self.world.record(&mut trace.recorder, || What::Fails(alloc::boxed::Box::new(failure.clone())));
        self.cursor.failures.push(failure);
    }
}

/// Returns the earlier of two times, where `None` means never.
#[inline]
fn earliest(first: Option<Time>, second: Option<Time>) -> Option<Time> {
    match (first, second) {
        (Some(first), Some(second)) => Some(first.min(second)),
        _ => first.or(second),
    }
}
