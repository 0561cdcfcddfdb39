//! Reads the copies of three built-in exercises that were made before a goal could name its demand.
//!
//! Such a copy had the demands of its original if it kept the goal, and either the title or the seed and the steps.

use alloc::string::String;
use alloc::vec::Vec;

use raft_core::{Index, Position, Term};

use super::Demand;
use crate::{Scenario, format_predicate, format_step};

/// A built-in exercise with demands.
struct Original {
    title: &'static str,
    seed: u64,
    /// Its steps, as [`outline`] writes them.
    steps: &'static str,
    /// Each demand, after its goal.
    demands: &'static [(&'static str, Demand)],
}

const ORIGINALS: [Original; 3] = [
    Original {
        title: "Exercise: observe the crash of a leader",
        seed: 8,
        steps: "when commit = 1 on all",
        demands: &[("no leader", Demand::CrashAfterWrite), ("leader and commit >= 3 on majority", Demand::OwnCommit)],
    },
    Original {
        title: "Exercise: a write is acknowledged and then lost",
        seed: 4,
        steps: "at 1ms",
        demands: &[("violated leader-completeness", Demand::LostWrite)],
    },
    Original {
        title: "Exercise: an uncommitted entry is overwritten",
        seed: 5,
        steps: "at 0ms timeout S1 when commit = 1 on all within 2s",
        demands: &[(
            "S1 log >= 1 1 and S1 log < 1 2",
            Demand::ClientEntry(Position { term: Term(1), index: Index(2) }),
        )],
    },
];

impl Scenario {
    /// Returns the exercise with the demands that it had in 0.1.13. A text with `given` or `with` stays as it is.
    #[must_use]
    pub fn with_implied_demands(mut self) -> Scenario {
        if self.given.is_some() || self.goals.iter().any(|goal| goal.demand.is_some()) {
            return self;
        }

        let steps = outline(&self);
        let is_copied = |original: &&Original| {
            original.seed == self.seed && original.steps == steps || original.title == self.title
        };
        let Some(original) = ORIGINALS.iter().find(is_copied) else { return self };

        for goal in &mut self.goals {
            let condition = format_predicate(&goal.predicate);
            goal.demand = original.demands.iter().find(|(of, _)| *of == condition).map(|(_, demand)| *demand);
        }
        self
    }
}

/// Returns the steps of an exercise on one line, without their captions and questions.
fn outline(exercise: &Scenario) -> String {
    let mut text = String::new();
    for mut step in exercise.steps.iter().cloned() {
        step.actions.retain(|action| !action.is_remark());
        text.extend([&*format_step(&step), "\n"]);
    }
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}
