//! The preview of an exam: each question with its key.

use leptos::prelude::*;
use raft_sim_classroom::possible_logs::exam::{AnswerField, AnswerSheet, Misconception, SheetQuestion};

use super::paper_view::{ExamPaper, ExamQuestion, UP_TO};
use crate::state::app_state::use_page;
use crate::state::tasks::Task;
use crate::text::language::{t, verbatim};

/// The questions of a sheet with their right answers.
#[component]
pub fn ExamKey(sheet: AnswerSheet) -> impl IntoView {
    let questions = sheet.questions().into_iter().enumerate();
    view! {
        <ExamPaper rules=sheet
            .rules()>
            {questions.map(|(place, question)| view! { <QuestionWithKey place question /> }).collect_view()}
        </ExamPaper>
    }
}

/// A question with its right answer, the misconceptions behind others, and the button that shows the proof.
#[component]
fn QuestionWithKey(place: usize, question: SheetQuestion) -> impl IntoView {
    let page = use_page();
    let SheetQuestion { field, right, .. } = &question;
    let boxes = field.boxes().into_iter().enumerate().map(|(place, words)| match field.is_ticked(*right, place) {
        true => view! { <b>"☒ " {words}</b> }.into_any(),
        false => view! { <p>"☐ " {words}</p> }.into_any(),
    });
    let index = matches!(field, AnswerField::Index(_)).then(|| view! { <b>{verbatim(UP_TO)} {right.to_string()}</b> });
    let choices = (boxes.collect_view(), index).into_any();
    let mistake = |(wrong, mistakes): &(usize, Vec<Misconception>)| {
        let beliefs: Vec<&str> = mistakes.iter().map(|mistake| mistake.belief()).collect();
        view! { <small>{verbatim(format!("✕ {}: “{}”", field.words(*wrong), beliefs.join(" ")))}</small> }
    };
    let mistakes = question.wrong.iter().map(mistake).collect_view();
    let (reason, words, proved) = (question.reason.to_string(), question.proof.words(), question.clone());
    let prove = move |_| {
        let link = proved.link();
        page.leave_dialog(move || {
            // The calm start has no logs.
            page.dispatch(Task::OpenLink(link));
        });
    };
    view! {
        <ExamQuestion place question choices>
            <div class="exam-reason">
                <p>{reason}</p>
                {mistakes}
                <button class="small" on:click=prove>
                    {t(words)}
                </button>
            </div>
        </ExamQuestion>
    }
}
