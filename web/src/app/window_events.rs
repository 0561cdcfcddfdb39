//! The listeners on the window: keyboard shortcuts, and the click outside a popover that closes it.
//! `clicker.rs` takes its keys first.

use leptos::web_sys::{Element, KeyboardEvent};

use super::keys;
use crate::dom::{browser, js};
use crate::state::keymap::Command;
use crate::state::page::Page;

/// The selector of the fields in which a user types.
pub(super) const TEXT_FIELDS: &str =
    "textarea, [contenteditable], input:not([type=range], [type=checkbox], [type=radio])";

/// Handles a key that is pressed anywhere.
pub fn handle_key(page: Page, event: &KeyboardEvent) {
    if event.alt_key() || event.default_prevented() {
        return;
    }

    let pressed = name_of_key(event);
    let Some(command) = keys::command_of(page, &pressed) else { return };

    // An open dialog handles its own keys, including Escape.
    if browser::find("dialog[open]").is_some() {
        return;
    }
    // The browser reports a closed dialog only with the next frame. Until then, the focus can still be in it.
    page.close_dialog();
    let target = browser::target(event).filter(|element| browser::closest(element, "dialog").is_none());

    let is_typing = pressed != "Escape" && target.as_ref().is_some_and(|target| is_for_field(target, command));
    let activates_control = pressed == " " && target.as_ref().is_some_and(is_activated_by_space);
    if is_typing || activates_control {
        return;
    }

    // A list would take an arrow key for its next choice, even if the run cannot move.
    let is_on_list = target.is_some_and(|target| browser::closest(&target, "select").is_some());
    if page.command(command) || (is_on_list && matches!(command, Command::StepForward | Command::StepBack)) {
        event.prevent_default();
    }
}

/// Returns true if the target is a form field that needs the key of this command itself.
fn is_for_field(target: &Element, command: Command) -> bool {
    match command {
        // A text field has the browser's own undo. A slider or a confirmed value has changed the run instead.
        Command::Undo | Command::Redo => browser::closest(target, TEXT_FIELDS).is_some() && !is_confirmed(target),
        // A list and a tick box keep the focus after a choice. They have no use for left and right.
        Command::StepForward | Command::StepBack => {
            browser::closest(target, "input:not([type=checkbox]), textarea").is_some()
        }
        _ => browser::closest(target, "input, textarea, select").is_some(),
    }
}

fn is_activated_by_space(target: &Element) -> bool {
    // The controls in a picture are SVG elements.
    matches!(target.tag_name().to_ascii_lowercase().as_str(), "button" | "a" | "summary" | "g" | "circle")
}

/// Returns true for the field of a setting that shows the run's own value, which `components/setting_slider.rs` writes
/// into `data-confirmed`.
fn is_confirmed(field: &Element) -> bool {
    field.get_attribute("data-confirmed").is_some_and(|value| js::get(field, "value") == value)
}

/// Returns the name of a key as the keymap has it.
fn name_of_key(event: &KeyboardEvent) -> String {
    if !event.ctrl_key() && !event.meta_key() {
        return event.key();
    }
    let modifiers = if event.shift_key() { "Control+Shift+" } else { "Control+" };
    [modifiers, &event.key().to_ascii_lowercase()].concat()
}

/// Closes an open popover after a click outside it.
pub fn close_outside(page: Page, target: Option<Element>) {
    let Some(element) = target else { return };
    let is_on_popover_or_button = browser::closest(&element, ".pops, .fault[aria-haspopup]").is_some();
    if !is_on_popover_or_button {
        page.hide_popover();
    }
}
