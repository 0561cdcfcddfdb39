//! The card with the first difference that a change of the rules makes.

use leptos::prelude::*;

use super::first_difference::{Change, LastChange, SeekTarget, seek};
use super::text as texts;
use crate::dom::flow::Anew;
use crate::state::page::tasks::Task;
use crate::state::page::use_page;
use crate::text::language::t;

/// The card with the first difference, with buttons that go there and that show both runs.
#[component]
pub fn FirstDifferenceCard() -> impl IntoView {
    let page = use_page();
    let LastChange(change) = page.state();

    let seek_button = move |target: SeekTarget| {
        view! { <button on:click=move |_| seek(page, target)>{t(texts::GO_TO_DIFFERENCE)}</button> }
    };
    let compare_button = move |branch: usize| {
        let compare = move |_| _ = page.dispatch(Task::CompareBranch(branch));
        view! { <button on:click=compare>{t(texts::COMPARE_RUNS)}</button> }
    };

    let card = move || {
        let Change { description, first_difference, before, after } = change.get()?;

        // The numbers of the event and of the branch hold only for this run and for this list of branches.
        page.version.track();
        page.branches.track();
        if !page.scenario().eq_without_labels(&after) {
            return None;
        }
        let branch = page
            .read(|playback| playback.branches().iter().position(|branch| branch.scenario.eq_without_labels(&before)));

        Some(view! {
            <div class="run-warning" role="note">
                <span>{t(description)}</span>
                <div class="why-row">{first_difference.map(seek_button)} {branch.map(compare_button)}</div>
            </div>
        })
    };

    view! { <Anew view=card /> }
}
