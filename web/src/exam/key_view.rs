//! The preview of an exam: each question with its key.

use leptos::prelude::*;
use raft_sim_classroom::possible_logs::exam::{AnswerField, Misconception, Question, Sheet};

use super::paper_view::{ExamPaper, ExamQuestion, UP_TO};
use crate::state::page::tasks::Task;
use crate::state::page::use_page;
use crate::text::language::{t, verbatim};

/// The questions of a sheet with their right answers.
#[component]
pub fn ExamKey(sheet: Sheet) -> impl IntoView {
    let rules = sheet.rules();
    let questions = sheet.questions().into_iter().enumerate();

    view! {
        <ExamPaper rules>
            {questions.map(|(position, question)| view! { <QuestionWithKey position question /> }).collect_view()}
        </ExamPaper>
    }
}

/// A question with its right answer, the misconceptions behind others, and the button that shows the proof.
#[component]
fn QuestionWithKey(position: usize, question: Question) -> impl IntoView {
    let page = use_page();
    let Question { field, right, .. } = &question;

    let boxes = field.boxes().into_iter().enumerate().map(|(index, words)| match field.is_ticked(*right, index) {
        true => view! { <b>"☒ " {words}</b> }.into_any(),
        false => view! { <p>"☐ " {words}</p> }.into_any(),
    });
    let asks_for_index = matches!(field, AnswerField::Index(_));
    let right_index = asks_for_index.then(|| view! { <b>{verbatim(UP_TO)} {right.to_string()}</b> });
    let choices = (boxes.collect_view(), right_index).into_any();

    let mistake = |(wrong, mistakes): &(usize, Vec<Misconception>)| {
        let beliefs: Vec<&str> = mistakes.iter().map(|mistake| mistake.belief()).collect();
        view! { <small>{verbatim(format!("✕ {}: “{}”", field.words(*wrong), beliefs.join(" ")))}</small> }
    };
    let mistakes = question.wrong.iter().map(mistake).collect_view();

    let reason = question.reason.to_string();
    let proof_label = question.proof.words();
    let proved = question.clone();
    let show_proof = move |_| {
        let link = proved.link();
        page.leave_dialog(move || _ = page.dispatch(Task::OpenLink(link)));
    };

    view! {
        <ExamQuestion position question choices>
            <div class="exam-reason">
                <p>{reason}</p>
                {mistakes}
                <button class="small" on:click=show_proof>
                    {t(proof_label)}
                </button>
            </div>
        </ExamQuestion>
    }
}
