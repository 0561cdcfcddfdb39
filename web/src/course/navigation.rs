//! Opening a lesson, moving between its stops, and the reader's progress.
//!
//! A lesson is a list of *stops*. At a stop with a choice of rules, a wrong rule leads into a *detour*, which may end
//! with a *control run*: the same faults with the right rule. A chapter's `number` counts from 1, and a lesson of the
//! user has none.

use std::sync::Arc;

use raft_core::Time;
use raft_sim_classroom::lesson::{LessonScript, LessonStop};
use raft_sim_classroom::mistake::LineMistake;
use raft_sim_engine::share_link::route::{Overlay, Place, Route};
use raft_sim_scenario as scenario;

use super::chunks::COURSE;
use super::{lesson_link, text as course_text};
use crate::host;
use crate::signal::*;
use crate::state::keymap::Command;
use crate::state::learning::chapter_link::{self, go};
use crate::state::learning::course::{Course, Watch};
use crate::state::learning::open_lesson::OpenLesson;
use crate::state::learning::{lesson_files, lesson_text as texts, progress};
use crate::state::page::Page;
use crate::state::place::activity::{Activity, END, stop_name};
use crate::state::playback::Playback;
use crate::state::run::open_run::OpenRun;
use crate::text::common;

/// The way in which the run reaches a stop.
#[derive(Clone, Copy, PartialEq)]
enum Motion {
    Jump,
    /// Plays up to the stop, unless it is in another run or the reader prefers reduced motion.
    Play,
}

/// Opens a lesson of the course, or the text of one, at the stop of a route. Returns false if either has a mistake.
pub fn open(page: Page, route: &Route) -> bool {
    let course = Course::first();
    let Some(lesson) = read_lesson(page, &course, &route.place) else { return false };
    let Some(lesson) = at_linked_stop(page, &course, lesson, route) else { return false };

    page.enter(Activity::Lesson(lesson.clone()));
    show(page, lesson, Motion::Jump);
    page.dismiss_notice();
    page.hide_poster();
    page.note_tried(|tried| tried.course = true);
    true
}

/// Returns the lesson at its first stop. Shows an error if it is unknown or has a mistake.
fn read_lesson(page: Page, course: &Course, place: &Place) -> Option<OpenLesson> {
    let result = match place {
        Place::Text(text) => of_text(text),
        Place::Lesson(name) => {
            let Some(number) = lesson_link::number(name) else {
                page.show_error(course_text::NO_LESSON, texts::NAMED, name);
                return None;
            };
            of_course(course, number)
        }
        _ => return None,
    };

    match result {
        Ok(lesson) => Some(lesson),
        Err(mistake) => {
            page.show_error(texts::UNREADABLE, texts::mistake(&mistake), mistake.found);
            None
        }
    }
}

/// Moves a lesson to the detour and the stop of a route. Shows an error if it lacks either.
fn at_linked_stop(page: Page, course: &Course, mut lesson: OpenLesson, route: &Route) -> Option<OpenLesson> {
    if let Some(name) = &route.detour {
        let Some(in_detour) = lesson.trying(name) else {
            page.show_error(course_text::NO_LESSON, texts::NO_DETOUR, ["try=", name].concat());
            return None;
        };
        lesson = in_detour;
    }

    // The summary of a part counts as one more stop of its last chapter.
    let has_summary = route.detour.is_none() && lesson.number.is_some_and(|number| course.ends_part(number));
    let count = lesson.stops().len() + usize::from(has_summary);

    let stop = route.stop.as_deref().unwrap_or("1");
    let number = if stop == stop_name(END) { Some(lesson.stops().len()) } else { stop.parse().ok() };
    let Some(number) = number.filter(|number: &usize| (1..=count).contains(number)) else {
        page.show_error(course_text::NO_LESSON, texts::so_many_stops(count), ["stop=", stop].concat());
        return None;
    };
    Some(lesson.at(number - 1, None))
}

