//! The side panel with its tabs. To add a panel, add a line to [`PANELS`].

use crate::dom::browser;
use crate::dom::element::{El, html};
use crate::dom::widgets::{tab_button, text_button};
use crate::spacetime::causality;
use crate::state::app_state::Page;
use crate::state::side_panel::{Panel, PanelId, STORY};
use crate::{editor, inspector, metrics, program, rules, search, story, why};

/// The panels in the order of their tabs.
static PANELS: &[Panel] = &[
    story::view::PANEL,
    inspector::view::PANEL,
    metrics::view::PANEL,
    why::view::PANEL,
    Panel { view: |page| rules::view::panel(page, search::view::card(page)), ..rules::view::PANEL },
    editor::view::PANEL,
    program::view::PANEL,
];

/// Returns the side panel.
pub fn side_panel(page: Page) -> El {
    let tabs = html("div")
        .class("tabs")
        .attr("role", "tablist")
        .attr("aria-label", "Story, details or metrics")
        .children(PANELS.iter().map(|panel| tab(page, panel)));
    let story = move || page.panel.get() == STORY;
    let head = html("div")
        .class("panel-head")
        .child(html("h2").class("unseen").text("Side panel"))
        .child(tabs)
        .child(html("span").class("space"))
        .when(move || story() && causality::is_offered(page), move || causality::button(page))
        .when(story, move || every_step(page));
    let pane = html("div")
        .attr("id", "pane")
        .class("scroll")
        .attr("role", "tabpanel")
        .attr("tabindex", "0")
        .follow("aria-labelledby", move || page.panel.get().tab())
        .when(move || story() && causality::is_shown(page), move || causality::legend(page));
    let pane = PANELS
        .iter()
        .fold(pane, |pane, panel| pane.when(move || page.panel.get() == panel.id, move || (panel.view)(page)));
    html("section").class("panel tale").attr("aria-label", "Story, details and metrics").child(head).child(pane)
}

fn tab(page: Page, panel: &'static Panel) -> El {
    let on = move || page.panel.get() == panel.id;
    let shut = !is_allowed(page, panel);
    tab_button(on, move |step| switch(page, panel.id, step))
        .flag("hidden", move || shut)
        .attr("id", panel.id.tab())
        .attr("aria-controls", "pane")
        .click(move || show(page, panel))
        .text(panel.title)
}

fn is_allowed(page: Page, panel: &Panel) -> bool {
    panel.needs.is_none_or(|command| page.figure.allows(command))
}

fn show(page: Page, panel: &Panel) {
    if is_allowed(page, panel) {
        (panel.open)(page);
        page.panel.set(panel.id);
    }
}

fn every_step(page: Page) -> El {
    text_button("All events", move || {
        page.every.update(|every| *every = !*every);
        page.refresh(true);
    })
    .class("small")
    .truth("aria-pressed", move || page.every.get())
}

/// Moves between the tabs with the arrow keys.
fn switch(page: Page, from: PanelId, step: isize) {
    let here = PANELS.iter().position(|panel| panel.id == from).unwrap_or_default();
    let panel = &PANELS[(here + PANELS.len()).wrapping_add_signed(step) % PANELS.len()];
    show(page, panel);
    browser::focus(&panel.id.tab());
}
