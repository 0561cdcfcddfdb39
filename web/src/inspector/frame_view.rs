//! The frame of a selection's card. It is in the first chunk, so that a server's actions need no download.

use leptos::prelude::*;
use raft_sim_scenario::text::Text;

use crate::dom::browser;
use crate::dom::widgets::{CloseButton, Expander};
use crate::state::page::use_page;
use crate::text::language::t;

/// A name and actions that stay in place, above content that scrolls.
#[component]
pub fn CardFrame(
    #[prop(into)] name: Text,
    /// The words after the name.
    #[prop(optional)]
    detail: Option<Memo<Text>>,
    #[prop(optional)] actions: Option<AnyView>,
    children: Children,
) -> impl IntoView {
    let page = use_page();
    let is_unfolded = RwSignal::new(false);
    let detail = move || detail.map(|detail| t(detail.get()));

    // The focus goes to the card and not to its first action, so that Space still plays and pauses.
    page.focus_card_with(|| {
        if let Some(card) = browser::find(".inspect-card") {
            browser::focus_in_place(&card);
        }
    });

    view! {
        <section
            class="inspect inspect-card"
            class:unfolded=move || is_unfolded.get()
            aria-label=t(&name)
            aria-describedby="inspect-detail inspect-reason"
            tabindex="-1"
        >
            <div class="inspect-head">
                <h3>{t(&name)} " " <small id="inspect-detail">{detail}</small></h3>
                <Expander name="Show all" open=is_unfolded class="card-fold" />
                <CloseButton name="Close" close=move || page.close_card() />
            </div>
            {actions}
            <div class="inspect-body" tabindex="0">
                {children()}
            </div>
        </section>
    }
}
