//! The choice of two texts in the results of a class, and these texts beside each other.

use leptos::prelude::*;

use super::beside::{Pair, beside};
use super::grading::with_results;
use super::text as texts;
use crate::dom::flow::When;
use crate::host::{self, scheduler};
use crate::state::page::{Page, use_page};
use crate::state::toggle;
use crate::text::language::t;

/// The chosen rows, and whether the page shows their texts.
#[derive(Clone, Copy, Default)]
pub struct ChosenRows {
    /// At most two rows, in the order of selection.
    rows: RwSignal<Vec<usize>>,
    open: RwSignal<bool>,
}

impl ChosenRows {
    /// Returns true if the texts replace the table.
    pub fn is_open(self) -> bool {
        self.open.get()
    }

    fn close(self) {
        self.open.set(false);
        // The focus brings the row back into view.
        if let Some(row) = self.rows.with_untracked(|rows| rows.last().copied()) {
            scheduler::soon(move || host::focus(&button_id(row)));
        }
    }
}

fn button_id(row: usize) -> String {
    format!("compare-{row}")
}

/// The button that selects a row. A third row replaces the first one.
#[component]
pub fn CompareButton(chosen: ChosenRows, row: usize, student: String) -> impl IntoView {
    let change = move |_| {
        chosen.rows.update(|rows| {
            toggle(rows, row);
            rows.drain(..rows.len().saturating_sub(2));
        })
    };

    view! {
        <button
            class="small"
            id=button_id(row)
            aria-label=t(texts::choose(&student))
            aria-pressed=move || chosen.rows.with(|rows| rows.contains(&row)).to_string()
            on:click=change
        >
            "⇆"
        </button>
    }
}

/// The bar with the chosen names, and the texts when they are open.
#[component]
pub fn ChosenTexts(chosen: ChosenRows) -> impl IntoView {
    let page = use_page();
    let names = move || {
        chosen.rows.with(|rows| rows.iter().map(|row| student_name(page, *row)).collect::<Vec<_>>().join(" · "))
    };
    let label = move || t(if chosen.rows.with(|rows| rows.len() == 2) { texts::BOTH } else { texts::WITH_EXERCISE });
    let has_choice = move || !chosen.is_open() && chosen.rows.with(|rows| !rows.is_empty());

    view! {
        <div class="beside">
            <When holds=has_choice>
                <div class="chosen-texts">
                    <b role="status">{names}</b>
                    <button class="primary" on:click=move |_| chosen.open.set(true)>
                        {label}
                    </button>
                </div>
            </When>
            <When holds=move || chosen.is_open()>
                <TextsSideBySide chosen />
            </When>
        </div>
    }
}

fn student_name(page: Page, row: usize) -> String {
    with_results(page, |results| Some(super::name(results, row))).unwrap_or_default()
}

/// The table of both texts. With only one chosen row, the other text is the exercise.
#[component]
fn TextsSideBySide(chosen: ChosenRows) -> impl IntoView {
    let page = use_page();
    // The row of each column's student, or `None` for the exercise.
    let mut columns: Vec<Option<usize>> = chosen.rows.get_untracked().into_iter().map(Some).collect();
    if columns.len() < 2 {
        columns.insert(0, None);
    }

    let [first, second] = [0, 1]
        .map(|side| with_results(page, |results| Some(super::text_of(results, columns[side]))).unwrap_or_default());
    let pairs = beside(&first, &second);
    let different_count = pairs.iter().filter(|[left, right]| left != right).count();

    let head = |row: Option<usize>| {
        view! { <th scope="col">{row.map_or_else(|| t(texts::THE_EXERCISE), |row| student_name(page, row))}</th> }
    };
    let line = |pair: Pair| view! { <LinePair lines=pair.map(|line| line.map(String::from)) /> };

    view! {
        <div>
            <button id="back-to-results" on:click=move |_| chosen.close()>
                {t(texts::BACK)}
            </button>
            <p role="status">{t(texts::different(different_count))}</p>
            <div class="texts">
                <table>
                    <thead>
                        <tr>
                            <th scope="col">
                                <span class="unseen">{t(texts::DIFFERS)}</span>
                            </th>
                            {columns.into_iter().map(head).collect_view()}
                        </tr>
                    </thead>
                    <tbody>{pairs.into_iter().map(line).collect_view()}</tbody>
                </table>
            </div>
        </div>
    }
}

/// The row of a pair of lines. A different row has a sign.
#[component]
fn LinePair(lines: [Option<String>; 2]) -> impl IntoView {
    let is_different = lines[0] != lines[1];
    let cell = |line: Option<String>| {
        let class = line.is_none().then_some("lacks");
        view! { <td class=class>{line}</td> }
    };

    view! {
        <tr class=is_different.then_some("changed")>
            <td>{is_different.then_some("≠")}</td>
            {lines.map(cell).collect_view()}
        </tr>
    }
}
