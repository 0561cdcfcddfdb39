//! The card of the whole cluster, which the Inspect tab shows while nothing is selected.

use leptos::prelude::*;
use raft_sim_explain::inspect::Subject;

use super::history_view::HistoryList;
use super::overview::ServerOverview;
use super::reason_view::{ReasonBox, explanation};
use crate::dom::flow::When;
use crate::dom::widgets::Expander;

/// The reason if no server leads, the turning points of the run, and the folded table of all servers.
#[component]
pub fn ClusterFacts(questions: AnyView) -> impl IntoView {
    let subject = Subject::Cluster;
    let explanation = explanation(subject);
    let shows_table = RwSignal::new(false);

    view! {
        <ReasonBox subject explanation />
        {questions}
        <HistoryList subject explanation />
        <div class="all-servers">
            <Expander name="State of all servers" open=shows_table class="inspect-fold" />
            <When holds=move || shows_table.get()>
                <ServerOverview />
            </When>
        </div>
    }
}
