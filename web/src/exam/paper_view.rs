//! The questions as a student's sheet and the key both show them. They are English in each language.

use leptos::prelude::*;
use raft_core::Term;
use raft_sim_classroom::possible_logs::exam::{AnswerField, Question, ShownLog};

use crate::text::language::verbatim;

/// The words before the field for an index.
pub const UP_TO: &str = "Up to index ";

/// The element around all questions, with their assumptions.
#[component]
pub fn ExamPaper(rules: &'static str, children: Children) -> impl IntoView {
    view! {
        <div class="exam" lang="en" dir="ltr">
            <small>{verbatim(rules)}</small>
            {children()}
        </div>
    }
}

/// A question with its logs and answers. Its children appear below them.
#[component]
pub fn ExamQuestion(
    position: usize,
    question: Question,
    choices: AnyView,
    #[prop(optional)] children: Option<Children>,
) -> impl IntoView {
    let number = format!("{}. ", position + 1);
    let class = if matches!(question.field, AnswerField::OneOf(_)) { "exam-choices" } else { "exam-choices short" };
    let rows = question.rows();
    let columns = question.columns();

    view! {
        <fieldset>
            <legend>
                <b>{number}</b>
                {question.text.to_string()}
            </legend>
            <div class="with">
                {(!rows.is_empty()).then(|| view! { <ExamLogs rows columns /> })} <div class=class>{choices}</div>
            </div>
            {children.map(|children| children())}
        </fieldset>
    }
}

/// Returns the number of a term's colour, from 1, or 0 for term 0.
fn tint(term: Term) -> u64 {
    /// A released question must look the same on each sheet, so this number stays.
    const COLOURS: u64 = 6;
    term.0.checked_sub(1).map_or(0, |index| index % COLOURS + 1)
}

/// The logs of a question, and what it says about each server.
#[component]
fn ExamLogs(rows: Vec<ShownLog>, columns: usize) -> impl IntoView {
    let index = |index: usize| view! { <th scope="col">{index.to_string()}</th> };
    let cell = |term: &Term| view! { <td class=format!("bg{}", tint(*term))>{term.to_string()}</td> };
    let row = |ShownLog { name, terms, facts, .. }: ShownLog| {
        // The facts span the indexes that this log lacks, and one more column, so that the longest log has room too.
        let remaining_columns = (columns + 1 - terms.len()).to_string();
        let facts_cell = (!facts.is_empty()).then(|| {
            view! {
                <td class="exam-facts" colspan=remaining_columns>
                    {facts}
                </td>
            }
        });
        view! {
            <tr>
                <th scope="row">{name}</th>
                {terms.iter().map(cell).collect_view()}
                {facts_cell}
            </tr>
        }
    };

    view! {
        <table>
            <tr>
                <th scope="col">{verbatim("index")}</th>
                {(1..=columns).map(index).collect_view()}
            </tr>
            {rows.into_iter().map(row).collect_view()}
        </table>
    }
}
