//! The results of homework: a row for each student, and a column for each level.

use std::sync::Arc;

use leptos::prelude::*;
use raft_library::levels;
use raft_sim_classroom::class_list::{Assignment, LevelMark, Results};
use raft_sim_classroom::game::Move;
use raft_sim_classroom::level::Level;
use raft_sim_engine::share_link::route::{Place, Route};
use raft_sim_scenario::text::Text;

use super::grading::with_results;
use super::results_view::{SaveResults, input_cells, input_heads};
use super::table_view::StudentTable;
use super::text as texts;
use crate::state::page::use_page;
use crate::text::language::t;

/// The table; nothing if the class has no levels.
#[component]
pub fn HomeworkResults() -> impl IntoView {
    with_results(use_page(), |results| {
        let Assignment::Levels(_) = results.assignment() else { return None };

        let [student, result, reason, _same_run] = texts::COLUMNS;
        let mut heads: Vec<String> = [student, result, reason].map(String::from).into();
        heads.extend(results.levels());
        heads.extend(input_heads(results));

        Some(view! {
            <div>
                <StudentTable heads row=student_row />
            </div>
            <SaveResults />
        })
    })
}

fn student_row(results: &Results, index: usize) -> AnyView {
    let Assignment::Levels(homework) = results.assignment() else { return ().into_any() };
    let row = &results.rows()[index];
    let student = super::name(results, index);

    let cell = |(column, (heading, level)): (usize, &(String, Arc<Level>))| {
        let mark = row.levels.get(column).cloned();
        let name = texts::show_level(&student, heading);
        let level_number = levels::number(level.name());
        view! { <LevelCell mark level_number name /> }
    };
    let cells = homework.levels().iter().enumerate().map(cell).collect_view();

    view! {
        <tr>
            <th scope="row">{student}</th>
            <td class="result">{t(texts::result(row.word()))}</td>
            <td class="reason">{row.reason().to_string()}</td>
            {cells}
            {input_cells(results, row)}
        </tr>
    }
    .into_any()
}

/// The mark of a level. The number of moves opens the win in a shipped level, which has a number.
#[component]
fn LevelCell(mark: Option<LevelMark>, level_number: Option<usize>, name: Text) -> impl IntoView {
    let page = use_page();
    let content = match (mark, level_number) {
        (Some(LevelMark::Won(moves)), Some(level_number)) => {
            let route = Route { moves: Some(Move::write_all(&moves)), ..Place::Level(level_number.to_string()).into() };
            let open = move |_| {
                let route = route.clone();
                page.leave_dialog(move || _ = page.go(route));
            };
            view! {
                <button class="small" title=t(name) on:click=open>
                    {format!("✓ {}", moves.len())}
                </button>
            }
            .into_any()
        }
        (Some(LevelMark::Won(moves)), None) => format!("✓ {}", moves.len()).into_any(),
        (Some(LevelMark::NotWon(_)), _) => "✕".into_any(),
        _ => "–".into_any(),
    };

    view! { <td>{content}</td> }
}
