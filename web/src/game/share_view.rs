//! The links of the game: to a level, to its moves, and to all solutions of the player.

use leptos::prelude::*;
use raft_sim_engine::share_link::route::Route;

use super::table::solutions;
use super::text as texts;
use crate::components::link_notice::LinkNotice;
use crate::components::modal::Modal;
use crate::components::one_file::OneFile;
use crate::dom::copy_and_save::CopyField;
use crate::state::page::use_page;
use crate::state::sharing::link_base;
use crate::text::language::t;

/// The share dialog of a level. `embed` creates the field with the embed code from a fragment and a title.
#[component]
pub fn ShareLevelDialog(embed: fn(String, String) -> AnyView) -> impl IntoView {
    let open = use_page().game.get_untracked()?;
    let source = open.shown_source();
    let title = open.game.level().title().to_owned();

    let fragment = Route::from(open.route.place.clone()).to_string();
    let level_link = fragment.clone();
    let file = OneFile { title: title.clone(), link: fragment.clone() };
    let file = Callback::new(move |()| file.clone());

    let moves = Route { back: None, ..open.route.clone() }.to_string();
    let has_moves = !open.game.made().is_empty();
    // The field without rows takes the focus. Whoever has won wants to share their moves.
    let (level_rows, moves_rows) = if open.game.is_won() { (1, 0) } else { (0, 1) };
    let moves_field = has_moves.then(|| {
        view! { <CopyField id="moves-link" name=texts::MOVES_LINK rows=moves_rows text=move || link_base::get() + &moves /> }
    });

    Some(view! {
        <Modal title=texts::SHARE has_fields=true notice=move || view! { <LinkNotice file /> }>
            <CopyField
                id="share-link"
                name=texts::LEVEL_LINK
                rows=level_rows
                text=move || link_base::get() + &level_link
            />
            {moves_field}
            <SolutionsField />
            {embed(fragment[1..].into(), title)}
            <CopyField id="share-text" name=texts::AS_TEXT rows=7 text=move || source.clone() />
        </Modal>
    })
}

/// The link with all wins of this browser, if it has one.
#[component]
pub(super) fn SolutionsField(#[prop(optional)] has_notice: bool) -> impl IntoView {
    let solutions = solutions();
    if solutions.is_empty() {
        return None;
    }

    let fragment = solutions.link();
    let text = move || link_base::get() + &fragment;
    let notes = move || {
        view! {
            <small>{t(texts::HAND_IN)}</small>
            {has_notice.then(|| view! { <LinkNotice is_hand_in=true /> })}
        }
    };

    Some(view! { <CopyField id="solutions-link" name=texts::SOLUTIONS rows=2 text notes /> })
}
