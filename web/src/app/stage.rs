//! The main part of the page: the picture, with a lesson above it and notes under it.
//!
//! The picture always has at least half of the height. Only the lesson and the notes shrink, and they scroll.

use leptos::prelude::*;
use raft_sim_picture::Arrangement;
use raft_sim_scenario::Protocol;

use crate::dom::element::{El, html};
use crate::dom::signal::Memo;
use crate::learn::{exercise_view, lesson_view, next_step_view, own_cluster_view, quiz_view, rule_course_view};
use crate::rules::{first_difference, violation_card};
use crate::stage::log_tools::LogTools;
use crate::stage::tools::PictureTools;
use crate::stage::view::{Poster, picture_box};
use crate::state::app_state::Page;
use crate::state::layout::Layout;
use crate::state::quiz::Halt;
use crate::state::tasks::Task;
use crate::story::live_region;
use crate::{lenses, why};

/// The picture and all cards that belong to it.
pub fn stage(page: Page) -> El {
    html("main")
        .class("stage")
        .attr("aria-label", "The cluster")
        .slot(move || page.study.get().and_then(|study| own_cluster_view::card(page, study)))
        .slot(move || page.study.get().and_then(|study| rule_course_view::card(page, study)))
        .child(picture_area(page))
        .maybe(
            (!page.embed)
                .then(|| El::of(view! { <PictureTools page ask=why::view::entry_button lenses=lenses::text::LENS /> })),
        )
        .child(notes(page))
        .when(move || is_lesson(page), move || lesson_view::strip(page))
}

/// Returns true if the open scenario is that of a lesson.
fn is_lesson(page: Page) -> bool {
    !page.embed && page.study.get().is_some_and(|study| study.lesson.is_some())
}

/// Returns the picture, with its description for screen readers.
pub fn picture_area(page: Page) -> El {
    // With all tools, the controls of the logs are in the row under the picture.
    let has_log_tools = (page.embed || matches!(page.layout.get_untracked(), Layout::Lesson | Layout::Answer))
        && untrack(|| page.arrangement()) == Arrangement::Rows;
    picture_box(page)
        .maybe(has_log_tools.then(|| El::of(view! { <LogTools page ask=why::view::entry_button /> })))
        .when(move || page.cluster.with(|cluster| cluster.protocol == Protocol::MultiPaxos), move || paxos_sign(page))
        .when(move || !page.playing.get(), move || live_region::described(page))
        .when(move || page.poster.get(), move || El::of(view! { <Poster page /> }))
}

/// Returns the sign that the servers do not run Raft.
#[inline(never)]
fn paxos_sign(page: Page) -> El {
    let compare = html("button").class("small").click(move || _ = page.dispatch(Task::CompareWithPaxos));
    html("div")
        .class("protocol")
        .child(html("b").text(Protocol::MultiPaxos.title()))
        .maybe((!page.embed).then(|| compare.text("Beside Raft …")))
}

/// Returns the cards under the picture: first the switched-off rules, then the card on which the reader acts.
fn notes(page: Page) -> El {
    let still = violation_card::warning(page);
    // Long texts scroll here, also by keyboard.
    let notes = html("div")
        .class("notes")
        .attr("tabindex", "0")
        .slot(violation_card::rules_off(page))
        .slot(first_difference::card(page))
        .when(move || page.lens.with(Option::is_some), move || lenses::view::panel(page));
    // The task comes before the texts of its run.
    let standing = exercise_view::standing(page);
    let notes = notes.slot(move || standing().filter(|_| !is_lesson(page)));
    let notes = if page.embed { notes } else { next(page, notes) };
    notes
        .slot(violation_card::violation(page))
        .when(move || still.with(Option::is_some), move || violation_card::still(page, still))
        .slot(violation_card::unstable(page))
        .slot(violation_card::impossible_start(page))
}

/// Returns the text or question of the scenario while the run waits for the reader, otherwise a suggestion. A lesson has
/// its own strip.
fn next(page: Page, notes: El) -> El {
    // A violation has its own card.
    let waits = Memo::new(move || page.waits.with_some(|halt| *halt != Halt::Violated));
    notes.slot(move || {
        let card = if waits.get() { quiz_view::card } else { next_step_view::line };
        (!is_lesson(page)).then(|| card(page))
    })
}
