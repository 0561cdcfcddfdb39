//! The board of a level: the shared rows, with the buttons and piles that the level allows.

use leptos::prelude::*;
use raft_core::ServerId;
use raft_sim_classroom::game::{Game, Move};
use raft_sim_scenario::text::Text;

use super::hint::suggested;
use super::pile_view::{self, OpenPile};
use super::table::{self, with_game};
use super::text as texts;
use super::win_view::WinCard;
use crate::components::board::{Board, BoardRows, of_server};
use crate::dom::flow::{Each, When};
use crate::dom::{browser, focus};
use crate::state::page::{Page, use_page};
use crate::text::language::t;

type LabelledMove = (Move, Text);

/// The moves of the player, or the card of a win. It covers the picture.
#[component]
pub fn GameBoard() -> impl IntoView {
    let page = use_page();
    view! {
        <Board>
            <When holds=move || !with_game(page, Game::is_won) fallback=|| view! { <WinCard /> }>
                <BoardRows actions=pile_view::ACTIONS buttons=|id| view! { <ServerMoves id /> }.into_any() />
                <OpenPile />
            </When>
        </Board>
    }
}

/// The buttons of a server.
#[component]
fn ServerMoves(id: ServerId) -> impl IntoView {
    let page = use_page();
    let is_up = move || with_game(page, |game| game.world().server(id).is_some_and(|server| server.is_up()));
    let leads = move || with_game(page, |game| game.world().server(id).is_some_and(|server| server.leads()));

    let timer = move || {
        let label = if leads() { texts::HEARTBEAT } else { texts::TIME_OUT };
        (Move::Timer(id), label.into())
    };
    let power = move || if is_up() { (Move::Crash(id), "Crash".into()) } else { (Move::Restart(id), "Restart".into()) };
    let request_button = move |request: LabelledMove| {
        view! { <MoveButton id class="request" state=move || request.clone() /> }
    };

    view! {
        <MoveButton id class="timer" state=timer />
        <MoveButton id class="power" state=power />
        <Each items=move || with_game(page, |game| allowed_requests(game, id)) children=request_button />
    }
}

/// Returns the client requests of the level that the player can give to a server now.
fn allowed_requests(game: &Game, to: ServerId) -> Vec<LabelledMove> {
    let mut requests = Vec::new();
    for (card, request) in game.level().cards().iter().enumerate() {
        let give = Move::Give { card, to };
        if game.allows(give) {
            requests.push((give, texts::request(request)));
        }
    }
    requests
}

/// A button of a server. Its move and its label follow the game.
#[component]
fn MoveButton(
    id: ServerId,
    class: &'static str,
    state: impl Fn() -> LabelledMove + Send + Sync + 'static,
) -> impl IntoView {
    let page = use_page();
    let state = Memo::new(move |_| state());
    let next = move || state.with(|(next, _)| *next);
    let label = move || state.with(|(_, label)| label.clone());

    view! {
        <button
            class=class
            data-suggested=move || suggested(page) == Some(next())
            hidden=move || !with_game(page, |game| game.allows(next()))
            aria-label=move || t(of_server(label(), id))
            title=move || (label() == texts::HEARTBEAT).then(|| t(texts::NO_ELECTION))
            on:click=move |_| play(page, untrack(next), id)
        >
            {move || t(label())}
        </button>
    }
}

/// Makes a move in the row of a server. If its button is gone then, this row takes the focus.
pub(super) fn play(page: Page, next: Move, row: ServerId) {
    table::play(page, next);
    focus::suggest(move || browser::find(&format!("#board-row-{}", row.0)));
}
