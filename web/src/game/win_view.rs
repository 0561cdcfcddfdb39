//! The card of a win: first the harm, then the same moves against correct Raft.

use std::sync::Arc;

use leptos::prelude::*;
use raft_sim_classroom::game::Game;
use raft_sim_scenario::text::Text;

use super::table::go_to;
use super::text as words;
use super::view::WayOnButton;
use crate::dom::flow::When;
use crate::dom::signal::{WithSome as _, react};
use crate::dom::{browser, scheduler};
use crate::state::app_state::{Page, use_page};
use crate::state::open_game::{GameScene, OpenGame};
use crate::state::sentence::Sentence;
use crate::text::language::t;

/// The id of the button that goes on.
const GO_ON: &str = "win-go-on";

/// The words of the card in a scene.
#[derive(Clone, PartialEq, Default)]
struct WinWords {
    heading: Text,
    facts: Text,
    sources: Text,
    /// The button to the next scene.
    button: Option<Text>,
    /// True if the card has said everything.
    is_last: bool,
}

/// Returns the words of a scene, and the scene after it.
fn scene(open: &OpenGame) -> (WinWords, Option<GameScene>) {
    let game = &open.game;
    if let GameScene::Replay { replay, moves, has_rule } = &open.scene {
        let (end, heading) = (replay.correct.made().len(), words::replay(*moves, *has_rule));
        let next = Some(GameScene::Replay { replay: replay.clone(), moves: end, has_rule: *moves < end || !has_rule });
        if *moves < end {
            let (facts, button) = (replay.correct.until(*moves).news(), Some(words::TO_RESULT.into()));
            return (WinWords { heading, facts, button, ..WinWords::default() }, next);
        }
        let refusal = if *has_rule { replay.refusal.clone() } else { Text::default() };
        let facts = Text::sentences([refusal, replay.difference.clone()]);
        let sources = game.level().broken_rule().as_ref().map(words::sources).unwrap_or_default();
        let button = Some(if *has_rule { words::WITHOUT_RULE } else { words::WITH_RULE }.into());
        return (WinWords { heading, facts, sources, button, is_last: true }, next);
    }
    let Some(harm) = game.harm() else { return Default::default() };
    let (heading, facts, next) = match (harm.read, &open.scene) {
        (Some((button, _)), GameScene::Moves) => (harm.heading, harm.facts, Some((button, GameScene::Read))),
        (Some((_, read)), _) => (read.heading.clone(), read.facts.clone(), replay(game)),
        (None, _) => (harm.heading, harm.facts, replay(game)),
    };
    let (button, next) = next.unzip();
    (WinWords { heading, facts, sources: Text::default(), is_last: button.is_none(), button }, next)
}

/// Returns the button that starts the replay, and its first scene.
fn replay(game: &Game) -> Option<(Text, GameScene)> {
    let replay = Arc::new(game.replay()?);
    let moves = if browser::reduced_motion() { replay.correct.made().len() } else { 0 };
    Some((words::REPLAY.into(), GameScene::Replay { replay, moves, has_rule: true }))
}

/// The card.
#[component]
pub(super) fn WinCard() -> impl IntoView {
    let page = use_page();
    let open = page.game;
    let says = Memo::new(move |_| open.with_some(|open| scene(open).0));
    let is_last = Memo::new(move |_| says.with(|says| says.is_last));
    react(move || {
        is_last.track();
        scheduler::soon(move || take_focus(page));
    });
    let go_on = move |_| {
        if let Some(next) = open.with_untracked(|open| scene(open.as_ref()?).1) {
            go_to(page, next);
        }
    };
    view! {
        <section class="win-card" aria-labelledby="win-heading">
            <div role="status">
                <h2 id="win-heading">{move || t(says.get().heading)}</h2>
                <p id="win-facts">
                    <Sentence text=move || says.get().facts />
                </p>
                <small>{move || t(says.get().sources)}</small>
            </div>
            <When holds=move || says.with(|says| says.button.is_some())>
                <button id=move || if is_last.get() { "win-compare" } else { GO_ON } on:click=go_on>
                    {move || t(says.get().button.unwrap_or_default())}
                </button>
            </When>
            <When holds=move || is_last.get() && !page.embed>
                <WayOnButton id=GO_ON />
            </When>
        </section>
    }
}

/// Moves the focus to the next thing to do.
fn take_focus(page: Page) {
    if browser::may_take_focus(page.embed) {
        browser::focus(GO_ON);
    }
}
