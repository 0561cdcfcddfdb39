//! The frame of a level: its name, its goal and its rule above the board, and the strip under it.

use leptos::prelude::*;
use raft_library::levels;
use raft_sim_classroom::game::{Game, Move};
use raft_sim_classroom::level::rule_parts;
use raft_sim_engine::share_link::route::{Overlay, Place, Route};
use raft_sim_scenario::text::Text;

use super::hint_view::{HintButton, HintLine};
use super::table::{self, with_game};
use super::{link, text as texts};
use crate::components::place_link::PlaceLink;
use crate::components::sentence::Sentence;
use crate::dom::browser;
use crate::dom::direction::directed;
use crate::dom::flow::{Anew, When};
use crate::dom::icons::DownIcon;
use crate::dom::signal::WithSome as _;
use crate::dom::widgets::CloseButton;
use crate::state::app_state::{Dialog, Page, use_page};
use crate::state::open_game::GameScene;
use crate::text::language::{authored, t};

/// The parts of the header in a level: its name, which opens the map, and the ways out.
#[component]
pub fn LevelHead() -> impl IntoView {
    let page = use_page();
    let name = move || page.game.with_some(|open| open.title.clone());
    let way_out = move || match chapter(page) {
        Some(route) => view! {
            <PlaceLink route class="button way-back">
                <span>{t(texts::TO_COURSE)}</span>
            </PlaceLink>
        }
        .into_any(),
        None => view! { <CloseButton name=texts::LEAVE close=move || _ = page.go(Place::Start) /> }.into_any(),
    };
    view! {
        <div class="talk-head">
            <button class="chooser" aria-haspopup="dialog" on:click=move |_| open_map(page)>
                <span id="level-name">{move || t(name())}</span>
                <DownIcon />
            </button>
            <Anew view=way_out />
        </div>
        <span class="space" />
        <ShareButton />
    }
}

/// The button that opens the links of the level.
#[component]
fn ShareButton() -> impl IntoView {
    let page = use_page();
    view! {
        <button class="quiet" aria-haspopup="dialog" on:click=move |_| page.dialog.set(Some(Dialog::Share))>
            {t("Share")}
        </button>
    }
}

/// Returns the stop of the course from which the player has come, and subscribes to it.
fn chapter(page: Page) -> Option<Route> {
    page.game.with_some(|open| open.route.back.as_deref().cloned())
}

fn number(game: &Game) -> Option<usize> {
    levels::number(game.level().name())
}

fn open_map(page: Page) {
    page.go(Overlay::Map);
}

/// The goal of the level, and its broken rule.
#[component]
pub fn LevelTask() -> impl IntoView {
    let page = use_page();
    let about = Memo::new(move |_| with_game(page, |game| game.level().about().to_vec()));
    let more = move || about.with(|about| Text::sentences(about.iter().skip(1).cloned().map(Text::from)));
    view! {
        <section class="level-task" aria-labelledby="level-goal">
            <div>
                <b>{move || t(if with_game(page, Game::is_won) { texts::SOLVED } else { texts::YOUR_GOAL })}</b>
                <h2 id="level-goal">
                    {move || directed(authored(about.with(|about| about.first().cloned().unwrap_or_default())))}
                </h2>
                <p>{move || t(more())}</p>
            </div>
            <RuleOfLevel />
        </section>
    }
}

