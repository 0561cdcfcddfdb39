//! The strip of a lesson under the picture: one text or question, and the button that continues.

use leptos::prelude::*;
use raft_sim_scenario::text::Text;

use super::course::{Course, Lesson};
use super::exercise_view::ExerciseAdvice;
use super::library::Door;
use super::quiz_view::{GiveAnswersButton, QuizAnswers};
use super::{course_view, lesson_text as words, library_text, library_view};
use crate::dom::flow::{Anew, When};
use crate::dom::icons::DownIcon;
use crate::dom::signal::{WithSome as _, react};
use crate::dom::widgets::CloseButton;
use crate::dom::{browser, scheduler};
use crate::state::app_state::{Dialog, Page, use_page};
use crate::state::layout::Layout;
use crate::state::playback::{Playback, Says};
use crate::state::quiz::Asked;
use crate::state::quiz_text;
use crate::state::sentence::PointingSentence;
use crate::text::common;
use crate::text::language::t;

/// The id of the button that continues or pauses the run.
const GO_ON: &str = "lesson-go-on";

/// The id of the button that takes its place when the run cannot go on: the next lesson, or the way back.
const MAIN: &str = "lesson-main";

/// The length of a text that has room for larger type.
const SHORT: usize = 150;

/// The strip of the open lesson. It has a fixed height, so that the picture above it never moves.
#[component]
pub fn LessonStrip() -> impl IntoView {
    let page = use_page();
    // The layout of a lesson has the name in its header.
    let has_head = page.layout.get_untracked() != Layout::Lesson;
    let body = move || {
        let number = page.study.get()?.lesson?;
        let lesson = Course::first().lessons.get(number - 1)?.clone();
        Some(view! { <LessonBody lesson number /> })
    };
    view! {
        <section class="talk" id="lesson" tabindex="-1" aria-labelledby="lesson-name">
            {has_head.then(|| view! { <LessonHead /> })}
            <Anew view=body />
        </section>
    }
}

/// The name of the open lesson, and the ways to other lessons.
#[component]
pub fn LessonHead() -> impl IntoView {
    let page = use_page();
    let head = move || {
        let number = page.study.get()?.lesson?;
        let lessons = Course::first().lessons;
        let (count, says) = (lessons.len(), says(page));
        let name = words::title(number, count, &lessons.get(number - 1)?.title);
        let previous = (number > 1).then(|| view! { <OtherLessonButton words=words::PREVIOUS to=number - 1 /> });
        // At the end of the lesson, this is the main button.
        let has_next = move || number < count && !says.with(|says| *says == Says::End);
        let choose = move |_| page.dialog.set(Some(Dialog::Scenarios));
        Some(view! {
            <div class="talk-head">
                <h2>
                    <button class="chooser" aria-haspopup="dialog" on:click=choose>
                        <span id="lesson-name">{t(name)}</span>
                        <DownIcon />
                    </button>
                </h2>
                {previous}
                <When holds=has_next>
                    <OtherLessonButton words=library_text::NEXT to=number + 1 />
                </When>
                <CloseButton name=library_text::LEAVE close=move || course_view::leave(page) />
            </div>
        })
    };
    view! {
        <div class="all">
            <Anew view=head />
        </div>
    }
}

/// The button that opens the lesson with a number.
#[component]
fn OtherLessonButton(words: &'static str, to: usize) -> impl IntoView {
    let page = use_page();
    view! {
        <button class="small quiet other-lesson" on:click=move |_| course_view::go(page, to)>
            {t(words)}
        </button>
    }
}

/// The way back to the previous text, and a dash for each step of the lesson.
#[component]
fn LessonProgress(says: Memo<Says>, number: usize) -> impl IntoView {
    let page = use_page();
    let shown = Memo::new(move |_| page.watch(Playback::texts_shown));
    let dash = move |n: usize| view! { <i class:shown=move || n < shown.get().0></i> };
    let is_first = move || says.with(|says| *says == Says::Changed) || page.moment.get().0 == 0;
    let back = move |_| match page.read(Playback::previous_text) {
        Some(event) => page.seek_event(event),
        None => _ = course_view::open(page, number),
    };
    view! {
        <div class="talk-progress">
            <button class="quiet" disabled=is_first on:click=back>
                {t(words::EARLIER)}
            </button>
            <span class="dashes" aria-hidden="true">
                {(0..shown.get_untracked().1).map(dash).collect_view()}
            </span>
        </div>
    }
}

fn says(page: Page) -> Memo<Says> {
    Memo::new(move |_| {
        page.waits.track();
        page.playing.track();
        page.watch(Playback::says)
    })
}

