//! Detects that the user has completed a scenario of the library.

use raft_sim_classroom::exercise::Exercise;
use raft_sim_scenario::rule::EditedRule;
use raft_sim_scenario::{self as scenario, Scenario};

/// Decides when a scenario of the library is completed: the run has ended without an action of the reader, or, in an
/// exercise, the goal is reached.
#[derive(Clone, Debug)]
pub struct Watch {
    scenario: Scenario,
    exercise: Option<Exercise>,
    reached: usize,
    /// The number of steps in the last graded run, and its rules.
    judged: (usize, Vec<EditedRule>),
}

impl Watch {
    /// Starts with a scenario of the library.
    pub fn of(scenario: Scenario) -> Watch {
        let exercise = Exercise::new(scenario.clone());
        Watch { scenario, exercise, reached: 0, judged: Default::default() }
    }

    /// Checks the current run. Returns true if the scenario is now completed.
    pub fn looks(&mut self, run: &raft_sim_engine::world::run::Run) -> bool {
        let Some(exercise) = &self.exercise else { return run.is_over() && **run.scenario() == self.scenario };
        while let Some(goal) = exercise.scenario().goals.get(self.reached) {
            if !run.world().holds(&goal.predicate) {
                return false;
            }
            self.reached += 1;
        }
        // The whole solution is graded, like by a teacher, and only after each action.
        let (steps, rules) = (run.scenario().steps.len(), &run.scenario().rules);
        if self.judged.0 == steps && self.judged.1 == *rules {
            return false;
        }
        self.judged = (steps, rules.clone());
        let text = scenario::format(run.scenario());
        scenario::parse(&text).is_ok_and(|parsed| exercise.judge(&parsed.scenario, &parsed.lines).is_solved())
    }
}
