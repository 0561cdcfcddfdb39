//! The timeline with the buttons at its ends, and the diagram and the charts above it.

use leptos::prelude::*;

use crate::app::bars::GoToButton;
use crate::app::view_chunks::{CHARTS, DIAGRAMS};
use crate::components::place_link::ReadButton;
use crate::dom::flow::When;
use crate::spacetime::view::SpaceTimeDiagram;
use crate::state::page::use_page;
use crate::state::workspace::DiagramKind;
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
                <When holds=move || page.workspace.get().shows(DiagramKind::SpaceTime)>
                    <SpaceTimeDiagram />
                </When>
                <When holds=move || page.workspace.get().shows(DiagramKind::Roles)>
                    <div class="roles-strip">{DIAGRAMS.view(|diagrams| (diagrams.roles)())}</div>
                </When>
                <When holds=shows_charts>{CHARTS.view(|charts| (charts.load_charts)())}</When>
                <div class="diagram-choice">
                    <DiagramButton kind=DiagramKind::SpaceTime name="Show the space-time diagram" words="Diagram" />
                    <DiagramButton kind=DiagramKind::Roles name="Show the roles" words="Roles" />
                </div>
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

/// The button that shows and hides a diagram.
#[component]
fn DiagramButton(kind: DiagramKind, name: &'static str, words: &'static str) -> impl IntoView {
    let page = use_page();
    view! {
        <button
            class="show-diagram"
            aria-label=t(name)
            aria-expanded=move || page.workspace.get().shows(kind).to_string()
            on:click=move |_| page.toggle_diagram(kind)
        >
            {t(words)}
        </button>
    }
}
