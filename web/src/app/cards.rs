//! Assembles the *cards*, which explain the selected server, entry, message, client or link, from their features.
//!
//! All their content loads on demand, except for the messages of a story or a level. A server's actions are a small
//! download of their own.

use leptos::prelude::*;
use raft_core::ServerId;
use raft_sim_explain::inspect::Subject;

use super::chunks::DETAILS;
use super::view_chunks::DETAIL_VIEWS;
use crate::cluster_view::menu::MENU;
use crate::components::message_card::SelectedMessage;
use crate::components::panel::Panel;
use crate::dom::flow::Anew;
use crate::inspector::clients_view::ClientCard;
use crate::inspector::cluster_card::ClusterFacts;
use crate::inspector::entry_view::EntryCard;
use crate::inspector::exchange_view::FollowedMessage;
use crate::inspector::frame_view::CardFrame;
use crate::inspector::heading;
use crate::inspector::link_panel::LinkCard;
use crate::inspector::plain_view::{ChapterMessage, StateCard};
use crate::inspector::server_view::ServerFacts;
use crate::signal::WithSome as _;
use crate::state::page::{Page, use_page};
use crate::state::playback::Playback;
use crate::state::selection::Selection;
use crate::state::selection::reveal::Reasons;
use crate::state::workspace::INSPECT;
use crate::state::workspace::side_panel::scroll_to_top;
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
            {DETAIL_VIEWS.view_once_loaded(|details| (details.card)(None))}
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
        let selection = shown.get()?;
        Some(untrack(|| card_of(page, selection, in_panel)))
    };

    view! { <Anew view=card /> }
}

fn card_of(page: Page, selection: Selection, in_panel: bool) -> AnyView {
    let place = move |content: AnyView| in_place(page, content, in_panel);

    // A chapter words its messages differently, and following one needs a replay.
    let is_ready_message = selection.is_message() && !page.has_lesson() && !page.read(Playback::can_follow);
    if is_ready_message {
        let message = Memo::new(move |_| page.paused_message());
        return place(view! { <SelectedMessage message /> }.into_any());
    }

    match selection {
        Selection::Server(id) if page.reveal().reasons != Reasons::Never => {
            place(view! { <ServerCard id /> }.into_any())
        }
        _ if in_panel => place(DETAIL_VIEWS.view(move |details| (details.card)(Some(selection)))),
        // The place waits for the download too: while empty, it would hide the caption and have no close button.
        _ => DETAIL_VIEWS.view(move |details| place((details.card)(Some(selection)))),
    }
}

/// Wraps a card in the box that the layout places.
fn in_place(page: Page, content: AnyView, in_panel: bool) -> AnyView {
    // The caption of a stop is about its message, however the user has opened that card.
    let is_of_stop = move || match page.card() {
        Some(Selection::Message(id)) => page.read(|playback| playback.reader()?.walk().followed_message()) == Some(id),
        other => other == Some(Selection::StopMessage),
    };

    view! {
        <div
            class="card-place"
            class:own-place=!in_panel
            class:of-stop=is_of_stop
            class:only-state=move || page.hides_reasons()
        >
            {content}
        </div>
    }
    .into_any()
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

    // Beside the side panel of an embed, the server's menu has its actions.
    let has_menu = page.is_embed && untrack(|| page.has_card_in_panel());
    let actions =
        (!has_menu && !page.embed_options.readonly).then(|| MENU.view(move |menu| (menu.on_card)(id))).into_any();

    view! {
        <CardFrame name=id detail actions>
            {DETAIL_VIEWS.view(move |details| (details.card)(Some(Selection::Server(id))))}
        </CardFrame>
    }
}

/// Returns the part of a card that is in the details chunk.
pub(super) fn loaded_part(selection: Option<Selection>) -> AnyView {
    let page = use_page();
    if page.reveal().reasons == Reasons::Never
        && let Some(subject) = selection.and_then(Selection::subject)
    {
        return view! { <StateCard subject /> }.into_any();
    }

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
        Some(Selection::Message(_)) if page.has_lesson() => view! { <ChapterMessage /> }.into_any(),
        Some(Selection::Message(_) | Selection::StopMessage) => view! { <FollowedMessage /> }.into_any(),
    }
}
