//! The table of all servers with the state of Figure 2, on the cluster's card.

use leptos::prelude::*;
use raft_core::ServerId;
use raft_sim_scenario::text::Text;

use super::fields::{self, OVERVIEW};
use crate::dom::flow::Each;
use crate::state::page::use_page;
use crate::state::selection::Selection;
use crate::text::common;
use crate::text::language::t;

/// The first columns of [`OVERVIEW`] are the persistent state.
const PERSISTENT_COLUMNS: usize = 3;

/// The state of every server, in one table for each box of Figure 2.
#[component]
pub fn ServerOverview() -> impl IntoView {
    let page = use_page();
    let pipelining = Memo::new(move |_| page.watch(|playback| playback.world().leading().map(fields::pipelining)));

    view! {
        <StateTable title="Persistent state" columns=0..PERSISTENT_COLUMNS has_roles=true />
        <StateTable title="Volatile state" columns=PERSISTENT_COLUMNS..OVERVIEW.len() has_roles=false />
        <p class="empty">
            {t("The leader keeps nextIndex and matchIndex.")} " " {move || t(pipelining.get().unwrap_or_default())}
        </p>
    }
}

#[component]
fn StateTable(title: &'static str, columns: std::ops::Range<usize>, has_roles: bool) -> impl IntoView {
    let page = use_page();
    let heads = OVERVIEW[columns.clone()].iter().map(|name| view! { <th scope="col">{t(name)}</th> }).collect_view();

    view! {
        <table class="grid-table overview">
            <caption>{t(title)}</caption>
            <thead>
                <tr>
                    <th scope="col">{t("server")}</th>
                    {heads}
                </tr>
            </thead>
            <tbody>
                <Each items=move || page.roster.get().servers let:id>
                    <ServerRow id columns=columns.clone() has_role=has_roles />
                </Each>
            </tbody>
        </table>
    }
}

#[component]
fn ServerRow(id: ServerId, columns: std::ops::Range<usize>, has_role: bool) -> impl IntoView {
    let page = use_page();
    let values = Memo::new(move |_| page.watch(|playback| fields::overview(playback.world(), id)));

    let role = move || {
        page.cluster.with(|cluster| cluster.server(id).map(|server| t(common::role(server.role, server.condition))))
    };
    let cell = |column: usize| view! { <td>{move || values.with(|values| t(&values[column]))}</td> };
    let select = move |_| page.inspect(Selection::Server(id));

    view! {
        <tr>
            <th scope="row">
                <button on:click=select>{t(Text::from(id))}</button>
                {has_role.then_some(role)}
            </th>
            {columns.map(cell).collect_view()}
        </tr>
    }
}
