//! Looking closer at a chapter: the button that pauses or replays, and the cards of servers and messages.
//!
//! The picture of a chapter is inert, because its own controls change the run and use all words of Raft. So buttons
//! lie over its servers and messages.

use leptos::prelude::*;
use raft_sim_picture::description::{message_in_words, message_name};
use raft_sim_picture::geometry::Rect;
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

use super::inspection::{of_message, of_server};
use super::navigation::{close_card, toggle_motion};
use crate::components::board::pixels;
use crate::components::message_card::MessageCard;
use crate::dom::flow::{Anew, Each};
use crate::dom::icons::{PauseIcon, PlayIcon};
use crate::dom::signal::WithSome as _;
use crate::dom::{browser, scheduler};
use crate::state::app_state::{Page, Selection, use_page};
use crate::state::playback::Playback;
use crate::text::language::t;

/// The smallest width and height of a button.
const MIN_SIZE: f64 = 26.0;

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
            aria-label=words
            title=words
            disabled=has_no_motion
            on:click=move |_| toggle_motion(page)
        >
            <Anew view=icon />
        </button>
    }
}

/// A server or a message that the reader can inspect.
#[derive(Clone, PartialEq)]
struct Target {
    selection: Selection,
    name: Text,
    area: Rect,
}

/// A button over each server, and over each message while the run waits.
#[component]
pub fn InspectTargets() -> impl IntoView {
    let page = use_page();
    let targets = Memo::new(move |_| targets(page));

    // The card takes room from the picture. The items have no areas, so that a button moves instead of being replaced,
    // and keeps the focus.
    let selections = move || targets.with(|all| all.iter().map(|target| target.selection).collect::<Vec<_>>());

    view! { <Each items=selections children=move |selection| target_button(page, targets, selection) /> }
}

fn target_button(page: Page, targets: Memo<Vec<Target>>, selection: Selection) -> impl IntoView {
    let target = move || targets.with(|all| all.iter().find(|target| target.selection == selection).cloned());
    let name = move || target().map(|target| target.name).unwrap_or_default();
    let area = move || {
        let area = target().map(|target| target.area).unwrap_or_default();
        let shorter_side = area.width().min(area.height());
        area.grown((MIN_SIZE - shorter_side).max(0.0) / 2.0)
    };
    let is_open = move || page.selection.get() == Some(selection);

    let toggle_card = move |_| {
        page.selection.set(if untrack(is_open) { None } else { Some(selection) });
        page.change(Playback::stand_still);
        scheduler::soon(|| {
            if let Some(card) = browser::find(".message-card") {
                browser::focus_in_place(&card);
            }
        });
    };

    view! {
        <button
            class="inspect-target"
            aria-label=move || t(text!("Inspect: {name}", name = name()))
            aria-expanded=move || is_open().to_string()
            style:left=move || pixels(area().left)
            style:top=move || pixels(area().top)
            style:width=move || pixels(area().width())
            style:height=move || pixels(area().height())
            on:click=toggle_card
        />
    }
}

fn targets(page: Page) -> Vec<Target> {
    // The summary covers the picture.
    if page.lesson.with_some(|lesson| lesson.is_summary()) {
        return Vec::new();
    }

    let seats = page.roster.get().servers.into_iter().zip(page.seats.get());
    let mut all: Vec<_> =
        seats.map(|(id, area)| Target { selection: Selection::Server(id), name: id.into(), area }).collect();

    let messages = page.targets.get();
    page.read(|playback| {
        let moment = page.shown_moment(playback);
        for target in messages {
            if let Some(message) = moment.messages.iter().find(|message| message.id == target.id) {
                let name = message_in_words(message_name(&moment, message), message);
                all.push(Target { selection: Selection::Message(target.id), name, area: target.area });
            }
        }
    });
    all
}

/// The card of the selected server or message.
#[component]
pub fn InspectCard() -> impl IntoView {
    let page = use_page();
    let facts = Memo::new(move |_| {
        let selection = page.selection.get()?;
        let lesson = page.lesson.get()?;
        page.watch(|playback| {
            let moment = page.shown_moment(playback);
            match selection {
                Selection::Server(id) => of_server(&moment, playback.world(), id),
                Selection::Message(id) => of_message(&lesson, &moment, playback.world(), id),
                Selection::Entry(_) | Selection::Client(_) | Selection::Link(..) => None,
            }
        })
    });

    let close = Callback::new(move |()| close_card(page));
    let card = move || {
        let facts = facts.get()?;
        Some(view! {
            <div class="card-place">
                <MessageCard facts close=Some(close) />
            </div>
        })
    };

    view! { <Anew view=card /> }
}
