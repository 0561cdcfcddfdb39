//! The routes to the chapters of the course, and the reader's position in them, which the browser stores.
//!
//! A *stop* is one captioned moment of a chapter, and an *extra* is an optional chapter. Two stops are stored, so that
//! rereading a finished chapter does not lose the position in an unfinished one.

use raft_sim_engine::share_link::route::{Place, Route};

use super::activity::COURSE_SECTION;
use super::app_state::Page;
use super::course::Course;
use super::open_lesson::OpenLesson;
use super::progress::done;
use crate::dom::{browser, storage};

/// The name under which the browser stores the URL of the reader's stop in an unfinished chapter.
const UNFINISHED: &str = "chapter";

/// The name under which it stores the reader's latest stop, if that is in the middle of a finished chapter.
const REREAD: &str = "chapter.reread";

/// Opens a chapter of the course where the reader has left it unfinished, or else at its beginning. The first chapter
/// has the number 1.
pub fn go(page: Page, number: usize) {
    match unfinished() {
        Some(stop) if number_of(&stop) == Some(number) && !page.is_embed => page.go(stop),
        // An embed can take a route without a stop for a link to an earlier course: see `lesson_link::former_scenario`.
        _ => page.go(Route { stop: Some("1".into()), ..route_to(number) }),
    };
}

/// Returns the route that starts the course, or continues it. After the last chapter, the contents offer what is left.
pub fn next_chapter() -> Route {
    if let Some(route) = unfinished() {
        return route;
    }

    match Course::first().next(&done()) {
        Some(index) => route_to(index + 1),
        None => contents(),
    }
}

/// Returns the route to the contents of the course.
pub fn contents() -> Route {
    Place::Library(COURSE_SECTION.into()).into()
}

/// Returns the stop at which the reader has left a chapter.
pub fn unfinished() -> Option<Route> {
    stored_stop(UNFINISHED)
}

/// Returns the reader's latest stop, if that is in the middle of a finished chapter.
pub fn reread() -> Option<Route> {
    stored_stop(REREAD)
}

fn stored_stop(name: &str) -> Option<Route> {
    read_stop(&browser::stored(&storage_key(name))?)
}

fn read_stop(url: &str) -> Option<Route> {
    let route = Route::parse(url).ok()?;
    number_of(&route).is_some().then_some(route)
}

fn storage_key(name: &str) -> String {
    storage::usable_name(name, |url| read_stop(url).is_some())
}

/// Returns the number of the chapter that a route opens.
pub fn number_of(route: &Route) -> Option<usize> {
    if let Place::Lesson(name) = &route.place { Course::first().number(name) } else { None }
}

/// Stores the reader's stop in a chapter, and forgets it at the chapter's end.
pub fn remember(lesson: &OpenLesson) {
    let course = Course::first();
    let Some(chapter) = lesson.number.and_then(|number| course.chapter(number)) else { return };
    let is_finished = lesson.is_at_end() || chapter.is_done(&done());
    let is_at_start = lesson.stop_index == 0 && lesson.detour.is_none();
    let current_stop = if lesson.is_at_end() { None } else { Some(lesson) };

    let is_rereading = is_finished && !is_at_start;
    store_stop(REREAD, if is_rereading { current_stop } else { None });

    // A look at an extra, a finished chapter or a first stop must not cost the reader their stop in another chapter.
    let replaces_stored = match unfinished() {
        _ if chapter.is_extra => false,
        Some(stored) if stored.place == lesson.source => true,
        Some(_) => !is_finished && !is_at_start,
        None => !is_finished,
    };
    if replaces_stored {
        store_stop(UNFINISHED, current_stop);
    }
}

/// Stores the URL of a lesson's stop under a name, or removes it for `None`.
fn store_stop(name: &str, lesson: Option<&OpenLesson>) {
    let url = lesson.map(|lesson| lesson.route().to_string());
    // If the browser refuses, the reader loses only this position.
    _ = storage::set(&storage_key(name), url.as_deref());
}

fn route_to(number: usize) -> Route {
    let name = Course::first().chapter(number).map(|chapter| chapter.scenario.clone());
    Place::Lesson(name.unwrap_or_default()).into()
}