/// The rule in one line. The paper's words are struck out, except in the replay.
#[component]
fn RuleOfLevel() -> impl IntoView {
    let page = use_page();
    let rule = Memo::new(move |_| {
        let is_kept = page.game.with_some(|it| matches!(it.scene, GameScene::Replay { has_rule: true, .. }));
        with_game(page, |game| game.level().broken_rule()).map(|rule| (t(rule.sentence), is_kept))
    });
    let line = move || {
        let Some((sentence, is_kept)) = rule.get() else {
            return view! { <p class="level-rule">{t(texts::NONE_BROKEN)}</p> }.into_any();
        };
        let [start, right, wrong, end] = rule_parts(&sentence).unwrap_or([&sentence, "", "", ""]).map(String::from);
        let middle = match is_kept {
            true => view! { <strong>{right}</strong> }.into_any(),
            false => view! {
                <span class="unseen">{t(texts::NO_LONGER)} " "</span>
                <del>{right}</del>
                " "
                <span class="unseen">{t(texts::INSTEAD)} " "</span>
                <strong>{wrong}</strong>
            }
            .into_any(),
        };
        view! {
            <p class="level-rule" data-broken=!is_kept>
                <b>{t(if is_kept { texts::CORRECT } else { texts::BROKEN })}</b>
                " "
                {start}
                {middle}
                {end}
            </p>
        }
        .into_any()
    };
    view! { <Anew view=line /> }
}

/// The strip under the board: what the last move did, a hint, the number of moves, and the buttons that are no moves.
#[component]
pub fn LevelStrip() -> impl IntoView {
    let page = use_page();
    let made = Memo::new(move |_| with_game(page, |game| game.made().len()));
    let (best, is_won) = (
        move || with_game(page, |game| game.level().best().filter(|_| game.guide().is_none())),
        move || with_game(page, Game::is_won),
    );
    let back = move |name: &'static str, is_all: bool| {
        view! {
            <button aria-disabled=move || (made.get() == 0).to_string() on:click=move |_| table::undo(page, is_all)>
                {t(name)}
            </button>
        }
    };
    view! {
        <section class="level-strip" aria-label=t(texts::STRIP)>
            <div class="level-says" role="status" tabindex="0">
                <p id="level-news">
                    <Sentence text=move || with_game(page, news) />
                </p>
                <HintLine />
            </div>
            <p id="level-count">
                <b>{move || t(texts::moves(made.get()))}</b>
                " "
                <span>{move || t(best().map(texts::best).unwrap_or_default())}</span>
            </p>
            <div class="level-buttons">
                <When holds=move || !is_won()>
                    <HintButton />
                    {back(texts::UNDO, false)}
                </When>
                {back(texts::START_OVER, true)}
                <When holds=move || with_game(page, |game| game.allows(Move::GiveUp))>
                    <button on:click=move |_| table::play(page, Move::GiveUp)>{t(texts::GIVE_UP)}</button>
                </When>
                <When holds=is_won>
                    <WayOnButton />
                </When>
            </div>
        </section>
    }
}

fn news(game: &Game) -> Text {
    match (game.guide(), game.made().len(), game.news()) {
        (_, made, _) if game.is_won() => texts::score(made, game.level().best(), game.has_followed_guide()),
        (Some((_, says)), ..) => says.to_owned().into(),
        (None, 0, _) => texts::FIRST_MOVE.into(),
        (None, _, news) if news.is_empty() => texts::YOUR_MOVE.into(),
        (None, _, news) => news,
    }
}

/// The button that leads on from a won level: back to the course, to the next one, or to the map. An embed stays at its
/// level.
#[component]
pub(super) fn WayOnButton(#[prop(optional)] id: Option<&'static str>) -> impl IntoView {
    let page = use_page();
    if page.is_embed {
        return view! { <ShareButton /> }.into_any();
    }
    let next = move || with_game(page, |game| levels::NAMES.get(number(game)?));
    let go_on = move |_| match untrack(|| (chapter(page), next())) {
        (Some(route), _) => _ = page.go(route),
        (None, Some(name)) => {
            page.go(link::shipped(name));
            browser::focus_soon("board-row-1");
        }
        (None, None) => open_map(page),
    };
    let words = move || match (chapter(page), next()) {
        (Some(_), _) => texts::TO_COURSE,
        (None, Some(_)) => texts::NEXT,
        (None, None) => texts::ALL_LEVELS,
    };
    view! {
        <button id=id on:click=go_on>
            {move || t(words())}
        </button>
    }
    .into_any()
}
