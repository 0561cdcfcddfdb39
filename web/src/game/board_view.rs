//! The board of a level: the shared rows, with the buttons and piles that the level allows.

use leptos::prelude::*;
use raft_core::ServerId;
use raft_sim_classroom::game::{Game, Move};
use raft_sim_scenario::text::Text;

use super::card_view::DeliveredCard;
use super::hint::suggested;
use super::pile_view::{self, OpenPile};
use super::table::{self, with_game};
use super::text as texts;
use super::win_view::WinCard;
use crate::components::board::{Board, BoardRows, of_server};
use crate::dom::flow::{Each, When};
use crate::dom::{browser, focus};
use crate::state::app_state::{Page, use_page};
use crate::text::language::t;

/// The moves of the player, or the card of a win. It covers the picture.
#[component]
pub fn GameBoard() -> impl IntoView {
    let page = use_page();
    view! {
        <Board>
            <When holds=move || !with_game(page, Game::is_won) fallback=|| view! { <WinCard /> }>
                <BoardRows actions=pile_view::ACTIONS buttons=|id| view! { <ServerMoves id /> }.into_any() />
                <OpenPile />
                <DeliveredCard />
            </When>
        </Board>
    }
}

/// The buttons of a server.
#[component]
fn ServerMoves(id: ServerId) -> impl IntoView {
    let page = use_page();
    let allows = move |next| with_game(page, |game| game.allows(next));
    let is_up = move || with_game(page, |game| game.world().server(id).is_some_and(|server| server.is_up()));
    let leads = move || with_game(page, |game| game.world().server(id).is_some_and(|server| server.leads()));
    let requests = move || {
        let all = with_game(page, |game| game.level().cards().iter().map(texts::request).collect::<Vec<_>>());
        let give = |(card, words)| (Move::Give { card, to: id }, words);
        all.into_iter().enumerate().map(give).filter(|(next, _)| allows(*next)).collect::<Vec<_>>()
    };
    let request = move |(next, words): (Move, Text)| {
        view! { <MoveButton id class="request" state=move || (next, words.clone()) /> }
    };
    let timer = move || (Move::Timer(id), if leads() { texts::HEARTBEAT } else { texts::TIME_OUT }.into());
    let power = move || if is_up() { (Move::Crash(id), "Crash".into()) } else { (Move::Restart(id), "Restart".into()) };
    view! {
        <MoveButton id class="timer" state=timer />
        <MoveButton id class="power" state=power />
        <Each items=requests children=request />
    }
}

/// A button of a server, with its present move and words.
#[component]
fn MoveButton(
    id: ServerId,
    class: &'static str,
    state: impl Fn() -> (Move, Text) + Send + Sync + 'static,
) -> impl IntoView {
    let (page, state) = (use_page(), Memo::new(move |_| state()));
    let (next, words) = (move || state.with(|(next, _)| *next), move || state.with(|(_, words)| words.clone()));
    view! {
        <button
            class=class
            data-suggested=move || suggested(page) == Some(next())
            hidden=move || !with_game(page, |game| game.allows(next()))
            aria-label=move || t(of_server(words(), id))
            title=move || (words() == texts::HEARTBEAT).then(|| t(texts::NO_ELECTION))
            on:click=move |_| play(page, untrack(next), id)
        >
            {move || t(words())}
        </button>
    }
}

/// Makes a move in the row of a server. If its button is gone then, this row takes the focus.
pub(super) fn play(page: Page, next: Move, row: ServerId) {
    table::play(page, next);
    focus::suggest(move || browser::find(&format!("#board-row-{}", row.0)));
}
