//! The column beside the picture, or under it on a narrow page. It has the side panel, and the logs while the servers
//! are arranged in a ring. Servers in rows have their logs in the picture itself.

use leptos::prelude::*;
use raft_sim_picture::Arrangement;

use super::side_panel::SidePanel;
use crate::cluster_view::view::LogsPicture;
use crate::dom::flow::When;
use crate::state::app_state::use_page;
use crate::state::embed_options::Part;
use crate::text::language::t;
use crate::why::view::EntryQuestionButton;

/// The column, if it has any content.
#[component]
pub fn SideColumn() -> impl IntoView {
    let page = use_page();
    let has_logs = move || page.arrangement() == Arrangement::Ring && page.embed_options.shows(Part::Logs);
    view! {
        <When holds=move || has_logs() || page.is_panel_open.get()>
            <aside class="side" aria-label=t("Logs and events")>
                <When holds=has_logs>
                    <LogsPicture ask=EntryQuestionButton />
                </When>
                <When holds=move || page.is_panel_open.get()>
                    <SidePanel />
                </When>
            </aside>
        </When>
    }
}
