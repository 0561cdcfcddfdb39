//! The viewer's card for one message: its fields, and the checks that its receiver makes (Figure 2 of the paper).
//!
//! It shows the selected message, or else the one that the story follows or has just delivered. A message that the
//! story only points at has its fields, but no checks.

use leptos::prelude::*;
use raft_sim_explain::figure_2::{fields, on_arrival};
use raft_sim_scenario::text;

use super::contents_view::{StopList, read_story};
use crate::components::board::mark_deciding;
use crate::components::message_card::MessageCard;
use crate::dom::flow::When;
use crate::dom::signal::react;
use crate::dom::{browser, scheduler};
use crate::state::app_state::{Selection, use_page};
use crate::state::facts::Facts;
use crate::text::language::t;

/// The list of stops, and the card of a message. Without room for a margin, a button opens the card.
#[component]
pub fn StoryMargin() -> impl IntoView {
    let page = use_page();
    let selected = Memo::new(move |_| {
        let id = page.selection.get().and_then(Selection::message)?;
        if page.playing.get() {
            return None;
        }
        page.halt.track();
        page.watch(|playback| {
            let reader = playback.reader()?;
            let walk = reader.walk();
            let world = walk.world();
            let hides_checks = reader.has_open_question() || page.embed_options.exam;
            if walk.followed_message() == Some(id) && !hides_checks {
                return walk.card().cloned();
            }
            if let Some(flight) = walk.cause().and_then(|cause| cause.ended_flight(id)) {
                return Some(fields(world, flight));
            }
            let flight = world.flights().into_iter().find(|flight| flight.id == id)?;
            Some(if hides_checks { fields(world, flight) } else { on_arrival(world, flight) })
        })
    });
    let card = Memo::new(move |_| {
        page.bookmark.track();
        let of_story = read_story(page, |reader| {
            // The checks could give the answer to a question away.
            if !reader.has_arrived() || reader.has_open_question() {
                return None;
            }
            let card = reader.walk().card()?;
            let has_only_verdict = card.checks.is_empty() && !card.verdict.is_empty();
            if has_only_verdict && reader.walk().followed_message().is_none() { None } else { Some(card.clone()) }
        });
        selected.get().or(of_story)
    });
    mark_deciding(page, move || card.with(|card| card.as_ref()?.deciding));
    // A message whose flight is over has only its fields, unless the story follows it.
    let is_forecast = move || {
        let followed = read_story(page, |reader| reader.walk().followed_message());
        let has_verdict = selected.with(|card| card.as_ref().is_some_and(|card| !card.verdict.is_empty()));
        has_verdict && page.selection.get().and_then(Selection::message) != followed
    };
    let is_open = RwSignal::new(false);
    react(move || is_open.set(card.with(Option::is_some) && selected.with(Option::is_some)));
    let close = Callback::new(move |()| {
        // The close button disappears, so the focus returns to the picture.
        if let Some(selection) = page.selection.get_untracked() {
            selection.focus();
        } else {
            browser::focus_soon("show-checks");
        }
        is_open.set(false);
        page.pin(None);
        page.clear_selection();
    });
    let facts = Memo::new(move |_| {
        let mut facts = Facts::from(card.get().unwrap_or_default());
        if is_forecast() {
            facts.condition = text!("If it arrives now:");
        }
        facts
    });
    let has_checks = move || facts.with(|facts| !facts.checks.is_empty());
    let open = move |_| {
        is_open.set(true);
        scheduler::soon(|| browser::find(".message-card").iter().for_each(browser::focus_in_place));
    };
    view! {
        <div class="story-margin">
            <StopList />
            <When holds=move || card.with(Option::is_some) && !is_open.get()>
                <button id="show-checks" class="small show-checks" on:click=open>
                    {move || if has_checks() { t("Show the checks") } else { t("Show the message") }}
                </button>
                <MessageCard facts />
            </When>
        </div>
        <When holds=move || is_open.get()>
            <div class="card-place">
                <MessageCard facts close=Some(close) />
            </div>
        </When>
    }
}
