//! The link that opens a comparison with the same runs and the same result.

use std::sync::Arc;

use leptos::prelude::*;
use raft_sim_engine::share_link::View;
use raft_sim_engine::share_link::route::{Overlay, Place, Route};

use super::comparison::{Comparison, Pairing, has_program, is_fix};
use super::player::Player;
use super::text as texts;
use crate::components::link_notice::LinkNotice;
use crate::components::one_file::OneFile;
use crate::dom::copy_and_save::copy;
use crate::dom::flow::When;
use crate::state::page::{Model, use_page};
use crate::state::sharing::link_base;
use crate::text::language::t;

const FIELD_ID: &str = "compare-link";

/// The button that copies the link, and then shows it. A comparison that needs this tab's runs has none.
#[component]
pub fn ComparisonLink(player: Player) -> impl IntoView {
    let page = use_page();
    let current_route = move || player.peek(|comparison| page.with(|model| route(model, comparison)));
    current_route()?;

    // Empty until the button is pressed.
    let fragment = RwSignal::new(String::new());
    let feedback = RwSignal::new("");
    let link = move || link_base::get() + &fragment.get();
    let file = move || OneFile { title: page.shared_title(""), link: link() };

    let copy_link = move |_| {
        fragment.set(current_route().unwrap_or_default().to_string());
        // If the browser refuses, the link is selected instead, so its field must exist by then.
        let link = link();
        leptos::task::spawn_local(async move { copy(FIELD_ID, link, feedback) });
    };

    Some(view! {
        <button aria-live="polite" on:click=copy_link>
            {move || if feedback.get().is_empty() { t("Copy link") } else { t(feedback.get()) }}
        </button>
        <When holds=move || !fragment.with(String::is_empty)>
            <div class="compare-link">
                <input type="text" id=FIELD_ID readonly aria-label=t(texts::LINK) value=link />
                <LinkNotice file />
            </div>
        </When>
    })
}

/// Returns the route to a comparison at its present time; `None` if no link can contain its runs.
fn route(model: &Model, comparison: &Comparison) -> Option<Route> {
    let end = comparison.measured.unwrap_or(comparison.end);
    let at = comparison.at.min(end);
    let view = View { at: Some(at), compare: comparison.pairing.contrast(), ..View::default() };
    let route = Route { view, compared_until: (end > at).then_some(end), ..Route::default() };

    match comparison.pairing {
        Pairing::Contrast(_) if has_program(&comparison.sides) => None,
        Pairing::Contrast(_) => Some(Route { place: Place::Scenario(model.playback.shared_scenario()), ..route }),
        Pairing::Rules => {
            let place = Place::Scenario(model.playback.shared_scenario());
            Some(Route { place, overlay: Some(Overlay::CompareRules), ..route })
        }
        Pairing::Modes(workload) => Some(Overlay::CompareModes(workload).into()),
        // A link contains only one branch. But an unchanged story of the library opens with a second one, its *fix*,
        // so the route that opened it can stand for both runs.
        Pairing::Branch(index) => {
            let here = model.playback.scenario();
            let origin = model.origin.as_ref().filter(|origin| Arc::ptr_eq(&origin.scenario, here))?;
            let Route { place, view: View { seed, servers, .. }, .. } = origin.route.clone();
            let has_fix = matches!(place, Place::Demo(_)) && is_fix(here, model.playback.branches().get(index)?);

            let view = View { seed, servers, ..view };
            has_fix.then_some(Route { place, view, overlay: Some(Overlay::CompareBranch), ..route })
        }
        Pairing::Raft | Pairing::Given(_) => None,
    }
}
