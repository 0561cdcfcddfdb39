//! The switch for single-key shortcuts. A user who uses speech input or has a tremor presses them by accident (WCAG
//! 2.1.4). Named keys (arrows, Home, Esc) and the keys of a focused control always work.

use std::cell::Cell;

use leptos::prelude::*;

use crate::dom::browser;
use crate::host::storage;
use crate::state::keymap::is_character;
use crate::state::page::{Page, use_page};
use crate::text::language::t;

const STORAGE_KEY: &str = "shortcuts";

/// The switch. If the browser stores nothing, the choice lasts for this visit.
struct Shortcuts {
    are_off: Cell<bool>,
}

impl Default for Shortcuts {
    fn default() -> Self {
        let shortcuts = Shortcuts { are_off: Cell::new(false) };
        shortcuts.set_off(storage::stored(STORAGE_KEY).as_deref() == Some("off"));
        shortcuts
    }
}

impl Shortcuts {
    /// Also marks the root element, so that buttons hide their keys.
    fn set_off(&self, are_off: bool) {
        self.are_off.set(are_off);
        browser::set_or_remove(&browser::root(), "data-keys", are_off.then_some("off"));
    }
}

/// Reads and applies the stored choice, which happens on the first use of the state.
pub fn load(page: Page) {
    page.state::<Shortcuts>();
}

fn are_off(page: Page) -> bool {
    page.state::<Shortcuts>().are_off.get()
}

/// Returns true if this key is a single-key shortcut and these are off.
pub fn is_off(page: Page, pressed: &str) -> bool {
    is_character(pressed) && are_off(page)
}

/// The switch in the help dialog.
#[component]
pub fn ShortcutSwitch() -> impl IntoView {
    let page = use_page();
    let toggle = move |event| {
        let is_on = event_target_checked(&event);
        page.state::<Shortcuts>().set_off(!is_on);
        storage::store(STORAGE_KEY, if is_on { "on" } else { "off" });
    };

    view! {
        <div class="shortcuts">
            <label>
                <input
                    type="checkbox"
                    id="shortcuts"
                    aria-describedby="shortcuts-are"
                    prop:checked=!are_off(page)
                    on:change=toggle
                />
                <span>{t("Single-key shortcuts")}</span>
            </label>
            <small id="shortcuts-are">
                {t(
                    "Letters, digits, punctuation and Space. When this is off, arrow keys, Home, End, Page Up, Page Down and Esc still work.",
                )}
            </small>
        </div>
    }
}
