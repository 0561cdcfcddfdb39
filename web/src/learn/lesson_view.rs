//! The strip of a lesson under the picture: one text or question, and the button that continues.

use leptos::prelude::*;
use raft_sim_scenario::text::Text;

use super::course::{Course, Lesson};
use super::library::Door;
use super::{course_view, lesson_text as words, library_text, quiz_view};
use super::{exercise_view, library_view};
use crate::dom::element::{El, html, react};
use crate::dom::icons::down_icon;
use crate::dom::signal::Memo;
use crate::dom::widgets::{close_button, text_button};
use crate::dom::{browser, scheduler};
use crate::state::app_state::{Dialog, Page};
use crate::state::layout::Layout;
use crate::state::playback::{Playback, Says};
use crate::state::quiz::Asked;
use crate::state::quiz_text;
use crate::state::sentence::pointing_while;
use crate::text::common;
use crate::text::language::Say;

/// The id of the button that continues or pauses the run.
const GO_ON: &str = "lesson-go-on";

/// The id of the button that takes its place when the run cannot go on: the next lesson, or the way back.
const MAIN: &str = "lesson-main";

/// The length of a text that has room for larger type.
const SHORT: usize = 150;

/// Returns the strip. It has a fixed height, so that the picture above it never moves.
pub fn strip(page: Page) -> El {
    // The layout of a lesson has the name in its header.
    let has_head = page.layout.get_untracked() != Layout::Lesson;
    html("section")
        .class("talk")
        .attr("id", "lesson")
        .attr("tabindex", "-1")
        .attr("aria-labelledby", "lesson-name")
        .maybe(has_head.then(|| head(page)))
        .slot(move || {
            let number = page.study.get()?.lesson?;
            let lesson = Course::first().lessons.get(number - 1)?.clone();
            Some(body(page, says(page), lesson, number))
        })
}

/// Returns the name of the open lesson, and the ways to other lessons.
pub fn head(page: Page) -> El {
    html("div").class("all").slot(move || {
        let number = page.study.get()?.lesson?;
        let lessons = Course::first().lessons;
        let (count, says) = (lessons.len(), says(page));
        let other = move |words: &str, to: usize| {
            text_button(words, move || course_view::go(page, to)).class("small quiet other-lesson")
        };
        let name =
            html("span").attr("id", "lesson-name").text(words::title(number, count, &lessons.get(number - 1)?.title));
        let chooser = html("button").class("chooser").attr("aria-haspopup", "dialog").child(name).child(down_icon());
        let head = html("div")
            .class("talk-head")
            .child(html("h2").child(chooser.click(move || page.dialog.set(Some(Dialog::Scenarios)))))
            .maybe((number > 1).then(|| other(words::PREVIOUS, number - 1)))
            // At the end of the lesson, this is the main button.
            .when(
                move || number < count && !says.with(|says| *says == Says::End),
                move || other(library_text::NEXT, number + 1),
            );
        Some(head.child(close_button(library_text::LEAVE, move || course_view::leave(page))))
    })
}

/// The way back to the previous text, and a dash for each step of the lesson.
#[component]
fn Progress(page: Page, says: Memo<Says>, number: usize) -> impl IntoView {
    let shown = Memo::new(move || page.watch(Playback::texts_shown));
    let dash = move |n: usize| view! { <i class:shown=move || n < shown.get().0></i> };
    let is_first = move || says.with(|says| *says == Says::Changed) || page.moment.get().0 == 0;
    let back = move |_| match page.read(Playback::previous_text) {
        Some(event) => page.seek_event(event),
        None => _ = course_view::open(page, number),
    };
    view! {
        <div class="talk-progress">
            <button class="quiet" disabled=is_first on:click=back>{words::EARLIER.said()}</button>
            <span class="dashes" aria-hidden="true">{(0..shown.get_untracked().1).map(dash).collect_view()}</span>
        </div>
    }
}

fn says(page: Page) -> Memo<Says> {
    Memo::new(move || {
        page.waits.track();
        page.playing.track();
        page.watch(Playback::says)
    })
}

