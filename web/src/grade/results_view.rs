//! The results of an exercise, and the parts that the results of an exam share with them.

use leptos::prelude::*;
use raft_sim_classroom::class_list::{Results, Row, Solution};
use raft_sim_engine::share_link::View;
use raft_sim_explain::export;

use super::beside_view::{ChosenRows, ChosenTexts, CompareButton};
use super::view::with_class;
use super::{Assignment, text as texts};
use crate::dom::charts::NamedTable;
use crate::dom::copy_and_save::save_file;
use crate::state::app_state::{Page, use_page};
use crate::state::tasks::Task;
use crate::text::language::t;

/// The most events of a run with a report.
const MAX_EVENTS: usize = 300_000;

/// The table of the students, and the comparison of their texts; nothing unless the class has an exercise.
#[component]
pub fn ExerciseResults() -> impl IntoView {
    let (heads, count) = with_class(use_page(), |class| {
        let Assignment::Exercise(_) = class.assignment else { return None };
        let results = &class.results;

        let mut heads: Vec<String> = texts::COLUMNS.map(String::from).into();
        heads.extend_from_slice(results.questions());
        heads.extend(results.has_explanations().then(|| texts::EXPLANATIONS.into()));
        heads.extend([texts::COMPARE.into(), texts::RUN.into()]);
        heads.extend(identity_heads(results));
        Some((heads, results.rows().len()))
    })?;
    let chosen = ChosenRows::default();

    Some(view! {
        <div>
            <div hidden=move || chosen.is_open()>
                <div class="wide">
                    <div>
                        <NamedTable name=texts::RESULTS heads>
                            {(0..count).map(|row| view! { <StudentRow chosen row /> }).collect_view()}
                        </NamedTable>
                    </div>
                </div>
                <SaveResults />
            </div>
            <ChosenTexts chosen />
        </div>
    })
}

/// The doubtful decisions about the class list, such as rows that count as one student.
#[component]
pub fn ListNotes() -> impl IntoView {
    let notes = with_class(use_page(), |class| Some(class.notes())).unwrap_or_default();
    notes.into_iter().map(|note| view! { <p role="note">{t(note)}</p> }).collect_view()
}

/// Returns the headings of the columns that identify a student.
pub fn identity_heads(results: &Results) -> Vec<String> {
    results.identity_columns(texts::STUDENT_NUMBER, texts::EMAIL).into_iter().map(String::from).collect()
}

/// Returns a student's cells in these columns.
pub fn identity_cells(results: &Results, row: &Row) -> AnyView {
    let values = results.identity_columns(&row.identity().number, &row.identity().email);
    values.into_iter().map(|value| view! { <td>{value.to_string()}</td> }).collect_view().into_any()
}

/// The button that saves the results as a table.
#[component]
pub fn SaveResults() -> impl IntoView {
    let page = use_page();
    let save =
        move |_| save_file("results.csv", &with_class(page, |class| Some(class.results.csv())).unwrap_or_default());
    view! {
        <div class="row">
            <button class="small" on:click=save>
                {t(texts::SAVE)}
            </button>
        </div>
    }
}

/// The row of a student. Its cells must be in the order of the headings in [`ExerciseResults`].
#[component]
fn StudentRow(chosen: ChosenRows, row: usize) -> impl IntoView {
    let page = use_page();
    with_class(page, |class| {
        let results = &class.results;
        let result = results.rows().get(row)?;
        let name = class.name(row);
        let has_solution = class.solution(row).is_some();

        let answers = &result.written.answers;
        let explanations = &result.written.explanations;
        let written_cell = |text: String| view! { <td class="written">{text}</td> };
        let answer_cell = |index: usize| written_cell(answers.get(index).cloned().unwrap_or_default());

        let same_run = results.same_run(row);
        let same_run = if same_run.is_empty() { String::new() } else { format!("= {}", same_run.join(", ")) };

        let open_button = has_solution.then(|| {
            view! {
                <button class="small" aria-label=t(texts::show(&name)) on:click=move |_| open_solution(page, row)>
                    {t(texts::SHOW)}
                </button>
            }
        });
        let report_button = (!explanations.is_empty()).then(|| {
            view! {
                <button class="small" aria-label=t(texts::report(&name)) on:click=move |_| save_report(page, row)>
                    {t(texts::REPORT)}
                </button>
            }
        });

        Some(view! {
            <tr>
                <th scope="row">{name.clone()}</th>
                <td class="result">{t(texts::result(result.word()))}</td>
                <td class="reason">{result.reason().to_string()}</td>
                <td class="same">{same_run}</td>
                {(0..results.questions().len()).map(answer_cell).collect_view()}
                {results.has_explanations().then(|| written_cell(explanations.join("\n")))}
                <td>{has_solution.then(|| view! { <CompareButton chosen row student=name.clone() /> })}</td>
                <td class="opens">{open_button} {report_button}</td>
                {identity_cells(results, result)}
            </tr>
        })
    })
}

/// Saves a web page with the explanations of a student, and with pictures of the marked moments.
fn save_report(page: Page, row: usize) {
    let run = with_class(page, |class| class.run(row));
    if let Some(run) = run {
        save_file(
            &format!("report-{}.html", row + 1),
            &export::report(&run, export::Until::End, MAX_EVENTS, "en", String::from),
        );
    }
}

/// Opens the solution of a student. The results are there again when the dialog opens.
fn open_solution(page: Page, row: usize) {
    let solution = with_class(page, |class| class.solution(row).cloned());
    page.leave_dialog(move || {
        match solution {
            Some(Solution::Link(link)) => page.dispatch(Task::OpenLink(link)),
            Some(Solution::Text(text)) => page.dispatch(Task::OpenText(text, View::default())),
            None => false,
        };
    });
}
