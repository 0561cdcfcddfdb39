//! The layer over the picture while it shows a story's cover, which is a preview of a later moment.
//!
//! The servers and messages under it are not those of the run, so nothing there has a card or a menu.

use leptos::prelude::*;

use crate::signal::react;
use crate::state::page::{PICTURE_SUMMARY, use_page};
use crate::state::playback::{CoverPhase, Playback, StoryCommand};
use crate::text::language::t;

/// The area in which a click starts the story. The keyboard has the button *Start* for that.
#[component]
pub fn StoryCover() -> impl IntoView {
    let page = use_page();
    let is_fading = move || page.cover_phase() == CoverPhase::Fading;

    let start = move |_| {
        // The second half of a double click must not skip the motion.
        if !untrack(is_fading) {
            page.turn(StoryCommand::Next);
        }
    };

    // A key can still select a server, whose card is about the beginning and needs that picture.
    react(move || {
        if page.selection.with(Option::is_some) {
            untrack(|| page.change(Playback::hide_cover));
        }
    });

    view! {
        <div
            class="story-cover"
            class:fading=is_fading
            role="img"
            aria-label=t("Preview of the story")
            aria-describedby=PICTURE_SUMMARY
            on:click=start
        />
    }
}
