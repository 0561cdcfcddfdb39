//! The search for steps with the user's program. Only the program knows what its servers do after another step, so it
//! plays each attempt. That is too slow for single deliveries, and the search tries only the plain repairs.

use alloc::vec::Vec;

use raft_core::Time;
use raft_sim_engine::world::World;
use raft_sim_engine::world::event_log::Trace;
use raft_sim_engine::world::run::Run;
use raft_sim_scenario::programs::answers::Answers;
use raft_sim_scenario::{Action, Scenario, Step, Trigger, Who};

use super::goal::Goal;
use super::repairs::{combinations, deadline, helpful_actions, simulate};
use super::takes::{Found, settle};

/// A search that asks the program for one run after the other.
#[derive(Clone, Debug)]
pub struct ProgramSearch {
    goal: Goal,
    root: World,
    /// The scenario up to the root.
    past: Scenario,
    /// The repairs that are still to be tried, the next one last.
    repairs: Vec<Vec<Action>>,
}

impl ProgramSearch {
    /// Starts a search at the present moment of a run.
    pub fn new(goal: Goal, run: &Run) -> ProgramSearch {
        let root = run.world().clone();
        let mut repairs = combinations(helpful_actions(&root, &goal));
        if let Goal::Leads(server) = goal {
            for repair in &mut repairs {
                repair.push(Action::Timeout(Who::Server(server)));
            }
        }

        // The program stops playing at an expectation that a repair makes false.
        let mut past = run.scenario_until_now();
        for step in &mut past.steps {
            step.actions.retain(|action| !matches!(action, Action::Expect { .. }));
        }
        ProgramSearch { goal, root, past, repairs }
    }

    /// Returns the scenario that the program must play next, and the time up to which it must.
    pub fn attempt(&self) -> (Scenario, Time) {
        // Each action is a step of its own, as it is when the user follows the solution.
        let step = |action: &Action| Step { trigger: Trigger::At(self.root.now()), actions: [action.clone()].into() };
        let mut scenario = self.past.clone();
        scenario.steps.extend(self.repairs.last().into_iter().flatten().map(step));
        (scenario, deadline(&self.root))
    }

    /// Judges the attempt by the program's answers to it.
    pub fn judge(&mut self, answers: Answers) -> Found {
        let mut root = self.root.with_answers(answers);
        settle(&mut root, &mut Trace::silent());

        let way = self.repairs.pop().and_then(|repair| simulate(&root, &self.goal, &repair));
        match way {
            Some(way) => Found::Way(way),
            None if self.repairs.is_empty() => Found::NoRepair,
            None => Found::NotYet,
        }
    }
}
