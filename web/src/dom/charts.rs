//! Tables and small charts that several features use.

use leptos::prelude::*;
use raft_sim_scenario::text::Text;

use super::flow::Repeat;
use crate::text::language::t;

/// A heading and its table, whose rows are the children. `heads` are the names of the columns; a corner has none.
#[component]
pub fn NamedTable(name: &'static str, heads: Vec<String>, children: Children) -> impl IntoView {
    let head = |name: String| {
        if name.is_empty() {
            view! { <td /> }.into_any()
        } else {
            view! { <th scope="col">{t(Text::from(name))}</th> }.into_any()
        }
    };

    view! {
        <h3>{t(name)}</h3>
        <table class="grid-table" aria-label=t(name)>
            <thead>
                <tr>{heads.into_iter().map(head).collect_view()}</tr>
            </thead>
            <tbody>{children()}</tbody>
        </table>
    }
}

/// A [`NamedTable`] that follows signals. The number of its rows can change, and its children are the row at a
/// position.
#[component]
pub fn GridTable<V: IntoView + 'static>(
    name: &'static str,
    #[prop(into)] heads: Vec<&'static str>,
    rows: impl Fn() -> usize + Send + Sync + 'static,
    children: impl Fn(usize) -> V + Send + 'static,
) -> impl IntoView {
    let heads = heads.into_iter().map(String::from).collect();
    view! {
        <div>
            <NamedTable name heads>
                <Repeat count=rows children=children />
            </NamedTable>
        </div>
    }
}

/// The bars of a histogram, which are buttons, and its axis. The functions about a bar get its index.
#[component]
pub fn Histogram(
    bars: usize,
    /// Returns the name of all bars for screen readers.
    label: impl Fn() -> Text + Send + 'static,
    /// Returns the height of a bar.
    runs: impl Fn(usize) -> usize + Copy + Send + Sync + 'static,
    /// Returns its description.
    name: impl Fn(usize) -> Text + Copy + Send + Sync + 'static,
    /// Returns its start on the axis.
    from: impl Fn(usize) -> String + Copy + Send + Sync + 'static,
    /// Runs when it is pressed.
    open: impl Fn(usize) + Copy + 'static,
) -> impl IntoView {
    let max_runs = Memo::new(move |_| (0..bars).map(runs).fold(1, usize::max));

    let bar = move |index: usize| {
        let name = move || t(name(index));
        let height = move || format!("{}%", (runs(index) * 100).div_ceil(max_runs.get()));
        view! {
            <button
                aria-label=name
                title=name
                disabled=move || runs(index) == 0
                style=("--high", height)
                on:click=move |_| open(index)
            >
                <span aria-hidden="true" />
            </button>
        }
    };
    let axis_label = move |index: usize| view! { <span>{move || from(index)}</span> };

    view! {
        <div class="runs" role="group" aria-label=move || t(label())>
            {(0..bars).map(bar).collect_view()}
        </div>
        <div class="ends" aria-hidden="true">
            {[0, bars / 2, bars - 1].map(axis_label).collect_view()}
        </div>
    }
}
