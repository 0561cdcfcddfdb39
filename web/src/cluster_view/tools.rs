//! The row under the picture with all tools: the arrangement, the wall, the logs and the lenses.

use leptos::prelude::*;
use raft_sim_picture::Arrangement;

use super::log_tools::LogTools;
use super::text as words;
use crate::dom::flow::When;
use crate::dom::icons::HandIcon;
use crate::state::app_state::use_page;
use crate::state::keymap::Command;
use crate::state::tasks::Task;
use crate::text::language::t;

/// The tools of the picture. `ask` creates the button with the question about the selected entry, and `lenses` is the
/// label of the button for the lenses.
#[component]
pub fn PictureTools(#[prop(into)] ask: ViewFn, lenses: &'static str) -> impl IntoView {
    let page = use_page();
    let choice = move |arrangement, name: &'static str| {
        view! {
            <button
                class="small"
                aria-pressed=move || (page.arrangement() == arrangement).to_string()
                on:click=move |_| page.choose_arrangement(arrangement)
            >
                {t(name)}
            </button>
        }
    };
    view! {
        <div class="picture-tools">
            <div class="arrangements" role="group" aria-label=t(words::ARRANGEMENT)>
                {choice(Arrangement::Ring, words::RING)}
                {choice(Arrangement::Rows, words::ROWS)}
            </div>
            <DrawWallButton />
            <When holds=move || page.arrangement() == Arrangement::Rows>
                <LogTools ask=ask.clone() />
            </When>
            <span class="space" />
            <span class="by-hand" hidden=move || !page.fixed_times.get() title=t(words::FIXED_TIMES_MEAN)>
                <HandIcon />
                <span>{t(words::FIXED_TIMES)}</span>
            </span>
            <button
                class="small"
                aria-pressed=move || page.lens.with(Option::is_some).to_string()
                on:click=move |_| _ = page.command(Command::Lens)
            >
                {t(lenses)}
            </button>
        </div>
    }
}

/// The button that lets a finger draw a wall.
#[component]
pub fn DrawWallButton() -> impl IntoView {
    let page = use_page();
    view! {
        <button
            class="small draw-wall"
            aria-pressed=move || page.is_drawing.get().to_string()
            title=t(words::HOW_TO_DRAW)
            on:click=move |_| _ = page.dispatch(Task::DrawCut)
        >
            <svg aria-hidden="true" viewBox="0 0 18 10">
                <path d="M1 2l4 6 4-6 4 6 4-6" />
            </svg>
            {move || t(if page.is_drawing.get() { words::DRAW_NOW } else { words::DRAW_WALL })}
        </button>
    }
}
