//! The parts under the picture of an *inline embed*: the viewer without a box and a text of its own, for a page whose
//! prose tells the story. `www/styles/inline.css` arranges them.

use leptos::prelude::*;
use raft_sim_scenario::text;

use crate::dom::direction::directed;
use crate::signal::WithSome as _;
use crate::state::page::use_page;
use crate::state::place::activity::END;
use crate::state::playback::{Playback, StoryCommand};
use crate::text::language::{authored, t};
use crate::timeline::transport::PlaygroundLink;

const REPLAY_ICON: &str = "M13.2 9.8A5.5 5.5 0 1 1 12.8 5.3M13.4 1.8v3.8H9.6";
const PREVIOUS_ICON: &str = "M10 3L5 8l5 5";
const NEXT_ICON: &str = "M6 3l5 5-5 5";

/// The row with replay, back, next and the link to the playground.
#[component]
pub fn InlineControls() -> impl IntoView {
    let page = use_page();
    let is_first = move || page.bookmark.with_some(|bookmark| bookmark.is_first).to_string();
    let is_last = move || page.bookmark.with_some(|bookmark| bookmark.ending.is_some()).to_string();
    let progress = move || {
        let position = page.bookmark.with_some(|bookmark| bookmark.position);
        page.version.track();
        let stop_count = page.read(|playback| playback.reader().map_or(0, |reader| reader.walk().stops().len()));
        if position == END { t("The end") } else { t(text!("{n} of {all}", n = position, all = stop_count)) }
    };

    let turn = move |command| move |_| _ = page.turn(command);

    view! {
        <div class="inline-controls">
            <button class="quiet icon" aria-label=t("Replay") title=t("Replay") on:click=turn(StoryCommand::Replay)>
                <LineIcon d=REPLAY_ICON />
            </button>
            <button
                class="quiet icon"
                aria-label=t("Previous stop")
                aria-disabled=is_first
                on:click=turn(StoryCommand::Back)
            >
                <LineIcon d=PREVIOUS_ICON />
            </button>
            <span id="story-count" aria-live="polite">
                {progress}
            </span>
            <button
                class="quiet icon"
                aria-label=t("Next stop")
                aria-disabled=is_last
                on:click=turn(StoryCommand::Next)
            >
                <LineIcon d=NEXT_ICON />
            </button>
            {page.embed_options.links.then(|| view! { <PlaygroundLink /> })}
        </div>
    }
}

#[component]
fn LineIcon(d: &'static str) -> impl IntoView {
    view! {
        <svg viewBox="0 0 16 16" aria-hidden="true">
            <path d=d />
        </svg>
    }
}

/// The text of a stop that has only a question. An inline embed does not ask it, but states it with its reason.
#[component]
pub fn PassedQuestion() -> impl IntoView {
    let words = use_page().read(question_with_reason)?;
    Some(view! { <p>{directed(words)}</p> })
}

fn question_with_reason(playback: &Playback) -> Option<String> {
    let stop = playback.reader()?.stop().filter(|stop| stop.texts.is_empty())?;
    let question = authored(&stop.question.as_ref()?.question);
    Some([question, authored(&stop.reason)].join(" "))
}
