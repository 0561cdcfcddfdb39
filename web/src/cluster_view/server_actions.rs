//! The actions on a server, in its menu and at the top of its card.

use leptos::prelude::*;
use leptos::web_sys::KeyboardEvent;
use raft_core::{RoleName, ServerId};
use raft_sim_engine::world::World;
use raft_sim_engine::world::node_host::Condition;
use raft_sim_scenario::{Action, Who};

use super::first_actions::FirstAction;
use super::menu_items::{DiskAndClockItems, RaftScopeItems, RareItems, ReadItems, Section, ShownSection, disk_switch};
use super::menu_links::LinkItems;
use crate::dom::flow::{Anew, When};
use crate::state::keymap;
use crate::state::page::{Page, use_page};
use crate::state::place::activity::Layout;
use crate::state::selection::Selection;
use crate::text::language::t;

/// The actions in a menu, where another section replaces the first actions.
#[component]
pub fn MenuActions(id: ServerId, shown: ShownSection) -> impl IntoView {
    let page = use_page();
    provide_context(shown);

    // On the whiteboard, each action is a move of the story, so none is folded away.
    let is_whiteboard = page.layout.get_untracked() == Layout::Whiteboard;
    let server = Selection::Server(id);
    let leads_to_card = page.has_card_for(server) && untrack(|| page.card()) != Some(server);

    let inspect = move |_| page.inspect(server);
    let section = move || match shown.get() {
        _ if page.embed_options.raftscope => Section::RaftScope,
        Section::Main if is_whiteboard => Section::More,
        section => section,
    };

    view! {
        <div class="items">
            <When holds=move || shown.get() == Section::Main && !page.embed_options.raftscope>
                <FirstActions id shown />
                {leads_to_card.then(|| view! { <button on:click=inspect>{t("Inspect")}</button> })}
                {(!is_whiteboard).then(|| view! { <MoreButton shown /> })}
            </When>
            <SectionItems id section=Signal::derive(section) />
        </div>
    }
}

/// The actions on a card, where another section opens under the first actions.
#[component]
pub fn CardActions(id: ServerId) -> impl IntoView {
    let shown = ShownSection::default();
    provide_context(shown);

    let is_open = move || shown.get() != Section::Main;
    let close_on_escape = move |event: KeyboardEvent| {
        if event.key() == "Escape" && untrack(is_open) {
            event.stop_propagation();
            shown.close();
        }
    };

    view! {
        <div class="server-actions" class:open=is_open on:keydown=close_on_escape>
            <div class="first-actions">
                <FirstActions id shown />
                <MoreButton shown />
            </div>
            <div class="items" hidden=move || !is_open()>
                <SectionItems id section=Signal::derive(move || shown.get()) />
            </div>
        </div>
    }
}

/// The buttons of the first actions. They keep their elements, and so the focus, while the server changes.
#[component]
fn FirstActions(id: ServerId, shown: ShownSection) -> impl IntoView {
    let page = use_page();
    let role_and_condition = Memo::new(move |_| {
        let current = page.cluster.with(|cluster| cluster.server(id).map(|server| (server.role, server.condition)));
        current.unwrap_or((RoleName::Follower, Condition::Down))
    });
    let is_isolated = Memo::new(move |_| {
        page.moment.track();
        page.world(|world| are_all_links_cut(world, id))
    });

    let button = move |position: usize| {
        let action = move || role_and_condition.with(|(role, condition)| FirstAction::all(*role, *condition)[position]);
        let is_redundant = move || action() == FirstAction::Isolate && is_isolated.get();
        let condition = move || role_and_condition.get().1;
        // The read modes say how the cluster is set up, which an exam can ask.
        let is_secret = move || page.embed_options.exam && action() == FirstAction::Read;
        let is_hidden = move || is_secret() || action().fault().is_some_and(|fault| !page.offers(fault));
        view! {
            <button
                hidden=is_hidden
                class=if position == 0 { "first-action first" } else { "first-action" }
                disabled=move || is_redundant() || !action().is_possible(condition())
                on:click=move |_| carry_out(page, untrack(action), id, shown)
            >
                {move || t(action().label())}
                {move || action().command().map(|command| view! { <kbd>{t(keymap::shown(command))}</kbd> })}
            </button>
        }
    };

    (0..FirstAction::COUNT).map(button).collect_view()
}

fn are_all_links_cut(world: &World, id: ServerId) -> bool {
    let mut others = world.ids().filter(|other| *other != id);
    others.all(|other| world.is_cut(id, other) && world.is_cut(other, id))
}

fn carry_out(page: Page, action: FirstAction, id: ServerId, shown: ShownSection) {
    let who = Who::Server(id);
    match action {
        FirstAction::Read => return shown.toggle(Section::Read),
        FirstAction::Crash | FirstAction::Restart => page.crash_or_restart(id),
        FirstAction::Resume => page.pause_or_resume(id),
        FirstAction::Write => page.write_next(Some(id)),
        FirstAction::Timeout => _ = page.act(Action::Timeout(who)),
        FirstAction::Heartbeat => _ = page.act(Action::Heartbeat(who)),
        FirstAction::Isolate => _ = page.act(Action::Isolate(who)),
        FirstAction::Snapshot => _ = page.act(Action::Snapshot(who)),
    }
    shown.finish(page);
}

#[component]
fn MoreButton(shown: ShownSection) -> impl IntoView {
    view! {
        <button
            id=ShownSection::BUTTON
            aria-expanded=move || (shown.get() != Section::Main).to_string()
            on:click=move |_| shown.toggle(Section::More)
        >
            {t("More …")}
        </button>
    }
}

/// The items of a section. They are built again when the server changes, as by a key or because the run plays.
#[component]
fn SectionItems(id: ServerId, section: Signal<Section>) -> impl IntoView {
    let page = use_page();

    // Nobody reads this value. It holds what the items depend on, so that only such a change rebuilds them.
    let dependencies = Memo::new(move |_| {
        page.moment.track();
        let server = page.cluster.with(|cluster| cluster.server(id).cloned())?;
        let (disk_label, _) = disk_switch(page, id);
        Some((server.condition, server.role == RoleName::Leader, server.voting_role, server.pace, disk_label))
    });

    let items = move || {
        dependencies.with(|_| ());
        match section.get() {
            Section::Main => ().into_any(),
            Section::Read => view! { <ReadItems id /> }.into_any(),
            Section::More => view! { <RareItems id /> }.into_any(),
            Section::Links => view! { <LinkItems id /> }.into_any(),
            Section::DiskAndClock => view! { <DiskAndClockItems id /> }.into_any(),
            Section::RaftScope => view! { <RaftScopeItems id /> }.into_any(),
        }
    };

    view! { <Anew view=items /> }
}
