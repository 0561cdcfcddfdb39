//! The results of an exam: the points of each student, and the misconceptions of the class.

use leptos::prelude::*;
use raft_sim_classroom::class_list::{Assignment, Count, Results};
use raft_sim_classroom::exam_files;

use super::grading::with_results;
use super::results_view::{SaveResults, input_cells, input_heads};
use super::table_view::StudentTable;
use super::text as texts;
use crate::components::link_notice::LinkNotice;
use crate::dom::charts::NamedTable;
use crate::dom::copy_and_save::save_file;
use crate::state::page::use_page;
use crate::state::sharing::link_base;
use crate::text::language::t;

/// Both tables; nothing unless the class has an exam.
#[component]
pub fn ExamResults() -> impl IntoView {
    with_results(use_page(), |results| {
        let Assignment::Exam(_) = results.assignment() else { return None };
        let misconceptions = results.misconceptions().into_iter().map(misconception_row);
        let heads = [texts::EXAM_COLUMNS.map(String::from).into(), input_heads(results)].concat();

        Some(view! {
            <div class="compare">
                <FilledTable
                    name=texts::MISCONCEPTIONS
                    heads=texts::COUNTS.map(String::from).into()
                    rows=misconceptions.collect()
                />
                <div>
                    <StudentTable heads row=student_row />
                </div>
                <SaveResults />
                // Each report links to the proofs of its answers.
                <LinkNotice />
            </div>
        })
    })
}

fn misconception_row(Count { misconception, students, chosen, offered }: Count) -> AnyView {
    view! {
        <tr>
            <th scope="row">{misconception.name()}</th>
            {[students, chosen, offered].map(|count| view! { <td>{count.to_string()}</td> }).collect_view()}
            <td class="reason">{misconception.belief()}</td>
        </tr>
    }
    .into_any()
}

fn student_row(results: &Results, index: usize) -> AnyView {
    let row = &results.rows()[index];
    let name = super::name(results, index);
    let result = match &row.marks {
        Some(marks) => marks.points.to_string(),
        None if super::has_other_exam(row) => t(texts::OF_OTHER_EXAM),
        None => t(texts::result(row.word())),
    };

    let report_button = row.marks.clone().map(|marks| {
        let student = name.clone();
        let save = move |_| {
            let report = exam_files::report_page(&marks, &student, &link_base::get());
            save_file(&format!("report-{}.html", index + 1), &report);
        };
        view! {
            <button class="small" aria-label=t(texts::report(&name)) on:click=save>
                {t(texts::REPORT)}
            </button>
        }
    });

    view! {
        <tr>
            <th scope="row">{name}</th>
            <td class="result">{result}</td>
            <td class="reason">{row.reason().to_string()}</td>
            <td class="same">{results.same_run(index).join(", ")}</td>
            <td>{report_button}</td>
            {input_cells(results, row)}
        </tr>
    }
    .into_any()
}

/// A table, if it has rows. It takes the focus, so that keys can scroll it on a narrow screen.
#[component]
fn FilledTable(name: &'static str, heads: Vec<String>, rows: Vec<AnyView>) -> impl IntoView {
    (!rows.is_empty()).then(|| {
        view! {
            <div class="wide" tabindex="0">
                <NamedTable name heads>
                    {rows}
                </NamedTable>
            </div>
        }
    })
}
