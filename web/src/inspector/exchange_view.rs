//! The card of the followed message, with its buttons.

use leptos::prelude::*;
use raft_core::ServerId;
use raft_sim_explain::exchange::EventTime;
use raft_sim_explain::inspect::refused_request;
use raft_sim_scenario::text::Text;

use super::departure::ReturnButton;
use super::exchange::{FollowedCard, Onward};
use crate::components::board::mark_deciding;
use crate::components::message_card::{CheckList, MessageCard};
use crate::dom::flow::{Anew, Each, When};
use crate::dom::widgets::Expander;
use crate::host;
use crate::signal::{SetIfNew as _, react};
use crate::state::keymap::{self, Command};
use crate::state::page::{Page, use_page};
use crate::state::playback::Playback;
use crate::state::selection::Selection;
use crate::text::language::t;

/// The fields of the message, its checks, and the buttons that step through its exchange.
#[component]
pub fn FollowedMessage() -> impl IntoView {
    let page = use_page();
    let card = present_card(page);
    let facts = Memo::new(move |_| card.with(|card| card.facts.clone()));
    let more = view! { <BeforeArrival card /> }.into_any();

    view! {
        <MessageCard facts is_selected=true more>
            <ReturnButton />
            <CardButtons card />
        </MessageCard>
    }
}

/// Opens the card of the request that a voter has refused, or selects the voter if the run has forgotten the request.
pub fn show_refusal(page: Page, voter: ServerId) {
    let request = page.read(|playback| refused_request(voter, playback.timeline()));
    page.activate(request.map_or(Selection::Server(voter), |request| Selection::Message(request.id)));
}

/// Opens the card of a message that has arrived, and goes to that moment, so that the picture shows it too.
pub fn show_arrival(page: Page, id: u64) {
    let present = page.world(|world| EventTime { event: world.events(), time: world.now() });
    page.inspect(Selection::Message(id));
    page.change(|playback| playback.go_to_followed(present));
}

/// Returns the content of the card, which follows the run.
fn present_card(page: Page) -> RwSignal<FollowedCard> {
    let card = RwSignal::new(FollowedCard::default());
    react(move || {
        page.selection.track();
        page.moment.track();
        page.playing.track();
        let checks = page.reveal().checks;

        // A leg is the trip of one message of the exchange. `find_leg` updates it, and returns false if it was up to
        // date. It must run before `FollowedCard::of`, which reads the leg.
        if page.update(|model| model.playback.find_leg()) {
            page.redraw_soon();
        }
        if let Some(content) = page.read(|playback| FollowedCard::of(playback, page.embed_options, checks)) {
            card.set_if_new(content);
        }
    });
    card
}

/// The time until the arrival, and two folded parts: the checks that the receiver would make now, and the meanings.
#[component]
fn BeforeArrival(card: RwSignal<FollowedCard>) -> impl IntoView {
    let shows_forecast = RwSignal::new(false);
    let shows_explanations = RwSignal::new(false);
    let forecast = move || if shows_forecast.get() { card.with(|card| card.forecast.clone()) } else { None };

    // The picture marks the entry that has decided the checks, or would decide them now.
    mark_deciding(use_page(), move || card.with(|card| card.facts.deciding).or_else(|| forecast()?.deciding));

    let checks = move || {
        let forecast = forecast()?;
        Some(view! {
            <CheckList checks=forecast.checks />
            <p class="check-verdict">{t(forecast.verdict)}</p>
        })
    };
    let explanations = move || if shows_explanations.get() { card.get().explanations } else { Vec::new() };

    view! {
        <p class="card-timing" hidden=move || card.with(|card| card.timing.is_empty())>
            {move || t(card.with(|card| card.timing.clone()))}
        </p>
        <div class="card-extra" hidden=move || card.with(|card| card.forecast.is_none())>
            <Expander name="If it arrived now" open=shows_forecast />
            <Anew view=checks />
        </div>
        <div class="card-extra" hidden=move || card.with(|card| card.explanations.is_empty())>
            <Expander name="About its fields" open=shows_explanations />
            <Each items=explanations children=|line: Text| view! { <p>{t(line)}</p> } />
        </div>
    }
}

#[component]
fn CardButtons(card: RwSignal<FollowedCard>) -> impl IntoView {
    let page = use_page();

    let move_button = move |(command, label): (Command, Text)| {
        let run_command = move |_| _ = page.command(command);
        let key = (!page.is_embed).then(|| view! { <kbd>{t(keymap::shown(command))}</kbd> });
        view! { <button on:click=run_command>{t(label)} {key}</button> }
    };

    let back_label = move || t(card.with(|card| card.back.clone().unwrap_or_default()));
    let go_back = move |_| page.change(Playback::follow_back);

    let onward_label = move || match card.with(|card| card.onward.clone()) {
        Some(Onward::Follow(label)) => t(label),
        _ => t("Play on"),
    };
    let can_go_onward = move || match card.with(|card| card.onward.clone()) {
        Some(Onward::PlayOn) => !page.playing.get(),
        onward => onward.is_some(),
    };
    let go_onward = move |_| {
        // Leave the layout of an answer first, because it has no controls for time.
        page.experiment();
        if card.with_untracked(|card| card.onward == Some(Onward::PlayOn)) {
            page.close_card();
            page.play();
        } else {
            page.change(|playback| playback.follow(!host::reduced_motion()));
        }
    };

    let offered_moves = move || {
        let mut moves = card.with(|card| card.moves.clone());
        moves.retain(|(command, _)| page.offers_move(*command));
        moves
    };

    view! {
        <div class="message-moves" hidden=move || card.with(|card| card.moves.is_empty())>
            <Each items=offered_moves children=move_button />
        </div>
        <When holds=move || card.with(|card| card.back.is_some())>
            <button on:click=go_back>{back_label}</button>
        </When>
        <When holds=can_go_onward>
            <button class="primary first" on:click=go_onward>
                {onward_label}
            </button>
        </When>
    }
}
