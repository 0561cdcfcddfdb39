//! The decisions that only the instructor can make: who is who, which links count, and which attempt is the latest.

use leptos::prelude::*;
use raft_sim_classroom::class_list::{Header, Latest, Results};

use super::grading::Grading;
use super::text as texts;
use crate::dom::fields::Labelled;
use crate::dom::flow::{Anew, When};
use crate::signal::WithSome as _;
use crate::state::page::use_page;
use crate::text::language::{t, verbatim};

/// The fields above the results. A question appears only if the input allows two marks, and then stays.
#[component]
pub fn ChoiceFields() -> impl IntoView {
    let &Grading { columns, answers, results, .. } = use_page().state();
    let is_order_unclear = move || results.with_some(|results| results.is_over() && !results.unclear().is_empty());

    let has_header = move || {
        columns.with(|columns| !columns.header_rows.is_empty()) || answers.with(|it| it.header == Header::IsStudent)
    };

    view! {
        <When holds=has_header>
            <HeaderField />
        </When>
        <Anew view=move || {
            let columns = columns.get();
            view! {
                {(!columns.all.is_empty()).then(|| view! { <JoinField headings=columns.all /> })}
                {(columns.with_links.len() > 1).then(|| view! { <LinksQuestion headings=columns.with_links /> })}
            }
        } />
        <When holds=move || answers.with(|answers| answers.latest.is_some()) || is_order_unclear()>
            <LatestQuestion />
        </When>
    }
}

/// The rows that were taken for the header, which can be a student who wrote words instead of a link.
#[component]
fn HeaderField() -> impl IntoView {
    let &Grading { columns, answers, .. } = use_page().state();
    let is_student = move || answers.with(|answers| answers.header == Header::IsStudent);
    let toggle = move |event| {
        let header = if event_target_checked(&event) { Header::IsStudent } else { Header::NamesColumns };
        answers.update(|answers| answers.header = header);
    };

    view! {
        <label class="header-choice">
            <input type="checkbox" prop:checked=is_student on:change=toggle />
            <span>{move || t(columns.with(|columns| texts::header_as_student(&columns.header_rows)))}</span>
        </label>
    }
}

/// The column whose equal values join rows.
#[component]
fn JoinField(headings: Vec<String>) -> impl IntoView {
    let answers = use_page().state::<Grading>().answers;
    // No heading is empty, so the empty value stands for no column.
    let chosen = answers.with_untracked(|answers| answers.by.clone());
    let option = move |heading: String| {
        let is_chosen = chosen.as_ref() == Some(&heading);
        view! {
            <option value=heading.clone() selected=is_chosen>
                {verbatim(heading.clone())}
            </option>
        }
    };
    let options = headings.into_iter().map(option).collect_view();
    let choose = move |event| {
        let heading = Some(event_target_value(&event)).filter(|heading| !heading.is_empty());
        answers.update(|answers| answers.by = heading);
    };

    view! {
        <Labelled name=texts::ONE_ROW_PER>
            " " <select on:change=choose>
                <option value="">{t(texts::ROW)}</option>
                {options}
            </select>
        </Labelled>
    }
}

/// The columns with links, of which some can be the instructor's.
#[component]
fn LinksQuestion(headings: Vec<String>) -> impl IntoView {
    let answers = use_page().state::<Grading>().answers;
    let checkbox = move |heading: String| {
        let label = verbatim(heading.clone());
        let is_checked = answers.with_untracked(|answers| answers.links.contains(&heading));
        let toggle = move |event| {
            answers.update(|answers| {
                answers.links.retain(|known| *known != heading);
                answers.links.extend(event_target_checked(&event).then(|| heading.clone()));
            });
        };
        view! {
            <label>
                <input type="checkbox" prop:checked=is_checked on:change=toggle />
                <span>{label}</span>
            </label>
        }
    };

    view! {
        <fieldset class="grade-question">
            <legend>{t(texts::LINKS_ARE_IN)}</legend>
            <p>{t(texts::WHICH_LINKS)}</p>
            {headings.into_iter().map(checkbox).collect_view()}
        </fieldset>
    }
}

/// The order of the attempts, with the rows whose points depend on it.
#[component]
fn LatestQuestion() -> impl IntoView {
    let &Grading { answers, results, .. } = use_page().state();
    let unclear_names = |results: &Results| {
        Vec::from_iter(results.unclear().into_iter().map(|row| super::name(results, row))).join("; ")
    };
    let question = move || match &*results.with_some(unclear_names) {
        "" => String::new(),
        names => t(texts::which_attempt(names)),
    };
    let radio = move |(latest, label): (Latest, &'static str)| {
        view! {
            <label>
                <input
                    type="radio"
                    name="latest-attempt"
                    prop:checked=move || answers.with(|answers| answers.latest == Some(latest))
                    on:change=move |_| answers.update(|answers| answers.latest = Some(latest))
                />
                <span>{t(label)}</span>
            </label>
        }
    };

    view! {
        <fieldset class="grade-question">
            <legend>{t(texts::LATEST_IS)}</legend>
            <p>{question}</p>
            {[(Latest::First, texts::FIRST), (Latest::Last, texts::LAST)].map(radio).collect_view()}
        </fieldset>
    }
}
