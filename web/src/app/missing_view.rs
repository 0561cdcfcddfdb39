//! The screen for a URL whose content stayed in another tab. It shows no run, because any run would be the wrong one.

use leptos::prelude::*;
use raft_sim_engine::share_link::route::{Overlay, Place, Route};
use raft_sim_scenario::text;

use super::header::Brand;
use super::missing::{Explanation, explain};
use crate::components::place_link::PlaceLink;
use crate::dom::flow::Anew;
use crate::library::Section;
use crate::state::page::use_page;
use crate::state::place::activity::Activity;
use crate::text::language::t;
use crate::trace;

/// The message, with a link to the next step.
#[component]
pub fn MissingParts() -> impl IntoView {
    let page = use_page();
    let message = move || {
        let Activity::Missing(route) = page.activity() else { return None };
        let Explanation { heading, advice } = explain(&route);
        let (link_label, route) = match route.place {
            Place::Large(_) => (text!("Paste a scenario"), Section::SavedWork.place().into()),
            Place::Recording(_) => (trace::text::OPEN.into(), Overlay::ServerLogs.into()),
            _ => (
                text!("Run its scenario with the built-in Raft"),
                Route { needs_program: false, overlay: None, ..*route },
            ),
        };

        Some(view! {
            <h2>{t(heading)}</h2>
            <p>{t(advice)}</p>
            <PlaceLink route class="button primary">
                {t(link_label)}
            </PlaceLink>
        })
    };

    view! {
        <header class="top">
            <Brand />
        </header>
        <main class="missing-run">
            <Anew view=message />
        </main>
    }
}
