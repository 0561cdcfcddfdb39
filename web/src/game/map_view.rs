//! The map: all levels with the player's wins, or with those in a link.

use std::cell::Cell;
use std::sync::Arc;

use leptos::prelude::*;
use raft_library::levels;
use raft_sim_classroom::game::{Game, Solutions};
use raft_sim_classroom::level::Level;
use raft_sim_engine::share_link::route::{Overlay, Place, Route};
use raft_sim_scenario::text;

use super::share_view::SolutionsField;
use super::{link, table, text as texts};
use crate::components::modal::Modal;
use crate::dom::browser;
use crate::dom::flow::Anew;
use crate::state::activity::EXERCISES_SECTION;
use crate::state::app_state::{Page, use_page};
use crate::text::common;
use crate::text::language::{authored, t};

/// The solutions in the link that opens the map.
#[derive(Default)]
struct LinkedSolutions(Cell<Option<Solutions>>);

/// Lets the next map show the solutions in a link. Returns false if the link has an error.
pub fn take_link(page: Page, link: &str) -> bool {
    match Solutions::read(link) {
        Ok(solutions) => page.state::<LinkedSolutions>().0.set(Some(solutions)),
        Err(why) => {
            page.show_error(texts::NO_LINK, common::error(why), "");
            return false;
        }
    }
    true
}

/// The map.
#[component]
pub fn LevelMapDialog() -> impl IntoView {
    let page = use_page();
    let linked = RwSignal::new(page.state::<LinkedSolutions>().0.take());
    let map = move || {
        let (is_linked, solutions) = linked.get().map_or_else(|| (false, table::solutions()), |linked| (true, linked));
        let with_win = |level: Arc<Level>| (solutions.game(&level).and_then(Result::ok), level);
        let all: Vec<_> = levels::all().into_iter().map(with_win).collect();
        let wins: Vec<Game> = all.iter().filter_map(|(win, _)| win.clone()).collect();
        let (won, next) = (wins.len(), all.iter().position(|(win, _)| win.is_none()));
        let keep = move |_| {
            wins.iter().cloned().for_each(|win| table::keep(page, win));
            page.dialog_content.set(Some(Overlay::Map));
            linked.set(None);
        };
        let first = match (is_linked, next) {
            (true, _) => view! { <button on:click=keep>{t(texts::KEEP)}</button> }.into_any(),
            (false, Some(place)) => view! { <GoOnButton place is_new=won == 0 /> }.into_any(),
            (false, None) => view! { <b>{t(texts::FINISHED)}</b> }.into_any(),
        };
        let mut tiles =
            all.into_iter().zip(1..).map(|((win, level), number)| view! { <LevelTile level number win is_linked /> });
        let groups = texts::GROUPS.map(|(name, count)| {
            let tiles = tiles.by_ref().take(count).collect_view();
            view! {
                <div class="level-group">
                    <h3>{t(name)}</h3>
                    <ol role="list">{tiles}</ol>
                </div>
            }
        });
        let promise = (!is_linked && solutions.is_empty()).then(|| {
            let words = text!("The “{field}” appears here after your first win.", field = texts::SOLUTIONS);
            view! { <p>{t(words)}</p> }
        });
        view! {
            <p>{t(if is_linked { texts::FROM_LINK } else { texts::ABOUT })}</p>
            <div class="why-row">{first} <span class="until">{t(texts::progress(won, levels::NAMES.len()))}</span></div>
            <div class="level-map">{groups.collect_view()}</div>
            {(!is_linked).then(|| view! { <SolutionsField has_notice=true /> })}
            {promise}
        }
    };
    browser::enter("dialog");
    view! {
        <Modal title=texts::NAME>
            <div class="course">
                <Anew view=map />
            </div>
            <div class="with">
                <button on:click=move |_| open(
                    page,
                    Place::Library(EXERCISES_SECTION.into()).into(),
                )>{t("Exercises in the library")}</button>
            </div>
        </Modal>
    }
}

fn open(page: Page, route: Route) {
    page.leave_dialog(move || _ = page.go(route));
}

/// The button that opens the first level without a win.
#[component]
fn GoOnButton(place: usize, is_new: bool) -> impl IntoView {
    let page = use_page();
    view! {
        <button class="primary first" on:click=move |_| open(page, link::shipped(levels::NAMES[place]).into())>
            {t(if is_new { texts::START.into() } else { texts::continue_with(place + 1) })}
        </button>
    }
}

/// A level on the map. The tile of a linked win opens its moves.
#[component]
fn LevelTile(level: Arc<Level>, number: usize, win: Option<Game>, is_linked: bool) -> impl IntoView {
    let (page, made) = (use_page(), win.map(|game| game.made()));
    let route =
        link::with_moves(link::shipped(level.name()), made.as_deref().filter(|_| is_linked).unwrap_or_default());
    let count = made.map(|made| made.len());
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
