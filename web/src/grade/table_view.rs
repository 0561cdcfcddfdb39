//! The table with a row for each student. It shows a large class in parts, because drawing all rows freezes the page.

use leptos::prelude::*;
use raft_sim_classroom::class_list::Results;

use super::grading::{Grading, with_results};
use super::text as texts;
use crate::dom::charts::NamedTable;
use crate::dom::fields::Labelled;
use crate::dom::flow::{Anew, When};
use crate::host;
use crate::state::page::use_page;
use crate::text::language::t;

/// The number of rows in a part.
const SHOWN_ROWS: usize = 50;

/// The id of the field that chooses the part.
const PART_FIELD: &str = "shown-rows";

/// The table of the results. It takes the focus, so that keys can scroll it on a narrow screen.
#[component]
pub fn StudentTable(
    heads: Vec<String>,
    /// Returns the row with an index.
    row: impl Fn(&Results, usize) -> AnyView + Copy + Send + Sync + 'static,
) -> impl IntoView {
    let page = use_page();
    let first_shown = page.state::<Grading>().first_shown;
    let count = with_results(page, |results| Some(results.rows().len())).unwrap_or_default();

    let rows = move || {
        let first = first_shown.get();
        with_results(page, |results| {
            let end = results.rows().len().min(first + SHOWN_ROWS);
            Some(untrack(|| (first..end).map(|index| row(results, index)).collect_view()))
        })
    };
    let show_next = move |_| {
        first_shown.update(|first| *first += SHOWN_ROWS);
        // The focus brings the top of the table into view.
        host::focus(PART_FIELD);
    };
    let has_next = move || first_shown.get() + SHOWN_ROWS < count;
    let part_field = (count > SHOWN_ROWS).then(|| view! { <PartField count /> });

    view! {
        {part_field}
        <div class="wide" tabindex="0">
            <NamedTable name=texts::RESULTS heads>
                <Anew view=rows />
            </NamedTable>
        </div>
        <When holds=has_next>
            <div class="next-rows">
                <button on:click=show_next>{t(texts::NEXT_ROWS)}</button>
            </div>
        </When>
    }
}

/// The choice of the part.
#[component]
fn PartField(count: usize) -> impl IntoView {
    let first_shown = use_page().state::<Grading>().first_shown;
    // A class can have 200 parts, so the options follow no signal.
    let at_start = first_shown.get_untracked();
    let option = move |first: usize| {
        let rows = format!("{}–{}", first + 1, count.min(first + SHOWN_ROWS));
        view! {
            <option value=first.to_string() selected=first == at_start>
                {rows}
            </option>
        }
    };
    let choose = move |event| first_shown.set(event_target_value(&event).parse().unwrap_or_default());

    view! {
        <Labelled name=texts::SHOWN_ROWS class="shown-rows">
            " "
            <select id=PART_FIELD prop:value=move || first_shown.get().to_string() on:change=choose>
                {(0..count).step_by(SHOWN_ROWS).map(option).collect_view()}
            </select>
        </Labelled>
    }
}
