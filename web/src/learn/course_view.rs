//! Opening a lesson, and the reader's progress. The browser stores the progress. If it refuses, the progress lasts as
//! long as the page.

use leptos::prelude::*;
use raft_core::Time;
use raft_sim_scenario as scenario;

use super::course::{Course, Watch};
use super::library_text as words;
use crate::dom::signal::{SetIfNew as _, react};
use crate::dom::{browser, loading, scheduler};
use crate::state::app_state::Page;
use crate::state::layout::Layout;
use crate::state::playback::Playback;
use crate::state::progress::{Study, add, done};
use crate::state::quiz::Halt;
use crate::state::side_panel::STORY;

/// Opens a lesson, from 1, at its start. The run waits for the reader. Returns false if the lesson does not exist.
pub fn open(page: Page, lesson: usize) -> bool {
    let course = Course::first();
    let Some(name) = course.scenario_of(lesson) else {
        page.tell(words::NO_LESSON, words::so_many(course.lessons.len()), lesson.to_string());
        return false;
    };
    let Some(shipped) = page.shipped(name) else {
        loading::load_scenario(name, move || _ = open(page, lesson));
        return true;
    };
    let Ok(parsed) = scenario::parse(shipped.text) else { return false };
    page.load(parsed.scenario, Time::ZERO, false);
    if !page.embed {
        page.change(|playback| playback.teach(&course.lessons[lesson - 1].goal));
    }
    page.notice.set(None);
    // An open tool would bring back all the others.
    page.panel.set(STORY);
    page.tried.update(|tried| tried.course = true);
    page.study.set(Some(Study { name: shipped.name, lesson: Some(lesson) }));
    // This must happen after the dialog has closed.
    scheduler::soon(|| browser::focus_soon("lesson-go-on"));
    true
}

/// Opens a lesson by its address, so that it can be shared, and the browser's back button returns to the previous one.
pub fn go(page: Page, lesson: usize) {
    let name = Course::first().scenario_of(lesson).unwrap_or_default();
    let (location, to) = (browser::window().location(), ["#lesson=", name].concat());
    let there = location.hash().is_ok_and(|hash| hash == to);
    if there || location.set_hash(&to).is_err() {
        open(page, lesson);
    }
}

/// Returns to a lesson that the reader has left for an answer.
pub fn go_back(page: Page, (lesson, event): (usize, u64)) {
    if open(page, lesson) && event > 0 {
        page.seek_event(event);
    }
}

/// Starts the course, or continues it.
pub fn resume(page: Page) {
    go(page, next());
}

/// Returns the first lesson that is not completed, from 1.
pub fn next() -> usize {
    Course::first().next(&done()).unwrap_or(0) + 1
}

/// Closes the course. With all tools the run stays, and the calm start begins its own.
pub fn leave(page: Page) {
    let layout = Layout::after_lesson();
    page.layout.set_if_new(layout);
    if layout == Layout::Start {
        return page.load_first();
    }
    page.study.set(None);
    page.change(Playback::end_lesson);
}

/// Records when the open scenario is completed.
pub fn watch(page: Page) {
    react(move || {
        if let Some(study) = page.study.get() {
            watch_one(page, study);
        }
    });
}

fn watch_one(page: Page, study: Study) {
    let Some(Ok(parsed)) = page.shipped(study.name).map(|shipped| scenario::parse(shipped.text)) else { return };
    let mut watch = Watch::of(parsed.scenario);
    let is_lesson = study.lesson.is_some() && !page.embed;
    let mut is_done = false;
    react(move || {
        page.moment.track();
        let has_ended = page.waits.with(|halt| *halt == Some(Halt::Ended));
        // A lesson ends when its reader has continued after the last text.
        let looks = !is_lesson || watch.is_exercise();
        let ends = has_ended || looks && page.read(|playback| watch.looks(playback.run()));
        if is_done || !ends {
            return;
        }
        is_done = true;
        add(study.name);
        if let Some(number) = study.lesson {
            page.live.set(words::lesson_done(number));
        }
        if is_lesson && !has_ended {
            scheduler::soon(move || page.change(Playback::solved));
        }
    });
}
