//! The repairs that follow every edit, in their one order:
//!
//! 1. The scenario gets the run's servers.
//! 2. Its outdated supplied texts are hidden, which depends on the servers.
//! 3. A story keeps its look on the whiteboard.
//! 4. The first change of an exercise writes the line `given`.
//!
//! The first two change events. An edit that goes on to a moment of its new scenario therefore gets them earlier, from
//! [`Playback::receive`].

use std::sync::Arc;

use raft_sim_classroom::whiteboard::Cursor;
use raft_sim_scenario::Scenario;
use raft_sim_scenario::programs::answers::Answers;

use super::{Cause, Playback, for_program};
use crate::state::run::open_run::{Role, Servers};

/// Returns a scenario as some servers play it. `answers` are those that the user's program has given so far. They
/// depend only on its inputs, so they serve any scenario.
pub(super) fn as_played_by(servers: Servers, mut scenario: Scenario, answers: Option<&Answers>) -> Scenario {
    if servers == Servers::Program
        && let Ok(played) = for_program(&scenario)
    {
        return Scenario { programs: answers.cloned().unwrap_or_else(Answers::none), ..played };
    }

    if servers != Servers::Recording {
        scenario.programs = Answers::default();
    }
    scenario.with_supplied(&[])
}

impl Playback {
    /// Returns a scenario as the servers of this run play it.
    pub(super) fn as_played(&self, scenario: Scenario) -> Scenario {
        let answers = self.has_live_program().then(|| &self.scenario().programs);
        as_played_by(self.servers(), scenario, answers)
    }

    /// Gives the timeline a scenario. If that has other events, the caller must go to a moment of it.
    pub(super) fn receive(&mut self, scenario: Scenario) {
        let scenario = self.as_played(scenario);
        if scenario != **self.scenario() {
            self.timeline.inner.adopt(scenario);
        }
    }

    /// Repairs the run after an edit, and stays at its moment.
    pub(super) fn repair(&mut self, previous: &Arc<Scenario>, cause: Cause) {
        if Arc::ptr_eq(previous, self.scenario()) {
            return;
        }

        let mut repaired = self.as_played(Scenario::clone(self.scenario()));
        if self.is_by_hand() && matches!(cause, Cause::Action | Cause::Change) {
            repaired = repaired.with_look_of(previous);
        }
        let is_users = matches!(cause, Cause::Action | Cause::Change | Cause::Editor);
        if is_users && *self.role() != Role::Author && begins_attempt(previous, &repaired, cause) {
            repaired = self.begin_attempt(previous.clone(), repaired);
        }
        // The attempt in a link has no other record of the exercise, which this edit takes out of it.
        let loses_exercise = previous.is_attempt() && previous.is_intact() && !repaired.is_intact();
        if is_users && *self.role() == Role::Reader && loses_exercise {
            let mut exercise = Scenario::clone(previous);
            exercise.steps.truncate(previous.given_steps());
            self.timeline.role = Role::Student(exercise.into());
        }

        if repaired != **self.scenario() {
            self.adopt_at_present_moment(repaired);
        }
    }

    /// Makes the user a student of an exercise. Returns a run with the line `given`, which names that exercise.
    pub(super) fn begin_attempt(&mut self, exercise: Arc<Scenario>, run: Scenario) -> Scenario {
        let attempt = run.into_attempt_at(&exercise);
        let exercise = if exercise.has_sample_solution() { exercise.for_students().into() } else { exercise };
        self.timeline.role = Role::Student(exercise);
        attempt
    }

    fn adopt_at_present_moment(&mut self, repaired: Scenario) {
        let moment = Cursor::of(self.run());
        let time = self.goal_or_now();
        let has_other_servers = repaired.programs != self.scenario().programs;
        self.timeline.inner.adopt(repaired);

        if has_other_servers {
            // Their events have other numbers.
            self.seek(time);
        } else if self.timeline.events() < moment.event {
            self.jump_to_moment(moment);
        }
    }
}

/// Returns true if a change is the reader's first of an exercise. Without a record of that exercise, the changed run
/// would be an exercise of its own, whose solutions no teacher accepts.
fn begins_attempt(previous: &Scenario, changed: &Scenario, cause: Cause) -> bool {
    let is_exercise_itself = |run: &Scenario| run.is_exercise() && !run.is_attempt();
    if !is_exercise_itself(previous) || !is_exercise_itself(changed) {
        return false;
    }

    // Only its author has a sample solution, and goes on with it. As a part of an attempt, it would be in each link.
    if previous.has_sample_solution() && changed.written_rules() == previous.written_rules() {
        return false;
    }

    // Without the record, a student's written answer would count as a sample solution.
    let is_first_answer = cause == Cause::Action && changed.has_solution() && !previous.has_solution();
    let is_only_reworded = changed.steps.len() == previous.steps.len()
        && changed.rules == previous.rules
        && changed.fits(previous.given_line());
    is_first_answer || !is_only_reworded
}
