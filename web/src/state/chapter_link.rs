//! The routes to the chapters of the course.

use raft_sim_engine::share_link::route::{Place, Route};

use super::app_state::Page;
use super::course::Course;
use super::progress::done;

/// Opens a chapter of the course at its beginning. The first chapter has the number 1.
pub fn go(page: Page, number: usize) {
    // An embed can take a route without a stop for a link to an earlier course: see `lesson_link::former_scenario`.
    page.go(Route { stop: Some("1".into()), ..route_to(number) });
}

/// Returns the route that starts the course, or continues it. After the last chapter, the library offers what is left.
pub fn next_chapter() -> Route {
    match Course::first().next(&done()) {
        Some(index) => route_to(index + 1),
        None => Place::Library(String::new()).into(),
    }
}

fn route_to(number: usize) -> Route {
    Place::Lesson(Course::first().chapter(number).map(|lesson| lesson.scenario.clone()).unwrap_or_default()).into()
}
