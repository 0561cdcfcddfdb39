//! A step of the course "Write Raft", and the run in which its *nearly right* rule fails.

use raft_core::Time;
use raft_sim_engine::share_link::route::Place;
use raft_sim_scenario::Scenario;

use super::current::built_in;
use super::rule_task::{counterexample, draft_of, read};
use super::rule_work::{self, still_current, work};
use crate::signal::*;
use crate::state::learning::course::{Chapter, Course};
use crate::state::learning::rule_failure::{self, Failure};
use crate::state::page::Page;
use crate::state::place::activity::Layout;
use crate::state::run::open_run::Role;

/// The button that opens the next step.
pub(super) const NEXT: &str = "rule-next";

/// A step of the course.
#[derive(Clone, PartialEq)]
pub(super) struct Step {
    /// The name of its scenario.
    pub name: &'static str,
    pub chapter: Chapter,
    /// Its number, from 1.
    pub number: usize,
    /// The number of all steps.
    pub count: usize,
}

impl Step {
    /// Returns the step to which the open run belongs.
    pub fn of(page: Page) -> Option<Step> {
        exercise(page)?;
        let name = page.library_scenario.get_untracked()?;
        let course = Course::rules();
        let number = course.number(name)?;
        Some(Step { name, chapter: course.chapter(number)?.clone(), number, count: course.chapters.len() })
    }

    pub fn is_last(&self) -> bool {
        self.number == self.count
    }
}

/// Returns the exercise of the open step. A copy that the user has edited is an exercise of its own.
pub(super) fn exercise(page: Page) -> Option<Scenario> {
    let step = built_in(page)?.scenario;
    let is_unedited = page.read(|playback| match playback.role() {
        Role::Reader => true,
        Role::Student(exercise) => exercise.given_line() == step.given_line(),
        Role::Author => false,
    });
    (is_unedited && !page.is_embed && !step.rules_to_write.is_empty()).then_some(step)
}

/// Closes the step. The layout with all tools keeps its run as a plain exercise, and any other returns to the home
/// page.
pub(super) fn leave(page: Page) {
    match page.layout.get_untracked() {
        Layout::Tools => page.change_sandbox(|sandbox| {
            sandbox.library_scenario = None;
            sandbox.typed_rule = None;
        }),
        _ => _ = page.go(Place::Start),
    }
}

/// Opens a run in which an expression for the step's rule fails, and keeps the step open.
pub(super) fn show_failure(page: Page, expression: &str) {
    let Some(exercise) = exercise(page) else { return };
    let Ok(edited) = read(exercise.rules_to_write[0], expression) else { return };

    // The field keeps the right rule.
    if work(page).with_untracked(|work| work.draft.is_none()) {
        work(page).update(|work| work.draft = Some(draft_of(&page.scenario())));
    }
    let is_current = still_current(page);
    rule_failure::find(page, vec![edited.clone()], move |failure| {
        if is_current()
            && let Failure::Violates(run) | Failure::Stalls(run, _) = failure
        {
            work(page).update(|work| work.shows_other = true);
            rule_work::show(page, counterexample(&exercise, &[edited], run), Time::ZERO, NEXT);
        }
    });
}
