//! The buttons of the moves: those of a server, and those for all waiting messages.

use leptos::prelude::*;
use raft_core::ServerId;
use raft_sim_classroom::whiteboard::{Wait, WaitingPile};
use raft_sim_engine::world::node_host::Condition;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Action, Select, Which, Who};

use super::text as texts;
use crate::components::board::of_server;
use crate::dom::flow::{Anew, When};
use crate::host;
use crate::state::page::use_page;
use crate::state::playback::Edit;
use crate::state::selection::Selection;
use crate::text::language::{t, verbatim};

pub(super) const ALL_MESSAGES: Select = Select { link: None, kind: None, which: Which::All };

/// The most frequent moves of a server, and the button for its menu.
#[component]
pub(super) fn ServerButtons(id: ServerId, has_menu: bool) -> impl IntoView {
    let page = use_page();
    let who = Who::Server(id);
    let state = Memo::new(move |_| {
        page.watch(|playback| playback.world().server(id).map(|server| (server.condition(), server.leads())))
    });

    // The labels watch the run, because the author can rename the server.
    let button = move |words: &'static str, act: Box<dyn Fn()>| {
        view! {
            <button aria-label=move || page.watch(|_| t(of_server(words, id))) on:click=move |_| act()>
                {t(words)}
            </button>
        }
    };
    let handler_for = move |action: Action| Box::new(move || _ = page.act(action.clone()));
    let buttons = move || {
        let (condition, is_leader) = state.get()?;
        if page.embed_options.readonly {
            return None;
        }

        Some(match condition {
            Condition::Down => vec![button("Restart", handler_for(Action::Restart(who)))],
            Condition::Paused => vec![button("Resume", handler_for(Action::Resume(who)))],
            Condition::Up if is_leader => vec![
                button("Write", Box::new(move || page.write_next(Some(id)))),
                button("Heartbeat", handler_for(Action::Heartbeat(who))),
            ],
            Condition::Up => vec![button("Time out", handler_for(Action::Timeout(who)))],
        })
    };

    let open_menu = move |_| {
        page.activate(Selection::Server(id));
        host::focus_first_in(".menu");
    };
    let menu_label = move || page.watch(|_| t(of_server("More moves", id)));

    view! {
        <div>
            <Anew view=buttons />
        </div>
        {(has_menu && !page.embed_options.readonly)
            .then(|| {
                view! {
                    <button class="more" aria-haspopup="dialog" aria-label=menu_label on:click=open_menu>
                        {verbatim("⋯")}
                    </button>
                }
            })}
    }
}

/// The moves for all waiting messages, and for time. Its children follow them.
#[component]
pub(super) fn WhiteboardMoves(children: Children) -> impl IntoView {
    let page = use_page();

    let is_quiet = Memo::new(move |_| page.watch(|playback| !WaitingPile::any(playback.world())));
    let button = move |words: &'static str, action: Action| {
        let act = move |_| {
            if !is_quiet.get_untracked() {
                page.act(action.clone());
            }
        };
        view! {
            <button aria-disabled=move || is_quiet.get().to_string() on:click=act>
                {t(words)}
            </button>
        }
    };

    let wait = Memo::new(move |_| page.watch(|playback| Wait::of(playback.world())));
    let let_time_pass = move |_| {
        let Some(Wait { until, .. }) = wait.get_untracked() else { return };
        page.make_move(Edit::Wait(until));
    };

    view! {
        <div class="board-moves" role="group" aria-label=t("Moves for the whole whiteboard")>
            {button(texts::DELIVER_ROUND, Action::Deliver(ALL_MESSAGES))}
            {button(texts::DELIVER_ALL, Action::Settle(Vec::new()))}
            {page.offers_action(&Action::Drop(ALL_MESSAGES)).then(|| button("Drop all", Action::Drop(ALL_MESSAGES)))}
            <span class="space" />
            {children()}
            <When holds=move || wait.with(Option::is_some)>
                <p>
                    <button on:click=let_time_pass>{t("Let time pass")}</button>
                    {move || t(wait.get().map_or_else(Text::default, |wait| wait.says))}
                </p>
            </When>
        </div>
    }
}