fn body(page: Page, says: Memo<Says>, lesson: Lesson, number: usize) -> El {
    let asked = Memo::new(move || {
        says.with(|says| match says {
            Says::Question(asked) => Some(asked.clone()),
            _ => None,
        })
    });
    let remember = lesson.remember.clone();
    let text = move || {
        says.with(|says| match says {
            Says::Text(text) => text.clone(),
            Says::Question(asked) => asked.quiz.question.clone(),
            Says::Changed => words::CHANGED.into(),
            Says::End => remember.clone(),
        })
    };
    let is_open = Memo::new(move || asked.with_some(|asked| !asked.given));
    // The buttons of an answered question cannot have the focus any more.
    let step = Memo::new(move || {
        let ends = says.with(|says| matches!(says, Says::End | Says::Changed));
        (is_open.get(), ends, asked.with_some(|asked| asked.given))
    });
    react(Box::new(move || {
        let (is_open, ends, is_answered) = step.get();
        scheduler::soon(move || {
            show(is_answered);
            follow(is_open, ends);
        });
    }));
    // While time runs, the text is about the past.
    let is_paused = move || !page.playing.get();
    let talk = html("div")
        .class("talk-text")
        .attr("tabindex", "0")
        // A text that the reader has read stays for comparison with the pictures.
        .flag("data-short", move || says.with(|says| matches!(says, Says::Text(text) if text.len() <= SHORT)))
        .truth("data-read", move || page.playing.get())
        .when(move || says.with(|says| *says == Says::End), || html("p").class("done").text(words::REMEMBER))
        .child(html("p").attr("id", "stop-says").attr("role", "status").child(pointing_while(page, is_paused, text)))
        .when(move || asked.with(Option::is_some), move || quiz_view::answers(page, asked))
        .child(
            html("p")
                .class("answered")
                .attr("role", "status")
                .child(html("b").say(part(asked, Asked::verdict)))
                .text(" ")
                .child(pointing_while(page, is_paused, part(asked, Asked::reason))),
        )
        .slot(move || exercise_view::in_lesson(page, &lesson.tasks))
        .when(move || says.with(|says| *says == Says::Changed), || html("p").class("how").text(words::CHANGED_ABOUT));
    let progress = El::of(view! { <Progress page says number /> });
    html("div").class("talk-body").children([talk, buttons(page, says, asked, is_open, number), progress])
}

/// Returns a text about the answer.
fn part(asked: Memo<Option<Asked>>, text: fn(&Asked) -> Option<Text>) -> impl Fn() -> Text {
    move || asked.with_some(text).unwrap_or_default()
}

fn buttons(page: Page, says: Memo<Says>, asked: Memo<Option<Asked>>, is_open: Memo<bool>, number: usize) -> El {
    let is = move |what: Says| says.with(|says| *says == what);
    let is_quiet = move || page.playing.get() || is_open.get() || is(Says::Changed);
    let go_on = move || {
        html("button")
            .attr("id", GO_ON)
            .follow("class", move || if is_quiet() { "" } else { "primary" })
            .say(move || match (page.playing.get(), is_open.get()) {
                (true, _) => words::PAUSE,
                (false, true) => quiz_text::SKIP,
                (false, false) => common::GO_ON,
            })
            .click(move || page.toggle())
    };
    let gives = move || is_open.get() && asked.with_some(Asked::wants_all);
    // The solution of an exercise can have an action too many.
    let tries = move || says.with(|says| matches!(says, Says::Text(_))) && page.watch(Playback::has_action);
    let back = move || text_button(words::BACK, move || page.back_to_lesson()).class("primary").attr("id", MAIN);
    html("div")
        .class("talk-buttons")
        .when(tries, move || again(page, number, library_text::AGAIN))
        .when(gives, move || quiz_view::give(page, asked))
        .when(move || !is(Says::End), go_on)
        .when(move || is(Says::Changed), back)
        .when(move || is(Says::End), move || end(page, number))
}

/// The buttons after the end: the next lesson, and this one once more.
fn end(page: Page, number: usize) -> El {
    let is_last = number == Course::first().lessons.len();
    let main = html("button").class("primary").attr("id", MAIN);
    let main = if is_last {
        main.click(move || library_view::enter(page, Door::Exercises)).text(words::EXERCISES)
    } else {
        main.click(move || course_view::go(page, number + 1)).text(library_text::NEXT)
    };
    html("div").class("talk-end").child(again(page, number, words::AGAIN)).child(main)
}

/// The button that opens the lesson from its start.
fn again(page: Page, number: usize, words: &str) -> El {
    text_button(words, move || _ = course_view::open(page, number))
}

/// Scrolls a long text to its start, or to the reason of an answer.
fn show(is_answered: bool) {
    if let Some(text) = browser::find(".talk-text") {
        text.set_scroll_top(if is_answered { text.scroll_height() } else { 0 });
    }
}

/// Moves the focus to the next thing to do, unless the reader is in another part of the page.
fn follow(is_open: bool, ends: bool) {
    let at = browser::document().active_element();
    let is_free = at.is_none_or(|at| {
        at.tag_name() == "BODY" || at.id() == "lesson" || browser::closest(&at, ".talk-body").is_some()
    });
    if !is_free {
        return;
    }
    if is_open && let Some(answers) = browser::find(".talk .answers") {
        browser::set(&answers, "tabindex", "-1");
        return browser::focus_on(&answers);
    }
    browser::focus(if ends { MAIN } else { GO_ON });
}
