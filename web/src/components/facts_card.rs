//! The card of a message or a server in a story or a chapter.

use leptos::prelude::*;
use raft_sim_scenario::text::Text;

use crate::dom::widgets::CloseButton;
use crate::drawing::checks::CheckList;
use crate::state::facts::Facts;
use crate::text::language::t;

/// A card. One that the user has not opened appears only where the page has a margin.
#[component]
pub fn FactsCard(facts: Facts, #[prop(into)] is_open: Signal<bool>, close: Callback<()>) -> impl IntoView {
    let field = |(name, value): (Text, Text)| view! { <span>{t(name)} " " <b>{t(value)}</b></span> };
    let has_condition = !facts.condition.is_empty();
    view! {
        <section class="story-card" data-open=move || is_open.get() tabindex="0" aria-labelledby="story-card">
            <h2 id="story-card">{t(facts.name)} " · " {t(facts.detail)}</h2>
            <CloseButton name="Close" close=move || close.run(()) />
            <p class="story-fields">{facts.fields.into_iter().map(field).collect_view()}</p>
            <p hidden=!has_condition>{t(facts.condition)}</p>
            <CheckList checks=facts.checks />
            <p class="check-verdict">{t(facts.verdict)}</p>
        </section>
    }
}
