//! The grid of logs and its settings.

use leptos::prelude::*;
use leptos::web_sys::KeyboardEvent;
use raft_core::Term;
use raft_sim_classroom::possible_logs::MOST_SERVERS;
use raft_sim_scenario::text::Text;

use super::{Grid, text as says};
use crate::dom::events::on_number;
use crate::dom::fields::Labelled;
use crate::dom::flow::Repeat;
use crate::dom::signal::SetIfNew as _;
use crate::dom::{browser, scheduler};
use crate::scene::tint;
use crate::text::language::{t, verbatim};

/// The words for the facts of a server. They are the same in each language.
const FACT_FORMS: [&str; 5] = ["leader", "down", "term 4", "term 4 vote S2", "commit 2"];

/// The name of a server, and the index of an entry in its log.
pub type NamedCell = (String, usize);

/// The grid. One cell is in the tab order, and the arrow keys lead to the others.
#[component]
pub fn LogGrid(
    grid: RwSignal<Grid>,
    /// The cells that contradict each other.
    clashes: Memo<Vec<NamedCell>>,
) -> impl IntoView {
    let key = move |event: KeyboardEvent| {
        if event.ctrl_key() || event.meta_key() || event.alt_key() {
            return;
        }
        let mut new = grid.get_untracked();
        if new.key(&event.key()) {
            event.prevent_default();
            event.stop_propagation();
            change(grid, new);
        }
    };
    let columns = move || grid.with(Grid::columns);
    let head = move |column| view! { <th scope="col">{move || grid.with(|grid| grid.index(column).to_string())}</th> };
    let row = move |row: usize| {
        let cell = move |column: usize| {
            view! {
                <td>
                    <LogCell grid clashes at=(row, column) />
                </td>
            }
        };
        view! {
            <tr>
                <th scope="row">{move || grid.with(|grid| grid.name(row))}</th>
                <Repeat count=columns children=cell />
            </tr>
        }
    };
    view! {
        <div class="scroll">
            <table class="log-grid" role="grid" aria-label=t(says::GRID) on:keydown=key>
                <thead>
                    <tr>
                        <td />
                        <Repeat count=columns children=head />
                    </tr>
                </thead>
                <tbody>
                    <Repeat count=move || grid.with(Grid::servers) children=row />
                </tbody>
            </table>
        </div>
    }
}

/// Replaces the grid, and moves the focus to its selected cell. A new column appears only after this task.
fn change(grid: RwSignal<Grid>, new: Grid) {
    grid.set(new);
    let focus = move || browser::focus(&id(grid.with_untracked(|grid| grid.at)));
    focus();
    scheduler::soon(focus);
}

fn id((row, column): (usize, usize)) -> String {
    format!("log-{}-{}", row + 1, column + 1)
}

/// The button with the term of one entry.
#[component]
fn LogCell(grid: RwSignal<Grid>, clashes: Memo<Vec<NamedCell>>, at: (usize, usize)) -> impl IntoView {
    let term = move || grid.with(|grid| grid.term(at));
    let here = move || grid.with(|grid| (grid.name(at.0), grid.index(at.1)));
    let clashes = move || clashes.with(|cells| cells.contains(&here()));
    let class = move || {
        let tint = term().map_or(0, |term| tint(Term(term)));
        format!(
            "log-cell bg{tint}{}{}",
            if term().is_none() { " none" } else { "" },
            if clashes() { " clash" } else { "" }
        )
    };
    let click = move |_| {
        let mut new = grid.get_untracked();
        new.click(at);
        change(grid, new);
    };
    let focus = move |_| {
        let mut new = grid.get_untracked();
        new.select(at);
        grid.set_if_new(new);
    };
    view! {
        <button
            id=id(at)
            class=class
            tabindex=move || if grid.with(|grid| grid.at == at) { "0" } else { "-1" }
            aria-label=move || t(says::cell(Text::verbatim(here().0), here().1, term()))
            aria-invalid=move || clashes().to_string()
            on:focus=focus
            on:click=click
        >
            {move || term().map(|term| term.to_string()).unwrap_or_default()}
        </button>
    }
}

/// The number of servers, and the switch for empty entries.
#[component]
pub fn LogGridSettings(grid: RwSignal<Grid>) -> impl IntoView {
    let option = move |count: usize| {
        let is_chosen = move || grid.with(Grid::servers) == count;
        view! {
            <option value=count.to_string() selected=is_chosen>
                {count.to_string()}
            </option>
        }
    };
    let resize = move |count| grid.update(|grid| grid.resize(count as usize));
    view! {
        <div class="with">
            <Labelled name=says::SERVERS>
                " " <select on:change=on_number(resize)>{(1..=MOST_SERVERS).map(option).collect_view()}</select>
            </Labelled>
            <label>
                <input
                    type="checkbox"
                    prop:checked=move || grid.with(|grid| grid.no_op)
                    on:change=move |event| grid.update(|grid| grid.no_op = event_target_checked(&event))
                />
                <span>{t(says::NO_OP)}</span>
            </label>
        </div>
    }
}

/// A field for each server, for the things that a question says beside the logs.
#[component]
pub fn ServerFacts(grid: RwSignal<Grid>) -> impl IntoView {
    let has_facts = move || grid.with(|grid| (0..grid.servers()).any(|row| !grid.facts(row).is_empty()));
    // It stays open when the reader deletes the last word.
    let is_open = Memo::new(move |before| has_facts() || before == Some(&true));
    let field = move |row: usize| {
        view! {
            <label>
                <span>{move || grid.with(|grid| grid.name(row))}</span>
                <input
                    spellcheck="false"
                    autocapitalize="off"
                    prop:value=move || grid.with(|grid| grid.facts(row))
                    on:input=move |event| grid.update(|grid| grid.set_facts(row, &event_target_value(&event)))
                />
            </label>
        }
    };
    let form = |form: &'static str| {
        view! {
            " "
            <code>{verbatim(form)}</code>
        }
    };
    view! {
        <details open=move || is_open.get()>
            <summary>{t(says::FACTS)}</summary>
            <p>
                <small>{t(says::ABOUT_FACTS)} {FACT_FORMS.map(form).collect_view()}</small>
            </p>
            <div class="server-facts">
                <Repeat count=move || grid.with(Grid::servers) children=field />
            </div>
        </details>
    }
}
