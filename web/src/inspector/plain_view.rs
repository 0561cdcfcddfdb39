//! The views of the cards in a chapter or a level.

use leptos::prelude::*;
use raft_sim_explain::inspect::Subject;

use super::frame_view::CardFrame;
use super::{plain_message, plain_state};
use crate::components::message_card::{CardFields, SelectedMessage};
use crate::dom::flow::Anew;
use crate::state::page::use_page;

/// The state of a server, an entry or a client.
#[component]
pub fn StateCard(subject: Subject) -> impl IntoView {
    let page = use_page();
    let state = Memo::new(move |_| {
        page.watch(|playback| plain_state::of(subject, playback, &page.shown_moment(playback))).unwrap_or_default()
    });
    let name = state.get_untracked().name;
    let detail = Memo::new(move |_| state.get().detail);
    let fields = move || view! { <CardFields fields=state.get().fields /> };

    view! {
        <CardFrame name detail>
            <Anew view=fields />
        </CardFrame>
    }
}

/// The selected message, in the terms that the reader of a chapter has met.
#[component]
pub fn ChapterMessage() -> impl IntoView {
    let page = use_page();
    let message = Memo::new(move |_| {
        let id = page.chosen_message()?;
        let lesson = page.lesson.get()?;
        let checks = page.reveal().checks;
        page.watch(|playback| plain_message::of(id, &lesson, playback, &page.shown_moment(playback), checks))
    });

    view! { <SelectedMessage message /> }
}
