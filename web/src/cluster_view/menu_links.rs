//! The links of a server in its menu: each direction can be cut or slowed.

use leptos::prelude::*;
use raft_core::{ServerId, Time};
use raft_sim_engine::world::World;
use raft_sim_picture::moment::is_slow_link;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Action, Change, Heal, Scope, Set, Who, text};

use super::menu_items::MenuItem;
use crate::state::page::{Page, use_page};
use crate::state::selection::Selection;
use crate::text::common;
use crate::text::language::t;

/// A row for each other server, and the items for all links at once.
#[component]
pub fn LinkItems(id: ServerId) -> impl IntoView {
    let page = use_page();

    let row = |(n, other): (usize, ServerId)| {
        let select = move |_| page.activate(Selection::Link(id.min(other), id.max(other)));
        view! {
            <tr>
                <th scope="row">
                    <button class=(n == 0).then_some("first") aria-label=t(common::link(id, other)) on:click=select>
                        {t(Text::from(other))}
                    </button>
                </th>
                <DirectionCell from=id to=other />
                <DirectionCell from=other to=id />
            </tr>
        }
    };
    let cut_outgoing = move || {
        for to in other_servers(page, id) {
            page.act(cut(id, to));
        }
    };
    let cut_incoming = move || {
        for from in other_servers(page, id) {
            page.act(cut(from, id));
        }
    };

    view! {
        <table class="link-switches">
            <thead>
                <tr>
                    <td />
                    <th scope="col">{t(text!("From {server}", server = id))}</th>
                    <th scope="col">{t(text!("To {server}", server = id))}</th>
                </tr>
            </thead>
            <tbody>{other_servers(page, id).enumerate().map(row).collect_view()}</tbody>
        </table>
        <MenuItem words="Cut its outgoing links" act=cut_outgoing />
        <MenuItem words="Cut its incoming links" act=cut_incoming />
    }
}

/// The two switches of one direction.
#[component]
fn DirectionCell(from: ServerId, to: ServerId) -> impl IntoView {
    let page = use_page();
    let is_cut = Memo::new(move |_| page.watch(|playback| playback.world().is_cut(from, to)));
    let is_slow = page.setting(move |settings| is_slow_link(settings, from, to));

    let toggle_cut = move |_| {
        let heal = Action::Heal(Heal::Link { from: Who::Server(from), to: Who::Server(to), both: false });
        page.act(if is_cut.get_untracked() { heal } else { cut(from, to) });
    };
    let toggle_speed = move |_| {
        for change in page.world(|world| speed_toggle(world, from, to)) {
            page.act(Action::Set(Set { change, on: Scope::Link { from, to } }));
        }
    };

    view! {
        <td>
            <button
                aria-label=t(text!("Cut the link from {from} to {to}", from, to))
                aria-pressed=move || is_cut.get().to_string()
                on:click=toggle_cut
            >
                {t("Cut")}
            </button>
            <button
                aria-label=t(text!("Slow the link from {from} to {to}", from, to))
                aria-pressed=move || is_slow.get().to_string()
                on:click=toggle_speed
            >
                {t("Slow")}
            </button>
        </td>
    }
}

/// Returns the changes that make a normal link slow, and a slow link normal.
fn speed_toggle(world: &World, from: ServerId, to: ServerId) -> Vec<Change> {
    let usual = world.settings().all();
    if !is_slow_link(world.settings(), from, to) {
        // With the default settings, heartbeats on such a link still come often enough.
        let longest = usual.latency.end.max(Time::millis(5)).0;
        return vec![Change::Latency(Time(3 * longest)..Time(5 * longest))];
    }

    let link = world.settings().of_link(from, to);
    let mut changes = Vec::new();
    if link.latency != usual.latency {
        changes.push(Change::Latency(usual.latency.clone()));
    }
    if link.bandwidth != usual.bandwidth {
        changes.push(Change::Bandwidth(usual.bandwidth));
    }
    changes
}

fn cut(from: ServerId, to: ServerId) -> Action {
    Action::Cut { from: Who::Server(from), to: Who::Server(to), both: false }
}

fn other_servers(page: Page, id: ServerId) -> impl Iterator<Item = ServerId> {
    page.roster.get_untracked().servers.into_iter().filter(move |other| *other != id)
}
