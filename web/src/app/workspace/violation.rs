//! Shows a new violation in the sandbox: it replaces the caption and opens a card, until the run plays again.

use leptos::prelude::*;

use crate::dom::browser;
use crate::signal::{SetIfNew as _, react};
use crate::state::learning::quiz::Halt;
use crate::state::page::Page;
use crate::state::workspace::Card;

/// Opens and closes the card of a violation. The result is true from the violation until the run plays again.
pub fn follow(page: Page) -> RwSignal<bool> {
    let is_new = RwSignal::new(false);
    let is_violated = Memo::new(move |_| page.cluster.with(|cluster| !cluster.broken.is_empty()));

    let mut was_violated = false;
    react(move || {
        let has_begun = is_violated.get() && !was_violated;
        was_violated = is_violated.get();
        let is_halted = page.halt.with(|halt| *halt == Some(Halt::Violated));

        if !is_violated.get() || page.playing.get() {
            is_new.set_if_new(false);
            page.arrange(|workspace| workspace.close_card(Card::Violation));
        } else if has_begun || is_halted {
            is_new.set_if_new(true);
            offer_card(page);
        }
    });
    is_new
}

/// Opens the card if that neither moves the picture nor covers something that the user works with.
fn offer_card(page: Page) {
    let is_tab_in_use = browser::find("#pane:focus-within").is_some();
    page.arrange(|workspace| {
        let shows_inspect_or_events = workspace.shows_tab(workspace.tab) && !workspace.tab.is_tool();
        if shows_inspect_or_events && !is_tab_in_use {
            workspace.card = Some(Card::Violation);
        }
    });
}
