//! The card of a log entry, which is an index and a term. The picture outlines its copies.

use leptos::prelude::*;
use raft_core::Position;
use raft_sim_explain::inspect::Subject;
use raft_sim_scenario::text;

use super::frame_view::CardFrame;
use super::heading;
use super::history_view::HistoryList;
use super::reason_view::{ReasonBox, explanation};
use crate::components::reference_view::WithReferences;
use crate::state::page::use_page;
use crate::text::language::t;

/// The card. The entry can have left all logs, or not exist yet.
#[component]
pub fn EntryCard(entry: Position, questions: AnyView) -> impl IntoView {
    let page = use_page();
    let subject = Subject::Entry(entry);
    let explanation = explanation(subject);
    let detail = Memo::new(move |_| page.watch(|playback| heading::of_entry(playback.world(), entry)));
    let snapshots = Memo::new(move |_| page.watch(|playback| heading::of_snapshots(playback.world(), entry)));

    view! {
        <CardFrame name=text!("Entry {index}", index = entry.index) detail>
            <p class="snapshot-note" hidden=move || snapshots.with(Option::is_none)>
                <WithReferences said=move || t(snapshots.get().unwrap_or_default()) />
            </p>
            <ReasonBox subject explanation />
            {questions}
            <HistoryList subject explanation />
        </CardFrame>
    }
}