/// The text or question of a lesson, its buttons, and its progress.
#[component]
fn LessonBody(lesson: Lesson, number: usize) -> impl IntoView {
    let (page, Lesson { remember, tasks, .. }) = (use_page(), lesson);
    let says = says(page);
    let asked = Memo::new(move |_| {
        says.with(|says| match says {
            Says::Question(asked) => Some(asked.clone()),
            _ => None,
        })
    });
    let text = move || {
        says.with(|says| match says {
            Says::Text(text) => text.clone(),
            Says::Question(asked) => asked.quiz.question.clone(),
            Says::Changed => words::CHANGED.into(),
            Says::End => remember.clone(),
        })
    };
    let is_open = Memo::new(move |_| asked.with_some(|asked| !asked.given));
    // The buttons of an answered question cannot have the focus any more.
    let step = Memo::new(move |_| {
        let ends = says.with(|says| matches!(says, Says::End | Says::Changed));
        (is_open.get(), ends, asked.with_some(|asked| asked.given))
    });
    react(move || {
        let (is_open, ends, is_answered) = step.get();
        scheduler::soon(move || {
            show(is_answered);
            follow(is_open, ends);
        });
    });
    // While time runs, the text is about the past.
    let is_paused = Memo::new(move |_| !page.playing.get());
    let is = move |what: Says| says.with(|says| *says == what);
    let is_short = move || says.with(|says| matches!(says, Says::Text(text) if text.len() <= SHORT));
    let verdict = part(asked, Asked::verdict);
    view! {
        <div class="talk-body">
            // A text that the reader has read stays for comparison with the pictures.
            <div class="talk-text" tabindex="0" data-short=is_short data-read=move || page.playing.get().to_string()>
                <When holds=move || is(Says::End)>
                    <p class="done">{t(words::REMEMBER)}</p>
                </When>
                <p id="stop-says" role="status">
                    <PointingSentence text leads=is_paused />
                </p>
                <When holds=move || asked.with(Option::is_some)>
                    <QuizAnswers asked />
                </When>
                <p class="answered" role="status">
                    <b>{move || t(verdict())}</b>
                    " "
                    <PointingSentence text=part(asked, Asked::reason) leads=is_paused />
                </p>
                <ExerciseAdvice how=tasks />
                <When holds=move || is(Says::Changed)>
                    <p class="how">{t(words::CHANGED_ABOUT)}</p>
                </When>
            </div>
            <LessonButtons says asked is_open number />
            <LessonProgress says number />
        </div>
    }
}

/// Returns a text about the answer.
fn part(asked: Memo<Option<Asked>>, text: fn(&Asked) -> Option<Text>) -> impl Fn() -> Text {
    move || asked.with_some(text).unwrap_or_default()
}

/// The buttons that continue a lesson.
#[component]
fn LessonButtons(says: Memo<Says>, asked: Memo<Option<Asked>>, is_open: Memo<bool>, number: usize) -> impl IntoView {
    let page = use_page();
    let is = move |what: Says| says.with(|says| *says == what);
    let is_quiet = move || page.playing.get() || is_open.get() || is(Says::Changed);
    let go_on = move || match (page.playing.get(), is_open.get()) {
        (true, _) => words::PAUSE,
        (false, true) => quiz_text::SKIP,
        (false, false) => common::GO_ON,
    };
    let gives = move || is_open.get() && asked.with_some(Asked::wants_all);
    // The solution of an exercise can have an action too many.
    let tries = move || says.with(|says| matches!(says, Says::Text(_))) && page.watch(Playback::has_action);
    view! {
        <div class="talk-buttons">
            <When holds=tries>
                <RestartLessonButton words=library_text::AGAIN number />
            </When>
            <When holds=gives>
                <GiveAnswersButton asked />
            </When>
            <When holds=move || !is(Says::End)>
                <button id=GO_ON class=move || if is_quiet() { "" } else { "primary" } on:click=move |_| page.toggle()>
                    {move || t(go_on())}
                </button>
            </When>
            <When holds=move || is(Says::Changed)>
                <button class="primary" id=MAIN on:click=move |_| page.back_to_lesson()>
                    {t(words::BACK)}
                </button>
            </When>
            <When holds=move || is(Says::End)>
                <LessonEnd number />
            </When>
        </div>
    }
}

/// The buttons after the end: the next lesson, and this one once more.
#[component]
fn LessonEnd(number: usize) -> impl IntoView {
    let (page, is_last) = (use_page(), number == Course::first().lessons.len());
    let go_on = move |_| match is_last {
        true => library_view::enter(page, Door::Exercises),
        false => course_view::go(page, number + 1),
    };
    view! {
        <div class="talk-end">
            <RestartLessonButton words=words::AGAIN number />
            <button class="primary" id=MAIN on:click=go_on>
                {t(if is_last { words::EXERCISES } else { library_text::NEXT })}
            </button>
        </div>
    }
}

/// The button that opens the lesson from its start.
#[component]
fn RestartLessonButton(words: &'static str, number: usize) -> impl IntoView {
    let page = use_page();
    view! { <button on:click=move |_| _ = course_view::open(page, number)>{t(words)}</button> }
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
