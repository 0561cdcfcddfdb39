//! Detects that the user has completed a scenario of the library.

use std::sync::Arc;

use raft_sim_classroom::exercise::{Exercise, Verdict};
use raft_sim_engine::world::run::Run;
use raft_sim_scenario::Scenario;

/// Decides when a scenario of the library is completed: the run has ended without an action of the user, or, in an
/// exercise, the goal is reached.
#[derive(Clone, Debug)]
pub struct Watch {
    scenario: Scenario,
    /// The run that was judged last, with its verdict.
    judged: Option<(Arc<Scenario>, Verdict)>,
}

impl Watch {
    /// Starts with a scenario of the library.
    pub fn of(scenario: Scenario) -> Watch {
        Watch { scenario, judged: None }
    }

    /// Returns true if the scenario is no exercise, and the run has played it to its end.
    pub fn is_played(&self, run: &Run) -> bool {
        !self.scenario.is_exercise() && run.is_over() && run.scenario().eq_without_labels(&self.scenario)
    }

    /// Returns true if the scenario is an exercise, and the run has solved it by now.
    pub fn is_solved(&mut self, run: &Run) -> bool {
        if !self.scenario.is_exercise() {
            return false;
        }

        let shown = run.scenario();
        let verdict = match self.judged.take() {
            Some((judged, verdict)) if Arc::ptr_eq(&judged, shown) || judged.eq_without_texts(shown) => verdict,
            _ => Exercise::new(self.scenario.clone()).expect("it has a goal").judge_run(shown),
        };
        let is_solved = verdict.is_solved_by(run.world().now());
        self.judged = Some((shown.clone(), verdict));
        is_solved
    }
}
