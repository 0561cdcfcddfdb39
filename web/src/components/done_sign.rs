//! The sign that marks completed work in the library and the courses.

use leptos::prelude::*;

use crate::text::language::t;

/// The sign of a completed scenario.
#[component]
pub fn DoneSign() -> impl IntoView {
    view! { <span class="done">{t("✓ done")}</span> }
}
