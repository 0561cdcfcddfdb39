//! The content of a server's card: its reason, the variables of Figure 2, its other state, and its history.

use leptos::prelude::*;
use raft_core::ServerId;
use raft_sim_engine::world::node_host::Server;
use raft_sim_explain::inspect::Subject;
use raft_sim_explain::message::Field;
use raft_sim_scenario::text::Text;

use super::fields;
use super::history_view::HistoryList;
use super::program_view::ProgramVariables;
use super::reason_view::{ReasonBox, explanation};
use super::store_view::StoreContents;
use crate::dom::flow::{Repeat, When};
use crate::dom::widgets::Expander;
use crate::signal::WithSome as _;
use crate::state::page::{Page, use_page};
use crate::state::selection::server_fields;
use crate::text::common;
use crate::text::language::t;

/// True if the other state is unfolded. It stays so for the next server, with which the user compares.
#[derive(Default)]
struct ShowsOtherState(RwSignal<bool>);

/// Everything under a server's name and its actions.
#[component]
pub fn ServerFacts(id: ServerId, questions: AnyView) -> impl IntoView {
    let page = use_page();
    let subject = Subject::Server(id);
    let explanation = explanation(subject);
    let shows_other_state = page.state::<ShowsOtherState>().0;

    view! {
        <ReasonBox subject explanation />
        {questions}
        <MainVariables id />
        <ProgramVariables id />
        <Expander name="Replication, timers, disk and sessions" open=shows_other_state class="inspect-fold" />
        <When holds=move || shows_other_state.get()>
            <OtherState id />
        </When>
        <HistoryList subject explanation />
    }
}

/// The variables of Figure 2 that every server has, and the value that it has applied.
#[component]
fn MainVariables(id: ServerId) -> impl IntoView {
    let page = use_page();
    let variables = Memo::new(move |_| {
        let mut variables = page.watch(|playback| server_fields::variables(playback.world(), id));
        variables.extend(page.world(|world| fields::applied_value(world.server(id)?)));
        variables
    });
    let variable = move |index: usize| variables.with(|variables| variables.get(index).cloned().unwrap_or_default());

    view! {
        <dl class="main-variables">
            <Repeat count=move || variables.with(Vec::len) let:index>
                <div>
                    <dt>{move || t(variable(index).0)}</dt>
                    <dd>{move || t(variable(index).1)}</dd>
                </div>
            </Repeat>
        </dl>
    }
}

/// A list of names and values. The elements stay while the values change, so that selected text stays selected.
#[component]
fn FieldList(fields: Memo<Vec<Field>>) -> impl IntoView {
    let text_of = move |index: usize, read: fn(&Field) -> Text| {
        fields.with(|fields| fields.get(index).map(read).unwrap_or_default())
    };
    let has_meaning =
        move |index: usize| fields.with(|fields| fields.get(index).is_some_and(|field| !field.meaning.is_empty()));

    view! {
        <dl class="facts">
            <Repeat count=move || fields.with(Vec::len) let:index>
                <dt>{move || t(text_of(index, |field| field.name.into()))}</dt>
                <dd>
                    {move || t(text_of(index, |field| field.value.clone()))} <When holds=move || has_meaning(index)>
                        <span class="unseen">", "</span>
                        <span class="why">{move || t(text_of(index, |field| field.meaning.clone()))}</span>
                    </When>
                </dd>
            </Repeat>
        </dl>
    }
}

/// The state of its disk and timers, of its followers, and of its state machine.
#[component]
fn OtherState(id: ServerId) -> impl IntoView {
    let page = use_page();
    let fields = Memo::new(move |_| {
        page.watch(|playback| match playback.world().server(id) {
            Some(server) => fields::of_server(playback.world(), server, playback.now()),
            None => Vec::new(),
        })
    });
    let followers = watch_server(page, id, fields::followers);
    let pipelining = watch_server(page, id, fields::pipelining);

    // A server without a state machine has `None`.
    let sessions =
        watch_server(page, id, |server| Some(server.store()?.sessions().map(common::session).collect::<Vec<Text>>()));
    let session_list = move || sessions.with_some(|sessions| common::with_commas(&mut sessions.iter().cloned()));

    view! {
        <FieldList fields />
        <When holds=move || !followers.with(Vec::is_empty)>
            <h4>{t("Replication to its followers")}</h4>
            <FollowerTable followers />
            <p class="empty">{move || t(pipelining.get())}</p>
        </When>
        <When holds=move || sessions.with(Option::is_some)>
            <h4>{t("State machine")}</h4>
            <StoreContents id />
        </When>
        <When holds=move || sessions.with_some(|sessions| !sessions.is_empty())>
            <h4>{t("Client sessions")}</h4>
            <p class="mono">{move || t(session_list())}</p>
        </When>
    }
}

/// Returns a fact about a server at the present moment.
pub(super) fn watch_server<T: Default + PartialEq + Send + Sync + 'static>(
    page: Page,
    id: ServerId,
    read: fn(&Server) -> T,
) -> Memo<T> {
    Memo::new(move |_| page.watch(|playback| playback.world().server(id).map(read)).unwrap_or_default())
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
                    <tr>{(0..names.len()).map(|column| cell(row, column)).collect_view()}</tr>
                </Repeat>
            </tbody>
        </table>
    }
}