fn of_course(course: &Course, number: usize) -> Result<OpenLesson, LineMistake> {
    let chapter = &course.chapters[number - 1];
    Ok(OpenLesson {
        number: Some(number),
        source: Place::Lesson(chapter.scenario.clone()),
        title: texts::title(course, number),
        script: Arc::new(chapter.script(&|name| lesson_files::text(name).map(String::from))?),
        ..OpenLesson::default()
    })
}

/// Reads a lesson of the user. A false claim in it is a mistake.
fn of_text(text: &str) -> Result<OpenLesson, LineMistake> {
    let script = Arc::new(LessonScript::read(text)?);
    if let Some((_, claim)) = script.false_claims().first() {
        return Err(claim.clone());
    }

    let title = script.stops().first().map(|stop| stop.run.scenario().title.clone()).filter(|title| !title.is_empty());
    let title = title.map_or(common::UNTITLED_STORY.into(), Into::into);
    Ok(OpenLesson { number: None, source: Place::Text(text.into()), title, script, ..OpenLesson::default() })
}

/// Goes to the stop of a lesson, and stores the reader's progress.
fn show(page: Page, lesson: OpenLesson, motion: Motion) {
    let stop = lesson.stop();
    let is_same_run = page.read(|playback| playback.is_run_of(stop));
    if !is_same_run {
        page.open_run(OpenRun::new(stop.run.scenario().clone()), Time::ZERO, false);
    }

    page.clear_selection();
    let animates = motion == Motion::Play && is_same_run && !host::reduced_motion();
    page.change(|playback| if animates { playback.play_to_stop(stop) } else { playback.jump_to_stop(stop) });

    if let Place::Lesson(name) = &lesson.source
        && !page.is_embed
    {
        chapter_link::remember(&lesson);
        if lesson.is_at_end() {
            progress::add(name);
        }
    }

    page.update_place(Activity::Lesson(lesson));
}

/// Goes on to the next stop, perhaps with an answer, or to the next lesson. Between two stops, it skips to the second.
pub fn advance(page: Page, answer: Option<usize>) {
    let Some(lesson) = page.lesson.get_untracked() else { return };
    let course = Course::first();

    // `lesson_view::continue_label` names these cases on the button, so change both together.
    match lesson.number {
        _ if page.read(Playback::is_between_stops) => show(page, lesson, Motion::Jump),
        _ if lesson.ends_detour() => {
            if let Some(choice) = lesson.at_choice() {
                show(page, choice, Motion::Jump);
            }
        }
        _ if !lesson.is_at_end() => show(page, lesson.at(lesson.stop_index + 1, answer), Motion::Play),

        // The last stop leads to the part's summary, the next chapter, the game, or else back to the first stop.
        Some(number) if course.ends_part(number) && !lesson.is_summary() => {
            show(page, lesson.at(lesson.stop_index + 1, None), Motion::Jump);
        }
        Some(number) if number < course.chapters.len() => go(page, number + 1),
        Some(_) if !page.is_embed => _ = page.go(Overlay::Map),
        _ => show(page, lesson.at(0, None), Motion::Jump),
    }
}

/// Pauses or resumes the run between two stops. At a stop, it replays the events that led there.
pub fn toggle_motion(page: Page) {
    let Some(lesson) = page.lesson.get_untracked() else { return };
    page.clear_selection();

    page.change(|playback| {
        if playback.is_playing() {
            playback.stand_still();
        } else if playback.is_between_stops() {
            playback.play_to_stop(lesson.stop());
        } else if let Some(start) = lesson.start_of_motion() {
            playback.jump_to_stop(start);
            playback.play_to_stop(lesson.stop());
        }
    });
}

/// Tries a wrong rule of the open lesson.
pub fn try_rule(page: Page, name: &str) {
    if let Some(lesson) = page.lesson.get_untracked().and_then(|lesson| lesson.trying(name)) {
        show(page, lesson, Motion::Jump);
    }
}

