//! The side panel with its tabs. To add a panel, add a line to [`PANELS`].

use leptos::prelude::*;

use crate::dom::browser;
use crate::dom::flow::{Anew, When};
use crate::dom::loading::{self, LateCode, WithCode};
use crate::dom::widgets::TabButton;
use crate::rules::view::RulesPanel;
use crate::search::view::ViolationSearch;
use crate::spacetime::causality::{self, CausesButton, CausesLegend};
use crate::state::app_state::{Page, use_page};
use crate::state::side_panel::{Panel, PanelId, STORY};
use crate::text::language::t;
use crate::{editor, inspector, metrics, program, rules, story, why};

/// The panels in the order of their tabs.
static PANELS: &[Panel] = &[
    story::view::PANEL,
    inspector::view::PANEL,
    metrics::view::PANEL,
    why::view::PANEL,
    rules::view::panel(|| {
        view! {
            <RulesPanel let:is_hidden>
                <ViolationSearch is_hidden />
            </RulesPanel>
        }
        .into_any()
    }),
    editor::view::PANEL,
    program::view::PANEL,
];

/// The side panel.
#[component]
pub fn SidePanel() -> impl IntoView {
    let page = use_page();
    let shown = Memo::new(move |_| PANELS.iter().position(|panel| panel.id == page.panel.get()).unwrap_or_default());
    let is_story = move || page.panel.get() == STORY;
    view! {
        <section class="panel tale" aria-label=t("Story, details and metrics")>
            <div class="panel-head">
                <h2 class="unseen">{t("Side panel")}</h2>
                <div class="tabs" role="tablist" aria-label=t("Story, details or metrics")>
                    {PANELS.iter().map(|panel| view! { <PanelTab panel /> }).collect_view()}
                </div>
                <span class="space" />
                <When holds=move || is_story() && causality::is_offered(page)>
                    <CausesButton />
                </When>
                <When holds=is_story>
                    <AllEventsButton />
                </When>
            </div>
            <div id="pane" class="scroll" role="tabpanel" tabindex="0" aria-labelledby=move || page.panel.get().tab()>
                <When holds=move || is_story() && causality::is_shown(page)>
                    <CausesLegend />
                </When>
                <Anew view=move || content(&PANELS[shown.get()]) />
            </div>
        </section>
    }
}

fn content(panel: &'static Panel) -> AnyView {
    if panel.id == STORY {
        return (panel.view)();
    }
    let of = if panel.id.is_tool() { LateCode::Tools } else { LateCode::Details };
    view! { <WithCode of>{(panel.view)()}</WithCode> }.into_any()
}

/// The tab of a panel.
#[component]
fn PanelTab(panel: &'static Panel) -> impl IntoView {
    let page = use_page();
    view! {
        <TabButton
            id=panel.id.tab()
            name=panel.title
            controls="pane"
            is_hidden=!is_allowed(page, panel)
            is_on=Memo::new(move |_| page.panel.get() == panel.id)
            choose=move || show(page, panel)
            turn=move |step| switch(page, panel.id, step)
        />
    }
}

fn is_allowed(page: Page, panel: &Panel) -> bool {
    panel.needs.is_none_or(|command| page.figure.allows(command))
}

fn show(page: Page, panel: &'static Panel) {
    if !is_allowed(page, panel) {
        return;
    }
    if panel.id.is_tool() && !loading::has_tools() {
        // The reader may have chosen another tab by then.
        loading::with_tools(move || {
            if page.panel.get_untracked() == panel.id {
                (panel.open)(page);
            }
        });
    } else {
        (panel.open)(page);
    }
    page.panel.set(panel.id);
}

/// The button that adds the small steps to the story.
#[component]
fn AllEventsButton() -> impl IntoView {
    let page = use_page();
    let turn = move |_| {
        page.every.update(|every| *every = !*every);
        page.refresh(true);
    };
    view! {
        <button class="small" aria-pressed=move || page.every.get().to_string() on:click=turn>
            {t("All events")}
        </button>
    }
}

/// Moves between the tabs with the arrow keys.
fn switch(page: Page, from: PanelId, step: isize) {
    let here = PANELS.iter().position(|panel| panel.id == from).unwrap_or_default();
    let panel = &PANELS[(here + PANELS.len()).wrapping_add_signed(step) % PANELS.len()];
    show(page, panel);
    browser::focus(&panel.id.tab());
}
