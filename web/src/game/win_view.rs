//! The card of a win: the harm and the lesson of the level, and then the same moves against correct Raft.
//!
//! In a replay, `moves` is the number of moves shown so far. `has_rule` is true while the picture shows correct Raft,
//! and false for the player's own game with its broken rule.

use std::sync::Arc;

use leptos::prelude::*;
use raft_sim_classroom::game::{Game, Move, Replay};
use raft_sim_scenario::text::Text;

use super::table::go_to;
use super::text as texts;
use super::view::ContinueButton;
use crate::components::reference_view::WithReferences;
use crate::components::sentence::Sentence;
use crate::dom::browser;
use crate::dom::flow::When;
use crate::host::{self, scheduler};
use crate::signal::{WithSome as _, react};
use crate::state::learning::open_game::{GameScene, OpenGame};
use crate::state::page::{Page, use_page};
use crate::text::language::t;

/// The id of the button that goes on.
const CONTINUE: &str = "win-go-on";

/// The words of the card in a scene.
#[derive(Clone, PartialEq, Default)]
struct WinWords {
    /// The line that announces the win; empty during the replay.
    banner: Text,
    heading: Text,
    facts: Text,
    /// The lesson of the level.
    teaches: Text,
    sources: Text,
    /// The button that goes on; `None` if the card has said everything.
    main: Option<Text>,
    /// The button that shows another picture of the same thing.
    other: Option<Text>,
}

/// A button of the card, as in [`WinWords`].
#[derive(Clone, Copy, PartialEq)]
enum Button {
    Main,
    Other,
}

fn words_of(open: &OpenGame) -> WinWords {
    match &open.scene {
        GameScene::Replay { replay, moves, has_rule } => replay_words(&open.game, replay, *moves, *has_rule),
        scene => harm_words(&open.game, scene),
    }
}

/// Announces the win, and says how it harms a client.
fn harm_words(game: &Game, scene: &GameScene) -> WinWords {
    let Some(harm) = game.harm() else { return WinWords::default() };
    let level = game.level();
    let has_given_up = game.made().last() == Some(&Move::GiveUp);
    let mut words = WinWords {
        banner: if has_given_up { texts::FINISHED_GAME } else { texts::WON }.into(),
        heading: harm.heading,
        teaches: level.teaches().map(|sentence| sentence.to_owned().into()).unwrap_or_default(),
        main: level.broken_rule().is_some().then(|| texts::REPLAY.into()),
        ..WinWords::default()
    };

    // If it takes a read to show the harm, the card first offers that read, and then has its facts.
    match (harm.read, scene) {
        (None, _) => words.facts = harm.facts,
        (Some((label, _)), GameScene::Moves) => words.other = Some(label),
        (Some((_, read)), _) => {
            words.heading = read.heading.clone();
            words.facts = read.facts.clone();
        }
    }
    words
}

/// Describes the latest move of a replay, or at its end the difference from the player's game.
fn replay_words(game: &Game, replay: &Replay, moves: usize, has_rule: bool) -> WinWords {
    let heading = texts::replay(moves, has_rule);
    if moves < replay.correct.made().len() {
        let facts = replay.correct.until(moves).news();
        return WinWords { heading, facts, main: Some(texts::TO_RESULT.into()), ..WinWords::default() };
    }

    let refusal = if has_rule { replay.refusal.clone() } else { Text::default() };
    WinWords {
        heading,
        facts: Text::sentences([refusal, replay.difference.clone()]),
        sources: game.level().broken_rule().as_ref().map(texts::sources).unwrap_or_default(),
        other: Some(if has_rule { texts::WITHOUT_RULE } else { texts::WITH_RULE }.into()),
        ..WinWords::default()
    }
}

fn next_scene(open: &OpenGame, button: Button) -> Option<GameScene> {
    Some(match (&open.scene, button) {
        // The main button skips to the end, where the other one switches between the two games.
        (GameScene::Replay { replay, has_rule, .. }, _) => {
            let moves = replay.correct.made().len();
            GameScene::Replay { replay: replay.clone(), moves, has_rule: button == Button::Main || !has_rule }
        }
        (_, Button::Other) => GameScene::Read,
        (_, Button::Main) => {
            let replay = Arc::new(open.game.replay()?);
            let moves = if host::reduced_motion() { replay.correct.made().len() } else { 0 };
            GameScene::Replay { replay, moves, has_rule: true }
        }
    })
}

/// The card of a win. It takes the focus whenever a button comes or goes.
#[component]
pub(super) fn WinCard() -> impl IntoView {
    let page = use_page();
    let words = Memo::new(move |_| page.game.with_some(|open| words_of(open)));
    let buttons = Memo::new(move |_| words.with(|words| (words.main.is_some(), words.other.is_some())));
    let has_main = move || buttons.get().0;
    let has_other = move || buttons.get().1;

    react(move || {
        buttons.track();
        scheduler::soon(move || take_focus(page));
    });

    let advance = move |button| {
        if let Some(next) = page.game.with_untracked(|open| next_scene(open.as_ref()?, button)) {
            go_to(page, next);
        }
    };

    view! {
        <section class="win-card" aria-labelledby="win-heading">
            <div role="status">
                <p id="win-banner">{move || t(words.get().banner)}</p>
                <h2 id="win-heading">{move || t(words.get().heading)}</h2>
                <p id="win-teaches">{move || t(words.get().teaches)}</p>
                <p id="win-facts" hidden=move || words.with(|words| words.facts.is_empty())>
                    <Sentence text=move || words.get().facts />
                </p>
                <small>
                    <WithReferences said=move || t(words.get().sources) />
                </small>
            </div>
            <When holds=has_main>
                <button id=CONTINUE on:click=move |_| advance(Button::Main)>
                    {move || t(words.get().main.unwrap_or_default())}
                </button>
            </When>
            <When holds=move || !has_main() && !page.is_embed>
                <ContinueButton id=CONTINUE />
            </When>
            <When holds=has_other>
                <button id="win-other" on:click=move |_| advance(Button::Other)>
                    {move || t(words.get().other.unwrap_or_default())}
                </button>
            </When>
        </section>
    }
}

/// Moves the focus to the next thing to do.
fn take_focus(page: Page) {
    if browser::may_take_focus(page.is_embed) {
        host::focus(CONTINUE);
    }
}
