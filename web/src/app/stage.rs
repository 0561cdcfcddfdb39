//! The main part of the page: the ring, with a lesson above it and notes under it.
//!
//! The ring always has at least half of the height. Only the lesson and the notes shrink, and they scroll.

use raft_sim_scenario::Protocol;

use crate::dom::element::{El, html};
use crate::dom::signal::Memo;
use crate::dom::widgets::text_button;
use crate::learn::{exercise_view, lesson_view, next_step_view, own_cluster_view, quiz_view, rule_course_view};
use crate::rules::{first_difference, violation_card};
use crate::state::app_state::Page;
use crate::state::embed_options::Part;
use crate::state::keymap::Command;
use crate::state::quiz::Halt;
use crate::state::tasks::Task;
use crate::story::live_region;
use crate::{lenses, ring};

/// The ring and all cards that belong to it.
pub fn stage(page: Page) -> El {
    html("main")
        .class("stage")
        .attr("aria-label", "The cluster")
        .slot(move || page.study.get().and_then(|study| own_cluster_view::card(page, study)))
        .slot(move || page.study.get().and_then(|study| rule_course_view::card(page, study)))
        .child(ring_area(page))
        .child(signs(page))
        .child(notes(page))
        .when(move || is_lesson(page), move || lesson_view::strip(page))
}

/// Returns true if the open scenario is that of a lesson.
fn is_lesson(page: Page) -> bool {
    !page.embed && page.study.get().is_some_and(|study| study.lesson.is_some())
}

/// Returns the ring, with its description for screen readers.
pub fn ring_area(page: Page) -> El {
    ring::view::ring_box(page)
        .when(move || page.cluster.with(|cluster| cluster.protocol == Protocol::MultiPaxos), move || paxos_sign(page))
        .when(move || !page.playing.get(), move || live_region::described(page))
        .when(move || page.poster.get(), move || ring::view::poster(page))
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

/// Returns the legend of the ring, and the button for the lenses.
fn signs(page: Page) -> El {
    html("div")
        .class("signs-row")
        .maybe(page.figure.shows(Part::Legend).then(|| ring::view::legend(page)))
        .maybe((!page.embed).then(|| lens_button(page)))
}

fn lens_button(page: Page) -> El {
    text_button(lenses::text::LENS, move || _ = page.command(Command::Lens))
        .class("small")
        .truth("aria-pressed", move || page.lens.with(Option::is_some))
}

/// Returns the cards under the ring: first the switched-off rules, then the card on which the reader acts.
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
