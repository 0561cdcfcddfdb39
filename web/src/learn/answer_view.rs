//! The answer to a question of the reader: beside the run that shows it, or as a notice if the reader works with all
//! tools.

use leptos::prelude::*;
use raft_library::answers::{Answer, answers};
use raft_library::scenarios::{EXERCISES, Shipped};

use super::course::Course;
use super::quiz_view::QuizCard;
use super::{course_view, lesson_text, library_text, question_text};
use crate::dom::flow::Anew;
use crate::dom::signal::SetIfNew as _;
use crate::dom::widgets::CloseButton;
use crate::state::app_state::{Page, Told, use_page};
use crate::state::layout::Layout;
use crate::state::sentence::PointingSentence;
use crate::state::tasks::Task;
use crate::text::common;
use crate::text::language::t;

/// Opens the run of an answer at the moment that shows it. The answer stays until the reader closes it.
pub fn open(page: Page, answer: &Answer) {
    let told = told(page, answer.question, answer.text, answer.moment.scenario);
    page.dispatch(Task::OpenMoment(answer.moment.scenario, answer.moment.at));
    show(page, told);
}

/// Opens a run of the library. Without all tools, its description stands beside it.
pub fn open_scenario(page: Page, shipped: &'static Shipped) {
    let said = |word| shipped.text.lines().find_map(|line| line.strip_prefix(word)).unwrap_or_default();
    let told = told(page, said("title "), said("about "), shipped.name);
    let is_exercise = EXERCISES.iter().any(|exercise| exercise.name == shipped.name);
    page.dispatch(Task::OpenShipped(shipped));
    if !is_exercise && Layout::after_lesson() != Layout::Tools {
        show(page, told);
    } else if told.lesson.is_some() {
        page.answer.set(Some(Told { question: question_text::WAITS, text: "", ..told }));
    }
}

/// Opens the run that refutes what many people think.
fn refute(page: Page, answer: &Answer) {
    let told = told(page, answer.question, answer.correction, answer.moment.scenario);
    page.dispatch(Task::OpenMoment(answer.refuted.scenario, answer.refuted.at));
    show(page, told);
}

fn told(page: Page, question: &'static str, text: &'static str, scenario: &str) -> Told {
    Told { question, text, lesson: left(page), taught: Course::first().number(scenario) }
}

fn show(page: Page, told: Told) {
    page.answer.set(Some(told));
    if Layout::after_lesson() != Layout::Tools {
        page.layout.set_if_new(Layout::Answer);
    }
}

/// Returns the lesson that the reader is about to leave, or has left for another answer, and the place of its stop.
fn left(page: Page) -> Option<(usize, usize)> {
    let open = page.lesson.get_untracked().and_then(|lesson| Some((lesson.number?, lesson.place)));
    open.or_else(|| page.answer.with_untracked(|told| told.as_ref()?.lesson))
}

/// The strip under the picture, with the answer or with a question of the run. Its children are the buttons for time.
#[component]
pub fn AnswerStrip(children: Children) -> impl IntoView {
    let page = use_page();
    let waits = Memo::new(move |_| page.waits.with(Option::is_some));
    let said = move || {
        let told = page.answer.get()?;
        Some(match waits.get() {
            true => view! { <QuizCard /> }.into_any(),
            false => view! {
                <div class="talk-text" tabindex="0">
                    <h2 id="stop-says">{t(told.question)}</h2>
                    <AnswerText words=told.text />
                    <CommonBelief answer=told.text />
                </div>
            }
            .into_any(),
        })
    };
    let to_lesson = move || page.answer.get().map(|told| view! { <ToLessonButton told /> });
    let close = move || {
        page.layout.set_if_new(Layout::after_lesson());
        page.load_first();
    };
    view! {
        <section class="talk" id="answer" aria-label=t(library_text::ANSWER)>
            <div class="talk-body">
                <Anew view=said />
                <div class="talk-buttons">
                    <Anew view=to_lesson />
                </div>
                <div class="talk-progress">{children()} <CloseButton name=library_text::CLOSE_ANSWER close /></div>
            </div>
        </section>
    }
}

/// The button that leads from the strip of an answer to the layout with all tools.
#[component]
pub fn AllToolsButton() -> impl IntoView {
    let page = use_page();
    view! {
        <button class="quiet" on:click=move |_| page.show_tools()>
            {t(common::ALL_TOOLS)}
        </button>
    }
}

/// The text of an answer. It leads the picture while the run is paused.
#[component]
fn AnswerText(words: &'static str) -> impl IntoView {
    let page = use_page();
    let is_paused = Memo::new(move |_| !page.playing.get());
    view! {
        <p>
            <PointingSentence text=move || words leads=is_paused />
        </p>
    }
}

/// The belief that many people have instead of an answer, and the button that shows why it is wrong.
#[component]
fn CommonBelief(answer: &'static str) -> impl IntoView {
    let page = use_page();
    let answer = answers().into_iter().find(|known| known.text == answer && !known.belief.is_empty())?;
    let thought = library_text::many_think(answer.belief);
    Some(view! {
        <p class="doubt">
            <span>{t(thought)}</span>
            <button class="small" on:click=move |_| refute(page, &answer)>
                {t(library_text::WHY_NOT)}
            </button>
        </p>
    })
}

/// The button that leads back to the lesson, or to the lesson that explains the answer.
#[component]
fn ToLessonButton(told: Told) -> impl IntoView {
    let page = use_page();
    let lesson = told.lesson.map(|left| left.0).or(told.taught)?;
    let words = if told.lesson.is_some() {
        t(lesson_text::BACK)
    } else {
        t(lesson_text::open(lesson, Course::first().chapters()))
    };
    let go = move |_| match told.lesson {
        Some((_, place)) => _ = course_view::open(page, lesson, Some((place + 1).to_string())),
        None => course_view::go(page, lesson),
    };
    Some(view! {
        <button class="primary" on:click=go>
            {words}
        </button>
    })
}

/// The answer as a notice, in the layout with all tools.
#[component]
pub fn AnswerNotice() -> impl IntoView {
    let page = use_page();
    let notice = move || {
        let told = page.answer.get().filter(|_| page.layout.get() == Layout::Tools)?;
        Some(view! {
            <div class="notice calm" role="status">
                <b>{t(told.question)}</b>
                <CloseButton name="Dismiss" close=move || page.answer.set(None) />
                <AnswerText words=told.text />
                <ToLessonButton told />
            </div>
        })
    };
    view! { <Anew view=notice /> }
}
