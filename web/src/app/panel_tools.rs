//! The controls and notes of the side panel that surround the content of its tabs.

use leptos::prelude::*;

use super::main_area::ToolResults;
use crate::cluster_view::tools::PictureTools;
use crate::dom::flow::When;
use crate::dom::icons::DownIcon;
use crate::highlights::text::HIGHLIGHT;
use crate::rules::violation_card::UnstableCard;
use crate::spacetime::causality::{self, CausesButton};
use crate::state::page::use_page;
use crate::state::workspace::EVENT_LIST;
use crate::text::language::t;

/// The row with the tools of the picture and of the event list, in the tabs that explain the run.
#[component]
pub fn PanelTools() -> impl IntoView {
    let page = use_page();
    view! {
        <div class="panel-tools">
            <When holds=move || !page.is_embed && !page.tab().is_tool()>
                <PictureTools highlights=HIGHLIGHT />
            </When>
            <When holds=move || page.tab() == EVENT_LIST>
                <span class="space" />
                <When holds=move || causality::is_offered(page)>
                    <CausesButton />
                </When>
                <AllEventsButton />
            </When>
        </div>
    }
}

/// The button that adds routine events to the event list.
#[component]
fn AllEventsButton() -> impl IntoView {
    let page = use_page();
    let toggle = move |_| {
        page.shows_routine_events.update(|shows_routine| *shows_routine = !*shows_routine);
        page.refresh();
    };

    view! {
        <button class="small" aria-pressed=move || page.shows_routine_events.get().to_string() on:click=toggle>
            {t("All events")}
        </button>
    }
}

/// The texts that stay in view under any tab or card.
#[component]
pub fn PanelNotes() -> impl IntoView {
    let page = use_page();
    view! {
        <div class="notes panel-notes" tabindex="0">
            <ToolResults />
            // This card is usually under the picture, but during a stall `StallCard` takes that place.
            <When holds=move || page.watch(|playback| playback.world().stall().is_some())>
                <UnstableCard />
            </When>
        </div>
    }
}

/// The button that toggles the height of the side panel where it is a bottom sheet.
#[component]
pub fn EnlargeButton() -> impl IntoView {
    let page = use_page();
    view! {
        <button
            class="quiet enlarge-sheet"
            aria-label=t("Enlarge the panel")
            aria-pressed=move || page.workspace.get().is_enlarged.to_string()
            on:click=move |_| page.arrange(|workspace| workspace.is_enlarged = !workspace.is_enlarged)
        >
            <DownIcon />
        </button>
    }
}
