//! The card of a message in a level: its fields in the pile, and its receiver's checks after the delivery.
//!
//! The checks never appear earlier, because they would show which message meets the broken rule.

use leptos::prelude::*;
use raft_core::ServerId;
use raft_sim_classroom::game::{Game, Move};
use raft_sim_engine::world::World;
use raft_sim_engine::world::network::Flight;
use raft_sim_explain::figure_2;
use raft_sim_picture::card::MessageFacts;
use raft_sim_scenario::text;

use super::board_view::play;
use super::table::{table, with_game};
use crate::components::message_card::{CardFields, MessageCard};
use crate::dom::flow::Anew;
use crate::dom::widgets::Expander;
use crate::dom::{browser, scheduler};
use crate::state::app_state::{Page, use_page};
use crate::state::facts::Facts;
use crate::text::language::t;

fn facts_of(page: Page, id: u64, read: fn(&World, &Flight) -> MessageFacts) -> Option<Facts> {
    page.world(|world| world.flights().into_iter().find(|flight| flight.id == id).map(|it| read(world, it).into()))
}

/// The button that unfolds a waiting message, and its fields.
#[component]
pub(super) fn FoldedFields(id: u64, is_unfolded: RwSignal<bool>) -> impl IntoView {
    let page = use_page();
    let body = move || {
        if !is_unfolded.get() {
            return None;
        }
        let Facts { fields, notes, .. } = facts_of(page, id, figure_2::fields)?;
        Some(view! {
            <CardFields fields />
            {notes.into_iter().map(|note| view! { <p class="card-notes">{t(note)}</p> }).collect_view()}
        })
    };
    view! {
        <section class="card-extra">
            <Expander name="Fields" open=is_unfolded />
            <Anew view=body />
        </section>
    }
}

/// Makes the move that delivers a message, and opens its card, except after a win and in an exam.
pub(super) fn deliver(page: Page, delivery: Move, id: u64, receiver: ServerId) {
    let facts = facts_of(page, id, figure_2::on_arrival);
    play(page, delivery, receiver);
    let is_won = untrack(|| with_game(page, Game::is_won));
    if let Some(mut facts) = facts
        && !is_won
        && !page.embed_options.exam
    {
        if !facts.checks.is_empty() {
            facts.detail = text!("has reached {receiver}", receiver);
        }
        table(page).delivered.set(Some((receiver, facts)));
        scheduler::soon(|| browser::find(".message-card").iter().for_each(browser::focus_in_place));
    }
}

/// Closes the card, and moves the focus to the row of the receiver.
pub(super) fn close(page: Page) {
    if let Some((receiver, _)) = table(page).delivered.get_untracked() {
        browser::focus(&format!("board-row-{}", receiver.0));
    }
    table(page).delivered.set(None);
}

/// The card of the message that the last move has delivered, in the place of its pile.
#[component]
pub(super) fn DeliveredCard() -> impl IntoView {
    let page = use_page();
    let on_close = Callback::new(move |()| close(page));
    let card = move || {
        let (_, facts) = table(page).delivered.get()?;
        Some(view! {
            <div class="pile-place">
                <MessageCard facts close=Some(on_close) />
            </div>
        })
    };
    view! { <Anew view=card /> }
}
