//! The tools of the picture: the wall, the logs and the highlights.

use leptos::prelude::*;

use super::log_tools::LogTools;
use super::text as texts;
use crate::dom::icons::HandIcon;
use crate::state::keymap::Command;
use crate::state::page::tasks::ViewTask;
use crate::state::page::use_page;
use crate::text::language::t;

/// The tools of the picture. `highlights` is the label of the button for the highlights.
#[component]
pub fn PictureTools(highlights: &'static str) -> impl IntoView {
    let page = use_page();
    view! {
        <button
            class="small"
            aria-pressed=move || page.highlight.with(Option::is_some).to_string()
            on:click=move |_| _ = page.command(Command::Highlight)
        >
            {t(highlights)}
        </button>
        <LogTools />
        <span class="by-hand" hidden=move || !page.fixed_times.get() title=t(texts::FIXED_TIMES_MEAN)>
            <HandIcon />
            <span>{t(texts::FIXED_TIMES)}</span>
        </span>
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
            title=t(texts::HOW_TO_DRAW)
            on:click=move |_| _ = page.ask_views(ViewTask::DrawCut)
        >
            <svg aria-hidden="true" viewBox="0 0 18 10">
                <path d="M1 2l4 6 4-6 4 6 4-6" />
            </svg>
            {move || t(if page.is_drawing.get() { texts::DRAW_NOW } else { texts::DRAW_WALL })}
        </button>
    }
}
