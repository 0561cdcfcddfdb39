//! The hint in the strip of a level, and the button that asks for it or follows its advice to go back.

use leptos::prelude::*;
use raft_sim_classroom::game::{Game, Hint};
use raft_sim_scenario::text::Text;

use super::hint::{self, ShownHint};
use super::table::{self, with_game};
use super::text as texts;
use crate::state::page::use_page;
use crate::text::language::t;

/// The hint: a bold start, and its rest.
#[component]
pub(super) fn HintLine() -> impl IntoView {
    let page = use_page();
    let parts = Memo::new(move |_| {
        let shown = hint::shown(page);
        with_game(page, |game| sentences(game, shown))
    });

    view! {
        <p
            id="level-hint"
            class:told=move || parts.with(|parts| *parts != Default::default())
            aria-busy=move || (hint::shown(page) == ShownHint::Searching).to_string()
        >
            <b>{move || t(parts.get().0)}</b>
            " "
            {move || t(parts.get().1)}
        </p>
    }
}

/// Returns the bold start of a hint, and its rest.
fn sentences(game: &Game, shown: ShownHint) -> (Text, Text) {
    let written = game.level().hints();
    match (shown, game.dead_end()) {
        (ShownHint::Written(index), _) => {
            let is_idea = index == 0 && !game.made().is_empty();
            let head = if is_idea { texts::IDEA.into() } else { texts::hint(index + 1, written.len()) };
            (head, written.get(index).map(Text::from).unwrap_or_default())
        }
        (_, Some(reason)) => (texts::DEAD_END.into(), reason),
        (ShownHint::Hidden, _) => Default::default(),
        (ShownHint::Searching, _) => (Text::default(), texts::SEARCHING.into()),
        (ShownHint::Found(Hint::Move(next, left)), _) => (texts::advice(game, next), texts::moves_left(left)),
        (ShownHint::Found(Hint::GoBack(_)), _) => (texts::NOT_FOUND.into(), texts::EARLIER_WIN.into()),
        (ShownHint::Found(_), _) => (texts::NOT_FOUND.into(), Text::default()),
    }
}

/// The button that asks for a hint. If the hint is to go back, the button does that.
#[component]
pub(super) fn HintButton() -> impl IntoView {
    let page = use_page();
    // The number of moves to keep, if the hint is to go back.
    let back_to = move || match hint::shown(page) {
        ShownHint::Found(Hint::GoBack(moves)) => Some(moves),
        _ => None,
    };
    let game = move || page.game.get_untracked().map(|open| open.game.clone());

    let press = move |_| {
        if let Some(moves) = untrack(back_to) {
            table::go_back(page, moves);
            if let Some(game) = game()
                && game.guide().is_none()
            {
                hint::show_for_position(page, game);
            }
        } else if let Some(game) = game() {
            hint::show_next(page, game);
        }
    };

    view! {
        <button id="level-hint-button" data-back=move || back_to().is_some() on:click=press>
            {move || t(back_to().map_or(texts::HINT.into(), texts::go_back))}
        </button>
    }
}
