//! The run of an exercise: the moment at which it opens, and the one at which the reader takes over.

use raft_sim_engine::share_link::route::MAX_LINKED_EVENT;
use raft_sim_engine::world::event_log::Trace;
use raft_sim_scenario::{Action, Scenario, Step};
use std::sync::Arc;

use super::Playback;

impl Playback {
    /// Returns the scenario that describes the run's exercise: its own, unless it has lost the header or a given step.
    pub fn exercise(&self) -> &Scenario {
        let run = self.scenario();
        match self.role().exercise() {
            Some(exercise) if !run.is_intact() => exercise,
            _ => run,
        }
    }

    /// Goes to the first text or question of the given steps, or else to their end, and waits there.
    pub fn show_task(&mut self) {
        let given = &self.scenario().steps[..self.scenario().given_steps()];
        let waits = |step: &Step| step.actions.iter().any(|it| matches!(it, Action::Stop { .. } | Action::Ask(_)));
        let steps = given.iter().position(waits).map_or(given.len(), |step| step + 1);
        self.wait_after_steps(steps);
    }

    /// Goes to the end of the given steps, where the reader takes over.
    pub fn show_readers_turn(&mut self) {
        self.wait_after_steps(self.scenario().given_steps());
    }

    /// Goes to the moment after a number of steps, and waits at the text or question of the last one.
    pub fn wait_after_steps(&mut self, steps: usize) {
        self.stand_still();
        self.halts.clear();
        self.timeline.approach_steps(steps, MAX_LINKED_EVENT as usize);
        self.sync_history();
        self.halt_at_event();
    }

    /// Returns true if a given step has yet to happen, so that an action would remove it.
    pub(super) fn is_before_readers_turn(&self) -> bool {
        let given = self.scenario().given_steps();
        if self.scenario().goals.is_empty() || self.run().steps_done() >= given {
            return false;
        }

        // The given steps that are due now happen before the action.
        let mut run = self.run().clone();
        while run.steps_done() < given && !run.has_reached(Some(self.now())) && run.step(&mut Trace::silent()) {}
        run.steps_done() < given && !run.is_halted()
    }

    /// Returns the step and the text of the caption at the present moment, unless the exercise gives it.
    pub fn own_caption_here(&self) -> Option<(usize, &str)> {
        let (step, caption) = self.caption_here()?;
        let is_given = !self.scenario().goals.is_empty() && step < self.scenario().given_steps();
        (!is_given).then_some((step, caption))
    }

    /// Returns the attempt to hand in, if the run only shows how the student's rule fails. That run lacks the exercise.
    pub fn attempt_behind_counterexample(&self) -> Option<Arc<Scenario>> {
        let exercise = self.role().exercise().filter(|exercise| exercise.goals.is_empty())?;
        let run = self.scenario();
        (run.is_attempt() && !run.is_intact()).then(|| attempt_behind(run, exercise))
    }
}

/// Returns an exercise with the rules that a counterexample has.
pub fn attempt_behind(counterexample: &Scenario, exercise: &Scenario) -> Arc<Scenario> {
    let mut attempt = exercise.clone().with_rules(&counterexample.written_rules()).into_attempt_at(exercise);
    attempt.hide_outdated_texts();
    Arc::new(attempt)
}
