//! The way from a key to its command, and the switch for single-key shortcuts.
//!
//! A user who uses speech input or has a tremor presses those by accident (WCAG 2.1.4). Named keys (arrows, Home, Esc)
//! and the keys of a focused control always work.

use std::cell::Cell;

use crate::host::{self, storage};
use crate::state::keymap::{self, Command, is_character};
use crate::state::page::Page;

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
        host::mark("data-keys", are_off.then_some("off"));
    }
}

/// Reads and applies the stored choice, which happens on the first use of the state.
pub fn load(page: Page) {
    page.state::<Shortcuts>();
}

/// Switches the single-key shortcuts on or off, now and at the next visit.
pub fn allow_shortcuts(page: Page, are_on: bool) {
    page.state::<Shortcuts>().set_off(!are_on);
    storage::store(STORAGE_KEY, if are_on { "on" } else { "off" });
}

/// Returns true if they are off.
pub fn are_off(page: Page) -> bool {
    page.state::<Shortcuts>().are_off.get()
}

/// Returns true if this key is a single-key shortcut and these are off.
pub fn is_off(page: Page, pressed: &str) -> bool {
    is_character(pressed) && are_off(page)
}

/// Returns the command of a key that no field or dialog takes, such as `w`, `ArrowRight` or `Control+z`.
pub fn command_of(page: Page, pressed: &str) -> Option<Command> {
    if is_off(page, pressed) { None } else { keymap::command(pressed, page.embed_options.raftscope) }
}
