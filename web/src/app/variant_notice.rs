//! The notice for a variant: a story of the library that runs with another seed or size, and so without its captions.

use leptos::prelude::*;
use raft_sim_engine::share_link::route::{Place, Route};

use crate::components::place_link::PlaceLink;
use crate::dom::flow::Anew;
use crate::dom::widgets::{CloseButton, OuterLink};
use crate::embed::embedded_page;
use crate::host::{self, scheduler};
use crate::state::page::use_page;
use crate::state::place::activity::Layout;
use crate::text::language::t;

/// The notice, for as long as the variant is open. An exam hides it, because it would reveal the original story.
#[component]
pub fn VariantNotice() -> impl IntoView {
    let page = use_page();
    let dismissed_visit = RwSignal::new(None);
    let shown = Memo::new(move |_| {
        let variant = page.last_variant().get()?.variant;
        let is_open = page.layout.get() == Layout::Tools && page.title.get() == variant.scenario.title;
        let is_wanted = !page.embed_options.exam && dismissed_visit.get() != Some(page.visit.get());
        (is_open && is_wanted).then_some((variant.name, variant.is_cut))
    });

    let notice = move || {
        // The notice changes the height that the iframe needs, both when it appears and when it goes.
        if page.is_embed {
            scheduler::later(0, move || embedded_page::report_height(page));
        }

        let (name, is_cut) = shown.get()?;
        Some(view! {
            <div class="notice calm variant-notice" role="status">
                <p>
                    {t("This run has another seed or size than the story, so its captions are generated.")} " "
                    {is_cut.then(|| t("Its scenario ends early, before a step that is not possible here."))} " "
                    {page.embed_options.links.then(|| view! { <OriginalLink name /> })}
                </p>
                <CloseButton name="Dismiss" close=move || dismissed_visit.set(Some(page.visit.get_untracked())) />
            </div>
        })
    };

    view! { <Anew view=notice /> }
}

/// The link to the story. An embed opens it in another tab, because it has no way back.
#[component]
fn OriginalLink(name: &'static str) -> impl IntoView {
    let route = Route::from(Place::Demo(name.into()));
    let label = t("Open the original story");

    if use_page().is_embed {
        let href = host::published() + &route.to_string();
        view! { <OuterLink href>{label}</OuterLink> }.into_any()
    } else {
        view! {
            <PlaceLink route class="">
                {label}
            </PlaceLink>
        }
        .into_any()
    }
}
