//! The diagrams that load on demand: that of the roles, and the sequence diagram.

use leptos::prelude::*;

use crate::cluster_view::view::handle_server_key;
use crate::dom::flow::When;
use crate::drawing::screen::Screen;
use crate::roles::view::{RolesDiagram, RolesSummary};
use crate::spacetime::figure_view::SequenceDiagram;
use crate::state::page::{Model, Page, use_page};
use crate::state::workspace::DiagramKind;
use crate::viewer::cover_view::StoryCover;
use crate::{roles, spacetime};

/// A diagram in the place of the picture.
#[component]
pub fn DiagramAlone(kind: DiagramKind) -> impl IntoView {
    let page = use_page();
    // The whiteboard may have left its servers there, which would get menus instead of cards.
    page.try_update(|model| model.cluster_screen = Screen::default());

    let diagram = match kind {
        DiagramKind::Roles => view! { <RolesDiagram is_alone=true /> }.into_any(),
        DiagramKind::SpaceTime => view! {
            <SequenceDiagram />
            <RolesSummary />
        }
        .into_any(),
    };
    view! {
        <div class="diagram-alone" on:keydown=move |event| handle_server_key(page, &event)>
            {diagram}
        </div>
        <When holds=move || page.is_covered()>
            <StoryCover />
        </When>
    }
}

/// Draws those that are on the page.
pub fn paint(model: &mut Model, page: Page, real_micros: u64) {
    roles::view::paint(model, page, real_micros);
    spacetime::figure_view::paint(model, page, real_micros);
}
