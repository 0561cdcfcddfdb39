//! The page for instructors: four tasks, each with a preview of its result and a button that delivers it.

mod embed;
mod homework;
pub mod slides;

use leptos::prelude::*;
use raft_sim_engine::share_link::route::{Overlay, Place};

use self::embed::EmbedTask;
use self::homework::HomeworkTask;
use self::slides::SlidesTask;
use super::teach_text as text;
use crate::components::link_notice::LinkNotice;
use crate::components::modal::{DialogButton, Modal};
use crate::components::one_file::OneFile;
use crate::exam;
use crate::exam::sample_view::ExamSample;
use crate::state::learning::exam::WantsPaste;
use crate::state::page::{Dialog, use_page};
use crate::text::common;
use crate::text::language::t;

/// The dialog with the four tasks.
#[component]
pub fn TeachDialog() -> impl IntoView {
    use_page().pause_behind_dialog();
    // The home page leads to the chapters, stories and levels of all tasks.
    let file = || OneFile { title: common::NAME.into(), link: String::new() };

    view! {
        <Modal title=text::TITLE notice=move || view! { <LinkNotice file /> }>
            <p class="own-story">
                {t("Draw your own story, and get a link, an embed and slides:")}
                <WhiteboardButton name="" words="Empty whiteboard" />
                <WhiteboardButton name="figure-7" words="Figure 7" />
                <WhiteboardButton name="figure-8" words="Figure 8" />
            </p>
            <div class="teach">
                <SlidesTask />
                <EmbedTask />
                <HomeworkTask />
                <ExamTask />
            </div>
        </Modal>
    }
}

/// The button that opens a template of the whiteboard.
#[component]
fn WhiteboardButton(name: &'static str, words: &'static str) -> impl IntoView {
    let page = use_page();
    view! {
        <button on:click=move |_| page.leave_dialog(move || _ = page.go(Place::Board(name.into())))>{t(words)}</button>
    }
}

/// The card of a task. `choice` is the field that chooses its subject.
#[component]
fn TaskCard(words: text::TaskWords, #[prop(optional, into)] choice: ViewFn, children: Children) -> impl IntoView {
    view! {
        <section aria-label=t(words.title)>
            <div class="task-head">
                <h3>{t(words.title)}</h3>
                {choice.run()}
            </div>
            <p>{t(words.result)}</p>
            {children()}
        </section>
    }
}

/// A sample question, and the ways to generated questions, to the instructor's own, and to the grading.
#[component]
fn ExamTask() -> impl IntoView {
    let page = use_page();
    let paste = move |_| {
        page.leave_dialog(move || {
            page.go(Overlay::PossibleLogs(common::SAMPLE_LOGS.into()));
            page.state::<WantsPaste>().0.set(true);
        });
    };

    view! {
        <TaskCard words=text::EXAM>
            <div class="offer">
                <div class="paper-preview" tabindex="0" role="group" aria-label=t(text::SAMPLE)>
                    <ExamSample />
                </div>
                <div class="offer-buttons">
                    <DialogButton class="primary" dialog=Dialog::Exam words=exam::text::OPEN />
                    <button on:click=paste>{t(text::OWN_QUESTION)}</button>
                    <DialogButton dialog=Dialog::GradeExam words=text::GRADE />
                </div>
            </div>
        </TaskCard>
    }
}
