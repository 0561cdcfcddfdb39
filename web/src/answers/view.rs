//! The answer to a question of the reader: beside the run that shows it, or as a notice if the reader works with all
//! tools.

use leptos::prelude::*;
use raft_library::answers::{Answer, answers};
use raft_sim_scenario::text::Text;

use super::shown::WHY_NOT;
use super::text as texts;
use crate::components::sentence::PointingSentence;
use crate::dom::flow::Anew;
use crate::dom::widgets::CloseButton;
use crate::state::learning::answer_link::{moment_route, with_answer};
use crate::state::learning::course::Course;
use crate::state::learning::{chapter_link, lesson_text};
use crate::state::page::{Page, use_page};
use crate::state::place::activity::Layout;
use crate::text::language::t;

/// Opens the run that refutes what many people think.
fn refute(page: Page, answer: &Answer) {
    let refutation = moment_route(answer.refuted.scenario, answer.refuted.at);
    page.go(with_answer(&[answer.name, WHY_NOT].concat(), refutation));
}

/// The parts of the viewer for an answer: its text, and the buttons that open its story and its chapter.
#[component]
pub fn AnswerParts() -> impl IntoView {
    let page = use_page();

    let content = move || {
        let shown = page.answer.get()?;
        Some(view! {
            <div>
                <h2 class="stop-heading" id="stop-says">
                    {t(shown.question)}
                </h2>
                <AnswerText words=shown.text />
                <CommonBelief name=shown.name />
            </div>
        })
    };
    let to_chapter = move || page.answer.get().map(|shown| view! { <ToChapterButton lesson=shown.lesson /> });
    let has_no_story = move || {
        page.version.track();
        !page.can_open_in_viewer()
    };

    view! {
        <section class="talk-text" id="answer" tabindex="0" aria-label=t(texts::ANSWER)>
            <Anew view=content />
        </section>
        <div class="talk-buttons">
            <button class="primary" hidden=has_no_story on:click=move |_| page.open_in_viewer(0)>
                {t("Read from the start")}
            </button>
            <Anew view=to_chapter />
        </div>
    }
}

/// The text of an answer. While the run is paused, the picture dims everything that it does not name.
#[component]
fn AnswerText(words: Text) -> impl IntoView {
    let page = use_page();
    let is_paused = Memo::new(move |_| !page.playing.get());

    view! {
        <p>
            <PointingSentence text=move || words.clone() leads=is_paused />
        </p>
    }
}

/// The belief that many people have instead of an answer, and the button that shows why it is wrong.
#[component]
fn CommonBelief(name: String) -> impl IntoView {
    let page = use_page();
    let answer = answers().into_iter().find(|known| known.name == name && !known.belief.is_empty())?;
    let belief = texts::many_think(answer.belief);

    Some(view! {
        <p class="doubt">
            <span>{t(belief)}</span>
            <button class="small" on:click=move |_| refute(page, &answer)>
                {t(texts::WHY_NOT)}
            </button>
        </p>
    })
}

/// The button that leads to the lesson that explains the answer.
#[component]
fn ToChapterButton(lesson: Option<usize>) -> impl IntoView {
    let page = use_page();
    let lesson = lesson?;
    let words = t(lesson_text::open(lesson, Course::first().chapter_count()));
    let go = move |_| chapter_link::go(page, lesson);
    Some(view! { <button on:click=go>{words}</button> })
}

/// The answer as a notice, in the layout with all tools.
#[component]
pub fn AnswerNotice() -> impl IntoView {
    let page = use_page();
    let notice = move || {
        let shown = page.answer.get()?;
        if page.layout.get() != Layout::Tools {
            return None;
        }

        Some(view! {
            <div class="notice calm" role="status">
                <b>{t(shown.question)}</b>
                <CloseButton name="Dismiss" close=move || page.change_sandbox(|sandbox| sandbox.answer = None) />
                <AnswerText words=shown.text />
                <ToChapterButton lesson=shown.lesson />
            </div>
        })
    };

    view! { <Anew view=notice /> }
}
