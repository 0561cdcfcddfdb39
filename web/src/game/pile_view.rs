//! The messages on a link: a pile that shows the latest one, and the card with all of them and their moves.

use leptos::prelude::*;
use raft_core::ServerId;
use raft_sim_classroom::game::{Handling, MessageCard, Move, Pile};
use raft_sim_picture::marks::hue;
use raft_sim_scenario::text::Text;

use super::board_view::{pixels, play, row, suggested};
use super::table::{table, with_game};
use super::text as words;
use crate::dom::browser;
use crate::dom::events::on_window;
use crate::dom::flow::Anew;
use crate::dom::signal::SetIfNew as _;
use crate::dom::widgets::CloseButton;
use crate::state::app_state::{Page, use_page};
use crate::text::language::t;

fn id_of((from, to): (ServerId, ServerId)) -> String {
    format!("pile-{}-{}", from.0, to.0)
}

/// Closes the messages of a link, and returns the focus to their pile.
pub(super) fn close(page: Page, link: (ServerId, ServerId)) {
    browser::focus(&id_of(link));
    table(page).pile.set(None);
}

/// The latest message on a link. It opens all of them.
#[component]
pub(super) fn PileButton(pile: Pile) -> impl IntoView {
    let (page, Pile { from, to, mut cards, .. }) = (use_page(), pile);
    let (card, open) = (cards.pop()?, table(page).pile);
    let is_open = move || open.get() == Some((from, to));
    let is_suggested = move || match suggested(page) {
        Some(Move::Message { from: sender, to: receiver, .. }) => (sender, receiver) == (from, to),
        next => next == Some(Move::talk(from, to)),
    };
    let toggle = move |_| {
        open.set((!untrack(is_open)).then_some((from, to)));
        browser::enter(".pile-card");
    };
    let (class, is_reply, older) = (format!("pile hue{}", hue(card.term)), card.is_reply, cards.len());
    Some(view! {
        <button
            id=id_of((from, to))
            class=class
            data-reply=is_reply
            data-many=older != 0
            data-suggested=is_suggested
            aria-haspopup="dialog"
            aria-expanded=move || is_open().to_string()
            on:click=toggle
        >
            <MessageWords card from older />
        </button>
    })
}

/// The name of a message, its sender and term, and what it says.
#[component]
fn MessageWords(card: MessageCard, from: ServerId, older: usize) -> impl IntoView {
    view! {
        <b>{t(card.name)} " " {(older > 0).then(|| view! { <i>{t(words::older(older))}</i> })}</b>
        " "
        <small>{t(words::origin(from, card.term))}</small>
        " "
        <span>{t(card.says)}</span>
    }
}

/// The card with the messages of the open pile.
#[component]
pub(super) fn OpenPile() -> impl IntoView {
    let page = use_page();
    let open = table(page).pile;
    on_window("pointerdown", move |event| {
        if browser::target(&event).is_some_and(|target| browser::closest(&target, ".pile, .pile-card").is_none()) {
            open.set_if_new(None);
        }
    });
    let card = move || {
        let (from, to) = open.get()?;
        let pile = untrack(|| with_game(page, |game| game.piles(to).into_iter().find(|pile| pile.from == from)))?;
        Some(view! { <PileCard pile /> })
    };
    view! { <Anew view=card /> }
}

/// All messages on a link, the latest one first, each with its moves.
#[component]
fn PileCard(pile: Pile) -> impl IntoView {
    let (page, Pile { from, to, cards, .. }) = (use_page(), pile);
    let (all, guided) = (cards.len(), untrack(|| suggested(page)));
    let is_own =
        matches!(guided, Some(Move::Message { from: sender, to: receiver, .. }) if (sender, receiver) == (from, to));
    // The keyboard starts at the suggested move, and otherwise at the one for all messages.
    let first = guided.filter(|_| is_own).unwrap_or(Move::talk(from, to));
    let button = move |next: Move, words: Text| {
        view! {
            <button
                class=if next == first { "primary first" } else { "" }
                data-suggested=guided == Some(next)
                disabled=!untrack(|| with_game(page, |game| game.allows(next)))
                on:click=move |_| play(page, next, to)
            >
                {t(words)}
            </button>
        }
    };
    let message = |(place, card): (usize, MessageCard)| {
        let moves =
            Handling::ALL.map(|how| button(Move::Message { how, from, to, place }, words::handling(how).into()));
        let (class, is_reply) = (format!("message hue{}", hue(card.term)), card.is_reply);
        view! {
            <div class=class data-reply=is_reply role="group" aria-label=t(words::message(place + 1, all))>
                <MessageWords card from older=0 />
                <div>{moves.collect_view()}</div>
            </div>
        }
    };
    let is_down = untrack(|| with_game(page, |game| game.world().server(to).is_some_and(|server| !server.is_up())));
    let middle = move || pixels(row(page, to).map_or(0.0, |row| row.inbox.centre().y));
    view! {
        <div class="pile-place" style=("--middle", middle)>
            <div class="pile-card" role="dialog" aria-labelledby="pile-title">
                <div>
                    <b id="pile-title">{t(words::link(from, to))}</b>
                    <CloseButton name=words::CLOSE_PILE close=move || close(page, (from, to)) />
                </div>
                {is_down.then(|| view! { <p>{t(words::is_down(to))}</p> })}
                {button(Move::talk(from, to), words::talk(from, to))}
                <small>{t(words::TALK)}</small>
                {cards.into_iter().enumerate().rev().map(message).collect_view()}
            </div>
        </div>
    }
}
