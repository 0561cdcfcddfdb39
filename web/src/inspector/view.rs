//! The inspector: all fields of the selected server. Its menu has the actions.

use leptos::prelude::*;
use raft_core::{ServerId, Time};
use raft_sim_engine::world::node_host::Server;
use raft_sim_explain::message::Field;
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

use super::clients_view::{ClientCard, StoreContents};
use super::fields;
use super::link_panel::LinkCard;
use super::overview::ServerOverview;
use super::program_view::ProgramVariables;
use crate::dom::flow::{Anew, Repeat, When};
use crate::dom::signal::WithSome as _;
use crate::drawing::{ServerState, tint};
use crate::state::app_state::{Page, Selection, use_page};
use crate::state::side_panel::{DETAILS, Panel, scroll_to_top};
use crate::text::common;
use crate::text::language::t;

/// The panel, as `app/side_panel.rs` lists it.
pub const PANEL: Panel =
    Panel { id: DETAILS, title: "Details", view: || view! { <Inspector /> }.into_any(), open: |_| (), needs: None };

/// The details of the selected server, client or link.
#[component]
fn Inspector() -> impl IntoView {
    let page = use_page();
    scroll_to_top();
    let client = Memo::new(move |_| match page.selection.get() {
        Some(Selection::Client(id)) => Some(id),
        _ => None,
    });
    let link = Memo::new(move |_| match page.selection.get() {
        Some(Selection::Link(a, b)) => Some((a, b)),
        _ => None,
    });
    view! {
        <div class="inspect">
            <When holds=move || matches!(page.selection.get(), None | Some(Selection::Message(_)))>
                <ServerOverview />
            </When>
            <ServerCard />
            <When holds=move || client.with(Option::is_some)>
                <ClientCard chosen=client />
            </When>
            <Anew view=move || link.get().map(|(a, b)| view! { <LinkCard a b /> }) />
        </div>
    }
}

/// A list of names and values. The elements stay while the values change, so that selected text stays selected.
#[component]
fn FieldList(facts: Memo<Vec<Field>>) -> impl IntoView {
    let part = move |n: usize, of: fn(&Field) -> Text| facts.with(|facts| facts.get(n).map(of).unwrap_or_default());
    let has_why = move |n: usize| facts.with(|facts| facts.get(n).is_some_and(|field| !field.meaning.is_empty()));
    view! {
        <dl class="facts">
            <Repeat count=move || facts.with(Vec::len) let:n>
                <dt>{move || t(part(n, |field| field.name.into()))}</dt>
                <dd>
                    {move || t(part(n, |field| field.value.clone()))} <When holds=move || has_why(n)>
                        <span class="unseen">", "</span>
                        <span class="why">{move || t(part(n, |field| field.meaning.clone()))}</span>
                    </When>
                </dd>
            </Repeat>
        </dl>
    }
}

/// The card for a selected server. The same elements show the next selected server, so that the focus stays.
#[component]
fn ServerCard() -> impl IntoView {
    let page = use_page();
    let chosen = Memo::new(move |_| page.selection.get().and_then(Selection::server));
    let scene = Memo::new(move |_| {
        let id = chosen.get()?;
        page.cluster.with(|cluster| cluster.server(id).cloned())
    });
    let facts = Memo::new(move |_| {
        let of = |id| {
            page.watch(|playback| {
                Some(fields::of_server(playback.world(), playback.world().server(id)?, playback.now()))
            })
        };
        chosen.get().and_then(of).unwrap_or_default()
    });
    let followers = of_server(page, chosen, |server, _| fields::followers(server));
    let pipelining = of_server(page, chosen, |server, _| fields::pipelining(server));
    let store = of_server(page, chosen, |server, _| {
        Some(server.store()?.sessions().map(common::session).collect::<Vec<Text>>())
    });
    let sessions = move || store.with_some(|sessions| common::with_commas(&mut sessions.iter().cloned()));
    view! {
        <When holds=move || scene.with(Option::is_some)>
            <ServerHeading scene />
        </When>
        <When holds=move || chosen.with(Option::is_some)>
            <FieldList facts />
        </When>
        <ProgramVariables chosen />
        <When holds=move || !followers.with(Vec::is_empty)>
            <h4>{t("Replication to its followers")}</h4>
            <FollowerTable followers />
            <p class="empty">{move || t(pipelining.get())}</p>
        </When>
        <When holds=move || store.with(Option::is_some)>
            <h4>{t("State machine")}</h4>
            <StoreContents chosen />
        </When>
        <When holds=move || store.with_some(|sessions| !sessions.is_empty())>
            <h4>{t("Client sessions")}</h4>
            <p class="mono">{move || t(sessions())}</p>
        </When>
    }
}

/// Returns a fact about the selected server at the present moment.
pub(super) fn of_server<T: Default + PartialEq + Send + Sync + 'static>(
    page: Page,
    chosen: Memo<Option<ServerId>>,
    read: fn(&Server, Time) -> T,
) -> Memo<T> {
    let fact = move |id| page.watch(|playback| Some(read(playback.world().server(id)?, playback.now())));
    Memo::new(move |_| chosen.get().and_then(fact).unwrap_or_default())
}

/// The name of a server, with its role and its term.
#[component]
fn ServerHeading(scene: Memo<Option<ServerState>>) -> impl IntoView {
    let part = move |of: fn(&ServerState) -> String| scene.with_some(of);
    view! {
        <h3>
            {move || part(|s| s.id.to_string())}
            <span class="role-chip" data-role=move || part(|s| common::role_class(s.role, s.condition).to_owned())>
                {move || t(scene.with_some(|s| common::role(s.role, s.condition)))}
            </span>
            <span class=move || part(|s| {
                format!("term-chip bg{}", tint(s.term))
            })>{move || t(scene.with_some(|s| text!("term {n}", n = s.term)))}</span>
        </h3>
    }
}

/// The table of what a leader knows about each follower.
#[component]
fn FollowerTable(followers: Memo<Vec<[Text; 4]>>) -> impl IntoView {
    let names = ["server", "nextIndex", "matchIndex", "unanswered"];
    let cell = move |row: usize, column: usize| {
        let value = move || followers.with(|rows| rows.get(row).map(|row| row[column].clone()).unwrap_or_default());
        view! { <td>{move || t(value())}</td> }
    };
    view! {
        <table class="grid-table">
            <thead>
                <tr>{names.map(|name| view! { <th scope="col">{t(name)}</th> }).collect_view()}</tr>
            </thead>
            <tbody>
                <Repeat count=move || followers.with(Vec::len) let:row>
                    <tr>{(0..4).map(|column| cell(row, column)).collect_view()}</tr>
                </Repeat>
            </tbody>
        </table>
    }
}
