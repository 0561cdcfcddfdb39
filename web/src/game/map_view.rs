//! The map: all levels with the player's wins, or with those in a link.

use std::sync::Arc;

use leptos::prelude::*;
use raft_library::levels;
use raft_sim_classroom::game::{Game, Solutions};
use raft_sim_classroom::level::Level;
use raft_sim_engine::share_link::route::{Overlay, Place, Route};
use raft_sim_scenario::text;

use super::linked_solutions::LinkedSolutions;
use super::share_view::SolutionsField;
use super::{link, table, text as texts};
use crate::components::modal::Modal;
use crate::dom::flow::Anew;
use crate::host;
use crate::state::page::{Page, use_page};
use crate::state::place::activity::EXERCISES_SECTION;
use crate::text::language::{authored, t};

/// A level, with its won game if the solutions have one.
struct MapEntry {
    level: Arc<Level>,
    win: Option<Game>,
}

/// The dialog with the map.
#[component]
pub fn LevelMapDialog() -> impl IntoView {
    let page = use_page();
    let linked = RwSignal::new(page.state::<LinkedSolutions>().0.take());
    host::focus_first_in("dialog");

    let open_exercises = move |_| open(page, Place::Library(EXERCISES_SECTION.into()).into());

    view! {
        <Modal title=texts::NAME>
            <div class="course">
                <Anew view=move || level_map(page, linked) />
            </div>
            <div class="with">
                <button on:click=open_exercises>{t("Exercises in the library")}</button>
            </div>
        </Modal>
    }
}

/// Shows the linked solutions until the player keeps them, and otherwise those of this browser.
fn level_map(page: Page, linked: RwSignal<Option<Solutions>>) -> impl IntoView {
    let from_link = linked.get();
    let is_linked = from_link.is_some();
    let solutions = from_link.unwrap_or_else(table::solutions);

    let entry = |level: Arc<Level>| MapEntry { win: solutions.game(&level).and_then(Result::ok), level };
    let entries: Vec<MapEntry> = levels::all().into_iter().map(entry).collect();
    let wins: Vec<Game> = entries.iter().filter_map(|entry| entry.win.clone()).collect();
    let win_count = wins.len();

    let keep_wins = move |_| {
        for win in &wins {
            table::store_win(page, win.clone());
        }
        page.set_dialog_content(Overlay::Map);
        linked.set(None);
    };
    let main_action = if is_linked {
        view! { <button on:click=keep_wins>{t(texts::KEEP)}</button> }.into_any()
    } else if let Some(index) = entries.iter().position(|entry| entry.win.is_none()) {
        view! { <ContinueButton index is_new=win_count == 0 /> }.into_any()
    } else {
        view! { <b>{t(texts::FINISHED)}</b> }.into_any()
    };

    let groups = level_groups(entries, is_linked);
    let link_placeholder = (!is_linked && solutions.is_empty()).then(|| {
        let words = text!("The “{field}” appears here after your first win.", field = texts::SOLUTIONS);
        view! { <p>{t(words)}</p> }
    });

    view! {
        <p>{t(if is_linked { texts::FROM_LINK } else { texts::ABOUT })}</p>
        <div class="why-row">
            {main_action} <span class="until">{t(texts::progress(win_count, levels::NAMES.len()))}</span>
        </div>
        <div class="level-map">{groups}</div>
        {(!is_linked).then(|| view! { <SolutionsField has_notice=true /> })}
        {link_placeholder}
    }
}

/// Shows the tiles in their order. Each group takes as many as it has levels.
fn level_groups(entries: Vec<MapEntry>, is_linked: bool) -> impl IntoView {
    let tile = |(MapEntry { level, win }, number)| view! { <LevelTile level number win is_linked /> };
    let mut tiles = entries.into_iter().zip(1..).map(tile);

    let groups = texts::GROUPS.map(|(name, count)| {
        let tiles = tiles.by_ref().take(count).collect_view();
        view! {
            <div class="level-group">
                <h3>{t(name)}</h3>
                <ol role="list">{tiles}</ol>
            </div>
        }
    });
    groups.collect_view()
}

fn open(page: Page, route: Route) {
    page.leave_dialog(move || _ = page.go(route));
}

/// The button that opens the first level without a win.
#[component]
fn ContinueButton(index: usize, is_new: bool) -> impl IntoView {
    let page = use_page();
    view! {
        <button class="primary first" on:click=move |_| open(page, link::shipped(levels::NAMES[index]).into())>
            {t(if is_new { texts::START.into() } else { texts::continue_with(index + 1) })}
        </button>
    }
}

/// A level on the map. The tile of a linked win opens its moves.
#[component]
fn LevelTile(level: Arc<Level>, number: usize, win: Option<Game>, is_linked: bool) -> impl IntoView {
    let page = use_page();
    let moves = win.map(|game| game.made());
    let opened_moves = if is_linked { moves.as_deref().unwrap_or_default() } else { &[] };
    let route = link::with_moves(link::shipped(level.name()), opened_moves);

    let count = moves.map(|moves| moves.len());
    let score = match (count, level.best()) {
        (Some(count), Some(best)) if count > best => format!("✓ {} · {}", t(texts::moves(count)), t(texts::best(best))),
        (Some(count), Some(_)) => format!("★ {}", t(texts::moves(count))),
        (Some(_), None) => t(texts::SOLVED),
        (None, _) => String::new(),
    };

    view! {
        <li>
            <button class="level-tile" data-won=count.is_some() on:click=move |_| open(page, route.clone())>
                <i>{number.to_string()}</i>
                " "
                <b>{authored(level.title())}</b>
                " "
                <small>{score}</small>
            </button>
        </li>
    }
}
