//! The card of a *pile*: the messages that wait on the link from one server to another.
//!
//! Each message can be delivered, dropped or duplicated. The move *talk* delivers all messages between the two servers.

use leptos::prelude::*;
use raft_core::ServerId;
use raft_sim_classroom::game::{Game, Handling, Move};
use raft_sim_classroom::whiteboard::{WaitingMessage, WaitingPile};
use raft_sim_engine::world::network::Place;
use raft_sim_picture::marks::hue;
use raft_sim_scenario::text::Text;

use super::board_view::play;
use super::hint::suggested;
use super::table::{close_pile, table, with_game};
use super::text as texts;
use crate::components::board::{MessageWords, PileActions, pixels, row};
use crate::components::message_card::CardFields;
use crate::dom::browser;
use crate::dom::events::on_window;
use crate::dom::flow::Anew;
use crate::dom::widgets::{CloseButton, Expander};
use crate::host;
use crate::signal::SetIfNew as _;
use crate::state::page::{Page, use_page};
use crate::state::selection::facts::Facts;
use crate::state::selection::reveal::Checks;
use crate::state::selection::{Selection, paused_message};
use crate::text::language::t;

/// The effect of a pile in a level.
pub(super) const ACTIONS: PileActions = PileActions { press: toggle, is_open, is_suggested };

fn toggle(page: Page, pile: &WaitingPile) {
    let link = link_of(pile);
    page.clear_selection();
    table(page).pile.update(|open| *open = if *open == link { None } else { link });
    host::focus_first_in(".pile-card");
}

fn is_open(page: Page, pile: &WaitingPile) -> bool {
    table(page).pile.get().is_some_and(|open| Some(open) == link_of(pile))
}

fn is_suggested(page: Page, pile: &WaitingPile) -> bool {
    match (suggested(page), link_of(pile)) {
        (Some(Move::Message { from, to, .. }), Some(link)) => link == (from, to),
        (Some(next), Some((from, to))) => next == Move::talk(from, to),
        _ => false,
    }
}

/// Returns the sender and the receiver of a pile, if both are servers.
fn link_of(pile: &WaitingPile) -> Option<(ServerId, ServerId)> {
    pile.from.server().zip(pile.to.server())
}

/// The card with the messages of the open pile.
#[component]
pub(super) fn OpenPile() -> impl IntoView {
    let page = use_page();
    let open = table(page).pile;

    // A press anywhere else closes the card.
    on_window("pointerdown", move |event| {
        if browser::target(&event).is_some_and(|target| browser::closest(&target, ".pile, .pile-place").is_none()) {
            open.set_if_new(None);
        }
    });

    let card = move || {
        let (from, to) = open.get()?;
        let pile = page.world(WaitingPile::all).into_iter().find(|pile| link_of(pile) == Some((from, to)))?;
        Some(view! { <PileCard from to messages=pile.messages /> })
    };

    view! { <Anew view=card /> }
}

/// All messages on a link, the latest one first, each with its moves.
#[component]
fn PileCard(from: ServerId, to: ServerId, messages: Vec<WaitingMessage>) -> impl IntoView {
    let page = use_page();
    let count = messages.len();
    let talk = Move::talk(from, to);
    let suggestion = untrack(|| suggested(page));
    // The keyboard starts at the suggested move if that is in this pile, and otherwise at the one for all messages.
    let first = match suggestion {
        Some(next @ Move::Message { from: sender, to: receiver, .. }) if (sender, receiver) == (from, to) => next,
        _ => talk,
    };

    let button = move |next: Move, words: Text, on_press: Callback<Move>| {
        view! {
            <button
                class=if next == first { "primary first" } else { "" }
                data-suggested=suggestion == Some(next)
                disabled=!untrack(|| with_game(page, |game| game.allows(next)))
                on:click=move |_| on_press.run(next)
            >
                {t(words)}
            </button>
        }
    };

    // A move names its message by the index in `messages`, so the list below is reversed only after numbering it.
    let message_row = |(index, message): (usize, WaitingMessage)| {
        let id = message.id;
        let is_unfolded = RwSignal::new(false);
        let on_press = Callback::new(move |next: Move| match next {
            // A player who has unfolded the fields also gets the receiver's checks.
            Move::Message { how: Handling::Deliver, .. } if is_unfolded.get_untracked() => {
                deliver_with_card(page, next, id, to)
            }
            _ => play(page, next, to),
        });
        let buttons = Handling::ALL
            .map(|how| button(Move::Message { how, from, to, place: index }, texts::handling(how).into(), on_press));

        let class = format!("message hue{}", hue(message.card.term));
        let is_reply = message.card.is_reply;
        view! {
            <div class=class data-reply=is_reply role="group" aria-label=t(texts::message(index + 1, count))>
                <MessageWords message from=Place::Server(from) to=Place::Server(to) older=0 />
                <div>{buttons.collect_view()}</div>
                <FoldedFields id is_unfolded />
            </div>
        }
    };

    let is_down = untrack(|| with_game(page, |game| game.world().server(to).is_some_and(|server| !server.is_up())));
    let middle = move || pixels(row(page, to).map_or(0.0, |row| row.inbox.centre().y));

    view! {
        <div class="pile-place" style=("--middle", middle)>
            <div class="pile-card" role="dialog" aria-labelledby="pile-title">
                <div>
                    <b id="pile-title">{t(texts::link(from, to))}</b>
                    <CloseButton name=texts::CLOSE_PILE close=move || close_pile(page, (from, to)) />
                </div>
                {is_down.then(|| view! { <p>{t(texts::is_down(to))}</p> })}
                {button(talk, texts::talk(from, to), Callback::new(move |next| play(page, next, to)))}
                <small>{t(texts::TALK)}</small>
                {messages.into_iter().enumerate().rev().map(message_row).collect_view()}
            </div>
        </div>
    }
}

/// The button that unfolds a waiting message, and its fields.
#[component]
fn FoldedFields(id: u64, is_unfolded: RwSignal<bool>) -> impl IntoView {
    let page = use_page();
    let body = move || {
        if !is_unfolded.get() {
            return None;
        }
        let Facts { fields, notes, .. } = page.read(|playback| paused_message::by_id(playback, id, Checks::Hidden))?;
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

/// Delivers a message, and opens its card unless that of a win appears.
fn deliver_with_card(page: Page, delivery: Move, id: u64, receiver: ServerId) {
    play(page, delivery, receiver);

    let has_card = untrack(|| !with_game(page, Game::is_won) && page.reveal().checks != Checks::Hidden);
    if has_card {
        page.inspect(Selection::Message(id));
    }
}
