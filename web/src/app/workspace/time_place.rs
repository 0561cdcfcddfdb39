//! The timeline with the buttons at its ends, and the diagram and the charts above it.

use leptos::prelude::*;

use crate::app::bars::GoToButton;
use crate::app::chunks::DETAILS;
use crate::components::place_link::ReadButton;
use crate::dom::flow::When;
use crate::spacetime::view::{DiagramButton, SpaceTimeDiagram};
use crate::state::app_state::use_page;
use crate::text::language::t;
use crate::timeline::branches_view::BranchesButton;
use crate::timeline::scrubber::ScrubBar;

/// The section of time. Its parts share one column of a grid, and so one scale.
#[component]
pub fn TimePlace() -> impl IntoView {
    let page = use_page();
    let shows_charts = move || page.workspace.get().shows_charts();

    view! {
        <section class="time" aria-label=t("Time")>
            <div class="time-grid">
                <When holds=move || page.workspace.get().shows_diagram()>
                    <SpaceTimeDiagram />
                </When>
                <When holds=shows_charts>{DETAILS.view(|details| (details.load_charts)())}</When>
                <DiagramButton />
                <ScrubBar />
                <div class="time-tools">
                    <ReadButton />
                    <When holds=move || page.branches.get() != 0>
                        <BranchesButton />
                    </When>
                    <GoToButton />
                </div>
            </div>
        </section>
    }
}
