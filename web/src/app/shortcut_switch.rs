//! The switch for single-key shortcuts.

use leptos::prelude::*;

use super::keys;
use crate::state::page::use_page;
use crate::text::language::t;

/// The switch in the help dialog.
#[component]
pub fn ShortcutSwitch() -> impl IntoView {
    let page = use_page();
    let toggle = move |event| keys::allow_shortcuts(page, event_target_checked(&event));

    view! {
        <div class="shortcuts">
            <label>
                <input
                    type="checkbox"
                    id="shortcuts"
                    aria-describedby="shortcuts-are"
                    prop:checked=!keys::are_off(page)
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
