//! The screen after a panic, which stops the module. It keeps the last picture visible and offers a link to the last
//! moment before the panic.

use std::cell::RefCell;
use std::sync::Arc;

use leptos::web_sys::Element;
use raft_core::Time;
use raft_sim_engine::timeline::Branch;
use raft_sim_scenario::Scenario;

use crate::dom::element::{El, html};
use crate::dom::widgets::outer_link;
use crate::dom::{browser, js};
use crate::text::common;

thread_local! {
    static LAST_GOOD: RefCell<Option<(Arc<Scenario>, Time)>> = const { RefCell::new(None) };
    static BRANCHES: RefCell<Vec<Branch>> = const { RefCell::new(Vec::new()) };
}

/// Stores this scenario and moment as the last good ones.
pub fn all_is_well(scenario: &Arc<Scenario>, now: Time) {
    LAST_GOOD.with_borrow_mut(|last| *last = Some((scenario.clone(), now)));
}

/// Stores the other branches, because a link contains only one.
pub fn others(branches: &[Branch]) {
    BRANCHES.with_borrow_mut(|stored| branches.clone_into(stored));
}

/// Shows this screen after a panic from now on.
pub fn watch() {
    std::panic::set_hook(Box::new(|info| {
        console_error_panic_hook::hook(info);
        show(&info.to_string());
    }));
}

fn show(what: &str) {
    // Otherwise `boot.js` would cover this screen with its own message.
    browser::set(&browser::root(), "data-boot", "stopped");
    // If the panic occurred while the state was being stored, there may be nothing to read.
    let last = LAST_GOOD.try_with(|last| last.try_borrow().ok().and_then(|last| last.clone())).ok().flatten();
    let _ = build(what, last.map(|(scenario, now)| crate::state::app_state::link_to(&scenario, now, None)));
}

/// Builds the screen without signals: the panic may have left them in use.
fn build(what: &str, link: Option<String>) -> Option<()> {
    let words = "An internal error occurred. Your run is not lost: this link opens its last valid state.";
    let card = html("div")
        .attr("role", "alert")
        .child(html("h1").text("The playground stopped"))
        .child(html("p").text(words))
        .maybe(link.map(|link| outer_link(&link).class("button primary").text("Open the last valid state")))
        .child(html("pre").attr("tabindex", "0").text(what));
    let layer = html("div").class("wreck").child(card.clone());
    // A dialog is above all other elements.
    if let Some(dialog) = browser::find("dialog[open]") {
        js::call(&dialog, "close", &[]);
    }
    browser::document().body()?.append_child(layer.node()).ok()?;
    // This can fail again, so it comes after the rest.
    let field = |(name, text): (String, String)| {
        html("label").text(name).child(html("textarea").attr("readonly", "").attr("rows", "2").verbatim(&text))
    };
    with_branches(card)?.children(typed().into_iter().map(field));
    Some(())
}

fn with_branches(card: El) -> Option<El> {
    let stored = BRANCHES.try_with(|all| all.try_borrow().ok().map(|all| all.clone())).ok().flatten()?;
    if stored.is_empty() {
        return Some(card);
    }
    let item = |branch: &Branch| {
        let seen = format!("{} – {}", common::moment(branch.from), common::moment(branch.end));
        let open = outer_link(&crate::state::app_state::link_to(&branch.scenario, branch.end, None));
        // The name comes from the reader and is not translated.
        html("li").child(open.verbatim(if branch.name.is_empty() { &seen } else { &branch.name }))
    };
    Some(card.child(html("p").text("Other branches")).child(html("ul").children(stored.iter().map(item))))
}

/// Returns the text that the reader typed into the fields of the page, with the names of the fields. The page behind
/// the card no longer reacts to keys.
fn typed() -> Vec<(String, String)> {
    let fields = browser::all("textarea:not([readonly]), input[type=text]:not([readonly])");
    let read = |field: &Element| {
        let text = js::get(field, "value").as_string()?;
        let labelled = || browser::by_id(&field.get_attribute("aria-labelledby")?)?.text_content();
        let label = || browser::find(&["label[for=\"", &field.id(), "\"]"].concat())?.text_content();
        let name = field.get_attribute("aria-label").or_else(labelled).or_else(label);
        (!text.trim().is_empty()).then(|| (name.unwrap_or_else(|| "Text you typed".into()), text))
    };
    fields.iter().filter_map(read).collect()
}
