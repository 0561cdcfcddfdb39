//! The controls over the picture: for each server the messages that wait, and its buttons.

use leptos::prelude::*;
use raft_core::ServerId;
use raft_sim_classroom::game::{Game, Move};
use raft_sim_picture::geometry::Rect;
use raft_sim_picture::seating::BoardRow;
use raft_sim_scenario::text::Text;

use super::pile_view::{OpenPile, PileButton};
use super::table::{self, with_game};
use super::text as words;
use super::win_view::WinCard;
use crate::dom::flow::{Each, When};
use crate::dom::{browser, scheduler};
use crate::state::app_state::{Page, use_page};
use crate::state::board::BoardRows;
use crate::text::language::t;

/// The moves of the player, or the card of a win. It covers the picture.
#[component]
pub fn GameBoard() -> impl IntoView {
    let page = use_page();
    let first = Memo::new(move |_| row(page, ServerId(1)));
    let lane = move || first.get().map(|row| row.inbox).unwrap_or_default();
    view! {
        <div
            class="board"
            data-beside=move || first.get().is_some_and(|row| row.is_beside)
            style=("--lane-left", move || pixels(lane().left))
            style=("--lane-width", move || pixels(lane().width()))
        >
            <When holds=move || !with_game(page, Game::is_won) fallback=|| view! { <WinCard /> }>
                <Each items=move || page.roster.get().0 let:id>
                    <ServerMoves id />
                </Each>
                <OpenPile />
            </When>
        </div>
    }
}

/// Returns the free areas in the row of a server, and subscribes to them.
pub(super) fn row(page: Page, id: ServerId) -> Option<BoardRow> {
    page.state::<BoardRows>().0.with(|rows| rows.iter().find(|row| row.id == id).copied())
}

pub(super) fn pixels(length: f64) -> String {
    format!("{}px", length as i32)
}

/// The messages for a server, and its buttons.
#[component]
fn ServerMoves(id: ServerId) -> impl IntoView {
    let page = use_page();
    let row = Memo::new(move |_| row(page, id));
    let allows = move |next| with_game(page, |game| game.allows(next));
    let is_up = move || with_game(page, |game| game.world().server(id).is_some_and(|server| server.is_up()));
    let leads = move || with_game(page, |game| game.world().server(id).is_some_and(|server| server.leads()));
    let requests = move || {
        let all = with_game(page, |game| game.level().cards().iter().map(words::request).collect::<Vec<_>>());
        let give = |(card, words)| (Move::Give { card, to: id }, words);
        all.into_iter().enumerate().map(give).filter(|(next, _)| allows(*next)).collect::<Vec<_>>()
    };
    let request = move |(next, words): (Move, Text)| {
        view! { <MoveButton id class="request" state=move || (next, words.clone()) /> }
    };
    let timer = move || (Move::Timer(id), if leads() { words::HEARTBEAT } else { words::FIRE_TIMER }.into());
    let power = move || if is_up() { (Move::Crash(id), "Crash".into()) } else { (Move::Restart(id), "Restart".into()) };
    view! {
        <div id=format!("board-row-{}", id.0) class="board-row" role="group" tabindex="-1" aria-label=t(words::row(id))>
            <Placed class="inbox" area=move || row.get().map(|row| row.inbox)>
                <Each items=move || with_game(page, |game| game.piles(id)) let:pile>
                    <PileButton pile />
                </Each>
            </Placed>
            <Placed class="server-moves" area=move || row.get().map(|row| row.buttons)>
                <MoveButton id class="timer" state=timer />
                <MoveButton id class="power" state=power />
                <Each items=requests children=request />
            </Placed>
        </div>
    }
}

/// A box over an area of the picture.
#[component]
fn Placed(
    class: &'static str,
    area: impl Fn() -> Option<Rect> + Send + Sync + 'static,
    children: Children,
) -> impl IntoView {
    let area = Memo::new(move |_| area());
    let length = move |of: fn(Rect) -> f64| move || pixels(area.get().map_or(0.0, of));
    view! {
        <div
            class=class
            hidden=move || area.with(Option::is_none)
            style:left=length(|area| area.left)
            style:top=length(|area| area.top)
            style:width=length(|area| area.width())
            style:height=length(|area| area.height())
        >
            {children()}
        </div>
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
            aria-label=move || t(words::of_server(words(), id))
            title=move || (words() == words::HEARTBEAT).then(|| t(words::NO_ELECTION))
            on:click=move |_| play(page, untrack(next), id)
        >
            {move || t(words())}
        </button>
    }
}

/// Returns the move that the guide of the level suggests.
pub(super) fn suggested(page: Page) -> Option<Move> {
    with_game(page, |game| game.guide().map(|(next, _)| next))
}

/// Makes a move in the row of a server. If its button is gone then, this row takes the focus.
pub(super) fn play(page: Page, next: Move, row: ServerId) {
    table::play(page, next);
    scheduler::soon(move || {
        if browser::document().active_element().is_none_or(|at| at.tag_name() == "BODY") {
            browser::focus(&format!("board-row-{}", row.0));
        }
    });
}
