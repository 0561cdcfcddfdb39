//! The questions as a student's sheet and the key both show them. They are English in each language.

use leptos::prelude::*;
use raft_core::Term;
use raft_sim_classroom::possible_logs::ServerLog;
use raft_sim_classroom::possible_logs::exam::{Choice, Question, RULES, letter};

use crate::scene::tint;
use crate::text::language::verbatim;

/// The element around all questions, with their assumptions.
#[component]
pub fn ExamPaper(children: Children) -> impl IntoView {
    view! {
        <div class="exam" lang="en" dir="ltr">
            <small>{verbatim(RULES)}</small>
            {children()}
        </div>
    }
}

/// A question with its logs and answers. Its children stand below them.
#[component]
pub fn ExamQuestion(
    place: usize,
    question: Question,
    choices: AnyView,
    #[prop(optional)] children: Option<Children>,
) -> impl IntoView {
    let number = format!("{}. ", place + 1);
    let index = |index: usize| view! { <th scope="col">{index.to_string()}</th> };
    let cell = |term: &Term| view! { <td class=format!("bg{}", tint(*term))>{term.to_string()}</td> };
    let row = |row: &ServerLog| {
        view! {
            <tr>
                <th scope="row">{row.server.to_string()}</th>
                {row.log.iter().map(cell).collect_view()}
            </tr>
        }
    };
    view! {
        <fieldset>
            <legend>
                <b>{number}</b>
                {question.text.to_string()}
            </legend>
            <div class="with">
                <table>
                    <tr>
                        <th scope="col">{verbatim("index")}</th>
                        {(1..=question.columns()).map(index).collect_view()}
                    </tr>
                    {question.logs.servers.iter().map(row).collect_view()}
                </table>
                <div class="exam-choices">{choices}</div>
            </div>
            {children.map(|children| children())}
        </fieldset>
    }
}

/// Returns an answer with its letter.
pub fn lettered(place: usize, choice: &Choice) -> String {
    format!("{}. {}", letter(place), choice.text)
}
