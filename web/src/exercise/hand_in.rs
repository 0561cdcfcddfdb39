//! The links of an exercise: the one that a teacher hands out, and the one that a student hands in.

use raft_sim_engine::share_link::route::{Frame, Place, Route};
use raft_sim_scenario::{Scenario, Step};

use super::{Attempt, Standing, text as texts};
use crate::state::shared_run::Shared;

/// An exercise of the library.
pub struct BuiltIn {
    /// Its name in `#demo=NAME`.
    pub name: &'static str,
    /// Its scenario.
    pub scenario: Scenario,
}

impl Attempt {
    /// Returns the route to the exercise without the reader's steps and answers. `opened` is the exercise of the
    /// library from which the run comes.
    pub fn students_route(&self, opened: Option<&BuiltIn>) -> Option<Route> {
        let mut exercise = self.start()?.clone();
        exercise.steps.iter_mut().for_each(Step::remove_answers);

        // The user can have edited the library's text.
        let plain = Scenario { given: None, ..exercise.clone() };
        if let Some(opened) = opened.filter(|opened| opened.scenario == plain) {
            return Some(Place::Demo(opened.name.into()).into());
        }

        let frame = (!exercise.goals.is_empty()).then_some(Frame::Exercise);
        Some(Route { frame, ..Place::Scenario(exercise.into()).into() })
    }

    /// Returns the meaning of the run's link.
    pub fn shared(&self, opened: Option<&BuiltIn>) -> Shared {
        match self.outcome() {
            Some(Standing::Reached(words)) => return Shared::Solution(words),
            Some(Standing::Beyond(reason)) => return Shared::Unsolved(reason),
            None => {}
        }

        match self.students_route(opened) {
            Some(route) if !self.has_work(opened) => Shared::Exercise(route.into()),
            _ => Shared::Unsolved(self.wrong_rule().unwrap_or(texts::NOT_REACHED.into())),
        }
    }

    /// Returns true if the run has a step, an answer or a rule of the reader.
    fn has_work(&self, opened: Option<&BuiltIn>) -> bool {
        let run = &self.run;
        let has_answer = |step: &Step| {
            let mut blank = step.clone();
            blank.remove_answers();
            blank != *step
        };
        let has_other_rules = opened.map_or(run.is_attempt(), |opened| opened.scenario.rules != run.rules);

        run.steps.len() > run.given_steps()
            || run.steps.iter().any(has_answer)
            || (!run.rules_to_write.is_empty() && has_other_rules)
    }
}
