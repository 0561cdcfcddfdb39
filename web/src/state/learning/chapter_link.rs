//! The routes to the chapters of the course, and the reader's position in them, which the browser stores.
//!
//! A *stop* is one captioned moment of a chapter, and an *extra* is an optional chapter. Each unfinished chapter keeps
//! its stop. The course continues with the one that the reader has left last.

use raft_sim_engine::share_link::route::{Place, Route};

use super::course::Course;
use super::open_lesson::OpenLesson;
use super::progress::done;
use crate::host::storage;
use crate::state::page::Page;
use crate::state::place::activity::COURSE_SECTION;

/// The name under which the browser stores the URL of the reader's latest stop in an unfinished chapter.
const UNFINISHED: &str = "chapter";

/// The start of the name under which it stores the stop of each unfinished chapter. The chapter's name follows.
const OF_CHAPTER: &str = "chapter.at.";

/// The name under which it stores the reader's latest stop, if that is in the middle of a finished chapter.
const REREAD: &str = "chapter.reread";

/// Opens a chapter of the course where the reader has left it unfinished, or else at its beginning. The first chapter
/// has the number 1.
pub fn go(page: Page, number: usize) {
    match stop_in(number) {
        Some(stop) if !page.is_embed => page.go(stop),
        // An embed can take a route without a stop for a link to an earlier course: see `lesson_link::former_scenario`.
        _ => page.go(Route { stop: Some("1".into()), ..route_to(number) }),
    };
}

/// Returns the route that starts the course, or continues it. After the last chapter, the contents offer what is left.
pub fn next_chapter() -> Route {
    let begun = unfinished().and_then(|stop| number_of(&stop));
    let number = begun.or_else(|| Course::first().next(&done()).map(|index| index + 1));
    number.map_or_else(contents, resume)
}

/// Returns the route to the stop at which the reader has left a chapter unfinished, or else to its beginning.
pub fn resume(number: usize) -> Route {
    stop_in(number).unwrap_or_else(|| route_to(number))
}

fn stop_in(number: usize) -> Option<Route> {
    // Version 0.1 stored only the latest stop.
    stored_stop(&name_for(number)).or_else(|| unfinished().filter(|stop| number_of(stop) == Some(number)))
}

/// Returns the name under which the browser stores the stop of a chapter.
fn name_for(number: usize) -> String {
    [OF_CHAPTER, &scenario_of(number)].concat()
}

/// Returns the route to the contents of the course.
pub fn contents() -> Route {
    Place::Library(COURSE_SECTION.into()).into()
}

/// Returns the reader's latest stop in an unfinished chapter.
pub fn unfinished() -> Option<Route> {
    stored_stop(UNFINISHED)
}

/// Returns the reader's latest stop, if that is in the middle of a finished chapter.
pub fn reread() -> Option<Route> {
    stored_stop(REREAD)
}

fn stored_stop(name: &str) -> Option<Route> {
    read_stop(&storage::stored(&storage_key(name))?)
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
    let Some(number) = lesson.number else { return };
    let Some(chapter) = course.chapter(number) else { return };
    let is_finished = lesson.is_at_end() || chapter.is_done(&done());
    // The plain link of a chapter opens its first stop, so that stop says nothing about how far the reader has come.
    let is_at_start = lesson.stop_index == 0 && lesson.detour.is_none();
    let current_stop = (!lesson.is_at_end()).then(|| lesson.route());
    let current_stop = current_stop.as_ref();

    let is_rereading = is_finished && !is_at_start;
    store_stop(REREAD, if is_rereading { current_stop } else { None });
    if !is_at_start {
        store_stop(&name_for(number), if is_finished { None } else { current_stop });
    }

    // A look at an extra, a finished chapter or a first stop does not change where the course continues.
    let latest_number = unfinished().and_then(|stop| number_of(&stop));
    let replaces_latest = match latest_number {
        _ if chapter.is_extra => false,
        Some(latest) if latest == number => !is_at_start,
        Some(_) => !is_finished && !is_at_start,
        None => !is_finished,
    };
    if !replaces_latest {
        return;
    }

    // If version 0.1 has stored the latest stop, its chapter has no other copy of it.
    if let Some(other) = latest_number.filter(|other| *other != number) {
        store_stop(&name_for(other), stop_in(other).as_ref());
    }
    store_stop(UNFINISHED, current_stop);
}

/// Stores the URL of a stop under a name, or removes it for `None`.
fn store_stop(name: &str, stop: Option<&Route>) {
    let url = stop.map(Route::to_string);
    // If the browser refuses, the reader loses only this position.
    storage::replace(&storage_key(name), url.as_deref());
}

fn route_to(number: usize) -> Route {
    Place::Lesson(scenario_of(number)).into()
}

fn scenario_of(number: usize) -> String {
    Course::first().chapter(number).map(|chapter| chapter.scenario.clone()).unwrap_or_default()
}
