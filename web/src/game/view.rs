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
use crate::components::modal::HelpButton;
use crate::components::place_link::PlaceLink;
use crate::components::sentence::Sentence;
use crate::dom::direction::directed;
use crate::dom::flow::{Anew, When};
use crate::dom::icons::DownIcon;
use crate::dom::widgets::CloseButton;
use crate::host;
use crate::signal::WithSome as _;
use crate::state::learning::open_game::GameScene;
use crate::state::page::{Dialog, Page, use_page};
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

    // A level has at most eight controls around its board, and a win or "I give up" takes the last place.
    let has_room_for_help = move || with_game(page, |game| !game.is_won() && !game.allows(Move::GiveUp));

    view! {
        <div class="talk-head">
            <button class="chooser" aria-haspopup="dialog" on:click=move |_| open_map(page)>
                <span id="level-name">{move || t(name())}</span>
                <DownIcon />
            </button>
            <Anew view=way_out />
        </div>
        <span class="space" />
        <When holds=has_room_for_help>
            <HelpButton />
        </When>
        <ShareButton />
    }
}

/// The button that opens the links of the level.
#[component]
fn ShareButton() -> impl IntoView {
    let page = use_page();
    view! {
        <button class="quiet" aria-haspopup="dialog" on:click=move |_| page.open_dialog(Dialog::Share)>
            {t("Share")}
        </button>
    }
}

/// Returns the stop of the course from which the player has come, and subscribes to it.
fn chapter(page: Page) -> Option<Route> {
    page.game.with_some(|open| open.route.back.as_deref().cloned())
}

fn open_map(page: Page) {
    page.go(Overlay::Map);
}

/// The goal of the level, and its broken rule.
#[component]
pub fn LevelTask() -> impl IntoView {
    let page = use_page();
    let about = Memo::new(move |_| with_game(page, |game| game.level().about().to_vec()));
    let details = move || about.with(|about| Text::sentences(about.iter().skip(1).cloned().map(Text::from)));

    view! {
        <section class="level-task" aria-labelledby="level-goal">
            <div>
                <b>{move || t(if with_game(page, Game::is_won) { texts::SOLVED } else { texts::YOUR_GOAL })}</b>
                <h2 id="level-goal">
                    {move || directed(authored(about.with(|about| about.first().cloned().unwrap_or_default())))}
                </h2>
                <p>{move || t(details())}</p>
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
        let has_rule = page.game.with_some(|open| matches!(open.scene, GameScene::Replay { has_rule: true, .. }));
        with_game(page, |game| game.level().broken_rule()).map(|rule| (t(rule.sentence), has_rule))
    });

    let line = move || {
        let Some((sentence, has_rule)) = rule.get() else {
            return view! { <p class="level-rule">{t(texts::NONE_BROKEN)}</p> }.into_any();
        };

        // The paper's rule reads `start right end`, and the broken one `start wrong end`.
        let [start, right, wrong, end] = rule_parts(&sentence).unwrap_or([&sentence, "", "", ""]).map(String::from);
        let middle = match has_rule {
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
            <p class="level-rule" data-broken=!has_rule>
                <b>{t(if has_rule { texts::CORRECT } else { texts::BROKEN })}</b>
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
    let move_count = Memo::new(move |_| with_game(page, |game| game.made().len()));
    let best = move || with_game(page, |game| if game.guide().is_none() { game.level().best() } else { None });
    let is_won = move || with_game(page, Game::is_won);

    let undo_button = move |name: &'static str, undo: fn(Page)| {
        view! {
            <button aria-disabled=move || (move_count.get() == 0).to_string() on:click=move |_| undo(page)>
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
                <b>{move || t(texts::moves(move_count.get()))}</b>
                " "
                <span>{move || t(best().map(texts::best).unwrap_or_default())}</span>
            </p>
            <div class="level-buttons">
                <When holds=move || !is_won()>
                    <HintButton />
                    {undo_button(texts::UNDO, table::undo)}
                </When>
                {undo_button(texts::START_OVER, |page| table::go_back(page, 0))}
                <When holds=move || with_game(page, |game| game.allows(Move::GiveUp))>
                    <button on:click=move |_| table::play(page, Move::GiveUp)>{t(texts::GIVE_UP)}</button>
                </When>
                <When holds=is_won>
                    <ContinueButton />
                </When>
            </div>
        </section>
    }
}

/// Returns the sentence about the present position.
fn news(game: &Game) -> Text {
    let move_count = game.made().len();
    if game.is_won() {
        return texts::score(move_count, game.level().best(), game.has_followed_guide());
    }
    if let Some((_, instruction)) = game.guide() {
        return instruction.to_owned().into();
    }
    if move_count == 0 {
        return texts::FIRST_MOVE.into();
    }

    let news = game.news();
    if news.is_empty() { texts::YOUR_MOVE.into() } else { news }
}

/// The button that leads on from a won level: back to the course, to the next one, or to the map. An embed stays at its
/// level.
#[component]
pub(super) fn ContinueButton(#[prop(optional)] id: Option<&'static str>) -> impl IntoView {
    let page = use_page();
    if page.is_embed {
        return view! { <ShareButton /> }.into_any();
    }

    // Numbers start at 1, so that of this level is the index of the next one.
    let next = move || with_game(page, |game| levels::NAMES.get(levels::number(game.level().name())?));
    let advance = move |_| match untrack(|| (chapter(page), next())) {
        (Some(route), _) => _ = page.go(route),
        (None, Some(name)) => {
            page.go(link::shipped(name));
            host::focus_soon("board-row-1");
        }
        (None, None) => open_map(page),
    };
    let words = move || match (chapter(page), next()) {
        (Some(_), _) => texts::TO_COURSE,
        (None, Some(_)) => texts::NEXT,
        (None, None) => texts::ALL_LEVELS,
    };

    view! {
        <button id=id on:click=advance>
            {move || t(words())}
        </button>
    }
    .into_any()
}
