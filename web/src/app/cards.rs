//! Assembles the *cards*, which explain the selected server, entry, message, client or link, from their features.
//!
//! All their content loads on demand, except for a server's actions.

use leptos::prelude::*;
use raft_core::ServerId;
use raft_sim_explain::inspect::Subject;

use super::chunks::DETAILS;
use crate::cluster_view::server_actions::CardActions;
use crate::dom::flow::Anew;
use crate::dom::signal::WithSome as _;
use crate::following::view::FollowedMessage;
use crate::inspector::clients_view::ClientCard;
use crate::inspector::cluster_card::ClusterFacts;
use crate::inspector::entry_view::EntryCard;
use crate::inspector::frame_view::CardFrame;
use crate::inspector::heading;
use crate::inspector::link_panel::LinkCard;
use crate::inspector::server_view::ServerFacts;
use crate::state::app_state::{Selection, use_page};
use crate::state::side_panel::{INSPECT, Panel, scroll_to_top};
use crate::text::language::t;
use crate::why::view::CardQuestions;

/// The Inspect tab. Its own content is the cluster's card, which the card of a selection covers.
pub const PANEL: Panel = Panel {
    id: INSPECT,
    title: "Inspect",
    view: || ClusterCard().into_any(),
    open: |_| DETAILS.with(|_| ()),
    needs: None,
};

#[component]
fn ClusterCard() -> impl IntoView {
    scroll_to_top();
    view! {
        <div class="inspect cluster-card">
            <p class="inspect-hint">{t("Click a server, an entry, a message or a client.")}</p>
            {DETAILS.view_once_loaded(|details| (details.card)(None))}
        </div>
    }
}

/// The open card, unless the side panel has it. `www/styles/card-place.css` gives it its place in each layout.
#[component]
pub fn CardPlace() -> impl IntoView {
    view! { <SelectionCard in_panel=false /> }
}

/// The open card. It can appear inside the side panel or outside it, and `in_panel` says which of the two this is.
#[component]
pub fn SelectionCard(in_panel: bool) -> impl IntoView {
    let page = use_page();
    let shown = Memo::new_with_compare(
        move |_| if page.has_card_in_panel() == in_panel { page.card() } else { None },
        is_other_card,
    );

    let card = move || {
        let content = match shown.get()? {
            Selection::Server(id) => view! { <ServerCard id /> }.into_any(),
            other => DETAILS.view(move |details| (details.card)(Some(other))),
        };
        Some(view! {
            <div class="card-place" class:own-place=!in_panel>
                {content}
            </div>
        })
    };

    view! { <Anew view=card /> }
}

/// Returns true if a change of the selection needs a new card. The card of a message stays for another message, such
/// as its reply, and so keeps its buttons.
fn is_other_card(old: Option<&Option<Selection>>, new: Option<&Option<Selection>>) -> bool {
    let is_message = |selection| matches!(selection, Some(&Some(Selection::Message(_))));
    old != new && !(is_message(old) && is_message(new))
}

#[component]
fn ServerCard(id: ServerId) -> impl IntoView {
    let page = use_page();
    let server = Memo::new(move |_| page.cluster.with(|cluster| cluster.server(id).cloned()));
    let detail = Memo::new(move |_| server.with_some(heading::of_server));

    // Outside the workspace, the server's menu has its actions.
    let actions = page.is_in_workspace().then(|| view! { <CardActions id /> }).into_any();

    view! {
        <CardFrame name=id detail actions>
            {DETAILS.view(move |details| (details.card)(Some(Selection::Server(id))))}
        </CardFrame>
    }
}

/// Returns the part of a card that is in the details chunk.
pub(super) fn loaded_part(selection: Option<Selection>) -> AnyView {
    let questions = |subject| view! { <CardQuestions subject /> }.into_any();
    match selection {
        None => view! { <ClusterFacts questions=questions(Subject::Cluster) /> }.into_any(),
        Some(Selection::Server(id)) => view! { <ServerFacts id questions=questions(Subject::Server(id)) /> }.into_any(),
        Some(Selection::Entry(entry)) => {
            view! { <EntryCard entry questions=questions(Subject::Entry(entry)) /> }.into_any()
        }
        Some(Selection::Client(id)) => {
            view! { <ClientCard chosen=id questions=questions(Subject::Client(id)) /> }.into_any()
        }
        Some(Selection::Link(a, b)) => view! { <LinkCard a b /> }.into_any(),
        Some(Selection::Message(_)) => view! { <FollowedMessage /> }.into_any(),
    }
}
