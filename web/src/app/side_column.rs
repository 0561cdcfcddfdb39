//! The column with the side panel: beside the picture, or under it on a narrow page.

use leptos::prelude::*;

use super::side_panel::SidePanel;
use crate::dom::flow::When;
use crate::state::page::use_page;
use crate::text::language::t;

/// The column, while the side panel is open.
#[component]
pub fn SideColumn() -> impl IntoView {
    let page = use_page();
    view! {
        <When holds=move || page.workspace.get().is_panel_open()>
            <aside class="side" aria-label=t("Side panel")>
                <SidePanel />
            </aside>
        </When>
    }
}
