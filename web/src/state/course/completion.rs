//! Detects that the user has completed a scenario of the library.

use raft_sim_classroom::exercise::Exercise;
use raft_sim_engine::world::run::Run;
use raft_sim_scenario::rule::EditedRule;
use raft_sim_scenario::{self as scenario, Scenario};

/// Decides when a scenario of the library is completed: the run has ended without an action of the user, or, in an
/// exercise, the goal is reached.
#[derive(Clone, Debug)]
pub struct Watch {
    scenario: Scenario,
    exercise: Option<Exercise>,
    /// The number of goals that the run has reached, in their order.
    reached: usize,
    /// The number of steps in the last graded run.
    graded_steps: usize,
    /// The rules of that run.
    graded_rules: Vec<EditedRule>,
}

impl Watch {
    /// Starts with a scenario of the library.
    pub fn of(scenario: Scenario) -> Watch {
        let exercise = Exercise::new(scenario.clone());
        Watch { scenario, exercise, reached: 0, graded_steps: 0, graded_rules: Vec::new() }
    }

    /// Returns true if the scenario is no exercise, and the run has played it to its end.
    pub fn is_played(&self, run: &Run) -> bool {
        self.exercise.is_none() && run.is_over() && run.scenario().eq_without_labels(&self.scenario)
    }

    /// Follows the current run. Returns true if the scenario is an exercise, and the run now solves it.
    pub fn is_solved(&mut self, run: &Run) -> bool {
        let Some(exercise) = &self.exercise else { return false };

        while let Some(goal) = exercise.scenario().goals.get(self.reached) {
            if !run.world().holds(&goal.predicate) {
                return false;
            }
            self.reached += 1;
        }

        // Grade the whole solution as a teacher's check would, but only if its steps or rules have changed since the
        // last time.
        let steps = run.scenario().steps.len();
        let rules = &run.scenario().rules;
        if self.graded_steps == steps && self.graded_rules == *rules {
            return false;
        }
        self.graded_steps = steps;
        self.graded_rules = rules.clone();

        // Grading needs the line numbers, which only the parser provides.
        let text = scenario::format(run.scenario());
        scenario::parse(&text).is_ok_and(|parsed| exercise.judge(&parsed.scenario, &parsed.lines).is_solved())
    }
}
