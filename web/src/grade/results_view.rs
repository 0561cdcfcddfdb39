//! The results of an exercise, and the parts that the results of an exam share with them.

use leptos::prelude::*;
use raft_sim_classroom::class_list::{Assignment, Results, Row, Solution};
use raft_sim_engine::share_link::{View, find_link};
use raft_sim_explain::export;
use raft_sim_scenario::characters::shown;

use super::beside_view::{ChosenRows, ChosenTexts, CompareButton};
use super::grading::with_results;
use super::slices::in_slices;
use super::table_view::StudentTable;
use super::text as texts;
use crate::dom::copy_and_save::{download, file_url, save_file};
use crate::state::page::tasks::Task;
use crate::state::page::{Page, use_page};
use crate::text::language::t;

/// The most events of a run with a report.
const MAX_EVENTS: usize = 300_000;

/// The table of the students, and the comparison of their texts; nothing unless the class has an exercise.
#[component]
pub fn ExerciseResults() -> impl IntoView {
    let heads = with_results(use_page(), |results| {
        let Assignment::Exercise(_) = results.assignment() else { return None };

        let mut heads: Vec<String> = texts::COLUMNS.map(String::from).into();
        heads.extend_from_slice(results.questions());
        heads.extend(results.has_explanations().then(|| texts::EXPLANATIONS.into()));
        heads.extend([texts::COMPARE.into(), texts::RUN.into()]);
        heads.extend(input_heads(results));
        Some(heads)
    })?;
    let chosen = ChosenRows::default();
    let row = move |_: &Results, row: usize| view! { <StudentRow chosen row /> }.into_any();

    Some(view! {
        <div>
            <div hidden=move || chosen.is_open()>
                <StudentTable heads row />
                <SaveResults />
            </div>
            <ChosenTexts chosen />
        </div>
    })
}

/// Returns the headings of the columns that follow the results: the joined rows, and the columns of the input.
pub fn input_heads(results: &Results) -> Vec<String> {
    let joined = results.choices().by.map(|_| texts::JOINED.into());
    let headings = results.repeated_columns().into_iter().map(|column| results.list().headings()[column].clone());
    joined.into_iter().chain(headings).collect()
}

/// Returns the cells of a row in these columns. A cell with a link is shortened: the saved table has all of it.
pub fn input_cells(results: &Results, row: &Row) -> AnyView {
    let joined = results.choices().by.map(|_| Vec::from_iter(row.joined.iter().map(usize::to_string)).join(", "));
    let cells = results.repeated_columns().into_iter().map(|column| {
        let text = results.cell(row, column);
        if find_link(text).is_some() { shown(text) } else { text.into() }
    });
    let cell = |text: String| {
        view! {
            <td class="input">
                <div>{text}</div>
            </td>
        }
    };
    joined.into_iter().chain(cells).map(cell).collect_view().into_any()
}

/// The button that saves the results as a table.
#[component]
pub fn SaveResults() -> impl IntoView {
    let page = use_page();
    let owner = Owner::current().unwrap_or_default();
    let save = move |_| {
        let Some(table) = with_results(page, |results| Some(results.csv())) else { return };
        let owner = owner.clone();
        leptos::task::spawn_local(async move {
            let table = in_slices(table).await;
            download("results.csv", &owner.with(|| file_url(&table)));
        });
    };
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
    with_results(page, |results| {
        let result = results.rows().get(row)?;
        let name = super::name(results, row);
        let has_solution = result.solution.is_some();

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
                {input_cells(results, result)}
            </tr>
        })
    })
}

/// Saves a web page with the explanations of a student, and with pictures of the marked moments.
fn save_report(page: Page, row: usize) {
    let run = with_results(page, |results| super::run(results, row));
    if let Some(run) = run {
        save_file(
            &format!("report-{}.html", row + 1),
            &export::report(&run.into(), export::Until::End, MAX_EVENTS, "en", String::from),
        );
    }
}

/// Opens the solution of a student. The results are there again when the dialog opens.
fn open_solution(page: Page, row: usize) {
    let solution = with_results(page, |results| super::solution(results, row).cloned());
    page.leave_dialog(move || {
        match solution {
            Some(Solution::Link(link)) => page.dispatch(Task::OpenLink(link)),
            Some(Solution::Text(text)) => page.dispatch(Task::OpenText(text, View::default())),
            None => false,
        };
    });
}
