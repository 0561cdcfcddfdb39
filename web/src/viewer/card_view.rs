//! The checks of Figure 2 for the selected message, or for the one that the story has just delivered. A message
//! that a stop points at has only its fields.

use leptos::prelude::*;
use raft_sim_explain::figure_2::on_arrival;
use raft_sim_scenario::text::Text;

use super::contents_view::read;
use crate::components::board::mark_deciding;
use crate::dom::flow::Anew;
use crate::dom::signal::react;
use crate::dom::widgets::CloseButton;
use crate::drawing::checks::CheckList;
use crate::state::app_state::{Selection, use_page};
use crate::text::language::{t, verbatim};

/// The card of a message. Without a margin, that of a delivered message waits behind a button.
#[component]
pub fn ChecksCard() -> impl IntoView {
    let page = use_page();
    let selected = Memo::new(move |_| {
        let id = page.selection.get().and_then(Selection::message).filter(|_| !page.playing.get())?;
        page.watch(|playback| {
            let world = playback.world();
            Some(on_arrival(world, world.flights().into_iter().find(|flight| flight.id == id)?))
        })
    });
    let card = Memo::new(move |_| {
        page.bookmark.track();
        let delivered =
            read(page, |it| it.walk().card().filter(|_| it.has_arrived() && !it.has_open_question()).cloned());
        selected.get().or(delivered.filter(|card| !card.checks.is_empty() || card.verdict.is_empty()))
    });
    mark_deciding(page, move || card.with(|card| card.as_ref()?.deciding));
    let is_open = RwSignal::new(false);
    react(move || is_open.set(card.with(Option::is_some) && selected.with(Option::is_some)));
    let close = move || {
        page.selection.get_untracked().into_iter().for_each(Selection::focus);
        is_open.set(false);
        page.pin(None);
        page.clear_selection();
    };
    let content = move || {
        let card = card.get()?;
        let field = |(name, value): (&'static str, Text)| view! { <span>{verbatim(name)} " " <b>{t(value)}</b></span> };
        let words = if card.checks.is_empty() { t("Show the message") } else { t("Show the checks") };
        Some(view! {
            <button class="small show-checks" hidden=move || is_open.get() on:click=move |_| is_open.set(true)>
                {words}
            </button>
            <section class="story-card" data-open=move || is_open.get() tabindex="0" aria-labelledby="story-card">
                <h2 id="story-card">{t(card.name)} " · " {t(card.route)}</h2>
                <CloseButton name="Close" close />
                <p class="story-fields">{card.fields.into_iter().map(field).collect_view()}</p>
                <p hidden=move || selected.with(Option::is_none)>{t("If it arrives now (Figure 2)")}</p>
                <CheckList checks=card.checks />
                <p class="check-verdict">{t(card.verdict)}</p>
            </section>
        })
    };
    view! { <Anew view=content /> }
}