/// Goes from the end of a wrong rule to its control run.
pub fn watch_control_run(page: Page) {
    if let Some(lesson) = page.lesson.get_untracked().filter(OpenLesson::offers_control_run) {
        show(page, lesson.at(lesson.stop_index + 1, None), Motion::Jump);
    }
}

/// Goes to the stop before. The first stop leads back to the choice of a rule, or to the lesson before.
pub fn go_back(page: Page) {
    let Some(lesson) = page.lesson.get_untracked() else { return };

    if lesson.stop_index > 0 {
        show(page, lesson.at(lesson.stop_index - 1, None), Motion::Jump);
    } else if let Some(choice) = lesson.at_choice() {
        show(page, choice, Motion::Jump);
    } else if let Some(number @ 2..) = lesson.number {
        match end_of_completed(number - 1) {
            Some(end) => _ = page.go(end),
            None => go(page, number - 1),
        }
    }
}

/// Returns the route to the stop from which a chapter leads on to the next one, if the reader has completed it.
fn end_of_completed(number: usize) -> Option<Route> {
    let course = Course::first();
    if !course.chapter(number)?.is_done(&progress::done()) {
        return None;
    }

    let lesson = of_course(&course, number).ok()?;
    let stop_count = lesson.stops().len() + usize::from(course.ends_part(number));
    Some(lesson.at(stop_count - 1, None).route())
}

/// Returns true for a stop with a question, or with a choice of rules.
pub(super) fn asks(stop: &LessonStop) -> bool {
    stop.question.is_some() || !stop.options.is_empty()
}

/// Executes the command of a key in a lesson. Returns `Some(true)` if the lesson has handled it, `Some(false)` if the
/// key does nothing here, and `None` if the caller should handle it as usual.
pub fn command(page: Page, command: Command) -> Option<bool> {
    use Command::{Close, FullScreen, Help, Present, SavedWork, Scenarios, Share};
    let lesson = page.lesson.get_untracked()?;
    let is_at_end = lesson.is_at_end() && !page.read(Playback::is_between_stops);
    let is_at_start = lesson.stop_index == 0 && lesson.detour.is_none();
    let awaits_answer = asks(lesson.stop()) && !page.read(Playback::is_between_stops);

    match command {
        // At either end of an embedded chapter, these keys are left to the surrounding slides.
        Command::NextSection if page.is_embed && is_at_end => return Some(false),
        Command::PreviousSection if page.is_embed && is_at_start => return Some(false),
        Command::Play if page.read(|playback| playback.is_between_stops() && !playback.is_playing()) => {
            toggle_motion(page)
        }
        // Going on would choose for the reader. Only a clicker may do that, because it has no other keys.
        Command::Play | Command::StepForward if awaits_answer => {}
        Command::Play | Command::StepForward | Command::NextSection => advance(page, None),
        Command::StepBack | Command::PreviousSection => go_back(page),
        Close | FullScreen | Help | Present | SavedWork | Scenarios | Share => return None,
        _ => return Some(false),
    }
    Some(true)
}

/// Records when a scenario of the library is completed.
pub fn watch(page: Page) {
    react(move || {
        page.visit.track();
        if let Some(name) = page.library_scenario.get() {
            watch_scenario(page, name);
        }
    });
}

fn watch_scenario(page: Page, name: &'static str) {
    let Some(Ok(parsed)) = page.shipped(name).map(|shipped| scenario::parse(shipped.text)) else { return };
    let mut watch = Watch::of(parsed.scenario);
    let mut is_done = false;

    react(move || {
        // The grader comes with the card of an exercise, and so after a link that opens already solved.
        let grader = COURSE.track();
        let is_completed = |playback: &Playback| {
            let run = playback.run();
            watch.is_played(run) || grader.is_some_and(|grader| (grader.is_solved)(&mut watch, run))
        };

        if !is_done && page.watch(is_completed) {
            is_done = true;
            progress::add(&progress::story_key(name));
        }
    });
}
