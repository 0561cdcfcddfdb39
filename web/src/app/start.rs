//! The calm start: what Raft is for, the picture with one sentence and one deed, and the ways on.
//!
//! The time line appears after the reader's first action. Its room is kept free, so the picture does not move.

use leptos::prelude::*;

use super::stage::picture_area;
use super::text as says;
use crate::dom::element::{El, html};
use crate::learn::library::Door;
use crate::learn::next_step_view::{self, DeedButton, Sentence};
use crate::learn::{course_view, library_view};
use crate::state::app_state::Page;
use crate::state::layout::Layout;
use crate::text::language::Say;
use crate::timeline::{scrubber, transport};

/// Adds the parts of the calm start below the header.
pub fn start(page: Page, app: El) -> El {
    app.child(El::of(view! { <Purpose /> }))
        .child(El::of(view! { <Demonstration page /> }))
        .child(El::of(view! { <WaysOn page /> }))
}

/// The purpose of Raft.
#[component]
fn Purpose() -> impl IntoView {
    view! {
        <section class="purpose" aria-labelledby="purpose">
            <h2 id="purpose">{says::PURPOSE.said()}</h2>
            <p>{says::AGREE.said()}<br />{says::SURVIVE.said()}</p>
        </section>
    }
}

/// The picture, its sentence, and the next deed.
#[component]
fn Demonstration(page: Page) -> impl IntoView {
    let hint = next_step_view::present(page);
    let time_line =
        move || html("div").children([transport::back(page), scrubber::scrub(page), transport::forward(page)]);
    let time_line = html("div").class("time-line").when(move || page.tried.get().any(), time_line);
    view! {
        <main class="stage" aria-label=says::CLUSTER.said()>
            {picture_area(page).view()}
            <Sentence page hint />
            <div class="transport">{transport::play(page).view()} <DeedButton page hint is_main=true /></div>
            {time_line.view()}
        </main>
    }
}

/// The ways on: the course, the exercises, the tools for a class, the search for a problem, and all tools.
#[component]
fn WaysOn(page: Page) -> impl IntoView {
    view! {
        <nav class="ways-on" aria-label=says::WAYS_ON.said()>
            <WayOn page words=says::LEARN open=course_view::resume />
            <WayOn page words=says::PLAY open=library_view::enter_to_play />
            <WayOn page words=says::TEACH open=|page| library_view::enter(page, Door::Exercises) />
            <WayOn page words=says::PROBLEM open=|page| library_view::enter(page, Door::Problems) />
            <WayOn page words=says::TOOLS open=|page| page.choose_layout(Layout::Tools) />
        </nav>
    }
}

/// A way on, with its name and where it leads.
#[component]
fn WayOn(page: Page, words: &'static str, open: fn(Page)) -> impl IntoView {
    // Both parts are one text, because "Play" alone has the translation of the button that starts the run.
    let words = words.said();
    let (name, about) = words.split_once([':', '：']).unwrap_or((&words, ""));
    view! {
        <button class="way-on" on:click=move |_| open(page)>
            <b>{name.to_owned()}</b>
            <span>{about.to_owned()}</span>
        </button>
    }
}
