//! The button that pauses or replays the motion of a chapter.

use leptos::prelude::*;

use super::navigation::toggle_motion;
use crate::dom::flow::Anew;
use crate::dom::icons::{PauseIcon, PlayIcon};
use crate::signal::WithSome as _;
use crate::state::page::use_page;
use crate::text::language::t;

/// The button that pauses the way to a stop, resumes it, and at the stop replays it.
#[component]
pub fn MotionButton() -> impl IntoView {
    let page = use_page();
    let is_between = page.is_between_stops;

    let words = move || {
        if page.playing.get() {
            t("Pause")
        } else if is_between.get() {
            t("Resume")
        } else {
            t("Replay this step")
        }
    };
    let icon = move || {
        if page.playing.get() {
            view! { <PauseIcon /> }.into_any()
        } else if is_between.get() {
            view! { <PlayIcon /> }.into_any()
        } else {
            view! { <i aria-hidden="true">"↺"</i> }.into_any()
        }
    };
    let has_no_motion = move || page.lesson.with_some(|lesson| lesson.start_of_motion().is_none());

    view! {
        <button
            class="story-play"
            data-command="play"
            aria-label=words
            title=words
            disabled=has_no_motion
            on:click=move |_| toggle_motion(page)
        >
            <Anew view=icon />
        </button>
    }
}
