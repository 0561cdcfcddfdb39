//! The links of a server in its menu: each direction can be cut or slowed.

use leptos::prelude::*;
use raft_core::{ServerId, Time};
use raft_sim_engine::world::World;
use raft_sim_picture::moment::is_slow_link;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Action, Change, Heal, Scope, Set, Who, text};

use super::menu_items::MenuItem;
use crate::state::app_state::{Page, Selection, use_page};
use crate::text::common;
use crate::text::language::t;

/// A row for each other server, and the items for all links at once.
#[component]
pub fn LinkItems(id: ServerId) -> impl IntoView {
    let page = use_page();
    let row = |(n, other): (usize, ServerId)| {
        let choose = move |_| page.activate(Selection::Link(id.min(other), id.max(other)));
        view! {
            <tr>
                <th scope="row">
                    <button class=(n == 0).then_some("first") aria-label=t(common::link(id, other)) on:click=choose>
                        {t(Text::from(other))}
                    </button>
                </th>
                <DirectionCell from=id to=other />
                <DirectionCell from=other to=id />
            </tr>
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
            <tbody>{others(page, id).enumerate().map(row).collect_view()}</tbody>
        </table>
        <MenuItem
            words="Cut its outgoing links"
            act=move || others(page, id).for_each(|to| _ = page.act(cut(id, to)))
        />
        <MenuItem
            words="Cut its incoming links"
            act=move || others(page, id).for_each(|from| _ = page.act(cut(from, id)))
        />
    }
}

/// The two switches of one direction.
#[component]
fn DirectionCell(from: ServerId, to: ServerId) -> impl IntoView {
    let page = use_page();
    let is_cut = Memo::new(move |_| page.watch(|playback| playback.world().is_cut(from, to)));
    let is_slow = page.setting(move |settings| is_slow_link(settings, from, to));
    let heal = move || Action::Heal(Heal::Link { from: Who::Server(from), to: Who::Server(to), both: false });
    let switch_speed = move |_| {
        for change in page.world(|world| other_speed(world, from, to)) {
            page.act(Action::Set(Set { change, on: Scope::Link { from, to } }));
        }
    };
    view! {
        <td>
            <button
                aria-label=t(text!("Cut the link from {from} to {to}", from, to))
                aria-pressed=move || is_cut.get().to_string()
                on:click=move |_| _ = page.act(if is_cut.get_untracked() { heal() } else { cut(from, to) })
            >
                {t("Cut")}
            </button>
            <button
                aria-label=t(text!("Slow the link from {from} to {to}", from, to))
                aria-pressed=move || is_slow.get().to_string()
                on:click=switch_speed
            >
                {t("Slow")}
            </button>
        </td>
    }
}

/// Returns the changes that make a normal link slow, and a slow link normal.
fn other_speed(world: &World, from: ServerId, to: ServerId) -> Vec<Change> {
    let (link, usual) = (world.settings().of_link(from, to), world.settings().all());
    if !is_slow_link(world.settings(), from, to) {
        // With the default settings, heartbeats on such a link still come often enough.
        let longest = usual.latency.end.max(Time::millis(5)).0;
        return vec![Change::Latency(Time(3 * longest)..Time(5 * longest))];
    }
    let latency = (link.latency != usual.latency).then(|| Change::Latency(usual.latency.clone()));
    latency
        .into_iter()
        .chain((link.bandwidth != usual.bandwidth).then_some(Change::Bandwidth(usual.bandwidth)))
        .collect()
}

fn cut(from: ServerId, to: ServerId) -> Action {
    Action::Cut { from: Who::Server(from), to: Who::Server(to), both: false }
}

fn others(page: Page, id: ServerId) -> impl Iterator<Item = ServerId> {
    page.roster.get_untracked().servers.into_iter().filter(move |other| *other != id)
}
