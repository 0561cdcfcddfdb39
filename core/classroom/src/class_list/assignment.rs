//! The work that a class has got, and the difference between an attempt at it and a link to the task itself.

use alloc::boxed::Box;

use raft_sim_engine::share_link::exam::read_sheet;
use raft_sim_engine::share_link::route::{Place, Route};
use raft_sim_scenario::Scenario;
use raft_sim_scenario::document::Document;

use super::{Homework, Solution};
use crate::exercise::Exercise;
use crate::game::LEVEL_LINK;
use crate::level::is_level;
use crate::possible_logs::exam::Exam;

/// The work that a class has got.
#[derive(Clone, PartialEq, Debug)]
pub enum Assignment {
    /// A scenario with a goal.
    Exercise(Box<Exercise>),
    /// Exam questions.
    Exam(Exam),
    /// Levels of the game.
    Levels(Homework),
}

impl Assignment {
    /// Returns false for a link to the unchanged task. A damaged link is an attempt.
    pub(super) fn is_attempt(&self, solution: &Solution) -> bool {
        let Solution::Link(link) = solution else { return true };
        if is_task_by_form(link) {
            return false;
        }

        // The link to an instructor's own exercise or level contains its text.
        let Ok(Route { place, moves, .. }) = Route::parse(link) else { return true };
        match (self, place) {
            (Assignment::Levels(_), Place::Text(text)) => moves.is_some() || !is_level(&text),
            (Assignment::Exercise(exercise), Place::Scenario(run)) => !is_unchanged(exercise, &run),
            (Assignment::Exercise(exercise), Place::Text(text)) => {
                !Document::read(&text).is_ok_and(|document| is_unchanged(exercise, &document.first_run().scenario))
            }
            _ => true,
        }
    }
}

/// Returns true for a link whose form has no work in it: to the library, a file, a level, or a blank sheet.
pub(super) fn is_task_by_form(link: &str) -> bool {
    let is_blank_sheet = read_sheet(link).is_ok_and(|sheet| sheet.answers.iter().all(Option::is_none));
    let is_unplayed_level = link.contains(LEVEL_LINK) && !link.contains("moves=");
    link.contains("#demo=") || link.contains("#src=") || is_blank_sheet || is_unplayed_level
}

/// A student adds steps, answers the question of a step, or edits a rule.
fn is_unchanged(exercise: &Exercise, run: &Scenario) -> bool {
    let task = exercise.scenario();
    // A link of 0.1.13 lacks the demands that the exercise has got.
    let goals = run.clone().with_implied_demands().goals;
    goals == task.goals && run.steps == task.steps && run.rules == task.rules
}
