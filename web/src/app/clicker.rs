//! The keys of a presenter's clicker. Wherever the page is shown to an audience or moves by stops, they come before
//! those of the control that has the focus, because a presenter cannot see which one that is.
//!
//! A clicker sends Page Down and Page Up, and B or "." for a blank screen.

use leptos::prelude::*;
use leptos::wasm_bindgen::JsCast;
use leptos::web_sys::KeyboardEvent;

use super::keys;
use super::window_events::TEXT_FIELDS;
use crate::dom::browser;
use crate::dom::events::{intercept, swallow};
use crate::signal::react;
use crate::state::keymap::{self, Command};
use crate::state::page::Page;
use crate::state::place::activity::Layout;

/// The attribute of the element `html` while the screen is blank.
const BLANK: &str = "data-blank";

/// Its value if the run plays on afterwards.
const WAS_PLAYING: &str = "playing";

/// Starts to handle the keys.
pub fn listen(page: Page) {
    intercept("keydown", Box::new(move |event| handle_key(page, event.unchecked_ref())));
    intercept(
        "click",
        Box::new(move |event| {
            if end_blank_screen(page) {
                swallow(&event);
            }
        }),
    );

    react(move || {
        page.layout.track();
        untrack(|| end_blank_screen(page));
    });
}

fn handle_key(page: Page, event: &KeyboardEvent) {
    let has_modifier = event.alt_key() || event.ctrl_key() || event.meta_key();
    // An open dialog handles its own keys.
    if has_modifier || event.key() == "Shift" || browser::find("dialog[open]").is_some() {
        return;
    }

    // As in a slide show, the key that ends a blank screen does nothing else.
    if end_blank_screen(page) {
        return swallow(event);
    }
    if asks_for_blank_screen(page, event) {
        // The audience must miss nothing, so the run waits. A story or a lesson goes on with the next click.
        let plays_on = page.playing.get_untracked() && !page.is_in_viewer() && !page.has_lesson();
        browser::set(&browser::root(), BLANK, if plays_on { WAS_PLAYING } else { "" });
        page.pause_behind_dialog();
        return swallow(event);
    }

    let layout = page.layout.get_untracked();
    let has_clicker =
        page.is_embed || matches!(layout, Layout::Present | Layout::Viewer | Layout::Lesson | Layout::Answer);
    if has_clicker
        && let Some(command @ (Command::NextSection | Command::PreviousSection)) = keymap::command(&event.key(), false)
    {
        swallow(event);
        // The browser reports a closed dialog only with the next frame.
        page.close_dialog();
        page.command(command);
    }
}

fn asks_for_blank_screen(page: Page, event: &KeyboardEvent) -> bool {
    let pressed = event.key();
    let is_presenting = page.layout.get_untracked() == Layout::Present && !page.is_embed;
    let is_typing = browser::target(event).is_some_and(|target| browser::closest(&target, TEXT_FIELDS).is_some());
    is_presenting && ["b", "B", "."].contains(&pressed.as_str()) && !is_typing && !keys::is_off(page, &pressed)
}

/// Shows the page again. Returns false if the screen was not blank.
fn end_blank_screen(page: Page) -> bool {
    let blank = browser::root().get_attribute(BLANK);
    browser::set_or_remove(&browser::root(), BLANK, None);
    if blank.as_deref() == Some(WAS_PLAYING) {
        page.play();
    }
    blank.is_some()
}
