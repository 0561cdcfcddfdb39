//! The way to a step of "Write Raft", from the course and from another step.

use raft_sim_engine::share_link::route::Place;

use super::course::Course;
use crate::host::{self, scheduler};
use crate::state::page::Page;

/// The id of the field for the first rule of an exercise.
pub const FIELD: &str = "rule-answer";

/// The milliseconds between opening a step and focusing its field.
const FOCUS_DELAY: u64 = 100;

/// Opens a step, from 1, by its URL, so that it can be shared.
pub fn go(page: Page, step: usize) {
    let Some(chapter) = Course::rules().chapter(step).cloned() else { return };
    page.go(Place::Demo(chapter.scenario));
    scheduler::later(FOCUS_DELAY, || host::focus(FIELD));
}
