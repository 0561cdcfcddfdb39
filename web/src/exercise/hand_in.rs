//! The links of an exercise: the one that a teacher hands out, and the one that a student hands in.

use std::sync::Arc;

use raft_sim_classroom::exercise::first_wrong_rule;
use raft_sim_engine::share_link::route::{Frame, Place, Route};
use raft_sim_scenario::Scenario;

use super::{Attempt, Standing, text as texts};
use crate::state::playback::attempt_behind;
use crate::state::sharing::shared_run::Shared;

/// An exercise of the library.
pub struct BuiltIn {
    /// Its name in `#demo=NAME`.
    pub name: &'static str,
    /// Its scenario.
    pub scenario: Scenario,
}

impl Attempt {
    /// Returns the route to the exercise without the reader's steps and answers. `opened` is the exercise of the
    /// library from which the run comes. Returns `None` if the page knows only a solution, whose rules are right.
    pub fn students_route(&self, opened: Option<&BuiltIn>) -> Option<Route> {
        let exercise = self.start()?.for_students();
        let given_rules = exercise.written_rules();
        if !given_rules.is_empty() && first_wrong_rule(&given_rules).is_none() {
            return None;
        }

        // The user can have edited the library's text.
        let plain = Scenario { given: None, ..exercise.clone() };
        if let Some(opened) = opened.filter(|opened| opened.scenario == plain) {
            return Some(Place::Demo(opened.name.into()).into());
        }
        Some(in_own_layout(exercise.into()))
    }

    /// Returns the meaning of the run's link.
    pub fn shared(&self, opened: Option<&BuiltIn>) -> Shared {
        let is_exercise_itself = self.run.has_sample_solution() || (self.outcome().is_none() && !self.has_work(opened));
        if is_exercise_itself && let Some(route) = self.students_route(opened) {
            return Shared::Exercise(route.into());
        }

        match self.outcome() {
            Some(Standing::Reached(words)) => Shared::Solution(words),
            Some(Standing::Beyond(reason)) => self.shared_counterexample().unwrap_or(Shared::Unsolved(reason)),
            None => Shared::Unsolved(self.wrong_rule().unwrap_or(texts::NOT_REACHED.into())),
        }
    }

    /// Returns the attempt to hand in, if the run only shows how a wrong rule fails.
    fn shared_counterexample(&self) -> Option<Shared> {
        let exercise = self.start().filter(|exercise| exercise.goals.is_empty())?;
        let run = attempt_behind(&self.run, exercise);
        let reason = Attempt::of(&run)?.wrong_rule()?;
        Some(Shared::Counterexample(in_own_layout(run).into(), reason))
    }

    /// Returns true if the run has a step, an answer or a rule of the reader.
    fn has_work(&self, opened: Option<&BuiltIn>) -> bool {
        let run = &self.run;
        let has_other_rules = opened.map_or(run.is_attempt(), |opened| opened.scenario.rules != run.rules);
        run.has_solution() || (!run.rules_to_write.is_empty() && has_other_rules)
    }
}

fn in_own_layout(run: Arc<Scenario>) -> Route {
    Route { frame: Some(Frame::Exercise), ..Place::Scenario(run).into() }
}
