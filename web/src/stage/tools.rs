//! The row under the picture with all tools: the arrangement, the wall, the logs and the lenses.

use leptos::prelude::*;
use raft_sim_picture::Arrangement;

use super::log_tools::LogTools;
use super::text as words;
use crate::dom::element::El;
use crate::state::app_state::Page;
use crate::state::keymap::Command;
use crate::state::tasks::Task;
use crate::text::language::Say;

const HAND: &str = "M5 9V4.2a1.1 1.1 0 012.2 0V8m0-.5V2.6a1.1 1.1 0 012.2 0V8m0-.4V3.4a1.1 1.1 0 012.2 0V9\
                    m0-3.4a1.1 1.1 0 012.2 0V10c0 3-1.6 5-4.6 5-2.6 0-3.6-1.2-4.7-3L3 9.3a1.1 1.1 0 011.8-1.2z";

/// The tools of the picture. `ask` creates the button with the question about the selected entry, and `lenses` is the
/// label of the button for the lenses.
#[component]
pub fn PictureTools(page: Page, ask: fn(Page) -> El, lenses: &'static str) -> impl IntoView {
    let choice = move |arrangement, name: &'static str| {
        view! {
            <button
                class="small"
                aria-pressed=move || (page.arrangement() == arrangement).to_string()
                on:click=move |_| page.choose_arrangement(arrangement)
            >
                {name.said()}
            </button>
        }
    };
    view! {
        <div class="picture-tools">
            <div class="arrangements" role="group" aria-label=words::ARRANGEMENT.said()>
                {choice(Arrangement::Ring, words::RING)}
                {choice(Arrangement::Rows, words::ROWS)}
            </div>
            <button
                class="small draw-wall"
                aria-pressed=move || page.is_drawing.get().to_string()
                title=words::HOW_TO_DRAW.said()
                on:click=move |_| _ = page.dispatch(Task::DrawCut)
            >
                <svg aria-hidden="true" viewBox="0 0 18 10"><path d="M1 2l4 6 4-6 4 6 4-6" /></svg>
                {move || if page.is_drawing.get() { words::DRAW_NOW } else { words::DRAW_WALL }.said()}
            </button>
            <Show when=move || page.arrangement() == Arrangement::Rows>
                <LogTools page ask />
            </Show>
            <span class="space" />
            <span class="by-hand" hidden=move || !page.fixed_times.get() title=words::FIXED_TIMES_MEAN.said()>
                <svg aria-hidden="true" viewBox="0 0 16 16"><path d=HAND /></svg>
                <span>{words::FIXED_TIMES.said()}</span>
            </span>
            <button
                class="small"
                aria-pressed=move || page.lens.with(Option::is_some).to_string()
                on:click=move |_| _ = page.command(Command::Lens)
            >
                {lenses.said()}
            </button>
        </div>
    }
}
