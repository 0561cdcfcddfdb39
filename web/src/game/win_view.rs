//! The card of a win: the harm and the lesson of the level, and then the same moves against correct Raft.

use std::sync::Arc;

use leptos::prelude::*;
use raft_sim_classroom::game::Move;
use raft_sim_scenario::text::Text;

use super::table::go_to;
use super::text as texts;
use super::view::WayOnButton;
use crate::components::sentence::Sentence;
use crate::dom::flow::When;
use crate::dom::signal::{WithSome as _, react};
use crate::dom::{browser, scheduler};
use crate::state::app_state::{Page, use_page};
use crate::state::open_game::{GameScene, OpenGame};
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

/// Returns the words of the present scene.
fn words_of(open: &OpenGame) -> WinWords {
    let (game, level) = (&open.game, open.game.level());
    if let GameScene::Replay { replay, moves, has_rule } = &open.scene {
        let heading = texts::replay(*moves, *has_rule);
        if *moves < replay.correct.made().len() {
            let (facts, main) = (replay.correct.until(*moves).news(), Some(texts::TO_RESULT.into()));
            return WinWords { heading, facts, main, ..WinWords::default() };
        }
        let refusal = if *has_rule { replay.refusal.clone() } else { Text::default() };
        let facts = Text::sentences([refusal, replay.difference.clone()]);
        let sources = level.broken_rule().as_ref().map(texts::sources).unwrap_or_default();
        let other = Some(if *has_rule { texts::WITHOUT_RULE } else { texts::WITH_RULE }.into());
        return WinWords { heading, facts, sources, other, ..WinWords::default() };
    }
    let Some(harm) = game.harm() else { return WinWords::default() };
    let (heading, facts, other) = match (harm.read, &open.scene) {
        (Some((button, _)), GameScene::Moves) => (harm.heading, Text::default(), Some(button)),
        (Some((_, read)), _) => (read.heading.clone(), read.facts.clone(), None),
        (None, _) => (harm.heading, harm.facts, None),
    };
    WinWords {
        banner: if game.made().last() == Some(&Move::GiveUp) { texts::FINISHED_GAME } else { texts::WON }.into(),
        teaches: level.teaches().map(|sentence| sentence.to_owned().into()).unwrap_or_default(),
        main: level.broken_rule().map(|_| texts::REPLAY.into()),
        sources: Text::default(),
        heading,
        facts,
        other,
    }
}

/// Returns the scene after the main button, or after the other one.
fn next_scene(open: &OpenGame, is_main: bool) -> Option<GameScene> {
    Some(match &open.scene {
        GameScene::Replay { replay, has_rule, .. } => {
            let moves = replay.correct.made().len();
            GameScene::Replay { replay: replay.clone(), moves, has_rule: is_main || !has_rule }
        }
        _ if !is_main => GameScene::Read,
        _ => {
            let replay = Arc::new(open.game.replay()?);
            let moves = if browser::reduced_motion() { replay.correct.made().len() } else { 0 };
            GameScene::Replay { replay, moves, has_rule: true }
        }
    })
}

/// The card.
#[component]
pub(super) fn WinCard() -> impl IntoView {
    let page = use_page();
    let says = Memo::new(move |_| page.game.with_some(|open| words_of(open)));
    let buttons = Memo::new(move |_| says.with(|says| (says.main.is_some(), says.other.is_some())));
    react(move || {
        buttons.track();
        scheduler::soon(move || take_focus(page));
    });
    let advance = move |is_main| {
        if let Some(next) = page.game.with_untracked(|open| next_scene(open.as_ref()?, is_main)) {
            go_to(page, next);
        }
    };
    view! {
        <section class="win-card" aria-labelledby="win-heading">
            <div role="status">
                <p id="win-banner">{move || t(says.get().banner)}</p>
                <h2 id="win-heading">{move || t(says.get().heading)}</h2>
                <p id="win-teaches">{move || t(says.get().teaches)}</p>
                <p id="win-facts" hidden=move || says.with(|says| says.facts.is_empty())>
                    <Sentence text=move || says.get().facts />
                </p>
                <small>{move || t(says.get().sources)}</small>
            </div>
            <When holds=move || buttons.get().0>
                <button id=CONTINUE on:click=move |_| advance(true)>
                    {move || t(says.get().main.unwrap_or_default())}
                </button>
            </When>
            <When holds=move || !buttons.get().0 && !page.is_embed>
                <WayOnButton id=CONTINUE />
            </When>
            <When holds=move || buttons.get().1>
                <button id="win-other" on:click=move |_| advance(false)>
                    {move || t(says.get().other.unwrap_or_default())}
                </button>
            </When>
        </section>
    }
}

/// Moves the focus to the next thing to do.
fn take_focus(page: Page) {
    if browser::may_take_focus(page.is_embed) {
        browser::focus(CONTINUE);
    }
}
